"""Schedules emails to subscribers: each request once, plus a reminder.

The emails are derived from whatever is open, so features do not need to send them. Like
all messages, they go through the outbox and are rendered at sending time.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.clock import Clock
from bot.domain.externals import is_over
from bot.domain.mailboxes import GRACE, Letter, Mailbox, Matter, Purpose
from bot.domain.outbox import Message, MessageKind
from bot.domain.outlook import Outlook
from bot.domain.permissions import Permission
from bot.domain.polls import PollState
from bot.domain.practices.follow_up import is_time
from bot.domain.text import digest
from bot.services import calendars, calls, outlook
from bot.services.callers import Caller
from bot.services.practices.questions import before_printing
from bot.services.work import Asked, Work
from storage import mailboxes, outbox, polls, rsvps, sigs
from storage.calendars import Guest
from storage.database import Database
from storage.practices import follow_up

_SOON = timedelta(days=2)
_DAY = timedelta(days=1)
_MONDAY, _MORNING = 0, 9
# Emails sent on request, and how long their links remain valid.
_ASKED_FOR = {Purpose.AGREE: GRACE, Purpose.DATA: _DAY, Purpose.SETTINGS: GRACE}


def write(work: Work, person_id: int, purpose: Purpose) -> None:
    """Send a requested email, at most once a day."""
    if box := mailboxes.of_group(work.session, work.sig.id).get(person_id):
        matter = Matter(purpose, work.now + _DAY)
        stamp = f"{work.today}:{_mark(box)}"
        outbox.enqueue(work.session, _message(work, box, matter, stamp))


def welcome(work: Work, person_id: int) -> None:
    """Send a new subscriber the meeting invitations already announced."""
    if box := mailboxes.of_group(work.session, work.sig.id).get(person_id):
        calendars.catch_up(work, Guest(member=box.member, email=box.address))


def plan_all(db: Database, clock: Clock) -> None:
    """Enqueue any emails that are due, opening a write transaction only if needed."""
    with db.read() as session:
        groups = [sigs.get(session, each) for each in mailboxes.groups(session)]
        new = [
            message
            for sig in groups
            for box in mailboxes.of_group(session, sig.id).values()
            for message in _wanted(
                Asked.by(Caller.of(sig, box.member), session, clock()), box
            )
            if outbox.by_key(session, message.key) is None
        ]
    for message in new:
        with db.begin() as session:
            outbox.enqueue(session, message)


def mailbox_of(db: Database, message: Message) -> Mailbox | None:
    """Return the mailbox that a message is addressed to."""
    with db.read() as session:
        boxes = mailboxes.of_group(session, message.sig_id)
    return boxes.get(calendars.person_of(message.recipient))


def for_message(db: Database, message: Message, *, now: datetime) -> Letter | None:
    """Return an email's content, or None if it is obsolete."""
    box, purpose = mailbox_of(db, message), Purpose(message.key.split(":")[1])
    if box is None or (purpose in _ASKED_FOR and not message.key.endswith(_mark(box))):
        return None
    with db.read() as session:
        sig = sigs.get(session, message.sig_id)
        work = Asked.by(Caller.of(sig, box.member), session, now)
        letter = Letter(sig=sig, to=box, purpose=purpose, matters=[*_open(work, box)])
        if purpose in {Purpose.WEEK, Purpose.SETTINGS}:
            return _summary(work, letter)
    if purpose in _ASKED_FOR:
        asked = Matter(purpose, now + _ASKED_FOR[purpose])
        is_done = purpose is Purpose.AGREE and box.agreed_at
        return None if is_done else replace(letter, matters=[asked])
    target = purpose, message.object_id
    matters = [each for each in letter.matters if (each.purpose, each.about) == target]
    return replace(letter, matters=matters) if matters else None


def _wanted(work: Asked, box: Mailbox) -> Iterator[Message]:
    if not box.agreed_at or is_over(box.member.place, work.today):
        return
    person = box.member.person
    is_reminded = person.is_reminded and not person.is_paused(work.today)
    for matter in _open(work, box):
        is_soon = is_reminded and matter.until - work.now < _SOON
        yield _message(work, box, matter, "last" if is_soon else "first")
    local = work.now.astimezone(work.sig.clock_of(box.member.person.zone))
    if is_reminded and local.weekday() == _MONDAY and local.hour >= _MORNING:
        week = Matter(Purpose.WEEK, work.now + _SOON)
        yield _message(work, box, week, str(local.date()))


def _open(work: Asked, box: Mailbox) -> Iterator[Matter]:
    """Yield the polls, surveys and ideas awaiting a subscriber's response."""
    session, actor = work.session, work.caller.actor
    if not box.agreed_at:
        return
    if actor.cluster_id and work.may(Permission.ANSWER_POLL):
        for poll in polls.polls(session, work.sig.id):
            is_open = poll.at(work.now).state is PollState.OPEN
            if is_open and not polls.answers_of(session, poll.id, actor.person_id):
                yield Matter(Purpose.POLL, poll.deadline_at, poll.id, poll.title)
    for each in calls.running(work, actor):
        if each.may_answer and each.own is None:
            asks = "Practices about " if each.call.is_for_practices else ""
            title = asks + each.call.text
            yield Matter(Purpose.CALL, each.call.closes_at, each.call.id, title)
    for idea in follow_up.of_author(session, work.sig.id, actor.person_id):
        is_due = is_time(idea.submitted_at or work.now, work.now)
        if is_due and before_printing(work, idea):
            until = work.now + GRACE
            yield Matter(Purpose.PRACTICE, until, idea.id, idea.content.title)


def _summary(work: Asked, letter: Letter) -> Letter | None:
    """Add meetings and own actions to a digest; return None if nothing is pending."""
    upcoming, actor = outlook.of(work), work.caller.actor
    if not work.may(Permission.READ_MEETINGS):
        upcoming = Outlook()
    meetings = [each for each in upcoming.meetings if actor.may_attend(each.number)]
    actions = [
        each
        for each in upcoming.actions
        if actor.person_id in each.people or actor.cluster_id in each.clusters
    ]
    unanswered = [
        Matter(Purpose.MEETING, each.starts_at, each.id, each.title)
        for each in meetings
        if each.starts_at - work.now < GRACE
        and actor.person_id
        not in {rsvp.person_id for rsvp in rsvps.of_meeting(work.session, each.id)}
    ]
    matters = [*unanswered, *letter.matters]
    if letter.purpose is Purpose.WEEK and not (matters or actions):
        return None
    personal = Outlook(meetings=meetings, actions=actions)
    return replace(letter, matters=matters, outlook=personal)


def _mark(box: Mailbox) -> str:
    """Return a hash that changes with the address or links but reveals neither."""
    return digest(box.secret)[:8]


def _message(work: Work, box: Mailbox, matter: Matter, stamp: str) -> Message:
    person_id = box.member.person.id
    key = f"letter:{matter.purpose}:{matter.about}:{work.sig.id}:{person_id}:{stamp}"
    to, until = calendars.mailbox(person_id), matter.until
    return work.message(MessageKind.LETTER, matter.about, to=to, key=key, until=until)
