"""Entries in a list of actions that are only a subject, an owner and a date."""

from datetime import date

import pytest

from bot.domain.minutes.notes import parse_notes

HEAD = "Present: Anna Example, Piet van Proef\n\n"
DUE = date(2027, 3, 20)


def read(line, heading="Actions"):
    text = f"{HEAD}{heading}\n- {line}"
    (action,) = parse_notes(text, held_on=date(2027, 2, 12)).actions
    assert action.selected
    return action.text, action.owners, action.due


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
        "20 March - Piet - flyer",
    ],
)
def test_subject_owner_and_date_in_any_layout(line):
    assert read(line) == ("Flyer", ("Piet",), DUE)


@pytest.mark.parametrize("line", ["Flyer - Piet", "Flyer: Piet"])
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


def test_outsider_can_own_a_task_that_starts_with_a_member():
    assert read("Jo: Piet, Anna and I need the list")[1] == ("Jo",)


def test_list_of_subjects_starts_with_a_capital():
    assert read("Piet: flyer, poster")[0] == "Flyer, poster"


def test_who_does_what_heads_a_list_of_actions():
    assert read("Piet - slides", "Who does what") == ("Slides", ("Piet",), None)
