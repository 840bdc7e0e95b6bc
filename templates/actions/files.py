"""Export action items as CSV and JSON, and read edited copies of those files."""

import csv
import io
import json
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from bot.domain.actions import ALL_CLUSTERS, ActionItem, ActionView
from bot.domain.actions.drafts import parse_day
from bot.domain.actions.lists import ActionList
from bot.domain.common import dates
from bot.domain.common.errors import ConvenorError, NotFoundError
from bot.domain.common.files import reimport
from bot.domain.common.files.file_positions import FileProblem
from bot.domain.common.files.json_files import decode
from bot.domain.common.files.reimport import (
    VERSION,
    EditedRow,
    RecordChange,
    TableReimport,
)
from bot.domain.common.files.tables import cell
from bot.domain.common.form_input import FormReader, read_form
from bot.domain.group.owners import OwnerKeys, means_everyone
from bot.domain.group.registers import find
from templates.actions import formatting as action_formatting
from templates.common.files import (
    CREATION_FAILED,
    NO_PERMISSION,
    DeliveryMessages,
    OutgoingFile,
    to_csv,
)
from templates.common.words import count

COLUMNS = (
    *("Action", "What", "Details", "Owner", "With", "Due", "State", "Past its date"),
    *("Done on", "Done late", "Evidence", "Reason", "Snoozed until", "Priority"),
    *("Belongs to", "Carried over", "Message", "Note", VERSION),
)


def export_files(action_list: ActionList, *, group: str) -> list[OutgoingFile]:
    """Return the CSV and JSON files."""
    total = _count_label(action_list)
    contents = {
        "csv": table(action_list.actions, action_list.today),
        "json": exchange(action_list.actions),
    }
    return [
        OutgoingFile(
            name=f"actions.{kind}",
            title=f"{group}: {total}",
            content=content,
            description=f"{total} from {group}.",
        )
        for kind, content in contents.items()
    ]


def table(views: Sequence[ActionView], today: date) -> bytes:
    """Return action items as CSV, escaped so that no cell is read as a formula."""
    return to_csv(COLUMNS, *(map(cell, cells(v, today).values()) for v in views))


