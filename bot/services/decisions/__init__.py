"""Decisions: recording, voting, superseding, reading."""

from bot.services.decisions.common import (
    for_message,
    listed,
    recorded_message,
    shown,
)
from bot.services.decisions.recording import (
    form,
    record,
    reword,
    supersede,
    to_reword,
)
from bot.services.decisions.voting import (
    close,
    decided_for_message,
    enter,
    to_enter,
    vote,
    withdraw,
)
