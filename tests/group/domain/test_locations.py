"""Validation of countries, NUTS codes and time zones."""

import json

import pytest

from bot.domain.common.places import nuts
from bot.domain.common.places.countries import (
    COUNTRIES,
    from_nuts_prefix,
    to_nuts_prefix,
)
from bot.domain.group.cluster_profiles import (
    check_country,
    check_nuts,
    check_zone,
    find_zone,
)

from support.paths import DATA

SAMPLE = DATA / "test_group.json"
GROUP = json.loads(SAMPLE.read_text("utf-8"))


@pytest.mark.parametrize(
    ("code", "expected"),
    [
        ("EL", "GR for Greece"),
        ("UK", "GB for the United Kingdom"),
        ("XX", "I don't recognise this country code"),
        ("", "I don't recognise this country code"),
        (None, "I don't recognise this country code"),
    ],
)
def test_unknown_country_is_rejected(code, expected):
    assert expected in check_country(code)


def test_known_country_is_accepted():
    assert check_country("GR") is check_country("GB") is None


@pytest.mark.parametrize(
    ("code", "country", "edition", "expected"),
    [
        pytest.param(
            "GR30", "GR", None, "NUTS codes use EL for Greece: EL30.", id="GR"
        ),
        pytest.param(
            "GBI", "GB", None, "NUTS codes use UK for United Kingdom: UKI.", id="GB"
        ),
        pytest.param(
            "DK99",
            "DK",
            None,
            "NUTS code DK99 isn't in the 2024 or 2021 edition.",
            id="unknown",
        ),
        pytest.param("DE11", "DK", None, "isn't in Denmark", id="elsewhere"),
        pytest.param("US1", "US", None, "There are no NUTS codes for Un", id="none"),
        pytest.param("D", "DK", None, "isn't a valid NUTS code", id="short"),
        pytest.param("DK03123", "DK", None, "isn't a valid NUTS code", id="long"),
        pytest.param(
            "PT17",
            "PT",
            "2024",
            "NUTS code PT17 isn't in the 2024 edition. It's in the 2021 edition.",
            id="edition-old",
        ),
        pytest.param(
            "PT1A",
            "PT",
            "2021",
            "NUTS code PT1A isn't in the 2021 edition. It's in the 2024 edition.",
            id="edition-new",
        ),
        pytest.param(
            "UKI",
            "GB",
            "2024",
            "NUTS code UKI isn't in the 2024 edition. It's in the 2021 edition.",
            id="UK-2024",
        ),
        pytest.param(
            "DK03", "DK", "1999", "The supported NUTS editions are", id="no-edition"
        ),
    ],
)
def test_invalid_nuts_code_is_rejected(code, country, edition, expected):
    assert expected in check_nuts(code, country, edition)


@pytest.mark.parametrize(
    ("code", "country", "edition"),
    [
        ("EL30", "GR", "2021"),
        ("UKI31", "GB", "2021"),
        ("PT17", "PT", None),
        ("FI20", "AX", "2024"),
        ("FRY1", "GP", "2024"),
        ("NO0B1", "SJ", "2021"),
        ("CH04", "CH", "2024"),
        ("DK", "DK", "2024"),
    ],
)
def test_valid_nuts_code_is_accepted(code, country, edition):
    assert check_nuts(code, country, edition) is None


def test_sample_group_nuts_codes_are_valid():
    records = [*GROUP["clusters"], *GROUP["practices"]]
    codes = {
        (record["nuts"], record["country"]) for record in records if record.get("nuts")
    }

    assert [pair for pair in sorted(codes) if check_nuts(*pair, "2021")] == []


def test_region_counts_match_eurostat():
    union = "AT BE BG CY CZ DE DK EE EL ES FI FR HR HU IE IT LT LU LV MT NL PL PT RO SE"
    members = {*union.split(), "SI", "SK"}

    def count(edition, length):
        return sum(
            len(code) == length and code[:2] in members for code in nuts.codes(edition)
        )

    assert [count("2021", length) for length in (3, 4, 5)] == [92, 242, 1166]
    assert [count("2024", length) for length in (3, 4, 5)] == [92, 244, 1165]


def test_nuts_prefixes_and_countries_convert_both_ways():
    assert to_nuts_prefix("GR") == "EL"
    assert all(from_nuts_prefix(to_nuts_prefix(code)) for code in COUNTRIES)
    assert from_nuts_prefix(to_nuts_prefix("GB")) == "GB"


@pytest.mark.parametrize(
    ("text", "zone"),
    [
        ("Europe/Brussels", "Europe/Brussels"),
        ("europe/brussels", "Europe/Brussels"),
        ("Tallinn", "Europe/Tallinn"),
        ("new york", "America/New_York"),
        ("utc", "UTC"),
        ("Mars/Olympus", None),
        ("Europe/Brussel", None),
        ("posix/Europe/Brussels", None),
    ],
)
def test_find_zone_accepts_cities_and_any_case(text, zone):
    assert find_zone(text) == zone


def test_unknown_zone_suggests_closest_match():
    assert check_zone("Europe/Brussels") is None
    assert check_zone("Europe/Brussel").endswith("Did you mean Europe/Brussels?")
    assert "such as Europe/Brussels" in check_zone("Mars/Olympus")
