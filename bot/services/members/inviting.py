"""Guest invitations: create, edit, extend and let expire."""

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
    "Someone else has just changed this invitation. Please close this form and open "
    "it again."
)


@reads(Permission.INVITE_EXTERNAL)
def invitation_form(work: Asked, *, person_id: int | None = None) -> InvitationForm:
    """Return the invitation form's data for a new or existing guest."""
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
    """Create or edit an invitation, notifying a new guest once; idempotent.

    ``version`` is the membership version shown in the form, or 0 for a new guest.
    """
    form, session, sig_id = Typed(typed), work.session, work.sig.id
    group = people.lock(session, sig_id)
    person = account.find(session)
    existing = rows.place(session, sig_id, person.id) if person else None
    if person and (problem := _problem(work, person, existing)):
        form.complain("person", problem)
    elif existing is not None:
        rules.require_sponsor(group.member(work.caller.person.id), existing)
    sponsors = {each.id for each in _sponsors(group, work.caller)}
    if existing is not None and existing.sponsor_cluster_id is not None:
        sponsors.add(existing.sponsor_cluster_id)
    terms = rules.read_terms(form, sponsors=sponsors, today=work.today)
    form.require()
    if existing is not None:
        entry = group.entry(existing.person_id)
        if terms == record_of(Terms, existing, organisation=entry.organisation):
            return entry
    if (existing.version if existing else 0) != version:
        raise StaleVersionError(_STALE)
    person = person or account.add(session)
    _store(work, person, terms, existing)
    return people.entry(work, person.id)


@saves(Permission.INVITE_EXTERNAL)
def extend(work: Asked, *, person_id: int, seen: date) -> Entry:
    """Extend a guest's access by six months.

    ``seen`` is the end date that was shown, so a second click changes nothing.
    """
    group = people.lock(work.session, work.sig.id)
    membership = _require_sponsor(work, group, person_id)
    if membership.expires_on == seen:
        longer = replace(membership, expires_on=rules.extended(seen, work.today))
        rows.set_membership(work.session, longer)
        note(work, "extended", person_id)
    return people.entry(work, person_id)


@saves(Permission.INVITE_EXTERNAL)
def let_end(work: Asked, *, person_id: int) -> Entry:
    """Log that a guest's access should expire as planned."""
    group = people.lock(work.session, work.sig.id)
    _require_sponsor(work, group, person_id)
    work.log("let_end", "person", person_id)
    return group.entry(person_id)


@tells
def invitation_for_message(work: Work, message: Message) -> Guest | None:
    """Return the guest for an invitation, or None if they are no longer a guest."""
    entry = people.entry(work, message.object_id)
    holds = entry.member.place.role is Role.EXTERNAL
    return Guest(sig=work.sig, entry=entry) if holds else None


def _sponsors(group: Group, caller: Caller) -> tuple[Cluster, ...]:
    """Return the clusters on whose behalf the caller may invite.

    Raises:
        NotAllowedError: There are none.
    """
    offered = ordered(group.active)
    if caller.actor.role not in LEADERS:
        offered = tuple(c for c in offered if c.id == caller.actor.cluster_id)
    if not offered:
        raise NotAllowedError(
            "Guests are invited on behalf of a cluster, and you don't represent one "
            "yet. Please ask the chair."
        )
    return offered


def _require_sponsor(work: Asked, group: Group, person_id: int) -> Membership:
    """Return a guest's membership, checking that the caller may manage it."""
    membership = group.member(person_id).place
    if membership.role is not Role.EXTERNAL:
        raise NotFoundError("This person isn't a guest of the group.")
    rules.require_sponsor(group.member(work.caller.person.id), membership)
    return membership


def _problem(work: Asked, person: Person, membership: Membership | None) -> str | None:
    """Return why someone cannot be invited, or None."""
    if membership is not None and membership.role is not Role.EXTERNAL:
        return "This person is already in the group."
    leads = work.caller.actor.role in LEADERS
    removed = rows.was_removed(work.session, work.sig.id, person.id)
    if membership is None and removed and not leads:
        return "This person was removed from the group. Please ask the chair."
    return None


def _store(
    work: Asked, person: Person, terms: Terms, existing: Membership | None
) -> None:
    session, sig_id = work.session, work.sig.id
    by = (existing.invited_by if existing else None) or work.actor_id
    identity = {"sig_id": sig_id, "person_id": person.id, "invited_by": by}
    rows.admit(session, record_of(Membership, terms, role=Role.EXTERNAL, **identity))
    external_rows.set_organisation(session, sig_id, person.id, name=terms.organisation)
    if existing is None:
        key = f"invited:{sig_id}:{person.id}:{int(work.now.timestamp())}"
        kind = MessageKind.EXTERNAL_INVITED
        work.send(kind, person.id, to=person.user_id, key=key, until=_USEFUL)
    note(work, "changed_invitation" if existing else "invited", person.id)
