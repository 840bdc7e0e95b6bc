"""Times, time zones and ranges of days as people and calendars write them."""

from datetime import date, datetime, time

import pytest

from bot.domain.common.dates import cells, times, timezones

HOME = "Europe/Brussels"


@pytest.mark.parametrize(
    ("cell", "winter", "summer"),
    [
        ("14:00 UTC", 15, 16),
        ("2 pm GMT", 15, 16),
        ("14:00 CET", 14, 14),
        ("14 Uhr MESZ", 14, 14),
        ("14:00 CET/CEST", 14, 14),
        ("14:00 EET", 13, 13),
        ("10:00 UK time", 11, 11),
        ("10am (London)", 11, 11),
        ("14:00 Europe/Riga", 13, 13),
        ("14h00 Lisbon time", 15, 15),
        ("9:00 ET", 15, 15),
        ("14:00 (UTC+2)", 13, 14),
        ("14:00 GMT-3", 18, 19),
        ("14:00 +02:00", 13, 14),
        ("14:00 CET / 15:00 EET", 14, 14),
        ("14:00 (15:00 EET)", 14, 14),
        ("CET 14:00, EET 15:00", 14, 14),
        ("2027-03-15T13:00:00Z", 14, 15),
        ("2027-03-15T13:00:00.000Z", 14, 15),
        ("2027-03-15T09:00:00-05:00", 15, 16),
        ("2027-03-15 14:00:00+03:00", 12, 13),
        ("46461.583333", 14, 14),
        ("0,375", 9, 9),
        ("0900", 9, 9),
    ],
)
def test_time_is_converted_from_its_own_zone(cell, winter, summer):
    parsed = times.read_times(cell)

    (start,) = parsed.hours
    walls = (datetime.combine(date(2027, month, 15), start) for month in (1, 7))
    assert [times.in_zone(w, parsed.zone, HOME).hour for w in walls] == [winter, summer]
    assert parsed.rest == ""


@pytest.mark.parametrize(
    ("cell", "hours", "rest"),
    [
        ("09:00-11:00", [9, 11], ""),
        ("14:00 CET - 16:00 CET", [14, 16], ""),
        ("14:00-16", [14, 16], ""),
        ("10:00 or 14:00", [10], "or 14:00"),
        ("14:00 tbc", [14], "tbc"),
        ("14:00 AEST", [14], "aest"),
    ],
)
def test_end_time_is_separated_from_other_text(cell, hours, rest):
    parsed = times.read_times(cell)

    assert (parsed.hours, parsed.rest) == (tuple(map(time, hours)), rest)


@pytest.mark.parametrize(
    ("text", "zone"),
    [
        ("Time (UTC)", "UTC"),
        ("(UTC+01:00) Brussels, Copenhagen", HOME),
        ("W. Europe Standard Time", "Europe/Berlin"),
        ("Date et heure", None),
    ],
)
def test_zone_is_found_in_heading(text, zone):
    parsed = timezones.zone_in(text)

    assert (parsed and str(parsed)) == zone


@pytest.mark.parametrize(
    ("cell", "days"),
    [
        ("14./15.06.2027", ("14.06.2027", "15.06.2027")),
        ("30.06.-01.07.2027", ("30.06.2027", "01.07.2027")),
        ("14-15/06/2027", ("14/06/2027", "15/06/2027")),
        ("10-12 March 2027", ("10 March 2027", "12 March 2027")),
        ("30 March - 1 April 2027", ("30 March 2027", "1 April 2027")),
        ("March 10-12, 2027", ("10 March 2027", "12 March 2027")),
        ("2027-06-14 to 2027-06-15", ("2027-06-14", "2027-06-15")),
        ("2027-06-18/19", ("2027-06-18", "2027-06-19")),
        ("Thu 24 - Fri 25 June 2027", ("24 June 2027", "25 June 2027")),
        ("15/06/2027", None),
        ("15 March 2027, 14-16 Uhr", None),
    ],
)
def test_split_date_range(cell, days):
    assert cells.split_range(cell) == days


@pytest.mark.parametrize(
    ("text", "day", "hour"),
    [
        ("14 January 14:00 CET", "2027-01-14", "14:00"),
        ("14 January at 2 pm UK time", "2027-01-14", "15:00"),
        ("14.01.2027, 14 Uhr", "2027-01-14", "14:00"),
        ("14.1. 14:00", "2027-01-14", "14:00"),
        ("2027-01-14T13:00Z", "2027-01-14", "14:00"),
        ("14 January 14:00-15:30", "2027-01-14", "14:00"),
        ("14:00 on 14 January", "2027-01-14", "14:00"),
        ("Thursday 10:00 (EET)", "2027-01-14", "09:00"),
        ("14 January", "2027-01-14", None),
        ("10:00", None, "10:00"),
    ],
)
def test_day_and_time_parses_reschedule_target(text, day, hour):
    parsed = times.day_and_time(
        text, today=date(2026, 12, 18), near=date(2027, 1, 12), zone=HOME
    )

    assert (parsed.get("day"), parsed.get("time")) == (day, hour)
