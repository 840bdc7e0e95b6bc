"""Merging, splitting, renaming and replacing clusters, and undoing these changes."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.names import slug, unique_slug
from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.group.clusters import Cluster
from bot.domain.group.successions import (
    CANNOT_UNDO_IMPORTED,
    Lineage,
    Succession,
    SuccessionEntry,
    SuccessionPage,
    SuccessionPair,
    SuccessionPlan,
    name_problem,
    undo_obstacle,
)
from bot.domain.mergers import (
    Parties,
    SuccessionPreview,
    combined_hubs,
    combined_networks,
    new_cluster,
    normalise_plan,
    validate_plan,
)
from bot.services.group.members import replan
from bot.services.group.members.commands import ask_for_owners_after
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from storage import mergers as merger_rows
from storage.common import outbox
from storage.common.database import lock_globally
from storage.group import clusters as cluster_rows
from storage.group import networks as network_rows
from storage.group import sigs as sig_rows
from storage.group import successions as succession_rows

# An announcement that could not be sent within a week is dropped.
_MESSAGE_LIFETIME = timedelta(days=7)
_MAX_KEY = 40


@dataclass(frozen=True, slots=True, kw_only=True)
class MergerFormData:
    """The data behind the merge form: the active clusters and today's date."""

    clusters: tuple[Cluster, ...]
    today: date


@query(Permission.MERGE_CLUSTERS)
def form_data(work: UserUnitOfWork) -> MergerFormData:
    return MergerFormData(clusters=work.active_clusters(), today=work.today)


@query(Permission.MERGE_CLUSTERS)
def preview(work: UserUnitOfWork, *, plan: SuccessionPlan) -> SuccessionPreview:
    """Return a plan's effects without changing anything."""
    return _check_plan(work, normalise_plan(plan))[1]


@command(Permission.MERGE_CLUSTERS)
def commit(
    work: UserUnitOfWork, *, plan: SuccessionPlan, nonce: str, digest: str
) -> Succession | SuccessionPreview:
    """Apply a plan atomically and announce it; idempotent per ``nonce``.

    ``digest`` identifies the preview that was confirmed. If anything has changed since,
    nothing is applied and a new preview is returned.
    """
    lock_globally(work.session)  # concurrent changes must not create duplicate names
    sig_rows.lock_weakly(work.session, work.sig.id)
    if existing := merger_rows.first(work.session, work.sig.id, nonce=nonce):
        return existing
    plan = normalise_plan(plan)
    parties, current = _check_plan(work, plan)
    if current.digest != digest:
        return current
    with ask_for_owners_after(work, f"succession:{nonce}"):
        succession = _apply_plan(work, plan, parties, nonce)
    _after_change(work, succession, MessageKind.CLUSTERS_CHANGED, succession.kind.value)
    return succession


@command(Permission.MERGE_CLUSTERS)
def undo(work: UserUnitOfWork, *, succession_id: int) -> Succession:
    """Undo a succession completely; idempotent."""
    lock_globally(work.session)  # a restored name must still be unique
    sig_rows.lock_weakly(work.session, work.sig.id)
    succession = merger_rows.get(work.session, work.sig.id, succession_id)
    if succession.undone_at is not None:
        return succession
    lineage = succession_rows.lineage(work.session, work.sig.id)
    if reason := _undo_obstacle(work, succession, lineage):
        raise InvalidTransitionError(reason)
    undone = merger_rows.restore(work.session, work.sig.id, succession, now=work.now)
    _after_change(work, undone, MessageKind.CLUSTERS_RESTORED, "undone")
    return undone


@query(Permission.READ_GROUP)
def list_successions(
    work: UserUnitOfWork, *, limit: int, offset: int = 0
) -> SuccessionPage:
    """Return past successions, newest first, with any obstacle to undoing each."""
    may_undo = work.may(Permission.MERGE_CLUSTERS)
    history = succession_rows.all_successions(work.session, work.sig.id, undone=True)[
        ::-1
    ]
    offset = offset if 0 <= offset < len(history) else 0
    lineage = succession_rows.lineage(work.session, work.sig.id)
    items = []
    for succession in history[offset : offset + limit]:
        is_undoable = may_undo and succession.undone_at is None
        reason = _undo_obstacle(work, succession, lineage) if is_undoable else ""
        can_undo = is_undoable and not reason
        items.append(
            SuccessionEntry(succession=succession, obstacle=reason, can_undo=can_undo)
        )
    return SuccessionPage(items=tuple(items), offset=offset, total=len(history))


