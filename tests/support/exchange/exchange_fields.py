"""Generates the exchange format's field reference from the record declarations."""

from dataclasses import MISSING, replace

from bot.domain.common import records as kinds
from bot.domain.common.files.schema import schema_of
from bot.domain.common.records import (
    KEY,
    MAX_INTEGER,
    MAX_TEXT_LENGTH,
    SLUG,
    declared_fields,
)
from bot.domain.common.references import RecordKind
from bot.domain.exchange.documents import PARTS
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.group.models import PersonState
from bot.domain.practices import LIMITS, REQUIRED, PracticeContent, PracticeStatus

HEAD = """\
# Fields of the exchange format

The fields of an exchange file and their types. Fields in bold are required in a new
record. For their meaning and the import rules, see [The exchange
format](exchange-format.md).

This page is generated from the code: `UPDATE_GOLDEN=1 make test ARGS="-k docs"`.
"""
_DESCRIPTIONS = {
    kinds.Verbatim: "text, byte for byte",
    kinds.TextList: "list of strings",
    kinds.UrlField: "web address",
    kinds.Country: "country, `GR`",
    kinds.Zone: "time zone, `Europe/Brussels`",
    kinds.Flag: "`true` or `false`",
    kinds.Day: "date, `2021-03-15`",
    kinds.Timestamp: "UTC time, `2021-03-15T13:00Z`",
    kinds.WallTime: "local time, `2021-03-15T14:00`",
    kinds.TimeOfDay: "time of day, `14:00`",
    kinds.IntegerList: "list of integers",
    kinds.Amount: "number",
    kinds.PatternText: "code",
    kinds.Numbered: "record number",
}
# Stored, but neither exported nor imported.
_REFUSED = {PracticeStatus: PracticeStatus.DRAFT, PersonState: PersonState.ERASED}
_NUMBERED = {
    RecordKind.PRACTICE: "practice",
    RecordKind.MEETING: "meeting",
    RecordKind.ACTION: "recorded action",
    RecordKind.DECISION: "decision",
    RecordKind.RECOMMENDATION: "recommendation",
    "party": "person or cluster",
}


def render_reference():
    return "\n".join(
        [HEAD, *(line for name in PARTS for line in _table(name, PARTS[name]))]
    )


def _table(path, record):
    fields = list(_fields(record))
    defaults = schema_of(record).defaults
    yield from (f"## `{path}`", "", "| Field | Type |", "| --- | --- |")
    for field in fields:
        is_required = defaults.get(field.attribute, field.default) is MISSING
        if isinstance(field.kind, kinds.Numbered):  # may be derived from the identifier
            is_required = field.default is MISSING
        is_required |= record is PracticeRecord and field.name in REQUIRED
        name = f"**`{field.name}`**" if is_required else f"`{field.name}`"
        yield f"| {name} | {_describe(field.kind, f'{path}.{field.name}')} |"
    if record is PracticeRecord:  # a field of the consent, written beside it
        yield f"| `licence` | {_describe(kinds.ShortText(40), path)} |"
    yield ""
    for field in fields:
        if isinstance(field.kind, kinds.NestedRecord | kinds.NestedRecords):
            yield from _table(f"{path}.{field.name}", field.kind.of)


def _fields(record):
    for field in sorted(declared_fields(record), key=lambda field: field.name != "id"):
        if isinstance(field.kind, kinds.Inline):
            yield from _fields(field.kind.of)
        elif record is PracticeContent and field.name in LIMITS:
            # The limit counts visible text, without formatting characters.
            yield replace(field, kind=kinds.LongText(LIMITS[field.name]))
        else:
            yield field


def _describe(kind, path):
    if kind in (KEY, SLUG):
        return "identifier" if kind == KEY else "lower-case word"
    text = _DESCRIPTIONS.get(type(kind), "")
    match kind:
        case kinds.ShortText(limit=limit) | kinds.LongText(limit=limit):
            text = (
                "text"
                if limit == MAX_TEXT_LENGTH
                else f"text, up to {limit:,} characters"
            )
        case kinds.EnumField(of=of) | kinds.MultiChoiceField(of=of):
            prefix = "any of " if isinstance(kind, kinds.MultiChoiceField) else ""
            values = (value for value in of if value is not _REFUSED.get(of))
            text = prefix + ", ".join(f"`{value}`" for value in values)
        case kinds.IntegerField(low=low, high=high, also=also):
            end = "" if high == MAX_INTEGER else f" to {high:,}"
            text = f"integer, from {low}{end}"
            text += "" if also is None else f", or {also}"
        case kinds.ReferenceField(to=to) | kinds.ReferenceList(to=to):
            prefix = "list of: " if isinstance(kind, kinds.ReferenceList) else ""
            text = f"{prefix}`id` of a {_NUMBERED.get(to, to)}"
        case kinds.NestedRecord() | kinds.NestedRecords():
            prefix = (
                "list of objects" if isinstance(kind, kinds.NestedRecords) else "object"
            )
            text = f"{prefix}, [see below](#{path.replace('.', '')})"
    return text
