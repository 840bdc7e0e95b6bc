"""Reads successions, what clusters own, and what depends on a succession."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cache, partial
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.actions import ActionStatus
from bot.domain.common.permissions import Role
from bot.domain.common.references import RecordKind, label
from bot.domain.group.models import PersonState
from bot.domain.group.successions import (
    Dependent,
    DependentKind,
    Lineage,
    Succession,
)
from bot.domain.meetings import MeetingStatus
from bot.domain.mergers import ClusterAssets, OpenAction
from storage.common.conditions import Not
from storage.common.queries import Repository, TableQuery, column
from storage.group.directory import NAME
from storage.group.members import MEMBERS
from storage.group.successions import load_successions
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
    OfferState,
    PracticeRow,
    RecommendationPositionRow,
    RecommendationRow,
    SectionRow,
    SuccessionPartRow,
    SuccessionRow,
)

_ACTIONS = TableQuery(
    OpenAction, ActionItemRow, "number", owner=(ActionItemRow.owner_cluster_id, *NAME)
)
_SECTIONS = TableQuery(lambda row: row.title, SectionRow, "position")
OPEN = (ActionStatus.OPEN, ActionStatus.IN_PROGRESS, ActionStatus.BLOCKED)
_COMING = (MeetingStatus.SCHEDULED, MeetingStatus.IN_PROGRESS)
# Responses that only the cluster itself can give, with the number of their subject.
_RESPONSES: Mapping[DependentKind, tuple[Any, Any, RecordKind | None]] = {
    DependentKind.BALLOTS: (BallotRow, DecisionRow.number, RecordKind.DECISION),
    DependentKind.POSITIONS: (
        RecommendationPositionRow,
        RecommendationRow.number,
        RecordKind.RECOMMENDATION,
    ),
    DependentKind.CALLS: (CallAnswerRow, CallRow.id, None),
}


_NOT_FOUND = "I can't find that cluster change in this group."
_RECORDS = Repository(SuccessionRow, load_successions, _NOT_FOUND)
get, first = _RECORDS.get, _RECORDS.first


def has_undo_record(session: Session, succession_id: int) -> bool:
    """Return whether a succession recorded what it moved; imported ones did not."""
    return bool(column(session, SuccessionRow.id, id=succession_id, moved=Not(None)))


def assets_of(
    session: Session, sig_id: int, cluster_ids: Collection[int]
) -> ClusterAssets:
    """Return what these clusters own, except for networks and hubs."""
    people = partial(MEMBERS.rows, session, sig_id=sig_id, state=PersonState.ACTIVE)
    owned = partial(column, session, cluster_id=cluster_ids)
    return ClusterAssets(
        practices=len(owned(PracticeRow.id, number=Not(None))),
        people=len(people(cluster_id=cluster_ids)),
        externals=len(people(sponsor_cluster_id=cluster_ids, role=Role.EXTERNAL)),
        offers=len(owned(OfferRow.id, state=OfferState.OPEN)),
        actions=_ACTIONS.all(session, owner_cluster_id=cluster_ids, status=OPEN),
        sections=_SECTIONS.all(session, owner_cluster_id=cluster_ids),
    )


@dataclass(frozen=True, slots=True)
class ClusterReference:
    """A column that refers to a cluster, and how its rows move on a succession.

    ``identity`` is the column that identifies a row in the undo record. ``number`` and
    ``kind`` form its user-facing reference. ``moves`` selects the rows to transfer:
    open ones, never historical ones. With ``stays``, a row keeps its cluster if there
    is no heir, because it cannot or should not be without one. ``is_personal`` marks
    rows for which people select a cluster again after a split.
    """

    column: Any
    identity: str = "id"
    number: Any = None
    kind: RecordKind | None = None
    moves: Any = None
    stays: bool = False
    is_personal: bool = False


@cache
def cluster_references() -> Mapping[DependentKind, ClusterReference]:
    """Return the reference for each kind of item that a cluster can own."""
    upcoming = select(MeetingRow.id).where(col(MeetingRow.status).in_(_COMING))
    always, member = sa.true(), MembershipRow
    return {
        # Only drafts move, since they will be submitted for the new cluster.
        DependentKind.PRACTICES: ClusterReference(
            PracticeRow.cluster_id,
            number=PracticeRow.number,
            kind=RecordKind.PRACTICE,
            moves=col(PracticeRow.number).is_(None),
            stays=True,
            is_personal=True,
        ),
        DependentKind.ACTIONS: ClusterReference(
            ActionItemRow.owner_cluster_id,
            number=ActionItemRow.number,
            kind=RecordKind.ACTION,
            moves=col(ActionItemRow.status).in_(OPEN),
        ),
        DependentKind.CO_OWNED: ClusterReference(
            ActionCoOwnerRow.cluster_id, "action_id"
        ),
        DependentKind.ATTENDANCE: ClusterReference(
            AttendanceRow.cluster_id, number=MeetingRow.number, kind=RecordKind.MEETING
        ),
        DependentKind.AGENDA: ClusterReference(
            AgendaItemRow.presenter_cluster_id,
            moves=col(AgendaItemRow.meeting_id).in_(upcoming),
            stays=True,
        ),
        DependentKind.SECTIONS: ClusterReference(
            SectionRow.owner_cluster_id, moves=always
        ),
        DependentKind.PEOPLE: ClusterReference(
            member.cluster_id, "person_id", moves=always, is_personal=True
        ),
        DependentKind.EXTERNALS: ClusterReference(
            member.sponsor_cluster_id, "person_id", moves=always, stays=True
        ),
        DependentKind.OFFERS: ClusterReference(
            OfferRow.cluster_id,
            moves=col(OfferRow.state) == OfferState.OPEN,
            stays=True,
        ),
        DependentKind.PROPOSALS: ClusterReference(ClusterProposalRow.cluster_id),
    }


def dependents(
    session: Session, succession: Succession, *, lineage: Lineage
) -> tuple[Dependent, ...]:
    """Return the records that depend on a succession.

    For a cluster it created, that is everything it did not move there itself, including
    responses that an undo would delete. For an existing cluster, it is everything newer
    than the succession.
    """
    row = session.get_one(SuccessionRow, succession.id, populate_existing=True)
    moved, later = row.moved or {}, lineage.later_than(succession)
    created = list(moved.get("created", ()))
    ids = column(session, SuccessionPartRow.successor_id, succession_id=row.id)
    names = tuple(name for s in later for name in s.new_names)
    result = [Dependent(kind=DependentKind.SUCCESSIONS, count=len(later), names=names)]
    for category, link in cluster_references().items():
        table = link.column.class_
        identity = getattr(table, link.identity)
        query = sa.select(link.number if link.kind else identity).select_from(table)
        if category is DependentKind.ATTENDANCE:
            query = query.join(MeetingRow, col(MeetingRow.id) == table.meeting_id)
        is_newer = sa.and_(link.column.in_(ids), table.created_at > row.created_at)
        query = query.where(
            sa.or_(link.column.in_(created), is_newer),
            identity.not_in(moved_ids(moved, category)),
        )
        result.append(
            _dependent(session, category, query.order_by(identity), link.kind)
        )
    for category, (response, number, kind) in _RESPONSES.items():
        query = sa.select(number).join_from(number.class_, response)
        query = query.where(response.cluster_id.in_(created)).order_by(number)
        result.append(_dependent(session, category, query, kind))
    return tuple(d for d in result if d.count)


def moved_ids(moved: Mapping[str, Any], category: DependentKind) -> list[int]:
    """Return the ids of the rows of one kind that a succession moved."""
    if category is DependentKind.CO_OWNED:
        return [entry["action"] for entry in moved.get("co_owned", ())]
    return [row[0] for row in moved.get("rows", {}).get(category.key, ())]


def _dependent(
    session: Session,
    category: DependentKind,
    query: sa.Select[Any],
    kind: RecordKind | None,
) -> Dependent:
    numbers = session.connection().execute(query).scalars().all()
    names = tuple(label(kind, n) for n in numbers if kind and n)
    return Dependent(kind=category, count=len(numbers), names=names)
