"""Positions in an uploaded file, and the values and errors found there."""

from typing import NamedTuple


class FilePosition(NamedTuple):
    """A position in a file: its line or, in a table, its row and cell."""

    line: int = 0
    cell: str = ""

    def __str__(self) -> str:
        """Return the position as an editor or a spreadsheet names it."""
        return f"Cell {self.cell}" if self.cell else f"Line {self.line}"


class RawAnswer(NamedTuple):
    """A raw answer and its position."""

    position: FilePosition
    text: str


class FileProblem(NamedTuple):
    """An error in a file: its position, the question's label and a message."""

    position: FilePosition
    field: str
    message: str

    def __str__(self) -> str:
        """Return the message, prefixed with its position."""
        position = str(self.position) if self.position.line else ""
        where = ", ".join(filter(None, (position, self.field)))
        return f"{where}: {self.message}" if where else self.message
