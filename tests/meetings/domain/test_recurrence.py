"""Recurrence rules: local time, order, holidays and short months."""

import json
from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from itertools import islice, pairwise
from zoneinfo import ZoneInfo

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from bot.domain.common.places.zones import ClockShift
from bot.domain.meetings import holidays
from bot.domain.meetings.recurrence import Cadence, OnHoliday, Series
from bot.domain.scheduling.recurrence import (
    OccurrenceOutcome,
    meetings,
    occurrences,
    preview,
    starting_on,
)

from support.exchange.exchange_files import CORPUS

pytestmark = pytest.mark.extended

ZONES = (
    "Europe/Brussels",
    "Europe/Tallinn",
    "Europe/Lisbon",
    "Atlantic/Azores",
    "America/New_York",
    "America/St_Johns",
    "America/Sao_Paulo",
    "Asia/Tokyo",
    "Asia/Kathmandu",
    "Australia/Lord_Howe",
    "Pacific/Auckland",
    "Africa/Casablanca",
)
COUNTRIES = ("BE", "DE", "EE", "FI", "PL", "PT")
BEGIN = datetime(2021, 1, 1, tzinfo=UTC)
YEARS = 20
SATURDAY = 5


def make_series(**changes):
    values = {
        "title": "Monthly meeting",
        "cadence": Cadence.WEEKDAY_OF_MONTH,
        "weekday": 1,
        "nth": 2,
        "starts_on": date(2021, 1, 1),
        "local_time": time(14),
        "zone": "Europe/Brussels",
        "duration_minutes": 90,
        "mode": "online",
    }
    return Series(**(values | changes))


def by_day(month_day, **changes):
    rule = {"cadence": Cadence.DAY_OF_MONTH, "weekday": None, "nth": None}
    return make_series(**rule, month_day=month_day, **changes)


@st.composite
def rules(draw):
    cadence = draw(st.sampled_from(Cadence))
    is_weekly = cadence is Cadence.WEEKS
    by_weekday = cadence is Cadence.WEEKDAY_OF_MONTH
    is_by_day = cadence is Cadence.DAY_OF_MONTH
    return make_series(
        cadence=cadence,
        every=draw(st.integers(1, 8 if is_weekly else 6)),
        weekday=None if is_by_day else draw(st.integers(0, 6)),
        nth=draw(st.sampled_from([1, 2, 3, 4, 5, -1])) if by_weekday else None,
        month_day=draw(st.integers(1, 31)) if is_by_day else None,
        starts_on=date(2021, 1, 1) + timedelta(days=draw(st.integers(0, 365))),
        local_time=draw(st.times()).replace(second=0, microsecond=0),
        zone=draw(st.sampled_from(ZONES)),
        skip_months=tuple(sorted(draw(st.sets(st.integers(1, 12), max_size=4)))),
        holiday_countries=tuple(draw(st.sets(st.sampled_from(COUNTRIES), max_size=4))),
        on_holiday=draw(st.sampled_from(OnHoliday)),
    )


def twenty_years_of(series):
    until = BEGIN.replace(year=BEGIN.year + YEARS)
    result = []
    for slot in meetings(series, after=BEGIN):
        if slot.moment.starts_at > until:
            break
        result.append(slot)
    return result


@pytest.mark.slow
@given(rules())
def test_meetings_keep_local_time_and_order(series):
    result = twenty_years_of(series)

    for slot in result:
        moment = slot.moment
        assert moment.starts_at.astimezone(ZoneInfo(series.zone)).replace(
            tzinfo=None, fold=0
        ) == (moment.starts_local)
        if moment.shift is not ClockShift.GAP:
            assert moment.starts_local.time() == series.local_time
    assert all(
        one.moment.starts_at < other.moment.starts_at
        and one.occurs_on < other.occurs_on
        for one, other in pairwise(result)
    )


@given(rules())
def test_no_meeting_on_holiday_or_in_skipped_month(series):
    assume(series.on_holiday is not OnHoliday.ASK)

    for slot in twenty_years_of(series):
        day = slot.moment.starts_local.date()
        assert holidays.on(day, series.holiday_countries) == ()
        assert day.month not in series.skip_months
        if slot.outcome is OccurrenceOutcome.MEETS_LATER:
            assert day.weekday() < SATURDAY


@given(rules())
def test_every_occurrence_matches_rule(series):
    for slot in islice(occurrences(series), 100):
        day = slot.occurs_on
        if slot.outcome is OccurrenceOutcome.NO_SUCH_DAY:
            continue
        assert day >= series.starts_on
        assert series.month_day in {None, day.day}
        assert series.weekday in {None, day.weekday()}
        if series.nth is not None and series.nth > 0:
            assert (day.day - 1) // 7 + 1 == series.nth
        if series.nth == -1:
            assert (day + timedelta(days=7)).month != day.month


@given(rules(), st.integers(0, 5000))
def test_upcoming_meetings_do_not_depend_on_query_time(series, days):
    later = BEGIN + timedelta(days=days)

    asked_later = list(islice(meetings(series, after=later), 3))

    asked_first = (
        slot for slot in meetings(series, after=BEGIN) if slot.moment.starts_at > later
    )
    assert asked_later == list(islice(asked_first, 3))


def test_second_tuesdays_of_2021_match_sample_group():
    sample = json.loads(CORPUS.read_text("utf-8"))
    held = {m["id"] for m in sample["meetings"]}
    early = set(sample["expected"]["meetings_starting_13z"])
    series = make_series()

    result = [
        slot.moment.starts_at for slot in islice(meetings(series, after=BEGIN), 12)
    ]

    hours = {f"M-{moment:%Y-%m}": moment.hour for moment in result}
    assert hours.keys() == held
    assert {name for name, hour in hours.items() if hour == 13} == early
    assert {name for name, hour in hours.items() if hour == 12} == held - early
    dates = {
        m["id"]: m["moved_from"] or m["starts_local"][:10] for m in sample["meetings"]
    }
    assert {f"M-{m:%Y-%m}": f"{m:%Y-%m-%d}" for m in result} == dates


