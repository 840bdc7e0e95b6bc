"""Simulates how a calendar client processes invitations (RFC 5546, 2.1.5)."""

from collections import Counter
from datetime import UTC

import icalendar
import recurring_ical_events

# The properties allowed for each method (RFC 5546, 3.2.1, 3.2.2 and 3.2.5). Those that
# may occur any number of times, or that the RFC's tables do not mention, are omitted.
_MANY = 99
_ONCE = (1, 1)
_MAYBE = (0, 1)
_NEVER = (0, 0)
_SOME = (1, _MANY)
_ALL = {
    **dict.fromkeys(("DTSTAMP", "ORGANIZER", "UID"), _ONCE),
    **dict.fromkeys(("CLASS", "CREATED", "DESCRIPTION", "DTEND", "DURATION"), _MAYBE),
    **dict.fromkeys(("GEO", "LAST-MODIFIED", "LOCATION", "PRIORITY"), _MAYBE),
    **dict.fromkeys(("RRULE", "STATUS", "TRANSP", "URL", "SEQUENCE"), _MAYBE),
    **dict.fromkeys(("RECURRENCE-ID", "REQUEST-STATUS"), _NEVER),
}
PRESENCE = {
    "PUBLISH": _ALL | {"DTSTART": _ONCE, "SUMMARY": _ONCE, "ATTENDEE": _NEVER},
    "REQUEST": _ALL | {"DTSTART": _ONCE, "SUMMARY": _ONCE, "ATTENDEE": _SOME},
    "CANCEL": _ALL
    | {"DTSTART": _MAYBE, "SUMMARY": _MAYBE, "SEQUENCE": _ONCE, "ATTENDEE": (0, _MANY)},
}
STATUS = {
    "PUBLISH": {"TENTATIVE", "CONFIRMED", "CANCELLED"},
    "REQUEST": {"TENTATIVE", "CONFIRMED"},
    "CANCEL": {"CANCELLED"},
}


def parse(data):
    """Parse a file strictly, failing on any parser error or method violation."""
    calendar = icalendar.Calendar.from_ical(data)
    assert not calendar.errors
    assert all(not event.errors for event in calendar.walk("VEVENT"))
    check_method(calendar)
    return calendar


def instants(data):
    """Return the sorted start and end times of a file's events, in UTC."""
    events = recurring_ical_events.of(parse(data)).between((1990,), (2060,))
    return sorted(
        (event.start.astimezone(UTC), event.end.astimezone(UTC)) for event in events
    )


class CalendarClient:
    """Keeps, per UID, the event with the highest SEQUENCE, then the latest DTSTAMP."""

    def __init__(self):
        self.entries = {}

    def receive(self, data):
        calendar = parse(data)
        for event in calendar.walk("VEVENT"):
            uid = str(event["UID"])
            existing = self.entries.get(uid)
            if existing is None or _rank(event) >= _rank(existing):
                self.entries[uid] = event

    def subscribe(self, data):
        """Replace all events with those of a feed."""
        self.entries.clear()
        self.receive(data)

    @property
    def start_times(self):
        """The start times of the events that are not cancelled, in UTC."""
        return sorted(
            event.start.astimezone(UTC)
            for event in self.entries.values()
            if str(event["STATUS"]) != "CANCELLED"
        )


def _rank(event):
    return int(event["SEQUENCE"]), event["DTSTAMP"].dt


def check_method(calendar):
    """Validate a calendar against the rules for its method."""
    method = str(calendar["METHOD"])
    for event in calendar.walk("VEVENT"):
        counts = Counter(name for name, _ in event.property_items(recursive=False))
        for name, (minimum, maximum) in PRESENCE[method].items():
            assert minimum <= counts[name] <= maximum, (method, name, counts[name])
        assert {"DTEND", "DURATION"} != set(event) & {"DTEND", "DURATION"}
        assert str(event["STATUS"]) in STATUS[method]
        if method == "CANCEL":
            assert int(event["SEQUENCE"]) > 0
            assert event.walk("VALARM") == []
