"""The modal for creating an action item, and its confirmations."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from slack_sdk.models.blocks import InputBlock, UserMultiSelectElement
from slack_sdk.models.views import View

from bot.domain.actions import ActionItem, ActionStatus, ActionView
from bot.domain.actions.drafts import (
    MAX_CO_OWNERS,
    MAX_DETAIL,
    MAX_TITLE,
    ActionDraft,
    ActionFormOptions,
    SavedAction,
)
from bot.domain.meetings import Meeting
from templates.actions import formatting as action_formatting
from templates.actions.edit_modals import cluster_menu, read_day
from templates.common import forms
from templates.common.expandable import ExpandableModal
from templates.common.messages import Post, paragraph
from templates.common.text import mrkdwn, returned_text, truncate
from templates.common.words import long_date
from templates.meetings.formatting import day

FORM = "action_new"
NO_MEETING = "none"
# Fields that have no input and travel in the modal's metadata.
_LINKS = ("decision", "practice", "section", "agenda_item", "permalink", "said_by")
_SHORT = 300


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingAction:
    """An unsaved action item, carried by a modal or a preview button.

    ``source`` is its idempotency key; ``words`` is a date phrase that did not resolve
    to a single day.
    """

    draft: ActionDraft
    source: str
    group: int = 0
    words: str = ""


def form(
    options: ActionFormOptions,
    *,
    source: str,
    group: int,
    problem: str = "",
    remark: str = "",
) -> View:
    """Return the new action item modal, pre-filled from the draft.

    ``problem`` (something to fix) and ``remark`` (a hint) are escaped mrkdwn, shown at
    the top.
    """
    draft = options.draft
    links = {name: value for name in _LINKS if (value := getattr(draft, name))}
    meta = {"n": source, "g": group, "l": links}
    linked = "A link to the original message will be saved with the action."
    content = (
        problem and f":warning: {problem}",
        remark and forms.note(remark),
        draft.permalink and forms.note(linked),
        _inputs(options),
    )
    view = forms.modal(FORM, meta, content, title="New action item", submit="Create")
    return ExpandableModal(view, ActionItem)


def _inputs(options: ActionFormOptions) -> list[InputBlock]:
    draft = options.draft
    title = truncate(options.draft.title, MAX_TITLE)
    hint = "Select one person, or assign it to a cluster instead."
    co_owners = UserMultiSelectElement(
        action_id=forms.VALUE,
        initial_users=list(draft.co_owners) or None,
        max_selected_items=MAX_CO_OWNERS,
    )
    return [
        forms.text("title", "Action", title, limit=MAX_TITLE, required=True),
        forms.user_select("owner", "Owner", draft.owner or None, hint=hint),
        *cluster_menu(
            options.clusters, draft.cluster, offers_all=True, by_email=options.by_email
        ),
        forms.field("co_owners", "Co-owners", co_owners),
        forms.date_picker("due_on", "Due date", draft.due_on),
        *_meeting(options.meetings, draft),
        forms.text("detail", "Details", draft.detail, limit=MAX_DETAIL, lines=True),
    ]


def read(view: Mapping[str, Any]) -> PendingAction:
    """Parse the submitted modal."""
    meta = forms.unpack_metadata(view)
    values = forms.read_values(view)
    meeting = values.get("meeting")
    draft = ActionDraft(
        title=str(values.get("title") or ""),
        detail=str(values.get("detail") or ""),
        owner=str(values.get("owner") or ""),
        co_owners=tuple(values.get("co_owners") or ()),
        cluster=str(values["cluster"]) if values.get("cluster") else None,
        due_on=read_day(values.get("due_on")),
        meeting=int(str(meeting)) if meeting and meeting != NO_MEETING else None,
        **(meta.get("l") or {}),
    )
    return PendingAction(draft=draft, source=str(meta.get("n") or ""))


def _meeting(meetings: Sequence[Meeting], draft: ActionDraft) -> list[InputBlock]:
    if not meetings:
        return []
    options = {NO_MEETING: "No meeting"} | {
        str(m.number): f"{m.ref}, {long_date(m.starts_local.date())}: {m.title}"
        for m in meetings
    }
    selected = str(draft.meeting) if draft.meeting is not None else NO_MEETING
    return [forms.menu("meeting", "Related meeting", options, selected)]


def problem_of(title: str, *, co_owners: int) -> str:
    """Explain why a typed action could not be saved as it is."""
    if not title:
        return "Please describe what needs to be done."
    if co_owners > MAX_CO_OWNERS:
        return (
            f"An action can have up to {MAX_CO_OWNERS} co-owners, so I've kept the "
            f"first {MAX_CO_OWNERS}."
        )
    return (
        f"Please shorten the title to {MAX_TITLE} characters or fewer. Your full text "
        "is under “Details”."
    )


def announcement(view: ActionView) -> Post:
    """Render the public announcement of a new action item."""
    text = f":pushpin: {_summary(view)}"
    names = [action_formatting.SHOW]
    if view.action.is_open and not view.copies:
        names = [action_formatting.DONE, *names]
        names += [] if view.owner or view.offered_to else [action_formatting.TAKE]
    return Post.of(text, action_formatting.row(view, *names))


def confirmation(recorded: SavedAction) -> Post:
    """Confirm a new action item to its creator and point out a missing owner."""
    view = recorded.view
    if not recorded.is_new:
        return paragraph(f"That's already been saved as {_summary(view)}")
    text = f"Saved as {_summary(view)}"
    if not (view.owner or view.offered_to):
        text += "\nAnyone can volunteer for it, or the chair can assign it."
    if recorded.notified:
        text += "\nI've notified the cluster that invited this guest."
    if view.owner or view.offered_to:
        return paragraph(text)
    row = action_formatting.row(view, action_formatting.TAKE, action_formatting.ASSIGN)
    return Post.of(text, row).following("action", view.action_id)


def too_long(raw_text: str) -> Post:
    """Return an over-long text to its author so that it is not lost."""
    text = (
        "That's too long for an action item, so I haven't saved it. Please describe "
        "the task in one sentence and keep the rest in a document. Here's what you "
        "wrote:"
    )
    return Post.of(text, returned_text(raw_text))


def _summary(view: ActionView) -> str:
    action = view.action
    owners = (action_formatting.owner(view), action_formatting.newcomers(view))
    owner = " and ".join(filter(None, owners))
    owner_text = f"Owner: {owner}." if owner else ":warning: It needs an owner."
    co_owners = action_formatting.co_owners(view)
    co_owner_text = f" With {co_owners}." if co_owners else ""
    due = f" Due {day(action.due_on)}." if action.due_on else ""
    is_new = action.status is ActionStatus.OPEN or view.copies
    state = "" if is_new else f" Status: {action_formatting.state(action)}."
    title = mrkdwn(truncate(action.title, _SHORT))
    return (
        f"*{action_formatting.ref(view)}* {title}\n"
        f"{owner_text}{co_owner_text}{due}{state}"
    )
