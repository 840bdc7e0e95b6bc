"""The token kinds of the date grammar, and patterns over sequences of them.

A grammar pattern is a regular expression over kind names instead of characters:
``[NUMBER ORDINAL] OF? MONTH`` matches the tokens of "3rd of March". Spaces are ignored.
"""

import re
from collections.abc import Iterable
from enum import StrEnum, auto
from functools import cache
from typing import NamedTuple


class TokenKind(StrEnum):
    """What a word, number or punctuation mark is; the comments give examples."""

    MONTH = auto()  # March
    WEEKDAY = auto()  # Friday
    SHORT_WEEKDAY = auto()  # sat: also an ordinary word
    WEEKDAY_LETTERS = auto()  # Mo, jeu: a weekday only next to a date
    RELATIVE_DAY = auto()  # tomorrow
    END_OF_DAY = auto()
    END_OF_UNIT = auto()  # eom
    UNIT = auto()  # weeks
    MONTH_COUNT = auto()  # half a year
    WEEKEND = auto()
    HOLIDAY = auto()  # Easter, summer
    MEETING = auto()
    NOW = auto()

    NUMBER = auto()
    ONE = auto()  # a
    ORDINAL = auto()  # 3rd
    ORDINAL_WORD = auto()  # third
    YEAR = auto()
    SHORT_YEAR = auto()  # 27
    COMPACT_YEAR = auto()  # the 2027 of 20270304
    MONTH_NUMBER = auto()
    DOTTED_MONTH = auto()  # the 3 of 4.3.
    UNDOTTED_MONTH = auto()  # the 3 of 4.3
    SLASH_FIRST = auto()  # the 3 of 3/4, where either may be the month
    SLASH_SECOND = auto()
    WEEK_NUMBER = auto()
    QUARTER_NUMBER = auto()
    HALF_NUMBER = auto()  # H1
    TIME = auto()  # 14:00, noon
    HOURS = auto()  # 48 hours

    LAST = auto()
    THIS_OR_NEXT = auto()
    PART = auto()  # beginning, middle, end
    HALF = auto()
    EVERY = auto()
    AGO = auto()

    BY = auto()
    AT_LATEST = auto()
    BEFORE = auto()
    UNTIL = auto()
    IS = auto()
    ON = auto()
    WITHIN = auto()
    AFTER = auto()
    FROM = auto()
    NOT_BEFORE = auto()
    QUALIFIER = auto()  # around, shortly
    NEGATION = auto()
    OF = auto()
    CONNECTOR = auto()  # for, to, and
    OR = auto()
    THE = auto()

    COMMA = auto()
    DASH = auto()  # in a range or within a date
    STOP = auto()  # punctuation that ends a phrase
    OTHER = auto()  # not part of any date


class Token(NamedTuple):
    """A token with its numeric value and its position in the text."""

    kind: TokenKind
    value: int
    start: int
    end: int


# One private-use character per kind, so that a match's offsets are token indexes.
_CODES = {kind: chr(0xE000 + index) for index, kind in enumerate(TokenKind)}


def kind_set(names: str) -> frozenset[TokenKind]:
    """Return the kinds with these space-separated names."""
    return frozenset(TokenKind[name] for name in names.split())


@cache
def grammar(pattern: str) -> re.Pattern[str]:
    """Compile a pattern of kind names, to be matched against ``encode``."""
    coded = re.sub(r"[A-Z_]{2,}", lambda name: _CODES[TokenKind[name[0]]], pattern)
    return re.compile("".join(coded.split()))


def encode(tokens: Iterable[Token], *more: TokenKind) -> str:
    """Return the kinds of the tokens, and ``more``, as a string that patterns match."""
    return "".join(_CODES[kind] for kind in (*(token.kind for token in tokens), *more))
