"""Undoing an import as a whole."""

import pytest

from bot.domain.whitepaper.conflicts import ConflictResolution, ConflictSide
from bot.domain.whitepaper.markers import metadata_of
from bot.services.whitepaper import import_undo, imports

from support.edited_group import (
    next_draft,
    open_group,
    open_word,
    preview_file,
    without_part,
)

INVITATION = "We invite other networks to send their cases."


@pytest.fixture
def paper(database):
    return open_group(database, recommendations=4)


def text(paper):
    """Return the next draft without its markers, number and list of editions."""
    return [
        line
        for line in next_draft(paper)[0].partition("## Summary")[2].split("\n")
        if "<!--" not in line and "Version" not in line and "editions" not in line
    ]


def imported(paper, markdown, caller):
    preview = paper.preview_import(markdown, caller)
    paper.apply_import(preview, caller)
    return preview.import_id


def undo(paper, import_id, caller=None):
    return paper.do(import_undo.undo_import, caller, import_id=import_id)


def test_undo_restores_outline_sections_and_records(paper):
    before = text(paper)
    markdown = without_part(without_part(next_draft(paper)[0], "p-3"), "sec-barriers")
    markdown = markdown.replace("in one district", "in two districts")
    markdown = markdown.replace("### Staff skills", "### New theme\n\n### Skills")
    import_id = imported(paper, markdown.replace("prevention", "housing"), paper.chair)
    assert text(paper) != before

    assert undo(paper, import_id, paper.chair).left == ()

    assert text(paper) == before
    assert paper.do(import_undo.recent_imports) == ()


def test_undo_keeps_later_changes_to_other_words(paper):
    markdown = next_draft(paper)[0].replace("prevention", "housing")
    import_id = imported(paper, markdown, paper.editor)
    paper.write("outlook", paper.body("outlook").replace("invite", "urge"))

    assert undo(paper, import_id).left == ()

    assert "look at prevention.\n\nWe urge" in paper.body("outlook")


@pytest.mark.parametrize("other", ["", " Yes"])
@pytest.mark.parametrize(
    ("disputed", "nearby"),
    [("prevention", "their cases."), ("phone advice on", "phone advice to newcomers.")],
)
def test_undo_reverses_a_choice_in_its_conflict(paper, disputed, nearby, other):
    markdown = next_draft(paper)[0]
    imported(paper, markdown.replace(disputed, "housing"), paper.chair)
    second = markdown.replace(disputed, "roads").replace(nearby, nearby + other)
    import_id = imported(paper, second, paper.chair)
    (conflict,) = paper.do(imports.list_conflicts)
    resolution = ConflictResolution(
        conflict_id=conflict.id,
        side=ConflictSide.FROM_FILE,
        base_revision=paper.do(imports.get_conflict, conflict_id=conflict.id).revision,
    )
    paper.do(imports.resolve_conflict, paper.chair, resolution=resolution)
    assert "roads" in next_draft(paper)[0]

    assert undo(paper, import_id, paper.chair).left == ()

    printed = next_draft(paper)[0]
    assert [word for word in ("housing", "roads", " Yes") if word in printed] == [
        "housing"
    ]


@pytest.mark.slow
def test_word_draft_is_not_taken_for_a_later_one_with_the_same_content(paper):
    untouched = open_word(paper).save()
    markdown = next_draft(paper)[0]
    import_id = imported(paper, without_part(markdown, "p-3"), paper.editor)
    next_draft(paper)
    undo(paper, import_id)
    assert (
        metadata_of(next_draft(paper)[0])["snapshot"]
        == metadata_of(markdown)["snapshot"]
    )

    plan = preview_file(paper, "old.docx", untouched).plan

    assert (plan.version, plan.generated) == ("0.1", ())
