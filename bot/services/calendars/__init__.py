"""A meeting's calendar file: with what is said of it, on request, and by e-mail.

Each key carries the meeting's sequence, which every change raises: one file for each
change, and a file that a later change overtook is not sent any more.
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

# The schemes by which the worker finds who delivers what does not go as a message.
FILE = messages.FILE
MAIL = "mail"


def mailbox(person_id: int) -> str:
    """Return the recipient of an e-mail: whom it goes to, not the address.

    The address is looked up when it is sent, so it is the present one, and is kept
    in one place only.
    """
    return f"{MAIL}:{person_id}"


def person_of(recipient: str) -> int:
    """Return who gets an e-mail."""
    return int(recipient.removeprefix(f"{MAIL}:"))


# A meeting of a series is announced, and so sent by e-mail, this long before.
_ANNOUNCED_BEFORE = timedelta(days=28)
_NOTE, _MAIL = MessageKind.MEETING_FILE_NOTE, MessageKind.MEETING_MAIL
_GIVEN = (MessageState.PENDING, MessageState.CLAIMED, MessageState.SENT)


def announced_at(meeting: Meeting, *, now: datetime) -> datetime:
    """Return when people hear of a meeting: of one of a series four weeks before."""
    if meeting.series_id is None:
        return now
    return max(now, meeting.starts_at - _ANNOUNCED_BEFORE)


def enclose(work: Work, meeting: Meeting, *, notice: Message) -> None:
    """Let the file of a meeting follow a notice about it, in the notice's thread.

    Called in the transaction of the change; again it changes nothing. Whoever took an
    earlier file gets the new one too, and who is invited by e-mail an e-mail.
    """
    rows.keep_uid(work.session, meeting.id, uid_of(work.sig, meeting))
    if notice.recipient:  # a group may have no channel yet
        _send_file(work, meeting, notice, key=_key(meeting, "ics", "channel"))
    takers = rows.recipients(work.session, meeting.id, _NOTE, _GIVEN)
    for user_id in sorted(takers):
        give(work, meeting, user_id=user_id, due=notice.due_at, asked="")
    for guest in rows.by_mail(work.session, work.sig.id):
        _mail(work, meeting, guest, due=notice.due_at)


def give(
    work: Work, meeting: Meeting, *, user_id: str, due: datetime, asked: str
) -> bool:
    """Send somebody the file in their direct message with the bot: a line, then it.

    ``asked`` tells what they asked for from other times; without it a change is told.

    Returns:
        False when this was asked for before.
    """
    key = _key(meeting, "ics", f"{user_id}:{asked}")
    is_new = outbox.by_key(work.session, key) is None
    until = _useful_until(meeting, due)
    note = work.send(_NOTE, meeting.id, to=user_id, key=key, due=due, until=until)
    _send_file(work, meeting, note, key=f"{key}:file")
    return is_new


def _mail(work: Work, meeting: Meeting, guest: Guest, *, due: datetime) -> None:
    """Send somebody without Slack a meeting that they may come to, once a change."""
    person_id, invited_to = guest.member.person.id, guest.member.place.meetings
    if invited_to is not None and meeting.number not in invited_to:
        return
    key, until = _key(meeting, "mail", person_id), _useful_until(meeting, due)
    mailboxes.ensure(work.session, work.sig.id, person_id)
    # Nobody who was not invited for a while, or to this one, got it then.
    rows.send_again(work.session, key, due=due)
    work.send(_MAIL, meeting.id, to=mailbox(person_id), key=key, due=due, until=until)


def catch_up(work: Work, guest: Guest) -> None:
    """Send now what others were sent already; the rest comes with its announcement."""
    for meeting in meetings.all_meetings(work.session, work.sig.id):
        if is_told(meeting, now=work.now):
            _mail(work, meeting, guest, due=announced_at(meeting, now=work.now))


@told
def file_for_message(
    work: Work, meeting: Meeting, message: Message
) -> Invitation | None:
    """Return what a file says; None when a change overtook it, or the meeting began.

    Or when it is for somebody who may not see the meeting any more.
    """
    return invitation_of(work, meeting) if _may_have(work, meeting, message) else None


@told
def note_for_message(work: Work, meeting: Meeting, message: Message) -> Meeting | None:
    """Return the meeting that a line above a file speaks of; None as for the file."""
    return meeting if _may_have(work, meeting, message) else None


@told
def mail_for_message(
    work: Work, meeting: Meeting, message: Message
) -> tuple[Invitation, str] | None:
    """Return what an e-mail says and where it goes; None when its reason is gone.

    Nobody hears of the end of what they never heard of.
    """
    if not _is_current(work, meeting, message):
        return None
    session, person_id = work.session, person_of(message.recipient)
    emails = {e.member.person.id: e.email for e in rows.by_mail(session, work.sig.id)}
    heard = rows.recipients(session, meeting.id, _MAIL, [MessageState.SENT])
    if meeting.is_cancelled and message.recipient not in heard:
        return None
    if person_id not in emails or not _may_see(work, meeting, person_id):
        return None
    email = emails[person_id]
    return replace(invitation_of(work, meeting), attendee=email), email


def invitation_of(work: Work, meeting: Meeting) -> Invitation:
    """Return what calendars are told of a meeting now."""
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
    """Say whether the meeting has not begun, nor changed since the key was made."""
    is_same = message.key.split(":")[1:4:2] == [str(meeting.id), str(meeting.sequence)]
    return is_same and is_told(meeting, now=work.now)


def _may_have(work: Work, meeting: Meeting, message: Message) -> bool:
    """Say whether a file may still go there: in the channel, or to who may see it."""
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
    """Return the group of a meeting: a button in a direct message says only which."""
    with db.read() as session:
        found = meeting_rows.find_by_id(session, meeting_id)
    return found[0] if found else None


@saves(Permission.READ_MEETINGS)
def take(work: Asked, *, meeting_id: int) -> Given:
    """Send the caller the file of a meeting of their group, in private.

    Once a day however often they press, unless its agenda is another one by then;
    every other change comes by itself.
    """
    missing = "There is no such meeting in this group any more."
    return _give(work, with_id(work, meeting_id, missing=missing))


@saves(Permission.READ_MEETINGS)
def take_named(work: Asked, *, text: str) -> Given:
    """Send the caller the file of the meeting called ``M-4``, or ``next``."""
    return _give(work, asked(work, text))


def _give(work: Asked, meeting: Meeting) -> Given:
    if meeting.is_cancelled or not is_told(meeting, now=work.now):
        what = "is cancelled" if meeting.is_cancelled else "is over, or has begun"
        said = f"{meeting.ref} {what}, so there is nothing to put in a calendar."
        raise InvalidInputError({"meeting": said})
    rows.keep_uid(work.session, meeting.id, uid_of(work.sig, meeting))
    user_id = str(work.caller.person.user_id)
    which = f"{work.today}:{invitation_of(work, meeting).sequence}"
    is_new = give(work, meeting, user_id=user_id, due=work.now, asked=which)
    return Given(meeting=meeting, is_new=is_new)
