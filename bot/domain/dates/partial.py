"""Dates of facts, as exact as they are known: a year, a month or a day (ISO 8601)."""

import re
from datetime import date

from bot.domain.dates.days import Impossible, day_of
from bot.domain.dates.forms import values
from bot.domain.dates.words import taken_apart

_ISO = re.compile(r"\d{4}(-\d{2}(-\d{2})?)?", re.ASCII)
_MONTH = re.compile("[ctigp]*M[gp,-]*[yns]")
_SURE_MONTH = re.compile("^M(-n|s)$")  # Mar-21, as spreadsheets write it; March '21
# With a weekday in front, or the midnight that spreadsheets write behind.
_OTHER = re.compile(
    "[ctigp]*(y|my|ym|([Wwv],?)?(ymn|nm[ys]|kq[ys]|[no][gp,-]*M[gp,-]*[ys]"
    "|M[gp,-]*[no][gp,-]*[ys])h?)"
)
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
    kinds = "".join(token.kind for token in tokens)
    is_month = _MONTH.fullmatch(kinds)
    if not is_month and not _OTHER.fullmatch(kinds):
        raise ValueError(f"I do not know the date {shown}. {_EXAMPLES}")
    said = values(tokens)
    is_short = "y" not in kinds
    year = said.get("y", said.get("n", 0) + _CENTURY)
    year -= 100 * (is_short and year >= _LAST)
    day = None if is_month else said.get("n")
    pairs = [(day, said.get("M"))]
    if "k" in said:
        pairs = [(said["k"], said["q"]), (said["q"], said["k"])]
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
