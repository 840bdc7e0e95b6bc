"""An old file never undoes a correction, an erasure or an owner's change."""

from datetime import date

import pytest

from bot.services.actions import commands as actions
from bot.services.minutes import commands as minutes
from bot.services.minutes import restorations
from bot.services.minutes.notes import drafts
from templates.minutes import document

from support.databases import stored
from support.meetings.monthly_minutes import (
    after_first_minutes,
    owner_of,
    shown,
    table,
)

pytestmark = pytest.mark.extended

ROOM = "1 | Book a room | Anna Tamm | 1 June 2027 | Open"
NOTES = "Present: Anna Tamm\n\nDecision: Buy a van\n\n" + table(ROOM)
EDITS = [
    ("| Book a room", "| Book a large room"),
    ("| Anna Tamm", "| Piet Sousa"),
    ("| 1 June", "| 9 June"),
    ("| Open", "| Done"),
]


@pytest.fixture
def group(database):
    return after_first_minutes(database, NOTES)


def state(group):
    return [(a.title, owner_of(a), a.due_on, a.status) for a in group.actions()]


@pytest.mark.parametrize(("old", "new"), EDITS)
def test_copy_of_the_unedited_file_keeps_an_edit(group, old, new):
    group.save(2, NOTES)
    before = state(group)
    group.confirm(group.correct(2, old, new))
    edited = state(group)
    assert edited != before

    for number in (2, 3, 4):
        group.save(number, NOTES)
        assert state(group) == edited

    group.confirm(group.correct(2, new, old))
    assert state(group) == before


def test_copy_keeps_a_status_chosen_in_the_preview(group):
    token = group.preview(2, table(ROOM)).draft.token
    (action,) = group.actions()
    values = {"text": action.title, "owners": [action.owner], "status": "done"}
    group.confirm(group.do(drafts.edit_item, token=token, index=0, values=values))

    group.save(3, table(ROOM))

    assert group.statuses() == ["done"]


@pytest.mark.parametrize("number", [2, 3])
def test_copy_does_not_restore_an_erased_name(group, number):
    row = table("2 | Ask Jo Doe for the slides | Anna Tamm | | Open")
    group.save(2, row)
    title = "Ask […] for the slides"
    stored.update(group.database, "action_item", {"title": title}, id=2)
    texts = {"text": title, "read_text": title}
    stored.update(group.database, "statement", texts, action_id=2)

    group.save(number, row)

    assert [action.title for action in group.actions()[1:]] == [title]


def test_restoring_withdrawn_minutes_restores_their_records(group):
    group.confirm(group.correct(1, "| Anna Tamm", "| Piet Sousa"))
    group.do(actions.set_due_date, number=1, due_on=date(2027, 8, 1))

    def records():
        return state(group), group.decisions(), group.record(1).meeting.attendance

    before = records()
    group.withdraw(1)
    withdrawn = records()

    group.do(restorations.restore, number=1, revision=2)

    assert records() == before
    group.withdraw(1)
    assert records() == withdrawn


def test_updating_records_keeps_an_edit_to_the_attendance(group):
    group.edit(1, "## Present\n", "## Present\n\nAlso a visitor.\n")

    group.confirm(group.correct(1, "a van", "a bus"))

    assert "Also a visitor." in group.record(1).newest.body


@pytest.mark.parametrize("status", ["Postponed to 3 July", "Done except PL", "Parked"])
def test_status_that_is_not_applied_is_pointed_out(group, status):
    text = shown(group.preview(2, table(ROOM.replace("Open", status))))

    assert "Please check the status or date of 1 item" in text


def test_struck_through_row_is_pointed_out(group):
    row = ROOM.replace("Book a room", "~~Book a room~~")

    assert "Please check the status" in shown(group.preview(2, table(row)))


def test_struck_through_value_is_replaced_by_the_one_beside_it(group):
    group.save(2, table(ROOM.replace("Anna Tamm", "~~Anna Tamm~~ Piet Sousa")))

    assert [owner_of(action) for action in group.actions()] == ["Piet Sousa"]


def test_rewritten_row_with_the_same_owner_and_date_is_asked_about(group):
    row = ROOM.replace("1 | Book a room", " | Reserve the venue")

    assert "Same as A-1" in shown(group.preview(2, table(row)))


def test_correction_that_would_revive_a_later_copy_starts_unticked(group):
    group.do(actions.set_due_date, number=1, due_on=date(2027, 8, 1))
    group.save(2, NOTES)
    group.save(3, NOTES)

    assert "later minutes" in group.save(2, NOTES.replace("June", "August"))

    assert group.actions()[0].due_on == date(2027, 8, 1)


