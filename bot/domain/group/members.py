"""Membership rules: joining, who votes, and keeping at least one chair."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from bot.domain.common import names
from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.form_input import FormReader
from bot.domain.common.permissions import REPRESENTATIVE_ROLES, Actor, Permission, Role
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.text import MENTION
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Membership, Person, PersonState, ProposalState, Sig

NAME_LIMIT = 150
_NAME_MISSING = "Please enter your cluster's name."
NOT_IN_A_GROUP = (
    "You're not in a group yet. Type /sig in your group's channel to join. If you "
    "don't know the channel, ask the person who invited you. A workspace admin can "
    "set up a new group by typing /sig setup in its channel."
)
LAST_CHAIR = (
    "A group needs at least one chair. Please appoint another one first with `/sig "
    "members change`, or hand over with `/sig handover`."
)
ROLES_AFTER_HANDOVER = (Role.MEMBER, Role.VICE_CHAIR, Role.EDITOR, Role.OBSERVER)
_USE_INVITE = "To add a guest, invite them with `/sig members invite`."
_NO_CLUSTER = "Please select the cluster that this person is an alternate for."


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedCluster:
    """An unlisted cluster, as entered by a newcomer."""

    name: str
    country: str
    website: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterProposal:
    """A cluster that a newcomer added, and whether its vote has been confirmed."""

    id: int
    sig_id: int
    person_id: int
    cluster: ProposedCluster
    state: ProposalState = ProposalState.OPEN
    cluster_id: int | None = None
    decided_by: int | None = None
    version: int = 1

    @property
    def requested_version(self) -> int:
        """The version when confirmation was requested; deciding increments it."""
        return self.version if self.state is ProposalState.OPEN else self.version - 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A person together with their membership of one group."""

    person: Person
    membership: Membership
    joined_at: datetime

    @property
    def is_active(self) -> bool:
        """Whether their account is active."""
        return self.person.state is PersonState.ACTIVE

    @property
    def listed_name(self) -> str:
        """The name under which the group's lists show them, if any."""
        return listed_name(self.person.display_name, self.person.user_id)

    @property
    def is_in_slack(self) -> bool:
        """Whether they can be reached in Slack."""
        return self.is_active and self.person.user_id is not None


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberEntry:
    """A member list entry, with the member's cluster or a guest's sponsor.

    ``is_voting`` is set for the cluster's representative. ``organisation`` and ``kind``
    are a guest's organisation and its type.
    """

    member: Member
    cluster: Cluster | None = None
    sponsor: Cluster | None = None
    is_voting: bool = False
    organisation: str = ""
    kind: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Roster:
    """A group's members sorted by cluster, with the reader's permissions."""

    entries: tuple[MemberEntry, ...]
    may_manage: bool
    may_invite: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberCard:
    """One member, with the reader's permissions."""

    entry: MemberEntry
    may_manage: bool = False
    may_invite: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposalNotice:
    """The data for a message about a cluster proposal.

    ``cluster`` is the resulting cluster. ``has_vote`` is set if the proposer now
    represents it.
    """

    sig: Sig
    proposal: ClusterProposal
    proposer: Person
    has_vote: bool = False
    cluster: Cluster | None = None
    decided_by: Person | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class GuestNotice:
    """The data for a message about a guest."""

    sig: Sig
    entry: MemberEntry


@dataclass(frozen=True, slots=True, kw_only=True)
class ChairVacancy:
    """A group without a chair; ``can_appoint`` is set if the reader may appoint one."""

    sig: Sig
    can_appoint: bool
    is_suspended: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterClaim:
    """A member and the cluster that they chose for themselves.

    ``kept`` has the labels of what they tried to do meanwhile, by key. ``has_vote`` is
    False while the cluster itself awaits confirmation.
    """

    sig: Sig
    member: Member
    cluster: Cluster
    kept: tuple[tuple[str, str], ...] = ()
    has_vote: bool = True

    @property
    def is_declined(self) -> bool:
        """Whether they are no longer listed under the cluster."""
        return self.member.membership.cluster_id != self.cluster.id


def listed_name(name: str, user_id: str | None) -> str:
    """Return a person's name if Slack cannot mention them."""
    return "" if user_id else name


def can_represent_cluster(role: Role) -> bool:
    """Return whether people with this role can represent a cluster."""
    return role in REPRESENTATIVE_ROLES


def needs_cluster(membership: Membership | None) -> bool:
    """Return whether someone joining must be asked for their cluster."""
    if membership is None:
        return True
    return can_represent_cluster(membership.role) and membership.cluster_id is None


def representatives(members: Iterable[Member]) -> Mapping[int, int]:
    """Return each cluster's representative, as person ids by cluster id.

    A cluster has one vote, however many of its people take part. The vote goes to its
    longest-standing member, then to someone with another role, and last to an
    alternate.
    """
    candidates: dict[int, list[Member]] = {}
    for member in members:
        cluster = member.membership.cluster_id
        if (
            cluster
            and member.is_active
            and member.membership.is_confirmed
            and can_represent_cluster(member.membership.role)
        ):
            candidates.setdefault(cluster, []).append(member)
    return {
        key: min(people, key=_precedence).person.id
        for key, people in candidates.items()
    }


