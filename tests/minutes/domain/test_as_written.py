"""Numbered tasks are topics, and marked decisions keep their wording."""

from datetime import date

import pytest

from bot.domain.minutes.notes import parse_notes

HEAD = "# Minutes, 12 January 2027\nPresent: Anna Example, Piet van Proef\n\n"


def ticked(text):
    notes = parse_notes(HEAD + text, held_on=date(2027, 1, 12))
    return [item.text for item in notes.decisions + notes.actions if item.selected]


@pytest.mark.parametrize("layout", ["## {}", "**{}**", "{}:", "3. {}"])
@pytest.mark.parametrize(
    "heading",
    ["For task 2.1", "Task 3 (Anna)", "Tasks 2.1 and 2.2", "Tâche 4", "Key Action 2"],
)
def test_numbered_task_is_a_topic(layout, heading):
    assert ticked(f"{layout.format(heading)}\n- The survey reached 40 shops") == []


@pytest.mark.parametrize(
    "heading",
    [
        "2.1 Tasks",
        "Action 1",
        "Actions (2)",
        "Tasks 12.01.2027",
        "Actions for task 2.1",
    ],
)
def test_list_of_actions_may_have_a_number(heading):
    assert ticked(f"## {heading}\n- Book a room") == ["Book a room"]


@pytest.mark.parametrize("before", ["", "We met twice.", "Anna proposed a new title."])
@pytest.mark.parametrize(
    "wording",
    [
        "R-1 is adopted",
        "R-1 adopted unanimously",
        "R-1 is rejected",
        "R-1 is not adopted",
        "Adopt R-1",
        "Approved R-1 and R-2",
        "D2.1 approved",
        "B is accepted",
        "Approved (the budget for 2027)",
        "The proposal is adopted",
        "The vote is postponed",
    ],
)
def test_marked_decision_is_saved_as_written(before, wording):
    assert ticked(f"## Paper\n{before}\n\nDecision: {wording}.") == [wording]


def test_marked_decision_is_no_vote_on_the_one_before():
    lines = ["We print it", "R-1 is rejected", "R-2 is adopted", "R-3 is adopted"]
    assert ticked("\n".join(f"Decision: {line}." for line in lines)) == lines


def test_list_of_decisions_keeps_references():
    lines = ["R-1 is adopted", "R-2 is adopted"]
    assert ticked("\n- ".join(["## Decisions", *lines])) == lines


@pytest.mark.parametrize("answer", ["Approved", "Agreed unanimously", "Yes"])
def test_bare_answer_gets_its_heading_and_no_prose(answer):
    text = f"## Budget\nPiet finds it high.\n\nDecision: {answer}."
    assert ticked(text) == [f"Budget: {answer}"]


def test_title_of_a_numbered_task_is_no_action():
    assert ticked("## Task 2.1: Develop the survey\n- It reached 40 shops") == []


def test_bare_refusal_keeps_its_words():
    notes = parse_notes("## Fee\nDecision: Not adopted.", held_on=date(2027, 1, 12))
    assert [(d.text, d.selected) for d in notes.decisions] == [
        ("Fee: Not adopted", False)
    ]


@pytest.mark.parametrize(
    ("line", "saved"),
    [
        ("Decision: Agreed: the fee is EUR 400", ["The fee is EUR 400"]),
        ("Decision: Action: Anna to book a room", ["Book a room"]),
        ("Decision:\nAction:", []),
        ("We talked for long. Decision:", []),
    ],
)
def test_empty_marker_is_no_decision(line, saved):
    assert ticked(f"## Fee\n{line}") == saved


@pytest.mark.parametrize(
    "layout",
    ["Action: Anna to pay by {}", "| Action | Who | Due |\n| Pay | Anna | {} |"],
)
@pytest.mark.parametrize(
    "written", ["09/07/2028", "9/7/28", "09/07", "9.7.", "09-07-2028"]
)
@pytest.mark.parametrize("month", [6, 7, 10])
def test_day_comes_first_even_if_it_has_passed(layout, written, month):
    notes = parse_notes(layout.format(written), held_on=date(2028, month, 11))

    assert notes.actions[0].due == date(2028, 7, 9)
