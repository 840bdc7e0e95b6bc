"""Agenda items in the exchange format, and matching them to stored items."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Annotated, Any

from bot.domain.common.json_fields import ObjectReader
from bot.domain.common.records import (
    PERSON,
    DbColumn,
    IntegerField,
    JsonKey,
    NestedRecord,
    ReferenceField,
)
from bot.domain.common.references import RecordKind
from bot.domain.common.schema import Json, field_order, validate_record
from bot.domain.common.text import normalise_line
from bot.domain.exchange.rules import copy_fields
from bot.domain.meetings import AgendaItem, Decision

# An item's 1-based position on its meeting's agenda.
AGENDA_POSITION = IntegerField(1, 100_000)
# Fields that older files do not have.
_NEWER_FIELDS = ("state", "network")
# Fields of a stored item that an import never changes.
_PRESERVED_FIELDS = (
    "id",
    "version",
    "proposed_by",
    "carried_from_id",
    "proposer",
    "carried_from",
)
ItemSignature = tuple[str, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaItemRef:
    """A reference to an agenda item of another meeting."""

    meeting: Annotated[int, ReferenceField(RecordKind.MEETING)]
    point: Annotated[int, AGENDA_POSITION]


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaItemRecord(AgendaItem):
    """An agenda item with its proposer and the item it was carried over from."""

    proposer: Annotated[
        str | None, PERSON, JsonKey("proposed_by"), DbColumn("proposed_by")
    ] = None
    carried_from: Annotated[AgendaItemRef | None, NestedRecord(AgendaItemRef)] = None


field_order(
    AgendaItem,
    "position kind title minutes presenter practice",
    position=0,
    kind="discussion",
    minutes=0,
)


def check_agenda_position(
    reader: ObjectReader, position: int | None, item_count: int, name: str = "point"
) -> None:
    """Record a problem if the position is beyond the end of the agenda."""
    if position is not None and position > item_count:
        reader.add_error(name, f"There is no item {position} on this agenda.")


@validate_record.register
def _validate_item_ref(value: AgendaItemRef, reader: ObjectReader) -> AgendaItemRef:
    if value.meeting:
        check_agenda_position(
            reader, value.point, reader.context.agenda_sizes.get(value.meeting, 0)
        )
    return value


def fill_agenda(raw: Any, stored: Sequence[Json]) -> Any:
    """Fill in fields missing from a file's agenda with those of the stored items."""
    if not isinstance(raw, list):
        return raw
    matches = _match(
        [_signature(item, position) for position, item in enumerate(raw, start=1)],
        [_signature(item, position) for position, item in enumerate(stored, start=1)],
    )
    return [
        item if index is None else item | _newer_fields(stored[index], item)
        for item, index in zip(raw, matches, strict=True)
    ]


def _newer_fields(stored: Json, item: Json) -> Json:
    return {
        name: stored[name]
        for name in _NEWER_FIELDS
        if name in stored and name not in item
    }


def merge_agenda(
    new: Sequence[AgendaItemRecord],
    stored: Sequence[AgendaItemRecord],
    decisions: Sequence[Decision],
) -> tuple[AgendaItemRecord, ...]:
    """Merge a file's agenda with the stored one.

    Stored items missing from the file are kept at the end if they were proposed or
    carried over in Slack, or have a decision.
    """
    matches = _match(
        [(item.title, item.position) for item in new],
        [(item.title, item.position) for item in stored],
    )
    items = [
        item if index is None else copy_fields(item, stored[index], *_PRESERVED_FIELDS)
        for item, index in zip(new, matches, strict=True)
    ]
    decided_ids = {decision.agenda_item_id for decision in decisions}
    last = max((item.position for item in items), default=0)
    for index, item in enumerate(stored):
        is_kept = item.proposed_by or item.carried_from_id or item.id in decided_ids
        if is_kept and index not in matches:
            last = max(last + 1, item.position)
            items.append(replace(item, position=last))
    return tuple(items)


def _signature(item: Any, default_position: int) -> ItemSignature | None:
    if not isinstance(item, dict):
        return None
    title, position = item.get("title"), item.get("position")
    return (
        normalise_line(title) if isinstance(title, str) else "",
        position if isinstance(position, int) else default_position,
    )


def _match(
    new: Sequence[ItemSignature | None], stored: Sequence[ItemSignature | None]
) -> list[int | None]:
    """Match each new item to the index of a stored one, by title or else position."""
    matches: list[int | None] = [None] * len(new)
    unmatched = dict(enumerate(stored))
    for parts in (slice(0, 2), slice(0, 1), slice(1, 2)):
        by_signature: dict[Any, list[int]] = {}
        for index in sorted(unmatched, reverse=True):
            by_signature.setdefault((unmatched[index] or ())[parts], []).append(index)
        for index, signature in enumerate(new):
            if (
                signature
                and matches[index] is None
                and by_signature.get(signature[parts])
            ):
                matches[index] = other = by_signature[signature[parts]].pop()
                del unmatched[other]
    return matches
