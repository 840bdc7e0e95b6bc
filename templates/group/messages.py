"""Messages about a group and its channel: settings, offers to move, notices."""

import json
from collections.abc import Sequence
from datetime import date

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.group.models import Sig
from bot.domain.group.settings import FIELDS, STEPS, SettingsValues, form_values
from templates.common import buttons
from templates.common.button_values import ButtonValue
from templates.common.messages import Post, button, info_modal, paragraph, row, section
from templates.common.text import mrkdwn
from templates.group.modals import SHARED, summary

CHANGE = "sig_settings_change"
CREATE_GROUP = "sig_setup_new"
MOVE = "sig_setup_move"
TAKE_OVER = "sig_setup_take_over"
_MAX_OFFERS = 20
NOT_A_CHANNEL = (
    "I can't set up a group in a direct message. Please run this in the channel the "
    "group will use."
)
INVITE_ME = (
    "I'm not in this channel yet. Type /invite @Convenor, then run /sig setup again."
)
INVITE_ME_THERE = (
    "I'm not in that channel yet. Type /invite @Convenor there and try again, or "
    "leave this blank."
)
NOT_PRIVATE = (
    "Other people can read that channel. Please select a private one that isn't "
    "shared with another workspace, or leave this blank."
)
ARCHIVED = "That channel is archived. Please select another one, or leave this blank."
SAVED = ":white_check_mark: Saved."


class SettingsStepButton(ButtonValue, template="{step}"):
    """The part of the settings that a button opens, counting from 1."""

    step: int

    def is_valid(self) -> bool:
        return 1 <= self.step <= len(STEPS)


def overview(
    sig: Sig,
    *,
    objectives_since: date | None = None,
    note: str = "",
    can_change: bool = True,
) -> View:
    """Return the settings overview, with an Edit button for each section."""
    texts = summary(form_values(sig), objectives_since=objectives_since)
    parts = []
    for step, text in enumerate(texts, start=1):
        edit = button("Edit", CHANGE, SettingsStepButton(step=step))
        parts.append(section(text, edit, block_id=f"part_{step}"))
    blocks = note, parts if can_change else texts, SHARED if sig.is_shared else ""
    return info_modal("Settings", blocks, meta=json.dumps({"c": sig.channel_id}))


def already_set_up(sig: Sig, values: SettingsValues, *, may_change: bool) -> View:
    """Report that someone else set up the channel first, repeating the user's input."""
    name = mrkdwn(sig.name)
    notice = (
        f":warning: *Someone has just set up a group in this channel:* *{name}*. "
        "These are its settings. "
    )
    notice += (
        "You can change them here."
        if may_change
        else "If anything needs changing, ask its chair."
    )
    settings = overview(sig, note=notice, can_change=may_change)
    different = any(values.get(field) != form_values(sig)[field] for field in FIELDS)
    unsaved = [
        "*Your entries weren't saved.* You can copy them from here:",
        summary(values)[0],
    ]
    blocks = settings.blocks, unsaved if different else None
    return info_modal("Already set up", blocks, meta=settings.private_metadata)


def conflict_warning(sig: Sig, step: int) -> str:
    """Return the edit conflict warning, with the settings as now saved."""
    return (
        ":warning: *Someone else changed these settings while you were editing.* "
        "Select *Save* to overwrite them with your changes below, or *Back* to keep "
        f"their version:\n{summary(form_values(sig))[step - 1]}"
    )


def offer_move(sigs: Sequence[Sig], *, may_create: bool) -> Post:
    """Offer to move a group without a usable channel here, or to create a new one."""
    text = (
        "Would you like to move a group here? I can no longer post in the channel of:"
    )
    rows = [
        section(f"*{mrkdwn(sig.name)}*", button("Move here", MOVE, sig.id))
        for sig in sigs[:_MAX_OFFERS]
    ]
    new = row(button("Set up a new group", CREATE_GROUP), block_id="new")
    return Post.of(text, rows, new if may_create else None)