def cells(view: ActionView, today: date) -> Mapping[str, str]:
    """Return an action item's cell values by column heading."""
    action = view.action
    values = (
        action.ref,
        action.title,
        action.detail,
        view.owner,
        "; ".join(view.co_owner_names),
        _day(action.due_on),
        action_formatting.STATES[action.status],
        "yes" if action.is_overdue(today) else "",
        _day(action.done_on),
        "yes" if view.is_done_late else "",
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


def exchange(views: Sequence[ActionView]) -> bytes:
    """Return action items as JSON, with references such as A-13 as ids.

    People are identified by job title, as in everything that leaves the group.
    """
    value = {"action_items": [_record(view) for view in views]}
    return (json.dumps(value, ensure_ascii=False, indent=2) + "\n").encode()


def _record(view: ActionView) -> dict[str, object]:
    action: ActionItem = view.action
    return {
        "id": action.ref,
        "title": action.title,
        "detail": action.detail,
        "owner": view.owner or None,
        "co_owners": list(view.co_owner_names),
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


def _count_label(action_list: ActionList) -> str:
    return count(len(action_list.actions), "action")


def delivery_messages(action_list: ActionList) -> DeliveryMessages:
    """Return the progress and error messages for the export."""
    total = _count_label(action_list)
    return DeliveryMessages(
        started=f"I'll send you {total} as CSV and JSON files in a direct message.",
        progress=f"Exporting {total}…",
        done=f"Here's your export of {total}, as CSV and JSON.",
        refused=f"{NO_PERMISSION} `files:write`.",
        uncertain=(
            "Slack didn't confirm the upload. If the files don't appear here, run "
            "`/action export` again."
        ),
        error_prefix=CREATION_FAILED,
        unreachable="I can't send you direct messages, so I can't deliver the files.",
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
# JSON keys, for the columns where they differ from the field name.
_NAMES = {"Action": "id", "Due": "due", "Belongs to": "belongs_to", VERSION: "version"}
_LINKS_HINT = "use /action link to change what an action is linked to."
_ONLY_NEW = (
    "To assign an action to all clusters, add a new row with “all” as the owner."
)
_STATES = {label: status for status, label in action_formatting.STATES.items()}


def is_export(data: bytes) -> bool:
    """Whether the data is a CSV or JSON export of action items."""
    return reimport.is_table(data, COLUMNS) or _is_exchange(data)


def _is_exchange(data: bytes) -> bool:
    plain = data.replace(b"\0", b"")
    return b'"action_items"' in plain[:100] and b'"belongs_to"' in plain


def _json_to_csv(data: bytes) -> bytes:
    """Convert a JSON export to the equivalent CSV."""
    text = io.StringIO()
    names = {column: _NAMES.get(column, _FIELDS.get(column)) for column in COLUMNS}
    rows = csv.writer(text)
    rows.writerow([column for column in COLUMNS if names[column]])
    for entry in decode(data)["action_items"]:
        record = entry | {"status": str(entry.get("status")).replace("_", " ")}
        rows.writerow([cell(record.get(name)) for name in names.values() if name])
    return text.getvalue().encode()


def read(
    data: bytes,
    views: Sequence[ActionView],
    parties: Mapping[str, str],
    *,
    today: date,
    owners: OwnerKeys | None = None,
) -> TableReimport:
    """Return the changed and new action items in an uploaded export.

    ``parties`` maps the key of each possible owner to its name; ``owners`` resolves
    other spellings.

    Raises:
        InvalidInputError: The file is not a table of action items.
    """
    by_ref = {view.action.ref: view for view in views}
    exported = {name: cells(view, today) for name, view in by_ref.items()}
    table = _json_to_csv(data) if _is_exchange(data) else data
    rows = reimport.read(table, COLUMNS, exported)
    resolve = partial(_owner, parties=parties, owners=owners)
    changes = []
    problems = []
    for row in rows:
        values, row_problems = _values(row, resolve, today=today)
        if row.is_stale or not (values or row_problems):
            continue
        problems += row_problems
        existing = by_ref.get(row.name)
        title = values.get("title") or (existing.action.title if existing else "")
        changes.append(
            RecordChange(
                title=f"{row.name} {title}".strip(),
                values=values,
                cells=row.cells(_FIELDS),
                record=existing and existing.action,
            )
        )
    notes = reimport.ignored_edit_notes(rows, _FIELDS, _LINKS_HINT)
    return TableReimport(changes=changes, problems=problems, notes=notes)


def _values(
    row: EditedRow, resolve: Callable[[str], str], *, today: date
) -> tuple[Mapping[str, Any], list[FileProblem]]:
    """Return a row's new values and any problems with its cells."""
    values: dict[str, Any] = {}
    problems = []
    for column, entry in row.edits.items():
        name = _FIELDS.get(column)
        text = entry.text.strip()
        # An empty completion date is derived from the status, so skip it.
        if name is None or (name == "done_on" and not text):
            continue
        try:
            values[name] = _value(name, text, resolve, today=today)
            if name == "owner" and row.name and values[name] == ALL_CLUSTERS:
                raise NotFoundError(_ONLY_NEW)
        except (ConvenorError, ValueError) as error:
            problems.append(FileProblem(entry.position, column, str(error)))
    if not row.name and "title" not in values and not problems:
        problems.append(
            FileProblem(row.position, "What", "Please describe the action.")
        )
    return values, problems


def _owner(text: str, *, parties: Mapping[str, str], owners: OwnerKeys | None) -> str:
    """Return an owner's key, given the exported name or any other spelling."""
    if owners and means_everyone(text):
        return ALL_CLUSTERS
    key = owners.find(text) if owners and text not in parties.values() else None
    return key or find("cluster", text, [(n, n, key) for key, n in parties.items()])


def _value(name: str, text: str, resolve: Callable[[str], str], *, today: date) -> Any:
    if name == "owner":
        return resolve(text) if text else None
    if name == "co_owners":
        keys = tuple(resolve(part) for part in text.split("; ") if part)
        if ALL_CLUSTERS in keys:
            raise NotFoundError(_ONLY_NEW)
        return keys
    if name == "status":
        if text.lower() not in _STATES:
            raise NotFoundError(f"Enter one of: {', '.join(_STATES)}.")
        return _STATES[text.lower()]
    if name in {"due_on", "snoozed_until"}:
        return parse_day(text, today=today, name=name) if text else None
    form = FormReader({name: dates.parse_partial(text) if name == "done_on" else text})
    item = read_form(form, ActionItem(number=0, title=""), name)
    form.raise_errors()
    return getattr(item, name)
