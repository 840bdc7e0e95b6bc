"""The in-memory model of an exchange document, and its serialisation to JSON."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from bot.domain.common.files.schema import (
    SCHEMA_VERSION,
    Json,
    RecordIds,
    serialise,
)
from bot.domain.common.records import KEY, Numbered, declared_fields
from bot.domain.common.references import RecordKind, label
from bot.domain.exchange.activities import (
    ActionRecord,
    RecommendationRecord,
    SeriesRecord,
    SurveyRecord,
)
from bot.domain.exchange.group import (
    MemberRecord,
    SigRecord,
    StakeholderRecord,
    TitledMemberRecord,
)
from bot.domain.exchange.meetings import DecisionRecord, MeetingRecord
from bot.domain.exchange.paper import PaperRecord
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.exchange.registers import NetworkRecord, OfferRecord
from bot.domain.funding import FundingScheme
from bot.domain.group.clusters import Cluster, FactSource, Theme
from bot.domain.group.successions import Succession

SIG = "sig"
PAPER = "white_paper"
SERIES = "meeting_series"
PEOPLE = ("roles", "external_stakeholders", "members")
# A file's lists in order, with their record types.
LISTS: Mapping[str, type[Any]] = {
    "sources": FactSource,
    "themes": Theme,
    "networks": NetworkRecord,
    "clusters": Cluster,
    "successions": Succession,
    "roles": TitledMemberRecord,
    "external_stakeholders": StakeholderRecord,
    "members": MemberRecord,
    "practices": PracticeRecord,
    "meetings": MeetingRecord,
    SERIES: SeriesRecord,
    "decisions": DecisionRecord,
    "action_items": ActionRecord,
    "recommendations": RecommendationRecord,
    "offers": OfferRecord,
    "funding_schemes": FundingScheme,
    "calls": SurveyRecord,
}
# The group and the paper are single objects, but a document stores them as lists too.
PARTS: Mapping[str, type[Any]] = {SIG: SigRecord, **LISTS, PAPER: PaperRecord}
# Written only when not empty; older files do not have these lists.
_OMITTED_IF_EMPTY = {
    *(SIG, PAPER, "successions", "members", SERIES, "decisions", "offers"),
    *("funding_schemes", "calls"),
}
NUMBERED = {
    RecordKind.PRACTICE: "practices",
    RecordKind.MEETING: "meetings",
    RecordKind.ACTION: "action_items",
    RecordKind.RECOMMENDATION: "recommendations",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class ExchangeEntry[T]:
    """A record together with the unrecognised keys from its file.

    ``extra`` mirrors the record's structure and is merged back in on export, so nothing
    in a file is lost.
    """

    value: T
    extra: Mapping[str, Any] = field(default_factory=dict)

    def to_json(self, keys: RecordIds) -> Json:
        """Serialise the entry to JSON values."""
        extra = dict(self.extra)
        if isinstance(self.value, PracticeRecord):
            # If omitted, attribution follows the consent; the file's value is stale.
            extra.pop("attribution", None)
        result: Json = _merge_extra(serialise(self.value, keys), extra)
        return result


@dataclass(frozen=True, slots=True, kw_only=True)
class ExchangeDocument:
    """A group and all its records.

    ``extra`` holds the file's unrecognised top-level keys. ``lists`` is keyed like
    ``PARTS``.
    """

    lists: Mapping[str, tuple[ExchangeEntry[Any], ...]] = field(default_factory=dict)
    extra: Mapping[str, Any] = field(default_factory=dict)

    def all[T](self, kind: type[T]) -> list[T]:
        """Return the records of a type, in file order."""
        names = (
            name for name, record_type in PARTS.items() if issubclass(record_type, kind)
        )
        return [entry.value for name in names for entry in self.lists.get(name, ())]

    def decisions(self) -> dict[int, DecisionRecord]:
        """Return all decisions by number, whether or not they belong to a meeting."""
        in_meetings = [
            decision
            for meeting in self.all(MeetingRecord)
            for decision in meeting.decisions
        ]
        return {
            decision.number: decision
            for decision in (*in_meetings, *self.all(DecisionRecord))
        }

    def keys(self, kind: RecordKind) -> dict[int, str]:
        """Return the identifiers of one kind of record, by number."""
        records: Any = self.decisions().values()
        if kind is not RecordKind.DECISION:
            records = self.all(LISTS[NUMBERED[kind]])
        return {
            record.number: record.key or label(kind, record.number)
            for record in records
        }

    def by_identity(self, name: str) -> dict[Any, ExchangeEntry[Any]]:
        """Return a list's entries by identity; people lists are searched together."""
        names = PEOPLE if name in PEOPLE else (name,)
        entries = (entry for part in names for entry in self.lists.get(part, ()))
        return {identity(entry.value): entry for entry in entries}

    def paired(
        self, name: str, group: ExchangeDocument
    ) -> Iterator[tuple[ExchangeEntry[Any], ExchangeEntry[Any] | None]]:
        """Yield each entry of a list with the group's matching entry, if any."""
        stored = group.by_identity(name)
        for entry in self.lists.get(name, ()):
            yield entry, stored.get(identity(entry.value))


