"""`/meeting poll`: create a date poll, vote in it and pick the date."""

from dataclasses import replace
from datetime import date, timedelta

from slack_sdk.models.views import View

from bot.domain.dates.clocks import day_and_time
from bot.domain.polls import Poll
from bot.domain.polls.drafting import Draft
from bot.services import polls
from bot.services.callers import today
from bot.services.work import UseCase
from handlers.asking import Ask, Asking
from templates import pages
from templates import polls as cards
from templates.messages import Post
from templates.polls import form
from templates.polls.form import Form

COMMAND = "/meeting"
_LEADS = {cards.CLOSE: polls.close, cards.CANCEL: polls.cancel}
_FORMS = {cards.DEADLINE: form.deadline, cards.ZONE: form.zone}


def register(on: Asking) -> None:
    on.word(COMMAND, "poll", then=_typed)
    on.form(form.NEW, take=_take_new, whole=_whole)
    on.form(form.BALLOT, take=_take_ballot)
    on.form(form.NEW_DEADLINE, form.NEW_ZONE, take=_take_change)
    on.action(form.SUGGEST, form.MORE, then=_redraw)
    on.action(cards.ANSWER, then=_open_ballot)
    on.action(cards.SHOW, then=_show)
    on.action(*_LEADS, then=_lead)
    on.action(cards.DECIDE, then=_decide)
    on.action(*_FORMS, then=_open_change)
    on.action(*pages.turns(cards.FEATURE), then=_turn)


def _typed(ask: Ask, text: str) -> None:
    match text.lower().split():
        case [] | ["new", *_]:
            draft, nonce = _blank(ask, text.partition(" ")[2]), ask.new().nonce
            about = Form(
                sig_id=ask.who.sig.id, nonce=nonce, generation=draft.generation
            )
            ask.open(form.short(about, draft))
        case ["list"]:
            ask.tell(cards.listing(ask.read(polls.listed), sig_id=ask.who.sig.id))
        case _:
            ask.tell(cards.card(ask.read(polls.numbered, text=text)))


def _blank(ask: Ask, first_day: str) -> Draft:
    """Return a new poll's defaults, with suggestions from ``first_day`` onwards."""
    draft, now = ask.read(polls.blank), today(ask.deps.clock, ask.who.sig)
    day = day_and_time(first_day, today=now, near=now).get("day", "")
    deadline = str(draft.values["deadline_day"])
    if day <= deadline:
        return draft
    # Suggestions start on the day after the deadline.
    values = {
        k: v for k, v in draft.values.items() if not k.startswith(("day_", "time_"))
    }
    values["deadline_day"] = str(date.fromisoformat(day) - timedelta(days=1))
    later = ask.read(polls.suggest, values=values, shown=draft.shown)
    return replace(later, values={**later.values, "deadline_day": deadline})


def _turn(ask: Ask) -> None:
    boards, offset = ask.read(polls.listed), int(ask.value)
    ask.tell(cards.listing(boards, sig_id=ask.who.sig.id, offset=offset), instead=True)


def _redraw(ask: Ask) -> None:
    """Redraw the modal with different fields, keeping what has been entered."""
    use_case = polls.suggest if ask.pressed == form.SUGGEST else polls.more
    ask.change(_whole(ask, use_case))


def _whole(ask: Ask, does: UseCase[..., Draft] = polls.more) -> View:
    about, values = form.read(ask.view)
    draft = ask.read(does, values=values, shown=about.shown)
    draft = replace(draft, generation=draft.generation + about.generation)
    about = replace(about, shown=draft.shown, generation=draft.generation)
    return form.new(about, draft)


def _take_new(ask: Ask) -> Post:
    about, values = form.read(ask.view)
    return cards.opened(ask.save(polls.open_poll, nonce=about.nonce, values=values))


def _open_ballot(ask: Ask) -> None:
    poll_id, sig_id, _ = ask.numbers
    sheet = ask.of(sig_id).read(polls.sheet, poll_id=poll_id)
    ask.open(form.ballot(_about(sig_id, sheet.poll), sheet))


def _take_ballot(ask: Ask) -> Post | View:
    about, values = form.read(ask.view)
    answers = form.read_answers(values)
    sheet = ask.save(
        polls.answer, poll_id=about.poll_id, zone=about.zone, answers=answers
    )
    if sheet.is_saved:
        return cards.answered(sheet.poll)
    return form.ballot(replace(about, zone=sheet.poll.zone), sheet)


def _show(ask: Ask) -> None:
    poll_id, sig_id, _ = ask.numbers
    ask.tell(cards.card(ask.of(sig_id).read(polls.shown, poll_id=poll_id)))


def _lead(ask: Ask) -> None:
    poll_id, sig_id, _ = ask.numbers
    board = ask.of(sig_id).save(_LEADS[ask.pressed], poll_id=poll_id)
    ask.tell(cards.card(board), instead=ask.is_private)


def _decide(ask: Ask) -> None:
    poll_id, sig_id, slot_id = ask.numbers
    board = ask.of(sig_id).save(polls.decide, poll_id=poll_id, slot_id=slot_id)
    ask.tell(cards.card(board), instead=ask.is_private)


def _open_change(ask: Ask) -> None:
    poll_id, sig_id, _ = ask.numbers
    poll = ask.of(sig_id).read(polls.to_change, poll_id=poll_id)
    ask.open(_FORMS[ask.pressed](_about(sig_id, poll), poll))


def _take_change(ask: Ask) -> Post:
    """Save a new deadline or time zone, depending on the modal."""
    about, values = form.read(ask.view)
    use_case = polls.extend if ask.form == form.NEW_DEADLINE else polls.correct_zone
    board = ask.save(
        use_case, poll_id=about.poll_id, version=about.version, values=values
    )
    return cards.card(board)


def _about(sig_id: int, poll: Poll) -> Form:
    return Form(sig_id=sig_id, poll_id=poll.id, version=poll.version, zone=poll.zone)
