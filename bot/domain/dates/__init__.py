"""Dates as people write them, in English, German and French: the one place for all.

A line is taken apart into words with a kind and a value (``words``, ``tokens``). The
order of the kinds tells what is meant (``forms``), and a date counts only with all the
words that change it (``phrases``): "the Friday before 3 March" is one date, and "not
before 3 March" none. What reads two ways is a question, never a guess.

Parsers that read any text were tried and not taken: they read 03/04 as the fourth of
March and "next Friday" as the day after tomorrow without saying so, and find dates
where none is meant.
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
