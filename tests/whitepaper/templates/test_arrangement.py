"""The paper and its publications follow the stored order, and omit what is left out."""

import re
from dataclasses import replace
from datetime import date
from io import BytesIO

import pytest
from pptx import Presentation

from bot.domain.whitepaper import PUBLISHED
from bot.domain.whitepaper.changes import compare_editions
from bot.domain.whitepaper.contents import (
    PaperContents,
    RecordMove,
    contents_groups,
    order_after_move,
)
from bot.domain.whitepaper.document import ExclusionReason
from bot.domain.whitepaper.editions import PublicationKind
from bot.domain.whitepaper.editors_check.checks import PaperProblem, check
from templates.whitepaper import contents
from templates.whitepaper.documents import publications
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.site import builder

from support.paper.factories_paper import (
    long_paper,
    make_consent,
    make_decision,
    make_practice,
    make_recommendation,
    make_section,
    make_snapshot,
)

pytestmark = pytest.mark.extended

TODAY = date(2021, 12, 1)
PRACTICES = (
    make_practice(1, title="Alder"),
    make_practice(2, title="Birch", themes=("two",)),
    make_practice(3, title="Cedar"),
    make_practice(4, title="Douglas"),
)
RECOMMENDATIONS = (
    make_recommendation(1, title="Amber", addressees=("regional",), evidence=(1, 3)),
    make_recommendation(2, title="Beryl", addressees=("regional", "eu"), evidence=(2,)),
    make_recommendation(3, title="Coral", addressees=("national",)),
    make_recommendation(4, title="Diamond", addressees=("regional",)),
    make_recommendation(5, title="Emerald", addressees=("eu",)),
)


def snapshot(order="", left_out="", *, status="drafting", **changes):
    paper = replace(
        changes.pop("paper", long_paper()),
        order=tuple(order.split()),
        left_out=tuple(left_out.split()),
        status=status,
    )
    records = {"practices": PRACTICES, "recommendations": RECOMMENDATIONS}
    return make_snapshot(paper=paper, **records | changes)


def draft(*arguments, **changes):
    return build_draft(snapshot(*arguments, **changes), as_of=TODAY)


def headings(markdown, kind):
    return " ".join(re.findall(rf"\{{#({kind}-\w+)\}}", markdown)).upper()


def test_evidence_is_listed_by_the_numbers_that_readers_see():
    def evidence(markdown):
        return re.search(r"\*\*Evidence:\*\* (\w+) [^;\n]*; (\w+)", markdown).groups()

    assert evidence(draft("P-3 P-1").markdown) == ("Alder", "Cedar")
    assert evidence(draft("P-3 P-1", status=PUBLISHED).markdown) == ("Cedar", "Alder")


def test_practices_follow_the_order_within_their_theme():
    assert headings(draft().markdown, "p") == "P-1 P-3 P-4 P-2"
    assert headings(draft("P-2 P-4").markdown, "p") == "P-4 P-1 P-3 P-2"


def test_addressees_follow_their_first_recommendation():
    usual = "FOR-EU R-2 R-5 FOR-NATIONAL R-3 FOR-REGIONAL R-1 R-4"
    moved = "FOR-REGIONAL R-4 R-1 FOR-EU R-5 R-2 FOR-NATIONAL R-3"

    assert headings(draft("P-4").markdown, "(?:for|r)") == usual
    assert headings(draft("R-4 R-5").markdown, "(?:for|r)") == moved


def test_few_recommendations_are_one_list_in_the_stored_order():
    markdown = draft("R-4 R-2", "R-5").markdown

    assert headings(markdown, "(?:for|r)") == "R-4 R-2 R-1 R-3"
    assert re.findall(r"should \((R-\d)\)", markdown) == ["R-4", "R-2", "R-1", "R-3"]


def test_published_numbers_follow_the_order():
    labels = draft("P-4 R-3", "P-1", status=PUBLISHED).document.numbering.labels

    assert (labels["P-4"], labels["P-3"]) == ("Practice 1", "Practice 2")
    assert labels["R-3"] == "Recommendation 1"


@pytest.mark.slow
def test_publications_follow_the_order():
    paper = draft("P-4 P-3 R-4 R-5")
    position = publications.markdown(paper, PublicationKind.POSITION, ())
    booklet = publications.markdown(paper, PublicationKind.BOOKLET, ())
    (deck,) = publications.files(paper, PublicationKind.SLIDES, (), forms=()).values()
    slides = [slide.shapes.title.text for slide in Presentation(BytesIO(deck)).slides]
    index = builder.files(paper, (), None)["index.html"].decode()

    assert headings(position, "r") == "R-4 R-1 R-5 R-2 R-3"
    assert headings(position, "p") == headings(booklet, "p") == "P-4 P-3 P-1 P-2"
    assert slides[-10:-5] == ["Diamond", "Amber", "Emerald", "Beryl", "Coral"]
    assert slides[-5:-1] == ["Douglas", "Cedar", "Alder", "Birch"]
    assert re.findall(r"p-(\d)\.html", index) == ["4", "3", "1", "2"]


