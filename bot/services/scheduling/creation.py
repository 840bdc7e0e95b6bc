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

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import FormReader
from bot.domain.common.form_input import FormValues as Values
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.domain.common.places import zones
from bot.domain.common.records import reusable_values
from bot.domain.group.guests import has_expired
from bot.domain.meetings import UPCOMING, Meeting, MeetingStatus
from bot.domain.meetings.models import MeetingFormat
from bot.domain.meetings.recurrence import OnHoliday, Series
from bot.domain.scheduling import recurrence
from bot.domain.scheduling.planning import (
    FormValues,
    Repeats,
    Schedule,
    meeting_form_values,
    new_meeting,
    occurrence_fields,
    read_schedule,
    recurrence_form_values,
)
from bot.domain.scheduling.recurrence import Occurrence, OccurrenceOutcome
from bot.domain.scheduling.views import ScheduledMeetings
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.scheduling import commands as scheduling_commands
from bot.services.scheduling import notifications as meeting_notifications
from storage.common import audit
from storage.group import clusters as cluster_rows
from storage.group import sigs as sig_rows
from storage.meetings import records as meeting_rows
from storage.meetings import series as series_rows

logger = logging.getLogger(__name__)
_DEFAULT_MINUTES = 90
_NO_OCCURRENCES = (
    "These settings don't produce any meetings. Please check the dates and the months "
    "to skip."
)
_ZONE_RULES_CHANGED = (
    "The rules for this time zone have changed. The local start time stays the same."
)


@query(Permission.SCHEDULE_MEETINGS)
def form_defaults(work: UserUnitOfWork) -> FormValues:
    """Return the form's defaults, based on the last meeting and series."""
    sig = sig_rows.get(work.session, work.sig.id)
    meeting = meeting_rows.last(work.session, work.sig.id)
    series = next(reversed(series_rows.of_group(work.session, work.sig.id)), None)
    last = {
        **(recurrence_form_values(series) if series else {}),
        **(meeting_form_values(meeting) if meeting else {}),
    }
    defaults: FormValues = {
        "title": f"{sig.name} meeting",
        "zone": sig.zone,
        "duration": str(_DEFAULT_MINUTES),
        "mode": MeetingFormat.ONLINE.value,
        "repeats": Repeats.WEEKDAY.value,
        "every": "1",
        "holiday_countries": sig.holiday_countries,
        "on_holiday": OnHoliday.SKIP.value,
    }
    return {**defaults, **reusable_values(last, Meeting, Series)}


@query(Permission.SCHEDULE_MEETINGS)
def preview(work: UserUnitOfWork, *, values: Values) -> Schedule:
    """Return the next dates that the form would produce, without saving."""
    return replace(_read(work, values), people=people_by_zone(work))


@command(Permission.SCHEDULE_MEETINGS)
def schedule(work: UserUnitOfWork, *, nonce: str, values: Values) -> ScheduledMeetings:
    """Save a meeting, or a series with its first meetings. Idempotent on ``nonce``."""
    parsed = _read(work, values)
    source = f"schedule:{work.sig.id}:{nonce}"
    if not audit.claim_idempotency_key(work.session, source, work.now):
        series = series_rows.find(work.session, work.sig.id, source=source)
        return ScheduledMeetings(meetings=(), series=series, sig=work.sig)
    if parsed.series is None:
        return ScheduledMeetings(
            meetings=(scheduling_commands.create(work, parsed.meeting),), sig=work.sig
        )
    added = series_rows.add(work.session, work.sig.id, parsed.series, source=source)
    work.audit("scheduled", "meeting_series", added.id)
    meetings = _top_up(work, added)
    # A meeting's own announcement says how it repeats, so one post is enough.
    if not any(meeting_notifications.is_announced(work, m) for m in meetings):
        meeting_notifications.announce_series(work, added, MessageKind.SERIES_ANNOUNCED)
    return ScheduledMeetings(meetings=meetings, series=added, sig=work.sig)


