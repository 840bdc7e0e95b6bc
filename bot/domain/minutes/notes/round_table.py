"""Supply the subject that notes leave out after each member's name."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from bot.domain.common.capitals import CAPITAL, CAPITALISED
from bot.domain.group.owners import means_everyone
from bot.domain.minutes.notes import signals
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.people import NameRecogniser
from bot.domain.minutes.notes.vocabulary import REFERS_BACK, mentions

_WILL = re.compile(r"(?:(?:[Ss]he|[Hh]e) w|[Ww])ill (?:also )?([a-z][^?]+)")
_LABEL = re.compile(r"([^:]{1,40}?)(?::| [-\u2013\u2014]) ")
_NEXT_TASK = re.compile(
    r"(?<=\. )(?:(?:He|She|(?:Next|Now|Then),? s?he) will"
    r"|Will(?= [a-z][^?.]*(?:\.|$))) "
)
_AFTER_RESULT = re.compile(r"[,;] (?:and )?(?:s?he )?(?=will (?!be )[a-z]+ )")
_OTHER_NAME = re.compile(rf"[a-z,] {CAPITAL}[a-z]")
_ORGANISATION = re.compile(rf"\b[Tt]he(?: {CAPITALISED}){{2,}}")


def with_speakers(
    lines: Iterable[NotesLine], people: NameRecogniser
) -> Iterator[NotesLine]:
    """Rewrite "Will ask the bank", under the heading "Anna", as "Anna will ask…"."""
    speaker = ""
    is_first = False
    # In Word, every paragraph is set apart, so a blank line ends nothing.
    is_spaced = False
    for line in lines:
        is_heading = line.is_title or (line.is_short and not line.is_bullet)
        if is_first:
            is_spaced = line.follows_blank and not line.is_bullet
        is_apart = line.follows_blank and not (is_first or is_spaced)
        named = _members_in(line.text.removesuffix(":"), people)
        if named or is_apart or is_heading:
            speaker = named
        is_first = bool(named)
        if speaker and (task := _WILL.fullmatch(line.text)):
            yield replace(line, text=f"{speaker} will {task[1]}")
        else:
            yield replace(line, text=_without_pronoun(line.text, people))


def _without_pronoun(text: str, people: NameRecogniser) -> str:
    """Name the owner in "Anna: it is ready. She will test it", if no one else is."""
    label = _LABEL.match(text)
    speaker = _members_in(label[1], people) if label else ""
    if not (label and speaker):
        return text
    report, *task = split_after_result(text)
    text = f"{report}. {speaker} {task[0]}" if task else text
    pronoun = _NEXT_TASK.search(text)
    if pronoun is None:
        return text
    if _OTHER_NAME.search(_ORGANISATION.sub("", text[label.end() : pronoun.start()])):
        return text
    return f"{text[: pronoun.start()]}{speaker} will {text[pronoun.end() :]}"


def split_after_result(sentence: str) -> list[str]:
    """Split "survey finished, will write a summary" into the report and the task."""
    report, *task = _AFTER_RESULT.split(sentence, maxsplit=1)
    if not task or mentions(REFERS_BACK, task[0]):
        return [sentence]
    return [report, *task] if signals.states_result(report) else [sentence]


def _members_in(text: str, people: NameRecogniser) -> str:
    """Return the members that a heading or label consists of, if it does."""
    is_named = people.are_members(text) and not means_everyone(text)
    return " and ".join(people.names(text)) if is_named else ""
