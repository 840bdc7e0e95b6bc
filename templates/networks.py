"""Networks in Slack: list, card, form, and the note of a contact."""

from datetime import date

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.clusters import Network, NetworkKind, NetworkScope, Relation
from bot.domain.registers import Edited, Shelf
from bot.domain.registers.networks import NetworkCard
from templates import forms, registers
from templates.forms import About
from templates.messages import Post, button
from templates.registers import titled
from templates.text import cut, mrkdwn

CONTACT = "network_contact"
RECORD = "networks_record"
_OTHER = "*Who keeps contact:* somebody else than in your form"
_NAME = 160
_STEP = 200


def listing(found: Shelf[NetworkCard], offset: int = 0) -> Post:
    """List the networks, a page at a time: first those that wait for a word of us."""
    head = registers.counted("network", found.cards, offset)
    if silent := sum(each.is_silent for each in found.cards):
        head += f"\n:hourglass: No contact for 90 days or more: {silent}."
    rows = [(each.record.id, _line(each)) for each in found.cards]
    return registers.listing(
        "network", head, rows, offset=offset, may_add=found.may_manage
    )


def card(shown: NetworkCard, said: str = "") -> Post:
    """Show one network with what can be done about it; ``said`` comes first."""
    network, value = shown.record, shown.record.id
    facts = (
        NetworkKind.said(network.kind),
        Relation.said(network.relation),
        NetworkScope.said(network.scope),
        f"short name {network.slug}",
    )
    parts = (
        ("Contact", f"{_liaison(shown)}, {_last(shown)}"),
        ("Next step", mrkdwn(network.next_step or "")),
        ("Our clusters in it", cut(mrkdwn(", ".join(shown.clusters)), 1200)),
        ("Web page", registers.address(network.website)),
        ("Source", mrkdwn(network.source or "")),
    )
    buttons = []
    if shown.may_record:
        buttons.append(button("Note a contact", RECORD, value, style="primary"))
    if shown.may_manage:
        buttons.append(button("Edit", "networks_edit", value))
    meta = mrkdwn(" · ".join(filter(None, facts)))
    return registers.card(f"{said}*{titled(network)}*", meta, parts, buttons)


def details(about: About, edited: Edited[Network], liaison: str | None) -> View:
    """Return the form."""
    *first, step, ended = registers.inputs(edited.shown)
    keeps = forms.person(
        "liaison", "Who keeps contact?", liaison, hint="Somebody of this group."
    )
    asks = [*_meanwhile(edited), *first, keeps, step, ended]
    return registers.form("network", about, edited, asks)


def contact(about: About, edited: Edited[Network], day: date | str) -> View:
    """Return the form that notes a contact, for today at first."""
    return forms.modal(
        CONTACT,
        about,
        _meanwhile(edited),
        f"When did somebody of the group speak with *{titled(edited.shown)}*?",
        forms.day("day", "Day", day, required=True),
        registers.inputs(edited.shown, "next_step"),
        title="Note a contact",
    )


def _line(card: NetworkCard) -> str:
    network, sign = card.record, ":hourglass: " if card.is_silent else ""
    facts = (
        f"{mrkdwn(Relation.said(network.relation))}, {_liaison(card)}, {_last(card)}"
    )
    step = cut(mrkdwn(network.next_step or ""), _STEP)
    next_step = f"\nNext: {step}" if step and not card.is_ended else ""
    return f"{sign}*{cut(titled(network), _NAME)}* — {facts}{next_step}"


def _liaison(card: NetworkCard) -> str:
    if card.liaison:
        return f"<@{card.liaison}> keeps contact"
    if card.record.liaison_person_id:
        return "somebody without a Slack account keeps contact"
    return "nobody looks after it yet"


def _last(card: NetworkCard) -> str:
    network = card.record
    if card.is_ended:
        return f"ended on {network.ended_on}"
    if network.last_contact_on is None:
        return "no contact noted yet"
    days = (card.today - network.last_contact_on).days
    ago = "today" if days == 0 else "yesterday" if days == 1 else f"{days} days ago"
    return f"last contact {ago} ({network.last_contact_on})"


def _meanwhile(edited: Edited[Network]) -> list[Block]:
    is_other = edited.stored.liaison_person_id != edited.shown.liaison_person_id
    return registers.meanwhile("network", edited, *[_OTHER] if is_other else [])
