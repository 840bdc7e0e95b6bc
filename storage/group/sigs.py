"""Groups, their Slack channels and their record number counters."""

from collections.abc import Collection, Sequence
from datetime import date
from functools import cache
from typing import Any
from zoneinfo import ZoneInfo

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.common.errors import InvalidInputError, NotFoundError, StaleVersionError
from bot.domain.common.permissions import Actor
from bot.domain.common.references import RecordKind
from bot.domain.group.models import Objectives, Person, PersonState, Sig, SigState
from storage.common.conditions import Before, Not
from storage.common.mapping import record_of, values_of
from storage.common.queries import TableQuery, column, through
from storage.common.statements import (
    insert,
    insert_new,
    insert_record,
    lock_rows,
    revise_rows,
    update_rows,
)
from storage.tables import (
    InstallationRow,
    MembershipRow,
    PersonRow,
    SigCounterRow,
    SigObjectivesRow,
    SigRow,
    WhitePaperRow,
)

_NO_GROUP = "I can't find that group."
_GROUPS = TableQuery(Sig, SigRow)
_OF_PEOPLE = TableQuery(
    lambda row: record_of(Sig, row.sig),
    MembershipRow,
    **through(MembershipRow.person_id, PersonRow.team_id, PersonRow.user_id),
    person=(MembershipRow.person_id, PersonRow),
    sig=(MembershipRow.sig_id, SigRow),
)
_OBJECTIVES = TableQuery(Objectives, SigObjectivesRow, "revision")


def add(session: Session, sig: Sig) -> Sig:
    """Store a new group and return it with its id.

    Raises:
        InvalidInputError: Its channel belongs to another group.
    """
    _require_free(session, sig.team_id, sig.channel_id)
    return get(session, insert_record(session, SigRow, sig))


def get(session: Session, sig_id: int) -> Sig:
    """Return a group.

    Raises:
        NotFoundError: The id is unknown.
    """
    return _GROUPS.one(session, _NO_GROUP, id=sig_id)


def ids(session: Session) -> Sequence[int]:
    """Return the ids of all groups."""
    return column(session, SigRow.id)


def all_sigs(
    session: Session, sig_ids: Collection[int] | None = None
) -> tuple[Sig, ...]:
    """Return all groups, or those with these ids, oldest first."""
    return _GROUPS.all(session) if sig_ids is None else _GROUPS.all(session, id=sig_ids)


def find_or_only(session: Session, sig_id: int | None) -> Sig | None:
    """Return the group with this id, or else the only group, if any.

    Raises:
        NotFoundError: The id is unknown, or none was given and there are several.
    """
    if sig_id is not None:
        return get(session, sig_id)
    groups = all_sigs(session)
    if len(groups) > 1:
        names = ", ".join(f"{sig.id} ({sig.name})" for sig in groups)
        raise NotFoundError(f"There are several groups; choose one with --sig: {names}")
    return groups[0] if groups else None


def by_channel(session: Session, team_id: str, channel_id: str) -> Sig | None:
    """Return the group whose main channel this is."""
    return _GROUPS.first(session, team_id=team_id, channel_id=channel_id)


def of_person(session: Session, team_id: str, user_id: str) -> tuple[Sig, ...]:
    """Return the groups that the Slack user belongs to, oldest first."""
    return _OF_PEOPLE.all(session, team_id=team_id, user_id=user_id)


def memberships_of(
    session: Session, team_id: str, user_id: str
) -> list[tuple[Sig, Person, Actor]]:
    """Return an active Slack user's groups, each with their person and role."""
    return [
        (record_of(Sig, row.sig), record_of(Person, row.person), record_of(Actor, row))
        for row in _OF_PEOPLE.rows(session, team_id=team_id, user_id=user_id)
        if row.person.state is PersonState.ACTIVE
    ]


def of_team(session: Session, team_id: str) -> tuple[Sig, ...]:
    """Return the groups of a workspace, oldest first."""
    return _GROUPS.all(session, team_id=team_id)


