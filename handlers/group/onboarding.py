"""Onboarding: the welcome modal, unlisted clusters and Slack account changes."""

from dataclasses import replace
from functools import partial
from typing import Any

from slack_sdk.models.views import View

from bot.domain.common.form_input import FormValues
from bot.services.group import members
from bot.services.group.members import AccountEvent
from bot.slack.callers import NewcomerError, newcomer_origin
from bot.slack.listeners import replayable_request
from bot.slack.replies import in_same_modal
from bot.slack.router import Request, Router, SelectOptions
from templates.common.messages import paragraph
from templates.group import member_modals
from templates.group import members as messages
from templates.group.member_modals import MemberModalState, read_about


def register(on: Router) -> None:
    on.listeners.welcomes.append(
        lambda args, error: _welcome(on.request(args), error, replayable_request(args))
    )
    on.form(member_modals.WELCOME, on_submit=_take_welcome, anybody=True)
    on.form(
        member_modals.NOT_LISTED,
        on_submit=lambda request: _join(request, None, request.inputs),
        anybody=True,
    )
    on.options(member_modals.CLUSTER_SEARCH, handler=_find_cluster)
    on.event("user_change", handler=_account_changed)
    on.action(messages.CHOOSE_CLUSTER, handler=_choose)
    on.action(messages.ADD_CLUSTER, messages.DECLINE_CLUSTER, handler=_decide)


def _choose(request: Request) -> None:
    who = request.for_group(int(request.value)).caller
    origin = replace(request.origin, sig_id=who.sig.id)
    error = NewcomerError(replace(origin, user_team_id=who.person.team_id))
    _welcome(request, error, None)


def _welcome(
    request: Request, newcomer: NewcomerError, wanted: dict[str, Any] | None
) -> None:
    """Open the welcome modal; ``wanted`` is the request to resume afterwards."""
    arrival = members.arrival(request.deps.db, newcomer.origin)
    if arrival.cluster is not None and not arrival.shows_notice:
        request.reply(messages.already_in_cluster(arrival.cluster.name))
        return
    about = MemberModalState(
        sig_id=arrival.sig.id,
        team=newcomer.origin.user_team_id,
        zone=newcomer.zone,
        asked=wanted,
    )
    if not (
        arrival.clusters or arrival.shows_notice
    ):  # there is nothing to choose from
        request.open_modal(member_modals.not_listed(about))
        return
    view = member_modals.welcome(
        about,
        group=arrival.sig.name,
        clusters=arrival.clusters if arrival.asks_cluster else None,
        chairs=arrival.chairs if arrival.shows_notice else None,
        is_new=arrival.is_new,
    )
    request.open_modal(view)


def _find_cluster(request: Request, typed: str) -> SelectOptions:
    return member_modals.welcome_options(
        members.search_clusters(request.deps.db, request.origin, typed)
    )


def _take_welcome(request: Request) -> View | None:
    chosen = member_modals.read_chosen(request.view)
    if chosen.is_unlisted:
        return member_modals.not_listed(read_about(request.view))
    return _join(request, chosen.cluster_id)


def _join(
    request: Request, cluster_id: int | None, proposed: FormValues | None = None
) -> View | None:
    about = read_about(request.view)
    joined = members.join(
        *request.deps.given,
        newcomer_origin(request.args, request.deps, team=about.team),
        nonce=request.view["id"],
        zone=about.zone,
        cluster_id=cluster_id,
        proposed=proposed,
    )
    return in_same_modal(request.args, partial(_go_on, request, joined))


def _go_on(request: Request, joined: members.JoinResult) -> None:
    """Greet the new member and resume their original request."""
    if joined.is_repeated:
        return
    request.deps.wake()
    wanted = read_about(request.view).asked
    if joined.has_changed:
        voter = joined.voice.user_id if joined.voice else None
        request.reply(
            member_modals.joined_message(
                joined.cluster,
                voter=voter,
                has_proposed=joined.has_proposed,
                sig_id=0 if wanted else joined.caller.sig.id,
            )
        )
    if wanted:
        request.redispatch(wanted)
    elif wanted is not None:
        request.reply(paragraph(member_modals.REPEAT_COMMAND))


def _decide(request: Request) -> None:
    """Confirm a new cluster's vote, or decline the cluster."""
    sig_id, proposal_id, version = request.numbers
    is_added = request.action_id == messages.ADD_CLUSTER
    decide = members.accept_cluster if is_added else members.decline_cluster
    news = request.for_group(sig_id).save(
        decide, proposal_id=proposal_id, version=version
    )
    request.reply(messages.decided_for_actor(news))


def _account_changed(request: Request) -> None:
    body = request.args.body
    user = body["event"]["user"]
    news = AccountEvent(
        team_id=str(user.get("team_id") or body.get("team_id")),
        user_id=str(user["id"]),
        is_deactivated=bool(user.get("deleted")),
        zone=user.get("tz"),
    )
    members.account_changed(*request.deps.given, news)
    request.deps.wake()
