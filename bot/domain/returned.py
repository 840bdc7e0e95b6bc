"""A table that the bot wrote for people, as it comes back from a spreadsheet.

Only what somebody typed counts: a cell that says what it said, though a program wrote
its date or its letters in another way, is no news. So nothing is lost on the way.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from bot.domain import dates, tables
from bot.domain.encodings import PAGES, decode
from bot.domain.errors import InvalidInputError
from bot.domain.practices.outside.answers import Given, Place, Problem
from bot.domain.tables import cell, unguarded
from bot.domain.text import digest, normalise

# Which text of a record a row was written from.
VERSION = "Version"
# The cells of a record as they are written now, by the name of their column.
Cells = Mapping[str, str]
_SAVE_AS = "Please save the table as CSV UTF-8 (.csv)."
_BEGINNING = 4000
_CELLS = re.compile(r"[\",;\t|]+")


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    """What a row says that is new, by column; a new record has no ``name`` yet."""

    name: str
    place: Place
    said: Mapping[str, Given]
    was: Cells
    is_old: bool = False

    def cells(self, columns: Collection[str]) -> Mapping[str, tuple[str, str]]:
        """Return the changed cells of some columns, before and now."""
        return {
            head: (self.was.get(head, ""), given.text)
            for head, given in self.said.items()
            if head in columns
        }


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """What becomes of a record: its new ``values`` by attribute.

    ``record`` is the one that there is, None for a new one; ``cells`` are the changed
    ones by column, before and now.
    """

    title: str
    values: Mapping[str, Any]
    cells: Mapping[str, tuple[str, str]]
    record: Any = None

    @property
    def digest(self) -> str:
        """What stands for a new record, so that the same row is the same one."""
        return digest(repr(self.values))


@dataclass(frozen=True, slots=True, kw_only=True)
class Returned:
    """What a table says; with a problem nothing of it may be stored."""

    changes: Sequence[Change] = ()
    problems: Sequence[Problem] = ()
    notes: Sequence[str] = ()


def is_table(data: bytes, columns: Sequence[str]) -> bool:
    """Whether a file begins as a table with such columns, however it is encoded."""
    head = data[:_BEGINNING].replace(b"\0", b"").decode("ascii", "ignore")
    lines = ({*_CELLS.split(line)} for line in head.splitlines())
    return any(columns[0] in cells and cells & {*columns[1:]} for cells in lines)


def read(
    data: bytes, columns: Sequence[str], written: Mapping[str, Cells]
) -> Sequence[Row]:
    """Return the rows with news; ``written`` are the records by what they are called.

    The first column names the record. What the bot itself wrote tells in which code
    page a file is: the one in which the least is new.

    Raises:
        InvalidInputError: it is no such table.
    """
    found = decode(data, _SAVE_AS)
    ways = [_rows(found.text, columns, written)]
    for page in PAGES if found.way else ():
        with suppress(InvalidInputError):
            text = decode(data, _SAVE_AS, page=page).text
            ways.append(_rows(text, columns, written))
    return min(ways, key=lambda rows: sum(len(row.said) for row in rows))


def _rows(
    text: str, columns: Sequence[str], written: Mapping[str, Cells]
) -> Sequence[Row]:
    table = tables.read(text, lambda name: name.strip() in columns)
    if table.broken is not None:
        said = f"From row {table.broken + 1} on a quotation mark is missing. {_SAVE_AS}"
        raise InvalidInputError({"file": said})
    heads = [line[table.names].strip() if line else "" for line in table.rows]
    if columns[0] not in heads:
        said = f"The column “{columns[0]}” is missing: it says what each row is about."
        raise InvalidInputError({"file": said})
    found: dict[str, Row] = {}
    for at in range(table.names + 1, max(map(len, table.rows))):
        cells = {
            head: Given(Place(at + 1, table.cell(place, at)), unguarded(line[at]))
            for place, (head, line) in enumerate(zip(heads, table.rows, strict=True))
            if head in columns and at < len(line)
        }
        if any(each.text.strip() for each in cells.values()):
            row = _row(cells, columns[0], written)
            if row.name in found:
                raise InvalidInputError({"file": f"{row.name} is there twice."})
            found[row.name or str(row.place)] = row
    return [*found.values()]


def _row(cells: Mapping[str, Given], first: str, written: Mapping[str, Cells]) -> Row:
    place, name = cells[first]
    name = name.strip().upper()
    if name and name not in written:
        said = f"{place}: I know no “{name}” that you may read. Leave it empty for a "
        raise InvalidInputError({"file": f"{said}new one."})
    before = written.get(name, {})
    version = cells.get(VERSION, Given(place, "")).text.strip()
    return Row(
        name=name,
        place=place,
        said={
            head: given
            for head, given in cells.items()
            if head not in {first, VERSION}
            and not _is_same(given.text, unguarded(cell(before.get(head, ""))))
        },
        was=before,
        is_old=bool(name and version) and version != before[VERSION],
    )


def _is_same(text: str, written: str) -> bool:
    """Whether a cell says what it said; spreadsheets write dates in their own way."""
    if normalise(text) == normalise(written):
        return True
    if not text.strip() or dates.first_day(written) is None:
        return False
    try:
        return dates.partial(text) == written
    except ValueError as error:  # 03/04/2021 can be read in two ways: this is one
        return written in str(error)


def left_alone(
    rows: Iterable[Row], taken: Collection[str], elsewhere: str
) -> Sequence[str]:
    """Say which news are not taken, and why; ``elsewhere`` is where they belong."""
    notes = []
    for row in rows:
        others = [head for head in row.said if head not in taken]
        if row.is_old and len(others) < len(row.said):
            notes.append(
                f"{row.name} was changed after this table was written, so I leave it "
                "as it is. Take a new table to change it."
            )
        elif row.name and others and not row.is_old:
            notes.append(f"{row.name}: {', '.join(others)} stays; {elsewhere}")
    return notes
