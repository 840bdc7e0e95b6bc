"""Merge an imported document into a group. Members' decisions override older files."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any

from bot.domain.actions.statements import is_behind
from bot.domain.common.records import Inline, NestedRecord, declared_fields
from bot.domain.common.references import RecordKind
from bot.domain.exchange.activities import (
    RecommendationRecord,
    SeriesRecord,
    keep_outcome,
)
from bot.domain.exchange.documents import (
    LISTS,
    NUMBERED,
    PAPER,
    SERIES,
    SIG,
    ExchangeDocument,
    ExchangeEntry,
    keys_of,
)
from bot.domain.exchange.meetings import DecisionRecord, MeetingRecord
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.exchange.registers import OfferRecord
from bot.domain.exchange.rules import (
    merge_record,
    merge_warnings,
    redirect_record,
    status_kept_warning,
)
from bot.domain.group.clusters import Cluster, OrganisationStatus
from bot.domain.group.successions import Lineage
from bot.domain.group.themes import successors
from bot.domain.meetings import DecisionStatus
from bot.domain.recommendations.log_entries import ReopeningEntry

_WITH_THEMES = (PracticeRecord, RecommendationRecord, OfferRecord)


def merge_document(
    document: ExchangeDocument, group: ExchangeDocument
) -> ExchangeDocument:
    """Return a document's records as they should be after the import."""
    stored = group.decisions()
    # A decision that has been withdrawn or moved since the export stays where it is.
    imported = {
        number
        for number, new in document.decisions().items()
        if not is_behind(new.statements, stored.get(number, new).statements)
    }
    series = group.lists.get(SERIES) or document.lists.get(SERIES, ())
    has_other_series = _has_other_series(document, group)
    redirect = _redirector(document, group)

    def merge_decision(new: DecisionRecord) -> Any:
        """Merge a decision by number, since it may have moved into a meeting."""
        return merge_record(new, stored[new.number]) if new.number in stored else new

    def merge_entry(
        new: ExchangeEntry[Any], old: ExchangeEntry[Any] | None
    ) -> ExchangeEntry[Any]:
        value = new.value
        if isinstance(value, MeetingRecord):
            stored_decisions = old.value.decisions if old else ()
            remaining = (
                decision
                for decision in stored_decisions
                if decision.number not in imported
            )
            current = (each for each in value.decisions if each.number in imported)
            decisions = (*map(merge_decision, current), *remaining)
            value = replace(value, decisions=decisions)
            if has_other_series:  # the file's series are not imported
                value = replace(value, series=None)
        if old and _is_reopened(value, stored):
            value = keep_outcome(value, old.value)
        if isinstance(value, DecisionRecord):
            value = merge_decision(value)
        elif old:
            value = merge_record(value, old.value)
        extra = {**(old.extra if old else {}), **new.extra}
        return ExchangeEntry(value=redirect(value), extra=extra)

    lists = {
        name: tuple(merge_entry(new, old) for new, old in document.paired(name, group))
        for name in document.lists
    }
    return ExchangeDocument(
        lists=lists | {SERIES: series}, extra={**group.extra, **document.extra}
    )


def _is_reopened(record: object, decisions: Mapping[int, DecisionRecord]) -> bool:
    """Return whether it is a recommendation whose adoption has since been undone."""
    if not isinstance(record, RecommendationRecord) or record.decision is None:
        return False
    adoption = decisions.get(record.decision)
    if adoption and adoption.status is DecisionStatus.REJECTED:  # with its minutes
        return True
    later = (d for number, d in decisions.items() if number > record.decision)
    entries = (ReopeningEntry.match(decision.text) for decision in later)
    return any(entry and entry.number == record.number for entry in entries)


def _has_other_series(document: ExchangeDocument, group: ExchangeDocument) -> bool:
    """Return whether the group has meeting series that differ from the file's."""
    return group.all(SeriesRecord) not in ([], document.all(SeriesRecord))


def _redirector(
    document: ExchangeDocument, group: ExchangeDocument
) -> Callable[[Any], Any]:
    """Return a function that redirects a record to merged themes and clusters.

    A file may predate a merger or contain it. Either way, references to a former
    cluster are redirected to its successor. Practices, past meetings, completed actions
    and closed offers keep the old name.
    """
    theme_successors = successors(_records_after_import("themes", document, group))
    has_merged = any(slug != into for slug, into in theme_successors.items())
    lineage = Lineage(tuple(_records_after_import("successions", document, group)))

    def successor_of(key: str | None) -> Any:
        """Return a cluster's current successor, or the cluster itself after a split."""
        return lineage.vote_holder(key) or key if key else key

    def redirect(value: Any) -> Any:
        if has_merged and isinstance(value, _WITH_THEMES):
            value = _with_merged_themes(value, theme_successors)
        if isinstance(value, Cluster) and lineage.has_ended(value.key):
            return replace(value, status=OrganisationStatus.MERGED)
        return redirect_record(value, successor_of) if lineage.successions else value

    return redirect


