"""Country codes are complete and unique, with Europe first."""

from importlib.resources import files

import pytest

from bot.domain.common.places import country_names
from bot.domain.common.places.countries import CONTINENTS, COUNTRIES, from_nuts_prefix


def test_codes_match_tzdata():
    table = files("tzdata").joinpath("zoneinfo", "iso3166.tab").read_text("utf-8")
    codes = {line[:2] for line in table.splitlines() if not line.startswith("#")}

    assert codes == set(COUNTRIES)
    assert len(COUNTRIES) == 249


def test_each_code_is_in_one_continent():
    placed = [code for codes in CONTINENTS.values() for code in codes]

    assert sorted(placed) == sorted(COUNTRIES)


def test_europe_is_first_and_continents_fit_menu():
    # A menu in Slack has up to 100 options per group.
    assert next(iter(CONTINENTS)) == "Europe"
    assert all(len(codes) <= 100 for codes in CONTINENTS.values())


def test_names_are_unique_and_fit_menu():
    assert all(0 < len(name) <= 75 for name in COUNTRIES.values())
    assert len(set(COUNTRIES.values())) == len(COUNTRIES)


@pytest.mark.parametrize(
    ("nuts", "country"),
    [
        pytest.param("EL30", "GR", id="Greece"),
        pytest.param("UKI", "GB", id="United Kingdom"),
        pytest.param("fi1b", "FI", id="lower case"),
        pytest.param("EE00", "EE", id="same in both"),
    ],
)
def test_nuts_prefix_gives_country_code(nuts, country):
    assert country == from_nuts_prefix(nuts)


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("Baltic Health, Estonia", "EE"),
        ("Baltic Health,estonia", "EE"),
        ("Baltic Health (Estonia)", "EE"),
        ("Baltic Health - Eesti", "EE"),
        ("Baltic Health, the Netherlands", "NL"),
        ("Baltic Health (Czech Republic)", "CZ"),
        ("Baltic Health, UK", "GB"),
    ],
)
def test_country_is_split_from_a_name(text, code):
    assert country_names.split_country(text) == ("Baltic Health", code)


@pytest.mark.parametrize(
    "text",
    [
        "Health Cluster Portugal",
        "Health, Care and Sport Norway",
        "Medicon Valley (Denmark, Sweden)",
        "BioCon (Northern Germany)",
        "Medtech, S.A.",
        "Estonian Smart Technologies (EST)",
        "Health Hub-Austria",
        "Health ( )",
        "(Estonia)",
        "Estonia",
        "",
    ],
)
def test_name_without_a_separate_country_stays_whole(text):
    assert country_names.split_country(text) == (text, "")
