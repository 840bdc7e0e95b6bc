"""Importing edited drafts: preview, idempotency and conflict resolution."""

import re
from datetime import timedelta

import pytest

from bot.domain.common.clock import system_clock
from bot.domain.common.errors import (
    ImportRejectedError,
    InvalidInputError,
    InvalidTransitionError,
    NotFoundError,
)
from bot.domain.whitepaper.paper_import.conflicts import (
    ConflictResolution,
    ConflictSide,
)
from bot.domain.whitepaper.paper_import.reimport import UNPLACED
from bot.domain.whitepaper.states import MergeOutcome
from bot.services.whitepaper import comments
from bot.services.whitepaper.paper_import import commands as whitepaper_imports
from templates.whitepaper.sections import file_of

from support.paper.paper_group import INTRODUCTION, OUTLOOK, seed_paper

pytestmark = pytest.mark.extended


@pytest.fixture
def paper(database):
    return seed_paper(database)


def conflicts(paper):
    return paper.do(whitepaper_imports.list_conflicts)


def make_conflict(paper):
    """Create a conflict by editing one sentence in a file and in Slack."""
    edited = paper.draft().replace("Our method.", "How the file says it.")
    paper.write("introduction", INTRODUCTION.replace("Our method.", "As Slack has it."))
    paper.import_draft(edited)
    return conflicts(paper)[0]


def resolve(paper, conflict, side, body="", *, base_revision=None):
    revision = paper.stored(conflict.key).section.revision
    resolution = ConflictResolution(
        conflict_id=conflict.id,
        side=side,
        base_revision=revision if base_revision is None else base_revision,
        body=body,
    )
    return paper.do(whitepaper_imports.resolve_conflict, resolution=resolution)


# --- Preview and apply ---


def test_preview_changes_nothing(paper):
    before = paper.bodies()

    preview = paper.preview_import(paper.draft().replace("Our method.", "Our way."))

    assert [edit.key for edit in preview.plan.clean_edits] == ["introduction"]
    assert paper.bodies() == before


def test_import_updates_edited_section_only(paper):
    applied = paper.import_draft(paper.draft().replace("Our method.", "Our way."))

    assert applied.is_applied
    assert paper.body("introduction") == INTRODUCTION.replace("method", "way")
    assert paper.body("outlook") == OUTLOOK


def test_edit_appears_verbatim_in_next_draft(paper):
    first = paper.draft()
    paper.import_draft(first.replace("Our method.", "Our *way*:  \n1. look\n2. ask"))

    second = paper.draft()

    assert "Our *way*:  \n1. look\n2. ask" in second
    assert 'version: "0.2"' in second


def test_apply_is_idempotent(paper):
    preview = paper.preview_import(paper.draft().replace("Our method.", "Our way."))
    paper.apply_import(preview)
    revision = paper.stored("introduction").section.revision

    repeated = paper.apply_import(preview)

    assert repeated.is_applied
    assert paper.stored("introduction").section.revision == revision


def test_reimporting_same_file_changes_nothing(paper):
    edited = paper.draft().replace("Our method.", "Our way.")
    paper.import_draft(edited)

    assert paper.preview_import(edited).plan.changes_nothing


def test_two_imports_from_one_base_are_merged(paper):
    base = paper.draft()
    paper.import_draft(base.replace("Our mandate.", "Our task."))
    paper.import_draft(base.replace("Our thanks.", "Many thanks."))

    assert paper.body("introduction") == "Our task.\n\nOur method.\n\nMany thanks.\n"


def test_stale_preview_is_refreshed_before_applying(paper):
    preview = paper.preview_import(paper.draft().replace("Our method.", "Our way."))
    paper.write("introduction", INTRODUCTION.replace("thanks", "cordial thanks"))

    repeated = paper.apply_import(preview)
    assert not repeated.is_applied
    assert [edit.fate for edit in repeated.plan.bodies] == [MergeOutcome.MERGED]
    assert paper.apply_import(preview).is_applied

    assert "Our way.\n\nOur cordial thanks." in paper.body("introduction")


def test_unplaced_text_gets_own_section(paper):
    paper.import_unplaced("A thought.")
    paper.import_unplaced("Another.")

    assert paper.body(UNPLACED) == "A thought.\n\nAnother."
    assert "A thought.\n\nAnother." in paper.draft()


@pytest.mark.essential
def test_removed_unplaced_section_is_restored(paper):
    paper.import_unplaced("A thought.")
    paper.update_section(UNPLACED, removed_at=paper.group.clock())

    paper.import_unplaced("Another.")

    assert paper.body(UNPLACED) == "A thought.\n\nAnother."


