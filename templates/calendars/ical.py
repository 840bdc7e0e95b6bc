"""Writes a calendar down (RFC 5545), with the rules of its zones around some years.

The library folds lines at 75 octets, never inside a character, ends them with CRLF,
and escapes text. Of a zone (3.6.5) it would write one date for each change of the
clocks, and some mail programs read rules only. So a zone that follows a yearly rule, as
in Europe, is written as one.
"""

from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from typing import Any, NamedTuple, TypeVar
from zoneinfo import ZoneInfo

import icalendar
from icalendar import Component, Timezone, TimezoneDaylight, TimezoneStandard

from bot.domain.zones import first_second

C = TypeVar("C", bound=Component)
_WEEKDAYS = ("MO", "TU", "WE", "TH", "FR", "SA", "SU")
_DAY = timedelta(days=1)
_RULE_YEARS = 3
_REFRESH = timedelta(hours=1)


class _State(NamedTuple):
    """What a zone's clocks show: their offset, its name, whether it is summer time."""

    offset: timedelta
    name: str
    is_summer: bool


class _Change(NamedTuple):
    """A change of the clocks; ``local`` is what they showed just then."""

    local: datetime
    before: _State
    after: _State


def written(
    method: str,
    events: Iterable[Mapping[str, Any]],
    *,
    years: Mapping[str, list[int]],
    name: str | None = None,
) -> bytes:
    """Return events as a file; one with a ``name`` is a calendar to subscribe to.

    ``years`` are those of each zone that is named. A person in an event is an address
    with its parameters.
    """
    head = {"prodid": "-//Convenor//Meetings//EN", "version": "2.0", "method": method}
    found = _filled(icalendar.Calendar(), head | {"calscale": "GREGORIAN"})
    if name is not None:
        # The library does not know that these are text, which has to be escaped.
        _filled(found, dict.fromkeys(("name", "x-wr-calname"), icalendar.vText(name)))
        found.add("refresh-interval", _REFRESH, parameters={"value": "DURATION"})
        found.add("x-published-ttl", icalendar.vDuration(_REFRESH))
    found.subcomponents = [
        *(
            vtimezone(zone, min(years[zone]), max(years[zone]))
            for zone in sorted(years)
        ),
        *(_filled(icalendar.Event(), each) for each in events),
    ]
    data: bytes = found.to_ical()
    return data


@lru_cache(maxsize=64)
def vtimezone(zone: str, first_year: int, last_year: int) -> Timezone:
    """Describe a zone, right for everything from the first to the last year."""
    begin = datetime(first_year - 1, 1, 1, tzinfo=UTC)
    end = datetime(last_year + 2, 1, 1, tzinfo=UTC)
    changes = list(_changes(ZoneInfo(zone), begin, end))
    state = _state(ZoneInfo(zone), begin)
    start = _Change(begin.replace(tzinfo=None) + state.offset, state, state)
    found = _filled(Timezone(), {"tzid": zone})
    for each in _rules(changes) or map(_observance, (start, *changes)):
        found.add_component(each)
    return found


def _filled(component: C, properties: Mapping[str, Any]) -> C:
    for name, said in properties.items():
        value, parameters = said if isinstance(said, tuple) else (said, None)
        component.add(name, value, parameters)
    return component


def _rules(changes: list[_Change]) -> list[Component]:
    """Return the first change of each kind with its rule; none unless all have one."""
    kinds: dict[tuple[_State, _State], list[_Change]] = {}
    for change in changes:
        kinds.setdefault((change.before, change.after), []).append(change)
    years = sorted({change.local.year for change in changes})
    found: list[Component] = []
    for each in kinds.values():
        times = [change.local for change in each]
        day, is_yearly = _day(times), [local.year for local in times] == years
        if day is None or not is_yearly or len(years) < _RULE_YEARS:
            return []
        rule = {"freq": "yearly", "bymonth": times[0].month, "byday": day}
        found.append(_filled(_observance(each[0]), {"rrule": rule}))
    return found


def _day(times: list[datetime]) -> str | None:
    """Return on which day of their month all these are, at one time: -1SU, 2SU."""
    if (
        len({(each.month, each.weekday(), each.hour, each.minute) for each in times})
        > 1
    ):
        return None
    name = _WEEKDAYS[times[0].weekday()]
    if all((each + 7 * _DAY).month != each.month for each in times):
        return f"-1{name}"
    nth, *others = {(each.day - 1) // 7 + 1 for each in times}
    return None if others else f"{nth}{name}"


def _observance(change: _Change) -> Component:
    made = TimezoneDaylight() if change.after.is_summer else TimezoneStandard()
    made.add("dtstart", change.local)
    made.add("tzoffsetfrom", change.before.offset)
    made.add("tzoffsetto", change.after.offset)
    made.add("tzname", change.after.name)
    return made


def _changes(zone: ZoneInfo, begin: datetime, end: datetime) -> Iterator[_Change]:
    before = _state(zone, begin)
    while begin < end:
        after = _state(zone, begin + _DAY)
        if after != before:
            yield _change(zone, begin, after)
        begin, before = begin + _DAY, after


def _change(zone: ZoneInfo, day: datetime, after: _State) -> _Change:
    before = _state(zone, day)
    moment = first_second(lambda each: _state(zone, each) == after, day, day + _DAY)
    return _Change(moment.replace(tzinfo=None) + before.offset, before, after)


def _state(zone: ZoneInfo, moment: datetime) -> _State:
    local = moment.astimezone(zone)
    offset = local.utcoffset() or timedelta()
    return _State(offset, local.tzname() or "", bool(local.dst()))
