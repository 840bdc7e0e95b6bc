"""Compare the words of a report with those of a task."""

import re
from collections import defaultdict

from bot.domain.common.capitals import CAPITALISED
from bot.domain.minutes.notes.duplicates import keywords
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.vocabulary import FILLERS, mentions

PREPOSITION = re.compile(" (?:of|for|from|to|into|in|on|at|with|about) ")
_ASKS_FOR = re.compile(r"Ask (?:the )?\w+ for ")
_OBJECT_IN_BRACKETS = re.compile(r"^(\w+) (?:it|them|him|her)\b.* \(([^()]+)\)$")
_PRONOUNS = frozenset({"him", "them"})
_PLURAL_OF_Y = re.compile(r"(?<=\w{2}[^aeiou])ies\b")
# The second p of "mapping".
_DOUBLED = re.compile(r"(?<=([gmnp]))\1(?=ing\b)")
# These words don't have the stem of the one that they stand for.
_VARIANTS = {
    "application": "applying",
    "applications": "applying",
    "bios": "biographies",
    "comms": "communications",
    "docs": "documents",
    "does": "do",
    "info": "information",
    "intro": "introduction",
    "invitation": "inviting",
    "invitations": "inviting",
    "mics": "microphones",
    "payment": "paying",
    "payments": "paying",
    "pics": "pictures",
    "specs": "specifications",
    "stats": "statistics",
}
_VARIANT = re.compile(rf"(?ai)\b(?:{'|'.join(_VARIANTS)})\b")
_CHAPTER = re.compile(r"(?<![\w.])[Cc]h(?:ap)?(?:\.? |\.|(?=\d))")
# A paper has several of each, and tells them apart by the word before or a number.
_PART = "chapter|section|annex"
_NAMED_PART = re.compile(
    rf"(?i)\b(?:the|an?|our|his|her) (?:\w+ )??(\w+) ({_PART})\b"
    rf"|\b({_PART}) (?:on (?:the )?([^\W\d]+)|(\d)\b(?![./]\d))"
)
_PAIR = re.compile(rf"{PREPOSITION.pattern}({CAPITALISED}) and ({CAPITALISED})")
_NO_NAME = (
    r"^(?:first|next|last|new|short|long|whole|full|final|draft|own|joint"
    r"|second|third|\w+ed)$"
)


def stems(text: str) -> set[str]:
    """Return the stems by which a report is compared with a task."""
    # Otherwise "cost" and "costs" differ, as a final t counts as a German ending.
    words = keywords(_DOUBLED.sub("", _PLURAL_OF_Y.sub("y", spelled_out(text))))
    return {word.removesuffix("t") for word in words - _PRONOUNS}


def spelled_out(text: str) -> str:
    """Replace words such as "docs" and "payment" by those that they stand for."""
    text = _VARIANT.sub(lambda word: _VARIANTS[word[0].lower()], text)
    return _CHAPTER.sub("chapter ", text)


def main_stems(task: str) -> set[str]:
    """Return the stems of a task's verb and object."""
    first, *rest = PREPOSITION.split(_OBJECT_IN_BRACKETS.sub(r"\1 \2", task))
    # The object of "Apply for the permit" or "Ask Jo for a permit" follows "for".
    has_object = " " in first and not _ASKS_FOR.match(task)
    return stems(first if has_object else " ".join([first, *rest[:1]]))


def object_stems(task: str) -> set[str]:
    """Return the stems of a task's object."""
    return main_stems(task) - stems(task.partition(" ")[0])


def names_object(text: str, task: str) -> bool:
    """Whether a text has all the words of a task's object."""
    wanted = object_stems(task)
    return bool(wanted) and wanted <= stems(text)


def names_task(phrase: str, task: str) -> bool:
    """Whether a phrase has only a task's words, including its verb or its object."""
    words = stems(phrase)
    return words <= stems(task) and bool(words & main_stems(task))


def is_subject_of(phrase: str, task: str) -> bool:
    """Whether a phrase has only a task's words, and is not a name within it."""
    words = stems(phrase)
    is_name = phrase[:1].isupper() and f" {phrase}" in task
    return bool(words) and words <= stems(task) and not is_name


def names_other_part(sentence: str, task: str) -> bool:
    """Whether a sentence has "the waste chapter", and a task "the energy chapter"."""
    wanted = _named_parts(task)
    # A number elsewhere in the sentence is more likely a day.
    words = set(filter(str.isalpha, stems(sentence)))
    return any(
        names.isdisjoint(stems(task)) and wanted[kind].isdisjoint(words)
        for kind, names in _named_parts(sentence).items()
        if kind in wanted
    )


def _named_parts(text: str) -> dict[str, set[str]]:
    """Return the stems that say which chapter, for example, a text means."""
    parts = defaultdict[str, set[str]](set)
    for before, kind, head, topic, number in _NAMED_PART.findall(spelled_out(text)):
        name = (before or topic).lower()
        if number or not (name in FILLERS or mentions(_NO_NAME, name)):
            parts[(kind or head).lower()] |= stems(name or number)
    return parts


def named_pairs(task: str) -> list[tuple[str, str]]:
    """Return the two names in each phrase such as "into Dutch and German"."""
    return _PAIR.findall(task)


def names_one_of_two(sentence: str, task: str) -> bool:
    """Whether a sentence has "the flights", and a task "the flights and the hotel"."""
    objects = PREPOSITION.split(last_step(task))[0].partition(" ")[2]
    first, _, second = objects.partition(" and ")
    named = [not stems(each).isdisjoint(stems(sentence)) for each in (first, second)]
    has_only_one = bool(second) and any(named) and not all(named)
    return has_only_one and not mentions("both", sentence)


def overlaps(first: set[str], second: set[str]) -> bool:
    """Whether most of the smaller of two sets of stems is in the other."""
    return len(first & second) * 2 > min(len(first), len(second))


def last_step(task: str) -> str:
    """Return "send it" of "Update the list and send it", or else the whole task."""
    first, _, last = task.rpartition(" and ")
    return last if first and (starts_with_verb(last) or " " not in first) else task