def by_chairs_channel(
    session: Session, team_id: str, channel_id: str
) -> tuple[Sig, ...]:
    """Return the groups whose chairs use this private channel."""
    return _GROUPS.all(session, team_id=team_id, chairs_channel_id=channel_id)


def is_used(session: Session, channel_id: str) -> bool:
    """Return whether a channel is any group's main or chairs' channel."""
    main = _GROUPS.first(session, channel_id=channel_id)
    return bool(main or _GROUPS.first(session, chairs_channel_id=channel_id))


def without_channel(session: Session) -> Sig | None:
    """Return the oldest group that has no channel yet, for example an imported one."""
    return _GROUPS.first(session, channel_id=None)


def movable(session: Session, team_id: str) -> tuple[Sig, ...]:
    """Return the groups that can move to a channel in this workspace, oldest first.

    These have lost their channel or never had one. The latter qualify only if none of
    their members is from another workspace and no other has installed the app.
    """
    elsewhere = (
        select(MembershipRow.sig_id)
        .join(PersonRow, col(PersonRow.id) == MembershipRow.person_id)
        .where(MembershipRow.sig_id == SigRow.id, PersonRow.team_id != team_id)
        .correlate(SigRow)
        .exists()
    )
    lost = sa.and_(
        col(SigRow.team_id) == team_id, col(SigRow.state) == SigState.ARCHIVED
    )
    others = select(InstallationRow).where(InstallationRow.team_id != team_id).exists()
    new = sa.and_(col(SigRow.team_id).is_(None), ~elsewhere, ~others)
    query = select(SigRow).where(sa.or_(lost, new)).order_by(col(SigRow.id))
    return tuple(record_of(Sig, row) for row in session.exec(query))


def bind(
    session: Session,
    sig_id: int,
    *,
    team_id: str,
    channel_id: str,
    is_shared: bool = False,
) -> Sig:
    """Make a Slack channel a group's main channel.

    Raises:
        NotFoundError: The id is unknown.
        InvalidInputError: The channel belongs to another group.
    """
    sig = get(session, sig_id)
    if (sig.team_id, sig.channel_id) == (team_id, channel_id):
        return sig
    _require_free(session, team_id, channel_id)
    values = {"team_id": team_id, "channel_id": channel_id, "is_shared": is_shared}
    revise_rows(session, SigRow, values | {"state": SigState.ACTIVE}, id=sig_id)
    return get(session, sig_id)


def by_configured_channel(
    session: Session, team_id: str, channel_id: str
) -> Sig | None:
    """Return the group that the server configuration assigned to this channel."""
    return _GROUPS.first(session, team_id=team_id, configured_channel_id=channel_id)


def configured(session: Session, team_id: str) -> tuple[Sig, ...]:
    """Return the groups whose channel once came from the server configuration."""
    return _GROUPS.all(session, team_id=team_id, configured_channel_id=Not(None))


def set_configured_channel(session: Session, sig_id: int, channel_id: str) -> None:
    """Record which channel the server configuration names for a group."""
    if _GROUPS.first(session, id=sig_id, configured_channel_id=channel_id) is None:
        update_rows(session, SigRow, {"configured_channel_id": channel_id}, id=sig_id)


def lock(session: Session, sig_id: int) -> Sig:
    """Lock a group until the transaction commits, and return it.

    Raises:
        NotFoundError: The id is unknown.
    """
    lock_rows(session, SigRow, id=sig_id)
    return get(session, sig_id)


def lock_weakly(session: Session, sig_id: int) -> None:
    """Lock a group against concurrent changes to its clusters or paper.

    This uses PostgreSQL's weaker row lock. With the stronger one, a transaction that
    merely inserts a row for the group, such as an audit event, could deadlock with us.
    """
    query = select(SigRow.id).where(SigRow.id == sig_id)
    session.exec(query.with_for_update(key_share=True)).one()


