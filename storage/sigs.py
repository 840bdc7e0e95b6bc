"""Groups: who they are, where they live in Slack, and the numbers they give out."""

from collections.abc import Collection, Sequence
from datetime import date
from functools import cache
from typing import Any
from zoneinfo import ZoneInfo

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.errors import InvalidInputError, NotFoundError, StaleVersionError
from bot.domain.permissions import Actor
from bot.domain.references import Kind
from bot.domain.sigs import Objectives, Person, PersonState, Sig, SigState
from storage.conditions import Before, Not
from storage.mapping import record_of, values_of
from storage.queries import Query, column, through
from storage.statements import (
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
)

_NO_GROUP = "There is no such group."
_GROUPS = Query(Sig, SigRow)
_OF_PEOPLE = Query(
    lambda row: record_of(Sig, row.sig),
    MembershipRow,
    **through(MembershipRow.person_id, PersonRow.team_id, PersonRow.user_id),
    person=(MembershipRow.person_id, PersonRow),
    sig=(MembershipRow.sig_id, SigRow),
)
_OBJECTIVES = Query(Objectives, SigObjectivesRow, "revision")


def add(session: Session, sig: Sig) -> Sig:
    """Store a new group and return it with its id.

    Raises:
        InvalidInputError: its channel belongs to another group.
    """
    _require_free(session, sig.team_id, sig.channel_id)
    return get(session, insert_record(session, SigRow, sig))


def get(session: Session, sig_id: int) -> Sig:
    """Return a group.

    Raises:
        NotFoundError: there is none with this id.
    """
    return _GROUPS.one(session, _NO_GROUP, id=sig_id)


def ids(session: Session) -> Sequence[int]:
    """Return the ids of all groups."""
    return column(session, SigRow.id)


def all_sigs(session: Session, these: Collection[int] | None = None) -> tuple[Sig, ...]:
    """Return all groups, or those with these ids, oldest first."""
    return _GROUPS.all(session) if these is None else _GROUPS.all(session, id=these)


def chosen(session: Session, sig_id: int | None) -> Sig | None:
    """Return the group that the operator names, else the only one, if there is any.

    Raises:
        NotFoundError: there is no such group, or several and none was named.
    """
    if sig_id is not None:
        return get(session, sig_id)
    known = all_sigs(session)
    if len(known) > 1:
        names = ", ".join(f"{sig.id} ({sig.name})" for sig in known)
        raise NotFoundError(f"There are several groups; choose one with --sig: {names}")
    return known[0] if known else None


def by_channel(session: Session, team_id: str, channel_id: str) -> Sig | None:
    """Return the group whose main channel this is."""
    return _GROUPS.first(session, team_id=team_id, channel_id=channel_id)


def of_person(session: Session, team_id: str, user_id: str) -> tuple[Sig, ...]:
    """Return the groups that the Slack user belongs to, oldest first."""
    return _OF_PEOPLE.all(session, team_id=team_id, user_id=user_id)


def acting(
    session: Session, team_id: str, user_id: str
) -> list[tuple[Sig, Person, Actor]]:
    """Return the same, each with the person as it sees them while they are active."""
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
    """Say whether a channel is the home of a group or that of its chairs."""
    home = _GROUPS.first(session, channel_id=channel_id)
    return bool(home or _GROUPS.first(session, chairs_channel_id=channel_id))


def without_channel(session: Session) -> Sig | None:
    """Return the oldest group that has no channel yet, for example an imported one."""
    return _GROUPS.first(session, channel_id=None)


def homeless(session: Session, team_id: str) -> tuple[Sig, ...]:
    """Return the groups that a channel of the workspace may take in, oldest first.

    They have lost their channel, or never had one: then they are of no workspace,
    nobody in them is of another one, and no other has added the app.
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
    """Make a Slack channel the home of a group.

    Raises:
        NotFoundError: there is no such group.
        InvalidInputError: the channel belongs to another group.
    """
    sig = get(session, sig_id)
    if (sig.team_id, sig.channel_id) == (team_id, channel_id):
        return sig
    _require_free(session, team_id, channel_id)
    home = {"team_id": team_id, "channel_id": channel_id, "is_shared": is_shared}
    revise_rows(session, SigRow, home | {"state": SigState.ACTIVE}, id=sig_id)
    return get(session, sig_id)


def by_configured_channel(
    session: Session, team_id: str, channel_id: str
) -> Sig | None:
    """Return the group for which the operator's settings named this channel."""
    return _GROUPS.first(session, team_id=team_id, configured_channel_id=channel_id)


