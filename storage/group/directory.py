"""Maps between database ids and the keys of a group's people and clusters."""

from dataclasses import dataclass, field

from sqlmodel import Session

from bot.domain.common.errors import InvalidInputError
from bot.domain.group.members import listed_name
from bot.domain.group.models import PersonState
from storage.common.conditions import Not
from storage.common.queries import TableQuery
from storage.group.members import MEMBERS
from storage.tables import (
    ClusterRow,
    FormerMemberRow,
    MembershipRow,
    OrganisationRow,
    PersonRow,
)


@dataclass(frozen=True, slots=True)
class Directory:
    """The keys and printable names of a group's clusters and people.

    A person is printed by role title ("chair of the group"), because using their name
    requires consent. Within the group, members who cannot be mentioned in Slack are
    shown by the names in ``outside_slack``.
    """

    clusters: dict[int, str]
    people: dict[int, str]
    names: dict[str, str]
    roles: dict[str, int]
    outside_slack: dict[str, str] = field(default_factory=dict)

    @property
    def labels(self) -> dict[str, str]:
        """The names by key for the group's own lists, which are never published."""
        return self.names | self.outside_slack

    @property
    def keys_outside_slack(self) -> dict[int, str]:
        """The keys in ``outside_slack``, by person id."""
        return {
            id_: key for id_, key in self.people.items() if key in self.outside_slack
        }

    def key_of(self, person_id: int | None, cluster_id: int | None) -> str | None:
        """Return the key of whichever of the two is given and still in the group."""
        if person_id is not None:
            return self.people.get(person_id)
        return self.clusters.get(cluster_id) if cluster_id is not None else None

    def ids_of(self, key: str | None) -> tuple[int | None, int | None]:
        """Resolve a key to (person id, cluster id), at most one of which is set.

        A role name resolves to its longest-standing holder.

        Raises:
            InvalidInputError: No one in the group has this key or role.
        """
        ids = self.find(key)
        if key is not None and ids == (None, None):
            raise InvalidInputError({"owner": f"I can't find {key} in this group."})
        return ids

    def find(self, key: str | None) -> tuple[int | None, int | None]:
        """Like ``ids_of``, but return (None, None) for an unknown key."""
        for person_id, candidate in self.people.items():
            if candidate == key:
                return person_id, None
        for cluster_id, candidate in self.clusters.items():
            if candidate == key:
                return None, cluster_id
        return self.roles.get(key or ""), None


# Join paths from a cluster id to its key and name.
KEY = ClusterRow.organisation_id, OrganisationRow.key
NAME = ClusterRow.organisation_id, OrganisationRow.name
CLUSTERS = TableQuery(
    tuple,
    ClusterRow,
    key=KEY,
    name=NAME,
    status=(ClusterRow.organisation_id, OrganisationRow.status),
    organisation=(ClusterRow.organisation_id, OrganisationRow),
)
FORMER_MEMBERS = TableQuery(
    tuple, FormerMemberRow, person=(FormerMemberRow.person_id, PersonRow)
)


def directory(session: Session, sig_id: int) -> Directory:
    result = Directory({}, {}, {}, {})
    for cluster in CLUSTERS.rows(session, sig_id=sig_id):
        result.clusters[cluster.id] = cluster.key
        result.names[cluster.key] = cluster.name
    for membership in MEMBERS.rows(
        session, sig_id=sig_id, state=Not(PersonState.ERASED)
    ):
        key = result.people[membership.person_id] = person_key(
            membership.person, membership
        )
        result.roles.setdefault(membership.role.value, membership.person_id)
        result.names[key] = membership.title or membership.role.replace("_", " ")
        person = membership.person
        if name := listed_name(person.display_name, person.user_id):
            result.outside_slack[key] = name
    return result


def person_key(person: PersonRow, membership: MembershipRow) -> str:
    """Return a person's key in the group's exported files.

    Keys are per group, so one group's files reveal nothing about another. Without a
    stored key, the Slack account gives one that is the same in every database.
    """
    return membership.key or _default_key(person)


def former_identifiers(session: Session, sig_id: int) -> dict[int, list[str]]:
    """Return each former member's Slack id, if any, and key, by person id."""
    identifiers = {}
    for former in FORMER_MEMBERS.rows(session, sig_id=sig_id):
        person = former.person
        key = former.place.get("key") or _default_key(person)
        identifiers[person.id] = [person.user_id, key] if person.user_id else [key]
    return identifiers


def _default_key(person: PersonRow) -> str:
    if person.user_id:
        return f"{person.team_id}.{person.user_id}"
    return person.key or f"person-{person.id}"
