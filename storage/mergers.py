"""Cluster successions: their history, the rows they moved, and undo."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime
from functools import cache, partial
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.actions import ActionStatus
from bot.domain.common.permissions import Role
from bot.domain.common.references import RecordKind, label
from bot.domain.group.clusters import Cluster, OrganisationStatus
from bot.domain.group.models import PersonState
from bot.domain.group.successions import (
    Dependent,
    DependentKind,
    Lineage,
    Succession,
    SuccessionKind,
    SuccessionPlan,
)
from bot.domain.meetings import UPCOMING, MeetingStatus
from bot.domain.mergers import (
    ClusterAssets,
    OpenAction,
    combined_hubs,
    combined_networks,
    heir,
)
from storage.common.conditions import Not
from storage.common.queries import Repository, TableQuery, column
from storage.common.statements import (
    delete_rows,
    insert_record,
    insert_row,
    revise_rows,
    update_rows,
)
from storage.group.directory import CLUSTERS, NAME
from storage.group.members import MEMBERS
from storage.group.networks import network_ids
from storage.group.successions import load_successions
from storage.tables import (
    ActionCoOwnerRow,
    ActionItemRow,
    AgendaItemRow,
    AttendanceRow,
    BallotRow,
    CallAnswerRow,
    CallRow,
    ClusterNetworkRow,
    ClusterProposalRow,
    ClusterRow,
    DecisionRow,
    MeetingRow,
    MembershipRow,
    OfferRow,
    OfferState,
    OrganisationRow,
    PracticeRow,
    RecommendationPositionRow,
    RecommendationRow,
    SectionRow,
    SuccessionPartRow,
    SuccessionRow,
)
from storage.tables.columns import Json

_ACTIONS = TableQuery(
    OpenAction, ActionItemRow, "number", owner=(ActionItemRow.owner_cluster_id, *NAME)
)
_SECTIONS = TableQuery(lambda row: row.title, SectionRow, "position")
OPEN = (ActionStatus.OPEN, ActionStatus.IN_PROGRESS, ActionStatus.BLOCKED)
_UNFINISHED = (*sorted(UPCOMING), MeetingStatus.IN_PROGRESS)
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
get = _RECORDS.get
first = _RECORDS.first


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
    upcoming = select(MeetingRow.id).where(col(MeetingRow.status).in_(_UNFINISHED))
    always = sa.true()
    member = MembershipRow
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


def has_undo_record(session: Session, succession_id: int) -> bool:
    """Return whether a succession recorded what it moved; imported ones did not."""
    return bool(column(session, SuccessionRow.id, id=succession_id, moved=Not(None)))


def dependents(
    session: Session, succession: Succession, *, lineage: Lineage
) -> tuple[Dependent, ...]:
    """Return the records that depend on a succession.

    For a cluster it created, that is everything it did not move there itself, including
    responses that an undo would delete. For an existing cluster, it is everything newer
    than the succession.
    """
    row = session.get_one(SuccessionRow, succession.id, populate_existing=True)
    moved = row.moved or {}
    later = lineage.later_than(succession)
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


def add(
    session: Session, sig_id: int, succession: Succession, *, moved: Json | None = None
) -> Succession:
    """Store a succession and mark its predecessors as merged."""
    extra = {"sig_id": sig_id, "moved": moved}
    new_id = insert_record(session, SuccessionRow, succession, **extra)
    ids = {row.key: row.id for row in CLUSTERS.rows(session, sig_id=sig_id)}
    for part in succession.parts:
        pair_ids = {
            "predecessor_id": ids[part.predecessor],
            "successor_id": ids[part.successor],
        }
        insert_record(
            session, SuccessionPartRow, part, succession_id=new_id, **pair_ids
        )
    _set_status(session, sig_id, succession, OrganisationStatus.MERGED)
    return get(session, sig_id, new_id)


def _set_status(
    session: Session, sig_id: int, succession: Succession, status: OrganisationStatus
) -> None:
    ended = {"sig_id": sig_id, "key": succession.predecessors}
    revise_rows(session, OrganisationRow, {"status": status}, **ended)


def move(
    session: Session,
    sig_id: int,
    plan: SuccessionPlan,
    *,
    old: Sequence[Cluster],
    new: Sequence[Cluster],
    created: Collection[int],
) -> Json:
    """Transfer the old clusters' items to the heir and return the undo record."""
    ids = [cluster.id for cluster in old]
    successor = heir(plan.kind, new, plan.heir)
    left = plan.left
    is_split = plan.kind is SuccessionKind.SPLIT
    moved: Json = {"created": sorted(created), "rows": {}, "co_owned": []}
    for kind, link in cluster_references().items():
        to = successor.id if successor and not (is_split and link.is_personal) else None
        if link.moves is not None and (to or not link.stays):
            moved["rows"][kind.key] = _move_rows(session, link, ids, to=to, left=left)
    session.flush()
    if successor:
        inherited = moved_ids(moved, DependentKind.ACTIONS)
        moved["co_owned"] = _move_co_owners(session, ids, successor.id, inherited)
    existing = (c for c in new if c.id not in created)
    moved["profiles"] = [_merge_profile(session, sig_id, c, old) for c in existing]
    return moved


def _move_rows(
    session: Session,
    link: ClusterReference,
    ids: Collection[int],
    *,
    to: int | None,
    left: Collection[int],
) -> list[list[int | None]]:
    table = link.column.class_
    name = link.column.key
    changes = []
    query = select(table).where(link.column.in_(ids), link.moves)
    query = query.order_by(getattr(table, link.identity))
    for row in session.exec(query.execution_options(populate_existing=True)).all():
        target = None if table is ActionItemRow and row.number in left else to
        changes.append([getattr(row, link.identity), getattr(row, name), target])
        setattr(row, name, target)
        if hasattr(row, "version"):
            row.version += 1  # makes open forms detect the change
    return changes


