"""Meeting reminder timing, as a pure function of the meeting and the time."""

from dataclasses import replace
from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.group.models import Sig
from bot.domain.meetings import MeetingStatus, MinutesStatus, reminders
from bot.domain.meetings.reminders import (
    DEFAULT_LEAD_TIMES,
    ReminderMeeting,
    ReminderStage,
)

from support.meetings import factories_meetings

ZONES = ("Europe/Brussels", "Europe/Lisbon", "America/New_York", "Asia/Kolkata")
MOMENTS = st.datetimes(
    datetime(2021, 1, 1),  # noqa: DTZ001 - made aware by the strategy
    datetime(2041, 1, 1),  # noqa: DTZ001
    timezones=st.just(UTC),
).map(lambda moment: moment.replace(microsecond=0))
LEAD_TIMES = st.lists(st.integers(-10, 40 * 24 * 60), max_size=6).map(tuple)
DAY = 24 * 60
HOUR = timedelta(hours=1)


def make_meeting(starts_at, **changes):
    values = {
        "id": 7,
        "number": 1,
        "starts_at": starts_at,
        "ends_at": starts_at + HOUR,
        "status": MeetingStatus.SCHEDULED,
        "minutes_status": MinutesStatus.NONE,
    }
    return ReminderMeeting(**(values | changes))


@given(MOMENTS, LEAD_TIMES)
def test_reminders_are_ordered_and_expire_at_next_one(starts_at, ladder):
    planned = list(reminders.plan_reminders(make_meeting(starts_at, ladder=ladder)))

    times = [m.due_at for m in planned]
    assert times == sorted(set(times))
    leads = {m for m in ladder if m > 0}
    if DAY in leads:
        (eve,) = reminders.plan_reminders(make_meeting(starts_at, ladder=(DAY,)))
        advance = (starts_at - eve.due_at) // timedelta(minutes=1)
        leads = {m for m in leads if not DAY < m <= advance}
    assert len(planned) == len(leads)
    ends = [*times[1:], starts_at] if planned else []
    assert [m.not_after for m in planned] == ends
    assert len({m.key for m in planned}) == len(planned)


@given(MOMENTS, MOMENTS)
def test_key_depends_on_start_time(one, other):
    def keys(starts_at):
        return {m.key for m in reminders.plan_reminders(make_meeting(starts_at))}

    same_minute = one.replace(second=0) == other.replace(second=0)
    assert (keys(one) == keys(other)) is same_minute
    assert keys(one) == keys(one.astimezone(ZoneInfo("Asia/Kolkata")))


@pytest.mark.parametrize("minutes", DEFAULT_LEAD_TIMES)
def test_each_default_lead_time_has_own_stage(minutes):
    assert (
        len({reminders.reminder_stage(n) for n in DEFAULT_LEAD_TIMES})
        == len(DEFAULT_LEAD_TIMES)
        == len(ReminderStage)
    )
    assert (
        reminders.reminder_stage(minutes)
        is list(ReminderStage)[DEFAULT_LEAD_TIMES.index(minutes)]
    )


def requests(meeting, sig=None, zone=None):
    return list(reminders.notes_requests(meeting, sig or Sig(), reader_id=3, zone=zone))


@given(MOMENTS, st.sampled_from(ZONES))
def test_notes_are_requested_at_end_and_on_two_weekdays(ends_at, zone):
    first, *later = planned = requests(make_meeting(ends_at - HOUR), zone=zone)

    assert first.due_at == Sig().after_quiet_hours(ends_at, zone)
    assert len(later) == 2
    for m in later:
        local = m.due_at.astimezone(ZoneInfo(zone))
        assert (local.time(), local.weekday() < 5) == (time(9), True)
    assert [m.not_after for m in planned[:2]] == [m.due_at for m in later]
    assert all(m.due_at < m.not_after for m in planned)
    assert len({m.key for m in planned}) == 3


@given(MOMENTS, st.sampled_from(ZONES))
def test_link_warning_is_due_on_weekday_before_meeting(start, zone):
    due = reminders.link_warning(make_meeting(start), Sig(), reader_id=3, zone=zone)

    assert due.due_at.astimezone(ZoneInfo(zone)).weekday() < 5
    assert timedelta(days=2) < start - due.due_at < timedelta(days=6)


@pytest.mark.parametrize(
    "changes",
    [
        {"status": MeetingStatus.CANCELLED},
        {"minutes_status": MinutesStatus.CIRCULATED},
        {"minutes_status": MinutesStatus.APPROVED},
        {"minutes_waived": True},
    ],
)
def test_no_notes_request_if_minutes_exist_or_are_not_needed(changes):
    start = datetime(2026, 12, 8, 13, tzinfo=UTC)

    assert requests(make_meeting(start, **changes)) == []


def test_unknown_zone_falls_back_to_group_zone():
    start = datetime(2026, 12, 8, 13, tzinfo=UTC)

    planned = requests(make_meeting(start), zone="Mars/Olympus")

    assert planned[1].due_at == datetime(2026, 12, 11, 8, tzinfo=UTC)


