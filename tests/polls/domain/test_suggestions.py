"""Suggested poll times: working hours in all zones, no holidays, fairness notes."""

from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

import holidays
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.domain.polls.drafts import (
    MAX_SLOTS,
    PollDraft,
    new_draft,
    read_poll,
    with_more_slots,
    with_suggestions,
)
from bot.domain.polls.suggestions import outside_hours, suggest_times

from support.factories import NOW

pytestmark = pytest.mark.extended

BRUSSELS = "Europe/Brussels"
TALLINN = "Europe/Tallinn"
LISBON = "Europe/Lisbon"
NEW_YORK = "America/New_York"
TOKYO = "Asia/Tokyo"
WINTER = datetime(2026, 12, 8, 13, tzinfo=UTC)


def suggest(zones, *, zone=BRUSSELS, minutes=60, countries=(), count=6, after=NOW):
    return suggest_times(
        zone=zone,
        minutes=minutes,
        zones=zones,
        countries=countries,
        after=after,
        count=count,
    )


def in_zone(local, zone, other):
    return local.replace(tzinfo=ZoneInfo(zone)).astimezone(ZoneInfo(other))


@pytest.mark.slow
@settings(max_examples=25)
@given(
    st.dates(date(2026, 1, 1), date(2035, 12, 1)),
    st.sets(st.sampled_from((BRUSSELS, TALLINN, LISBON)), min_size=1),
    st.sampled_from((30, 60, 120)),
    st.sets(st.sampled_from(("BE", "EE", "PT", "DK")), max_size=4),
)
def test_suggestions_are_in_working_hours_on_working_days(day, zones, long, countries):
    after = datetime.combine(day, time(12), UTC)

    result = suggest(
        dict.fromkeys(zones, 1), minutes=long, countries=countries, after=after
    )

    assert len(result) == len(set(result)) == 6
    assert list(result) == sorted(result)
    for local in result:
        assert local.date() > day
        assert local.weekday() < 5
        for country in countries:
            assert local.date() not in holidays.country_holidays(country)
        for other in zones:
            begins = in_zone(local, BRUSSELS, other)
            ends = in_zone(local + timedelta(minutes=long), BRUSSELS, other)
            assert time(9) <= begins.time() < ends.time() <= time(17)


def test_suggestions_include_morning_and_afternoon():
    hours = {local.hour for local in suggest({BRUSSELS: 1})}

    assert min(hours) < 12 < max(hours)


def test_suggestions_cover_all_weekdays():
    assert {local.weekday() for local in suggest({BRUSSELS: 1})} == {0, 1, 2, 3, 4}


def test_suggestions_skip_christmas():
    eve = datetime(2026, 12, 24, 12, tzinfo=UTC)

    days = [local.date() for local in suggest({}, countries=("DK",), after=eve)]

    assert days[0] == date(2026, 12, 28)


def test_suggestions_favour_majority_zone():
    few = suggest({BRUSSELS: 9, TOKYO: 1})
    many = suggest({BRUSSELS: 1, TOKYO: 9})

    assert all(9 <= local.hour < 17 for local in few)
    assert all(9 <= in_zone(t, BRUSSELS, TOKYO).hour < 17 for t in many)


def test_unknown_country_is_ignored():
    assert len(suggest({BRUSSELS: 1}, countries=("AQ", "XX"))) == 6


def test_outside_hours_lists_early_and_late_zones():
    result = outside_hours(WINTER, 60, [BRUSSELS, TOKYO, NEW_YORK, TALLINN])

    assert [zone for zone, _ in result.early] == [NEW_YORK]
    assert [(zone, f"{at:%H:%M}") for zone, at in result.late] == [(TOKYO, "23:00")]


def test_end_after_midnight_is_late():
    result = outside_hours(WINTER + timedelta(hours=1), 120, [TOKYO])

    assert [(zone, f"{at:%H:%M}") for zone, at in result.late] == [(TOKYO, "01:00")]


# The form


def test_default_deadline_is_weekday_after_a_week():
    for days in range(7):
        draft = new_draft(BRUSSELS, zones={}, now=NOW + timedelta(days=days))

        last = date.fromisoformat(draft.values["deadline_day"])
        assert last >= NOW.date() + timedelta(days=days + 7)
        assert last.weekday() < 5


def with_times(draft):
    return with_suggestions(draft, zone=BRUSSELS, countries=("BE",), now=NOW)


def test_suggestions_fill_only_empty_slots():
    draft = new_draft(BRUSSELS, zones={BRUSSELS: 2}, now=NOW)
    entered = {"title": "Kick-off", "day_2": "2026-12-01", "time_2": "08:15"}

    after = with_times(PollDraft(values={**draft.values, **entered}, zones=draft.zones))

    assert after.values["day_2"] == "2026-12-01"
    assert after.values["time_2"] == "08:15"
    assert len(list(after.times())) == after.slot_count
    poll = read_poll(after.values, now=NOW)
    assert len(poll.slots) == after.slot_count
    assert all(slot.starts_at > poll.deadline_at for slot in poll.slots)


def test_repeated_suggestions_stop_at_max_slots():
    draft = new_draft(BRUSSELS, zones={}, now=NOW)

    for _ in range(5):
        draft = with_times(draft)

    assert draft.slot_count == MAX_SLOTS
    assert len(dict(draft.times())) == MAX_SLOTS


@pytest.mark.parametrize("broken", ["day_1", "time_1", "deadline_day", "zone"])
def test_invalid_input_is_left_unchanged(broken):
    values = {**new_draft(BRUSSELS, zones={}, now=NOW).values, "day_1": "2026-12-01"}
    values[broken] = "nonsense" if broken != "zone" else None

    after = with_times(PollDraft(values=values))

    assert after.values["day_1"] == values["day_1"]
    assert len(list(after.times())) >= after.slot_count - 1


def test_slot_count_is_capped():
    draft = PollDraft(values={}, slot_count=MAX_SLOTS)

    assert with_more_slots(draft).slot_count == MAX_SLOTS
