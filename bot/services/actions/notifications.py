"""Load the data for action reminders at the time they are sent."""

from bot.domain.actions import reminders as rules
from bot.domain.actions.lists import OpenActions
from bot.domain.actions.reminders import ActionReminder, NewAssignments
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.group.members import Member
from bot.services.actions import common
from bot.services.actions.jobs import REFRESH_SEPARATOR
from bot.services.group.unit_of_work import (
    UnitOfWork,
    earlier_message_loader,
    message_loader,
)
from storage import actions as action_rows
from storage.actions import reminders as action_reminders


@message_loader
def for_message(work: UnitOfWork, message: OutboxMessage) -> ActionReminder | None:
    """Load a reminder, or return None if it is obsolete.

    It is obsolete once the action is done, rescheduled, snoozed or reassigned. A
    refresh of a delivered reminder shows the new status instead.
    """
    key = message.key.partition(REFRESH_SEPARATOR)[0]
    shown, reader = common.of_message(work, message), reader_of(work, message)
    if shown is None or reader is None:
        return None
    (task,) = action_reminders.tasks(
        work.session, work.sig.id, numbers=[shown.action.number]
    )
    is_waiting = key in {each.key for each in rules.reminders(task, reader, work.sig)}
    if not is_waiting and message.kind is MessageKind.ACTION_REMINDER:
        return None
    return ActionReminder(
        sig=work.sig, shown=shown, today=work.today, is_waiting=is_waiting
    )


@message_loader
def assigned_for_message(
    work: UnitOfWork, message: OutboxMessage
) -> NewAssignments | None:
    """Return the reader's new open actions, from the message's own onwards."""
    reader = reader_of(work, message)
    if reader is None:
        return None
    me = reader.person.id
    actions = tuple(
        each
        for each in common.views_where(
            work, lambda e: e.id >= message.object_id and e.is_open
        )
        if each.action.recorded_by != me
        and (me in each.people or common.representative_ids(each.clusters, (reader,)))
    )
    return (
        NewAssignments(sig=work.sig, actions=actions, today=work.today)
        if actions
        else None
    )


# Finds the earlier message that a refresh updates.
earlier_of = earlier_message_loader(
    lambda message: message.key.partition(REFRESH_SEPARATOR)[0]
)


@message_loader
def open_actions(work: UnitOfWork, _: OutboxMessage) -> OpenActions:
    """Return the group's open actions, for a meeting reminder."""
    stored = action_rows.all_actions(work.session, work.sig.id)
    actions = sorted((e for e in stored if e.is_open), key=lambda each: each.place)
    return OpenActions(actions=tuple(actions), today=work.today)


def reader_of(work: UnitOfWork, message: OutboxMessage) -> Member | None:
    """Return a direct message's recipient, if they are still in the group."""
    theirs = (e for e in work.roster() if e.person.user_id == message.recipient)
    return next(theirs, None)
