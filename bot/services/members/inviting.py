"""Externals: invite, change what they are invited for, go on, let it end."""

from dataclasses import replace
from datetime import date, timedelta

from bot.domain import externals as rules
from bot.domain.clusters import Cluster
from bot.domain.errors import NotAllowedError, NotFoundError, StaleVersionError
from bot.domain.externals import InvitationForm, Terms
from bot.domain.members import Entry, Guest
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import LEADERS, Permission, Role
from bot.domain.registers.clusters import ordered
from bot.domain.registers.typed import Typed, Values
from bot.domain.sigs import Membership, Person
from bot.services.callers import Caller
from bot.services.members import people
from bot.services.members.changing import note
from bot.services.members.people import Account, Group
from bot.services.work import Asked, Work, reads, saves, tells
from storage import externals as external_rows
from storage import members as rows
from storage.mapping import record_of

_USEFUL = timedelta(days=14)
_STALE = (
    "Somebody changed this invitation in the meantime. Close this form and open it "
    "again to see it."
)


@reads(Permission.INVITE_EXTERNAL)
def invitation_form(work: Asked, *, person_id: int | None = None) -> InvitationForm:
    """Return what the form offers, for a new external or for one that is known."""
    group, entry = people.load(work.session, work.sig), None
    if person_id is not None:
        _require_sponsor(work, group, person_id)
        entry = group.entry(person_id)
    return InvitationForm(
        sponsors=_sponsors(group, work.caller),
        usual_end=work.today + rules.USUAL,
        latest_end=rules.latest_end(work.today),
        entry=entry,
    )


@saves(Permission.INVITE_EXTERNAL)
def invite(work: Asked, *, account: Account, version: int, typed: Values) -> Entry:
    """Invite somebody, or change what they are invited for, and tell them once.

    ``version`` is the one of the place that was seen, 0 for a new external. The same
    form again changes nothing.
    """
    reading, session, sig_id = Typed(typed), work.session, work.sig.id
    group = people.lock(session, sig_id)
    person = account.find(session)
    known = rows.place(session, sig_id, person.id) if person else None
    if person and (problem := _problem(work, person, known)):
        reading.complain("person", problem)
    elif known is not None:
        rules.require_sponsor(group.member(work.caller.person.id), known)
    sponsors = {each.id for each in _sponsors(group, work.caller)}
    if known is not None and known.sponsor_cluster_id is not None:
        sponsors.add(known.sponsor_cluster_id)
    terms = rules.read_terms(reading, sponsors=sponsors, today=work.today)
    reading.require()
    if known is not None:
        entry = group.entry(known.person_id)
        if terms == record_of(Terms, known, organisation=entry.organisation):
            return entry
    if (known.version if known else 0) != version:
        raise StaleVersionError(_STALE)
    person = person or account.add(session)
    _store(work, person, terms, known)
    return people.entry(work, person.id)


@saves(Permission.INVITE_EXTERNAL)
def extend(work: Asked, *, person_id: int, seen: date) -> Entry:
    """Let an external stay half a year more; pressing it twice is once.

    ``seen`` is the last day that was shown.
    """
    group = people.lock(work.session, work.sig.id)
    place = _require_sponsor(work, group, person_id)
    if place.expires_on == seen:
        longer = replace(place, expires_on=rules.extended(seen, work.today))
        rows.set_membership(work.session, longer)
        note(work, "extended", person_id)
    return people.entry(work, person_id)


@saves(Permission.INVITE_EXTERNAL)
def let_end(work: Asked, *, person_id: int) -> Entry:
    """Take note that an external's access is to end as planned."""
    group = people.lock(work.session, work.sig.id)
    _require_sponsor(work, group, person_id)
    work.log("let_end", "person", person_id)
    return group.entry(person_id)


@tells
def invitation_for_message(work: Work, message: Message) -> Guest | None:
    """Return what an invitation says, or None when it holds no more."""
    entry = people.entry(work, message.object_id)
    holds = entry.member.place.role is Role.EXTERNAL
    return Guest(sig=work.sig, entry=entry) if holds else None


def _sponsors(group: Group, caller: Caller) -> tuple[Cluster, ...]:
    """Return the clusters in whose name the caller may invite.

    Raises:
        NotAllowedError: they speak for none.
    """
    offered = ordered(group.active)
    if caller.actor.role not in LEADERS:
        offered = tuple(c for c in offered if c.id == caller.actor.cluster_id)
    if not offered:
        raise NotAllowedError(
            "A cluster invites externals, and you do not speak for one of this group "
            "yet. Please ask the chair."
        )
    return offered


def _require_sponsor(work: Asked, group: Group, person_id: int) -> Membership:
    """Return the place of an external whom the caller may decide about."""
    place = group.member(person_id).place
    if place.role is not Role.EXTERNAL:
        raise NotFoundError("This person is not an external of the group.")
    rules.require_sponsor(group.member(work.caller.person.id), place)
    return place


def _problem(work: Asked, person: Person, place: Membership | None) -> str | None:
    """Return why somebody cannot be invited, or None."""
    if place is not None and place.role is not Role.EXTERNAL:
        return "This person is in the group already, and needs no invitation."
    leads = work.caller.actor.role in LEADERS
    removed = rows.was_removed(work.session, work.sig.id, person.id)
    if place is None and removed and not leads:
        return "This person was taken out of the group. Please ask the chair."
    return None


def _store(work: Asked, person: Person, terms: Terms, known: Membership | None) -> None:
    session, sig_id = work.session, work.sig.id
    by = (known.invited_by if known else None) or work.actor_id
    whose = {"sig_id": sig_id, "person_id": person.id, "invited_by": by}
    rows.admit(session, record_of(Membership, terms, role=Role.EXTERNAL, **whose))
    external_rows.set_organisation(session, sig_id, person.id, name=terms.organisation)
    if known is None:
        key = f"invited:{sig_id}:{person.id}:{int(work.now.timestamp())}"
        kind = MessageKind.EXTERNAL_INVITED
        work.send(kind, person.id, to=person.user_id, key=key, until=_USEFUL)
    note(work, "changed_invitation" if known else "invited", person.id)
