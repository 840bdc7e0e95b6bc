"""Detecting contact details, and recognising those already confirmed."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.personal_data.contact_details import (
    contact_details,
    fingerprint,
    fingerprints,
    unconfirmed,
)

MATCHES = st.dictionaries(
    st.sampled_from(["title", "problem", "evidence"]),
    st.lists(st.text(min_size=1), min_size=1, unique=True).map(tuple),
)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Write to info@example.org, please", ("info@example.org",)),
        ("Call +372 5123 4567", ("+372 5123 4567",)),
        ("Call (02) 555 12 34.", ("(02) 555 12 34",)),
        ("Ring 12 34 56 78 in Odense", ("12 34 56 78",)),
        ("0032 2 555 12 34", ("0032 2 555 12 34",)),
        ("A pilot from 2026-03-01 to 2027-03-01", ()),
        ("A programme for 2021-2027 and 2028\u20112034", ()),
        ("Costs EUR 15 000 000 or \u20ac 1.500.000 at most", ()),
        ("97 % of 1 300 000 people, TRL 6-8", ()),
        ("See https://example.org/a/b?c=1 for more", ()),
        ("Sign @ the door", ()),
        ("It cost 12 500 000 DKK and 15.000.000 €", ()),
        ("Case 12345678901 was the first", ("12345678901",)),
        ("9" * 100, ("9" * 100,)),
        ("See https://doi.org/10.1234/12345678901", ()),
        ("a@b.org, again a@b.org", ("a@b.org",)),
    ],
)
def test_detects_contact_details_but_not_other_numbers(text, expected):
    assert contact_details(text) == expected


@pytest.mark.extended
@pytest.mark.parametrize("pattern", ["a", "1", "1 ", "a@", "(", "+1-", "1a ", ". "])
def test_detection_is_fast_on_pathological_input(pattern):
    """Catastrophic backtracking would hit the test timeout."""
    assert contact_details(pattern * (120_000 // len(pattern)) + "x") is not None


@pytest.mark.extended
@given(st.text())
def test_matches_are_substrings_of_text(text):
    for match in contact_details(text):
        assert match in text


def test_fingerprint_ignores_whitespace_but_not_content():
    assert fingerprint(" a@b.org ") == fingerprint("a@b.org")
    assert fingerprint("a@b.org") != fingerprint("c@b.org")


@given(MATCHES)
def test_confirmed_matches_are_not_reported_again(matches):
    assert unconfirmed(matches, frozenset()) == matches
    assert unconfirmed(matches, fingerprints(matches)) == {}


def test_confirmation_applies_to_one_field_only():
    matches = {"title": ("12345678",), "problem": ("12345678",)}
    confirmed = fingerprints({"title": ("12345678",)})

    assert unconfirmed(matches, confirmed) == {"problem": ("12345678",)}
