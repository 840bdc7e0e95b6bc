"""The direct message limit: one unsolicited message per person, group and week.

Replies, updates on someone's own contributions, and anything assigned to them (actions,
reviews, minutes, a chair's decisions) do not count. Nor do the surveys and requests for
practices that a chair sends. A new kind of reminder belongs in one of the sets below.
"""

from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.domain.common.outbox import MessageKind

# The weekly digest includes these for as long as they are unanswered.
SUMMARISED = frozenset(
    {MessageKind.MEETING_NUDGE, MessageKind.POLL_REMINDER, MessageKind.CALL_REMINDER}
)
# These are deferred to the next week, then sent in its digest or on their own.
DEFERRED = frozenset({MessageKind.PRACTICE_QUESTION, MessageKind.PRACTICE_PERMISSION})
UNSOLICITED = frozenset({MessageKind.ACTION_DIGEST, *SUMMARISED, *DEFERRED})
WEEK = timedelta(weeks=1)


def week_start(moment: datetime, zone: ZoneInfo) -> datetime:
    """Return the start of the reader's week (Monday at midnight), in UTC."""
    day = moment.astimezone(zone).date()
    monday = day - timedelta(days=day.weekday())
    return datetime.combine(monday, time(), zone).astimezone(UTC)
