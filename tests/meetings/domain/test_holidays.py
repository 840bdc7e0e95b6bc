"""Holidays of a country, and those that only some of its regions have."""

from datetime import date

import holidays as library
import pytest

from bot.domain.common.places.countries import from_nuts_prefix
from bot.domain.common.places.nuts import NEWEST, codes
from bot.domain.meetings.holidays import next_working_day, on, places

# These regions cover every EU country that has regional holidays.
REGIONAL = [
    ("DE21H", date(2027, 5, 27), "Corpus Christi"),
    ("DE30", date(2027, 3, 8), "Women's Day"),
    ("DE271", date(2028, 8, 8), "Augsburg Peace Festival"),
    ("DED", date(2027, 11, 17), "Repentance and Prayer Day"),
    ("ES51", date(2027, 9, 11), "National Day of Catalonia"),
    ("ES211", date(2027, 3, 29), "Easter Monday"),
    ("FI200", date(2027, 6, 9), "Åland's Autonomy Day"),
    ("FRF11", date(2027, 3, 26), "Good Friday"),
    ("FRF33", date(2028, 12, 26), "Saint Stephen's Day"),
    ("FRY40", date(2027, 12, 20), "Abolition of Slavery"),
    ("ITH10", date(2027, 5, 17), "Pentecost Monday"),
    ("PT200", date(2027, 5, 17), "Day of the Autonomous Region of the Azores"),
    ("PT3", date(2028, 12, 26), "1st Octave"),
]


@pytest.mark.parametrize(("region", "day", "name"), REGIONAL)
def test_regional_holiday_is_not_national(region, day, name):
    country = from_nuts_prefix(region)

    (holiday,) = on(day, places([country], [region]))

    assert (holiday.name, holiday.country) == (name, country)
    assert on(day, places([country], [country])) == ()


def test_regional_holiday_is_labelled_with_region():
    regions = places(["BE", "DE"], ["DE21H", "DEA1", "DEA2", "FRF11", None, "", "XX99"])

    assert regions == ("BE", "DE", "DE-BY", "DE-NW")
    assert [h.where for h in on(date(2027, 5, 27), regions)] == [
        "Bayern, Germany",
        "Nordrhein-Westfalen, Germany",
    ]
    assert [h.where for h in on(date(2027, 12, 25), regions)] == [
        "Belgium",
        "Germany",
    ]
    assert next_working_day(date(2027, 5, 26), regions) == date(2027, 5, 28)


@pytest.mark.extended
def test_all_regions_with_own_holidays_are_mapped():
    # The library's subdivisions here are single towns' feast days, or territories
    # without a NUTS region.
    towns = {"IT", "PT"}
    unmapped = {"Barcelona", "BL", "MF", "NC", "PF", "PM", "TF", "WF"}
    mapped = {place for code in codes(NEWEST) for place in places([code[:2]], [code])}
    union = "AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE LT LU LV MT NL PL RO SE SI SK"
    supported = library.list_supported_countries()

    for country in union.split():
        national = set(library.country_holidays(country, years=range(2025, 2031)))
        for part in supported.get(country, ()):
            regional = library.country_holidays(
                country, subdiv=part, years=range(2025, 2031)
            )
            if set(regional) != national and part not in unmapped:
                assert f"{country}-{part}" in mapped
    assert {place for place in mapped if place[:2] in towns and "-" in place} == {
        *("IT-BZ", "PT-20", "PT-30"),
    }
