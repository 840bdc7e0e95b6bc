"""Everything about a command follows from its declaration."""

import ast
import inspect
import re

import pytest

from bot.domain.common.command_words import Takes
from bot.domain.common.permissions import Role
from bot.features.registry import DECLARED_COMMANDS, HELP

from support.paths import ROOT
from who_may.table import TABLE

SOURCES = [
    path
    for package in ("bot", "handlers", "storage", "templates")
    for path in (ROOT / package).rglob("*.py")
]


def test_help_names_no_roles_of_its_own():
    roles = re.compile(r"\((?:chair|secretariat|editors|reviewers)")

    assert [c.words for c in DECLARED_COMMANDS if roles.search(c.help)] == []


def test_help_names_every_role_that_may_use_a_command():
    line = HELP.line_for("/practice supersede P-1 P-2")

    assert line.does.endswith("(chair, secretariat, editors)")


def test_command_that_needs_a_permission_declares_its_use_case():
    """Otherwise test_declared_use_cases.py would not run it."""
    assert [c.words for c in DECLARED_COMMANDS if c.needs and not c.use_case] == []


def test_command_that_takes_nothing_has_a_handler_that_reads_nothing():
    for command in DECLARED_COMMANDS:
        if command.handler and command.takes is Takes.NOTHING:
            assert "_" in inspect.signature(command.handler).parameters, command.words


def table_key(use_case):
    return f"{use_case.__module__}.{use_case.__name__}".removeprefix("bot.services.")


@pytest.mark.parametrize(
    "command",
    [c for c in DECLARED_COMMANDS if c.permission and not c.needs],
    ids=lambda command: command.help_line.example,
)
def test_command_is_offered_to_everyone_whom_the_permission_table_allows(command):
    allowed = set()
    for case in TABLE[table_key(command.use_case)]:
        for permission in case.rule.permissions:
            allowed |= permission.roles

    assert allowed
    assert allowed <= command.permission.roles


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
    steps = {step for path in SOURCES for step in next_steps_in(path)}

    assert "/meeting list" in steps
    assert [step for step in steps if not HELP.button_label(step, Role.CHAIR)] == []


def quoted_commands(path):
    """Yield each command with a subcommand that a file's strings mention."""
    for node in ast.walk(ast.parse(path.read_text("utf-8"))):
        if isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield from re.findall(r"(?<![\w/])(/[a-z]+) ([a-z-]+)", node.value)


@pytest.mark.slow
def test_messages_recommend_only_commands_that_exist():
    """The other commands take any text, so a sentence may go on after them."""
    strict = {"/sig", "/meeting", "/whitepaper"}
    declared = {
        (command.slash_command, word)
        for command in DECLARED_COMMANDS
        for word in (command.subcommand, *command.aliases, "help")
    }
    unknown = {
        f"{name} {word}"
        for path in SOURCES
        for name, word in quoted_commands(path)
        if name in strict and (name, word) not in declared
    }

    # "in" continues a sentence, and the others are the names of intents.
    assert unknown <= {"/sig in", "/meeting in", "/meeting place", "/meeting reply"}


def test_drafting_is_the_papers_most_useful_button():
    assert HELP.most_useful("/whitepaper", Role.CHAIR)[0].button == "Create draft"
