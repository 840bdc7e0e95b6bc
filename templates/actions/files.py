"""Action items as files for one person: a table, and JSON for programs."""

import csv
import io
import json
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from bot.domain import dates, returned
from bot.domain.actions import ALL_CLUSTERS, ActionItem, Shown
from bot.domain.actions.drafts import day_meant
from bot.domain.actions.listing import Listing
from bot.domain.errors import ConvenorError, InvalidInputError, NotFoundError
from bot.domain.exchange.reading import decode
from bot.domain.owners import OwnerKeys, means_everyone
from bot.domain.practices.outside.answers import Problem
from bot.domain.registers import find
from bot.domain.registers.typed import Typed, read_form
from bot.domain.returned import VERSION, Change, Returned, Row
from bot.domain.tables import cell
from templates.actions import words
from templates.documents.words import count
from templates.files import NO_PERMISSION, NOT_MADE, File, Sending, spreadsheet

COLUMNS = (
    *("Action", "What", "Details", "Owner", "With", "Due", "State", "Past its date"),
    *("Done on", "Done late", "Evidence", "Reason", "Snoozed until", "Priority"),
    *("Belongs to", "Carried over", "Message", "Note", VERSION),
)


def files_of(found: Listing, *, group: str) -> list[File]:
    """Make both files."""
    many = _many(found)
    made = {"csv": table(found.found, found.today), "json": exchange(found.found)}
    return [
        File(
            name=f"actions.{kind}",
            title=f"{group}: {many}",
            content=content,
            description=f"{many} of {group}.",
        )
        for kind, content in made.items()
    ]


def table(found: Sequence[Shown], today: date) -> bytes:
    """Return action items for a spreadsheet; no cell is a formula."""
    return spreadsheet(COLUMNS, *(map(cell, cells(e, today).values()) for e in found))


def cells(shown: Shown, today: date) -> Mapping[str, str]:
    """Return what stands in each column of the table."""
    action = shown.action
    values = (
        action.ref,
        action.title,
        action.detail,
        shown.owner,
        "; ".join(shown.helpers),
        _day(action.due_on),
        words.STATES[action.status],
        "yes" if action.is_overdue(today) else "",
        _day(action.done_on),
        "yes" if action.is_done_late else "",
        action.evidence or "",
        action.reason,
        _day(action.snoozed_until),
        action.priority,
        "; ".join(action.links.values()),
        str(action.carried or ""),
        action.permalink,
        action.note or "",
        str(action.version),
    )
    return dict(zip(COLUMNS, values, strict=True))


def exchange(found: Sequence[Shown]) -> bytes:
    """Return action items as JSON: the names of things as people say them.

    People are named by their titles, as everywhere in what leaves the group.
    """
    value = {"action_items": [_record(each) for each in found]}
    return (json.dumps(value, ensure_ascii=False, indent=2) + "\n").encode()


def _record(shown: Shown) -> dict[str, object]:
    action: ActionItem = shown.action
    return {
        "id": action.ref,
        "title": action.title,
        "detail": action.detail,
        "owner": shown.owner or None,
        "co_owners": list(shown.helpers),
        "due": _day(action.due_on) or None,
        "status": action.status.value,
        "done_on": _day(action.done_on) or None,
        "priority": action.priority,
        "evidence": action.evidence,
        "reason": action.reason,
        "snoozed_until": _day(action.snoozed_until) or None,
        "belongs_to": [*action.links.values()],
        "permalink": action.permalink,
        "note": action.note,
        "version": action.version,
    }


def _day(day: date | None) -> str:
    return day.isoformat() if day else ""


def _many(found: Listing) -> str:
    return count(len(found.found), "action")


def sending(found: Listing) -> Sending:
    """Say how far the files are."""
    many = _many(found)
    return Sending(
        coming=f"{many} as a table (CSV) and as JSON: both come into your direct "
        "messages with me.",
        making=f"Putting {many} into two files…",
        done=f"{many} as a table and as JSON, for you alone.",
        refused=f"{NO_PERMISSION} `files:write`.",
        uncertain="Slack did not confirm the upload. If the files are not here, type "
        "`/action export` again.",
        not_made=NOT_MADE,
        nowhere="I cannot write to you directly, so I cannot send you the files.",
    )


_FIELDS = {
    "What": "title",
    "Details": "detail",
    "Owner": "owner",
    "With": "co_owners",
    "Due": "due_on",
    "State": "status",
    "Done on": "done_on",
    "Evidence": "evidence",
    "Reason": "reason",
    "Snoozed until": "snoozed_until",
    "Note": "note",
}
# What the file for programs calls the same, where that is another name.
_NAMES = {"Action": "id", "Due": "due", "Belongs to": "belongs_to", VERSION: "version"}
_ELSEWHERE = "what it belongs to changes with /action link."
_ONLY_NEW = "To give an action to all clusters, add a new row with the owner “all”."
_STATES = {said: status for status, said in words.STATES.items()}


