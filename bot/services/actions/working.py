"""What people say of an action item: done, blocked, for somebody else, later."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date
from functools import partial

from bot.domain.actions import ActionItem, Shown, states
from bot.domain.actions.drafts import day_meant
from bot.domain.actions.states import Event, Verb
from bot.domain.actions.telling import Notice, Worked, is_true
from bot.domain.outbox import Message
from bot.domain.permissions import TABLE, Permission
from bot.services.actions import common
from bot.services.told import tells
from bot.services.work import Asked, Work, saves
from storage import actions as rows
from storage import members as member_rows
from storage.directory import directory

_LEADERS = TABLE[Permission.SCHEDULE_MEETINGS]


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
    if verb is not Verb.MOVED:
        yield found.action.recorded_by
    if verb in {Verb.BLOCKED, Verb.UNBLOCKED}:
        leaders = member_rows.members_with(work.session, work.sig.id, _LEADERS)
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
    who = directory(session, sig_id)
    title = who.names.get(who.people.get(by or 0, ""), "")
    return Worked(
        shown=found,
        today=work.today,
        is_new=False,
        by="you" if by == work.caller.person.id else title,
        by_user_id=common.accounts(session, sig_id).get(by or 0),
    )
