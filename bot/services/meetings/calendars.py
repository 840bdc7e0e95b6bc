"""Send a meeting's calendar file: with announcements, on request and by email.

Each outbox key contains the meeting's sequence number, so every change sends one file
and a superseded file is never sent.
"""

from dataclasses import replace
from datetime import date, datetime, timedelta

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.outbox import (
    FILE,
    MessageKind,
    MessageState,
    OutboxMessage,
    mailbox,
    person_of,
)
from bot.domain.common.permissions import Permission, may
from bot.domain.common.text import digest
from bot.domain.meetings import Meeting
from bot.domain.meetings.calendars import (
    CalendarFileRequest,
    Invitation,
    SeriesDates,
    needs_calendar_update,
    uid_of,
)
from bot.domain.meetings.keys import CalendarKey
from bot.domain.meetings.recurrence import Series
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
)
from bot.services.meetings.lookup import (
    get_by_id,
    meeting_loader,
    resolve_meeting,
    series_of,
)
from storage.common import outbox
from storage.common.database import Database
from storage.group import mailboxes as mailbox_rows
from storage.group import members as member_rows
from storage.meetings import calendars as calendar_rows
from storage.meetings import records as meeting_rows
from storage.meetings import series as series_rows
from storage.meetings.calendars import EmailRecipient

# A meeting in a series is announced and emailed this long in advance.
_ANNOUNCED_BEFORE = timedelta(weeks=2)
_ANNOUNCED_EARLY = timedelta(weeks=4)
# An earlier meeting often has the same slot, give or take a clock change. The
# announcement waits for its end, so that nobody mistakes one for the other.
_CLOCK_CHANGE = timedelta(hours=1)
_NOTE = MessageKind.MEETING_FILE_NOTE
_MAIL = MessageKind.MEETING_MAIL
_SERIES_MAIL = MessageKind.SERIES_MAIL
_ACTIVE_STATES = (MessageState.PENDING, MessageState.CLAIMED, MessageState.SENT)


def announced_at(
    meeting: Meeting, *, now: datetime, series: Series | None = None
) -> datetime:
    """Return when a meeting is announced: now, or two weeks ahead in a series.

    It is four weeks ahead for the first meeting, whose invitation announces the series,
    and if one of the reminders would otherwise come before the invitation.
    """
    if meeting.series_id is None:
        return now
    notice = _ANNOUNCED_EARLY
    if series and meeting.occurs_on != series.starts_on:
        earliest = timedelta(minutes=max(series.lead_times, default=0))
        if earliest < _ANNOUNCED_BEFORE:
            notice = _ANNOUNCED_BEFORE
    return max(now, meeting.ends_at - notice + _CLOCK_CHANGE)


def attach_file(work: UnitOfWork, meeting: Meeting, *, notice: OutboxMessage) -> None:
    """Attach a meeting's calendar file to the thread of an announcement.

    Also sends it to everyone who requested an earlier file, and to email guests. Call
    this in the transaction of the change; it is idempotent.
    """
    calendar_rows.ensure_uid(work.session, meeting.id, uid_of(work.sig, meeting))
    if notice.recipient:  # a group may have no channel yet
        _send_file(work, meeting, notice, key=_key(meeting, "ics", "channel"))
    subscribers = calendar_rows.recipients(
        work.session, meeting.id, _NOTE, _ACTIVE_STATES
    )
    for user_id in sorted(subscribers):
        send_to_user(work, meeting, user_id=user_id, due=notice.due_at, request_key="")
    for guest in calendar_rows.email_recipients(work.session, work.sig.id):
        _mail(work, meeting, guest, due=notice.due_at)


