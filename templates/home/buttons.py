"""Buttons and menus of Home and of answers to whoever speaks to the bot."""

import json
from collections.abc import Mapping

from slack_sdk.models.blocks import ButtonElement

from bot.domain.home import Part
from templates import messages

GROUP = "home_group"
BEFORE = "home_before"
AFTER = "home_after"
START = "home_start"
# These do what a command does, for those who would rather press.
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
# Does what somebody asked for in their own words, once they said yes.
WISHES = ("home_wish", "home_other_wish")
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
    ASK_FOR_PRACTICES: "/sig ask practices about what works well in your region",
    **dict.fromkeys(WISHES, ""),
}


def button(
    text: str,
    action_id: str,
    sig_id: int,
    *,
    about: str = "",
    style: str | None = None,
) -> ButtonElement:
    """Return a button that does what a command does, about ``about`` (``M-4``).

    It carries the group: where it stands no channel says which one it is.
    """
    carried = json.dumps({"g": sig_id, "a": about}, separators=(",", ":"))
    return messages.button(text, action_id, carried, style=style)


def start(sig_id: int, about: str = "") -> ButtonElement:
    """Return the button by which somebody comes in."""
    return button("Start", START, sig_id, about=about, style="primary")


def read(value: str) -> tuple[int, str]:
    """Read the group that a button carries, and what it is about.

    Raises:
        ValueError: it is not what a button of ours says.
    """
    said = messages.read_value(value)
    if not isinstance(said.get("g"), int):
        raise ValueError("no group")  # noqa: TRY004 - wrong content, not a wrong type
    return said["g"], str(said.get("a") or "")


def read_page(value: str) -> tuple[Part, int]:
    """Read which page of which list is asked for.

    Raises:
        ValueError: it is not what a button of ours says.
    """
    part, _, offset = value.partition(":")
    return Part(part), int(offset)


def first_steps(*, asks_cluster: bool) -> str:
    """Say what happens after *Start*."""
    if asks_cluster:
        return "Press *Start*: I ask which cluster you speak for, and you are in."
    return "Press *Start*, and you are in."