@pytest.mark.slow
def test_left_out_records_appear_nowhere():
    decisions = (make_decision(1, text="Print R-2 first."),)
    paper = draft(left_out="P-3 R-2", decisions=decisions)
    site = builder.files(paper, (), None)
    texts = [paper.markdown, publications.markdown(paper, PublicationKind.POSITION, ())]
    texts += (data.decode() for name, data in site.items() if name.endswith("ml"))

    assert "p-3.html" not in site
    assert not re.search(r"Cedar|Beryl|\b(P-3|R-2)\b", "".join(texts))
    assert "describes three practices from Estonia and makes four rec" in texts[0]
    assert "A practice can be included" in texts[0]


def test_status_gives_the_true_reason():
    refused = make_practice(5, consent=make_consent(publish=False))
    paper = draft(left_out="P-3 P-5 R-2", practices=(*PRACTICES, refused))

    assert paper.counts.withheld == (
        (ExclusionReason.NO_CONSENT, 1),
        (ExclusionReason.LEFT_OUT, 1),
    )
    assert "1 practice is left out by the editors." in paper.missing
    assert "Adopted, but left out by the editors: R-2." in paper.missing
    assert "Not cited by any recommendation: P-4." in paper.missing


def test_text_that_mentions_a_left_out_record_is_flagged():
    text = make_section("introduction", body="We adopted five recommendations: R-2.")
    outline = replace(long_paper(), sections=(text,))
    paper = draft(left_out="R-2", paper=outline, status=PUBLISHED)
    findings = {(found.problem, found.detail) for found in check(paper.document)}

    assert (PaperProblem.NOT_PRINTED, "R-2") in findings
    assert "a recommendation not included in this edition" in paper.markdown
    assert not any("real count" in gap for gap in paper.missing)


def test_new_order_counts_as_a_change():
    changes = compare_editions(draft().markdown, draft("P-4").markdown)

    assert changes.summary == "The order of practices or recommendations changed."


@pytest.mark.parametrize("heading", ["\n# ", "\n## "])
def test_new_heading_counts_as_a_change(heading):
    markdown = draft().markdown

    changes = compare_editions(markdown, markdown.replace(heading, f"{heading}New ", 1))

    assert changes.summary == "The title or outline changed."


def after(before, ref, move, other=""):
    order = order_after_move(before, as_of=TODAY, ref=ref, move=move, other=other)
    return order and " ".join(order)


@pytest.mark.essential
@pytest.mark.parametrize(
    ("ref", "move", "other", "expected"),
    [
        ("P-3", RecordMove.UP, "P-1", "R-2 R-5 R-3 R-1 R-4 P-3 P-1 P-4 P-2"),
        ("P-3", RecordMove.DOWN, "P-4", "R-2 R-5 R-3 R-1 R-4 P-1 P-4 P-3 P-2"),
        ("P-1", RecordMove.AFTER, "P-4", "R-2 R-5 R-3 R-1 R-4 P-3 P-4 P-1 P-2"),
        ("R-4", RecordMove.FIRST, "", "R-2 R-5 R-3 R-4 R-1 P-1 P-3 P-4 P-2"),
        ("R-1", RecordMove.GROUP_UP, "R-3", "R-2 R-5 R-1 R-4 R-3 P-1 P-3 P-4 P-2"),
    ],
)
def test_move_changes_nothing_else_and_only_once(ref, move, other, expected):
    order = after(snapshot(), ref, move, other)
    groups = contents_groups(snapshot(order), as_of=TODAY)

    assert " ".join(each for group in groups for each in group.refs) == expected
    assert after(snapshot(order), ref, move, other) in {None, order}


@pytest.mark.parametrize(
    ("ref", "move", "other"),
    [
        ("P-4", RecordMove.UP, "P-1"),
        ("P-1", RecordMove.DOWN, "P-4"),
        ("P-1", RecordMove.AFTER, "P-2"),
        ("P-9", RecordMove.FIRST, ""),
        ("R-1", RecordMove.GROUP_UP, "R-2"),
    ],
)
def test_outdated_move_is_refused(ref, move, other):
    assert after(snapshot(), ref, move, other) is None


def test_record_that_is_put_back_returns_to_its_place():
    order = after(snapshot(left_out="P-3"), "P-4", RecordMove.UP, "P-1")

    assert headings(draft(order).markdown, "p") == "P-4 P-3 P-1 P-2"


@pytest.mark.essential
def test_every_one_of_250_practices_is_on_a_page_that_slack_accepts():
    many = tuple(make_practice(n, title=f"<{n}> " * 25) for n in range(1, 251))
    groups = contents_groups(snapshot(practices=many), as_of=TODAY)
    view = PaperContents(sig_id=1, groups=groups, may_change=True)
    menu = contents.contents_list(view).blocks[-2].elements[-1]
    listed = []
    for option in menu.options:
        offset = contents.ContentsPageButton.parse(option.value).offset
        post = contents.contents_list(view, offset=offset, notice="Saved.")
        blocks = post.content()["blocks"]
        assert len(blocks) <= 50
        listed += re.findall(r"(P-\d+) &lt;", str(blocks))

    assert listed == [practice.ref for practice in many]