def test_notes_requests_avoid_quiet_hours():
    start = datetime(2026, 12, 8, 16, tzinfo=UTC)
    sig = Sig(quiet_from=time(17), quiet_until=time(10, 30))

    first, second, _ = requests(make_meeting(start), sig)

    assert first.due_at == datetime(2026, 12, 9, 9, 30, tzinfo=UTC)
    assert second.due_at == datetime(2026, 12, 11, 9, 30, tzinfo=UTC)


@pytest.mark.parametrize(
    ("start", "places", "due", "total"),
    [
        pytest.param("2026-12-08T14:00+01", (), "2026-12-07T14:00+01", 4, id="Tuesday"),
        pytest.param("2026-12-07T14:00+01", (), "2026-12-04T14:00+01", 4, id="Monday"),
        pytest.param("2026-12-08T00:30+01", (), "2026-12-07T00:30+01", 4, id="night"),
        pytest.param("2026-10-26T14:00+01", (), "2026-10-23T14:00+02", 4, id="clocks"),
        pytest.param(
            "2026-04-07T14:00+02", ["DE"], "2026-04-02T14:00+02", 3, id="Easter"
        ),
    ],
)
def test_day_before_is_previous_working_day(start, places, due, total):
    meeting = make_meeting(datetime.fromisoformat(start), zone="Europe/Brussels")

    planned = list(reminders.plan_reminders(meeting, places))

    assert planned[-2].due_at == datetime.fromisoformat(due)
    assert len(planned) == total


def december(day, hour):
    """Return a time in UTC; the 7th is a Monday, and Brussels is an hour ahead."""
    return datetime(2026, 12, day, hour, tzinfo=UTC)


@pytest.mark.parametrize(
    ("minutes", "stage"),
    [
        (119, "now"),
        (120, "soon"),
        (DAY, "soon"),
        (DAY + 1, "agenda"),
        (5 * DAY, "agenda"),
        (5 * DAY + 1, "call"),
    ],
)
def test_stage_boundaries(minutes, stage):
    assert reminders.reminder_stage(minutes) == stage


def test_only_positive_lead_times_count_and_each_once():
    meeting = make_meeting(december(8, 13), ladder=(0, 1, 1))

    (planned,) = reminders.plan_reminders(meeting)

    assert (planned.due_at, planned.fallback_at) == (december(8, 13) - HOUR / 60, None)


@pytest.mark.parametrize(("ended", "count"), [(14, 4), (15, 0)])
def test_only_a_meeting_that_closed_by_itself_keeps_its_reminders(ended, count):
    meeting = make_meeting(
        december(8, 13), status=MeetingStatus.HELD, ended_at=december(8, ended)
    )

    assert len(list(reminders.plan_reminders(meeting))) == count


@pytest.mark.parametrize(("start", "fallback"), [(13, 9), (10, 8)])
def test_missed_friday_reminder_falls_back_to_monday_morning(start, fallback):
    planned = reminders.email_reminder(
        make_meeting(december(7, start)), (), reader_id=3
    )
    friday = december(4, start)
    monday = december(7, fallback)

    assert planned.key == reminders.reminder_key(7, DAY, december(7, start), 3)
    assert planned.or_fallback({}, friday).due_at == friday
    assert planned.or_fallback({}, friday + HOUR).due_at == monday
    assert planned.or_fallback({planned.key: monday}, friday + HOUR).due_at == monday
    assert replace(planned, not_after=monday).or_fallback({}, monday).due_at == friday
    assert planned.or_fallback({planned.key: friday}, friday + HOUR).due_at == friday


@pytest.mark.parametrize(
    ("day", "warning", "second", "third"),
    [(7, 4, 10, 15), (8, 4, 11, 16), (10, 7, 14, 18), (9, 4, 14, 17), (11, 8, 14, 21)],
)
def test_days_of_link_warning_and_notes_requests(day, warning, second, third):
    arguments = make_meeting(december(day, 13)), Sig(name="Group")
    reader = {"reader_id": 1, "zone": "Europe/Lisbon"}

    requests = list(reminders.notes_requests(*arguments, **reader))

    assert [request.due_at for request in requests] == [
        december(day, 14),
        december(second, 9),
        december(third, 9),
    ]
    assert requests[-1].not_after == december(day + 14, 14)
    assert reminders.link_warning(*arguments, **reader).due_at == december(warning, 9)


def test_reminder_has_a_lead_time_only_while_its_meeting_is_unchanged():
    meeting = factories_meetings.make_meeting(id=7)
    key = reminders.reminder_key(7, 15, meeting.starts_at, 3)

    assert key != reminders.reminder_key(7, 15, meeting.starts_at, 4)
    assert reminders.lead_time_of(key, meeting) == 15
    assert reminders.lead_time_of("other", meeting) is None
    for change in ({"starts_at": december(9, 13)}, {"status": MeetingStatus.CANCELLED}):
        assert reminders.lead_time_of(key, replace(meeting, **change)) is None
