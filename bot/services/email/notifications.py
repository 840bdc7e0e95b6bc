"""Schedules emails to subscribers: each request once, plus a reminder.

The emails are derived from whatever is open, so features do not need to send them. Like
all messages, they go through the outbox and are rendered at sending time.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.common.clock import Clock
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.common.text import digest
from bot.domain.email.outlook import EmailContent, Outlook
from bot.domain.group.guests import has_expired
from bot.domain.group.mailboxes import GRACE, EmailRequest, LinkPurpose, Mailbox
from bot.domain.polls import PollState
from bot.domain.practices.follow_ups import is_time
from bot.services import surveys
from bot.services.email import outlook
from bot.services.group.callers import Caller
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.meetings import calendars
from bot.services.practices.follow_ups import next_required_question
from storage import polls
from storage.common import outbox
from storage.common.database import Database
from storage.group import mailboxes, sigs
from storage.meetings import rsvps
from storage.meetings.calendars import EmailRecipient
from storage.practices import follow_ups

_SOON = timedelta(days=2)
_DAY = timedelta(days=1)
_MONDAY, _MORNING = 0, 9
# Emails sent on request, and how long their links remain valid.
_ON_REQUEST = {
    LinkPurpose.AGREE: GRACE,
    LinkPurpose.DATA: _DAY,
    LinkPurpose.SETTINGS: GRACE,
}


def send_requested(work: UnitOfWork, person_id: int, purpose: LinkPurpose) -> None:
    """Send a requested email, at most once a day."""
    if box := mailboxes.of_group(work.session, work.sig.id).get(person_id):
        matter = EmailRequest(purpose, work.now + _DAY)
        stamp = f"{work.today}:{_secret_hash(box)}"
        outbox.enqueue(work.session, _message(work, box, matter, stamp))


def welcome(work: UnitOfWork, person_id: int) -> None:
    """Send a new subscriber the meeting invitations already announced."""
    if box := mailboxes.of_group(work.session, work.sig.id).get(person_id):
        calendars.catch_up(work, EmailRecipient(member=box.member, email=box.address))


def plan_all(db: Database, clock: Clock) -> None:
    """Enqueue any emails that are due, opening a write transaction only if needed."""
    with db.read() as session:
        groups = [sigs.get(session, each) for each in mailboxes.groups(session)]
        new = [
            message
            for sig in groups
            for box in mailboxes.of_group(session, sig.id).values()
            for message in _due_messages(
                UserUnitOfWork.for_caller(Caller.of(sig, box.member), session, clock()),
                box,
            )
            if outbox.by_key(session, message.key) is None
        ]
    for message in new:
        with db.begin() as session:
            outbox.enqueue(session, message)


def mailbox_of(db: Database, message: OutboxMessage) -> Mailbox | None:
    """Return the mailbox that a message is addressed to."""
    with db.read() as session:
        boxes = mailboxes.of_group(session, message.sig_id)
    return boxes.get(calendars.person_of(message.recipient))


def for_message(
    db: Database, message: OutboxMessage, *, now: datetime
) -> EmailContent | None:
    """Return an email's content, or None if it is obsolete."""
    box, purpose = mailbox_of(db, message), LinkPurpose(message.key.split(":")[1])
    if box is None or (
        purpose in _ON_REQUEST and not message.key.endswith(_secret_hash(box))
    ):
        return None
    with db.read() as session:
        sig = sigs.get(session, message.sig_id)
        work = UserUnitOfWork.for_caller(Caller.of(sig, box.member), session, now)
        letter = EmailContent(
            sig=sig, to=box, purpose=purpose, matters=[*_pending_requests(work, box)]
        )
        if purpose in {LinkPurpose.WEEK, LinkPurpose.SETTINGS}:
            return _digest(work, letter)
    if purpose in _ON_REQUEST:
        asked = EmailRequest(purpose, now + _ON_REQUEST[purpose])
        is_done = purpose is LinkPurpose.AGREE and box.agreed_at
        return None if is_done else replace(letter, matters=[asked])
    target = purpose, message.object_id
    matters = [each for each in letter.matters if (each.purpose, each.about) == target]
    return replace(letter, matters=matters) if matters else None