def _records_after_import(
    name: str, document: ExchangeDocument, group: ExchangeDocument
) -> list[Any]:
    """Return the records that a list will contain after the import."""
    stored = group.by_identity(name)
    imported = document.by_identity(name)
    records = [entry.value for key, entry in stored.items() if key not in imported]
    for key, entry in imported.items():
        if key in stored:
            records.append(merge_record(entry.value, stored[key].value))
        else:
            records.append(entry.value)
    return records


def _with_merged_themes(record: Any, targets: Mapping[str, str]) -> Any:
    """Return a record with merged themes replaced by their successors."""
    changes: dict[str, Any] = {}
    for field in declared_fields(type(record)):
        value = getattr(record, field.attribute)
        if value and isinstance(field.kind, Inline | NestedRecord):
            changes[field.attribute] = _with_merged_themes(value, targets)
        elif value and getattr(field.kind, "to", "") == "theme":
            changes[field.attribute] = (
                tuple(dict.fromkeys(targets.get(slug, slug) for slug in value))
                if isinstance(value, tuple)
                else targets.get(value)
            )
    return replace(record, **changes) if changes else record


def import_warnings(
    document: ExchangeDocument, group: ExchangeDocument
) -> Iterator[str]:
    """Yield warnings about things to check after importing a document."""
    keys = keys_of(group, document)
    in_file = document.keys(RecordKind.PRACTICE)
    practices = (*group.all(PracticeRecord), *document.all(PracticeRecord))
    titles = {practice.number or 0: practice.content.title for practice in practices}
    first_by_title: dict[str, int] = {}
    for number in sorted(titles):
        first = first_by_title.setdefault(titles[number].casefold(), number)
        if first != number and number in in_file:
            other = keys[RecordKind.PRACTICE][first]
            yield f"{in_file[number]} has the same title as {other}."
    keys_by_list = {name: keys[kind] for kind, name in NUMBERED.items()}
    stored = group.decisions()
    for name in (SIG, *LISTS):
        for new, old in document.paired(name, group) if name != "decisions" else ():
            key = keys_by_list[name][new.value.number] if name in keys_by_list else ""
            yield from _warnings(new.value, old.value, key, stored) if old else ()
    for number, imported in document.decisions().items():
        if number in stored:
            yield from merge_warnings(
                imported, stored[number], keys[RecordKind.DECISION][number]
            )
    for new, old in document.paired(PAPER, group):
        yield from merge_warnings(new.value, old.value, "") if old else ()
    if document.lists.get(SERIES) and _has_other_series(document, group):
        yield (
            "The group already has its own meeting series, so those in the file "
            "weren't imported."
        )


def _warnings(
    new: Any, old: Any, key: str, decisions: Mapping[int, DecisionRecord]
) -> Iterator[str]:
    if _is_reopened(new, decisions) and new.status is not old.status:
        yield status_kept_warning(key, old.status, new.status)
    else:
        yield from merge_warnings(new, old, key)


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportDiff:
    """Added and changed record ids by list name, and the records to store."""

    added: Mapping[str, tuple[str, ...]]
    changed: Mapping[str, tuple[str, ...]]
    unchanged: int
    to_store: ExchangeDocument

    @property
    def is_empty(self) -> bool:
        """Whether the import would change nothing."""
        return not (self.added or self.changed)


def compare(document: ExchangeDocument, group: ExchangeDocument) -> ImportDiff:
    """Compare a merged document with the group."""
    before = keys_of(group)
    after = keys_of(group, document)
    added: defaultdict[str, list[str]] = defaultdict(list)
    changed: defaultdict[str, list[str]] = defaultdict(list)
    unchanged: list[str] = []

    def differs(name: str, key: str, new: Any, old: Any) -> bool:
        if new == old:
            unchanged.append(key)
            return False
        if old:
            changed[name].append(key)
        else:
            added[name].append(key)
        return True

    def needs_saving(
        name: str, new: ExchangeEntry[Any], old: ExchangeEntry[Any] | None
    ) -> bool:
        # A person who has moved to another list counts as changed.
        imported = new.to_json(after), type(new.value)
        stored = old and (old.to_json(before), type(old.value))
        key = imported[0]["id"] if name in LISTS else name
        return differs(name, key, imported, stored)

    lists = {}
    for name in (*LISTS, PAPER, SIG):
        entries = document.lists.get(name, ())
        if name != SERIES:
            pairs = document.paired(name, group)
            lists[name] = tuple(
                new for new, old in pairs if needs_saving(name, new, old)
            )
        elif entries and differs(name, name, entries, group.lists.get(name)):
            lists[name] = entries  # series are imported together
    has_extra = differs("file", "file", document.extra, group.extra)
    return ImportDiff(
        added={name: tuple(ids) for name, ids in added.items()},
        changed={name: tuple(ids) for name, ids in changed.items()},
        unchanged=len(unchanged),
        to_store=ExchangeDocument(
            lists=lists, extra=document.extra if has_extra else {}
        ),
    )
