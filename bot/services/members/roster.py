"""Reading who is in a group."""

from bot.domain.errors import NotFoundError
from bot.domain.externals import is_sponsor
from bot.domain.members import Card, Entry, Roster, matching
from bot.domain.permissions import Permission, Role
from bot.domain.registers.clusters import is_former
from bot.services.members.people import NOBODY, load
from bot.services.work import Asked, reads
from storage import members as rows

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