@pytest.mark.essential
def test_single_section_file_is_merged(paper):
    file = file_of(paper.stored("introduction")).content.decode()
    paper.write("introduction", INTRODUCTION.replace("thanks", "cordial thanks"))

    applied = paper.import_draft(file.replace("Our method.", "Our way."))

    assert [edit.fate for edit in applied.plan.bodies] == [MergeOutcome.MERGED]
    assert "Our way.\n\nOur cordial thanks." in paper.body("introduction")


def test_empty_section_file_imports_first_text(paper):
    file = file_of(paper.stored("analysis")).content.decode()

    paper.import_draft(file.replace("-->\n\n<!--", "-->\nThe first words.\n<!--"))

    assert paper.body("analysis") == "The first words.\n\n[Table of obstacles]"


def test_section_file_of_other_group_is_rejected(paper):
    file = file_of(paper.stored("introduction")).content.decode()

    with pytest.raises(ImportRejectedError):
        paper.preview_import(file.replace("rev=2", "rev=9"))
    with pytest.raises(ImportRejectedError):
        paper.preview_import(re.sub("sha=........", "sha=00000000", file))


# --- Conflicts ---


def test_conflict_keeps_both_texts_and_imports_rest(paper):
    edited = paper.draft().replace("Our method.", "How the file says it.")
    edited = edited.replace("The next edition follows.", "Two editions follow.")
    paper.write("introduction", INTRODUCTION.replace("Our method.", "As Slack has it."))

    paper.import_draft(edited)
    (conflict,) = conflicts(paper)

    assert paper.body("outlook") == "Two editions follow.\n"
    assert "As Slack has it." in paper.body("introduction")
    assert "How the file says it." in conflict.edited
    assert "As Slack has it." in conflict.current


def test_choosing_file_version_saves_it(paper):
    conflict = make_conflict(paper)

    resolve(paper, conflict, ConflictSide.FROM_FILE)

    assert paper.body("introduction") == conflict.edited
    assert conflicts(paper) == ()


def test_own_text_resolves_conflict(paper):
    conflict = make_conflict(paper)

    resolve(paper, conflict, ConflictSide.MINE, "Both in one.")

    assert paper.body("introduction") == "Both in one."


def test_keeping_stored_text_adds_no_revision(paper):
    conflict = make_conflict(paper)
    revision = paper.stored("introduction").section.revision

    resolve(paper, conflict, ConflictSide.STORED)

    assert paper.stored("introduction").section.revision == revision
    assert conflicts(paper) == ()


@pytest.mark.parametrize("side", [ConflictSide.STORED, ConflictSide.FROM_FILE])
def test_own_text_with_other_choice_is_rejected(paper, side):
    conflict = make_conflict(paper)

    with pytest.raises(InvalidInputError) as error:
        resolve(paper, conflict, side, "As both have it.")

    assert "My own text" in error.value.fields["choice"]
    assert conflicts(paper) == (conflict,)
    assert resolve(paper, conflict, side, conflict.edited + "\n").is_resolved


def test_resolved_conflict_cannot_be_resolved_again(paper):
    conflict = make_conflict(paper)
    resolve(paper, conflict, ConflictSide.STORED)

    with pytest.raises(
        InvalidTransitionError,
        match="Someone has already resolved the conflict in Introduction",
    ):
        resolve(paper, conflict, ConflictSide.FROM_FILE)

    assert paper.body("introduction") == conflict.current


def test_stale_resolution_leaves_conflict_open(paper):
    conflict = make_conflict(paper)
    old = paper.stored("introduction").section.revision
    paper.write("introduction", "Something newer.")

    view = resolve(paper, conflict, ConflictSide.FROM_FILE, base_revision=old)

    assert not view.is_resolved
    assert view.current == paper.body("introduction") == "Something newer."
    assert conflicts(paper) == (conflict,)


def test_locked_section_accepts_text_after_unlock(paper):
    edited = paper.draft().replace("Our method.", "Our way.")
    paper.update_section("introduction", locked=True)
    paper.import_draft(edited)
    (conflict,) = conflicts(paper)

    assert (conflict.fate, paper.body("introduction")) == (
        MergeOutcome.LOCKED,
        INTRODUCTION,
    )
    with pytest.raises(InvalidTransitionError, match="locked"):
        resolve(paper, conflict, ConflictSide.FROM_FILE)
    paper.update_section("introduction", locked=False)
    resolve(paper, conflict, ConflictSide.FROM_FILE)

    assert "Our way." in paper.body("introduction")


