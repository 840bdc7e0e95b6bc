"""What a document makes of a group: what members decided outlives an older file."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

from bot.domain.clusters import Cluster, OrganisationStatus, Theme
from bot.domain.exchange.documents import LISTS, Document, Entry, identity
from bot.domain.exchange.meetings import MeetingRecord
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.exchange.registers import OfferRecord
from bot.domain.exchange.rules import completed, followed, kept
from bot.domain.exchange.work import ActionRecord, RecommendationRecord
from bot.domain.records import Declared, Inline, Record, declared, once
from bot.domain.references import Kind
from bot.domain.registers.themes import successors
from bot.domain.successions import Lineage, Succession

_SERIES = "meeting_series"


def complete(document: Document, group: Document) -> Document:
    """Return the records of a document as they should be after it is imported."""
    here, there = group.decisions(), document.decisions()

    def one(new: Entry[Any] | None, old: Entry[Any] | None) -> Any:
        if new is None or old is None:
            return new
        value = completed(new.value, old.value)
        if isinstance(value, MeetingRecord):
            # Decisions may have moved to another meeting.
            said = (
                completed(each, here[each.number]) if each.number in here else each
                for each in value.decisions
            )
            left = (each for each in old.value.decisions if each.number not in there)
            value = replace(value, decisions=(*said, *left))
        return Entry(value=value, extra={**old.extra, **new.extra})

    lists = {}
    for name, entries in _with_its_series(document, group).lists.items():
        held = group.known(name)
        lists[name] = tuple(
            one(each, held.get(identity(each.value))) for each in entries
        )
    lists[_SERIES] = group.lists.get(_SERIES) or lists.get(_SERIES, ())
    after = Document(
        sig=one(document.sig, group.sig),
        lists=lists,
        paper=one(document.paper, group.paper),
        extra={**group.extra, **document.extra},
    )
    return _followed(_with_themes(after, group), _lineage(after, group))


def _each(document: Document, change: Callable[[Any], Any]) -> Document:
    """Return a document with another value in each of its entries."""

    def one(entry: Entry[Any]) -> Entry[Any]:
        return Entry(value=change(entry.value), extra=entry.extra)

    return replace(
        document,
        lists={name: tuple(map(one, each)) for name, each in document.lists.items()},
        paper=document.paper and one(document.paper),
    )


def _with_its_series(document: Document, group: Document) -> Document:
    """Return a document whose meetings are of no series that is not taken."""
    held = group.lists.get(_SERIES)
    if not held or document.lists.get(_SERIES, ()) == held:
        return document

    def one(value: Any) -> Any:
        is_meeting = isinstance(value, MeetingRecord)
        return replace(value, series=None) if is_meeting else value

    return _each(document, one)


def _with_themes(document: Document, group: Document) -> Document:
    """Return a document whose records name the themes that others went up in."""
    known = {each.slug: each for each in (*group.all(Theme), *document.all(Theme))}
    last = successors(list(known.values()))
    if all(slug == into for slug, into in last.items()):
        return document

    def one(value: Any) -> Any:
        has_themes = isinstance(
            value, PracticeRecord | RecommendationRecord | OfferRecord
        )
        return _renamed(value, last) if has_themes else value

    return _each(document, one)


@once
def _naming_themes(record: type[Any]) -> list[Declared]:
    """Return the fields that name themes, or hold records that may."""
    is_record = (Inline, Record)
    return [
        each
        for each in declared(record)
        if isinstance(each.kind, is_record) or getattr(each.kind, "to", "") == "theme"
    ]


def _renamed(record: Any, last: dict[str, str]) -> Any:
    changes: dict[str, Any] = {}
    for each in _naming_themes(type(record)):
        value = new = getattr(record, each.attribute)
        if isinstance(value, tuple):
            new = tuple(dict.fromkeys(last.get(slug, slug) for slug in value))
        elif isinstance(value, str):
            new = last.get(value)
        elif value:
            new = _renamed(value, last)
        if new != value:
            changes[each.attribute] = new
    return replace(record, **changes) if changes else record


def _lineage(document: Document, group: Document) -> Lineage:
    """Return what became of the clusters, as it is known after the import."""
    known = {each.nonce: each for each in group.all(Succession)}
    said = {each.nonce: each for each in document.all(Succession)}
    held = [each for nonce, each in known.items() if nonce not in said]
    return Lineage((*held, *said.values()))


def _followed(document: Document, lineage: Lineage) -> Document:
    """Return a document that leaves nothing open with a cluster that has ended.

    A file may be older than a merger, or speak of it itself: what it says of a cluster
    that has ended is read as said of the one that speaks for it now. Practices,
    meetings that were held, finished actions and closed offers keep the old name.
    """
    if not lineage.successions:
        return document

    def voice(key: str | None) -> Any:
        """Return who speaks for a cluster now; itself after a split."""
        return lineage.voice(key) or key if key else key

    def one(value: Any) -> Any:
        is_over = isinstance(value, Cluster) and lineage.has_ended(value.key)
        merged = OrganisationStatus.MERGED
        return replace(value, status=merged) if is_over else followed(value, voice)

    return _each(document, one)


def doubts(document: Document, group: Document) -> tuple[str, ...]:
    """Say what somebody should look at after a document is imported."""
    return (*_same_titles(document, group), *_not_taken(document, group))


def _same_titles(document: Document, group: Document) -> Iterator[str]:
    in_document = document.keys(Kind.PRACTICE)
    keys = group.keys(Kind.PRACTICE) | in_document
    practices = (*group.all(PracticeRecord), *document.all(PracticeRecord))
    titles = {each.number or 0: each.content.title for each in practices}
    firsts: dict[str, int] = {}
    for number in sorted(titles):
        first = firsts.setdefault(titles[number].casefold(), number)
        if first != number and number in in_document:
            yield f"{keys[number]} has the same title as {keys[first]}."


def _not_taken(document: Document, group: Document) -> Iterator[str]:
    names = {kind: document.keys(kind) for kind in Kind}
    kinds = {
        PracticeRecord: Kind.PRACTICE,
        MeetingRecord: Kind.MEETING,
        ActionRecord: Kind.ACTION,
        RecommendationRecord: Kind.RECOMMENDATION,
    }
    if document.sig and group.sig:
        yield from kept(document.sig.value, group.sig.value, "")
    for name in LISTS:
        held = group.known(name)
        for entry in document.lists.get(name, ()) if name != "decisions" else ():
            if old := held.get(identity(entry.value)):
                kind = kinds.get(type(entry.value))
                called = names[kind][entry.value.number] if kind else ""
                yield from kept(entry.value, old.value, called)
    known = group.decisions()
    for number, new in document.decisions().items():
        if number in known:
            yield from kept(new, known[number], names[Kind.DECISION][number])
    if document.paper and group.paper:
        yield from kept(document.paper.value, group.paper.value, "")
    series = group.lists.get(_SERIES)
    if series and document.lists.get(_SERIES) not in [None, (), series]:
        yield "The group has its own series of meetings; the file's were not taken."
