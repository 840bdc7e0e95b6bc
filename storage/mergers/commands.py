"""Applies a succession, recording what it moved, and undoes it."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.group.clusters import Cluster, OrganisationStatus
from bot.domain.group.successions import (
    DependentKind,
    Succession,
    SuccessionKind,
    SuccessionPlan,
)
from bot.domain.mergers import combined_hubs, combined_networks, heir
from storage.common.queries import column
from storage.common.statements import (
    delete_rows,
    insert_record,
    insert_row,
    revise_rows,
    update_rows,
)
from storage.group.directory import CLUSTERS
from storage.group.networks import network_ids
from storage.mergers.queries import (
    OPEN,
    ClusterReference,
    cluster_references,
    get,
    moved_ids,
)
from storage.tables import (
    ActionCoOwnerRow,
    ActionItemRow,
    ClusterNetworkRow,
    ClusterRow,
    OrganisationRow,
    SuccessionPartRow,
    SuccessionRow,
)
from storage.tables.columns import Json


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
    successor, left = heir(plan.kind, new, plan.heir), plan.left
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


def _set_status(
    session: Session, sig_id: int, succession: Succession, status: OrganisationStatus
) -> None:
    ended = {"sig_id": sig_id, "key": succession.predecessors}
    revise_rows(session, OrganisationRow, {"status": status}, **ended)


def _move_rows(
    session: Session,
    link: ClusterReference,
    ids: Collection[int],
    *,
    to: int | None,
    left: Collection[int],
) -> list[list[int | None]]:
    table, name, changes = link.column.class_, link.column.key, []
    query = select(table).where(link.column.in_(ids), link.moves)
    query = query.order_by(getattr(table, link.identity))
    for row in session.exec(query.execution_options(populate_existing=True)).all():
        target = None if table is ActionItemRow and row.number in left else to
        changes.append([getattr(row, link.identity), getattr(row, name), target])
        setattr(row, name, target)
        if hasattr(row, "version"):
            row.version += 1  # makes open forms detect the change
    return changes


def _restore_rows(
    session: Session,
    sig_id: int,
    link: ClusterReference,
    rows: Iterable[Sequence[int | None]],
) -> None:
    table, name = link.column.class_, link.column.key
    change = revise_rows if hasattr(table, "version") else update_rows
    # A person may also have memberships in other groups.
    in_group = {"sig_id": sig_id} if hasattr(table, "sig_id") else {}
    for row_id, before, after in rows:
        unmoved = {link.identity: row_id, name: after}
        change(session, table, {name: before}, **unmoved, **in_group)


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


def _restore_profile(session: Session, record: Mapping[str, Any]) -> None:
    cluster_id, networks = record["cluster"], record["networks"]
    for hubs in column(session, ClusterRow.hubs, id=cluster_id):
        remaining = [hub for hub in hubs if hub["city"] not in record["hubs"]]
        revise_rows(session, ClusterRow, {"hubs": remaining}, id=cluster_id)
    delete_rows(session, ClusterNetworkRow, cluster_id=cluster_id, network_id=networks)
