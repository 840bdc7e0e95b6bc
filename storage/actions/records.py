"""Storage for action items, their owners, links and carry-overs."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any

from sqlmodel import Session, col, func, select

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.common.errors import ErrorMessage, InvalidInputError
from bot.domain.common.references import RecordKind
from bot.domain.meetings import Meeting
from storage.common import audit
from storage.common.mapping import record_of, values_of
from storage.common.queries import (
    Repository,
    TableQuery,
    column,
    columns,
    pairs,
    through,
)
from storage.common.statements import (
    delete_rows,
    insert_new,
    insert_row,
    lock_rows,
    revise_rows,
    update_versioned,
)
from storage.group.directory import Directory, directory
from storage.group.sigs import next_number
from storage.meetings.records import decision_ids, meeting_ids, practice_ids
from storage.tables import (
    ActionCarryRow,
    ActionCoOwnerRow,
    ActionItemRow,
    AgendaItemRow,
    AuditEventRow,
    DecisionRow,
    MeetingRow,
    PracticeRow,
    SectionRow,
    WhitePaperRow,
)

_ACTIONS = TableQuery(
    ActionItem,
    ActionItemRow,
    "number",
    meeting=(ActionItemRow.meeting_id, MeetingRow.number),
    decision=(ActionItemRow.decision_id, DecisionRow.number),
    practice=(ActionItemRow.practice_id, PracticeRow.number),
    section=(ActionItemRow.section_id, SectionRow.key),
)
_CO_OWNERS = TableQuery(
    lambda row: (row.person_id, row.cluster_id),
    ActionCoOwnerRow,
    "position",
    sig_id=(ActionCoOwnerRow.action_id, ActionItemRow.sig_id),
)
_CARRIED = TableQuery(
    tuple, ActionCarryRow, sig_id=(ActionCarryRow.action_id, ActionItemRow.sig_id)
)
_READ_OUT = TableQuery(
    lambda row: (row.action_id, row.starts_at),
    ActionCarryRow,
    "starts_at",
    **through(ActionCarryRow.meeting_id, MeetingRow.sig_id, MeetingRow.starts_at),
)
# The ids of linkable records, by link field and then by its value.
_Ids = Mapping[str, Mapping[Any, int]]


def all_actions(
    session: Session, sig_id: int, *, parties: Directory | None = None, **where: Any
) -> tuple[ActionItem, ...]:
    """Return the group's action items by number, optionally filtered."""
    rows = _ACTIONS.rows(session, sig_id=sig_id, **where)
    if not rows:
        return ()
    parties = parties or directory(session, sig_id)
    scope: dict[str, Any] = (
        {"action_id": [row.id for row in rows]} if where else {"sig_id": sig_id}
    )
    co_owners = _CO_OWNERS.by(session, "action_id", **scope)
    carried = _CARRIED.by(session, "action_id", read_out=False, **scope)
    return tuple(
        record_of(
            ActionItem,
            row,
            owner=parties.key_of(row.owner_person_id, row.owner_cluster_id),
            co_owners=tuple(
                filter(None, (parties.key_of(*ids) for ids in co_owners[row.id]))
            ),
            said_by=parties.key_of(row.said_by_id, None),
            carried=len(carried[row.id]),
        )
        for row in rows
    )


_NOT_FOUND = ErrorMessage(
    "There's no action A-{}. Use /action list all to see them all.",
    next_step="/action list all",
)
_RECORDS = Repository(ActionItemRow, all_actions, _NOT_FOUND, key="number")
find = _RECORDS.get
first = _RECORDS.first


def lock(session: Session, sig_id: int, number: int | Collection[int]) -> None:
    """Lock one action item, or several, until the commit."""
    lock_rows(session, ActionItemRow, sig_id=sig_id, number=number)


def by_source(session: Session, sig_id: int, source: str) -> ActionItem | None:
    """Return the action item already created from this source."""
    return first(session, sig_id, source=_source_in(sig_id, source))


