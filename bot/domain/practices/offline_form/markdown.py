r"""Parses the form as Markdown: a heading for each question, the answer below it.

``# Practice`` starts a practice, ``## Title`` a question, and ``> Help:`` a help line.
Every other line is part of an answer; a leading ``\`` escapes these three forms.

Editors wrap long lines, Pandoc joins block quotes and escapes punctuation, and Word
substitutes smart quotes. Such changes are detected in the help lines, whose original
text is known, and then undone in the answers.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache

from bot.domain.common import names
from bot.domain.common.files.file_positions import FilePosition, FileProblem, RawAnswer
from bot.domain.common.text import normalise_line
from bot.domain.practices import former_wording
from bot.domain.practices.offline_form.answers import (
    MAX_PRACTICES,
    MAX_PROBLEMS,
    FormQuestion,
    RawAnswers,
    SplitForm,
    find_question,
    index_questions,
)

HELP = "> Help:"
# The instructions above the questions; they name the group.
INTRODUCTION = (
    "Thank you for sharing a practice with {group}.",
    "Write your answers below the questions, and do not change the headings (##).",
    "Leave blank anything you do not know.",
    "Please do not include contact details or anything that could identify a patient.",
    (
        "Then return this file to the sender, who will confirm whether it may be "
        "published."
    ),
    "To add another practice, copy everything from “# Practice” and paste it below.",
    "If a line of your answer starts with #, put a \\ in front of it.",
)
_GAP = r"[\s>]+"
_NEXT = r"(?:[ \t]*\n[ \t]*>)?[ \t]*"
# Unrecognised help, from an older form: its line and any wrapped continuation.
_UNKNOWN_HELP = (
    r"[^\n]*(?:(?<=[^\n]{40})(?<![.?!])\n(?![ \t]*(?:\n|#|>[ \t]*Help:))[^\n]+)*"
)
# Anything after the help in the same block quote was typed by the user.
_REST = r"(?P<rest>[^\n]*(?:\n[ \t]*>(?![ \t]*Help:)[^\n]*)*)"
_SMART_QUOTES = {"'": "['\u2018\u2019]"} | dict.fromkeys('"“”', '["“”„]')
_PUNCTUATION = re.compile(r"\W+")
_QUOTED = re.compile(r"^[ \t]*>[ \t]?", re.MULTILINE)
_LINE_WRAP = re.compile(r"\n(?![ \t]*>?[ \t]*(?:Help:|$))")
_ESCAPED_HELP = re.compile(r"\\[#\"'\[<]")
# Undoes Pandoc's changes to URLs, dashes, list markers and punctuation.
_PANDOC_CHANGES = {
    r"<(https?://[^\s<>]+)>": r"\1",
    r"(?<![-\\])---(?!-)": "—",
    r"(?<![-\\])--(?!-)": "\u2013",
    r"^( *(?:\d+\.|-)) {2,3}(?=\S)": r"\1 ",
    r"\\([!-/:-@\[-`{-~\n])": r"\1",
}
_HEADING_WITH_ID = re.compile(r"^#.*\{#[\w-]+\}\s*$", re.MULTILINE)  # ## Title {#title}
_ITEM = re.compile(r"\s*(?:[-*+•>#|]|\d+\\?[.)]|$)")
PRACTICE_HEADING = "Practice"
_PRACTICE_KEYS = names.keys(PRACTICE_HEADING)
# Pandoc appends an identifier to headings: ## Title {#title}.
_END = r"[\s#]*(?:\{[#.][^}]*\}\s*)?"
_TITLE = re.compile(rf" {{0,3}}#[^\S\n]+(.*?){_END}")
_HEADING = re.compile(rf" {{0,3}}##[^\S\n]+(?:\d+\\?[.)]\s)?(.*?){_END}")
_ESCAPED = re.compile(r"^(\s*(?:\d+(?=\\[.)]))?)\\(?=[#>\\.)])")
_UNDERLINE = re.compile(r"\s*(-{3,}|={3,})\s*")
_MAX_HEADING_LENGTH = 100
_QUOTE_LIMIT = 60
_Lines = list[tuple[int, str]]
# By question: the line number of its heading, and the lines of its answer.
_Practice = dict[str, tuple[int, _Lines]]


@dataclass(slots=True)
class _Reformatting:
    """How an editor reformatted a form: the wrapping ``width``, and escaping."""

    width: int = 0
    is_escaped: bool = False

    def undo(self, text: str) -> str:
        """Undo the reformatting of an answer."""
        parts: list[str] = []
        above = ""
        for line in text.split("\n"):
            # A line break is deliberate if the next word would have fitted.
            is_full = len(above) + len(line.strip().partition(" ")[0]) >= self.width
            is_wrapped = above and self.width and is_full and above[-1] != "\\"
            if is_wrapped and not _ITEM.match(line):
                parts[-1] = parts[-1].rstrip()
                parts += [" ", line.strip()]
            else:
                parts += ["\n", line]
            above = line.rstrip()
        text = "".join(parts[1:])
        for pattern, original in _PANDOC_CHANGES.items() if self.is_escaped else ():
            text = re.sub(pattern, original, text, flags=re.MULTILINE)
        return text


def _without_help(
    text: str, questions: Sequence[FormQuestion]
) -> tuple[str, _Reformatting]:
    """Blank out the help lines, and detect from them how the file was reformatted."""
    reformatting = _Reformatting(is_escaped=_HEADING_WITH_ID.search(text) is not None)

    def blank_out(match: re.Match[str]) -> str:
        help_text = match[0][: match.start("rest") - match.start()].rstrip()
        if _LINE_WRAP.search(help_text):
            reformatting.width = max(
                reformatting.width, *map(len, help_text.split("\n"))
            )
        reformatting.is_escaped |= _ESCAPED_HELP.search(help_text) is not None
        rest = _QUOTED.sub("", match["rest"])
        first_line, _, more = rest.partition("\n")
        if first_line.strip() and more and reformatting.width and not _ITEM.match(more):
            rest = f"\n{first_line.rstrip()} {more}"
        return "\n" * help_text.count("\n") + rest

    hints = tuple(hint for question in questions for hint in question.all_hints)
    help_lines = (*INTRODUCTION, *former_wording.INTRODUCTION, *hints)
    return _help_pattern(help_lines).sub(blank_out, text), reformatting


@lru_cache(maxsize=8)
def _help_pattern(hints: Sequence[str]) -> re.Pattern[str]:
    """Return a pattern that matches help lines and any text typed after them."""
    alternatives = "|".join(
        map(_tolerant_pattern, sorted({*hints}, key=len, reverse=True))
    )
    help_line = rf"Help:(?:{_GAP}(?:{alternatives})|{_UNKNOWN_HELP})"
    begin = r"^[ \t]*(?:>[ \t]*)+"
    return re.compile(f"{begin}{help_line}(?:{_NEXT}{help_line})*{_REST}", re.MULTILINE)


def _tolerant_pattern(hint: str) -> str:
    """Return a pattern for a hint that allows rewrapping, smart quotes and escapes."""
    pattern = ""
    for word in hint.split():
        if word == "{group}.":
            pattern += rf"{_GAP}[\s\S]{{1,300}}?\.(?={_NEXT}(?:Help:|$))"
            continue
        chars = (_SMART_QUOTES.get(char, re.escape(char)) for char in word)
        word_pattern = _GAP + "".join(rf"\\?{char}" for char in chars)
        pattern += (
            f"(?:{word_pattern})?" if _PUNCTUATION.fullmatch(word) else word_pattern
        )
    return pattern.removeprefix(_GAP)


def split(text: str, questions: Sequence[FormQuestion]) -> SplitForm:
    """Return the raw answers by practice and question, and any structural errors."""
    text, reformatting = _without_help(text, questions)
    parser = _MarkdownParser(index_questions(questions))
    for number, line in enumerate(
        _restore_headings(text.split("\n"), parser.questions), start=1
    ):
        if len(parser.problems) >= MAX_PROBLEMS:
            break
        parser.add_line(number, line)
    answers = [_answers(practice, reformatting) for practice in parser.practices]
    return SplitForm(practices=[*filter(None, answers)], problems=parser.problems)


def _restore_headings(
    lines: Sequence[str], index: Mapping[str, FormQuestion]
) -> Sequence[str]:
    """Return the lines with headings restored, if an editor removed the ##."""
    headings = (match[1] for line in lines if (match := _HEADING.fullmatch(line)))
    if any(find_question(heading, index) for heading in headings):
        return lines
    result: list[str] = []
    for line in lines:
        label = line if len(line) <= _MAX_HEADING_LENGTH else ""
        if names.keys(label) & _PRACTICE_KEYS:
            result.append(f"# {PRACTICE_HEADING}")
        elif question := find_question(label, index):
            result.append(f"## {question.label}")
        else:  # drop a heading's underline
            is_underline = (
                _UNDERLINE.fullmatch(line) and result and result[-1].startswith("#")
            )
            result.append("" if is_underline else line)
    return result


