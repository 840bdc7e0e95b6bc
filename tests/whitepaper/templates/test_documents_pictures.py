"""The paper's images: content, text alternatives and when they are omitted."""

import re
import struct
import sys
from dataclasses import replace
from itertools import pairwise

import pytest

from bot.domain.common.errors import UnavailableError
from bot.domain.group.clusters import Cluster, Theme
from bot.domain.meetings import Attendance
from bot.domain.whitepaper import assemble
from bot.domain.whitepaper.editions import ExportFormat
from templates.common.charts import shade
from templates.whitepaper import coverage as coverage_views
from templates.whitepaper import documents
from templates.whitepaper.documents import figures
from templates.whitepaper.documents.export import export

from support.factories_paper import (
    AS_OF,
    THEMES,
    a_meeting,
    a_practice,
    a_snapshot,
    corpus_snapshot,
    load,
    long_paper,
)

HOSTILE = "<!channel> ]( $x$ | *北京* \U0001f680 &lt; `y` " * 6


def size(png):
    assert png.startswith(b"\x89PNG\r\n\x1a\n")
    return struct.unpack(">II", png[16:24])


@pytest.fixture(scope="module")
def snapshot():
    return corpus_snapshot()


@pytest.fixture(scope="module")
def drafted(snapshot):
    return documents.build_draft(snapshot, as_of=AS_OF, draw=figures.render_for_readers)


def test_the_sample_has_its_heat_map_at_twice_its_size(drafted):
    (picture,) = drafted.pictures

    assert picture.name == figures.COVERAGE
    assert size(picture.content)[0] >= 1500


def test_drawing_again_gives_the_same_bytes(drafted):
    assert (
        figures.render_for_readers(drafted.document, drafted.markdown)
        == drafted.pictures
    )


def test_a_picture_says_in_a_sentence_what_it_shows(drafted):
    for alt in figures.alt_texts_by_name(drafted.document).values():
        assert re.fullmatch(r"(Heat map [^.]+\.|Bar charts) [^.]+ \(\d+\)\.", alt)


def test_no_figures_are_both_a_picture_and_a_table(drafted):
    coverage, rest = drafted.markdown.split("{#overview-themes}")[1].split("\n### ", 1)
    contributions = rest.split("\n### ")[0]

    assert ("![" in coverage, "\n| " in coverage) == (True, False)
    assert ("![" in contributions, "\n| " in contributions) == (False, True)


def test_the_table_of_clusters_counts_what_each_contributed(drafted):
    table = drafted.markdown.split("{#contributions-clusters}")[1].split("\n### ")[0]
    rows = re.findall(r"^\| .+ \| (\d+) \| (\S+) \|$", table, re.MULTILINE)

    assert len(rows) == load("corpus.json")["expected"]["clusters_total"]
    assert rows == [
        (str(each.practices), str(each.recommendations or "\u2013"))
        for each in drafted.document.contributions
    ]


def test_with_and_without_pictures_the_markdown_is_the_same(snapshot, drafted):
    without = documents.build_draft(snapshot, as_of=AS_OF)

    assert without.markdown == drafted.markdown
    assert without.edition == drafted.edition
    assert without.pictures == ()
    assert "<img" not in without.html
    assert drafted.html.count('<img src="data:image/png;base64,') == 1
    assert "coverage.png" in drafted.files()


def test_without_the_extra_there_is_a_paper_and_a_sentence(monkeypatch, drafted):
    monkeypatch.setitem(sys.modules, "typst", None)

    assert figures.render_for_readers(drafted.document) == ()
    with pytest.raises(UnavailableError, match="Charts are not set up here"):
        figures.render_charts(drafted.document)


@pytest.mark.parametrize("form", [ExportFormat.PDF, ExportFormat.DOCX])
def test_the_pictures_are_in_the_other_formats_too(drafted, form):
    without = export(drafted.edition, form)
    written = export(drafted.edition, form, pictures=drafted.pictures)

    assert len(written.content) > len(without.content) + 50_000


@pytest.mark.parametrize(
    "changes",
    [
        {},
        {"clusters": (Cluster(key="cl-1", name="Alone", country="EE"),)},
        {"practices": (a_practice(1, country=None),)},
        {"practices": (a_practice(1, themes=("unknown",)),)},
        {"themes": (), "practices": (a_practice(1),)},
    ],
)
def test_a_group_with_nothing_to_show_has_no_picture(changes):
    snapshot = a_snapshot(paper=long_paper(), **changes)
    draft = documents.build_draft(
        snapshot, as_of=AS_OF, draw=figures.render_for_readers
    )

    assert draft.pictures == ()
    assert "![" not in draft.markdown
    assert len(draft.files()) == 2


