"""Load the data for action reminders at the time they are sent."""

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
    """Load a reminder, or return None if it is obsolete.

    It is obsolete once the action is done, rescheduled, snoozed or reassigned. A
    refresh of a delivered reminder shows the new status instead.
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
    """Return the reader's new open actions, from the message's own onwards."""
    reader = reader_of(work, message)
    if reader is None:
        return None
    me = reader.person.id
    actions = tuple(
        each
        for each in common.those(
            work, lambda e: e.id >= message.object_id and e.is_open
        )
        if each.action.recorded_by != me
        and (me in each.people or common.voices(each.clusters, (reader,)))
    )
    return (
        Assigned(sig=work.sig, actions=actions, today=work.today) if actions else None
    )


# Finds the earlier message that a refresh updates.
earlier_of = earlier(lambda message: message.key.partition(AGAIN)[0])


@tells
def open_work(work: Work, _: Message) -> OpenWork:
    """Return the group's open actions, for a meeting reminder."""
    stored = action_rows.all_actions(work.session, work.sig.id)
    actions = sorted((e for e in stored if e.is_open), key=lambda each: each.place)
    return OpenWork(actions=tuple(actions), today=work.today)


def reader_of(work: Work, message: Message) -> Member | None:
    """Return a direct message's recipient, if they are still in the group."""
    theirs = (e for e in work.roster() if e.person.user_id == message.recipient)
    return next(theirs, None)
