"""The group as it is now, which every use case about people needs, and its list."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from sqlmodel import Session

from bot.domain.clusters import Cluster
from bot.domain.errors import NotFoundError
from bot.domain.externals import is_sponsor
from bot.domain.members import Card, Entry, Member, Roster, matching, voting
from bot.domain.permissions import Permission, Role
from bot.domain.registers.clusters import is_former
from bot.domain.sigs import Membership, Person, Sig
from bot.services.work import Asked, Work, reads
from storage import clusters as cluster_rows
from storage import externals as external_rows
from storage import members as rows
from storage import sigs as sig_rows

NOBODY = "This person is not in the group."
NOT_OFFERED = "This cluster is not in the list any more. Please choose again."


@dataclass(frozen=True, slots=True, kw_only=True)
class Account:
    """Somebody's Slack account; ``zone`` where Slack says it."""

    user_id: str
    team_id: str
    zone: str | None = None

    def find(self, session: Session) -> Person | None:
        """Return whose it is, where that is known."""
        return rows.find_person(session, self.team_id, self.user_id)

    def add(self, session: Session) -> Person:
        """Note somebody who is not known yet."""
        new = Person(team_id=self.team_id, user_id=self.user_id, zone=self.zone)
        return rows.add_person(session, new)


@dataclass(frozen=True, kw_only=True)
class Group:
    """A group with everybody who has a place in it, and its clusters."""

    session: Session
    sig: Sig
    members: tuple[Member, ...]
    clusters: tuple[Cluster, ...]

    def find(self, person_id: int) -> Member | None:
        """Return somebody's place, if they have one."""
        return next((e for e in self.members if e.person.id == person_id), None)

    def member(self, person_id: int) -> Member:
        """Return somebody's place.

        Raises:
            NotFoundError: they have none in this group.
        """
        if found := self.find(person_id):
            return found
        raise NotFoundError(NOBODY)

    def cluster(self, cluster_id: int | None) -> Cluster | None:
        """Return a cluster of the group."""
        return next((each for each in self.clusters if each.id == cluster_id), None)

    @property
    def active(self) -> list[Cluster]:
        """The clusters that still exist under their name."""
        return [each for each in self.clusters if not is_former(each)]

    def entries(self, members: Iterable[Member]) -> Iterator[Entry]:
        """Yield people as the list shows them."""
        voters = voting(self.members)
        known = external_rows.represented(self.session, self.sig.id)
        for each in members:
            organisation, kind = known.get(each.person.id, ("", ""))
            yield Entry(
                member=each,
                cluster=self.cluster(each.place.cluster_id),
                sponsor=self.cluster(each.place.sponsor_cluster_id),
                is_voting=voters.get(each.place.cluster_id or 0) == each.person.id,
                organisation=organisation,
                kind=kind,
            )

    def entry(self, person_id: int) -> Entry:
        """Return one of them, or raise ``NotFoundError``."""
        return next(self.entries([self.member(person_id)]))


def load(session: Session, sig: Sig) -> Group:
    """Return the group as it is now."""
    members = rows.roster(session, sig.id)
    known = cluster_rows.clusters(session, sig.id)
    return Group(session=session, sig=sig, members=members, clusters=known)


def lock(session: Session, sig_id: int) -> Group:
    """Return the group and let nobody else change who is in it until the commit.

    Rules such as "the last chair stays" look at several people: without the lock two
    chairs could step down at the same moment.
    """
    return load(session, sig_rows.lock(session, sig_id))


def entry(work: Work, person_id: int) -> Entry:
    """Return somebody as the list shows them now, or raise ``NotFoundError``."""
    return load(work.session, work.sig).entry(person_id)


def place_of(work: Work, user_id: str) -> Membership | None:
    """Return the place of somebody of the group's workspace who is active in it."""
    person = rows.find_person(work.session, work.sig.team_id or "", user_id)
    return rows.membership(work.session, work.sig.id, person.id) if person else None


_ORDER = tuple(Role)


@reads(Permission.READ_MEMBERS)
def listed(work: Asked, *, only: str = "") -> Roster:
    """Return who is in the group: by cluster, those without one at the end.

    ``only`` keeps people of one role or of clusters with that name.
    """
    group = load(work.session, work.sig)
    entries = sorted(group.entries(group.members), key=_order)
    return Roster(
        entries=tuple(each for each in entries if not only or _fits(each, only)),
        may_manage=work.may(Permission.MANAGE_MEMBERS),
        may_invite=work.may(Permission.INVITE_EXTERNAL),
    )


@reads(Permission.READ_MEMBERS)
def shown(work: Asked, *, person_id: int) -> Card:
    """Return one person of the group, and what the caller may do about them."""
    group = load(work.session, work.sig)
    found, reader = group.entry(person_id), group.member(work.caller.person.id)
    may_invite = work.may(Permission.INVITE_EXTERNAL)
    return Card(
        entry=found,
        may_manage=work.may(Permission.MANAGE_MEMBERS),
        may_invite=may_invite and is_sponsor(reader, found.member.place),
    )


@reads(Permission.READ_MEMBERS)
def id_of(work: Asked, *, user_id: str) -> int:
    """Return the person with a Slack account who has a place in the group."""
    for person in rows.in_group(work.session, work.sig.id, user_id=user_id):
        return person.id
    raise NotFoundError(NOBODY)


def _order(entry: Entry) -> tuple[bool, bool, bool, str, bool, int, int]:
    cluster, place = entry.cluster, entry.member.place
    return (
        place.role is Role.EXTERNAL,
        cluster is None,
        cluster is not None and is_former(cluster),
        cluster.name.casefold() if cluster else "",
        not entry.is_voting,
        _ORDER.index(place.role),
        entry.member.person.id,
    )


def _fits(entry: Entry, only: str) -> bool:
    wanted = only.strip().casefold().replace(" ", "_").removesuffix("s")
    if entry.member.place.role.value.startswith(wanted):
        return True
    known = [each for each in (entry.cluster, entry.sponsor) if each]
    return bool(matching(known, only))
