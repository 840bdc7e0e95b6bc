"""Export a document as CSV tables or Markdown, and re-import an edited table."""

import csv
import io
import json
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import zip_longest
from typing import Any

from bot.domain.common.errors import ImportRejectedError
from bot.domain.common.files.schema import Json
from bot.domain.common.files.tables import cell, remove_formula_guard
from bot.domain.common.text import normalise_line
from bot.domain.exchange.documents import LISTS, PAPER, as_part, records_in

# Nested lists that are exported as separate tables: parent list and field.
_NESTED_TABLES = {
    "succession_parts": ("successions", "parts"),
    "agenda_items": ("meetings", "agenda"),
    **{name: ("meetings", name) for name in ("decisions", "notes", "minutes")},
    "attendance": ("meetings", "attendance"),
    "rounds": ("recommendations", "rounds"),
    **{
        part: (PAPER, part)
        for part in ("sections", "editions", "comment_windows", "comments")
    },
}
_PARENTS = {parent for parent, _ in _NESTED_TABLES.values()}
_SEPARATORS = ",;\t"
# The fields that can identify a nested record.
_ID_FIELDS = ("id", "key")
# Numeric references, because not every Markdown parser accepts a backslash before each
# of these.
_MARKDOWN_ESCAPES = {
    ord(char): f"&#{ord(char)};" for char in "\\`*_{}[]<>()#+-=|~^$!:&@%"
}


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
        {"meeting": None, **d} for d in records_in(file, "decisions")
    ]
    hidden = dict.fromkeys(
        _PARENTS, frozenset(part for _, part in _NESTED_TABLES.values())
    )
    # Old section revisions are of no use in a spreadsheet.
    hidden["sections"] = frozenset({"revisions"})
    return {
        f"{name}.csv": _write_csv(records, without=hidden.get(name, ()))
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
    lists = ((state, keys) for state, keys in states if isinstance(keys, list))
    return [{"who": key, "state": state} for state, keys in lists for key in keys]


def _write_csv(records: list[Json], *, without: Collection[str]) -> str:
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
    first = next(iter(_read_csv(text)), [""])[0]
    return (
        name
        if name in {*LISTS, *_NESTED_TABLES} and first == _first_column(name)
        else None
    )


def read_table(name: str, text: str, stored: Json) -> Json:
    """Convert an edited table to a partial document; ``stored`` is the group's export.

    Unchanged cells keep their stored value, so the round trip is lossless. A changed
    cell is parsed as the same type as the rest of its column.

    Raises:
        ImportRejectedError: A row's parent is unknown, or its attendance incomplete.
    """
    header, *cells = _read_csv(text)
    if name == "attendance":
        return _read_attendance(stored, cells)
    rows = [_by_heading(header, row) for row in cells]
    if name in _NESTED_TABLES:
        return _read_nested_table(name, stored, rows)
    existing = records_in(stored, name)
    by_id = {record["id"]: record for record in existing}
    records = [_apply_row(row, by_id.get(row["id"]), existing) for row in rows]
    return {name: as_part(name, records)}


def _by_heading(header: Sequence[str], row: Sequence[str]) -> dict[str, str]:
    """Return a cell for each heading; those missing from a short row are empty."""
    return dict(zip_longest(header, row[: len(header)], fillvalue=""))


def _read_csv(text: str) -> list[list[str]]:
    first = text.partition("\n")[0].partition("\r")[0]
    separator = max(_SEPARATORS, key=first.count)
    rows = csv.reader(
        io.StringIO(text.removeprefix("\ufeff"), newline=""), delimiter=separator
    )
    # One cell holds a whole edition of the paper, which can exceed the default limit.
    limit = csv.field_size_limit(max(len(text), csv.field_size_limit()))
    try:
        return [row for row in rows if any(value.strip() for value in row)]
    finally:
        csv.field_size_limit(limit)


def _apply_row(
    row: Mapping[str, str], old: Json | None, others: Sequence[Json]
) -> Json:
    """Return a record with a row's changes applied."""
    record: Json = dict(old or {})
    for name, text in row.items():
        before = (old or {}).get(name)
        if name in _ID_FIELDS and text.strip():
            record[name] = text.strip()
        elif text.replace("\r\n", "\n") != cell(before):
            record[name] = _parse_cell(
                text, [before, *(other.get(name) for other in others)]
            )
    return record


def _parse_cell(text: str, column: Sequence[Any]) -> Any:
    """Parse a cell as the type of the other values in its column."""
    text = remove_formula_guard(text)
    sample = next((item for item in column if item is not None), "")
    if not text.strip():
        return [] if isinstance(sample, list) else None
    if isinstance(sample, list) and all(isinstance(item, str) for item in sample):
        return [item.strip() for item in text.split(";") if item.strip()]
    if isinstance(sample, str):
        return text
    try:
        return json.loads(text)
    except ValueError:
        return text  # validation will report the expected type


def _read_nested_table(table: str, stored: Json, rows: list[dict[str, str]]) -> Json:
    """Return the parents of a table's rows, each with its complete nested list."""
    (parent, part) = _NESTED_TABLES[table]
    owner = _first_column(table)
    parents = {str(item.get("id") or ""): item for item in records_in(stored, parent)}
    others = [c for item in parents.values() for c in _nested_records(item, part)]
    by_parent = defaultdict(list)
    for row in rows:
        by_parent[row[owner]].append(row)
    file: Json = {}
    if table == "decisions" and (outside := by_parent.pop("", None)):
        # Written procedures belong to no meeting.
        existing = records_in(stored, table)
        file[table] = list(_apply_rows(outside, existing, others + existing, owner))
    _reject(_unknown_parents(owner, by_parent.keys() - parents.keys()))
    changed = []
    for key, own_rows in by_parent.items():
        existing = _nested_records(parents[key], part)
        records = list(_apply_rows(own_rows, existing, others, owner))
        changed.append(parents[key] | {part: records})
    return file | ({parent: as_part(parent, changed)} if changed else {})


def _read_attendance(stored: Json, rows: Sequence[Sequence[str]]) -> Json:
    """Return updated attendance; meetings without rows are unchanged."""
    meetings = {meeting["id"]: meeting for meeting in records_in(stored, "meetings")}
    by_meeting = defaultdict(list)
    problems = []
    for row in rows:
        cells = _by_heading(("meeting", "key", "state"), row)
        meeting_id = cells["meeting"]
        key = cells["key"]
        state = cells["state"]
        by_meeting[meeting_id].append((key, state))
        if not state:
            problems.append(f"{meeting_id}: The state of {key} is missing.")
    _reject(_unknown_parents("meeting", by_meeting.keys() - meetings.keys()) + problems)
    changed = []
    for meeting_id, entries in by_meeting.items():
        before = meetings[meeting_id].get("attendance") or {}
        states = dict.fromkeys((*before, *(state for _, state in entries)))
        updated = {}
        for state in states:
            if state in before and not isinstance(before[state], list):
                updated[state] = before[state]
            else:
                updated[state] = [key for key, status in entries if status == state]
        changed.append({"id": meeting_id, "attendance": updated})
    return {"meetings": changed}


def _unknown_parents(column: str, keys: Collection[str]) -> list[str]:
    noun = column.replace("_", " ")
    return [f"I can't find the {noun} “{key}” in this group." for key in sorted(keys)]


def _reject(problems: Sequence[str]) -> None:
    if problems:
        summary = "Nothing was imported: some rows in this table are invalid."
        raise ImportRejectedError(summary, tuple(problems))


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
        name = next((key for key in _ID_FIELDS if cells.get(key)), "")
        old = None
        if name:
            old = next((item for item in stored if item.get(name) == cells[name]), None)
        elif index < len(stored):
            old = stored[index]
        if old is not None and old in remaining:  # validation reports a duplicate
            remaining.remove(old)
        yield _apply_row(cells, old, others)
    yield from remaining


def markdown(file: Json) -> str:
    """Return a Markdown list of practices, meetings, actions and recommendations."""
    parts = {
        "Practices": _record_lines(file, "practices", "organisation", "country"),
        "Meetings and decisions": _meeting_lines(file),
        "Action items": _record_lines(file, "action_items", "owner", "due"),
        "Recommendations": _record_lines(file, "recommendations", "horizon"),
    }
    lines = [f"# {_escape((file.get('sig') or {}).get('name') or 'Group')}"]
    for title, items in parts.items():
        lines += ["", f"## {title}", "", *([*items] or ["None yet."])]
    return "\n".join([*lines, ""])


def _record_lines(file: Json, name: str, *fields: str) -> Iterator[str]:
    for record in records_in(file, name):
        facts = [record[field] for field in fields if record.get(field)]
        facts.append(str(record.get("status")).replace("_", " "))
        title = _escape(str(record.get("title")))
        yield f"- **{_escape(record['id'])}** {title}. {_escape(', '.join(facts))}"


def _meeting_lines(file: Json) -> Iterator[str]:
    for meeting in records_in(file, "meetings"):
        when = _escape(f"{meeting['starts_local'].replace('T', ' ')} {meeting['tz']}")
        title = _escape(meeting["title"])
        yield f"- **{_escape(meeting['id'])}** {title}. {when}, {meeting['status']}"
        yield from (f"    {_decision_line(d)}" for d in meeting["decisions"])
    yield from map(_decision_line, records_in(file, "decisions"))


def _decision_line(decision: Json) -> str:
    text = _escape(decision["text"])
    name = _escape(decision["id"])
    return f"- **{name}** {text} {_escape(decision['status'])}"


def _escape(text: str) -> str:
    return normalise_line(text).translate(_MARKDOWN_ESCAPES)
