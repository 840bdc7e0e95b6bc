"""Entries in a list of actions that are only a subject, an owner and a date."""

from datetime import date

import pytest

from bot.domain.minutes.notes import parse_notes

HEAD = "Present: Anna Example, Piet van Proef\n\n"
DUE = date(2027, 3, 20)


def read_all(line, heading="Actions"):
    text = f"{HEAD}{heading}\n- {line}"
    actions = parse_notes(text, held_on=date(2027, 2, 12)).actions
    assert all(action.selected for action in actions)
    return [(action.text, action.owners, action.due) for action in actions]


def read(line, heading="Actions"):
    (action,) = read_all(line, heading)
    return action


@pytest.mark.parametrize(
    "line",
    [
        "Flyer - Piet - 20 March",
        "Flyer | Piet | 20 March",
        "Flyer: Piet, 20 March",
        "Flyer: Piet by 20 March",
        "Flyer: Piet (20 March)",
        "Flyer, Piet, 20 March",
        "Flyer; Piet; 20 March",
        "Flyer / Piet / 20 March",
        "Flyer [Piet] 20 March",
        "Flyer (owner Piet, due March 20th)",
        "Flyer (Piet), 20 March",
        "Flyer, assigned to Piet, by 20 March",
        "Flyer. Assigned to Piet, due 20 March",
        "20 March - Piet - flyer",
        "Piet, flyer, 20 March",
        "Piet 20 March: flyer",
        "Flyer - Piet 20 March",
    ],
)
def test_subject_owner_and_date_in_any_layout(line):
    assert read(line) == ("Flyer", ("Piet",), DUE)


@pytest.mark.parametrize(
    "line",
    [
        "Flyer - Piet",
        "Flyer: Piet",
        "Flyer, Piet",
        "Flyer > Piet",
        "Flyer: Piet asap",
        "Flyer - Piet - ASAP",
        "Flyer: Piet, by next meeting",
        "Piet - flyer - next meeting",
    ],
)
def test_owner_does_not_become_the_title(line):
    assert read(line) == ("Flyer", ("Piet",), None)


@pytest.mark.parametrize(
    "line",
    [
        "Call with Anna, Piet, 20 March",
        "Thank the hosts, Piet",
        "Flyer, poster, Piet, 20 March",
    ],
)
def test_name_in_a_list_of_other_things_is_not_the_owner(line):
    text, owners, _ = read(line)

    assert "Piet" in text
    assert not owners


def test_subject_for_everyone():
    assert read("Catering: all, by next meeting") == ("Catering", ("all",), None)


def test_outsider_can_own_a_task_that_starts_with_a_member():
    assert read("Jo: Piet, Anna and I need the list")[1] == ("Jo",)


def test_list_of_subjects_starts_with_a_capital():
    assert read("Piet: flyer, poster")[0] == "Flyer, poster"


def test_who_does_what_heads_a_list_of_actions():
    assert read("Piet - slides", "Who does what") == ("Slides", ("Piet",), None)


@pytest.mark.parametrize(
    ("line", "first", "second"),
    [
        ("Piet: flyer (3 March), poster (20 March)", "Flyer", "Poster"),
        ("Piet: flyer by 3 March; poster by 20 March", "Flyer", "Poster"),
        (
            "Piet will book the room by 3 March and order lunch by 20 March",
            "Book the room",
            "Order lunch",
        ),
        (
            "Piet to book the room by 3 March, then order lunch by 20 March",
            "Book the room",
            "Order lunch",
        ),
    ],
)
def test_each_deadline_has_its_own_task(line, first, second):
    assert read_all(line) == [
        (first, ("Piet",), date(2027, 3, 3)),
        (second, ("Piet",), DUE),
    ]


def test_later_task_belongs_to_the_last_owner_named():
    actions = read_all("Piet: flyer by 3 May, Anna: poster by 9 May, badges by 12 May")

    assert [owners for _, owners, _ in actions] == [("Piet",), ("Anna",), ("Anna",)]


@pytest.mark.parametrize(
    "line",
    [
        "Piet: book the room and order lunch by 20 March",
        "Piet: draft the survey by 3 March and send it by 20 March",
        "Piet: send the draft by 3 March, comments by 20 March",
        "Piet: book a room for the fair on 30 March and order lunch by 20 March",
        "Piet: flyer by 3 March, new deadline 20 March",
        "Piet: flyer by 3 March, or at the latest by 20 March",
    ],
)
def test_clause_that_cannot_stand_alone_stays_in_its_task(line):
    assert len(read_all(line)) == 1


def test_assigned_to_inside_a_task_names_no_owner():
    task = "Review the budget assigned to Piet"

    assert read(f"Anna: {task}") == (task, ("Anna",), None)
