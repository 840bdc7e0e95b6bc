"""`/decision`: record, vote, close, list, show, supersede."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind, is_reference, parse
from bot.domain.decisions import DecisionView, split_closing_day, split_method
from bot.domain.meetings.decisions import DecisionKind, VoteChoice
from bot.services import decisions
from bot.services.actions import queries as action_queries
from bot.slack.router import Request, Router
from templates import decisions as decision_views
from templates.actions.cards import with_actions
from templates.common.messages import Post
from templates.meetings import cards as meeting_cards

_VOTES = {action_id: choice for choice, action_id in decision_views.VOTE.items()}
_ENDS = {
    decision_views.CLOSE: decisions.close,
    decision_views.WITHDRAW: decisions.withdraw,
}


def bind(on: Router) -> None:
    on.action(meeting_cards.DECISION, handler=_open)
    on.action(
        decision_views.SHOW,
        handler=lambda request: request.reply(load_card(request, request.number)),
    )
    on.action(decision_views.ENTER, handler=_open_votes)
    on.action(*_ENDS, handler=_end)
    on.action(
        decision_views.SUPERSEDE,
        handler=lambda request: _open(request, supersedes=request.value),
    )
    on.action(*_VOTES, handler=_vote)
    on.pagination(
        decision_views.FEATURE, decisions.list_decisions, decision_views.listing
    )
    on.form(decision_views.NEW_FORM, on_submit=_submit_new, expand=_expanded_form)
    on.form(decision_views.VOTES_FORM, on_submit=_submit_votes)


def list_command(request: Request, _: str = "") -> None:
    recorded = request.read(decisions.list_decisions)
    request.reply(decision_views.listing(recorded, may_add=_may_record(request)))


def new_command(request: Request, text: str) -> None:
    if not text and not _may_record(request):
        list_command(request)
        return
    kind, text = split_method(text)
    if is_reference(text, RecordKind.DECISION):
        show_command(request, text)
    else:
        _open(request, text=text, kind=kind)


def _may_record(request: Request) -> bool:
    return request.caller.may(request.deps.clock, Permission.RECORD_DECISION)


def show_command(request: Request, name: str) -> None:
    request.reply(
        load_card(request, parse(name, RecordKind.DECISION))
        if name
        else decision_views.ASK_WHICH_DECISION
    )


def load_card(request: Request, number: int) -> Post:
    view = request.read(decisions.get_decision, number=number)
    related = request.read(
        action_queries.related_to, kind=RecordKind.DECISION, number=number
    )
    return with_actions(_card(request, view), related)


def _card(request: Request, view: DecisionView) -> Post:
    allowed = {p for p in Permission if request.caller.may(request.deps.clock, p)}
    if request.caller.actor.cluster_id is None:
        allowed.discard(Permission.VOTE)
    return decision_views.card(view, allowed=allowed)


def supersede_command(request: Request, names: str) -> None:
    old, _, new = names.partition(" ")
    new = new.strip().removeprefix("to ").removeprefix("with ")
    if not old:
        request.reply(decision_views.ASK_WHICH_DECISION)
    elif len(new.split()) != 1:  # not a number, but the new wording or nothing
        _open(request, text=new, supersedes=old)
    else:
        older = parse(old, RecordKind.DECISION)
        newer = parse(new, RecordKind.DECISION)
        linked = request.save(decisions.supersede, old=older, new=newer)
        request.reply(decision_views.superseded(linked))


def _open(
    request: Request,
    *,
    text: str = "",
    kind: DecisionKind | None = None,
    supersedes: str = "",
) -> None:
    state = request.new_modal_state()
    choices = request.read(decisions.form_options, supersedes=supersedes)
    ends_on = None
    if kind is not None:
        text, ends_on = split_closing_day(text, today=request.today)
    request.open_modal(
        decision_views.new_form(state, choices, text=text, kind=kind, ends_on=ends_on)
    )


def _expanded_form(request: Request) -> View:
    choices = request.read(decisions.form_options, supersedes="")
    return decision_views.new_form(request.modal_state, choices)


def _submit_new(request: Request) -> Post:
    nonce = request.modal_state.nonce
    proposal = decision_views.read_new(request.inputs)
    return decision_views.recorded(
        request.save(decisions.record, nonce=nonce, proposal=proposal)
    )


def _vote(request: Request) -> None:
    number = request.number
    choice = _VOTES[request.action_id]
    result = request.save(decisions.vote, number=number, choice=choice)
    post = decision_views.voted(result)
    # A resumed vote replaces a notification, where a card wouldn't be kept up to date.
    if request.is_private and not request.args.body.get("is_replayed"):
        card = load_card(request, number)
        post = replace(card, text=post.text, blocks=[*post.blocks, *card.blocks])
    request.reply(post, instead=request.is_private)


def _open_votes(request: Request) -> None:
    number = request.number
    view, clusters = request.read(decisions.votes_form, number=number)
    request.open_modal(
        decision_views.votes_form(request.new_modal_state(number), view, clusters),
        instead=request.is_private,
    )


def _submit_votes(request: Request) -> Post:
    number = request.modal_state.record_id
    choices = {c: request.inputs.get(c.value) or () for c in VoteChoice}
    return _card(
        request, request.save(decisions.enter_votes, number=number, choices=choices)
    )


def _end(request: Request) -> None:
    ended = request.save(_ENDS[request.action_id], number=request.number)
    request.reply(decision_views.card(ended), instead=request.is_private)


def check_supersede(request: Request, _: str, name: str) -> None:
    request.read(decisions.form_options, supersedes=name)
