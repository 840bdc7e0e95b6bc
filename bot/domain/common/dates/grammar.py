"""The productions of the date grammar, and what each one means.

A form has a pattern of token kinds (see ``tokens``), in which ``~`` allows "of", "the",
a comma or a dash. Where the pattern alone says too little, the form also lists the
kinds of which one must precede it: "March" is a date after "by", but not after "plan
the".
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from functools import lru_cache
from math import ceil

from dateutil.easter import easter

from bot.domain.common.dates import days, tokeniser
from bot.domain.common.dates.days import (
    DAY,
    UNCLEAR,
    WEEK,
    AmbiguousDate,
    DateMeaning,
    DateSpan,
    InvalidDate,
    PastDate,
)
from bot.domain.common.dates.tokens import Token, TokenKind, encode, grammar, kind_set

TokenValues = Mapping[str, int]
_THIS = 0
_NEXT = 1
# Kinds that are equivalent once a form has matched.
_EQUIVALENT = {
    TokenKind.ORDINAL: TokenKind.NUMBER,
    TokenKind.SHORT_WEEKDAY: TokenKind.WEEKDAY,
    TokenKind.MONTH_NUMBER: TokenKind.MONTH,
    TokenKind.UNDOTTED_MONTH: TokenKind.MONTH,
    TokenKind.DOTTED_MONTH: TokenKind.MONTH,
    TokenKind.ONE: TokenKind.NUMBER,
    TokenKind.SHORT_YEAR: TokenKind.YEAR,
    TokenKind.WEEKDAY_LETTERS: TokenKind.WEEKDAY,
    TokenKind.COMPACT_YEAR: TokenKind.YEAR,
}
_MONTHS_PER_YEAR = 12
_MAX_YEARS_AHEAD = 20
_CENTURY = 2000


def _day_and_month(v: TokenValues, today: date) -> DateMeaning | None:
    """Read a day with its month: 3 March, Friday, 12.2., 2027-02-19."""
    year = v.get("year")
    if "second_number" in v:
        year = v["second_number"] + _CENTURY
        if not today.year <= year < today.year + _MAX_YEARS_AHEAD:
            return None  # "by 3 March 14 hospitals …"
    if year is None:
        return _on_weekday(days.next_occurrence(today, v["month"], v["number"]), v)
    return _on_weekday(days.day_of(year, v["month"], v["number"]), v)


def _on_weekday(result: DateMeaning, v: TokenValues) -> DateMeaning:
    """Check a day against the weekday named with it; a mismatch is ambiguous."""
    day = result.day if isinstance(result, PastDate) else result
    if not isinstance(day, date) or v.get("weekday", day.weekday()) == day.weekday():
        return result
    next_day = result.instead if isinstance(result, PastDate) else day
    return AmbiguousDate(
        days=(days.weekday_on_or_after(day - DAY * 3, v["weekday"]), next_day or day)
    )


def _slash_date(v: TokenValues, today: date) -> DateMeaning | None:
    """Read 31/12; where both numbers may be the month there are two readings."""
    first = v["slash_first"]
    second = v["slash_second"]
    day_first = {**v, "number": first, "month": second}
    month_first = {**v, "number": second, "month": first}
    if second > _MONTHS_PER_YEAR:
        return _day_and_month(month_first, today)
    if first > _MONTHS_PER_YEAR or first == second:
        return _day_and_month(day_first, today)
    readings = [_day_and_month(day_first, today), _day_and_month(month_first, today)]
    matching = [
        day
        for day in readings
        if isinstance(day, date) and day.weekday() == v.get("weekday")
    ]
    return matching[0] if len(matching) == 1 else days.any_of(readings)


def _range(v: TokenValues, today: date) -> DateMeaning | None:
    """Read "3-5 March" or "in 2-3 weeks"; the user chooses which end is meant."""
    shared = {kind: v[kind] for kind in ("month", "year", "unit") if kind in v}
    read_end = _from_today if "unit" in v else _day_and_month
    ends = (
        read_end({**shared, "number": v[kind]}, today)
        for kind in ("number", "second_number")
    )
    return days.any_of(ends, is_range=True)


def _from_today(v: TokenValues, today: date) -> DateMeaning:
    return days.add_units(today, v["number"], v["unit"])


def _day_of_month(v: TokenValues, today: date) -> DateMeaning | None:
    """Read "the 15th": in this month or, if that has passed, in the next."""
    if v.get("unit", tokeniser.MONTH) != tokeniser.MONTH:
        return None
    first = today.replace(day=1)
    months = (first, days.add_units(first, 1, tokeniser.MONTH))
    this, later = (
        days.day_of(month.year, month.month, v["number"]) for month in months
    )
    if "this_or_next" in v:
        result = later if v["this_or_next"] else this
        is_over = isinstance(result, date) and result < today
        return PastDate(day=this) if is_over and isinstance(this, date) else result
    if isinstance(this, InvalidDate) and isinstance(later, date):
        return AmbiguousDate(days=(later.replace(day=1) - DAY, later))
    return _on_weekday(this if isinstance(this, date) and this >= today else later, v)


def _weekday(v: TokenValues, today: date) -> DateMeaning:
    """Read a weekday; on that same weekday it may mean today or in a week.

    "Next Friday" may mean the coming one or the one in the following week.
    """
    day = days.weekday_on_or_after(today, v["weekday"])
    qualifier = v.get("this_or_next")
    if qualifier == _NEXT:
        first = days.weekday_on_or_after(today + DAY, v["weekday"])
        of_next_week = days.week_of(today).first + WEEK + DAY * v["weekday"]
        if first == of_next_week and first - today > DAY:
            return first
        return AmbiguousDate(days=(first, max(of_next_week, first + WEEK)))
    if day > today or qualifier == _THIS:
        return day
    return AmbiguousDate(days=(day, day + WEEK)) if qualifier is None else day + WEEK


def _in_week(v: TokenValues, today: date) -> DateMeaning | None:
    """Read "Friday next week", "Monday in two weeks"."""
    if v["unit"] != tokeniser.WEEK:
        return None
    weeks = v.get("number", v.get("this_or_next", 0))
    day = days.week_of(today).first + WEEK * weeks + DAY * v["weekday"]
    return day if day >= today else PastDate(day=day)


def _week_later(v: TokenValues, today: date) -> DateMeaning | None:
    """Read "Friday week", "the Friday after next": a week after the coming one."""
    if v.get("unit", tokeniser.WEEK) != tokeniser.WEEK:
        return None
    start = today + DAY if "this_or_next" in v else today
    return days.weekday_on_or_after(start, v["weekday"]) + WEEK


def _unit(v: TokenValues, today: date) -> DateSpan | None:
    return days.unit_of(
        today, v.get("end_of_unit", v.get("unit", 0)), min(v.get("this_or_next", 0), 1)
    )


def _months(v: TokenValues, today: date) -> DateMeaning | None:
    """Read a month, quarter or half-year: this year's, or next year's if it is over."""
    if "month" in v:
        length = 1
    elif "half_number" in v or "half" in v:
        length = 6
    else:
        length = 3
    kinds = ("month", "quarter_number", "half_number", "ordinal_word", "number")
    nth = next((v[kind] for kind in kinds if kind in v), 0)
    year = v.get("year")
    expected_unit = tokeniser.QUARTER
    if "this_or_next" in v:
        year = today.year + min(v["this_or_next"], 1)
        expected_unit = tokeniser.YEAR
    if v.get("unit") not in {None, expected_unit}:
        return None  # "March next week", "the first week"
    if not 1 <= nth <= _MONTHS_PER_YEAR // length:
        return InvalidDate(reason=f"isn't a valid date: there's no month {nth}")
    span = days.months(date(year or today.year, length * (nth - 1) + 1, 1), length)
    if year is None and span.last < today:
        return _months({**v, "year": today.year + 1}, today)
    return span


def _numbered_week(v: TokenValues, today: date) -> DateMeaning:
    """Read an ISO 8601 week number."""
    year = v.get("year", today.isocalendar().year)
    try:
        first = date.fromisocalendar(year, v["week_number"], 1)
        if "year" not in v and first + DAY * 6 < today:
            first = date.fromisocalendar(year + 1, v["week_number"], 1)
    except ValueError:
        return InvalidDate(
            reason=f"isn't a valid date: that year has no week {v['week_number']}"
        )
    return days.week_of(first)


def _weekend(day: date) -> DateSpan:
    """Return the weekend of a day's week, from Friday to Sunday."""
    friday = days.week_of(day).last
    return DateSpan(friday, friday + DAY * 2)


