"""Restoring a version of the minutes brings back everything that it recorded."""

import pytest

from bot.domain.common.errors import InvalidTransitionError, NotAllowedError
from bot.services.actions import commands as actions
from bot.services.minutes import restorations
from templates.minutes import messages

from support.meetings.listed_minutes import FRENCH, GREEN, NOTES, ROOM, SLIDES, body
from support.meetings.monthly_minutes import after_first_minutes

pytestmark = pytest.mark.extended

CHANGES = {
    "added line": lambda group: group.confirm(
        group.correct(1, ROOM, f"{ROOM}\n{SLIDES}")
    ),
    "deleted line": lambda group: group.confirm(group.correct(1, f"{GREEN}  \n", "")),
    "edited date": lambda group: group.confirm(group.correct(1, "1 June", "9 June")),
    "unticked edit": lambda group: group.confirm(
        group.edit(1, "1 June", "9 June"), {0: False}
    ),
    "corrected list": lambda group: group.confirm(
        group.edit_item(group.lists(1), 2, text="Rent a hall", status="cancelled")
    ),
    "withdrawn decision": lambda group: group.withdraw_decision(1, 1),
    "reworded and withdrawn": lambda group: (
        group.save(1, NOTES.replace("green", "very green")),
        group.reword("The logo is red"),
        group.withdraw_decision(1, 1),
    ),
    "other notes": lambda group: group.save(1, f"Present: Piet Sousa\n\n{FRENCH}"),
    "kept decision": lambda group: group.save(1, f"{FRENCH}\n{ROOM}", {2: False}),
    "moved notes": lambda group: (group.save(2, FRENCH), group.move(2, 1)),
}
changes = pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES)


@pytest.fixture
def group(database):
    return after_first_minutes(database, NOTES)


def state(group):
    return (
        body(group),
        group.record(1).meeting.attendance,
        [text for meeting, text in group.decisions() if meeting],
        [(a.title, a.owner, a.due_on) for a in group.actions() if a.is_open],
    )


@changes
def test_restoring_goes_back_and_forth_without_a_question(group, change):
    first = state(group)
    change(group)
    second = state(group)
    revision = group.record(1).revision

    assert group.restore(1, 1) is None
    assert state(group) == first != second

    assert group.restore(1, revision) is None
    assert state(group) == second


@changes
@pytest.mark.parametrize("steps", ["undo", "withdraw", "undo withdraw"])
def test_withdrawn_version_comes_back_as_it_was(group, change, steps):
    change(group)
    before = state(group)
    revision = group.record(1).revision
    for step in steps.split():
        getattr(group, step)(1)

    assert group.restore(1, revision) is None
    assert state(group) == before


@changes
def test_restoring_twice_makes_one_version(group, change):
    change(group)
    group.restore(1, 1)
    revision = group.record(1).revision

    group.restore(1, 1)

    assert group.record(1).revision == revision


def test_edit_is_restored_with_its_answer(group):
    CHANGES["edited date"](group)
    edited = state(group)
    group.restore(1, 1)

    assert group.restore(1, 2) is None
    assert state(group) == edited


def test_unanswered_edit_is_asked_about_again(group):
    group.edit(1, "1 June", "9 June")
    group.withdraw(1)

    assert group.restore(1, 2).draft.has_proposals


def test_owners_own_change_outlasts_a_restoration(group):
    CHANGES["edited date"](group)
    group.do(actions.complete, number=1)

    group.restore(1, 1)

    assert group.statuses() == ["done"]


def test_rewording_is_taken_back_and_restored(group):
    group.reword("The logo is red")

    for revision, text in enumerate(["The logo is green", "The logo is red"], start=1):
        assert group.restore(1, revision) is None
        assert group.decisions()[0] == (1, text)
        assert body(group).count(text) == 2


def test_wording_of_a_decision_from_slack_is_restored_too(group):
    group.group.decide("We rent a bus")
    group.edit(1, ROOM, f"{ROOM}\n\nThe end.")
    group.reword("We rent a tram", number=3)

    assert group.restore(1, 2) is None
    assert group.decisions()[2] == (1, "We rent a bus")


def test_restored_wording_outlasts_the_withdrawal_of_a_copy(group):
    group.reword("The logo is red")
    group.withdraw(1)
    group.restore(1, 1)
    group.withdraw(1)

    group.save(1, NOTES)

    assert group.decisions()[0] == (1, "The logo is green")


def test_notes_that_were_set_aside_apply_when_sent_again(group):
    CHANGES["other notes"](group)
    second = state(group)
    group.restore(1, 1)

    CHANGES["other notes"](group)

    assert state(group) == second


def test_restored_version_can_be_moved_on_its_own(group):
    CHANGES["other notes"](group)
    second = state(group)
    group.restore(1, 1)
    group.after(2)

    group.move(1, 2)

    assert state(group)[:2] == second[:2]
    assert [meeting for meeting, _ in group.decisions()] == [2, 2, 1]
    assert "Restored" not in group.record(2).newest.reason


def test_approval_is_taken_back_and_offered_again(group):
    group.save(2, FRENCH)
    group.save(2, group.template(2).replace(") |  |", ") | Yes |"))
    with pytest.raises(NotAllowedError):
        group.do(restorations.restore, "editor", number=2, revision=1)

    group.restore(2, 1)

    assert group.record(1).approval is None
    assert "Awaiting approval again: M-1" in messages.restored(group.record(2)).text
    group.confirm(group.restore(2, 2))
    assert group.record(1).approval.meeting == 2


@pytest.mark.parametrize("is_restored", [False, True])
def test_moved_minutes_are_not_restored_beside_their_copy(group, is_restored):
    if is_restored:
        group.withdraw(1)
        group.restore(1, 1)
    group.after(2)
    group.move(1, 2)

    with pytest.raises(InvalidTransitionError, match="moved to M-2"):
        group.restore(1, 1)

    group.withdraw(2)
    assert group.restore(1, 1) is None
