r"""A form as Markdown: a heading for each question, the answer below it.

``# Practice`` begins a practice, ``## Title`` a question, lines with ``> Help:`` are
ours. Everything else is the answer, whatever signs it begins with; ``\`` in front of a
line makes one of these an answer too.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from bot.domain import names
from bot.domain.practices.outside.answers import (
    MOST_PRACTICES,
    MOST_PROBLEMS,
    Filled,
    Found,
    Given,
    Place,
    Problem,
    Question,
    find,
    known_by,
)
from bot.domain.practices.outside.helping import Treated, without_help
from bot.domain.text import normalise_line

BEGIN = "Practice"
_BEGINS = names.keys(BEGIN)
# Pandoc writes the name of a heading behind it: ## Title {#title}.
_END = r"[\s#]*(?:\{[#.][^}]*\}\s*)?"
_TITLE = re.compile(rf" {{0,3}}#[^\S\n]+(.*?){_END}")
_HEADING = re.compile(rf" {{0,3}}##[^\S\n]+(?:\d+\\?[.)]\s)?(.*?){_END}")
_ESCAPED = re.compile(r"^(\s*(?:\d+(?=\\[.)]))?)\\(?=[#>\\.)])")
_LINE = re.compile(r"\s*(-{3,}|={3,})\s*")
_LONGEST_HEADING = 100
_SHOWN = 60
_Lines = list[tuple[int, str]]


@dataclass(slots=True)
class _Practice:
    answers: dict[str, tuple[int, _Lines]] = field(default_factory=dict)


def split(text: str, questions: Sequence[Question]) -> Found:
    """Return the answers by practice and question, and what could not be placed."""
    text, treated = without_help(text, questions)
    reader = _Reader(known_by(questions))
    for number, line in enumerate(_headed(text.split("\n"), reader.known), start=1):
        if len(reader.problems) >= MOST_PROBLEMS:
            break
        reader.take(number, line)
    filled = [_answers(practice, treated) for practice in reader.practices]
    return Found(practices=[*filter(None, filled)], problems=reader.problems)


def _headed(lines: Sequence[str], known: Mapping[str, Question]) -> Sequence[str]:
    """Return the lines with their headings, also where a program took the ## away."""
    headings = (match[1] for line in lines if (match := _HEADING.fullmatch(line)))
    if any(find(heading, known) for heading in headings):
        return lines
    headed: list[str] = []
    for line in lines:
        label = line if len(line) <= _LONGEST_HEADING else ""
        if names.keys(label) & _BEGINS:
            headed.append(f"# {BEGIN}")
        elif question := find(label, known):
            headed.append(f"## {question.label}")
        else:  # a line below a heading is a part of it
            is_line = _LINE.fullmatch(line) and headed and headed[-1].startswith("#")
            headed.append("" if is_line else line)
    return headed


@dataclass(slots=True)
class _Reader:
    known: Mapping[str, Question]
    practices: list[_Practice] = field(default_factory=list)
    problems: list[Problem] = field(default_factory=list)
    answer: _Lines | None = None
    is_lost: bool = False

    def take(self, number: int, line: str) -> None:
        """Take the next line of the file."""
        title, heading = _TITLE.fullmatch(line), _HEADING.fullmatch(line)
        if title and names.keys(title[1]) & _BEGINS:
            self._begin(number)
        elif heading:
            self._ask(number, heading[1])
        elif self.answer is not None:
            self.answer.append((number, _ESCAPED.sub(r"\1", line)))
        elif line.strip() and not self.is_lost:
            self.is_lost = True
            said = "This text stands before the first question, so I cannot place it."
            self.problems.append(Problem(Place(number), "", said))

    def _begin(self, number: int) -> None:
        if len(self.practices) == MOST_PRACTICES:
            said = f"Up to {MOST_PRACTICES} practices fit into one file."
            self.problems.append(Problem(Place(number), "", said))
        self.practices.append(_Practice())
        self.answer, self.is_lost = None, False

    def _ask(self, number: int, heading: str) -> None:
        question, typed = find(heading, self.known), ""
        if question is None:  # an answer may stand behind it: ## Title: Remote checks
            asked, _, typed = heading.partition(":")
            question = find(asked, self.known) if typed else None
        if question is None:
            shown = normalise_line(heading)[:_SHOWN]
            said = (
                f"I do not know the question “{shown}”. If it belongs to your answer, "
                "put a \\ in front of the line."
            )
            self.problems.append(Problem(Place(number), "", said))
            self.answer = []
            return
        if not self.practices:
            self.practices.append(_Practice())
        answers = self.practices[-1].answers
        if question.name in answers:
            earlier = answers[question.name][0]
            said = f"This question is there twice, first in line {earlier}."
            self.problems.append(Problem(Place(number), question.label, said))
        self.answer = [(number, typed)] if typed else []
        answers[question.name] = (number, self.answer)


def _answers(practice: _Practice, treated: Treated) -> Filled:
    found = {}
    for name, (_, lines) in practice.answers.items():
        begins = next((number for number, text in lines if text.strip()), None)
        if begins is not None:
            text = treated.undone("\n".join(text for _, text in lines))
            found[name] = Given(Place(begins), text)
    return found