def reachable_representatives(
    members: Iterable[Member], by_email: Iterable[Member] = ()
) -> Mapping[int, Member]:
    """Return each cluster's representative among those in Slack or ``by_email``."""
    reachable = {m.person.id: m for m in members if m.person.user_id}
    reachable |= {m.person.id: m for m in by_email}
    voters = representatives(reachable.values())
    return {cluster_id: reachable[person] for cluster_id, person in voters.items()}


def _precedence(member: Member) -> tuple[int, datetime, int]:
    rank = {Role.MEMBER: 0, Role.ALTERNATE: 2}.get(member.membership.role, 1)
    return rank, member.joined_at, member.person.id


def role_of_newcomer(members: Iterable[Member], cluster_id: int | None) -> Role:
    """Return the role of someone who joins for a cluster.

    A cluster's second person becomes its alternate, so the vote does not move unless
    the chair or secretariat reassigns it.
    """
    has_member = any(
        m.membership.cluster_id == cluster_id and m.membership.role is Role.MEMBER
        for m in members
        if m.is_active
    )
    return Role.ALTERNATE if cluster_id is not None and has_member else Role.MEMBER


def with_cluster(
    membership: Membership, cluster_id: int | None, members: Iterable[Member]
) -> Membership:
    """Return the membership assigned to a cluster, with the role adjusted."""
    others = [m for m in members if m.person.id != membership.person_id]
    is_member = membership.role is Role.MEMBER
    role = role_of_newcomer(others, cluster_id) if is_member else membership.role
    return replace(membership, role=role, cluster_id=cluster_id)


def without_cluster(membership: Membership) -> Membership:
    """Return the membership without a cluster, and so with nothing to confirm."""
    role = Role.MEMBER if membership.role is Role.ALTERNATE else membership.role
    return replace(membership, role=role, cluster_id=None, is_confirmed=True)


def first_by_role(
    members: Iterable[Member], *role_sets: Collection[Role]
) -> list[Person]:
    """Return the reachable people in the first set of roles that has any."""
    reachable = [m for m in members if m.is_in_slack]
    tiers = (
        [m.person for m in reachable if m.membership.role in roles]
        for roles in role_sets
    )
    return next(filter(None, tiers), [])


def require_another_chair(members: Iterable[Member], person_id: int) -> None:
    """Check that the group would still have a chair without this person.

    Raises:
        NotAllowedError: They are the last chair who can be reached in Slack.
    """
    if [p.id for p in first_by_role(members, {Role.CHAIR})] == [person_id]:
        raise NotAllowedError(LAST_CHAIR)


def with_role(
    membership: Membership, role: Role, cluster_id: int | None, *, is_outside: bool
) -> Membership:
    """Return the membership with a new role and without any guest limits.

    Roles that cannot represent a cluster lose their cluster.

    Raises:
        InvalidInputError: With a message per invalid field.
    """
    if role is Role.EXTERNAL:
        raise InvalidInputError({"role": _USE_INVITE})
    if is_outside:
        message = "People from other workspaces can only take part as guests."
        raise InvalidInputError({"role": message})
    if role is Role.ALTERNATE and cluster_id is None:
        raise InvalidInputError({"cluster": _NO_CLUSTER})
    base = Membership(
        sig_id=membership.sig_id, person_id=membership.person_id, role=role
    )
    cluster_id = cluster_id if can_represent_cluster(role) else None
    return replace(base, cluster_id=cluster_id, version=membership.version)


def read_proposed_cluster(form: FormReader) -> ProposedCluster:
    """Read a newcomer's cluster, recording any validation errors in ``form``."""
    name = form.line("name", NAME_LIMIT, missing=_NAME_MISSING) or ""
    country = form.choice("country", COUNTRIES, missing="Please select a country.")
    return ProposedCluster(
        name=name, country=country or "", website=form.url("website", None)
    )


def find_cluster(name: str, clusters: Iterable[Cluster]) -> Cluster | None:
    """Return the cluster with this name, ignoring case, accents and script."""
    by_name = [(alias, cluster) for cluster in clusters for alias in cluster.names]
    return names.same_as(name, by_name)


def search_clusters(clusters: Collection[Cluster], text: str) -> tuple[Cluster, ...]:
    """Return the clusters whose name, acronym or country matches every word."""
    words = [key for word in text.split() if (key := names.keys(word))]
    return tuple(c for c in clusters if all(_matches_word(c, key) for key in words))


def mentioned_user(text: str) -> str | None:
    """Return the Slack user id of the first mention in a text."""
    match = MENTION.search(text)
    return match[1] if match else None


def _matches_word(cluster: Cluster, word: frozenset[str]) -> bool:
    labels = (*cluster.names, COUNTRIES.get(cluster.country, ""))
    keys = [key for name in labels for key in names.keys(name)]
    return any(part in key for part in word for key in keys)


def require_cluster(actor: Actor, reason: str) -> int:
    """Return the id of the actor's cluster, or raise ``NotAllowedError``."""
    if actor.cluster_id is None:
        advice = how_to_set_cluster(actor.role)
        raise NotAllowedError(f"{reason} {advice}", next_step="/sig members")
    return actor.cluster_id


def how_to_set_cluster(role: Role) -> str:
    """Tell someone without a cluster how to get one."""
    if role in Permission.MANAGE_MEMBERS.roles:
        return "You can set it in /sig members."
    return "Please ask the chair or secretariat to set it in /sig members."
