"""The meeting and the Slack thread that new actions and decisions belong to."""

from bot.domain.meetings import STARTED, Meeting, MeetingStatus, MinutesStatus
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.meetings.lookup import visible_meetings
from storage.common import outbox


def thread_key(meeting_id: int) -> str:
    """Return the outbox key of the message that opens a meeting's thread."""
    return f"meeting:{meeting_id}:started"


def thread_of(work: UnitOfWork, meeting_id: int) -> str | None:
    """Return the key of a meeting's thread, if it has one."""
    key = thread_key(meeting_id)
    return key if outbox.by_key(work.session, key) else None


def open_meeting(work: UserUnitOfWork) -> Meeting | None:
    """Return the meeting that new notes and decisions belong to, if any.

    This is the meeting in progress, or else the latest until its minutes are approved.
    """
    meeting = latest_started(work)
    return (
        None
        if meeting and meeting.minutes_status is MinutesStatus.APPROVED
        else meeting
    )


def latest_started(work: UserUnitOfWork) -> Meeting | None:
    all_meetings = (m.at(work.now) for m in visible_meetings(work))
    started = [m for m in all_meetings if m.status in STARTED]
    running = [m for m in started if m.status is MeetingStatus.IN_PROGRESS]
    return max(running or started, key=lambda m: (m.starts_at, m.number), default=None)
