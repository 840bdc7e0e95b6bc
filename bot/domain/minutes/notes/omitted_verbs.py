"""Restore the verb that is left out in "Anna will check the dates, Piet the budget"."""

import re

from bot.domain.minutes.notes.people import NameRecogniser, starts_with_verb
from bot.domain.minutes.notes.vocabulary import mentions

_OBJECT = (
    r"(?=(?:the|an?) (?!(?:next |same |following )?(?:day|week|month)\b)"
    r"|(?:chapter|section|part) \d)"
)
_FIRST_TASK = re.compile(
    rf"(?: (?:will|to) (?P<verb>[a-z]+)|^\w+ (?P<present>[a-z]+)s) {_OBJECT}"
)
_NEXT_OWNER = re.compile(
    rf"(?P<joint>,? and|[,;]) (?P<owner>[A-ZÀ-Þ]\w+(?: [A-ZÀ-Þ]\w+)?) "
    # In the middle of such a list, a word without an article is an object too.
    rf"(?:{_OBJECT}|(?=[a-z]+(?:,| and) [A-ZÀ-Þ]\w+ {_OBJECT}))"
)
# After these, "and Piet the budget" may name a second recipient.
_TAKES_RECIPIENT = "send|give|show|tell|e?mail|offer|ask"


def with_omitted_verbs(text: str, people: NameRecogniser) -> str:
    """Repeat the first task's verb after each other member who has only an object."""
    first = _FIRST_TASK.search(text)
    if first is None:
        return text
    verb = first["verb"] or first["present"]
    if not starts_with_verb(verb):
        return text

    def completed(match: re.Match[str]) -> str:
        is_recipient = match["joint"] == " and" and mentions(_TAKES_RECIPIENT, verb)
        if is_recipient or not people.are_members(match["owner"]):
            return match[0]
        return f"; {match['owner']} will {verb} "

    return text[: first.end()] + _NEXT_OWNER.sub(completed, text[first.end() :])
