"""`/meeting list`, `show`, `schedule`, `move`, `cancel` and `reopen`."""

from collections.abc import Callable
from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.dates.clocks import day_and_time
from bot.domain.meetings.prefill import read_schedule
from bot.domain.meetings.schedules import (
    REASON_LIMIT,
    Scope,
    typed_of_meeting,
    typed_of_rule,
)
from bot.domain.meetings.views import Changed, Versions, Which
from bot.domain.references import Kind, label
from bot.domain.registers.typed import Values
from bot.services.actions import showing
from bot.services.callers import today
from bot.services.meetings import changing, listing, reshaping, scheduling
from handlers.asking import Ask, Asking
from templates import help as helps
from templates.actions.cards import with_actions
from templates.meetings import cards, form, notices, previews
from templates.meetings.form import Form
from templates.messages import Post

COMMAND = "/meeting"
_WORDS = {"": Which.COMING, **{which.value: which for which in Which}}


def register(on: Asking) -> None:
    on.word(COMMAND, "list", then=_list)
    on.action(*cards.FILTERS.values(), *cards.PAGES, then=_turn)
    _named(on, cards.SHOW, "show", "next", then=_show)
    _named(on, cards.NEW, "schedule", then=_schedule)
    on.form(form.SCHEDULE, take=_preview, above=True, whole=_whole(form.schedule))
    on.form(previews.PREVIEW, take=_take_schedule, closes_all=True)
    _named(on, cards.MOVE, "move", "change", then=_move)
    on.form(form.CHANGE, take=_take_change, whole=_whole_change)
    on.form(form.RULE, take=_preview_rule, above=True, whole=_whole(form.rule))
    on.form(previews.RULE_PREVIEW, take=_take_rule, closes_all=True)
    _named(on, cards.CANCEL, "cancel", then=_cancel)
    on.form(form.CALL_OFF, take=_take_cancel)
    _named(on, cards.REOPEN, "reopen", then=_reopen)
    on.word(COMMAND, "link", then=_link)
    on.action(
        cards.LINK, then=lambda ask: _link(ask.of(ask.numbers[0]), str(ask.numbers[1]))
    )
    on.form(form.LINK, take=_take_link)
    on.action(*notices.CHOICES, then=_decide_on_holiday)


def _named(
    on: Asking, action: str, *words: str, then: Callable[[Ask, str], None]
) -> None:
    """Register a button and the subcommands that do the same for a named meeting."""
    on.word(COMMAND, *words, then=then)
    on.action(action, then=lambda ask: then(ask, ask.value))


def _whole(shown: Callable[[Form], View]) -> Callable[[Ask], View]:
    return lambda ask: shown(form.read(ask.view))


def _whole_change(ask: Ask) -> View:
    about = form.read(ask.view)
    editable = ask.read(changing.editable, text=label(Kind.MEETING, about.number))
    return form.change(about, editable, reader=ask.zone)


def _list(ask: Ask, rest: str) -> None:
    if rest.lower() in _WORDS:
        ask.tell(_listing(ask, _WORDS[rest.lower()]))
    else:
        ask.tell(helps.unknown(COMMAND, f"list {rest}"))


def _turn(ask: Ask) -> None:
    which, offset = cards.read_place(ask.value)
    ask.tell(_listing(ask, which, offset=offset), instead=True)


def _listing(ask: Ask, which: Which, *, offset: int = 0) -> Post:
    meetings = ask.read(listing.listed, which=which)
    return cards.listing(meetings, offset=offset, reader=ask.zone)


def _show(ask: Ask, text: str) -> None:
    view = ask.read(listing.show, text=text)
    number = view.meeting.number
    around = ask.read(showing.around, kind=Kind.MEETING, number=number)
    ask.tell(with_actions(cards.post(view, reader=ask.zone), around))


def _schedule(ask: Ask, text: str) -> None:
    blank, nonce = ask.read(scheduling.blank), ask.new().nonce
    day, zone = today(ask.deps.clock, ask.who.sig), str(blank["zone"])
    typed = {**blank, **read_schedule(text, today=day, zone=zone)}
    ask.open(form.schedule(Form(sig_id=ask.who.sig.id, nonce=nonce, typed=typed)))


def _preview(ask: Ask) -> View:
    about = form.read(ask.view)
    return previews.schedule(about, ask.read(scheduling.preview, typed=about.typed))


def _take_schedule(ask: Ask) -> Post:
    about = form.read(ask.view)
    done = ask.save(scheduling.schedule, nonce=about.nonce, typed=about.typed)
    return notices.scheduled(done, reader=ask.zone)


