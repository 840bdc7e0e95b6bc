"""Email subscriptions: request, confirm by link, and unsubscribe."""

from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from bot.domain.common.clock import Clock
from bot.domain.common.errors import InvalidInputError, NotFoundError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.permissions import Permission, Role
from bot.domain.group.cluster_profiles import BLANK, check_country
from bot.domain.group.clusters import Cluster
from bot.domain.group.mailboxes import (
    LinkPurpose,
    Mailbox,
    SignedLink,
    Subscriptions,
    parse_token,
)
from bot.domain.group.members import NAME_LIMIT as _CLUSTER_NAME_LIMIT
from bot.domain.group.models import Membership, Person
from bot.domain.meetings.calendars import NAME_LIMIT, parse_email_address
from bot.services.email import notifications as email_notifications
from bot.services.group import clusters
from bot.services.group.callers import Caller
from bot.services.group.members.commands import end_membership
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from storage.common.database import Database, lock_globally
from storage.group import mailboxes as mailbox_rows
from storage.group import members as member_rows
from storage.group import restored_links
from storage.group import sigs as sig_rows
from storage.meetings import calendars as calendar_rows

_LINK_LOST = (
    "This link is about a record that was lost when Convenor was restored from a "
    "backup. Nothing has been changed. Please ask the group's chair."
)
_LINK_EXPIRED = (
    "This link has expired, or its record was lost. Please use the one in your latest "
    "email, or ask the group's chair."
)


@query(None, after_access=True)
def list_subscriptions(work: UserUnitOfWork) -> Subscriptions:
    """Return the caller's mailbox and, for leaders, those of members without Slack."""
    mailboxes = mailbox_rows.of_group(work.session, work.sig.id)
    others = [
        mailbox
        for mailbox in mailboxes.values()
        if mailbox.member.membership.cluster_id and not mailbox.member.person.user_id
    ]
    return Subscriptions(
        sig_id=work.sig.id,
        own=mailboxes.get(work.caller.person.id),
        others=others if work.may(Permission.MANAGE_MEMBERS) else None,
    )


@command(None)
def subscribe(work: UserUnitOfWork, *, address: str) -> None:
    """Send a confirmation email to the caller's address; nothing else is sent yet."""
    _request_confirmation(work, work.caller.person.id, parse_email_address(address))


@command(Permission.MANAGE_MEMBERS)
def invite(work: UserUnitOfWork, *, values: FormValues) -> None:
    """Invite someone without Slack to represent a cluster; one person per address.

    A cluster that is named instead of selected is added, unless it exists.
    """
    session = work.session
    sig_id = work.sig.id
    form = FormReader(values)
    if form.raw("new_cluster"):
        lock_globally(session)
    sig_rows.lock(session, sig_id)
    name = form.line("name", NAME_LIMIT, missing="Please enter a name or a role.") or ""
    cluster = _read_cluster(work, form)
    form.raise_errors()
    address = parse_email_address(form.raw("email"))
    if not cluster.id:
        work.require(Permission.MANAGE_CLUSTERS)
        cluster = clusters.insert(work, cluster)
    cluster_id = cluster.id
    by_address = {
        mailbox.address.lower(): mailbox.member
        for mailbox in mailbox_rows.of_group(session, sig_id).values()
    }
    if existing := by_address.get(address.lower()):
        # For the same cluster this repeats an invitation, e.g. one that got lost.
        if existing.membership.cluster_id != cluster_id:
            raise InvalidInputError(
                {"email": "Someone else in the group already uses this address."}
            )
        _request_confirmation(work, existing.person.id, address)
        return
    person = member_rows.add_person(session, Person(display_name=name))
    membership = Membership(
        sig_id=sig_id,
        person_id=person.id,
        role=Role.MEMBER,
        cluster_id=cluster_id,
        invited_by=work.actor_id,
    )
    member_rows.set_membership(session, membership)
    work.audit("added", "person", person.id)
    _request_confirmation(work, person.id, address)


