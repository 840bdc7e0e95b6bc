"""The schedule of meeting reminders and requests for missing minutes.

These are pure functions of the meeting and the time. Planning is idempotent, because
each message's key identifies its subject and the meeting's start.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, time, timedelta
from enum import StrEnum
from itertools import pairwise

from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.places.zones import zone_of
from bot.domain.group.models import Sig
from bot.domain.meetings.holidays import is_working_day, working_day_from
from bot.domain.meetings.keys import ReminderKey
from bot.domain.meetings.models import (
    UPCOMING,
    Meeting,
    MeetingFormat,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.meetings.quorum import AttendanceForecast

_DAY = 24 * 60
# Ask for RSVPs and agenda items two weeks before, post the agenda five days before,
# then remind a working day and 15 minutes before. These apply to single meetings, and
# to series that are stored without lead times.
DEFAULT_LEAD_TIMES = (14 * _DAY, 5 * _DAY, _DAY, 15)
# In a series, the invitation itself comes two weeks before, with the agenda.
NEW_SERIES_LEAD_TIMES = (_DAY, 15)
_TWO_HOURS = 120
MINUTES_DUE = timedelta(hours=48)
# How long the Home tab flags missing minutes.
MINUTES_FLAGGED_FOR = timedelta(days=60)
# Delays of the two reminders after the request for notes, and of the final expiry.
_NOTES_REMINDERS = (timedelta(days=3), timedelta(days=8))
_NOTES_EXPIRE = timedelta(days=14)
# Early enough to add the link before the default reminder on the day before.
_LINK_WARNING = timedelta(days=3)
_MORNING = time(9)
_WITHOUT_MINUTES = {MinutesStatus.NONE, MinutesStatus.DRAFT}


class ReminderStage(StrEnum):
    """The purpose of a reminder, which depends on its lead time."""

    CALL = "call"
    AGENDA = "agenda"
    SOON = "soon"
    NOW = "now"


@dataclass(frozen=True, slots=True, kw_only=True)
class ReminderMeeting:
    """The fields of a meeting that the planner needs. ``ladder`` holds lead times."""

    id: int
    number: int
    starts_at: datetime
    ends_at: datetime
    status: MeetingStatus
    minutes_status: MinutesStatus
    ladder: tuple[int, ...] = DEFAULT_LEAD_TIMES
    minutes_waived: bool = False
    mode: str = ""
    join_url: str = ""
    ended_at: datetime | None = None
    zone: str = "UTC"


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedMessage:
    """A planned message: its key, when it is due and when it expires.

    ``fallback_at`` is a second chance for a meeting scheduled after ``due_at``.
    """

    key: str
    due_at: datetime
    not_after: datetime
    fallback_at: datetime | None = None

    def or_fallback(
        self, queued: Mapping[str, datetime], now: datetime
    ) -> PlannedMessage:
        """Use the fallback time if the usual one passed before it was ``queued``."""
        # A reminder that is queued and merely late must not be put off to the fallback.
        is_on_its_way = queued.get(self.key) not in {None, self.fallback_at}
        is_missed = self.due_at < now and not is_on_its_way
        if is_missed and self.fallback_at and self.fallback_at < self.not_after:
            return replace(self, due_at=self.fallback_at)
        return self

    def message(
        self, kind: MessageKind, sig: Sig, object_id: int, to: str | None
    ) -> OutboxMessage:
        """Return the outbox message about a record for a channel or person."""
        return OutboxMessage(
            key=self.key,
            kind=kind,
            sig_id=sig.id,
            object_id=object_id,
            recipient=str(to),
            due_at=self.due_at,
            not_after=self.not_after,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingReminder:
    """The data for a meeting reminder. ``note`` warns of a clock change, if any."""

    meeting: Meeting
    minutes: int
    note: str = ""
    forecast: AttendanceForecast = field(default_factory=AttendanceForecast)
    is_emailed: bool = False

    @property
    def stage(self) -> ReminderStage:
        """The reminder's purpose."""
        return reminder_stage(self.minutes)


@dataclass(frozen=True, slots=True, kw_only=True)
class MissingMinutes:
    """A past meeting without posted minutes; ``step`` 0 is the first request."""

    sig: Sig
    meeting: Meeting
    step: int = 0

    @property
    def is_last(self) -> bool:
        """Whether no further reminder follows."""
        return self.step >= len(_NOTES_REMINDERS)


def reminder_stage(minutes: int) -> ReminderStage:
    """Return the purpose of a reminder with this lead time in minutes."""
    if minutes > DEFAULT_LEAD_TIMES[1]:
        return ReminderStage.CALL
    if minutes > DEFAULT_LEAD_TIMES[2]:
        return ReminderStage.AGENDA
    return ReminderStage.SOON if minutes >= _TWO_HOURS else ReminderStage.NOW


def plan_reminders(
    meeting: ReminderMeeting, holiday_places: Collection[str] = ()
) -> Iterator[PlannedMessage]:
    """Yield a meeting's reminders, earliest first.

    Each expires when the next is due, and the last when the meeting starts.
    """
    # Keep the reminders of a meeting that passed during an outage, to log them as
    # missed.
    if meeting.status not in UPCOMING and meeting.ended_at != meeting.ends_at:
        return
    planned = []
    end = meeting.starts_at
    for minutes in sorted(lead for lead in meeting.ladder if lead > 0):
        due = _due_at(meeting, minutes, holiday_places)
        # A reminder that was brought forward replaces those that it has overtaken.
        if due < end:
            key = reminder_key(meeting.id, minutes, meeting.starts_at)
            # Monday's meeting is recalled on Friday. If it was only scheduled on
            # Saturday, the reminder comes on Monday morning.
            is_early = meeting.starts_at - due > timedelta(minutes=minutes)
            fallback = _morning_of(meeting) if is_early else None
            planned.append(
                PlannedMessage(key=key, due_at=due, not_after=end, fallback_at=fallback)
            )
            end = due
    yield from reversed(planned)


