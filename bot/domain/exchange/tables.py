"""Export a document as CSV tables or Markdown, and re-import an edited table."""

import csv
import io
import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from bot.domain.common.schema import Json
from bot.domain.common.tables import cell, unguarded
from bot.domain.common.text import normalise_line
from bot.domain.exchange.documents import LISTS, PAPER, as_part, records_in

# Nested lists that are exported as separate tables: parent list and field.
_NESTED_TABLES = {
    "succession_parts": ("successions", "parts"),
    "agenda_items": ("meetings", "agenda"),
    **{name: ("meetings", name) for name in ("decisions", "notes", "minutes")},
    "attendance": ("meetings", "attendance"),
    "rounds": ("recommendations", "rounds"),
    **{e: (PAPER, e) for e in ("sections", "editions", "comment_windows", "comments")},
}
_PARENTS = {parent for parent, _ in _NESTED_TABLES.values()}
_SEPARATORS = ",;\t"
# The fields that can identify a nested record.
_ID_FIELDS = ("id", "key")
# Numeric references, because not every Markdown parser accepts a backslash before each
# of these.
_SPECIAL = {ord(sign): f"&#{ord(sign)};" for sign in "\\`*_{}[]<>()#+-=|~^$!:&@%"}


def csv_files(file: Json) -> dict[str, str]:
    """Return each table's CSV by file name; every group gets the same set of files."""
    tables = {name: records_in(file, name) for name in LISTS}
    for name, (parent, part) in _NESTED_TABLES.items():
        tables[name] = [
            {_first_column(name): owner.get("id"), **record}
            for owner in records_in(file, parent)
            for record in _nested_records(owner, part)
        ]
    tables["decisions"] += [
        {"meeting": None, **e} for e in records_in(file, "decisions")
    ]
    hidden = dict.fromkeys(
        _PARENTS, frozenset(part for _, part in _NESTED_TABLES.values())
    )
    # Old section revisions are of no use in a spreadsheet.
    hidden["sections"] = frozenset({"revisions"})
    return {
        f"{name}.csv": _csv(records, without=hidden.get(name, ()))
        for name, records in sorted(tables.items())
    }


def _first_column(table: str) -> str:
    """Return the column that identifies a record or its parent."""
    return (
        _NESTED_TABLES[table][0].removesuffix("s") if table in _NESTED_TABLES else "id"
    )


def _nested_records(owner: Json, part: str) -> list[Json]:
    if part != "attendance":
        return list(owner.get(part) or ())
    states = (owner.get(part) or {}).items()
    listed = ((state, keys) for state, keys in states if isinstance(keys, list))
    return [{"who": key, "state": state} for state, keys in listed for key in keys]


def _csv(records: list[Json], *, without: Collection[str]) -> str:
    columns = dict.fromkeys(
        name for record in records for name in record if name not in without
    )
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n")
    if columns:
        writer.writerow(cell(name) for name in columns)
    for record in records:
        writer.writerow(cell(record.get(name)) for name in columns)
    return text.getvalue()


def table_name(file_name: str, text: str) -> str | None:
    """Identify an exported table by its file name and first column."""
    # Browsers name a second download "practices (1).csv".
    name = file_name.lower().removesuffix(".csv").partition(" ")[0]
    first = next(iter(_rows(text)), [""])[0]
    return (
        name
        if name in {*LISTS, *_NESTED_TABLES} and first == _first_column(name)
        else None
    )


def read_sheet(name: str, text: str, held: Json) -> Json:
    """Convert an edited table to a partial document; ``held`` is the group's export.

    Unchanged cells keep their stored value, so the round trip is lossless. A changed
    cell is parsed as the same type as the rest of its column.
    """
    head, *cells = _rows(text)
    if name == "attendance":
        return _attendance(held, cells)
    rows = [dict(zip(head, [*row, *[""] * len(head)], strict=False)) for row in cells]
    if name in _NESTED_TABLES:
        return _parts(name, held, rows)
    listed = records_in(held, name)
    by_id = {each["id"]: each for each in listed}
    records = [_record(row, by_id.get(row["id"]), listed) for row in rows]
    return {name: as_part(name, records)}


def _rows(text: str) -> list[list[str]]:
    first = text.partition("\n")[0].partition("\r")[0]
    separator = max(_SEPARATORS, key=first.count)
    rows = csv.reader(
        io.StringIO(text.removeprefix("\ufeff"), newline=""), delimiter=separator
    )
    return [row for row in rows if any(each.strip() for each in row)]


