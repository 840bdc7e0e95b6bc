"""Networks: what the register may say, and whom the group lost touch with."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import date, timedelta

from bot.domain.clusters import Network
from bot.domain.registers import Card
from bot.domain.registers.typed import Typed, read_form

BLANK = Network(slug="", name="", kind="network", relation="liaison")
SILENT_AFTER = timedelta(days=90)
_FUTURE = "That day is still to come. Note the contact when it has happened."


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkCard(Card[Network]):
    """A network on a day, with who keeps contact; ``clusters`` are names."""

    today: date
    liaison: str | None = None
    clusters: tuple[str, ...] = ()
    may_record: bool = False

    @property
    def is_ended(self) -> bool:
        """Whether it is over."""
        return is_ended(self.record, self.today)

    @property
    def is_silent(self) -> bool:
        """Whether it waits for a word of the group."""
        return is_silent(self.record, self.today)


def read_contact(typed: Typed, network: Network, *, today: date) -> Network:
    """Return the network after a contact; an older day never hides a later one."""
    day = typed.day("day", missing="Please give the day.")
    if day is None:
        return network
    if day > today:
        typed.complain("day", _FUTURE)
    latest = max(day, network.last_contact_on or day)
    return replace(read_form(typed, network, "next_step"), last_contact_on=latest)


def is_ended(network: Network, today: date) -> bool:
    """Whether it is over, such as a project that has closed."""
    return network.ended_on is not None and network.ended_on <= today


def is_silent(network: Network, today: date) -> bool:
    """Whether nobody has noted a contact for 90 days."""
    if is_ended(network, today):
        return False
    last = network.last_contact_on
    return last is None or today - last >= SILENT_AFTER


def ordered(networks: Collection[Network], today: date) -> tuple[Network, ...]:
    """Return networks by how much they need a contact, those that ended last."""

    def need(network: Network) -> tuple[bool, bool, date, str]:
        silent = is_silent(network, today)
        since = (network.last_contact_on if silent else None) or date.min
        return is_ended(network, today), not silent, since, network.name.casefold()

    return tuple(sorted(networks, key=need))