def email_reminder(
    meeting: ReminderMeeting, holiday_places: Collection[str], *, reader_id: int
) -> PlannedMessage | None:
    """Plan one person's copy of the reminder on the day before, unless all are off."""
    if any(meeting.ladder):
        meeting = replace(meeting, ladder=(_DAY,))
    for planned in plan_reminders(meeting, holiday_places):
        if planned.key == reminder_key(meeting.id, _DAY, meeting.starts_at):
            key = reminder_key(meeting.id, _DAY, meeting.starts_at, reader_id)
            return replace(planned, key=key)
    return None


def _due_at(
    meeting: ReminderMeeting, minutes: int, holiday_places: Collection[str]
) -> datetime:
    """Return when a reminder is due; "one day" means the previous working day."""
    if minutes != _DAY:
        return meeting.starts_at - timedelta(minutes=minutes)
    return working_day_before(meeting.starts_at, meeting.zone, holiday_places)


def _morning_of(meeting: ReminderMeeting) -> datetime:
    """Return the morning of a meeting's day, at least two hours before it starts."""
    zone = zone_of(meeting.zone)
    day = meeting.starts_at.astimezone(zone).date()
    morning = datetime.combine(day, _MORNING, zone).astimezone(UTC)
    return min(morning, meeting.starts_at - timedelta(minutes=_TWO_HOURS))


def working_day_before(
    moment: datetime, zone: str, holiday_places: Collection[str]
) -> datetime:
    """Return the same local time on the previous working day."""
    local = moment.astimezone(zone_of(zone)) - timedelta(days=1)
    while not is_working_day(local.date(), holiday_places):
        local -= timedelta(days=1)
    return local.astimezone(UTC)


def reminder_key(
    meeting_id: int, minutes: int, starts_at: datetime, person_id: int | None = None
) -> str:
    """Return a reminder's outbox key, which changes with the meeting's start."""
    return str(
        ReminderKey(
            meeting_id=meeting_id,
            minutes=minutes,
            starts_at=starts_at,
            person_id=person_id,
        )
    )


def lead_time_of(key: str, meeting: Meeting) -> int | None:
    """Return a reminder's lead time, or None if the meeting's start has changed.

    This keeps a reminder from announcing an outdated time.
    """
    reminder = ReminderKey.match(key)
    if reminder is None or not (meeting.is_upcoming or meeting.is_assumed_held):
        return None
    current = reminder_key(
        meeting.id, reminder.minutes, meeting.starts_at, reminder.person_id
    )
    return reminder.minutes if key == current else None


def lacks_minutes(meeting: Meeting | ReminderMeeting) -> bool:
    """Whether minutes are expected of a meeting and have not been posted."""
    is_needed = meeting.status is not MeetingStatus.CANCELLED
    is_needed = is_needed and not meeting.minutes_waived
    return is_needed and meeting.minutes_status in _WITHOUT_MINUTES


def notes_requests(
    meeting: Meeting | ReminderMeeting, sig: Sig, *, reader_id: int, zone: str | None
) -> Iterator[PlannedMessage]:
    """Yield the request for notes at the end of a meeting, then its two reminders.

    Each expires when the next is due, so only one is sent after an outage.
    """
    if not lacks_minutes(meeting):
        return
    end = meeting.ends_at
    later = (_working_morning(sig, zone, end + delay, 1) for delay in _NOTES_REMINDERS)
    times = (sig.after_quiet_hours(end, zone), *later, end + _NOTES_EXPIRE)
    for step, (due, until) in enumerate(pairwise(times)):
        key = f"meeting:{meeting.id}:notes:{int(end.timestamp())}:{step}:{reader_id}"
        yield PlannedMessage(key=key, due_at=due, not_after=until)


def link_warning(
    meeting: ReminderMeeting, sig: Sig, *, reader_id: int, zone: str | None
) -> PlannedMessage:
    """Plan the warning to a chair that an online meeting has no join link."""
    start = meeting.starts_at
    key = f"meeting:{meeting.id}:link:{int(start.timestamp())}:{reader_id}"
    due = _working_morning(sig, zone, start - _LINK_WARNING, -1)
    return PlannedMessage(key=key, due_at=due, not_after=start)


def minutes_template(
    meeting: ReminderMeeting, holiday_places: Collection[str], *, reader_id: int
) -> PlannedMessage:
    """Plan a minute-taker's template, for the working day before the meeting."""
    start = meeting.starts_at
    return PlannedMessage(
        key=f"meeting:{meeting.id}:template:{int(start.timestamp())}:{reader_id}",
        due_at=working_day_before(start, meeting.zone, holiday_places),
        not_after=start,
        fallback_at=_morning_of(meeting),
    )


def _working_morning(
    sig: Sig, zone: str | None, moment: datetime, step: int
) -> datetime:
    """Return that day's morning; a weekend moves to Monday (``step`` 1) or Friday."""
    clock = sig.zone_for(zone)
    day = working_day_from(moment.astimezone(clock).date(), step)
    return sig.after_quiet_hours(datetime.combine(day, _MORNING, clock), zone)


def lacks_link(meeting: Meeting | ReminderMeeting) -> bool:
    """Whether an online or hybrid meeting has no join link."""
    return (
        meeting.mode in {MeetingFormat.ONLINE, MeetingFormat.HYBRID}
        and not meeting.join_url
    )
