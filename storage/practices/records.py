"""Storage of practices: drafts, status changes, revisions and working copies."""

from collections.abc import Mapping
from dataclasses import asdict, dataclass, replace
from functools import cache
from typing import Any

from sqlmodel import Session

from bot.domain.common.errors import StaleVersionError
from bot.domain.common.records import EnumField
from bot.domain.common.references import RecordKind, label
from bot.domain.practices import Visibility
from bot.domain.practices.content import FIELDS, PracticeContent
from bot.domain.practices.models import Practice, PracticeStatus, PublicationConsent
from storage.common.conditions import Not
from storage.common.mapping import read, record_of, values_of
from storage.common.queries import TableQuery, column, first_or_raise
from storage.common.statements import (
    add_links,
    delete_rows,
    insert,
    insert_record,
    lock_rows,
    revise_rows,
    update_rows,
    upsert,
)
from storage.group import sigs as sig_rows
from storage.group.networks import network_ids
from storage.group.themes import theme_ids
from storage.practices.queries import load
from storage.tables import (
    ConsentRow,
    PracticeEditRow,
    PracticeNetworkRow,
    PracticeRevisionRow,
    PracticeRow,
    PracticeThemeRow,
)

WORKFLOW = (
    *("status", "submitted_at", "accepted_at", "label", "is_ruling", "reason"),
    *("superseded_by", "unknown", "previous_revision"),
)
_STALE = (
    "Someone else has changed {name} in the meantime. Please open it again to see the "
    "latest version."
)
_CONSENTS = TableQuery(lambda row: row, ConsentRow, "-id")


def add_draft(session: Session, practice: Practice, nonce: str) -> Practice:
    """Insert a draft; a repeated nonce returns the existing one.

    Raises:
        InvalidInputError: A theme or network is unknown in the group.
    """
    names = ("sig_id", "number", "key", "cluster_id", "author_id", "revision")
    values = {name: getattr(practice, name) for name in names} | _workflow(practice)
    if practice.status is not PracticeStatus.DRAFT:
        values["submission_nonce"] = nonce
    statement = _ignore_repeated_nonce(insert(session, PracticeRow))
    new = session.connection().execute(statement, values | {"nonce": nonce}).scalar()
    if new is None:
        existing = load(session, sig_id=practice.sig_id, form=nonce)
        return first_or_raise(existing, "There is no such draft.")
    return _insert_revision(session, replace(practice, id=new))


def save_draft(session: Session, practice: Practice) -> Practice:
    """Save content: in place for a draft, otherwise as a new revision.

    Revisions of a submitted practice are immutable, so that what was reviewed can still
    be read.

    Raises:
        StaleVersionError: It has changed since ``practice`` was read.
        InvalidInputError: A theme or network is unknown in the group.
    """
    if practice.status is not PracticeStatus.DRAFT:
        return revise(session, practice, practice)
    return _change_draft(session, practice, {})


def submit(session: Session, practice: Practice, nonce: str) -> Practice:
    """Store a newly submitted practice, whether or not it was saved as a draft.

    A repeated nonce returns the first submission, and the number allocated for the
    repeat is released.

    Raises:
        StaleVersionError: It has been changed or submitted since it was read.
        InvalidInputError: A theme or network is unknown in the group.
    """
    sig_id = practice.sig_id
    number = practice.number
    if not practice.id:
        stored = add_draft(session, practice, nonce)
        if stored.number == number:
            return stored
        practice = replace(practice, id=stored.id, version=stored.version)
    changes = {"number": number, "submission_nonce": nonce}
    try:
        return _change_draft(session, practice, _workflow(practice) | changes)
    except StaleVersionError:
        first = by_nonce(session, sig_id, nonce)
        if first is None or first.status is PracticeStatus.DRAFT:
            raise
    if number is not None and number != first.number:
        sig_rows.release_number(
            session, sig_id, kind=RecordKind.PRACTICE, number=number
        )
    return first


def change_status(session: Session, before: Practice, after: Practice) -> Practice:
    """Store a status change; accepting also sets the accepted revision.

    Raises:
        StaleVersionError: It has changed since ``before`` was read.
    """
    _update_versioned(session, before, _workflow(after))
    return by_id(session, before.id)


def set_accepted_revision(
    session: Session, practice_id: int, revision: int | None
) -> None:
    """Move the accepted revision back, or clear it, when an acceptance is undone."""
    update_rows(session, PracticeRow, {"accepted_revision": revision}, id=practice_id)


