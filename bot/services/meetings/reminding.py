"""Plans what is said before and after a meeting, once, whatever happens meanwhile.

What is planned are rows of the outbox, each with a key that names the meeting, what
is said and the time it is about. So planning again changes nothing, a restart loses
nothing, and a meeting that was moved gets new ones.
"""

from collections.abc import Collection, Iterator
from dataclasses import replace

from bot.domain.clock import Clock
from bot.domain.meetings import Meeting
from bot.domain.meetings import reminders as rules
from bot.domain.meetings.reminders import MissingMinutes, Occasion, Reminder
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Role
from bot.domain.sigs import Person, Sig
from bot.domain.zones import clock_change_note
from bot.services import rsvps
from bot.services.meetings import told
from bot.services.work import Work
from storage.database import Database
from storage.meetings import series as rows
from storage.planning import Plan, carry_out, changes, compared, still_waiting
from storage.sigs import all_sigs

# Whoever writes the minutes; where there is no secretariat, the chair.
_WRITERS = ((Role.SECRETARIAT,), (Role.CHAIR,), (Role.VICE_CHAIR,))


def replan(work: Work, numbers: Collection[int] | None = None) -> None:
    """Plan the reminders of the group's meetings anew, after any change of them.

    Of the meetings with these ``numbers``, or of all. Called in the transaction of
    the change; calling it again changes nothing.
    """
    carry_out(work.session, _plan(work, numbers, is_change=True))


def plan_all(db: Database, clock: Clock, only: Collection[Sig] = ()) -> None:
    """Plan for these groups, or all, what time alone brings and what is missing.

    Writes only where something changes.
    """
    now = clock()
    with db.read() as session:
        groups = [
            Work(session=session, sig=sig, now=now) for sig in only or all_sigs(session)
        ]
        changed = [each for each in groups if not _plan(each, is_change=False).is_empty]
    for each in changed:
        with db.begin() as session:
            replan(replace(each, session=session))


@told
def for_message(work: Work, meeting: Meeting, message: Message) -> Reminder | None:
    """Return what a reminder says, or None when its reason is gone.

    It is gone when the meeting is cancelled, has begun, or begins at another time
    than the one the reminder is about.
    """
    minutes = rules.minutes_of(message.key, meeting)
    if minutes is None:
        return None
    zones = {
        each.person.zone
        for each in work.roster()
        if each.is_active and each.person.zone
    }
    return Reminder(
        meeting=meeting,
        minutes=minutes,
        note=clock_change_note(meeting.zone, meeting.starts_local, others=zones),
        forecast=rsvps.forecast_of(work, meeting),
    )


@told
def missing_minutes_for_message(
    work: Work, meeting: Meeting, message: Message
) -> MissingMinutes | None:
    """Return the meeting whose minutes are missing, or None when they are not."""
    asked = {each.user_id for each in _writers(work)}
    is_missing = rules.is_without_minutes(meeting, message.due_at)
    if not is_missing or message.recipient not in asked:
        return None
    return MissingMinutes(sig=work.sig, meeting=meeting)


def _plan(
    work: Work, numbers: Collection[int] | None = None, *, is_change: bool
) -> Plan:
    """Compare what is wanted with what is planned; what was begun stays as it is."""
    session, sig, now = work.session, work.sig, work.now
    found = rows.occasions(session, sig.id, numbers=numbers, now=now, lock=is_change)
    writers = _writers(work)
    wanted = [message for each in found for message in _wanted(work, each, writers)]
    planned = still_waiting(session, sig.id, rows.KINDS, [each.id for each in found])
    return compared(session, wanted, planned, change=changes, now=now)


def _wanted(
    work: Work, meeting: Occasion, writers: Collection[Person]
) -> Iterator[Message]:
    """Yield the reminders of a meeting to the group's channel, if it has one.

    And a word to each who writes minutes, while those of the meeting are missing.
    """
    sig, now, missing = work.sig, work.now, MessageKind.MINUTES_MISSING
    for due in rules.reminders(meeting) if sig.channel_id else ():
        yield due.message(MessageKind.MEETING_REMINDER, sig, meeting.id, sig.channel_id)
    for each in writers:
        for due in rules.nags(meeting, sig, reader_id=each.id, zone=each.zone, now=now):
            said = due.message(missing, sig, meeting.id, each.user_id)
            yield replace(said, due_at=max(due.due_at, now))


def _writers(work: Work) -> tuple[Person, ...]:
    """Return who writes the minutes and can be reached in Slack."""
    for roles in _WRITERS:
        if reachable := tuple(e for e in work.people_with(roles) if e.user_id):
            return reachable
    return ()
