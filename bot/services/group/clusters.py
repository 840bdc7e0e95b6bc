"""Cluster register use cases: list, show, add and edit."""

from collections.abc import Iterable
from dataclasses import replace

from bot.domain.common import names
from bot.domain.common.errors import NotFoundError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.permissions import Permission
from bot.domain.group import cluster_profiles
from bot.domain.group.cluster_profiles import ClusterCard, ClusterList
from bot.domain.group.clusters import Cluster, Network
from bot.domain.group.registers import EditResult
from bot.domain.group.registers import find as find_by_name
from bot.services.group.registers import find_already_added
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from storage.common.database import lock_globally
from storage.group import clusters as cluster_rows
from storage.group import networks as network_rows

_KEY_LIMIT = 40


@query(Permission.READ_GROUP)
def list_clusters(work: UserUnitOfWork) -> ClusterList:
    """Return all clusters of the group."""
    clusters = work.clusters()
    active = sum(not cluster_profiles.is_former(cluster) for cluster in clusters)
    return ClusterList(
        clusters=cluster_profiles.sort_clusters(clusters),
        note=cluster_profiles.size_note(
            active, work.sig.min_clusters, work.sig.max_clusters
        ),
        may_add=work.may(Permission.MANAGE_CLUSTERS),
    )


@query(Permission.READ_GROUP)
def find(work: UserUnitOfWork, *, name: str) -> ClusterCard:
    """Find a cluster by key, name, acronym or part of one.

    An active cluster wins over a former one with the same name.
    """
    clusters = cluster_profiles.sort_clusters(work.clusters())
    candidates = [(word, c.name, c) for c in clusters for word in (c.key, *c.names)]
    current = [
        (word, title, cluster)
        for word, title, cluster in candidates
        if not cluster_profiles.is_former(cluster) and names.are_same(name, word)
    ]
    return _card(work, find_by_name("cluster", name, current or candidates))


@query(Permission.READ_GROUP)
def read(work: UserUnitOfWork, *, record_id: int) -> ClusterCard:
    return _card(work, cluster_rows.cluster(work.session, work.sig.id, record_id))


@query(Permission.READ_GROUP)
def own_cluster(work: UserUnitOfWork) -> ClusterCard:
    """Return the caller's own cluster."""
    cluster_id = work.caller.actor.cluster_id
    if cluster_id is None:
        raise NotFoundError(
            "Which cluster? Add its name, for example: /sig clusters edit Medtech. To "
            "select your own, use /sig members cluster.",
            next_step="/sig members cluster",
        )
    return _card(work, cluster_rows.cluster(work.session, work.sig.id, cluster_id))


@query(Permission.READ_GROUP)
def networks(work: UserUnitOfWork) -> tuple[Network, ...]:
    """Return the networks that a profile can refer to."""
    return network_rows.networks(work.session, work.sig.id)


@query(Permission.READ_GROUP)
def get_editable(work: UserUnitOfWork, *, record_id: int) -> Cluster:
    """Return a cluster that the caller may edit: their own, or any for a leader."""
    return _require_editable(
        work, cluster_rows.cluster(work.session, work.sig.id, record_id)
    )


@command(Permission.MANAGE_CLUSTERS)
def add(work: UserUnitOfWork, *, nonce: str, typed: FormValues) -> Cluster:
    """Add a cluster from step 1 of the form; idempotent per ``nonce``."""
    lock_globally(work.session)
    form = FormReader(typed)
    new = cluster_profiles.read_basics(form, cluster_profiles.BLANK)
    if not work.claim_idempotency_key("cluster", nonce):
        return find_already_added("cluster", new.name, work.clusters())
    _check_names(work, form, new)
    return insert(work, new)


def insert(work: UserUnitOfWork, new: Cluster) -> Cluster:
    """Store a validated cluster under a new key; the caller holds the global lock."""
    sig_id = work.sig.id
    slug = names.slug(new.acronym or new.name, _KEY_LIMIT) or "cluster"
    key = names.unique_slug(f"cl-{slug}", cluster_rows.taken_keys(work.session, sig_id))
    added = cluster_rows.add_cluster(work.session, sig_id, replace(new, key=key))
    work.audit("added", "cluster", added.id)
    return added


