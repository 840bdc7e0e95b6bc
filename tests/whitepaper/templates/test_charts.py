"""The paper's charts: content, alt text and when they are omitted."""

import re
import struct
import sys
from dataclasses import replace
from itertools import pairwise

import pytest

from bot.domain.common.errors import UnavailableError
from bot.domain.group.clusters import Cluster, Theme
from bot.domain.meetings import Attendance
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.editions import ExportFormat
from templates.common.charts import shade
from templates.whitepaper import coverage as coverage_views
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents.export import export
from templates.whitepaper.documents.graphics import figures

from support.paper.factories_paper import (
    AS_OF,
    THEMES,
    corpus_snapshot,
    load,
    long_paper,
    make_meeting,
    make_practice,
    make_snapshot,
)

pytestmark = pytest.mark.extended

HOSTILE = "<!channel> ]( $x$ | *北京* \U0001f680 &lt; `y` " * 6


def size(png):
    assert png.startswith(b"\x89PNG\r\n\x1a\n")
    return struct.unpack(">II", png[16:24])


@pytest.fixture(scope="module")
def snapshot():
    return corpus_snapshot()


@pytest.fixture(scope="module")
def sample_draft(snapshot):
    return documents.build_draft(snapshot, as_of=AS_OF, draw=figures.render_for_readers)


def test_sample_has_high_resolution_heat_map(sample_draft):
    (picture,) = sample_draft.pictures

    assert picture.name == figures.COVERAGE
    assert size(picture.content)[0] >= 1500


def test_charts_are_reproducible(sample_draft):
    assert (
        figures.render_for_readers(sample_draft.document, sample_draft.markdown)
        == sample_draft.pictures
    )


def test_alt_text_describes_chart(sample_draft):
    for alt in figures.alt_texts_by_name(sample_draft.document).values():
        assert re.fullmatch(r"(Heat map [^.]+\.|Bar charts) [^.]+ \(\d+\)\.", alt)


def test_data_appears_as_chart_or_table_not_both(sample_draft):
    coverage, rest = sample_draft.markdown.split("{#overview-themes}")[1].split(
        "\n### ", 1
    )
    contributions = rest.split("\n### ")[0]

    assert ("![" in coverage, "\n| " in coverage) == (True, False)
    assert ("![" in contributions, "\n| " in contributions) == (False, True)


def test_cluster_table_matches_contributions(sample_draft):
    table = sample_draft.markdown.split("{#contributions-clusters}")[1].split("\n### ")[
        0
    ]
    rows = re.findall(r"^\| .+ \| (\d+) \| (\S+) \|$", table, re.MULTILINE)

    assert len(rows) == load("corpus.json")["expected"]["clusters_total"]
    assert rows == [
        (str(entry.practices), str(entry.recommendations or "\u2013"))
        for entry in sample_draft.document.contributions
    ]


def test_markdown_is_same_with_and_without_charts(snapshot, sample_draft):
    without = documents.build_draft(snapshot, as_of=AS_OF)

    assert without.markdown == sample_draft.markdown
    assert without.edition == sample_draft.edition
    assert without.pictures == ()
    assert "<img" not in without.html
    assert sample_draft.html.count('<img src="data:image/png;base64,') == 1
    assert "coverage.png" in sample_draft.files()


@pytest.mark.essential
def test_missing_typst_omits_charts_or_raises(monkeypatch, sample_draft):
    monkeypatch.setitem(sys.modules, "typst", None)

    assert figures.render_for_readers(sample_draft.document) == ()
    with pytest.raises(UnavailableError, match="Charts are not set up here"):
        figures.render_charts(sample_draft.document)


@pytest.mark.slow
@pytest.mark.parametrize("form", [ExportFormat.PDF, ExportFormat.DOCX])
def test_charts_are_in_pdf_and_word(sample_draft, form):
    without = export(sample_draft.edition, form)
    exported = export(sample_draft.edition, form, pictures=sample_draft.pictures)

    assert len(exported.content) > len(without.content) + 50_000


@pytest.mark.parametrize(
    "changes",
    [
        {},
        {"clusters": (Cluster(key="cl-1", name="Alone", country="EE"),)},
        {"practices": (make_practice(1, country=None),)},
        {"practices": (make_practice(1, themes=("unknown",)),)},
        {"themes": (), "practices": (make_practice(1),)},
    ],
)
def test_group_without_data_has_no_chart(changes):
    snapshot = make_snapshot(paper=long_paper(), **changes)
    draft = documents.build_draft(
        snapshot, as_of=AS_OF, draw=figures.render_for_readers
    )

    assert draft.pictures == ()
    assert "![" not in draft.markdown
    assert len(draft.files()) == 2