def send_to_user(
    work: UnitOfWork, meeting: Meeting, *, user_id: str, due: datetime, request_key: str
) -> bool:
    """Send someone a short note and the calendar file by direct message.

    ``request_key`` distinguishes one request from another, and is empty for an update.

    Returns:
        False if this request was made before.
    """
    delivery = f"{user_id}:{request_key}"
    key = _key(meeting, "ics", delivery)
    is_new = outbox.by_key(work.session, key) is None
    until = _expires_at(meeting, due)
    note = work.enqueue(_NOTE, meeting.id, to=user_id, key=key, due=due, until=until)
    _send_file(work, meeting, note, key=_key(meeting, "ics", f"{delivery}:file"))
    return is_new


def _mail(
    work: UnitOfWork, meeting: Meeting, guest: EmailRecipient, *, due: datetime
) -> None:
    """Email a guest a meeting that they are invited to, once per change."""
    person_id = guest.member.person.id
    invited_to = guest.member.membership.meetings
    if invited_to is not None and meeting.number not in invited_to:
        return
    key = _key(meeting, "mail", str(person_id))
    until = _expires_at(meeting, due)
    mailbox_rows.ensure(work.session, work.sig.id, person_id)
    # Revive an email that was cancelled while the guest was not invited.
    calendar_rows.revive(work.session, key, due=due)
    work.enqueue(
        _MAIL, meeting.id, to=mailbox(person_id), key=key, due=due, until=until
    )


def catch_up(work: UnitOfWork, guest: EmailRecipient) -> None:
    """Email a new guest the meetings and series announced, and schedule the rest."""
    person_id = guest.member.person.id
    first_due: dict[int, datetime] = {}
    for meeting in meeting_rows.all_meetings(work.session, work.sig.id):
        if not needs_calendar_update(meeting, now=work.now):
            continue
        due = announced_at(meeting, now=work.now, series=series_of(work, meeting))
        if meeting.is_upcoming or _was_sent(work, _MAIL, [meeting.id], person_id):
            _mail(work, meeting, guest, due=due)
        series_id = meeting.series_id
        if series_id and meeting.is_upcoming and _may_see(work, meeting, person_id):
            series_id = series_rows.part_ids(work.session, work.sig.id, series_id)[0]
            first_due[series_id] = min(due, first_due.get(series_id, due))
    for series_id, due in first_due.items():
        if due > work.now:  # or else an invitation lists the dates
            mail_series(work, series_id, guest)


def mail_series(work: UnitOfWork, series_id: int, guest: EmailRecipient) -> None:
    """Email someone a series' dates; again only if its end or their access changes."""
    person_id = guest.member.person.id
    series = series_rows.find(work.session, work.sig.id, id=series_id)
    state = digest(f"{series and series.ends_on}:{guest.member.membership.meetings}")
    key = f"series:{series_id}:mail:{state[:8]}:{person_id}"
    mailbox_rows.ensure(work.session, work.sig.id, person_id)
    calendar_rows.revive(work.session, key, due=work.now)
    work.enqueue(_SERIES_MAIL, series_id, to=mailbox(person_id), key=key)


@message_loader
def load_series_email(
    work: UnitOfWork, message: OutboxMessage
) -> tuple[SeriesDates, str] | None:
    """Load a series' dates and the address to email them to, if there are any."""
    person_id = person_of(message.recipient)
    guest = _email_recipient(work, person_id)
    dates = _series_dates(work, message.object_id, guest) if guest else None
    if guest and dates and (dates.meetings or dates.cancelled):
        return dates, guest.email
    return None


def _email_recipient(work: UnitOfWork, person_id: int) -> EmailRecipient | None:
    guests = calendar_rows.email_recipients(work.session, work.sig.id)
    return next((g for g in guests if g.member.person.id == person_id), None)


