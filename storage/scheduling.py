"""Storage for agenda items."""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from sqlmodel import Session

from bot.domain.common.errors import ErrorMessage, InvalidInputError
from bot.domain.meetings import AgendaItem, Meeting
from storage.common.mapping import values_of
from storage.common.queries import TableQuery, through
from storage.common.statements import insert_row, update_versioned
from storage.group.directory import Directory, directory
from storage.group.networks import network_ids
from storage.meetings.records import practice_ids
from storage.tables import AgendaItemRow, MeetingRow

NOT_FOUND = ErrorMessage(
    "This agenda item no longer exists. Use /meeting agenda to see the latest version.",
    next_step="/meeting agenda",
)
_STALE = ErrorMessage(
    "Someone else has just changed the agenda. Check it with /meeting agenda and try "
    "again.",
    next_step="/meeting agenda",
)
_MEETINGS = TableQuery(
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
    parties: Directory | None = None,
) -> AgendaItem:
    """Insert an agenda item.

    Raises:
        InvalidInputError: It refers to an unknown person, cluster or record.
    """
    values = _values(session, sig_id, item, parties or directory(session, sig_id))
    item_id = insert_row(session, AgendaItemRow, meeting_id=meeting.id, **values)
    return replace(item, id=item_id, version=1)


def change(session: Session, sig_id: int, item: AgendaItem) -> None:
    """Update an agenda item, except for its position.

    Raises:
        StaleVersionError: It was changed after ``item.version`` was read.
        InvalidInputError: It refers to an unknown person, cluster or record.
    """
    values = _values(session, sig_id, item, directory(session, sig_id))
    for name in ("position", "proposed_by", "carried_from_id"):
        del values[name]
    update_versioned(session, AgendaItemRow, item, stale=_STALE, **values)


def reorder(
    session: Session, before: Iterable[AgendaItem], after: Iterable[AgendaItem]
) -> None:
    """Update the positions that have changed.

    Raises:
        StaleVersionError: One of the items was changed after it was read.
    """
    positions = {item.id: item.position for item in before}
    for item in after:
        if positions.get(item.id) != item.position:
            update_versioned(
                session, AgendaItemRow, item, stale=_STALE, position=item.position
            )


def number_of(session: Session, sig_id: int, item_id: int) -> int:
    """Return the number of the meeting that an agenda item belongs to.

    Raises:
        NotFoundError: The group has no such item.
    """
    return _MEETINGS.one(session, NOT_FOUND, id=item_id, sig_id=sig_id)


def _values(
    session: Session, sig_id: int, item: AgendaItem, parties: Directory
) -> dict[str, Any]:
    person_id, cluster_id = parties.find(item.presenter)
    practices = practice_ids(session, sig_id)
    if item.practice is not None and item.practice not in practices:
        message = f"There's no practice P-{item.practice} in this group."
        raise InvalidInputError({"practice": message})
    slugs = [item.network] if item.network else []
    networks = network_ids(session, sig_id, slugs)
    return values_of(item, AgendaItemRow) | {
        "presenter_person_id": person_id,
        "presenter_cluster_id": cluster_id,
        "practice_id": practices[item.practice] if item.practice else None,
        "network_id": next(iter(networks), None),
    }
