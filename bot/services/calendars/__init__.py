"""Send a meeting's calendar file: with announcements, on request and by email.

Each outbox key contains the meeting's sequence number, so every change sends one file
and a superseded file is never sent.
"""

from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain import outbox as messages
from bot.domain.calendars import Given, Invitation, is_told, uid_of
from bot.domain.errors import InvalidInputError
from bot.domain.meetings import Meeting
from bot.domain.outbox import Message, MessageKind, MessageState
from bot.domain.permissions import Permission, may
from bot.services.meetings import asked, told, with_id
from bot.services.work import Asked, Work, saves
from storage import calendars as rows
from storage import mailboxes, meetings, members, outbox
from storage import meetings as meeting_rows
from storage.calendars import Guest
from storage.database import Database

# Recipient schemes that tell the worker to deliver a file or an email.
FILE = messages.FILE
MAIL = "mail"


def mailbox(person_id: int) -> str:
    """Return the outbox recipient for emailing a person.

    The address is looked up at send time, so it is current and stored in only one
    place.
    """
    return f"{MAIL}:{person_id}"


def person_of(recipient: str) -> int:
    """Return the person id of an email recipient."""
    return int(recipient.removeprefix(f"{MAIL}:"))


# A meeting in a series is announced and emailed this long in advance.
_ANNOUNCED_BEFORE = timedelta(days=28)
_NOTE, _MAIL = MessageKind.MEETING_FILE_NOTE, MessageKind.MEETING_MAIL
_GIVEN = (MessageState.PENDING, MessageState.CLAIMED, MessageState.SENT)


def announced_at(meeting: Meeting, *, now: datetime) -> datetime:
    """Return when a meeting is announced: now, or four weeks ahead in a series."""
    if meeting.series_id is None:
        return now
    return max(now, meeting.starts_at - _ANNOUNCED_BEFORE)


def enclose(work: Work, meeting: Meeting, *, notice: Message) -> None:
    """Attach a meeting's calendar file to the thread of an announcement.

    Also sends it to everyone who requested an earlier file, and to email guests. Call
    this in the transaction of the change; it is idempotent.
    """
    rows.keep_uid(work.session, meeting.id, uid_of(work.sig, meeting))
    if notice.recipient:  # a group may have no channel yet
        _send_file(work, meeting, notice, key=_key(meeting, "ics", "channel"))
    subscribers = rows.recipients(work.session, meeting.id, _NOTE, _GIVEN)
    for user_id in sorted(subscribers):
        give(work, meeting, user_id=user_id, due=notice.due_at, asked="")
    for guest in rows.by_mail(work.session, work.sig.id):
        _mail(work, meeting, guest, due=notice.due_at)


def give(
    work: Work, meeting: Meeting, *, user_id: str, due: datetime, asked: str
) -> bool:
    """Send someone a short note and the calendar file by direct message.

    ``asked`` distinguishes one request from another, and is empty for an update.

    Returns:
        False if this request was made before.
    """
    key = _key(meeting, "ics", f"{user_id}:{asked}")
    is_new = outbox.by_key(work.session, key) is None
    until = _useful_until(meeting, due)
    note = work.send(_NOTE, meeting.id, to=user_id, key=key, due=due, until=until)
    _send_file(work, meeting, note, key=f"{key}:file")
    return is_new


def _mail(work: Work, meeting: Meeting, guest: Guest, *, due: datetime) -> None:
    """Email a guest a meeting that they are invited to, once per change."""
    person_id, invited_to = guest.member.person.id, guest.member.place.meetings
    if invited_to is not None and meeting.number not in invited_to:
        return
    key, until = _key(meeting, "mail", person_id), _useful_until(meeting, due)
    mailboxes.ensure(work.session, work.sig.id, person_id)
    # Revive an email that was cancelled while the guest was not invited.
    rows.send_again(work.session, key, due=due)
    work.send(_MAIL, meeting.id, to=mailbox(person_id), key=key, due=due, until=until)


def catch_up(work: Work, guest: Guest) -> None:
    """Email a new guest the meetings already announced, and schedule the rest."""
    for meeting in meetings.all_meetings(work.session, work.sig.id):
        if is_told(meeting, now=work.now):
            _mail(work, meeting, guest, due=announced_at(meeting, now=work.now))


