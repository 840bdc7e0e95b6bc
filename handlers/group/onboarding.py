"""Onboarding: the welcome modal, unlisted clusters and Slack account changes."""

from dataclasses import replace
from functools import partial
from typing import Any

from slack_sdk.models.views import View

from bot.domain.common.form_input import FormValues
from bot.services.group import claims, form_drafts, members
from bot.services.group.callers import Caller, groups_in
from bot.services.group.members import AccountEvent
from bot.slack import member_sync, origins, presses
from bot.slack.callers import NewcomerError, newcomer_origin
from bot.slack.payloads import outbox_key
from bot.slack.replies import in_same_modal
from bot.slack.router import Request, Router, SelectOptions
from handlers.group import pending
from handlers.group.buttons import group_button
from templates.common.messages import paragraph
from templates.group import member_modals
from templates.group import members as member_views
from templates.group.member_modals import MemberModalState, read_state


def bind(on: Router) -> None:
    on.listeners.welcomes.append(
        lambda args, error: _welcome(
            on.request(args), error, origins.asked_in(args.body)
        )
    )
    on.form(member_modals.WELCOME, on_submit=_submit_welcome, anybody=True)
    on.form(
        member_modals.NOT_LISTED,
        on_submit=lambda request: _join(request, None, request.inputs),
        anybody=True,
    )
    on.closed(member_modals.WELCOME, handler=_postpone)
    on.closed(member_modals.NOT_LISTED, handler=_skip_cluster)
    on.options(member_modals.CLUSTER_SEARCH, handler=_find_cluster)
    on.event("user_change", handler=_account_changed)
    on.action(member_views.CHOOSE_CLUSTER, handler=_choose_cluster)
    on.action(member_views.ADD_CLUSTER, member_views.DECLINE_CLUSTER, handler=_decide)
    on.action(
        member_views.CONFIRM_MEMBER, member_views.DECLINE_MEMBER, handler=_decide_claim
    )
    on.action(member_views.CONTINUE, handler=_continue)
    on.action(member_modals.JOIN, handler=_join_and_continue)


def member_or_welcome(
    request: Request, sig_id: int, asked: dict[str, Any]
) -> Caller | None:
    """Return the caller, or else have them join and then get what they ``asked``."""
    try:
        return request.for_group(sig_id).caller
    except NewcomerError as newcomer:
        _welcome(request, newcomer, asked)
        return None


def _join_and_continue(request: Request) -> None:
    sig_id, asked = member_modals.read_join(request.value)
    if member_or_welcome(request, sig_id, asked):
        request.reply(paragraph(member_modals.JOINED), instead=True)
        pending.resume(request, sig_id, asked)


def _choose_cluster(request: Request) -> None:
    caller = request.for_group(request.number).caller
    if caller.actor.cluster_id is None and not request.args.body.get("trigger_id"):
        request.reply(member_views.cluster_prompt(caller.sig.id))
        return
    origin = replace(request.origin, sig_id=caller.sig.id)
    error = NewcomerError(replace(origin, user_team_id=caller.person.team_id))
    _welcome(request, error, None)


def _welcome(
    request: Request, newcomer: NewcomerError, asked: dict[str, Any] | None
) -> None:
    """Open the welcome modal; ``asked`` is the request to resume afterwards."""
    welcome = members.load_welcome(request.deps.db, newcomer.origin)
    if welcome.cluster is not None and not welcome.shows_notice:
        request.reply(member_views.already_in_cluster(welcome.cluster.name))
        return
    asked = pending.keep(request, welcome.sig.id, asked) if asked else None
    if not request.args.body.get("trigger_id"):  # only a click can open the modal
        request.reply(member_modals.join_prompt(welcome.sig, asked or {}))
        return
    state = MemberModalState(
        sig_id=welcome.sig.id,
        team=newcomer.origin.user_team_id,
        zone=newcomer.zone,
        asked=asked,
    )
    if not (welcome.clusters or welcome.shows_notice):  # nothing to choose from
        request.open_modal(member_modals.not_listed(state))
        return
    view = member_modals.welcome(
        state,
        group=welcome.sig.name,
        clusters=welcome.clusters if welcome.asks_cluster else None,
        chairs=welcome.chairs if welcome.shows_notice else None,
        is_new=welcome.is_new,
    )
    # A button stays where it is, but a command would have to be typed again.
    view.notify_on_close = welcome.is_new and "command" in request.args.body
    request.open_modal(view)


