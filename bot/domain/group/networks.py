"""Network rules: logging contacts and finding networks that are due one."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import date, timedelta

from bot.domain.common.form_input import FormReader, read_form
from bot.domain.group.clusters import Network
from bot.domain.group.registers import RecordCard

BLANK = Network(slug="", name="", kind="network", relation="liaison")
CONTACT_INTERVAL = timedelta(days=90)
_FUTURE_CONTACT = (
    "That date is in the future. Please log the contact once it has happened."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkCard(RecordCard[Network]):
    """A network as of ``today``, with its contact person and member cluster names."""

    today: date
    liaison: str | None = None
    clusters: tuple[str, ...] = ()
    may_record: bool = False

    @property
    def is_ended(self) -> bool:
        """Whether the network has ended."""
        return is_ended(self.record, self.today)

    @property
    def is_contact_due(self) -> bool:
        """Whether the network is due a contact."""
        return needs_contact(self.record, self.today)

    @property
    def is_overdue(self) -> bool:
        """Whether a contact has been logged, and the next one is due."""
        return self.is_contact_due and self.record.last_contact_on is not None


def read_contact(form: FormReader, network: Network, *, today: date) -> Network:
    """Return the network with a contact logged, keeping the latest contact date."""
    day = form.day("day", missing="Please select a date.")
    if day is None:
        return network
    if day > today:
        form.add_error("day", _FUTURE_CONTACT)
    latest = max(day, network.last_contact_on or day)
    return replace(read_form(form, network, "next_step"), last_contact_on=latest)


def is_ended(network: Network, today: date) -> bool:
    """Return whether the network has ended, like a finished project."""
    return network.ended_on is not None and network.ended_on <= today


def needs_contact(network: Network, today: date) -> bool:
    """Return whether an active network has had no contact for 90 days."""
    if is_ended(network, today):
        return False
    last = network.last_contact_on
    return last is None or today - last >= CONTACT_INTERVAL


def sort_networks(networks: Collection[Network], today: date) -> tuple[Network, ...]:
    """Sort networks: overdue, recently contacted, nothing logged, then ended."""

    def urgency(network: Network) -> tuple[bool, date, str]:
        since = network.last_contact_on or date.max
        return is_ended(network, today), since, network.name.casefold()

    return tuple(sorted(networks, key=urgency))
