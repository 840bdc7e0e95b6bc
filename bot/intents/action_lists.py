"""Splits a list of new actions, so that each keeps its own owner and due date."""

import re

from bot.domain.actions.drafts import MAX_TITLE
from bot.domain.common.capitals import CAPITALISED
from bot.intents.long_requests import without_letter_form
from bot.intents.slots import REFERENCE

# Each one is previewed in a message of its own.
MAX_NEW_ACTIONS = 10
_HEADING = re.compile(
    r"(?i)(?:\w+[,!] )?(?:(?:can|could) you )?(?:please )?"
    r"(?:(?:add|create) (?:these|the following|two|three|four|some)(?: new)?"
    r"|(?:(?:two|three|four|a few|some) )?new|two|three|four) "
    r"(?:actions|action items|tasks)(?:,? please)?:\s*"
)
_BULLET = re.compile(r"(?m)^ *(?:[-*•] |\d\d?[.)] )")
_OWNER = rf"(?:<@[^>]+>|(?!(?:It|This|That|They|She|He) ){CAPITALISED})"
_WILL = r"(?:to|will|should) (?!all\b)[a-z]"
_ASSIGNMENT = rf"{_OWNER} (?:{_WILL}|[a-z]+[^s ]s [a-z])"
# Without a date before it, "and Piet to…" or ", Word files…" belongs to the first task.
_NEXT_ASSIGNMENT = re.compile(
    rf"(?<!&amp)[;,.](?: and)? (?={_OWNER} {_WILL})"
    rf"|(\b(?:by|before|until) [\w ./]{{1,30}}?)(?:,? and|[;,.]) (?={_ASSIGNMENT})"
)
# Notes have these beside their actions, and are read as a whole.
_OTHER_SECTION = re.compile(
    r"(?im):$|^\W{0,4}(?:(?:decision|agreed|present)s?:|next meeting)|\n\n"
)


def announced_actions(message: str) -> list[str]:
    """Return the entries of a message that is only a list under "New actions:"."""
    text = without_letter_form(message)
    heading = _HEADING.match(text)
    if heading is None or _OTHER_SECTION.search(text[heading.end() :]):
        return []
    return _entries(text[heading.end() :])


def assigned_actions(text: str) -> list[str]:
    """Return the entries of a text if there are several, each with its own owner."""
    entries = _entries(text)
    return entries if entries[1:] and all(map(_is_new_action, entries)) else []


def _is_new_action(entry: str) -> bool:
    # A longer one needs a form, and a command can open only one.
    if entry[MAX_TITLE:] or REFERENCE.search(entry):
        return False
    return bool(re.match(_ASSIGNMENT, entry))


def _entries(text: str) -> list[str]:
    lines = _NEXT_ASSIGNMENT.sub("\\1\n", _BULLET.sub("", text)).split("\n")
    return [line.strip() for line in lines if line.strip()]