def crowded():
    themes = tuple(
        Theme(slug=f"t{n}", label=f"{HOSTILE}{n}", position=n) for n in range(60)
    )
    codes = [f"{a}{b}" for a in "ABCDEFGHI" for b in "KLMNOPQR"]
    return a_snapshot(
        paper=long_paper(),
        themes=themes,
        clusters=tuple(
            Cluster(key=f"cl-{n}", name=f"{HOSTILE}{n}", country="EE")
            for n in range(60)
        ),
        practices=tuple(
            a_practice(n, country=code, themes=(f"t{n % 50}",), cluster_key=f"cl-{n}")
            for n, code in enumerate(codes, start=1)
        ),
        meetings=(a_meeting(1, attendance=Attendance(present=("cl-1",))),),
    )


def test_a_crowded_group_with_odd_names_is_drawn_and_its_words_stay_words():
    draft = documents.build_draft(
        crowded(), as_of=AS_OF, draw=figures.render_for_readers
    )

    both = figures.render_charts(draft.document)
    assert [max(size(each.content)) < 5000 for each in both] == [True, True]
    assert len(re.findall(r"!\[[^\]\n]*\]\([a-z]+\.png\)", draft.markdown)) == 1
    assert draft.html.count("<img ") == 1
    assert 'alt="Heat map of practices across 50 themes' in draft.html


def test_in_slack_everything_fits_and_nobody_is_called():
    post = coverage_views.coverage(assemble(crowded(), as_of=AS_OF))
    texts = [block.to_dict()["text"]["text"] for block in post.blocks]

    assert len(post.blocks) <= 50
    assert max(map(len, texts)) <= 3000
    assert "<!channel>" not in post.text + "".join(texts)
    assert "20 more" in "".join(texts)


def test_files_for_slack_carry_the_words_for_who_does_not_see_them(drafted):
    files = coverage_views.files(drafted.pictures)

    assert [each.description for each in files] == [
        each.alt for each in drafted.pictures
    ]
    assert all(len(each.description) <= 1000 for each in files)


def test_in_words_the_gaps_and_weak_spots_of_the_sample_are_there(snapshot):
    text = coverage_views.coverage(assemble(snapshot, as_of=AS_OF)).text

    assert "21 practices from 13 countries, covering 13 of 14 themes" in text
    assert "• Artificial intelligence in health: *none yet*" in text
    assert "6 (DK 2, EE, FI, LT, LU)" in text
    assert "Supported by fewer than 2 practices: R-3, R-7 and R-8." in text


def test_a_practice_without_a_country_is_said_to_be_so():
    found = assemble(a_snapshot(practices=(a_practice(1, country=None),)), as_of=AS_OF)

    assert "Theme one: 1 (no country given)" in coverage_views.coverage(found).text


def test_few_practices_are_drawn_on_request_but_not_printed():
    (one, two) = THEMES
    snapshot = a_snapshot(
        paper=long_paper(),
        themes=(replace(one, label="$a$ and $b"), two),
        practices=(a_practice(1),),
    )

    draft = documents.build_draft(
        snapshot, as_of=AS_OF, draw=figures.render_for_readers
    )

    assert draft.pictures == ()
    assert [e.name for e in figures.render_charts(draft.document)] == [figures.COVERAGE]


def luminance(colour):
    """Return the relative luminance of a colour (WCAG 2.2)."""
    parts = [
        part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4
        for part in colour
    ]
    shares = (0.2126, 0.7152, 0.0722)
    return sum(part * share for part, share in zip(parts, shares, strict=True))


@pytest.mark.parametrize("highest", [1, 6, 7, 40, 5000])
def test_more_is_darker_and_every_number_can_be_read_on_its_colour(highest):
    shades = [shade(number, highest) for number in range(highest + 1)]
    lights = [luminance(cell) for cell, _ in shades]
    contrasts = [
        (max(light, luminance(ink)) + 0.05) / (min(light, luminance(ink)) + 0.05)
        for light, (_, ink) in zip(lights, shades, strict=True)
    ]

    assert all(before > after for before, after in pairwise(lights))
    assert min(contrasts) >= 4.5
