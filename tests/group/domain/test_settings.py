"""Validation of the setup form's fields."""

from dataclasses import replace
from datetime import time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.places.languages import EUROPEAN, LANGUAGES
from bot.domain.group import settings as group_settings
from bot.domain.group.models import Sig
from bot.domain.group.settings import (
    FIELDS,
    STEPS,
    apply_settings,
    find_zones,
    form_values,
)

VALUES = {
    "name": "  Digitalisation   SIG ",
    "objectives": "Share what works.\r\n\r\nSay what is missing.",
    "licence": "CC-BY-SA-4.0",
    "language": "et",
    "min_clusters": "6",
    "max_clusters": "12",
    "quorum_percent": "60 %",
    "zone": "Europe/Tallinn",
    "holiday_countries": ("EE", "PT", "EE"),
    "quiet_from": "21:30",
    "quiet_until": "06:45",
    "chairs_channel_id": "G0123",
}


def errors_for(**values):
    with pytest.raises(InvalidInputError) as caught:
        apply_settings(VALUES | values, FIELDS, to=Sig())
    return caught.value.fields


def test_valid_values_are_applied():
    sig = apply_settings(VALUES, FIELDS, to=Sig(id=3, version=4))

    assert sig == Sig(
        id=3,
        version=4,
        name="Digitalisation SIG",
        objectives="Share what works.\n\nSay what is missing.",
        licence="CC-BY-SA-4.0",
        language="et",
        min_clusters=6,
        max_clusters=12,
        quorum_percent=60,
        zone="Europe/Tallinn",
        holiday_countries=("EE", "PT"),
        quiet_from=time(21, 30),
        quiet_until=time(6, 45),
        chairs_channel_id="G0123",
    )


@pytest.mark.parametrize(
    ("field", "value", "expected"),
    [
        ("name", " \u200b ", "Please enter a name for the group."),
        ("name", "x" * 151, "That's 151 characters; the limit is 150."),
        ("objectives", "x" * 3001, "That's 3001 characters; the limit is 3000."),
        ("licence", "CC-BY-NC-4.0", "select one of CC-BY-4.0"),
        ("licence", "", "select one of"),
        ("language", "english", "don't recognise this language"),
        ("language", "sh", "don't recognise this language"),
        ("min_clusters", "five", "whole number from 1 to 1000"),
        ("min_clusters", "5.5", "whole number"),
        ("min_clusters", "0", "whole number"),
        ("min_clusters", "٥", "whole number"),
        ("max_clusters", "1001", "whole number"),
        ("max_clusters", "5", "The maximum can't be lower than the minimum."),
        ("quorum_percent", "0", "whole number from 1 to 100"),
        ("quorum_percent", "101", "whole number from 1 to 100"),
        ("quorum_percent", "half", "whole number from 1 to 100"),
        ("holiday_countries", ("QQ",), "don't recognise the country QQ"),
        ("quiet_from", "99:99", "a time, for example 20:00"),
        ("language", "klingon", "this language"),
        ("licence", "mine", "select one of"),
        ("max_clusters", "2", "lower than the minimum"),
        ("name", "\u202e", "enter a name for the group"),
        ("zone", "Europe/Atlantis", "don't recognise the time zone Europe/Atlantis"),
        ("zone", "../../etc/passwd", "don't recognise the time zone"),
        ("zone", "Factory", "don't recognise the time zone"),
        ("zone", "", "Type the name of a major city"),
        ("zone", "x" * 900, "…"),
        ("holiday_countries", ("EL",), "code GR for Greece"),
        ("holiday_countries", ("EE", "UK"), "code GB for United Kingdom"),
        ("holiday_countries", ("XX",), "don't recognise the country XX"),
        ("holiday_countries", ("GRC",), "don't recognise the country GRC"),
        ("holiday_countries", tuple(COUNTRIES), "up to 30 countries"),
        ("quiet_from", "25:00", "a time, for example 20:00"),
        ("quiet_until", "7", "a time, for example 20:00"),
        ("quiet_until", "", "a time, for example 20:00"),
        (
            "chairs_channel_id",
            "<!channel>",
            "Please select a private channel from the list.",
        ),
    ],
)
def test_invalid_value_gives_field_error(field, value, expected):
    problems = errors_for(**{field: value})

    assert list(problems) == [field]
    assert expected in problems[field]


