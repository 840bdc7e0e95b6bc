"""An open action that is listed again under a shorter name isn't created twice."""

import pytest

from support.meetings.monthly_minutes import after_first_minutes, table

pytestmark = pytest.mark.extended

ROWS = (
    "1 | Write the chapter on barriers | Piet | 1 February 2027 | Open",
    "2 | Interview two night nurses | Anna Tamm | 1 February 2027 | Open",
    "3 | Send the invitations for the workshop | Anna Tamm | 1 February 2027 | Open",
)


@pytest.fixture
def group(database):
    return after_first_minutes(database, table(*ROWS))


def item_of(group, line):
    (item,) = group.preview(2, f"To do\n- {line}").draft.items
    return item


def test_owners_short_name_for_an_action_sets_its_new_date(group):
    lines = "- Anna: nurse interviews, 15 March\n- Piet: barriers chapter, 20 March"

    group.save(2, f"To do\n{lines}")

    assert [(action.title, str(action.due_on)) for action in group.actions()] == [
        ("Write the chapter on barriers", "2027-03-20"),
        ("Interview two night nurses", "2027-03-15"),
        ("Send the invitations for the workshop", "2027-02-01"),
    ]


def test_less_certain_name_is_asked_about(group):
    cases = {
        "Anna: invitations": 3,
        "Piet to finish the chapter by 20 March": 1,
        "Piet: workshop invitations": 3,
        "Anna to send the invitations": 3,
    }
    for line, number in cases.items():
        item = item_of(group, line)
        assert (item.numbers, [*item.choices]) == ((), [number]), line


def test_other_work_on_the_same_subject_is_new(group):
    for line in (
        "Piet to review the chapter by 25 March",
        "Anna: workshop programme",
        "Piet: invitations",
    ):
        item = item_of(group, line)
        assert item.selected
        assert (item.numbers, item.choices) == ((), {}), line


def test_short_name_of_a_finished_action_is_a_new_task(group):
    group.save(2, "A-2 done")

    group.save(3, "To do\n- Anna: nurse interviews, 15 April")

    assert group.statuses() == ["open", "done", "open", "open"]


def test_short_name_is_a_new_task_if_the_same_notes_finish_the_action(group):
    group.save(2, "Anna did the nurse interviews.\n\nTo do\n- Anna: nurses, 15 March")

    assert group.statuses() == ["open", "done", "open", "open"]


def test_row_with_a_short_name_and_a_status_is_still_a_report(group):
    row = "Nurse interviews | Anna | We skip this, nobody has time"

    view = group.preview(2, f"Task from January | Responsible | Situation\n{row}")

    (offer,) = view.draft.items
    assert (offer.numbers, offer.is_cancelled) == ((2,), True)


def test_one_word_with_its_owner_and_a_status_closes_the_action(group):
    lines = (
        "- Chapter: Piet, done\n- Invitations (Anna): dropped\n- Nurses - Piet - done"
    )

    group.save(2, f"Actions from last time\n{lines}")

    assert group.statuses() == ["done", "open", "cancelled"]
    assert group.actions()[0].title == "Write the chapter on barriers"


def test_one_word_in_a_list_of_earlier_actions_sets_a_new_date(group):
    group.save(2, "Actions from last time\n- Invitations - Anna - 1 March")

    assert [str(action.due_on) for action in group.actions()[2:]] == ["2027-03-01"]


def test_word_that_fits_two_of_an_owners_actions_closes_neither(group):
    group.save(2, "Action: Piet to proofread the chapter on costs")

    group.save(3, "Actions from last time\n- Chapter: Piet, done")

    assert set(group.statuses()) == {"open"}
