"""Buttons that run a command: on Home, in replies and below error messages."""

import json
import re
from collections.abc import Mapping

from slack_sdk.models.blocks import ButtonElement

from bot.domain.common.permissions import Permission, Role
from templates.common import messages

GROUP = "home_group"
BEFORE = "home_before"
AFTER = "home_after"
START = "home_start"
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
    ASK_FOR_PRACTICES: "/sig ask practices about what works well in your region",
    **dict.fromkeys((*INTENT_ACTIONS, OPEN), ""),
}
# The commands that an error may offer as a button, as patterns. List only those that
# show something or open a form: the button runs them without a confirmation.
_NEXT_STEPS: Mapping[str, tuple[str, Permission]] = {
    r"/action list(?: all)?": ("List actions", Permission.READ_ACTIONS),
    r"/action mine": ("My actions", Permission.READ_ACTIONS),
    r"/action show A-\d+": ("View action", Permission.READ_ACTIONS),
    r"/decision list": ("List decisions", Permission.READ_DECISIONS),
    r"/meeting agenda": ("View agenda", Permission.READ_MEETINGS),
    r"/meeting list(?: past| cancelled)?": ("List meetings", Permission.READ_MEETINGS),
    r"/meeting minutes(?: M-\d+)?": ("View minutes", Permission.READ_MINUTES),
    r"/meeting move M-\d+": ("Reschedule", Permission.SCHEDULE_MEETINGS),
    r"/meeting next": ("Next meeting", Permission.READ_MEETINGS),
    r"/meeting poll": ("Start a poll", Permission.POLL_DATES),
    r"/meeting poll \d+": ("View poll", Permission.READ_RSVP),
    r"/meeting poll list": ("List polls", Permission.READ_RSVP),
    r"/meeting rsvp(?: M-\d+)?": ("View replies", Permission.READ_RSVP),
    r"/meeting schedule": ("Schedule a meeting", Permission.SCHEDULE_MEETINGS),
    r"/meeting show M-\d+": ("View meeting", Permission.READ_MEETINGS),
    r"/practice list": ("List practices", Permission.READ_PRACTICES),
    r"/sig ask list": ("List surveys", Permission.READ_STATUS),
    r"/sig clusters": ("List clusters", Permission.READ_GROUP),
    r"/sig funding": ("List funding schemes", Permission.READ_GROUP),
    r"/sig match": ("View matches", Permission.MATCH_OFFERS),
    r"/sig members": ("List members", Permission.READ_MEMBERS),
    r"/sig networks": ("List networks", Permission.READ_GROUP),
    r"/sig offer list": ("List offers", Permission.READ_GROUP),
    r"/sig themes": ("List themes", Permission.READ_GROUP),
    r"/whitepaper comments": ("View comments", Permission.READ_WHITEPAPER),
    r"/whitepaper history": ("List editions", Permission.READ_WHITEPAPER),
    r"/whitepaper outline": ("View outline", Permission.READ_WHITEPAPER),
    r"/whitepaper recommendations": ("Recommendations", Permission.READ_WHITEPAPER),
    r"/whitepaper status": ("View status", Permission.READ_WHITEPAPER),
}
# A command in a sentence ends at punctuation, or at a word that continues the sentence.
_COMMAND = re.compile(
    r"(?<![^\s`(])/[a-z]+(?: [\w-]+){1,2}?(?=[.,;)`]|$| (?:to|and|or|for|before)\b| \()"
)
# Errors quote what users have written.
_QUOTED = re.compile("“.*”", re.DOTALL)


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
    value = json.dumps({"g": sig_id, "a": argument}, separators=(",", ":"))
    return messages.button(text, action_id, value, style=style)


def start(sig_id: int, argument: str = "") -> ButtonElement:
    """Return the button with which a new user joins the group."""
    return button("Start", START, sig_id, argument=argument, style="primary")


def next_steps(message: str, *, sig_id: int, role: Role) -> list[ButtonElement]:
    """Return buttons for the commands that an error recommends and the role allows."""
    commands = dict.fromkeys(_COMMAND.findall(_QUOTED.sub("", message)))
    steps = [
        (label, command)
        for command in commands
        for pattern, (label, permission) in _NEXT_STEPS.items()
        if role in permission.roles and re.fullmatch(pattern, command)
    ]
    return [
        button(label, action_id, sig_id, argument=command)
        for (label, command), action_id in zip(steps, INTENT_ACTIONS, strict=False)
    ]


def read(value: str) -> tuple[int, str]:
    """Return the group id and the argument in a button's value.

    Raises:
        ValueError: The value was not written by ``button``.
    """
    fields = messages.read_value(value)
    if not isinstance(fields.get("g"), int):
        raise ValueError("no group")  # noqa: TRY004 - wrong content, not a wrong type
    return fields["g"], str(fields.get("a") or "")


def start_hint(*, asks_cluster: bool) -> str:
    """Explain what the *Start* button does."""
    if asks_cluster:
        return "Select *Start* to join, and I'll ask which cluster you represent."
    return "Select *Start* to join."