def test_all_errors_are_reported_together():
    assert set(errors_for(name="", zone="Moon", language="")) == {
        "name",
        "zone",
        "language",
    }


def test_step_changes_only_its_fields():
    sig = apply_settings(VALUES | {"zone": "Moon"}, STEPS[0], to=Sig())

    assert sig == Sig(name="Digitalisation SIG", objectives=sig.objectives)


def test_current_values_are_always_accepted():
    imported = Sig(
        name="x" * 200, licence="All rights reserved", language="sgn", zone="Local/Time"
    )

    assert apply_settings(form_values(imported), FIELDS, to=imported) == imported


def test_defaults_are_valid_but_name_is_required():
    start = replace(Sig(), name="")

    with pytest.raises(InvalidInputError, match="enter a name for the group"):
        apply_settings(form_values(start), FIELDS, to=Sig())
    assert apply_settings(form_values(Sig()), FIELDS, to=Sig()) == Sig()


@given(
    st.builds(
        Sig,
        name=st.sampled_from(["A", "Ä & B"]),
        licence=st.sampled_from(group_settings.LICENCES),
        language=st.sampled_from(sorted(LANGUAGES)),
        zone=st.sampled_from(sorted(group_settings.zones())),
        min_clusters=st.integers(1, 20),
        max_clusters=st.integers(20, 1000),
        quorum_percent=st.integers(1, 100),
        holiday_countries=st.lists(
            st.sampled_from(sorted(COUNTRIES)), max_size=30, unique=True
        ).map(tuple),
        quiet_from=st.times().map(lambda t: t.replace(second=0, microsecond=0)),
        quiet_until=st.times().map(lambda t: t.replace(second=0, microsecond=0)),
    )
)
def test_form_values_round_trip(sig):
    assert apply_settings(form_values(sig), FIELDS, to=Sig()) == sig


@given(st.dictionaries(st.sampled_from(FIELDS), st.text(max_size=40)))
def test_any_input_is_accepted_or_gives_field_errors(typed):
    problems = {}
    try:
        apply_settings(typed, FIELDS, to=Sig())
    except InvalidInputError as error:
        problems = error.fields

    assert set(problems) <= set(FIELDS)
    assert all(problems.values())


@pytest.mark.parametrize(
    ("low", "high", "usual"),
    [(5, 10, True), (6, 8, True), (4, 10, False), (5, 11, False)],
)
def test_usual_size_is_five_to_ten(low, high, usual):
    assert group_settings.is_usual_size(low, high) is usual


@pytest.mark.parametrize(
    ("text", "first"),
    [
        ("brussels", "Europe/Brussels"),
        ("EUROPE/LIS", "Europe/Lisbon"),
        ("new york", "America/New_York"),
        ("America/New_York", "America/New_York"),
        ("Zürich", "Europe/Zurich"),
        ("Αθηνα", None),
        ("Atlantis", None),
    ],
)
def test_find_zones_ignores_case_and_accents(text, first):
    assert next(iter(find_zones(text)), None) == first


def test_empty_search_lists_european_zones_first_up_to_limit():
    zones = find_zones("")

    assert len(zones) == 100
    assert zones[0] == "Europe/Amsterdam"
    assert not {"Factory", "localtime"} & group_settings.zones()


def test_all_iso_639_1_languages_are_listed():
    assert len(LANGUAGES) == 183
    assert all(len(code) == 2 and name for code, name in LANGUAGES.items())
    assert set(EUROPEAN) <= set(LANGUAGES)