@told
def file_for_message(
    work: Work, meeting: Meeting, message: Message
) -> Invitation | None:
    """Load a calendar file, or return None if it should no longer be sent.

    That is the case if the meeting has changed or started, or the recipient may no
    longer see it.
    """
    return invitation_of(work, meeting) if _may_have(work, meeting, message) else None


@told
def note_for_message(work: Work, meeting: Meeting, message: Message) -> Meeting | None:
    """Load the meeting for the note above a calendar file, if that is sent."""
    return meeting if _may_have(work, meeting, message) else None


@told
def mail_for_message(
    work: Work, meeting: Meeting, message: Message
) -> tuple[Invitation, str] | None:
    """Load an invitation and its email address, or return None if it is obsolete.

    A cancellation is only sent to people who received the invitation.
    """
    if not _is_current(work, meeting, message):
        return None
    session, person_id = work.session, person_of(message.recipient)
    emails = {e.member.person.id: e.email for e in rows.by_mail(session, work.sig.id)}
    invited = rows.recipients(session, meeting.id, _MAIL, [MessageState.SENT])
    if meeting.is_cancelled and message.recipient not in invited:
        return None
    if person_id not in emails or not _may_see(work, meeting, person_id):
        return None
    email = emails[person_id]
    return replace(invitation_of(work, meeting), attendee=email), email


def invitation_of(work: Work, meeting: Meeting) -> Invitation:
    """Return the current calendar event for a meeting."""
    return Invitation(
        meeting=meeting,
        sig=work.sig,
        uid=uid_of(work.sig, meeting),
        made_at=work.now,
        changed_at=rows.changed_at(work.session, work.sig.id)[meeting.id],
    )


def _send_file(work: Work, meeting: Meeting, notice: Message, *, key: str) -> None:
    work.send(
        MessageKind.MEETING_FILE,
        meeting.id,
        to=f"{FILE}:{notice.recipient}",
        key=key,
        due=notice.due_at,
        until=_useful_until(meeting, notice.due_at),
        thread_key=notice.key,
    )


def _useful_until(meeting: Meeting, due: datetime) -> datetime:
    return max(meeting.starts_at, due + timedelta(hours=1))


def _key(meeting: Meeting, what: str, whom: str | int) -> str:
    return f"meeting:{meeting.id}:{what}:{meeting.sequence}:{whom}"


def _is_current(work: Work, meeting: Meeting, message: Message) -> bool:
    """Whether the meeting has neither started nor changed since the key was created."""
    is_same = message.key.split(":")[1:4:2] == [str(meeting.id), str(meeting.sequence)]
    return is_same and is_told(meeting, now=work.now)


def _may_have(work: Work, meeting: Meeting, message: Message) -> bool:
    """Whether the file is current and goes to the channel or someone who may see it."""
    if not _is_current(work, meeting, message):
        return False
    place = message.recipient.removeprefix(f"{FILE}:")
    if place[0] not in "UW":
        return True
    people = members.in_group(work.session, work.sig.id, user_id=place)
    return any(_may_see(work, meeting, person.id) for person in people)


def _may_see(work: Work, meeting: Meeting, person_id: int) -> bool:
    actor = members.actor(work.session, work.sig.id, person_id)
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


@saves(Permission.READ_MEETINGS)
def take(work: Asked, *, meeting_id: int) -> Given:
    """Send the caller a meeting's calendar file by direct message.

    It is sent at most once a day unless the agenda has changed. Other changes are sent
    automatically.
    """
    missing = "That meeting no longer exists in this group."
    return _give(work, with_id(work, meeting_id, missing=missing))


@saves(Permission.READ_MEETINGS)
def take_named(work: Asked, *, text: str) -> Given:
    """Send the caller the file of the meeting called ``M-4``, or ``next``."""
    return _give(work, asked(work, text))


def _give(work: Asked, meeting: Meeting) -> Given:
    if meeting.is_cancelled or not is_told(meeting, now=work.now):
        what = (
            "has been cancelled"
            if meeting.is_cancelled
            else "has already started or ended"
        )
        message = f"{meeting.ref} {what}, so there's nothing to add to your calendar."
        raise InvalidInputError({"meeting": message})
    rows.keep_uid(work.session, meeting.id, uid_of(work.sig, meeting))
    user_id = str(work.caller.person.user_id)
    which = f"{work.today}:{invitation_of(work, meeting).sequence}"
    is_new = give(work, meeting, user_id=user_id, due=work.now, asked=which)
    return Given(meeting=meeting, is_new=is_new)
