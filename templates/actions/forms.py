"""Forms about one action item: until when, why, for whom, what it belongs to."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from slack_sdk.models.blocks import Block, InputBlock
from slack_sdk.models.views import View

from bot.domain.actions import Shown
from bot.domain.actions.states import MAX_EVIDENCE, MAX_REASON
from bot.domain.actions.telling import Story
from bot.domain.clusters import Cluster
from bot.domain.references import Kind, label
from templates import forms
from templates.actions import words
from templates.messages import section
from templates.text import cut, mrkdwn

SNOOZE = "action_snooze_form"
BLOCK = "action_block_form"
CANCEL = "action_cancel_form"
ASSIGN = "action_assign_form"
DUE = "action_due_form"
EVIDENCE = "action_evidence_form"
LINK = "action_link_form"
MOVES = "moves"
_SHORT = 200


_LETTERS = {"sig_id": "g", "number": "a", "version": "v", "owner": "o"}


@dataclass(frozen=True, slots=True, kw_only=True)
class About:
    """What a form is about: an action item of a group, as it was when it opened."""

    sig_id: int = 0
    number: int = 0
    version: int = 0
    owner: str | None = None


def read_about(view: Mapping[str, Any]) -> About:
    """Read what a form is about."""
    return forms.read_as(About, _LETTERS, view)


def read_text(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read the one text that is asked for, by its name."""
    return {name: str(text or "") for name, text in forms.read_typed(view).items()}


def read_due(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read until when, if there is such a day."""
    return {
        "due_on": _day(forms.read_typed(view).get("due_on")),
        "version": read_about(view).version,
    }


def read_snooze(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read until when, and whether the due date moves as well."""
    typed = forms.read_typed(view)
    moves_due = MOVES in (typed.get("due") or ())
    return {"until": _day(typed.get("until")), "moves_due": moves_due}


def read_links(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read what it is to belong to."""
    names = ("meeting", "decision", "practice", "section", "point")
    typed = forms.read_typed(view)
    links = {name: str(typed[name] or "") for name in names if name in typed}
    return {"typed": links, "version": read_about(view).version}


def read_owner(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read who was chosen: whichever of the two is another one than before."""
    typed, about = forms.read_typed(view), read_about(view)
    user, cluster = typed.get("owner"), typed.get("cluster")
    if cluster and (not user or user == about.owner):
        return {"cluster": cluster, "version": about.version}
    return {"user_id": user, "version": about.version}


def _day(chosen: object) -> date | None:
    return date.fromisoformat(str(chosen)) if chosen else None


def _modal(
    callback_id: str, shown: Shown, *asked: Block, title: str, submit: str = "Save"
) -> View:
    action = shown.action
    about = About(
        sig_id=shown.sig_id,
        number=action.number,
        version=action.version,
        owner=shown.owner_user_id,
    )
    head = section(f"*{action.ref}* {mrkdwn(cut(action.title, _SHORT))}")
    meta = forms.written(about, _LETTERS)
    return forms.dialog(
        callback_id, meta, [head, *asked], title=title, submit=submit, close="Close"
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
        hint=f"{due[0].upper()}{due[1:]}. A reminder cannot wait longer than that.",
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
        "reason", label, None, limit=MAX_REASON, lines=True, required=True, hint=hint
    )


def assign(shown: Shown, clusters: Sequence[Cluster]) -> View:
    """Ask who does it: a person or a cluster."""
    names = {each.key: each.name for each in clusters}
    asked = [forms.person("owner", "A person", shown.owner_user_id)]
    if names:
        owner = shown.action.owner
        chosen = owner if owner in names else None
        hint = "Choose one of the two."
        asked.append(forms.menu("cluster", "Or a cluster", names, chosen, hint=hint))
    return _modal(ASSIGN, shown, *asked, title="Who does it?", submit="Assign")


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
        limit=MAX_EVIDENCE,
        lines=True,
        hint="A link, a document, a sentence.",
    )
    return _modal(EVIDENCE, told.shown, asked, title="Result")


def link(told: Story) -> View:
    """Ask what it belongs to."""
    action = told.shown.action
    asked = [
        _reference("meeting", "Meeting", Kind.MEETING, action.meeting),
        *_points(told),
        _reference("decision", "Decision", Kind.DECISION, action.decision),
        _reference("practice", "Practice", Kind.PRACTICE, action.practice),
        forms.text(
            "section",
            "Section of the paper",
            action.section,
            limit=100,
            hint="Its short name, as /whitepaper shows it.",
        ),
    ]
    return _modal(LINK, told.shown, *asked, title="Belongs to")


def _points(told: Story) -> list[InputBlock]:
    """Return the menu of the points of its meeting's agenda, where it has some."""
    points = told.meeting.agenda if told.meeting and told.shown.action.meeting else ()
    if not points:
        return []
    titles = {str(each.id): each.title for each in points}
    chosen = str(told.point.id) if told.point else None
    return [forms.menu("point", "Point of its agenda", titles, chosen)]


def _reference(name: str, title: str, kind: Kind, number: int | None) -> InputBlock:
    known = label(kind, number) if number is not None else None
    return forms.text(
        name, title, known, limit=20, hint=f"For example {kind}-7; empty: none."
    )