@message_loader
def load_message(work: UnitOfWork, message: OutboxMessage) -> Succession | None:
    """Return the succession for a message, or None if the message is obsolete.

    If a change is undone before it was announced, neither message is sent.
    """
    is_undoing = message.kind is MessageKind.CLUSTERS_RESTORED
    succession = merger_rows.get(work.session, work.sig.id, message.object_id)
    announcement = outbox.by_key(
        work.session, _key(succession, MessageKind.CLUSTERS_CHANGED)
    )
    # An announcement that is being sent right now counts as sent.
    sent_states = {MessageState.SENT, MessageState.CLAIMED}
    was_announced = announcement is not None and announcement.state in sent_states
    is_relevant = was_announced if is_undoing else succession.undone_at is None
    return succession if is_relevant else None


def _check_plan(
    work: UserUnitOfWork, plan: SuccessionPlan
) -> tuple[Parties, SuccessionPreview]:
    """Validate a plan and compute its preview."""
    session = work.session
    sig_id = work.sig.id
    lineage = succession_rows.lineage(session, sig_id)
    clusters = work.clusters()
    parties = validate_plan(plan, clusters, lineage, today=work.today)
    old = parties.predecessors
    names = {
        network.slug: network.name for network in network_rows.networks(session, sig_id)
    }
    assets = replace(
        merger_rows.assets_of(session, sig_id, [c.id for c in old]),
        networks=tuple(names[slug] for slug in combined_networks(old)),
        hubs=combined_hubs(old),
    )
    new_names = (*(c.name for c in parties.existing), *plan.new)
    # A trial succession shows how the paper will name an ending cluster.
    trial = _build_succession(
        work, plan, old, {f"\0{at}": name for at, name in enumerate(new_names)}
    )
    after = Lineage((*lineage.successions, trial), lineage.names)
    return parties, SuccessionPreview(
        kind=plan.kind,
        effective_on=trial.effective_on,
        old_names=tuple(c.name for c in old),
        new_names=new_names,
        votes_before=len(old) + len(parties.existing),
        votes_after=len(new_names),
        sample=after.historic_name(old[0].key),
        assets=assets,
    )


def _build_succession(
    work: UserUnitOfWork,
    plan: SuccessionPlan,
    old: Sequence[Cluster],
    new: Mapping[str, str],
) -> Succession:
    """Build a plan's succession; ``new`` maps successor keys to names."""
    parts = (
        SuccessionPair(
            predecessor=cluster.key,
            successor=key,
            predecessor_name=cluster.name,
            successor_name=name,
        )
        for cluster in old
        for key, name in new.items()
    )
    return Succession(
        kind=plan.kind,
        effective_on=plan.effective_on or work.today,  # validated as present
        note=plan.note,
        parts=tuple(parts),
        made_by=work.actor_id,
        made_at=work.now,
    )


def _apply_plan(
    work: UserUnitOfWork, plan: SuccessionPlan, parties: Parties, nonce: str
) -> Succession:
    session = work.session
    sig_id = work.sig.id
    old = parties.predecessors
    taken = cluster_rows.taken_keys(session, sig_id)
    created = []
    for name in plan.new:
        taken.add(key := unique_slug(slug(name, _MAX_KEY) or "cluster", taken))
        cluster = new_cluster(plan, name, key=key, parents=old)
        created.append(cluster_rows.add_cluster(session, sig_id, cluster))
    new = (*parties.existing, *created)
    ids = [c.id for c in created]
    moved = merger_rows.move(session, sig_id, plan, old=old, new=new, created=ids)
    succession = _build_succession(work, plan, old, {c.key: c.name for c in new})
    return merger_rows.add(
        session, sig_id, replace(succession, nonce=nonce), moved=moved
    )


def _undo_obstacle(
    work: UserUnitOfWork, succession: Succession, lineage: Lineage
) -> str:
    """Return why a succession cannot be undone, or an empty string."""
    if not merger_rows.has_undo_record(work.session, succession.id):
        return CANNOT_UNDO_IMPORTED
    dependents = merger_rows.dependents(work.session, succession, lineage=lineage)
    return undo_obstacle(dependents) or name_problem(succession, work.clusters())


def _key(succession: Succession, kind: MessageKind) -> str:
    is_undoing = kind is MessageKind.CLUSTERS_RESTORED
    return f"succession:{succession.id}:{'undone:' if is_undoing else ''}channel"


def _after_change(
    work: UserUnitOfWork, succession: Succession, kind: MessageKind, verb: str
) -> None:
    """Update what depends on the clusters, and announce the change once."""
    replan(work)
    work.audit(verb, "succession", succession.id)
    work.notify_channel(
        kind, succession.id, key=_key(succession, kind), until=_MESSAGE_LIFETIME
    )
