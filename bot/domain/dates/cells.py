"""Dates of facts, as exact as they are known, and dates in a table.

A fact is of a year, a month or a day (ISO 8601). In a table a column tells more than a
cell.
"""

import re
from collections.abc import Iterable
from datetime import date, timedelta

from anyascii import anyascii

from bot.domain.dates.days import Impossible, day_of
from bot.domain.dates.forms import values
from bot.domain.dates.tokens import TokenKind, encode, grammar, kind_set
from bot.domain.dates.words import taken_apart

_ISO = re.compile(r"\d{4}(-\d{2}(-\d{2})?)?", re.ASCII)
_MONTH = grammar(
    "[FROM ON WITHIN THE OF]* MONTH [THE OF COMMA DASH]* [YEAR NUMBER SHORT_YEAR]"
)
# Mar-21, as spreadsheets write it; March '21
_SURE_MONTH = grammar("^ MONTH (DASH NUMBER | SHORT_YEAR)$")
# With a weekday in front, or the midnight that spreadsheets write behind.
_OTHER = grammar(
    "[FROM ON WITHIN THE OF]* (YEAR | MONTH_NUMBER YEAR | YEAR MONTH_NUMBER | "
    "([WEEKDAY SHORT_WEEKDAY WEEKDAY_LETTERS] COMMA?)? (YEAR MONTH_NUMBER "
    "NUMBER | NUMBER MONTH_NUMBER [YEAR SHORT_YEAR] | SLASH_FIRST "
    "SLASH_SECOND [YEAR SHORT_YEAR] | [NUMBER ORDINAL] [THE OF COMMA DASH]* "
    "MONTH [THE OF COMMA DASH]* [YEAR SHORT_YEAR] | MONTH [THE OF COMMA "
    "DASH]* [NUMBER ORDINAL] [THE OF COMMA DASH]* [YEAR SHORT_YEAR]) TIME?)"
)
_NOT_A_DATE = kind_set("OTHER NOT_BEFORE AFTER BEFORE QUALIFIER NEGATION OR")
_WEEKDAYS = kind_set("WEEKDAY SHORT_WEEKDAY")
_EXAMPLES = "Write a date like 2021, 2021-03 or 2021-03-15."
_CENTURY = 2000
_LAST = 2030  # as spreadsheets count: 29 is 2029, 30 is 1930
_SHOWN = 40


def first_day(stored: str) -> date | None:
    """Return the first day of a stored year, month or day; None where it is none."""
    if not _ISO.fullmatch(stored):
        return None
    try:
        return date.fromisoformat(f"{stored}-01-01"[:10])
    except ValueError:
        return None


def partial(typed: str) -> str:
    """Return a date as it is stored: 2021, 2021-03 or 2021-03-15.

    It may be typed in any way that reads as one date and no other: March 2021,
    Mar-21, 03/2021, 15.3.2021, 15 mars 2021.

    Raises:
        ValueError: a sentence for whoever typed it, with what to write instead.
    """
    typed = typed.strip(" \t\n.,;")
    if first_day(typed):
        return typed
    tokens, shown = taken_apart(typed), f"“{typed[:_SHOWN]}”"
    kinds = encode(tokens)
    is_month = _MONTH.fullmatch(kinds)
    if not is_month and not _OTHER.fullmatch(kinds):
        raise ValueError(f"I do not know the date {shown}. {_EXAMPLES}")
    said = values(tokens)
    is_short = all(token.kind is not TokenKind.YEAR for token in tokens)
    year = said.get("year", said.get("number", 0) + _CENTURY)
    year -= 100 * (is_short and year >= _LAST)
    day = None if is_month else said.get("number")
    pairs = [(day, said.get("month"))]
    if "slash_first" in said:
        pairs = [
            (said["slash_first"], said["slash_second"]),
            (said["slash_second"], said["slash_first"]),
        ]
    days = [day_of(year, _or_first(m), _or_first(d)) for d, m in pairs]
    length = 10 if pairs[0][0] is not None else 7 if pairs[0][1] else 4
    found = sorted({f"{each}"[:length] for each in days if isinstance(each, date)})
    if not found and isinstance(days[0], Impossible):
        raise ValueError(f"{shown} {days[0].why}. {_EXAMPLES}")
    if len(found) > 1 or (is_short and not _SURE_MONTH.search(kinds)):
        wrong = "can be read in two ways" if len(found) > 1 else "needs its whole year"
        raise ValueError(f"{shown} {wrong}. Write {' or '.join(found)}.")
    return found[0]


def _or_first(number: int | None) -> int:
    return 1 if number is None else number


