"""The annex of offers and requests: selection, order and escaping."""

import os
from dataclasses import replace
from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.group.clusters import Cluster, OrganisationStatus
from bot.domain.group.successions import Succession, SuccessionKind, SuccessionPair
from bot.domain.matching import OfferKind, OfferState
from bot.domain.whitepaper import Paper
from bot.domain.whitepaper.assembly import assemble
from templates.whitepaper.documents import drafts as documents

from support.factories import NOW
from support.factories_matching import make_offer
from support.paper.factories_paper import (
    AS_OF,
    THEMES,
    make_practice,
    make_section,
    make_snapshot,
)
from support.paper.paper_readers import Page
from support.paths import DATA

GOLDEN = DATA / "golden"
CLUSTERS = (
    Cluster(id=1, key="ee", name="Tallinn Health Cluster", country="EE"),
    Cluster(id=2, key="pt", name="Lisbon | Health <Cluster>", country="PT"),
)


def printable_offer(number, kind=OfferKind.OFFER, **changes):
    values = {
        "may_print": True,
        "theme": "one",
        "theme_label": "Theme one",
        "stated_on": AS_OF - timedelta(days=30),
        "until": AS_OF + timedelta(days=60),
    }
    return make_offer(number, kind, **values | changes)


def snapshot_with(*offers, **changes):
    values = {"clusters": CLUSTERS, "offers": offers, "practices": (make_practice(7),)}
    return make_snapshot(**values | changes)


def offer_texts(*offers, as_of=AS_OF, **changes):
    return [
        entry.text
        for entry in assemble(snapshot_with(*offers, **changes), as_of=as_of).offers
    ]


HOSTILE = "A *test* bed | with <b>nurses</b>\n\n# [not](https://a.example) a heading"


def render_annex():
    offers = (
        printable_offer(
            1, text=HOSTILE, cluster_id=2, practice_id=70, practice_number=7
        ),
        printable_offer(
            2,
            OfferKind.NEED,
            text="Trainers for nurses",
            theme="two",
            theme_label="Theme two",
        ),
        printable_offer(
            3, OfferKind.NEED, text="A hospital for a pilot", practice_number=9
        ),
        printable_offer(4, text="Not for print", may_print=False),
        printable_offer(5, OfferKind.NEED, text="Anything", theme=None, theme_label=""),
    )
    markdown = documents.build_draft(snapshot_with(*offers), as_of=AS_OF).markdown
    return markdown[markdown.index("## Annex: offers") :]


def test_annex_matches_golden_file():
    path = GOLDEN / "annex_offers.md"
    if os.environ.get("UPDATE_GOLDEN"):
        path.write_text(render_annex(), encoding="utf-8")

    assert render_annex() == path.read_text(encoding="utf-8")


def test_unprintable_offers_do_not_change_paper():
    baseline = documents.build_draft(snapshot_with(), as_of=AS_OF).markdown
    unprinted = documents.build_draft(
        snapshot_with(make_offer(1)), as_of=AS_OF
    ).markdown

    assert baseline == unprinted
    assert "offers and requests" not in baseline


def test_offer_text_is_escaped():
    page = documents.build_draft(
        snapshot_with(printable_offer(1, text=HOSTILE)), as_of=AS_OF
    ).html

    (table,) = [rows for rows in Page(page).tables if "Valid until" in rows[0]]
    assert HOSTILE.split("\n", maxsplit=1)[0] in table[1][2]
    assert "b" not in Page(page).elements


@pytest.mark.parametrize(
    "change",
    [
        pytest.param({"may_print": False}, id="no consent"),
        pytest.param({"state": OfferState.CLOSED}, id="closed"),
        pytest.param({"until": AS_OF - timedelta(days=1)}, id="over"),
        pytest.param({"stated_on": AS_OF + timedelta(days=1)}, id="not stated yet"),
        pytest.param({"cluster_id": 9}, id="no cluster"),
    ],
)
def test_unprintable_offer_is_omitted(change):
    assert offer_texts(printable_offer(1, **change)) == []
    assert offer_texts(printable_offer(1)) != []


def test_offer_is_listed_on_first_and_last_day():
    offer = printable_offer(1, text="x", stated_on=AS_OF, until=AS_OF)

    assert offer_texts(offer) == ["x"]
    assert offer_texts(offer, as_of=AS_OF + timedelta(days=1)) == []


def test_merged_cluster_is_named_with_successor():
    merged = replace(CLUSTERS[0], status=OrganisationStatus.MERGED)
    succession = Succession(
        kind=SuccessionKind.MERGER,
        effective_on=date(2021, 1, 1),
        parts=(
            SuccessionPair(
                predecessor="ee",
                successor="pt",
                predecessor_name="Tallinn Health Cluster",
                successor_name="Lisbon | Health <Cluster>",
            ),
        ),
        made_at=NOW,
    )
    group = snapshot_with(
        printable_offer(1), clusters=(merged, CLUSTERS[1]), successions=(succession,)
    )

    (entry,) = assemble(group, as_of=AS_OF).offers

    assert entry.cluster == (
        "Tallinn Health Cluster (since 2021 part of Lisbon | Health <Cluster>)"
    )


def test_dissolved_cluster_is_omitted():
    dissolved = replace(CLUSTERS[0], status=OrganisationStatus.DISSOLVED)

    assert offer_texts(printable_offer(1), clusters=(dissolved, CLUSTERS[1])) == []


def test_existing_annex_keeps_position_and_title():
    paper = Paper(
        title="P",
        sections=(
            make_section(
                "annex_offers", "generated", title="Who needs what", position=1
            ),
            make_section("outlook", position=2),
        ),
    )
    document = assemble(snapshot_with(printable_offer(1), paper=paper), as_of=AS_OF)

    assert [section.title for section in document.sections] == [
        "Who needs what",
        "Outlook",
    ]
    empty = documents.build_draft(snapshot_with(paper=paper), as_of=AS_OF).markdown
    assert "Who needs what" not in empty


def test_annex_has_no_letter_without_other_annexes():
    paper = Paper(title="P", sections=(make_section("outlook", position=4),))

    *_, annex = assemble(
        snapshot_with(printable_offer(1), paper=paper), as_of=AS_OF
    ).sections

    assert (annex.title, annex.position) == ("Annex: offers and requests", 5)


_offer_lists = st.lists(
    st.builds(
        printable_offer,
        st.integers(1, 99),
        st.sampled_from(OfferKind),
        cluster_id=st.sampled_from([1, 2]),
        theme=st.sampled_from([theme.slug for theme in THEMES]),
        text=st.sampled_from("abc"),
        until=st.dates(AS_OF, AS_OF + timedelta(days=3)),
    ),
    max_size=8,
    unique_by=lambda offer: offer.id,
)


@given(_offer_lists, st.randoms())
def test_order_is_independent_of_input_order(offers, chance):
    shuffled = list(offers)
    chance.shuffle(shuffled)

    first = assemble(snapshot_with(*offers), as_of=AS_OF).offers
    assert assemble(snapshot_with(*shuffled), as_of=AS_OF).offers == first
    assert len(first) == len(offers)
