"""Buttons that run the command which an error message recommends."""

import pytest

from bot.domain.common.permissions import Role
from templates.common import buttons


def commands(message, role=Role.CHAIR):
    steps = buttons.next_steps(message, sig_id=1, role=role)
    return [buttons.read(step.value)[1] for step in steps]


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        ("Use /meeting poll list to see them all.", ["/meeting poll list"]),
        ("Start one with /meeting poll.", ["/meeting poll"]),
        ("Open it with /meeting poll 12 and try again.", ["/meeting poll 12"]),
        ("See `/action show A-3`.", ["/action show A-3"]),
        ("See /sig members (or /sig members).", ["/sig members"]),
        (
            "Use /meeting next, /meeting list or /action mine.",
            ["/meeting next", "/meeting list"],
        ),
    ],
)
def test_recommended_commands_become_buttons(message, expected):
    assert commands(message) == expected


@pytest.mark.parametrize(
    "message",
    [
        "Use /meeting cancel M-4.",
        "Use /action reopen A-1.",
        "Use /whitepaper draft.",
        "Use /sig clusters edit Medtech.",
        "Use /meeting agenda followed by your topic.",
        "See https://example.org/meeting list.",
    ],
)
def test_other_commands_get_no_button(message):
    assert commands(message) == []


def test_quoted_user_text_gets_no_button():
    assert commands("I can't find “a” b. Use /sig members.”.") == []
    assert commands("I can't find “/sig members.”. Use /sig themes.") == ["/sig themes"]


def test_button_needs_permission():
    message = "The chair can add one with /meeting schedule."

    assert commands(message) == ["/meeting schedule"]
    assert commands(message, Role.MEMBER) == []
