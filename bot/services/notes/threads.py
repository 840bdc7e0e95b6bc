"""Save the replies in a meeting's Slack threads as its notes."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from bot.domain.meetings import MinutesStatus
from bot.domain.minutes import Note
from bot.domain.outbox import MessageKind, MessageState
from bot.domain.permissions import Permission
from bot.domain.text import normalise
from bot.services import holding, rsvps
from bot.services.work import Asked, reads, saves
from storage import minutes as rows
from storage import outbox

_OWN_THREADS = (MessageKind.MEETING_STARTED, MessageKind.MEETING_ENDED)
_GATHERING = timedelta(minutes=15)


@dataclass(frozen=True, slots=True, kw_only=True)
class Thread:
    """A message about a meeting; its replies from ``since`` on are notes."""

    channel: str
    ts: str
    since: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Reply:
    """A thread reply. ``source`` identifies the Slack message."""

    source: str
    user_id: str
    text: str


@reads(Permission.READ_MINUTES)
def of_meeting(work: Asked, *, number: int) -> tuple[Thread, ...]:
    """Return the threads to read, or none once the minutes are approved.

    Only minute-takers collect replies. Under an invitation or reminder, replies from
    before the meeting are about attendance and are ignored.
    """
    if not work.may(Permission.WRITE_MINUTES):
        return ()
    meeting = holding.current(work, number)
    if meeting.minutes_status is MinutesStatus.APPROVED:
        return ()
    posted = outbox.MESSAGES.all(
        work.session,
        sig_id=work.sig.id,
        object_id=meeting.id,
        kind=(*_OWN_THREADS, *rsvps.SHOWN_IN),
        state=MessageState.SENT,
    )
    start = (meeting.began_at or meeting.starts_at) - _GATHERING
    return tuple(
        Thread(
            channel=each.channel_id,
            ts=each.ts,
            since=None if each.kind in _OWN_THREADS else start,
        )
        for each in posted
        if each.channel_id and each.ts and each.thread_key is None
    )


@saves(Permission.WRITE_MINUTES)
def keep(work: Asked, *, number: int, replies: Iterable[Reply]) -> int:
    """Store replies as notes, each once; return how many are new or edited."""
    rows.lock(work.session, work.sig.id, number)
    meeting, changed = holding.current(work, number), 0
    people = {each.person.user_id: each.person.id for each in work.roster()}
    for each in replies:
        text, source = normalise(each.text), f"reply:{meeting.id}:{each.source}"
        existing = rows.by_source(work.session, source)
        if not text or (existing and existing.text == text):
            continue
        if existing:
            rows.save(work.session, replace(existing, text=text))
        else:
            new = Note(
                meeting_id=meeting.id, text=text, author_id=people.get(each.user_id)
            )
            rows.add(work.session, new, source=source)
        changed += 1
    return changed
