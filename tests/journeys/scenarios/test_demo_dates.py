"""The sample group's dates shift by whole weeks; nothing else changes."""

import json
import re
from datetime import UTC, date, datetime, timedelta
from itertools import pairwise

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from bot.cli.demo_group import AS_OF, SAMPLE, shift_dates, weeks_until
from bot.domain.common.places.zones import zone_of

pytestmark = pytest.mark.extended

GROUP = json.loads(SAMPLE.read_text("utf-8"))
WEEKS = st.integers(-52 * 10, 52 * 60)
DAYS = st.dates(date(1990, 1, 1), date(2090, 12, 31))
LOCAL = re.compile(r"\d{4}-\d\d-\d\d(T\d\d:\d\d)?", re.ASCII)
# Dates outside the group's own calendar, which are not shifted.
UNSHIFTED_KEYS = {"start", "valid_as_of", "as_of"}
UTC_KEY = "starts_utc"


def leaves(value, path=()):
    """Yield each leaf of a JSON value with its path."""
    if isinstance(value, dict):
        for key, child in value.items():
            yield from leaves(child, (*path, key))
    elif isinstance(value, list):
        for index, child in enumerate(value):
            yield from leaves(child, (*path, index))
    else:
        yield path, value


def dates(value):
    """Return the group's dates and local times by path."""
    return {
        path: datetime.fromisoformat(leaf)
        for path, leaf in leaves(value)
        if isinstance(leaf, str)
        and LOCAL.fullmatch(leaf)
        and path[-1] not in UNSHIFTED_KEYS
    }


@given(today=DAYS)
@example(today=AS_OF)
def test_sample_date_is_shifted_into_current_week(today):
    shifted = AS_OF + timedelta(weeks=weeks_until(today))

    assert shifted.isocalendar()[:2] == today.isocalendar()[:2]
    assert shifted.weekday() == AS_OF.weekday()


@given(weeks=WEEKS)
def test_shift_preserves_order_weekdays_times_and_intervals(weeks):
    before = dates(GROUP)
    after = dates(shift_dates(GROUP, weeks))

    assert len(before) > 80
    assert after.keys() == before.keys()
    shifts = {after[path] - before[path] for path in before}
    assert shifts == {timedelta(weeks=weeks)}
    for path, original in before.items():
        assert after[path].weekday() == original.weekday()
        assert after[path].time() == original.time()
    ordered = sorted(before, key=before.__getitem__)
    assert all(after[one] <= after[two] for one, two in pairwise(ordered))


@given(weeks=WEEKS)
def test_shift_keeps_meeting_local_time_across_dst(weeks):
    for meeting in shift_dates(GROUP, weeks)["meetings"]:
        instant = datetime.fromisoformat(meeting[UTC_KEY])
        local = instant.astimezone(zone_of(meeting["tz"]))

        assert instant.tzinfo == UTC
        assert f"{local:%Y-%m-%dT%H:%M}" == meeting["starts_local"]


@given(weeks=WEEKS)
def test_shift_changes_only_dates(weeks):
    before = dict(leaves(GROUP))
    after = dict(leaves(shift_dates(GROUP, weeks)))
    changed = {path for path in before if before[path] != after[path]}

    instants = {path for path in before if str(path[-1]).endswith((UTC_KEY, "_at"))}
    allowed = instants | dates(GROUP).keys()
    assert after.keys() == before.keys()
    assert changed <= allowed


def test_shift_moves_consultations():
    (before,) = GROUP["recommendations"][0]["rounds"]
    (after,) = shift_dates(GROUP, 1)["recommendations"][0]["rounds"]

    assert before["closes_at"] == "2021-10-27T15:00Z"
    assert after["closes_at"] == "2021-11-03T15:00Z"
    assert after["positions"][0]["said_at"] == "2021-10-25T09:00Z"


def test_shift_by_zero_weeks_changes_nothing():
    assert shift_dates(GROUP, 0) == GROUP
