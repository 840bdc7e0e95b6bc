"""Buttons about a decision: what they are called, and what they carry."""

from slack_sdk.models.blocks import ButtonElement

from bot.domain.decisions import Choice, Recorded
from templates import messages
from templates.messages import Sure

VOTE = {choice: f"decision_vote_{choice.value}" for choice in Choice}
ENTER = "decision_enter"
CLOSE = "decision_close"
WITHDRAW = "decision_withdraw"
REWORD = "decision_reword"
SUPERSEDE = "decision_supersede"
SHOW = "decision_show"
NEW = "decision_new"
FEATURE = "decision"
WORDS = {Choice.FOR: "In favour", Choice.AGAINST: "Against", Choice.ABSTAIN: "Abstain"}


def button(
    text: str, action: str, recorded: Recorded, *, sure: Sure | None = None
) -> ButtonElement:
    """Return a button about a decision."""
    return messages.button(text, action, str(recorded.decision.number), sure=sure)


def votes(recorded: Recorded) -> list[ButtonElement]:
    """Return the three buttons with which clusters vote."""
    return [button(WORDS[each], VOTE[each], recorded) for each in Choice]


def close(recorded: Recorded) -> ButtonElement:
    """Return the button that closes a vote, after a question."""
    question = Sure(
        "Close the vote?",
        "The votes are counted as they stand. This cannot be undone.",
        "Close it",
        "Leave it open",
    )
    return button("Close the vote", CLOSE, recorded, sure=question)


def withdraw(recorded: Recorded) -> ButtonElement:
    """Return the button that takes a proposal back, after a question."""
    question = Sure(
        "Withdraw it?",
        f"Nobody votes on {recorded.ref} any more. Its number stays taken.",
        "Withdraw it",
        "Keep it",
        is_danger=True,
    )
    return button("Withdraw", WITHDRAW, recorded, sure=question)
