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
        (f"\n{LOGO}", "", "Add to list"),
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


def apply_edit(group, old, new):
    result = group.confirm(group.edit(1, old, new))
    assert result.is_posted
    return result.record.newest.body


def test_decision_added_to_the_notes_is_listed(group):
    body = apply_edit(group, ": We buy a van", ": We buy a van\nDecision: We go French")

    assert f"{LOGO}{VAN}- **D-3** We go French (adopted)\n" in body


def test_action_added_to_the_notes_is_listed(group):
    added = "Action: Anna Tamm to book a room by 1 June 2027"

    body = apply_edit(group, ": We buy a van", f": We buy a van\n{added}")

    assert f"{VAN}\n## Actions\n\n- **A-1** Book a room (" in body


def test_decision_that_replaces_another_in_the_notes_is_listed(group):
    body = apply_edit(group, ": We buy a van", ": No vehicle, only trains from now on")

    assert f"{LOGO}- **D-3** No vehicle, only trains from now on (adopted)\n\n" in body
    assert "withdrawn" not in body


def test_withdrawn_decision_is_marked_in_the_notes(group):
    body = apply_edit(group, LOGO, "")

    assert "Decision: The logo is green (D-1 withdrawn)" in body
    assert group.edit(1, "Anna Tamm", "Anna") is None


@pytest.mark.parametrize("remark", ["- see the budget", "Piet will check (in May)"])
def test_remark_does_not_become_part_of_the_wording(group, remark):
    assert group.edit(1, "van (adopted)", f"van (adopted) {remark}") is None

    body = apply_edit(group, "** We buy a van", "** We buy a bus")

    assert group.decisions()[1] == (1, "We buy a bus")
    assert f"We buy a bus (adopted) {remark}\n" in body
    assert body.count("We buy a bus") == 2


def test_remark_does_not_become_part_of_an_action(group):
    group.save(1, f"{NOTES}Action: Anna Tamm to book a room by 1 June 2027")

    assert group.edit(1, "June 2027)", "June 2027) - see the budget") is None
    apply_edit(group, "** We buy a van", "** We buy a bus")

    assert group.edit(1, " - see the budget", "") is None


def test_withdrawal_is_not_marked_inside_another_sentence(group):
    group.edit(
        1, "Decision: We buy a van", "Decision: We buy a van\n\nIf we buy a van."
    )

    assert apply_edit(group, VAN, "").count("withdrawn") == 1


def test_restoring_a_version_offers_its_withdrawn_decision_again(group):
    apply_edit(group, LOGO, "")

    group.do(minutes.restore, number=1, revision=1)
    group.confirm(group.changes(1))

    assert group.decisions()[0] == (1, "The logo is green")
    assert group.unsettled(1) == []


def test_last_entry_can_be_withdrawn(group):
    apply_edit(group, LOGO, "")

    apply_edit(group, VAN, "")

    assert [meeting for meeting, _ in group.decisions()] == [None, None]


@pytest.mark.parametrize(
    ("old", "added"),
    [
        ("van (adopted)", " Piet was against."),
        ("## Present\n\n", "A visitor from the ministry came.\n\n"),
        (": We buy a van", "\n\n### Afterwards\n\nPiet showed his slides."),
    ],
)
def test_edits_survive_a_move_and_corrected_notes(group, old, added):
    group.edit(1, old, old + added)
    group.after(2)

    group.move(1, 2)
    assert group.record(2).newest.body.count(added) == 1
    assert group.record(2).newest.body.startswith("# Minutes of M-2")

    group.save(2, NOTES.replace("Anna Tamm\n", "Anna Tamm\n\nWe met online.\n"))
    assert group.record(2).newest.body.count(added) == 1


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (": We buy a van", ": We buy a van\nDecision: We go French"),
        (
            ": We buy a van",
            ": We buy a van\nAction: Anna to book a room by 1 June 2027",
        ),
        (": We buy a van", ": No vehicle, only trains from now on"),
        ("** We buy a van", "** We buy a bus"),
        (LOGO, ""),
    ],
)
def test_applied_edit_is_moved_once(group, old, new):
    edited = apply_edit(group, old, new)
    group.after(2)

    group.move(1, 2)

    moved = group.record(2).newest.body
    assert moved.partition("## Decisions")[2] == edited.partition("## Decisions")[2]
    assert group.unsettled(2) == []
