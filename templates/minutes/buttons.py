"""The values of buttons that several views of the minutes show."""

from typing import NamedTuple

from templates.common.button_values import ButtonValue, read_number, split


class OpenMinutesButton(ButtonValue, template="{number}[:{sig_id}][:...]"):
    """The meeting whose minutes to show; in a direct message, also its group."""

    number: int
    sig_id: int | None = None


class MinutesButton(ButtonValue, template="{number}[:{revision}][:...]"):
    """The meeting, and the revision of its minutes that the user saw."""

    number: int
    revision: int = 0


class UndoMinutesButton(ButtonValue, template="{sig_id}:{number}:{revision}"):
    """The revision of a meeting's minutes that was just posted or circulated."""

    sig_id: int
    number: int
    revision: int


class ResolveButton(ButtonValue, template="{answer_id}[:...]"):
    """The suggested correction that a button marks as resolved."""

    answer_id: int


class CorrectButton(ButtonValue, template="{sig_id}:{number}:{answer_id}"):
    """The minutes to correct, and the suggestion that this answers, or 0."""

    sig_id: int
    number: int
    answer_id: int


class DraftItemRef(NamedTuple):
    """Identifies the draft and item that a Slack element belongs to."""

    sig_id: int
    token: str
    item: int = 0

    @classmethod
    def read(cls, value: str) -> DraftItemRef:
        """Parse a button value or block id."""
        sig_id, token, item = split(value, 3, ignore_rest=True)
        return cls(read_number(sig_id), token, read_number(item))

    def __str__(self) -> str:
        return f"{self.sig_id}:{self.token}:{self.item}"


class LinkButton(ButtonValue, template="{sig_id}:{token}:{item}:{number}"):
    """An answer to which action an item is; 0 stands for none of them."""

    sig_id: int
    token: str
    item: int
    number: int


class AnswerButton(ButtonValue, template="{sig_id}:{token}:{item}:{question}"):
    """The question that a button answers; its action id is the answer."""

    sig_id: int
    token: str
    item: int
    question: str