def configured(session: Session, team_id: str) -> tuple[Sig, ...]:
    """Return the groups that the operator's settings ever gave a channel."""
    return _GROUPS.all(session, team_id=team_id, configured_channel_id=Not(None))


def note_configured(session: Session, sig_id: int, channel_id: str) -> None:
    """Note which channel the operator's settings name for a group."""
    if _GROUPS.first(session, id=sig_id, configured_channel_id=channel_id) is None:
        update_rows(session, SigRow, {"configured_channel_id": channel_id}, id=sig_id)


def lock(session: Session, sig_id: int) -> Sig:
    """Return a group as it is now and let nobody else change it until the commit.

    Raises:
        NotFoundError: there is none with this id.
    """
    lock_rows(session, SigRow, id=sig_id)
    return get(session, sig_id)


def lock_gently(session: Session, sig_id: int) -> None:
    """Let nobody else reshape a group's clusters or its paper before the commit.

    The weaker of PostgreSQL's two locks: whoever only adds to the group meanwhile, if
    only to its audit trail, would otherwise wait for us while we wait for them.
    """
    query = select(SigRow.id).where(SigRow.id == sig_id)
    session.exec(query.with_for_update(key_share=True)).one()


def save(session: Session, changed: Sig) -> Sig:
    """Store what was decided about a group; its channel is the matter of ``bind``.

    Raises:
        NotFoundError: there is no such group.
        StaleVersionError: somebody else saved a newer version.
    """
    known = lock(session, changed.id)
    if known.version != changed.version:
        raise StaleVersionError(
            "Somebody else changed these settings since you opened the form. What you "
            "typed is still here: press Save again to see what they saved."
        )
    decided = values_of(changed, SigRow, leave={"team_id", "channel_id"})
    revise_rows(session, SigRow, decided, id=changed.id)
    return get(session, changed.id)


def follow(session: Session, team_id: str, *, old: str, new: str) -> bool:
    """Give the groups that use a channel its new id; say whether there were any."""
    moved = [
        revise_rows(session, SigRow, {name: new}, team_id=team_id, **{name: old})
        for name in ("channel_id", "chairs_channel_id")
    ]
    return any(moved)


def objectives(session: Session, sig_id: int) -> tuple[Objectives, ...]:
    """Return the texts of what a group was for, the newest last."""
    return _OBJECTIVES.all(session, sig_id=sig_id)


def add_objectives(
    session: Session, sig_id: int, text: str, *, set_on: date, author_id: int | None
) -> Objectives:
    """Store what a group is for from a day on; earlier texts stay."""
    known = objectives(session, sig_id)
    new = Objectives(
        revision=known[-1].revision + 1 if known else 1,
        text=text,
        set_on=set_on,
        author_id=author_id,
    )
    insert_record(session, SigObjectivesRow, new, sig_id=sig_id)
    return new


def keep_objectives(session: Session, sig: Sig, since: date | None = None) -> None:
    """Keep a text that came without an author, unless it is the newest one kept.

    Where no day is known, it holds since the group was saved last.
    """
    known = objectives(session, sig.id)
    if known and known[-1].text == sig.objectives:
        return
    if since is None:
        (saved,) = column(session, SigRow.updated_at, id=sig.id)
        since = saved.astimezone(ZoneInfo(sig.zone)).date()
    add_objectives(session, sig.id, sig.objectives, set_on=since, author_id=None)


def next_number(session: Session, sig_id: int, kind: Kind) -> int:
    """Take the group's next number of a kind, without gaps and without doubles.

    The counter is part of the caller's transaction: its row stays locked until that
    ends, and a rollback gives the number back. A database sequence would leave gaps.
    """
    row = {"sig_id": sig_id, "kind": kind.value, "last": 1}
    statement = _counting(insert(session, SigCounterRow))
    return int(session.connection().execute(statement, row).scalar_one())


def give_back(session: Session, sig_id: int, *, kind: Kind, number: int) -> None:
    """Return a number taken in this transaction that turned out not to be needed."""
    taken = {"sig_id": sig_id, "kind": kind.value, "last": number}
    update_rows(session, SigCounterRow, {"last": number - 1}, **taken)


def raise_counter(session: Session, sig_id: int, *, kind: Kind, number: int) -> None:
    """Let the numbers of a kind go on after ``number``."""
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
        message = f"This channel is already the home of {other.name}."
        raise InvalidInputError({"channel": message})


@cache
def _counting(new: Any) -> Any:
    key, last = ["sig_id", "kind"], new.table.c.last
    on = new.on_conflict_do_update(index_elements=key, set_={"last": last + 1})
    return on.returning(last)