@pytest.mark.parametrize("order", [(1, 2), (2, 1)])
def test_typo_corrected_in_both_minutes_keeps_the_owners_date(group, order):
    group.do(actions.set_due_date, number=1, due_on=date(2027, 8, 1))
    group.save(2, NOTES)
    first, second = order
    view = group.preview(first, NOTES.replace("1 June", "8 June"))
    group.confirm(view, dict.fromkeys(range(len(view.draft.items)), True))

    assert "later minutes" not in group.save(second, NOTES.replace("1 June", "8 June"))

    assert group.actions()[0].due_on == date(2027, 8, 1)


@pytest.mark.parametrize("changed_in", [1, 2])
def test_copy_of_an_outdated_file_does_not_override_the_owner(group, changed_in):
    group.save(changed_in, NOTES.replace("1 June", "8 June"))
    group.do(actions.set_due_date, number=1, due_on=date(2027, 8, 1))

    assert ("older file" in group.save(3, NOTES)) is (changed_in == 2)

    assert group.actions()[0].due_on == date(2027, 8, 1)


def test_corrected_decision_is_recognised_months_later(group):
    group.save(1, "Decision: The budget for the fair is 900 euros")
    group.save(1, "Decision: The budget for the fair is 950 euros")
    group.save(2, NOTES)
    before = group.decisions()

    group.save(3, "Decision: The budget for the fair is 900 euros")

    assert group.decisions() == before


def test_preview_says_that_a_reopened_share_stays_open(group):
    row = "2 | Send the logos | All | 1 July 2027 | Done: PT"
    group.save(2, table(row))
    group.do(actions.reopen, number=2)

    assert "but staying open: A-2." in group.save(3, table(row))


def test_withdrawing_first_does_not_let_a_correction_override_the_owner(group):
    group.do(actions.set_due_date, number=1, due_on=date(2027, 8, 1))
    group.save(2, NOTES)
    group.withdraw(1)

    assert "later minutes of M-2" in group.save(1, NOTES.replace("June", "July"))

    assert group.actions()[0].due_on == date(2027, 8, 1)


@pytest.mark.parametrize(
    ("first", "corrected"),
    [
        (NOTES.replace("June", "July"), NOTES),
        (NOTES.replace("Open", "Done"), NOTES),
        (NOTES, NOTES.replace("Open", "Done")),
        (NOTES, NOTES.replace("| Anna Tamm", "| Piet Sousa")),
        (NOTES + "| 2 | Send the slides | Anna Tamm | | Open |\n", NOTES),
    ],
)
@pytest.mark.parametrize("is_withdrawn", [False, True])
def test_copy_of_an_uncorrected_file_keeps_the_correction(
    group, first, corrected, is_withdrawn
):
    group.save(2, first)
    if is_withdrawn:
        group.withdraw(2)
    group.save(2, corrected)
    before = state(group)

    for number in (3, 4):
        assert "M-2 said before they were corrected" in group.save(number, first)
        assert state(group) == before


def test_misfiled_minutes_apply_once_sent_for_their_own_meeting(group):
    group.do(actions.set_due_date, number=1, due_on=date(2027, 8, 1))
    notes = NOTES.replace("June", "July") + "| 2 | Send slides | Anna Tamm | | Open |\n"
    group.save(1, notes)
    group.save(1, NOTES)

    group.save(2, notes)

    assert group.statuses() == ["open", "open"]
    assert group.actions()[0].due_on == date(2027, 7, 1)


def test_withdrawal_adds_nothing_to_the_next_minutes(group):
    group.save(2, NOTES)
    text = document.text_of(group.record(2))

    group.withdraw(1)

    assert document.text_of(group.record(2)) == text
    group.do(minutes.approve, number=2, revision=1)


def test_typo_corrected_month_by_month_never_overrides_the_owner(group):
    group.do(actions.set_due_date, number=1, due_on=date(2027, 8, 1))
    group.save(2, NOTES)
    group.save(3, NOTES)

    for number in (1, 2, 3, 4):
        group.save(number, NOTES.replace("1 June", "8 June"))
        assert group.actions()[0].due_on == date(2027, 8, 1)


def test_corrected_cluster_is_not_closed_when_its_cell_grows(group):
    row = "2 | Send the logos | All | 1 July 2027 | "
    group.save(2, table(row + "Done: PT"))
    group.save(2, table(row + "Open"))

    assert "before they were corrected" in group.save(3, table(row + "Done: PT, EE"))


