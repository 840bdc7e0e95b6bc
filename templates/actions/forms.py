"""Forms about one action item: until when, why, for whom, what it belongs to."""

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from slack_sdk.models.blocks import Block, InputBlock
from slack_sdk.models.views import View

from bot.domain.actions import ALL_CLUSTERS, NUMBERED, Shown
from bot.domain.actions.states import MAX_WORDS, Story
from bot.domain.clusters import Cluster
from templates import forms
from templates.actions import words
from templates.documents.words import sentence_case
from templates.text import cut, mrkdwn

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
    """Read which action item a form is about."""
    return int(forms.unpacked(view).get("a") or 0)


def _opened(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read which version of it the form was opened with."""
    return {"version": forms.unpacked(view).get("v") or 0}


def read_text(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read the one text that is asked for, by its name."""
    return {name: str(text or "") for name, text in forms.read_typed(view).items()}


def read_due(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read until when, if there is such a day."""
    return {"due_on": read_day(forms.read_typed(view).get("due_on")), **_opened(view)}


def read_snooze(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read until when, and whether the due date moves as well."""
    typed = forms.read_typed(view)
    moves_due = MOVES in (typed.get("due") or ())
    return {"until": read_day(typed.get("until")), "moves_due": moves_due}


def read_links(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read what it is to belong to."""
    return {"typed": read_text(view), **_opened(view)}


def read_owner(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read who was chosen: whichever of the two is another one than before."""
    typed, before = forms.read_typed(view), forms.unpacked(view).get("o")
    user, cluster = typed.get("owner"), typed.get("cluster")
    if cluster and (not user or user == before):
        return {"cluster": cluster, **_opened(view)}
    return {"user_id": user, **_opened(view)}


def read_day(chosen: object) -> date | None:
    """Read what a calendar says."""
    return date.fromisoformat(str(chosen)) if chosen else None


def _modal(
    callback_id: str, shown: Shown, *asked: Block, title: str, submit: str = "Save"
) -> View:
    """Return a form that remembers the action item, as it was when it opened."""
    action, owner = shown.action, shown.owner_user_id
    meta = {"g": shown.sig_id, "a": action.number, "v": action.version, "o": owner}
    head = f"*{action.ref}* {mrkdwn(cut(action.title, _TITLE))}"
    return forms.modal(
        callback_id, meta, head, asked, title=title, submit=submit, close="Close"
    )


def snooze(told: Story) -> View:
    """Ask until when nobody is to be reminded."""
    action = told.shown.action
    due = words.due(action, told.today) if action.due_on else "It has no date"
    until = forms.day(
        "until", "No reminder before", action.snoozed_until, required=True
    )
    moves = forms.ticks(
        "due",
        "Its due date",
        {MOVES: "Move the due date to that day, if it is earlier"},
        (),
        hint=f"{sentence_case(due)}. A reminder cannot wait longer than that.",
    )
    return _modal(SNOOZE, told.shown, until, moves, title="Snooze", submit="Snooze")


def block(told: Story) -> View:
    """Ask why it cannot go on."""
    reason = _reason(
        "What is in its way?",
        "The chair and the secretariat read this, so that they can help.",
    )
    return _modal(BLOCK, told.shown, reason, title="Blocked", submit="Say so")


def cancel(told: Story) -> View:
    """Ask why it is not to be done."""
    reason = _reason(
        "Why is it not to be done any more?",
        "Those who have it and whoever wrote it down read this.",
    )
    return _modal(CANCEL, told.shown, reason, title="Cancel it", submit="Cancel it")


def _reason(label: str, hint: str) -> InputBlock:
    return forms.text(
        "reason", label, None, limit=MAX_WORDS, lines=True, required=True, hint=hint
    )


def assign(shown: Shown, clusters: Sequence[Cluster]) -> View:
    """Ask who does it: a person or a cluster."""
    person = forms.person("owner", "A person", shown.owner_user_id)
    others = or_cluster(clusters, shown.action.owner, hint="Choose one of the two.")
    return _modal(ASSIGN, shown, person, *others, title="Who does it?", submit="Assign")


def or_cluster(
    clusters: Sequence[Cluster],
    chosen: str | None,
    *,
    hint: str | None = None,
    offers_all: bool = False,
) -> list[InputBlock]:
    """Return the menu of the clusters that can own it, where there are some."""
    names = {each.key: each.name for each in clusters}
    if names and offers_all:
        names = {ALL_CLUSTERS: "All clusters"} | names
    known = chosen if chosen in names else None
    menu = partial(forms.menu, "cluster", "Or a cluster", hint=hint)
    return [menu(names, known)] if names else []


def due(told: Story) -> View:
    """Ask until when."""
    asked = forms.day("due_on", "Until when", told.shown.action.due_on)
    return _modal(DUE, told.shown, asked, title="Due date")


def evidence(told: Story) -> View:
    """Ask for the result: what shows that it is done."""
    asked = forms.text(
        "evidence",
        "Where is the result? A link, or a sentence.",
        told.shown.action.evidence,
        limit=MAX_WORDS,
        lines=True,
        hint="A link, a document, a sentence.",
    )
    return _modal(EVIDENCE, told.shown, asked, title="Result")


def link(told: Story) -> View:
    """Ask what it belongs to; for a point, where its meeting's agenda has some."""
    action, asked = told.shown.action, []
    for name, kind in NUMBERED.items():
        known, hint = action.links.get(name), f"For example {kind}-7; empty: none."
        asked.append(forms.text(name, name.title(), known, limit=20, hint=hint))
    if action.meeting and told.meeting and told.meeting.agenda:
        titles = {str(each.id): each.title for each in told.meeting.agenda}
        chosen = str(told.point.id) if told.point else None
        asked.insert(1, forms.menu("point", "Point of its agenda", titles, chosen))
    hint = "Its short name, as /whitepaper shows it."
    paper = forms.text(
        "section", "Section of the paper", action.section, limit=100, hint=hint
    )
    return _modal(LINK, told.shown, *asked, paper, title="Belongs to")
