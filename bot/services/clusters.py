"""Cluster register use cases: list, show, add and edit."""

from dataclasses import replace

from bot.domain import names
from bot.domain.clusters import Cluster, Network
from bot.domain.errors import NotFoundError
from bot.domain.permissions import Permission
from bot.domain.registers import Edited
from bot.domain.registers import clusters as rules
from bot.domain.registers import find as find_in
from bot.domain.registers.clusters import ClusterCard, ClusterList
from bot.domain.registers.typed import Typed, Values
from bot.services.registers import added_before
from bot.services.work import Asked, reads, saves
from storage import clusters as rows
from storage import networks as network_rows
from storage.database import alone

_KEY = 40


@reads(Permission.READ_GROUP)
def listed(work: Asked) -> ClusterList:
    """Return all clusters of the group."""
    clusters = work.clusters()
    active = sum(not rules.is_former(each) for each in clusters)
    return ClusterList(
        clusters=rules.ordered(clusters),
        note=rules.size_note(active, work.sig.min_clusters, work.sig.max_clusters),
        may_add=work.may(Permission.MANAGE_CLUSTERS),
    )


@reads(Permission.READ_GROUP)
def find(work: Asked, *, name: str) -> ClusterCard:
    """Find a cluster by key, name, acronym or part of one.

    An active cluster wins over a former one with the same name.
    """
    clusters = rules.ordered(work.clusters())
    words = [(word, e.name, e) for e in clusters for word in (e.key, *e.called)]
    current = [
        (word, title, each)
        for word, title, each in words
        if not rules.is_former(each) and names.are_same(name, word)
    ]
    return _card(work, find_in("cluster", name, current or words))


@reads(Permission.READ_GROUP)
def read(work: Asked, *, record_id: int) -> ClusterCard:
    return _card(work, rows.cluster(work.session, work.sig.id, record_id))


@reads(Permission.READ_GROUP)
def own(work: Asked) -> ClusterCard:
    """Return the caller's own cluster."""
    cluster_id = work.caller.actor.cluster_id
    if cluster_id is None:
        raise NotFoundError(
            "Which cluster? Add its name, for example: /sig clusters edit Medtech."
        )
    return _card(work, rows.cluster(work.session, work.sig.id, cluster_id))


@reads(Permission.READ_GROUP)
def networks(work: Asked) -> tuple[Network, ...]:
    """Return the networks that a profile can refer to."""
    return network_rows.networks(work.session, work.sig.id)


@reads(Permission.READ_GROUP)
def editable(work: Asked, *, record_id: int) -> Cluster:
    """Return a cluster that the caller may edit: their own, or any for a leader."""
    return _editable(work, rows.cluster(work.session, work.sig.id, record_id))


@saves(Permission.MANAGE_CLUSTERS)
def add(work: Asked, *, nonce: str, typed: Values) -> Cluster:
    """Add a cluster from step 1 of the form; idempotent per ``nonce``."""
    alone(work.session)
    form, sig_id = Typed(typed), work.sig.id
    new = rules.read_basics(form, rules.BLANK)
    if not work.is_first("cluster", nonce):
        return added_before("cluster", new.name, work.clusters())
    _check_names(work, form, new)
    word = names.slug(new.acronym or new.name, _KEY) or "cluster"
    key = names.unused(f"cl-{word}", rows.taken_keys(work.session, sig_id))
    added = rows.add_cluster(work.session, sig_id, replace(new, key=key))
    work.log("added", "cluster", added.id)
    return added


@saves(Permission.READ_GROUP)
def edit_basics(
    work: Asked, *, record_id: int, version: int, typed: Values
) -> Edited[Cluster]:
    """Save step 1 of the form: name, location and type."""
    alone(work.session)
    form = Typed(typed)
    stored = _editable(work, rows.lock(work.session, work.sig.id, record_id))
    changed = rules.read_basics(form, stored)
    _check_names(work, form, changed)
    return _save(work, stored, changed, version=version)


@saves(Permission.READ_GROUP)
def edit_profile(
    work: Asked, *, record_id: int, version: int, typed: Values
) -> Edited[Cluster]:
    """Save step 2 of the form: the profile."""
    form = Typed(typed)
    stored = _editable(work, rows.lock(work.session, work.sig.id, record_id))
    slugs = {each.slug for each in network_rows.networks(work.session, work.sig.id)}
    changed = rules.read_profile(form, stored, networks=slugs, today=work.today)
    form.require()
    return _save(work, stored, changed, version=version)


def _card(work: Asked, cluster: Cluster) -> ClusterCard:
    networks = network_rows.networks(work.session, work.sig.id)
    return ClusterCard(
        record=cluster,
        networks=tuple(each for each in networks if each.slug in cluster.networks),
        people=rows.people_counts(work.session, work.sig.id).get(cluster.id, 0),
        practices=rows.practice_counts(work.session, work.sig.id).get(cluster.id, 0),
        advice=rules.advice(cluster, work.today),
        may_manage=_may_edit(work, cluster),
    )


def _save(
    work: Asked, stored: Cluster, changed: Cluster, *, version: int
) -> Edited[Cluster]:
    if changed == stored:
        return Edited(stored=stored)  # no change, or a repeated submission
    if stored.version != version:
        return Edited(stored=stored, typed=changed)
    rows.update_cluster(work.session, work.sig.id, changed)
    work.log("edited", "cluster", changed.id)
    return Edited(stored=rows.cluster(work.session, work.sig.id, changed.id))


def _check_names(work: Asked, form: Typed, cluster: Cluster) -> None:
    """Validate the form, rejecting names that another cluster already has."""
    others = [
        (name, each)
        for each in work.clusters()
        if each.id != cluster.id
        for name in (each.name, each.name_original)
        if name
    ]
    for field in ("name", "name_original"):
        value = getattr(cluster, field)
        if value and (duplicate := names.same_as(value, others)):
            past = ", a former cluster" if rules.is_former(duplicate) else ""
            message = f"This name is already used by {duplicate.name}{past}."
            form.complain(field, f"{message} See /sig clusters show {duplicate.key}.")
    form.require()


def _editable(work: Asked, cluster: Cluster) -> Cluster:
    if not _may_edit(work, cluster):
        work.require(Permission.MANAGE_CLUSTERS)
    return cluster


def _may_edit(work: Asked, cluster: Cluster) -> bool:
    if work.may(Permission.MANAGE_CLUSTERS):
        return True
    is_own = work.caller.actor.cluster_id == cluster.id and not rules.is_former(cluster)
    return is_own and work.may(Permission.EDIT_OWN_CLUSTER)
