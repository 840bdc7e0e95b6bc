"""The orders in which words make a date, and what they mean then.

A form is a pattern of kinds (``words``): "[no] M" is a number and a month, with "of",
"the" or a comma between them or not. Its second part are the kinds of words of which
one must stand in front, where the form alone says too little: "March" is a date behind
"by", not behind "plan the". E stands for the beginning, middle or end of something.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import lru_cache
from math import ceil

from dateutil.easter import easter

from bot.domain.dates import days, words
from bot.domain.dates.days import (
    DAY,
    UNCLEAR,
    WEEK,
    Ambiguous,
    Impossible,
    Meant,
    Past,
    Span,
)
from bot.domain.dates.words import Token

Values = Mapping[str, int]
_THIS, _NEXT = 0, 1
# Kinds that mean the same once it is clear that they make a date.
_SAME = dict(zip("ownmudAsvz", "nWnMMMnyWy", strict=True))
_YEAR = 12
_FARTHEST = 20
_CENTURY = 2000


def _written(v: Values, today: date) -> Meant | None:
    """Read a day with its month: 3 March, Friday, 12.2., 2027-02-19."""
    year = v.get("y")
    if "nn" in v:
        year = v["nn"] + _CENTURY
        if not today.year <= year < today.year + _FARTHEST:
            return None  # "by 3 March 14 hospitals …"
    if year is None:
        return _on_weekday(days.coming(today, v["M"], v["n"]), v)
    return _on_weekday(days.day_of(year, v["M"], v["n"]), v)


def _on_weekday(meant: Meant, v: Values) -> Meant:
    """Return a day that was named with its weekday, or ask where that is another."""
    day = meant.day if isinstance(meant, Past) else meant
    if not isinstance(day, date) or v.get("W", day.weekday()) == day.weekday():
        return meant
    again = meant.instead if isinstance(meant, Past) else day
    return Ambiguous(days=(days.from_day(day - DAY * 3, v["W"]), again or day))


def _slashed(v: Values, today: date) -> Meant | None:
    """Read 31/12; where both numbers may be the month there are two readings."""
    one, two = v["k"], v["q"]
    ways = [{"n": one, "M": two}, {"n": two, "M": one}]
    if one == two or max(one, two) > _YEAR:
        return _written({**v, **ways[two > _YEAR]}, today)
    found = [_written({**v, **way}, today) for way in ways]
    fits = [
        day for day in found if isinstance(day, date) and day.weekday() == v.get("W")
    ]
    return fits[0] if len(fits) == 1 else days.any_of(found)


def _range(v: Values, today: date) -> Meant | None:
    """Read "3-5 March", "in 2-3 weeks": which end is meant is for its writer to say."""
    one = {kind: v[kind] for kind in "MyU" if kind in v}
    says = _later if "U" in v else _written
    ends = (says({**one, "n": v[kind]}, today) for kind in ("n", "nn"))
    return days.any_of(ends, is_range=True)


def _later(v: Values, today: date) -> Meant:
    return days.moved(today, v["n"], v["U"])


def _of_month(v: Values, today: date) -> Meant | None:
    """Read "the 15th": of this month or, when that is over, of the next."""
    if v.get("U", words.MONTH) != words.MONTH:
        return None
    first = today.replace(day=1)
    months = (first, days.moved(first, 1, words.MONTH))
    this, later = (days.day_of(each.year, each.month, v["n"]) for each in months)
    if "r" in v:
        meant = later if v["r"] else this
        is_over = isinstance(meant, date) and meant < today
        return Past(day=this) if is_over and isinstance(this, date) else meant
    if isinstance(this, Impossible) and isinstance(later, date):
        return Ambiguous(days=(later.replace(day=1) - DAY, later))
    return _on_weekday(this if isinstance(this, date) and this >= today else later, v)


def _weekday(v: Values, today: date) -> Meant:
    """Read a weekday; on that very day its name alone may mean either.

    Of "next Friday" some mean the coming one, some that of next week.
    """
    day, which = days.from_day(today, v["W"]), v.get("r")
    if which == _NEXT:
        first = days.from_day(today + DAY, v["W"])
        of_next_week = days.week_of(today).first + WEEK + DAY * v["W"]
        if first == of_next_week and first - today > DAY:
            return first
        return Ambiguous(days=(first, max(of_next_week, first + WEEK)))
    if day > today or which == _THIS:
        return day
    return Ambiguous(days=(day, day + WEEK)) if which is None else day + WEEK


def _in_week(v: Values, today: date) -> Meant | None:
    """Read "Friday next week", "Monday in two weeks"."""
    day = days.week_of(today).first + WEEK * v.get("n", v.get("r", 0)) + DAY * v["W"]
    return None if v["U"] != words.WEEK else day if day >= today else Past(day=day)


def _week_later(v: Values, today: date) -> Meant | None:
    """Read "Friday week", "the Friday after next": a week after the coming one."""
    is_week = v.get("U", words.WEEK) == words.WEEK
    return days.from_day(today + DAY * ("r" in v), v["W"]) + WEEK if is_week else None


def _unit(v: Values, today: date) -> Span | None:
    return days.unit_of(today, v.get("V", v.get("U", 0)), min(v.get("r", 0), 1))


def _months(v: Values, today: date) -> Meant | None:
    """Read a month, quarter, half or whole year: of this year or when it ends next."""
    length = 1 if "M" in v else 6 if {"S", "P"} & {*v} else 3
    nth = v.get("M", v.get("Q", v.get("S", v.get("O", v.get("n", 0)))))
    year = today.year + min(v["r"], 1) if "r" in v else v.get("y")
    if v.get("U") not in {None, words.YEAR if "r" in v else words.QUARTER}:
        return None  # "March next week", "the first week"
    if not 1 <= nth <= _YEAR // length:
        return Impossible(why=f"is no date: there is no month {nth}")
    found = days.months(date(year or today.year, length * (nth - 1) + 1, 1), length)
    if year is None and found.last < today:
        return _months({**v, "y": today.year + 1}, today)
    return found


def _numbered_week(v: Values, today: date) -> Meant:
    """Read a week by its number, as ISO 8601 counts them."""
    year = v.get("y", today.isocalendar().year)
    try:
        first = date.fromisocalendar(year, v["K"], 1)
        if "y" not in v and first + DAY * 6 < today:
            first = date.fromisocalendar(year + 1, v["K"], 1)
    except ValueError:
        return Impossible(why=f"is no date: that year has no week {v['K']}")
    return days.week_of(first)


def _weekend(day: date) -> Span:
    """Return the weekend of a day's week: before it begins, or while it lasts."""
    friday = days.week_of(day).last
    return Span(friday, friday + DAY * 2)


