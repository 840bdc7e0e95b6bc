"""Practices as one file (a table, the exchange format, a text), and read back."""

import json
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from bot.domain import money, returned
from bot.domain.clusters import Theme
from bot.domain.exchange.documents import REFERS_TO, SCHEMA_VERSION
from bot.domain.exchange.shapes import Json, written
from bot.domain.practices import Practice, PracticeContent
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

# What a reader of the table or the text finds, in this order.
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
# The columns of the table, and the fields that stand in them.
FIELDS: Mapping[str, str] = {
    words.field(name): name for name in (*_TITLES, *_FACTS, *_TEXTS, "links")
}
COLUMNS = ("Practice", "State", "Cluster", *FIELDS, VERSION)


class Format(Worded):
    """A kind of file."""

    CSV = "csv", "CSV"
    JSON = "json", "JSON"
    MARKDOWN = "md", "Markdown"


_FORMATS = {"markdown": Format.MARKDOWN} | {str(kind): kind for kind in Format}

_READ = re.compile(r"^## P-\d+ .+?^State: ", re.MULTILINE | re.DOTALL)


def read_format(typed: str) -> Format | None:
    """Read which kind of file somebody wants."""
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
    """Make the file; ``themes`` are the words for their slugs.

    ``referred`` are the registers that the practices name, for another group.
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
        description=f"{many} of {group}.",
    )


def table(practices: Sequence[Practice], themes: Mapping[str, str]) -> bytes:
    """Return the practices for a spreadsheet; no cell is a formula."""
    rows = (map(cell, cells(each, themes).values()) for each in practices)
    return spreadsheet(COLUMNS, *rows)


def cells(practice: Practice, themes: Mapping[str, str]) -> Mapping[str, str]:
    """Return what stands in each column of the table."""
    about = (practice.ref, practice.status.word, practice.cluster_name)
    said = (_value(practice.content, name, themes) for name in FIELDS.values())
    values = (*about, *said, str(practice.revision))
    return dict(zip(COLUMNS, (each or "" for each in values), strict=True))


def exchange(practices: Sequence[Practice], referred: Json | None = None) -> bytes:
    """Return the practices as ``convenor export`` writes them, without their authors.

    Whoever reads it back may be another group, where the people are not known.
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
    """Return the practices as Markdown to read; what people typed stays text."""
    asked = f" ({'; '.join(filters.words)})" if filters.words else ""
    parts = [
        f"# {markdown_inline(group)}",
        f"{words.many(len(practices))}{_md(asked)}.",
    ]
    for practice in practices:
        parts += _read(practice, themes)
    return ("\n\n".join(part for part in parts if part) + "\n").encode()


def is_text(data: bytes) -> bool:
    """Whether a file is what ``text`` writes, however it is encoded."""
    return bool(_READ.search(data.replace(b"\0", b"").decode("ascii", "ignore")))


def only_to_read() -> Post:
    """Say to whoever sends that text back which file can be changed."""
    return paragraph(
        "This file is to read. To change practices in a file, take `/practice export "
        "csv`, change what you like in a spreadsheet, and send it to me."
    )


def sending(kind: Format, count: int) -> Sending:
    """Say how far the file is."""
    many, file = words.many(count), f"a {kind.word} file"
    return Sending(
        coming=f"{many} as {file}: it comes into your direct messages with me.",
        making=f"Putting {many} into {file}…",
        done=f"{many} as {file}, for you alone.",
        refused=f"{NO_PERMISSION} `files:write`.",
        uncertain="Slack did not confirm the upload. If the file is not here, type "
        f"`/practice export {kind}` again.",
        not_made="The file could not be made.",
        nowhere="I cannot write to you directly, so I cannot send you the file.",
    )


def which(typed: str) -> Post:
    """Ask for a kind of file that there is."""
    known = (
        f"I do not know a file of the kind “{mrkdwn(typed[:20])}”. " if typed else ""
    )
    return paragraph(
        f"{known}Choose one: `/practice export csv` (for a spreadsheet), "
        "`/practice export json` (to import it elsewhere) or `/practice export md` (to "
        "read). Filters follow as in `/practice list`, for example "
        "`/practice export csv theme:ai status:accepted`."
    )


