"""What an import will save. The preview shows a plan, and saving applies that plan."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from bot.domain.practices import PracticeContent
from bot.domain.spreadsheets.columns import Column, Kind


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedRow:
    """One row: the values to save, or in ``refusal`` why it is left out.

    ``key`` is the same whenever the same row is imported. ``summary`` shows the values.
    """

    number: int
    key: str = ""
    summary: str
    doubts: tuple[str, ...] = ()
    refusal: str = ""
    values: dict[str, Any] = field(default_factory=dict)
    practice: PracticeContent | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedTable:
    """One table; ``left`` names the rows that are no records."""

    kind: Kind
    is_guess: bool
    sheet: str
    columns: tuple[Column, ...]
    left: tuple[str, ...]
    rows: tuple[PlannedRow, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The tables of a file; ``notes`` name what else is in it."""

    tables: tuple[PlannedTable, ...]
    notes: tuple[str, ...] = ()

    def rows(self) -> Iterator[PlannedRow]:
        """Yield the rows of all tables."""
        for table in self.tables:
            yield from table.rows

    @property
    def taken(self) -> int:
        """How many rows are to be saved."""
        return sum(not row.refusal for row in self.rows())