def revise(session: Session, before: Practice, after: Practice) -> Practice:
    """Add a revision to a submitted practice, keeping the earlier ones.

    Raises:
        StaleVersionError: It has changed since ``before`` was read.
        InvalidInputError: A theme or network is unknown in the group.
    """
    after = replace(after, id=before.id, revision=before.revision + 1)
    changes = _workflow(after) | {"revision": after.revision}
    _update_versioned(session, before, changes)
    return _insert_revision(session, after)


def revise_accepted(
    session: Session, practice: Practice, content: PracticeContent
) -> Practice:
    """Add a revision and make it the printed one, without changing the status."""
    revised = revise(session, practice, replace(practice, content=content))
    set_accepted_revision(session, revised.id, revised.revision)
    return replace(revised, accepted_revision=revised.revision)


def restrict_to_group(session: Session, practice: Practice) -> None:
    """Make a practice's accepted revision visible to members only."""
    where = {"practice_id": practice.id, "revision": practice.accepted_revision}
    values = {"visibility": Visibility.SIG_ONLY}
    update_rows(session, PracticeRevisionRow, values, **where)


def by_nonce(session: Session, sig_id: int, nonce: str) -> Practice | None:
    """Return the practice that a form with this nonce made or submitted."""
    return next(iter(load(session, sig_id=sig_id, form=nonce)), None)


def get(session: Session, sig_id: int, number: int) -> Practice:
    """Return the practice with this number, with its newest text.

    Raises:
        NotFoundError: no practice has this number.
    """
    matches = load(session, sig_id=sig_id, number=number)
    return first_or_raise(
        matches, f"There is no practice {label(RecordKind.PRACTICE, number)}."
    )


def by_id(session: Session, practice_id: int, *, printable: bool = False) -> Practice:
    """Return a practice with its latest or, if ``printable``, accepted revision.

    Raises:
        NotFoundError: There is none with this id.
    """
    matches = load(session, printable=printable, id=practice_id)
    return first_or_raise(matches, "This practice no longer exists.")


def lock(session: Session, practice_id: int) -> Practice:
    """Lock a practice until the end of the transaction, and return it.

    This serialises duplicate deliveries of one click. SQLite allows only one writer
    anyway.

    Raises:
        NotFoundError: There is none with this id.
    """
    lock_rows(session, PracticeRow, id=practice_id)
    return by_id(session, practice_id)


def lock_draft(session: Session, sig_id: int, nonce: str) -> None:
    """Lock the draft with this nonce, if there is one."""
    lock_rows(session, PracticeRow, sig_id=sig_id, nonce=nonce)


def drafts_of(session: Session, sig_id: int, person_id: int) -> tuple[Practice, ...]:
    """Return a person's drafts, oldest first."""
    return load(
        session, sig_id=sig_id, author_id=person_id, status=PracticeStatus.DRAFT
    )


def list_numbered(session: Session, sig_id: int) -> tuple[Practice, ...]:
    """Return all numbered practices in order, each with its publishable revision.

    One with a pending edit is returned as accepted, with the accepted content.
    """
    return load(session, printable=True, sig_id=sig_id, number=Not(None))


def set_consent(
    session: Session,
    practice_id: int,
    person_id: int | None,
    consent: PublicationConsent,
    *,
    is_first: bool = False,
) -> None:
    """Store the author's consent; an earlier, different one is kept as evidence."""
    newest = None if is_first else _CONSENTS.first(session, practice_id=practice_id)
    withdrawal = {"withdrawn_on": consent.withdrawn_on}
    if (
        newest
        and newest.person_id == person_id
        and newest.withdrawn_on in {None, consent.withdrawn_on}
        and record_of(PublicationConsent, newest, **withdrawal) == consent
    ):
        update_rows(session, ConsentRow, withdrawal, id=newest.id)
    else:
        owner = {"practice_id": practice_id, "person_id": person_id}
        insert_record(session, ConsentRow, consent, **owner)


def _insert_revision(session: Session, practice: Practice) -> Practice:
    key = {"practice_id": practice.id, "revision": practice.revision}
    revision_id = insert_record(session, PracticeRevisionRow, practice.content, **key)
    return _with_links(session, practice, revision_id)


