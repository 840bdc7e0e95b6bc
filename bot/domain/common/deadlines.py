"""The day and time by which a deadline is known."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo


def local_deadline(closes_at: datetime, zone: str) -> datetime:
    """Return a deadline in local time; midnight is 23:59 on the day that it ends."""
    local = closes_at.astimezone(ZoneInfo(zone))
    before = (closes_at - timedelta(minutes=1)).astimezone(ZoneInfo(zone))
    return local if before.date() == local.date() else before
