"""Minutes list their meeting's decisions with the recorded outcomes, and no others."""

import pytest

from bot.domain.meetings.decisions import DecisionKind
from bot.domain.minutes.wordings import WordingError
from bot.services.minutes import commands as minutes
from bot.services.minutes import rewordings
from templates.common.text import markdown_inline
from templates.minutes import wordings

from support.meetings.monthly_minutes import after_first_minutes

NOTES = "Present: Anna Tamm\n\nDecision: The logo is green\nDecision: We buy a van\n"
LOGO = "- **D-1** The logo is green (adopted)\n"
VAN = "- **D-2** We buy a van (adopted)\n"


@pytest.fixture
def group(database):
    return after_first_minutes(database, NOTES)


def approve(group, number=1):
    revision = group.record(number).revision
    return group.do(minutes.approve, number=number, revision=revision)


def settle(group, *, is_record_right=True, number=1):
    first, *_ = group.do(rewordings.check, number=number)[1]
    return group.do(
        rewordings.settle,
        number=number,
        mention_key=first.key,
        is_record_right=is_record_right,
        escape=markdown_inline,
    )


def question(group):
    record, unsettled = group.do(rewordings.check, number=1)
    post = wordings.question(record, unsettled, sig_id=1, kept=0)
    return str([block.to_dict() for block in post.blocks])


@pytest.mark.parametrize(
    ("old", "new", "label"),
    [
        ("green (adopted)", "green (rejected)", "As recorded"),
        ("green (adopted)", "green (not adopted)", "As recorded"),
        ("green (adopted)", "green (adopted, if it's cheap)", "As recorded"),
        ("green (adopted)", "red (By vote; adopted; 5 in favour)", "As recorded"),
        ("- **D-1** The logo is green", "* D-1 The logo is red", "As recorded"),
        (VAN, f"{VAN}- **D-20** The chair gets a laptop (adopted)\n", "Remove line"),
        (VAN, f"{VAN}- **D-2** We buy a bus (adopted)\n", "Remove line"),
        (VAN, f"{VAN}- The chair gets a laptop\n", "Remove line"),
        (LOGO, "", "Add to list"),
        (VAN, "", "Add to list"),
    ],
)
def test_one_press_restores_the_list(group, old, new, label):
    original = group.record(1).newest.body
    group.edit(1, old, new)
    with pytest.raises(WordingError):
        approve(group)
    assert label in question(group)
    assert "As in the minutes" not in question(group)

    assert settle(group)

    assert group.record(1).newest.body == original
    assert approve(group).approval


@pytest.mark.parametrize("heading", ["", "## Decisions\n\n"])
def test_deleted_list_is_restored(group, heading):
    group.edit(1, f"{heading}{LOGO}{VAN}", "")

    settle(group)
    settle(group)

    assert f"## Decisions\n\n{LOGO}{VAN}" in group.record(1).newest.body + "\n"
    assert group.unsettled(1) == []


def test_outcome_in_the_minutes_never_changes_the_record(group):
    group.edit(1, "green (adopted)", "green (rejected)")

    assert not settle(group, is_record_right=False)
    assert group.decisions()[0] == (1, "The logo is green")


def test_decision_of_another_meeting_is_not_listed(group):
    group.save(2, "Decision: We print posters")

    group.edit(2, "posters (adopted)", f"posters (adopted)\n{VAN}")

    assert group.unsettled(2) == ["D-2 We buy a van (adopted)"]


def test_later_supersession_leaves_the_list_alone(group):
    group.after(2)

    group.group.decide("No van", kind=DecisionKind.RULING, supersedes=2)

    assert approve(group).approval


def test_outcome_may_leave_out_the_method(group):
    group.after(2)
    group.group.decide("We rent a bus", kind=DecisionKind.RULING)
    group.save(2, "We met.")

    group.edit(2, "(By the chair; adopted)", "(adopted)")

    assert group.unsettled(2) == []


def test_deleted_ruling_is_missing(group):
    group.after(2)
    group.group.decide("We rent a bus", kind=DecisionKind.RULING)
    group.save(2, "We met.")
    group.edit(2, "- **D-3** We rent a bus (By the chair; adopted)\n", "")

    assert settle(group, number=2)

    assert "**D-3** We rent a bus" in group.record(2).newest.body


def test_later_decision_is_not_missing(group):
    group.group.decide("We hire a driver", kind=DecisionKind.RULING)

    assert group.unsettled(1) == []


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("Decision: We buy a van", "Decision: We buy a van\n\n- D-7 was recalled"),
        ("## Decisions", "## Agenda\n\n- D-7 and its effects\n\n## Decisions"),
        (VAN, f"{VAN}  - Piet will look for one.\n"),
    ],
)
def test_notes_and_remarks_are_free_text(group, old, new):
    group.edit(1, old, new)

    assert group.unsettled(1) == []


def test_rewritten_minutes_need_no_list(group):
    group.edit(1, group.record(1).newest.body, "# Our call\n\n## Decisions\n\n- A van")

    assert approve(group).approval


@pytest.mark.parametrize("notes", ["We rent a bus", "adopted"])
def test_notes_that_are_part_of_an_entry_do_not_hide_it(group, notes):
    group.after(2)
    group.group.decide("We rent a bus", kind=DecisionKind.RULING)

    group.save(2, notes)

    assert group.unsettled(2) == []
