"""Calendar event content (RFC 5545) for files, emails and the feed.

The library does not sanitise values, so this module strips control characters from
every property and limits non-text properties to a single line.
"""

from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from bot.domain.common.text import normalise, normalise_line
from bot.domain.meetings import AgendaState, Meeting, MeetingStatus
from bot.domain.meetings.calendars import (
    Calendar,
    CalendarMethod,
    Invitation,
    organiser_of,
)
from templates.common.text import safe_url
lazy from templates.meetings import ical

# A calendar holds at least one component (RFC 5545, 3.4): a zone, in any year.
_EMPTY = {"UTC": [2026]}
_SHOWN = {AgendaState.ACCEPTED, AgendaState.DONE}
_STATUS = {MeetingStatus.PLANNED: "TENTATIVE", MeetingStatus.CANCELLED: "CANCELLED"}
_INVITED = {"role": "REQ-PARTICIPANT", "partstat": "NEEDS-ACTION", "rsvp": "FALSE"}
# Outlook offers Accept even when no reply is requested.
CALENDAR_REPLY = "Accepting or declining in your calendar doesn't tell the group."


def ics_file(invitation: Invitation, *, mail_from: str | None = None) -> bytes:
    """Return the .ics file for one meeting."""
    return _serialise(invitation.method, [invitation], mail_from)


def feed(calendar: Calendar, *, mail_from: str | None = None) -> bytes:
    """Return a subscribable calendar. The same entries always give the same bytes."""
    name = normalise_line(calendar.sig.name)
    return _serialise(CalendarMethod.PUBLISH, calendar.entries, mail_from, name)


def _serialise(
    method: CalendarMethod,
    entries: Sequence[Invitation],
    mail_from: str | None,
    name: str | None = None,
) -> bytes:
    """Serialise the entries with a definition of each time zone that they use."""
    years: dict[str, list[int]] = {} if entries else _EMPTY
    for meeting in (entry.meeting for entry in entries if _wall_zone(entry.meeting)):
        years.setdefault(meeting.zone, []).append(meeting.starts_local.year)
    events = [_event(entry, mail_from) for entry in entries]
    return ical.serialise(method.value, events, years=years, name=name)


def _event(invitation: Invitation, mail_from: str | None) -> dict[str, Any]:
    """Return an event's properties. No RSVP is requested, as we read no email.

    A published event has no attendee (RFC 5546, 3.2.1), nor does its cancellation
    (4.1.3). A request has one (3.2.2), and so does its cancellation (3.2.5).
    """
    meeting = invitation.meeting
    sig = invitation.sig
    attendee = invitation.attendee
    zone = _wall_zone(meeting) or UTC
    address = _safe_url(meeting.join_url)
    # Parameters have no escape for a double quote (RFC 5545, 3.2).
    name = normalise_line(sig.name).replace('"', "'")
    optional = {
        "location": " / ".join(filter(None, (normalise_line(meeting.place), address))),
        "url": address,
        "description": normalise(_description(invitation)),
        "attendee": attendee and (f"mailto:{attendee}", _INVITED),
    }
    return {
        "uid": normalise_line(invitation.uid),
        "sequence": invitation.sequence,
        "dtstamp": _utc_seconds(invitation.created_at),
        "last-modified": _utc_seconds(invitation.changed_at),
        "dtstart": meeting.starts_at.astimezone(zone),
        "dtend": meeting.ends_at.astimezone(zone),
        "summary": normalise_line(meeting.title) or meeting.ref,
        "status": _STATUS.get(meeting.status, "CONFIRMED"),
        "transp": "TRANSPARENT" if meeting.is_cancelled else "OPAQUE",
        "organizer": (f"mailto:{organiser_of(sig, mail_from)}", {"cn": name}),
    } | {name: value for name, value in optional.items() if value}


def _utc_seconds(moment: datetime) -> datetime:
    return moment.astimezone(UTC).replace(microsecond=0)


def _wall_zone(meeting: Meeting) -> ZoneInfo | None:
    """Return the meeting's time zone if its local start and end are unambiguous.

    The zone must be installed and must reproduce the stored start time. Calendar apps
    disagree about hours that are skipped or repeated when the clocks change.
    """
    try:
        zone = ZoneInfo(meeting.zone)
    except ZoneInfoNotFoundError, ValueError, OSError:
        return None
    ends = meeting.starts_at.astimezone(zone), meeting.ends_at.astimezone(zone)
    is_plain = all(
        t.utcoffset() == t.replace(fold=1 - t.fold).utcoffset() for t in ends
    )
    is_stored = ends[0].replace(tzinfo=None) == meeting.starts_local
    return zone if is_plain and is_stored else None


def _safe_url(url: str) -> str:
    """Return a safe http(s) URL or an empty string, since a URI cannot escape CRLF."""
    address = safe_url(url)
    return "" if address.startswith("mailto:") else address


def _description(invitation: Invitation) -> str:
    meeting = invitation.meeting
    parts = [f"{normalise_line(invitation.sig.name)}, meeting {meeting.ref}"]
    if meeting.is_cancelled:
        parts.append(f"Cancelled. {normalise(meeting.cancelled_reason)}".strip())
    elif address := _safe_url(meeting.join_url):
        parts.append(f"Join: {address}")
    if invitation.method is CalendarMethod.REQUEST:
        # Not the link itself, since colleagues can often read a calendar.
        parts.append(f"{CALENDAR_REPLY} The invitation email says how to reply.")
    return "\n".join(["\n\n".join(parts), *agenda_lines(meeting)])


def agenda_lines(meeting: Meeting) -> list[str]:
    """Return the agenda as plain text after an empty line, if there is one."""
    items = enumerate((item for item in meeting.agenda if item.state in _SHOWN), 1)
    lines = [f"{n}. {normalise_line(i.title)} ({i.minutes} min)" for n, i in items]
    return ["", "Agenda", *lines] if lines else []
