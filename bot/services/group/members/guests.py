"""Guest invitations: create, edit, extend and let expire."""

from dataclasses import replace
from datetime import date, timedelta

from bot.domain.common.errors import (
    InvalidInputError,
    NotAllowedError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import LEADERS, Permission, Role
from bot.domain.group import guests as guest_rules
from bot.domain.group.cluster_profiles import sort_clusters
from bot.domain.group.clusters import Cluster
from bot.domain.group.guests import InvitationForm, InvitationTerms
from bot.domain.group.members import GuestNotice, MemberEntry
from bot.domain.group.models import Membership, Person
from bot.services.group.callers import Caller
from bot.services.group.members import queries as member_queries
from bot.services.group.members.commands import record_change
from bot.services.group.members.queries import GroupSnapshot, SlackAccount
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from storage.common.mapping import record_of
from storage.group import guests as guest_rows
from storage.group import members as member_rows

_MESSAGE_LIFETIME = timedelta(days=14)
_ALREADY_GUEST = (
    "This person is already a guest. To edit their invitation, type "
    "/sig members show and their @name."
)
_STALE = (
    "Someone else has just changed this invitation. Please close this form and open "
    "it again."
)


@query(Permission.INVITE_EXTERNAL)
def invitation_form(
    work: UserUnitOfWork, *, person_id: int | None = None
) -> InvitationForm:
    """Return the invitation form's data for a new or existing guest."""
    group = member_queries.load(work.session, work.sig)
    entry = None
    if person_id is not None:
        _require_sponsor(work, group, person_id)
        entry = group.entry(person_id)
    return InvitationForm(
        sponsors=_sponsors(group, work.caller),
        default_end=work.today + guest_rules.DEFAULT_DURATION,
        latest_end=guest_rules.latest_end(work.today),
        entry=entry,
    )


@command(Permission.INVITE_EXTERNAL)
def invite(
    work: UserUnitOfWork, *, account: SlackAccount, version: int, values: FormValues
) -> MemberEntry:
    """Create or edit an invitation, notifying a new guest once; idempotent.

    ``version`` is the membership version shown in the form, or 0 for a new guest.
    """
    form = FormReader(values)
    session = work.session
    sig_id = work.sig.id
    group = member_queries.lock(session, sig_id)
    person = account.find(session)
    existing = (
        member_rows.any_membership(session, sig_id, person.id) if person else None
    )
    if person and (problem := _invitation_error(work, person, existing)):
        form.add_error("person", problem)
    elif existing is not None:
        guest_rules.require_sponsor(group.member(work.caller.person.id), existing)
    sponsors = {cluster.id for cluster in _sponsors(group, work.caller)}
    if existing is not None and existing.sponsor_cluster_id is not None:
        sponsors.add(existing.sponsor_cluster_id)
    terms = guest_rules.read_terms(form, sponsors=sponsors, today=work.today)
    form.raise_errors()
    if existing is not None:
        entry = group.entry(existing.person_id)
        if terms == record_of(
            InvitationTerms, existing, organisation=entry.organisation
        ):
            return entry
    is_renewal = existing is not None and guest_rules.has_expired(existing, work.today)
    if existing and not (version or is_renewal):
        raise InvalidInputError({"person": _ALREADY_GUEST})
    if version and (existing.version if existing else 0) != version:
        raise StaleVersionError(_STALE)
    person = person or account.add(session)
    _store(work, person, terms, existing)
    return member_queries.entry(work, person.id)


@command(Permission.INVITE_EXTERNAL)
def extend(work: UserUnitOfWork, *, person_id: int, seen: date) -> MemberEntry:
    """Extend a guest's access by six months.

    ``seen`` is the end date that was shown, so a second click changes nothing.
    """
    group = member_queries.lock(work.session, work.sig.id)
    membership = _require_sponsor(work, group, person_id)
    if membership.expires_on == seen:
        updated = replace(
            membership, expires_on=guest_rules.extended_end(seen, work.today)
        )
        member_rows.set_membership(work.session, updated)
        record_change(work, "extended", person_id)
    return member_queries.entry(work, person_id)


@command(Permission.INVITE_EXTERNAL)
def let_expire(work: UserUnitOfWork, *, person_id: int) -> MemberEntry:
    """Log that a guest's access should expire as planned."""
    group = member_queries.lock(work.session, work.sig.id)
    _require_sponsor(work, group, person_id)
    work.audit("let_end", "person", person_id)
    return group.entry(person_id)


@message_loader
def load_invitation_message(
    work: UnitOfWork, message: OutboxMessage
) -> GuestNotice | None:
    """Return the guest for an invitation, or None if they are no longer a guest."""
    entry = member_queries.entry(work, message.object_id)
    is_guest = entry.member.membership.role is Role.EXTERNAL
    return GuestNotice(sig=work.sig, entry=entry) if is_guest else None


def _sponsors(group: GroupSnapshot, caller: Caller) -> tuple[Cluster, ...]:
    """Return the clusters on whose behalf the caller may invite.

    Raises:
        NotAllowedError: There are none.
    """
    clusters = sort_clusters(group.active)
    if caller.actor.role in LEADERS and not clusters:
        raise NotAllowedError(
            "Guests are invited on behalf of a cluster, and this group has none yet. "
            "Add one first with /sig clusters add.",
            next_step="/sig clusters add",
        )
    if caller.actor.role not in LEADERS:
        clusters = tuple(c for c in clusters if c.id == caller.actor.cluster_id)
    if not clusters:
        raise NotAllowedError(
            "Guests are invited on behalf of a cluster, and you don't represent one "
            "yet. Please ask the chair."
        )
    return clusters


def _require_sponsor(
    work: UserUnitOfWork, group: GroupSnapshot, person_id: int
) -> Membership:
    """Return a guest's membership, checking that the caller may manage it."""
    membership = group.member(person_id).membership
    if membership.role is not Role.EXTERNAL:
        raise NotFoundError("This person isn't a guest of the group.")
    guest_rules.require_sponsor(group.member(work.caller.person.id), membership)
    return membership


def _invitation_error(
    work: UserUnitOfWork, person: Person, membership: Membership | None
) -> str | None:
    """Return why someone cannot be invited, or None."""
    if membership is not None and membership.role is not Role.EXTERNAL:
        return "This person is already in the group."
    is_leader = work.caller.actor.role in LEADERS
    removed = member_rows.was_removed(work.session, work.sig.id, person.id)
    if membership is None and removed and not is_leader:
        return "This person was removed from the group. Please ask the chair."
    return None


def _store(
    work: UserUnitOfWork,
    person: Person,
    terms: InvitationTerms,
    existing: Membership | None,
) -> None:
    session = work.session
    sig_id = work.sig.id
    by = (existing.invited_by if existing else None) or work.actor_id
    identity = {"sig_id": sig_id, "person_id": person.id, "invited_by": by}
    member_rows.admit(
        session, record_of(Membership, terms, role=Role.EXTERNAL, **identity)
    )
    guest_rows.set_organisation(session, sig_id, person.id, name=terms.organisation)
    is_new = existing is None or guest_rules.has_expired(existing, work.today)
    if is_new:
        key = f"invited:{sig_id}:{person.id}:{int(work.now.timestamp())}"
        kind = MessageKind.EXTERNAL_INVITED
        work.enqueue(
            kind, person.id, to=person.user_id, key=key, until=_MESSAGE_LIFETIME
        )
    record_change(work, "invited" if is_new else "changed_invitation", person.id)
