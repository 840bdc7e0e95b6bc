"""Guests without Slack, invited to meetings by email on behalf of a cluster."""

from dataclasses import replace
from datetime import timedelta

from bot.domain import externals as rules
from bot.domain.calendars import (
    EMAIL_LIMIT,
    NAME_LIMIT,
    Guests,
    MailGuest,
    read_address,
)
from bot.domain.clock import Clock
from bot.domain.errors import InvalidInputError, NotFoundError
from bot.domain.externals import InvitationForm, Terms
from bot.domain.permissions import Permission, Role
from bot.domain.registers.typed import Typed, Values
from bot.domain.sigs import Membership, Person
from bot.services.calendars import catch_up
from bot.services.members import Caller, invitation_form, people, today
from bot.services.work import Asked, Work, reads, saves
from storage import calendars as rows
from storage import externals as external_rows
from storage import members as member_rows
from storage.calendars import Guest
from storage.database import Database

_NAME_MISSING = "Please enter a name or role, such as hospital pharmacist."
_NOT_THERE = "This guest is no longer invited."


def form(db: Database, clock: Clock, caller: Caller) -> InvitationForm:
    """Return the options for the email invitation modal."""
    return invitation_form(db, clock, caller=caller)


@reads(Permission.INVITE_EXTERNAL)
def listed(work: Asked) -> Guests:
    """Return the guests that the caller may manage, sorted by name.

    No one else sees their addresses.
    """
    group = people.load(work.session, work.sig)
    organisations = external_rows.organisations(work.session, work.sig.id)
    reader = group.member(work.caller.person.id)
    mine = [
        _shown(each, organisations.get(each.member.person.id, ""))
        for each in rows.guests(work.session, work.sig.id)
        if rules.is_sponsor(reader, each.member.place)
        and not rules.is_over(each.member.place, work.today)
    ]
    mine.sort(key=lambda each: each.name.lower())
    return Guests(sig=work.sig, guests=tuple(mine))


def invite(db: Database, clock: Clock, caller: Caller, *, typed: Values) -> MailGuest:
    """Invite someone to current and future meetings by email.

    The address identifies the guest: inviting it again updates the invitation and sends
    nothing twice.

    Raises:
        InvalidInputError: With one message per invalid field.
        NotAllowedError: The caller may not invite, or another cluster invited them.
    """
    offered, reading = form(db, clock, caller), Typed(typed)
    email = _email(reading)
    name = reading.line("name", NAME_LIMIT, missing=_NAME_MISSING) or ""
    sponsors = {each.id for each in offered.sponsors}
    terms = rules.read_terms(reading, sponsors=sponsors, today=today(clock, caller.sig))
    reading.require()
    return _invite(db, clock, caller, terms=terms, name=name, email=email)


@saves(Permission.INVITE_EXTERNAL)
def _invite(work: Asked, *, terms: Terms, name: str, email: str) -> MailGuest:
    group = people.lock(work.session, work.sig.id)
    guests = rows.guests(work.session, work.sig.id)
    existing = next((e for e in guests if e.email.casefold() == email.casefold()), None)
    if existing is not None:
        reader = group.member(work.caller.person.id)
        rules.require_sponsor(reader, existing.member.place)
    person_id = _store(work, terms, known=existing, name=name, email=email)
    guest = _found(work, person_id)
    catch_up(work, guest)
    verb = "invited" if existing is None else "changed_invitation"
    work.log(verb, "person", person_id)
    return _shown(guest, terms.organisation)


@saves(Permission.INVITE_EXTERNAL)
def end(work: Asked, *, person_id: int) -> MailGuest:
    """End a guest's invitation and delete their address. Idempotent.

    Raises:
        NotAllowedError: Another cluster invited them.
        NotFoundError: There is no such guest.
    """
    group = people.lock(work.session, work.sig.id)
    guest = _found(work, person_id)
    place = guest.member.place
    rules.require_sponsor(group.member(work.caller.person.id), place)
    over = replace(place, expires_on=work.today - timedelta(days=1))
    member_rows.set_membership(work.session, over)
    rows.set_email(work.session, work.sig.id, person_id, "")
    work.log("ended_invitation", "person", person_id)
    return _shown(guest, "")


def _email(reading: Typed) -> str:
    address = reading.line(
        "email", EMAIL_LIMIT, missing="Please enter an email address."
    )
    try:
        return read_address(address or "")
    except InvalidInputError as error:
        reading.complain("email", error.fields["email"])
    return ""


def _found(work: Work, person_id: int) -> Guest:
    for each in rows.guests(work.session, work.sig.id):
        if each.member.person.id == person_id:
            return each
    raise NotFoundError(_NOT_THERE)


def _store(
    work: Asked, terms: Terms, *, known: Guest | None, name: str, email: str
) -> int:
    session, sig_id = work.session, work.sig.id
    if known is None:
        person = member_rows.add_person(session, Person(display_name=name))
    else:
        person = member_rows.rename_person(session, known.member.person.id, name)
    invited_by = known.member.place.invited_by if known else None
    place = Membership(
        sig_id=sig_id,
        person_id=person.id,
        role=Role.EXTERNAL,
        sponsor_cluster_id=terms.sponsor_cluster_id,
        purpose=terms.purpose,
        expires_on=terms.expires_on,
        may_submit=False,
        meetings=terms.meetings,
        invited_by=invited_by or work.caller.person.id,
    )
    member_rows.set_membership(session, place)
    rows.set_email(session, sig_id, person.id, email)
    external_rows.set_organisation(session, sig_id, person.id, name=terms.organisation)
    return person.id


def _shown(guest: Guest, organisation: str) -> MailGuest:
    person, place = guest.member.person, guest.member.place
    return MailGuest(
        person_id=person.id,
        name=person.display_name,
        email=guest.email,
        organisation=organisation,
        purpose=place.purpose,
        expires_on=place.expires_on,
        meetings=place.meetings,
    )
