"""Reads the figures in a text, however they are written: 1,400, 1.400 or 53 %."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from enum import Enum, auto

from bot.domain.common.folding import fold
from bot.domain.common.lazy_patterns import lazy_pattern
from bot.domain.whitepaper.prose import NUMBER_WORDS, PAST_TENSE, SPELLED_NUMBER, stems


class Unit(Enum):
    """What a figure measures; ``OTHER`` covers counts and quantities."""

    PERCENT = auto()
    POINTS = auto()
    DURATION = auto()
    YEAR = auto()
    OTHER = auto()
    MONEY = auto()


_MONTHS = "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)"
# Numbers that name something: parts of documents, laws, days, ages, links and notes.
_NAMES = re.compile(
    r"(?i:\b(?:article|art\.|annex|chapter|section|table|figure|page|p\.|version|"
    r"edition|box|step|phase|practice|recommendation|no\.|iso|trl) ?\d[\d.]*)"
    rf"|\b\d{{1,2}} {_MONTHS}|\b\d+(?:/\d+)+|\b\d{{4}}-\d\d(?:-\d\d)?\b"
    r"|\b\d{1,2}\.\d{1,2}\.\d{4}|https?://\S+|\[\^?\d+\]|"
    r"\b(?!mid-)[^\W\d]+[-\u2010\u2011]\d+"
    r"|\b(?:aged|(?:aged|people|adults|those) over|type) \d+"
    r"|\b(?:first|second|other) half|\ban? (?:year|month|week|day|hour) and a half"
)
_DIGITS = (
    r"\d{1,3}(?:[ .,'\u00a0\u202f\u2009]\d{3}){1,4}(?!\d)(?:[.,]\d{1,2}(?!\d))?"
    r"|\d{1,12}(?:[.,]\d{1,6})?"
)
_HUNDREDS = (
    rf"(?:a|{SPELLED_NUMBER}) hundred(?: (?:and )?(?:{SPELLED_NUMBER}))?"
    rf"|{SPELLED_NUMBER}"
)
_IN_WORDS = (
    rf"(?:a|{_HUNDREDS}) thousand(?: (?:and )?(?:{_HUNDREDS}))?"
    rf"|(?:{_HUNDREDS})(?: and a half)?|a(?= dozen| million)"
    r"|half an?(?= dozen| million| hour| day| year)|a quarter of a(?= million)"
)
_PARTS = {"half": 2, "halved": 2, "third": 3, "quarter": 4, "fifth": 5, "tenth": 10}
_UP_TO_TEN = "|".join(["10|[1-9]", *list(NUMBER_WORDS)[:10]])
_SHARE = (
    r"half(?! an? |-)|halved|(?:two|three|four)[- ](?:third|quarter|fifth)s"
    # Not "a third hospital".
    r"|(?:a|one)[- ](?:third|quarter|fifth|tenth)"
    r"(?! (?!(?:of|in|and|to|less|fewer|more|lower|since|within|over|after)\b)| of a )"
    rf"|(?:{_UP_TO_TEN}) (?:in|out of) (?:{_UP_TO_TEN})(?! (?:day|week|month|year))"
)
_FIGURE = lazy_pattern(
    r"(?:(?<![\w.,])|(?<=EUR))"
    # This first look only saves time.
    rf"(?=\d|a |hal|{'|'.join(sorted({word[:3] for word in NUMBER_WORDS}))})"
    rf"(?P<number>(?P<share>{_SHARE})|{_DIGITS}|{_IN_WORDS})"
    r"(?:\s?(?P<scale>dozen|thousand|hundred|million|billion|mio|bn)\b"
    r"|(?P<letter>[km])\b)?"
    r"(?:[\s-]?(?:"
    r"(?P<points>percentage points?|points\b|pp\b)|(?P<percent>%|per ?cent\b)"
    r"|(?P<period>(?:minute|hour|day|week|month|year)(?=s?\b)|h\b)s?"
    r")|(?!\w|[.,]\d))",
    re.IGNORECASE,
)
_SCALES = {
    "dozen": 12,
    "hundred": 100,
    "thousand": 10**3,
    "k": 10**3,
    "million": 10**6,
    "mio": 10**6,
    "m": 10**6,
    "billion": 10**9,
    "bn": 10**9,
}
# In minutes, with months of 30 days, so that 24 months equal two years.
_PERIODS = {
    "minute": 1,
    "h": 60,
    "hour": 60,
    "day": 24 * 60,
    "week": 7 * 24 * 60,
    "month": 30 * 24 * 60,
    "year": 12 * 30 * 24 * 60,
}
_YEAR = re.compile(r"(?:19|20)\d\d")
_RANGE = re.compile(r"\s?(?:to|and|[-\u2013\u2192])\s?")
_NEXT_WORDS = re.compile(r"(?:[\s-][^\W\d]+){1,2}")
_RATE = re.compile(
    r"(?: (?!(?:in|within|after|for|and)\b)[^\W\d]+){0,3}?"
    r" (?:a|per|each|every) (day|week|month|year)\b(?! (?:ago|after|later|earlier))"
)
_PER_YEAR = {"day": 365, "week": 52, "month": 12, "year": 1}
_PREVIOUS_WORDS = re.compile(r"(?:[^\W\d]+ ){1,3}(?:[A-Z]{3} ?|[$\u20ac\u00a3] ?)?$")
_CURRENCY = r"(?:[$€£]|\b(?:EUR|[Ee]uros?|GBP|USD|CHF|[DSN][KEO]K|PLN|CZK)(?![a-z]))"
_CURRENCY_BEFORE = re.compile(rf"{_CURRENCY}\s?$")
_CURRENCY_AFTER = re.compile(rf"\s?{_CURRENCY}(?!\s?\d)")
_ABOUT = re.compile(r"\b(?:about|around|roughly|some|approximately|circa|close to)\b")
_AT_LEAST = re.compile(r"\b(?:over|more than|at least|above|upwards of|exceed\w*)\b")
_AT_MOST = re.compile(r"\b(?:nearly|almost|under|less than|fewer than|below)\b")
# "About 5,000" may be 5,700, and "more than 1,000" may be 1,300.
_ROUNDING = Decimal("0.15")
_BOUND = Decimal("0.25")
# "Three months" may be 12 weeks and "a third" 31%, but "two years" is not 18 months.
_MAX_MARGIN = Decimal("0.08")
# 1,400 may be 1,420.
_HUNDREDS_MARGIN = Decimal("0.03")
_MAX_SMALL_WORD = 5
_CONTEXT_LENGTH = 40
_GROUP_DIGITS = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class Figure:
    """A figure with the lower-case words around it.

    ``values`` are its possible readings: 1.400 may be 1400 or 1.4. Durations are in
    minutes. ``is_range_end`` marks the 4 in "from 14 to 4 months". ``margin`` is the
    share that it may have been rounded by, and ``start`` its position in the text.
    ``per`` is the period of a rate, as in "120 tonnes a year".
    """

    text: str
    values: frozenset[Decimal]
    unit: Unit
    before: str
    after: tuple[str, ...]
    is_spelled: bool
    is_range_end: bool
    margin: Decimal = Decimal(0)
    start: int = 0
    per: str = ""

    @property
    def value(self) -> Decimal:
        """The likeliest reading."""
        return max(self.values)

    @property
    def nouns(self) -> set[str]:
        """The stems of what it counts: "85 district nurses"."""
        first = self.after[0] if self.after else ""
        is_counted = stems(first) and not re.fullmatch(PAST_TENSE, first)
        return stems(" ".join(self.after)) if is_counted else set()

    @property
    def is_small_word(self) -> bool:
        """Whether it may be the writer's own count: "two lessons stand out"."""
        is_count = self.is_spelled and self.unit is Unit.OTHER
        return is_count and self.value <= _MAX_SMALL_WORD

    def states(self, other: Figure) -> bool:
        """Whether it is a fair way to give another figure."""
        if self.per and other.per and self.per != other.per:
            return self.allows(other.value * _PER_YEAR[other.per] / _PER_YEAR[self.per])
        if self.unit is other.unit:
            return any(map(self.allows, other.values))
        # A bare number may be a year or an amount.
        units = (self.unit, other.unit)
        if Unit.OTHER not in units:
            return False
        if Unit.YEAR in units:
            return self.values == other.values
        return Unit.MONEY in units and any(map(self.allows, other.values))

    def allows(self, actual: Decimal) -> bool:
        """Whether it fits a value, allowing for "about" or "more than"."""
        if self.unit is Unit.YEAR:
            return actual in self.values
        below = above = actual * self.margin
        if _ABOUT.search(self.before):
            below = above = actual * _ROUNDING
        elif _AT_LEAST.search(self.before):
            below = actual * _BOUND
        elif _AT_MOST.search(self.before):
            above = actual * _BOUND
        return any(actual - below <= value <= actual + above for value in self.values)