def _record(row: Mapping[str, str], old: Json | None, others: Sequence[Json]) -> Json:
    """Return a record with a row's changes applied."""
    record: Json = dict(old or {})
    for name, text in row.items():
        before = (old or {}).get(name)
        if name in _ID_FIELDS and text.strip():
            record[name] = text.strip()
        elif text.replace("\r\n", "\n") != cell(before):
            record[name] = _value(text, [before, *(each.get(name) for each in others)])
    return record


def _value(text: str, like: Sequence[Any]) -> Any:
    """Parse a cell as the type of the other values in its column."""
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
        return text  # validation will report the expected type


def _parts(table: str, stored: Json, rows: list[dict[str, str]]) -> Json:
    """Return the parents of a table's rows, each with its complete nested list."""
    (parent, part), owner = _NESTED_TABLES[table], _first_column(table)
    listed = records_in(stored, parent)
    others = [each for one in listed for each in _nested_records(one, part)]
    changed = [
        one
        | {part: list(_apply_rows(own_rows, _nested_records(one, part), others, owner))}
        for one in listed
        if (own_rows := [row for row in rows if row[owner] == str(one.get("id") or "")])
    ]
    return {parent: as_part(parent, changed)} if changed else {}


def _attendance(stored: Json, rows: Sequence[Sequence[str]]) -> Json:
    """Return updated attendance; meetings without rows are unchanged."""
    changed = []
    for meeting in stored.get("meetings") or ():
        entries = [row[1:3] for row in rows if row[0] == meeting["id"]]
        if entries:
            before = meeting.get("attendance") or {}
            states = dict.fromkeys((*before, *(state for _, state in entries)))
            updated = {
                state: [who for who, where in entries if where == state]
                if isinstance(before.get(state, []), list)
                else before[state]
                for state in states
            }
            changed.append({"id": meeting["id"], "attendance": updated})
    return {"meetings": changed}


def _apply_rows(
    rows: Sequence[Mapping[str, str]],
    stored: list[Json],
    others: list[Json],
    owner: str,
) -> Iterator[Json]:
    """Yield records with their rows' changes applied, then those without a row."""
    remaining = list(stored)
    for index, row in enumerate(rows):
        cells = {name: text for name, text in row.items() if name != owner}
        name = next((each for each in _ID_FIELDS if cells.get(each)), "")
        old = next(
            (each for each in stored if name and each.get(name) == cells[name]), None
        )
        if not name and index < len(stored):
            old = stored[index]
        if old is not None:
            remaining.remove(old)
        yield _record(cells, old, others)
    yield from remaining


def markdown(file: Json) -> str:
    """Return a Markdown list of practices, meetings, actions and recommendations."""
    parts = {
        "Practices": _listed(file, "practices", "organisation", "country"),
        "Meetings and decisions": _meetings(file),
        "Action items": _listed(file, "action_items", "owner", "due"),
        "Recommendations": _listed(file, "recommendations", "horizon"),
    }
    lines = [f"# {_plain((file.get('sig') or {}).get('name') or 'Group')}"]
    for title, items in parts.items():
        lines += ["", f"## {title}", "", *([*items] or ["None yet."])]
    return "\n".join([*lines, ""])


def _listed(file: Json, name: str, *shown: str) -> Iterator[str]:
    for record in records_in(file, name):
        facts = [record[each] for each in shown if record.get(each)]
        facts.append(str(record.get("status")).replace("_", " "))
        what = _plain(str(record.get("title")))
        yield f"- **{_plain(record['id'])}** {what}. {_plain(', '.join(facts))}"


def _meetings(file: Json) -> Iterator[str]:
    for meeting in records_in(file, "meetings"):
        when = _plain(f"{meeting['starts_local'].replace('T', ' ')} {meeting['tz']}")
        what = _plain(meeting["title"])
        yield f"- **{_plain(meeting['id'])}** {what}. {when}, {meeting['status']}"
        yield from (f"    {_decision(each)}" for each in meeting["decisions"])
    yield from map(_decision, records_in(file, "decisions"))


def _decision(decision: Json) -> str:
    text, name = _plain(decision["text"]), _plain(decision["id"])
    return f"- **{name}** {text} {_plain(decision['status'])}"


def _plain(text: str) -> str:
    return normalise_line(text).translate(_SPECIAL)
