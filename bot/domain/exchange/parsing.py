"""Parse and validate an exchange file.

Fields that the file omits from an existing record keep their values. An explicit
``null`` clears the field.
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from typing import Any

from bot.domain.common.files import schema
from bot.domain.common.files.json_fields import (
    ObjectReader,
    ParseContext,
    duplicates,
    number_in,
    short_id,
)
from bot.domain.common.files.schema import (
    REFERS_TO,
    SCHEMA_VERSION,
    Json,
    json_keys,
    serialise,
)
from bot.domain.common.records import IntegerField
from bot.domain.common.references import RecordKind
from bot.domain.exchange.documents import (
    LISTS,
    NUMBERED,
    PAPER,
    PARTS,
    PEOPLE,
    SERIES,
    SIG,
    ExchangeDocument,
    ExchangeEntry,
    keys_of,
    records_in,
    storable,
    unknown_keys,
)
from bot.domain.exchange.meetings import MeetingRecord, fill_agenda
from bot.domain.exchange.paper import PaperRecord
from bot.domain.exchange.practices import CREATED_IN_SLACK, PracticeRecord
from bot.domain.exchange.registers import DUPLICATE, SUCCESSION
from bot.domain.group.successions import Succession
from bot.domain.practices import FORMATTABLE, PracticeContent

_NO_RECORDS = (
    "I can't find any records in this file. Please use a file created by convenor "
    "export."
)
_MEETINGS = "meetings"
_PRACTICES = "practices"
# Nested lists, and the field that identifies their elements.
_NESTED_LISTS = {_MEETINGS: ("decisions", "id"), PAPER: ("sections", "key")}
_REGION = ("nuts_name", "nuts_version")
# Dependent fields: their stored values no longer apply once the key field changes.
_DEPENDENT_FIELDS: Mapping[str, Mapping[str, Collection[str]]] = {
    "clusters": {"nuts": _REGION},
    _PRACTICES: {
        "consent": ("attribution",),
        "nuts": _REGION,
        **dict.fromkeys(FORMATTABLE, ("formatted",)),
    },
    "action_items": {"status": ("done_on", "reason")},
    _MEETINGS: {"starts_local": ("starts_utc",), "tz": ("starts_utc",)},
}
# These fields mean different things in the different people lists.
_LIST_SPECIFIC_FIELDS = ("role", "permission")
# Never filled in from the group: they date the file or identify an account, so their
# absence is significant.
_NEVER_FILLED = {
    "sections": ("revision", "revisions"),
    PAPER: ("editions", "comment_windows", "comments", "edited_drafts"),
    SIG: ("slack_team_id", "slack_channel_id"),
}
# The only practice fields that are filled in; workflow fields are merged elsewhere.
_PRACTICE_FIELDS = {
    *json_keys(PracticeContent),
    "number",
    "status",
    "licence",
    "consent",
}
# The lists that each reference type points to.
_REFERENCE_LISTS = {
    "theme": ("themes",),
    "network": ("networks",),
    "source": ("sources",),
    "series": (SERIES,),
    "person": PEOPLE,
    "cluster": ("clusters",),
}
_PAPER_REFERENCES = {
    "section": ("sections", "key"),
    "window": ("comment_windows", "id"),
    "comment": ("comments", "id"),
}


def read(
    raw: Json, group: ExchangeDocument, *, today: date
) -> tuple[ExchangeDocument, tuple[str, ...], tuple[str, ...]]:
    """Parse ``raw`` and return the document, its errors and its warnings.

    References may point to records already in ``group``, and existing records may be
    given partially. If there are errors, the document is incomplete and must not be
    used.
    """
    context = ParseContext(today=today)
    top = ObjectReader(raw, context)
    version = raw.get("schema_version", SCHEMA_VERSION)
    if version not in [None, SCHEMA_VERSION]:
        reason = (
            f"The file has version {short_id(str(version))}, but I can only read "
            f"{SCHEMA_VERSION}."
        )
        top.add_error("schema_version", reason)
    elif not raw.keys() & PARTS.keys():
        top.add_error("", _NO_RECORDS)
    top.raw = _fill_omitted(_with_referenced_entries(_with_sources(top), group), group)
    lists = {name: _record_readers(top, name) for name in PARTS}
    _index_identifiers(context, lists, group)
    entries = {
        name: tuple(
            ExchangeEntry(value=schema.read(PARTS[name], reader)) for reader in readers
        )
        for name, readers in lists.items()
    }
    if context.problems:
        return ExchangeDocument(lists=entries), tuple(context.problems), ()
    # Unrecognised keys are stored with their records.
    keys = keys_of(group, ExchangeDocument(lists=entries))
    for name, readers in lists.items():
        entries[name] = tuple(
            ExchangeEntry(
                value=entry.value,
                extra=unknown_keys(reader.raw, serialise(entry.value, keys)),
            )
            for entry, reader in zip(entries[name], readers, strict=True)
        )
    known_keys = {*PARTS, "schema_version"}
    extra = {name: storable(v) for name, v in top.raw.items() if name not in known_keys}
    return ExchangeDocument(lists=entries, extra=extra), (), tuple(context.warnings)


def _with_referenced_entries(raw: Json, group: ExchangeDocument) -> Json:
    """Add the referenced register entries that the group lacks to the file.

    Practices exported from another group refer to its themes, networks, clusters and
    sources.
    """
    referenced = raw.get(REFERS_TO)
    if not isinstance(referenced, dict):
        return raw
    result = {name: value for name, value in raw.items() if name != REFERS_TO}
    if isinstance(referenced.get("sources"), dict):
        referenced = referenced | {"sources": records_in(referenced, "sources")}
    for name in ("sources", "themes", "networks", "clusters"):
        entries = result.get(name) or []
        others = referenced.get(name)
        if isinstance(entries, list) and isinstance(others, list):
            existing = {
                *group.by_identity(name),
                *(_key(entry, "id") for entry in entries),
            }
            new = [entry for entry in others if _key(entry, "id") not in existing]
            result |= {name: [*entries, *new]} if new else {}
    return result


def _with_sources(top: ObjectReader) -> Json:
    """Return the file with its ``sources`` object converted to a list."""
    sources = top.get("sources", dict)
    if sources is None:
        return {name: value for name, value in top.raw.items() if name != "sources"}
    readers = (
        (key, ObjectReader(source, top.context, record=f"sources {short_id(key)}"))
        for key, source in sources.items()
    )
    return top.raw | {"sources": [{"id": key, **reader.raw} for key, reader in readers]}


def _record_readers(top: ObjectReader, name: str) -> list[ObjectReader]:
    if name not in LISTS:
        return [*filter(None, [top.child(name)])]
    readers = []
    for index, value in enumerate(top.get(name, list) or ()):
        key = value.get("id") if isinstance(value, dict) else None
        suffix = f" {short_id(key)}" if isinstance(key, str) else ""
        # Sources have no index: the file keys them by name.
        record = f"{name}{suffix}" if name == "sources" else f"{name}[{index}]{suffix}"
        readers.append(ObjectReader(value, top.context, record=record))
    return readers


def _fill_omitted(raw: Json, group: ExchangeDocument) -> Json:
    """Fill in the fields that the file omits from existing records."""
    keys = keys_of(group)
    filled = dict(raw)
    for name in raw.keys() & PARTS.keys() - {SERIES}:
        stored = []
        for entry in group.by_identity(name).values():
            stored.append(data := serialise(entry.value, keys))
            if name in PEOPLE and type(entry.value) is not PARTS[name]:
                for field in _LIST_SPECIFIC_FIELDS:
                    data.pop(field, None)
        if name not in LISTS:
            filled[name] = _fill_record(raw[name], next(iter(stored), None), name)
        elif isinstance(raw[name], list):
            filled[name] = _fill_records(raw[name], stored, name, by="id")
    return filled


def _fill_records(
    raw: list[Any], stored: Iterable[Json], name: str, *, by: str
) -> list[Any]:
    by_key = {record[by]: record for record in stored}
    return [_fill_record(item, by_key.get(_key(item, by)), name) for item in raw]


def _key(record: Any, by: str) -> str:
    key = record.get(by) if isinstance(record, dict) else None
    return key if isinstance(key, str) else ""


def _fill_record(raw: Any, stored: Mapping[str, Any] | None, name: str) -> Any:
    if stored is None or not isinstance(raw, dict):
        return raw
    skipped = {*_NEVER_FILLED.get(name, ()), *raw}
    for field, dependants in _DEPENDENT_FIELDS.get(name, {}).items():
        if field in raw and raw[field] != stored.get(field):
            skipped.update(dependants)
    part, by = _NESTED_LISTS.get(name, ("", ""))
    if isinstance(raw.get(part), list):
        raw = raw | {part: _fill_records(raw[part], stored[part], part, by=by)}
    if name == _MEETINGS and "agenda" in raw:
        raw = raw | {"agenda": fill_agenda(raw["agenda"], stored["agenda"])}
    if name == _PRACTICES:
        skipped.update(field for field in stored if field not in _PRACTICE_FIELDS)
    inherited = {
        field: value for field, value in stored.items() if field not in skipped
    }
    return raw | inherited


def _index_identifiers(
    context: ParseContext,
    lists: Mapping[str, list[ObjectReader]],
    group: ExchangeDocument,
) -> None:
    """Index the identifiers in the group and the file, and report duplicates."""
    known = context.known
    for kind, name in NUMBERED.items():
        _assign_numbers(context, kind, lists[name], group)
    context.agenda_sizes.update(
        {m.number: len(m.agenda) for m in group.all(MeetingRecord)}
    )
    decisions = []
    for meeting in lists[_MEETINGS]:
        agenda = meeting.raw.get("agenda")
        number = known[RecordKind.MEETING].get(meeting.identifier, 0)
        context.agenda_sizes[number] = len(agenda) if isinstance(agenda, list) else 0
        decisions += meeting.objects("decisions")
    _assign_numbers(
        context, RecordKind.DECISION, [*decisions, *lists["decisions"]], group
    )
    # People and clusters share a namespace, because either can own an action.
    parties: dict[str, str] = {}
    for target, names in _REFERENCE_LISTS.items():
        seen = parties if target in {"person", "cluster"} else {}
        for name in names:
            _report_duplicates(lists[name], seen)
            identifiers = filter(None, (reader.identifier for reader in lists[name]))
            known[target] |= {
                key: key for key in (*group.by_identity(name), *identifiers)
            }
    known["party"] = known["person"] | known["cluster"]
    offers = duplicates(reader.identifier for reader in lists["offers"])
    context.seen.update((DUPLICATE, key) for key in offers)
    _report_duplicates(lists["calls"], {})
    people = group.by_identity("members")
    for reader in lists["clusters"]:
        if reader.identifier in people:
            reader.add_error(
                "id", "A person in this group already has this identifier."
            )
    for target, (name, by) in _PAPER_REFERENCES.items():
        keys = [
            item.raw.get(by) for paper in lists[PAPER] for item in paper.objects(name)
        ]
        for stored_paper in group.all(PaperRecord):
            keys += [s.key for s in getattr(stored_paper, f"{target}s") if s.key]
        known[target] = {key: key for key in keys if isinstance(key, str)}
    known[SUCCESSION] = {part.nonce: part for part in group.all(Succession)}
    known[CREATED_IN_SLACK] = {
        item.ref: item for item in group.all(PracticeRecord) if item.key is None
    }


def _assign_numbers(
    context: ParseContext,
    kind: RecordKind,
    readers: Iterable[ObjectReader],
    group: ExchangeDocument,
) -> None:
    """Assign each record its existing or declared number, and report clashes."""
    owners = group.keys(kind)
    known = context.known[kind]
    known |= {key: number for number, key in owners.items()}
    for reader in _report_duplicates(readers, {}):
        key = reader.identifier
        declared_number = schema.read_field(
            reader, "number", IntegerField(1, 999_999_999), None
        )
        if key in known:
            if declared_number not in {None, known[key]}:
                reason = (
                    f"{key} already has the number {known[key]}, and numbers can't be "
                    "changed."
                )
                reader.add_error("number", reason)
            continue
        number = declared_number or number_in(key)
        if number is None:
            reader.add_error("id", "The id must end in a number, as in P-07.")
            continue
        owner = owners.setdefault(number, key)
        if owner != key:
            reader.add_error("id", f"The number {number} belongs to {owner}.")
        known[key] = number


def _report_duplicates(
    readers: Iterable[ObjectReader], seen: dict[str, str]
) -> list[ObjectReader]:
    """Report records with a duplicate identifier, and return the others."""
    unique = []
    for reader in readers:
        if (key := reader.identifier) in seen:
            reason = f"{short_id(key)} appears twice; the first is {seen[key]}."
            reader.add_error("id", reason)
        elif key:
            seen[key] = f"{reader.record} {reader.path}".rstrip(" .")
            unique.append(reader)
    return unique
