"""Time zones: renamed zones, local times and clock changes."""

from datetime import UTC, datetime

import pytest

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.places.zones import (
    LocalTime,
    clock_change_note,
    is_known,
    local_times,
    zone_label,
    zone_of,
)

BRUSSELS = "Europe/Brussels"
at = datetime.fromisoformat


@pytest.mark.parametrize(
    ("old", "same_as"),
    [
        ("Europe/Kiev", "Europe/Kyiv"),
        ("Asia/Calcutta", "Asia/Kolkata"),
        # Removed from the time zone database in 2020.
        ("US/Pacific-New", "America/Los_Angeles"),
    ],
)
def test_renamed_zone_has_same_offset(old, same_as):
    moment = datetime(2026, 7, 1, tzinfo=UTC)

    offset = moment.astimezone(zone_of(old)).utcoffset()
    assert offset == moment.astimezone(zone_of(same_as)).utcoffset()


@pytest.mark.parametrize("name", ["Europe/Atlantis", "", "../etc/passwd", "/etc/hosts"])
def test_unknown_zone_is_rejected(name):
    assert not is_known(name)
    with pytest.raises(InvalidInputError, match="Please select another one"):
        zone_of(name)


def test_zone_label_uses_place_name():
    names = [
        zone_label(zone) for zone in (BRUSSELS, "America/New_York", "UTC", "Etc/UTC")
    ]

    assert names == ["Brussels time", "New York time", "UTC", "UTC"]


def test_local_times_are_sorted_and_skip_unknown_zones():
    people = {"Europe/Tallinn": 3, "Europe/Lisbon": 1, "Europe/Atlantis": 2}

    times = local_times(datetime(2021, 1, 12, 13, tzinfo=UTC), people)

    assert times == (
        LocalTime(zone="Europe/Lisbon", local=at("2021-01-12T13:00"), people=1),
        LocalTime(zone="Europe/Tallinn", local=at("2021-01-12T15:00"), people=3),
    )


def test_note_mentions_clock_change_in_previous_week():
    note = clock_change_note(BRUSSELS, at("2021-03-30T14:00"))

    assert note == (
        "Clock change in Brussels: forward one hour on Sunday 28 March. The "
        "meeting is still at 14:00 local time."
    )
    autumn = clock_change_note(BRUSSELS, at("2021-11-02T14:00"))
    assert "Clock change in Brussels: back one hour on Sunday 31 October." in autumn


@pytest.mark.parametrize("local", [at("2021-03-27T14:00"), at("2021-04-13T14:00")])
def test_no_note_outside_week_after_clock_change(local):
    assert clock_change_note(BRUSSELS, local) == ""


def test_note_mentions_zone_that_changes_on_another_day():
    others = ["America/New_York", "Europe/Tallinn", BRUSSELS, "Europe/Atlantis"]

    note = clock_change_note(BRUSSELS, at("2021-03-18T14:00"), others=others)

    assert note == (
        "In New York it starts at 09:00, one hour later than four weeks before."
    )


def test_note_mentions_zone_without_daylight_saving():
    note = clock_change_note(BRUSSELS, at("2021-04-13T14:00"), others=["Asia/Tokyo"])

    assert (
        note == "In Tokyo it starts at 21:00, one hour earlier than four weeks before."
    )
