"""Undoing decisions on practices, and requesting changes with one comment."""

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    StaleVersionError,
)
from bot.domain.practices import PracticeLabel
from bot.domain.practices import PracticeStatus as Status
from bot.services import inbox, practices
from bot.services.practices import reopening, reviews
from storage.practices import records as practice_rows

from support.databases import stored
from support.practices.review_group import ACCEPT, CHANGES, ReviewGroup

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return ReviewGroup(database)


@pytest.fixture
def accepted(group):
    practice = group.submit(title="First")
    return group.run(practices.accept, "chair", practice, label=PracticeLabel.GOOD)


def printed(group):
    with group.database.read() as session:
        numbered = practice_rows.list_numbered(session, group.sig.id)
    return [practice.content.title for practice in numbered if practice.is_printable]


def waiting(group):
    pending = inbox.read(group.database, group.clock, group.people["chair"])
    return [practice.content.title for practice in pending.acceptable]


def test_reopened_practice_leaves_the_paper_for_the_inbox(group, accepted):
    reopened = group.run(practices.reopen, "chair", accepted)

    assert (reopened.accepted_at, reopened.label) == (None, None)
    assert (printed(group), waiting(group)) == ([], ["First"])
    assert group.messages("practice_reopened") == ["author"]
    assert group.messages("review_asked") == ["denmark", "portugal"] * 2


def test_undoing_an_accepted_edit_keeps_the_earlier_text(group, accepted):
    group.edit("author", accepted, title="Second")
    group.run(practices.accept, "chair", accepted)

    group.run(practices.reopen, "chair", accepted)

    assert (printed(group), waiting(group)) == (["First"], ["Second"])


def test_undoing_a_rejected_edit_brings_the_edit_back(group, accepted):
    group.edit("author", accepted, title="Second")
    group.run(practices.reject, "chair", accepted, reason="No.")

    group.run(practices.reopen, "chair", accepted)

    assert (printed(group), waiting(group)) == (["First"], ["Second"])


def test_only_leaders_undo_a_rejection(group):
    practice = group.run(practices.reject, "chair", group.submit(), reason="No.")

    for name in ("author", "france"):
        with pytest.raises(NotAllowedError):
            group.run(practices.reopen, name, practice)

    assert group.run(practices.reopen, "chair", practice).status is Status.SUBMITTED


@pytest.mark.parametrize("name", ["author", "near_editor", "denmark"])
def test_acceptance_is_undone_only_by_those_who_may_accept(group, accepted, name):
    with pytest.raises(NotAllowedError):
        group.run(practices.reopen, name, accepted)


@pytest.mark.parametrize(("by", "other"), [("author", "chair"), ("chair", "author")])
def test_withdrawal_is_undone_by_the_side_that_made_it(group, accepted, by, other):
    group.run(practices.withdraw, by, accepted)

    with pytest.raises(NotAllowedError, match="restore"):
        group.run(practices.reopen, other, accepted)
    group.run(practices.reopen, by, accepted)

    assert (printed(group), waiting(group)) == ([], ["First"])


def test_undo_button_restores_a_withdrawn_practice_as_it_was(group, accepted):
    withdrawn = group.run(practices.withdraw, "author", accepted)

    group.run(practices.reopen, "author", accepted, version=withdrawn.version)

    assert (printed(group), waiting(group)) == (["First"], [])
    assert group.messages("review_asked") == ["denmark", "portugal"]


def test_restored_idea_still_needs_permission(group):
    idea = group.share(what="We call every patient after discharge.")
    group.run(practices.withdraw, "author", idea)

    assert group.run(practices.reopen, "author", idea).status is Status.IDEA


def test_undo_button_does_not_undo_a_later_decision(group, accepted):
    group.run(practices.reopen, "chair", accepted, version=accepted.version)
    group.run(practices.reject, "chair", accepted, reason="No.")

    with pytest.raises(StaleVersionError, match="is now rejected"):
        group.run(practices.reopen, "chair", accepted, version=accepted.version)


def test_undecided_practice_has_nothing_to_undo(group):
    with pytest.raises(InvalidTransitionError, match="no decision to undo"):
        group.run(practices.reopen, "chair", group.submit())


def test_replaced_practice_is_accepted_again(group, accepted):
    newer = group.run(practices.accept, "chair", group.submit(title="Newer"))
    group.run(practices.supersede, "chair", accepted, newer=newer.number)

    assert group.run(practices.reopen, "chair", accepted).superseded_by is None
    assert printed(group) == ["First", "Newer"]


def test_overruled_request_for_changes_does_not_come_back(group):
    practice = group.submit()
    group.review("denmark", practice, CHANGES)
    assert group.messages("practice_nudge")
    group.run(practices.reopen, "chair", practice)

    task = group.review("portugal", practice, ACCEPT)

    assert task.practice.status is Status.UNDER_REVIEW
    assert group.messages("practice_nudge") == []


def test_comment_reaches_the_author_once_and_their_form(group):
    practice = group.submit(title="First")

    for _ in range(2):
        sent = group.run(practices.request_changes, "chair", practice, comment="When?")

    assert group.messages("practice_changes") == ["author"]
    author = group.people["author"]
    remarks = reviews.remarks(group.database, group.clock, author, practice=sent)
    assert [*remarks.values()] == [("When?",)]
    assert waiting(group) == []
    group.edit("author", practice, title="Second")
    assert waiting(group) == ["Second"]


@pytest.mark.parametrize("comment", [" ", "x" * 501])
def test_invalid_comment_sends_nothing(group, comment):
    with pytest.raises(InvalidInputError):
        group.run(practices.request_changes, "chair", group.submit(), comment=comment)

    assert group.messages("practice_changes") == []


def test_undoing_several_acceptances_names_those_that_stay(group, accepted):
    others = [group.submit("member", title=title) for title in ("Edited", "Plain")]
    for practice in others:
        group.run(practices.accept, "chair", practice)
    group.edit("chair", others[0], summary="Changed since.")
    revisions = {practice.id: 1 for practice in (accepted, *others)}

    own, changed = reopening.reopen_all(
        group.database, group.clock, group.people["near_editor"], revisions=revisions
    )

    assert own.startswith("P-1 is from your own cluster")
    assert changed.startswith("P-2 has changed since then")
    assert printed(group) == ["First", "Edited"]


@pytest.mark.parametrize("use_case", [practices.reopen, reopening.require_reopenable])
def test_refusal_does_not_reveal_the_status(group, use_case):
    with pytest.raises(NotAllowedError):
        group.run(use_case, "denmark", group.submit())


def test_check_before_reopening_refuses_the_same_people(group, accepted):
    group.run(reopening.require_reopenable, "france", accepted)
    with pytest.raises(NotAllowedError, match="own cluster"):
        group.run(reopening.require_reopenable, "near_editor", accepted)


def test_imported_practice_has_no_rejected_edit_to_bring_back(group, accepted):
    stored.update(group.database, "practice", {"reason": "No."})

    group.run(practices.reopen, "chair", accepted)

    assert (printed(group), waiting(group)) == ([], ["First"])


def test_only_the_author_restores_what_an_unknown_person_withdrew(group, accepted):
    stored.update(group.database, "practice", {"status": Status.WITHDRAWN})

    with pytest.raises(NotAllowedError, match="Only its author"):
        group.run(practices.reopen, "chair", accepted)
