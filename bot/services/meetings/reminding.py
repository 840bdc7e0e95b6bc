"""Plan the messages sent before and after a meeting, as outbox rows.

Each row's key identifies the meeting, the message and the meeting's time. Replanning is
therefore idempotent, a restart loses nothing and a rescheduled meeting gets new
reminders.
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

# The minute-takers: the secretariat or, if there is none, the chair.
_WRITERS = ((Role.SECRETARIAT,), (Role.CHAIR,), (Role.VICE_CHAIR,))
_HOSTS = ((Role.CHAIR,), (Role.VICE_CHAIR, Role.SECRETARIAT))


def replan(work: Work, numbers: Collection[int] | None = None) -> None:
    """Replan the reminders of the meetings with these ``numbers``, or of all.

    Call this in the transaction of the change; it is idempotent.
    """
    carry_out(work.session, _plan(work, numbers, is_change=True))


def plan_all(db: Database, clock: Clock, only: Collection[Sig] = ()) -> None:
    """Plan upcoming and missing reminders for the given groups, or for all.

    Only opens a write transaction for groups where something changes.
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
    """Load a reminder, or return None if it is obsolete.

    It is obsolete once the meeting is cancelled, started or rescheduled.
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
    """Load a request for notes, or return None if they are no longer needed."""
    for reader in writers(work):
        requests = rules.notes_requests(
            meeting, work.sig, reader_id=reader.id, zone=reader.zone
        )
        for step, due in enumerate(requests):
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
    """Return the minute-takers who can be reached in Slack."""
    return first_with(work.roster(), *_WRITERS)


def _plan(
    work: Work, numbers: Collection[int] | None = None, *, is_change: bool
) -> Plan:
    """Diff the wanted messages against the outbox, leaving those being sent alone."""
    session, sig, now = work.session, work.sig, work.now
    meetings = rows.occasions(session, sig.id, numbers=numbers, now=now, lock=is_change)
    roster = work.roster()
    wanted = [message for each in meetings for message in _wanted(work, each, roster)]
    planned = still_waiting(session, sig.id, rows.KINDS, [each.id for each in meetings])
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
                request = due.message(
                    MessageKind.MINUTES_MISSING, sig, meeting.id, each.user_id
                )
                yield replace(request, due_at=max(due.due_at, now))
