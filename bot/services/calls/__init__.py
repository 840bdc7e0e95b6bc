"""Calls: ask all clusters something, answer, and see what came in."""

from bot.services.calls.asking import (
    answer,
    ask,
    begun,
    draft,
    end,
    extend,
    listed,
    sheet,
    shown,
    withdraw,
)
from bot.services.calls.planning import (
    announcement_of,
    for_message,
    plan_all,
    running,
)