def test_preview_shows_months_without_31st():
    result = preview(by_day(31), after=BEGIN, count=3)

    assert [(slot.occurs_on.isoformat(), slot.outcome) for slot in result] == [
        ("2021-01-31", OccurrenceOutcome.MEETS),
        ("2021-02-01", OccurrenceOutcome.NO_SUCH_DAY),
        ("2021-03-31", OccurrenceOutcome.MEETS),
        ("2021-04-01", OccurrenceOutcome.NO_SUCH_DAY),
        ("2021-05-31", OccurrenceOutcome.MEETS),
    ]


def test_29_february_occurs_in_leap_years_only():
    yearly = by_day(29, every=12, starts_on=date(2024, 2, 29))

    result = islice(meetings(yearly, after=BEGIN), 3)

    assert [slot.occurs_on.year for slot in result] == [2024, 2028, 2032]


def test_month_without_fifth_friday_is_skipped():
    series = make_series(weekday=4, nth=5)

    result = list(islice(meetings(series, after=BEGIN), 4))

    assert [slot.occurs_on.isoformat() for slot in result] == [
        "2021-01-29",
        "2021-04-30",
        "2021-07-30",
        "2021-10-29",
    ]


@pytest.mark.parametrize(
    ("zone", "day", "at", "expected"),
    [
        pytest.param(
            *("Europe/Brussels", date(2021, 3, 28), time(2, 30)),
            ("2021-03-28T03:30", "01:30", ClockShift.GAP),
            id="gap",
        ),
        pytest.param(
            *("Europe/Brussels", date(2021, 10, 31), time(2, 30)),
            ("2021-10-31T02:30", "00:30", ClockShift.OVERLAP),
            id="overlap",
        ),
        pytest.param(
            *("Australia/Lord_Howe", date(2021, 10, 3), time(2, 15)),
            ("2021-10-03T02:45", "15:45", ClockShift.GAP),
            id="gap of half an hour",
        ),
    ],
)
def test_dst_gap_and_overlap_are_resolved(zone, day, at, expected):
    series = make_series(
        cadence=Cadence.WEEKS,
        weekday=day.weekday(),
        nth=None,
        starts_on=day,
        local_time=at,
        zone=zone,
    )

    slot = next(meetings(series, after=BEGIN))

    local = slot.moment.starts_local.isoformat(timespec="minutes")
    assert (local, f"{slot.moment.starts_at:%H:%M}", slot.moment.shift) == expected
    assert slot.wall == datetime.combine(day, at)


def test_holiday_policy_skips_moves_or_asks():
    easter_monday = make_series(
        cadence=Cadence.WEEKS,
        weekday=0,
        nth=None,
        starts_on=date(2021, 3, 29),
        holiday_countries=("BE", "EE", "DE"),
    )

    def second(policy):
        series = replace(easter_monday, on_holiday=policy)
        return list(islice(occurrences(series), 2))[1]

    assert second(OnHoliday.SKIP).outcome is OccurrenceOutcome.HOLIDAY
    assert [slot.country for slot in second(OnHoliday.SKIP).holidays] == ["BE", "DE"]
    later = second(OnHoliday.NEXT_WORKING_DAY)
    assert later.outcome is OccurrenceOutcome.MEETS_LATER
    assert later.moment.starts_local.date() == date(2021, 4, 6)
    assert later.occurs_on == date(2021, 4, 5)
    asked = second(OnHoliday.ASK)
    assert asked.outcome is OccurrenceOutcome.ASKS
    assert asked.moment.starts_local.date() == date(2021, 4, 5)


def test_next_working_day_considers_all_countries():
    # Good Friday is a holiday in Estonia, and Easter Monday in Belgium.
    series = by_day(
        2,
        starts_on=date(2021, 4, 2),
        holiday_countries=("BE", "EE"),
        on_holiday=OnHoliday.NEXT_WORKING_DAY,
    )

    slot = next(meetings(series, after=BEGIN))

    assert slot.moment.starts_local.date() == date(2021, 4, 6)


def test_rule_that_always_hits_holiday_has_no_meetings():
    christmas = by_day(25, every=12, starts_on=date(2021, 12, 25))
    christmas = replace(christmas, holiday_countries=("BE",))

    assert preview(christmas, after=BEGIN) == ()


def test_series_end_date_is_inclusive():
    series = make_series(ends_on=date(2021, 3, 9))

    assert len(list(meetings(series, after=BEGIN))) == 3


@pytest.mark.parametrize(
    ("day", "cadence", "is_last", "parts"),
    [
        (date(2021, 4, 13), Cadence.WEEKDAY_OF_MONTH, False, (1, 2, None)),
        (date(2021, 4, 30), Cadence.WEEKDAY_OF_MONTH, False, (4, 5, None)),
        (date(2021, 4, 30), Cadence.WEEKDAY_OF_MONTH, True, (4, -1, None)),
        (date(2021, 1, 31), Cadence.DAY_OF_MONTH, False, (None, None, 31)),
        (date(2021, 4, 13), Cadence.WEEKS, False, (1, None, None)),
    ],
)
def test_starting_on_derives_rule_from_date(day, cadence, is_last, parts):
    series = starting_on(make_series(cadence=cadence), day, is_last=is_last)

    assert (series.weekday, series.nth, series.month_day) == parts
    assert next(occurrences(series)).occurs_on == day
