"""Successions read, what clusters have, and what would be lost or wrong without one."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cache, partial
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.actions import ActionStatus
from bot.domain.matching import OfferState
from bot.domain.meetings import MeetingStatus
from bot.domain.permissions import Role
from bot.domain.references import Kind, label
from bot.domain.sigs import PersonState
from bot.domain.successions import Dependent, Holding, Lineage, Part, Succession
from bot.domain.successions.plans import OpenAction, Stock
from storage.conditions import Not
from storage.directory import CLUSTERS, KEY, NAME
from storage.mapping import record_of
from storage.members import MEMBERS
from storage.queries import Query, Records, column, through
from storage.tables import (
    ActionCoOwnerRow,
    ActionItemRow,
    AgendaItemRow,
    AttendanceRow,
    BallotRow,
    CallAnswerRow,
    CallRow,
    ClusterProposalRow,
    DecisionRow,
    MeetingRow,
    MembershipRow,
    OfferRow,
    PracticeRow,
    RecommendationPositionRow,
    RecommendationRow,
    SectionRow,
    SuccessionPartRow,
    SuccessionRow,
)

_SUCCESSIONS = Query(Succession, SuccessionRow)
PARTS = Query(
    lambda row: record_of(
        Part, row, predecessor=row.old or "", successor=row.new or ""
    ),
    SuccessionPartRow,
    old=(SuccessionPartRow.predecessor_id, *KEY),
    new=(SuccessionPartRow.successor_id, *KEY),
    **through(
        SuccessionPartRow.succession_id, SuccessionRow.sig_id, SuccessionRow.undone_at
    ),
)
_ACTIONS = Query(
    OpenAction, ActionItemRow, "number", owner=(ActionItemRow.owner_cluster_id, *NAME)
)
_SECTIONS = Query(lambda row: row.title, SectionRow, "position")
OPEN = (ActionStatus.OPEN, ActionStatus.IN_PROGRESS, ActionStatus.BLOCKED)
_COMING = (MeetingStatus.SCHEDULED, MeetingStatus.IN_PROGRESS)
# What only a cluster itself can have said, and the number of what it was about.
_SAYING: Mapping[Holding, tuple[Any, Any, Kind | None]] = {
    Holding.BALLOTS: (BallotRow, DecisionRow.number, Kind.DECISION),
    Holding.POSITIONS: (
        RecommendationPositionRow,
        RecommendationRow.number,
        Kind.RECOMMENDATION,
    ),
    Holding.CALLS: (CallAnswerRow, CallRow.id, None),
}


def all_successions(
    session: Session, sig_id: int, *, undone: bool = False
) -> tuple[Succession, ...]:
    """Return the successions of a group in the order in which they were made.

    Those that were taken back only if ``undone``.
    """
    return _load(session, sig_id, **{} if undone else {"undone_at": None})


def lineage(session: Session, sig_id: int) -> Lineage:
    """Return who follows whom in a group, with the names of its clusters."""
    names = {row.key: row.name for row in CLUSTERS.rows(session, sig_id=sig_id)}
    return Lineage(all_successions(session, sig_id), names)


def _load(session: Session, sig_id: int, **where: Any) -> tuple[Succession, ...]:
    rows = _SUCCESSIONS.rows(session, sig_id=sig_id, **where)
    parts = PARTS.by(session, "succession_id", succession_id=[row.id for row in rows])
    return tuple(record_of(Succession, row, parts=parts[row.id]) for row in rows)


_NONE = "There is no such change of clusters in this group."
_KEPT = Records(SuccessionRow, _load, _NONE)
get, first = _KEPT.get, _KEPT.first


def is_made_here(session: Session, succession_id: int) -> bool:
    """Whether it is known what a succession moved: one of a file moved nothing."""
    return bool(column(session, SuccessionRow.id, id=succession_id, moved=Not(None)))


def stock(session: Session, sig_id: int, cluster_ids: Collection[int]) -> Stock:
    """Return what clusters have; their networks and hubs are in their profiles."""
    people = partial(MEMBERS.rows, session, sig_id=sig_id, state=PersonState.ACTIVE)
    theirs = partial(column, session, cluster_id=cluster_ids)
    return Stock(
        practices=len(theirs(PracticeRow.id, number=Not(None))),
        people=len(people(cluster_id=cluster_ids)),
        externals=len(people(sponsor_cluster_id=cluster_ids, role=Role.EXTERNAL)),
        offers=len(theirs(OfferRow.id, state=OfferState.OPEN)),
        actions=_ACTIONS.all(session, owner_cluster_id=cluster_ids, status=OPEN),
        sections=_SECTIONS.all(session, owner_cluster_id=cluster_ids),
    )


@dataclass(frozen=True, slots=True)
class Link:
    """A column that names a cluster, and how its rows move when that ends.

    ``identity`` is the column by which the record of what moved knows a row; ``number``
    and ``kind`` are what people call it. What is open ``moves``, never what is past.
    It ``stays`` without an heir, because such a row cannot be without a cluster or
    should not lose it; ``is_personal`` where people choose anew after a split.
    """

    column: Any
    identity: str = "id"
    number: Any = None
    kind: Kind | None = None
    moves: Any = None
    stays: bool = False
    is_personal: bool = False


@cache
def links() -> Mapping[Holding, Link]:
    """Return what can belong to a cluster."""
    coming = select(MeetingRow.id).where(col(MeetingRow.status).in_(_COMING))
    always, places = sa.true(), MembershipRow
    return {
        # A draft is nobody's practice yet: it is submitted for the new cluster.
        Holding.PRACTICES: Link(
            PracticeRow.cluster_id,
            number=PracticeRow.number,
            kind=Kind.PRACTICE,
            moves=col(PracticeRow.number).is_(None),
            stays=True,
            is_personal=True,
        ),
        Holding.ACTIONS: Link(
            ActionItemRow.owner_cluster_id,
            number=ActionItemRow.number,
            kind=Kind.ACTION,
            moves=col(ActionItemRow.status).in_(OPEN),
        ),
        Holding.CO_OWNED: Link(ActionCoOwnerRow.cluster_id, "action_id"),
        Holding.ATTENDANCE: Link(
            AttendanceRow.cluster_id, number=MeetingRow.number, kind=Kind.MEETING
        ),
        Holding.AGENDA: Link(
            AgendaItemRow.presenter_cluster_id,
            moves=col(AgendaItemRow.meeting_id).in_(coming),
            stays=True,
        ),
        Holding.SECTIONS: Link(SectionRow.owner_cluster_id, moves=always),
        Holding.PEOPLE: Link(
            places.cluster_id, "person_id", moves=always, is_personal=True
        ),
        Holding.EXTERNALS: Link(
            places.sponsor_cluster_id, "person_id", moves=always, stays=True
        ),
        Holding.OFFERS: Link(
            OfferRow.cluster_id,
            moves=col(OfferRow.state) == OfferState.OPEN,
            stays=True,
        ),
        Holding.PROPOSALS: Link(ClusterProposalRow.cluster_id),
    }


def dependents(
    session: Session, succession: Succession, *, lineage: Lineage
) -> tuple[Dependent, ...]:
    """Return what depends on a succession.

    On a cluster that it made everything depends that it did not bring along itself;
    on one that was there before, what is newer than the succession. What a cluster
    said would be gone with it.
    """
    row = session.get_one(SuccessionRow, succession.id, populate_existing=True)
    moved, later = row.moved or {}, lineage.later_than(succession)
    created = list(moved.get("created", ()))
    ids = column(session, SuccessionPartRow.successor_id, succession_id=row.id)
    names = tuple(name for each in later for name in each.new_names)
    found = [Dependent(holding=Holding.SUCCESSIONS, count=len(later), names=names)]
    for holding, link in links().items():
        table = link.column.class_
        identity = getattr(table, link.identity)
        query = sa.select(link.number if link.kind else identity).select_from(table)
        if holding is Holding.ATTENDANCE:
            query = query.join(MeetingRow, col(MeetingRow.id) == table.meeting_id)
        is_newer = sa.and_(link.column.in_(ids), table.created_at > row.created_at)
        query = query.where(
            sa.or_(link.column.in_(created), is_newer),
            identity.not_in(brought(moved, holding)),
        )
        found.append(_counted(session, holding, query.order_by(identity), link.kind))
    for holding, (said, number, kind) in _SAYING.items():
        query = sa.select(number).join_from(number.class_, said)
        query = query.where(said.cluster_id.in_(created)).order_by(number)
        found.append(_counted(session, holding, query, kind))
    return tuple(each for each in found if each.count)


def brought(moved: Mapping[str, Any], holding: Holding) -> list[int]:
    """Return the ids of the rows of one kind that a succession moved."""
    if holding is Holding.CO_OWNED:
        return [each["action"] for each in moved.get("co_owned", ())]
    return [row[0] for row in moved.get("rows", {}).get(holding.key, ())]


def _counted(
    session: Session, holding: Holding, query: sa.Select[Any], kind: Kind | None
) -> Dependent:
    numbers = session.connection().execute(query).scalars().all()
    names = tuple(label(kind, each) for each in numbers if kind and each)
    return Dependent(holding=holding, count=len(numbers), names=names)
