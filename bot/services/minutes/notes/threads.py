"""Save the replies in a meeting's Slack threads as its notes."""

import glob
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from fnmatch import fnmatchcase

from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Permission
from bot.domain.common.personal_data.privacy import REDACTED
from bot.domain.common.text import normalise
from bot.domain.meetings import MinutesStatus
from bot.domain.minutes import Note
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.meetings import rsvps
from bot.services.minutes import live
from bot.services.minutes.notes import erased
from storage.common import audit
from storage.minutes import records as minutes_rows

_OWN_THREADS = (MessageKind.MEETING_STARTED, MessageKind.MEETING_ENDED)
_EARLY_REPLIES = timedelta(minutes=15)
_MAX_GAP = 40


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingThread:
    """A message about a meeting; its replies from ``since`` on are notes."""

    channel: str
    ts: str
    since: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ThreadReply:
    """A thread reply. ``source`` identifies the Slack message."""

    source: str
    user_id: str
    text: str


@query(Permission.READ_MINUTES)
def list_threads(work: UserUnitOfWork, *, number: int) -> tuple[MeetingThread, ...]:
    """Return the threads to read, or none once the minutes are approved.

    Only minute-takers collect replies. Under an invitation or reminder, replies from
    before the meeting are about attendance and are ignored.
    """
    if not work.may(Permission.WRITE_MINUTES):
        return ()
    meeting = live.get_meeting(work, number)
    if meeting.minutes_status is MinutesStatus.APPROVED:
        return ()
    posted = work.find_messages(
        object_id=meeting.id,
        kind=(*_OWN_THREADS, *rsvps.SHOWN_IN),
        state=MessageState.SENT,
    )
    start = (meeting.began_at or meeting.starts_at) - _EARLY_REPLIES
    threads = []
    for message in posted:
        if not message.channel_id or not message.ts or message.thread_key is not None:
            continue
        since = None if message.kind in _OWN_THREADS else start
        threads.append(
            MeetingThread(channel=message.channel_id, ts=message.ts, since=since)
        )
    return tuple(threads)


@command(Permission.WRITE_MINUTES)
def save_replies(
    work: UserUnitOfWork,
    *,
    number: int,
    replies: Iterable[ThreadReply],
    names: SlackNames | None = None,
) -> int:
    """Store replies as notes, each once; return how many are new or edited."""
    minutes_rows.lock(work.session, work.sig.id, number)
    meeting = live.get_meeting(work, number)
    changed = 0
    people = {m.person.user_id: m.person.id for m in work.roster()}
    start = (meeting.began_at or meeting.starts_at) - _EARLY_REPLIES
    is_old = audit.has_event_since(work.session, work.sig.id, "erased", start)
    for reply in replies:
        text = normalise(reply.text)
        source = f"reply:{meeting.id}:{reply.source}"
        existing = minutes_rows.note_by_source(work.session, source)
        if not text or (existing and existing.text == text):
            continue
        if is_old:
            if existing and _is_stored_as(text, existing.text):
                continue
            text = erased.redact(work, text, names or {}, is_old=True)
        if existing:
            minutes_rows.update_note(work.session, replace(existing, text=text))
        else:
            new = Note(
                meeting_id=meeting.id, text=text, author_id=people.get(reply.user_id)
            )
            minutes_rows.add_note(work.session, new, source=source)
        changed += 1
    return changed


def _is_stored_as(reply: str, note: str) -> bool:
    """Whether a note is this reply, apart from any names erased from the note."""
    parts = (glob.escape(part) for part in note.split(REDACTED))
    # A gap at the end would also match whatever an edit has added.
    has_grown = len(reply) > len(note) + _MAX_GAP * note.count(REDACTED)
    return not has_grown and fnmatchcase(reply, "*".join(parts))
