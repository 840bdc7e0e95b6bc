"""Scheduling calls from when a cancellation needed a reason."""

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import FormValues
from bot.services.scheduling.commands import read_cancellation_reason


def read_required_reason(values: FormValues) -> str:
    """Parse the reason for a cancellation, refusing an empty one."""
    if reason := read_cancellation_reason(values):
        return reason
    raise InvalidInputError(
        {"reason": "Please give a short reason. It will be posted in the channel."}
    )
