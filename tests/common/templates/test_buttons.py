"""Buttons that run an error's next steps."""

import pickle

import pytest

from bot.domain.common.errors import ErrorMessage, InvalidInputError, NotFoundError
from bot.domain.common.permissions import Role
from bot.features.registry import HELP
from templates.common import buttons


def offered(*commands, role=Role.CHAIR):
    steps = buttons.for_next_steps(commands, HELP, sig_id=1, role=role)
    return [(step.text.text, buttons.read(step.value)[1]) for step in steps]


@pytest.mark.parametrize(
    ("command", "label"),
    [
        ("/meeting poll list", "List polls"),
        ("/meeting poll", "Start a poll"),
        ("/meeting poll 12", "View poll"),
        ("/meeting list cancelled", "List meetings"),
        ("/action show A-3", "View action"),
        ("/sig members", "List members"),
    ],
)
def test_next_step_is_labelled_by_its_command(command, label):
    assert offered(command) == [(label, command)]


def test_at_most_two_steps_are_offered():
    assert len(offered("/meeting next", "/meeting list", "/action mine")) == 2


@pytest.mark.parametrize(
    "command",
    [
        "/meeting cancel M-4",
        "/action reopen A-1",
        "/whitepaper draft",
        "/sig clusters edit Medtech",
        "/meeting unheard-of",
    ],
)
def test_commands_without_a_label_get_no_button(command):
    assert offered(command) == []


def test_button_needs_permission():
    assert offered("/meeting schedule")
    assert offered("/meeting schedule", role=Role.MEMBER) == []


def test_wording_does_not_decide_the_next_steps():
    assert NotFoundError("Use /meeting list.").next_steps == ()
    assert NotFoundError("Sorry.", next_step="/sig themes").next_steps == (
        "/sig themes",
    )


def test_prepared_message_takes_its_step_to_the_error():
    template = ErrorMessage("{ref} has no owner.", next_step="/action show {ref}")
    message = template.format(ref="A-3")

    assert message == "A-3 has no owner."
    assert NotFoundError(message).next_steps == ("/action show A-3",)
    assert InvalidInputError({"a": "No.", "b": message}).next_steps == (
        "/action show A-3",
    )


def test_next_step_survives_the_way_back_from_a_child_process():
    error = NotFoundError(ErrorMessage("Gone.", next_step="/meeting list"))

    copy = pickle.loads(pickle.dumps(error))  # noqa: S301 - our own bytes

    assert (str(copy), copy.next_steps) == ("Gone.", ("/meeting list",))
