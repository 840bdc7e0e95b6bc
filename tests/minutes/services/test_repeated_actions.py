"""An action that several notes mention is neither doubled, revived nor lost."""

from datetime import date, timedelta

import pytest

from bot.services.minutes import withdrawals
from bot.services.minutes.notes import drafts

from support.databases import stored
from support.meetings.live_meeting import make_meeting_group
from support.meetings.saved_notes import (
    ACTION,
    DECISION,
    NAMES,
    OTHER_ACTION,
    UNSCHEDULED,
    save,
    undo,
    withdraw,
)

pytestmark = pytest.mark.extended

SET_AGAIN = f"## Matters arising\n{ACTION}Completed\n## New business\n{ACTION}"
LATER = "Monthly meeting, 8 December 2026\n\n"


@pytest.fixture
def group(database):
    group = make_meeting_group(database)
    group.start()
    group.end()
    group.moment += timedelta(days=30)
    return group


def test_carried_action_is_saved_again_after_undo(group, database):
    text = f"## Matters arising\n{ACTION}Carried forward."
    save(group, text)
    undo(group)

    save(group, text)

    assert stored.column(database, "action_item.status") == ["open"]


def test_action_cancelled_by_hand_is_not_saved_again(group, database):
    save(group, ACTION)
    stored.update(database, "action_item", {"status": "cancelled", "meeting_id": None})
    text = f"{UNSCHEDULED}## Matters arising\n{ACTION}Carried forward."

    save(group, text, held=None)

    assert stored.column(database, "action_item.status") == ["cancelled"]


def test_undone_action_is_saved_again_for_another_meeting(group, database):
    text = f"## Matters arising\n{ACTION}Carried forward."
    save(group, text)
    undo(group)

    save(group, UNSCHEDULED + text, held=None)

    assert stored.column(database, "action_item.status") == ["open"]


@pytest.mark.parametrize("status", ["cancelled", "open"])
def test_action_changed_by_hand_around_undo_is_not_doubled(group, database, status):
    text = f"## Matters arising\n{ACTION}Carried forward."
    save(group, text)
    stored.update(database, "action_item", {"status": status})
    undo(group)
    stored.update(database, "action_item", {"status": status})

    save(group, text)

    assert stored.column(database, "action_item.status") == [status]


@pytest.mark.parametrize("status", ["cancelled", "done"])
def test_closed_action_that_another_meeting_carries_forward_stays_closed(
    group, database, status
):
    save(group, ACTION)
    stored.update(database, "action_item", {"status": status})
    text = f"{UNSCHEDULED}{ACTION}Carried forward."

    draft = group.do(drafts.parse, "chair", text=text, names=NAMES)

    assert [(i.numbers, i.closed_as) for i in draft.items] == [((1,), status)]


@pytest.mark.parametrize(("is_undone", "kept"), [(False, ("A-1",)), (True, ())])
def test_action_in_another_meetings_minutes_is_kept(group, is_undone, kept):
    save(group, ACTION + OTHER_ACTION)
    save(group, f"{LATER}{ACTION}Carried forward.", held=None)
    if is_undone:
        undo(group, number=2)

    assert withdraw(group).kept == kept


@pytest.mark.parametrize("status", ["cancelled", "done"])
def test_notes_moved_to_another_meeting_leave_closed_action_closed(
    group, database, status
):
    save(group, ACTION + OTHER_ACTION)
    stored.update(database, "action_item", {"status": status}, number=1)
    withdraw(group)

    save(group, UNSCHEDULED + ACTION + OTHER_ACTION, held=None)

    assert stored.column(database, "action_item.status") == [status, "open"]


@pytest.mark.parametrize(
    ("first", "is_resaved"), [(ACTION + DECISION, False), (ACTION, True)]
)
def test_other_notes_can_set_a_finished_task_again(group, database, first, is_resaved):
    save(group, first)
    stored.update(database, "action_item", {"status": "done"})
    withdraw(group)
    if is_resaved:
        save(group, first)

    save(group, LATER + ACTION, held=None, is_new=True)

    assert stored.column(database, "action_item.status") == ["done", "open"]


@pytest.mark.essential
def test_picking_a_date_is_enough_to_move_notes(group):
    draft = group.do(drafts.parse, "chair", text=ACTION, names=NAMES, held=1)
    group.do(drafts.store, "chair", draft=draft)
    values = {"meeting": "1", "day": "2026-10-06"}

    _, held = group.do(drafts.change_meeting, "chair", token=draft.token, values=values)

    assert str(held) == "2026-10-06"


@pytest.mark.parametrize("first_status", ["open", "done"])
def test_resent_notes_tell_a_monthly_tasks_copies_apart(group, database, first_status):
    save(group, f"Monthly meeting, 8 September 2026\n\n{ACTION}", held=None)
    save(group, UNSCHEDULED + SET_AGAIN, held=None)
    save(group, SET_AGAIN)
    group.do(withdrawals.withdraw, "chair", number=3)
    stored.update(database, "action_item", {"status": first_status}, number=1)

    save(group, SET_AGAIN, held=3)

    assert stored.column(database, "action_item.status") == ["done", "done", "open"]


def test_earlier_cancellation_is_not_announced_again(group, database):
    save(group, ACTION)
    stored.update(database, "action_item", {"status": "cancelled"})

    assert withdraw(group).actions == ()


