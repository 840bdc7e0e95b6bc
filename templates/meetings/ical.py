"""Serialise an iCalendar file (RFC 5545), with time zone rules for the years used.

The library folds lines at 75 octets without splitting a character, ends them with CRLF
and escapes text. For a time zone (3.6.5) it would list the date of every transition,
but some mail clients only read rules, so a zone that follows a yearly rule, as in
Europe, is written as a rule.
"""

from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

import icalendar
from icalendar import Component, Timezone, TimezoneDaylight, TimezoneStandard

from bot.domain.common.places.zones import first_second

_WEEKDAYS = ("MO", "TU", "WE", "TH", "FR", "SA", "SU")
_DAY = timedelta(days=1)
_RULE_YEARS = 3
_REFRESH = timedelta(hours=1)


class _ZoneState(NamedTuple):
    """A time zone's UTC offset, abbreviation and daylight saving flag."""

    offset: timedelta
    name: str
    is_summer: bool


class _Transition(NamedTuple):
    """An offset transition. ``local`` is the wall time just before it."""

    local: datetime
    before: _ZoneState
    after: _ZoneState


def serialise(
    method: str,
    events: Iterable[Mapping[str, Any]],
    *,
    years: Mapping[str, list[int]],
    name: str | None = None,
) -> bytes:
    """Serialise events. Passing a ``name`` makes the file a subscribable calendar.

    ``years`` lists the years in use for each time zone. A person in an event is a tuple
    of address and parameters.
    """
    head = {"prodid": "-//Convenor//Meetings//EN", "version": "2.0", "method": method}
    calendar = _with_properties(icalendar.Calendar(), head | {"calscale": "GREGORIAN"})
    if name is not None:
        # The library does not know that these are text, which has to be escaped.
        _with_properties(
            calendar, dict.fromkeys(("name", "x-wr-calname"), icalendar.vText(name))
        )
        calendar.add("refresh-interval", _REFRESH, parameters={"value": "DURATION"})
        calendar.add("x-published-ttl", icalendar.vDuration(_REFRESH))
    calendar.subcomponents = [
        *(
            vtimezone(zone, min(years[zone]), max(years[zone]))
            for zone in sorted(years)
        ),
        *(_with_properties(icalendar.Event(), event) for event in events),
    ]
    data: bytes = calendar.to_ical()
    return data


@lru_cache(maxsize=64)
def vtimezone(zone: str, first_year: int, last_year: int) -> Timezone:
    """Return a VTIMEZONE that is valid from the first year to the last."""
    begin = datetime(first_year - 1, 1, 1, tzinfo=UTC)
    end = datetime(last_year + 2, 1, 1, tzinfo=UTC)
    changes = list(_transitions(ZoneInfo(zone), begin, end))
    state = _state(ZoneInfo(zone), begin)
    start = _Transition(begin.replace(tzinfo=None) + state.offset, state, state)
    component = _with_properties(Timezone(), {"tzid": zone})
    for observance in _rules(changes) or map(_observance, (start, *changes)):
        component.add_component(observance)
    return component


def _with_properties[C: Component](component: C, properties: Mapping[str, Any]) -> C:
    for name, entry in properties.items():
        value, parameters = entry if isinstance(entry, tuple) else (entry, None)
        component.add(name, value, parameters)
    return component


def _rules(changes: list[_Transition]) -> list[Component]:
    """Return a yearly observance per kind of transition, if all are regular."""
    kinds: dict[tuple[_ZoneState, _ZoneState], list[_Transition]] = {}
    for change in changes:
        kinds.setdefault((change.before, change.after), []).append(change)
    years = sorted({change.local.year for change in changes})
    observances: list[Component] = []
    for group in kinds.values():
        times = [change.local for change in group]
        day = _by_day(times)
        is_yearly = [local.year for local in times] == years
        if day is None or not is_yearly or len(years) < _RULE_YEARS:
            return []
        rule = {"freq": "yearly", "bymonth": times[0].month, "byday": day}
        observances.append(_with_properties(_observance(group[0]), {"rrule": rule}))
    return observances


def _by_day(times: list[datetime]) -> str | None:
    """Return the BYDAY value (-1SU, 2SU) shared by all these transitions, if any."""
    if len({(t.month, t.weekday(), t.hour, t.minute) for t in times}) > 1:
        return None
    name = _WEEKDAYS[times[0].weekday()]
    if all((t + 7 * _DAY).month != t.month for t in times):
        return f"-1{name}"
    nth, *others = {(t.day - 1) // 7 + 1 for t in times}
    return None if others else f"{nth}{name}"


def _observance(change: _Transition) -> Component:
    observance = TimezoneDaylight() if change.after.is_summer else TimezoneStandard()
    observance.add("dtstart", change.local)
    observance.add("tzoffsetfrom", change.before.offset)
    observance.add("tzoffsetto", change.after.offset)
    observance.add("tzname", change.after.name)
    return observance


def _transitions(
    zone: ZoneInfo, begin: datetime, end: datetime
) -> Iterator[_Transition]:
    before = _state(zone, begin)
    while begin < end:
        after = _state(zone, begin + _DAY)
        if after != before:
            yield _transition(zone, begin, after)
        begin = begin + _DAY
        before = after


def _transition(zone: ZoneInfo, day: datetime, after: _ZoneState) -> _Transition:
    before = _state(zone, day)
    moment = first_second(lambda t: _state(zone, t) == after, day, day + _DAY)
    return _Transition(moment.replace(tzinfo=None) + before.offset, before, after)


def _state(zone: ZoneInfo, moment: datetime) -> _ZoneState:
    local = moment.astimezone(zone)
    offset = local.utcoffset() or timedelta()
    return _ZoneState(offset, local.tzname() or "", bool(local.dst()))
