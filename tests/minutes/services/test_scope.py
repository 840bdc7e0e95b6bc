"""A row whose owner changes between one person and all clusters."""

import random
from datetime import date

import pytest

from bot.domain.actions import ALL_CLUSTERS
from bot.services.actions import commands as actions

from support.groups import TEAM
from support.meetings.monthly_minutes import MonthlyGroup, owner_of, shown, table

pytestmark = pytest.mark.extended

ROOM = "1 | Book a room | Anna Tamm | 1 June 2027 | Open"
LOGOS = "3 | Send the logos | All | 1 June 2027 | Open"
AUGUST = date(2027, 8, 1)
OWNERS = {"All": [None, None], "Anna Tamm": ["Anna Tamm"], "Piet Sousa": ["Piet Sousa"]}
both_ways = pytest.mark.parametrize(
    ("first", "then"), [("Anna Tamm", "All"), ("All", "Anna Tamm")]
)


def pytest_generate_tests(metafunc):
    if "seed" in metafunc.fixturenames:
        count = metafunc.config.getoption("--sequences")
        slow = [pytest.param(n, marks=pytest.mark.slow) for n in range(1, count)]
        metafunc.parametrize("seed", [0, *slow])


@pytest.fixture
def group(database):
    return MonthlyGroup(database)


def room_for(owner):
    return table(ROOM.replace("Anna Tamm", owner))


def open_owners(group):
    return [owner_of(action) for action in group.actions() if action.is_open]


def test_latest_minutes_in_force_decide_the_scope(group, seed):
    choices = random.Random(seed)  # noqa: S311 - not for secrets
    versions = {number: [] for number in range(1, 5)}
    group.after(4)
    for step in range(12):
        number, other = choices.sample(list(versions), 2)
        kinds = ["save", "undo", "withdraw", "move"] if versions[number] else ["save"]
        kind = choices.choice(kinds)
        if kind == "save":
            owner = choices.choice(["All", *OWNERS])
            view = group.preview(number, f"Version {step}\n\n{room_for(owner)}")
            (item,) = view.draft.items
            group.confirm(view, {0: True} if item.is_conflict else None)
            versions[number].append(owner)
        elif kind == "undo":
            group.undo(number)
            versions[number].pop()
        elif kind == "withdraw":
            group.withdraw(number)
            versions[number].clear()
        else:
            group.move(number, other)
            versions[other].append(versions[number].pop())
        print(kind, number, versions)  # noqa: T201 - shown on failure

        latest = [OWNERS[each[-1]] for each in versions.values() if each]
        assert open_owners(group) == (latest[-1] if latest else [])
        assert len(group.actions()) <= 3


@both_ways
def test_answer_to_a_question_changes_the_scope_as_previewed(group, first, then):
    group.save(1, room_for(first))
    reworded = room_for(then).replace("1 | Book a room", "9 | Book a hall")
    view = group.edit_item(group.preview(2, reworded), link="A-1")
    assert "Replaces A-1" in shown(view)

    group.confirm(view)
    group.save(3, reworded)
    group.withdraw(2)

    assert open_owners(group) == OWNERS[then]


@both_ways
def test_scope_from_the_preview_outlasts_copies_of_the_cell(group, first, then):
    key = ALL_CLUSTERS if then == "All" else f"{TEAM}.UMEMBER"
    group.save(1, room_for(first))
    group.confirm(group.edit_item(group.preview(2, room_for(first)), owners=[key]))

    for number in (2, 3, 4):
        group.save(number, room_for(first))
        assert open_owners(group) == OWNERS[then]


@both_ways
def test_scope_from_an_edit_outlasts_copies_of_the_cell(group, first, then):
    group.save(1, room_for(first))
    group.save(2, room_for(first))

    group.confirm(group.correct(2, f"| {first} |", f"| {then} |"))
    group.save(3, room_for(first))

    assert open_owners(group) == OWNERS[then]


def test_old_minutes_keep_their_owners_when_saved_again(group):
    group.save(1, room_for("All"))
    group.do(actions.complete, number=2)
    group.save(2, room_for("Piet Sousa"))
    group.withdraw(1)

    assert "Later minutes reassign it" in group.save(1, room_for("All"))
    assert "(all 2 clusters, due 1 June 2027)" in group.record(1).newest.body
    assert open_owners(group) == ["Piet Sousa"]


def test_replaced_action_can_be_reopened(group):
    group.save(1, room_for("Anna Tamm"))
    group.save(2, room_for("All"))
    group.do(actions.reopen, number=1)

    group.save(3, room_for("All"))

    assert group.statuses() == ["open"] * 3


def test_cluster_that_a_row_no_longer_names_can_be_cancelled(group):
    group.save(1, table(LOGOS))
    narrowed = table(LOGOS.replace("All", "Estonia"))
    assert "Cancel A-1" in group.save(2, narrowed)
    assert group.statuses() == ["open", "open"]

    group.save(2, narrowed, ticks={0: True})
    group.save(2, narrowed)
    group.save(3, narrowed)

    assert group.statuses() == ["cancelled", "open"]


def test_action_that_is_widened_to_all_clusters_is_replaced(group):
    widened = table(ROOM.replace("Anna Tamm", "All"))
    group.save(1, table(ROOM))
    group.save(2, widened)
    group.undo(2)
    assert group.statuses() == ["open", "cancelled", "cancelled"]

    for number, text in ((2, widened), (1, table(ROOM)), (2, widened), (3, widened)):
        group.save(number, text)
        assert [(a.meeting, a.is_open) for a in group.actions()] == [
            (1, False),
            (2, True),
            (2, True),
        ]


