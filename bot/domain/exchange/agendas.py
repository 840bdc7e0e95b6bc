"""Points of agendas as files hold them, and which of them is which of the group's."""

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

# The place of a point in the agenda of the meeting, from 1.
POINT = Count(1, 100_000)
# What the agenda of an older file does not know.
_NEWER = ("state", "network")
# What no file changes of a point that is here.
_HELD = ("id", "version", "proposed_by", "carried_from_id", "proposer", "carried_from")
Sign = tuple[str, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class FromPoint:
    """A point of the agenda of another meeting."""

    meeting: Annotated[int, Refers(Kind.MEETING)]
    point: Annotated[int, POINT]


@dataclass(frozen=True, slots=True, kw_only=True)
class PointRecord(AgendaItem):
    """A point of an agenda, who proposed it, and which one it goes on from."""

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
    """Note a point that is not on an agenda of so many points."""
    if point is not None and point > points:
        given.complain(name, f"There is no point {point} on this agenda.")


@checked.register
def _from_point(value: FromPoint, given: Fields) -> FromPoint:
    if value.meeting:
        note_point(given, value.point, given.scene.points.get(value.meeting, 0))
    return value


def filled_agenda(raw: Any, held: Sequence[Json]) -> Any:
    """Return an agenda with what it leaves out of points that the group knows."""
    if not isinstance(raw, list):
        return raw
    found = _pairs(
        [_sign(item, place) for place, item in enumerate(raw, start=1)],
        [_sign(item, place) for place, item in enumerate(held, start=1)],
    )
    return [
        item if at is None else item | _newer(held[at], item)
        for item, at in zip(raw, found, strict=True)
    ]


def _newer(held: Json, item: Json) -> Json:
    return {name: held[name] for name in _NEWER if name in held and name not in item}


def completed_agenda(
    new: Sequence[PointRecord], held: Sequence[PointRecord], decided: Sequence[Decision]
) -> tuple[PointRecord, ...]:
    """Return an agenda whose points are those that the group has.

    Points that somebody proposed or brought along in Slack, and those that something
    was decided about, stay at the end when the file does not know them.
    """
    found = _pairs(
        [(item.title, item.position) for item in new],
        [(item.title, item.position) for item in held],
    )
    points = [
        item if place is None else taken(item, held[place], *_HELD)
        for item, place in zip(new, found, strict=True)
    ]
    about = {each.agenda_item_id for each in decided}
    last = max((item.position for item in points), default=0)
    for place, item in enumerate(held):
        stays = item.proposed_by or item.carried_from_id or item.id in about
        if stays and place not in found:
            last = max(last + 1, item.position)
            points.append(replace(item, position=last))
    return tuple(points)


def _sign(item: Any, place: int) -> Sign | None:
    if not isinstance(item, dict):
        return None
    title, position = item.get("title"), item.get("position")
    return (
        normalise_line(title) if isinstance(title, str) else "",
        position if isinstance(position, int) else place,
    )


def _pairs(new: Sequence[Sign | None], held: Sequence[Sign | None]) -> list[int | None]:
    """Return for each new point which held one it is: of its title, or its place."""
    found: list[int | None] = [None] * len(new)
    free = dict(enumerate(held))
    for parts in (slice(0, 2), slice(0, 1), slice(1, 2)):
        known: dict[Any, list[int]] = {}
        for place in sorted(free, reverse=True):
            known.setdefault((free[place] or ())[parts], []).append(place)
        for place, sign in enumerate(new):
            if sign and found[place] is None and known.get(sign[parts]):
                found[place] = other = known[sign[parts]].pop()
                del free[other]
    return found
