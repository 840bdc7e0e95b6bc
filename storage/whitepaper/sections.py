"""Storage for sections, their revisions and unsaved texts."""

from collections.abc import Sequence
from datetime import datetime
from functools import cache
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.common.errors import ErrorMessage, NotFoundError
from bot.domain.common.text import digest
from bot.domain.whitepaper import Section
from bot.domain.whitepaper.sections import (
    Revision,
    StaleTextError,
    StoredSection,
    UnsavedText,
    require_storable,
    require_writable,
    state_after,
)
from storage.common.conditions import FilterShape, Not, conditions, split_filters
from storage.common.mapping import record_of, values_of
from storage.common.queries import TableQuery, cached_in_reads, column
from storage.common.statements import (
    delete_rows,
    insert_record,
    insert_row,
    update_rows,
    update_versioned,
    upsert,
)
from storage.group.directory import Directory, directory
from storage.tables import (
    SectionDraftRow,
    SectionRevisionRow,
    SectionRow,
    WhitePaperRow,
)

_NOT_FOUND = ErrorMessage(
    "I can't find that section. See /whitepaper outline for the full list.",
    next_step="/whitepaper outline",
)
_CHANGED = ErrorMessage(
    "Someone else has just changed this section, so your change wasn't saved. Check "
    "the latest version with /whitepaper outline.",
    next_step="/whitepaper outline",
)
_REVISIONS = TableQuery(Revision, SectionRevisionRow, "-revision")
_UNSAVED = TableQuery(UnsavedText, SectionDraftRow)


def of_paper(
    session: Session, paper_id: int, *, parties: Directory
) -> tuple[Section, ...]:
    """Return all sections of a paper in order, including removed ones."""
    rows = _load(session, paper_id=paper_id)
    return tuple(_section(row, body, parties=parties) for row, body in rows)


@cached_in_reads
def list_sections(
    session: Session, sig_id: int, *, is_removed: bool = False
) -> tuple[StoredSection, ...]:
    """Return the sections of the group's paper in order, or the removed ones."""
    parties = directory(session, sig_id)
    rows = _load(session, sig_id=sig_id, removed_at=Not(None) if is_removed else None)
    return tuple(_stored_section(row, body, parties=parties) for row, body in rows)


def find(session: Session, sig_id: int, section_id: int) -> StoredSection:
    """Return one of the group's sections, even if it was removed.

    Raises:
        NotFoundError: The group has no section with this id.
    """
    for row, body in _load(session, sig_id=sig_id, id=section_id):
        return _stored_section(row, body, parties=directory(session, sig_id))
    raise NotFoundError(_NOT_FOUND)


def lock(session: Session, sig_id: int, section_id: int) -> StoredSection:
    """Lock one of the group's sections until the commit, and return it.

    Raises:
        NotFoundError: The group has no section with this id.
    """
    _lock(session, section_id)
    return find(session, sig_id, section_id)


def owned_by(
    session: Session,
    sig_id: int,
    person_id: int | None = None,
    *,
    cluster_id: int | None = None,
) -> tuple[Section, ...]:
    """Return the sections owned by this person or cluster."""

    def is_owned(stored: StoredSection) -> bool:
        if person_id is not None and stored.owner_person_id == person_id:
            return True
        return cluster_id is not None and stored.owner_cluster_id == cluster_id

    owned = filter(is_owned, list_sections(session, sig_id))
    return tuple(stored.section for stored in owned)


def write(
    session: Session,
    section_id: int,
    body: str,
    *,
    author_id: int | None,
    reason: str,
    base_revision: int,
    now: datetime,
) -> int:
    """Save a text as the section's latest revision and return its number.

    ``base_revision`` is the revision that was edited. Unchanged text creates no
    revision. The caller must have checked that the section belongs to their group.

    Raises:
        InvalidInputError: The text cannot be stored.
        InvalidTransitionError: The section is locked, removed or generated.
        NotFoundError: There is no such section.
        StaleTextError: There is a newer revision.
    """
    require_storable(body)
    row, newest = _lock(session, section_id)
    require_writable(_section(row, newest, parties=Directory({}, {}, {}, {})))
    if body == (newest or ""):
        return row.revision
    if row.revision != base_revision:
        raise StaleTextError(row.title)
    row.state = state_after(row.state, body)
    row.revision += 1
    _add_text(session, row, body, author_id=author_id, reason=reason, created_at=now)
    return row.revision


def revisions(session: Session, section_id: int) -> tuple[Revision, ...]:
    """Return a section's revisions, newest first."""
    return _REVISIONS.all(session, section_id=section_id)


def revision(session: Session, section_id: int, number: int) -> Revision:
    """Return one revision of a section.

    Raises:
        NotFoundError: There is no such revision.
    """
    missing = f"This section has no revision {number}."
    return _REVISIONS.one(session, missing, section_id=section_id, revision=number)


