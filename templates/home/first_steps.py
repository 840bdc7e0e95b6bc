"""The checklist of a new group, in the reply to its setup and on Home."""

from slack_sdk.models.blocks import Block, ButtonElement

from bot.domain.home import FirstSteps
from bot.domain.sigs import Sig
from templates import members
from templates.documents.words import count
from templates.home import buttons
from templates.messages import Post, button, paragraph, section
from templates.text import mrkdwn

INVITE = "home_invite_channel"


def checklist(steps: FirstSteps, sig_id: int) -> list[Block]:
    """Return the steps, each open one with its button; nothing once all are done."""
    if steps.is_done:
        return []
    schedule = buttons.button("Schedule", buttons.SCHEDULE, sig_id)
    invite = buttons.button("Invite", INVITE, sig_id)
    ask = buttons.button("Ask", buttons.ASK_FOR_PRACTICES, sig_id)
    cluster = button("Add", members.CHOOSE_CLUSTER, sig_id)
    return [
        section("*Get started*"),
        _step("Schedule the monthly meeting", schedule, is_done=steps.has_meeting),
        _step("Invite the people in the channel", invite, is_done=steps.has_invited),
        _step("Ask for first practices", ask, is_done=steps.has_asked),
        _step("Add your own cluster (optional)", cluster, is_done=steps.has_cluster),
    ]


def founded(sig: Sig, steps: FirstSteps) -> Post:
    """Confirm the setup to the new chair, with what to do next."""
    text = (
        f"*{mrkdwn(sig.name)}* has been set up, and you're its chair. Its time zone is "
        f"{mrkdwn(sig.zone)}; `/sig setup` changes this and the other settings."
    )
    return Post.of(text, checklist(steps, sig.id))


def invited(number: int) -> Post:
    """Say how many people got an invitation."""
    if not number:
        return paragraph(
            "There's nobody in the channel to invite. Add people to it, and I'll "
            "invite each of them as they arrive."
        )
    return paragraph(
        f"I've sent {count(number, 'invitation')} by direct message. Anyone you add to "
        "the channel later will get one too."
    )


def _step(text: str, action: ButtonElement, *, is_done: bool) -> Block:
    if is_done:
        return section(f":white_check_mark: {text}")
    return section(f"⬜ {text}", action)