def test_undo_takes_back_an_edit_together_with_its_effects(group):
    before = group.record(1).newest, group.decisions()
    group.confirm(group.correct(1, "a van", "a bus"))

    _, preview = group.undo(1)

    assert (group.record(1).newest, group.decisions()) == before
    assert "a bus" in preview.draft.correction.body


def test_preview_after_undo_keeps_its_ticks(group):
    group.save(1, NOTES.replace("Open", "Done"))
    group.save(2, NOTES)

    _, preview = group.undo(2)
    group.confirm(preview)

    assert group.statuses() == ["done"]


def test_renumbered_row_with_a_relative_date_keeps_its_action(group):
    row = "| Paint the stand | Anna Tamm | Next meeting |"
    group.save(1, table(ROOM, f"7 {row} Open"))
    group.save(2, table(f"7 {row} Done"))
    assert group.preview(3, table(f"5 {row} Done")).draft.items[0].numbers == (2,)
    group.do(actions.reopen, number=2)

    group.save(3, table(f"5 {row} Open"))

    assert len(group.actions()) == 2


def test_finished_action_is_listed_although_its_row_says_open(group):
    group.do(actions.complete, number=1)

    group.save(2, NOTES)

    assert "Completed since" in group.record(2).newest.body


def test_copy_does_not_bring_back_a_decision_that_was_taken_out(group):
    group.save(1, table(ROOM))
    before = group.decisions()

    assert "before they were corrected" in group.save(2, NOTES)

    assert group.decisions() == before


def test_correction_to_open_never_closes_the_action(group):
    done = table(ROOM.replace("Open", "Done"))
    group.save(2, done)
    group.do(actions.reopen, number=1)
    assert "Closed in these notes, but staying open: A-1" in group.save(3, done)

    assert "later minutes of M-3" in group.save(2, table(ROOM))

    assert group.statuses() == ["open"]


def test_minutes_that_were_only_sent_again_are_not_called_corrected(group):
    row = "2 | Send the logos | All | 1 July 2027 | Done"
    group.save(2, table(f"{row}: PT"))
    group.undo(2)
    group.save(2, table(f"{row}: PT"))
    group.do(actions.reopen, number=2)

    assert "were corrected" not in group.save(3, table(row))


def test_removed_row_with_another_date_is_not_called_a_copy(group):
    group.save(1, "Decision: Buy a van")

    assert "were corrected" not in group.save(2, table(ROOM.replace("June", "July")))


def test_older_files_date_does_not_undo_later_minutes(group):
    group.save(2, NOTES.replace("1 June", "9 June"))

    assert "copied from an older file" in group.save(3, NOTES)
    assert group.actions()[0].due_on == date(2027, 6, 9)


@pytest.mark.parametrize("text", ["Buy a red van", "We rent a bus"])
def test_leftover_decision_is_not_recorded_again_unasked(group, text):
    group.group.decide("We rent a bus")
    group.reword("Buy a red van")
    group.save(2, "Decision: Meet in Porto")
    before = group.decisions()

    assert "has the same wording" in group.save(3, f"Decision: {text}.")
    assert group.decisions() == before


def test_copy_without_its_lists_keeps_no_printed_numbers(group):
    printed = group.printed(1)
    copy = printed[printed.index("Decision:") :]
    assert "Buy a van (D-1)" in copy

    group.save(2, copy)

    assert group.actions()[0].title == "Book a room"
    assert "(D-1)" not in group.record(2).newest.body


def test_own_attendance_replaces_the_untouched_list_of_a_copy(group):
    printed = group.printed(1)
    first = group.record(1).meeting.attendance.present

    group.save(2, printed.replace("Present: Anna Tamm", "Present: Piet Sousa"))

    (present,) = group.record(2).meeting.attendance.present
    assert present not in first


@pytest.mark.parametrize("name", ["Lisbon Health Cluster", "Tom Bell"])
def test_copied_apologies_are_only_kept_as_text_if_not_recorded(group, name):
    printed = group.printed(1)
    copy = printed.replace("Cluster\n", f"Cluster\n\nApologies: {name}.\n", 1)

    group.save(2, copy)

    assert group.record(2).newest.body.count(f"Apologies: {name}.") == 1


@pytest.mark.parametrize("text", ["We rent a bus", "We rent a tram"])
def test_copy_prints_an_entry_of_the_old_list_only_if_overwritten(group, text):
    group.group.decide("We rent a bus")
    group.edit(1, "Buy a van", "Buy a van\n\nThe end.")
    printed = group.printed(1)

    group.save(2, printed.replace("We rent a bus", text))

    assert (text in group.record(2).newest.body) == (text == "We rent a tram")
