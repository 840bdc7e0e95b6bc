"""Exports practices as CSV, JSON or Markdown, and reads edited exports back."""

import json
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from bot.domain.common import money
from bot.domain.common.files import reimport
from bot.domain.common.files.file_positions import RawAnswer
from bot.domain.common.files.reimport import VERSION, RecordChange, TableReimport
from bot.domain.common.files.schema import REFERS_TO, SCHEMA_VERSION, Json, serialise
from bot.domain.common.files.tables import cell
from bot.domain.common.records import LabelledEnum
from bot.domain.common.references import RecordKind
from bot.domain.group.clusters import Theme
from bot.domain.practices import Practice, PracticeContent, former_wording
from bot.domain.practices.content import LEVELS, SECTION_FIELDS
from bot.domain.practices.filters import PracticeFilters
from bot.domain.practices.offline_form.answers import parse_answers
from templates.common.files import NO_PERMISSION, DeliveryMessages, OutgoingFile
from templates.common.files import to_csv as spreadsheet
from templates.common.messages import Post, paragraph
from templates.common.text import (
    Markdown,
    markdown_block,
    markdown_inline,
    markdown_link,
    mrkdwn,
)
from templates.practices import formatting
from templates.practices import offline_form as offline_form_views

# The fields of the CSV and Markdown exports, in order.
_FACTS = (
    *("organisation", "country", "nuts_name", "themes", "type", "scope", "stage"),
    *("start", "end", "target_groups", "trl", "twinning_role", "valid_as_of"),
)


def _text_fields() -> tuple[str, ...]:
    """Return the sections' fields, each followed by its level if it has one."""
    names = []
    for name in SECTION_FIELDS:
        if name in _FACTS:
            continue
        names.append(name)
        if level := LEVELS.get(name):
            names.append(level)
    return tuple(names)


_TEXTS = _text_fields()
_TITLES = ("title", "title_original", "summary")
# People's spreadsheets refer to these headings, so they do not follow the labels.
_FIXED_HEADINGS = {
    "problem": "What problem does it solve?",
    "description": "Description",
    "resources": "Resources needed",
    "evidence": "How do you know it works?",
    "evidence_level": "Type of evidence",
    "difficulties": "What was difficult?",
    "transfer": "What could others adopt?",
    "twinning_role": "Are you offering or seeking experience?",
    "looking_for": "What is offered or sought",
}
# Maps each CSV column heading to its field.
FIELDS: Mapping[str, str] = {
    _FIXED_HEADINGS.get(name) or formatting.field(name): name
    for name in (*_TITLES, *_FACTS, *_TEXTS, "links")
}
COLUMNS = ("Practice", "State", "Cluster", *FIELDS, VERSION)
# Labels and the headings of earlier releases, with the column that each stands for.
_RENAMED = {
    former: column
    for column, name in FIELDS.items()
    for former in (formatting.field(name), *former_wording.LABELS.get(name, ()))
    if former != column
}


class ExportFormat(LabelledEnum):
    """An export file format."""

    CSV = "csv", "CSV"
    JSON = "json", "JSON"
    MARKDOWN = "md", "Markdown"


_FORMATS = {"markdown": ExportFormat.MARKDOWN, "excel": ExportFormat.CSV} | {
    str(kind): kind for kind in ExportFormat
}

_MARKDOWN_EXPORT = re.compile(r"^## P-\d+ .+?^State: ", re.MULTILINE | re.DOTALL)


def read_format(text: str) -> ExportFormat | None:
    """Parse the name of an export format."""
    return _FORMATS.get(text.strip().lower().lstrip("."))


def export_file(
    kind: ExportFormat,
    practices: Sequence[Practice],
    *,
    group: str,
    filters: PracticeFilters,
    themes: Mapping[str, str],
    references: Json | None = None,
) -> OutgoingFile:
    """Build the export file; ``themes`` maps slugs to labels.

    ``references`` holds the register entries that the practices refer to, so that
    another group can import them.
    """
    if kind is ExportFormat.CSV:
        content = to_csv(practices, themes)
    elif kind is ExportFormat.JSON:
        content = to_json(practices, references)
    else:
        content = to_markdown(practices, group=group, filters=filters, themes=themes)
    amount = formatting.practice_count(len(practices))
    return OutgoingFile(
        name=f"practices.{kind}",
        title=f"{group}: {amount}",
        content=content,
        description=f"{amount} from {group}.",
    )


def to_csv(practices: Sequence[Practice], themes: Mapping[str, str]) -> bytes:
    """Return the practices as CSV, with cells escaped against formula injection."""
    rows = (map(cell, cells(practice, themes).values()) for practice in practices)
    return spreadsheet(COLUMNS, *rows)


