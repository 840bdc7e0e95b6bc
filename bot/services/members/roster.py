"""Reading who is in a group."""

from collections.abc import Mapping

from bot.domain import members as rules
from bot.domain.clusters import OrganisationStatus
from bot.domain.errors import NotFoundError
from bot.domain.externals import is_sponsor
from bot.domain.members import Card, Entry, Roster
from bot.domain.permissions import Permission, Role
from bot.services.members import people
from bot.services.members.people import Group
from bot.services.work import Asked, reads
from storage import externals as external_rows
from storage import members as rows

_ORDER = tuple(Role)


@reads(Permission.READ_MEMBERS)
def listed(work: Asked, *, only: str = "") -> Roster:
    """Return who is in the group: by cluster, those without one at the end.

    ``only`` keeps people of one role or of clusters with that name.
    """
    group = people.load(work.session, work.sig)
    known = external_rows.organisations(work.session, work.sig.id)
    kinds = external_rows.kinds(work.session, work.sig.id)
    entries = sorted(entries_of(group, known, kinds), key=_order)
    return Roster(
        entries=tuple(each for each in entries if not only or _fits(each, only)),
        may_manage=work.may(Permission.MANAGE_MEMBERS),
        may_invite=work.may(Permission.INVITE_EXTERNAL),
    )


@reads(Permission.READ_MEMBERS)
def shown(work: Asked, *, person_id: int) -> Card:
    """Return one person of the group, and what the caller may do about them."""
    group = people.load(work.session, work.sig)
    known = external_rows.organisations(work.session, work.sig.id)
    kinds = external_rows.kinds(work.session, work.sig.id)
    entry = entry_of(group, known, person_id, kinds=kinds)
    reader = group.member(work.caller.person.id)
    may_invite = work.may(Permission.INVITE_EXTERNAL)
    return Card(
        entry=entry,
        may_manage=work.may(Permission.MANAGE_MEMBERS),
        may_invite=may_invite and is_sponsor(reader, entry.member.place),
    )


@reads(Permission.READ_MEMBERS)
def id_of(work: Asked, *, user_id: str) -> int:
    """Return the person with a Slack account who has a place in the group."""
    for person in rows.in_group(work.session, work.sig.id, user_id=user_id):
        return person.id
    raise NotFoundError("This person is not in the group.")


def entry_of(
    group: Group,
    organisations: Mapping[int, str],
    person_id: int,
    *,
    kinds: Mapping[int, str] | None = None,
) -> Entry:
    """Return the entry of one person.

    Raises:
        NotFoundError: the person is not in the group.
    """
    group.member(person_id)
    found = entries_of(group, organisations, kinds)
    return next(each for each in found if each.member.person.id == person_id)


def entries_of(
    group: Group,
    organisations: Mapping[int, str],
    kinds: Mapping[int, str] | None = None,
) -> tuple[Entry, ...]:
    """Return the entries of everybody."""
    voting = rules.voting(group.members)
    return tuple(
        Entry(
            member=each,
            cluster=group.cluster(each.place.cluster_id),
            sponsor=group.cluster(each.place.sponsor_cluster_id),
            is_voting=voting.get(each.place.cluster_id or 0) == each.person.id,
            organisation=organisations.get(each.person.id, ""),
            kind=(kinds or {}).get(each.person.id, ""),
        )
        for each in group.members
    )


def _order(entry: Entry) -> tuple[bool, bool, bool, str, bool, int, int]:
    cluster = entry.cluster
    place = entry.member.place
    return (
        place.role is Role.EXTERNAL,
        cluster is None,
        cluster is not None and cluster.status is not OrganisationStatus.ACTIVE,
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
    return bool(rules.matching(known, only))