def test_copies_keep_their_history_when_a_row_changes_scope(group):
    group.save(1, table(LOGOS))
    group.do(actions.complete, number=1)

    group.save(2, table(LOGOS.replace("All", "Piet Sousa")))
    group.do(actions.set_due_date, number=3, due_on=AUGUST)
    group.save(3, table(LOGOS))
    group.save(4, table(LOGOS))

    assert group.statuses() == ["done", "open", "cancelled"]
    assert {action.due_on for action in group.actions()[1:]} == {AUGUST}


@pytest.mark.parametrize(
    ("first", "then"), [("Anna Tamm", "All"), ("All", "Anna Tamm")]
)
@pytest.mark.parametrize(
    ("order", "withdrawn"), [((2, 3), 2), ((3, 2), 3), ((2, 3), 3)]
)
def test_change_of_scope_lasts_while_any_minutes_have_it(
    group, first, then, order, withdrawn
):
    group.save(1, table(ROOM.replace("Anna Tamm", first)))
    for action in group.actions():
        group.do(actions.set_due_date, number=action.number, due_on=AUGUST)
    for number in order:
        group.save(number, table(ROOM.replace("Anna Tamm", then)))

    group.withdraw(withdrawn)

    dates = [action.due_on for action in group.actions() if action.is_open]
    assert dates == [AUGUST] * (2 if then == "All" else 1)


def test_withdrawing_a_reversed_change_of_scope_doubles_nothing(group):
    for number, owner in enumerate(("Anna Tamm", "All", "Anna Tamm"), start=1):
        group.save(number, table(ROOM.replace("Anna Tamm", owner)))

    assert group.withdraw(2).kept == ()
    assert group.statuses().count("open") == 1


def test_new_owner_keeps_their_clusters_date_and_later_changes(group):
    narrowed = table(LOGOS.replace("All", "Anna Tamm"))
    group.save(1, table(LOGOS))
    group.do(actions.set_due_date, number=2, due_on=AUGUST)
    group.save(2, narrowed)
    assert group.actions()[2].due_on == AUGUST
    group.do(actions.set_due_date, number=3, due_on=date(2027, 9, 1))
    group.save(3, narrowed)

    group.withdraw(2)

    assert group.actions()[2].due_on == date(2027, 9, 1)


def test_finished_action_does_not_return_with_another_scope(group):
    group.save(1, table(ROOM))
    group.do(actions.complete, number=1)

    for number in (2, 3, 4):
        notes = f"{room_for('All')}\nDecision: Print {number} posters"
        assert "already closed it" in group.save(number, notes)
    assert group.statuses() == ["done"]


@both_ways
def test_completion_saved_before_the_reassignment_applies_to_it(group, first, then):
    finished = room_for(then).replace("Open", "Done")
    for number, text in ((1, room_for(first)), (3, finished), (2, room_for(then))):
        group.save(number, text)

    assert "Same as" not in group.save(4, finished)
    assert group.actions()[-1].done_on == date(2027, 3, 12)
    expected = ["cancelled"] * len(OWNERS[first]) + ["done"] * len(OWNERS[then])
    assert group.statuses() == expected


@both_ways
def test_reassignment_that_an_edit_reverses_leaves_the_minutes(group, first, then):
    group.save(1, room_for(first))
    group.save(2, room_for(then))

    group.confirm(group.correct(2, f"| {then} |", f"| {first} |"))

    assert open_owners(group) == OWNERS[first]
    assert "A-3" not in group.record(2).newest.body


def test_row_that_lists_its_clusters_is_not_said_to_differ(group):
    group.save(1, room_for("All"))

    assert "Keeps the saved" not in group.save(2, room_for("Estonia, Portugal"))


@both_ways
def test_corrected_minutes_drop_a_reassignment_that_was_acted_on(group, first, then):
    group.save(1, room_for(first))
    group.save(2, room_for(then))
    group.do(actions.complete, number=3)

    group.save(2, room_for(first))

    assert open_owners(group) == OWNERS[first]
    assert "A-3" not in group.record(2).newest.body


def test_one_person_takes_over_what_other_clusters_have_not_finished(group):
    group.save(1, room_for("All"))

    for number in (2, 2, 3):
        group.save(number, room_for("Anna Tamm").replace("Open", "Done: PT"))
        assert group.statuses() == ["done", "cancelled", "open"]

    group.save(4, room_for("Anna Tamm").replace("Open", "Done"))
    assert group.statuses() == ["done", "cancelled", "done"]


def test_row_that_one_person_has_finished_asks_about_the_other_clusters(group):
    group.save(1, room_for("All"))

    preview = group.save(2, room_for("Anna Tamm").replace("Open", "Done"), {0: True})

    assert "Cancel A-1" in preview
    assert group.statuses() == ["cancelled", "done"]


def test_narrowed_row_keeps_its_copies_when_the_first_minutes_return(group):
    group.save(1, room_for("All"))
    group.save(2, room_for("Estonia"))
    group.withdraw(1)

    group.save(1, room_for("All"))

    assert group.statuses() == ["open", "open"]


def test_action_that_later_minutes_replace_is_not_counted_as_new(group):
    for number in (1, 2):
        group.save(number, room_for("Anna Tamm"))

    assert not group.confirm(group.preview(1, room_for("All"))).actions
