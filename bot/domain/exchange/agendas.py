"""Agenda items in the exchange format, and matching them to stored items."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Annotated, Any

from bot.domain.exchange.fields import Fields
from bot.domain.exchange.rules import taken
from bot.domain.exchange.shapes import Json, checked, lay_out
from bot.domain.meetings import AgendaItem, Decision
from bot.domain.records import PERSON, Column, Count, Named, Record, Refers
from bot.domain.references import Kind
from bot.domain.text import normalise_line

# An item's 1-based position on its meeting's agenda.
POINT = Count(1, 100_000)
# Fields that older files do not have.
_NEWER = ("state", "network")
# Fields of a stored item that an import never changes.
_HELD = ("id", "version", "proposed_by", "carried_from_id", "proposer", "carried_from")
Sign = tuple[str, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class FromPoint:
    """A reference to an agenda item of another meeting."""

    meeting: Annotated[int, Refers(Kind.MEETING)]
    point: Annotated[int, POINT]


@dataclass(frozen=True, slots=True, kw_only=True)
class PointRecord(AgendaItem):
    """An agenda item with its proposer and the item it was carried over from."""

    proposer: Annotated[
        str | None, PERSON, Named("proposed_by"), Column("proposed_by")
    ] = None
    carried_from: Annotated[FromPoint | None, Record(FromPoint)] = None


lay_out(
    AgendaItem,
    "position kind title minutes presenter practice",
    position=0,
    kind="discussion",
    minutes=0,
)


def note_point(
    given: Fields, point: int | None, points: int, name: str = "point"
) -> None:
    """Record a problem if the position is beyond the end of the agenda."""
    if point is not None and point > points:
        given.complain(name, f"There is no item {point} on this agenda.")


@checked.register
def _from_point(value: FromPoint, given: Fields) -> FromPoint:
    if value.meeting:
        note_point(given, value.point, given.scene.points.get(value.meeting, 0))
    return value


def filled_agenda(raw: Any, held: Sequence[Json]) -> Any:
    """Fill in fields missing from a file's agenda with those of the stored items."""
    if not isinstance(raw, list):
        return raw
    matches = _pairs(
        [_sign(item, place) for place, item in enumerate(raw, start=1)],
        [_sign(item, place) for place, item in enumerate(held, start=1)],
    )
    return [
        item if at is None else item | _newer(held[at], item)
        for item, at in zip(raw, matches, strict=True)
    ]


def _newer(held: Json, item: Json) -> Json:
    return {name: held[name] for name in _NEWER if name in held and name not in item}


def completed_agenda(
    new: Sequence[PointRecord], held: Sequence[PointRecord], decided: Sequence[Decision]
) -> tuple[PointRecord, ...]:
    """Merge a file's agenda with the stored one.

    Stored items missing from the file are kept at the end if they were proposed or
    carried over in Slack, or have a decision.
    """
    matches = _pairs(
        [(item.title, item.position) for item in new],
        [(item.title, item.position) for item in held],
    )
    items = [
        item if place is None else taken(item, held[place], *_HELD)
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


def _sign(item: Any, place: int) -> Sign | None:
    if not isinstance(item, dict):
        return None
    title, position = item.get("title"), item.get("position")
    return (
        normalise_line(title) if isinstance(title, str) else "",
        position if isinstance(position, int) else place,
    )


def _pairs(new: Sequence[Sign | None], held: Sequence[Sign | None]) -> list[int | None]:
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
