"""The questions of the offline form, and the parsing of their answers."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from bot.domain.common import money, names
from bot.domain.common.files.encodings import EncodingCandidate
from bot.domain.common.files.file_positions import FilePosition, FileProblem, RawAnswer
from bot.domain.common.places import country_names, languages
from bot.domain.common.records import EnumField, IntegerField
from bot.domain.common.text import normalise, normalise_line
from bot.domain.practices import former_wording
from bot.domain.practices.content import FIELDS, PracticeContent
from bot.domain.practices.validation import (
    check_details,
    check_length,
    check_limits,
    is_web_link,
    read_funding,
    read_links,
    tidy,
)


class AnswerKind(StrEnum):
    """The type of answer that a question expects."""

    LINE = "line"
    TEXT = "text"
    CHOICE = "choice"
    CHOICES = "choices"
    LINKS = "links"
    DATE = "date"
    AMOUNT = "amount"


@dataclass(frozen=True, slots=True, kw_only=True)
class FormQuestion:
    """A question of the offline form.

    ``options`` maps stored values to labels; long lists are not ``is_listed``.
    ``limit`` counts characters, or choices.
    """

    name: str
    label: str
    kind: AnswerKind = AnswerKind.TEXT
    help: str = ""
    limit: int | None = None
    is_required: bool = False
    options: Mapping[str, str] = field(default_factory=dict)
    is_listed: bool = True

    @property
    def hints(self) -> tuple[str, ...]:
        """The help lines shown under the question."""
        lines = [self.help] if self.help else []
        if self.kind is AnswerKind.CHOICE and self.is_listed:
            lines.append(f"Choose one: {'; '.join(self.options.values())}.")
        if self.kind is AnswerKind.CHOICES:
            amount = f"up to {self.limit}" if self.limit else "any"
            labels = "; ".join(self.options.values())
            lines.append(f"Choose {amount}, one per line: {labels}.")
        if self.is_required:
            lines.append("Needed before it can be submitted.")
        return tuple(lines)

    @property
    def all_labels(self) -> tuple[str, ...]:
        """Its label in this release and in earlier ones."""
        return self.label, *former_wording.LABELS.get(self.name, ())

    @property
    def all_hints(self) -> tuple[str, ...]:
        """Its help lines in this release and in earlier ones."""
        return *self.hints, *former_wording.HINTS.get(self.name, ())


def index_questions(questions: Sequence[FormQuestion]) -> Mapping[str, FormQuestion]:
    """Index the questions by name and by current and former label, normalised."""
    return {
        key: question
        for question in reversed(questions)
        for name in (question.name, *question.all_labels)
        for key in names.keys(name)
    }


def find_question(
    heading: str, index: Mapping[str, FormQuestion]
) -> FormQuestion | None:
    """Return the question that a heading refers to."""
    return next((index[key] for key in names.keys(heading) if key in index), None)


# A form has about thirty questions, so more errors than this have a common cause.
MAX_PROBLEMS = 60
MAX_PRACTICES = 20


# The answers for one practice, by question name.
RawAnswers = Mapping[str, RawAnswer]


@dataclass(frozen=True, slots=True, kw_only=True)
class SplitForm:
    """A file's raw answers, structural errors and notes on ignored content."""

    practices: Sequence[RawAnswers] = ()
    problems: Sequence[FileProblem] = ()
    notes: Sequence[str] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class ParsedPractice:
    """A practice parsed from a form, and the labels of missing required answers."""

    content: PracticeContent
    missing: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class ParsedForm:
    """The result of parsing a form; nothing may be stored if it has problems.

    ``digest`` is the file's hash, and ``notes`` are warnings. If there are
    ``encodings``, the user must choose which of them is right.
    """

    digest: str
    practices: Sequence[ParsedPractice] = ()
    problems: Sequence[FileProblem] = ()
    notes: Sequence[str] = ()
    encodings: Sequence[EncodingCandidate] = ()

    @property
    def is_valid(self) -> bool:
        """Whether the form can be imported."""
        return bool(self.practices) and not self.problems and not self.encodings


_LEVEL = re.compile(r"^(?:TRL|level)?\W*([1-9])(?:$|:)", re.ASCII | re.IGNORECASE)
# Fields whose options have many alternative names.
_LOOKUPS: Mapping[str, Callable[[str], Sequence[str]]] = {
    "country": country_names.find_codes,
    "language": languages.find_codes,
    "funding_currency": money.find_currencies,
    "trl": _LEVEL.findall,
}
# Answers that mean "not applicable".
_NOT_APPLICABLE = {"na", "none", "nil", "unknown", "notapplicable", "notknown"}
_ONGOING = {"ongoing", "continuing", "goeson"}
_AND = ("and", "&")
_TEXT_KINDS = {AnswerKind.LINE, AnswerKind.TEXT}
_FUNDING_PREFIX = "funding_"
# Bullet characters, including those from Word's symbol fonts.
_BULLET = re.compile(r"^\s*(?:[-\u2013—*•+·◦▪‣§o\uf0b7\uf0a7]|\d+[.)])\s+")
_QUOTE_LIMIT = 60
# The maximum number of words in one option, and in one line.
_MAX_OPTION_WORDS = 12
_MAX_LINE_WORDS = 300