@pytest.mark.essential
def test_older_notes_do_not_close_a_monthly_tasks_later_copy(group, database):
    save(group, f"Monthly meeting, 8 September 2026\n\n{ACTION}", held=None)
    stored.update(database, "action_item", {"status": "done"})
    save(group, ACTION, is_new=True)

    save(group, f"{UNSCHEDULED}{ACTION}Completed", held=None)

    assert stored.column(database, "action_item.status") == ["done", "open"]


@pytest.mark.parametrize("status", ["in_progress", "done"])
def test_kept_action_moves_with_its_notes(group, database, status):
    save(group, ACTION)
    stored.update(database, "action_item", {"status": status})
    withdraw(group)

    record = save(group, UNSCHEDULED + ACTION, held=None).record

    (action,) = (line.action for line in record.actions)
    assert (action.number, action.meeting, action.status) == (1, 2, status)
    assert stored.column(database, "action_carry.action_id") == []


def test_action_that_moved_notes_only_repeat_stays_with_its_meeting(group):
    save(group, f"Monthly meeting, 8 September 2026\n\n{ACTION}", held=None)
    save(group, ACTION)
    withdraw(group)

    assert save(group, UNSCHEDULED + ACTION, held=None).record.actions == ()


def test_kept_action_that_is_carried_forward_joins_those_minutes(group, database):
    save(group, ACTION)
    stored.update(database, "action_item", {"status": "in_progress"})
    withdraw(group)
    text = f"{UNSCHEDULED}{ACTION}Carried forward."

    assert [a.ref for a in save(group, text, held=None).record.actions] == ["A-1"]


@pytest.mark.parametrize("status", ["in_progress", "done"])
def test_kept_action_keeps_its_corrections(group, database, status):
    (first,) = save(group, ACTION).record.actions
    (corrected,) = save(
        group, "ACTION: Piet Sousa to book a room by 9 May"
    ).record.actions
    stored.update(database, "action_item", {"status": status})

    withdraw(group)

    (kept,) = group.record().actions
    assert kept.action.owner == corrected.action.owner != first.action.owner
    assert kept.action.due_on == corrected.action.due_on != first.action.due_on


@pytest.mark.parametrize(
    ("line", "items"),
    [
        ("A-1 carried forward", [("action", "Book a room", (1,))]),
        ("A-1 Book a room - Carried forward", [("action", "Book a room", (1,))]),
        ("A-1 Book a room - done", [("done", "Book a room", (1,))]),
        ("A-1 Roof repairs - completed", [("action", "Roof repairs", ())]),
        ("A-9 carried forward", [("closed", "", ())]),
    ],
)
def test_status_may_follow_an_actions_number(group, line, items):
    save(group, ACTION)
    text = f"{LATER}Present: Anna Tamm\n{line}"

    read = group.do(drafts.parse, "chair", text=text, names=NAMES).items

    assert [(item.kind, item.outcome.text, item.numbers) for item in read] == items
    assert all(item.selected for item in read)


@pytest.mark.parametrize(
    ("wrong_day", "first", "second"),
    [
        (1, "open", "in_progress"),
        (1, "done", "done"),
        (11, "open", "done"),
        (11, "done", "in_progress"),
    ],
)
def test_monthly_task_moves_to_the_right_day(group, database, wrong_day, first, second):
    save(group, f"Monthly meeting, 8 September 2026\n\n{ACTION}", held=None)
    stored.update(database, "action_item", {"status": first})
    save(group, SET_AGAIN, held=date(2026, 10, wrong_day))
    stored.update(database, "action_item", {"status": second}, number=2)
    group.do(withdrawals.withdraw, "chair", number=3)

    record = save(group, SET_AGAIN, held=date(2026, 10, 6)).record

    assert stored.column(database, "action_item.status") == ["done", second]
    assert [line.action.number for line in record.actions] == [2]


def test_kept_action_moves_with_the_owner_chosen_by_hand(group, database):
    save(group, ACTION)
    owner = group.people["other"].person.id
    changes = {"status": "in_progress", "owner_person_id": owner, "version": 2}
    stored.update(database, "action_item", changes)
    withdraw(group)

    record = save(group, UNSCHEDULED + ACTION, held=None).record

    assert [line.action.number for line in record.actions] == [1]
    assert stored.column(database, "action_item.owner_person_id") == [owner]


@pytest.mark.parametrize("held", [1, date(2026, 10, 6)])
def test_resent_notes_do_not_revive_an_action_that_they_repeated(group, database, held):
    save(group, ACTION, held=date(2026, 9, 8))
    save(group, ACTION)
    stored.update(database, "action_item", {"status": "done"})
    withdraw(group)

    save(group, ACTION, held=held)

    assert stored.column(database, "action_item.status") == ["done"]


@pytest.mark.parametrize("mark", ["", "## "])
def test_correction_reopens_a_monthly_task_that_was_set_again(group, database, mark):
    text = f"{mark}Previous actions\n{ACTION}Completed\n\n{mark}New business\n{ACTION}"
    save(group, ACTION, held=date(2026, 9, 8))
    save(group, text)

    save(group, text.replace("Completed", "Carried forward"))

    assert stored.column(database, "action_item.status") == ["open", "open"]
