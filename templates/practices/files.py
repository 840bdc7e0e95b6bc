"""Exports practices as CSV, JSON or Markdown, and reads edited exports back."""

import json
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from bot.domain import money, returned
from bot.domain.clusters import Theme
from bot.domain.exchange.documents import REFERS_TO, SCHEMA_VERSION
from bot.domain.exchange.shapes import Json, written
from bot.domain.practices import Practice, PracticeContent, former_wording
from bot.domain.practices.listing import Filters
from bot.domain.practices.outside.answers import Given, understand
from bot.domain.practices.values import LEVELS, PARTS
from bot.domain.records import Worded
from bot.domain.references import Kind
from bot.domain.returned import VERSION, Change, Returned
from bot.domain.tables import cell
from templates.documents.words import country
from templates.files import NO_PERMISSION, File, Sending, spreadsheet
from templates.messages import Post, paragraph
from templates.practices import forms_outside, words
from templates.text import (
    Markdown,
    markdown_block,
    markdown_inline,
    markdown_link,
    mrkdwn,
)

# The fields of the CSV and Markdown exports, in order.
_FACTS = (
    *("organisation", "country", "nuts_name", "themes", "type", "scope", "stage"),
    *("start", "end", "target_groups", "trl", "twinning_role", "valid_as_of"),
)
_TEXTS = tuple(
    each
    for name in PARTS
    if name not in _FACTS
    for each in (name, LEVELS.get(name))
    if each
)
_TITLES = ("title", "title_original", "summary")
# Maps each CSV column heading to its field.
FIELDS: Mapping[str, str] = {
    words.field(name): name for name in (*_TITLES, *_FACTS, *_TEXTS, "links")
}
COLUMNS = ("Practice", "State", "Cluster", *FIELDS, VERSION)
# Headings in exports from earlier releases, and what they are called now.
_RENAMED = {
    former: column
    for column, name in FIELDS.items()
    for former in former_wording.LABELS.get(name, ())
    if former != column
}


class Format(Worded):
    """An export file format."""

    CSV = "csv", "CSV"
    JSON = "json", "JSON"
    MARKDOWN = "md", "Markdown"


_FORMATS = {"markdown": Format.MARKDOWN} | {str(kind): kind for kind in Format}

_READ = re.compile(r"^## P-\d+ .+?^State: ", re.MULTILINE | re.DOTALL)


def read_format(typed: str) -> Format | None:
    """Parse the name of an export format."""
    return _FORMATS.get(typed.strip().lower().lstrip("."))


def file_of(
    kind: Format,
    practices: Sequence[Practice],
    *,
    group: str,
    filters: Filters,
    themes: Mapping[str, str],
    referred: Json | None = None,
) -> File:
    """Build the export file; ``themes`` maps slugs to labels.

    ``referred`` holds the register entries that the practices refer to, so that another
    group can import them.
    """
    if kind is Format.CSV:
        content = table(practices, themes)
    elif kind is Format.JSON:
        content = exchange(practices, referred)
    else:
        content = text(practices, group=group, filters=filters, themes=themes)
    many = words.many(len(practices))
    return File(
        name=f"practices.{kind}",
        title=f"{group}: {many}",
        content=content,
        description=f"{many} from {group}.",
    )


def table(practices: Sequence[Practice], themes: Mapping[str, str]) -> bytes:
    """Return the practices as CSV, with cells escaped against formula injection."""
    rows = (map(cell, cells(each, themes).values()) for each in practices)
    return spreadsheet(COLUMNS, *rows)


def cells(practice: Practice, themes: Mapping[str, str]) -> Mapping[str, str]:
    """Return a practice's CSV cells by column heading."""
    about = (practice.ref, practice.status.word, practice.cluster_name)
    contents = (_value(practice.content, name, themes) for name in FIELDS.values())
    values = (*about, *contents, str(practice.revision))
    return dict(zip(COLUMNS, (each or "" for each in values), strict=True))


