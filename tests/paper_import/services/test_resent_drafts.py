"""An editor goes on working in a file that has been imported, and sends it again."""

import pytest

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.permissions import Role
from bot.services.whitepaper.paper_import import commands as imports
from bot.services.whitepaper.paper_import import undo as import_undo
from storage.whitepaper import editions as edition_rows
from templates.whitepaper.paper_import import messages as import_views
from templates.whitepaper.paper_import.buttons import ImportTarget
from templates.whitepaper.paper_import.previews import plain_text

from support.databases import stored
from support.paper.edited_group import next_draft, open_group, without_part

pytestmark = pytest.mark.extended

INVITATION = "We invite other networks to send their cases."
ADDED = "One region has asked for a second visit before the winter sets in."
TITLE = "# Digitalisation white paper"


@pytest.fixture
def paper(sqlite_database):
    return open_group(sqlite_database, recommendations=4)


@pytest.fixture
def text(paper):
    """The draft, with a sentence that shows whose copy it is."""
    return draft(paper).replace(INVITATION, f"{INVITATION} {ADDED}")


def draft(paper):
    return next_draft(paper)[0]


def compare(paper, preview, previous=None):
    return paper.do(
        imports.compare_with,
        paper.chair,
        import_id=preview.import_id,
        previous_id=previous.import_id if previous else 0,
    )


def shown(preview, **state):
    target = ImportTarget(preview.import_id, 1, **state)
    return str(import_views.preview(preview.name, preview.plan, target).blocks)


def outline_requests(paper, result):
    sig_id = paper.group.sig.id
    with paper.group.database.read() as session:
        file = edition_rows.get_import(session, sig_id, result.import_id)
        return edition_rows.outline_requests(session, sig_id, file)


@pytest.mark.parametrize(
    "old",
    [
        "long tenders",
        "phone advice on course",
        "stall unless they cap",
        TITLE,
        "bring care",
    ],
)
def test_second_thoughts_replace_the_first_and_can_be_taken_back(paper, text, old):
    for new in (f"{old} Alpha", f"{old} Beta", old):
        plan = paper.import_draft(text.replace(old, new), paper.chair).plan

        assert not plan.conflicts
        assert not plan.unmapped
        printed = draft(paper)
        assert new in printed
        assert all((word in printed) == (word in new) for word in ("Alpha", "Beta"))


def test_old_file_changes_nothing_and_says_why(paper, text):
    text = text.replace(ADDED, f"\n\n## Join us\n\n{ADDED}")
    paper.import_draft(text, paper.chair)
    later = draft(paper).replace("Join us", "Come along").replace(ADDED, "Welcome.")
    paper.import_draft(later, paper.chair)

    plan = paper.preview_import(text, paper.chair).plan

    assert plan.changes_nothing
    assert "already been imported from draft.md" in plain_text("copy.md", plan)


@pytest.mark.parametrize("anchor", ["p-3", "r-2", "sec-barriers", "sec-about"])
def test_part_that_the_last_version_deleted_comes_back(paper, text, anchor):
    first = paper.import_draft(without_part(text, anchor), paper.chair)
    assert f"{{#{anchor}}}" not in draft(paper)

    preview = compare(paper, paper.preview_import(text, paper.chair), first)
    paper.apply_import(preview, paper.chair)

    assert f"{{#{anchor}}}" in draft(paper)


def test_forwarded_file_with_the_same_corrections_reverses_nothing(paper):
    both = draft(paper).replace("Nobody", "No one").replace("rarely", "seldom")
    paper.import_draft(both.replace("spring", "autumn"), paper.chair)

    preview = paper.preview_import(both.replace("coast", "border"), paper.chair)
    paper.apply_import(preview, paper.chair)

    assert preview.plan.candidate.name == "draft.md"
    assert "autumn assembly" in draft(paper)
    assert "along the border" in draft(paper)


def test_colleagues_copy_with_the_same_addition_reverses_nothing(paper, text):
    paper.import_draft(text.replace("spring", "autumn"), paper.chair)

    plan = paper.preview_import(text, paper.group.add(Role.EDITOR, "UTWO")).plan

    assert plan.changes_nothing
    assert plan.candidate.is_likely