def _read(practice: Practice, themes: Mapping[str, str]) -> list[str]:
    content = practice.content
    by = f" Shared by {markdown_inline(practice.cluster_name or '')}."
    state = markdown_inline(practice.status.word)
    said = {name: _value(content, name, themes) for name in (*_FACTS, *_TEXTS)}
    facts = [f"- {words.field(e)}: {_md(said[e])}" for e in _FACTS if said[e]]
    texts = [
        f"**{words.field(e)}**\n\n{markdown_block(said[e])}" for e in _TEXTS if said[e]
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
    """Return a value of one line; a list of several goes on one line."""
    return markdown_inline(text.replace("\n", ", "))


_TAKEN = [column for column, name in FIELDS.items() if name != "nuts_name"]
_ELSEWHERE = "that changes on its card: /practice show."
_FROM_EU = re.compile(r"of which (.+) from the EU")


def read(
    data: bytes, practices: Sequence[Practice], themes: Sequence[Theme]
) -> Returned:
    """Return the practices that the table changes, and the new ones.

    Raises:
        InvalidInputError: it is no table of practices.
    """
    said = {theme.slug: theme.label for theme in themes}
    known = {each.ref: each for each in practices}
    written = {name: cells(each, said) for name, each in known.items()}
    rows = returned.read(data, COLUMNS, written)
    asked = forms_outside.questions(themes)
    changes, problems = [], []
    for row in rows:
        if row.is_old:
            continue
        practice = known.get(row.name)
        before = practice.content if practice else PracticeContent()
        filled = _answers(row.said)
        outside, wrong = understand(filled, asked)
        problems += wrong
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


def is_exchange(data: bytes) -> bool:
    """Whether it is the file of practices for programs."""
    plain = data[:200].replace(b"\0", b"")
    return b'"schema_version"' in plain and b'"practices"' in plain


def compare(
    records: Sequence[Practice], practices: Sequence[Practice], themes: Sequence[Theme]
) -> Returned:
    """Return what practices from that file say that is new."""
    said = {theme.slug: theme.label for theme in themes}
    known = {each.number: each for each in practices}
    changes = []
    for each in records:
        held = known.get(each.number)
        now, was = cells(each, said), cells(held, said) if held else {}
        new = {c: (was.get(c, ""), now[c]) for c in FIELDS if was.get(c) != now[c]}
        if new:
            title = f"{held.ref if held else ''} {each.content.title}".strip()
            values = {"content": each.content if held else _alone(each.content, said)}
            changes.append(Change(title=title, values=values, cells=new, record=held))
    return Returned(changes=changes)


def _alone(content: PracticeContent, themes: Collection[str]) -> PracticeContent:
    """Return a text without what only the group that wrote it knows."""
    kept = tuple(slug for slug in content.themes if slug in themes)
    return replace(content, themes=kept, networks=(), provenance=())


def _answers(said: Mapping[str, Given]) -> Mapping[str, Given]:
    """Return the changed cells as answers to the questions of the form."""
    found: dict[str, Given] = {}
    for column in _TAKEN:
        if column in said and FIELDS[column] == "funding":
            found |= _money(said[column])
        elif column in said:
            found[FIELDS[column]] = said[column]
    return found


def _money(given: Given) -> Mapping[str, Given]:
    """Take apart what one cell says of money, as the table writes it."""
    found = {"funding_total": ""}
    for part in given.text.split(", "):
        if from_eu := _FROM_EU.fullmatch(part):
            found["funding_eu"] = from_eu[1]
        elif part.startswith("grant "):
            found["funding_grant"] = part.removeprefix("grant ")
        elif not found["funding_total"] and money.is_budget(part):
            found["funding_total"] = part
        else:
            before = found.get("funding_programme")
            found["funding_programme"] = f"{before}, {part}" if before else part
    return {name: Given(given.place, text) for name, text in found.items()}
