"""Schedule meetings and series, and create each series' next meetings in advance.

A time zone can be renamed or change its rules. A meeting's local time is authoritative,
so its UTC start is recalculated when that happens.
"""

import logging
from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from bot.domain import zones
from bot.domain.errors import InvalidInputError
from bot.domain.meetings import COMING, Meeting, MeetingStatus, recurrence
from bot.domain.meetings.recurrence import Fate, OnHoliday, Series, Turn
from bot.domain.meetings.schedules import (
    Filled,
    Mode,
    Repeats,
    Schedule,
    by_rule,
    new_meeting,
    read_schedule,
    typed_of_meeting,
    typed_of_rule,
)
from bot.domain.meetings.views import Scheduled
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Permission
from bot.domain.records import again
from bot.domain.registers.typed import Typed, Values
from bot.services.meetings import changing, telling
from bot.services.work import Asked, Work, reads, saves
from storage import clusters as cluster_rows
from storage import meetings as meeting_rows
from storage import sigs, trail
from storage.meetings import series as rows

logger = logging.getLogger(__name__)
_USUAL_MINUTES = 90
_NEVER = (
    "These settings don't produce any meetings. Please check the dates and the months "
    "to skip."
)
_WHY = "The rules for this time zone have changed. The local start time stays the same."


@reads(Permission.SCHEDULE_MEETINGS)
def blank(work: Asked) -> Filled:
    """Return the form's defaults, based on the last meeting and series."""
    sig = sigs.get(work.session, work.sig.id)
    meeting = meeting_rows.last(work.session, work.sig.id)
    series = next(reversed(rows.of_group(work.session, work.sig.id)), None)
    last = {
        **(typed_of_rule(series) if series else {}),
        **(typed_of_meeting(meeting) if meeting else {}),
    }
    usual: Filled = {
        "title": f"{sig.name} meeting",
        "zone": sig.zone,
        "duration": str(_USUAL_MINUTES),
        "mode": Mode.ONLINE.value,
        "repeats": Repeats.WEEKDAY.value,
        "every": "1",
        "holiday_countries": sig.holiday_countries,
        "on_holiday": OnHoliday.SKIP.value,
    }
    return {**usual, **again(last, Meeting, Series)}


@reads(Permission.SCHEDULE_MEETINGS)
def preview(work: Asked, *, typed: Values) -> Schedule:
    """Return the next dates that the form would produce, without saving."""
    return replace(_read(work, typed), people=people_by_zone(work))


@saves(Permission.SCHEDULE_MEETINGS)
def schedule(work: Asked, *, nonce: str, typed: Values) -> Scheduled:
    """Save a meeting, or a series with its first meetings. Idempotent on ``nonce``."""
    read = _read(work, typed)
    source = f"schedule:{work.sig.id}:{nonce}"
    if not trail.first_time(work.session, source, work.now):
        series = rows.find(work.session, work.sig.id, source=source)
        return Scheduled(meetings=(), series=series, sig=work.sig)
    if read.series is None:
        return Scheduled(meetings=(changing.create(work, read.meeting),), sig=work.sig)
    added = rows.add(work.session, work.sig.id, read.series, source=source)
    work.log("scheduled", "meeting_series", added.id)
    telling.of_series(work, added, MessageKind.SERIES_ANNOUNCED)
    return Scheduled(meetings=_top_up(work, added), series=added, sig=work.sig)


def top_up(session: Session, sig_id: int, now: datetime) -> tuple[Meeting, ...]:
    """Create the meetings that the group's series should have by now.

    This is idempotent and safe to run concurrently: each series is locked and has at
    most one meeting per date, whatever that meeting's status.
    """
    work = Work(session=session, sig=sigs.get(session, sig_id), now=now)
    _follow(work)
    created: list[Meeting] = []
    for series in rows.of_group(session, sig_id):
        if series.ends_on is not None and series.ends_on < now.date():
            continue
        if not zones.is_known(series.zone):
            # Do not hold up other groups. The meeting's card explains how to fix it.
            logger.warning("Series %s has an unknown time zone", series.id)
            continue
        created += _top_up(work, series)
    return tuple(created)


def next_turns(work: Work, series: Series) -> tuple[Turn, ...]:
    """Return a rule's next occurrences, raising if it has none."""
    if turns := recurrence.preview(series, after=work.now):
        return turns
    raise InvalidInputError({"repeats": _NEVER})


def people_by_zone(work: Work) -> Mapping[str, int]:
    """Count a group's members by time zone, defaulting to the group's own."""
    return Counter(member.person.zone or work.sig.zone for member in work.roster())


def _follow(work: Work) -> None:
    """Update series and upcoming meetings to the current time zone database.

    Idempotent. Anything in an unknown time zone is left as it is.
    """
    session, sig_id = work.session, work.sig.id
    for name in rows.zones(session, sig_id):
        if zones.is_known(name) and (today := zones.zone_of(name).key) != name:
            logger.info(
                "Group %s: time zone %s has been renamed to %s", sig_id, name, today
            )
            rows.rename_zone(session, sig_id, old=name, new=today)
    for number, wall, zone, stored in rows.coming(session, sig_id, work.now):
        true = zones.resolve(wall, zone).starts_at if zones.is_known(zone) else stored
        if true != stored and (meeting := meeting_rows.find(session, sig_id, number)):
            again = replace(meeting, starts_at=true, note=_WHY)
            changing.apply(work, again, kind=MessageKind.MEETING_CHANGED)


def _top_up(work: Work, series: Series) -> tuple[Meeting, ...]:
    """Create one series' missing meetings, under a lock."""
    if not _missing(work, series):
        return ()  # the usual case, which needs no lock
    locked = rows.lock(work.session, work.sig.id, series.id)
    created = []
    for turn in _missing(work, locked):
        added = changing.create(work, new_meeting(**by_rule(locked, turn)))
        if turn.fate is Fate.ASKS:
            telling.ask_about_holiday(work, added)
        created.append(added)
    return tuple(created)


def _missing(work: Work, series: Series) -> list[Turn]:
    """Return the occurrences that need a meeting. Cancelled ones do not count."""
    existing = rows.days(work.session, work.sig.id, series.id)
    missing, ready = [], 0
    for turn in recurrence.meetings(series, after=work.now):
        if turn.occurs_on not in existing:
            missing.append(turn)
        ready += existing.get(turn.occurs_on, MeetingStatus.SCHEDULED) in COMING
        if ready >= series.ahead:
            break
    return missing


def _read(work: Work, typed: Values) -> Schedule:
    form = Typed(typed)
    read = read_schedule(form, now=work.now)
    form.require()
    if read.series is None:
        return read
    regions = cluster_rows.regions(work.session, work.sig.id)
    series = replace(read.series, regions=regions)
    return replace(read, series=series, turns=next_turns(work, series))
