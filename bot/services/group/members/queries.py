"""Loads a group's current members and clusters, and lists them."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from sqlmodel import Session

from bot.domain.common.errors import NotFoundError
from bot.domain.common.permissions import Permission, Role
from bot.domain.group.cluster_profiles import is_former
from bot.domain.group.clusters import Cluster
from bot.domain.group.guests import is_sponsor
from bot.domain.group.members import (
    Member,
    MemberCard,
    MemberEntry,
    Roster,
    representatives,
    search_clusters,
)
from bot.domain.group.models import Membership, Person, Sig
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, query
from storage.group import clusters as cluster_rows
from storage.group import guests as guest_rows
from storage.group import members as member_rows
from storage.group import sigs as sig_rows

NOT_A_MEMBER = "This person isn't in the group."
CLUSTER_NOT_LISTED = "This cluster is no longer listed. Please select another one."


@dataclass(frozen=True, slots=True, kw_only=True)
class SlackAccount:
    """A Slack account, with its time zone if known."""

    user_id: str
    team_id: str
    zone: str | None = None
    is_slack_guest: bool = False

    def find(self, session: Session) -> Person | None:
        """Return the account's person, if stored."""
        return member_rows.find_person(session, self.team_id, self.user_id)

    def add(self, session: Session) -> Person:
        """Store a new person for the account."""
        new = Person(team_id=self.team_id, user_id=self.user_id, zone=self.zone)
        return member_rows.add_person(session, new)


@dataclass(frozen=True, kw_only=True)
class GroupSnapshot:
    """A snapshot of a group with its members and clusters."""

    session: Session
    sig: Sig
    members: tuple[Member, ...]
    clusters: tuple[Cluster, ...]

    def find(self, person_id: int) -> Member | None:
        """Return a member, or None."""
        return next((m for m in self.members if m.person.id == person_id), None)

    def member(self, person_id: int) -> Member:
        """Return a member.

        Raises:
            NotFoundError: The person is not in this group.
        """
        if member := self.find(person_id):
            return member
        raise NotFoundError(NOT_A_MEMBER)

    def cluster(self, cluster_id: int | None) -> Cluster | None:
        """Return a cluster by id, or None."""
        return next((c for c in self.clusters if c.id == cluster_id), None)

    @property
    def active(self) -> list[Cluster]:
        """The active clusters."""
        return [c for c in self.clusters if not is_former(c)]

    def entries(self, members: Iterable[Member]) -> Iterator[MemberEntry]:
        """Yield the member list entries for these members."""
        voters = representatives(self.members)
        organisations = guest_rows.organisation_details(self.session, self.sig.id)
        for member in members:
            organisation, kind = organisations.get(member.person.id, ("", ""))
            yield MemberEntry(
                member=member,
                cluster=self.cluster(member.membership.cluster_id),
                sponsor=self.cluster(member.membership.sponsor_cluster_id),
                is_voting=voters.get(member.membership.cluster_id or 0)
                == member.person.id,
                organisation=organisation,
                kind=kind,
            )

    def entry(self, person_id: int) -> MemberEntry:
        """Return one member's list entry, or raise ``NotFoundError``."""
        return next(self.entries([self.member(person_id)]))


def load(session: Session, sig: Sig) -> GroupSnapshot:
    """Load the group's current members and clusters."""
    members = member_rows.roster(session, sig.id)
    clusters = cluster_rows.clusters(session, sig.id)
    return GroupSnapshot(session=session, sig=sig, members=members, clusters=clusters)


def lock(session: Session, sig_id: int) -> GroupSnapshot:
    """Load the group and lock its membership until the transaction commits.

    Rules such as "keep at least one chair" span several rows. Without the lock, two
    chairs could step down at the same time.
    """
    return load(session, sig_rows.lock(session, sig_id))


def entry(work: UnitOfWork, person_id: int) -> MemberEntry:
    """Load one member's list entry, or raise ``NotFoundError``."""
    return load(work.session, work.sig).entry(person_id)


def membership_of(work: UnitOfWork, user_id: str) -> Membership | None:
    """Return the active membership of a user in the group's workspace."""
    person = member_rows.find_person(work.session, work.sig.team_id or "", user_id)
    return (
        member_rows.membership(work.session, work.sig.id, person.id) if person else None
    )


_ROLE_ORDER = tuple(Role)


@query(Permission.READ_MEMBERS)
def list_members(work: UserUnitOfWork, *, only: str = "") -> Roster:
    """Return the members sorted by cluster, those without one last.

    ``only`` filters by role or cluster name.
    """
    group = load(work.session, work.sig)
    entries = sorted(group.entries(group.members), key=_sort_key)
    return Roster(
        entries=tuple(e for e in entries if not only or _matches_filter(e, only)),
        may_manage=work.may(Permission.MANAGE_MEMBERS),
        may_invite=work.may(Permission.INVITE_EXTERNAL),
    )


@query(Permission.READ_MEMBERS)
def member_card(work: UserUnitOfWork, *, person_id: int) -> MemberCard:
    """Return one member's card, with the caller's permissions."""
    group = load(work.session, work.sig)
    member_entry = group.entry(person_id)
    reader = group.member(work.caller.person.id)
    may_invite = work.may(Permission.INVITE_EXTERNAL)
    return MemberCard(
        entry=member_entry,
        may_manage=work.may(Permission.MANAGE_MEMBERS),
        may_invite=may_invite and is_sponsor(reader, member_entry.member.membership),
    )


@query(Permission.READ_MEMBERS)
def id_of(work: UserUnitOfWork, *, user_id: str) -> int:
    """Return the person id of the member with this Slack account."""
    for person in member_rows.in_group(work.session, work.sig.id, user_id=user_id):
        return person.id
    raise NotFoundError(NOT_A_MEMBER)


def _sort_key(entry: MemberEntry) -> tuple[bool, bool, bool, str, bool, int, int]:
    cluster = entry.cluster
    membership = entry.member.membership
    return (
        membership.role is Role.EXTERNAL,
        cluster is None,
        cluster is not None and is_former(cluster),
        cluster.name.casefold() if cluster else "",
        not entry.is_voting,
        _ROLE_ORDER.index(membership.role),
        entry.member.person.id,
    )


def _matches_filter(entry: MemberEntry, text: str) -> bool:
    prefix = text.strip().casefold().replace(" ", "_").removesuffix("s")
    role = entry.member.membership.role
    if role.value.startswith(prefix) or (prefix == "guest" and role is Role.EXTERNAL):
        return True
    clusters = [c for c in (entry.cluster, entry.sponsor) if c]
    return bool(search_clusters(clusters, text))
