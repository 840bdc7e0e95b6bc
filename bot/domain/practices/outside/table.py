"""A form as a table: a row for each question, a column for each practice.

The columns may stand in any order, and those that are not answers may be missing.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field

from bot.domain import names, tables
from bot.domain.practices.outside.answers import (
    MOST_PRACTICES,
    MOST_PROBLEMS,
    Found,
    Given,
    Place,
    Problem,
    Question,
    find,
    known_by,
)
from bot.domain.tables import Table
from bot.domain.text import normalise_line

QUESTION, HELP, ANSWER = HEADER = ("Question", "Help", "Answer")
_SHOWN = 60
_LONGEST_NAME = 100
# So many signs of a hint tell it from an answer, also where its end was changed since.
_BEGINNING = 20


def split(text: str, questions: Sequence[Question]) -> Found:
    """Return the answers by practice and question, and what could not be placed."""
    known = known_by(questions)

    def asked(cell: str) -> Question | None:
        return find(cell, known) if len(cell) <= _LONGEST_NAME else None

    def is_name(cell: str) -> bool:
        return asked(cell) is not None or cell.strip().title() == QUESTION

    table = tables.read(text, is_name)
    if table.broken is not None:
        said = "From this row on I cannot read the table: a quotation mark is missing."
        place = Place(table.broken + 1, table.cell(table.broken, 0))
        return Found(problems=[Problem(place, "", said)])
    if not table.met and text.strip():
        said = (
            "I find no question of the form in this table. One column must hold them, "
            f"from “{questions[0].label}” to “{questions[-1].label}”."
        )
        return Found(problems=[Problem(Place(), "", said)])
    placing = _Placing(table)
    for at, row in enumerate(table.rows):
        label = row[table.names] if table.names < len(row) else ""
        placing.take(at, label, asked(label))
        if len(placing.problems) >= MOST_PROBLEMS:
            break
    return placing.found()


@dataclass(slots=True)
class _Placing:
    """Puts the cells of a table to their questions and practices."""

    table: Table
    heads: Sequence[str] = ()
    current: Question | None = None
    first: dict[str, Place] = field(default_factory=dict)
    practices: dict[int, dict[str, Given]] = field(default_factory=dict)
    problems: list[Problem] = field(default_factory=list)
    notes: dict[str, None] = field(default_factory=dict)

    def take(self, at: int, label: str, question: Question | None) -> None:
        """Take the next row; without a label it goes on with the question above."""
        place = self._place(at, self.table.names)
        cells = [*self.table.rows[at]]
        if names.are_same(label, QUESTION):
            self.heads = cells
            if not self.first:  # what stands above a table is its title
                self.problems.clear()
        elif question and question.name in self.first:
            said = (
                f"This question is there twice, first in {self.first[question.name]}."
            )
            self.problems.append(Problem(place, question.label, said))
            self.current = None
        elif question or not label.strip():
            self.current = question or self.current
            if question:
                self.first[question.name] = place
            for column, cell in enumerate(cells):
                if column != self.table.names and cell.strip() and self.current:
                    self._answer(self.current, self._place(at, column), column, cell)
        elif self.first or sum(bool(cell.strip()) for cell in cells) > 1:
            shown = normalise_line(label)[:_SHOWN]
            said = (
                f"I do not know the question “{shown}”. Please leave the questions as "
                "they are, and write beside them."
            )
            self.problems.append(Problem(place, "", said))
            self.current = None

    def found(self) -> Found:
        """Return the answers of each practice, and what could not be placed."""
        if len(self.practices) > MOST_PRACTICES:
            said = f"Up to {MOST_PRACTICES} practices fit into one file."
            self.problems.append(Problem(Place(), "", said))
        practices = [self.practices[at] for at in sorted(self.practices)]
        return Found(practices=practices, problems=self.problems, notes=[*self.notes])

    def _answer(self, asked: Question, place: Place, column: int, cell: str) -> None:
        line = normalise_line(cell)
        if any(hint[:_BEGINNING] in line for hint in asked.hints):
            return
        head = self.heads[column] if column < len(self.heads) else ""
        if self.heads and column >= len(self.heads):
            said = (
                "This stands behind the last column. Did an answer have the separator "
                "in it? Put that answer into quotation marks."
            )
            self.problems.append(Problem(place, asked.label, said))
        elif names.are_same(head, HELP):
            said = f"This stands under “{HELP}”. Please write it under “{ANSWER}”."
            self.problems.append(Problem(place, asked.label, said))
        elif head.strip() and not _is_answer(head) and any(map(_is_answer, self.heads)):
            said = (
                f"I left out the column “{head}”. Is it a practice? Call it “{ANSWER}”."
            )
            self.notes[said] = None
        else:
            answers = self.practices.setdefault(column, {})
            above = answers.get(asked.name)
            text = f"{above.text}\n{cell}" if above else cell
            answers[asked.name] = Given(above.place if above else place, text)

    def _place(self, row: int, column: int) -> Place:
        return Place(row + 1, self.table.cell(row, column))


def _is_answer(head: str) -> bool:
    """Whether a column is headed as one of answers: Answer, Answers, Answer 2."""
    return any(key.startswith(ANSWER.lower()) for key in names.keys(head))