def _holiday(v: TokenValues, today: date) -> DateMeaning:
    if v["holiday"] == tokeniser.SEASON:
        return UNCLEAR
    if v["holiday"] != tokeniser.EASTER:
        return days.next_occurrence(today, *divmod(v["holiday"], 100))
    this_year = easter(today.year)
    return this_year if this_year >= today else easter(today.year + 1)


def _relative_day(v: TokenValues, today: date) -> DateMeaning:
    day = days.add_units(today, v.get("relative_day", 0), tokeniser.DAY)
    return day if day >= today else PastDate(day=day)


Interpreter = Callable[[TokenValues, date], DateMeaning | None]
_ANY = kind_set("")
_BY = kind_set("BY BEFORE UNTIL ON WITHIN")
_PERIOD = kind_set("BY BEFORE UNTIL WITHIN PART AFTER NOT_BEFORE")
_FORMS: Sequence[tuple[str, frozenset[TokenKind], Interpreter]] = (
    (
        (
            "([WEEKDAY SHORT_WEEKDAY WEEKDAY_LETTERS] ~)? [NUMBER ORDINAL] ~ [DASH "
            "CONNECTOR UNTIL OR] ~ ([WEEKDAY SHORT_WEEKDAY WEEKDAY_LETTERS] ~)? "
            "[NUMBER ORDINAL] ~ [MONTH MONTH_NUMBER] (~ [YEAR SHORT_YEAR])?"
        ),
        _ANY,
        _range,
    ),
    (
        (
            "([WEEKDAY SHORT_WEEKDAY WEEKDAY_LETTERS] ~)? MONTH ~ [NUMBER ORDINAL] ~ "
            "[DASH CONNECTOR UNTIL OR] ~ [NUMBER ORDINAL] (~ [YEAR SHORT_YEAR])?"
        ),
        _ANY,
        _range,
    ),
    (
        (
            "([WEEKDAY SHORT_WEEKDAY WEEKDAY_LETTERS] ~)? ([NUMBER ORDINAL] ~ [MONTH "
            "MONTH_NUMBER] | MONTH ~ [NUMBER ORDINAL]) (~ [YEAR SHORT_YEAR NUMBER])? "
            "| YEAR MONTH_NUMBER NUMBER | [WEEKDAY SHORT_WEEKDAY WEEKDAY_LETTERS] ~ "
            "NUMBER [UNDOTTED_MONTH DOTTED_MONTH]"
        ),
        _ANY,
        _day_and_month,
    ),
    (
        "NUMBER [UNDOTTED_MONTH DOTTED_MONTH] | COMPACT_YEAR MONTH_NUMBER NUMBER",
        _BY,
        _day_and_month,
    ),
    ("NUMBER DOTTED_MONTH", _ANY, lambda v, t: days.any_of([_day_and_month(v, t)])),
    (
        (
            "([WEEKDAY SHORT_WEEKDAY WEEKDAY_LETTERS] ~)? SLASH_FIRST SLASH_SECOND "
            "[YEAR SHORT_YEAR]?"
        ),
        _ANY,
        _slash_date,
    ),
    (
        (
            "([WEEKDAY SHORT_WEEKDAY WEEKDAY_LETTERS] ~)? ORDINAL (~ (THIS_OR_NEXT "
            "~)? UNIT)?"
        ),
        _ANY,
        _day_of_month,
    ),
    (
        (
            "(THIS_OR_NEXT ~)? WEEKDAY | WEEKDAY ~ THIS_OR_NEXT | THIS_OR_NEXT ~ "
            "SHORT_WEEKDAY"
        ),
        _ANY,
        _weekday,
    ),
    ("SHORT_WEEKDAY", _BY, _weekday),
    (
        "LAST ~ WEEKDAY | WEEKDAY ~ LAST",
        _ANY,
        lambda v, t: PastDate(day=days.weekday_on_or_after(t, v["weekday"]) - WEEK),
    ),
    (
        (
            "WEEKDAY ~ WITHIN? (THIS_OR_NEXT ~ UNIT | UNIT ~ THIS_OR_NEXT) | "
            "THIS_OR_NEXT ~ UNIT ~ ON? WEEKDAY | WEEKDAY ~ WITHIN [NUMBER ONE] ~ UNIT"
        ),
        _ANY,
        _in_week,
    ),
    ("WEEKDAY ~ UNIT | WEEKDAY ~ AFTER ~ THIS_OR_NEXT", _ANY, _week_later),
    ("(THIS_OR_NEXT ~)? [NUMBER ONE] ~ UNIT", kind_set("WITHIN"), _from_today),
    ("[NUMBER ONE] ~ [DASH CONNECTOR OR] ~ NUMBER ~ UNIT", kind_set("WITHIN"), _range),
    ("HOURS", kind_set("WITHIN"), lambda v, t: t + DAY * ceil(v["hours"] / 24)),
    (
        "MONTH_COUNT",
        kind_set("WITHIN"),
        lambda v, t: days.add_units(t, v["month_count"], tokeniser.MONTH),
    ),
    (
        "[NUMBER ONE] ~ UNIT ~ AGO",
        _ANY,
        lambda v, t: PastDate(day=days.add_units(t, -v["number"], v["unit"])),
    ),
    ("RELATIVE_DAY | END_OF_DAY", _ANY, _relative_day),
    ("NOW", kind_set("BEFORE"), _relative_day),
    ("THIS_OR_NEXT ~ UNIT | UNIT ~ THIS_OR_NEXT", _ANY, _unit),
    ("UNIT ~ AFTER ~ THIS_OR_NEXT", _ANY, lambda v, t: days.unit_of(t, v["unit"], 2)),
    ("UNIT", kind_set("PART"), _unit),
    (
        "(THIS_OR_NEXT ~)? UNIT ~ PART | END_OF_UNIT",
        _ANY,
        lambda v, t: (span := _unit(v, t)) and span.last,
    ),
    (
        (
            "MONTH (~ [YEAR SHORT_YEAR])? | MONTH ~ THIS_OR_NEXT ~ UNIT | "
            "MONTH_NUMBER YEAR | YEAR MONTH_NUMBER | [QUARTER_NUMBER HALF_NUMBER] (~ "
            "YEAR)? | [ORDINAL_WORD ORDINAL] ~ [UNIT HALF] (~ YEAR)?"
        ),
        _PERIOD,
        _months,
    ),
    ("WEEK_NUMBER (~ YEAR)?", _ANY, _numbered_week),
    (
        "YEAR",
        _PERIOD,
        lambda v, _: days.months(date(max(v["year"], 1), 1, 1), _MONTHS_PER_YEAR),
    ),
    (
        "(THIS_OR_NEXT ~)? WEEKEND",
        _BY,
        lambda v, t: _weekend(t + WEEK * min(v.get("this_or_next", 0), 1)),
    ),
    ("HOLIDAY", _BY | kind_set("AFTER NOT_BEFORE"), _holiday),
    ("PART ~ HOLIDAY", _BY, lambda _v, _t: UNCLEAR),
)


_GAP = " [THE OF COMMA DASH]* "


@lru_cache(maxsize=4096)
def _matching_forms(encoded: str) -> Sequence[tuple[frozenset[TokenKind], Interpreter]]:
    return [
        (leads, interpret)
        for form, leads, interpret in _FORMS
        if grammar(form.replace("~", _GAP)).fullmatch(encoded)
    ]


def meaning(
    tokens: Sequence[Token], lead: Collection[TokenKind], today: date
) -> DateMeaning | None:
    """Return what the tokens mean as one form; None if no form matches."""
    for leads, interpret in _matching_forms(encode(tokens)):
        if not leads or leads.intersection(lead):
            result = interpret(values(tokens), today)
            if result is not None:
                return result
    return None


def values(tokens: Sequence[Token]) -> TokenValues:
    """Return the tokens' values by kind; a second number is ``second_number``."""
    by_kind: dict[str, int] = {}
    for token in tokens:
        kind = _EQUIVALENT.get(token.kind, token.kind).name.lower()
        value = token.value
        if token.kind is TokenKind.SHORT_YEAR:
            value += _CENTURY
        by_kind.setdefault(f"second_{kind}" if kind in by_kind else kind, value)
    return by_kind
