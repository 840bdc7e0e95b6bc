"""Points of agendas: added, changed, put in order."""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from sqlmodel import Session

from bot.domain.errors import InvalidInputError
from bot.domain.meetings import AgendaItem, Meeting
from storage.directory import Directory, directory
from storage.mapping import values_of
from storage.meetings import practice_ids
from storage.networks import network_ids
from storage.queries import Query, through
from storage.statements import advance, insert_row
from storage.tables import AgendaItemRow, MeetingRow

GONE = "This point is not there any more. Look at the agenda again: /meeting agenda."
_STALE = (
    "The agenda was changed by somebody else in the meantime. Look at it again with "
    "/meeting agenda, then go on from there."
)
_MEETINGS = Query(
    lambda row: int(row.number),
    AgendaItemRow,
    **through(AgendaItemRow.meeting_id, MeetingRow.number, MeetingRow.sig_id),
)


def add(
    session: Session,
    sig_id: int,
    meeting: Meeting,
    *,
    item: AgendaItem,
    who: Directory | None = None,
) -> AgendaItem:
    """Store a new point of a meeting's agenda; ``proposed_by`` is a person's id.

    Raises:
        InvalidInputError: it names somebody or something the group does not know.
    """
    values = _values(session, sig_id, item, who or directory(session, sig_id))
    item_id = insert_row(session, AgendaItemRow, meeting_id=meeting.id, **values)
    return replace(item, id=item_id, version=1)


def change(session: Session, sig_id: int, item: AgendaItem) -> None:
    """Store what was changed about a point of the group, but for its place.

    Raises:
        StaleVersionError: somebody saved it since it was read, at ``item.version``.
        InvalidInputError: it names somebody or something the group does not know.
    """
    values = _values(session, sig_id, item, directory(session, sig_id))
    for name in ("position", "proposed_by", "carried_from_id"):
        del values[name]
    advance(session, AgendaItemRow, item, stale=_STALE, **values)


def reorder(
    session: Session, before: Iterable[AgendaItem], after: Iterable[AgendaItem]
) -> None:
    """Store the new places of points, of those that have another one now.

    Raises:
        StaleVersionError: somebody saved one of them since it was read.
    """
    places = {each.id: each.position for each in before}
    for item in after:
        if places.get(item.id) != item.position:
            advance(session, AgendaItemRow, item, stale=_STALE, position=item.position)


def number_of(session: Session, sig_id: int, item_id: int) -> int:
    """Return the number of the meeting whose agenda has this point.

    Raises:
        NotFoundError: the group has no such point.
    """
    return _MEETINGS.one(session, GONE, id=item_id, sig_id=sig_id)


def _values(
    session: Session, sig_id: int, item: AgendaItem, who: Directory
) -> dict[str, Any]:
    person_id, cluster_id = who.find(item.presenter)
    practices = practice_ids(session, sig_id)
    if item.practice is not None and item.practice not in practices:
        message = f"There is no practice P-{item.practice} in this group."
        raise InvalidInputError({"practice": message})
    slugs = [item.network] if item.network else []
    networks = network_ids(session, sig_id, slugs)
    return values_of(item, AgendaItemRow) | {
        "presenter_person_id": person_id,
        "presenter_cluster_id": cluster_id,
        "practice_id": practices[item.practice] if item.practice else None,
        "network_id": next(iter(networks), None),
    }
