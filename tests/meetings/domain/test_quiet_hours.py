"""Quiet hours."""

from datetime import UTC, datetime, time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.group.models import Sig

EVENING = time(20)
MORNING = time(7)


def when_awake(moment, zone, **hours):
    return Sig(**hours).after_quiet_hours(moment, zone)


def at(day, hour, minute=0):
    return datetime(2026, 11, day, hour, minute, tzinfo=UTC)


@pytest.mark.parametrize(
    ("moment", "zone", "expected"),
    [
        pytest.param(at(21, 12), "Europe/Brussels", at(21, 12), id="at noon"),
        pytest.param(at(21, 18, 59), "Europe/Brussels", at(21, 18, 59), id="19:59"),
        pytest.param(at(21, 19), "Europe/Brussels", at(22, 6), id="20:00 sharp"),
        pytest.param(at(21, 19), "Europe/Lisbon", at(21, 19), id="19:00 in Lisbon"),
        pytest.param(at(21, 23, 30), "Europe/Tallinn", at(22, 5), id="after midnight"),
        pytest.param(at(22, 6), "Europe/Brussels", at(22, 6), id="07:00 sharp"),
    ],
)
def test_when_awake_waits_for_local_morning(moment, zone, expected):
    awake = when_awake(moment, zone, quiet_from=EVENING, quiet_until=MORNING)

    assert awake == expected


def test_daytime_and_empty_quiet_hours():
    noon = at(21, 12)

    lunch = when_awake(noon, "UTC", quiet_from=time(11), quiet_until=time(13))
    never = when_awake(noon, "UTC", quiet_from=time(9), quiet_until=time(9))

    assert lunch == at(21, 13)
    assert never == noon


def test_quiet_hours_end_at_local_time_across_dst():
    # On 29 March 2026 clocks in Brussels go from 02:00 to 03:00.
    late = datetime(2026, 3, 28, 22, tzinfo=UTC)

    awake = when_awake(late, "Europe/Brussels", quiet_from=EVENING, quiet_until=MORNING)

    assert awake == datetime(2026, 3, 29, 5, tzinfo=UTC)


@given(st.datetimes(timezones=st.just(UTC)), st.times(), st.times())
def test_when_awake_is_bounded_and_idempotent(moment, start, end):
    moment = moment.replace(year=2026)
    start = start.replace(microsecond=0)
    end = end.replace(microsecond=0)

    awake = when_awake(moment, "Europe/Tallinn", quiet_from=start, quiet_until=end)

    assert 0 <= (awake - moment).total_seconds() <= 25 * 3600
    assert (
        when_awake(awake, "Europe/Tallinn", quiet_from=start, quiet_until=end) == awake
    )