_YEAR_FIRST = re.compile(
    r"\b(\d{4})[./-] ?(\d\d?)[./-] ?(\d\d?)(?!\d)|^(20\d\d)([01]\d)([0-3]\d)$"
)
# A date that lost its format in a spreadsheet counts the days from this one.
_SERIAL, _DAY_ZERO = re.compile(r"([345]\d{4})(?:[.,]\d+)?"), date(1899, 12, 30)
_FIGURES = re.compile(r"(?<!\d)(\d\d?)([./-]) ?(\d\d?)\2 ?(\d{4}|\d\d)(?![\d./:-]\d)")
_AND = r" ?(?:[-\u2013\u2014/&+]|and|to|und|bis|et|au|en|t/m|y|al) ?"
_DAY, _NAME = r"\d\d?(?:st|nd|rd|th|er|\.)?", r"[^\W\d]{3,12}\.?"
# Two days in one cell; what the first one leaves out, it has from the second.
_RANGES = (
    (
        rf"(?P<d>\d\d?)(?:[./](?P<m>\d\d?))?\.?{_AND}"
        r"(?P<D>\d\d?)(?P<s>[./])(?P<M>\d\d?)(?P=s)(?P<y>\d{4}|\d\d)\b"
    ),
    (
        rf"(?P<d>{_DAY})(?: (?P<m>{_NAME}))?(?:{_AND}|, )(?:{_NAME} )?"
        rf"(?P<D>{_DAY}) ?(?:de )?(?P<M>{_NAME})"
        r"(?:,? (?P<y>\d{4}))?"
    ),
    (
        rf"(?P<m>{_NAME}) (?P<d>{_DAY}){_AND}(?:(?P<M>{_NAME}) )?(?P<D>{_DAY})(?![\d:])"
        r"(?:,? (?P<y>\d{4}))?"
    ),
)
_WHOLE_DATE = re.compile(
    rf"\d{{4}}-\d\d-\d\d|{_FIGURES.pattern}|(?<!\d){_DAY} {_NAME} \d{{4}}"
)
# How the months begin in Spanish, Italian, Portuguese, Dutch, Polish, Czech and the
# Nordic languages; listopad is November in both that have it here.
_MONTHS = {
    "January": "jan ene gen sty led tammi",
    "February": "feb fev lut unor helmi",
    "March": "marz marc marts mrt maa brez",
    "April": "apr abr kwi dub huhti",
    "May": "may mag mei maj maio kvet touko",
    "July": "jul lug lip cervenc cervenec heina",
    "June": "jun giu cze cerv kesa",
    "August": "aug ago sie srp elo",
    "September": "sep set wrz zari syys",
    "October": "oct okt ott out paz rij loka",
    "November": "nov lis marras",
    "December": "dec dic dez dese gru pros joulu",
}
_MONTHS_IN_A_YEAR, _LAST_SHORT_YEAR = 12, 50


def plain(cell: str, column: Iterable[str]) -> tuple[str, bool]:
    """Return a date so that it reads one way only, and whether that way is a guess.

    The day comes first, unless another cell of the column shows that it does not.
    """
    if serial := _SERIAL.fullmatch(cell):
        return str(_DAY_ZERO + timedelta(int(serial[1]))), True
    if found := _YEAR_FIRST.search(cell):
        return "-".join(each.zfill(2) for each in found.groups() if each), False
    if not (found := _FIGURES.search(cell)):
        without_time = re.sub(r",? (at |um |à )?\d\d?(:\d\d|h| ?[ap]m).*", "", cell)
        return re.sub(r"[^\W\d]+", _in_english, without_time), False
    others = [each for text in column if (each := _FIGURES.search(text))]
    day_first, month_first = (
        any(int(each[at]) > _MONTHS_IN_A_YEAR for each in (found, *others))
        for at in (1, 3)
    )
    day, month, year = int(found[1]), int(found[3]), int(found[4])
    if month > _MONTHS_IN_A_YEAR or (month_first and not day_first):
        day, month = month, day
    if len(found[4]) < len("2000"):
        year += 2000 if year < _LAST_SHORT_YEAR else 1900
    is_sure = found[2] == "." or day == month or day_first != month_first
    is_sure |= day > _MONTHS_IN_A_YEAR
    return f"{year}-{month:02}-{day:02}", not is_sure


def telling(column: Iterable[str]) -> list[str]:
    """Return one cell that proves that days come first, and one that months do."""
    found = [each for text in column if (each := _FIGURES.search(text))]
    proofs = (
        next((each[0] for each in found if int(each[at]) > _MONTHS_IN_A_YEAR), "")
        for at in (1, 3)
    )
    return [*filter(None, proofs)]


def _in_english(word: re.Match[str]) -> str:
    folded = anyascii(word[0]).lower()
    known = (m for m, ways in _MONTHS.items() if folded.startswith((*ways.split(),)))
    return next(known, "" if folded in {"de", "r"} else word[0])


def without_dates(text: str) -> str:
    """Return a text without the dates that are written in figures."""
    return _FIGURES.sub("", _YEAR_FIRST.sub("", text)).strip()


def first_and_last(cell: str) -> tuple[str, str] | None:
    """Return both days of 14./15.06.2027 or 30 March - 1 April 2027, each in full."""
    if iso := re.fullmatch(r"(\d{4}-\d\d-)(\d\d)/(\d\d)", cell):
        return iso[1] + iso[2], iso[1] + iso[3]
    whole = [each[0] for each in _WHOLE_DATE.finditer(cell)]
    if len(whole) > 1:
        return None if whole[0] == whole[-1] else (whole[0], whole[-1])
    for pattern in _RANGES:
        if not (found := re.search(rf"(?<![\d.:/-]){pattern}", cell)):
            continue
        months = found["m"] or found["M"], found["M"] or found["m"]
        sign = found.groupdict().get("s") or " "
        if sign == " " and not all(map(_is_month, months)):
            continue
        first, last = (
            sign.join((day, month, found["y"] or "")).strip()
            for day, month in zip((found["d"], found["D"]), months, strict=True)
        )
        return first, last
    return None


def has_more(text: str) -> bool:
    """Whether a text has words that are no part of a date: "tbc", "not before"."""
    text = re.sub(r"[^\W\d]+", _in_english, without_dates(text))
    return any(
        each.kind in _NOT_A_DATE and any(map(str.isalpha, text[each.start : each.end]))
        for each in taken_apart(text)
    )


def weekday_in(text: str) -> int | None:
    """Return the first weekday that a text names, with Monday as 0."""
    return next((e.value for e in taken_apart(text) if e.kind in _WEEKDAYS), None)


def _is_month(word: str) -> bool:
    tokens = taken_apart(re.sub(r"[^\W\d]+", _in_english, word))
    return bool(tokens) and tokens[0].kind is TokenKind.MONTH
