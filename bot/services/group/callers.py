"""Identifies who is making a request, and for which group."""

from dataclasses import dataclass
from datetime import date
from typing import Self
from zoneinfo import ZoneInfo

from sqlmodel import Session

from bot.domain.common.clock import Clock
from bot.domain.common.errors import NotAllowedError, SetupNeededError
from bot.domain.common.permissions import Actor, Permission, Role, may, require
from bot.domain.common.personal_data import privacy
from bot.domain.group.members import Member
from bot.domain.group.models import Person, Sig
from storage.common.database import Database
from storage.common.mapping import record_of
from storage.group import members as member_rows
from storage.group import sigs as sig_rows


class NoGroupError(SetupNeededError):
    """The channel has no group, and the user is not in one elsewhere."""

    def __init__(self) -> None:
        super().__init__(
            "There's no group in this channel. Please run the command in your group's "
            "channel, or ask a workspace admin or owner to set up a group here with "
            "/sig setup."
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Origin:
    """The workspace, user and channel that a request comes from.

    ``team_id`` is the workspace the bot is installed in. ``user_team_id`` is the user's
    own workspace, if Slack provides it; in a shared channel the two can differ.
    ``sig_id`` is the group named by a button or form; without it, the channel decides.
    """

    team_id: str
    user_id: str
    channel_id: str | None = None
    user_team_id: str | None = None
    sig_id: int | None = None

    @property
    def home_team_id(self) -> str:
        """The workspace of the person's account."""
        return self.user_team_id or self.team_id

    @property
    def is_outside(self) -> bool:
        """Whether the account belongs to another workspace."""
        return self.home_team_id != self.team_id

    def is_for(self, sig: Sig) -> bool:
        """Return whether the request is for this group, by id or else by channel."""
        # A shared channel can have the same id in two workspaces.
        if sig.team_id != self.team_id:
            return False
        if self.sig_id is not None:
            return sig.id == self.sig_id
        return bool(self.channel_id) and sig.channel_id == self.channel_id


@dataclass(frozen=True, slots=True, kw_only=True)
class Profile:
    """An account's Slack profile; ``zone`` is an IANA name.

    ``is_admin`` is set for an admin or owner, possibly of another workspace.
    """

    is_admin: bool = False
    is_guest: bool = False
    is_outside: bool = False
    is_bot: bool = False
    zone: str | None = None
    team_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Caller:
    """The group member making a request, with their permissions."""

    sig: Sig
    person: Person
    actor: Actor

    @classmethod
    def of(cls, sig: Sig, member: Member) -> Self:
        """Build a caller for a member identified without a Slack account."""
        return cls(
            sig=sig, person=member.person, actor=record_of(Actor, member.membership)
        )

    @property
    def has_seen_notice(self) -> bool:
        """Whether the person has seen the current privacy notice."""
        return privacy.has_seen(self.person.notice_version)

    def may(self, clock: Clock, permission: Permission) -> bool:
        """Return whether the caller has a permission today."""
        return may(self.actor, permission, today=today(clock, self.sig))


def today(clock: Clock, sig: Sig) -> date:
    """Return today's date in the group's time zone."""
    return clock().astimezone(ZoneInfo(sig.zone)).date()


def require_permission(clock: Clock, caller: Caller, permission: Permission) -> None:
    """Check that the caller has a permission.

    Raises:
        NotAllowedError: Their role lacks it, or their guest access has expired.
    """
    require_access(clock, caller)
    require(caller.actor, permission, today=today(clock, caller.sig))


def require_access(clock: Clock, caller: Caller) -> None:
    """Check that the caller is not a guest whose access has expired.

    Raises:
        NotAllowedError: Their access has expired.
    """
    last_day = caller.actor.expires_on
    is_guest = caller.actor.role is Role.EXTERNAL
    if is_guest and last_day is not None and last_day < today(clock, caller.sig):
        raise NotAllowedError(
            f"Your access to {caller.sig.name} ended on {last_day:%-d %B %Y}. To "
            "extend it or withdraw a practice, ask the person who invited you or the "
            "chair."
        )


def find(db: Database, origin: Origin) -> Caller | None:
    """Return the caller, or None if they are not in the group yet.

    Raises:
        SetupNeededError: Neither the channel nor the person identifies a group.
    """
    with db.read() as session:
        memberships = sig_rows.memberships_of(
            session, origin.home_team_id, origin.user_id
        )
        matching = (sig for sig, *_ in memberships if origin.is_for(sig))
        group = next(matching, None) or sig_of(session, origin)
    for sig, person, actor in memberships:
        if sig.id == group.id:
            return Caller(sig=sig, person=person, actor=actor)
    return None


def sig_of(session: Session, origin: Origin) -> Sig:
    """Return the group that a request is for.

    Raises:
        SetupNeededError: Neither the channel nor the person identifies a group.
    """
    if origin.sig_id is not None:
        for sig in filter(origin.is_for, sig_rows.all_sigs(session, [origin.sig_id])):
            return sig
        raise SetupNeededError("This group no longer exists.")
    if channel_group := _channel_group(session, origin):
        return channel_group
    groups = sig_rows.of_person(session, origin.home_team_id, origin.user_id)
    if not groups:  # someone who has left the channel must still reach their data
        ids = member_rows.suspended_from(session, origin.home_team_id, origin.user_id)
        groups = sig_rows.all_sigs(session, ids) if ids else ()
    # An imported group has no workspace yet.
    candidates = tuple(sig for sig in groups if sig.team_id in {origin.team_id, None})
    if len(candidates) == 1:
        return candidates[0]
    if not candidates:
        raise NoGroupError
    names = ", ".join(sig.name for sig in candidates)
    raise SetupNeededError(
        f"You're in several groups ({names}). Please run this in the channel of the "
        "one you mean."
    )


def groups_of(session: Session, origin: Origin) -> tuple[Sig, ...]:
    """Return the person's groups in the request's workspace."""
    sigs = sig_rows.of_person(session, origin.home_team_id, origin.user_id)
    return tuple(sig for sig in sigs if sig.team_id == origin.team_id)


def groups_at(session: Session, origin: Origin) -> tuple[Sig, ...]:
    """Return the channel's group, or else the person's groups."""
    sig = _channel_group(session, origin)
    return (sig,) if sig else groups_of(session, origin)


def _channel_group(session: Session, origin: Origin) -> Sig | None:
    channel = origin.channel_id
    return sig_rows.by_channel(session, origin.team_id, channel) if channel else None


def groups_for(db: Database, origin: Origin) -> tuple[Sig, ...]:
    """Return the channel's group, or else the groups that the user belongs to."""
    with db.read() as session:
        return groups_at(session, origin)


def groups_in(db: Database, team_id: str) -> tuple[Sig, ...]:
    """Return the workspace's groups that have a channel."""
    with db.read() as session:
        return tuple(
            sig for sig in sig_rows.of_team(session, team_id) if sig.channel_id
        )
