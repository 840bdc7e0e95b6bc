"""The properties allowed for each method (RFC 5546, 3.2.1, 3.2.2 and 3.2.5).

Properties that may occur any number of times, or that the RFC's tables do not mention,
are omitted.
"""

from collections import Counter

_MANY = 99
_ONCE, _MAYBE, _NEVER, _SOME = (1, 1), (0, 1), (0, 0), (1, _MANY)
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