@command(Permission.READ_GROUP)
def edit_basics(
    work: UserUnitOfWork, *, record_id: int, version: int, typed: FormValues
) -> EditResult[Cluster]:
    """Save step 1 of the form: name, location and type."""
    lock_globally(work.session)
    form = FormReader(typed)
    stored = _require_editable(
        work, cluster_rows.lock(work.session, work.sig.id, record_id)
    )
    updated = cluster_profiles.read_basics(form, stored)
    _check_names(work, form, updated)
    return _save(work, stored, updated, version=version)


@command(Permission.READ_GROUP)
def edit_profile(
    work: UserUnitOfWork, *, record_id: int, version: int, typed: FormValues
) -> EditResult[Cluster]:
    """Save step 2 of the form: the profile."""
    form = FormReader(typed)
    stored = _require_editable(
        work, cluster_rows.lock(work.session, work.sig.id, record_id)
    )
    slugs = {n.slug for n in network_rows.networks(work.session, work.sig.id)}
    updated = cluster_profiles.read_profile(
        form, stored, networks=slugs, today=work.today
    )
    form.raise_errors()
    return _save(work, stored, updated, version=version)


def _card(work: UserUnitOfWork, cluster: Cluster) -> ClusterCard:
    networks = network_rows.networks(work.session, work.sig.id)
    return ClusterCard(
        record=cluster,
        networks=tuple(n for n in networks if n.slug in cluster.networks),
        people=cluster_rows.people_counts(work.session, work.sig.id).get(cluster.id, 0),
        practices=cluster_rows.practice_counts(work.session, work.sig.id).get(
            cluster.id, 0
        ),
        tips=cluster_profiles.profile_tips(cluster, work.today),
        may_manage=_may_edit(work, cluster),
    )


def _save(
    work: UserUnitOfWork, stored: Cluster, updated: Cluster, *, version: int
) -> EditResult[Cluster]:
    if updated == stored:
        return EditResult(stored=stored)  # no change, or a repeated submission
    if stored.version != version:
        return EditResult(stored=stored, unsaved=updated)
    cluster_rows.update_cluster(work.session, work.sig.id, updated)
    work.audit("edited", "cluster", updated.id)
    return EditResult(
        stored=cluster_rows.cluster(work.session, work.sig.id, updated.id)
    )


def with_name(name: str, clusters: Iterable[Cluster]) -> Cluster | None:
    """Return the cluster that has this name, in English or in its own language."""
    candidates = [
        (known, cluster)
        for cluster in clusters
        for known in (cluster.name, cluster.name_original)
        if known
    ]
    return names.same_as(name, candidates)


def _check_names(work: UserUnitOfWork, form: FormReader, cluster: Cluster) -> None:
    """Validate the form, rejecting names that another cluster already has."""
    others = [other for other in work.clusters() if other.id != cluster.id]
    for field in ("name", "name_original"):
        value = getattr(cluster, field)
        if value and (duplicate := with_name(value, others)):
            suffix = (
                ", a former cluster" if cluster_profiles.is_former(duplicate) else ""
            )
            message = f"This name is already used by {duplicate.name}{suffix}."
            form.add_error(field, f"{message} See /sig clusters show {duplicate.key}.")
    form.raise_errors()


def _require_editable(work: UserUnitOfWork, cluster: Cluster) -> Cluster:
    if not _may_edit(work, cluster):
        work.require(Permission.MANAGE_CLUSTERS)
    work.require(Permission.EDIT_OWN_CLUSTER)
    return cluster


def _may_edit(work: UserUnitOfWork, cluster: Cluster) -> bool:
    if work.may(Permission.MANAGE_CLUSTERS):
        return True
    is_own = (
        work.caller.actor.cluster_id == cluster.id
        and not cluster_profiles.is_former(cluster)
    )
    return is_own and work.may(Permission.EDIT_OWN_CLUSTER)