def top_up(session: Session, sig_id: int, now: datetime) -> tuple[Meeting, ...]:
    """Create the meetings that the group's series should have by now.

    This is idempotent and safe to run concurrently: each series is locked and has at
    most one meeting per date, whatever that meeting's status.
    """
    work = UnitOfWork.for_group(session, sig_id, now)
    _sync_time_zones(work)
    created: list[Meeting] = []
    for series in series_rows.of_group(session, sig_id):
        if series.ends_on is not None and series.ends_on < now.date():
            continue
        if not zones.is_known(series.zone):
            # Do not hold up other groups. The meeting's card explains how to fix it.
            logger.warning("Series %s has an unknown time zone", series.id)
            continue
        created += _top_up(work, series)
    return tuple(created)


def next_occurrences(work: UnitOfWork, series: Series) -> tuple[Occurrence, ...]:
    """Return a rule's next occurrences, raising if it has none."""
    if occurrences := recurrence.preview(series, after=work.now):
        return occurrences
    raise InvalidInputError({"repeats": _NO_OCCURRENCES})


def people_by_zone(work: UnitOfWork) -> Mapping[str, int]:
    """Count a group's members by time zone, defaulting to the group's own."""
    return Counter(
        member.person.zone or work.sig.zone
        for member in work.roster()
        if member.is_active and not has_expired(member.membership, work.today)
    )


def _sync_time_zones(work: UnitOfWork) -> None:
    """Update series and upcoming meetings to the current time zone database.

    Idempotent. Anything in an unknown time zone is left as it is.
    """
    session = work.session
    sig_id = work.sig.id
    for name in series_rows.zones(session, sig_id):
        if zones.is_known(name) and (current := zones.zone_of(name).key) != name:
            logger.info(
                "Group %s: time zone %s has been renamed to %s", sig_id, name, current
            )
            series_rows.rename_zone(session, sig_id, old=name, new=current)
    for number, wall, zone, stored in series_rows.upcoming(session, sig_id, work.now):
        actual = zones.resolve(wall, zone).starts_at if zones.is_known(zone) else stored
        if actual != stored and (meeting := meeting_rows.find(session, sig_id, number)):
            corrected = replace(meeting, starts_at=actual, note=_ZONE_RULES_CHANGED)
            scheduling_commands.save_change(
                work, corrected, kind=MessageKind.MEETING_CHANGED
            )


def _top_up(work: UnitOfWork, series: Series) -> tuple[Meeting, ...]:
    """Create one series' missing meetings, under a lock."""
    if not _missing_occurrences(work, series):
        return ()  # the usual case, which needs no lock
    locked = series_rows.lock(work.session, work.sig.id, series.id)
    created = []
    for occurrence in _missing_occurrences(work, locked):
        added = scheduling_commands.create(
            work, new_meeting(**occurrence_fields(locked, occurrence))
        )
        if occurrence.outcome is OccurrenceOutcome.ASKS:
            meeting_notifications.ask_about_holiday(work, added)
        created.append(added)
    return tuple(created)


def _missing_occurrences(work: UnitOfWork, series: Series) -> list[Occurrence]:
    """Return the occurrences that need a meeting. Cancelled ones do not count."""
    existing = series_rows.statuses_by_day(work.session, work.sig.id, series.id)
    missing = []
    ready = 0
    for occurrence in recurrence.meetings(series, after=work.now):
        if occurrence.occurs_on not in existing:
            missing.append(occurrence)
        if existing.get(occurrence.occurs_on, MeetingStatus.SCHEDULED) in UPCOMING:
            ready += 1
        if ready >= series.ahead:
            break
    return missing


def _read(work: UnitOfWork, values: Values) -> Schedule:
    form = FormReader(values)
    parsed = read_schedule(form, now=work.now)
    form.raise_errors()
    if parsed.series is None:
        return parsed
    regions = cluster_rows.regions(work.session, work.sig.id)
    series = replace(parsed.series, regions=regions)
    return replace(parsed, series=series, occurrences=next_occurrences(work, series))
