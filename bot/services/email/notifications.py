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
from bot.domain.group.mailboxes import GRACE_PERIOD, EmailRequest, LinkPurpose, Mailbox
from bot.domain.polls import PollState
from bot.domain.practices.follow_ups import EARLIEST, MAX_UNANSWERED, is_question_age
from bot.services import surveys
from bot.services.email import outlook
from bot.services.group.callers import Caller
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.meetings import calendars
from bot.services.practices.follow_ups import next_required_question
from storage import polls
from storage.common import outbox
from storage.common.database import Database
from storage.email import count_unanswered
from storage.group import mailboxes, sigs
from storage.meetings import rsvps
from storage.meetings.calendars import EmailRecipient
from storage.practices import follow_ups

_SOON = timedelta(days=2)
_DAY = timedelta(days=1)
_MONDAY, _MORNING = 0, 9
# Emails sent on request, and how long their links remain valid.
_ON_REQUEST = {
    LinkPurpose.AGREE: GRACE_PERIOD,
    LinkPurpose.DATA: _DAY,
    LinkPurpose.SETTINGS: GRACE_PERIOD,
}


def send_requested(work: UnitOfWork, person_id: int, purpose: LinkPurpose) -> None:
    """Send a requested email, at most once a day."""
    if mailbox := mailboxes.of_group(work.session, work.sig.id).get(person_id):
        request = EmailRequest(purpose, work.now + _DAY)
        stamp = f"{work.today}:{_secret_hash(mailbox)}"
        outbox.enqueue(work.session, _message(work, mailbox, request, stamp))


def send_past_invitations(work: UnitOfWork, person_id: int) -> None:
    """Send a new subscriber the meeting invitations already announced."""
    if mailbox := mailboxes.of_group(work.session, work.sig.id).get(person_id):
        calendars.catch_up(
            work, EmailRecipient(member=mailbox.member, email=mailbox.address)
        )


def enqueue_due(db: Database, clock: Clock) -> None:
    """Enqueue any emails that are due, opening a write transaction only if needed."""
    with db.read() as session:
        groups = [sigs.get(session, sig_id) for sig_id in mailboxes.groups(session)]
        new = [
            message
            for sig in groups
            for mailbox in mailboxes.of_group(session, sig.id).values()
            for message in _due_messages(
                UserUnitOfWork.for_caller(
                    Caller.of(sig, mailbox.member), session, clock()
                ),
                mailbox,
            )
            if outbox.by_key(session, message.key) is None
        ]
    for message in new:
        with db.begin() as session:
            outbox.enqueue(session, message)


def mailbox_of(db: Database, message: OutboxMessage) -> Mailbox | None:
    """Return the mailbox that a message is addressed to."""
    with db.read() as session:
        by_person = mailboxes.of_group(session, message.sig_id)
    return by_person.get(calendars.person_of(message.recipient))


def load_message(
    db: Database, message: OutboxMessage, *, now: datetime
) -> EmailContent | None:
    """Return an email's content, or None if it is obsolete."""
    mailbox, purpose = mailbox_of(db, message), LinkPurpose(message.key.split(":")[1])
    if mailbox is None or (
        purpose in _ON_REQUEST and not message.key.endswith(_secret_hash(mailbox))
    ):
        return None
    with db.read() as session:
        sig = sigs.get(session, message.sig_id)
        work = UserUnitOfWork.for_caller(Caller.of(sig, mailbox.member), session, now)
        pending = _pending_requests(work, mailbox, is_requested=purpose in _ON_REQUEST)
        content = EmailContent(
            sig=sig, to=mailbox, purpose=purpose, requests=[*pending]
        )
        if purpose in {LinkPurpose.WEEK, LinkPurpose.SETTINGS}:
            return _digest(work, content)
    if purpose in _ON_REQUEST:
        request = EmailRequest(purpose, now + _ON_REQUEST[purpose])
        is_done = purpose is LinkPurpose.AGREE and mailbox.agreed_at
        return None if is_done else replace(content, requests=[request])
    target = purpose, message.object_id
    requests = [r for r in content.requests if (r.purpose, r.record_id) == target]
    return replace(content, requests=requests) if requests else None