def _series_dates(
    work: UnitOfWork, series_id: int | None, guest: EmailRecipient
) -> SeriesDates | None:
    series = series_rows.find(work.session, work.sig.id, id=series_id or 0)
    if series is None:
        return None
    person_id = guest.member.person.id
    parts = series_rows.part_ids(work.session, work.sig.id, series.id)
    meetings = meeting_rows.all_meetings(work.session, work.sig.id, series_id=parts)
    ahead = [
        meeting
        for meeting in sorted(meetings, key=lambda m: m.starts_at)
        if meeting.starts_at > work.now and _may_see(work, meeting, person_id)
    ]
    last = series.ends_on or date.max
    own = [meeting for meeting in ahead if meeting.series_id == series.id]
    ended = [m for m in own if m.is_cancelled and (m.occurs_on or last) > last]
    # Those with another reason were cancelled on an earlier occasion.
    ended = [m for m in ended if m.cancelled_reason == ended[0].cancelled_reason]
    upcoming = tuple(meeting for meeting in ahead if meeting.is_upcoming)
    has_one_rule = all(meeting in own for meeting in upcoming)
    is_known = _knows_series(work, series.id, person_id)
    first = next((meeting for meeting in own if meeting.is_upcoming), None)
    sees_all = guest.member.membership.meetings is None
    return SeriesDates(
        sig=work.sig,
        title=series.title,
        rule=series if has_one_rule and sees_all else None,
        meetings=upcoming,
        cancelled=tuple(ended) if is_known else (),
        rescheduled_from=first if is_known and series.replaces_id else None,
    )


def _knows_series(work: UnitOfWork, series_id: int | None, person_id: int) -> bool:
    """Whether someone was emailed a series' dates, alone or in an invitation."""
    if series_id is None:
        return False
    parts = series_rows.part_ids(work.session, work.sig.id, series_id)
    if _was_sent(work, _SERIES_MAIL, parts, person_id):
        return True
    meetings = meeting_rows.all_meetings(work.session, work.sig.id, series_id=parts)
    return _was_sent(work, _MAIL, [meeting.id for meeting in meetings], person_id)


def _was_sent(
    work: UnitOfWork, kind: MessageKind, record_ids: list[int], person_id: int
) -> bool:
    where = {"kind": kind, "object_id": record_ids, "recipient": mailbox(person_id)}
    return bool(outbox.MESSAGES.first(work.session, state=MessageState.SENT, **where))


@meeting_loader
def load_file(
    work: UnitOfWork, meeting: Meeting, message: OutboxMessage
) -> Invitation | None:
    """Load a calendar file, or return None if it should no longer be sent.

    That is the case if the meeting has changed or started, or the recipient may no
    longer see it.
    """
    return (
        invitation_of(work, meeting)
        if _is_deliverable(work, meeting, message)
        else None
    )


@meeting_loader
def load_note(
    work: UnitOfWork, meeting: Meeting, message: OutboxMessage
) -> Meeting | None:
    """Load the meeting for the note above a calendar file, if that is sent."""
    return meeting if _is_deliverable(work, meeting, message) else None


@meeting_loader
def load_email(
    work: UnitOfWork, meeting: Meeting, message: OutboxMessage
) -> tuple[Invitation, str] | None:
    """Load an invitation and its email address, or return None if it is obsolete.

    A cancellation is only sent to people who received the invitation or its date.
    """
    if not _is_current(work, meeting, message):
        return None
    person_id = person_of(message.recipient)
    guest = _email_recipient(work, person_id)
    if guest is None or not _may_see(work, meeting, person_id):
        return None
    is_invited = _was_sent(work, _MAIL, [meeting.id], person_id)
    is_known = is_invited or _knows_series(work, meeting.series_id, person_id)
    if meeting.is_cancelled and not is_known:
        return None
    invitation = replace(
        invitation_of(work, meeting),
        attendee=guest.email,
        is_first=not is_invited,
        is_moved=is_known and not is_invited and meeting.moved_from is not None,
        series=None if is_invited else _series_dates(work, meeting.series_id, guest),
    )
    return invitation, guest.email


def invitation_of(work: UnitOfWork, meeting: Meeting) -> Invitation:
    """Return the current calendar event for a meeting."""
    return Invitation(
        meeting=meeting,
        sig=work.sig,
        uid=uid_of(work.sig, meeting),
        created_at=work.now,
        changed_at=calendar_rows.changed_at(work.session, work.sig.id)[meeting.id],
    )


