"""What reminders of action items say, read when they are sent."""

from bot.domain.actions import reminders as rules
from bot.domain.actions.listing import OpenWork
from bot.domain.actions.reminders import Assigned, Nudge
from bot.domain.members import Member
from bot.domain.outbox import Message, MessageKind
from bot.services.actions import common
from bot.services.actions.reminding import AGAIN
from bot.services.work import Work, earlier, tells
from storage import actions as action_rows
from storage.actions import reminders as rows


@tells
def for_message(work: Work, message: Message) -> Nudge | None:
    """Return what a reminder says, or None when its reason is gone.

    It is gone when the action is done, due on another day or put off, or when it is
    somebody else's. A reminder that was read already says what became of it.
    """
    key = message.key.partition(AGAIN)[0]
    shown, reader = common.of_message(work, message), reader_of(work, message)
    if shown is None or reader is None:
        return None
    (task,) = rows.tasks(work.session, work.sig.id, numbers=[shown.action.number])
    is_waiting = key in {each.key for each in rules.reminders(task, reader, work.sig)}
    if not is_waiting and message.kind is MessageKind.ACTION_REMINDER:
        return None
    return Nudge(sig=work.sig, shown=shown, today=work.today, is_waiting=is_waiting)


@tells
def assigned_for_message(work: Work, message: Message) -> Assigned | None:
    """Return the open actions that somebody was given, from the message's own on."""
    reader = reader_of(work, message)
    if reader is None:
        return None
    me = reader.person.id
    found = tuple(
        each
        for each in common.those(
            work, lambda e: e.id >= message.object_id and e.is_open
        )
        if each.action.recorded_by != me
        and (me in each.people or common.voices(each.clusters, (reader,)))
    )
    return Assigned(sig=work.sig, actions=found, today=work.today) if found else None


# The message that a later one brings up to date.
earlier_of = earlier(lambda message: message.key.partition(AGAIN)[0])


@tells
def open_work(work: Work, _: Message) -> OpenWork:
    """Return what a group has to do, for the reminder of its next meeting."""
    found = action_rows.all_actions(work.session, work.sig.id)
    actions = sorted((e for e in found if e.is_open), key=lambda each: each.place)
    return OpenWork(actions=tuple(actions), today=work.today)


def reader_of(work: Work, message: Message) -> Member | None:
    """Return whom a private message is for, while they are in the group."""
    theirs = (e for e in work.roster() if e.person.user_id == message.recipient)
    return next(theirs, None)