def cells(practice: Practice, themes: Mapping[str, str]) -> Mapping[str, str]:
    """Return a practice's CSV cells by column heading."""
    metadata = (practice.ref, practice.status.word, practice.cluster_name)
    contents = (
        formatting.value(practice.content, name, themes) for name in FIELDS.values()
    )
    values = (*metadata, *contents, str(practice.revision))
    return dict(zip(COLUMNS, (value or "" for value in values), strict=True))


def to_json(practices: Sequence[Practice], references: Json | None = None) -> bytes:
    """Return the practices as ``convenor export`` writes them, without their authors.

    The file may be imported by another group, where those people are unknown.
    """
    keys = {
        practice.number or 0: practice.key or practice.ref for practice in practices
    }
    records = [
        serialise(practice, {RecordKind.PRACTICE: keys}) for practice in practices
    ]
    value: Json = {"schema_version": SCHEMA_VERSION, "practices": records}
    value |= {REFERS_TO: references} if references else {}
    return (json.dumps(value, ensure_ascii=False, indent=2) + "\n").encode()


def to_markdown(
    practices: Sequence[Practice],
    *,
    group: str,
    filters: PracticeFilters,
    themes: Mapping[str, str],
) -> bytes:
    """Return the practices as Markdown, with user text escaped."""
    suffix = f" ({'; '.join(filters.phrases)})" if filters.phrases else ""
    parts = [
        f"# {markdown_inline(group)}",
        f"{formatting.practice_count(len(practices))}{_md(suffix)}.",
    ]
    for practice in practices:
        parts += _markdown_section(practice, themes)
    return ("\n\n".join(part for part in parts if part) + "\n").encode()


def is_markdown_export(data: bytes) -> bool:
    """Return whether a file is a Markdown export, whatever its encoding."""
    return bool(
        _MARKDOWN_EXPORT.search(data.replace(b"\0", b"").decode("ascii", "ignore"))
    )


def read_only_notice() -> Post:
    """Explain that the Markdown export cannot be imported, and what to use instead."""
    return paragraph(
        "This export is read-only. To edit practices in a file, use `/practice export "
        "csv`, make your changes in a spreadsheet and send it back to me."
    )


def delivery_messages(kind: ExportFormat, count: int) -> DeliveryMessages:
    """Return the progress messages for sending an export."""
    amount = formatting.practice_count(count)
    file = f"a {kind.word} file"
    return DeliveryMessages(
        started=f"I'll send you {amount} as {file} in a direct message.",
        progress=f"Exporting {amount} to {file}…",
        done=f"Here's your export of {amount} as {file}.",
        refused=f"{NO_PERMISSION} `files:write`.",
        uncertain=(
            "Slack didn't confirm the upload. If the file hasn't arrived, try "
            f"`/practice export {kind}` again."
        ),
        error_prefix="I couldn't create the file.",
        unreachable="I can't send you direct messages, so I can't send you the file.",
    )


def format_prompt(text: str) -> Post:
    """Ask for a supported export format."""
    prefix = f"I can't export to “{mrkdwn(text[:20])}”. " if text else ""
    return paragraph(
        f"{prefix}Choose a format: `/practice export csv` (for a spreadsheet), "
        "`/practice export json` (to import elsewhere) or `/practice export md` (to "
        "read). You can add the same filters as in `/practice list`, for example "
        "`/practice export csv theme:ai status:accepted`."
    )


def _markdown_section(practice: Practice, themes: Mapping[str, str]) -> list[str]:
    content = practice.content
    by = f" Shared by {markdown_inline(practice.cluster_name or '')}."
    state = markdown_inline(practice.status.word)
    values = {
        name: formatting.value(content, name, themes) for name in (*_FACTS, *_TEXTS)
    }
    facts = [
        f"- {formatting.field(name)}: {_md(values[name])}"
        for name in _FACTS
        if values[name]
    ]
    texts = [
        f"**{formatting.field(name)}**\n\n{markdown_block(values[name])}"
        for name in _TEXTS
        if values[name]
    ]
    links = [f"- {markdown_link(link)}" for link in content.links]
    return [
        f"## {practice.ref} {markdown_inline(content.title)}",
        markdown_inline(content.title_original or ""),
        markdown_inline(content.summary),
        f"State: {state}.{by if practice.cluster_name else ''}",
        "\n".join(facts),
        *texts,
        "\n".join(["**Links**", "", *links]) if links else "",
    ]


def _md(text: str) -> Markdown:
    """Return a value as a single line of Markdown, joining list items."""
    return markdown_inline(text.replace("\n", ", "))


_EDITABLE_COLUMNS = [column for column, name in FIELDS.items() if name != "nuts_name"]
_READ_ONLY_HINT = "change that on the practice's card (/practice show)."
_FROM_EU = re.compile(r"of which (.+) from the EU")


