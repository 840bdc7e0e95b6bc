"""A file that holds last month's table beside this month's doubles nothing."""

import pytest

from support.meetings.monthly_minutes import (
    after_first_minutes,
    owner_of,
    shown,
    table,
)

pytestmark = pytest.mark.extended

LOGOS = "1 | Send the logos | All | 1 July 2027 | Open"
PARTLY = LOGOS.replace("Open", "Done: PT")
RENUMBERED = LOGOS.replace("1 |", "4 |")
HEAD = "Minutes\n\nDate: 12 January 2027\n\nPresent: Anna Tamm\n\n"


def logs(*rows):
    return "\n".join(map(table, rows)).replace("Open actions", "3. Action log")


@pytest.fixture
def group(database):
    group = after_first_minutes(database, HEAD + table(LOGOS))
    group.after(2)
    return group


def test_updated_table_closes_only_the_named_cluster(group):
    group.save(2, logs(RENUMBERED, PARTLY))

    assert group.statuses().count("done") == 1


def test_row_that_is_listed_twice_is_asked_about(group):
    count = len(group.actions())

    assert "Same as" in group.save(2, logs(PARTLY, RENUMBERED))

    assert len(group.actions()) == count


def test_task_that_is_set_again_above_its_old_row_is_saved(group):
    count = len(group.actions())
    again = "2 | Send the logos | All | 1 July 2028 | Open"

    group.save(2, logs(again, LOGOS.replace("Open", "Done")))

    assert group.statuses() == ["done"] * count + ["open"] * count


def test_undone_duplicate_does_not_come_back(group):
    row = table(LOGOS.replace("1 |", "6 |"))
    group.confirm(group.answer(group.preview(2, row), 0, None))
    group.undo(2)
    before = group.statuses()

    group.save(2, row)

    assert group.statuses() == before


@pytest.mark.essential
def test_part_and_meeting_are_asked_for_if_two_parts_share_a_date(group):
    text = f"{HEAD}{table(PARTLY)}\n{HEAD}{table(LOGOS)}"

    assert "12 January 2027 (part 2)" in shown(group.preview(None, text))

    view = group.preview(None, text, part=1)
    assert view.draft.text == (HEAD + table(PARTLY)).strip()
    assert "Which meeting" in shown(view)


@pytest.mark.parametrize("order", [1, -1])
def test_old_row_does_not_undo_the_changed_one(group, order):
    old = "2 | Test the sensors | Anna Tamm | 9 May 2027 | Open"
    new = "2 | Test the sensors | Piet Sousa | 9 May 2027 | Open"
    group.save(2, table(old))
    number = group.actions()[-1].number

    for _ in range(2):
        view = group.preview(3, table(*(old, new)[::order]))
        group.confirm(group.answer(view, 0, number))
        assert owner_of(group.actions()[number - 1]) == "Piet Sousa"


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("heading", ["Action log", "Actions from the last meeting"])
def test_changed_row_wins_wherever_the_old_table_is(group, order, heading):
    def save(number, old, new):
        tables = [table(old).replace("Open actions", heading), logs(new)]
        group.save(number, "\n".join(tables[::order]))

    later = LOGOS.replace("July", "August")
    save(2, LOGOS, later)
    assert {action.due_on.month for action in group.actions()} == {8}

    group.save(3, table(PARTLY))
    save(4, PARTLY, f"{PARTLY}, EE")
    assert group.statuses() == ["done", "done"]


@pytest.mark.parametrize("number", ["1", "5"])
def test_row_with_a_new_date_above_its_copy_is_asked_about(group, number):
    later = number + LOGOS[1:].replace("July", "August")
    count = len(group.actions())

    assert "Same as" in group.save(2, table(later, LOGOS))

    assert len(group.actions()) == count


@pytest.mark.essential
def test_old_table_is_left_unread_and_stays_in_the_text(group):
    old = table("9 | Print the badges | Anna Tamm | 9 May 2027 | Open")
    group.save(2, old)
    count = len(group.actions())
    text = old.replace("9 |", "6 |").replace("Anna Tamm", "Piet Sousa") + "\n" + old

    view = group.preview(3, text)

    assert "repeats earlier minutes" in shown(view)
    assert [list(item.choices) for item in view.draft.items] == [[count]]
    assert view.draft.text == text.strip()


def test_unchanged_table_is_read_beside_one_of_new_actions(group):
    new = "2 | Print the badges | Anna Tamm | 1 July 2027 | Open"

    assert len(group.preview(2, logs(LOGOS, new)).draft.items) == 2


def test_narrowed_minutes_omit_a_cluster_that_only_later_ones_name(group):
    group.save(2, table(LOGOS))

    preview = group.save(1, table(LOGOS.replace("All", "PT")))

    assert "Closed in these notes" not in preview
    assert "all 2 clusters" not in group.record(1).newest.body
    assert [action.meeting for action in group.actions()] == [1, 2]
