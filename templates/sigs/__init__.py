"""What the bot says about a group and its channel: settings, offers, notices."""

import json
from collections.abc import Sequence
from datetime import date

from slack_sdk.models.views import View

from bot.domain.setup import FIELDS, Typed, typed_of
from bot.domain.sigs import Sig
from templates.home import buttons as home_buttons
from templates.messages import Post, button, paragraph, row, section, showing
from templates.sigs.form import SHARED, summary
from templates.text import mrkdwn

CHANGE = "sig_settings_change"
FOUND = "sig_setup_new"
MOVE = "sig_setup_move"
TAKE_OVER = "sig_setup_take_over"
_MAX_OFFERS = 20
NOT_A_CHANNEL = (
    "Type this in the channel that should be the home of the group. In a conversation "
    "of a few people I cannot set one up."
)
INVITE_ME = (
    "I am not in this channel, so I could not post here. Type /invite @Convenor, then "
    "/sig setup again."
)
INVITE_ME_THERE = (
    "I am not in that channel yet. Type /invite @Convenor in it, then press the button "
    "again; or leave this empty."
)
NOT_PRIVATE = (
    "Others can read that channel. Please choose a private one that is not shared with "
    "another workspace, or leave this empty."
)
ARCHIVED = "That channel is archived. Please choose another one, or leave this empty."
SAVED = ":white_check_mark: Saved."


def overview(
    sig: Sig,
    *,
    objectives_since: date | None = None,
    note: str = "",
    can_change: bool = True,
) -> View:
    """Show the settings of a group, each part with a button to change it."""
    texts = summary(typed_of(sig), objectives_since=objectives_since)
    parts = [
        section(text, button("Change", CHANGE, step), block_id=f"part_{step}")
        for step, text in enumerate(texts, start=1)
    ]
    shown = note, parts if can_change else texts, SHARED if sig.is_shared else ""
    return showing("Settings", shown, meta=json.dumps({"c": sig.channel_id}))


def taken(sig: Sig, typed: Typed, *, may_change: bool) -> View:
    """Tell somebody that another was quicker, and keep what they had typed."""
    name = mrkdwn(sig.name)
    said = (
        f":warning: *Somebody has just set this channel up.* It is home of *{name}* "
        "now; these are its settings. "
    )
    said += (
        "You can change them here."
        if may_change
        else "If something should be different, ask its chair."
    )
    shown = overview(sig, note=said, can_change=may_change)
    different = any(typed.get(each) != typed_of(sig)[each] for each in FIELDS)
    kept = ["*What you typed* was not saved. Here it is, to copy:", summary(typed)[0]]
    both = shown.blocks, kept if different else None
    return showing("Set up already", both, meta=shown.private_metadata)


def changed_meanwhile(sig: Sig, step: int) -> str:
    """Say what somebody else saved while a form was open."""
    return (
        ":warning: *Somebody else changed these settings since you opened the form.* "
        "What you typed is still below. *Save* puts it in the place of what is saved "
        f"now; *Back* leaves that as it is.\n{summary(typed_of(sig))[step - 1]}"
    )


def offer(sigs: Sequence[Sig], *, may_found: bool) -> Post:
    """Offer groups without a usable channel, and a new one to those who may."""
    text = "Shall this channel be the home of a group that has none I can post in?"
    rows = [
        section(f"*{mrkdwn(sig.name)}*", button("Move it here", MOVE, sig.id))
        for sig in sigs[:_MAX_OFFERS]
    ]
    new = row(button("Set up a new group", FOUND), block_id="new")
    return Post.of(text, rows, new if may_found else None)


def offer_chair(sig: Sig) -> Post:
    """Offer an admin the chair of a group that nobody leads."""
    text = (
        f"*{mrkdwn(sig.name)}* lives here, but nobody leads it. As an admin of this "
        "workspace you can become its chair, and name others afterwards."
    )
    return paragraph(text, button("Become the chair", TAKE_OVER))


def moved(sig: Sig) -> Post:
    """Tell whoever moved a group that it is here with all it has."""
    return paragraph(
        f"*{mrkdwn(sig.name)}* lives here now, with everything it has. What waited for "
        "the old channel is posted here."
    )


def took_over(sig: Sig) -> Post:
    """Tell a new chair where to go on."""
    return paragraph(
        f"You are chair of *{mrkdwn(sig.name)}* now. `/sig setup` shows its settings, "
        "`/sig members` its people."
    )


_AGAIN = (
    "Or type `/sig setup` in another channel that I am in: I offer to move the group "
    "there, with everything it has."
)
_WAITS = "Nothing is lost: what I have to say there waits."


def greeting() -> Post:
    """Say what the bot does and how to set it up."""
    return paragraph(
        "*Hello, I am Convenor.* I help a special interest group with its meetings, "
        "action items, best practices and white paper. To start a group in this "
        "channel, an admin or owner of the workspace presses the button or types "
        "`/sig setup`. Until then I'll stay quiet.",
        button("Set up a group", FOUND, style="primary"),
    )


def home(sig: Sig) -> Post:
    """Tell the channel that it is home to a group now."""
    return paragraph(
        f"*This channel is now home of {mrkdwn(sig.name)}.* Press *Start* to join. "
        "If you already have a description of a project (Word, PDF or slides), just "
        "send it to me in a direct message.",
        home_buttons.start(sig.id),
        home_buttons.button("Share a practice", home_buttons.PROPOSE, sig.id),
    )


def archived(sig: Sig) -> Post:
    """Tell those who lead a group that its channel was archived."""
    return paragraph(
        f"The channel of *{mrkdwn(sig.name)}*, <#{sig.channel_id}>, was archived, so I "
        f"cannot post there. {_WAITS} To go on there, bring the channel back (in its "
        f"settings: *Unarchive*) and make sure that I am in it. {_AGAIN}"
    )


def deleted(sig: Sig) -> Post:
    """Tell those who lead a group that its channel is gone."""
    return paragraph(
        f"The channel of *{mrkdwn(sig.name)}* was deleted. {_WAITS} Type `/sig setup` "
        "in another channel that I am in: I offer to move the group there, with "
        "everything it has."
    )


def left(sig: Sig) -> Post:
    """Tell those who lead a group that the bot is no longer in its channel."""
    return paragraph(
        f"I am no longer in the channel of *{mrkdwn(sig.name)}*, <#{sig.channel_id}>. "
        f"{_WAITS} To go on there, type `/invite @Convenor` in it. {_AGAIN}"
    )


def shared(sig: Sig) -> Post:
    """Tell those who lead a group that others can read its channel now."""
    return paragraph(
        f"The channel of *{mrkdwn(sig.name)}*, <#{sig.channel_id}>, is now shared with "
        "another workspace: people there can read what is posted in it, also what I "
        "post. I recognise them: whoever is not invited as an external can change "
        "nothing and is shown nothing that is for members only. There is nothing you "
        "have to do."
    )


def chairs_channel_lost(sig: Sig) -> Post:
    """Tell those who lead a group that their own channel cannot be used."""
    return paragraph(
        f"I no longer use the private channel of those who lead *{mrkdwn(sig.name)}*: "
        "it was archived, deleted or shared with another workspace, or I was removed "
        "from it. I write to each of you instead. `/sig setup` in the group's channel "
        "lets you choose another one."
    )
