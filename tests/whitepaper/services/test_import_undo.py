"""Undoing an import as a whole."""

import pytest

from bot.domain.common.errors import (
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper.conflicts import ConflictResolution, ConflictSide
from bot.domain.whitepaper.markers import metadata_of
from bot.services.whitepaper import import_undo, imports

from support import stored
from support.corrected_paper import PURPOSE, STATEMENT, seed_records
from support.edited_group import (
    next_draft,
    open_group,
    open_word,
    preview_file,
    without_part,
)
from support.open_markdown import OpenMarkdown
from support.paper_group import seed_paper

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


def test_undo_names_a_text_that_was_changed_again(paper):
    markdown = next_draft(paper)[0].replace("prevention", "housing")
    import_id = imported(paper, markdown, paper.editor)
    paper.write("outlook", paper.body("outlook").replace("housing", "transport"))

    assert undo(paper, import_id).left == ("Outlook",)

    assert "transport" in paper.body("outlook")


def test_undo_keeps_a_new_chapter_that_someone_has_written_in(paper):
    markdown = next_draft(paper)[0].replace(
        "## Outlook", "## Risks\n\nOne.\n\n## Outlook"
    )
    import_id = imported(paper, markdown, paper.chair)
    paper.write("risks", "One.\n\nA colleague's paragraph.")

    assert undo(paper, import_id, paper.chair).left == ("Risks",)

    assert "A colleague's paragraph." in text(paper)


def test_undo_closes_the_conflicts_of_its_import(paper):
    markdown = next_draft(paper)[0]
    imported(paper, markdown.replace("prevention", "housing"), paper.chair)
    second = markdown.replace("prevention", "transport").replace("spring", "autumn")
    import_id = imported(paper, second, paper.editor)

    undo(paper, import_id)

    assert not paper.do(imports.list_conflicts)


def test_editor_cannot_undo_the_import_of_someone_else(paper):
    markdown = next_draft(paper)[0].replace("prevention", "housing")
    import_id = imported(paper, markdown, paper.chair)

    with pytest.raises(NotAllowedError, match="who imported"):
        undo(paper, import_id, paper.editor)
    assert paper.do(import_undo.recent_imports, paper.editor) == ()
    assert len(paper.do(import_undo.recent_imports, paper.chair)) == 1


def test_import_is_undone_only_once(paper):
    markdown = next_draft(paper)[0].replace("prevention", "housing")
    import_id = imported(paper, markdown, paper.editor)
    undo(paper, import_id)

    with pytest.raises(InvalidTransitionError, match="already been undone"):
        undo(paper, import_id)


def test_undo_brings_back_the_endorsements(sqlite_database):
    paper = seed_records(sqlite_database)
    markdown = "Nobody should pay.".join(paper.draft().rsplit(STATEMENT, 1))
    preview = paper.preview_import(markdown)
    kinds = {"r-1": ChangeKind.SUBSTANCE}
    paper.do(imports.apply_import, import_id=preview.import_id, kinds=kinds)
    assert paper.recommendation(1).has_outdated_replies

    undo(paper, preview.import_id)

    assert paper.recommendation(1).recommendation.statement == STATEMENT
    assert not paper.recommendation(1).has_outdated_replies


def moving_the_invitation(paper):
    markdown = next_draft(paper)[0].replace(INVITATION, "")
    return markdown.replace("Our mandate", f"{INVITATION}\n\nOur mandate")


def test_undo_moves_a_paragraph_back_into_a_text_that_was_changed_again(paper):
    markdown = moving_the_invitation(paper).replace("prevention", "housing")
    import_id = imported(paper, markdown, paper.editor)
    paper.write("outlook", paper.body("outlook").replace("housing", "transport"))

    assert undo(paper, import_id).left == ("Outlook",)

    assert f"transport.\n\n{INVITATION}" in paper.body("outlook")
    assert text(paper).count(INVITATION) == 1


@pytest.mark.parametrize("key", ["outlook", "introduction"])
def test_undo_leaves_a_move_if_either_end_is_locked(paper, key):
    import_id = imported(paper, moving_the_invitation(paper), paper.editor)
    paper.update_section(key, locked=True)

    assert undo(paper, import_id).left == (key.title(),)

    assert text(paper).count(INVITATION) == 1


@pytest.mark.parametrize("who", ["chair", "editor"])
def test_undoing_a_join_takes_later_corrections_along(paper, who):
    before = paper.bodies()
    file = OpenMarkdown(next_draft(paper)[0])
    file.delete([block for block in file.blocks if block.text == "Barriers"])
    import_id = imported(paper, file.save().decode(), getattr(paper, who))
    paper.write("introduction", paper.body("introduction").replace("long t", "slow t"))

    assert undo(paper, import_id, paper.chair).left == ()

    assert paper.body("introduction").split() == before["introduction"].split()
    assert (
        paper.body("barriers").split()
        == before["barriers"].replace("long t", "slow t").split()
    )


def test_undoing_a_split_takes_later_corrections_along(paper):
    markdown = next_draft(paper)[0].replace(INVITATION, f"## Call\n\n{INVITATION}")
    import_id = imported(paper, markdown, paper.chair)
    paper.write("call", INVITATION.replace("invite", "urge"))

    assert undo(paper, import_id, paper.chair).left == ()

    assert "We urge" in paper.body("outlook")
    assert "\n".join(text(paper)).count("send their cases") == 1


def test_undo_restores_a_paragraph_of_a_practice_that_was_changed_again(paper):
    review = "A yearly review keeps phone advice on course."
    markdown = next_draft(paper)[0].replace(review, "")
    import_id = imported(paper, markdown.replace("district", "town", 1), paper.chair)
    imported(paper, next_draft(paper)[0].replace("one town", "one city"), paper.chair)

    assert undo(paper, import_id, paper.chair).left == ("P-1",)

    assert review in text(paper)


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


def test_operator_undoes_imports_newest_first(sqlite_database):
    paper = seed_paper(sqlite_database)
    arguments = sqlite_database, paper.group.clock, paper.group.sig
    for old, new in (("Our method", "Our way"), ("Our way", "Our path")):
        paper.import_draft(paper.draft().replace(old, new))

    for restored in ("Our way", "Our method"):
        assert import_undo.undo_latest_as(*arguments).left == ()
        assert restored in paper.body("introduction")

    assert stored.verbs(sqlite_database, "paper_import")[-1] == "undid"
    with pytest.raises(NotFoundError):
        import_undo.undo_latest_as(*arguments)


def test_undo_restores_the_purpose_and_names_what_it_cannot_change(sqlite_database):
    paper = seed_records(sqlite_database)
    markdown = paper.draft().replace("Nurses was", "Nurses were")
    markdown = markdown.replace("Pilots die", "Pilots end").replace(
        "want learn", "learn"
    )
    import_id = imported(paper, markdown.replace("## Outlook", "## Next"), paper.chair)
    assert paper.purpose() != PURPOSE
    paper.update_section("outlook", title="Later")
    stored.update(sqlite_database, "practice", {"status": "withdrawn"}, number=1)
    stored.update(sqlite_database, "recommendation", {"status": "rejected"}, number=1)

    left = undo(paper, import_id, paper.chair).left

    assert sorted(name.split()[0] for name in left) == ["Later", "P-1", "R-1"]
    assert paper.purpose() == PURPOSE