def save(session: Session, sig: Sig) -> Sig:
    """Update a group's settings; use ``bind`` to change its channel.

    Raises:
        NotFoundError: The id is unknown.
        StaleVersionError: It has been modified since it was read.
    """
    stored = lock(session, sig.id)
    if stored.version != sig.version:
        raise StaleVersionError(
            "Someone else changed these settings while you were editing. Your changes "
            "are still here; select Save again to see theirs."
        )
    values = values_of(sig, SigRow, leave={"team_id", "channel_id"})
    revise_rows(session, SigRow, values, id=sig.id)
    return get(session, sig.id)


def change_channel_id(session: Session, team_id: str, *, old: str, new: str) -> bool:
    """Replace a channel's id in all groups; return whether any used it."""
    moved = [
        revise_rows(session, SigRow, {name: new}, team_id=team_id, **{name: old})
        for name in ("channel_id", "chairs_channel_id")
    ]
    return any(moved)


def objectives(session: Session, sig_id: int) -> tuple[Objectives, ...]:
    """Return the revisions of a group's objectives, oldest first."""
    return _OBJECTIVES.all(session, sig_id=sig_id)


def add_objectives(
    session: Session, sig_id: int, text: str, *, set_on: date, author_id: int | None
) -> Objectives:
    """Add a revision of a group's objectives."""
    revisions = objectives(session, sig_id)
    new = Objectives(
        revision=revisions[-1].revision + 1 if revisions else 1,
        text=text,
        set_on=set_on,
        author_id=author_id,
    )
    insert_record(session, SigObjectivesRow, new, sig_id=sig_id)
    return new


def archive_objectives(session: Session, sig: Sig, since: date | None = None) -> None:
    """Add the current objectives as an authorless revision, unless already stored.

    The date defaults to when the group was last saved.
    """
    revisions = objectives(session, sig.id)
    if revisions and revisions[-1].text == sig.objectives:
        return
    if since is None:
        (saved,) = column(session, SigRow.updated_at, id=sig.id)
        since = saved.astimezone(ZoneInfo(sig.zone)).date()
    add_objectives(session, sig.id, sig.objectives, set_on=since, author_id=None)


def next_number(session: Session, sig_id: int, kind: RecordKind) -> int:
    """Allocate the group's next number of a kind, without gaps or duplicates.

    The counter is part of the caller's transaction: its row stays locked until that
    ends, and a rollback releases the number. A database sequence would leave gaps.
    """
    row = {"sig_id": sig_id, "kind": kind.value, "last": 1}
    statement = _increment_statement(insert(session, SigCounterRow))
    return int(session.connection().execute(statement, row).scalar_one())


def release_number(
    session: Session, sig_id: int, *, kind: RecordKind, number: int
) -> None:
    """Release an unused number that was allocated in this transaction."""
    where = {"sig_id": sig_id, "kind": kind.value, "last": number}
    update_rows(session, SigCounterRow, {"last": number - 1}, **where)


def raise_counter(
    session: Session, sig_id: int, *, kind: RecordKind, number: int
) -> None:
    """Ensure that the next number allocated is higher than ``number``."""
    key = {"sig_id": sig_id, "kind": kind.value}
    insert_new(session, SigCounterRow, last=number, **key)
    update_rows(session, SigCounterRow, {"last": number}, last=Before(number), **key)


def _require_free(
    session: Session, team_id: str | None, channel_id: str | None
) -> None:
    if team_id is None or channel_id is None:
        return
    other = by_channel(session, team_id, channel_id)
    if other is not None:
        message = f"This channel is already used by {other.name}."
        raise InvalidInputError({"channel": message})


@cache
def _increment_statement(statement: Any) -> Any:
    key = ["sig_id", "kind"]
    last = statement.table.c.last
    upsert = statement.on_conflict_do_update(
        index_elements=key, set_={"last": last + 1}
    )
    return upsert.returning(last)


def apply_to_paper(session: Session, sig: Sig) -> None:
    """Give the group's white paper, if it has one, the group's licence and language."""
    values = {"licence": sig.licence, "language": sig.language}
    revise_rows(session, WhitePaperRow, values, sig_id=sig.id)
