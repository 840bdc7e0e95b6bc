"""`/whitepaper recommend`: propose recommendations, consult clusters and decide."""

from slack_sdk.models.views import View

from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations.rounds import (
    Answer,
    Outcome,
    Proposed,
    Ruling,
    Stance,
    Standing,
)
from bot.domain.recommendations.steps import from_sentence
from bot.domain.references import Kind, is_reference, parse
from bot.domain.text import decode_slack
from bot.services import recommendations
from bot.services.recommendations import rounds
from handlers.asking import Ask, Asking
from handlers.errors import AnyView
from templates import growing
from templates import recommendations as cards
from templates.forms import About
from templates.messages import Post
from templates.recommendations import forms

COMMAND = "/whitepaper"
# The modal that each button opens.
_FORMS = {
    cards.ASK: forms.ROUND,
    cards.SAY[Stance.OBJECT]: forms.OBJECTION,
    cards.ADOPT: forms.RULING[RecommendationStatus.ADOPTED],
    cards.REJECT: forms.RULING[RecommendationStatus.REJECTED],
    cards.MERGE: forms.RULING[RecommendationStatus.MERGED],
    cards.SUPERSEDE: forms.RULING[RecommendationStatus.SUPERSEDED],
}
_STANCES = {cards.SAY[each]: each for each in (Stance.SUPPORT, Stance.LIVE_WITH)}


def register(on: Asking) -> None:
    """Register the recommendation listeners."""
    on.word(COMMAND, "recommend", then=_by_text)
    on.word(COMMAND, "amend", then=_amend)
    on.word(COMMAND, "recommendations", then=lambda ask, _: _list(ask))
    on.pages(cards.FEATURE, recommendations.listed, cards.listing)
    on.action(cards.SHOW, then=lambda ask: _show(ask, ask.value))
    on.action(cards.OPEN, then=lambda ask: ask.tell(cards.card(_pressed(ask)[1])))
    on.action(cards.EDIT, then=_edit)
    on.action(cards.END, then=_end)
    on.action(cards.REOPEN, then=_reopen)
    on.action(*_STANCES, then=_say)
    on.action(*_FORMS, then=_open_step)
    on.form(forms.WORDS, take=_take_words, whole=_whole_words)
    on.form(forms.ROUND, take=_take_round)
    on.form(forms.OBJECTION, take=_take_objection)
    on.form(*forms.RULED, take=_take_ruling)


def _by_text(ask: Ask, text: str) -> None:
    if is_reference(text, Kind.RECOMMENDATION):
        _show(ask, text)
        return
    options, _ = ask.read(recommendations.form)
    start, sig_id = from_sentence(decode_slack(text)), ask.who.sig.id
    ask.open(forms.words_form(ask.new(), options, None, sig_id=sig_id, start=start))


def _list(ask: Ask) -> None:
    ask.tell(cards.listing(ask.read(recommendations.listed)))


def _show(ask: Ask, name: str) -> None:
    ask.tell(cards.card(ask.read(recommendations.shown, text=name)))


def _edit(ask: Ask) -> None:
    number, sig_id, _ = cards.read_button(ask.value)
    _open_words(ask.of(sig_id), number)


def _amend(ask: Ask, text: str) -> None:
    _open_words(ask, parse(text, Kind.RECOMMENDATION))


def _open_words(ask: Ask, number: int) -> None:
    options, proposal = ask.read(recommendations.form, number=number)
    if proposal is not None:
        about, sig_id = _about(ask, proposal), ask.who.sig.id
        ask.open(forms.words_form(about, options, proposal, sig_id=sig_id))


def _whole_words(ask: Ask) -> View:
    options, proposal = ask.read(
        recommendations.form, number=ask.about.record_id or None
    )
    view = forms.words_form(ask.about, options, proposal, sig_id=ask.who.sig.id)
    return growing.remembering(view, ask.view)


def _take_words(ask: Ask) -> Post | AnyView:
    about, typed = ask.about, ask.typed
    if not about.record_id:
        created = ask.save(recommendations.propose, nonce=about.nonce, typed=typed)
        return cards.proposed(created)
    outcome = ask.save(
        recommendations.edit,
        number=about.record_id,
        version=about.version,
        typed=typed,
        amends=forms.read_amends(ask.view),
        seen=forms.read_seen(ask.view),
    )
    if outcome.is_done:
        return cards.proposed(outcome.standing)
    return forms.words_again(ask.view, outcome)


def _open_step(ask: Ask) -> None:
    proposal = _pressed(ask)[1].proposed
    ask.open(forms.step_form(_FORMS[ask.pressed], _about(ask, proposal), proposal))


def _again(ask: Ask, outcome: Outcome) -> View:
    """Return the submitted modal, refreshed with the current recommendation."""
    proposal = outcome.standing.proposed
    about = _about(ask, proposal)
    return forms.step_form(ask.form, about, proposal, typed=ask.typed, outdated=outcome)


def _take_round(ask: Ask) -> Post | View:
    outcome = ask.save(
        rounds.open_round,
        number=ask.about.record_id,
        version=ask.about.version,
        typed=ask.typed,
        seen=forms.read_seen(ask.view),
    )
    return cards.card(outcome.standing) if outcome.is_done else _again(ask, outcome)


def _say(ask: Ask) -> None:
    number, sig_id, seen = cards.read_button(ask.value)
    answer = Answer(stance=_STANCES[ask.pressed], seen=seen)
    outcome = ask.of(sig_id).read(rounds.say, number=number, answer=answer)
    ask.tell(cards.answered(outcome))


def _take_objection(ask: Ask) -> Post | View:
    answer = Answer(
        stance=Stance.OBJECT,
        reason=ask.text("reason"),
        is_printed=bool(ask.typed.get(forms.PRINT)),
        seen=forms.read_seen(ask.view),
    )
    outcome = ask.read(rounds.say, number=ask.about.record_id, answer=answer)
    return cards.answered(outcome) if outcome.is_done else _again(ask, outcome)


def _end(ask: Ask) -> None:
    number, sig_id, _ = cards.read_button(ask.value)
    ended = ask.of(sig_id).save(rounds.end, number=number)
    ask.tell(cards.card(ended), instead=ask.is_private)


def _take_ruling(ask: Ask) -> Post | View:
    other = ask.text("other").strip()
    ruling = Ruling(
        status=forms.RULED[ask.form],
        version=ask.about.version,
        reason=ask.text("reason"),
        other=parse(other, Kind.RECOMMENDATION) if other else None,
        seen=forms.read_seen(ask.view),
    )
    outcome = ask.save(rounds.rule, number=ask.about.record_id, ruling=ruling)
    return cards.card(outcome.standing) if outcome.is_done else _again(ask, outcome)


def _reopen(ask: Ask) -> None:
    group_request, recommendation = _pressed(ask)
    proposal = recommendation.proposed
    ruling = Ruling(status=RecommendationStatus.PROPOSED, version=proposal.version)
    number = proposal.recommendation.number
    opened = group_request.save(rounds.rule, number=number, ruling=ruling)
    ask.tell(cards.card(opened.standing), instead=ask.is_private)


def _pressed(ask: Ask) -> tuple[Ask, Standing]:
    """Return the request scoped to a button's group, and its recommendation."""
    number, sig_id, _ = cards.read_button(ask.value)
    group_request = ask.of(sig_id)
    return group_request, group_request.read(recommendations.shown, text=number)


def _about(ask: Ask, proposal: Proposed) -> About:
    return ask.new(proposal.recommendation.number, proposal.version)
