"""Keeps an older file from bringing back people who have left, or their erased data.

A record that concerns such a person is left out whole. Removing only the name would
still restore what the erasure deleted, such as their comments or their job title.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from bot.domain.common.files.schema import Json
from bot.domain.common.personal_data.name_fingerprints import NameFingerprints
from bot.domain.common.personal_data.privacy import (
    REDACTED,
    PersonIdentifiers,
    full_names,
)
from bot.domain.common.records import (
    PARTIES,
    PARTY,
    PERSON,
    Inline,
    NestedRecord,
    NestedRecords,
    declared_fields,
)
from bot.domain.exchange.documents import (
    LISTS,
    PARTS,
    PEOPLE,
    SERIES,
    ExchangeDocument,
    keys_of,
)
from bot.domain.exchange.group import MemberRecord

_FORMER = "{} wasn't imported: they have left the group or been removed."
_ERASED = (
    "{} wasn't imported: this seems to be someone whose data has been deleted. If it's "
    "someone else, add them in Slack."
)
_RECORDS = (
    "Not imported, because of someone who has left or whose data has been deleted: {}. "
    "Please make any changes to these in a new export."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Departures:
    """The Slack ids and keys of ``former`` members, and what is kept of erased ones.

    ``restores_name`` tells whether a stored text has a gap where the file has a name.
    """

    former: Collection[str]
    erased: NameFingerprints
    restores_name: Callable[[str, str], bool]


def without_departed(
    raw: Json,
    document: ExchangeDocument,
    group: ExchangeDocument,
    departures: Departures,
) -> tuple[Json, list[str]]:
    """Return a file without what concerns these people, and warnings that say so."""
    warnings = dict[str, str]()
    erased = []
    for member in _newcomers(document, group):
        # The account decides, as a key such as "chair" can pass to a successor.
        identifier = member.user_id or member.key
        if identifier in departures.former:
            warnings[member.key] = _FORMER.format(member.key)
        elif departures.erased.fits_person(identifier, member.name):
            warnings[member.key] = _ERASED.format(member.key)
            erased.append(member.name)
    names = PersonIdentifiers(names=full_names(erased, common=()))

    def restores_data(new: Any, old: Any) -> bool:
        stored = _text_of(old)
        if erased:  # the file predates an erasure, so it has what the gaps replaced
            return REDACTED in stored or names.redact(new) != new
        return REDACTED in stored and departures.restores_name(stored, _text_of(new))

    left_out = []
    for name, key, record, new, old in _changes(document, group):
        if name in PEOPLE and key in warnings:
            raw = _without(raw, name, key)
        elif (record and _refers_to(record, warnings)) or restores_data(new, old):
            raw = _without(raw, name, key)
            left_out.append(key)
    records = [_RECORDS.format(", ".join(left_out))] if left_out else []
    return raw, [*warnings.values(), *records]


def _newcomers(
    document: ExchangeDocument, group: ExchangeDocument
) -> list[MemberRecord]:
    members = group.all(MemberRecord)
    keys = {member.key for member in members}
    accounts = {member.user_id for member in members if member.user_id}
    return [
        member
        for member in document.all(MemberRecord)
        if member.key not in keys and member.user_id not in accounts
    ]


def _changes(
    document: ExchangeDocument, group: ExchangeDocument
) -> Iterator[tuple[str, str, Any, Any, Any]]:
    """Yield the part, id, record, and new and stored JSON of whatever differs."""
    keys = keys_of(group, document)
    for name, value in document.extra.items():
        if value != group.extra.get(name):
            yield name, name, None, value, group.extra.get(name)
    for name in PARTS:
        if name == SERIES:  # an import never changes the stored ones
            continue
        for entry, stored in document.paired(name, group):
            new = entry.to_json(keys)
            old = stored and stored.to_json(keys)
            if new != old:
                yield name, new["id"] if name in LISTS else name, entry.value, new, old


def _refers_to(record: Any, people: Collection[str]) -> bool:
    for field in declared_fields(type(record)):
        value = getattr(record, field.attribute)
        values = filter(None, value if isinstance(value, tuple) else [value])
        if isinstance(field.kind, Inline | NestedRecord | NestedRecords):
            if any(_refers_to(part, people) for part in values):
                return True
        elif field.kind in (PERSON, PARTY, PARTIES) and any(
            v in people for v in values
        ):
            return True
    return False


def _text_of(value: Any) -> str:
    """Return all strings in a JSON value, as paragraphs."""
    if isinstance(value, Mapping):
        value = [*value.values()]
    if isinstance(value, list):
        return "\n\n".join(map(_text_of, value))
    return value if isinstance(value, str) else ""


def _without(raw: Json, name: str, key: str) -> Json:
    if name not in LISTS:
        # A file without any list would be rejected as having no records.
        return {"members": []} | {part: raw[part] for part in raw if part != name}
    records = raw.get(name) or []
    if name == "sources":
        return raw | {name: {id_: records[id_] for id_ in records if id_ != key}}
    return raw | {name: [record for record in records if record.get("id") != key]}
