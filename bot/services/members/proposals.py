"""Clusters that newcomers add. They take part at once, and vote once confirmed."""

from dataclasses import replace
from datetime import timedelta

from bot.domain import members as rules
from bot.domain import names
from bot.domain.clusters import Cluster
from bot.domain.errors import InvalidTransitionError, StaleVersionError
from bot.domain.members import News, Proposal, ProposedCluster
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission, Role
from bot.domain.registers.typed import Typed, Values
from bot.domain.sigs import Person, ProposalState
from bot.services.members import people
from bot.services.members.people import Group
from bot.services.work import Asked, Work, earlier, saves, tells
from storage import clusters as cluster_rows
from storage import members as rows
from storage import practices as practice_rows
from storage import proposals as proposal_rows
from storage.mapping import record_of

_USEFUL = timedelta(days=60)
_KEY = 40
# Who decides: the secretariat and chairs or, failing that, the vice chairs.
_DECIDERS = {Role.SECRETARIAT, Role.CHAIR}, {Role.VICE_CHAIR}
_ENDS = {
    MessageKind.CLUSTER_PROPOSAL_REFRESH: ":refresh",
    MessageKind.CLUSTER_PROPOSAL_DECIDED: ":decided",
}
_NEWER = "This proposal has since changed. Please use the latest message about it."


def add_own_cluster(
    work: Work, group: Group, person: Person, typed: Values
) -> tuple[Cluster, bool]:
    """Return the cluster that a person describes, and whether it was created.

    Unless the person leads the group, the leaders are asked to confirm its vote.
    """
    form = Typed(typed)
    proposed = rules.read_proposed(form)
    form.require()
    if listed := rules.same_cluster(proposed.name, group.active):
        return listed, False
    cluster, member = _add(work, proposed), group.find(person.id)
    work.log("added", "cluster", cluster.id)
    if member is None or member.place.role not in Permission.MANAGE_CLUSTERS.roles:
        proposal = proposal_rows.store(
            work.session, work.sig.id, person.id, proposed=proposed, added=cluster.id
        )
        for each in rules.first_with(group.members, *_DECIDERS):
            _tell(work, proposal, MessageKind.CLUSTER_PROPOSED, each)
    return cluster, True


@saves(Permission.MANAGE_CLUSTERS)
def accept_cluster(work: Asked, *, proposal_id: int, version: int) -> News:
    """Give a newcomer's cluster its vote; idempotent.

    ``version`` is the version that the caller saw.
    """
    group = people.lock(work.session, work.sig.id)
    proposal = _asked(work, proposal_id, version, to=ProposalState.ACCEPTED)
    if proposal.state is ProposalState.OPEN:
        cluster_id = proposal.cluster_id or _add_late(work, group, proposal)
        proposal = _decide(work, group, proposal, cluster_id)
    return _news(work, proposal)


def _add_late(work: Work, group: Group, proposal: Proposal) -> int:
    """Create the cluster for a proposal from a release that added it on approval."""
    cluster = rules.same_cluster(proposal.cluster.name, group.active)
    cluster = cluster or _add(work, proposal.cluster)
    proposer = group.find(proposal.person_id)
    if proposer and rules.is_asked_for_cluster(proposer.place):
        place = rules.speaking_for(proposer.place, cluster.id, group.members)
        rows.set_membership(work.session, place)
    return cluster.id


@saves(Permission.MANAGE_CLUSTERS)
def decline_cluster(work: Asked, *, proposal_id: int, version: int) -> News:
    """Remove a newcomer's cluster. Its members stay and may choose another one."""
    group = people.lock(work.session, work.sig.id)
    proposal = _asked(work, proposal_id, version, to=ProposalState.DECLINED)
    if proposal.state is ProposalState.OPEN:
        added = group.cluster(proposal.cluster_id)
        proposal = _decide(work, group, proposal, None)
        if added is not None:
            _remove(work, group, added)
    return _news(work, proposal)


def _remove(work: Work, group: Group, cluster: Cluster) -> None:
    for member in group.members:
        place = member.place
        if place.cluster_id == cluster.id:
            role = Role.MEMBER if place.role is Role.ALTERNATE else place.role
            rows.set_membership(
                work.session, replace(place, role=role, cluster_id=None)
            )
    practice_rows.assign_cluster(work.session, None, cluster_id=cluster.id)
    cluster_rows.remove_cluster(work.session, work.sig.id, cluster)


@tells
def proposal_for_message(work: Work, message: Message) -> News | None:
    """Load the data for a message about a proposal, or None if it is obsolete."""
    proposal = proposal_rows.get(work.session, work.sig.id, message.object_id)
    is_question = message.kind is MessageKind.CLUSTER_PROPOSED
    is_current = proposal.state is ProposalState.OPEN or not is_question
    is_newest = message.key.split(":")[2] == f"v{proposal.asked_version}"
    return _news(work, proposal) if is_newest and is_current else None


# Finds the original request that a later message updates.
question_of = earlier(lambda message: message.key.removesuffix(":refresh"))


def _asked(
    work: Asked, proposal_id: int, version: int, *, to: ProposalState
) -> Proposal:
    """Return a proposal that is pending, or already in the target state."""
    proposal = proposal_rows.get(work.session, work.sig.id, proposal_id)
    if version != proposal.asked_version:
        raise StaleVersionError(_NEWER)
    if proposal.state not in {ProposalState.OPEN, to}:
        was = "confirmed" if proposal.state is ProposalState.ACCEPTED else "declined"
        message = (
            f"{proposal.cluster.name} has already been {was}, so nothing has changed."
        )
        raise InvalidTransitionError(message)
    return proposal


def _add(work: Work, proposed: ProposedCluster) -> Cluster:
    taken = cluster_rows.taken_keys(work.session, work.sig.id)
    key = names.unused(f"cl-{names.slug(proposed.name, _KEY)}".rstrip("-"), taken)
    new = record_of(Cluster, proposed, key=key)
    return cluster_rows.add_cluster(work.session, work.sig.id, new)


def _decide(
    work: Asked, group: Group, proposal: Proposal, cluster_id: int | None
) -> Proposal:
    by = work.caller.person.id
    decided = proposal_rows.decide(work.session, proposal, by=by, cluster_id=cluster_id)
    proposer = rows.person(work.session, proposal.person_id)
    _tell(work, decided, MessageKind.CLUSTER_PROPOSAL_DECIDED, proposer)
    for each in rules.first_with(group.members, *_DECIDERS):
        _tell(work, decided, MessageKind.CLUSTER_PROPOSAL_REFRESH, each)
    work.log(decided.state.value, "cluster_proposal", decided.id)
    return decided


def _news(work: Work, proposal: Proposal) -> News:
    session, by, cluster_id = work.session, proposal.decided_by, proposal.cluster_id
    clusters = work.clusters()
    place = rows.place(session, work.sig.id, proposal.person_id)
    return News(
        sig=work.sig,
        proposal=proposal,
        proposer=rows.person(session, proposal.person_id),
        has_voice=bool(cluster_id and place and place.cluster_id == cluster_id),
        cluster=next((each for each in clusters if each.id == cluster_id), None),
        decided_by=rows.person(session, by) if by else None,
    )


def _tell(work: Work, proposal: Proposal, kind: MessageKind, to: Person) -> None:
    key = f"proposal:{proposal.id}:v{proposal.asked_version}:{to.id}"
    key += _ENDS.get(kind, "")
    work.send(kind, proposal.id, to=to.user_id, key=key, until=_USEFUL)
