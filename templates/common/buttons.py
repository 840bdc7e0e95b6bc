"""Buttons that run a command: on Home, in replies and below error messages."""

import json
from collections.abc import Iterable, Mapping

from slack_sdk.models.blocks import ButtonElement

from bot.domain.common.command_words import DEFAULT_THEME
from bot.domain.common.permissions import Role
from templates.common import messages
from templates.common.button_values import read_number, read_text
from templates.common.help import Help, HelpLine

Button = ButtonElement
GROUP = "home_group"
BEFORE = "home_before"
AFTER = "home_after"
START = "home_start"
JOIN = "home_join"
OTHER_CONTENT = "content_other"
# Each of these runs a command (see ``COMMANDS``).
NEW_ACTION = "home_new_action"
PROPOSE = "home_propose"
MEETING = "home_meeting"
HELP = "home_help"
MORE = "home_more"
ACTIONS = "home_actions"
PRACTICES = "home_practices"
ALL_ACTIONS = "home_all_actions"
MINUTES = "home_minutes"
RSVPS = "home_rsvps"
STATUS = "home_status"
DRAFT = "home_draft"
INBOX = "home_inbox"
SCHEDULE = "home_schedule"
ASK_FOR_PRACTICES = "home_ask_for_practices"
# Runs the command recognised in a plain-language request, once it is confirmed.
INTENT_ACTIONS = ("home_wish", "home_other_wish")
# Opens a search result; the button carries the whole command.
OPEN = "search_open"
COMMANDS: Mapping[str, str] = {
    NEW_ACTION: "/action",
    PROPOSE: "/practice new",
    MEETING: "/meeting next",
    ACTIONS: "/action mine",
    PRACTICES: "/practice mine",
    ALL_ACTIONS: "/action list open",
    MINUTES: "/meeting minutes",
    RSVPS: "/meeting rsvp",
    STATUS: "/sig status",
    DRAFT: "/whitepaper draft",
    INBOX: "/practice review",
    SCHEDULE: "/meeting schedule",
    ASK_FOR_PRACTICES: f"/sig ask practices about {DEFAULT_THEME}",
    **dict.fromkeys((*INTENT_ACTIONS, OPEN), ""),
}


def button(
    text: str,
    action_id: str,
    sig_id: int,
    *,
    argument: str = "",
    style: str | None = None,
) -> ButtonElement:
    """Return a button that runs a command with an ``argument`` such as ``M-4``.

    The value includes the group, because Home has no channel to derive it from.
    """
    return messages.button(text, action_id, value_of(sig_id, argument), style=style)


def value_of(sig_id: int, argument: str) -> str:
    """Return the value of such a button."""
    return json.dumps({"g": sig_id, "a": argument}, separators=(",", ":"))


def command_button(
    label: str, command: str, sig_id: int, *, main: bool = False
) -> ButtonElement:
    """Return a button that runs a command for a group."""
    style = "primary" if main else None
    return button(label, INTENT_ACTIONS[0], sig_id, argument=command, style=style)


def open_button(label: str, command: str, sig_id: int) -> ButtonElement:
    """Like ``command_button``, but with its own action id, so both fit in a row."""
    return button(label, OPEN, sig_id, argument=command)


def add_cluster(sig_id: int) -> ButtonElement:
    """Return the button for whatever has to wait for the group's first cluster."""
    return command_button("Add cluster", "/sig clusters add", sig_id)


def start(sig_id: int, argument: str = "") -> ButtonElement:
    """Return the button with which a new user joins the group."""
    return button("Start", START, sig_id, argument=argument, style="primary")


def for_next_steps(
    commands: Iterable[str], help_lines: Help, *, sig_id: int, role: Role
) -> list[ButtonElement]:
    """Return buttons for those of an error's next steps that the role allows."""
    labels = {command: help_lines.button_label(command, role) for command in commands}
    steps = [(label, command) for command, label in labels.items() if label]
    return [
        button(label, action_id, sig_id, argument=command)
        for (label, command), action_id in zip(steps, INTENT_ACTIONS, strict=False)
    ]


def for_help_lines(lines: Iterable[HelpLine], sig_id: int) -> list[ButtonElement]:
    """Return buttons that run the first three of these commands."""
    return [
        button(line.button, action_id, sig_id, argument=line.example)
        for line, action_id in zip(lines, (*INTENT_ACTIONS, OPEN), strict=False)
    ]


def read(value: str) -> tuple[int, str]:
    """Return the group id and the argument in a button's value.

    Raises:
        MalformedValueError: The value was not written by ``button``.
    """
    fields = messages.read_value(value)
    return read_number(fields.get("g")), read_text(fields.get("a") or "")


def start_hint(*, asks_cluster: bool) -> str:
    """Explain what the *Start* button does."""
    if asks_cluster:
        return "Select *Start* to join, and I'll ask which cluster you represent."
    return "Select *Start* to join."
