"""Reduce the ways of writing a member's name to the one that the rules expect."""

import re
from collections.abc import Callable

from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.vocabulary import NAME_PARTICLES

_WORD = r"[A-ZÀ-Þ][\w-]*"
_SURNAME = rf"(?: (?:{'|'.join(sorted(NAME_PARTICLES))})){{0,2}} {_WORD}"
_MENTION = re.compile(rf"(?<!\w)@(?=(?P<first>{_WORD})(?P<surname>{_SURNAME})?)")
_FULL_NAME = re.compile(rf"\b(?P<first>{_WORD})(?=(?P<surname>{_SURNAME}))")
_MAX_NAMES = 1000
_NEXT_WORDS = 30


def without_at_signs(text: str, is_member: Callable[[str], object]) -> str:
    """Turn Slack's "@Anna Berg" into a name, unless an instruction follows it."""

    def sign(mention: re.Match[str]) -> str:
        name = "".join(mention.groups(""))
        end = mention.end() + len(name)
        is_named = is_member(name) or is_member(mention["first"])
        gives_task = starts_with_verb(text[end : end + _NEXT_WORDS])
        return "" if is_named and not gives_task else mention[0]

    return _MENTION.sub(sign, text, count=_MAX_NAMES)


def without_surnames(text: str, key_of: Callable[[str], str]) -> str:
    """Shorten "Anna Berg" to "Anna", if that still means the same member."""
    for first, surname in dict.fromkeys(_FULL_NAME.findall(text)):
        key = key_of(first)
        if key and key == key_of(first + surname):
            text = re.sub(rf"\b{re.escape(first + surname)}\b", first, text)
    return text
