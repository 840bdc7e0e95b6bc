"""Network views: list, card, edit form and contact log form."""

from datetime import date

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.group.clusters import Network, NetworkKind, NetworkScope, Relation
from bot.domain.group.networks import NetworkCard
from bot.domain.group.registers import EditResult, RecordList
from templates.common import forms
from templates.common.forms import RecordModalState
from templates.common.messages import Post, button
from templates.common.text import mrkdwn, truncate
from templates.group import registers as register_views
from templates.group.registers import name_with_acronym

CONTACT = "network_contact"
LOG_CONTACT = "networks_record"
_OTHER_CONTACT = "*Contact person:* different from the one you selected"
_NAME_LIMIT = 160
_STEP_LIMIT = 200
_RECENT_DAYS = {0: "today", 1: "yesterday"}


def listing(records: RecordList[NetworkCard], offset: int = 0) -> Post:
    """Return one page of the network list, those with the oldest contact first."""
    head = register_views.count_heading("network", records.cards, offset)
    if due := sum(c.is_overdue for c in records.cards):
        head += f"\n:hourglass: {due} not contacted for 90 days or more."
    rows = [(c.record.id, _line(c)) for c in records.cards]
    return register_views.listing(
        "network", head, rows, offset=offset, may_add=records.may_manage
    )


def card(network_card: NetworkCard, prefix: str = "") -> Post:
    """Return a network's card with its actions."""
    network = network_card.record
    value = network_card.record.id
    facts = (
        NetworkKind.said(network.kind),
        Relation.said(network.relation),
        NetworkScope.said(network.scope),
        f"ID: {network.slug}",
    )
    parts = (
        ("Contact", ", ".join(_contact_facts(network_card))),
        ("Next step", mrkdwn(network.next_step or "")),
        (
            "Our member clusters",
            truncate(mrkdwn(", ".join(network_card.clusters)), 1200),
        ),
        ("Website", register_views.address(network.website)),
        ("Source", mrkdwn(network.source or "")),
    )
    buttons = []
    if network_card.may_record:
        buttons.append(button("Log a contact", LOG_CONTACT, value, style="primary"))
    if network_card.may_manage:
        buttons.append(button("Edit", "networks_edit", value))
    meta = mrkdwn(" · ".join(filter(None, facts)))
    return register_views.card(
        f"{prefix}*{name_with_acronym(network)}*", meta, parts, buttons
    )


def details(
    state: RecordModalState, result: EditResult[Network], liaison: str | None
) -> View:
    """Return the form for adding or editing a network."""
    *first, step, ended = register_views.inputs(result.form_record)
    liaison_input = forms.user_select(
        "liaison",
        "Contact person",
        liaison,
        hint="The member of this group who stays in touch with the network.",
    )
    blocks = [*_conflict_notice(result), *first, liaison_input, step, ended]
    return register_views.form("network", state, result, blocks)


def contact(
    state: RecordModalState, result: EditResult[Network], day: date | str
) -> View:
    """Return the form for logging a contact."""
    name = name_with_acronym(result.form_record)
    return forms.modal(
        CONTACT,
        state,
        _conflict_notice(result),
        f"When was the group last in touch with *{name}*?",
        forms.date_picker("day", "Date", day, required=True),
        register_views.inputs(result.form_record, "next_step"),
        title="Log a contact",
    )


def _line(card: NetworkCard) -> str:
    network = card.record
    icon = ":hourglass: " if card.is_overdue else ""
    name = truncate(name_with_acronym(network), _NAME_LIMIT)
    relation = mrkdwn(Relation.said(network.relation))
    facts = ", ".join([relation, *_contact_facts(card)])
    step = truncate(mrkdwn(network.next_step or ""), _STEP_LIMIT)
    next_step = f"\nNext step: {step}" if step and not card.is_ended else ""
    return f"{icon}*{name}* — {facts}{next_step}"


def _contact_facts(card: NetworkCard) -> list[str]:
    return [fact for fact in (_liaison(card), _last_contact(card)) if fact]


def _liaison(card: NetworkCard) -> str:
    if card.liaison:
        return f"<@{card.liaison}> is the contact person"
    if card.record.liaison_person_id:
        return "the contact person isn't on Slack"
    return ""


def _last_contact(card: NetworkCard) -> str:
    network = card.record
    if card.is_ended:
        return f"ended on {network.ended_on}"
    if network.last_contact_on is None:
        return ""
    days = (card.today - network.last_contact_on).days
    ago = _RECENT_DAYS.get(days, f"{days} days ago")
    return f"last contact {ago} ({network.last_contact_on})"


def _conflict_notice(result: EditResult[Network]) -> list[Block]:
    differs = result.stored.liaison_person_id != result.form_record.liaison_person_id
    return register_views.conflict_notice(
        "network", result, *[_OTHER_CONTACT] if differs else []
    )