def exchange(practices: Sequence[Practice], referred: Json | None = None) -> bytes:
    """Return the practices as ``convenor export`` writes them, without their authors.

    The file may be imported by another group, where those people are unknown.
    """
    keys = {each.number or 0: each.key or each.ref for each in practices}
    records = [written(each, {Kind.PRACTICE: keys}) for each in practices]
    value: Json = {"schema_version": SCHEMA_VERSION, "practices": records}
    value |= {REFERS_TO: referred} if referred else {}
    return (json.dumps(value, ensure_ascii=False, indent=2) + "\n").encode()


def text(
    practices: Sequence[Practice],
    *,
    group: str,
    filters: Filters,
    themes: Mapping[str, str],
) -> bytes:
    """Return the practices as Markdown, with user text escaped."""
    asked = f" ({'; '.join(filters.words)})" if filters.words else ""
    parts = [
        f"# {markdown_inline(group)}",
        f"{words.many(len(practices))}{_md(asked)}.",
    ]
    for practice in practices:
        parts += _read(practice, themes)
    return ("\n\n".join(part for part in parts if part) + "\n").encode()


def is_text(data: bytes) -> bool:
    """Return whether a file is a Markdown export, whatever its encoding."""
    return bool(_READ.search(data.replace(b"\0", b"").decode("ascii", "ignore")))


def only_to_read() -> Post:
    """Explain that the Markdown export cannot be imported, and what to use instead."""
    return paragraph(
        "This export is read-only. To edit practices in a file, use `/practice export "
        "csv`, make your changes in a spreadsheet and send it back to me."
    )


def sending(kind: Format, count: int) -> Sending:
    """Return the progress messages for sending an export."""
    many, file = words.many(count), f"a {kind.word} file"
    return Sending(
        coming=f"I'll send you {many} as {file} in a direct message.",
        making=f"Exporting {many} to {file}…",
        done=f"Here's your export of {many} as {file}.",
        refused=f"{NO_PERMISSION} `files:write`.",
        uncertain=(
            "Slack didn't confirm the upload. If the file hasn't arrived, try "
            f"`/practice export {kind}` again."
        ),
        not_made="I couldn't create the file.",
        nowhere="I can't send you direct messages, so I can't send you the file.",
    )


def which(typed: str) -> Post:
    """Ask for a supported export format."""
    prefix = f"I can't export to “{mrkdwn(typed[:20])}”. " if typed else ""
    return paragraph(
        f"{prefix}Choose a format: `/practice export csv` (for a spreadsheet), "
        "`/practice export json` (to import elsewhere) or `/practice export md` (to "
        "read). You can add the same filters as in `/practice list`, for example "
        "`/practice export csv theme:ai status:accepted`."
    )


