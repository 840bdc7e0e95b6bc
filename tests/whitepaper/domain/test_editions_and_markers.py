"""Edition numbers, section markers and warnings about hand-written text."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.whitepaper import Edition, Paper, contains_marker, is_section_key
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.document import GapKind
from bot.domain.whitepaper.editions import Stamp, next_version, stamp
from bot.domain.whitepaper.markup.markers import (
    Region,
    short_sha,
    split_regions,
    with_section_markers,
)

from support.paper.factories_paper import AS_OF, make_section, make_snapshot

MARCH = date(2021, 3, 1)
MAY = date(2021, 5, 1)


def make_edition(version, fingerprint, as_of=MARCH):
    return Edition(version=version, as_of=as_of, sha256="", fingerprint=fingerprint)


# --- Editions ---


def test_first_draft_uses_papers_version():
    assert stamp((), "f", first="0.1", as_of=MAY) == Stamp(
        version="0.1", as_of=MAY, snapshot="f"
    )


def test_unchanged_draft_reuses_edition():
    old = make_edition("0.1", "a")
    newest = make_edition("0.2", "b")

    assert stamp((old, newest), "b", first="0.1", as_of=MAY) == Stamp(
        version="0.2", as_of=MARCH, history=(old,), snapshot="b"
    )


def test_reverted_content_gets_new_edition():
    editions = (make_edition("0.1", "a"), make_edition("0.2", "b"))

    assert stamp(editions, "a", first="0.1", as_of=MAY) == Stamp(
        version="0.3", as_of=MAY, history=editions, snapshot="a"
    )


@pytest.mark.parametrize(
    ("version", "expected"),
    [("0.1", "0.2"), ("0.9", "0.10"), ("1.0", "1.1"), ("2021 draft", "2021 draft.1")],
)
def test_next_version_increments_minor_part(version, expected):
    assert next_version(version) == expected


# --- Markers ---

bodies = st.text(st.sampled_from("ab \n\r#`<!->|é")) | st.text()


@given(st.lists(bodies, max_size=4))
def test_bodies_round_trip_through_markers(texts):
    sections = [
        make_section(f"key_{index}", body=body, revision=index + 1)
        for index, body in enumerate(texts)
    ]
    file = "\n\n".join(["Before.", *map(with_section_markers, sections), "After."])
    parts = split_regions(file)

    assert [part for part in parts if isinstance(part, Region)] == [
        Region(
            key=section.key,
            revision=section.revision,
            sha=short_sha(section.body),
            body=section.body,
        )
        for section in sections
    ]
    assert parts[0].startswith("Before.")
    assert parts[-1].endswith("After.")


def test_marker_has_key_revision_and_checksum():
    section = make_section("introduction", body="Text", revision=7)

    assert with_section_markers(section).split("\n")[0] == (
        f"<!-- sig:begin introduction rev=7 sha={short_sha('Text')} -->"
    )


def test_marker_inside_body_is_detected():
    pasted = with_section_markers(make_section("introduction", body="Text"))

    assert contains_marker(pasted)
    assert not contains_marker("A text that speaks of <!-- sig:begin --> in a line.")


@pytest.mark.parametrize(
    ("key", "is_valid"),
    [("annex_a", True), ("a-1", True), ("", False), ("a b", False), ("-->", False)],
)
def test_section_key_must_be_valid_in_marker(key, is_valid):
    assert is_section_key(key) is is_valid


# --- Warnings ---


def warnings_for(body):
    section = make_section("intro", body=body, owner="chair")
    snapshot = make_snapshot(paper=Paper(title="T", sections=(section,)))
    kinds = {
        *(GapKind.HEADING_TOO_HIGH, GapKind.OPEN_FENCE, GapKind.CONTRADICTION),
        GapKind.PICTURE_LINKED,
    }
    document = assemble(snapshot, as_of=AS_OF)
    return [gap for gap in document.missing if gap.kind in kinds]


@pytest.mark.parametrize(
    "body",
    [
        "### Fine\n\nText",
        "```\n# a comment in code\n```",
        "| a | b |\n|---|---|\n| c | d |",
        "Text\n\n---\n\nText",
        "``` inline ``` only",
        "One practice a year, two clusters merged.",
        "![Where practices come from](coverage.png)",
    ],
)
def test_ordinary_text_has_no_warning(body):
    assert warnings_for(body) == []


@pytest.mark.parametrize("body", ["# Big", "## Same", "Big\n===", "Same\n---"])
def test_top_level_heading_is_warned_about(body):
    assert [gap.kind for gap in warnings_for(body)] == [GapKind.HEADING_TOO_HIGH]


@pytest.mark.parametrize(
    ("body", "fence"),
    [
        ("```\ncode", "```"),
        ("~~~~ python\ncode\n~~~\n```", "~~~~"),
        ("```\ncode\n```", None),
        ("````\n```\n````", None),
        ("text", None),
    ],
)
def test_unclosed_code_fence_is_warned_about(body, fence):
    assert bool(warnings_for(body)) is bool(fence)


def test_linked_picture_is_warned_about():
    body = "![Our map](https://example.org/a.png)\n![](media/b.png) ![Logo][logo]"
    (gap,) = warnings_for(body)

    assert gap.kind is GapKind.PICTURE_LINKED
    assert gap.names == ("Our map", "media/b.png", "Logo")


@pytest.mark.parametrize(
    ("body", "words"),
    [
        ("We met eleven times.", "eleven times"),
        ("**Eight clusters** took part.", "Eight clusters"),
        ("There are 12 practices in it.", "12 practices"),
        ("Our twenty adopted recommendations.", "twenty adopted recommendations"),
    ],
)
def test_wrong_count_is_warned_about(body, words):
    (gap,) = warnings_for(body)

    assert (gap.kind, gap.detail, gap.count) == (GapKind.CONTRADICTION, words, 0)


@pytest.mark.parametrize(
    ("stored", "first", "expected"),
    [
        (("0.6", "0.5"), "0.1", "0.7"),
        (("0.9", "0.10"), "0.1", "0.11"),
        (("0.1", "0.2"), "1.0", "1.0"),
        (("1.0",), "1.0", "1.1"),
        (("spring",), "0.1", "0.1"),
    ],
)
def test_next_version_exceeds_all_earlier_ones(stored, first, expected):
    editions = tuple(make_edition(version, fingerprint=version) for version in stored)

    assert stamp(editions, "new", first=first, as_of=MAY).version == expected
