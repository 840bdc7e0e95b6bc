"""Identifies a request's sender: from the database, or from Slack the first time."""

import logging
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from slack_bolt import Args

from bot.domain.common.errors import (
    ConvenorError,
    InvalidInputError,
    NotAllowedError,
    SetupNeededError,
    UnavailableError,
)
from bot.domain.common.permissions import Permission, may
from bot.domain.group.members import can_represent_cluster
from bot.domain.group.models import Sig
from bot.services.group import members
from bot.services.group.callers import NoGroupError, groups_for, groups_in
from bot.services.group.members import Caller, Origin, Profile, SlackAccount, presence
from bot.slack import errors, lookups, member_sync, origins
from bot.slack.deps import Deps
from bot.slack.payloads import group_of, user_of

logger = logging.getLogger(__name__)
_UNKNOWN = "I couldn't check your account with Slack. Please try again in a minute."


class NewcomerError(ConvenorError):
    """The user must first join the group, name a cluster or read the privacy notice.

    The interrupted request is replayed afterwards: see ``Listeners``.
    """

    def __init__(self, origin: Origin, zone: str | None = None) -> None:
        self.origin = origin
        self.zone = zone
        super().__init__("Please type a command in the group's channel first.")


def known_caller(args: Args, deps: Deps) -> Caller:
    """Return the caller without calling Slack, for use before the ack.

    An open modal keeps working even if the privacy notice has changed since.

    Raises:
        SetupNeededError: no group has been set up here.
        NotAllowedError: the person has left the group, or their guest access has
            expired.
    """
    member = members.find(deps.db, origin_of(args))
    if member is None:
        raise NotAllowedError(
            "You're no longer in this group. Please contact the chair."
        )
    members.require_access(deps.clock, member)
    return member


def caller(args: Args, deps: Deps, *, sig_id: int | None = None) -> Caller:
    """Return the caller; a new user is looked up in Slack and welcomed first.

    ``sig_id`` is for buttons in direct messages, where no channel identifies the group.

    Raises:
        NewcomerError: the user must be onboarded first; ``Listeners`` handles it.
        SetupNeededError: no group has been set up here.
        NotAllowedError: a guest without a sponsor, a bot, another workspace, or expired
            guest access.
        UnavailableError: Slack cannot identify the user.
    """
    if is_in_modal(args.body):
        return known_caller(args, deps)
    origin = replace(origin_of(args), sig_id=sig_id or group_of(args.body))
    try:
        member = members.find(deps.db, origin)
    except NoGroupError:
        origin = replace(origin, sig_id=_only_joinable(args, deps).id)
        member = None
    if member is None:
        member_sync.recheck(deps, args.client, origin)
        member = members.reactivate(deps.db, deps.clock, origin)
    if member is None:
        # The recheck may have restored them, or an event that arrived meanwhile.
        member = members.find(deps.db, origin)
    if member is None:
        member = _newcomer(args, deps, origin)
    is_first_seen = origin.channel_id == member.sig.channel_id != member.actor.seen_in
    if is_first_seen and not args.body.get("is_replayed"):  # it may be an old request
        presence.record_seen(deps.db, member.sig, member.person.id)
    if not member.has_seen_notice:
        team = member.person.team_id
        raise NewcomerError(replace(origin, user_team_id=team), member.person.zone)
    members.require_access(deps.clock, member)
    args.context["actor"] = member.actor  # decides which buttons an error offers
    return member


def ask_for_cluster(args: Args, member: Caller) -> None:
    """Have a member without a cluster choose one, and then resume their request.

    A resumed request goes ahead, so that someone who chose none is not asked again.

    Raises:
        NewcomerError: they must be asked first; ``Listeners`` handles it.
    """
    actor = member.actor
    is_missing = actor.cluster_id is None and can_represent_cluster(actor.role)
    if is_missing and not args.body.get("is_replayed"):
        team = member.person.team_id
        origin = replace(origin_of(args), sig_id=member.sig.id, user_team_id=team)
        raise NewcomerError(origin, member.person.zone)


def joinable_groups(args: Args, deps: Deps) -> list[Sig]:
    """Return the groups whose channel the sender is in."""
    members.require_may_join(profile_of(args, origin_of(args)))
    return _in_their_channels(args, deps)


def _in_their_channels(args: Args, deps: Deps) -> list[Sig]:
    origin = origin_of(args)
    return [
        sig
        for sig in groups_in(deps.db, origin.team_id)
        if origin.user_id in lookups.channel_members(args.client, str(sig.channel_id))
    ]


def possible_groups(args: Args, deps: Deps) -> Sequence[Sig]:
    """Return the groups that a request may be for, even if its sender hasn't joined."""
    origin = origin_of(args)
    member_sync.recheck(deps, args.client, origin)
    groups = groups_for(deps.db, origin) or _in_their_channels(args, deps)
    return [sig for sig in groups if sig.id == origin.sig_id] or groups


def _only_joinable(args: Args, deps: Deps) -> Sig:
    groups = _in_their_channels(args, deps)
    if not groups:
        raise NoGroupError
    if len(groups) > 1:
        raise SetupNeededError("Please run this in the channel of the group you mean.")
    return groups[0]


