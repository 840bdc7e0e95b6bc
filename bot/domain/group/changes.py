"""Changes to a group's membership, and the notices that report them."""

from collections.abc import Collection
from dataclasses import dataclass

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.members import Member, MemberEntry, representatives
from bot.domain.group.models import Person, Sig


@dataclass(frozen=True, slots=True, kw_only=True)
class RoleChange:
    """Someone's old and new role; None means that they are not in the group."""

    person: Person
    old: Role | None
    new: Role | None


@dataclass(frozen=True, slots=True, kw_only=True)
class RoleNotice:
    """The data for telling someone about their new role."""

    sig: Sig
    change: RoleChange
    is_suspended: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ChairNotice:
    """The data for announcing who has become chair and who no longer is."""

    sig: Sig
    incoming: tuple[Person, ...]
    outgoing: tuple[Person, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class DepartureNotice:
    """The data for telling the chair that someone has left.

    ``person`` is None once their data has been erased. ``unrepresented`` is their
    cluster, if no one else represents it.
    """

    sig: Sig
    person: Person | None
    unrepresented: Cluster | None = None
    is_guest: bool = False
    is_suspended: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ReplacedVote:
    """The data for telling someone that their vote or position has been replaced.

    ``subject`` is a reference such as ``D-3``, ``Q-3`` for a survey, or a section key.
    """

    sig: Sig
    cluster: Cluster
    by: Person | None
    subject: str


@dataclass(frozen=True, slots=True, kw_only=True)
class UnrepresentedCluster:
    """A cluster that no one represents any more."""

    sig: Sig
    cluster: Cluster


@dataclass(frozen=True, slots=True, kw_only=True)
class Handover:
    """The new chair and their predecessor, with their new roles."""

    incoming: MemberEntry
    outgoing: MemberEntry


@dataclass(frozen=True, slots=True, kw_only=True)
class RosterChange:
    """A group's members before and after a change."""

    before: Collection[Member]
    after: Collection[Member]

    @property
    def roles(self) -> list[RoleChange]:
        """The people whose role has changed, or who were added or removed."""
        old = {member.person.id: member.membership.role for member in self.before}
        new = {member.person.id: member.membership.role for member in self.after}
        people = {m.person.id: m.person for m in (*self.before, *self.after)}
        return [
            RoleChange(person=person, old=old.get(person_id), new=new.get(person_id))
            for person_id, person in people.items()
            if old.get(person_id) != new.get(person_id)
        ]

    @property
    def departed(self) -> list[Member]:
        """Those who left, were removed or had their account deactivated."""
        remaining = {member.person.id for member in self.after if member.is_active}
        return [m for m in self.before if m.is_active and m.person.id not in remaining]

    @property
    def unrepresented(self) -> set[int]:
        """The ids of the clusters that have lost their last representative."""
        return set(representatives(self.before)) - set(representatives(self.after))


def chair_ids(members: Collection[Member]) -> set[int]:
    """Return the person ids of the chairs who can be reached in Slack."""
    return {
        member.person.id
        for member in members
        if member.membership.role is Role.CHAIR and member.is_in_slack
    }
