"""What a document of the exchange format holds, and how it is written as a file."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Generic, TypeVar

from bot.domain.clusters import Cluster, Source, Theme
from bot.domain.exchange.group import Member, SigRecord, Stakeholder, Titled
from bot.domain.exchange.meetings import DecisionRecord, MeetingRecord
from bot.domain.exchange.paper import PaperRecord
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.exchange.registers import NetworkRecord, OfferRecord
from bot.domain.exchange.shapes import Json, Keys, written
from bot.domain.exchange.work import (
    ActionRecord,
    CallRecord,
    RecommendationRecord,
    SeriesRecord,
)
from bot.domain.records import KEY, Numbered, declared
from bot.domain.references import Kind, label
from bot.domain.schemes import Scheme
from bot.domain.successions import Succession

SCHEMA_VERSION = "1.0"
# Registers that an excerpt names: only a group that lacks them takes them from it.
REFERS_TO = "refers_to"
SIG, PAPER, SERIES = "sig", "white_paper", "meeting_series"
PEOPLE = ("roles", "external_stakeholders", "members")
# The lists of a file, in their order, and what is in them.
LISTS: Mapping[str, type[Any]] = {
    "sources": Source,
    "themes": Theme,
    "networks": NetworkRecord,
    "clusters": Cluster,
    "successions": Succession,
    "roles": Titled,
    "external_stakeholders": Stakeholder,
    "members": Member,
    "practices": PracticeRecord,
    "meetings": MeetingRecord,
    SERIES: SeriesRecord,
    "decisions": DecisionRecord,
    "action_items": ActionRecord,
    "recommendations": RecommendationRecord,
    "offers": OfferRecord,
    "funding_schemes": Scheme,
    "calls": CallRecord,
}
# Of these two there is one each: a document has them as lists all the same.
PARTS: Mapping[str, type[Any]] = {SIG: SigRecord, **LISTS, PAPER: PaperRecord}
# These are there only when they hold something; older files know nothing of the lists.
_IF_ANY = {
    *(SIG, PAPER, "successions", "members", SERIES, "decisions", "offers"),
    *("funding_schemes", "calls"),
}
NUMBERED = {
    Kind.PRACTICE: "practices",
    Kind.MEETING: "meetings",
    Kind.ACTION: "action_items",
    Kind.RECOMMENDATION: "recommendations",
}
T = TypeVar("T")


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry(Generic[T]):
    """A record, and what its file said that the program does not know.

    ``extra`` has the record's shape: it is laid under the record when that is
    written, so nothing of a file is lost.
    """

    value: T
    extra: Mapping[str, Any] = field(default_factory=dict)

    def written(self, keys: Keys) -> Json:
        """Return what a file says of it."""
        extra = dict(self.extra)
        if isinstance(self.value, PracticeRecord):
            # Where it is not written it is the consent's; the file's is out of date.
            extra.pop("attribution", None)
        found: Json = _merged(written(self.value, keys), extra)
        return found


@dataclass(frozen=True, slots=True, kw_only=True)
class Document:
    """A group with everything that belongs to it.

    ``extra`` is what the file said at its top level that the program does not know;
    ``lists`` have the names of ``PARTS``.
    """

    lists: Mapping[str, tuple[Entry[Any], ...]] = field(default_factory=dict)
    extra: Mapping[str, Any] = field(default_factory=dict)

    def all(self, kind: type[T]) -> list[T]:
        """Return the records of a kind, in the order of the file."""
        names = (name for name, each in PARTS.items() if issubclass(each, kind))
        return [each.value for name in names for each in self.lists.get(name, ())]

    def decisions(self) -> dict[int, DecisionRecord]:
        """Return the decisions by number, in meetings and outside."""
        found = [each for held in self.all(MeetingRecord) for each in held.decisions]
        return {each.number: each for each in (*found, *self.all(DecisionRecord))}

    def keys(self, kind: Kind) -> dict[int, str]:
        """Return the identifiers of one kind of records, by number."""
        records: Any = self.decisions().values()
        if kind is not Kind.DECISION:
            records = self.all(LISTS[NUMBERED[kind]])
        return {each.number: each.key or label(kind, each.number) for each in records}

    def known(self, name: str) -> dict[Any, Entry[Any]]:
        """Return the entries of a list by identity; people may be in another list."""
        names = PEOPLE if name in PEOPLE else (name,)
        entries = (each for one in names for each in self.lists.get(one, ()))
        return {identity(each.value): each for each in entries}

    def paired(
        self, name: str, group: "Document"
    ) -> Iterator[tuple[Entry[Any], Entry[Any] | None]]:
        """Yield the entries of a list, each with the one that the group has of it."""
        held = group.known(name)
        for each in self.lists.get(name, ()):
            yield each, held.get(identity(each.value))


def identity(record: Any) -> Any:
    """Return what a record is known by in its group: its number or its key."""
    if isinstance(record, SigRecord | PaperRecord):
        return None
    for each in declared(type(record)):
        if isinstance(each.kind, Numbered) or each.kind == KEY:
            return getattr(record, each.attribute)
    raise LookupError(record)


def keys_of(*documents: Document) -> dict[Kind, dict[int, str]]:
    """Return what the numbered records of documents are called; the last one counts."""
    return {
        kind: {n: key for each in documents for n, key in each.keys(kind).items()}
        for kind in Kind
    }


def write(document: Document) -> Json:
    """Return a document as JSON values, with everything its file once said."""
    keys = keys_of(document)
    file = {"schema_version": SCHEMA_VERSION, **document.extra}
    for name in PARTS:
        records = [each.written(keys) for each in document.lists.get(name, ())]
        if records or name not in _IF_ANY:
            file[name] = as_part(name, records)
    return file


def as_part(name: str, records: list[Json]) -> Any:
    """Return records as a file holds them: sources by their names, the paper alone."""
    if name == "sources":
        return {each.pop("id"): each for each in records}
    return records if name in LISTS else records[0]


def records_in(file: Json, name: str) -> list[Json]:
    """Return a part of a file as a list, whichever way it is held there."""
    if not (part := file.get(name)):
        return []
    if name == "sources":
        return [{"id": key, **e} for key, e in part.items() if isinstance(e, dict)]
    return list(part) if name in LISTS else [part]


def surplus(raw: Any, known: Any) -> Json:
    """Return what is in ``raw`` and not in ``known``, in the shape of ``raw``.

    Where both have a value the known one is the truth. Elements of lists are told
    apart by their ``id`` or ``key``, else by their place.
    """
    found: Json = {}
    if raw == known:
        return found
    if isinstance(raw, dict) and isinstance(known, dict):
        for name, item in raw.items():
            if name not in known:
                found[name] = storable(item)
            elif inner := surplus(item, known[name]):
                found[name] = inner
    elif isinstance(raw, list) and isinstance(known, list):
        held = dict(_told_apart(known))
        for name, item in _told_apart(raw):
            if inner := surplus(item, held.get(name)):
                found[storable(name)] = inner
    return found


def _merged(known: Any, extra: Any) -> Any:
    """Return ``known`` with the surplus laid under it."""
    if extra and isinstance(known, dict):
        merged = {name: _merged(item, extra.get(name)) for name, item in known.items()}
        return merged | extra | merged
    if extra and isinstance(known, list):
        return [_merged(item, extra.get(name)) for name, item in _told_apart(known)]
    return known


def _told_apart(items: list[Any]) -> Iterator[tuple[str, Any]]:
    for place, item in enumerate(items):
        said = item if isinstance(item, dict) else {}
        by = next((e for e in ("id", "key") if isinstance(said.get(e), str)), None)
        yield f"{by}:{said[by]}" if by else f"place:{place}", item


def storable(value: Any) -> Any:
    """Return a JSON value that can be written as UTF-8."""
    if isinstance(value, str):
        return value.encode("utf-16", "surrogatepass").decode("utf-16", "replace")
    if isinstance(value, list):
        return [storable(item) for item in value]
    if isinstance(value, dict):
        return {storable(name): storable(item) for name, item in value.items()}
    return value