def _due_messages(work: UserUnitOfWork, box: Mailbox) -> Iterator[OutboxMessage]:
    if not box.agreed_at or has_expired(box.member.place, work.today):
        return
    person = box.member.person
    is_reminded = person.is_reminded and not person.is_paused(work.today)
    for matter in _pending_requests(work, box):
        is_soon = is_reminded and matter.until - work.now < _SOON
        yield _message(work, box, matter, "last" if is_soon else "first")
    local = work.now.astimezone(work.sig.zone_for(box.member.person.zone))
    if is_reminded and local.weekday() == _MONDAY and local.hour >= _MORNING:
        week = EmailRequest(LinkPurpose.WEEK, work.now + _SOON)
        yield _message(work, box, week, str(local.date()))


def _pending_requests(work: UserUnitOfWork, box: Mailbox) -> Iterator[EmailRequest]:
    """Yield the polls, surveys and ideas awaiting a subscriber's response."""
    session, actor = work.session, work.caller.actor
    if not box.agreed_at:
        return
    if actor.cluster_id and work.may(Permission.ANSWER_POLL):
        for poll in polls.polls(session, work.sig.id):
            is_open = poll.at(work.now).state is PollState.OPEN
            if is_open and not polls.answers_of(session, poll.id, actor.person_id):
                yield EmailRequest(
                    LinkPurpose.POLL, poll.deadline_at, poll.id, poll.title
                )
    for each in surveys.open_survey_views(work, actor):
        if each.may_answer and each.own is None:
            asks = "Practices about " if each.call.is_for_practices else ""
            title = asks + each.call.text
            yield EmailRequest(
                LinkPurpose.CALL, each.call.closes_at, each.call.id, title
            )
    for idea in follow_ups.of_author(session, work.sig.id, actor.person_id):
        is_due = is_time(idea.submitted_at or work.now, work.now)
        if is_due and next_required_question(work, idea):
            until = work.now + GRACE
            yield EmailRequest(LinkPurpose.PRACTICE, until, idea.id, idea.content.title)


def _digest(work: UserUnitOfWork, letter: EmailContent) -> EmailContent | None:
    """Add meetings and own actions to a digest; return None if nothing is pending."""
    upcoming, actor = outlook.load_outlook(work), work.caller.actor
    if not work.may(Permission.READ_MEETINGS):
        upcoming = Outlook()
    meetings = [each for each in upcoming.meetings if actor.may_attend(each.number)]
    actions = [
        each
        for each in upcoming.actions
        if actor.person_id in each.people or actor.cluster_id in each.clusters
    ]
    unanswered = [
        EmailRequest(LinkPurpose.MEETING, each.starts_at, each.id, each.title)
        for each in meetings
        if each.starts_at - work.now < GRACE
        and actor.person_id
        not in {rsvp.person_id for rsvp in rsvps.of_meeting(work.session, each.id)}
    ]
    matters = [*unanswered, *letter.matters]
    if letter.purpose is LinkPurpose.WEEK and not (matters or actions):
        return None
    personal = Outlook(meetings=meetings, actions=actions)
    return replace(letter, matters=matters, outlook=personal)


def _secret_hash(box: Mailbox) -> str:
    """Return a hash that changes with the address or links but reveals neither."""
    return digest(box.secret)[:8]


def _message(
    work: UnitOfWork, box: Mailbox, matter: EmailRequest, stamp: str
) -> OutboxMessage:
    person_id = box.member.person.id
    key = f"letter:{matter.purpose}:{matter.about}:{work.sig.id}:{person_id}:{stamp}"
    to, until = calendars.mailbox(person_id), matter.until
    return work.message(MessageKind.LETTER, matter.about, to=to, key=key, until=until)
