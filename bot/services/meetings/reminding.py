"""Plans what is said before and after a meeting, once, whatever happens meanwhile.

What is planned are rows of the outbox, each with a key that names the meeting, what
is said and the time it is about. So planning again changes nothing, a restart loses
nothing, and a meeting that was moved gets new ones.
"""

from collections.abc import Collection, Iterator
from dataclasses import replace

from bot.domain.clock import Clock
from bot.domain.meetings import COMING, Meeting
from bot.domain.meetings import reminders as rules
from bot.domain.meetings.reminders import MissingMinutes, Occasion, Reminder
from bot.domain.meetings.schedules import lacks_link
from bot.domain.members import Member, first_with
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
_HOSTS = ((Role.CHAIR,), (Role.VICE_CHAIR, Role.SECRETARIAT))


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
    """Return the meeting whose notes are asked for; None once that is settled."""
    for reader in writers(work):
        asked = rules.notes_requests(
            meeting, work.sig, reader_id=reader.id, zone=reader.zone
        )
        for step, due in enumerate(asked):
            if due.key == message.key:
                return MissingMinutes(sig=work.sig, meeting=meeting, step=step)
    return None


@told
def missing_link_for_message(
    _: Work, meeting: Meeting, message: Message
) -> tuple[int, Meeting] | None:
    """Return a group's id and its upcoming meeting, while that has no link."""
    is_missing = meeting.is_coming and lacks_link(meeting)
    return (message.sig_id, meeting) if is_missing else None


def writers(work: Work) -> list[Person]:
    """Return who writes the minutes and can be reached in Slack."""
    return first_with(work.roster(), *_WRITERS)


def _plan(
    work: Work, numbers: Collection[int] | None = None, *, is_change: bool
) -> Plan:
    """Compare what is wanted with what is planned; what was begun stays as it is."""
    session, sig, now = work.session, work.sig, work.now
    found = rows.occasions(session, sig.id, numbers=numbers, now=now, lock=is_change)
    roster = work.roster()
    wanted = [message for each in found for message in _wanted(work, each, roster)]
    planned = still_waiting(session, sig.id, rows.KINDS, [each.id for each in found])
    return compared(session, wanted, planned, change=changes, now=now)


def _wanted(
    work: Work, meeting: Occasion, roster: Collection[Member]
) -> Iterator[Message]:
    """Yield the channel's reminders, the link warning and the requests for notes."""
    sig, now = work.sig, work.now
    for due in rules.reminders(meeting) if sig.channel_id else ():
        yield due.message(MessageKind.MEETING_REMINDER, sig, meeting.id, sig.channel_id)
    if meeting.status in COMING and lacks_link(meeting):
        for each in first_with(roster, *_HOSTS):
            due = rules.link_warning(meeting, sig, reader_id=each.id, zone=each.zone)
            yield due.message(
                MessageKind.MEETING_LINK_MISSING, sig, meeting.id, each.user_id
            )
    for each in first_with(roster, *_WRITERS) if meeting.starts_at <= now else ():
        for due in rules.notes_requests(
            meeting, sig, reader_id=each.id, zone=each.zone
        ):
            if due.not_after > now:
                said = due.message(
                    MessageKind.MINUTES_MISSING, sig, meeting.id, each.user_id
                )
                yield replace(said, due_at=max(due.due_at, now))
