"""Parses the form as a table: one row per question, one column per practice.

The columns may be in any order, and those that are not answers may be missing.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field

from bot.domain.common import names
from bot.domain.common.files import tables
from bot.domain.common.files.file_positions import FilePosition, FileProblem, RawAnswer
from bot.domain.common.files.tables import DelimitedTable
from bot.domain.common.text import normalise_line
from bot.domain.practices.offline_form.answers import (
    MAX_PRACTICES,
    MAX_PROBLEMS,
    FormQuestion,
    SplitForm,
    find_question,
    index_questions,
)

QUESTION = "Question"
HELP = "Help"
ANSWER = "Answer"
HEADER = (QUESTION, HELP, ANSWER)
_QUOTE_LIMIT = 60
_MAX_LABEL_LENGTH = 100
# This much of a hint distinguishes it from an answer, even if its end has changed.
_HINT_PREFIX = 20


def split(text: str, questions: Sequence[FormQuestion]) -> SplitForm:
    """Return the raw answers by practice and question, and any structural errors."""
    index = index_questions(questions)

    def question_in(cell: str) -> FormQuestion | None:
        return find_question(cell, index) if len(cell) <= _MAX_LABEL_LENGTH else None

    def is_name(cell: str) -> bool:
        return question_in(cell) is not None or cell.strip().title() == QUESTION

    table = tables.read(text, is_name)
    if table.broken_row is not None:
        message = (
            "I can't read the table from this row on, because a quotation mark is "
            "missing."
        )
        position = FilePosition(table.broken_row + 1, table.cell(table.broken_row, 0))
        return SplitForm(problems=[FileProblem(position, "", message)])
    if not table.label_count and text.strip():
        message = (
            "I can't find any of the form's questions in this table. One column must "
            f"list them, from “{questions[0].label}” to “{questions[-1].label}”."
        )
        return SplitForm(problems=[FileProblem(FilePosition(), "", message)])
    parser = _TableParser(table)
    for row_index, row in enumerate(table.rows):
        label = row[table.label_column] if table.label_column < len(row) else ""
        parser.add_row(row_index, label, question_in(label))
        if len(parser.problems) >= MAX_PROBLEMS:
            break
    return parser.result()


@dataclass(slots=True)
class _TableParser:
    """Assigns the cells of a table to questions and practices."""

    table: DelimitedTable
    headings: Sequence[str] = ()
    current: FormQuestion | None = None
    positions: dict[str, FilePosition] = field(default_factory=dict)
    practices: dict[int, dict[str, RawAnswer]] = field(default_factory=dict)
    problems: list[FileProblem] = field(default_factory=list)
    notes: dict[str, None] = field(default_factory=dict)

    def add_row(
        self, row_index: int, label: str, question: FormQuestion | None
    ) -> None:
        """Process the next row; one without a label continues the question above."""
        position = self._position(row_index, self.table.label_column)
        cells = [*self.table.rows[row_index]]
        if names.are_same(label, QUESTION):
            self.headings = cells
            if not self.positions:  # rows above the header are the table's title
                self.problems.clear()
        elif question and question.name in self.positions:
            message = (
                "This question appears twice. See also: "
                f"{self.positions[question.name]}."
            )
            self.problems.append(FileProblem(position, question.label, message))
            self.current = None
        elif question or not label.strip():
            self.current = question or self.current
            if question:
                self.positions[question.name] = position
            for column, cell in enumerate(cells):
                if column != self.table.label_column and cell.strip() and self.current:
                    self._add_answer(
                        self.current, self._position(row_index, column), column, cell
                    )
        elif self.positions or sum(bool(cell.strip()) for cell in cells) > 1:
            excerpt = normalise_line(label)[:_QUOTE_LIMIT]
            message = (
                f"I don't recognise the question “{excerpt}”. Please leave the "
                "questions unchanged and write your answers next to them."
            )
            self.problems.append(FileProblem(position, "", message))
            self.current = None

    def result(self) -> SplitForm:
        """Return each practice's raw answers, and any structural errors."""
        if len(self.practices) > MAX_PRACTICES:
            message = f"A file can contain up to {MAX_PRACTICES} practices."
            self.problems.append(FileProblem(FilePosition(), "", message))
        practices = [self.practices[column] for column in sorted(self.practices)]
        return SplitForm(
            practices=practices, problems=self.problems, notes=[*self.notes]
        )

    def _add_answer(
        self, question: FormQuestion, position: FilePosition, column: int, cell: str
    ) -> None:
        line = normalise_line(cell)
        if any(hint[:_HINT_PREFIX] in line for hint in question.all_hints):
            return
        heading = self.headings[column] if column < len(self.headings) else ""
        if self.headings and column >= len(self.headings):
            message = (
                "This is beyond the last column. If an answer contains the column "
                "separator, put that answer in quotation marks."
            )
            self.problems.append(FileProblem(position, question.label, message))
        elif names.are_same(heading, HELP):
            message = f"This is in the “{HELP}” column. Please move it to “{ANSWER}”."
            self.problems.append(FileProblem(position, question.label, message))
        elif (
            heading.strip()
            and not _is_answer(heading)
            and any(map(_is_answer, self.headings))
        ):
            message = (
                f"I skipped the column “{heading}”. If it contains a practice, rename "
                f"it “{ANSWER}”."
            )
            self.notes[message] = None
        else:
            answers = self.practices.setdefault(column, {})
            above = answers.get(question.name)
            text = f"{above.text}\n{cell}" if above else cell
            answers[question.name] = RawAnswer(
                above.position if above else position, text
            )

    def _position(self, row: int, column: int) -> FilePosition:
        return FilePosition(row + 1, self.table.cell(row, column))


def _is_answer(heading: str) -> bool:
    """Return whether a heading marks an answer column: Answer, Answers, Answer 2."""
    return any(key.startswith(ANSWER.lower()) for key in names.keys(heading))
