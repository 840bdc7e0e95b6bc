"""Restore the verb that is left out in "Anna will check the dates, Piet the budget"."""

import re

from bot.domain.common.capitals import NAME
from bot.domain.minutes.notes import signals
from bot.domain.minutes.notes.people import (
    NameRecogniser,
    is_usual_topic,
    starts_with_verb,
)
from bot.domain.minutes.notes.reported_tasks import base_form
from bot.domain.minutes.notes.vocabulary import mentions

_OBJECT = (
    r"(?=(?:the|an?) (?!(?:next |same |following )?(?:day|week|month)\b)"
    r"|(?:chapter|section|part) \d)"
)
_FIRST_TASK = re.compile(
    r"(?: (?:will|to) (?P<verb>[a-z]+)|^\w+ (?P<present>[a-z]+)s) "
    rf"(?:{_OBJECT}|(?=(?P<plural>[a-z]+s)(?:,| and) {NAME}))"
)
_NEXT_OWNER = re.compile(
    rf"(?P<joint>,? and|[,;]) (?P<owner>{NAME}) "
    rf"(?:{_OBJECT}|(?=(?P<word>[a-z]+)(?:,| and | by |\.?$)))"
)
_NO_OBJECT = rf"{signals.NO_WORK}|{signals.PAST}|too|also|not|instead|later|\w+ly"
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
    rest = text[first.end() :]
    is_terse = bool(first["plural"]) or len(_NEXT_OWNER.findall(rest)) > 1

    def completed(match: re.Match[str]) -> str:
        is_recipient = match["joint"] == " and" and mentions(_TAKES_RECIPIENT, verb)
        has_object = not match["word"] or _is_noun(match["word"], is_terse=is_terse)
        if is_recipient or not (has_object and people.are_members(match["owner"])):
            return match[0]
        return f"; {match['owner']} will {verb} "

    return text[: first.end()] + _NEXT_OWNER.sub(completed, rest)


def _is_noun(word: str, *, is_terse: bool) -> bool:
    """Whether a word is an object; an unknown one may be a verb, except in a list."""
    may_be_noun = not (base_form(word) or mentions(_NO_OBJECT, word))
    return is_usual_topic(word) or (is_terse and may_be_noun)
