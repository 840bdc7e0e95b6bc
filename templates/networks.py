"""Networks in Slack: list, card, form, and the note of a contact."""

from collections.abc import Sequence
from datetime import date

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.clusters import Network, NetworkKind, NetworkScope, Relation
from bot.domain.registers.networks import NetworkCard, NetworkList
from templates import forms, pages, registers
from templates.forms import About
from templates.growing import Growing
from templates.messages import Post, button, section
from templates.text import cut, link, mrkdwn

DETAILS = "network_details"
CONTACT = "network_contact"
RECORD = "networks_record"
_OTHER = "*Who keeps contact:* somebody else than in your form"
_NAME = 160
_STEP = 200


def listing(found: NetworkList, *, offset: int = 0) -> Post:
    """List the networks, a page at a time: first those that wait for a word of us."""
    cards = found.cards
    if not cards:
        head = "No networks yet."
    else:
        many = "1 network" if len(cards) == 1 else f"{len(cards)} networks"
        head = f"*{many}*{pages.shown(len(cards), offset)}"
    if silent := sum(card.is_silent for card in cards):
        head += f"\n:hourglass: No contact for 90 days or more: {silent}."
    rows = [(card.network.id, _line(card, found.today)) for card in cards]
    return registers.listing(
        "network", head, rows, offset=offset, may_add=found.may_manage
    )


def card(found: NetworkList, *, saved: bool = False) -> Post:
    """Show one network with what can be done about it."""
    shown = found.cards[0]
    network = shown.network
    title = f"*{_titled(network)}*"
    head = f"Saved. {title}" if saved else title
    facts = (
        NetworkKind.said(network.kind),
        Relation.said(network.relation),
        NetworkScope.said(network.scope),
        f"short name {network.slug}",
    )
    meta = mrkdwn(" · ".join(fact for fact in facts if fact))
    parts, buttons = _parts(shown, found.today), _buttons(found, network)
    return registers.card(head, meta, parts, buttons)


def details(
    about: About,
    network: Network,
    *,
    liaison: str | None,
    stored: Network | None = None,
) -> View:
    """Return the form; ``stored`` is what somebody else saved meanwhile."""
    *first, step, ended = registers.inputs(network)
    keeps = forms.person(
        "liaison", "Who keeps contact?", liaison, hint="Somebody of this group."
    )
    blocks = [*_meanwhile(network, stored), *first, keeps, step, ended]
    title = "Network" if about.record_id else "Add a network"
    view = forms.modal(DETAILS, about, blocks, title=title, submit="Save")
    return Growing(view, Network)


def contact(
    about: About, network: Network, *, day: date | str, stored: Network | None = None
) -> View:
    """Return the form that notes a contact, for today at first."""
    blocks: list[Block] = [
        *_meanwhile(network, stored),
        section(f"When did somebody of the group speak with *{_titled(network)}*?"),
        forms.day("day", "Day", day, required=True),
        *registers.inputs(network, "next_step"),
    ]
    return forms.modal(CONTACT, about, blocks, title="Note a contact", submit="Save")


def _line(card: NetworkCard, today: date) -> str:
    network = card.network
    sign = ":hourglass: " if card.is_silent else ""
    facts = [
        mrkdwn(Relation.said(network.relation)),
        _liaison(card),
        _last(card, today),
    ]
    step = cut(mrkdwn(network.next_step or ""), _STEP)
    next_step = f"\nNext: {step}" if step and not card.is_ended else ""
    return f"{sign}*{cut(_titled(network), _NAME)}* — {', '.join(facts)}{next_step}"


def _parts(card: NetworkCard, today: date) -> Sequence[tuple[str, str]]:
    network = card.network
    address = link(network.website) if network.website else ""
    return (
        ("Contact", f"{_liaison(card)}, {_last(card, today)}"),
        ("Next step", mrkdwn(network.next_step or "")),
        ("Our clusters in it", cut(mrkdwn(", ".join(card.clusters)), 1200)),
        ("Web page", f"<{address}>" if address else ""),
        ("Source", mrkdwn(network.source or "")),
    )


def _liaison(card: NetworkCard) -> str:
    if card.liaison:
        return f"<@{card.liaison}> keeps contact"
    if card.network.liaison_person_id:
        return "somebody without a Slack account keeps contact"
    return "nobody looks after it yet"


def _last(card: NetworkCard, today: date) -> str:
    network = card.network
    if card.is_ended:
        return f"ended on {network.ended_on}"
    if network.last_contact_on is None:
        return "no contact noted yet"
    days = (today - network.last_contact_on).days
    ago = "today" if days == 0 else "yesterday" if days == 1 else f"{days} days ago"
    return f"last contact {ago} ({network.last_contact_on})"


def _buttons(found: NetworkList, network: Network) -> list[ButtonElement]:
    value, buttons = str(network.id), []
    if found.may_record:
        name = "Note a contact"
        buttons.append(button(name, RECORD, value, style="primary"))
    if found.may_manage:
        buttons.append(button("Edit", "networks_edit", value))
    return buttons


def _titled(network: Network) -> str:
    name = mrkdwn(network.name)
    is_longer = network.acronym and network.acronym not in network.name
    return f"{name} ({mrkdwn(network.acronym or '')})" if is_longer else name


def _meanwhile(typed: Network, stored: Network | None) -> list[Block]:
    is_other = stored and stored.liaison_person_id != typed.liaison_person_id
    more = [_OTHER] if is_other else []
    return registers.meanwhile("network", typed, stored, *more)
