"""A correction that is taken back leaves the printed text, whatever is pending."""

import pytest

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Role
from bot.services import inbox, practices
from bot.services.practices import corrections
from bot.services.whitepaper.paper_import import undo as import_undo
from templates.practices.corrections import author_message

from support.paper.corrected_paper import NIGHT_LINE, seed_records

pytestmark = pytest.mark.extended


@pytest.fixture
def paper(database):
    return seed_records(database)


def correct(paper, by):
    paper.import_draft(paper.draft().replace("Nurses was", "Nurses were"), by)


def first_correction(paper):
    return paper.group.messages(MessageKind.PRACTICE_CORRECTED)[0].object_id


def object_to(paper):
    paper.do(
        corrections.object_to,
        paper.author,
        correction_id=first_correction(paper),
        reason="",
    )


def restore(paper):
    paper.do(
        corrections.decide,
        paper.chair,
        correction_id=first_correction(paper),
        restores=True,
    )


def undo(paper, by=None):
    (latest,) = paper.do(import_undo.recent_imports, paper.chair)
    return paper.do(
        import_undo.undo_import, by or paper.chair, import_id=latest.import_id
    )


def authors_colleague(paper):
    return paper.group.add(Role.EDITOR, "UCOLLEAGUE", paper.group.estonia)


@pytest.mark.parametrize("take_back", [restore, undo])
@pytest.mark.parametrize("also", [{}, {"description": NIGHT_LINE.description}])
def test_printed_text_is_restored_and_a_later_edit_still_waits(paper, take_back, also):
    correct(paper, paper.chair)
    object_to(paper)
    paper.edit_in_slack(1, paper.author, transfer="Ask the porters.", **also)

    take_back(paper)

    draft = paper.draft()
    assert "Nurses was" in draft
    assert "porters" not in draft
    waiting = paper.do(inbox.read, paper.chair)
    (edit,) = waiting.edits
    assert edit.content.description == NIGHT_LINE.description
    assert edit.content.transfer == "Ask the porters."
    assert not waiting.objections


def test_undone_correction_leaves_nothing_to_approve(paper):
    editor = authors_colleague(paper)
    correct(paper, editor)
    assert paper.practice(1).has_pending_revision

    assert not undo(paper, editor).left

    assert not paper.practice(1).has_pending_revision


def test_approved_correction_is_not_undone_without_approval(paper):
    editor = authors_colleague(paper)
    correct(paper, editor)
    paper.do(practices.accept, paper.chair, practice_id=paper.practice(1).id)

    assert undo(paper, editor).left == ("P-1",)

    assert "Nurses were" in paper.draft()


def test_author_is_not_asked_to_object_to_an_undo(paper):
    correct(paper, paper.chair)
    undo(paper)
    group = paper.group
    _, message = group.messages(MessageKind.PRACTICE_CORRECTED)

    views = corrections.load_batch(group.database, message)

    shown = str(author_message(views).content())
    assert "have undone" in shown
    assert "Object" not in shown


def test_edit_that_awaits_approval_is_not_shown_as_reversed_by_others(paper):
    draft = paper.draft().replace("Nurses was", "Nurses were")
    paper.edit_in_slack(1, transfer="Ask the porters.")
    paper.edit_in_slack(1, paper.author, organisation="Lakeside Clinic")

    kept = str(paper.import_draft(draft).plan.kept)

    assert "porters" in kept
    assert "Nurses were" not in kept


def test_undo_is_not_called_the_chairs_decision(paper):
    correct(paper, paper.chair)
    object_to(paper)
    undo(paper)

    with pytest.raises(InvalidTransitionError, match="have been reversed"):
        object_to(paper)
