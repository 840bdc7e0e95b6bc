"""The list in which editors arrange the paper's records, and the moves it allows."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from bot.domain.whitepaper.arrangement import RecordOrder
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.document import Document, PrintedRecommendation
from bot.domain.whitepaper.models import Snapshot
from bot.domain.whitepaper.selection import printable


class ContentsKind(StrEnum):
    """What a group in the list holds."""

    RECOMMENDATIONS = "recommendations"
    ADDRESSEE = "addressee"
    THEME = "theme"
    LEFT_OUT = "left_out"


class RecordMove(StrEnum):
    """Where a record goes, relative to another one that the editor saw."""

    UP = "up"
    DOWN = "down"
    FIRST = "first"
    AFTER = "after"
    GROUP_UP = "group_up"


@dataclass(frozen=True, slots=True, kw_only=True)
class ContentsGroup:
    """Records under one heading, as ``titles`` by reference, in reading order.

    ``name`` is a theme's label or an addressee's slug, if the group has one.
    """

    kind: ContentsKind
    titles: dict[str, str]
    name: str = ""

    @property
    def refs(self) -> list[str]:
        """The references in reading order."""
        return [*self.titles]


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperContents:
    """The printed records in reading order, followed by those that are left out."""

    sig_id: int
    groups: tuple[ContentsGroup, ...]
    may_change: bool


def contents_groups(snapshot: Snapshot, *, as_of: date) -> tuple[ContentsGroup, ...]:
    """Return the groups as the next draft would print them, without empty ones."""
    document = assemble(snapshot, as_of=as_of)
    groups = _recommendation_groups(document)
    for group in document.themes:
        titles = {box.ref: box.content.title for box in group.boxes}
        name = group.theme.label if group.theme else ""
        groups.append(ContentsGroup(kind=ContentsKind.THEME, name=name, titles=titles))
    left_out = {
        ref: title
        for ref, title in _printable_titles(snapshot).items()
        if ref in snapshot.paper.left_out
    }
    groups.append(ContentsGroup(kind=ContentsKind.LEFT_OUT, titles=left_out))
    return tuple(group for group in groups if group.titles)


def printed_group(groups: Iterable[ContentsGroup], ref: str) -> ContentsGroup | None:
    """Return the group that a record is printed in, if it is printed."""
    printed = (group for group in groups if group.kind is not ContentsKind.LEFT_OUT)
    return next((group for group in printed if ref in group.titles), None)


def order_after_move(
    snapshot: Snapshot, *, as_of: date, ref: str, move: RecordMove, other: str
) -> tuple[str, ...] | None:
    """Return the order to store, or None if the move no longer applies.

    A step applies only while ``other`` is still the neighbour, so pressing its button
    twice moves a record once.
    """
    groups = contents_groups(snapshot, as_of=as_of)
    own = printed_group(groups, ref)
    if own is None:
        return None
    # The order of the addressees depends on all recommendations, so all are stored.
    parts = [own.refs]
    if own.kind is ContentsKind.ADDRESSEE:
        parts = [group.refs for group in groups if group.kind is own.kind]
    at = parts.index(own.refs)
    if move is RecordMove.GROUP_UP:
        if at == 0 or other not in parts[at - 1]:
            return None
        parts.insert(at - 1, parts.pop(at))
    elif moved := _moved(own.refs, ref, move, other):
        parts[at] = moved
    else:
        return None
    return _with_sequence(snapshot, [ref for part in parts for ref in part])


def _moved(
    refs: Sequence[str], ref: str, move: RecordMove, other: str
) -> list[str] | None:
    rest = [each for each in refs if each != ref]
    if move is RecordMove.FIRST:
        return [ref, *rest]
    if other not in rest:
        return None
    distance = refs.index(other) - refs.index(ref)
    if move is RecordMove.UP and distance != -1:
        return None
    if move is RecordMove.DOWN and distance != 1:
        return None
    at = rest.index(other)
    rest.insert(at if move is RecordMove.UP else at + 1, ref)
    return rest


def _with_sequence(snapshot: Snapshot, sequence: Sequence[str]) -> tuple[str, ...]:
    """Return the stored order with these records rearranged among their own places.

    Other records keep theirs, so one that is put back returns to where it was. Records
    of the other kind are not added, because that would reorder the addressees.
    """
    stored = snapshot.paper.order
    prefix = sequence[0][0]
    same_kind = (ref for ref in _printable_titles(snapshot) if ref.startswith(prefix))
    places = sorted({*stored, *same_kind}, key=RecordOrder(stored).key)
    moved = set(sequence)
    remaining = iter(sequence)
    return tuple(next(remaining) if ref in moved else ref for ref in places)


def _recommendation_groups(document: Document) -> list[ContentsGroup]:
    if not document.groups_recommendations:
        titles = _titles(document.recommendations)
        return [ContentsGroup(kind=ContentsKind.RECOMMENDATIONS, titles=titles)]
    return [
        ContentsGroup(
            kind=ContentsKind.ADDRESSEE,
            name=group.addressee,
            titles=_titles(group.advice),
        )
        for group in document.addressees
    ]


def _titles(items: Iterable[PrintedRecommendation]) -> dict[str, str]:
    return {item.ref: item.recommendation.title for item in items}


def _printable_titles(snapshot: Snapshot) -> dict[str, str]:
    """Return the records that are printed unless they are left out."""
    practices = printable(snapshot.practices, snapshot.paper.licence)
    titles = {item.ref: item.title for item in snapshot.adopted}
    return titles | {practice.ref: practice.content.title for practice in practices}
