"""Queries that list a group's meetings or return one."""

from datetime import datetime

from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.meetings.views import Listed, Shown, Which
from bot.domain.permissions import Permission
from bot.services import rsvps
from bot.services.meetings import asked, invited, series_of
from bot.services.work import Asked, Work, reads
from storage import sigs as sig_rows
from storage.database import Database


@reads(Permission.READ_MEETINGS)
def listed(work: Asked, *, which: Which) -> Listed:
    """Return the meetings that the caller may attend."""
    meetings = [each for each in invited(work) if _kind(each, work.now) is which]
    meetings.sort(
        key=lambda each: (each.starts_at, each.number),
        reverse=which is not Which.COMING,
    )
    may_schedule = work.may(Permission.SCHEDULE_MEETINGS)
    return Listed(which=which, meetings=tuple(meetings), may_schedule=may_schedule)


@reads(Permission.READ_MEETINGS)
def show(work: Asked, *, text: str) -> Shown:
    """Return the named meeting, or else the current or next one."""
    meeting = asked(work, text)
    return Shown(
        meeting=meeting,
        series=series_of(work, meeting),
        forecast=rsvps.forecast_of(work, meeting),
        may_change=work.may(Permission.SCHEDULE_MEETINGS),
        is_over=meeting.ends_at <= work.now,
        sig_id=work.sig.id,
    )


def for_card(db: Database, sig_id: int, meeting: Meeting) -> Shown:
    """Return the data for a meeting's public card."""
    with db.read() as session:
        sig = sig_rows.get(session, sig_id)
        work = Work(
            session=session, sig=sig, now=meeting.starts_at
        )  # the time is not used
        return Shown(meeting=meeting, forecast=rsvps.forecast_of(work, meeting))


def _kind(meeting: Meeting, now: datetime) -> Which:
    if meeting.is_cancelled:
        return Which.CANCELLED
    is_past = meeting.status is MeetingStatus.HELD or (
        meeting.status is not MeetingStatus.IN_PROGRESS and meeting.ends_at <= now
    )
    return Which.PAST if is_past else Which.COMING
