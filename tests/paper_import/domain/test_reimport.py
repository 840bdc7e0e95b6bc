"""Reimporting an edited draft: detected changes and rejections."""

import re
from dataclasses import replace
from textwrap import fill

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import ImportRejectedError
from bot.domain.whitepaper import Paper, contains_marker
from bot.domain.whitepaper.markup.markers import (
    MAX_BYTES,
    looks_like_a_draft,
    parse_draft,
)
from bot.domain.whitepaper.paper_import.reimport import UNPLACED
from bot.domain.whitepaper.states import MergeOutcome
from bot.paper_import.planning import plan_draft
from templates.whitepaper.documents import drafts as documents

from support.paper.factories_paper import (
    AS_OF,
    corpus_snapshot,
    make_practice,
    make_section,
    make_snapshot,
)

pytestmark = pytest.mark.extended

SUMMARY = "First line.  \nSecond line.\n\nLast paragraph."
SECTIONS = (
    make_section("title_page", "generated"),
    make_section("colophon", "mixed", position=1),
    make_section("executive_summary", "mixed", position=2, body=SUMMARY),
    make_section("outlook", position=3, body="The next edition follows."),
    make_section("practices", "generated", position=4),
)


def make_edition(sections=SECTIONS, **values):
    snapshot = make_snapshot(
        paper=Paper(title="Paper", sections=sections),
        practices=(make_practice(7),),
        **values,
    )
    return documents.build_draft(snapshot, as_of=AS_OF).edition


EDITION = make_edition()
DRAFT = EDITION.markdown


def plan_for(markdown, sections=SECTIONS, edition=EDITION):
    snapshot = make_snapshot(paper=Paper(title="Paper", sections=sections))
    return plan_draft(parse_draft(markdown.encode()), edition, snapshot).plan


def sections_with(key, body, **changes):
    """Return the sections with one of them edited since the draft."""
    return tuple(
        replace(section, body=body, revision=section.revision + 1, **changes)
        if section.key == key
        else section
        for section in SECTIONS
    )


def rejection_reasons(markdown):
    with pytest.raises(ImportRejectedError) as error:
        plan_for(markdown)
    return error.value.problems


def line_of(markdown, words):
    return markdown[: markdown.index(words)].count("\n") + 1


# --- Edits inside regions ---


def test_unedited_draft_changes_nothing():
    result = plan_for(DRAFT)

    assert result.changes_nothing
    assert not result.generated


def test_edited_section_is_imported_verbatim():
    (edit,) = plan_for(DRAFT.replace("Last paragraph.", "Last **words**.")).bodies

    assert (edit.key, edit.fate) == ("executive_summary", MergeOutcome.CHANGED)
    assert edit.result == SUMMARY.replace("Last paragraph.", "Last **words**.")


def test_concurrent_edits_are_merged():
    edited = DRAFT.replace("Last paragraph.", "Last words.")

    (edit,) = plan_for(
        edited, sections_with("executive_summary", SUMMARY.replace("First", "1st"))
    ).bodies

    assert edit.fate is MergeOutcome.MERGED
    assert edit.result == "1st line.  \nSecond line.\n\nLast words."


def test_edits_to_same_sentence_conflict_and_keep_both():
    edited = DRAFT.replace("Last paragraph.", "Last words.")
    stored = SUMMARY.replace("Last paragraph.", "The end.")

    (edit,) = plan_for(edited, sections_with("executive_summary", stored)).bodies

    assert edit.fate is MergeOutcome.CONFLICT
    assert (edit.result, edit.current) == (stored, stored)
    assert edit.edited.endswith("Last words.")


def test_locked_section_is_unchanged():
    edited = DRAFT.replace("Last paragraph.", "Last words.")

    (edit,) = plan_for(
        edited, sections_with("executive_summary", SUMMARY, locked=True)
    ).bodies

    assert edit.fate is MergeOutcome.LOCKED
    assert edit.result == SUMMARY


