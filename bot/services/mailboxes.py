"""Taking part by e-mail: asked for, agreed to by a link, ended at any time."""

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
    "This link has ended. Please use the one in the newest e-mail, or ask the chair of "
    "the group."
)


@reads(None, after_access=True)
def shown(work: Asked) -> Mailing:
    """Return the caller's mailbox, and to those who lead who has no Slack."""
    found = rows.of_group(work.session, work.sig.id)
    others = [
        each
        for each in found.values()
        if each.member.place.cluster_id and not each.member.person.user_id
    ]
    return Mailing(
        sig_id=work.sig.id,
        own=found.get(work.caller.person.id),
        others=others if work.may(Permission.MANAGE_MEMBERS) else None,
    )


@saves(None)
def ask_for(work: Asked, *, address: str) -> None:
    """Ask the caller at an address whether it is theirs; before that nothing comes."""
    _ask(work, work.caller.person.id, read_address(address))


@saves(Permission.MANAGE_MEMBERS)
def invite(work: Asked, *, typed: Values) -> None:
    """Ask somebody without Slack to speak for a cluster; one address is one person."""
    session, sig_id, form = work.session, work.sig.id, Typed(typed)
    sigs.lock(session, sig_id)
    offered = {each.key: each.id for each in work.active_clusters()}
    name = form.line("name", NAME_LIMIT, missing="Please write a name or a role.") or ""
    if form.raw("cluster") not in offered:
        form.complain("cluster", "Please choose a cluster of the group.")
    form.require()
    address, cluster_id = read_address(form.raw("email")), offered[form.raw("cluster")]
    known = {
        e.address.lower(): e.member for e in rows.of_group(session, sig_id).values()
    }
    if there := known.get(address.lower()):
        if there.place.cluster_id != cluster_id:
            raise InvalidInputError(
                {"email": "Somebody in the group has this address."}
            )
        _ask(work, there.person.id, address)
        return
    person = members.add_person(session, Person(display_name=name))
    place = Membership(
        sig_id=sig_id, person_id=person.id, role=Role.MEMBER, cluster_id=cluster_id
    )
    members.set_membership(session, place)
    work.log("added", "person", person.id)
    _ask(work, person.id, address)


@saves(None)
def agree(work: Asked) -> None:
    """Let the caller take part by e-mail from now on."""
    rows.agree(work.session, work.sig.id, work.caller.person.id, work.now)
    letters.welcome(work, work.caller.person.id)


@saves(None, after_access=True)
def renew(work: Asked) -> None:
    """End all links that the caller was sent, and send new ones to what is open."""
    rows.renew(work.session, work.sig.id, work.caller.person.id)
    letters.write(work, work.caller.person.id, Purpose.SETTINGS)


@saves(None, after_access=True)
def stop(work: Asked, *, person_id: int) -> None:
    """Forget somebody's address; whoever has no Slack leaves the group with it."""
    if person_id != work.caller.person.id:
        work.require(Permission.MANAGE_MEMBERS)
    if found := rows.of_group(work.session, work.sig.id).get(person_id):
        rows.remove(work.session, work.sig.id, person_id)
        calendars.set_email(work.session, work.sig.id, person_id, "")
        if not found.member.person.user_id:
            end_place(work, person_id)


def opened(db: Database, clock: Clock, token: str) -> tuple[Link, Caller]:
    """Return what a link is for and whose it is.

    Raises:
        NotFoundError: it has ended, or never was one; both read the same.
    """
    link = claimed(token)
    with db.read() as session:
        box = rows.of_group(session, link.sig_id).get(link.person_id) if link else None
        if link is None or box is None or not box.opens(token, link, clock()):
            raise NotFoundError(_ENDED)
        return link, Caller.of(sigs.get(session, link.sig_id), box.member)


def _ask(work: Work, person_id: int, address: str) -> None:
    place = (work.session, work.sig.id, person_id)
    known = rows.of_group(work.session, work.sig.id).get(person_id)
    if known is None or known.address.lower() != address.lower():
        rows.remove(*place)
        rows.ensure(*place)
        calendars.set_email(*place, address)
    letters.write(work, person_id, Purpose.AGREE)
