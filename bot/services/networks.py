"""The network register: cards, contact people and logging contacts."""

from collections.abc import Iterator
from dataclasses import replace

from bot.domain.clusters import Network
from bot.domain.permissions import Permission, Role
from bot.domain.registers import Edited
from bot.domain.registers import clusters as cluster_rules
from bot.domain.registers import networks as rules
from bot.domain.registers.networks import NetworkCard
from bot.domain.registers.typed import Typed, Values
from bot.services.members.people import place_of
from bot.services.registers import Register
from bot.services.work import Asked, saves
from storage import networks as rows

_NOT_HERE = (
    "This person isn't in the group yet. Ask them to join by typing /sig in the "
    "group's channel."
)
_EXTERNAL = "A guest can't be the contact person. Please select a member."


@saves(Permission.RECORD_CONTACT)
def note_contact(
    work: Asked, *, record_id: int, version: int, typed: Values
) -> Edited[Network]:
    """Log the group's latest contact with a network, and the next step."""
    form = Typed(typed)
    stored = rows.lock(work.session, work.sig.id, record_id)
    changed = rules.read_contact(form, stored, today=work.today)
    form.require()
    if changed.next_step == stored.next_step:
        version = stored.version  # logging a date alone never conflicts
    return REGISTER.save(work, stored, changed, version=version, verb="noted contact")


def _cards(work: Asked) -> Iterator[NetworkCard]:
    """Yield the network cards, those most overdue a contact first."""
    liaisons = rows.liaisons(work.session, work.sig.id)
    clusters = cluster_rules.ordered(work.active_clusters())
    for each in rules.ordered(rows.networks(work.session, work.sig.id), work.today):
        yield NetworkCard(
            record=each,
            today=work.today,
            liaison=liaisons.get(each.liaison_person_id or 0),
            clusters=tuple(one.name for one in clusters if each.slug in one.networks),
            may_manage=work.may(Permission.MANAGE_NETWORKS),
            may_record=work.may(Permission.RECORD_CONTACT),
        )


def _with_liaison(work: Asked, form: Typed, network: Network) -> Network:
    """Read the contact person, who must be a member with a Slack account."""
    user_id = form.raw("liaison")
    if not user_id:
        kept = network.liaison_person_id
        # Keep a contact person without an account, since the form cannot show them.
        is_shown = kept in rows.liaisons(work.session, work.sig.id)
        return replace(network, liaison_person_id=None if is_shown else kept)
    membership = place_of(work, user_id)
    if not membership:
        form.complain("liaison", _NOT_HERE)
        return network
    if membership.role is Role.EXTERNAL:
        form.complain("liaison", _EXTERNAL)
    return replace(network, liaison_person_id=membership.person_id)


REGISTER = Register(
    rows=rows.ROWS,
    blank=rules.BLANK,
    manage=Permission.MANAGE_NETWORKS,
    also=_with_liaison,
    cards=_cards,
)
