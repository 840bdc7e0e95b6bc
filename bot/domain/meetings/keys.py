"""Outbox keys of a meeting's reminders, calendar files and attendance counts."""

from datetime import datetime

from bot.domain.common.typed_keys import TypedKey


class ReminderKey(
    TypedKey,
    template="meeting:{meeting_id}:reminder:{minutes}:{starts_at}[:to:{person_id}]",
):
    """A reminder that is due ``minutes`` before a meeting; an email has a person."""

    meeting_id: int
    minutes: int
    starts_at: datetime
    person_id: int | None = None


class CalendarKey(
    TypedKey, template="meeting:{meeting_id}:{medium}:{sequence}:{delivery}"
):
    """One version of a meeting's calendar file, or the note above it.

    ``medium`` is ``ics`` in Slack and ``mail`` by email. ``delivery`` identifies the
    recipient and, if they asked for the file, their request.
    """

    meeting_id: int
    medium: str
    sequence: int
    delivery: str


class RsvpRefreshKey(TypedKey, template="{original}:answers:{batch}"):
    """An update of the attendance counts in a posted announcement or reminder."""

    original: str
    batch: int


def reminder_minutes_of(key: str) -> int | None:
    """Return the lead time in the key of a reminder, or of an update of one."""
    refresh = RsvpRefreshKey.match(key)
    reminder = ReminderKey.match(refresh.original if refresh else key)
    return reminder.minutes if reminder else None
