"""Generates the exchange format's field reference from the record declarations."""

from dataclasses import MISSING, replace

from bot.domain.common import records as kinds
from bot.domain.common.records import (
    KEY,
    MAX_INTEGER,
    MAX_TEXT_LENGTH,
    SLUG,
    declared_fields,
)
from bot.domain.common.references import RecordKind
from bot.domain.common.schema import schema_of
from bot.domain.exchange.documents import PARTS
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.practices import LIMITS, REQUIRED, PracticeContent

HEAD = """\
# Fields of the exchange format

Each field of a file with what it may hold; those in bold must be there in a new
record. What they mean, and how a file is taken: [The exchange
format](exchange-format.md).

This page is written from the program: `UPDATE_GOLDEN=1 make test ARGS="-k docs"`.
"""
_PLAIN = {
    kinds.Verbatim: "text, byte for byte",
    kinds.TextList: "list of texts",
    kinds.UrlField: "web address",
    kinds.Country: "country, `GR`",
    kinds.Zone: "time zone, `Europe/Brussels`",
    kinds.Flag: "`true` or `false`",
    kinds.Day: "day, `2021-03-15`",
    kinds.Timestamp: "time, `2021-03-15T13:00Z`",
    kinds.WallTime: "wall time, `2021-03-15T14:00`",
    kinds.TimeOfDay: "time of the day, `14:00`",
    kinds.IntegerList: "list of whole numbers",
    kinds.Amount: "number",
    kinds.PatternText: "code",
    kinds.Numbered: "number of the record",
}
_NUMBERED = {
    RecordKind.PRACTICE: "practice",
    RecordKind.MEETING: "meeting",
    RecordKind.DECISION: "decision",
    RecordKind.RECOMMENDATION: "recommendation",
    "party": "person or cluster",
}


def page():
    return "\n".join(
        [HEAD, *(line for name in PARTS for line in _table(name, PARTS[name]))]
    )


def _table(path, record):
    fields = list(_fields(record))
    usual = schema_of(record).usual
    yield from (f"## `{path}`", "", "| field | what it holds |", "| --- | --- |")
    for each in fields:
        is_needed = usual.get(each.attribute, each.default) is MISSING
        if isinstance(each.kind, kinds.Numbered):  # may be derived from the identifier
            is_needed = each.default is MISSING
        is_needed |= record is PracticeRecord and each.name in REQUIRED
        name = f"**`{each.name}`**" if is_needed else f"`{each.name}`"
        yield f"| {name} | {_words(each.kind, f'{path}.{each.name}')} |"
    yield ""
    for each in fields:
        if isinstance(each.kind, kinds.NestedRecord | kinds.NestedRecords):
            yield from _table(f"{path}.{each.name}", each.kind.of)


def _fields(record):
    for each in sorted(declared_fields(record), key=lambda each: each.name != "id"):
        if isinstance(each.kind, kinds.Inline):
            yield from _fields(each.kind.of)
        elif record is PracticeContent and each.name in LIMITS:
            # The limit counts visible text, without formatting characters.
            yield replace(each, kind=kinds.LongText(LIMITS[each.name]))
        else:
            yield each


def _words(kind, path):
    if kind in (KEY, SLUG):
        return "identifier" if kind == KEY else "word in lower case"
    words = _PLAIN.get(type(kind), "")
    match kind:
        case kinds.ShortText(limit=limit) | kinds.LongText(limit=limit):
            words = (
                "text"
                if limit == MAX_TEXT_LENGTH
                else f"text, up to {limit:,} characters"
            )
        case kinds.EnumField(of=of) | kinds.MultiChoiceField(of=of):
            some = "some of " if isinstance(kind, kinds.MultiChoiceField) else ""
            words = some + ", ".join(f"`{each}`" for each in of)
        case kinds.IntegerField(low=low, high=high):
            end = "" if high == MAX_INTEGER else f" to {high:,}"
            words = f"whole number, from {low}{end}"
        case kinds.ReferenceField(to=to) | kinds.ReferenceList(to=to):
            many = "list of: " if isinstance(kind, kinds.ReferenceList) else ""
            words = f"{many}`id` of a {_NUMBERED.get(to, to)}"
        case kinds.NestedRecord() | kinds.NestedRecords():
            many = (
                "list of objects" if isinstance(kind, kinds.NestedRecords) else "object"
            )
            words = f"{many}, [see below](#{path.replace('.', '')})"
    return words
