"""Guests without Slack, invited to meetings by email on behalf of a cluster."""

from dataclasses import replace
from datetime import timedelta

from bot.domain.common.clock import Clock
from bot.domain.common.errors import InvalidInputError, NotFoundError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.permissions import Permission, Role
from bot.domain.group import guests as guest_rules
from bot.domain.group.guests import InvitationForm, InvitationTerms
from bot.domain.group.models import Membership, Person
from bot.domain.meetings.calendars import (
    EMAIL_LIMIT,
    NAME_LIMIT,
    EmailGuest,
    EmailGuestList,
    parse_email_address,
)
from bot.services.group.members import Caller, invitation_form, today
from bot.services.group.members import queries as member_queries
from bot.services.group.members.commands import record_change
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.meetings.calendars import catch_up
from storage.common.database import Database
from storage.common.mapping import record_of
from storage.group import guests as guest_rows
from storage.group import members as member_rows
from storage.meetings import calendars as calendar_rows
from storage.meetings.calendars import EmailRecipient

_NAME_MISSING = "Please enter a name or role, such as hospital pharmacist."
_NOT_INVITED = "This guest is no longer invited."


def form_options(db: Database, clock: Clock, caller: Caller) -> InvitationForm:
    """Return the options for the email invitation modal."""
    return invitation_form(db, clock, caller=caller)


@query(Permission.INVITE_EXTERNAL)
def list_guests(work: UserUnitOfWork) -> EmailGuestList:
    """Return the guests that the caller may manage, sorted by name.

    No one else sees their addresses.
    """
    group = member_queries.load(work.session, work.sig)
    organisations = guest_rows.organisations(work.session, work.sig.id)
    reader = group.member(work.caller.person.id)
    guests = [
        _view(guest, organisations.get(guest.member.person.id, ""))
        for guest in calendar_rows.guests(work.session, work.sig.id)
        if guest_rules.is_sponsor(reader, guest.member.membership)
        and not guest_rules.has_expired(guest.member.membership, work.today)
    ]
    guests.sort(key=lambda guest: guest.name.lower())
    return EmailGuestList(sig=work.sig, guests=tuple(guests))


def invite(
    db: Database, clock: Clock, caller: Caller, *, values: FormValues
) -> EmailGuest:
    """Invite someone to current and future meetings by email.

    The address identifies the guest: inviting it again updates the invitation and sends
    nothing twice.

    Raises:
        InvalidInputError: With one message per invalid field.
        NotAllowedError: The caller may not invite, or another cluster invited them.
    """
    options = form_options(db, clock, caller)
    reader = FormReader(values)
    email = _email(reader)
    name = reader.line("name", NAME_LIMIT, missing=_NAME_MISSING) or ""
    sponsors = {sponsor.id for sponsor in options.sponsors}
    terms = guest_rules.read_terms(
        reader, sponsors=sponsors, today=today(clock, caller.sig)
    )
    reader.raise_errors()
    return _invite(db, clock, caller, terms=terms, name=name, email=email)


@command(Permission.INVITE_EXTERNAL)
def _invite(
    work: UserUnitOfWork, *, terms: InvitationTerms, name: str, email: str
) -> EmailGuest:
    group = member_queries.lock(work.session, work.sig.id)
    guests = calendar_rows.guests(work.session, work.sig.id)
    existing = next((g for g in guests if g.email.casefold() == email.casefold()), None)
    if existing is not None:
        reader = group.member(work.caller.person.id)
        guest_rules.require_sponsor(reader, existing.member.membership)
    person_id = _store(work, terms, existing=existing, name=name, email=email)
    guest = _find_guest(work, person_id)
    catch_up(work, guest)
    verb = "invited" if existing is None else "changed_invitation"
    record_change(work, verb, person_id)
    return _view(guest, terms.organisation)


@command(Permission.INVITE_EXTERNAL)
def end(work: UserUnitOfWork, *, person_id: int) -> EmailGuest:
    """End a guest's invitation and delete their address. Idempotent.

    Raises:
        NotAllowedError: Another cluster invited them.
        NotFoundError: There is no such guest.
    """
    group = member_queries.lock(work.session, work.sig.id)
    guest = _find_guest(work, person_id)
    membership = guest.member.membership
    guest_rules.require_sponsor(group.member(work.caller.person.id), membership)
    expired = replace(membership, expires_on=work.today - timedelta(days=1))
    member_rows.set_membership(work.session, expired)
    calendar_rows.set_email(work.session, work.sig.id, person_id, "")
    work.audit("ended_invitation", "person", person_id)
    return _view(guest, "")


def _email(reader: FormReader) -> str:
    address = reader.line(
        "email", EMAIL_LIMIT, missing="Please enter an email address."
    )
    try:
        return parse_email_address(address or "")
    except InvalidInputError as error:
        reader.add_error("email", error.fields["email"])
    return ""


def _find_guest(work: UnitOfWork, person_id: int) -> EmailRecipient:
    for guest in calendar_rows.guests(work.session, work.sig.id):
        if guest.member.person.id == person_id:
            return guest
    raise NotFoundError(_NOT_INVITED)


def _store(
    work: UserUnitOfWork,
    terms: InvitationTerms,
    *,
    existing: EmailRecipient | None,
    name: str,
    email: str,
) -> int:
    session = work.session
    sig_id = work.sig.id
    if existing is None:
        person = member_rows.add_person(session, Person(display_name=name))
    else:
        person = member_rows.rename_person(session, existing.member.person.id, name)
    if existing is None or existing.member.person.display_name != name:
        work.audit("named", "person", person.id)
    invited_by = existing.member.membership.invited_by if existing else None
    membership = record_of(
        Membership,
        terms,
        sig_id=sig_id,
        person_id=person.id,
        role=Role.EXTERNAL,
        may_submit=False,
        invited_by=invited_by or work.caller.person.id,
    )
    member_rows.set_membership(session, membership)
    calendar_rows.set_email(session, sig_id, person.id, email)
    guest_rows.set_organisation(session, sig_id, person.id, name=terms.organisation)
    return person.id


def _view(guest: EmailRecipient, organisation: str) -> EmailGuest:
    person = guest.member.person
    membership = guest.member.membership
    return EmailGuest(
        person_id=person.id,
        name=person.display_name,
        email=guest.email,
        organisation=organisation,
        purpose=membership.purpose,
        expires_on=membership.expires_on,
        meetings=membership.meetings,
    )
