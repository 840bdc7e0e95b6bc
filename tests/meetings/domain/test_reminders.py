"""Meeting reminder timing, as a pure function of the meeting and the time."""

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

ZONES = ("Europe/Brussels", "Europe/Lisbon", "America/New_York", "Asia/Kolkata")
MOMENTS = st.datetimes(
    datetime(2021, 1, 1),  # noqa: DTZ001 - made aware by the strategy
    datetime(2041, 1, 1),  # noqa: DTZ001
    timezones=st.just(UTC),
).map(lambda moment: moment.replace(microsecond=0))
LADDERS = st.lists(st.integers(-10, 40 * 24 * 60), max_size=6).map(tuple)
HOUR = timedelta(hours=1)


def an_occasion(starts_at, **changes):
    values = {
        "id": 7,
        "number": 1,
        "starts_at": starts_at,
        "ends_at": starts_at + HOUR,
        "status": MeetingStatus.SCHEDULED,
        "minutes_status": MinutesStatus.NONE,
    }
    return ReminderMeeting(**(values | changes))


@given(MOMENTS, LADDERS)
def test_reminders_come_in_order_before_the_start_and_each_until_the_next(
    starts_at, ladder
):
    found = list(reminders.reminders(an_occasion(starts_at, ladder=ladder)))

    times = [each.due_at for each in found]
    assert times == sorted(set(times))
    assert len(found) == len({each for each in ladder if each > 0})
    ends = [*times[1:], starts_at] if found else []
    assert [each.not_after for each in found] == ends
    assert len({each.key for each in found}) == len(found)


@given(MOMENTS, MOMENTS)
def test_another_start_is_another_reminder(one, other):
    def keys(starts_at):
        return {each.key for each in reminders.reminders(an_occasion(starts_at))}

    same_minute = one.replace(second=0) == other.replace(second=0)
    assert (keys(one) == keys(other)) is same_minute
    assert keys(one) == keys(one.astimezone(ZoneInfo("Asia/Kolkata")))


@pytest.mark.parametrize("minutes", DEFAULT_LEAD_TIMES)
def test_every_step_of_the_ladder_is_for_something_else(minutes):
    assert (
        len({reminders.reminder_stage(each) for each in DEFAULT_LEAD_TIMES})
        == len(DEFAULT_LEAD_TIMES)
        == len(ReminderStage)
    )
    assert (
        reminders.reminder_stage(minutes)
        is list(ReminderStage)[DEFAULT_LEAD_TIMES.index(minutes)]
    )


def requests(occasion, sig=None, zone=None):
    return list(
        reminders.notes_requests(occasion, sig or Sig(), reader_id=3, zone=zone)
    )


@given(MOMENTS, st.sampled_from(ZONES))
def test_notes_are_asked_for_after_the_meeting_and_on_two_working_mornings(
    ends_at, zone
):
    first, *later = found = requests(an_occasion(ends_at - HOUR), zone=zone)

    assert first.due_at == Sig().when_awake(ends_at, zone)
    assert len(later) == 2
    for each in later:
        local = each.due_at.astimezone(ZoneInfo(zone))
        assert (local.time(), local.weekday() < 5) == (time(9), True)
    assert [each.not_after for each in found[:2]] == [each.due_at for each in later]
    assert all(each.due_at < each.not_after for each in found)
    assert len({each.key for each in found}) == 3


@given(MOMENTS, st.sampled_from(ZONES))
def test_a_missing_link_is_pointed_out_on_a_working_day_in_time(start, zone):
    due = reminders.link_warning(an_occasion(start), Sig(), reader_id=3, zone=zone)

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
def test_nobody_is_asked_for_minutes_that_are_there_or_never_will(changes):
    start = datetime(2026, 12, 8, 13, tzinfo=UTC)

    assert requests(an_occasion(start, **changes)) == []


def test_a_zone_that_nobody_knows_is_that_of_the_group():
    start = datetime(2026, 12, 8, 13, tzinfo=UTC)

    found = requests(an_occasion(start), zone="Mars/Olympus")

    assert found[1].due_at == datetime(2026, 12, 11, 8, tzinfo=UTC)


def test_quiet_hours_are_kept():
    start = datetime(2026, 12, 8, 16, tzinfo=UTC)
    sig = Sig(quiet_from=time(17), quiet_until=time(10, 30))

    first, second, _ = requests(an_occasion(start), sig)

    assert first.due_at == datetime(2026, 12, 9, 9, 30, tzinfo=UTC)
    assert second.due_at == datetime(2026, 12, 11, 9, 30, tzinfo=UTC)
