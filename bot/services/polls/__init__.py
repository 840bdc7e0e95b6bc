"""Polls for a date: ask, answer, count, decide."""

from bot.services.polls.leading import (
    answer,
    blank,
    cancel,
    close,
    correct_zone,
    decide,
    extend,
    listed,
    more,
    numbered,
    open_poll,
    sheet,
    shown,
    suggest,
    to_change,
)
from bot.services.polls.planning import announcement_of, for_message, result_of