def _source_in(sig_id: int, source: str) -> str:
    """Scope a source to its group, since two groups may save the same message."""
    return f"{sig_id}:{source}"


def has_finished(session: Session, sig_id: int, person_id: int) -> bool:
    """Whether a person owns or has completed any done action."""
    owner_columns = ActionItemRow.owner_person_id, ActionItemRow.done_by_id
    done = columns(session, *owner_columns, sig_id=sig_id, status=ActionStatus.DONE)
    return any(person_id in row for row in done)


def section_ids(session: Session, sig_id: int) -> dict[str, int]:
    """Return white paper section ids by key, preferring the newest paper."""
    papers = column(session, WhitePaperRow.id, sig_id=sig_id)
    return pairs(session, SectionRow.key, SectionRow.id, paper_id=papers)


def latest_actor(
    session: Session, sig_id: int, action_id: int, *, verb: str
) -> int | None:
    """Return the id of the person who last did this, or None if no person did."""
    return audit.last_actor(
        session, sig_id, verb=verb, object_kind="action", object_id=action_id
    )


def add(
    session: Session, sig_id: int, action: ActionItem, *, source: str | None = None
) -> ActionItem:
    """Insert an action item with the group's next number.

    ``source`` is unique in the database, so check ``by_source`` first.

    Raises:
        InvalidInputError: Its owner or a linked record is unknown.
    """
    number = next_number(session, sig_id, RecordKind.ACTION)
    parties = directory(session, sig_id)
    values = _values(replace(action, number=number), parties, _ids(session, sig_id))
    values["source"] = _source_in(sig_id, source) if source else None
    action_id = insert_row(session, ActionItemRow, sig_id=sig_id, **values)
    _write_co_owners(session, action_id, action, parties)
    return all_actions(session, sig_id, parties=parties, number=number)[0]


def change(session: Session, sig_id: int, action: ActionItem) -> ActionItem:
    """Update an action item.

    Raises:
        InvalidInputError: Its owner or a linked record is unknown.
        StaleVersionError: It was changed after it was read.
    """
    parties = directory(session, sig_id)
    values = _values(action, parties, _ids(session, sig_id))
    stale = ErrorMessage(
        f"Someone else has just changed {action.ref}, so your change wasn't saved. "
        f"Check it with /action show {action.ref} and try again.",
        next_step=f"/action show {action.ref}",
    )
    update_versioned(session, ActionItemRow, action, stale=stale, **values)
    _write_co_owners(session, action.id, action, parties)
    return all_actions(session, sig_id, parties=parties, id=action.id)[0]


def save(session: Session, sig_id: int, changed: Iterable[ActionItem]) -> None:
    """Insert or update imported action items, matching by number.

    Raises:
        InvalidInputError: An owner or a linked record is unknown.
    """
    parties = directory(session, sig_id)
    ids = _ids(session, sig_id)
    ids_by_number = pairs(
        session, ActionItemRow.number, ActionItemRow.id, sig_id=sig_id
    )
    for action in changed:
        values = _values(action, parties, ids)
        if action_id := ids_by_number.get(action.number):
            revise_rows(session, ActionItemRow, values, id=action_id)
        else:
            action_id = insert_row(session, ActionItemRow, sig_id=sig_id, **values)
        _write_co_owners(session, action_id, action, parties)


def _ids(session: Session, sig_id: int) -> _Ids:
    meetings = meeting_ids(session, sig_id)
    item_ids = column(session, AgendaItemRow.id, meeting_id=meetings.values())
    return {
        "meeting": meetings,
        "decision": decision_ids(session, sig_id),
        "practice": practice_ids(session, sig_id),
        "section": section_ids(session, sig_id),
        "agenda_item": {id_: id_ for id_ in item_ids},
    }


