"""Lines that a mail program has broken are joined, and no others."""

import pytest

from bot.domain.minutes.notes.wrapping import unwrap_lines

FULL = "Anna will send the shortened version of the second chapter to Professor"
WRAPPED = f"{FULL}\nemeritus Quince.\n\n"
UNWRAPPED = f"{FULL} emeritus Quince.\n\n"


@pytest.mark.parametrize(
    ("above", "below", "joined"),
    [
        (FULL, "emeritus Quince.", "emeritus Quince."),
        (FULL, "Quince by 20 March.", "Quince by 20 March."),
        (f"- {FULL}", "  Quince by 20 March", "Quince by 20 March"),
        (f"> {FULL}", "> emeritus Quince.", "emeritus Quince."),
        (FULL, "emeritus Quince: he reads it.", "emeritus Quince: he reads it."),
    ],
)
def test_broken_line_is_joined(above, below, joined):
    text = f"{WRAPPED}{above}\n{below}"

    assert unwrap_lines(text) == f"{UNWRAPPED}{above} {joined}"


@pytest.mark.parametrize(
    "text",
    [
        "Short line\nand another.",
        f"{FULL}\nPiet will book the room",
        f"{FULL}\nPiet will book the room.",
        f"{FULL}.\nThe room is booked.",
        f"{FULL}\nAction: book the room.",
        f"{FULL}\nDefeated.",
        f"{FULL}\nBudget\nIt is spent.",
        f"{FULL}\n- book the room.",
        f"{FULL}\n\nand more.",
        f"{FULL}\n> quoted words.",
        f"- {FULL}\n  Done.",
        f"## {FULL}\nthe room is booked.",
        f"{FULL}:\nthe room is booked.",
        f"{FULL}\nroom booked",
        f"{FULL}\ndecided: no stand this year.",
        f"{FULL}\nroom booked\nflyer late.",
        f"{FULL} and to all of his colleagues\nroom booked.",
    ],
)
def test_lines_that_were_typed_stay_apart(text):
    assert unwrap_lines(WRAPPED + text) == UNWRAPPED + text


def test_capital_continues_a_line_only_in_a_wrapped_text():
    text = f"{FULL}\nQuince by 20 March."

    assert unwrap_lines(text) == text


@pytest.mark.parametrize(
    ("below", "gap"), [("We extend it to 15 March.", " "), ("Recruitment", "\n")]
)
def test_sentence_below_a_full_list_item_continues_it(below, gap):
    first = "a) Anna has prepared the list of the phase one centres and has sent it to"
    item = "b) Piet did not start the guide yet, since he had an audit in his cluster."
    text = f"{first}\nall.\n{item}\n{below}\nc) The invoice is paid."

    assert f"{item}{gap}{below}" in unwrap_lines(text)
