"""What the chair hears, alone: what is carried over again, what nobody has."""

from bot.domain.actions.carrying import RAISED_AFTER, Raised
from bot.domain.meetings import Meeting
from bot.domain.outbox import Message
from bot.services.actions import common
from bot.services.meetings.common import told
from bot.services.told import tells
from bot.services.work import Work
from storage import actions as rows
from storage import members as member_rows


@told
def for_message(work: Work, meeting: Meeting, _: Message) -> Raised | None:
    """Return what a meeting left open for the second time and is open still."""
    ids = rows.carry_rows(work.session, meeting.id)
    again = common.those(work, lambda it: it.id in ids and it.carried == RAISED_AFTER)
    if found := [each for each in again if each.action.is_open]:
        return Raised(meeting=meeting.ref, actions=found, today=work.today)
    return None


@tells
def to_assign_for_message(work: Work, _: Message) -> Raised | None:
    """Return the open action items that somebody has to find an owner for."""
    members = member_rows.roster(work.session, work.sig.id)
    gone = {each.person.id for each in members if not each.is_active}
    found = tuple(
        each
        for each in common.those(work, lambda each: each.is_open)
        if not each.owner
        or (each.owner_user_id is None and gone.intersection(each.people[:1]))
    )
    return Raised(actions=found, today=work.today) if found else None
