"""Merging, splitting, renaming and replacing clusters; and taking it back."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta

from bot.domain.clusters import Cluster
from bot.domain.errors import InvalidTransitionError
from bot.domain.names import slug, unused
from bot.domain.outbox import Message, MessageKind, MessageState
from bot.domain.permissions import Permission
from bot.domain.successions import (
    IMPORTED,
    Lineage,
    Listed,
    Page,
    Part,
    Plan,
    Succession,
    name_problem,
    why_not,
)
from bot.domain.successions.plans import (
    Parties,
    Preview,
    check,
    founded,
    joined_hubs,
    joined_networks,
    tidied,
)
from bot.services.members import replan
from bot.services.members.changing import asking_for_owners
from bot.services.work import Asked, Work, reads, saves, tells
from storage import clusters as cluster_rows
from storage import networks as network_rows
from storage import outbox, sigs
from storage import successions as rows
from storage.database import alone
from storage.practices.indexing import reindex

# After a week it is no news any more that clusters became one.
_USEFUL = timedelta(days=7)
_MAX_KEY = 40


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """What the form offers: the clusters that exist, and the present day."""

    clusters: tuple[Cluster, ...]
    today: date


@reads(Permission.MERGE_CLUSTERS)
def choices(work: Asked) -> Choices:
    """Return what the form offers."""
    return Choices(clusters=work.active_clusters(), today=work.today)


@reads(Permission.MERGE_CLUSTERS)
def preview(work: Asked, *, plan: Plan) -> Preview:
    """Return what a plan would do; nothing is changed."""
    return _look(work, tidied(plan))[1]


@saves(Permission.MERGE_CLUSTERS)
def commit(work: Asked, *, plan: Plan, nonce: str, digest: str) -> Succession | Preview:
    """Carry a plan out as a whole, and tell the channel; the same nonce does it once.

    ``digest`` is that of the preview which was agreed to. When something has changed
    since, nothing is done and the new preview is returned.
    """
    alone(work.session)  # two people may do this at once, and names must stay free
    sigs.lock_gently(work.session, work.sig.id)
    if known := rows.first(work.session, work.sig.id, nonce=nonce):
        return known
    plan = tidied(plan)
    parties, seen = _look(work, plan)
    if seen.digest != digest:
        return seen
    with asking_for_owners(work, f"succession:{nonce}"):
        made = _carry_out(work, plan, parties, nonce)
    _follow(work, made, MessageKind.CLUSTERS_CHANGED, made.kind.value)
    return made


@saves(Permission.MERGE_CLUSTERS)
def undo(work: Asked, *, succession_id: int) -> Succession:
    """Take a succession back as if it had never been; again changes nothing."""
    alone(work.session)  # a name that comes back must be free
    sigs.lock_gently(work.session, work.sig.id)
    known = rows.get(work.session, work.sig.id, succession_id)
    if known.undone_at is not None:
        return known
    lineage = rows.lineage(work.session, work.sig.id)
    if reason := _obstacle(work, known, lineage):
        raise InvalidTransitionError(reason)
    undone = rows.restore(work.session, work.sig.id, known, now=work.now)
    _follow(work, undone, MessageKind.CLUSTERS_RESTORED, "undone")
    return undone


@reads(Permission.READ_GROUP)
def listed(work: Asked, *, limit: int, offset: int = 0) -> Page:
    """Return past successions, newest first, with what speaks against undoing each."""
    may_undo = work.may(Permission.MERGE_CLUSTERS)
    known = rows.all_successions(work.session, work.sig.id, undone=True)[::-1]
    offset = offset if 0 <= offset < len(known) else 0
    lineage = rows.lineage(work.session, work.sig.id)
    items = []
    for each in known[offset : offset + limit]:
        is_asked = may_undo and each.undone_at is None
        reason = _obstacle(work, each, lineage) if is_asked else ""
        can_undo = is_asked and not reason
        items.append(Listed(succession=each, obstacle=reason, can_undo=can_undo))
    return Page(items=tuple(items), offset=offset, total=len(known))


@tells
def for_message(work: Work, message: Message) -> Succession | None:
    """Return what a message speaks of, or None when its reason is gone.

    What was undone before anybody heard of it is no news, and neither is its undoing.
    """
    is_undoing = message.kind is MessageKind.CLUSTERS_RESTORED
    found = rows.get(work.session, work.sig.id, message.object_id)
    first = outbox.by_key(work.session, _key(found, MessageKind.CLUSTERS_CHANGED))
    # One that is just being sent is heard of before its undoing.
    told = {MessageState.SENT, MessageState.CLAIMED}
    was_told = first is not None and first.state in told
    is_news = was_told if is_undoing else found.undone_at is None
    return found if is_news else None


def _look(work: Asked, plan: Plan) -> tuple[Parties, Preview]:
    """Check a plan and find out what it would change."""
    session, sig_id = work.session, work.sig.id
    lineage, known = rows.lineage(session, sig_id), work.clusters()
    parties = check(plan, known, lineage, today=work.today)
    old = parties.predecessors
    names = {each.slug: each.name for each in network_rows.networks(session, sig_id)}
    stock = replace(
        rows.stock(session, sig_id, [each.id for each in old]),
        networks=tuple(names[slug] for slug in joined_networks(old)),
        hubs=joined_hubs(old),
    )
    new_names = (*(each.name for each in parties.existing), *plan.new)
    # How the paper will name one of the clusters that end.
    imagined = _made(work, plan, old, {f"\0{at}": e for at, e in enumerate(new_names)})
    after = Lineage((*lineage.successions, imagined), lineage.names)
    return parties, Preview(
        kind=plan.kind,
        effective_on=imagined.effective_on,
        old_names=tuple(each.name for each in old),
        new_names=new_names,
        voices_before=len(old) + len(parties.existing),
        voices_after=len(new_names),
        sample=after.historic_name(old[0].key),
        stock=stock,
    )


def _made(
    work: Asked, plan: Plan, old: Sequence[Cluster], new: Mapping[str, str]
) -> Succession:
    """Return the succession of a plan; ``new`` are the names of those that follow."""
    parts = (
        Part(
            predecessor=e.key,
            successor=key,
            predecessor_name=e.name,
            successor_name=name,
        )
        for e in old
        for key, name in new.items()
    )
    return Succession(
        kind=plan.kind,
        effective_on=plan.effective_on or work.today,  # checked: it is there
        note=plan.note,
        parts=tuple(parts),
        made_by=work.actor_id,
        made_at=work.now,
    )


def _carry_out(work: Asked, plan: Plan, parties: Parties, nonce: str) -> Succession:
    session, sig_id, old = work.session, work.sig.id, parties.predecessors
    taken, created = cluster_rows.taken_keys(session, sig_id), []
    for name in plan.new:
        taken.add(key := unused(slug(name, _MAX_KEY) or "cluster", taken))
        cluster = founded(plan, name, key=key, parents=old)
        created.append(cluster_rows.add_cluster(session, sig_id, cluster))
    new, ids = (*parties.existing, *created), [each.id for each in created]
    moved = rows.move(session, sig_id, plan, old=old, new=new, created=ids)
    made = _made(work, plan, old, {each.key: each.name for each in new})
    return rows.add(session, sig_id, replace(made, nonce=nonce), moved=moved)


def _obstacle(work: Asked, succession: Succession, lineage: Lineage) -> str:
    """Return what speaks against undoing it, if anything does."""
    if not rows.is_made_here(work.session, succession.id):
        return IMPORTED
    found = rows.dependents(work.session, succession, lineage=lineage)
    return why_not(found) or name_problem(succession, work.clusters())


def _key(made: Succession, kind: MessageKind) -> str:
    is_undoing = kind is MessageKind.CLUSTERS_RESTORED
    return f"succession:{made.id}:{'undone:' if is_undoing else ''}channel"


def _follow(work: Asked, made: Succession, kind: MessageKind, verb: str) -> None:
    """Bring in step what depends on clusters, and tell the channel once."""
    reindex(work.session, work.sig.id)
    replan(work)
    work.log(verb, "succession", made.id)
    work.announce(kind, made.id, key=_key(made, kind), until=_USEFUL)
