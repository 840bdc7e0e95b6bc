"""Practice buttons: their action ids, labels and values."""

from dataclasses import dataclass

from slack_sdk.models.blocks import ButtonElement

from bot.domain.group.models import DEFAULT_LICENCE
from bot.domain.practices import Practice
from templates.common import messages
from templates.common.button_values import ButtonValue, read_number

READ = "practice_read"
REVIEW = "practice_review"
REVIEWS = "practice_reviews"
ACCEPT = "practice_accept"
REJECT = "practice_reject"
REQUEST_CHANGES = "practice_request_changes"
REOPEN = "practice_reopen"
UNDO = "practice_undo"
EDIT = "practice_edit"
CONTINUE = "practice_continue"
COMPLETE = "practice_complete"
CONFIRM = "practice_confirm"
REMIND = "practice_remind_author"
WITHDRAW = "practice_withdraw"
SUPERSEDE = "practice_supersede"
COMPARE = "practice_compare"


class UndoButton(ButtonValue, template="{practice_id}:{version}:{sig_id}"):
    """A practice, and its version just after the decision to undo."""

    practice_id: int
    version: int
    sig_id: int


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeTarget:
    """The practice, revision and group that a button refers to.

    The revision is the one the user saw. The group is needed in direct messages, where
    no channel identifies it. ``omits_author`` says that a name was left out of a draft,
    which keeps no trace of it. ``licence`` is the one that a press agrees to.
    """

    practice_id: int
    revision: int | None = None
    sig_id: int | None = None
    omits_author: bool = False
    licence: str = DEFAULT_LICENCE

    def __str__(self) -> str:
        numbers = [self.practice_id, self.revision, self.sig_id]
        if self.omits_author:
            numbers.append(1)
        value = ":".join("" if number is None else str(number) for number in numbers)
        return value if self.licence == DEFAULT_LICENCE else f"{value}/{self.licence}"


def read_target(value: str) -> PracticeTarget:
    """Decode a button value; older buttons hold only the practice's id."""
    value, _, licence = value.partition("/")
    numbers = [read_number(part) if part else None for part in value.split(":")]
    fields = iter(numbers)
    practice_id = next(fields)
    revision = next(fields, None)
    sig_id = next(fields, None)
    return PracticeTarget(
        practice_id=practice_id or 0,
        revision=revision,
        sig_id=sig_id,
        omits_author=any(fields),
        licence=licence or DEFAULT_LICENCE,
    )


def value_of(
    practice: Practice, *, omits_author: bool = False, licence: str = DEFAULT_LICENCE
) -> str:
    """Encode the practice, its revision and its group as a button value."""
    target = PracticeTarget(
        practice_id=practice.id,
        revision=practice.revision,
        sig_id=practice.sig_id,
        omits_author=omits_author,
        licence=licence,
    )
    return str(target)


def button(
    text: str, action: str, practice: Practice, *, style: str | None = None
) -> ButtonElement:
    return messages.button(text, action, value_of(practice), style=style)


def open_button(practice: Practice) -> ButtonElement:
    """Return the button that opens a practice; a draft opens in its form."""
    return read(practice) if practice.number else button("Continue", CONTINUE, practice)


def read(practice: Practice) -> ButtonElement:
    """Return the button that shows the full text."""
    return button("Read", READ, practice)


def edit(practice: Practice) -> ButtonElement:
    return button("Edit", EDIT, practice)


def accept(practice: Practice) -> ButtonElement:
    """Return a button that accepts only the revision the user has seen."""
    return button("Accept", ACCEPT, practice, style="primary")


def approval(practice: Practice) -> list[ButtonElement]:
    """Return *Accept* and *Request changes*, which are offered together."""
    return [accept(practice), button("Request changes", REQUEST_CHANGES, practice)]


def undo(practice: Practice) -> ButtonElement:
    """Return a button that undoes the decision that has just been made."""
    value = UndoButton(
        practice_id=practice.id, version=practice.version, sig_id=practice.sig_id
    )
    return messages.button("Undo", UNDO, value)


def compare(practice: Practice) -> ButtonElement:
    target = PracticeTarget(practice_id=practice.id, sig_id=practice.sig_id)
    return messages.button("Show changes", COMPARE, target)


def withdraw(practice: Practice) -> ButtonElement:
    """Return the withdraw button, with a confirmation dialog."""
    question = messages.Confirm(
        title="Withdraw this practice?",
        text=(
            f"{practice.ref} will be left out of the next draft of the white paper. "
            "Published editions won't change, and you can restore it later."
        ),
        yes="Withdraw",
        no="Cancel",
        is_danger=True,
    )
    return messages.button("Withdraw", WITHDRAW, value_of(practice), confirm=question)