def _read_cluster(work: UserUnitOfWork, form: FormReader) -> Cluster:
    """Return the selected cluster or the named one, which may not be stored yet."""
    active = {each.key: each for each in work.active_clusters()}
    name = form.line("new_cluster", _CLUSTER_NAME_LIMIT)
    if not name:
        if form.raw("cluster") not in active:
            form.add_error("cluster", "Please select a cluster, or name a new one.")
        return active.get(form.raw("cluster"), BLANK)
    known = clusters.with_name(name, work.clusters())
    if form.raw("cluster") not in {"", known.key if known else ""}:
        form.add_error("new_cluster", "Please select a cluster or name one, not both.")
    elif known and known.key not in active:
        form.add_error("new_cluster", "That is the name of a former cluster.")
    elif not known and check_country(form.raw("country")):
        form.add_error("country", "Please select the new cluster's country.")
    return known or replace(BLANK, name=name, country=form.raw("country"))


@command(None)
def confirm(work: UserUnitOfWork) -> None:
    """Confirm the caller's subscription."""
    mailbox_rows.agree(work.session, work.sig.id, work.caller.person.id, work.now)
    email_notifications.send_past_invitations(work, work.caller.person.id)


@command(None, after_access=True)
def renew_links(work: UserUnitOfWork) -> None:
    """Revoke all the caller's links and send new ones for anything still open."""
    mailbox_rows.renew(work.session, work.sig.id, work.caller.person.id)
    email_notifications.send_requested(
        work, work.caller.person.id, LinkPurpose.SETTINGS
    )


@command(None, after_access=True)
def unsubscribe(work: UserUnitOfWork, *, person_id: int) -> None:
    """Delete an address; someone without Slack also leaves the group."""
    if person_id != work.caller.person.id:
        work.require(Permission.MANAGE_MEMBERS)
    if mailbox := mailbox_rows.of_group(work.session, work.sig.id).get(person_id):
        mailbox_rows.remove(work.session, work.sig.id, person_id)
        calendar_rows.set_email(work.session, work.sig.id, person_id, "")
        # Without Slack or an address, they could no longer be reached or take part.
        if not mailbox.member.person.user_id:
            end_membership(work, person_id)


def verify_link(db: Database, clock: Clock, token: str) -> tuple[SignedLink, Caller]:
    """Verify a token and return its link and owner.

    Raises:
        NotFoundError: The token is expired or invalid; the message is the same.
    """
    link = parse_token(token)
    with db.read() as session:
        mailbox = (
            mailbox_rows.of_group(session, link.sig_id).get(link.person_id)
            if link
            else None
        )
        if not (link and mailbox and _is_valid(session, mailbox, token, link, clock())):
            raise NotFoundError(_LINK_EXPIRED)
        return link, Caller.of(sig_rows.get(session, link.sig_id), mailbox.member)


def _is_valid(
    session: Session, mailbox: Mailbox, token: str, link: SignedLink, now: datetime
) -> bool:
    """Check a link's signature; raise ``NotFoundError`` if its record was lost."""
    restore = mailbox.restore_after(token, link, now)
    if restore and not restored_links.has_restored_target(session, link, restore):
        raise NotFoundError(_LINK_LOST)
    return bool(restore) or mailbox.accepts_token(token, link, now)


def _request_confirmation(work: UnitOfWork, person_id: int, address: str) -> None:
    key = (work.session, work.sig.id, person_id)
    existing = mailbox_rows.of_group(work.session, work.sig.id).get(person_id)
    # Consent and links belong to one address, so a new one starts without them.
    # Retyping anna@ as Anna@ changes nothing.
    if existing is None or existing.address.lower() != address.lower():
        mailbox_rows.remove(*key)
        mailbox_rows.ensure(*key)
        calendar_rows.set_email(*key, address)
    email_notifications.send_requested(work, person_id, LinkPurpose.AGREE)
