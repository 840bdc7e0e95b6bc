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
_NEWER = ("state", "network")
# Fields of a stored item that an import never changes.
_PRESERVED = (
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
    reader: ObjectReader, point: int | None, points: int, name: str = "point"
) -> None:
    """Record a problem if the position is beyond the end of the agenda."""
    if point is not None and point > points:
        reader.add_error(name, f"There is no item {point} on this agenda.")


@validate_record.register
def _from_point(value: AgendaItemRef, reader: ObjectReader) -> AgendaItemRef:
    if value.meeting:
        check_agenda_position(
            reader, value.point, reader.scene.points.get(value.meeting, 0)
        )
    return value


def filled_agenda(raw: Any, held: Sequence[Json]) -> Any:
    """Fill in fields missing from a file's agenda with those of the stored items."""
    if not isinstance(raw, list):
        return raw
    matches = _match(
        [_signature(item, place) for place, item in enumerate(raw, start=1)],
        [_signature(item, place) for place, item in enumerate(held, start=1)],
    )
    return [
        item if at is None else item | _newer(held[at], item)
        for item, at in zip(raw, matches, strict=True)
    ]


def _newer(held: Json, item: Json) -> Json:
    return {name: held[name] for name in _NEWER if name in held and name not in item}


def completed_agenda(
    new: Sequence[AgendaItemRecord],
    held: Sequence[AgendaItemRecord],
    decided: Sequence[Decision],
) -> tuple[AgendaItemRecord, ...]:
    """Merge a file's agenda with the stored one.

    Stored items missing from the file are kept at the end if they were proposed or
    carried over in Slack, or have a decision.
    """
    matches = _match(
        [(item.title, item.position) for item in new],
        [(item.title, item.position) for item in held],
    )
    items = [
        item if place is None else copy_fields(item, held[place], *_PRESERVED)
        for item, place in zip(new, matches, strict=True)
    ]
    about = {each.agenda_item_id for each in decided}
    last = max((item.position for item in items), default=0)
    for place, item in enumerate(held):
        stays = item.proposed_by or item.carried_from_id or item.id in about
        if stays and place not in matches:
            last = max(last + 1, item.position)
            items.append(replace(item, position=last))
    return tuple(items)


def _signature(item: Any, place: int) -> ItemSignature | None:
    if not isinstance(item, dict):
        return None
    title, position = item.get("title"), item.get("position")
    return (
        normalise_line(title) if isinstance(title, str) else "",
        position if isinstance(position, int) else place,
    )


def _match(
    new: Sequence[ItemSignature | None], held: Sequence[ItemSignature | None]
) -> list[int | None]:
    """Match each new item to the index of a stored one, by title or else position."""
    matches: list[int | None] = [None] * len(new)
    free = dict(enumerate(held))
    for parts in (slice(0, 2), slice(0, 1), slice(1, 2)):
        by_signature: dict[Any, list[int]] = {}
        for place in sorted(free, reverse=True):
            by_signature.setdefault((free[place] or ())[parts], []).append(place)
        for place, sign in enumerate(new):
            if sign and matches[place] is None and by_signature.get(sign[parts]):
                matches[place] = other = by_signature[sign[parts]].pop()
                del free[other]
    return matches