def _values(action: ActionItem, parties: Directory, ids: _Ids) -> dict[str, Any]:
    values = values_of(action, ActionItemRow)
    values["owner_person_id"], values["owner_cluster_id"] = parties.ids_of(action.owner)
    values["said_by_id"], _ = parties.find(action.said_by)
    for name, reference in action.links.items():
        if getattr(action, name) not in ids[name]:
            raise InvalidInputError({name: f"There is no {name} {reference}."})
    # A link to a deleted agenda item is dropped.
    return values | {f"{name}_id": ids[name].get(getattr(action, name)) for name in ids}


def _write_co_owners(
    session: Session, action_id: int, action: ActionItem, parties: Directory
) -> None:
    delete_rows(session, ActionCoOwnerRow, action_id=action_id)
    for position, key in enumerate(action.co_owners):
        person_id, cluster_id = parties.ids_of(key)
        link = {"person_id": person_id, "cluster_id": cluster_id, "position": position}
        insert_row(session, ActionCoOwnerRow, action_id=action_id, **link)


def carry(
    session: Session,
    meeting_id: int,
    *,
    left_open: Collection[int],
    read_out: Collection[int],
) -> None:
    """Record the actions, by id, that a meeting left open or reported as done.

    Idempotent.
    """
    for ids, is_read_out in ((left_open, False), (read_out, True)):
        for action_id in ids:
            insert_new(
                session,
                ActionCarryRow,
                action_id=action_id,
                meeting_id=meeting_id,
                read_out=is_read_out,
            )


def uncarry(session: Session, meeting_id: int, **where: Any) -> None:
    """Delete a meeting's carry-over records."""
    delete_rows(session, ActionCarryRow, meeting_id=meeting_id, **where)


def carry_counts(session: Session, sig_id: int, meeting: Meeting) -> Counter[int]:
    """Count, by action id, the meetings up to this one that left the action open."""
    held_at = func.coalesce(MeetingRow.began_at, MeetingRow.starts_at)
    query = (
        select(ActionCarryRow.action_id, held_at, MeetingRow.id)
        .join(MeetingRow, col(MeetingRow.id) == ActionCarryRow.meeting_id)
        .where(MeetingRow.sig_id == sig_id, col(ActionCarryRow.read_out).is_(False))
    )
    last = (meeting.began_at or meeting.starts_at, meeting.id)
    return Counter(
        action_id
        for action_id, moment, meeting_id in session.exec(query)
        if (moment, meeting_id) <= last
    )


def carried_ids(session: Session, meeting_id: int) -> frozenset[int]:
    """Return the ids of the actions that a meeting left open."""
    where = {"meeting_id": meeting_id, "read_out": False}
    return frozenset(column(session, ActionCarryRow.action_id, **where))


def recorded_since(session: Session, sig_id: int, moment: datetime) -> frozenset[int]:
    """Return the ids of the actions that people created at or after this moment."""
    query = select(AuditEventRow.object_id).where(
        AuditEventRow.sig_id == sig_id,
        col(AuditEventRow.at) >= moment,
        AuditEventRow.object_kind == "action",
        AuditEventRow.verb == "recorded",
    )
    return frozenset(session.exec(query))


def reported_in(session: Session, meeting_id: int) -> frozenset[int]:
    """Return the ids of the actions reported as done in a meeting."""
    where = {"meeting_id": meeting_id, "read_out": True}
    return frozenset(column(session, ActionCarryRow.action_id, **where))


def last_reported(session: Session, sig_id: int) -> dict[int, datetime]:
    """Map action ids to when they were last reported as done."""
    return dict(_READ_OUT.all(session, sig_id=sig_id, read_out=True))


def section_titles(session: Session, sig_id: int) -> dict[str, str]:
    """Return the titles of the white paper's sections, which actions link to by key."""
    papers = column(session, WhitePaperRow.id, sig_id=sig_id)
    return pairs(
        session, SectionRow.key, SectionRow.title, paper_id=papers, removed_at=None
    )