@dataclass(slots=True)
class _MarkdownParser:
    questions: Mapping[str, FormQuestion]
    practices: list[_Practice] = field(default_factory=list)
    problems: list[FileProblem] = field(default_factory=list)
    answer: _Lines | None = None
    has_stray_text: bool = False

    def add_line(self, number: int, line: str) -> None:
        """Process the next line of the file."""
        title = _TITLE.fullmatch(line)
        heading = _HEADING.fullmatch(line)
        if title and names.keys(title[1]) & _PRACTICE_KEYS:
            self._start_practice(number)
        elif heading:
            self._start_question(number, heading[1])
        elif self.answer is not None:
            self.answer.append((number, _ESCAPED.sub(r"\1", line)))
        elif line.strip() and not self.has_stray_text:
            self.has_stray_text = True
            message = (
                "This text comes before the first question, so I can't tell where it "
                "belongs."
            )
            self.problems.append(FileProblem(FilePosition(number), "", message))

    def _start_practice(self, number: int) -> None:
        if len(self.practices) == MAX_PRACTICES:
            message = f"A file can contain up to {MAX_PRACTICES} practices."
            self.problems.append(FileProblem(FilePosition(number), "", message))
        self.practices.append({})
        self.answer = None
        self.has_stray_text = False

    def _start_question(self, number: int, heading: str) -> None:
        question = find_question(heading, self.questions)
        answer = ""
        if question is None:
            # The answer may follow on the same line: ## Title: Remote checks
            label, _, answer = heading.partition(":")
            question = find_question(label, self.questions) if answer else None
        if question is None:
            excerpt = normalise_line(heading)[:_QUOTE_LIMIT]
            message = (
                f"I don't recognise the question “{excerpt}”. If this line is part of "
                "your answer, put a \\ in front of it."
            )
            self.problems.append(FileProblem(FilePosition(number), "", message))
            self.answer = []
            return
        if not self.practices:
            self.practices.append({})
        answers = self.practices[-1]
        if question.name in answers:
            earlier = answers[question.name][0]
            message = (
                f"This question appears twice. The first time is in line {earlier}."
            )
            self.problems.append(
                FileProblem(FilePosition(number), question.label, message)
            )
        self.answer = [(number, answer)] if answer else []
        answers[question.name] = (number, self.answer)


def _answers(practice: _Practice, reformatting: _Reformatting) -> RawAnswers:
    answers = {}
    for name, (_, lines) in practice.items():
        first_line = next((number for number, text in lines if text.strip()), None)
        if first_line is not None:
            text = reformatting.undo("\n".join(text for _, text in lines))
            answers[name] = RawAnswer(FilePosition(first_line), text)
    return answers
