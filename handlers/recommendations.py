"""`/whitepaper recommend`: propose recommendations, consult clusters and decide."""

from datetime import timedelta

from slack_sdk.models.views import View

from bot.domain.common.errors import (
    InvalidTransitionError,
)
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind, is_reference, parse
from bot.domain.common.text import decode_slack
from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations.rounds import (
    ChairDecision,
    RecommendationRecord,
    RecommendationResult,
    RecommendationView,
    RoundReply,
    Stance,
)
from bot.domain.recommendations.rules import from_sentence
from bot.services.recommendations import commands as recommendation_commands
from bot.services.recommendations import rounds
from bot.slack.replies import AnyView
from bot.slack.router import Request, Router
from templates.common import expandable
from templates.common.forms import RecordModalState
from templates.common.messages import Post
from templates.recommendations import messages as recommendation_messages
from templates.recommendations import modals as recommendation_modals

_DEFAULT_ROUND = timedelta(weeks=2)
# The modal that each button opens.
_FORMS = {
    recommendation_messages.ASK: recommendation_modals.ROUND,
    recommendation_messages.STANCE_ACTIONS[
        Stance.OBJECT
    ]: recommendation_modals.OBJECTION,
    recommendation_messages.ADOPT: recommendation_modals.DECISION_MODALS[
        RecommendationStatus.ADOPTED
    ],
    recommendation_messages.REJECT: recommendation_modals.DECISION_MODALS[
        RecommendationStatus.REJECTED
    ],
    recommendation_messages.MERGE: recommendation_modals.DECISION_MODALS[
        RecommendationStatus.MERGED
    ],
    recommendation_messages.SUPERSEDE: recommendation_modals.DECISION_MODALS[
        RecommendationStatus.SUPERSEDED
    ],
}
_STANCES = {
    recommendation_messages.STANCE_ACTIONS[stance]: stance
    for stance in (Stance.SUPPORT, Stance.LIVE_WITH)
}


def bind(on: Router) -> None:
    on.pagination(
        recommendation_messages.FEATURE,
        recommendation_commands.list_recommendations,
        recommendation_messages.recommendation_list,
    )
    on.action(
        recommendation_messages.SHOW,
        handler=lambda request: _show(request, request.value),
    )
    on.action(
        recommendation_messages.OPEN,
        handler=lambda request: request.reply(
            recommendation_messages.card(_button_target(request)[1])
        ),
    )
    on.action(recommendation_messages.EDIT, handler=_edit)
    on.action(recommendation_messages.END, handler=_close_round)
    on.action(recommendation_messages.REOPEN, handler=_reopen)
    on.action(recommendation_messages.EDITORIAL, handler=_mark_editorial)
    on.action(*_STANCES, handler=_record_stance)
    on.action(*_FORMS, handler=_open_step_modal)
    on.form(
        recommendation_modals.EDIT_MODAL,
        on_submit=_submit_recommendation,
        expand=_expanded_edit_modal,
    )
    on.form(recommendation_modals.ROUND, on_submit=_submit_round)
    on.form(recommendation_modals.OBJECTION, on_submit=_submit_objection)
    on.form(*recommendation_modals.STATUS_BY_MODAL, on_submit=_submit_ruling)


def recommendations_command(request: Request, _: str) -> None:
    request.reply(
        recommendation_messages.recommendation_list(
            request.read(recommendation_commands.list_recommendations)
        )
    )


def recommend_command(request: Request, text: str) -> None:
    if is_reference(text, RecordKind.RECOMMENDATION):
        _show(request, text)
        return
    options, _ = request.read(recommendation_commands.form_options)
    start = from_sentence(decode_slack(text))
    sig_id = request.caller.sig.id
    request.open_modal(
        recommendation_modals.edit_modal(
            request.new_modal_state(), options, None, sig_id=sig_id, start=start
        )
    )


def _show(request: Request, name: str) -> None:
    request.reply(
        recommendation_messages.card(
            request.read(recommendation_commands.get_recommendation, text=name)
        )
    )


def _edit(request: Request) -> None:
    number, sig_id, _ = recommendation_messages.read_button(request.value)
    _open_edit_modal(request.for_group(sig_id), number)


def amend_command(request: Request, text: str) -> None:
    _open_edit_modal(request, parse(text, RecordKind.RECOMMENDATION))


def _open_edit_modal(request: Request, number: int) -> None:
    options, record = request.read(recommendation_commands.form_options, number=number)
    if record is not None:
        state = _modal_state(request, record)
        sig_id = request.caller.sig.id
        request.open_modal(
            recommendation_modals.edit_modal(state, options, record, sig_id=sig_id)
        )


def _expanded_edit_modal(request: Request) -> View:
    options, record = request.read(
        recommendation_commands.form_options,
        number=request.modal_state.record_id or None,
    )
    view = recommendation_modals.edit_modal(
        request.modal_state, options, record, sig_id=request.caller.sig.id
    )
    return expandable.carry_over_state(view, request.view)


