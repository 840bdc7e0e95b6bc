"""Validation of funding, regions and dates, and the defaults for a new practice."""

from dataclasses import replace
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.money import CURRENCIES, EUROPEAN
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.group.clusters import Cluster
from bot.domain.practices import (
    FORMATTABLE,
    Attribution,
    Funding,
    GeographicScope,
    PracticeContent,
)
from bot.domain.practices.drafts import cluster_defaults, merge_content
from bot.domain.practices.validation import (
    check_as_of,
    check_details,
    contacts_in,
    with_region,
    without_other_region,
)

from support.factories import make_content

DAY = date(2026, 11, 21)


@pytest.mark.parametrize(
    ("changes", "field", "message"),
    [
        ({"total": 5}, "funding_currency", "Please select a currency."),
        ({"eu": 0}, "funding_currency", "Please select a currency."),
        ({"total": 5, "currency": "EURO"}, "funding_currency", "ISO 4217"),
        ({"total": 5, "eu": 6, "currency": "EUR"}, "funding_eu", "larger than"),
        (
            {"programme": "x" * 301},
            "funding_programme",
            "That's 301 characters; the limit is 300.",
        ),
        (
            {"grant": "x" * 101},
            "funding_grant",
            "That's 101 characters; the limit is 100.",
        ),
    ],
)
def test_invalid_funding_is_reported_at_its_field(changes, field, message):
    problems = check_details(make_content(funding=Funding(**changes)))

    assert list(problems) == [field]
    assert message in problems[field]


@pytest.mark.parametrize(
    "funding",
    [
        None,
        Funding(programme="ERDF"),
        Funding(total=0, eu=0, currency="DKK"),
        Funding(eu=5, currency="EUR"),
    ],
)
def test_partial_funding_is_valid(funding):
    assert check_details(make_content(funding=funding)) == {}


def test_currencies_have_names_and_euro_is_first():
    assert all(len(code) == 3 and name for code, name in CURRENCIES.items())
    assert EUROPEAN[0] == "EUR"
    assert set(EUROPEAN) <= CURRENCIES.keys()


@pytest.mark.parametrize(
    "as_of", [None, "2025", "2026", "2026-11", "2026-11-21", "20x"]
)
def test_as_of_accepts_past_and_current_dates(as_of):
    assert check_as_of(make_content(valid_as_of=as_of), DAY) == {}


@pytest.mark.parametrize("as_of", ["2027", "2026-12", "2026-11-22"])
def test_as_of_rejects_future_dates(as_of):
    problems = check_as_of(make_content(valid_as_of=as_of), DAY)

    assert "21.11.2026" in problems["valid_as_of"]


@given(st.dates(max_value=DAY), st.sampled_from([4, 7, 10]))
def test_as_of_accepts_any_past_date_at_any_precision(day, length):
    assert check_as_of(make_content(valid_as_of=str(day)[:length]), DAY) == {}


@pytest.mark.parametrize("level", [0, 10, -1])
def test_trl_must_be_between_1_and_9(level):
    assert "trl" in check_details(make_content(trl=level))
    assert check_details(make_content(trl=9)) == {}


def test_region_must_be_in_country():
    greek = replace(make_content(country="GR"), nuts="EL30", nuts_version="2024")

    assert check_details(greek) == {}
    assert "nuts" in check_details(replace(greek, country="EE"))
    assert "nuts" in check_details(with_region(greek, "EL99"))


def test_region_name_is_cleared_when_code_changes():
    estonia = replace(
        make_content(), nuts="EE00", nuts_name="Eesti", nuts_version="2021"
    )

    assert with_region(estonia, " ee00 ") == estonia
    moved = with_region(estonia, "EE001")
    assert (moved.nuts, moved.nuts_name, moved.nuts_version) == ("EE001", None, "2024")
    assert with_region(estonia, "").nuts is None


@given(st.sampled_from(sorted(COUNTRIES)))
def test_region_of_other_country_is_cleared(country):
    content = without_other_region(replace(make_content(country=country), nuts="EE00"))

    assert content.nuts == ("EE00" if country == "EE" else None)


def test_contacts_in_scans_texts_but_not_links_or_grant():
    funding = Funding(programme="Call 12345678", grant="101057466")
    content = make_content(
        title="a@b.org",
        problem="**a\\_b@c.org**",
        formatted=("problem",),
        looking_for="+372 5123 4567",
        funding=funding,
        links=("https://example.org/12345678901",),
    )

    assert contacts_in(content) == {
        "title": ("a@b.org",),
        "problem": ("a_b@c.org",),
        "looking_for": ("+372 5123 4567",),
        "funding_programme": ("12345678",),
    }


# --- defaults -----------------------------------------------------------------------


def test_defaults_come_from_cluster():
    cluster = Cluster(
        key="cl",
        name="Health cluster",
        country="EE",
        nuts="EE00",
        nuts_name="Eesti",
        nuts_version="2021",
        scope="national",
        language="et",
    )

    defaults = cluster_defaults(cluster)

    assert defaults == PracticeContent(
        organisation="Health cluster",
        country="EE",
        language="et",
        nuts="EE00",
        nuts_name="Eesti",
        nuts_version="2021",
        scope=GeographicScope.NATIONAL,
    )
    assert cluster_defaults(None) == PracticeContent()
    assert cluster_defaults(replace(cluster, scope="galactic")).scope is None


def test_merge_prefers_new_values():
    fallback = make_content(nuts="EE00", nuts_name="Eesti", trl=9)
    new = PracticeContent(title="New", nuts="EE001", attribution=Attribution.ANONYMOUS)

    result = merge_content(new, fallback)

    assert (result.title, result.summary, result.trl) == ("New", fallback.summary, 9)
    assert (result.nuts, result.nuts_name) == ("EE001", None)
    assert result.attribution is Attribution.ANONYMOUS


@given(st.sets(st.sampled_from(FORMATTABLE)), st.sets(st.sampled_from(FORMATTABLE)))
def test_merge_keeps_formatting_per_field(above, under):
    new = PracticeContent(problem="- a", evidence="b", formatted=tuple(above))
    fallback = make_content(formatted=tuple(under))

    formatted = merge_content(new, fallback).formatted

    for name in FORMATTABLE:
        source = above if name in {"problem", "evidence"} else under
        assert (name in formatted) == (name in source)
