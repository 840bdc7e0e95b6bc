"""Parses dates as people write them in English, German and French.

A line is split into tokens with a kind and a value (``tokeniser``, ``tokens``). The
sequence of kinds gives the meaning (``grammar``), and a date counts only together with
its modifiers (``phrases``): "the Friday before 3 March" is one date, and "not before 3
March" is none. An ambiguous date leads to a question, never to a guess.

General-purpose parsers were rejected: they silently read 03/04 as 4 March and "next
Friday" as the day after tomorrow, and find dates where none is meant.
"""

from bot.domain.common.dates.cells import first_day, parse_partial
from bot.domain.common.dates.days import (
    AmbiguousDate,
    DateContext,
    DateReading,
    ExactDate,
    InvalidDate,
    PastDate,
    explain_reading,
    today_in,
)
from bot.domain.common.dates.phrases import DueDateMatch, find, mask_quotations, read
