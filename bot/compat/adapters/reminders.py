"""Former reminders: of open actions before a meeting, and daily of its minutes."""

from calendar import SATURDAY
from collections.abc import Iterable, Iterator
from datetime import date, datetime, time, timedelta
from itertools import count, pairwise

from sqlmodel import Session

from bot.domain.actions import ActionItem
from bot.domain.actions.lists import OpenActions
from bot.domain.common.outbox import OutboxMessage
from bot.domain.group.models import Sig
from bot.domain.meetings import Meeting
from bot.domain.meetings.reminders import (
    MINUTES_DUE,
    MINUTES_FLAGGED_FOR,
    PlannedMessage,
    ReminderMeeting,
    lacks_minutes,
)
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from storage.actions import records as action_rows
from storage.common.conditions import After
from storage.meetings import records as meeting_rows
from templates.actions import formatting as action_formatting
from templates.common.messages import (
    SECTION_LIMIT,
    Post,
    blocks_of,
    fallback_text,
    truncate_list,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import tally

_TITLE = 220
_TITLES = 10


@message_loader
def load_open_actions(work: UnitOfWork, _: OutboxMessage) -> OpenActions:
    """Return the group's open actions, for a meeting reminder."""
    stored = action_rows.all_actions(work.session, work.sig.id)
    actions = sorted(
        (item for item in stored if item.is_open), key=lambda item: item.sort_key
    )
    return OpenActions(actions=tuple(actions), today=work.today)


def with_open_actions(post: Post, summary: OpenActions) -> Post:
    """Append the open actions to a meeting reminder, without naming their owners."""
    if not summary.actions:
        return post
    titles = [
        f"• *{item.ref}* {truncate(mrkdwn(item.title), _TITLE)}{more}"
        for item, more in distinct(summary.actions)
    ]
    lines = truncate_list(titles, _TITLES, "… and {} more: `/action list`")
    text = fallback_text(
        f"*Open actions:* {_numbers(summary)}.", *lines, limit=SECTION_LIMIT
    )
    return Post(text=f"{post.text}\n{text}", blocks=blocks_of(post.blocks, text))


def _numbers(actions: OpenActions) -> str:
    """Summarise the gaps as counts, so that no one is singled out."""
    gaps = {
        "overdue": actions.overdue,
        "without an owner": actions.without_owner,
        "without a due date": actions.without_date,
    }
    summary = tally(gaps)
    return (
        f"{len(actions.actions)} ({summary})" if summary else str(len(actions.actions))
    )


def nags(
    occasion: ReminderMeeting,
    sig: Sig,
    *,
    reader_id: int,
    zone: str | None,
    now: datetime,
) -> Iterator[PlannedMessage]:
    """Yield the current and the next daily reminder of missing minutes."""
    last = occasion.ends_at + MINUTES_FLAGGED_FOR
    if not lacks_minutes(occasion) or now > last:
        return
    mornings = _working_mornings(sig, zone, occasion.ends_at + MINUTES_DUE)
    for (day, due), (_, until) in pairwise(mornings):
        if until > now and due <= last:
            key = f"meeting:{occasion.id}:minutes:{day}:{reader_id}"
            yield PlannedMessage(key=key, due_at=due, not_after=until)
        if due > now:
            return


def _working_mornings(
    sig: Sig, zone: str | None, since: datetime
) -> Iterator[tuple[date, datetime]]:
    local = sig.zone_for(zone)
    for number in count():
        day = since.astimezone(local).date() + timedelta(days=number)
        due = sig.after_quiet_hours(datetime.combine(day, time(9), local), zone)
        if day.weekday() < SATURDAY and due >= since:
            yield day, due


def distinct(actions: Iterable[ActionItem]) -> list[tuple[ActionItem, str]]:
    """Return each distinct task once, with a suffix that counts its owners."""
    return [
        (first, f" ({len(rest) + 1} owners)" if rest else "")
        for first, *rest in action_formatting.by_task(actions)
    ]


def meetings_between(
    session: Session, sig_id: int, after: datetime, until: datetime
) -> tuple[Meeting, ...]:
    """Return the meetings that start between two moments."""
    later = meeting_rows.all_meetings(session, sig_id, starts_at=After(after))
    return tuple(meeting for meeting in later if meeting.starts_at <= until)
