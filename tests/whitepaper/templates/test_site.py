"""The website's front page, and what it shows to outsiders."""

import re
from dataclasses import replace

import pytest

from bot.domain.group.clusters import Cluster
from bot.domain.practices.images import Picture, image_name
from bot.domain.practices.models import PracticeLabel
from bot.domain.whitepaper import PUBLISHED
from templates.practices.image_files import shrink_image
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.site import builder, published

from support.paper.factories_paper import (
    AS_OF,
    make_practice,
    make_recommendation,
    make_snapshot,
)
from support.paper.printed_paper import photo

pytestmark = pytest.mark.extended

ADVICE = make_recommendation(
    7, title="Pay for outcomes", statement="First.\n\nSecond.", dissent="Too early."
)
HOSTILE = '"><script>alert(1)</script>'


def draft(status="drafting", contact="", **changes):
    snapshot = make_snapshot(**changes)
    paper = replace(snapshot.paper, status=status, contact=contact)
    return build_draft(replace(snapshot, paper=paper), as_of=AS_OF)


def front_page(paper, edition=None):
    return builder.files(paper, (), edition and (edition, ()))["index.html"].decode()


def test_front_page_presents_the_group_but_no_draft():
    cluster = Cluster(key="a", name="Alder", country="EE", website="https://a.example")

    page = front_page(
        draft(objectives="To learn.", clusters=(cluster,), recommendations=(ADVICE,))
    )

    assert "<h1>A group</h1>" in page
    assert "To learn." in page
    assert re.search(r'href="https://a.example"[^>]*>Alder', page)
    assert re.findall("<h2>(.*)</h2>", page) == ["Members"]


def test_front_page_escapes_text_and_drops_unsafe_links():
    cluster = Cluster(key="a", name=HOSTILE, country="EE", website="javascript:x")

    page = front_page(
        draft(
            group_name=HOSTILE, objectives=HOSTILE, contact=HOSTILE, clusters=(cluster,)
        )
    )

    assert not re.search("<script|javascript:", page)


def test_front_page_has_the_recommendations_as_published():
    hostile = make_recommendation(8, title=HOSTILE)
    edition = draft(PUBLISHED, recommendations=(ADVICE, hostile)).edition
    later = (replace(ADVICE, title="Reworded"), make_recommendation(9, title="Added"))

    page = front_page(draft(group_name="Renamed", recommendations=later), edition)

    assert f'white-paper-{edition.version}.html#r-7">Pay for outcomes</a>' in page
    assert "<p>First.</p>\n<p>Second.</p>" in page
    assert "Addressed to: European institutions." in page
    assert "Dissenting opinion: Too early." in page
    assert not re.search(r"Reworded|Added|Because|R-\d|<script", page)


@pytest.mark.parametrize("heading", ["R-7: Pay", "Pay (R-7)"])
def test_editions_of_earlier_releases_are_read_without_their_numbers(heading):
    text = (
        f"## Advice\n\n### {heading} {{#r-7}}\n\nThey should.\n\n"
        "**Addressed to:** Regions.\n**Adopted by decision:** D-3, in meeting M-2.\n"
    )

    items = published.recommendations(replace(draft().edition, markdown=text))

    assert items == [("r-7", "Pay", ["They should."], "Regions.", "")]


def test_pages_name_practices_by_title():
    practices = (
        make_practice(3, title="Alder <b>"),
        make_practice(5, summary="It builds on P-3 and P-6."),
        replace(make_practice(6, title="Unagreed"), consent=None),
    )

    files = builder.files(draft(practices=practices), (), None)

    for name in ("index.html", "practices.html", "p-5.html", "feed.xml"):
        assert "It builds on “Alder &lt;b&gt;”" in files[name].decode()
        assert not re.search(rb"\bP-\d|Unagreed", files[name])


def test_featured_practices_span_the_themes_and_are_no_failures():
    practices = (
        make_practice(1, label=PracticeLabel.LESSONS_LEARNT),
        *map(make_practice, range(2, 9)),
        make_practice(9, themes=("two",)),
    )

    files = builder.files(draft(practices=practices), (), None)

    featured = re.findall(r"p-(\d)\.html", files["index.html"].decode())
    assert "".join(featured) == "234569"
    assert b'"quiet">Lessons learnt' in files["practices.html"]


def test_result_is_set_off_and_booklet_cites_no_draft():
    paper = draft(practices=(make_practice(evidence="It fell.\n\nOr not."),))

    files = builder.files(paper, (), None)

    result = re.search(rb'(?s)<div class="result">(.*?)</div>', files["p-1.html"])[1]
    assert result.strip().endswith(b"Or not.</p>")
    booklet = files["booklet-of-practices.html"].decode().partition("<body")[2]
    assert not re.search(r"(?i)\b(version|draft|based on)\b", booklet)


def test_recommendations_name_only_practices_that_are_still_public():
    practices = (make_practice(3, title="Alder"), make_practice(5, title="Birch"))
    advice = (make_recommendation(statement="Copy P-3, then P-5."),)
    edition = draft(PUBLISHED, practices=practices, recommendations=advice).edition

    page = front_page(draft(practices=practices[:1]), edition)

    assert "Copy “Alder”, then Practice 2." in page


@pytest.mark.parametrize(
    ("description", "lead"),
    [
        (
            "A project of Alder, 2024\n\nBackground\nFew used it. So.",
            "Few used it. So.",
        ),
        ("We worked with the\nRed Cross. So.", "We worked with the Red Cross. So."),
    ],
)
def test_card_skips_the_headings_before_a_description(description, lead):
    practice = make_practice(summary="", description=description)

    assert f"<p>{lead}</p>" in front_page(draft(practices=(practice,)))


def test_card_has_the_picture_and_the_whole_result_or_none():
    practices = (
        make_practice(1, evidence="Visits fell. Costs rose."),
        make_practice(2, evidence="Endless. " * 60),
    )
    picture = Picture(
        name=image_name(1), alt="Ward", content=shrink_image(photo((40, 40)))
    )

    page = builder.files(draft(practices=practices), [picture], None)[
        "index.html"
    ].decode()

    assert f'<img src="{picture.name}" alt="Ward"' in page
    assert "Visits fell. Costs rose." in page
    assert "Endless" not in page
