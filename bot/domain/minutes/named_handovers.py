"""Recognise a handover that names the work, such as "Anna passes the flyer to Piet"."""

import re
from collections.abc import Callable

from bot.domain.common.capitals import NAME
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.task_words import names_task

_WORK = r"(?P<work>\w+(?: \w+){0,3}?)"
_TAKER = rf"(?P<taker>{NAME})"
# "Anna will give the flyer to Piet" is a task.
_GIVES = r"(?:(?:pass|hand)(?:e?s|ed|ing)|gives|gave|given|giving)"
_DOES = r"(?:(?:will|now) )?(?:take|do|handle|finish|complete)(?:e?s)?"
_WORDINGS = tuple(
    re.compile(rf"\b{wording}(?=[.,;]|$)")
    for wording in (
        rf"{_GIVES} the {_WORK}(?: on)? to {_TAKER}",
        rf"[Tt]he {_WORK}(?: now)? (?:goes|passes|moves) to {_TAKER}",
        rf"{_TAKER} {_DOES} the {_WORK}(?: from {NAME}| instead| now)?",
    )
)


def named_taker(text: str, action: NotesItem, key_of: Callable[[str], str]) -> str:
    """Return the name of the member who may take over an action, if there is one.

    The words may also mean that its result is delivered, so the user has to be asked.
    """
    task = action.outcome.text
    for wording in _WORDINGS:
        for match in wording.finditer(text):
            name = match["taker"]
            is_other_member = key_of(name) not in {"", *action.outcome.owners}
            is_recipient = name.partition(" ")[0] in task
            if is_other_member and not is_recipient and names_task(match["work"], task):
                return name
    return ""
