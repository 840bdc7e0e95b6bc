"""Undoing an import as a whole."""

from dataclasses import replace

import pytest

from bot.domain.common.errors import (
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.recommendations.amendments import ChangeKind, Wording
from bot.domain.whitepaper.markup.markers import metadata_of
from bot.domain.whitepaper.paper_import.conflicts import (
    ConflictResolution,
    ConflictSide,
    PaperImport,
)
from bot.domain.whitepaper.paper_import.outline_changes import Aspect, OutlineChange
from bot.domain.whitepaper.paper_import.reimport import PaperImportPlan
from bot.domain.whitepaper.states import ImportState
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.practices import corrections
from bot.services.recommendations import rounds
from bot.services.recommendations.amendments import amend
from bot.services.whitepaper.paper_import import commands as imports
from bot.services.whitepaper.paper_import import outline as import_outline
from bot.services.whitepaper.paper_import import saving as import_saving
from bot.services.whitepaper.paper_import import undo as import_undo
from storage.whitepaper import editions as edition_rows

from support.databases import stored
from support.factories import NOW
from support.paper.corrected_paper import PURPOSE, STATEMENT, seed_records
from support.paper.edited_group import (
    next_draft,
    open_group,
    open_word,
    preview_file,
    without_part,
)
from support.paper.open_markdown import OpenMarkdown
from support.paper.paper_group import seed_paper

pytestmark = pytest.mark.extended

INVITATION = "We invite other networks to send their cases."


@pytest.fixture
def paper(database):
    return open_group(database, recommendations=4)


def first_draft(paper):
    return stored.column(paper.group.database, "edition.markdown")[0]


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


def rearranged(paper, *values):
    """Import changes, each an aspect, a key and a new value, without reading a file."""
    changes = (
        OutlineChange(aspect=aspect, key=key, after=new) for aspect, key, new in values
    )
    plan = PaperImportPlan(version="0.1", changes=tuple(changes))
    upload = PaperImport(
        name="a.md", text=str(values), preview="", state=ImportState.TAKEN
    )
    sig = paper.group.sig
    with paper.group.database.begin() as session:
        upload = replace(upload, id=edition_rows.add_import(session, sig.id, upload))
        work = UnitOfWork(session=session, sig=sig, now=NOW)
        journal = import_saving.save_with_journal(
            work, plan, upload, kinds={}, needed=0
        )
        edition_rows.save_journal(session, upload, journal)
    return upload.id


def outline(paper):
    with paper.group.database.read() as session:
        work = UnitOfWork(session=session, sig=paper.group.sig, now=NOW)
        return import_outline.read_state(work, ())


def undo(paper, import_id, caller=None):
    return paper.do(import_undo.undo_import, caller, import_id=import_id)


def test_undo_restores_outline_sections_and_records(paper):
    before = text(paper)
    markdown = without_part(without_part(first_draft(paper), "p-3"), "sec-barriers")
    markdown = markdown.replace("in one district", "in two districts")
    markdown = markdown.replace("### Staff skills", "### New theme\n\n### Skills")
    import_id = imported(paper, markdown.replace("prevention", "housing"), paper.chair)
    assert text(paper) != before

    assert undo(paper, import_id, paper.chair).left == ()

    assert text(paper) == before
    assert paper.do(import_undo.recent_imports) == ()


def test_undo_keeps_later_changes_to_other_words(paper):
    markdown = first_draft(paper).replace("prevention", "housing")
    import_id = imported(paper, markdown, paper.editor)
    paper.write("outlook", paper.body("outlook").replace("invite", "urge"))

    assert undo(paper, import_id).left == ()

    assert "look at prevention.\n\nWe urge" in paper.body("outlook")


def test_undo_keeps_a_new_chapter_that_someone_has_written_in(paper):
    markdown = first_draft(paper).replace(
        "## Outlook", "## Risks\n\nOne.\n\n## Outlook"
    )
    import_id = imported(paper, markdown, paper.chair)
    paper.write("risks", "One.\n\nA colleague's paragraph.")

    assert undo(paper, import_id, paper.chair).left == ("Risks",)

    assert "A colleague's paragraph." in text(paper)


def test_undo_closes_the_conflicts_of_its_import(paper):
    markdown = first_draft(paper)
    imported(paper, markdown.replace("prevention", "housing"), paper.chair)
    second = markdown.replace("prevention", "transport").replace("spring", "autumn")
    import_id = imported(paper, second, paper.editor)

    undo(paper, import_id)

    assert stored.column(paper.group.database, "section_conflict.state") == ["kept"]


def test_editor_cannot_undo_the_import_of_someone_else(paper):
    markdown = first_draft(paper).replace("prevention", "housing")
    import_id = imported(paper, markdown, paper.chair)

    with pytest.raises(NotAllowedError, match="who imported"):
        undo(paper, import_id, paper.editor)
    assert paper.do(import_undo.recent_imports, paper.editor) == ()
    assert len(paper.do(import_undo.recent_imports, paper.chair)) == 1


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


def reword(paper, number, kind=ChangeKind.EDITORIAL, **texts):
    with paper.group.database.begin() as session:
        work = UnitOfWork(session=session, sig=paper.group.sig, now=NOW)
        amend(work, number=number, wording=Wording(**texts), kind=kind)


def test_undo_respects_what_has_happened_to_each_recommendation(paper, database):
    markdown = first_draft(paper).replace("Projects stall", "Pilots stall")
    markdown = "Nobody should protect".join(
        markdown.rsplit("Authorities should protect", 1)
    )
    markdown = "Nobody should align".join(
        markdown.rsplit("Authorities should align", 1)
    )
    import_id = paper.preview_import(markdown).import_id
    kinds = {
        "r-2": ChangeKind.EDITORIAL,
        "r-3": ChangeKind.SUBSTANCE,
        "r-4": ChangeKind.SUBSTANCE,
    }
    paper.do(imports.apply_import, import_id=import_id, kinds=kinds)
    # Clusters are replying to R-1, and have replied to the new wording of R-4.
    stored.update(database, "recommendation", {"status": "proposed"}, number=1)
    (version,) = stored.column(database, "recommendation.version", number=1)
    values = {"closes_on": "2026-12-01"}
    paper.do(rounds.open_round, paper.chair, number=1, version=version, values=values)
    stored.update(database, "recommendation", {"has_outdated_replies": False}, number=4)
    reword(paper, 2, rationale="Pilots stall unless they cap the length of tenders.")
    reword(paper, 3, statement="Regions should protect hours for training.")

    assert undo(paper, import_id).left == ("R-3 (Wording)", "R-1")

    assert stored.column(database, "recommendation.rationale", number=2) == [
        "Projects stall unless they cap the length of tenders."
    ]
    assert stored.column(database, "recommendation.has_outdated_replies") == [
        False,
        False,
        True,
        True,
    ]


def moving_the_invitation(paper):
    markdown = first_draft(paper).replace(INVITATION, "")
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
    before = [paper.stored(end) for end in ("outlook", "introduction")]

    assert undo(paper, import_id).left == (key.title(),)

    assert text(paper).count(INVITATION) == 1
    assert [paper.stored(end) for end in ("outlook", "introduction")] == before


@pytest.mark.parametrize("who", ["chair", "editor"])
def test_undoing_a_join_takes_later_corrections_along(paper, who):
    before = paper.bodies()
    file = OpenMarkdown(first_draft(paper))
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
    markdown = first_draft(paper).replace(INVITATION, f"## Call\n\n{INVITATION}")
    import_id = imported(paper, markdown, paper.chair)
    paper.write("call", INVITATION.replace("invite", "urge"))

    assert undo(paper, import_id, paper.chair).left == ()

    assert "We urge" in paper.body("outlook")
    assert "\n".join(text(paper)).count("send their cases") == 1


def test_undo_restores_a_paragraph_of_a_practice_that_was_changed_again(
    paper, database
):
    review = "A yearly review keeps phone advice on course."
    markdown = first_draft(paper).replace(review, "")
    import_id = imported(paper, markdown.replace("district", "town", 1), paper.chair)
    imported(paper, next_draft(paper)[0].replace("one town", "one city"), paper.chair)
    stored.update(database, "practice_correction", {"state": "objected"}, revision=2)

    assert undo(paper, import_id, paper.chair).left == ("P-1",)

    assert review in text(paper)
    assert stored.column(database, "practice_correction.state")[0] == "objected"


def test_undo_closes_only_the_objection_to_its_own_correction(database):
    paper = seed_records(database)

    def correct(title):
        practice = paper.practice(1)
        changes = [(practice, replace(practice.content, title=title))]
        with database.begin() as session:
            work = UnitOfWork(session=session, sig=paper.group.sig, now=NOW)
            corrections.correct(work, changes, batch=title)

    correct("Earlier")
    markdown = paper.draft().replace("Nurses was", "Nurses were")
    import_id = imported(paper, markdown, paper.editor)
    correct("Later")
    stored.update(database, "practice_correction", {"state": "objected"})

    undo(paper, import_id)

    assert stored.column(database, "practice_correction.state") == [
        "objected",
        "restored",
        "objected",
        "applied",
    ]


@pytest.mark.parametrize("other", ["", " Yes"])
@pytest.mark.parametrize(
    ("disputed", "nearby"),
    [("prevention", "their cases."), ("phone advice on", "phone advice to newcomers.")],
)
def test_undo_reverses_a_choice_in_its_conflict(paper, disputed, nearby, other):
    markdown = first_draft(paper)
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


@pytest.mark.essential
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


def test_undo_drops_a_waiting_title_and_names_an_approved_purpose(database):
    paper = seed_records(database)
    markdown = (
        paper.draft().replace("want learn", "learn").replace("\n# ", "\n# New ", 1)
    )
    import_id = imported(paper, markdown, paper.editor)
    (conflict,) = paper.do(imports.list_conflicts)
    stored.update(database, "section_conflict", {"state": "taken"})

    assert undo(paper, import_id).left == (conflict.title,)

    assert stored.column(database, "paper_import.state") == [ImportState.DISCARDED] * 2


def test_import_is_undone_only_once_and_only_with_a_journal(paper, database):
    import_id = rearranged(paper, (Aspect.TITLE, "", "New"))
    undo(paper, import_id, paper.chair)

    with pytest.raises(InvalidTransitionError, match="already been undone"):
        undo(paper, import_id, paper.chair)
    stored.update(database, "paper_import", {"journal": None})
    with pytest.raises(InvalidTransitionError, match="nothing to undo"):
        undo(paper, import_id, paper.chair)


def test_undo_restores_the_whole_outline(paper):
    rearranged(
        paper,
        (Aspect.RECORD_ORDER, "", "P-3 P-1"),
        (Aspect.THEME_LABEL, "unused", "Unused"),
    )
    before = outline(paper)
    import_id = rearranged(
        paper,
        (Aspect.REMOVED, "barriers", "yes"),
        (Aspect.THEME_LABEL, "home", "Renamed"),
        (Aspect.THEME_LABEL, "new", "New"),
        (Aspect.PRACTICE_THEMES, "P-1", "new"),
        (Aspect.RECORD_ORDER, "", "P-6 P-1 P-3"),
    )

    assert undo(paper, import_id, paper.chair).left == ()

    assert outline(paper) == before


@pytest.mark.parametrize(
    ("aspect", "key", "first", "later", "left"),
    [
        (Aspect.TITLE, "", "New", "Later", ("the title",)),
        (Aspect.THEME_LABEL, "home", "New", "Later", ("Later",)),
        (Aspect.CHAPTER_TITLE, "outlook", "New", "Outlook", ()),
        (
            Aspect.RECORD_ORDER,
            "",
            "P-3 P-1",
            "P-6 P-3 P-1",
            ("the order of practices and recommendations",),
        ),
    ],
)
def test_value_that_was_changed_again_stays(
    paper, database, *, aspect, key, first, later, left
):
    import_id = rearranged(paper, (aspect, key, first))
    rearranged(paper, (aspect, key, later))
    before = outline(paper), stored.verbs(database, "section")

    assert undo(paper, import_id, paper.chair).left == left

    assert (outline(paper), stored.verbs(database, "section")) == before


def test_undo_keeps_a_later_move(paper):
    _, import_id, _ = (
        rearranged(paper, (Aspect.RECORD_ORDER, "", order))
        for order in (
            "P-1 P-3 P-6 R-1 R-2",
            "P-6 P-1 P-3 R-1 R-2",
            "P-6 P-1 P-3 R-2 R-1",
        )
    )

    assert undo(paper, import_id, paper.chair).left == ()

    assert outline(paper)[Aspect.RECORD_ORDER, ""] == "P-1 P-3 P-6 R-2 R-1"


def test_added_theme_stays_once_it_is_used(paper, database):
    import_id = rearranged(paper, (Aspect.THEME_LABEL, "new", "New"))
    rearranged(paper, (Aspect.PRACTICE_THEMES, "P-1", "new"))

    undo(paper, import_id, paper.chair)

    assert stored.column(database, "theme.label", slug="new") == ["New"]


def test_first_theme_goes_although_another_was_added_since(database):
    paper = seed_records(database)
    import_id = rearranged(paper, (Aspect.THEME_LABEL, "first", "First"))
    rearranged(paper, (Aspect.THEME_LABEL, "later", "Later"))

    assert undo(paper, import_id, paper.chair).left == ()

    assert stored.column(database, "theme.slug") == ["later"]


@pytest.mark.parametrize("locked", [False, True])
def test_chapter_that_came_back_goes_again_unless_it_is_locked(paper, locked):
    paper.update_section("barriers", removed_at=NOW)
    import_id = rearranged(paper, (Aspect.REMOVED, "barriers", ""))
    paper.update_section("barriers", locked=locked)

    left = undo(paper, import_id, paper.chair).left

    assert (left, outline(paper)[Aspect.REMOVED, "barriers"]) == (
        (("Barriers",), "") if locked else ((), "yes")
    )
