"""The directory of funding schemes, in Slack and as a document."""

from datetime import date, timedelta

import pytest

from bot.domain.funding import FundingDirectory, FundingScheme, SchemeCard, sort_schemes
from bot.domain.group.registers import RecordList
from templates.funding import messages as funding_messages
from templates.funding.facts import scheme_facts
from templates.group import registers as register_views
from templates.overview import funding_directory

TODAY = date(2026, 11, 16)
DAY = timedelta(days=1)


def make_scheme(name="Vouchers", **values):
    return FundingScheme(slug="s", name=name, **values)


def text_of(*schemes):
    directory = FundingDirectory(
        group_name="SIG", today=TODAY, schemes=sort_schemes(schemes, TODAY)
    )
    return funding_directory.markdown(directory)


def test_open_calls_come_first_by_deadline():
    text = text_of(
        make_scheme("A", ends_on=TODAY - 9 * DAY),
        make_scheme("B", ends_on=TODAY - DAY),
        make_scheme("C", starts_on=TODAY + DAY),
        make_scheme("D", starts_on=TODAY),
        make_scheme("F"),
        make_scheme("E", starts_on=TODAY, ends_on=TODAY),
    )

    headings = [line.lstrip("# ") for line in text.splitlines() if line[:2] == "##"]
    assert headings == [
        "Open calls",
        "E",
        "D",
        "F",
        "Upcoming calls",
        "C",
        "Closed calls",
        "B",
        "A",
    ]
    assert "15 November 2026 (closed)" in text
    assert "(opens on 17 November 2026)" in text


@pytest.mark.parametrize(
    ("values", "facts"),
    [
        ({}, {}),
        ({"amount": "€5,000"}, {"Amount": "€5,000"}),
        ({"eligible": "SMEs.", "country": "EE"}, {"Who can apply": "SMEs (Estonia)"}),
        (
            {"eligible": "SMEs in Estonia", "country": "EE"},
            {"Who can apply": "SMEs in Estonia"},
        ),
    ],
)
def test_only_known_facts_are_stated(values, facts):
    assert scheme_facts(make_scheme(**values), TODAY) == facts


def test_longest_texts_are_escaped_and_fit():
    text = "<!channel>" + "&" * 390
    scheme = make_scheme(
        text[:150], description=text, eligible=text[:300], amount=text[:100]
    )
    card = SchemeCard(record=scheme, today=TODAY)

    listing = funding_messages.listing(RecordList(cards=(card,), may_manage=True))

    assert "<!" not in text_of(scheme)
    for post in (listing, register_views.generic_card("scheme", card, "")):
        # The SDK checks the lengths.
        assert "<!" not in str([block.to_dict() for block in post.blocks])
