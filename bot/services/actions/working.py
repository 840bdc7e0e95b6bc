"""Update an action item: its status, due date, snooze, result and links."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from bot.domain.actions import NUMBERED, ActionItem, Shown, states
from bot.domain.actions.drafts import day_meant
from bot.domain.actions.states import Event, Notice, Verb, Worked, is_true
from bot.domain.errors import InvalidInputError, NotFoundError
from bot.domain.outbox import Message
from bot.domain.permissions import Permission
from bot.domain.references import Kind, is_reference, label, parse
from bot.services.actions import common
from bot.services.practices.reading import may_read
from bot.services.work import Asked, Work, saves, tells
from storage import actions as rows
from storage import decisions as decision_rows
from storage import meetings as meeting_rows
from storage import practices as practice_rows
from storage.actions import section_ids

_LEADERS = Permission.SCHEDULE_MEETINGS.roles


@saves(Permission.WORK_ACTION)
def done(work: Asked, *, number: int, evidence: str = "") -> Worked:
    """Mark an action item as done. A repeat reports who did so first."""
    return _say(work, number, Event.DONE, words=evidence)


@saves(Permission.WORK_ACTION)
def start(work: Asked, *, number: int) -> Worked:
    """Mark an action item as in progress."""
    return _say(work, number, Event.START)


@saves(Permission.WORK_ACTION)
def reopen(work: Asked, *, number: int) -> Worked:
    """Reopen a done or cancelled action item."""
    return _say(work, number, Event.REOPEN)


@saves(Permission.WORK_ACTION)
def block(work: Asked, *, number: int, reason: str) -> Worked:
    """Mark an action item as blocked and notify the chair and secretariat."""
    return _say(work, number, Event.BLOCK, words=reason)


@saves(Permission.WORK_ACTION)
def unblock(work: Asked, *, number: int) -> Worked:
    return _say(work, number, Event.UNBLOCK)


@saves(Permission.WORK_ACTION)
def cancel(work: Asked, *, number: int, reason: str) -> Worked:
    """Cancel an action item, giving a reason."""
    return _say(work, number, Event.CANCEL, words=reason)


@saves(Permission.WORK_ACTION)
def add_evidence(work: Asked, *, number: int, evidence: str) -> Worked:
    """Save the result of an action item."""

    def change(action: ActionItem) -> ActionItem:
        return replace(action, evidence=states.checked("evidence", evidence))

    return changed(work, number, change, Verb.EVIDENCED)


@saves(Permission.WORK_ACTION)
def snooze(
    work: Asked,
    *,
    number: int,
    until: date | None = None,
    words: str = "",
    moves_due: bool = False,
) -> Worked:
    """Snooze reminders until a date, or end the snooze if it is None.

    ``words`` is a typed date phrase. ``moves_due`` also extends the due date if needed.
    """
    if words:
        until = day_meant(words, today=common.day_of(work), name="until")
    change = partial(states.snoozed, until=until, today=work.today, moves_due=moves_due)
    return changed(work, number, change, Verb.SNOOZED)


@saves(Permission.WORK_ACTION)
def move(
    work: Asked,
    *,
    number: int,
    due_on: date | None = None,
    words: str = "",
    version: int | None = None,
) -> Worked:
    """Set or clear the due date, and notify the owner if someone else did so.

    ``words`` is a typed date phrase. ``version`` is the one that the modal was opened
    with.
    """
    if words:
        due_on = day_meant(words, today=common.day_of(work), name="due_on")
    change = partial(states.due, on=due_on, today=work.today)
    return changed(work, number, change, Verb.MOVED, version=version, is_told=True)


@tells
def for_notice(work: Work, message: Message) -> Notice | None:
    """Load a change notification, or return None if it no longer applies."""
    view, verb = common.of_message(work, message), Verb(message.key.split(":")[2])
    if view is None or not is_true(view.action, verb):
        return None
    by = rows.latest_actor(work.session, work.sig.id, view.action.id, verb=verb)
    account = common.accounts(work.session, work.sig.id).get(by or 0)
    return Notice(shown=view, verb=verb, today=work.today, by_user_id=account)


def changed(
    work: Asked,
    number: int,
    change: Callable[[ActionItem], ActionItem],
    verb: Verb,
    *,
    version: int | None = None,
    is_told: bool = False,
) -> Worked:
    """Apply a change idempotently, notifying those affected if ``is_told``."""
    rows.lock(work.session, work.sig.id, number)
    view = common.workable(work, number, version=version)
    new = change(view.action)
    if new == view.action:
        return _said_before(work, view, verb)
    stored = common.store(work, new, verb)
    if is_told:
        common.tell(work, stored, verb, _hearers(work, stored, verb))
    return Worked(shown=stored, today=work.today)


def _hearers(work: Work, found: Shown, verb: Verb) -> Iterator[int | None]:
    """Yield who to notify: the owners, the creator and, if blocked, the chairs."""
    yield from found.people
    # A completed action from a meeting is reported at the next meeting instead.
    is_reported = verb is Verb.DONE and found.action.meeting is not None
    if verb is not Verb.MOVED and not is_reported:
        yield found.action.recorded_by
    if verb in {Verb.BLOCKED, Verb.UNBLOCKED}:
        leaders = work.people_with(_LEADERS)
        yield from (each.id for each in leaders)


def _say(work: Asked, number: int, event: Event, *, words: str = "") -> Worked:
    by, verb = work.caller.person.id, states.STEPS[event].verb
    change = partial(states.after, event=event, today=work.today, by=by, words=words)
    return changed(work, number, change, verb, is_told=event is not Event.START)


def _said_before(work: Asked, found: Shown, verb: Verb) -> Worked:
    """Return the unchanged action, with who had already made the change if known."""
    action, session, sig_id = found.action, work.session, work.sig.id
    by = action.done_by if verb is Verb.DONE else None
    by = by or rows.latest_actor(session, sig_id, action.id, verb=verb)
    who = work.directory()
    title = who.names.get(who.people.get(by or 0, ""), "")
    return Worked(
        shown=found,
        today=work.today,
        is_new=False,
        by="you" if by == work.caller.person.id else title,
        by_user_id=common.accounts(session, sig_id).get(by or 0),
    )


_WHAT = (
    "Link it to a meeting (M-4), a decision (D-5), a practice (P-7) or a white paper "
    "section. For example: /action link A-13 D-5"
)


@saves(Permission.WORK_ACTION)
def link(work: Asked, *, number: int, to: str) -> Worked:
    """Link an action item to another record."""
    field, wanted = _meant(work, to)
    change = partial(_with, wanted={field: wanted})
    return changed(work, number, change, Verb.LINKED)


@saves(Permission.WORK_ACTION)
def unlink(work: Asked, *, number: int, to: str) -> Worked:
    """Remove a link. Does nothing if the action does not have it."""

    def change(action: ActionItem) -> ActionItem:
        field, named = _named(to)
        is_held = getattr(action, field) == named
        return _with(action, {field: None}) if is_held else action

    return changed(work, number, change, Verb.UNLINKED)


@saves(Permission.WORK_ACTION)
def relink(
    work: Asked, *, number: int, typed: Mapping[str, str], version: int | None = None
) -> Worked:
    """Replace an action item's links with those entered in the modal.

    ``version`` is the one that the modal was opened with.
    """
    point = _point(work, typed)
    wanted, problems = dict[str, int | str | None](), dict[str, str]()
    for name in (*NUMBERED, "section"):
        try:
            wanted[name] = _field(work, name, typed.get(name, "").strip())
        except (InvalidInputError, NotFoundError) as error:
            problems[name] = str(error)
    if problems:
        raise InvalidInputError(problems)

    def change(action: ActionItem) -> ActionItem:
        if "point" in typed and action.meeting == wanted["meeting"]:
            action = replace(action, agenda_item=point)
        return _with(action, wanted)

    return changed(work, number, change, Verb.LINKED, version=version)


def _with(action: ActionItem, wanted: Mapping[str, int | str | None]) -> ActionItem:
    """Apply new links, clearing the agenda item if the meeting changes."""
    values: dict[str, Any] = dict(wanted)
    if values.get("meeting", action.meeting) != action.meeting:
        values["agenda_item"] = None
    return replace(action, **values)


def _point(work: Asked, typed: Mapping[str, str]) -> int | None:
    """Return the id of the selected agenda item, checking that it still exists."""
    point = typed.get("point", "")
    if not point:
        return None
    meetings = meeting_rows.all_meetings(work.session, work.sig.id)
    if point not in {str(each.id) for meeting in meetings for each in meeting.agenda}:
        message = "This item is no longer on the agenda. Please select another."
        raise InvalidInputError({"point": message})
    return int(point)


def _field(work: Asked, name: str, text: str) -> int | str | None:
    """Parse one link field, returning None if it is empty.

    Raises:
        InvalidInputError: It refers to a different kind of record.
        NotFoundError: The record does not exist.
    """
    if not text:
        return None
    if text.isdecimal() and name in NUMBERED:
        text = label(NUMBERED[name], int(text))
    field, value = _meant(work, text)
    if field != name:
        raise InvalidInputError({name: f"That isn't a {name}."})
    return value


def _named(text: str) -> tuple[str, int | str]:
    """Parse a reference into its link field and value.

    Raises:
        InvalidInputError: It is empty or cannot be linked.
    """
    name = text.strip()
    for field, kind in NUMBERED.items():
        if is_reference(name, kind):
            return field, parse(name, kind)
    if not name or any(is_reference(name, kind) for kind in Kind):
        raise InvalidInputError({"to": _WHAT})
    first, *rest = name.split(maxsplit=1)
    return "section", rest[0] if rest and first.lower() == "section" else name


def _meant(work: Asked, text: str) -> tuple[str, int | str]:
    """Parse a reference and check that its record exists.

    Raises:
        InvalidInputError: It is empty or cannot be linked.
        NotFoundError: The record does not exist.
    """
    field, named = _named(text)
    session, sig_id = work.session, work.sig.id
    if isinstance(named, str):
        keys = section_ids(session, sig_id)
        key = next((each for each in keys if each.lower() == named.lower()), None)
        if key is None:
            raise NotFoundError(f"The white paper has no section “{named}”. {_WHAT}")
        return field, key
    if field == "decision":
        decision_rows.find(session, sig_id, named)
    elif field == "meeting":
        held = meeting_rows.find(session, sig_id, named)
        if held is None or not work.caller.actor.may_attend(named):
            name = label(Kind.MEETING, named)
            raise NotFoundError(
                f"There's no meeting {name}. Use /meeting list to see them all."
            )
    else:
        practice = practice_rows.get(session, sig_id, named)
        if not may_read(work.clock, work.caller, practice):
            raise NotFoundError(
                f"I can't find a practice {practice.ref} that you have access to."
            )
    return field, named