def offer_chair(sig: Sig) -> Post:
    """Invite a workspace admin to chair a group that has no chair."""
    text = (
        f"*{mrkdwn(sig.name)}* uses this channel but has no chair. As a workspace "
        "admin, you can become its chair and then appoint others."
    )
    return paragraph(text, button("Become chair", TAKE_OVER))


def moved(sig: Sig) -> Post:
    """Confirm that a group has moved to this channel."""
    return paragraph(
        f"*{mrkdwn(sig.name)}* has moved to this channel with all its data. I'll post "
        "any pending messages here."
    )


def took_over(sig: Sig) -> Post:
    """Confirm the takeover and point the new chair to the next steps."""
    return paragraph(
        f"You're now the chair of *{mrkdwn(sig.name)}*. Use `/sig setup` for its "
        "settings and `/sig members` for its members."
    )


_OR_MOVE = (
    "Alternatively, type `/sig setup` in another channel I'm in to move the group "
    "there with all its data."
)
_MESSAGES_HELD = "Nothing has been lost, and I'm holding my messages for now."


def setup_button() -> ButtonElement:
    """Return the button that starts setting up a group in the current channel."""
    return button("Set up a group", CREATE_GROUP, style="primary")


def greeting() -> Post:
    """Introduce the bot and explain how to set up a group."""
    return paragraph(
        "*Hello, I'm Convenor.* I help special interest groups with their meetings, "
        "action items, best practices and white paper. A workspace admin or owner can "
        "start a group in this channel with the button below or `/sig setup`. Until "
        "then, I'll stay quiet.",
        setup_button(),
    )


def group_created(sig: Sig) -> Post:
    """Announce the new group in its channel."""
    return paragraph(
        f"*{mrkdwn(sig.name)} has been set up in this channel.* Select *Start* to "
        "join. If you already have a project description (Word, PDF or slides), just "
        "send it to me in a direct message.",
        buttons.start(sig.id),
        buttons.button("Share a practice", buttons.PROPOSE, sig.id),
    )


def archived(sig: Sig) -> Post:
    """Notify the chair and secretariat that the channel was archived."""
    return paragraph(
        f"The channel for *{mrkdwn(sig.name)}*, <#{sig.channel_id}>, has been "
        f"archived, so I can't post there. {_MESSAGES_HELD} To keep using it, select "
        f"*Unarchive* in its settings and make sure I'm still in it. {_OR_MOVE}"
    )


def deleted(sig: Sig) -> Post:
    """Notify the chair and secretariat that the channel was deleted."""
    return paragraph(
        f"The channel for *{mrkdwn(sig.name)}* has been deleted. {_MESSAGES_HELD} "
        "Type `/sig setup` in another channel I'm in to move the group there with "
        "all its data."
    )


def left(sig: Sig) -> Post:
    """Notify the chair and secretariat that the bot was removed from the channel."""
    return paragraph(
        f"I'm no longer in the channel for *{mrkdwn(sig.name)}*, <#{sig.channel_id}>. "
        f"{_MESSAGES_HELD} To keep using it, type `/invite @Convenor` there. {_OR_MOVE}"
    )


def shared(sig: Sig) -> Post:
    """Notify the chair and secretariat that the channel is now shared."""
    return paragraph(
        f"The channel for *{mrkdwn(sig.name)}*, <#{sig.channel_id}>, is now shared "
        "with another workspace, so people there can read everything posted in it, "
        "including my messages. Unless you invite them as guests, they can't change "
        "anything, and I won't show them members-only content. You don't need to do "
        "anything."
    )


def chairs_channel_lost(sig: Sig) -> Post:
    """Notify the chair and secretariat that their private channel is unusable."""
    return paragraph(
        f"I can no longer use the chairs' private channel for *{mrkdwn(sig.name)}*: "
        "it has been archived, deleted or shared with another workspace, or I've "
        "been removed from it. I'll message each of you directly instead. To select "
        "another one, type `/sig setup` in the group's channel."
    )