def save_unsaved(
    session: Session, section_id: int, person_id: int, *, unsaved: UnsavedText
) -> None:
    """Store a rejected text; each person has at most one per section."""
    key = {"section_id": section_id, "person_id": person_id}
    upsert(session, SectionDraftRow, key, values_of(unsaved, SectionDraftRow))


def unsaved(session: Session, section_id: int, person_id: int) -> UnsavedText | None:
    """Return a person's unsaved text for a section."""
    return _UNSAVED.first(session, section_id=section_id, person_id=person_id)


def delete_unsaved(session: Session, section_id: int, person_id: int) -> None:
    """Delete a person's unsaved text for a section."""
    delete_rows(session, SectionDraftRow, section_id=section_id, person_id=person_id)


def add(session: Session, paper_id: int, new: Section) -> int:
    """Store a new section and return its id; its key must be free."""
    return insert_record(session, SectionRow, new, paper_id=paper_id)


def update(session: Session, section: StoredSection, **values: Any) -> None:
    """Update a section with optimistic locking.

    Raises:
        StaleVersionError: It has changed since ``section`` was read.
    """
    update_versioned(session, SectionRow, section, stale=_CHANGED, **values)


def remove(session: Session, section: StoredSection) -> None:
    """Mark a section as removed, as of its last update."""
    update(
        session, section, removed_at=session.get_one(SectionRow, section.id).updated_at
    )


def reorder(session: Session, section_ids: Sequence[int]) -> None:
    """Put the sections into this order; the caller holds the group's lock."""
    for position, section_id in enumerate(section_ids, start=1):
        update_rows(session, SectionRow, {"position": position}, id=section_id)


def save(
    session: Session,
    paper_id: int,
    section: Section,
    parties: Directory,
    row: SectionRow | None,
) -> None:
    """Insert or update a section from imported data.

    New text becomes a new revision. A section whose owner is not in the group is left
    unassigned.
    """
    person_id, cluster_id = parties.find(section.owner)
    values = values_of(section, SectionRow, leave={"revision"})
    values |= {"owner_person_id": person_id, "owner_cluster_id": cluster_id}
    before = None
    number = section.revision
    if row is None:
        row = SectionRow(paper_id=paper_id, revision=number, **values)
        session.add(row)
        session.flush()
    else:
        before = None if section.body is None else _text(session, row)
        number = max(row.revision + 1, number)
        row.sqlmodel_update(values | {"version": row.version + 1})
    row.removed_at = (row.removed_at or row.updated_at) if section.is_removed else None
    if section.body is not None and section.body != before:
        row.revision = number
        _add_text(session, row, section.body)
    session.flush()


def _add_text(session: Session, row: SectionRow, body: str, **extra: object) -> None:
    text = {"revision": row.revision, "body": body, "sha256": digest(body)}
    insert_row(session, SectionRevisionRow, section_id=row.id, **text, **extra)


def _text(session: Session, row: SectionRow) -> str | None:
    newest = {"section_id": row.id, "revision": row.revision}
    return next(iter(column(session, SectionRevisionRow.body, **newest)), None)


def _lock(session: Session, section_id: int) -> tuple[SectionRow, str | None]:
    """Lock a section's row until the commit, and return it with its text."""
    row = session.get(
        SectionRow, section_id, populate_existing=True, with_for_update=True
    )
    if row is None:
        raise NotFoundError(_NOT_FOUND)
    return row, _text(session, row)


def _load(session: Session, **where: Any) -> list[tuple[SectionRow, str | None]]:
    shape, values = split_filters(where)
    return list(session.exec(_statement(shape), params=values))


@cache
def _statement(shape: FilterShape) -> Any:
    columns = {**sa.inspect(SectionRow).local_table.c, "sig_id": WhitePaperRow.sig_id}
    return (
        select(SectionRow, SectionRevisionRow.body)
        .join(WhitePaperRow, col(WhitePaperRow.id) == SectionRow.paper_id)
        .outerjoin(
            SectionRevisionRow,
            (col(SectionRevisionRow.section_id) == SectionRow.id)
            & (col(SectionRevisionRow.revision) == SectionRow.revision),
        )
        .where(*conditions(columns, shape))
        .order_by(col(SectionRow.position), col(SectionRow.id))
        .execution_options(populate_existing=True)
    )


def _section(row: SectionRow, body: str | None, *, parties: Directory) -> Section:
    owner = parties.key_of(row.owner_person_id, row.owner_cluster_id)
    return record_of(
        Section,
        row,
        owner=owner,
        owner_name=parties.names[owner] if owner else None,
        body=body,
        is_removed=row.removed_at is not None,
    )


def _stored_section(
    row: SectionRow, body: str | None, *, parties: Directory
) -> StoredSection:
    section = _section(row, body, parties=parties)
    was_assigned = (row.owner_person_id or row.owner_cluster_id) is not None
    has_lost_owner = was_assigned and section.owner is None
    return record_of(StoredSection, row, section=section, has_lost_owner=has_lost_owner)