def test_sender_decides_whether_it_is_a_new_version(paper):
    text = draft(paper)
    first = paper.import_draft(text.replace("Seven", "Eight"), paper.chair)
    asked = paper.preview_import(text.replace("Seven", "Nine"), paper.chair)

    linked = compare(paper, asked, first)
    separate = compare(paper, linked)

    assert "a new version of *draft.md*" in shown(asked)
    assert "a separate file" in shown(linked)
    assert [len(p.plan.conflicts) for p in (asked, linked, separate)] == [1, 0, 1]
    with pytest.raises(InvalidTransitionError):
        paper.apply_import(linked, paper.chair)
    with pytest.raises(InvalidTransitionError, match="dealt with"):
        compare(paper, asked, first)


def test_version_that_was_undone_no_longer_counts(paper, text):
    first = paper.import_draft(text, paper.chair)
    preview = paper.preview_import(text.replace("spring", "autumn"), paper.chair)
    paper.do(import_undo.undo_import, paper.chair, import_id=first.import_id)

    with pytest.raises(InvalidTransitionError, match="undone"):
        compare(paper, preview, first)
    assert not paper.apply_import(preview, paper.chair).is_applied
    assert paper.apply_import(preview, paper.chair).is_applied
    assert ADDED in draft(paper)


def test_chair_is_asked_once_and_only_about_the_latest_title(paper, text):
    editor = paper.group.add(Role.EDITOR, "UTWO")
    text = text.replace(TITLE, f"{TITLE} 2030")
    results = [
        paper.import_draft(text, editor),
        paper.import_draft(text.replace("spring", "autumn"), editor),
    ]
    assert [len(outline_requests(paper, each)) for each in results] == [1, 0]

    results.append(paper.import_draft(text.replace("2030", "2040"), editor))

    assert [len(outline_requests(paper, each)) for each in results] == [0, 0, 1]


@pytest.mark.parametrize(("name", "must_answer"), [("draft.md", True), ("b.md", False)])
def test_likely_version_is_imported_only_after_an_answer(paper, name, must_answer):
    text = draft(paper)
    paper.import_draft(text.replace("Seven", "Eight"), paper.chair)

    preview = paper.preview_import(text.replace("coast", "border"), paper.chair, name)

    assert (import_views.APPLY not in shown(preview)) == must_answer
    assert import_views.APPLY in shown(preview, is_version_known=True)


def test_colleagues_unrelated_file_is_not_asked_about(paper):
    text = draft(paper)
    paper.import_draft(text.replace("Seven", "Eight"), paper.chair)

    preview = paper.preview_import(text.replace("coast", "border"), paper.editor)

    assert preview.plan.candidate is None


@pytest.mark.parametrize("is_edited", [False, True])
def test_undo_removes_a_chapter_that_came_back_unless_it_was_edited(
    paper, text, is_edited
):
    first = paper.import_draft(without_part(text, "sec-foreword"), paper.chair)
    preview = compare(paper, paper.preview_import(text), first)
    paper.apply_import(preview, paper.chair)
    assert "{#sec-foreword}" in draft(paper)
    if is_edited:
        paper.write("foreword", f"{paper.body('foreword')}\nEnjoy it.\n")

    undone = paper.do(import_undo.undo_import, paper.chair, import_id=preview.import_id)

    assert ("{#sec-foreword}" in draft(paper)) is is_edited
    assert bool(undone.left) is is_edited


def test_request_about_an_earlier_title_is_redrawn(paper, text):
    database = paper.group.database
    editor = paper.group.add(Role.EDITOR, "UTWO")
    paper.import_draft(text.replace(TITLE, f"{TITLE} 2030"), editor)
    request = stored.messages(database, "paper_suggestions")[0]
    about = {"about": f"paper_import:{request.object_id}"}
    stored.update(database, "outbox", about, id=request.id)

    paper.import_draft(text.replace(TITLE, f"{TITLE} 2040"), editor)

    assert stored.column(database, "outbox.redraw_at", id=request.id)[0]
