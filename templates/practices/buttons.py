"""Buttons about a practice: what they are called, and what they carry."""

from dataclasses import dataclass

from slack_sdk.models.blocks import ButtonElement

from bot.domain.practices import Practice
from templates import messages

READ = "practice_read"
REVIEW = "practice_review"
REVIEWS = "practice_reviews"
ACCEPT = "practice_accept"
REJECT = "practice_reject"
EDIT = "practice_edit"
CONTINUE = "practice_continue"
COMPLETE = "practice_complete"
CONFIRM = "practice_confirm"
REMIND = "practice_remind_author"
WITHDRAW = "practice_withdraw"
SUPERSEDE = "practice_supersede"
COMPARE = "practice_compare"


@dataclass(frozen=True, slots=True, kw_only=True)
class Target:
    """What a button is about: which practice, which text of it, of which group.

    The text is the one that the person saw; in direct messages the group is the only
    way to know it.
    """

    practice_id: int
    revision: int | None = None
    sig_id: int | None = None


def read_target(value: str) -> Target:
    """Read what a button carries; older ones carry the practice alone."""
    numbers = [int(part) if part else None for part in value.split(":")]
    practice_id, revision, sig_id = (*numbers, None, None)[:3]
    return Target(practice_id=practice_id or 0, revision=revision, sig_id=sig_id)


def value_of(practice: Practice) -> str:
    """Return what a button carries."""
    return f"{practice.id}:{practice.revision}:{practice.sig_id}"


def button(
    text: str, action: str, practice: Practice, *, style: str | None = None
) -> ButtonElement:
    """Return a button about a practice."""
    return messages.button(text, action, value_of(practice), style=style)


def opening(practice: Practice) -> ButtonElement:
    """Return the button that shows it; a draft goes on in its form."""
    return read(practice) if practice.number else button("Continue", CONTINUE, practice)


def read(practice: Practice) -> ButtonElement:
    """Return the button that shows all of it."""
    return button("Read", READ, practice)


def accept(practice: Practice) -> ButtonElement:
    """The button carries the text that was read, so that no other is accepted."""
    return button("Accept", ACCEPT, practice, style="primary")


def compare(practice: Practice) -> ButtonElement:
    """Return the button that shows what changed."""
    return messages.button(
        "Show what changed", COMPARE, practice.id, "", practice.sig_id
    )


def withdraw(practice: Practice) -> ButtonElement:
    """Return the button that withdraws, after a question."""
    question = messages.Sure(
        title="Withdraw it?",
        text=f"{practice.ref} leaves the next draft of the white paper. Its number "
        "stays taken. Editions that are published cannot be called back.",
        yes="Withdraw it",
        no="Keep it",
        is_danger=True,
    )
    return messages.button("Withdraw", WITHDRAW, value_of(practice), sure=question)