def read(
    data: bytes, practices: Sequence[Practice], themes: Sequence[Theme]
) -> TableReimport:
    """Return the new and changed practices in an edited CSV export.

    Raises:
        InvalidInputError: The file is not a table of practices.
    """
    labels = {theme.slug: theme.label for theme in themes}
    by_ref = {practice.ref: practice for practice in practices}
    exported = {
        name: dict(cells(practice, labels)) for name, practice in by_ref.items()
    }
    for old_row in exported.values():
        old_row |= {former: old_row[column] for former, column in _RENAMED.items()}
    rows = [
        _in_current_wording(row, by_ref.get(row.name))
        for row in reimport.read(data, (*COLUMNS, *_RENAMED), exported)
    ]
    questions = offline_form_views.questions(themes)
    changes = []
    problems = []
    for row in rows:
        if row.is_stale:
            continue
        practice = by_ref.get(row.name)
        before = practice.content if practice else PracticeContent()
        answers = _answers(row.edits)
        parsed, errors = parse_answers(answers, questions)
        problems += errors
        names = {"funding" if name.startswith("funding_") else name for name in answers}
        values = {name: getattr(parsed.content, name) for name in names}
        plain = tuple(name for name in before.formatted if name not in names)
        content = replace(before, **values, formatted=plain)
        if content != before:
            changes.append(
                RecordChange(
                    title=f"{row.name} {content.title}".strip(),
                    values={"content": content},
                    cells=row.cells(_EDITABLE_COLUMNS),
                    record=practice,
                )
            )
    notes = reimport.ignored_edit_notes(rows, _EDITABLE_COLUMNS, _READ_ONLY_HINT)
    return TableReimport(changes=changes, problems=problems, notes=notes)


def _in_current_wording(
    row: reimport.EditedRow, practice: Practice | None
) -> reimport.EditedRow:
    """Rename former headings, and drop cells that only differ by a former label."""
    changed = {_RENAMED.get(head, head): answer for head, answer in row.edits.items()}
    if practice is not None:
        stored = {"State": ("status", practice.status)} | {
            column: (name, getattr(practice.content, name))
            for column, name in FIELDS.items()
        }
        for column, (name, value) in stored.items():
            former = former_wording.OPTIONS.get(name, {}).get(str(value))
            if column in changed and changed[column].text.strip() == former:
                del changed[column]
    return replace(row, edits=changed)


def is_json_export(data: bytes) -> bool:
    """Return whether a file is a JSON export of practices."""
    plain = data[:200].replace(b"\0", b"")
    return b'"schema_version"' in plain and b'"practices"' in plain


def compare(
    records: Sequence[Practice], practices: Sequence[Practice], themes: Sequence[Theme]
) -> TableReimport:
    """Return the differences between imported records and stored practices."""
    labels = {theme.slug: theme.label for theme in themes}
    by_number = {record.number: record for record in practices}
    changes = []
    for record in records:
        stored = by_number.get(record.number)
        after = cells(record, labels)
        before = cells(stored, labels) if stored else {}
        new = {
            column: (before.get(column, ""), after[column])
            for column in FIELDS
            if before.get(column) != after[column]
        }
        if new:
            title = f"{stored.ref if stored else ''} {record.content.title}".strip()
            values = {
                "content": record.content
                if stored
                else _without_foreign_references(record.content, labels)
            }
            changes.append(
                RecordChange(title=title, values=values, cells=new, record=stored)
            )
    return TableReimport(changes=changes)


def _without_foreign_references(
    content: PracticeContent, themes: Collection[str]
) -> PracticeContent:
    """Drop references that only the original group can resolve."""
    slugs = tuple(slug for slug in content.themes if slug in themes)
    return replace(content, themes=slugs, networks=(), provenance=())


def _answers(edited: Mapping[str, RawAnswer]) -> Mapping[str, RawAnswer]:
    """Return the changed cells as answers to the offline form's questions."""
    answers: dict[str, RawAnswer] = {}
    for column in _EDITABLE_COLUMNS:
        if column in edited and FIELDS[column] == "funding":
            answers |= _funding_answers(edited[column])
        elif column in edited:
            answers[FIELDS[column]] = edited[column]
    return answers


def _funding_answers(answer: RawAnswer) -> Mapping[str, RawAnswer]:
    """Split the funding cell into its parts, reversing the export's format."""
    parts = {"funding_total": ""}
    for part in answer.text.split(", "):
        if from_eu := _FROM_EU.fullmatch(part):
            parts["funding_eu"] = from_eu[1]
        elif part.startswith("grant "):
            parts["funding_grant"] = part.removeprefix("grant ")
        elif not parts["funding_total"] and money.is_budget(part):
            parts["funding_total"] = part
        else:
            before = parts.get("funding_programme")
            parts["funding_programme"] = f"{before}, {part}" if before else part
    return {name: RawAnswer(answer.position, text) for name, text in parts.items()}
