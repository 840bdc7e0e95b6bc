"""Several new actions in one message. The wordings are model-written."""

import pytest

from bot.intents.action_lists import announced_actions, assigned_actions

ROOM = "Anna to book the room by 1 March"
FLYER = "Piet will print the flyer"


@pytest.mark.parametrize(
    "message",
    [
        f"New actions:\n- {ROOM}\n- {FLYER}",
        f"Hi,\nPlease add these tasks:\n\n1. {ROOM}\n2. {FLYER}\nThanks",
        f"Add two actions: {ROOM} and {FLYER}",
    ],
)
def test_announced_list_has_an_entry_for_each_action(message):
    assert announced_actions(message) == [ROOM, FLYER]


def test_announced_list_may_be_separated_by_commas():
    tasks = ["Clara to write the foreword", "Piet to send the logo by Friday"]

    assert announced_actions(f"New actions: {', '.join(tasks)}") == tasks


@pytest.mark.parametrize(
    "message",
    [
        f"Actions:\n- {ROOM}\n- {FLYER}",
        f"New actions:\n- {ROOM}\nDecisions:\n- No fee",
        f"New actions:\n- {ROOM}\nDecision: no fee",
        f"New actions:\n- {ROOM}\n\nWe had a long talk about the fee.",
        "New actions:" + f"\n- {ROOM}" * 11 + "\nDecision: no fee",
        "New actions:",
    ],
)
def test_notes_are_no_list_of_actions(message):
    assert announced_actions(message) == []


@pytest.mark.parametrize("separator", ["; ", ", ", ". ", "\n", " and "])
def test_line_with_two_owners_has_two_actions(separator):
    assert assigned_actions(ROOM + separator + FLYER) == [ROOM, FLYER]


@pytest.mark.parametrize(
    "text",
    [
        ROOM,
        "Anna to ask Jo and Piet to send a logo by 1 March",
        "Anna to send the logos, Word files included",
        "Anna to invite Smith &amp; Jones to join us",
        f"{ROOM}\nIt needs a projector",
        "Anna will be away, Piet should take over A-1",
        f"{ROOM}; {FLYER}" + " and the poster" * 20,
    ],
)
def test_one_action_is_not_split(text):
    assert assigned_actions(text) == []