def test_edit_to_removed_section_becomes_conflict(paper):
    edited = paper.draft().replace("The next edition follows.", "It never follows.")
    paper.update_section("outlook", removed_at=paper.group.clock())

    paper.import_draft(edited)
    (conflict,) = conflicts(paper)
    view = paper.do(whitepaper_imports.get_conflict, conflict_id=conflict.id)

    assert conflict.fate is MergeOutcome.GONE
    assert conflict.edited == "It never follows.\n"
    assert view.stored is None


# --- Rejected imports ---


def test_draft_of_other_group_is_rejected(paper):
    other = paper.draft().replace('snapshot: "', 'snapshot: "0')

    with pytest.raises(ImportRejectedError) as error:
        paper.preview_import(other)

    assert "another group" in error.value.problems[0]


def test_draft_without_snapshot_id_is_rejected(paper):
    markdown = paper.draft()
    start = markdown.index("snapshot:")
    other = markdown[:start] + markdown[markdown.index("\n", start) + 1 :]

    with pytest.raises(ImportRejectedError):
        paper.preview_import(other)


def test_discarded_import_cannot_be_applied(paper):
    preview = paper.preview_import(paper.draft().replace("Our method.", "Our way."))
    paper.do(whitepaper_imports.discard, import_id=preview.import_id)

    with pytest.raises(InvalidTransitionError, match="discarded"):
        paper.apply_import(preview)

    assert paper.body("introduction") == INTRODUCTION


def test_applied_import_cannot_be_discarded(paper):
    preview = paper.import_draft(paper.draft().replace("Our method.", "Our way."))

    with pytest.raises(
        InvalidTransitionError, match=r"draft\.md has already been imported"
    ):
        paper.do(whitepaper_imports.discard, import_id=preview.import_id)


def test_unconfirmed_imports_expire(paper):
    preview = paper.preview_import(paper.draft().replace("Our method.", "Our way."))
    applied = paper.import_draft(paper.draft().replace("Our method.", "Our way."))

    # Row timestamps come from the system clock.
    paper.group.clock.moment = system_clock() + timedelta(days=61)
    whitepaper_imports.purge_expired_imports(paper.group.database, paper.group.clock)

    with pytest.raises(NotFoundError, match="This upload has expired"):
        paper.apply_import(preview)
    assert paper.apply_import(applied).is_applied


# --- Edits to generated text ---


def comments_on(paper, key):
    view = paper.do(comments.section_comments, name=key)
    return [(entry.comment.text, entry.comment.proposal) for entry in view.entries]


def test_generated_edits_become_comments_once(paper):
    edited = paper.draft().replace("brings together", "unites", 1)
    preview = paper.preview_import(edited)
    repeated = paper.preview_import(edited)

    for item in (preview, preview, repeated):
        result = paper.do(whitepaper_imports.save_as_comments, import_id=item.import_id)

    ((text, proposal),) = comments_on(paper, "about")
    assert result.titles == (paper.stored("about").section.title,)
    assert "Edited in draft.md, line" in text
    assert "brings together" in text
    assert "unites" in proposal


def test_comment_on_removed_section_goes_to_title_page(paper):
    edited = paper.draft().replace("brings together", "unites", 1)
    preview = paper.preview_import(edited)
    paper.update_section("about", removed_at=paper.group.clock())

    result = paper.do(whitepaper_imports.save_as_comments, import_id=preview.import_id)

    assert result.titles == (paper.stored("title_page").section.title,)
    assert len(comments_on(paper, "title_page")) == 1


def test_comments_over_limit_are_counted(paper):
    edited = paper.draft().replace("Digitalisation", "The network")
    edited = edited.replace("Licence:", "Terms:").replace("CC BY", "CC0")
    preview = paper.preview_import(edited)

    result = paper.do(
        whitepaper_imports.save_as_comments, import_id=preview.import_id, limit=2
    )

    assert len(result.titles) <= 2
    assert result.skipped == len(preview.plan.generated) - 2 > 0


def test_discarded_import_adds_no_comments(paper):
    preview = paper.preview_import(paper.draft().replace("brings together", "unites"))
    paper.do(whitepaper_imports.discard, import_id=preview.import_id)

    with pytest.raises(InvalidTransitionError):
        paper.do(whitepaper_imports.save_as_comments, import_id=preview.import_id)
