"""The questions of the form for people without Slack, and what was answered."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any, NamedTuple

from bot.domain import country_names, languages, money, names
from bot.domain.encodings import Way
from bot.domain.practices.checks import (
    check_details,
    check_length,
    check_limits,
    is_web_link,
    read_funding,
    read_links,
    tidy,
)
from bot.domain.practices.values import FIELDS, PracticeContent
from bot.domain.records import Choice, Count
from bot.domain.text import normalise, normalise_line


class Kind(StrEnum):
    """What the answer to a question is."""

    LINE = "line"
    TEXT = "text"
    CHOICE = "choice"
    CHOICES = "choices"
    LINKS = "links"
    DATE = "date"
    AMOUNT = "amount"


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """One question: its name in the program, its words, and what fits.

    ``words`` are what can be chosen, by what is stored; too many are not listed.
    ``limit`` counts characters, or choices.
    """

    name: str
    label: str
    kind: Kind = Kind.TEXT
    help: str = ""
    limit: int | None = None
    is_required: bool = False
    words: Mapping[str, str] = field(default_factory=dict)
    is_listed: bool = True

    @property
    def hints(self) -> tuple[str, ...]:
        """What a person who fills it in is told, a line each."""
        said = [self.help] if self.help else []
        if self.kind is Kind.CHOICE and self.is_listed:
            said.append(f"Choose one: {'; '.join(self.words.values())}.")
        if self.kind is Kind.CHOICES:
            most = f"up to {self.limit}" if self.limit else "any"
            listed = "; ".join(self.words.values())
            said.append(f"Choose {most}, one per line: {listed}.")
        if self.is_required:
            said.append("Needed before it can be submitted.")
        return tuple(said)


def known_by(questions: Sequence[Question]) -> Mapping[str, Question]:
    """Return the questions by every spelling that is the same to a human."""
    return {
        key: question
        for question in reversed(questions)
        for name in (question.name, question.label)
        for key in names.keys(name)
    }


def find(heading: str, known: Mapping[str, Question]) -> Question | None:
    """Return the question that a heading asks."""
    return next((known[key] for key in names.keys(heading) if key in known), None)


# A form has about thirty questions; more mistakes than this are one mistake.
MOST_PROBLEMS = 60
MOST_PRACTICES = 20


class Place(NamedTuple):
    """Where something stands in a file: its line, or in a table its row and cell."""

    line: int = 0
    cell: str = ""

    def __str__(self) -> str:
        """Name it as an editor or a spreadsheet does."""
        return f"Cell {self.cell}" if self.cell else f"Line {self.line}"


class Given(NamedTuple):
    """An answer as it was typed, and where it begins."""

    place: Place
    text: str


class Problem(NamedTuple):
    """What is wrong: the place, what the question is called, and a sentence."""

    place: Place
    field: str
    said: str

    def __str__(self) -> str:
        """Name the place and say it."""
        place = str(self.place) if self.place.line else ""
        where = ", ".join(filter(None, (place, self.field)))
        return f"{where}: {self.said}" if where else self.said


# The answers about one practice, by the name of the question.
Filled = Mapping[str, Given]


@dataclass(frozen=True, slots=True, kw_only=True)
class Found:
    """What stands in a file: answers, what could not be placed, what was left out."""

    practices: Sequence[Filled] = ()
    problems: Sequence[Problem] = ()
    notes: Sequence[str] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Outside:
    """One practice from a form, and the labels of what is still needed."""

    content: PracticeContent
    missing: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Reading:
    """What a form says; with a problem nothing of it may be stored.

    ``digest`` stands for the bytes of the file; ``notes`` are worth a look. Where there
    are ``ways``, a person has to say which one reads the file's letters right.
    """

    digest: str
    practices: Sequence[Outside] = ()
    problems: Sequence[Problem] = ()
    notes: Sequence[str] = ()
    ways: Sequence[Way] = ()

    @property
    def is_fine(self) -> bool:
        """Whether it can be taken in."""
        return bool(self.practices) and not self.problems and not self.ways


_LEVEL = re.compile(r"^(?:TRL|level)?\W*([1-9])(?:$|:)", re.ASCII | re.IGNORECASE)
# Choices of which people have many names.
_NAMED: Mapping[str, Callable[[str], Sequence[str]]] = {
    "country": country_names.meant,
    "language": languages.meant,
    "funding_currency": money.meant,
    "trl": _LEVEL.findall,
}
# What people write where they have nothing to say.
_NOTHING = {"na", "none", "nil", "unknown", "notapplicable", "notknown"}
_GOES_ON = {"ongoing", "continuing", "goeson"}
_AND = (["and"], ["&"])
_IN_TEXTS = {Kind.LINE, Kind.TEXT}
_MONEY = "funding_"
# Bullets of editors and, as Word copies them, of its own fonts.
_BULLET = re.compile(r"^\s*(?:[-\u2013—*•+·◦▪‣§o\uf0b7\uf0a7]|\d+[.)])\s+")
_SHOWN = 60
# Words of a choice, and of all that one line can hold.
_LONGEST = 12
_MOST_WORDS = 300


def understand(
    filled: Filled, questions: Sequence[Question]
) -> tuple[Outside, list[Problem]]:
    """Return the practice that was described, and what is wrong with it."""
    reader = _Reader(filled, questions)
    values = {question.name: reader.read(question) for question in questions}
    said_of_money = {
        name.removeprefix(_MONEY): values.pop(name)
        for name in [*values]
        if name.startswith(_MONEY)
    }
    funding, wrong = read_funding(said_of_money, values.get("country"))
    content = tidy(PracticeContent(**values, funding=funding))
    wrong = check_limits(content) | check_details(content) | wrong
    # That a currency is missing is said at the amount, which is there.
    said = wrong.get("funding_currency")
    if said and "funding_currency" not in filled:
        has_total = "funding_total" in filled
        wrong.setdefault("funding_total" if has_total else "funding_eu", said)
    for name, sentence in wrong.items():
        reader.complain(name, sentence)
    labels = {question.name: question.label for question in questions}
    problems = [
        Problem(filled[name].place, labels.get(name, name), said)
        for name, said in reader.problems.items()
    ]
    missing = tuple(
        question.label
        for question in questions
        if question.is_required
        and not getattr(content, question.name)
        and question.name not in reader.problems
    )
    return Outside(content=content, missing=missing), sorted(problems)


@dataclass(slots=True)
class _Reader:
    answers: Mapping[str, Given]
    questions: Sequence[Question]
    problems: dict[str, str] = field(default_factory=dict)

    def complain(self, name: str, said: str) -> None:
        """Note the first problem of an answer; without an answer there is none."""
        if name in self.answers:
            self.problems.setdefault(name, said)

    def read(self, question: Question) -> Any:
        """Return the value of one answer; a wrong one is noted and left out."""
        given = self.answers.get(question.name, Given(Place(), "")).text
        if question.kind is Kind.TEXT:
            return normalise(given)
        line = normalise_line(given)
        nothing = _NOTHING | _GOES_ON if question.kind is Kind.DATE else _NOTHING
        if question.kind not in _IN_TEXTS and not names.keys(line) - nothing:
            line = line if money.meant(line) else ""  # a sign such as €
        if question.kind is Kind.LINKS:
            return read_links(given) if line else ()
        if question.kind is Kind.CHOICES:
            return self._choices(question, given) if line else ()
        if question.kind is Kind.CHOICE:
            return self._choice(question, line.rstrip(".")) if line else None
        if question.kind is Kind.LINE and question.limit:
            self.problems |= check_length(question.name, line, question.limit)
        known = FIELDS.get(question.name)
        return line or (known.default if known else "")

    def _choice(self, question: Question, line: str) -> Any:
        found = _meant(question, line)
        if len(found) == 1:
            return _stored(question.name, found[0])
        if found:
            listed = " or ".join(question.words[each] for each in found)
            self.complain(question.name, f"Please write one of them: {listed}.")
        else:
            self.complain(question.name, self._not_known(question, line))
        return None

    def _choices(self, question: Question, given: str) -> tuple[str, ...]:
        found: dict[str, None] = {}
        for line in normalise(given).split("\n"):
            words = normalise_line(_BULLET.sub("", line)).split()[:_MOST_WORDS]
            while words:  # several may stand in one line, whatever is between them
                ends = range(min(len(words), _LONGEST), 0, -1)
                known = ((end, _meant(question, " ".join(words[:end]))) for end in ends)
                end, values = next((each for each in known if each[1]), (0, ()))
                if not values:
                    rest = " ".join(words).rstrip(".;")
                    self.complain(question.name, self._not_known(question, rest))
                    return tuple(found)
                found |= dict.fromkeys(values)
                words = words[end + (words[end : end + 1] in _AND) :]
        if question.limit and len(found) > question.limit:
            self.complain(question.name, f"Choose up to {question.limit}.")
        return tuple(found)

    def _not_known(self, question: Question, typed: str) -> str:
        """Say what can be chosen, or which other question this answers."""
        shown = typed if len(typed) <= _SHOWN else typed[: _SHOWN - 1] + "…"
        said = f"I do not know “{shown}”."
        others = [each for each in self.questions if _answers(each, typed)]
        if len(others) == 1:
            return f"{said} Does it belong to “{others[0].label}”?"
        every = question.words.values()
        listed = list(every) if question.is_listed else names.close(typed, every)
        return f"{said} There are: {'; '.join(listed)}." if listed else said


def _stored(name: str, slug: str) -> Any:
    """Return what was chosen as the record holds it."""
    match FIELDS[name].kind if name in FIELDS else None:
        case Choice(of=of):
            return of(slug)
        case Count():
            return int(slug)
    return slug


def _meant(question: Question, typed: str) -> Sequence[str]:
    """Return what of the choices somebody may mean."""
    if typed in question.words:
        return (typed,)
    if question.name in _NAMED:
        meant = _NAMED[question.name](typed)
        if meant or not question.is_listed:
            return meant
    ways = [(slug, slug) for slug in question.words]
    ways += [(words, slug) for slug, words in question.words.items()]
    found = names.same_as(typed, ways)
    return (found,) if found else ()


def _answers(question: Question, typed: str) -> bool:
    """Whether a text that is wrong elsewhere would be an answer here."""
    if question.kind is Kind.LINKS:
        return is_web_link(typed)
    if question.name == "funding_total":
        return money.is_budget(typed)
    return bool(question.words) and bool(_meant(question, typed))