def figures_in(text: str) -> list[Figure]:
    """Return the figures in a text, in order."""
    text = _NAMES.sub(lambda name: "\0" * len(name[0]), text)
    matches = [*_FIGURE().finditer(text)]
    figures = []
    for index, match in enumerate(matches):
        previous = matches[index - 1] if index else None
        following = matches[index + 1] if index + 1 < len(matches) else None
        # The start of a range has the unit of its end.
        shares_unit = _is_range(match, following) and _unit(match) is Unit.OTHER
        measured = following if following and shares_unit else match
        if _unit(measured) is Unit.YEAR:
            measured = match
        figures.append(_figure(match, measured, is_end=_is_range(previous, match)))
    return figures


def _is_range(start: re.Match[str] | None, end: re.Match[str] | None) -> bool:
    if start is None or end is None:
        return False
    return bool(_RANGE.fullmatch(start.string, start.end(), end.start()))


def _figure(match: re.Match[str], measured: re.Match[str], *, is_end: bool) -> Figure:
    text = match.string
    scale = _SCALES.get((match["scale"] or match["letter"] or "").lower(), 1)
    period = _PERIODS.get((measured["period"] or "").lower(), 1)
    start = max(0, match.start() - _CONTEXT_LENGTH)
    before = _PREVIOUS_WORDS.search(text[start : match.start()])
    after = _NEXT_WORDS.match(text, measured.end())
    rate = _RATE.match(text, measured.end())
    readings = (
        [_percentage(match["share"])] if match["share"] else [*_values(match["number"])]
    )
    return Figure(
        text=match[0],
        values=frozenset(value * scale * period for value in readings),
        unit=_unit(measured),
        before=before[0].lower().strip() if before else "",
        after=tuple(after[0].lower().replace("-", " ").split()) if after else (),
        is_spelled=not match["number"][0].isdigit(),
        is_range_end=is_end,
        margin=_margin(match, max(readings)),
        start=match.start(),
        per=rate[1] if rate else "",
    )