def large_snapshot():
    themes = tuple(
        Theme(slug=f"t{number}", label=f"{HOSTILE}{number}", position=number)
        for number in range(60)
    )
    codes = [f"{a}{b}" for a in "ABCDEFGHI" for b in "KLMNOPQR"]
    return make_snapshot(
        paper=long_paper(),
        themes=themes,
        clusters=tuple(
            Cluster(key=f"cl-{number}", name=f"{HOSTILE}{number}", country="EE")
            for number in range(60)
        ),
        practices=tuple(
            make_practice(
                number,
                country=code,
                themes=(f"t{number % 50}",),
                cluster_key=f"cl-{number}",
            )
            for number, code in enumerate(codes, start=1)
        ),
        meetings=(make_meeting(1, attendance=Attendance(present=("cl-1",))),),
    )


@pytest.mark.slow
def test_large_group_with_hostile_names_renders():
    draft = documents.build_draft(
        large_snapshot(), as_of=AS_OF, draw=figures.render_for_readers
    )

    charts = figures.render_charts(draft.document)
    assert [max(size(picture.content)) < 5000 for picture in charts] == [True, True]
    assert len(re.findall(r"!\[[^\]\n]*\]\([a-z]+\.png\)", draft.markdown)) == 2
    assert draft.html.count("<img ") == 2
    assert 'alt="Heat map of practices across 50 themes' in draft.html


def test_coverage_message_fits_limits_and_pings_nobody():
    post = coverage_views.coverage(assemble(large_snapshot(), as_of=AS_OF))
    texts = [block.to_dict()["text"]["text"] for block in post.blocks]

    assert len(post.blocks) <= 50
    assert max(map(len, texts)) <= 3000
    assert "<!channel>" not in post.text + "".join(texts)
    assert "20 more" in "".join(texts)


def test_uploaded_charts_have_alt_text(sample_draft):
    files = coverage_views.files(sample_draft.pictures)

    assert [file.description for file in files] == [
        picture.alt for picture in sample_draft.pictures
    ]
    assert all(len(file.description) <= 1000 for file in files)


def test_coverage_message_lists_sample_gaps(snapshot):
    text = coverage_views.coverage(assemble(snapshot, as_of=AS_OF)).text

    assert "21 practices from 13 countries, covering 13 of 14 themes" in text
    assert "• Artificial intelligence in health: *none yet*" in text
    assert "6 (DK 2, EE, FI, LT, LU)" in text
    assert "Supported by fewer than 2 practices: R-3, R-7 and R-8." in text


def test_missing_country_is_labelled():
    document = assemble(
        make_snapshot(practices=(make_practice(1, country=None),)), as_of=AS_OF
    )

    assert "Theme one: 1 (no country given)" in coverage_views.coverage(document).text


def test_few_practices_are_charted_only_on_request():
    (one, two) = THEMES
    snapshot = make_snapshot(
        paper=long_paper(),
        themes=(replace(one, label="$a$ and $b"), two),
        practices=(make_practice(1),),
    )

    draft = documents.build_draft(
        snapshot, as_of=AS_OF, draw=figures.render_for_readers
    )

    assert draft.pictures == ()
    assert [picture.name for picture in figures.render_charts(draft.document)] == [
        figures.COVERAGE
    ]


def luminance(colour):
    """Return the relative luminance of a colour (WCAG 2.2)."""
    parts = [
        part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4
        for part in colour
    ]
    shares = (0.2126, 0.7152, 0.0722)
    return sum(part * share for part, share in zip(parts, shares, strict=True))


@pytest.mark.parametrize("highest", [1, 6, 7, 40, 5000])
def test_shades_darken_and_keep_contrast(highest):
    shades = [shade(number, highest) for number in range(highest + 1)]
    lights = [luminance(cell) for cell, _ in shades]
    contrasts = [
        (max(light, luminance(ink)) + 0.05) / (min(light, luminance(ink)) + 0.05)
        for light, (_, ink) in zip(lights, shades, strict=True)
    ]

    assert all(before > after for before, after in pairwise(lights))
    assert min(contrasts) >= 4.5
