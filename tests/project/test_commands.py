"""Everything about a command follows from its declaration."""

import ast
import re

import pytest

from bot.domain.common.permissions import Role
from bot.features.registry import DECLARED_COMMANDS, HELP

from support.paths import ROOT
from who_may.checker import use_cases
from who_may.table import TABLE

each_command = pytest.mark.parametrize(
    "command", DECLARED_COMMANDS, ids=lambda command: command.help_line.example
)


@each_command
def test_help_names_no_roles_of_its_own(command):
    assert not re.search(r"\((?:chair|secretariat|editors|reviewers)", command.help)


def test_help_names_every_role_that_may_use_a_command():
    line = HELP.line_for("/practice supersede P-1 P-2")

    assert line.does.endswith("(chair, secretariat, editors)")


def test_permissions_agree_with_the_permission_table():
    names = {function: name for name, function in use_cases().items()}
    derived = [c for c in DECLARED_COMMANDS if c.permission and not c.needs]
    disagreeing = [
        command.words
        for command in derived
        if not any(
            command.permission in case.rule.permissions
            for case in TABLE[names[command.use_case]]
        )
    ]

    assert derived
    assert disagreeing == []


def next_steps_in(path):
    """Yield a file's next steps, with an example in place of each variable part."""
    for node in ast.walk(ast.parse(path.read_text("utf-8"))):
        if isinstance(node, ast.keyword) and node.arg == "next_step":
            step = ast.unparse(node.value).removeprefix("f").strip("'")
            if step.startswith("/"):
                step = re.sub(r"\{[\w.]*number\}", "3", step)
                yield re.sub(r"\{.*?\}", "M-4", step)


@pytest.mark.slow
def test_every_next_step_has_a_button():
    paths = [
        path
        for package in ("bot", "handlers", "storage")
        for path in (ROOT / package).rglob("*.py")
    ]
    steps = {step for path in paths for step in next_steps_in(path)}

    assert "/meeting list" in steps
    assert [step for step in steps if not HELP.button_label(step, Role.CHAIR)] == []
