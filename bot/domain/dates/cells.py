"""Dates of facts, as exact as they are known, and dates and times in a table.

A fact is of a year, a month or a day (ISO 8601). In a table a column tells more than a
cell.
"""

import re
from collections.abc import Iterable
from datetime import date, time, timedelta

from anyascii import anyascii

from bot.domain.dates.days import Impossible, Now, Understood, day_of
from bot.domain.dates.forms import values
from bot.domain.dates.phrases import read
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


_YEAR_FIRST = re.compile(
    r"\b(\d{4})[./-] ?(\d\d?)[./-] ?(\d\d?)(?!\d)|^(20\d\d)([01]\d)([0-3]\d)$"
)
# A date that lost its format in a spreadsheet counts the days from this one.
_SERIAL, _DAY_ZERO = re.compile(r"[345]\d{4}"), date(1899, 12, 30)
_FIGURES = re.compile(r"(?<!\d)(\d\d?)([./-]) ?(\d\d?)\2 ?(\d{4}|\d\d)(?![\d./-]\d)")
_CLOCK = re.compile(
    r"(?<![\d./:])([01]?\d|2[0-3]) ?(?:[:.hu]([0-5]\d)(?![./]?\d)|h\b|uhr"
    r"|(?=[ap]\.?m\b))"
    r"(?::00)? ?([ap](?=\.?m\b))?"
)
_HOURS = re.compile(r"(?:kl\.? ?)?([01]?\d|2[0-3])(?: ?- ?([01]?\d|2[0-3]))?(?: ?uhr)?")
_BARE_BEGIN = re.compile(
    r"(?:^|, ?)\d\d?(?= ?(?:-|to|bis) ?\d\d? ?(?::|h\b|uhr|[ap]\.?m\b))"
)
_LENGTH = re.compile(r"(\d{1,3}(?:[.,]\d+)?) ?([a-z:']*)\.? ?(\d\d)?")
_HOUR = ("h", ":", "st", "or", "u", "godz", "t")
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
_MONTHS_IN_A_YEAR, _NOON, _LAST_SHORT_YEAR = 12, 12, 50


def plain(cell: str, column: Iterable[str]) -> tuple[str, bool]:
    """Return a date so that it reads one way only, and whether that way is a guess.

    The day comes first, unless another cell of the column shows that it does not.
    """
    if _SERIAL.fullmatch(cell):
        return str(_DAY_ZERO + timedelta(int(cell))), True
    if found := _YEAR_FIRST.match(cell):
        return "-".join(each.zfill(2) for each in found.groups() if each), False
    if not (found := _FIGURES.search(cell)):
        without_time = re.sub(r",? \d\d?:\d\d.*", "", cell)
        return re.sub(r"[^\W\d]+", _in_english, without_time), False
    others = [each for text in column if (each := _FIGURES.match(text))]
    day_first, month_first = (
        any(int(each[at]) > _MONTHS_IN_A_YEAR for each in (found, *others))
        for at in (1, 3)
    )
    day, month, year = int(found[1]), int(found[3]), int(found[4])
    if month_first and not day_first:
        day, month = month, day
    if len(found[4]) < len("2000"):
        year += 2000 if year < _LAST_SHORT_YEAR else 1900
    is_sure = found[2] == "." or day == month or day_first != month_first
    return f"{year}-{month:02}-{day:02}", not is_sure


def _in_english(word: re.Match[str]) -> str:
    folded = anyascii(word[0]).lower()
    known = (m for m, ways in _MONTHS.items() if folded.startswith((*ways.split(),)))
    return next(known, "" if folded in {"de", "r"} else word[0])


def times(cell: str) -> list[time]:
    """Return the times of the day in a cell: 9:00-11:00, 13u30, 2 pm."""
    text = anyascii(cell).lower().strip()
    if whole := _HOURS.fullmatch(text):
        return [time(int(each)) for each in whole.groups() if each]
    text = _YEAR_FIRST.sub("", _FIGURES.sub("", text)).strip()
    found = _CLOCK.findall(_BARE_BEGIN.sub(r"\g<0>:00", text))
    hours = [
        time(
            int(hour) % _NOON + _NOON * (half == "p") if half else int(hour),
            int(m or 0),
        )
        for hour, m, half in found
    ]
    is_said_once = [half for *_, half in found] == ["", "p"]  # 2-4 pm
    if is_said_once and hours[0].hour + _NOON <= hours[1].hour:
        hours[0] = hours[0].replace(hour=hours[0].hour + _NOON)
    return hours


def minutes(cell: str) -> int | None:
    """Return a length of time: 90 min, 1,5 uur, 1h30, 2."""
    if not (found := _LENGTH.match(cell.lower())):
        return None
    number, unit = float(found[1].replace(",", ".")), found[2]
    if unit.startswith(("m", "'")) or (not unit and number > _NOON):
        return round(number)
    is_hours = not unit or (unit.startswith(_HOUR) and not unit.startswith("tag"))
    return round(number * 60) + int(found[3] or 0) if is_hours else None


def day_and_time(words: str, *, today: date, near: date) -> dict[str, str]:
    """Return what "Thursday 10:00" fills into a form: a day of the week ``near``."""
    found = {"time": f"{hours[0]:%H:%M}"} if (hours := times(words)) else {}
    rest = re.sub(
        r"\b(at|um|[ap]?m|uhr)\b|,", "", _CLOCK.sub("", words.lower())
    ).strip()
    week = (near + timedelta(each - near.weekday()) for each in range(7))
    day = next((e for e in week if f"{e:%A}".lower() == rest and e > today), None)
    if day is None and isinstance(said := read(rest, Now(day=today)), Understood):
        day = said.day
    return found | ({"day": str(day)} if day else {})
