"""Supply the subject that notes leave out after each member's name."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from bot.domain.common.capitals import NAME
from bot.domain.group.owners import means_everyone
from bot.domain.minutes.notes import signals
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.people import NameRecogniser
from bot.domain.minutes.notes.pronouns import mentions_someone, names_someone
from bot.domain.minutes.notes.vocabulary import REFERS_BACK, mentions

_WILL = re.compile(r"[Ww]ill (?:also )?([a-z][^?]+)")
_LABEL = re.compile(r"([^:]{1,40}?)(?::| [-\u2013\u2014]) ")
_SUBJECT = re.compile(rf"({NAME}) (?!and )(?=[a-z])")
_PRONOUN_WILL = (
    r"(?:(?:Next|Now|Then),? )?(?i:s?he)(?: also)?"
    r"(?: will|['\u2019]ll| is going to| (?:offered|promised|volunteered) to)(?: also)?"
)
_NEXT_TASK = re.compile(
    rf"(?:^|(?<=\. ))(?:{_PRONOUN_WILL}|Will(?= [a-z][^?.]*(?:\.|$))) "
)
# Unlike "He will try again" or "He will keep at it", which go on with the same work.
_NEW_TASK = re.compile(
    rf"(?<=\. ){_PRONOUN_WILL} (?!continue )(?=\w+ (?!(?:\w+ )?{REFERS_BACK}\b))"
)
_AFTER_RESULT = re.compile(r"[,;] (?:and )?(?:s?he )?(?=will (?!be )[a-z]+ )")


def with_speakers(
    lines: Iterable[NotesLine], people: NameRecogniser
) -> Iterator[NotesLine]:
    """Rewrite "Will ask the bank", under the heading "Anna", as "Anna will ask…"."""
    speaker = ""
    is_first = False
    # In Word, every paragraph is set apart, so a blank line ends nothing.
    is_spaced = False
    # Who "she" means, until someone else is mentioned.
    antecedent = ""
    for line in lines:
        is_heading = line.is_title or (line.is_short and not line.is_bullet)
        if is_first:
            is_spaced = line.follows_blank and not line.is_bullet
        is_apart = line.follows_blank and not (is_first or is_spaced)
        named = _members_in(line.text.removesuffix(":"), people)
        if named or is_apart or is_heading:
            speaker = named
            antecedent = named
        is_first = bool(named)
        if speaker and (task := _WILL.fullmatch(line.text)):
            yield replace(line, text=f"{speaker} will {task[1]}")
        else:
            yield replace(line, text=_without_pronoun(line.text, antecedent, people))
        if antecedent and not named and mentions_someone(line.text):
            antecedent = ""


def _without_pronoun(text: str, antecedent: str, people: NameRecogniser) -> str:
    """Name the owner in "Anna: it is ready. She will test it", if no one else is."""
    label = _LABEL.match(text)
    if label and (speaker := _members_in(label[1], people)):
        report, *task = split_after_result(text)
        text = f"{report}. {speaker} {task[0]}" if task else text
        return _with_owner(text, speaker, label.end(), _NEXT_TASK)
    subject = _SUBJECT.match(text, label.end() if label else 0)
    member = _members_in(subject[1], people) if subject else ""
    if subject and member and antecedent in {"", member}:
        return _with_owner(text, member, subject.end(), _NEW_TASK)
    return _with_owner(text, antecedent, 0, _NEXT_TASK) if antecedent else text


def _with_owner(text: str, owner: str, start: int, opening: re.Pattern[str]) -> str:
    """Give the next task after ``start`` an owner, unless it may be someone else's."""
    task = opening.search(text, start)
    if task is None:
        return text
    # "Found a speaker. Will invite her" keeps its subject, but "She will" may not.
    has_other = names_someone if task[0] == "Will " else mentions_someone
    if has_other(text[start : task.start()]):
        return text
    return f"{text[: task.start()]}{owner} will {text[task.end() :]}"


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
