"""`/whitepaper recommend`: propose, ask the clusters, decide."""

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
# The form that each of these buttons opens.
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
    """Bind the listeners of this feature."""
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
    offered, _ = ask.read(recommendations.form)
    start, sig_id = from_sentence(decode_slack(text)), ask.who.sig.id
    ask.open(forms.words_form(ask.new(), offered, None, sig_id=sig_id, start=start))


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
    offered, found = ask.read(recommendations.form, number=number)
    if found is not None:
        about, sig_id = _about(ask, found), ask.who.sig.id
        ask.open(forms.words_form(about, offered, found, sig_id=sig_id))


def _whole_words(ask: Ask) -> View:
    offered, found = ask.read(recommendations.form, number=ask.about.record_id or None)
    view = forms.words_form(ask.about, offered, found, sig_id=ask.who.sig.id)
    return growing.remembering(view, ask.view)


def _take_words(ask: Ask) -> Post | AnyView:
    about, typed = ask.about, ask.typed
    if not about.record_id:
        made = ask.save(recommendations.propose, nonce=about.nonce, typed=typed)
        return cards.proposed(made)
    found = ask.save(
        recommendations.edit,
        number=about.record_id,
        version=about.version,
        typed=typed,
        amends=forms.read_amends(ask.view),
        seen=forms.read_seen(ask.view),
    )
    if found.is_done:
        return cards.proposed(found.standing)
    return forms.words_again(ask.view, found)


def _open_step(ask: Ask) -> None:
    now = _pressed(ask)[1].proposed
    ask.open(forms.step_form(_FORMS[ask.pressed], _about(ask, now), now))


def _again(ask: Ask, found: Outcome) -> View:
    """Return the form that was sent, about the recommendation as it reads by now."""
    now = found.standing.proposed
    about = _about(ask, now)
    return forms.step_form(ask.form, about, now, typed=ask.typed, outdated=found)


def _take_round(ask: Ask) -> Post | View:
    found = ask.save(
        rounds.open_round,
        number=ask.about.record_id,
        version=ask.about.version,
        typed=ask.typed,
        seen=forms.read_seen(ask.view),
    )
    return cards.card(found.standing) if found.is_done else _again(ask, found)


def _say(ask: Ask) -> None:
    number, sig_id, seen = cards.read_button(ask.value)
    answer = Answer(stance=_STANCES[ask.pressed], seen=seen)
    said = ask.of(sig_id).read(rounds.say, number=number, answer=answer)
    ask.tell(cards.answered(said))


def _take_objection(ask: Ask) -> Post | View:
    answer = Answer(
        stance=Stance.OBJECT,
        reason=ask.text("reason"),
        is_printed=bool(ask.typed.get(forms.PRINT)),
        seen=forms.read_seen(ask.view),
    )
    found = ask.read(rounds.say, number=ask.about.record_id, answer=answer)
    return cards.answered(found) if found.is_done else _again(ask, found)


def _end(ask: Ask) -> None:
    number, sig_id, _ = cards.read_button(ask.value)
    ended = ask.of(sig_id).save(rounds.end, number=number)
    ask.tell(cards.card(ended), instead=ask.is_private)


def _take_ruling(ask: Ask) -> Post | View:
    other = ask.text("other").strip()
    wanted = Ruling(
        status=forms.RULED[ask.form],
        version=ask.about.version,
        reason=ask.text("reason"),
        other=parse(other, Kind.RECOMMENDATION) if other else None,
        seen=forms.read_seen(ask.view),
    )
    found = ask.save(rounds.rule, number=ask.about.record_id, ruling=wanted)
    return cards.card(found.standing) if found.is_done else _again(ask, found)


def _reopen(ask: Ask) -> None:
    of_group, found = _pressed(ask)
    now = found.proposed
    wanted = Ruling(status=RecommendationStatus.PROPOSED, version=now.version)
    number = now.recommendation.number
    opened = of_group.save(rounds.rule, number=number, ruling=wanted)
    ask.tell(cards.card(opened.standing), instead=ask.is_private)


def _pressed(ask: Ask) -> tuple[Ask, Standing]:
    """Return the recommendation of a button, and the request about its group."""
    number, sig_id, _ = cards.read_button(ask.value)
    of_group = ask.of(sig_id)
    return of_group, of_group.read(recommendations.shown, text=number)


def _about(ask: Ask, found: Proposed) -> About:
    return ask.new(found.recommendation.number, found.version)