def _due_messages(work: UserUnitOfWork, mailbox: Mailbox) -> Iterator[OutboxMessage]:
    if not mailbox.agreed_at or has_expired(mailbox.member.membership, work.today):
        return
    person = mailbox.member.person
    is_reminded = person.is_reminded and not person.is_paused(work.today)
    for request in _pending_requests(work, mailbox):
        is_soon = is_reminded and request.until - work.now < _SOON
        yield _message(work, mailbox, request, "last" if is_soon else "first")
    local = work.now.astimezone(work.sig.zone_for(mailbox.member.person.zone))
    if is_reminded and local.weekday() == _MONDAY and local.hour >= _MORNING:
        week = EmailRequest(LinkPurpose.WEEK, work.now + _SOON)
        yield _message(work, mailbox, week, str(local.date()))


def _pending_requests(
    work: UserUnitOfWork, mailbox: Mailbox, *, is_requested: bool = False
) -> Iterator[EmailRequest]:
    """Yield the polls, surveys and ideas awaiting a subscriber's response.

    An email that they asked for (``is_requested``) also lists ignored questions.
    """
    session, actor = work.session, work.caller.actor
    if not mailbox.agreed_at:
        return
    if actor.cluster_id and work.may(Permission.ANSWER_POLL):
        for poll in polls.polls(session, work.sig.id):
            is_open = poll.at(work.now).state is PollState.OPEN
            if is_open and not polls.answers_of(session, poll.id, actor.person_id):
                yield EmailRequest(
                    LinkPurpose.POLL, poll.deadline_at, poll.id, poll.title
                )
    for view in surveys.open_survey_views(work, actor):
        if view.may_answer and view.own is None:
            prefix = "Practices about " if view.survey.is_for_practices else ""
            title = prefix + view.survey.text
            yield EmailRequest(
                LinkPurpose.CALL, view.survey.closes_at, view.survey.id, title
            )
    yield from _follow_up_requests(work, is_requested=is_requested)


def _follow_up_requests(
    work: UserUnitOfWork, *, is_requested: bool
) -> list[EmailRequest]:
    """Return the questions about the caller's ideas, unless they keep ignoring them."""
    session, sig_id, person_id = work.session, work.sig.id, work.caller.person.id
    ideas = [
        idea
        for idea in follow_ups.of_author(session, sig_id, person_id)
        if is_question_age(idea.submitted_at or work.now, work.now)
        and next_required_question(work, idea)
    ]
    if ideas and not is_requested:
        since = min(idea.submitted_at or work.now for idea in ideas) + EARLIEST
        ignored = count_unanswered(
            session,
            sig_id,
            person_id,
            recipient=calendars.mailbox(person_id),
            since=since,
        )
        if ignored >= MAX_UNANSWERED:
            return []
    until = work.now + GRACE_PERIOD
    return [
        EmailRequest(LinkPurpose.PRACTICE, until, idea.id, idea.content.title)
        for idea in ideas
    ]


def _digest(work: UserUnitOfWork, content: EmailContent) -> EmailContent | None:
    """Add meetings and own actions to a digest; return None if nothing is pending."""
    upcoming, actor = outlook.load_outlook(work), work.caller.actor
    if not work.may(Permission.READ_MEETINGS):
        upcoming = Outlook()
    meetings = [m for m in upcoming.meetings if actor.may_attend(m.number)]
    actions = [
        view
        for view in upcoming.actions
        if actor.person_id in view.people or actor.cluster_id in view.clusters
    ]
    unanswered = [
        EmailRequest(LinkPurpose.MEETING, m.starts_at, m.id, m.title)
        for m in meetings
        if m.starts_at - work.now < GRACE_PERIOD
        and actor.person_id
        not in {rsvp.person_id for rsvp in rsvps.of_meeting(work.session, m.id)}
    ]
    requests = [*unanswered, *content.requests]
    if content.purpose is LinkPurpose.WEEK and not (requests or actions):
        return None
    personal = Outlook(meetings=meetings, actions=actions)
    return replace(content, requests=requests, outlook=personal)


def _secret_hash(mailbox: Mailbox) -> str:
    """Return a hash that changes with the address or links but reveals neither."""
    return digest(mailbox.secret)[:8]


def _message(
    work: UnitOfWork, mailbox: Mailbox, request: EmailRequest, stamp: str
) -> OutboxMessage:
    person_id = mailbox.member.person.id
    record_id, until = request.record_id, request.until
    key = f"letter:{request.purpose}:{record_id}:{work.sig.id}:{person_id}:{stamp}"
    to = calendars.mailbox(person_id)
    return work.message(MessageKind.LETTER, record_id, to=to, key=key, until=until)
