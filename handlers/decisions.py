"""`/decision`: record, vote, close, list, show, supersede."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.decisions import Choice
from bot.domain.references import Kind, is_reference, parse
from bot.services import decisions
from bot.services.actions import showing
from handlers.asking import Ask, Asking
from templates import decisions as cards
from templates import holding as thread
from templates.actions.cards import with_actions
from templates.forms import About
from templates.messages import Post

COMMAND = "/decision"
_VOTES = {action_id: choice for choice, action_id in cards.VOTE.items()}
_ENDS = {cards.CLOSE: decisions.close, cards.WITHDRAW: decisions.withdraw}


def register(on: Asking) -> None:
    on.word(COMMAND, "", then=_by_text)
    on.word(COMMAND, "list", then=lambda ask, _: _list(ask))
    on.word(COMMAND, "show", then=_show)
    on.word(COMMAND, "supersede", then=_supersede)
    on.otherwise(COMMAND, then=_by_text)
    on.action(thread.DECISION, then=_open)
    on.action(cards.SHOW, then=lambda ask: ask.tell(_card(ask, int(ask.value))))
    on.action(cards.ENTER, then=_enter)
    on.action(*_ENDS, then=_end)
    on.action(cards.REWORD, then=_reword)
    on.action(cards.SUPERSEDE, then=lambda ask: _open(ask, supersedes=ask.value))
    on.action(*_VOTES, then=_vote)
    on.pages(cards.FEATURE, decisions.listed, cards.listing)
    on.form(cards.NEW_FORM, take=_take_new, whole=lambda ask: _new(ask, ask.about))
    on.form(cards.VOTES_FORM, take=_take_votes)
    on.form(cards.WORDING_FORM, take=_take_wording)


def _by_text(ask: Ask, typed: str) -> None:
    if is_reference(typed, Kind.DECISION):
        _show(ask, typed)
    else:
        _open(ask, text=typed)


def _list(ask: Ask) -> None:
    ask.tell(cards.listing(ask.read(decisions.listed)))


def _show(ask: Ask, name: str) -> None:
    ask.tell(_card(ask, parse(name, Kind.DECISION)) if name else cards.WHICH)


def _card(ask: Ask, number: int) -> Post:
    view = ask.read(decisions.shown, number=number)
    around = ask.read(showing.around, kind=Kind.DECISION, number=number)
    return with_actions(cards.card(view), around)


def _supersede(ask: Ask, names: str) -> None:
    old, _, new = names.partition(" ")
    if not old:
        ask.tell(cards.WHICH)
    elif not new.strip():
        _open(ask, supersedes=old)
    else:
        older, newer = parse(old, Kind.DECISION), parse(new, Kind.DECISION)
        linked = ask.save(decisions.supersede, old=older, new=newer)
        ask.tell(cards.superseded(linked))


def _open(ask: Ask, *, text: str = "", supersedes: str = "") -> None:
    ask.open(_new(ask, ask.new(), text=text, supersedes=supersedes))


def _new(ask: Ask, about: About, *, text: str = "", supersedes: str = "") -> View:
    choices = ask.read(decisions.form, supersedes=supersedes)
    return cards.new_form(about, choices, text=text)


def _take_new(ask: Ask) -> Post:
    nonce, proposal = ask.about.nonce, cards.read_new(ask.typed)
    return cards.recorded(ask.save(decisions.record, nonce=nonce, proposal=proposal))


def _vote(ask: Ask) -> None:
    number, choice = int(ask.value), _VOTES[ask.pressed]
    ask.tell(cards.voted(ask.save(decisions.vote, number=number, choice=choice)))


def _enter(ask: Ask) -> None:
    number = int(ask.value)
    view, clusters = ask.read(decisions.to_enter, number=number)
    ask.open(cards.votes_form(ask.new(number), view, clusters))


def _take_votes(ask: Ask) -> Post:
    number = ask.about.record_id
    typed = {each: ask.typed.get(each.value) or () for each in Choice}
    return cards.card(ask.save(decisions.enter, number=number, typed=typed))


def _end(ask: Ask) -> None:
    ended = ask.save(_ENDS[ask.pressed], number=int(ask.value))
    ask.tell(cards.card(ended), instead=ask.is_private)


def _reword(ask: Ask) -> None:
    decision = ask.read(decisions.to_reword, number=int(ask.value)).decision
    ask.open(cards.wording_form(ask.new(decision.number, decision.version), decision))


def _take_wording(ask: Ask) -> Post | View:
    number, version = ask.about.record_id, ask.about.version
    edited = ask.save(decisions.reword, number=number, version=version, typed=ask.typed)
    if edited.typed is None:
        return _card(ask, number)
    now, mine = edited.stored.decision, edited.typed.decision
    return cards.wording_form(replace(ask.about, version=now.version), now, mine)
