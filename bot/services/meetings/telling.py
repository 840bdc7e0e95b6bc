"""Tells the channel of meetings: planned, moved, cancelled, on again.

Each change is told once: its key carries the meeting's sequence, which every change
raises, and a notice that a later change overtook is not sent.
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
    """Let the channel know of a new meeting: one of a series four weeks before."""
    due = calendars.announced_at(meeting, now=work.now)
    _post(work, meeting, kind=MessageKind.MEETING_ANNOUNCED, due=due)


def changed(work: Work, meeting: Meeting, *, kind: MessageKind) -> None:
    """Let the channel know of a change, in place of what was not yet said."""
    _drop(work, meeting)
    _post(work, meeting, kind=kind, due=work.now)


def with_series(work: Work, meeting: Meeting, *, news: Message) -> None:
    """Let a meeting follow ``news`` of its series, which move it or call it off.

    Calendars are told where somebody heard of it. What was to be said of the meeting
    later is said later, if it takes place.
    """
    if not _drop(work, meeting):
        calendars.enclose(work, meeting, notice=news)
    elif meeting.is_coming:
        announce(work, meeting)


def of_series(work: Work, series: Series, kind: MessageKind) -> Message:
    """Let the channel know of a new rule, or that a series ends."""
    channel = sigs.get(work.session, work.sig.id).channel_id
    key = f"series:{series.id}:{kind.value}:channel"
    return work.send(kind, series.id, to=channel, key=key, until=_USEFUL)


def ask_about_holiday(work: Work, meeting: Meeting) -> None:
    """Ask those who lead what to do about a meeting on a public holiday.

    The question waits for their morning.
    """
    for leader in work.people_with(_LEADERS):
        kind = MessageKind.MEETING_HOLIDAY
        key = f"meeting:{meeting.id}:holiday:{leader.id}"
        work.tell(leader, kind, meeting.id, key=key, until=meeting.starts_at)


@told
def for_message(_: Work, meeting: Meeting, message: Message) -> Meeting | None:
    """Return the meeting as a notice finds it; None when a change overtook it."""
    is_told = message.key == _key(meeting, message.kind, meeting.sequence)
    is_cancelled = message.kind is MessageKind.MEETING_CANCELLED
    is_true = meeting.is_cancelled if is_cancelled else meeting.is_coming
    return meeting if is_told and is_true else None


@told
def overtaken_for_message(
    _: Work, meeting: Meeting, message: Message
) -> Meeting | None:
    """Return the meeting of which an earlier message is out of date."""
    sequence = message.key.rpartition(_OVERTAKEN)[2]
    return meeting if int(sequence) == meeting.sequence else None


# The earlier message that is out of date.
overtaken = earlier(lambda message: message.key.rpartition(_OVERTAKEN)[0])


@tells
def series_for_message(work: Work, message: Message) -> SeriesNews | None:
    """Return a series as a notice finds it; None when it has no meetings any more."""
    series = series_rows.find(work.session, work.sig.id, id=message.object_id)
    if series is None:
        return None
    of_it = sorted(meetings_of(work, series), key=lambda e: (e.starts_at, e.number))
    last = series.ends_on or date.max
    news = SeriesNews(
        series=series,
        meetings=tuple(each for each in of_it if each.is_coming),
        called_off=tuple(
            e for e in of_it if e.is_cancelled and e.occurs_on and e.occurs_on > last
        ),
    )
    is_end = message.kind is MessageKind.SERIES_ENDED
    return news if (series.ends_on if is_end else news.meetings) else None


@told
def question_for_message(
    work: Work, meeting: Meeting, _: Message
) -> HolidayQuestion | None:
    """Return what a chair is asked; None once the meeting was changed or cancelled."""
    if not meeting.is_coming or meeting.sequence:
        return None
    series = series_of(work, meeting)
    holidays = on(meeting.starts_local.date(), series.holiday_places if series else ())
    return HolidayQuestion(sig_id=work.sig.id, meeting=meeting, holidays=holidays)


def meetings_of(work: Work, series: Series) -> tuple[Meeting, ...]:
    """Return the meetings that a series has put on its days, by number."""
    session, sig_id = work.session, work.sig.id
    return rows.all_meetings(session, sig_id, series_id=series.id, occurs_on=Not(None))


def _key(meeting: Meeting, kind: MessageKind, sequence: int) -> str:
    return f"meeting:{meeting.id}:{kind.value}:{sequence}:channel"


def _drop(work: Work, meeting: Meeting) -> bool:
    """Cancel what was not yet said of a meeting; say whether there was something.

    What was said already is changed: it shall not invite people to a time that is gone.
    """
    said = rsvps.shown_in(work.session, work.sig.id, meeting.id, kinds=_NOTICES)
    for key, place in said.items():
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