def _change_draft(
    session: Session, practice: Practice, changes: Mapping[str, Any]
) -> Practice:
    """Change the row of a draft, and its text in place."""
    changes = {**changes, "cluster_id": practice.cluster_id}
    _update_versioned(session, practice, changes, status=PracticeStatus.DRAFT)
    key = {"practice_id": practice.id, "revision": practice.revision}
    values = values_of(practice.content, PracticeRevisionRow)
    update_rows(session, PracticeRevisionRow, values, **key)
    stored = by_id(session, practice.id)
    previous = stored.content
    content = practice.content
    if (previous.themes, previous.networks) != (content.themes, content.networks):
        (revision_id,) = column(session, PracticeRevisionRow.id, **key)
        for table in (PracticeThemeRow, PracticeNetworkRow):
            delete_rows(session, table, revision_id=revision_id)
        return _with_links(session, practice, revision_id)
    return stored


def _with_links(session: Session, practice: Practice, revision_id: int) -> Practice:
    """Link a revision to its themes and networks, and return it reloaded."""
    owner = {"revision_id": revision_id}
    content = practice.content
    themes = theme_ids(session, practice.sig_id, content.themes)
    networks = network_ids(session, practice.sig_id, content.networks)
    add_links(session, PracticeThemeRow, owner, "theme_id", themes)
    add_links(session, PracticeNetworkRow, owner, "network_id", networks)
    return by_id(session, practice.id)


@cache
def _ignore_repeated_nonce(new: Any) -> Any:
    statement = new.on_conflict_do_nothing(index_elements=["sig_id", "nonce"])
    return statement.returning(PracticeRow.id)


def _workflow(practice: Practice) -> dict[str, Any]:
    values = {name: getattr(practice, name) for name in WORKFLOW}
    if practice.status is PracticeStatus.ACCEPTED:
        values["accepted_revision"] = practice.revision
    return values


def _update_versioned(
    session: Session, before: Practice, changes: Mapping[str, Any], **conditions: Any
) -> None:
    conditions |= {"id": before.id, "version": before.version}
    if not revise_rows(session, PracticeRow, changes, **conditions):
        name = before.ref if before.number else "this draft"
        raise StaleVersionError(_STALE.format(name=name))


@dataclass(frozen=True, slots=True, kw_only=True)
class WorkingCopy:
    """A person's working copy of a practice.

    ``version`` and ``revision`` are those of the practice when they started, or when
    they were last warned of someone else's change.
    """

    practice_id: int
    person_id: int
    version: int
    revision: int
    content: PracticeContent


def working_copy(
    session: Session, practice_id: int, person_id: int
) -> WorkingCopy | None:
    """Return a person's working copy, if any."""
    row = session.get(PracticeEditRow, (practice_id, person_id), populate_existing=True)
    if row is None:
        return None
    return record_of(WorkingCopy, row, content=_content(row.content))


def save_working_copy(session: Session, edit: WorkingCopy) -> None:
    """Insert or replace a person's working copy."""
    key = {"practice_id": edit.practice_id, "person_id": edit.person_id}
    versions = {"version": edit.version, "revision": edit.revision}
    upsert(session, PracticeEditRow, key, versions | {"content": asdict(edit.content)})


def delete_working_copy(session: Session, practice_id: int, person_id: int) -> None:
    """Delete a person's working copy."""
    delete_rows(session, PracticeEditRow, practice_id=practice_id, person_id=person_id)


def delete_draft(session: Session, practice: Practice) -> bool:
    """Delete a draft; submitted practices are never deleted.

    Returns:
        False if it has already been deleted, as after a double click.

    Raises:
        StaleVersionError: It has been saved or submitted since it was read.
    """
    conditions = {"id": practice.id, "version": practice.version}
    if delete_rows(session, PracticeRow, status=PracticeStatus.DRAFT, **conditions):
        return True
    if not column(session, PracticeRow.id, id=practice.id):
        return False
    message = "This draft has just been saved somewhere else. Please try again."
    raise StaleVersionError(message)


def _content(stored: dict[str, Any]) -> PracticeContent:
    """Deserialise a working copy; fields added since it was saved are empty."""
    values = {}
    for name, spec in FIELDS.items():
        if (value := stored.get(name)) is not None:
            is_choice = isinstance(spec.kind, EnumField)
            values[name] = spec.kind.of(value) if is_choice else read(value, spec.kind)
    return PracticeContent(**values)
