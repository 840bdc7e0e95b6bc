"""A table of people's own: what was understood, what is doubtful, what stays out."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from slack_sdk.models.views import View

from bot.domain.errors import InvalidInputError
from bot.domain.spreadsheets.columns import FIELDS, KEPT, Kind
from bot.domain.spreadsheets.finding import Outcome, Table
from templates import forms
from templates.documents.words import count
from templates.messages import Post, blocks_of, button, paragraph, some
from templates.text import cut, mrkdwn, plain

TAKE, READ_AS = "spreadsheet_take", "spreadsheet_as_"
COLUMNS = "spreadsheet_columns"
WORKING = paragraph("Going through the rows…")
_OUT, _HEADING = "-", 100
_LINES, _LINE, _PARTS = 10, 240, 12
_NEXT = {
    Kind.PRACTICES: "Whoever has a draft finds it with /practice mine.",
    Kind.ACTIONS: "See /action list.",
    Kind.MEMBERS: "See /sig clusters.",
    Kind.DATES: "See /meeting list.",
}


class Report(NamedTuple):
    """Each table with what becomes of its rows, and what else is worth a look."""

    tables: Sequence[tuple[Table, Sequence[Outcome]]]
    notes: Sequence[str]

    @property
    def taken(self) -> int:
        """How many rows come in."""
        return sum(not each.refusal for _, rows in self.tables for each in rows)


def preview(report: Report, source: Mapping[str, Any]) -> Post:
    """Show it, with buttons to save it or to read it as something else."""
    texts = []
    for head, lines in [*_parts(report)][:_PARTS]:
        limit = _LINE * _LINES // min(len(lines), _LINES)
        shown = (f"• {cut(mrkdwn(each), limit)}" for each in some(lines, _LINES))
        texts.append("\n".join([f"*{mrkdwn(head)}*", *shown]))
    rows = count(report.taken, "row")
    save = button(f"Save {rows}", TAKE, forms.packed(source), style="primary")
    buttons = [save] if report.taken else []
    hint = "Nothing is saved yet."
    if len(report.tables) == 1:
        buttons.append(button("Change columns", COLUMNS, forms.packed(source)))
        buttons += [
            button(
                f"These are {each.word}",
                f"{READ_AS}{each}",
                forms.packed({**source, "k": each, "m": []}),
            )
            for each in Kind
            if each is not report.tables[0][0].kind
        ]
    else:
        hint += " To change its columns, share a table by itself."
    blocks = blocks_of(texts, forms.note(hint), buttons)
    return Post(text="\n".join(texts), blocks=blocks)


def plain_text(report: Report) -> str:
    """Return all of the preview for a terminal."""
    return "\n".join("\n  ".join([head, *lines]) for head, lines in _parts(report))


def saved(report: Report) -> str:
    """Say how much came in, and where it is."""
    left = sum(len(table.rows) for table, _ in report.tables) - report.taken
    where = " ".join(dict.fromkeys(_NEXT[table.kind] for table, _ in report.tables))
    out = f", {left} left out" if left else ""
    return f"Saved: {count(report.taken, 'row')}{out}. {where}"


def columns_form(table: Table, source: Mapping[str, Any], channel: str | None) -> View:
    """Ask what each column is, with what was understood and a menu to say otherwise."""
    offered = {name: name.replace("_", " ") for name in FIELDS[table.kind]}
    offered |= {KEPT: "into the description"} if table.kind is Kind.PRACTICES else {}
    blocks = [
        forms.menu(
            str(at),
            plain(each.heading, _HEADING) or f"Column {at + 1}",
            offered | {_OUT: "stays out"},
            KEPT if each.is_kept else each.field or _OUT,
        )
        for at, each in enumerate(table.columns)
    ]
    meta = {"f": source["f"], "g": source["g"], "k": table.kind, "c": channel}
    return forms.modal(COLUMNS, meta, blocks, title="What is what?", submit="Show")


def read_columns(view: Mapping[str, Any]) -> Mapping[str, Any]:
    """Read it as what the buttons of the next preview carry.

    Raises:
        InvalidInputError: two columns are said to be the same.
    """
    typed, meta = forms.read_typed(view), forms.unpacked(view)
    fields = [(typed[str(at)] or _OUT).strip(_OUT) for at in range(len(typed))]
    for at, each in enumerate(fields):
        if each not in {"", KEPT} and each in fields[:at]:
            raise InvalidInputError({str(at): "Another column is this already."})
    return {"f": meta["f"], "g": meta["g"], "k": meta["k"], "m": fields}


def _parts(report: Report) -> Iterator[tuple[str, Sequence[str]]]:
    if report.notes:
        yield "About the file", report.notes
    for table, rows in report.tables:
        known = [
            f"{e.heading} → {e.field.replace('_', ' ')}{' (my guess)' * e.is_guess}"
            for e in table.columns
            if e.field
        ]
        known += [
            f"{e.heading} → into the description" for e in table.columns if e.is_kept
        ]
        unknown = [f"“{e.heading}”" for e in table.columns if e.heading and not e.key]
        left = [f"Columns: {', '.join(unknown)}"] if unknown else []
        left += [f"No records: {', '.join(table.left)}"] if table.left else []
        left += [f"Row {e.number}, {e.said}: {e.refusal}" for e in rows if e.refusal]
        parts = {
            f"{table.sheet or 'This table'}, read as {table.kind.word}": [
                "; ".join(known)
            ],
            "Understood": [each.said for each in rows if not each.refusal],
            "Doubtful": [
                f"Row {e.number}: {'; '.join(e.doubts)}" for e in rows if e.doubts
            ],
            "Stays out": left,
        }
        yield from (each for each in parts.items() if each[1])