def _postpone(request: Request) -> None:
    sig = members.load_welcome(request.deps.db, request.origin).sig
    request.reply(member_modals.join_prompt(sig, read_state(request.view).asked or {}))


def _find_cluster(request: Request, text: str) -> SelectOptions:
    return member_modals.welcome_options(
        members.search_clusters(request.deps.db, request.origin, text)
    )


def _submit_welcome(request: Request) -> View | None:
    choice = member_modals.read_selection(request.view)
    if choice.is_unlisted:
        view = member_modals.not_listed(read_state(request.view))
        view.notify_on_close = True
        return view
    return _join(request, choice.cluster_id)


def _skip_cluster(request: Request) -> None:
    """Let someone join who has agreed to, but hasn't added their cluster."""
    result = _enrol(request, None, None)
    asked = read_state(request.view).asked
    _arrive(request, result)
    if asked and not result.is_repeated:  # it may need a form, and that needs a click
        request.reply(member_modals.continue_prompt(result.caller.sig.id, asked))


def _join(
    request: Request, cluster_id: int | None, proposed: FormValues | None = None
) -> View | None:
    result = _enrol(request, cluster_id, proposed)
    return in_same_modal(request.args, partial(_resume, request, result))


def _arrive(request: Request, result: members.JoinResult) -> None:
    for arrive in request.listeners.arrivals:
        arrive(request.args, result.caller)
    request.deps.wake()


def _enrol(
    request: Request, cluster_id: int | None, proposed: FormValues | None
) -> members.JoinResult:
    state = read_state(request.view)
    return members.join(
        *request.deps.db_and_clock,
        newcomer_origin(request.args, request.deps, team=state.team),
        nonce=request.view["id"],
        zone=state.zone,
        cluster_id=cluster_id,
        proposed=proposed,
    )


def _resume(request: Request, result: members.JoinResult) -> None:
    """Greet the new member and resume their original request."""
    if result.is_repeated:
        return
    _arrive(request, result)
    asked = read_state(request.view).asked
    if result.has_changed:
        voter = result.voter.user_id if result.voter else None
        request.reply(
            member_modals.joined_message(
                result.cluster,
                voter=voter,
                has_proposed=result.has_proposed,
                is_confirmed=result.caller.actor.is_confirmed,
                sig_id=0 if asked else result.caller.sig.id,
            )
        )
    if asked is not None:
        pending.resume(request, result.caller.sig.id, asked)


def _decide(request: Request) -> None:
    """Confirm a new cluster's vote, or decline the cluster."""
    request, button = group_button(request, member_views.ProposalButton)
    is_added = request.action_id == member_views.ADD_CLUSTER
    decide = members.accept_cluster if is_added else members.decline_cluster
    notice = request.save(
        decide, proposal_id=button.proposal_id, version=button.version
    )
    is_request = bool(outbox_key(request.args.body))  # rather than the inbox
    request.reply(member_views.decided_for_actor(notice), instead=is_request)


def _decide_claim(request: Request) -> None:
    request, button = group_button(request, member_views.ClaimButton)
    claim = request.save(
        claims.decide,
        person_id=button.person_id,
        cluster_id=button.cluster_id,
        is_confirmed=request.action_id == member_views.CONFIRM_MEMBER,
    )
    request.reply(member_views.claim_decided_for_actor(claim))


def _continue(request: Request) -> None:
    """Resume what someone tried to do before they were confirmed."""
    request, button = group_button(request, member_views.KeptRequestButton)
    blocks = request.args.body.get("message", {}).get("blocks", ())
    if sum("accessory" in block for block in blocks) > 1:  # it lists other requests too
        presses.press_of(request.args).is_replaceable = False
    if kept := request.read(form_drafts.find, form=button.key).get("request"):
        request.redispatch(kept, sig_id=request.caller.sig.id)
    else:
        request.reply(member_views.request_expired(button.sig_id))


def _account_changed(request: Request) -> None:
    body = request.args.body
    user = body["event"]["user"]
    request.deps.names.apply_change(user, request.deps.clock())
    event = AccountEvent(
        team_id=str(user.get("team_id") or body.get("team_id")),
        user_id=str(user["id"]),
        is_deactivated=bool(user.get("deleted")),
        zone=user.get("tz"),
    )
    members.apply_account_event(*request.deps.db_and_clock, event)
    request.deps.wake()
    groups = groups_in(request.deps.db, request.origin.team_id)
    member_sync.compare_one(
        request.deps, request.args.client, groups, event.user_id, account=user
    )
