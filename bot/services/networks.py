"""The register of networks: what is known around each, and the note of a contact."""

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
    "This person is not in the group yet. Ask them to type /sig members in the group's "
    "channel first."
)
_EXTERNAL = "An external cannot keep contact for the group. Please choose a member."


@saves(Permission.RECORD_CONTACT)
def note_contact(
    work: Asked, *, record_id: int, version: int, typed: Values
) -> Edited[Network]:
    """Note when the group last spoke with a network, and what comes next."""
    form = Typed(typed)
    stored = rows.lock(work.session, work.sig.id, record_id)
    changed = rules.read_contact(form, stored, today=work.today)
    form.require()
    if changed.next_step == stored.next_step:
        version = stored.version  # two who note a contact do not disagree
    return REGISTER.save(work, stored, changed, version=version, verb="noted contact")


def _cards(work: Asked) -> Iterator[NetworkCard]:
    """Yield first those that nobody has talked to for long."""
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
    """Read who keeps contact: a Slack account of somebody in the group."""
    user_id = form.raw("liaison")
    if not user_id:
        kept = network.liaison_person_id
        # Somebody known by role only has no account that the form could show.
        is_shown = kept in rows.liaisons(work.session, work.sig.id)
        return replace(network, liaison_person_id=None if is_shown else kept)
    place = place_of(work, user_id)
    if not place:
        form.complain("liaison", _NOT_HERE)
        return network
    if place.role is Role.EXTERNAL:
        form.complain("liaison", _EXTERNAL)
    return replace(network, liaison_person_id=place.person_id)


REGISTER = Register(
    rows=rows.ROWS,
    blank=rules.BLANK,
    manage=Permission.MANAGE_NETWORKS,
    also=_with_liaison,
    cards=_cards,
)