def _move_co_owners(
    session: Session, ids: Collection[int], to: int, inherited: Collection[int]
) -> list[dict[str, Any]]:
    """Make the heir a co-owner wherever an old cluster was, once per action.

    It does not also co-own actions that it has inherited as owner.
    """
    is_also_owner = sa.and_(
        col(ActionCoOwnerRow.cluster_id) == to,
        col(ActionItemRow.owner_cluster_id) == to,
        col(ActionItemRow.id).in_(inherited),
    )
    query = (
        select(ActionCoOwnerRow, ActionItemRow)
        .join(ActionItemRow, col(ActionItemRow.id) == ActionCoOwnerRow.action_id)
        .where(
            sa.or_(col(ActionCoOwnerRow.cluster_id).in_(ids), is_also_owner),
            col(ActionItemRow.status).in_(OPEN),
        )
        .order_by(col(ActionItemRow.id), col(ActionCoOwnerRow.position))
    )
    by_action: dict[int, dict[str, Any]] = {}
    for row, action in session.exec(query).all():
        if action.id not in by_action:
            added = action.owner_cluster_id != to and not _is_co_owner(
                session, action.id, to
            )
            by_action[action.id] = {
                "action": action.id,
                "to": to,
                "removed": [],
                "added": added,
            }
        by_action[action.id]["removed"].append([row.cluster_id, row.position])
        session.delete(row)
    session.flush()
    for record in by_action.values():
        if record["added"]:
            co_owner = {"cluster_id": to, "position": record["removed"][0][1]}
            insert_row(
                session, ActionCoOwnerRow, action_id=record["action"], **co_owner
            )
    return list(by_action.values())


def _is_co_owner(session: Session, action_id: int, cluster_id: int) -> bool:
    co_owners = column(session, ActionCoOwnerRow.cluster_id, action_id=action_id)
    return cluster_id in co_owners


def _merge_profile(
    session: Session, sig_id: int, cluster: Cluster, old: Sequence[Cluster]
) -> Json:
    """Add the old clusters' networks and hubs to an existing successor."""
    slugs = [slug for slug in combined_networks(old) if slug not in cluster.networks]
    ids = network_ids(session, sig_id, slugs)
    first = len(cluster.networks)
    session.add_all(
        ClusterNetworkRow(cluster_id=cluster.id, network_id=id_, position=position)
        for position, id_ in enumerate(ids, start=first)
    )
    row = session.get_one(ClusterRow, cluster.id, populate_existing=True)
    cities = {hub["city"].casefold() for hub in row.hubs}
    hubs = [hub for hub in combined_hubs(old) if hub.city.casefold() not in cities]
    row.hubs = [*row.hubs, *(asdict(hub) for hub in hubs)]
    row.version += 1
    session.flush()
    return {"cluster": cluster.id, "networks": ids, "hubs": [hub.city for hub in hubs]}


def restore(
    session: Session, sig_id: int, succession: Succession, *, now: datetime
) -> Succession:
    """Undo a succession: move its rows back and delete the clusters it created.

    Rows that have been reassigned since are left unchanged.
    """
    moved = column(session, SuccessionRow.moved, id=succession.id)[0] or {}
    for kind, link in cluster_references().items():
        _restore_rows(session, sig_id, link, moved.get("rows", {}).get(kind.key, []))
    _restore_co_owners(session, moved.get("co_owned", []))
    for profile in moved.get("profiles", []):
        _restore_profile(session, profile)
    _set_status(session, sig_id, succession, OrganisationStatus.ACTIVE)
    revise_rows(session, SuccessionRow, {"undone_at": now}, id=succession.id)
    created = column(session, ClusterRow.organisation_id, id=moved.get("created", []))
    delete_rows(session, OrganisationRow, id=created)  # cascades to the cluster
    session.expire_all()  # the cascade happened in the database
    return get(session, sig_id, succession.id)


def _restore_rows(
    session: Session,
    sig_id: int,
    link: ClusterReference,
    rows: Iterable[Sequence[int | None]],
) -> None:
    table = link.column.class_
    name = link.column.key
    change = revise_rows if hasattr(table, "version") else update_rows
    # A person may also have memberships in other groups.
    in_group = {"sig_id": sig_id} if hasattr(table, "sig_id") else {}
    for row_id, before, after in rows:
        unmoved = {link.identity: row_id, name: after}
        change(session, table, {name: before}, **unmoved, **in_group)


def _restore_co_owners(session: Session, records: Iterable[Mapping[str, Any]]) -> None:
    for record in records:
        where = {"action_id": record["action"]}
        if not column(session, ActionItemRow.id, id=record["action"]):
            continue
        if record["added"]:
            delete_rows(session, ActionCoOwnerRow, cluster_id=record["to"], **where)
        for old, position in record["removed"]:
            if not _is_co_owner(session, record["action"], old):
                insert_row(
                    session,
                    ActionCoOwnerRow,
                    cluster_id=old,
                    position=position,
                    **where,
                )


def _restore_profile(session: Session, record: Mapping[str, Any]) -> None:
    cluster_id = record["cluster"]
    networks = record["networks"]
    for hubs in column(session, ClusterRow.hubs, id=cluster_id):
        remaining = [hub for hub in hubs if hub["city"] not in record["hubs"]]
        revise_rows(session, ClusterRow, {"hubs": remaining}, id=cluster_id)
    delete_rows(session, ClusterNetworkRow, cluster_id=cluster_id, network_id=networks)
