"""Email subscriptions: request, confirm by link, and unsubscribe."""

from bot.domain.calendars import NAME_LIMIT, read_address
from bot.domain.clock import Clock
from bot.domain.errors import InvalidInputError, NotFoundError
from bot.domain.mailboxes import Link, Mailing, Purpose, claimed
from bot.domain.permissions import Permission, Role
from bot.domain.registers.typed import Typed, Values
from bot.domain.sigs import Membership, Person
from bot.services import letters
from bot.services.callers import Caller
from bot.services.members.changing import end_place
from bot.services.work import Asked, Work, reads, saves
from storage import calendars, members, sigs
from storage import mailboxes as rows
from storage.database import Database

_ENDED = (
    "This link has expired. Please use the one in your latest email, or ask the "
    "group's chair."
)


@reads(None, after_access=True)
def shown(work: Asked) -> Mailing:
    """Return the caller's mailbox and, for leaders, those of members without Slack."""
    boxes = rows.of_group(work.session, work.sig.id)
    others = [
        each
        for each in boxes.values()
        if each.member.place.cluster_id and not each.member.person.user_id
    ]
    return Mailing(
        sig_id=work.sig.id,
        own=boxes.get(work.caller.person.id),
        others=others if work.may(Permission.MANAGE_MEMBERS) else None,
    )


@saves(None)
def ask_for(work: Asked, *, address: str) -> None:
    """Send a confirmation email to the caller's address; nothing else is sent yet."""
    _ask(work, work.caller.person.id, read_address(address))


@saves(Permission.MANAGE_MEMBERS)
def invite(work: Asked, *, typed: Values) -> None:
    """Invite someone without Slack to represent a cluster; one person per address."""
    session, sig_id, form = work.session, work.sig.id, Typed(typed)
    sigs.lock(session, sig_id)
    offered = {each.key: each.id for each in work.active_clusters()}
    name = form.line("name", NAME_LIMIT, missing="Please enter a name or a role.") or ""
    if form.raw("cluster") not in offered:
        form.complain("cluster", "Please select one of the group's clusters.")
    form.require()
    address, cluster_id = read_address(form.raw("email")), offered[form.raw("cluster")]
    by_address = {
        e.address.lower(): e.member for e in rows.of_group(session, sig_id).values()
    }
    if existing := by_address.get(address.lower()):
        if existing.place.cluster_id != cluster_id:
            raise InvalidInputError(
                {"email": "Someone else in the group already uses this address."}
            )
        _ask(work, existing.person.id, address)
        return
    person = members.add_person(session, Person(display_name=name))
    membership = Membership(
        sig_id=sig_id, person_id=person.id, role=Role.MEMBER, cluster_id=cluster_id
    )
    members.set_membership(session, membership)
    work.log("added", "person", person.id)
    _ask(work, person.id, address)


@saves(None)
def agree(work: Asked) -> None:
    """Confirm the caller's subscription."""
    rows.agree(work.session, work.sig.id, work.caller.person.id, work.now)
    letters.welcome(work, work.caller.person.id)


@saves(None, after_access=True)
def renew(work: Asked) -> None:
    """Revoke all the caller's links and send new ones for anything still open."""
    rows.renew(work.session, work.sig.id, work.caller.person.id)
    letters.write(work, work.caller.person.id, Purpose.SETTINGS)


@saves(None, after_access=True)
def stop(work: Asked, *, person_id: int) -> None:
    """Delete an address; someone without Slack also leaves the group."""
    if person_id != work.caller.person.id:
        work.require(Permission.MANAGE_MEMBERS)
    if box := rows.of_group(work.session, work.sig.id).get(person_id):
        rows.remove(work.session, work.sig.id, person_id)
        calendars.set_email(work.session, work.sig.id, person_id, "")
        if not box.member.person.user_id:
            end_place(work, person_id)


def opened(db: Database, clock: Clock, token: str) -> tuple[Link, Caller]:
    """Verify a token and return its link and owner.

    Raises:
        NotFoundError: The token is expired or invalid; the message is the same.
    """
    link = claimed(token)
    with db.read() as session:
        box = rows.of_group(session, link.sig_id).get(link.person_id) if link else None
        if link is None or box is None or not box.opens(token, link, clock()):
            raise NotFoundError(_ENDED)
        return link, Caller.of(sigs.get(session, link.sig_id), box.member)


def _ask(work: Work, person_id: int, address: str) -> None:
    key = (work.session, work.sig.id, person_id)
    existing = rows.of_group(work.session, work.sig.id).get(person_id)
    if existing is None or existing.address.lower() != address.lower():
        rows.remove(*key)
        rows.ensure(*key)
        calendars.set_email(*key, address)
    letters.write(work, person_id, Purpose.AGREE)
