"""Funding schemes: in files, and in the paper of groups that have some."""

import json
from datetime import date

import pytest

from bot.domain.common.errors import ImportRejectedError
from bot.domain.funding import FundingScheme
from bot.services import exchange
from storage import funding
from templates.whitepaper.documents import drafts as documents

from support.exchange.exchange_files import CORPUS, load_corpus
from support.factories import NOW
from support.paper.factories_paper import AS_OF, make_snapshot
from support.paper.paper_readers import Page

pytestmark = pytest.mark.extended

SCHEME = {
    "id": "eic",
    "name": "EIC Accelerator",
    "country": "EE",
    "eligible": "Small companies",
    "starts_on": "2026-01-01",
    "ends_on": "2026-12-31",
    "website": "https://example.org",
    "budget": 5,
}


def clock():
    return NOW


def import_data(**changes):
    schemes = {"funding_schemes": [SCHEME | changes]}
    return json.dumps(load_corpus() | schemes).encode()


@pytest.mark.slow
def test_funding_schemes_round_trip_through_import_and_export(database, tmp_path):
    sig = exchange.import_file(database, clock, CORPUS).sig
    exchange.export(database, sig.id, tmp_path)
    before = json.loads((tmp_path / exchange.JSON_NAME).read_text("utf-8"))

    exchange.import_file(database, clock, import_data())
    exchange.export(database, sig.id, tmp_path)

    after = json.loads((tmp_path / exchange.JSON_NAME).read_text("utf-8"))
    assert "funding_schemes" not in before
    assert after == before | {"funding_schemes": [SCHEME]}
    with database.read() as session:
        (stored,) = funding.ROWS.all(session, sig.id)
    assert (stored.slug, stored.ends_on) == ("eic", date(2026, 12, 31))


@pytest.mark.parametrize(
    ("change", "message"),
    [
        (
            {"ends_on": "2025-01-01"},
            "ends_on: The end date can't be before the start date.",
        ),
        ({"country": "Greece"}, "country: Unknown country code"),
        ({"website": "ftp://example.org"}, "website: Please enter an address"),
        ({"name": ""}, "name: This is empty."),
        ({"eligible": "x" * 301}, "eligible: That's 301 characters; the limit is 300."),
    ],
)
def test_import_rejects_invalid_funding_scheme(sqlite_database, change, message):
    with pytest.raises(ImportRejectedError) as caught:
        exchange.import_file(sqlite_database, clock, import_data(**change))

    assert [message in problem for problem in caught.value.problems] == [True]


def test_paper_lists_funding_schemes_in_last_annex_only_if_any():
    named = FundingScheme(slug="b", name="B | <b>x</b>", ends_on=date(2026, 12, 31))
    other = FundingScheme(
        slug="a", name="a", country="EE", website="https://example.org"
    )
    without = documents.build_draft(make_snapshot(), as_of=AS_OF)
    paper = documents.build_draft(make_snapshot(schemes=(named, other)), as_of=AS_OF)

    assert "funding schemes" not in without.markdown
    last = [line for line in paper.markdown.splitlines() if line[:3] == "## "][-1]
    assert last.endswith(": funding schemes {#sec-annex_schemes}")
    (table,) = [table for table in Page(paper.html).tables if "Amount" in table[0]]
    assert table[1][0] == "B | <b>x</b>"
    assert table[2][1] == "Applicants in Estonia"
