"""Recognise where free notes cite an action by its number, its title or in a list."""

import re
from collections.abc import Callable
from dataclasses import dataclass

from bot.domain.actions.numbers import listed_numbers
from bot.domain.common.capitals import CAPITAL
from bot.domain.minutes.completion import states_progress, subject_of
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.people import strip_edges
from bot.domain.minutes.task_words import names_task, stems

# Without its hyphen, "A4" is a paper size unless a status follows it.
_NUMBER = re.compile(
    r"\bA-\d"
    rf"|^A\d+(?=:| - | (?:is|still|ok|{vocabulary.DONE}|{vocabulary.CANCELLED})\b)"
)
_SET_OFF = re.compile(r"$|[:.,;]| [^\w\s]")
_OWNER_AND_DATE = re.compile(
    rf" \(({CAPITAL}[\w /&]{{1,40}}|\d+ owners)(?:, [^(),]+)?\)"
)
_SUBJECT = r"\w[\w-]*(?: \w[\w-]*){0,3}?"
_SEVERAL_SUBJECTS = re.compile(
    rf"(?:Both )?((?:{_SUBJECT}, ){{0,5}}{_SUBJECT} and {_SUBJECT})"
    r"(?:(?: are| were| have been)(?: both| all)?|:| -) "
)
_NO_SUBJECT = "has have was were she he already now also finally obviously"
# A title would not begin with one of these.
_OPENS_SENTENCE = "^(?:i|we|s?he|they|it|(?:is )?(?:mine|yours))"
_OPENING_WORDS = 4
_MAX_LIST = 200


@dataclass(frozen=True, slots=True, kw_only=True)
class Citation:
    """The text before and after the ``numbers``, or the ``title``, of an action.

    ``name`` is its short name in "The flyer and the poster are done".
    """

    title: str
    before: str = ""
    after: str = ""
    numbers: tuple[int, ...] = ()
    has_title: bool = False
    name: str = ""

    @property
    def is_report(self) -> bool:
        """Whether it says how the action stands, unlike "A-1 Flyer - Anna"."""
        opening = " ".join(self.after.split()[:_OPENING_WORDS])
        is_on_topic = self.has_title or stems(self.title) & stems(self.after)
        if not self.before and vocabulary.mentions(_OPENS_SENTENCE, self.after):
            return True
        return states_progress(self.before + (self.after if is_on_topic else opening))

    def report(self, key_of: Callable[[str], str]) -> str:
        """Return the text with the title as its subject, unless it has another."""
        if self.before.endswith("("):
            return self.before.removesuffix("(").rstrip() + self.after.removeprefix(")")
        if self.before:
            return f"{self.before}{self.title} {self.after}".replace(" .", ".")
        is_other = has_other_subject(self.after, self.title, key_of)
        return self.after if is_other else f"{self.title}: {self.after}"


def find_citation(text: str, title: str) -> Citation | None:
    """Find the first numbers in a text, or the title with which it begins."""
    number = _NUMBER.search(text)
    start = number.start() if number else 0
    numbers, rest = listed_numbers(text[start:])
    if (remark := after_title(strip_edges(rest), title)) is not None and not start:
        return Citation(title=title, after=remark, numbers=numbers, has_title=True)
    if (remark := after_title(text, title)) is not None:
        return Citation(title=title, after=remark, has_title=True)
    if not numbers:
        return _in_list(text, title)
    after = rest if start else strip_edges(rest)
    return Citation(title=title, before=text[:start], after=after, numbers=numbers)


def _in_list(text: str, title: str) -> Citation | None:
    listed = _SEVERAL_SUBJECTS.match(text)
    if listed is None:
        return None
    for name in re.split(", | and ", listed[1]):
        if names_task(name, title):
            return Citation(title=title, after=text[listed.end() :], name=name)
    return None


def has_other_subject(remark: str, title: str, key_of: Callable[[str], str]) -> bool:
    """Whether a remark gives the outcome of something else: "Budget approved"."""
    subject = subject_of(remark)
    words = (word for word in subject.split() if not key_of(word.strip(":,")))
    is_known = stems(" ".join(words)) <= stems(f"{title} {_NO_SUBJECT}")
    # In "They have nobody, drop it", what comes first is the reason.
    return subject != remark and not (is_known or subject.endswith(", "))


def cites_number(text: str) -> bool:
    """Whether a text has the number of any action."""
    return bool(_NUMBER.search(text))


def cited_numbers(text: str) -> set[int]:
    """Return the numbers of all actions that a text cites."""
    lists = (text[each.start() :][:_MAX_LIST] for each in _NUMBER.finditer(text))
    return {number for each in lists for number in listed_numbers(each)[0]}


def after_title(text: str, title: str) -> str | None:
    """Return the remark after a title; None for another task that begins the same."""
    rest = text[len(title) :]
    if not (title and text.casefold().startswith(title.casefold())):
        return None
    is_status = rest.startswith(" ") and not subject_of(rest).strip()
    if not (is_status or _SET_OFF.match(rest)):
        return None
    if (details := _OWNER_AND_DATE.match(rest)) and not states_progress(details[1]):
        rest = rest[details.end() :]
    return strip_edges(rest.lstrip(". "))
