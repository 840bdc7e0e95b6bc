"""A group's clusters and their profiles, external stakeholders and sources."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from sqlalchemy.exc import IntegrityError
from sqlmodel import Session, col, select

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import (
    Cluster,
    ExternalStakeholder,
    FactSource,
    OrganisationStatus,
)
from bot.domain.group.models import PersonState
from storage.common.conditions import Not
from storage.common.mapping import record_of, values_of
from storage.common.queries import Repository, TableQuery, column, linked
from storage.common.statements import add_links, delete_rows, insert_record, update_rows
from storage.group.directory import CLUSTERS, KEY, directory, person_key
from storage.group.members import MEMBERS
from storage.group.networks import network_ids
from storage.group.registers import require_new
from storage.tables import (
    ClusterNetworkRow,
    ClusterRow,
    MembershipRow,
    NetworkRow,
    OrganisationRow,
    PersonRow,
    PracticeRow,
    PracticeStatus,
    SourceRow,
)

_UNCOUNTED = (PracticeStatus.WITHDRAWN, PracticeStatus.REJECTED)
_NETWORKS = linked(ClusterNetworkRow.network_id, NetworkRow.slug)
_SOURCES = TableQuery(FactSource, SourceRow, "position")
_EXTERNALS = TableQuery(
    ExternalStakeholder,
    MembershipRow,
    "position",
    state=(MembershipRow.person_id, PersonRow.state),
    kind=(MembershipRow.organisation_id, OrganisationRow.kind),
    country=(MembershipRow.organisation_id, OrganisationRow.country),
    sponsor=(MembershipRow.sponsor_cluster_id, *KEY),
    person=(MembershipRow.person_id, PersonRow),
)


def clusters(session: Session, sig_id: int, **where: Any) -> tuple[Cluster, ...]:
    """Return a group's clusters, optionally filtered, oldest first."""
    rows = CLUSTERS.rows(session, sig_id=sig_id, **where)
    slugs = _NETWORKS.by(session, "cluster_id", sig_id=sig_id) if rows else {}
    return tuple(
        record_of(Cluster, r, r.organisation, networks=slugs[r.id]) for r in rows
    )


_RECORDS = Repository(ClusterRow, clusters, "I can't find that cluster in this group.")
cluster = _RECORDS.get
lock = _RECORDS.lock


def active(session: Session, sig_id: int) -> tuple[Cluster, ...]:
    """Return the active clusters."""
    stored = clusters(session, sig_id)
    return tuple(c for c in stored if c.status is OrganisationStatus.ACTIVE)


def regions(session: Session, sig_id: int) -> tuple[str, ...]:
    """Return the NUTS codes of the active clusters' regions."""
    organisations = (row.organisation for row in CLUSTERS.rows(session, sig_id=sig_id))
    codes = {
        org.nuts for org in organisations if org.status == OrganisationStatus.ACTIVE
    }
    return tuple(sorted(filter(None, codes)))


def taken_keys(session: Session, sig_id: int) -> set[str]:
    """Return all organisation and person keys, which share one namespace."""
    keys = column(session, OrganisationRow.key, sig_id=sig_id)
    return {*keys, *directory(session, sig_id).names}


def people_counts(session: Session, sig_id: int) -> dict[int, int]:
    """Return the number of active members by cluster id."""
    memberships = MEMBERS.rows(session, sig_id=sig_id, state=PersonState.ACTIVE)
    return Counter(row.cluster_id for row in memberships if row.cluster_id)


def practice_counts(session: Session, sig_id: int) -> dict[int, int]:
    """Return practice counts by cluster id, excluding withdrawn and rejected ones."""
    where = {"sig_id": sig_id, "number": Not(None), "status": Not(_UNCOUNTED)}
    return Counter(filter(None, column(session, PracticeRow.cluster_id, **where)))


def externals(session: Session, sig_id: int) -> tuple[ExternalStakeholder, ...]:
    """Return the external stakeholders, identified by role title and never by name."""
    where = {"sig_id": sig_id, "role": Role.EXTERNAL, "state": PersonState.ACTIVE}
    return tuple(
        ExternalStakeholder(
            key=person_key(row.person, row),
            role=row.title or "external stakeholder",
            kind=row.kind or "other",
            country=row.country or "",
            zone=row.person.zone,
            sponsor=row.sponsor or "",
        )
        for row in _EXTERNALS.rows(session, **where)
    )


def add_cluster(session: Session, sig_id: int, cluster: Cluster) -> Cluster:
    """Store a new cluster and its organisation, and return it with its id.

    Raises:
        InvalidInputError: The key is taken, or one of its networks is unknown.
    """
    require_new(cluster.key, column(session, OrganisationRow.key, sig_id=sig_id))
    org_id = insert_record(session, OrganisationRow, cluster, sig_id=sig_id)
    new = insert_record(
        session, ClusterRow, cluster, sig_id=sig_id, organisation_id=org_id
    )
    _set_networks(session, sig_id, new, cluster.networks)
    return replace(cluster, id=new)


def update_cluster(session: Session, sig_id: int, cluster: Cluster) -> None:
    """Update the cluster with this key.

    Raises:
        InvalidInputError: One of its networks is unknown.
    """
    query = (
        select(ClusterRow, OrganisationRow)
        .join(OrganisationRow, col(OrganisationRow.id) == ClusterRow.organisation_id)
        .where(ClusterRow.sig_id == sig_id, OrganisationRow.key == cluster.key)
    )
    row, organisation = session.exec(query).one()
    organisation.sqlmodel_update(values_of(cluster, OrganisationRow))
    row.sqlmodel_update(values_of(cluster, ClusterRow) | {"version": row.version + 1})
    session.flush()
    _set_networks(session, sig_id, row.id, cluster.networks)


def remove_cluster(session: Session, sig_id: int, cluster: Cluster) -> None:
    """Delete a cluster; one that other records still refer to is dissolved instead."""
    try:
        with session.begin_nested():
            delete_rows(session, ClusterRow, id=cluster.id)
            delete_rows(session, OrganisationRow, sig_id=sig_id, key=cluster.key)
    except IntegrityError:
        dissolved = replace(cluster, status=OrganisationStatus.DISSOLVED)
        update_cluster(session, sig_id, dissolved)


def _set_networks(
    session: Session, sig_id: int, cluster_id: int, slugs: Iterable[str]
) -> None:
    """Replace a cluster's networks."""
    ids = network_ids(session, sig_id, slugs)
    owner = {"cluster_id": cluster_id}
    delete_rows(session, ClusterNetworkRow, **owner)
    add_links(session, ClusterNetworkRow, owner, "network_id", ids)


def sources(session: Session, sig_id: int) -> tuple[FactSource, ...]:
    """Return the group's fact sources in order."""
    return _SOURCES.all(session, sig_id=sig_id)


def assign_cluster(session: Session, new: int | None, **where: Any) -> None:
    """Credit practices to another cluster, or to none."""
    update_rows(session, PracticeRow, {"cluster_id": new}, **where)
