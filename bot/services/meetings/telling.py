"""Announce new, rescheduled, cancelled and restored meetings in the channel.

Each change is announced once. Its outbox key contains the meeting's sequence number, so
an announcement superseded by a later change is not sent.
"""

from datetime import date, datetime, timedelta
from itertools import product

from bot.domain.meetings import Meeting
from bot.domain.meetings.recurrence import Series
from bot.domain.meetings.views import HolidayQuestion, SeriesNews
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Role
from bot.domain.public_holidays import on
from bot.services import calendars
from bot.services.meetings import series_of, told
from bot.services.work import Work, earlier, tells
from storage import meetings as rows
from storage import outbox, rsvps, sigs
from storage.conditions import Not
from storage.meetings import series as series_rows

_OVERTAKEN = ":overtaken:"
_USEFUL = timedelta(days=7)
_LEADERS = (Role.CHAIR, Role.SECRETARIAT)
_NOTICES = (
    MessageKind.MEETING_ANNOUNCED,
    MessageKind.MEETING_MOVED,
    MessageKind.MEETING_CHANGED,
    MessageKind.MEETING_CANCELLED,
    MessageKind.MEETING_REOPENED,
)


def announce(work: Work, meeting: Meeting) -> None:
    """Announce a new meeting, four weeks in advance if it is part of a series."""
    due = calendars.announced_at(meeting, now=work.now)
    _post(work, meeting, kind=MessageKind.MEETING_ANNOUNCED, due=due)


def changed(work: Work, meeting: Meeting, *, kind: MessageKind) -> None:
    """Announce a change, replacing any unsent announcement."""
    _drop(work, meeting)
    _post(work, meeting, kind=kind, due=work.now)


def with_series(work: Work, meeting: Meeting, *, news: Message) -> None:
    """Update a meeting that was rescheduled or cancelled by ``news`` of its series.

    A calendar file is sent if the meeting was already announced. Otherwise its
    announcement is replanned, if it still takes place.
    """
    if not _drop(work, meeting):
        calendars.enclose(work, meeting, notice=news)
    elif meeting.is_coming:
        announce(work, meeting)


def of_series(work: Work, series: Series, kind: MessageKind) -> Message:
    """Announce a new rule or the end of a series."""
    channel = sigs.get(work.session, work.sig.id).channel_id
    key = f"series:{series.id}:{kind.value}:channel"
    return work.send(kind, series.id, to=channel, key=key, until=_USEFUL)


def ask_about_holiday(work: Work, meeting: Meeting) -> None:
    """Ask the chair and secretariat about a meeting on a public holiday.

    The question is held back during their quiet hours.
    """
    for leader in work.people_with(_LEADERS):
        kind = MessageKind.MEETING_HOLIDAY
        key = f"meeting:{meeting.id}:holiday:{leader.id}"
        work.tell(leader, kind, meeting.id, key=key, until=meeting.starts_at)


@told
def for_message(_: Work, meeting: Meeting, message: Message) -> Meeting | None:
    """Load an announcement's meeting, or return None if it has been superseded."""
    is_told = message.key == _key(meeting, message.kind, meeting.sequence)
    is_cancelled = message.kind is MessageKind.MEETING_CANCELLED
    is_true = meeting.is_cancelled if is_cancelled else meeting.is_coming
    return meeting if is_told and is_true else None


@told
def overtaken_for_message(
    _: Work, meeting: Meeting, message: Message
) -> Meeting | None:
    """Load the meeting for replacing an outdated announcement."""
    sequence = message.key.rpartition(_OVERTAKEN)[2]
    return meeting if int(sequence) == meeting.sequence else None


# Finds the outdated announcement.
overtaken = earlier(lambda message: message.key.rpartition(_OVERTAKEN)[0])


@tells
def series_for_message(work: Work, message: Message) -> SeriesNews | None:
    """Load a series announcement, or return None if the series has no meetings."""
    series = series_rows.find(work.session, work.sig.id, id=message.object_id)
    if series is None:
        return None
    meetings = sorted(meetings_of(work, series), key=lambda e: (e.starts_at, e.number))
    last = series.ends_on or date.max
    news = SeriesNews(
        series=series,
        meetings=tuple(each for each in meetings if each.is_coming),
        called_off=tuple(
            e for e in meetings if e.is_cancelled and e.occurs_on and e.occurs_on > last
        ),
    )
    is_end = message.kind is MessageKind.SERIES_ENDED
    return news if (series.ends_on if is_end else news.meetings) else None


@told
def question_for_message(
    work: Work, meeting: Meeting, _: Message
) -> HolidayQuestion | None:
    """Load the holiday question, unless the meeting was changed or cancelled."""
    if not meeting.is_coming or meeting.sequence:
        return None
    series = series_of(work, meeting)
    holidays = on(meeting.starts_local.date(), series.holiday_places if series else ())
    return HolidayQuestion(sig_id=work.sig.id, meeting=meeting, holidays=holidays)


def meetings_of(work: Work, series: Series) -> tuple[Meeting, ...]:
    """Return a series' meetings, by number."""
    session, sig_id = work.session, work.sig.id
    return rows.all_meetings(session, sig_id, series_id=series.id, occurs_on=Not(None))


def _key(meeting: Meeting, kind: MessageKind, sequence: int) -> str:
    return f"meeting:{meeting.id}:{kind.value}:{sequence}:channel"


def _drop(work: Work, meeting: Meeting) -> bool:
    """Cancel a meeting's unsent announcements and return whether there were any.

    Those already posted are replaced, so that they do not show an outdated time.
    """
    posted = rsvps.shown_in(work.session, work.sig.id, meeting.id, kinds=_NOTICES)
    for key, place in posted.items():
        kind, new = (
            MessageKind.MEETING_OVERTAKEN,
            f"{key}{_OVERTAKEN}{meeting.sequence}",
        )
        work.send(kind, meeting.id, to=place, key=new, until=_USEFUL)
    before = product(_NOTICES, range(meeting.sequence))
    keys = [_key(meeting, kind, sequence) for kind, sequence in before]
    return bool(keys) and outbox.cancel(work.session, *keys, reason="changed again")


def _post(work: Work, meeting: Meeting, *, kind: MessageKind, due: datetime) -> None:
    notice = work.send(
        kind,
        meeting.id,
        to=sigs.get(work.session, work.sig.id).channel_id,
        key=_key(meeting, kind, meeting.sequence),
        due=due,
        until=max(meeting.ends_at, due + timedelta(days=1)),
    )
    if notice.recipient:  # a group may have no channel yet
        calendars.enclose(work, meeting, notice=notice)
