"""The checklist for a new group, shown after setup and on Home."""

from functools import partial

from slack_sdk.models.blocks import Block, ButtonElement

from bot.domain.group.models import Sig
from bot.domain.group.settings import FirstSteps
from templates.common import buttons
from templates.common.messages import Post, button, paragraph, section
from templates.common.text import mrkdwn
from templates.common.words import count
from templates.group import members as member_views

INVITE = "home_invite_channel"


def checklist(steps: FirstSteps, sig_id: int) -> list[Block]:
    """Return the steps under their heading; empty once all are done."""
    rows = step_rows(steps, sig_id, box="")  # unlike Home, a reply is never updated
    return [section("*Get started*"), *rows] if rows else []


def step_rows(steps: FirstSteps, sig_id: int, *, box: str = "⬜ ") -> list[Block]:
    """Return the steps, with a button for each open one; empty once all are done."""
    if steps.is_done:
        return []
    step = partial(_step, box=box)
    schedule = buttons.button("Schedule", buttons.SCHEDULE, sig_id)
    invite = buttons.button("Invite", INVITE, sig_id)
    ask = buttons.button("Ask", buttons.ASK_FOR_PRACTICES, sig_id)
    cluster = button("Add", member_views.CHOOSE_CLUSTER, sig_id)
    return [
        step("Schedule the monthly meeting", schedule, is_done=steps.has_meeting),
        step("Invite the people in the channel", invite, is_done=steps.has_invited),
        step(
            "Ask clusters to share their first practices", ask, is_done=steps.has_survey
        ),
        step("Add your own cluster (optional)", cluster, is_done=steps.has_cluster),
    ]


def setup_confirmation(sig: Sig, steps: FirstSteps) -> Post:
    """Confirm the setup to the new chair and show the checklist."""
    text = (
        f"*{mrkdwn(sig.name)}* has been set up, and you're its chair. Its time zone "
        f"is {mrkdwn(sig.zone)}. You can change this and other settings with `/sig "
        "setup`."
    )
    return Post.of(text, checklist(steps, sig.id))


def invitations_sent(number: int, *, already: int = 0, guests: int = 0) -> Post:
    """Say how many people in the channel were invited, and why the others weren't."""
    if number:
        lines = [f"I'm sending {count(number, 'invitation')} by direct message."]
    else:
        lines = ["There's no one new in the channel to invite."]
    if already:
        people = count(already, "person", "people")
        lines.append(f"{people} had already joined or been invited.")
    if guests:
        people = count(guests, "guest")
        lines.append(f"I've skipped {people}, as guests must be invited by a cluster.")
    lines.append("Anyone you add to the channel later will be invited automatically.")
    return paragraph(" ".join(lines))


def _step(text: str, action: ButtonElement, *, is_done: bool, box: str) -> Block:
    if is_done:
        return section(f":white_check_mark: {text}")
    return section(f"{box}{text}", action)
