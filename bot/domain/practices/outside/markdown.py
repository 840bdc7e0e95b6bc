r"""A form as Markdown: a heading for each question, the answer below it.

``# Practice`` begins a practice, ``## Title`` a question, lines with ``> Help:`` are
ours. Everything else is the answer, whatever signs it begins with; ``\`` in front of a
line makes one of these an answer too.

Editors break long lines, Pandoc joins the lines of a quotation and puts ``\`` in front
of signs, Word bends quotation marks. What that did to our words, it did to the answers
too, so it is undone there.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache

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
from bot.domain.text import normalise_line

HELP = "> Help:"
# What stands above the questions; a practice's group is named in it.
INTRODUCTION = (
    "Thank you for sharing a practice with {group}.",
    "Write your answers below the questions and leave the headings (##) as they are.",
    "What you do not know may stay empty.",
    "Please write nothing about patients who could be recognised, and no contact data.",
    "Then send this file back. Who gave it to you may ask, and confirms the printing.",
    "For another practice, copy everything from “# Practice” on and put it below.",
    "A line of your own text that begins with # needs a \\ in front of it.",
)
_GAP = r"[\s>]+"
_NEXT = r"(?:[ \t]*\n[ \t]*>)?[ \t]*"
# Help that is not known, of an older form: its line, and what was broken off it.
_OTHER = r"[^\n]*(?:(?<=[^\n]{40})(?<![.?!])\n(?![ \t]*(?:\n|#|>[ \t]*Help:))[^\n]+)*"
# What stands in the same quotation after it was typed there.
_REST = r"(?P<rest>[^\n]*(?:\n[ \t]*>(?![ \t]*Help:)[^\n]*)*)"
_BENT = {"'": "['\u2018\u2019]"} | dict.fromkeys('"“”', '["“”„]')
_SIGNS = re.compile(r"\W+")
_QUOTED = re.compile(r"^[ \t]*>[ \t]?", re.MULTILINE)
_BROKEN = re.compile(r"\n(?![ \t]*>?[ \t]*(?:Help:|$))")
_ESCAPED_HELP = re.compile(r"\\[#\"'\[<]")
# What Pandoc writes, and what it was: addresses, dashes, numbers, signs.
_CHANGED = {
    r"<(https?://[^\s<>]+)>": r"\1",
    r"(?<![-\\])---(?!-)": "—",
    r"(?<![-\\])--(?!-)": "\u2013",
    r"^( *(?:\d+\.|-)) {2,3}(?=\S)": r"\1 ",
    r"\\([!-/:-@\[-`{-~\n])": r"\1",
}
_NAMED = re.compile(r"^#.*\{#[\w-]+\}\s*$", re.MULTILINE)  # ## Title {#title}
_ITEM = re.compile(r"\s*(?:[-*+•>#|]|\d+\\?[.)]|$)")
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
# By question: the line in which it is asked, and those of its answer.
_Practice = dict[str, tuple[int, _Lines]]


@dataclass(slots=True)
class _Treated:
    """What a program did to a form: broke lines at a ``width``, and escaped signs."""

    width: int = 0
    is_escaped: bool = False

    def undone(self, text: str) -> str:
        """Return an answer as it was before."""
        whole: list[str] = []
        above = ""
        for line in text.split("\n"):
            # A line that had room for the next word was ended on purpose.
            is_full = len(above) + len(line.strip().partition(" ")[0]) >= self.width
            is_one = above and self.width and is_full and above[-1] != "\\"
            if is_one and not _ITEM.match(line):
                whole[-1] = whole[-1].rstrip()
                whole += [" ", line.strip()]
            else:
                whole += ["\n", line]
            above = line.rstrip()
        text = "".join(whole[1:])
        for changed, was in _CHANGED.items() if self.is_escaped else ():
            text = re.sub(changed, was, text, flags=re.MULTILINE)
        return text


def _without_help(text: str, questions: Sequence[Question]) -> tuple[str, _Treated]:
    """Return a form with empty lines for our words, and what was done to them."""
    treated = _Treated(is_escaped=_NAMED.search(text) is not None)

    def emptied(match: re.Match[str]) -> str:
        said = match[0][: match.start("rest") - match.start()].rstrip()
        if _BROKEN.search(said):
            treated.width = max(treated.width, *map(len, said.split("\n")))
        treated.is_escaped |= _ESCAPED_HELP.search(said) is not None
        rest = _QUOTED.sub("", match["rest"])
        typed, _, more = rest.partition("\n")
        if typed.strip() and more and treated.width and not _ITEM.match(more):
            rest = f"\n{typed.rstrip()} {more}"
        return "\n" * said.count("\n") + rest

    hints = tuple(hint for question in questions for hint in question.hints)
    return _help((*INTRODUCTION, *hints)).sub(emptied, text), treated


@lru_cache(maxsize=8)
def _help(known: Sequence[str]) -> re.Pattern[str]:
    """Return how help looks whose words are known, and what was typed behind it."""
    ways = "|".join(map(_however_written, sorted({*known}, key=len, reverse=True)))
    one = rf"Help:(?:{_GAP}(?:{ways})|{_OTHER})"
    begin = r"^[ \t]*(?:>[ \t]*)+"
    return re.compile(f"{begin}{one}(?:{_NEXT}{one})*{_REST}", re.MULTILINE)


def _however_written(hint: str) -> str:
    """Return a pattern for a hint with other line ends, quotation marks or escapes."""
    pattern = ""
    for word in hint.split():
        if word == "{group}.":
            pattern += rf"{_GAP}[\s\S]{{1,300}}?\.(?={_NEXT}(?:Help:|$))"
            continue
        signs = (_BENT.get(sign, re.escape(sign)) for sign in word)
        way = _GAP + "".join(rf"\\?{sign}" for sign in signs)
        pattern += f"(?:{way})?" if _SIGNS.fullmatch(word) else way
    return pattern.removeprefix(_GAP)


def split(text: str, questions: Sequence[Question]) -> Found:
    """Return the answers by practice and question, and what could not be placed."""
    text, treated = _without_help(text, questions)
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
        self.practices.append({})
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
            self.practices.append({})
        answers = self.practices[-1]
        if question.name in answers:
            earlier = answers[question.name][0]
            said = f"This question is there twice, first in line {earlier}."
            self.problems.append(Problem(Place(number), question.label, said))
        self.answer = [(number, typed)] if typed else []
        answers[question.name] = (number, self.answer)


def _answers(practice: _Practice, treated: _Treated) -> Filled:
    found = {}
    for name, (_, lines) in practice.items():
        begins = next((number for number, text in lines if text.strip()), None)
        if begins is not None:
            text = treated.undone("\n".join(text for _, text in lines))
            found[name] = Given(Place(begins), text)
    return found
