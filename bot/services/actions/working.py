"""What people say of an action item: done, blocked, later, and what it belongs to."""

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
    """Say that an action item is done; a second time is told who said it first."""
    return _say(work, number, Event.DONE, words=evidence)


@saves(Permission.WORK_ACTION)
def start(work: Asked, *, number: int) -> Worked:
    """Say that somebody has begun with it."""
    return _say(work, number, Event.START)


@saves(Permission.WORK_ACTION)
def reopen(work: Asked, *, number: int) -> Worked:
    """Open again what was done or cancelled."""
    return _say(work, number, Event.REOPEN)


@saves(Permission.WORK_ACTION)
def block(work: Asked, *, number: int, reason: str) -> Worked:
    """Say that it cannot go on, and why; those who lead the group hear of it."""
    return _say(work, number, Event.BLOCK, words=reason)


@saves(Permission.WORK_ACTION)
def unblock(work: Asked, *, number: int) -> Worked:
    """Say that nothing is in its way any more."""
    return _say(work, number, Event.UNBLOCK)


@saves(Permission.WORK_ACTION)
def cancel(work: Asked, *, number: int, reason: str) -> Worked:
    """Say that it is not to be done, and why."""
    return _say(work, number, Event.CANCEL, words=reason)


@saves(Permission.WORK_ACTION)
def add_evidence(work: Asked, *, number: int, evidence: str) -> Worked:
    """Note what shows that it is done."""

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
    """Let nobody be reminded of it before a day; None: from now on again.

    ``words`` are a day as somebody types it. ``moves_due`` puts its due date off as
    well, where the day is after it.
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
    """Give it another due date, or none; its owner hears of it from others.

    ``words`` are a day as somebody types it; ``version`` is the one a form was opened
    with.
    """
    if words:
        due_on = day_meant(words, today=common.day_of(work), name="due_on")
    change = partial(states.due, on=due_on, today=work.today)
    return changed(work, number, change, Verb.MOVED, version=version, is_told=True)


@tells
def for_notice(work: Work, message: Message) -> Notice | None:
    """Return what a message to one person tells; None: it is not so any more."""
    found, verb = common.of_message(work, message), Verb(message.key.split(":")[2])
    if found is None or not is_true(found.action, verb):
        return None
    by = rows.latest_actor(work.session, work.sig.id, found.action.id, verb=verb)
    account = common.accounts(work.session, work.sig.id).get(by or 0)
    return Notice(shown=found, verb=verb, today=work.today, by_user_id=account)


def changed(
    work: Asked,
    number: int,
    change: Callable[[ActionItem], ActionItem],
    verb: Verb,
    *,
    version: int | None = None,
    is_told: bool = False,
) -> Worked:
    """Change an action item, once; ``is_told``: those whom it concerns hear of it."""
    rows.lock(work.session, work.sig.id, number)
    found = common.workable(work, number, version=version)
    new = change(found.action)
    if new == found.action:
        return _said_before(work, found, verb)
    stored = common.store(work, new, verb)
    if is_told:
        common.tell(work, stored, verb, _hearers(work, stored, verb))
    return Worked(shown=stored, today=work.today)


def _hearers(work: Work, found: Shown, verb: Verb) -> Iterator[int | None]:
    """Yield who has it, who wrote it down, and who can help."""
    yield from found.people
    # What comes from a meeting and is done is reported at the next one.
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
    """Return what is so already, and who said it, if that is known."""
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
    "Say what it belongs to: a meeting (M-4), a decision (D-5), a practice (P-7) or "
    "the name of a section of the paper, for example: /action link A-13 D-5"
)


@saves(Permission.WORK_ACTION)
def link(work: Asked, *, number: int, to: str) -> Worked:
    """Let an action item belong to what somebody names; both ends show it."""
    field, wanted = _meant(work, to)
    change = partial(_with, wanted={field: wanted})
    return changed(work, number, change, Verb.LINKED)


@saves(Permission.WORK_ACTION)
def unlink(work: Asked, *, number: int, to: str) -> Worked:
    """Take a link away again; one that it does not have changes nothing."""

    def change(action: ActionItem) -> ActionItem:
        field, named = _named(to)
        is_held = getattr(action, field) == named
        return _with(action, {field: None}) if is_held else action

    return changed(work, number, change, Verb.UNLINKED)


@saves(Permission.WORK_ACTION)
def relink(
    work: Asked, *, number: int, typed: Mapping[str, str], version: int | None = None
) -> Worked:
    """Let an action item belong to exactly what a form says, by the names of fields.

    ``version`` is the one the form was opened with.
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
    """Return it with other links; of another meeting it is about no point."""
    values: dict[str, Any] = dict(wanted)
    if values.get("meeting", action.meeting) != action.meeting:
        values["agenda_item"] = None
    return replace(action, **values)


def _point(work: Asked, typed: Mapping[str, str]) -> int | None:
    """Return the point of an agenda that a form names, while it is there."""
    point = typed.get("point", "")
    if not point:
        return None
    meetings = meeting_rows.all_meetings(work.session, work.sig.id)
    if point not in {str(each.id) for meeting in meetings for each in meeting.agenda}:
        said = "This point is not on the agenda any more. Choose another one."
        raise InvalidInputError({"point": said})
    return int(point)


def _field(work: Asked, name: str, text: str) -> int | str | None:
    """Return what a field of the form says; one that is empty says that there is none.

    Raises:
        InvalidInputError: it names another kind of thing.
        NotFoundError: the group has no such thing.
    """
    if not text:
        return None
    if text.isdecimal() and name in NUMBERED:
        text = label(NUMBERED[name], int(text))
    field, value = _meant(work, text)
    if field != name:
        raise InvalidInputError({name: f"This is no {name}."})
    return value


def _named(text: str) -> tuple[str, int | str]:
    """Return the field that a name belongs into, and what stands there.

    Raises:
        InvalidInputError: it says nothing.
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
    """Return the same, of a thing that the group has.

    Raises:
        InvalidInputError: it says nothing.
        NotFoundError: the group has no such thing.
    """
    field, named = _named(text)
    session, sig_id = work.session, work.sig.id
    if isinstance(named, str):
        known = section_ids(session, sig_id)
        found = next((each for each in known if each.lower() == named.lower()), None)
        if found is None:
            raise NotFoundError(f"There is no section “{named}” in the paper. {_WHAT}")
        return field, found
    if field == "decision":
        decision_rows.find(session, sig_id, named)
    elif field == "meeting":
        held = meeting_rows.find(session, sig_id, named)
        if held is None or not work.caller.actor.may_attend(named):
            name = label(Kind.MEETING, named)
            raise NotFoundError(f"There is no meeting {name}. See /meeting list.")
    else:
        practice = practice_rows.get(session, sig_id, named)
        if not may_read(work.clock, work.caller, practice):
            raise NotFoundError(f"There is no practice {practice.ref} for you.")
    return field, named
