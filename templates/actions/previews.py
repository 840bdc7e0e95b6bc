"""The confirmation shown before a command or a message is saved as an action item."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Any

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.actions.drafts import (
    ActionDraft,
    ActionProposal,
    AssigneeWarning,
    MessageDraft,
    SourceMessage,
    key_outside_slack,
    user_id_of,
)
from bot.domain.actions.rules import ActionDetails
from bot.domain.common.dates import AmbiguousDate, ExactDate, PastDate, explain_reading
from bot.domain.group.models import Sig
from bot.domain.group.owners import OwnerMatch
from templates.actions import cards
from templates.actions.create_modal import PendingAction
from templates.common import forms
from templates.common.button_values import read_date, read_number, read_text, read_texts
from templates.common.messages import Post, info_modal, paragraph, read_value, row
from templates.common.messages import button as make_button
from templates.common.text import mrkdwn, truncate, utf16_length
from templates.group.picker import group_modal
from templates.meetings.formatting import day

# One id per save button: Slack requires unique action ids within a block.
SAVES = ("action_save", "action_save_second", "action_save_third")
# One id per person or cluster that an ambiguous name could refer to.
SAVES_FOR = tuple(f"action_save_for_{n}" for n in range(5))
CHANGE = "action_save_changed"
DISCARD = "action_save_not"
_BUTTON = 75
_SHORT = 120
_TITLE = 200
_SHORT_KEYS = {
    "title": "t",
    "owner": "o",
    "co_owners": "c",
    "cluster": "k",
    "due_on": "u",
    "meeting": "m",
}
_WARNINGS = {
    AssigneeWarning.NEWCOMER: (
        "<@{}> hasn't joined yet, so I'll send them this action with an invitation."
    ),
    AssigneeWarning.NOT_HERE: (
        "<@{}> isn't in the group yet. Add them to its channel, invite them as a "
        "guest, or select “Edit” and choose someone else."
    ),
    AssigneeWarning.GONE: (
        "<@{}> has left the group. Select “Edit” and choose someone else."
    ),
    AssigneeWarning.EXTERNAL: (
        "<@{}> is a guest, so I'll also notify the inviting cluster."
    ),
}
GROUP_FORM = "action_which_group"
NO_LINK = (
    "I'm not in that channel, so I couldn't get a link to the message. Its text is "
    "below. Add the link to the details if others need it."
)
ONLY_NAMES = "This message only mentions a person. Please describe the action."
ONLY_A_DAY = "This message doesn't say what needs doing. Please describe the action."
# private_metadata is limited to 3,000 characters. This much is available for the
# message, which leaves room for its thread.
_META = 2950
_LINE = 600
_MAX_MENTIONS = 20
SAVE_AS = "Save as action item"
SAVING = "Reading the message…"


def preview(proposal: ActionProposal, *, source: str, group: int) -> Post:
    """Show the parsed action item and ask the user to confirm it."""
    lines = [
        "*Is this right?* Nothing has been saved yet.",
        f"*Action:* {mrkdwn(proposal.draft.title)}",
        f"*Owner:* {_owner_text(proposal)}",
        f"*Due:* {_due_text(proposal)}",
    ]
    if proposal.meeting is not None:
        title = mrkdwn(truncate(proposal.meeting.title, _SHORT))
        lines.append(f"*Meeting:* {proposal.meeting.ref}, {title}")
    warnings = [f":warning: {text}" for text in _warnings(proposal)]
    return Post.of(
        "\n".join([*lines, *warnings]),
        forms.note(f"Today is {day(proposal.today)} in your time zone.")
        if proposal.when
        else None,
        _buttons(proposal, source=source, group=group),
    )


def parse_button_value(value: str) -> PendingAction:
    """Parse the value of a preview button.

    Raises:
        MalformedValueError: The value is malformed.
    """
    payload = read_value(value)
    draft = ActionDraft(
        title=read_text(payload.get("t")),
        owner=read_text(payload.get("o") or ""),
        co_owners=tuple(read_texts(payload.get("c") or [])),
        cluster=read_text(payload["k"]) if payload.get("k") else None,
        due_on=read_date(payload["u"]) if payload.get("u") else None,
        meeting=read_number(payload["m"]) if payload.get("m") else None,
    )
    return PendingAction(
        draft=draft,
        source=read_text(payload.get("n")),
        group=read_number(payload.get("g")),
        words=read_text(payload.get("w") or ""),
    )


def discarded(draft: ActionDraft) -> Post:
    """Confirm that nothing was saved, quoting the text so that it is not lost."""
    return paragraph(
        f"Nothing was saved. You wrote: {mrkdwn(truncate(draft.title, _TITLE))}"
    )


def due_date_prompt(action: PendingAction) -> str:
    """Return the prompt for a due date that could not be parsed, if there was one."""
    prompt = f"I couldn't read “{mrkdwn(action.words)}” as a date. Please choose one."
    return prompt if action.words else ""


def _owner_text(proposal: ActionProposal) -> str:
    draft = proposal.draft
    if proposal.ambiguous:
        return f"Who do you mean by “{mrkdwn(proposal.ambiguous.text)}”?"
    cluster = "every cluster" if draft.cluster == ALL_CLUSTERS else proposal.cluster
    owner = f"<@{draft.owner}>" if draft.owner else mrkdwn(cluster)
    co_owners = ", ".join(f"<@{id_}>" for id_ in draft.co_owners if id_)
    suffix = f", with {co_owners}" if co_owners else ""
    return f"{owner}{suffix}" if owner else "unassigned"


def _due_text(proposal: ActionProposal) -> str:
    when = proposal.when
    if isinstance(when, ExactDate):
        return f"{day(when.day)} (“{mrkdwn(when.words)}”)"
    return mrkdwn(explain_reading(when)) if when else "no due date"


def _warnings(proposal: ActionProposal) -> Iterator[str]:
    draft = proposal.draft
    if proposal.unknown:
        yield (
            f"I can't find anyone called @{mrkdwn(proposal.unknown)}. Pick the person "
            "from Slack's suggestions as you type, or select “Edit”."
        )
    if not (draft.owner or draft.cluster or proposal.ambiguous):
        yield (
            "This action has no owner. Select “Edit” to assign it, or save it and "
            "assign it later."
        )
    for user_id, warning in proposal.warnings.items():
        yield _WARNINGS[warning].format(user_id)
    if proposal.when is not None and proposal.when.has_hour:
        yield "Due dates don't have a time, so I've left the time in the title."


def _buttons(proposal: ActionProposal, *, source: str, group: int) -> list[Block]:
    def button(
        text: str, action_id: str, draft: ActionDraft, *, words: str = ""
    ) -> ButtonElement:
        payload = {
            "n": source,
            "g": group,
            **forms.to_short_keys(draft, _SHORT_KEYS),
            "w": words,
        }
        payload["u"] = draft.due_on and draft.due_on.isoformat()
        value = forms.pack_metadata(
            {letter: value for letter, value in payload.items() if value}
        )
        style = "primary" if action_id == SAVES[0] else None
        return make_button(truncate(text, _BUTTON), action_id, value, style=style)

    undated = replace(proposal.draft, title=proposal.full_title)
    is_open = proposal.when is not None and proposal.draft.due_on is None
    changed = undated if is_open else proposal.draft
    phrase = proposal.when.words if is_open and proposal.when else ""
    saves = [
        button(text, name, draft)
        for name, (text, draft) in zip(SAVES, _choices(proposal), strict=False)
    ]
    if proposal.ambiguous:
        saves = [
            button(f"Assign to {label}", name, draft)
            for name, (label, draft) in zip(
                SAVES_FOR,
                _owners(changed, proposal.ambiguous, proposal.keys),
                strict=False,
            )
        ]
    elif proposal.author and not (changed.owner or changed.cluster or is_open):
        mine = replace(changed, owner=proposal.author)
        saves.append(button("Assign to me", SAVES_FOR[0], mine))
    change = button("Edit", CHANGE, changed, words=phrase)
    return row(*saves, change, button("Discard", DISCARD, undated))


def _owners(
    draft: ActionDraft, match: OwnerMatch, keys: Mapping[int, str]
) -> Iterator[tuple[str, ActionDraft]]:
    """Yield a label and a draft for each owner that the name could refer to."""
    for owner in match.candidates:
        key = key_outside_slack(owner, keys)
        suffix = f" ({owner.cluster.name})" if owner.person and owner.cluster else ""
        assigned = replace(draft, owner=user_id_of(owner), cluster=key)
        yield f"{owner.name}{suffix}", assigned


def _choices(proposal: ActionProposal) -> Iterator[tuple[str, ActionDraft]]:
    """Yield the save options: one per possible due date, and one without a date.

    People who cannot be assigned are dropped, and the button's label says so.
    """
    draft, without = _assignable(proposal)
    undated = replace(draft, title=proposal.full_title, due_on=None)
    match proposal.when:
        case AmbiguousDate(days=days):
            for due_on in days:
                yield f"Save{without}, due {day(due_on)}", replace(draft, due_on=due_on)
        case PastDate(instead=instead) if instead is not None:
            yield f"Save{without}, due {day(instead)}", replace(draft, due_on=instead)
        case None:
            yield f"Save{without}", draft
            return
        case ExactDate():
            yield f"Save{without}", draft
            if proposal.is_sure:
                return
    yield f"Save{without}, no due date", undated


def _assignable(proposal: ActionProposal) -> tuple[ActionDraft, str]:
    """Return the draft without unassignable people, and a suffix for the button."""
    excluded = {
        user_id
        for user_id, warning in proposal.warnings.items()
        if warning in {AssigneeWarning.NOT_HERE, AssigneeWarning.GONE}
    }
    draft = proposal.draft
    if not excluded:
        return draft, ""
    co_owners = tuple(id_ for id_ in draft.co_owners if id_ not in excluded)
    owner = "" if draft.owner in excluded else draft.owner
    without = " without an owner" if draft.owner in excluded else " without them"
    return replace(draft, owner=owner, co_owners=co_owners), without


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingMessage:
    """A message held in the modal until the user chooses a group for it."""

    sig_id: int
    source: str
    message: SourceMessage


def already_saved_modal(details: ActionDetails) -> View:
    """Show the action item that was already created from this message."""
    ref = details.view.action.ref
    head = f"This message has already been saved as *{ref}*."
    sections = [
        block for block in cards.detail_card(details).blocks if block.type == "section"
    ]
    foot = f"To update it, type `/action show {ref}`."
    return info_modal(SAVE_AS, head, *sections, foot)


def form_warning(draft: MessageDraft) -> str:
    """Return the warning for the top of the form, or an empty string."""
    when = draft.due.match.reading
    problems = []
    if not draft.draft.title:
        problems.append(ONLY_A_DAY if draft.draft.due_on else ONLY_NAMES)
    if when is not None and not isinstance(when, ExactDate):
        problems.append(
            f"{mrkdwn(explain_reading(when))} If there's a due date, select it below."
        )
    return " ".join(problems if draft.draft.permalink else [*problems, NO_LINK])


def due_date_note(draft: MessageDraft) -> str:
    """Explain which words were parsed as the due date, if any were."""
    when = draft.due.match.reading
    was = draft.due.original_day
    if not isinstance(when, ExactDate):
        return ""
    remark = f"I took “{mrkdwn(when.words)}” as the due date"
    if was is None:
        remark += f": {day(when.day)}."
    else:
        remark += (
            f". When the message was written, that meant {day(was)}. That date has "
            f"passed, so I've used {day(when.day)}. Please check it."
        )
    return f"{remark} I've left the time in the title." if when.has_hour else remark


def group_form(groups: Sequence[Sig], message: SourceMessage, *, source: str) -> View:
    """Ask which group to use, carrying the message in the modal's metadata."""
    meta = {
        "n": source,
        "u": message.author,
        "t": truncate(message.line, _LINE),
        "m": message.mentions[:_MAX_MENTIONS],
        "w": message.written_at.timestamp(),
        "p": message.permalink,
    }
    meta["d"] = _truncate_to_fit(message.text, _META - len(forms.pack_metadata(meta)))
    return group_modal(GROUP_FORM, meta, groups)


def _truncate_to_fit(text: str, room: int) -> str:
    """Truncate the text until its JSON encoding fits in ``room``."""
    while utf16_length(json.dumps(text, ensure_ascii=False)) > room:
        text = truncate(text, len(text) * 9 // 10)
    return text


def read_group(view: Mapping[str, Any]) -> PendingMessage:
    """Return the chosen group and the message from the submitted modal."""
    meta = forms.unpack_metadata(view)
    return PendingMessage(
        sig_id=int(forms.read_values(view).get("group") or 0),
        source=str(meta.get("n") or ""),
        message=SourceMessage(
            line=str(meta.get("t") or ""),
            text=str(meta.get("d") or ""),
            written_at=datetime.fromtimestamp(float(meta.get("w") or 0), UTC),
            mentions=tuple(str(id_) for id_ in meta.get("m") or ()),
            author=meta.get("u"),
            permalink=str(meta.get("p") or ""),
        ),
    )