def _feast(v: Values, today: date) -> Meant:
    if v["F"] == words.SEASON:
        return UNCLEAR
    if v["F"] != words.EASTER:
        return days.coming(today, *divmod(v["F"], 100))
    return next(day for ahead in (0, 1) if (day := easter(today.year + ahead)) >= today)


def _counted(v: Values, today: date) -> Meant:
    day = days.moved(today, v.get("D", 0), words.DAY)
    return day if day >= today else Past(day=day)


Says = Callable[[Values, date], Meant | None]
_BY = "BbTti"
_PERIOD = "BbTiEaN"
_FORMS: Sequence[tuple[str, str, Says]] = (
    ("([Wwv] )?[no] ?[-fTR] ?([Wwv] )?[no] [Mm]( [ys])?", "", _range),
    ("([Wwv] )?M [no] ?[-fTR] ?[no]( [ys])?", "", _range),
    ("([Wwv] )?([no] [Mm]|M [no])( [ysn])?|ymn|[Wwv] n[ud]", "", _written),
    ("n[ud]|zmn", _BY, _written),
    ("nd", "", lambda v, t: days.any_of([_written(v, t)])),
    ("([Wwv] )?kq[ys]?", "", _slashed),
    ("([Wwv] )?o( (r )?U)?", "", _of_month),
    ("(r )?W|W r|r w", "", _weekday),
    ("w", _BY, _weekday),
    ("l W|W l", "", lambda v, t: Past(day=days.from_day(t, v["W"]) - WEEK)),
    ("W i?(r U|U r)|r U t?W|W i[nA] U", "", _in_week),
    ("W U|W a r", "", _week_later),
    ("(r )?[nA] U", "i", _later),
    ("[nA] ?[-fR] ?n U", "i", _range),
    ("Y", "i", lambda v, t: t + DAY * ceil(v["Y"] / 24)),
    ("H", "i", lambda v, t: days.moved(t, v["H"], words.MONTH)),
    ("[nA] U G", "", lambda v, t: Past(day=days.moved(t, -v["n"], v["U"]))),
    ("D|e", "", _counted),
    ("j", "b", _counted),
    ("r U|U r", "", _unit),
    ("U a r", "", lambda v, t: days.unit_of(t, v["U"], 2)),
    ("U", "E", _unit),
    ("(r )?U E|V", "", lambda v, t: (span := _unit(v, t)) and span.last),
    ("M( [ys])?|M r U|my|ym|[QS]( y)?|[Oo] [UP]( y)?", _PERIOD, _months),
    ("K( y)?", "", _numbered_week),
    ("y", _PERIOD, lambda v, _: days.months(date(max(v["y"], 1), 1, 1), _YEAR)),
    ("(r )?Z", _BY, lambda v, t: _weekend(t + WEEK * min(v.get("r", 0), 1))),
    ("F", f"{_BY}aN", _feast),
    ("E F", _BY, lambda _v, _t: UNCLEAR),
)


@lru_cache(maxsize=4096)
def _fitting(kinds: str) -> Sequence[tuple[str, Says]]:
    return [
        (leads, says)
        for form, leads, says in _FORMS
        if re.fullmatch(form.replace(" ", "[gp,-]*"), kinds)
    ]


def meaning(tokens: Sequence[Token], lead: str, today: date) -> Meant | None:
    """Return what words of one form mean; None where there is no such form."""
    for leads, says in _fitting("".join(token.kind for token in tokens)):
        if not leads or {*leads} & {*lead}:
            meant = says(values(tokens), today)
            if meant is not None:
                return meant
    return None


def values(tokens: Sequence[Token]) -> Values:
    """Return what the words say, by kind; a second word of a kind has it twice."""
    found: dict[str, int] = {}
    for token in tokens:
        kind = _SAME.get(token.kind, token.kind)
        value = token.value + _CENTURY * (token.kind == "s")
        found.setdefault(kind * 2 if kind in found else kind, value)
    return found