def _margin(match: re.Match[str], value: Decimal) -> Decimal:
    """Return the share that rounding may explain: 1.2 million may be 1,180,000."""
    if match["share"] or not value:
        return _MAX_MARGIN
    if not match["percent"] and value % 100 == 0:
        return min(50 / value, _HUNDREDS_MARGIN)
    half_digit = Decimal("0.5").scaleb(int(value.as_tuple().exponent))
    return min(half_digit / value, _MAX_MARGIN)


def _unit(match: re.Match[str]) -> Unit:
    if match["percent"] or match["share"]:
        return Unit.PERCENT
    if match["points"]:
        return Unit.POINTS
    if match["period"]:
        return Unit.DURATION
    before = match.string[max(0, match.start() - _CONTEXT_LENGTH) : match.start()]
    if _CURRENCY_BEFORE.search(before) or _CURRENCY_AFTER.match(
        match.string, match.end()
    ):
        return Unit.MONEY
    return Unit.YEAR if _YEAR.fullmatch(match[0]) else Unit.OTHER


def _percentage(share: str) -> Decimal:
    """Return the value of "half", "two thirds" or "four out of five"."""
    words = re.split("[- ]", fold(share))
    part = 1 if words[0] in {"a", *_PARTS} else max(_values(words[0]))
    whole = _PARTS.get(words[-1].removesuffix("s")) or max(_values(words[-1]))
    return Decimal(100) * part / whole


def _spelled_value(number: str) -> Decimal:
    thousands = rest = Decimal(0)
    for word in re.split("[- ]", fold(number)):
        if word == "thousand":
            thousands = (rest or Decimal(1)) * 1000
            rest = Decimal(0)
        elif word == "hundred":
            rest = (rest or Decimal(1)) * 100
        elif word in _PARTS:
            rest += Decimal(1) / _PARTS[word]
        else:
            rest += NUMBER_WORDS.get(word, 0)
    return thousands + rest or Decimal(1)  # "a million"


def _values(number: str) -> Iterator[Decimal]:
    if not number[0].isdigit():
        yield _spelled_value(number)
        return
    *groups, last = re.split(r"\D", number)
    whole = "".join(groups)
    is_thousands = len(last) == _GROUP_DIGITS and whole != "0"
    if is_thousands or not groups:
        yield Decimal(whole + last)
    is_ambiguous = len(groups) == 1 and number[len(whole)] in ".,"
    if groups and (is_ambiguous or not is_thousands):
        yield Decimal(f"{whole}.{last}")
