"""An edit and corrected notes that change the same line."""

from datetime import date
from itertools import permutations

import pytest

from support.meetings.listed_minutes import FRENCH, GREEN, NOTES, ROOM, body, refs
from support.meetings.monthly_minutes import after_first_minutes, owner_of

CELLS = {
    "owner": ("room | Tallinn Health Cluster", "room | Piet Sousa"),
    "due": ("1 June", "9 June"),
    "status": ("June 2027 |  |", "June 2027 | Done |"),
}


@pytest.fixture
def group(database):
    return after_first_minutes(database, NOTES)


def changed_cells(group):
    (action,) = group.actions()
    changes = {
        "owner": owner_of(action) == "Piet Sousa",
        "due": action.due_on == date(2027, 6, 9),
        "status": not action.is_open,
    }
    return {name for name, is_changed in changes.items() if is_changed}


@pytest.mark.parametrize("is_put_back", [False, True])
@pytest.mark.parametrize(("edited", "resent"), list(permutations(CELLS, 2)))
def test_cells_of_a_templates_row_both_apply(group, edited, resent, is_put_back):
    group.after(2)
    file = group.template(2)
    edit = CELLS[edited]
    if is_put_back:
        file = file.replace(*edit)
        edit = edit[::-1]
    group.save(2, file)
    group.confirm(group.edit(2, *edit))
    file = file.replace(*CELLS[resent])

    for _ in range(2):
        group.save(2, file)

        assert changed_cells(group) == ({resent} if is_put_back else {edited, resent})
        assert not (group.changes(2) and group.changes(2).draft.has_proposals)


def test_unticked_cell_of_a_templates_row_stays_unsaved(group):
    group.after(2)
    file = group.template(2)
    group.save(2, file)
    group.confirm(group.edit(2, *CELLS["due"]), {0: False})

    group.save(2, file.replace(*CELLS["owner"]))

    assert changed_cells(group) == {"owner"}


def test_deleted_action_stays_deleted_while_it_is_unticked(group):
    group.confirm(group.edit(1, ROOM, ""))

    for _ in range(2):
        group.save(1, NOTES.replace("1 June", "9 June"))

        assert group.statuses() == ["cancelled"]
        assert "book a room" not in body(group)


def test_decision_written_over_a_remark_outlasts_its_deletion(group):
    group.save(1, f"It was cold.\n\n{NOTES}")
    group.confirm(group.edit(1, "It was cold.", FRENCH))

    group.save(1, NOTES)

    assert FRENCH in body(group)


def test_withdrawal_does_not_pass_to_a_new_decision(group):
    group.withdraw_decision(1, 1)

    view = group.preview(1, NOTES.replace("The logo", "In print the logo"))

    assert group.confirm(view).is_posted
    assert refs(group) == ["D-2", "D-3", "A-1"]
    assert "withdrawn" not in body(group)


def test_decision_is_not_withdrawn_without_being_in_the_preview(group):
    group.edit(1, GREEN, f"{GREEN} (D-1 withdrawn)")
    view = group.edit(1, "1 June", "9 June")
    assert [item.link for item in view.draft.items] == ["A-1"]

    assert not group.confirm(view).withdrawn
