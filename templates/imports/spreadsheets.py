"""Messages and modals for previewing and saving a spreadsheet import."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from slack_sdk.models.views import View

from bot.domain.common.errors import InvalidInputError
from bot.domain.imports.spreadsheets.columns import (
    EXTRA_PREFIX,
    FIELDS,
    MatchedColumn,
    TableKind,
)
from bot.domain.imports.spreadsheets.plans import ImportPlan, PlannedRow, PlannedTable
from templates.common import forms, menus
from templates.common.button_values import (
    MalformedValueError,
    read_choice,
    read_number,
    read_text,
    read_texts,
)
from templates.common.files import DeliveryMessages, OutgoingFile
from templates.common.messages import (
    Post,
    blocks_of,
    button,
    paragraph,
    read_value,
    truncate_list,
)
from templates.common.text import mrkdwn, plain, truncate, utf16_length
from templates.common.words import count

SAVE = "spreadsheet_take"
READ_AS = "spreadsheet_as_"
COLUMNS = "spreadsheet_columns"
FULL = "spreadsheet_full"
WORKING = paragraph("Saving the rows…")
_SKIP = "-"
_MAX_HEADING = 100
_MAX_LINES = 10
_MAX_SECTION = 2800
_MAX_PARTS = 12
_NEXT_STEPS = {
    TableKind.PRACTICES: "Authors can find their drafts with /practice mine.",
    TableKind.ACTIONS: "See /action list.",
    TableKind.MEMBERS: "See /sig clusters.",
    TableKind.DATES: "See /meeting list.",
}
SENDING = DeliveryMessages(
    progress="Preparing the full preview…",
    done="Here's the full preview. To import the table, select *Save* in the summary.",
    refused="Slack won't let me upload the full preview here.",
    uncertain="The full preview may not have arrived. Please try again.",
)


def preview(
    plan: ImportPlan, source: Mapping[str, Any], *, is_renewed: bool = False
) -> Post:
    """Return the preview of a plan, with buttons to save it or change the mapping."""
    texts = []
    parts = [*_preview_sections(plan)]
    is_complete = len(parts) <= _MAX_PARTS
    for head, lines in parts[:_MAX_PARTS]:
        limit = _MAX_SECTION // min(len(lines), _MAX_LINES + 1) - len("\n• ")
        escaped = [mrkdwn(line) for line in truncate_list(lines, _MAX_LINES)]
        is_complete &= (
            len(lines) <= _MAX_LINES and max(map(utf16_length, escaped)) <= limit
        )
        bullets = (f"• {truncate(line, limit)}" for line in escaped)
        texts.append("\n".join([f"*{truncate(mrkdwn(head), _MAX_HEADING)}*", *bullets]))
    if is_renewed:
        texts.insert(
            0, "That preview was out of date. Please check this one, then save it."
        )
    is_certain = not any(table.is_guess for table in plan.tables)
    value = forms.pack_metadata(source)
    style = "primary" if is_certain else None
    save = button(
        f"Save {count(plan.importable_count, 'row')}", SAVE, value, style=style
    )
    buttons = [save] if plan.importable_count else []
    buttons += [] if is_complete else [button("Show full preview", FULL, value)]
    hint = "Nothing has been saved yet. Once saved, the import can't be undone."
    others = []
    if len(plan.tables) == 1:
        buttons.append(button("Change columns", COLUMNS, value))
        others = [
            button(
                f"Import as {kind.word}",
                f"{READ_AS}{kind}",
                forms.pack_metadata({**source, "k": kind, "m": []}),
            )
            for kind in TableKind
            if kind is not plan.tables[0].kind
        ]
    else:
        hint += " To change a table's columns, send it on its own."
    blocks = blocks_of(texts, forms.note(hint), menus.controls(buttons, others))
    return Post(text="\n".join(texts), blocks=blocks)


def read_button(value: str) -> dict[str, Any]:
    """Read the value of a preview's button.

    Its keys are f (file), g (group) and, optionally, k (kind of record), m (each
    column's field) and p (plan id).

    Raises:
        MalformedValueError: The value is malformed.
    """
    payload = read_value(value)
    payload["f"] = read_text(payload.get("f"))
    payload["g"] = read_number(payload.get("g"))
    if "k" in payload:
        kind = read_choice(TableKind, payload["k"])
        known = {"", EXTRA_PREFIX, *FIELDS[kind]}
        if not known.issuperset(read_texts(payload.get("m", []))):
            raise MalformedValueError("not a field of this kind of table")
    return payload


def plain_text(plan: ImportPlan) -> str:
    """Return the full preview as plain text."""
    return "\n".join(
        "\n  ".join([head, *lines]) for head, lines in _preview_sections(plan)
    )


def as_file(plan: ImportPlan) -> OutgoingFile:
    """Return the full preview as a file, for tables too large for a message."""
    return OutgoingFile(
        name="import-preview.txt",
        title="Import preview",
        content=plain_text(plan).encode(),
        description="Every row of the table and what will be saved from it.",
    )


def saved_message(plan: ImportPlan, result: ImportPlan) -> str:
    """Report how many rows were saved and which have failed since the preview."""
    skipped = sum(bool(row.refusal) for row in result.rows())
    next_steps = " ".join(
        dict.fromkeys(_NEXT_STEPS[table.kind] for table in result.tables)
    )
    skipped_note = f", {skipped} skipped" if skipped else ""
    rows = zip(plan.rows(), result.rows(), strict=True)
    failed = _row_errors(now for before, now in rows if now.refusal != before.refusal)
    head = f"Saved: {count(result.importable_count, 'row')}{skipped_note}. {next_steps}"
    return "\n".join([head, *truncate_list(failed, _MAX_LINES)])


def columns_form(
    table: PlannedTable, source: Mapping[str, Any], channel: str | None
) -> View:
    """Return the column mapping modal, prefilled with the detected fields."""
    options = {name: name.replace("_", " ") for name in FIELDS[table.kind]}
    if table.kind is TableKind.PRACTICES:
        options[EXTRA_PREFIX] = "add to description"
    options[_SKIP] = "skip"
    blocks = []
    for at, column in enumerate(table.columns):
        label = plain(column.heading, _MAX_HEADING) or f"Column {at + 1}"
        chosen = EXTRA_PREFIX if column.is_kept else column.field
        blocks.append(
            forms.menu(str(at), label, options, chosen or _SKIP, required=True)
        )
    meta = {"f": source["f"], "g": source["g"], "k": table.kind, "c": channel}
    return forms.modal(COLUMNS, meta, blocks, title="Match columns", submit="Preview")


def read_columns(view: Mapping[str, Any]) -> Mapping[str, Any]:
    """Convert the submitted mapping into the next preview's button payload.

    Raises:
        InvalidInputError: Two columns are mapped to the same field.
    """
    values = forms.read_values(view)
    meta = forms.unpack_metadata(view)
    fields = [(values[str(at)] or _SKIP).strip(_SKIP) for at in range(len(values))]
    for at, field in enumerate(fields):
        if field not in {"", EXTRA_PREFIX} and field in fields[:at]:
            raise InvalidInputError(
                {str(at): "Another column already uses this field."}
            )
    return {"f": meta["f"], "g": meta["g"], "k": meta["k"], "m": fields}


def _preview_sections(plan: ImportPlan) -> Iterator[tuple[str, Sequence[str]]]:
    if plan.notes:
        yield "About the file", plan.notes
    for table in plan.tables:
        mapped = [_mapping_line(column) for column in table.columns if column.field]
        mapped += [
            f"{c.heading} → added to description" for c in table.columns if c.is_kept
        ]
        guess = (
            "The headings don't say what these are, so I've assumed they're "
            f"{table.kind.word}. Please check before you save."
        )
        reading = [guess] if table.is_guess else []
        reading.append("; ".join(mapped))
        unknown = [f"“{c.heading}”" for c in table.columns if c.heading and not c.key]
        skipped = [f"Columns: {', '.join(unknown)}"] if unknown else []
        skipped += _row_errors(table.rows)
        skipped += [f"Not imported: {reason}" for reason in table.left]
        parts = {
            f"{table.sheet or 'This table'}, read as {table.kind.word}": reading,
            "Will be saved": [row.summary for row in table.rows if not row.refusal],
            "Please check": [
                f"Row {row.number}: {'; '.join(row.doubts)}"
                for row in table.rows
                if row.doubts
            ],
            "Skipped": skipped,
        }
        yield from (part for part in parts.items() if part[1])


def _mapping_line(column: MatchedColumn) -> str:
    line = f"{column.heading} → {column.field.replace('_', ' ')}"
    return f"{line} (my guess)" if column.is_guess else line


def _row_errors(rows: Iterable[PlannedRow]) -> list[str]:
    return [
        f"Row {row.number}{row.summary and ', '}{row.summary}: {row.refusal}"
        for row in rows
        if row.refusal
    ]
