"""The form in which an action item is recorded."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from slack_sdk.models.blocks import Block, InputBlock, UserMultiSelectElement
from slack_sdk.models.views import View

from bot.domain.actions import ActionItem, ActionStatus, Shown
from bot.domain.actions.drafts import (
    MAX_CO_OWNERS,
    MAX_DETAIL,
    MAX_TITLE,
    Draft,
    Form,
    Recorded,
)
from bot.domain.clusters import Cluster
from bot.domain.meetings import Meeting
from templates import forms
from templates.actions import words
from templates.documents.words import long_date
from templates.growing import Growing
from templates.meetings.words import day
from templates.messages import Post, paragraph, section
from templates.text import cut, mrkdwn, pieces_of

FORM = "action_new"
NO_MEETING = "none"
_LINKS = ("decision", "practice", "section", "agenda_item", "permalink", "said_by")


@dataclass(frozen=True, slots=True, kw_only=True)
class Sent:
    """What came back with the form; ``source`` is what the action is made of."""

    draft: Draft
    source: str


def form(
    offered: Form,
    *,
    source: str,
    group: int,
    problem: str = "",
    remark: str = "",
) -> View:
    """Ask who does what until when, with all that is known already filled in.

    ``problem`` and ``remark`` are mrkdwn, already escaped, and stand on top: what is
    to be mended, and what is good to know.
    """
    draft = offered.draft
    meta = {"n": source, "g": group, "l": _links(draft)}
    blocks: list[Block] = [section(f":warning: {problem}")] if problem else []
    if remark:
        blocks.append(forms.note(remark))
    if draft.permalink:
        said = "The message it comes from is kept with it, as a link."
        blocks.append(forms.note(said))
    blocks += _inputs(offered)
    title, submit = "New action item", "Record it"
    view = forms.dialog(FORM, meta, blocks, title=title, submit=submit)
    return Growing(view, ActionItem)


def _inputs(offered: Form) -> list[InputBlock]:
    draft = offered.draft
    return [
        forms.text(
            "title",
            "What is to be done",
            cut(draft.title, MAX_TITLE),
            limit=MAX_TITLE,
            required=True,
        ),
        forms.person(
            "owner",
            "Who does it",
            draft.owner or None,
            hint="One person. A cluster can do it too, and others can help.",
        ),
        *_cluster(offered.clusters, draft.cluster),
        _helpers(draft.co_owners),
        forms.day("due_on", "Until when", draft.due_on),
        *_meeting(offered.meetings, draft),
        forms.text(
            "detail",
            "Details",
            draft.detail,
            limit=MAX_DETAIL,
            lines=True,
        ),
    ]


def read(view: Mapping[str, Any]) -> Sent:
    """Read the form that was sent."""
    meta, typed = forms.unpacked(view), forms.read_typed(view)
    due_on, meeting = typed.get("due_on"), typed.get("meeting")
    draft = Draft(
        title=str(typed.get("title") or ""),
        detail=str(typed.get("detail") or ""),
        owner=str(typed.get("owner") or ""),
        co_owners=tuple(typed.get("co_owners") or ()),
        cluster=str(typed["cluster"]) if typed.get("cluster") else None,
        due_on=date.fromisoformat(str(due_on)) if due_on else None,
        meeting=int(str(meeting)) if meeting and meeting != NO_MEETING else None,
        **(meta.get("l") or {}),
    )
    return Sent(draft=draft, source=str(meta.get("n") or ""))


def _links(draft: Draft) -> dict[str, Any]:
    """Return what the form has no input for."""
    known = {name: getattr(draft, name) for name in _LINKS}
    return {name: value for name, value in known.items() if value}


def _cluster(clusters: Sequence[Cluster], chosen: str | None) -> list[InputBlock]:
    options = {each.key: each.name for each in clusters}
    if not options:
        return []
    known = chosen if chosen in options else None
    return [forms.menu("cluster", "Or a cluster", options, known)]


def _helpers(chosen: Sequence[str]) -> InputBlock:
    element = UserMultiSelectElement(
        action_id=forms.VALUE,
        initial_users=list(chosen) or None,
        max_selected_items=MAX_CO_OWNERS,
    )
    return forms.field("co_owners", "Who helps", element)


def _meeting(meetings: Sequence[Meeting], draft: Draft) -> list[InputBlock]:
    if not meetings:
        return []
    options = {NO_MEETING: "No meeting"} | {
        str(each.number): _title(each) for each in meetings
    }
    chosen = str(draft.meeting) if draft.meeting is not None else NO_MEETING
    return [forms.menu("meeting", "The meeting it belongs to", options, chosen)]


def _title(meeting: Meeting) -> str:
    day = long_date(meeting.starts_local.date())
    return f"{meeting.ref}, {day}: {meeting.title}"


def problem_of(title: str, *, helpers: int) -> str:
    """Say why a line alone is not enough."""
    if not title:
        return "I do not know yet what is to be done: please write it here."
    if helpers > MAX_CO_OWNERS:
        return f"At most {MAX_CO_OWNERS} people can help: here are the first of yours."
    return (
        f"A title has at most {MAX_TITLE} characters. All that you wrote is under "
        "“Details”; please shorten the title."
    )


_SHORT = 300
_MOST_PIECES = 40


def in_thread(shown: Shown) -> Post:
    """Show a new action where everybody sees it."""
    text = f":pushpin: {_said(shown)}"
    names = [words.SHOW]
    if shown.action.is_open:
        names = [words.DONE, words.SNOOZE, *names]
        names += [] if shown.owner else [words.TAKE]
    elements = [words.button(each, shown) for each in names]
    return paragraph(text, *elements)


def thanks(recorded: Recorded) -> Post:
    """Tell whoever recorded it what it is called, and what is missing."""
    shown = recorded.shown
    if not recorded.is_new:
        return again(shown)
    text = f"Recorded as {_said(shown)}"
    if not shown.owner:
        text += (
            "\nWhoever does it presses “I do it” on its card, or the chair says who: "
            f"`/action assign {shown.action.ref} @somebody`."
        )
    if recorded.told:
        text += "\nI have told those who answer for this external."
    return paragraph(text)


def again(shown: Shown) -> Post:
    """Say that the same was recorded before."""
    return paragraph(f"That is recorded already: {_said(shown)}")


def too_long(typed: str) -> Post:
    """Give back a text that fits nowhere, so that it is not lost."""
    text = (
        "That is too long for an action. Nothing is recorded; here is what you wrote. "
        "Say in one sentence what is to be done, and keep the rest in a document."
    )
    pieces: list[Block] = [section(mrkdwn(each)) for each in pieces_of(typed)]
    return Post(text=text, blocks=[section(text), *pieces[:_MOST_PIECES]])


def _said(shown: Shown) -> str:
    action = shown.action
    who = words.owner(shown)
    owned = f"Owner: {who}." if who else ":warning: It needs an owner."
    helped = words.helpers(shown)
    helping = f" Helped by {helped}." if helped else ""
    due = f" Due {day(action.due_on)}." if action.due_on else ""
    is_new = action.status is ActionStatus.OPEN
    state = "" if is_new else f" It is {words.state(action)}."
    title = mrkdwn(cut(action.title, _SHORT))
    return f"*{action.ref}* {title}\n{owned}{helping}{due}{state}"
