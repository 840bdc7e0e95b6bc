"""Modals that edit one action item: due date, reason, owner, result and links."""

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from slack_sdk.models.blocks import Block, InputBlock
from slack_sdk.models.views import View

from bot.domain.actions import ALL_CLUSTERS, LINK_FIELDS, ActionView
from bot.domain.actions.rules import MAX_REASON_LENGTH, ActionDetails
from bot.domain.group.clusters import Cluster
from templates.actions import formatting as action_formatting
from templates.common import forms
from templates.common.text import mrkdwn, truncate
from templates.common.words import sentence_case

SNOOZE = "action_snooze_form"
BLOCK = "action_block_form"
CANCEL = "action_cancel_form"
ASSIGN = "action_assign_form"
DUE = "action_due_form"
EVIDENCE = "action_evidence_form"
LINK = "action_link_form"
MOVES = "moves"
_TITLE = 200


def read_number(view: Mapping[str, Any]) -> int:
    """Return the number of the action item that the modal edits."""
    return int(forms.unpack_metadata(view).get("a") or 0)


def read_numbers(view: Mapping[str, Any]) -> list[int]:
    """Return the numbers of the action items if the modal edits several."""
    return [int(number) for number in forms.unpack_metadata(view).get("all", ())]


def _opened_version(view: Mapping[str, Any]) -> dict[str, Any]:
    """Return the version that the action had when the modal was opened."""
    return {"version": forms.unpack_metadata(view).get("v") or 0}


def read_text(view: Mapping[str, Any]) -> dict[str, Any]:
    """Return the modal's text inputs by name."""
    return {name: str(text or "") for name, text in forms.read_values(view).items()}


def read_due(view: Mapping[str, Any]) -> dict[str, Any]:
    """Return the selected due date, which may be None."""
    return {
        "due_on": read_day(forms.read_values(view).get("due_on")),
        **_opened_version(view),
    }


def read_snooze(view: Mapping[str, Any]) -> dict[str, Any]:
    """Return the snooze date and whether the due date moves with it."""
    values = forms.read_values(view)
    moves_due = MOVES in (values.get("due") or ())
    return {"until": read_day(values.get("until")), "moves_due": moves_due}


def read_links(view: Mapping[str, Any]) -> dict[str, Any]:
    """Return the entered links."""
    return {"values": read_text(view), **_opened_version(view)}


def read_owner(view: Mapping[str, Any]) -> dict[str, Any]:
    """Return the new owner: the person or the cluster, whichever was changed."""
    values = forms.read_values(view)
    before = forms.unpack_metadata(view).get("o")
    user = values.get("owner")
    cluster = values.get("cluster")
    if cluster and (not user or user == before):
        return {"cluster": cluster, **_opened_version(view)}
    return {"user_id": user, **_opened_version(view)}


def read_day(value: object) -> date | None:
    """Parse the value of a date picker."""
    return date.fromisoformat(str(value)) if value else None


def _modal(
    callback_id: str, view: ActionView, *inputs: Block, title: str, submit: str = "Save"
) -> View:
    """Return a modal whose metadata holds the action's number, version and owner."""
    action = view.action
    owner = view.owner_user_id
    meta: dict[str, object] = {
        "g": view.sig_id,
        "a": action.number,
        "v": action.version,
        "o": owner,
    }
    if view.copies:
        meta["all"] = view.numbers
    titles = dict.fromkeys(copy.action.title for copy in view.copies or (view,))
    subject = mrkdwn(truncate("; ".join(titles), _TITLE))
    head = f"*{action_formatting.ref(view)}* {subject}"
    return forms.modal(
        callback_id, meta, head, inputs, title=title, submit=submit, close="Close"
    )


