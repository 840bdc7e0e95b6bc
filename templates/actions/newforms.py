"""The form in which an action item is recorded."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from slack_sdk.models.blocks import InputBlock, UserMultiSelectElement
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
from bot.domain.meetings import Meeting
from templates import forms
from templates.actions import words
from templates.actions.forms import or_cluster, read_day
from templates.documents.words import long_date
from templates.growing import Growing
from templates.meetings import day
from templates.messages import Post, paragraph
from templates.text import cut, mrkdwn, pieces_of

FORM = "action_new"
NO_MEETING = "none"
# What the form has no input for.
_LINKS = ("decision", "practice", "section", "agenda_item", "permalink", "said_by")
_SHORT = 300
_MOST_PIECES = 40


@dataclass(frozen=True, slots=True, kw_only=True)
class Kept:
    """What a form or a button of a preview carries until it is recorded.

    ``source`` is what the action is made of; ``words`` were read as no one day.
    """

    draft: Draft
    source: str
    group: int = 0
    words: str = ""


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
    links = {name: said for name in _LINKS if (said := getattr(draft, name))}
    meta = {"n": source, "g": group, "l": links}
    linked = "The message it comes from is kept with it, as a link."
    content = (
        problem and f":warning: {problem}",
        remark and forms.note(remark),
        draft.permalink and forms.note(linked),
        _inputs(offered),
    )
    view = forms.modal(FORM, meta, content, title="New action item", submit="Record it")
    return Growing(view, ActionItem)


def _inputs(offered: Form) -> list[InputBlock]:
    draft, title = offered.draft, cut(offered.draft.title, MAX_TITLE)
    hint = "One person. A cluster can do it too, and others can help."
    helpers = UserMultiSelectElement(
        action_id=forms.VALUE,
        initial_users=list(draft.co_owners) or None,
        max_selected_items=MAX_CO_OWNERS,
    )
    return [
        forms.text(
            "title", "What is to be done", title, limit=MAX_TITLE, required=True
        ),
        forms.person("owner", "Who does it", draft.owner or None, hint=hint),
        *or_cluster(offered.clusters, draft.cluster, offers_all=True),
        forms.field("co_owners", "Who helps", helpers),
        forms.day("due_on", "Until when", draft.due_on),
        *_meeting(offered.meetings, draft),
        forms.text("detail", "Details", draft.detail, limit=MAX_DETAIL, lines=True),
    ]


def read(view: Mapping[str, Any]) -> Kept:
    """Read the form that was sent."""
    meta, typed = forms.unpacked(view), forms.read_typed(view)
    meeting = typed.get("meeting")
    draft = Draft(
        title=str(typed.get("title") or ""),
        detail=str(typed.get("detail") or ""),
        owner=str(typed.get("owner") or ""),
        co_owners=tuple(typed.get("co_owners") or ()),
        cluster=str(typed["cluster"]) if typed.get("cluster") else None,
        due_on=read_day(typed.get("due_on")),
        meeting=int(str(meeting)) if meeting and meeting != NO_MEETING else None,
        **(meta.get("l") or {}),
    )
    return Kept(draft=draft, source=str(meta.get("n") or ""))


def _meeting(meetings: Sequence[Meeting], draft: Draft) -> list[InputBlock]:
    if not meetings:
        return []
    options = {NO_MEETING: "No meeting"} | {
        str(m.number): f"{m.ref}, {long_date(m.starts_local.date())}: {m.title}"
        for m in meetings
    }
    chosen = str(draft.meeting) if draft.meeting is not None else NO_MEETING
    return [forms.menu("meeting", "The meeting it belongs to", options, chosen)]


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


def in_thread(shown: Shown) -> Post:
    """Show a new action where everybody sees it."""
    text = f":pushpin: {_said(shown)}"
    names = [words.SHOW]
    if shown.action.is_open and not shown.copies:
        names = [words.DONE, words.SNOOZE, *names]
        names += [] if shown.owner else [words.TAKE]
    return paragraph(text, *(words.button(each, shown) for each in names))


def thanks(recorded: Recorded) -> Post:
    """Tell whoever recorded it what it is called, and what is missing."""
    shown = recorded.shown
    if not recorded.is_new:
        return paragraph(f"That is recorded already: {_said(shown)}")
    text = f"Recorded as {_said(shown)}"
    if not shown.owner:
        text += (
            "\nWhoever does it presses “I do it” on its card, or the chair says who: "
            f"`/action assign {shown.action.ref} @somebody`."
        )
    if recorded.told:
        text += "\nI have told those who answer for this external."
    return paragraph(text)


def too_long(typed: str) -> Post:
    """Give back a text that fits nowhere, so that it is not lost."""
    text = (
        "That is too long for an action. Nothing is recorded; here is what you wrote. "
        "Say in one sentence what is to be done, and keep the rest in a document."
    )
    return Post.of(text, map(mrkdwn, pieces_of(typed)[:_MOST_PIECES]))


def _said(shown: Shown) -> str:
    action = shown.action
    who = words.owner(shown)
    owned = f"Owner: {who}." if who else ":warning: It needs an owner."
    helped = words.helpers(shown)
    helping = f" Helped by {helped}." if helped else ""
    due = f" Due {day(action.due_on)}." if action.due_on else ""
    is_new = action.status is ActionStatus.OPEN or shown.copies
    state = "" if is_new else f" It is {words.state(action)}."
    title = mrkdwn(cut(action.title, _SHORT))
    return f"*{words.ref(shown)}* {title}\n{owned}{helping}{due}{state}"