def _send_file(
    work: UnitOfWork, meeting: Meeting, notice: OutboxMessage, *, key: str
) -> None:
    work.enqueue(
        MessageKind.MEETING_FILE,
        meeting.id,
        to=f"{FILE}:{notice.recipient}",
        key=key,
        due=notice.due_at,
        until=_expires_at(meeting, notice.due_at),
        thread_key=notice.key,
    )


def _expires_at(meeting: Meeting, due: datetime) -> datetime:
    return max(meeting.starts_at, due + timedelta(hours=1))


def _key(meeting: Meeting, medium: str, delivery: str) -> str:
    key = CalendarKey(
        meeting_id=meeting.id,
        medium=medium,
        sequence=meeting.sequence,
        delivery=delivery,
    )
    return str(key)


def _is_current(work: UnitOfWork, meeting: Meeting, message: OutboxMessage) -> bool:
    """Whether the meeting has neither started nor changed since the key was created."""
    key = CalendarKey.parse(message.key)
    is_same = key.meeting_id == meeting.id and key.sequence == meeting.sequence
    return is_same and needs_calendar_update(meeting, now=work.now)


def _is_deliverable(work: UnitOfWork, meeting: Meeting, message: OutboxMessage) -> bool:
    """Whether the file is current and goes to the channel or someone who may see it."""
    if not _is_current(work, meeting, message):
        return False
    recipient = message.recipient.removeprefix(f"{FILE}:")
    if recipient[0] not in "UW":
        return True
    people = member_rows.in_group(work.session, work.sig.id, user_id=recipient)
    return any(_may_see(work, meeting, person.id) for person in people)


def _may_see(work: UnitOfWork, meeting: Meeting, person_id: int) -> bool:
    actor = member_rows.actor(work.session, work.sig.id, person_id)
    return (
        actor is not None
        and may(actor, Permission.READ_MEETINGS, today=work.today)
        and actor.may_attend(meeting.number)
    )


def group_of(db: Database, meeting_id: int) -> int | None:
    """Return a meeting's group id, which buttons in direct messages do not carry."""
    with db.read() as session:
        row = meeting_rows.find_by_id(session, meeting_id)
    return row[0] if row else None


@command(Permission.READ_MEETINGS)
def request_file(work: UserUnitOfWork, *, meeting_id: int) -> CalendarFileRequest:
    """Send the caller a meeting's calendar file by direct message.

    It is sent at most once a day unless the agenda has changed. Other changes are sent
    automatically.
    """
    missing = "That meeting no longer exists in this group."
    return _send_to_caller(work, get_by_id(work, meeting_id, missing=missing))


@command(Permission.READ_MEETINGS)
def request_named_file(work: UserUnitOfWork, *, text: str) -> CalendarFileRequest:
    """Send the caller the file of the meeting called ``M-4``, or ``next``."""
    return _send_to_caller(work, resolve_meeting(work, text))


def _send_to_caller(work: UserUnitOfWork, meeting: Meeting) -> CalendarFileRequest:
    if meeting.is_cancelled or not needs_calendar_update(meeting, now=work.now):
        problem = (
            "has been cancelled"
            if meeting.is_cancelled
            else "has already started or ended"
        )
        message = (
            f"{meeting.ref} {problem}, so there's nothing to add to your calendar."
        )
        raise InvalidInputError({"meeting": message})
    calendar_rows.ensure_uid(work.session, meeting.id, uid_of(work.sig, meeting))
    user_id = str(work.caller.person.user_id)
    request_key = f"{work.today}:{invitation_of(work, meeting).sequence}"
    is_new = send_to_user(
        work, meeting, user_id=user_id, due=work.now, request_key=request_key
    )
    return CalendarFileRequest(meeting=meeting, is_new=is_new)
