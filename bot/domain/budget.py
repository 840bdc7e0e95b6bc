"""The limit on private messages: one unasked message per person, group and week.

Answers, news about somebody's own contributions, and whatever is assigned to them
(actions, reviews, minutes, a chair's decisions) do not count. A new kind of nudge
belongs in one of the two sets below.
"""

from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.domain.outbox import MessageKind

# The weekly summary asks these itself, for as long as they are unanswered.
SUMMARISED = frozenset(
    {
        MessageKind.MEETING_NUDGE,
        MessageKind.POLL_REMINDER,
        MessageKind.CALL_ASKED,
        MessageKind.CALL_REMINDER,
    }
)
# These wait for the next week, and are then sent as part of its summary or alone.
DEFERRED = frozenset({MessageKind.PRACTICE_QUESTION, MessageKind.PRACTICE_PERMISSION})
UNASKED = frozenset({MessageKind.ACTION_DIGEST, *SUMMARISED, *DEFERRED})
# What the delivery log says of a message that was not sent on its own.
HELD_BACK = "left to the weekly summary"
WEEK = timedelta(weeks=1)


def week_start(moment: datetime, zone: ZoneInfo) -> datetime:
    """Return when the reader's week began: Monday at midnight, in UTC."""
    day = moment.astimezone(zone).date()
    monday = day - timedelta(days=day.weekday())
    return datetime.combine(monday, time(), zone).astimezone(UTC)