def is_known(data: bytes) -> bool:
    """Whether it is one of the two files of action items."""
    return returned.is_table(data, COLUMNS) or _is_exchange(data)


def _is_exchange(data: bytes) -> bool:
    plain = data.replace(b"\0", b"")
    return b'"action_items"' in plain[:100] and b'"belongs_to"' in plain


def _table_of(data: bytes) -> bytes:
    """Return what the file for programs says as the table says it."""
    text = io.StringIO()
    names = {column: _NAMES.get(column, _FIELDS.get(column)) for column in COLUMNS}
    rows = csv.writer(text)
    rows.writerow([column for column in COLUMNS if names[column]])
    for each in decode(data)["action_items"]:
        said = each | {"status": str(each.get("status")).replace("_", " ")}
        rows.writerow([cell(said.get(name)) for name in names.values() if name])
    return text.getvalue().encode()


def read(
    data: bytes,
    found: Sequence[Shown],
    parties: Mapping[str, str],
    *,
    today: date,
    owners: OwnerKeys | None = None,
) -> Returned:
    """Return the action items that the table changes, and the new ones.

    ``parties`` are the names of who may own one, by key; ``owners`` knows the other
    ways to write them.

    Raises:
        InvalidInputError: it is no table of action items.
    """
    known = {each.action.ref: each for each in found}
    written = {name: cells(each, today) for name, each in known.items()}
    table = _table_of(data) if _is_exchange(data) else data
    rows = returned.read(table, COLUMNS, written)
    named = partial(_owner, parties=parties, owners=owners)
    changes, problems = [], []
    for row in rows:
        values, wrong = _values(row, named, today=today)
        if row.is_old or not (values or wrong):
            continue
        problems += wrong
        there = known.get(row.name)
        title = values.get("title") or (there.action.title if there else "")
        changes.append(
            Change(
                title=f"{row.name} {title}".strip(),
                values=values,
                cells=row.cells(_FIELDS),
                record=there and there.action,
            )
        )
    notes = returned.left_alone(rows, _FIELDS, _ELSEWHERE)
    return Returned(changes=changes, problems=problems, notes=notes)


def _values(
    row: Row, named: Callable[[str], str], *, today: date
) -> tuple[Mapping[str, Any], list[Problem]]:
    """Return the new values of a row, and what is wrong with its cells."""
    values: dict[str, Any] = {}
    problems = []
    for column, given in row.said.items():
        name, text = _FIELDS.get(column), given.text.strip()
        # What follows from the state is left out of what is typed beside it.
        if name is None or (name == "done_on" and not text):
            continue
        try:
            values[name] = _value(name, text, named, today=today)
            if name == "owner" and row.name and values[name] == ALL_CLUSTERS:
                raise NotFoundError(_ONLY_NEW)
        except (ConvenorError, ValueError) as error:
            problems.append(Problem(given.place, column, str(error)))
    if not row.name and "title" not in values and not problems:
        problems.append(Problem(row.place, "What", "Please say what is to be done."))
    return values, problems


def _owner(text: str, *, parties: Mapping[str, str], owners: OwnerKeys | None) -> str:
    """Return the key of an owner: by the name that the table prints, or any other."""
    if owners and means_everyone(text):
        return ALL_CLUSTERS
    key = owners.find(text) if owners and text not in parties.values() else None
    return key or find("cluster", text, [(e, e, key) for key, e in parties.items()])


def _value(name: str, text: str, named: Callable[[str], str], *, today: date) -> Any:
    if name == "owner":
        return named(text) if text else None
    if name == "co_owners":
        keys = tuple(named(each) for each in text.split("; ") if each)
        if ALL_CLUSTERS in keys:
            raise NotFoundError(_ONLY_NEW)
        return keys
    if name == "status":
        if text.lower() not in _STATES:
            raise NotFoundError(f"Write one of: {', '.join(_STATES)}.")
        return _STATES[text.lower()]
    if name in {"due_on", "snoozed_until"}:
        return day_meant(text, today=today, name=name) if text else None
    typed = Typed({name: dates.partial(text) if name == "done_on" else text})
    item = read_form(typed, ActionItem(number=0, title=""), name)
    if typed.problems:
        raise InvalidInputError(typed.problems)
    return getattr(item, name)