def _newcomer(args: Args, deps: Deps, origin: Origin) -> Caller:
    """Look the user up in Slack; an invited guest may turn out to be a member."""
    profile = Profile(is_outside=True)
    if not origin.is_outside:
        profile = profile_of(args, origin)
        if profile.is_outside and profile.team_id:
            member = members.find(
                deps.db, replace(origin, user_team_id=profile.team_id)
            )
            if member is not None:
                return member
    members.require_may_join(profile)
    _require_in_channel(args, origin, members.load_welcome(deps.db, origin).sig)
    raise NewcomerError(origin, profile.zone)


def newcomer_origin(args: Args, deps: Deps, *, team: str | None) -> Origin:
    """Return the origin of a welcome form submission, if the user may join.

    A non-member is checked with Slack again, because having the form is not an
    invitation. ``team`` is the account's workspace when the form was opened; one named
    in the request takes precedence.

    Raises:
        NotAllowedError: a guest without a sponsor, a bot, or another workspace.
        SetupNeededError: no group has been set up here.
        UnavailableError: Slack cannot identify the user.
    """
    origin = origin_of(args)
    if not origin.is_outside:
        origin = replace(origin, user_team_id=team)
    welcome = members.load_welcome(deps.db, origin)
    if welcome.is_new:
        members.require_may_join(profile_of(args, origin))
        _require_in_channel(args, origin, welcome.sig)
    return origin


def _require_in_channel(args: Args, origin: Origin, sig: Sig) -> None:
    """Keep a button in an old direct message from opening a private group."""
    if sig.channel_id is None or sig.channel_id == origin.channel_id:
        return
    channel = lookups.channel_roster(args.client, sig.channel_id)
    if channel is None:
        raise UnavailableError(_UNKNOWN)
    if channel.is_private and origin.user_id not in channel.user_ids:
        raise NotAllowedError(
            "To join, ask the chair to add you to the group's channel."
        )


def permissions_lookup(deps: Deps) -> Callable[[Args], frozenset[Permission] | None]:
    """Return a function that gives a sender's permissions without calling Slack.

    It returns None for a non-member or if there is no group: help must work then too.
    """

    def look_up(args: Args) -> frozenset[Permission] | None:
        try:
            member = members.find(deps.db, origin_of(args))
        except ConvenorError:
            return None
        if member is None:
            return None
        day = members.today(deps.clock, member.sig)
        return frozenset(
            permission
            for permission in Permission
            if may(member.actor, permission, today=day)
        )

    return look_up


def origin_of(args: Args) -> Origin:
    body = args.body
    user = body.get("user") or {}
    return Origin(
        team_id=args.context["authorize_result"].team_id,
        user_id=str(user_of(body)),
        channel_id=origins.of(body).channel,
        user_team_id=user.get("team_id"),
        sig_id=group_of(body),
    )


def is_in_modal(body: Mapping[str, Any]) -> bool:
    """Whether the request is a modal submission or an interaction inside a modal."""
    return (body.get("view") or {}).get("type") == "modal"


def account_of(args: Args, user_id: str) -> SlackAccount:
    """Return a Slack account that can be added to the group.

    Raises:
        InvalidInputError: it is a bot, deactivated or not visible.
        UnavailableError: Slack does not respond.
    """
    user = _user_info(args, user_id)
    if user is not None and (user.get("is_bot") or user.get("deleted")):
        state = "a bot" if user.get("is_bot") else "deactivated"
        raise InvalidInputError({"person": f"This account is {state}."})
    details = user or {}
    home = origin_of(args).team_id
    return SlackAccount(
        user_id=user_id,
        team_id=workspace_of(details, home) or home,
        zone=details.get("tz"),
        is_slack_guest=profile_from(details, home).is_guest,
    )


def profile_of(args: Args, origin: Origin) -> Profile:
    """Return the sender's Slack profile.

    Raises:
        UnavailableError: Slack does not respond.
    """
    user = _user_info(args, origin.user_id)
    if user is None:
        return Profile()  # a server without users.info has no guests
    return profile_from(user, origin.team_id)


def profile_from(user: Mapping[str, Any], home: str) -> Profile:
    """Return the profile of a Slack account, as seen from the workspace ``home``."""
    team = workspace_of(user, home)
    return Profile(
        is_admin=any(
            user.get(flag) for flag in ("is_admin", "is_owner", "is_primary_owner")
        ),
        is_guest=lookups.is_guest(user),
        is_outside=bool(user.get("is_stranger")) or bool(team and team != home),
        is_bot=bool(user.get("is_bot")),
        zone=user.get("tz"),
        team_id=team,
    )


def workspace_of(account: Mapping[str, Any], home: str) -> str | None:
    """Return an account's workspace; on Enterprise Grid, prefer ``home``."""
    grid = account.get("enterprise_user") or {}
    if home in (grid.get("teams") or ()):
        return home
    team: str | None = account.get("team_id") or grid.get("enterprise_id")
    return team


def _user_info(args: Args, user_id: str) -> dict[str, Any] | None:
    """Return the result of ``users.info``; None if the server lacks that method.

    Raises:
        UnavailableError: Slack does not respond.
    """
    try:
        user: dict[str, Any] = args.client.users_info(user=user_id)["user"]
    except errors.CALL_ERRORS as error:
        code = errors.error_code(error)
        logger.warning("users.info is not available: %s", code)
        if code == "unknown_method":
            return None
        raise UnavailableError(_UNKNOWN) from None
    return user
