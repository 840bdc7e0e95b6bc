"""The network register: cards, contact people and logging contacts."""

from collections.abc import Iterator
from dataclasses import replace

from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.permissions import Permission, Role
from bot.domain.group import cluster_profiles
from bot.domain.group import networks as network_rules
from bot.domain.group.clusters import Network
from bot.domain.group.networks import NetworkCard
from bot.domain.group.registers import EditResult
from bot.services.group.members.queries import membership_of
from bot.services.group.registers import RegisterSpec
from bot.services.group.unit_of_work import UserUnitOfWork, command
from storage.group import networks as network_rows

_NOT_A_MEMBER = (
    "This person isn't in the group yet. Ask them to join by typing /sig in the "
    "group's channel."
)
_GUEST_AS_CONTACT = "A guest can't be the contact person. Please select a member."


@command(Permission.RECORD_CONTACT)
def log_contact(
    work: UserUnitOfWork, *, record_id: int, version: int, typed: FormValues
) -> EditResult[Network]:
    """Log the group's latest contact with a network, and the next step."""
    form = FormReader(typed)
    stored = network_rows.lock(work.session, work.sig.id, record_id)
    updated = network_rules.read_contact(form, stored, today=work.today)
    form.raise_errors()
    if updated.next_step == stored.next_step:
        version = stored.version  # logging a date alone never conflicts
    return REGISTER.save(work, stored, updated, version=version, verb="noted contact")


def _cards(work: UserUnitOfWork) -> Iterator[NetworkCard]:
    """Yield the network cards, those most overdue a contact first."""
    liaisons = network_rows.liaisons(work.session, work.sig.id)
    clusters = cluster_profiles.sort_clusters(work.active_clusters())
    for network in network_rules.sort_networks(
        network_rows.networks(work.session, work.sig.id), work.today
    ):
        yield NetworkCard(
            record=network,
            today=work.today,
            liaison=liaisons.get(network.liaison_person_id or 0),
            clusters=tuple(c.name for c in clusters if network.slug in c.networks),
            may_manage=work.may(Permission.MANAGE_NETWORKS),
            may_record=work.may(Permission.RECORD_CONTACT),
        )


def _read_liaison(work: UserUnitOfWork, form: FormReader, network: Network) -> Network:
    """Read the contact person, who must be a member with a Slack account."""
    user_id = form.raw("liaison")
    if not user_id:
        current = network.liaison_person_id
        # Keep a contact person without an account, since the form cannot show them.
        is_shown = current in network_rows.liaisons(work.session, work.sig.id)
        return replace(network, liaison_person_id=None if is_shown else current)
    membership = membership_of(work, user_id)
    if not membership:
        form.add_error("liaison", _NOT_A_MEMBER)
        return network
    if membership.role is Role.EXTERNAL:
        form.add_error("liaison", _GUEST_AS_CONTACT)
    return replace(network, liaison_person_id=membership.person_id)


REGISTER = RegisterSpec(
    rows=network_rows.ROWS,
    blank=network_rules.BLANK,
    manage=Permission.MANAGE_NETWORKS,
    read_extra=_read_liaison,
    cards=_cards,
)
