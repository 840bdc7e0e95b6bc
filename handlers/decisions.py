"""`/decision`: record, vote, close, list, show, supersede."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind, is_reference, parse
from bot.domain.meetings.decisions import VoteChoice
from bot.services import decisions
from bot.services.actions import queries as action_queries
from bot.slack.router import Request, Router
from templates import decisions as cards
from templates.actions.cards import with_actions
from templates.common.forms import RecordModalState
from templates.common.messages import Post
from templates.meetings import cards as meeting_cards

COMMAND = "/decision"
_VOTES = {action_id: choice for choice, action_id in cards.VOTE.items()}
_ENDS = {cards.CLOSE: decisions.close, cards.WITHDRAW: decisions.withdraw}


def register(on: Router) -> None:
    on.subcommand(COMMAND, "", handler=_show_or_open)
    on.subcommand(COMMAND, "list", handler=lambda request, _: _list(request))
    on.subcommand(COMMAND, "show", handler=_show)
    on.subcommand(COMMAND, "supersede", handler=_supersede)
    on.fallback(COMMAND, handler=_show_or_open)
    on.action(meeting_cards.DECISION, handler=_open)
    on.action(
        cards.SHOW,
        handler=lambda request: request.reply(_card(request, int(request.value))),
    )
    on.action(cards.ENTER, handler=_open_votes)
    on.action(*_ENDS, handler=_end)
    on.action(cards.REWORD, handler=_reword)
    on.action(
        cards.SUPERSEDE,
        handler=lambda request: _open(request, supersedes=request.value),
    )
    on.action(*_VOTES, handler=_vote)
    on.pagination(cards.FEATURE, decisions.list_decisions, cards.listing)
    on.form(
        cards.NEW_FORM,
        on_submit=_submit_new,
        expand=lambda request: _new_form(request, request.modal_state),
    )
    on.form(cards.VOTES_FORM, on_submit=_submit_votes)
    on.form(cards.WORDING_FORM, on_submit=_submit_wording)


def _show_or_open(request: Request, text: str) -> None:
    if is_reference(text, RecordKind.DECISION):
        _show(request, text)
    else:
        _open(request, text=text)


def _list(request: Request) -> None:
    recorded = request.read(decisions.list_decisions)
    may_add = request.caller.may(request.deps.clock, Permission.RECORD_DECISION)
    request.reply(cards.listing(recorded, may_add=may_add))


def _show(request: Request, name: str) -> None:
    request.reply(
        _card(request, parse(name, RecordKind.DECISION))
        if name
        else cards.ASK_WHICH_DECISION
    )


def _card(request: Request, number: int) -> Post:
    view = request.read(decisions.get_decision, number=number)
    related = request.read(
        action_queries.related_to, kind=RecordKind.DECISION, number=number
    )
    may_edit = request.caller.may(request.deps.clock, Permission.RECORD_DECISION)
    return with_actions(cards.card(view, is_public=not may_edit), related)


def _supersede(request: Request, names: str) -> None:
    old, _, new = names.partition(" ")
    if not old:
        request.reply(cards.ASK_WHICH_DECISION)
    elif not new.strip():
        _open(request, supersedes=old)
    else:
        older = parse(old, RecordKind.DECISION)
        newer = parse(new, RecordKind.DECISION)
        linked = request.save(decisions.supersede, old=older, new=newer)
        request.reply(cards.superseded(linked))


def _open(request: Request, *, text: str = "", supersedes: str = "") -> None:
    request.open_modal(
        _new_form(request, request.new_modal_state(), text=text, supersedes=supersedes)
    )


def _new_form(
    request: Request, state: RecordModalState, *, text: str = "", supersedes: str = ""
) -> View:
    choices = request.read(decisions.form_options, supersedes=supersedes)
    return cards.new_form(state, choices, text=text)


def _submit_new(request: Request) -> Post:
    nonce = request.modal_state.nonce
    proposal = cards.read_new(request.inputs)
    return cards.recorded(
        request.save(decisions.record, nonce=nonce, proposal=proposal)
    )


def _vote(request: Request) -> None:
    number = int(request.value)
    choice = _VOTES[request.action_id]
    request.reply(
        cards.voted(request.save(decisions.vote, number=number, choice=choice))
    )


def _open_votes(request: Request) -> None:
    number = int(request.value)
    view, clusters = request.read(decisions.votes_form, number=number)
    request.open_modal(
        cards.votes_form(request.new_modal_state(number), view, clusters)
    )


def _submit_votes(request: Request) -> Post:
    number = request.modal_state.record_id
    choices = {c: request.inputs.get(c.value) or () for c in VoteChoice}
    return cards.card(
        request.save(decisions.enter_votes, number=number, choices=choices)
    )


def _end(request: Request) -> None:
    ended = request.save(_ENDS[request.action_id], number=int(request.value))
    request.reply(cards.card(ended), instead=request.is_private)


def _reword(request: Request) -> None:
    decision = request.read(
        decisions.get_rewordable, number=int(request.value)
    ).decision
    request.open_modal(
        cards.wording_form(
            request.new_modal_state(decision.number, decision.version), decision
        )
    )


def _submit_wording(request: Request) -> Post | View:
    number = request.modal_state.record_id
    version = request.modal_state.version
    edited = request.save(
        decisions.reword, number=number, version=version, values=request.inputs
    )
    if edited.unsaved is None:
        return _card(request, number)
    stored = edited.stored.decision
    unsaved = edited.unsaved.decision
    return cards.wording_form(
        replace(request.modal_state, version=stored.version), stored, unsaved
    )
