"""Tables of an export (CSV), read back after somebody changed them in a spreadsheet."""

import csv
import io
import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from bot.domain.exchange.shapes import Json
from bot.domain.exchange.tables import (
    ATTENDANCE,
    LISTS,
    PARTS,
    cell,
    owner_name,
    unguarded,
)

_SEPARATORS = ",;\t"
_PAPER = "white_paper"
# What a record of a part is known by, where it has a name of its own.
_NAMES = ("id", "key")


def name_of(file_name: str, text: str) -> str | None:
    """Return which table a file holds: by its name, and by its first column."""
    stem = file_name.lower().removesuffix(".csv")
    first = next(iter(_rows(text)), [""])[0]
    known = dict.fromkeys((*LISTS, "sources"), "id") | {
        part: owner_name(parent)
        for parent, parts in PARTS.items()
        for part in parts.values()
    }
    known[ATTENDANCE] = owner_name("meetings")
    # A browser calls a second copy "practices (1).csv".
    names = [name for name in known if stem == name or stem.startswith(f"{name} ")]
    return next((name for name in names if known[name] == first), None)


def read_sheet(name: str, text: str, held: Json) -> Json:
    """Return a table as the part of a file that it is; ``held`` is the group's own.

    A cell that is as it was written says nothing new, so nothing is lost on the way
    through a cell. A changed one is read like the others in its column.
    """
    head, *cells = _rows(text)
    if name == ATTENDANCE:
        return _attendance(held, cells)
    rows = [_named(head, row) for row in cells]
    for parent, parts in PARTS.items():
        for part, table in parts.items():
            if table == name:
                return _parts(parent, part, held, rows=rows)
    return _records(name, held, rows)


def _records(name: str, held: Json, rows: Sequence[Mapping[str, str]]) -> Json:
    listed = held.get(name) or []
    if name == "sources":
        listed = [{"id": key, **each} for key, each in held.get(name, {}).items()]
    known = {each["id"]: each for each in listed}
    read = [_record(row, known.get(row["id"]), listed) for row in rows]
    if name == "sources":
        return {name: {each.pop("id"): each for each in read}}
    return {name: read}


def _rows(text: str) -> list[list[str]]:
    first = text.partition("\n")[0]
    separator = max(_SEPARATORS, key=first.count)
    rows = csv.reader(io.StringIO(text.removeprefix("\ufeff")), delimiter=separator)
    return [row for row in rows if any(each.strip() for each in row)]


def _named(head: Sequence[str], row: Sequence[str]) -> dict[str, str]:
    cells = [*row, *[""] * (len(head) - len(row))]
    return dict(zip(head, cells, strict=False))


def _record(row: Mapping[str, str], old: Json | None, others: Sequence[Json]) -> Json:
    """Return a record with what a row says that is new."""
    said: Json = dict(old or {})
    for name, text in row.items():
        before = (old or {}).get(name)
        if name in _NAMES and text.strip():
            said[name] = text.strip()
        elif text.replace("\r\n", "\n") != cell(before):
            said[name] = _value(text, [before, *(each.get(name) for each in others)])
    return said


def _value(text: str, like: Sequence[Any]) -> Any:
    """Read a cell as what stands in its column elsewhere."""
    text = unguarded(text)
    sample = next((each for each in like if each is not None), "")
    if not text.strip():
        return [] if isinstance(sample, list) else None
    if isinstance(sample, list) and all(isinstance(each, str) for each in sample):
        return [each.strip() for each in text.split(";") if each.strip()]
    if isinstance(sample, str):
        return text
    try:
        return json.loads(text)
    except ValueError:
        return text  # whoever reads the record says what belongs there


def _parts(parent: str, part: str, held: Json, *, rows: list[dict[str, str]]) -> Json:
    """Return the owners of a table's records, each with all that it has."""
    owner = owner_name(parent)
    listed = [held[parent]] if parent == _PAPER else held.get(parent) or []
    listed = [each for each in listed if each]
    others = [each for one in listed for each in one.get(part) or ()]
    changed = []
    for one in listed:
        mine = [row for row in rows if row[owner] == str(one.get("id") or "")]
        if mine:
            kept = list(one.get(part) or ())
            changed.append(one | {part: list(_joined(mine, kept, others, owner))})
    return {parent: changed[0] if parent == _PAPER else changed} if changed else {}


def _attendance(held: Json, rows: Sequence[Sequence[str]]) -> Json:
    """Return who was where; a meeting without a row stays as it is."""
    changed = []
    for meeting in held.get("meetings") or ():
        said = [row[1:3] for row in rows if row[0] == meeting["id"]]
        if said:
            before = meeting.get(ATTENDANCE) or {}
            states = dict.fromkeys((*before, *(state for _, state in said)))
            now = {
                state: [who for who, where in said if where == state]
                if isinstance(before.get(state, []), list)
                else before[state]
                for state in states
            }
            changed.append({"id": meeting["id"], ATTENDANCE: now})
    return {"meetings": changed}


def _joined(
    rows: Sequence[Mapping[str, str]], kept: list[Json], others: list[Json], owner: str
) -> Iterator[Json]:
    """Yield records with their rows' changes; those without a row stay."""
    left = list(kept)
    for place, row in enumerate(rows):
        cells = {name: text for name, text in row.items() if name != owner}
        name = next((each for each in _NAMES if cells.get(each)), "")
        old = next(
            (each for each in kept if name and each.get(name) == cells[name]), None
        )
        if not name and place < len(kept):
            old = kept[place]
        if old is not None:
            left.remove(old)
        yield _record(cells, old, others)
    yield from left