def test_edit_to_removed_section_is_kept():
    edited = DRAFT.replace("The next edition follows.", "It follows soon.")

    (edit,) = plan_for(
        edited, [section for section in SECTIONS if section.key != "outlook"]
    ).bodies

    assert (edit.key, edit.fate) == ("outlook", MergeOutcome.GONE)
    assert edit.edited == "It follows soon."


def test_already_applied_edit_changes_nothing():
    edited = DRAFT.replace("Last paragraph.", "Last words.")
    stored = SUMMARY.replace("Last paragraph.", "Last words.")

    assert plan_for(edited, sections_with("executive_summary", stored)).changes_nothing


def test_empty_section_gets_first_text():
    begin = re.search(r"<!-- sig:begin colophon .*-->\n", DRAFT)[0]

    (edit,) = plan_for(DRAFT.replace(begin, f"{begin}Hello.")).bodies

    assert (edit.key, edit.result) == ("colophon", "Hello.")


def test_section_can_be_emptied():
    (edit,) = plan_for(DRAFT.replace("The next edition follows.", "")).bodies

    assert (edit.key, edit.result) == ("outlook", "")


@given(st.text(st.characters(exclude_categories=["Cs"], exclude_characters="\r\0")))
def test_any_edit_inside_region_survives(body):
    if contains_marker(body) or re.search(r"<!--\s*sig\s*:", body):
        return
    markdown = DRAFT.replace("The next edition follows.", body)

    edits = plan_for(markdown).bodies

    assert [edit.result for edit in edits] == [body]


def draft_with_default_summary():
    """Return a draft with a default summary, its sections and the summary's text."""
    sections = sections_with("executive_summary", None)
    edition = make_edition(sections)
    (region,) = (
        region
        for region in parse_draft(edition.markdown.encode()).bodies
        if "summary" in region.key
    )
    assert region.has_default_text
    return edition, sections, region.body


def test_edited_default_text_is_imported():
    edition, sections, text = draft_with_default_summary()

    result = plan_for(
        edition.markdown.replace(text, f"{text} So!", 1), sections, edition
    )

    assert [(edit.fate, edit.result) for edit in result.bodies] == [
        (MergeOutcome.CHANGED, f"{text} So!")
    ]


def test_deleted_default_text_changes_nothing():
    edition, sections, text = draft_with_default_summary()

    result = plan_for(edition.markdown.replace(text, "", 1), sections, edition)

    assert result.changes_nothing


def test_sample_regions_round_trip_exactly():
    edition = documents.build_draft(corpus_snapshot(), as_of=AS_OF).edition
    sections = corpus_snapshot().paper.sections

    incoming = parse_draft(edition.markdown.encode())

    regions = [region for region in incoming.bodies if not region.has_default_text]
    without_text = (
        "eprescription",
        "cluster_governance",
        "personalised_medicine",
        "robotics_iot",
    )
    empty = {f"theme-{slug}": "" for slug in without_text}
    assert {body.key: body.body for body in regions} == empty | {
        section.key: section.body or "" for section in sections if section.is_protected
    }
    assert plan_draft(incoming, edition, corpus_snapshot()).plan.changes_nothing


# --- Side effects of text editors ---


KEEP_WORDS = {"break_on_hyphens": False, "break_long_words": False}


def rewrap(text):
    """Rewrap paragraphs at 40 columns, as a text editor might."""
    paragraph = re.compile(r"(?m)(?:^[A-Za-z*].*\n)+")
    return paragraph.sub(lambda match: fill(match[0], 40, **KEEP_WORDS) + "\n", text)


@pytest.mark.parametrize(
    "quirk",
    [
        lambda text: text.replace("\n", "\r\n"),
        lambda text: "\ufeff" + text,
        lambda text: re.sub(r"[ \t]+\n", "\n", text),
        lambda text: text.rstrip("\n"),
        lambda text: text + "\n\n",
        lambda text: text.replace(" rev=", "\n  rev="),
        rewrap,
    ],
    ids=["crlf", "bom", "strip", "no-end", "long-end", "broken-marker", "wrap"],
)
def test_editor_side_effects_are_not_edits(quirk):
    result = plan_for(quirk(DRAFT))

    assert result.changes_nothing
    assert not result.generated