def parse_answers(
    answers: RawAnswers, questions: Sequence[FormQuestion]
) -> tuple[ParsedPractice, list[FileProblem]]:
    """Convert raw answers into a practice, and return it with any errors."""
    parser = _AnswerParser(answers, questions)
    values = {question.name: parser.read(question) for question in questions}
    funding_values = {
        name.removeprefix(_FUNDING_PREFIX): values.pop(name)
        for name in [*values]
        if name.startswith(_FUNDING_PREFIX)
    }
    funding, errors = read_funding(funding_values, values.get("country"))
    content = tidy(PracticeContent(**values, funding=funding))
    errors = check_limits(content) | check_details(content) | errors
    # Report a missing currency at the amount, which has a position in the file.
    message = errors.get("funding_currency")
    if message and "funding_currency" not in answers:
        has_total = "funding_total" in answers
        errors.setdefault("funding_total" if has_total else "funding_eu", message)
    for name, error in errors.items():
        parser.add_error(name, error)
    labels = {question.name: question.label for question in questions}
    problems = [
        FileProblem(answers[name].position, labels.get(name, name), message)
        for name, message in parser.problems.items()
    ]
    missing = tuple(
        question.label
        for question in questions
        if question.is_required
        and not getattr(content, question.name)
        and question.name not in parser.problems
    )
    return ParsedPractice(content=content, missing=missing), sorted(problems)


@dataclass(slots=True)
class _AnswerParser:
    answers: Mapping[str, RawAnswer]
    questions: Sequence[FormQuestion]
    problems: dict[str, str] = field(default_factory=dict)

    def add_error(self, name: str, text: str) -> None:
        """Record the first error of an answer; unanswered questions have none."""
        if name in self.answers:
            self.problems.setdefault(name, text)

    def read(self, question: FormQuestion) -> Any:
        """Return the value of one answer; an invalid one is recorded and omitted."""
        text = self.answers.get(question.name, RawAnswer(FilePosition(), "")).text
        if question.kind is AnswerKind.TEXT:
            return normalise(text)
        line = normalise_line(text)
        blanks = (
            _NOT_APPLICABLE | _ONGOING
            if question.kind is AnswerKind.DATE
            else _NOT_APPLICABLE
        )
        if question.kind not in _TEXT_KINDS and not names.keys(line) - blanks:
            line = line if money.find_currencies(line) else ""  # a symbol such as €
        if question.kind is AnswerKind.LINKS:
            return read_links(text) if line else ()
        if question.kind is AnswerKind.CHOICES:
            return self._choices(question, text) if line else ()
        if question.kind is AnswerKind.CHOICE:
            return self._choice(question, line.rstrip(".")) if line else None
        if question.kind is AnswerKind.LINE and question.limit:
            self.problems |= check_length(question.name, line, question.limit)
        spec = FIELDS.get(question.name)
        return line or (spec.default if spec else "")

    def _choice(self, question: FormQuestion, line: str) -> Any:
        options = _matching_options(question, line)
        if len(options) == 1:
            return _field_value(question.name, options[0])
        if options:
            labels = " or ".join(question.options[option] for option in options)
            self.add_error(question.name, f"Please specify which you mean: {labels}.")
        else:
            self.add_error(question.name, self._unknown_option_error(question, line))
        return None

    def _choices(self, question: FormQuestion, text: str) -> tuple[str, ...]:
        chosen: dict[str, None] = {}
        for line in normalise(text).split("\n"):
            words = normalise_line(_BULLET.sub("", line)).split()[:_MAX_LINE_WORDS]
            while words:  # one line may hold several options, with any separator
                end, values = _leading_options(question, words)
                if not values:
                    rest = " ".join(words).rstrip(".;")
                    self.add_error(
                        question.name, self._unknown_option_error(question, rest)
                    )
                    return tuple(chosen)
                chosen |= dict.fromkeys(values)
                words = words[end:]
                if words and words[0] in _AND:
                    del words[0]
        if question.limit and len(chosen) > question.limit:
            self.add_error(question.name, f"Choose up to {question.limit}.")
        return tuple(chosen)

    def _unknown_option_error(self, question: FormQuestion, text: str) -> str:
        """Return an error that lists the options, or the question this may answer."""
        excerpt = text if len(text) <= _QUOTE_LIMIT else text[: _QUOTE_LIMIT - 1] + "…"
        message = f"I don't recognise “{excerpt}”."
        others = [other for other in self.questions if _could_answer(other, text)]
        if len(others) == 1:
            return f"{message} Is it the answer to “{others[0].label}”?"
        labels = question.options.values()
        options = list(labels) if question.is_listed else names.similar(text, labels)
        return f"{message} Choose from: {'; '.join(options)}." if options else message


def _field_value(name: str, slug: str) -> Any:
    """Convert an option's slug to the field's type."""
    match FIELDS[name].kind if name in FIELDS else None:
        case EnumField(of=of):
            return of(slug)
        case IntegerField():
            return int(slug)
    return slug


def _leading_options(
    question: FormQuestion, words: Sequence[str]
) -> tuple[int, Sequence[str]]:
    """Return the most leading words that name options, as a count, and the options."""
    longest = min(len(words), _MAX_OPTION_WORDS)
    for end in range(longest, 0, -1):
        if values := _matching_options(question, " ".join(words[:end])):
            return end, values
    return 0, ()


def _matching_options(question: FormQuestion, text: str) -> Sequence[str]:
    """Return the options that the text could refer to."""
    if text in question.options:
        return (text,)
    if question.name in _LOOKUPS:
        matches = _LOOKUPS[question.name](text)
        if matches or not question.is_listed:
            return matches
    spellings = [(slug, slug) for slug in question.options]
    spellings += [(label, slug) for slug, label in question.options.items()]
    former = former_wording.OPTIONS.get(question.name, {})
    spellings += [(label, slug) for slug, label in former.items()]
    match = names.same_as(text, spellings)
    return (match,) if match else ()


def _could_answer(question: FormQuestion, text: str) -> bool:
    """Return whether the text would be a valid answer to this question."""
    if question.kind is AnswerKind.LINKS:
        return is_web_link(text)
    if question.name == "funding_total":
        return money.is_budget(text)
    return bool(question.options) and bool(_matching_options(question, text))
