"""Clusters that are not in the list: a newcomer proposes, those who lead decide."""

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
from bot.services.told import earlier, tells
from bot.services.work import Asked, Work, saves
from storage import clusters as cluster_rows
from storage import members as rows
from storage import proposals as proposal_rows
from storage.mapping import record_of

_USEFUL = timedelta(days=60)
_KEY = 40
# Whom to ask: the secretariat and the chairs, else the vice chairs.
_DECIDERS = {Role.SECRETARIAT, Role.CHAIR}, {Role.VICE_CHAIR}
_ENDS = {
    MessageKind.CLUSTER_PROPOSAL_REFRESH: ":refresh",
    MessageKind.CLUSTER_PROPOSAL_DECIDED: ":decided",
}
_NEWER = "This proposal was changed since. There is a newer message about it."


def propose(work: Work, group: Group, person: Person, typed: Values) -> None:
    """Store what a newcomer proposes and tell those who decide; the same is once."""
    reading, sig_id = Typed(typed), work.sig.id
    proposed = rules.read_proposed(reading, group.active)
    reading.require()
    known = proposal_rows.of_person(work.session, sig_id, person.id)
    if known and known.state is ProposalState.OPEN and known.cluster == proposed:
        return
    proposal = proposal_rows.store(work.session, sig_id, person.id, proposed=proposed)
    for each in rules.first_with(group.members, *_DECIDERS):
        _tell(work, proposal, MessageKind.CLUSTER_PROPOSED, each)
    work.log("proposed", "cluster_proposal", proposal.id)


@saves(Permission.MANAGE_CLUSTERS)
def accept_cluster(work: Asked, *, proposal_id: int, version: int) -> News:
    """Add the proposed cluster, let its proposer speak for it, and tell them.

    A cluster that somebody added meanwhile is not added again. Accepting again
    changes nothing. ``version`` is the one that was read.
    """
    group = people.lock(work.session, work.sig.id)
    proposal = _asked(work, proposal_id, version, to=ProposalState.ACCEPTED)
    if proposal.state is ProposalState.OPEN:
        cluster = rules.same_cluster(proposal.cluster.name, group.active)
        cluster = cluster or _add(work, proposal.cluster)
        proposer = group.find(proposal.person_id)
        if proposer and rules.is_asked_for_cluster(proposer.place):
            place = rules.speaking_for(proposer.place, cluster.id, group.members)
            rows.set_membership(work.session, place)
        proposal = _decide(work, group, proposal, cluster.id)
    return _news(work, proposal)


@saves(Permission.MANAGE_CLUSTERS)
def decline_cluster(work: Asked, *, proposal_id: int, version: int) -> News:
    """Do not add the proposed cluster and tell its proposer, who may choose another."""
    group = people.lock(work.session, work.sig.id)
    proposal = _asked(work, proposal_id, version, to=ProposalState.DECLINED)
    if proposal.state is ProposalState.OPEN:
        proposal = _decide(work, group, proposal, None)
    return _news(work, proposal)


@tells
def proposal_for_message(work: Work, message: Message) -> News | None:
    """Return what a message speaks of, or None when its reason is gone."""
    proposal = proposal_rows.get(work.session, work.sig.id, message.object_id)
    is_question = message.kind is MessageKind.CLUSTER_PROPOSED
    holds = proposal.state is ProposalState.OPEN or not is_question
    is_newest = message.key.split(":")[2] == f"v{proposal.asked_version}"
    return _news(work, proposal) if is_newest and holds else None


# The question that a later message brings up to date.
question_of = earlier(lambda message: message.key.removesuffix(":refresh"))


def _asked(
    work: Asked, proposal_id: int, version: int, *, to: ProposalState
) -> Proposal:
    """Return a proposal that waits for a decision, or has this one already."""
    proposal = proposal_rows.get(work.session, work.sig.id, proposal_id)
    if version != proposal.asked_version:
        raise StaleVersionError(_NEWER)
    if proposal.state not in {ProposalState.OPEN, to}:
        was = "added" if proposal.state is ProposalState.ACCEPTED else "declined"
        message = f"{proposal.cluster.name} was {was} already; nothing is changed."
        raise InvalidTransitionError(message)
    return proposal


def _add(work: Asked, proposed: ProposedCluster) -> Cluster:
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
    known = cluster_rows.clusters(session, work.sig.id)
    place = rows.place(session, work.sig.id, proposal.person_id)
    return News(
        sig=work.sig,
        proposal=proposal,
        proposer=rows.person(session, proposal.person_id),
        has_voice=bool(cluster_id and place and place.cluster_id == cluster_id),
        cluster=next((each for each in known if each.id == cluster_id), None),
        decided_by=rows.person(session, by) if by else None,
    )


def _tell(work: Work, proposal: Proposal, kind: MessageKind, to: Person) -> None:
    key = f"proposal:{proposal.id}:v{proposal.asked_version}:{to.id}"
    key += _ENDS.get(kind, "")
    until = work.now + _USEFUL
    work.send(kind, proposal.id, to=to.user_id, key=key, until=until)
