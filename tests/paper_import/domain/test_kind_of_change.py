"""A rewording is suggested as editorial only if it cannot change the meaning."""

from dataclasses import replace

import pytest

from bot.domain.recommendations import Recommendation
from bot.domain.recommendations.amendments import ChangeKind, Wording, with_wording
from bot.domain.recommendations.rules import title_from
from bot.paper_import.records.substance import suggested_kind

STATEMENT = (
    "Regions, not employers, should pay health IT SMEs €1.5 million for a notable "
    "pilot with <50 patients at -20 degrees, and re-sign each SME's contract."
)
BEFORE = Recommendation(number=1, title="Pay SMEs", statement=STATEMENT, rationale="")


def kind_of(old, new, before=BEFORE):
    assert old in before.statement
    wording = Wording(statement=before.statement.replace(old, new))
    return suggested_kind(before, with_wording(before, wording))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("<50", ">50"),
        ("employers", "employees"),
        ("1.5", "1-5"),
        ("1.5", "1. 5"),
        ("€", "£"),
        ("IT ", ""),
        ("IT", "it"),
        ("notable", "no table"),
        ("re-sign", "resign"),
        ("-20", "- 20"),
        ("for a", "for the"),
        ("degrees,", "degrees"),
        ("contract.", "contract?"),
    ],
)
def test_small_change_may_be_one_of_substance(old, new):
    assert kind_of(old, new) is ChangeKind.SUBSTANCE


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("Regions", "regions"),
        ("Regions, ", "Regions ,"),
        ("<50", "< 50"),
        ("1.5 ", "1.5\N{NO-BREAK SPACE}"),
        ("'", "\N{RIGHT SINGLE QUOTATION MARK}"),
        ("contract.", "contract"),
    ],
)
def test_typography_is_editorial(old, new):
    assert kind_of(old, new) is ChangeKind.EDITORIAL


@pytest.mark.parametrize(
    "change", [{"title": "Tax SMEs"}, {"addressees": ("regions",)}]
)
def test_title_and_addressees_are_endorsed_too(change):
    assert suggested_kind(BEFORE, replace(BEFORE, **change)) is ChangeKind.SUBSTANCE


def test_derived_title_may_be_cut_at_another_word():
    statement = "Pay A,B,C. " * 30
    before = replace(BEFORE, title=title_from(statement), statement=statement)

    assert kind_of(",", ", ", before) is ChangeKind.EDITORIAL
