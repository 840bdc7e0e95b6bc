"""Reduce the ways of writing a member's name to the one that the rules expect."""

import re
from collections.abc import Callable

from bot.domain.common.capitals import CAPITAL
from bot.domain.minutes.notes import signals
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.vocabulary import FILLERS, NAME_PARTICLES, mentions

_WORD = rf"{CAPITAL}[\w-]*"
_SURNAME = rf"(?: (?:{'|'.join(sorted(NAME_PARTICLES))})){{0,2}} {_WORD}"
_MENTION = re.compile(rf"(?<!\w)@(?=(?P<first>{_WORD})(?P<surname>{_SURNAME})?)")
_FULL_NAME = re.compile(rf"\b(?P<first>{_WORD})(?=(?P<surname>{_SURNAME}))")
_MAX_NAMES = 1000
_CONTEXT = 30
_BEGINS_ENTRY = re.compile(r"\n[\W\d]*\Z")
_ENDS_ENTRY = re.compile(r"\.? *(?:\n|\Z)")
_LAST_WORD = re.compile(r" ([a-z]+) \Z")
_BEFORE_OBJECT = "|".join(sorted(FILLERS | {"thanks", "via", "cc"}))
_NEXT_WORD = re.compile(r" \w")
_GOES_ON_AS_SENTENCE = (
    rf"(?<=^ )(?:{signals.PAST}|{signals.NO_WORK}|\w+s|\w+ly|will|to|and|should|must"
    "|also|already|still|now|just)"
)


def without_at_signs(text: str, is_member: Callable[[str], object]) -> str:
    """Turn Slack's "@Anna Berg" into a name, unless only the sign marks an owner."""

    def sign(mention: re.Match[str]) -> str:
        name = mention["first"] + (mention["surname"] or "")
        if not is_member(name):
            name = mention["first"]
        if not is_member(name) or _marks_owner(mention, name):
            return mention[0]
        return ""

    return _MENTION.sub(sign, text, count=_MAX_NAMES)


def _marks_owner(mention: re.Match[str], name: str) -> bool:
    """Whether a mention is like "@Jo book it", "- @Jo flyer" or "Book a room @Jo"."""
    start = mention.start()
    end = mention.end() + len(name)
    before = mention.string[max(0, start - _CONTEXT) : start]
    after = mention.string[end : end + _CONTEXT]
    if _ENDS_ENTRY.match(after) and (last := _LAST_WORD.search(before)):
        return not mentions(_BEFORE_OBJECT, last[1]) and not starts_with_verb(last[1])
    begins_entry = _BEGINS_ENTRY.search(f"\n{before}") and _NEXT_WORD.match(after)
    is_terse = begins_entry and not mentions(_GOES_ON_AS_SENTENCE, after)
    return bool(is_terse) or starts_with_verb(after.partition("\n")[0])


def without_surnames(text: str, key_of: Callable[[str], str]) -> str:
    """Shorten "Anna Berg" to "Anna", if that still means the same member."""
    for first, surname in dict.fromkeys(_FULL_NAME.findall(text)):
        key = key_of(first)
        if key and key == key_of(first + surname):
            text = re.sub(rf"\b{re.escape(first + surname)}\b", first, text)
    return text
