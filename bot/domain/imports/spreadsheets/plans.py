"""Import plans: the preview shows a plan, and saving applies that same plan."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from bot.domain.imports.spreadsheets.columns import MatchedColumn, TableKind
from bot.domain.practices import PracticeContent


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedRow:
    """The values to save for a row, or in ``refusal`` the reason for skipping it.

    ``key`` is stable across imports of the same row. ``summary`` describes the values.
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
    """A planned table; ``left`` describes the rows that are not records."""

    kind: TableKind
    is_guess: bool
    sheet: str
    columns: tuple[MatchedColumn, ...]
    left: tuple[str, ...]
    rows: tuple[PlannedRow, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportPlan:
    """The planned tables of a file, with notes about its other content."""

    tables: tuple[PlannedTable, ...]
    notes: tuple[str, ...] = ()

    def rows(self) -> Iterator[PlannedRow]:
        """Yield the rows of all tables."""
        for table in self.tables:
            yield from table.rows

    @property
    def importable_count(self) -> int:
        """The number of rows that will be saved."""
        return sum(not row.refusal for row in self.rows())