def _read(practice: Practice, themes: Mapping[str, str]) -> list[str]:
    content = practice.content
    by = f" Shared by {markdown_inline(practice.cluster_name or '')}."
    state = markdown_inline(practice.status.word)
    values = {name: _value(content, name, themes) for name in (*_FACTS, *_TEXTS)}
    facts = [f"- {words.field(e)}: {_md(values[e])}" for e in _FACTS if values[e]]
    texts = [
        f"**{words.field(e)}**\n\n{markdown_block(values[e])}"
        for e in _TEXTS
        if values[e]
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


def _value(content: PracticeContent, name: str, themes: Mapping[str, str]) -> str:
    if name == "country":
        return country(content.country) if content.country else ""
    return words.value(content, name, themes)


def _md(text: str) -> Markdown:
    """Return a value as a single line of Markdown, joining list items."""
    return markdown_inline(text.replace("\n", ", "))


_TAKEN = [column for column, name in FIELDS.items() if name != "nuts_name"]
_ELSEWHERE = "change that on the practice's card (/practice show)."
_FROM_EU = re.compile(r"of which (.+) from the EU")


def read(
    data: bytes, practices: Sequence[Practice], themes: Sequence[Theme]
) -> Returned:
    """Return the new and changed practices in an edited CSV export.

    Raises:
        InvalidInputError: The file is not a table of practices.
    """
    labels = {theme.slug: theme.label for theme in themes}
    by_ref = {each.ref: each for each in practices}
    written = {name: dict(cells(each, labels)) for name, each in by_ref.items()}
    for each in written.values():
        each |= {former: each[column] for former, column in _RENAMED.items()}
    rows = [
        _in_current_wording(row, by_ref.get(row.name))
        for row in returned.read(data, (*COLUMNS, *_RENAMED), written)
    ]
    questions = forms_outside.questions(themes)
    changes, problems = [], []
    for row in rows:
        if row.is_old:
            continue
        practice = by_ref.get(row.name)
        before = practice.content if practice else PracticeContent()
        filled = _answers(row.said)
        outside, errors = understand(filled, questions)
        problems += errors
        names = {"funding" if name.startswith("funding_") else name for name in filled}
        values = {name: getattr(outside.content, name) for name in names}
        plain = tuple(each for each in before.formatted if each not in names)
        content = replace(before, **values, formatted=plain)
        if content != before:
            changes.append(
                Change(
                    title=f"{row.name} {content.title}".strip(),
                    values={"content": content},
                    cells=row.cells(_TAKEN),
                    record=practice,
                )
            )
    notes = returned.left_alone(rows, _TAKEN, _ELSEWHERE)
    return Returned(changes=changes, problems=problems, notes=notes)


def _in_current_wording(row: returned.Row, practice: Practice | None) -> returned.Row:
    """Rename former headings, and drop cells that only differ by a former label."""
    changed = {_RENAMED.get(head, head): given for head, given in row.said.items()}
    if practice is not None:
        stored = {"State": ("status", practice.status)} | {
            column: (name, getattr(practice.content, name))
            for column, name in FIELDS.items()
        }
        for column, (name, value) in stored.items():
            former = former_wording.OPTIONS.get(name, {}).get(str(value))
            if column in changed and changed[column].text.strip() == former:
                del changed[column]
    return replace(row, said=changed)


def is_exchange(data: bytes) -> bool:
    """Return whether a file is a JSON export of practices."""
    plain = data[:200].replace(b"\0", b"")
    return b'"schema_version"' in plain and b'"practices"' in plain


def compare(
    records: Sequence[Practice], practices: Sequence[Practice], themes: Sequence[Theme]
) -> Returned:
    """Return the differences between imported records and stored practices."""
    labels = {theme.slug: theme.label for theme in themes}
    by_number = {each.number: each for each in practices}
    changes = []
    for each in records:
        stored = by_number.get(each.number)
        now, was = cells(each, labels), cells(stored, labels) if stored else {}
        new = {c: (was.get(c, ""), now[c]) for c in FIELDS if was.get(c) != now[c]}
        if new:
            title = f"{stored.ref if stored else ''} {each.content.title}".strip()
            values = {
                "content": each.content if stored else _alone(each.content, labels)
            }
            changes.append(Change(title=title, values=values, cells=new, record=stored))
    return Returned(changes=changes)


def _alone(content: PracticeContent, themes: Collection[str]) -> PracticeContent:
    """Drop references that only the original group can resolve."""
    kept = tuple(slug for slug in content.themes if slug in themes)
    return replace(content, themes=kept, networks=(), provenance=())


def _answers(said: Mapping[str, Given]) -> Mapping[str, Given]:
    """Return the changed cells as answers to the offline form's questions."""
    answers: dict[str, Given] = {}
    for column in _TAKEN:
        if column in said and FIELDS[column] == "funding":
            answers |= _money(said[column])
        elif column in said:
            answers[FIELDS[column]] = said[column]
    return answers


def _money(given: Given) -> Mapping[str, Given]:
    """Split the funding cell into its parts, reversing the export's format."""
    parts = {"funding_total": ""}
    for part in given.text.split(", "):
        if from_eu := _FROM_EU.fullmatch(part):
            parts["funding_eu"] = from_eu[1]
        elif part.startswith("grant "):
            parts["funding_grant"] = part.removeprefix("grant ")
        elif not parts["funding_total"] and money.is_budget(part):
            parts["funding_total"] = part
        else:
            before = parts.get("funding_programme")
            parts["funding_programme"] = f"{before}, {part}" if before else part
    return {name: Given(given.place, text) for name, text in parts.items()}