@pytest.mark.essential
def test_stripped_trailing_spaces_are_restored():
    stripped = re.sub(r" +\n", "\n", DRAFT)

    (edit,) = plan_for(stripped.replace("Last paragraph.", "Last words.")).bodies

    assert edit.result == SUMMARY.replace("Last paragraph.", "Last words.")


# --- Edits outside regions ---


def test_edited_practice_is_a_passage_with_anchor_and_line():
    title = make_practice(7).content.title
    edited = DRAFT.replace(f"{title} (P-7) {{", "A better title (P-7) {")

    (edit,) = plan_for(edited).generated

    assert (edit.anchor, edit.line) == ("p-7", line_of(edited, "A better title"))
    assert "A better title" in edit.after
    assert title in edit.before


def test_paragraph_outside_regions_joins_its_chapter():
    edited = DRAFT.replace("## Outlook", "A new thought.\n\n## Outlook")

    (edit,) = plan_for(edited).bodies

    assert edit.result == f"{SUMMARY}\n\nA new thought."


def test_unknown_practice_becomes_unplaced_text_once():
    added = "### Day line (P-99) {#p-99}\n\nA new thought."
    edited = f"{DRAFT}\n{added}\n"
    sections = (*SECTIONS, make_section(UNPLACED, body=added))

    assert plan_for(edited).unplaced == added
    assert not plan_for(edited, sections).unplaced


def test_changed_values_in_a_marker_change_no_text():
    edited = DRAFT.replace("begin outlook", "begin other")
    edited = edited.replace("end outlook", "end other")

    assert plan_for(edited).changes_nothing
    assert plan_for(re.sub("sha=........", "sha=00000000", DRAFT)).changes_nothing


# --- Rejected files ---


def begin_of(key):
    return re.search(rf"<!-- sig:begin {key} .*-->", DRAFT)[0]


@pytest.mark.essential
@pytest.mark.parametrize(
    ("edit", "message"),
    [
        (
            lambda text: text.replace(begin_of("outlook") + "\n", ""),
            "the begin marker for outlook is missing",
        ),
        (
            lambda text: text.replace("<!-- sig:end colophon -->\n", ""),
            "is inside the section colophon",
        ),
        (
            lambda text: text.replace(
                begin_of("outlook"), "<!-- sig:begin outlook -->"
            ),
            "this marker has been changed: “begin outlook”",
        ),
        (
            lambda text: text + text[text.index(begin_of("outlook")) :],
            "the section outlook already appears on line",
        ),
        (
            lambda text: text.replace("The next", f"The\n{begin_of('outlook')}\nnext"),
            "is inside the section outlook",
        ),
        (
            lambda text: text.replace("The next", "The <!-- sig:end outlook --> next"),
            "a marker must be on a line of its own",
        ),
        (
            lambda text: text.replace(
                "<!-- sig:end outlook -->", "<!-- sig:end outlook"
            ),
            "a marker is missing its closing -->",
        ),
    ],
)
def test_broken_markers_are_rejected_with_line_number(edit, message):
    problems = rejection_reasons(edit(DRAFT))

    assert any(message in problem for problem in problems)
    assert re.match(r"Line \d+: ", problems[0])


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (b"", "It has no section markers (<!-- sig:begin ...)."),
        (b"# A letter\n", "It has no section markers (<!-- sig:begin ...)."),
        (b"\xff\xfe\x00", "UTF-8"),
        (b"\x00<!-- sig:begin a -->", "It isn't a text file."),
        (b"x" * (MAX_BYTES + 1), "8 MB"),
        (b"<!-- sig:" * 100_000, "missing its closing -->"),
    ],
    ids=["empty", "letter", "binary", "nul", "large", "many-opened"],
)
def test_non_draft_files_are_rejected(data, message):
    with pytest.raises(ImportRejectedError) as error:
        parse_draft(data)

    assert message in error.value.problems[0]


def test_draft_is_recognised_by_markers():
    assert looks_like_a_draft(DRAFT.encode())
    assert not looks_like_a_draft(b"# A form\n")
