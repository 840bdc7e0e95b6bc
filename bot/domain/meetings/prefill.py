"""Pre-fills the scheduling form from the text after `/meeting schedule`."""

import re
from datetime import date, timedelta

from bot.domain.common.dates.times import day_and_time
from bot.domain.meetings.planning import DURATION_RANGE, TITLE_LIMIT, Repeats

_DURATION_PHRASE = re.compile(r",? ?\b(\d{1,3}) ?min\w*$")
_RECURRENCE_PHRASE = re.compile(
    r"every (?:(other|last|[1-4])(?:st|nd|rd|th)? )?(\w+day)\b"
)
_SEARCHED_DAYS = 70


def prefill_schedule(text: str, *, today: date, zone: str) -> dict[str, str]:
    """Read "19 January 10:00, 90 min about Vouchers" or "every 2nd Tuesday 14:00"."""
    when, _, title = f" {text}".partition(" about ")
    when, values = when.strip().lower(), {"title": title[:TITLE_LIMIT]} if title else {}
    if minutes := _DURATION_PHRASE.search(when):
        when, (shortest, longest) = when[: minutes.start()], DURATION_RANGE
        values["duration"] = str(min(max(int(minutes[1]), shortest), longest))
    if series := _RECURRENCE_PHRASE.match(when):
        when = when[series.end() :]
        values |= _prefill_recurrence(series[1], series[2], today)
    values |= day_and_time(when, today=today, near=today, zone=zone)
    if "day" in values:
        values.setdefault("repeats", Repeats.ONCE.value)
    return values


def _prefill_recurrence(
    ordinal: str | None, weekday: str, today: date
) -> dict[str, str]:
    """Return the recurrence, and the first date on which it falls."""
    for day in (today + timedelta(days=n) for n in range(1, _SEARCHED_DAYS)):
        if f"{day:%A}".lower() != weekday:
            continue
        values = {"day": str(day), "every": "2" if ordinal == "other" else "1"}
        if ordinal in {None, "other"}:
            return values | {"repeats": Repeats.WEEKS.value}
        if ordinal == "last" and (day + timedelta(weeks=1)).month != day.month:
            return values | {"repeats": Repeats.LAST_WEEKDAY.value}
        if ordinal == str((day.day + 6) // 7):
            return values | {"repeats": Repeats.WEEKDAY.value}
    return {}
