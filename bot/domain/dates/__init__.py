"""Parses dates as people write them in English, German and French.

A line is split into tokens with a kind and a value (``words``, ``tokens``). The
sequence of kinds gives the meaning (``forms``), and a date counts only together with
its modifiers (``phrases``): "the Friday before 3 March" is one date, and "not before 3
March" is none. An ambiguous date leads to a question, never to a guess.

General-purpose parsers were rejected: they silently read 03/04 as 4 March and "next
Friday" as the day after tomorrow, and find dates where none is meant.
"""

from bot.domain.dates.cells import first_day, partial
from bot.domain.dates.days import (
    Ambiguous,
    Impossible,
    Now,
    Past,
    Reading,
    Understood,
    in_words,
    today_in,
)
from bot.domain.dates.phrases import Found, find, read