def _submit_recommendation(request: Request) -> Post | AnyView:
    state = request.modal_state
    values = request.inputs
    if not state.record_id:
        created = request.save(
            recommendation_commands.propose, nonce=state.nonce, values=values
        )
        return recommendation_messages.saved_confirmation(created)
    outcome = request.save(
        recommendation_commands.edit,
        number=state.record_id,
        version=state.version,
        values=values,
        amends=recommendation_modals.read_amends(request.view),
        seen=recommendation_modals.read_seen(request.view),
    )
    if outcome.is_saved:
        return recommendation_messages.saved_confirmation(outcome.view)
    return recommendation_modals.conflict_modal(request.view, outcome)


def _open_step_modal(request: Request) -> None:
    request, view = _button_target(request)
    if _FORMS[request.action_id] == recommendation_modals.OBJECTION:
        request.require(Permission.VOTE)  # before they type a reason
    record = view.record
    closes_on = request.today + _DEFAULT_ROUND
    request.open_modal(
        recommendation_modals.step_modal(
            _FORMS[request.action_id],
            _modal_state(request, record),
            record,
            values={"closes_on": closes_on.isoformat()},
        )
    )


def _refreshed_modal(request: Request, outcome: RecommendationResult) -> View:
    """Return the submitted modal, refreshed with the current recommendation."""
    record = outcome.view.record
    state = _modal_state(request, record)
    return recommendation_modals.step_modal(
        request.callback_id, state, record, values=request.inputs, outdated=outcome
    )


def _submit_round(request: Request) -> Post | View:
    outcome = request.save(
        rounds.open_round,
        number=request.modal_state.record_id,
        version=request.modal_state.version,
        values=request.inputs,
        seen=recommendation_modals.read_seen(request.view),
    )
    if not outcome.is_saved:
        return _refreshed_modal(request, outcome)
    return recommendation_messages.card(outcome.view)


def _record_stance(request: Request) -> None:
    number, sig_id, seen = recommendation_messages.read_button(request.value)
    reply = RoundReply(stance=_STANCES[request.action_id], seen=seen)
    outcome = request.for_group(sig_id).save(
        rounds.record_reply, number=number, reply=reply
    )
    request.reply(recommendation_messages.reply_confirmation(outcome))


def _submit_objection(request: Request) -> Post | View:
    reply = RoundReply(
        stance=Stance.OBJECT,
        reason=request.text("reason"),
        is_printed=bool(request.inputs.get(recommendation_modals.PRINT)),
        seen=recommendation_modals.read_seen(request.view),
    )
    outcome = request.save(
        rounds.record_reply, number=request.modal_state.record_id, reply=reply
    )
    if not outcome.is_saved:
        return _refreshed_modal(request, outcome)
    return recommendation_messages.reply_confirmation(outcome)


def _close_round(request: Request) -> None:
    number, sig_id, _ = recommendation_messages.read_button(request.value)
    ended = request.for_group(sig_id).save(rounds.close_round, number=number)
    request.reply(recommendation_messages.decided(ended), instead=request.is_private)


def _submit_ruling(request: Request) -> Post | View:
    other = request.text("other").strip()
    ruling = ChairDecision(
        status=recommendation_modals.STATUS_BY_MODAL[request.callback_id],
        version=request.modal_state.version,
        reason=request.text("reason"),
        other=parse(other, RecordKind.RECOMMENDATION) if other else None,
        seen=recommendation_modals.read_seen(request.view),
    )
    outcome = request.save(
        rounds.decide_as_chair, number=request.modal_state.record_id, ruling=ruling
    )
    if not outcome.is_saved:
        return _refreshed_modal(request, outcome)
    return recommendation_messages.decided(outcome.view)


def reopen_command(request: Request, text: str) -> None:
    number = parse(text, RecordKind.RECOMMENDATION)
    request.reply(
        recommendation_messages.reopened(request.save(rounds.reopen, number=number))
    )


def _reopen(request: Request) -> None:
    number, sig_id, seen = recommendation_messages.read_button(request.value)
    result = request.for_group(sig_id).save(rounds.reopen, number=number, seen=seen)
    request.reply(recommendation_messages.reopened(result), instead=request.is_private)


def _mark_editorial(request: Request) -> None:
    number, sig_id, seen = recommendation_messages.read_button(request.value)
    request = request.for_group(sig_id)
    result = request.save(rounds.mark_editorial, number=number, seen=seen)
    request.reply(
        recommendation_messages.marked_editorial(result), instead=request.is_private
    )


def _button_target(request: Request) -> tuple[Request, RecommendationView]:
    """Return the request scoped to a button's group, and its recommendation."""
    number, sig_id, _ = recommendation_messages.read_button(request.value)
    group_request = request.for_group(sig_id)
    return group_request, group_request.read(
        recommendation_commands.get_recommendation, text=number
    )


def _modal_state(request: Request, record: RecommendationRecord) -> RecordModalState:
    return request.new_modal_state(record.recommendation.number, record.version)


def check_reopen(request: Request, _: str, name: str) -> None:
    if request.read(
        recommendation_commands.get_recommendation, text=name
    ).record.is_open:
        message = f"{name} hasn't been decided yet, so there's nothing to undo."
        raise InvalidTransitionError(message)


def check_amend(request: Request, _: str, name: str) -> None:
    number = parse(name, RecordKind.RECOMMENDATION)
    request.read(recommendation_commands.form_options, number=number)
