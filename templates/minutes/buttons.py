"""The values of buttons that several views of the minutes show."""

from templates.common.button_values import ButtonValue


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