def identity(record: Any) -> Any:
    """Return the number or key that identifies a record within its group."""
    if isinstance(record, SigRecord | PaperRecord):
        return None
    for declared in declared_fields(type(record)):
        if isinstance(declared.kind, Numbered) or declared.kind == KEY:
            return getattr(record, declared.attribute)
    raise LookupError(record)


def keys_of(*documents: ExchangeDocument) -> dict[RecordKind, dict[int, str]]:
    """Return the identifiers of numbered records; later documents take precedence."""
    keys: dict[RecordKind, dict[int, str]] = {kind: {} for kind in RecordKind}
    for kind in RecordKind:
        for document in documents:
            keys[kind].update(document.keys(kind))
    return keys


def write(document: ExchangeDocument) -> Json:
    """Serialise a document to JSON values, including unrecognised keys."""
    keys = keys_of(document)
    file = {"schema_version": SCHEMA_VERSION, **document.extra}
    for name in PARTS:
        records = [entry.to_json(keys) for entry in document.lists.get(name, ())]
        if records or name not in _OMITTED_IF_EMPTY:
            file[name] = as_part(name, records)
    return file


def as_part(name: str, records: list[Json]) -> Any:
    """Arrange records as in a file: sources keyed by id, single objects unwrapped."""
    if name == "sources":
        return {record.pop("id"): record for record in records}
    return records if name in LISTS else records[0]


def records_in(file: Json, name: str) -> list[Json]:
    """Return a part of a file as a list, however the file stores it."""
    if not (part := file.get(name)):
        return []
    if name == "sources":
        return [
            {"id": key, **raw} for key, raw in part.items() if isinstance(raw, dict)
        ]
    return list(part) if name in LISTS else [part]


def unknown_keys(raw: Any, known: Any) -> Json:
    """Return what is in ``raw`` but not in ``known``, structured like ``raw``.

    Where both have a value, ``known`` wins. List elements are matched by ``id`` or
    ``key``, or else by position.
    """
    unknown: Json = {}
    if raw == known:
        return unknown
    if isinstance(raw, dict) and isinstance(known, dict):
        for name, item in raw.items():
            if name not in known:
                unknown[name] = storable(item)
            elif inner := unknown_keys(item, known[name]):
                unknown[name] = inner
    elif isinstance(raw, list) and isinstance(known, list):
        known_items = dict(_keyed_items(known))
        for name, item in _keyed_items(raw):
            if inner := unknown_keys(item, known_items.get(name)):
                unknown[storable(name)] = inner
    return unknown


def _merge_extra(known: Any, extra: Any) -> Any:
    """Return ``known`` with the unrecognised keys merged back in."""
    if extra and isinstance(known, dict):
        merged = {
            name: _merge_extra(item, extra.get(name)) for name, item in known.items()
        }
        return merged | extra | merged
    if extra and isinstance(known, list):
        return [
            _merge_extra(item, extra.get(name)) for name, item in _keyed_items(known)
        ]
    return known


def _keyed_items(items: list[Any]) -> Iterator[tuple[str, Any]]:
    for index, item in enumerate(items):
        fields = item if isinstance(item, dict) else {}
        by = next(
            (key for key in ("id", "key") if isinstance(fields.get(key), str)), None
        )
        yield f"{by}:{fields[by]}" if by else f"place:{index}", item


def storable(value: Any) -> Any:
    """Replace lone surrogates so that a JSON value can be encoded as UTF-8."""
    if isinstance(value, str):
        return value.encode("utf-16", "surrogatepass").decode("utf-16", "replace")
    if isinstance(value, list):
        return [storable(item) for item in value]
    if isinstance(value, dict):
        return {storable(name): storable(item) for name, item in value.items()}
    return value