def _move(ask: Ask, text: str) -> None:
    name, _, when = f" {text}".partition(" to ")
    editable = ask.read(changing.editable, text=name.strip())
    day, near = today(ask.deps.clock, ask.who.sig), editable.meeting.starts_local.date()
    requested = day_and_time(when, today=day, near=near, zone=editable.meeting.zone)
    about = replace(
        _about(ask, editable), typed={**typed_of_meeting(editable.meeting), **requested}
    )
    ask.open(form.change(about, editable, reader=ask.zone))


def _take_change(ask: Ask) -> Post | View:
    """Reschedule one meeting, or ask for the recurrence if the series is to change."""
    about = form.read(ask.view)
    if about.scope is Scope.THIS:
        seen = about.seen.meeting
        done = ask.save(
            changing.move, number=about.number, version=seen, typed=about.typed
        )
        if done.is_stale:
            return form.change(_seen(about, done), done, reader=ask.zone)
        return notices.saved(done, reader=ask.zone)
    checked = ask.read(changing.check_move, number=about.number, typed=about.typed)
    current = typed_of_meeting(checked.meeting)
    changed = {k for k, old in current.items() if (about.typed.get(k) or "") != old}
    if changed == {"join_url"} and about.typed.get("join_url"):
        return _save_link(ask, about.number, about.typed)
    rule = typed_of_rule(checked.series) if checked.series else {}
    return form.rule(replace(about, typed={**rule, **about.typed}))


def _preview_rule(ask: Ask) -> View:
    about = form.read(ask.view)
    preview = ask.read(
        reshaping.preview, number=about.number, scope=about.scope, typed=about.typed
    )
    # Show any concurrent edit here, before anything is saved.
    preview = replace(preview, is_stale=preview.seen != about.seen)
    return previews.reshaping(replace(about, seen=preview.seen), preview)


def _take_rule(ask: Ask) -> Post | View:
    about = form.read(ask.view)
    done = ask.save(
        reshaping.save,
        number=about.number,
        scope=about.scope,
        seen=about.seen,
        nonce=about.nonce,
        typed=about.typed,
    )
    if done.is_stale:
        return previews.reshaping(replace(about, seen=done.seen), done)
    return notices.reshaped(done)


def _link(ask: Ask, text: str) -> None:
    """Save the join link given after the command, or ask for one."""
    name, scheme, rest = text.partition("https://")
    editable = ask.read(changing.editable, text=name.strip())
    if scheme:
        ask.tell(_save_link(ask, editable.meeting.number, {"join_url": scheme + rest}))
    else:
        ask.open(form.link(_about(ask, editable), editable.meeting))


def _take_link(ask: Ask) -> Post:
    about = form.read(ask.view)
    return _save_link(ask, about.number, about.typed)


def _save_link(ask: Ask, number: int, typed: Values) -> Post:
    return notices.link_saved(ask.save(changing.set_link, number=number, typed=typed))


def _cancel(ask: Ask, text: str) -> None:
    name, _, reason = f" {text}".partition(" because ")
    editable = ask.read(changing.editable, text=name.strip())
    about = replace(_about(ask, editable), typed={"reason": reason[:REASON_LIMIT]})
    ask.open(form.call_off(about, editable, reader=ask.zone))


def _take_cancel(ask: Ask) -> Post | View:
    """Cancel one meeting, or this and all following meetings."""
    about = form.read(ask.view)
    is_single = about.scope is Scope.THIS
    use_case = changing.cancel if is_single else reshaping.end
    done = ask.save(
        use_case, number=about.number, version=about.seen.meeting, typed=about.typed
    )
    if done.is_stale:
        return form.call_off(_seen(about, done), done, reader=ask.zone)
    return (notices.saved if is_single else notices.ended)(done, reader=ask.zone)


def _reopen(ask: Ask, text: str) -> None:
    ask.tell(notices.saved(ask.save(changing.reopen, text=text), reader=ask.zone))


def _decide_on_holiday(ask: Ask) -> None:
    sig_id, number = ask.numbers
    choice = notices.CHOICES[ask.pressed]
    decided = ask.of(sig_id).save(changing.decide, number=number, choice=choice)
    ask.tell(notices.decided(decided.meeting), instead=True)


def _about(ask: Ask, found: Changed) -> Form:
    series = found.series.version if found.series else 1
    return Form(
        sig_id=ask.who.sig.id,
        nonce=ask.new().nonce,
        number=found.meeting.number,
        seen=Versions(meeting=found.meeting.version, series=series),
    )


def _seen(about: Form, done: Changed) -> Form:
    return replace(about, seen=replace(about.seen, meeting=done.meeting.version))