def snooze(details: ActionDetails) -> View:
    action = details.view.action
    due = (
        action_formatting.due(action, details.today) if action.due_on else "No due date"
    )
    until = forms.date_picker(
        "until", "Snooze until", action.snoozed_until, required=True
    )
    moves = forms.checkboxes(
        "due",
        "Due date",
        {MOVES: "Extend the due date to this day if needed"},
        (),
        hint=f"{sentence_case(due)}. Reminders can't be snoozed past the due date.",
    )
    return _modal(SNOOZE, details.view, until, moves, title="Snooze", submit="Snooze")


def block(details: ActionDetails) -> View:
    """Ask why the action is blocked."""
    reason = _reason(
        "What's blocking it?",
        "The chair and secretariat will see this, so that they can help.",
    )
    return _modal(BLOCK, details.view, reason, title="Mark as blocked", submit="Save")


def cancel(details: ActionDetails, typed: str = "") -> View:
    """Ask why the action is being cancelled."""
    reason = _reason(
        "Why is it no longer needed?",
        "Everyone working on it and the person who created it will see this.",
        typed[:MAX_REASON_LENGTH],
    )
    return _modal(
        CANCEL, details.view, reason, title="Cancel action", submit="Cancel action"
    )


def _reason(label: str, hint: str, value: str = "") -> InputBlock:
    return forms.text(
        "reason",
        label,
        value or None,
        limit=MAX_REASON_LENGTH,
        lines=True,
        required=True,
        hint=hint,
    )


def assign(
    view: ActionView,
    clusters: Sequence[Cluster],
    by_email: Mapping[str, str] | None = None,
) -> View:
    """Ask for the new owner: a person or a cluster."""
    person = forms.user_select("owner", "Person", view.owner_user_id)
    others = cluster_menu(
        clusters,
        view.action.owner,
        hint="Select either a person or a cluster.",
        by_email=by_email,
    )
    return _modal(ASSIGN, view, person, *others, title="Assign action", submit="Assign")


def cluster_menu(
    clusters: Sequence[Cluster],
    key: str | None,
    *,
    hint: str | None = None,
    offers_all: bool = False,
    by_email: Mapping[str, str] | None = None,
) -> list[InputBlock]:
    """Return the menu of clusters and email members that can own an action, if any."""
    names = {cluster.key: cluster.name for cluster in clusters}
    if names and offers_all:
        names = {ALL_CLUSTERS: "All clusters"} | names
    label = "Or a cluster"
    if by_email:
        label += ", or someone without Slack"
        names |= {person: f"{name} (by email)" for person, name in by_email.items()}
    selected = key if key in names else None
    menu = partial(forms.menu, "cluster", label, hint=hint)
    return [menu(names, selected)] if names else []


def due(details: ActionDetails) -> View:
    """Ask for the due date."""
    picker = forms.date_picker("due_on", "Due date", details.view.action.due_on)
    return _modal(DUE, details.view, picker, title="Due date")


def evidence(details: ActionDetails) -> View:
    """Ask for evidence that the action is done."""
    field = forms.text(
        "evidence",
        "Result",
        details.view.action.evidence,
        limit=MAX_REASON_LENGTH,
        lines=True,
        hint="Add a link or describe the outcome in a sentence.",
    )
    return _modal(EVIDENCE, details.view, field, title="Result")


def link(details: ActionDetails) -> View:
    """Ask for the action's links, including an agenda item if its meeting has any."""
    action = details.view.action
    fields = []
    for name, kind in LINK_FIELDS.items():
        current = action.links.get(name)
        hint = f"For example, {kind}-7. Leave empty for none."
        fields.append(forms.text(name, name.title(), current, limit=20, hint=hint))
    if action.meeting and details.meeting and details.meeting.agenda:
        titles = {str(item.id): item.title for item in details.meeting.agenda}
        selected = str(details.agenda_item.id) if details.agenda_item else None
        fields.insert(1, forms.menu("point", "Agenda item", titles, selected))
    hint = "Enter its title, as shown by /whitepaper outline."
    paper = forms.text(
        "section", "White paper section", details.section or None, limit=200, hint=hint
    )
    return _modal(LINK, details.view, *fields, paper, title="Edit links")
