"""Plan and load a poll's messages: reminders, closing and the result.

All are outbox rows, so a restart loses and repeats nothing. The keys of the reminders
and the closing messages contain the deadline, so a new deadline gets new ones.
"""

import uuid
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import timedelta

from bot.domain.meetings.reminders import Due
from bot.domain.members import Member, speaks_for_a_cluster
from bot.domain.outbox import Message, MessageKind, MessageState
from bot.domain.permissions import Permission
from bot.domain.polls import Board, Poll, PollState, Tally, tally
from bot.domain.references import Kind, label
from bot.domain.sigs import Person
from bot.services.meetings import Seats, seats_of
from bot.services.work import Asked, Work, earlier, settles
from storage import outbox, sigs
from storage import polls as rows
from storage.planning import let_wait, still_waiting

_REMINDED_BEFORE = timedelta(days=1)
_PLANNED = (MessageKind.POLL_REMINDER, MessageKind.POLL_OVER, MessageKind.POLL_RESULT)
_TO_CHAIRS = {MessageKind.POLL_RESULT, MessageKind.POLL_RESULT_REFRESH}
_SENT = (MessageState.SENT, MessageState.CLAIMED)
# How long a notification of a time zone change stays useful.
_USEFUL = timedelta(days=7)


def announce(work: Work, poll: Poll) -> None:
    """Post a new poll in the group's channel, and plan what follows."""
    channel, key = sigs.get(work.session, work.sig.id).channel_id, _channel_key(poll.id)
    kind = MessageKind.POLL_OPENED
    work.send(kind, poll.id, to=channel, key=key, until=poll.deadline_at)
    _replan(work, poll)


def changed(work: Work, poll: Poll, verb: str) -> None:
    """Log a change, replan the poll's messages and refresh its posts.

    Those are the channel post and the chairs' results. Each change gets its own row,
    because a pending one may be rendered before this change is committed.
    """
    work.log(verb, "poll", poll.id)
    _replan(work, poll)
    channel = sigs.get(work.session, work.sig.id).channel_id
    key = f"poll:{poll.id}:refresh:{uuid.uuid4().hex}"
    work.send(MessageKind.POLL_REFRESH, poll.id, to=channel, key=key)
    sent = {"object_id": poll.id, "kind": MessageKind.POLL_RESULT, "state": _SENT}
    for each in outbox.MESSAGES.all(work.session, **sent):
        key = f"{each.key}|{uuid.uuid4().hex}"
        work.send(MessageKind.POLL_RESULT_REFRESH, poll.id, to=each.recipient, key=key)


def tell_zone(work: Work, poll: Poll) -> None:
    """Notify everyone who has voted that the time zone has changed."""
    answered, kind = rows.answerers(work.session, poll.id), MessageKind.POLL_ZONE
    wanted = [
        Due(
            key=f"poll:{poll.id}:zone:{poll.version}:{each.id}",
            due_at=work.sig.when_awake(work.now, each.zone),
            not_after=work.now + _USEFUL,
        ).message(kind, work.sig, poll.id, each.user_id)
        for each in _voices(work)
        if each.id in answered and each.user_id
    ]
    planned = still_waiting(work.session, work.sig.id, [kind], [poll.id])
    let_wait(work.session, wanted, planned, now=work.now)


@settles
def for_message(work: Work, message: Message) -> Board | None:
    """Load a message's poll, or return None if the message is obsolete.

    Loading a message that is due at the deadline also closes the poll. That message is
    enqueued when the poll opens and is never sent early, so no separate timer is
    needed.
    """
    poll = rows.lock(work.session, work.sig.id, message.object_id)
    if poll.at(work.now) != poll:
        poll = rows.save(work.session, poll.at(work.now))
        work.log("closed", "poll", poll.id)
        _replan(work, poll)
    if not _is_true(work, message, poll):
        return None
    may_lead = message.kind in _TO_CHAIRS
    return replace(board(work, poll), may_lead=may_lead, may_answer=poll.is_open)


# Finds the poll's channel post.
announcement_of = earlier(lambda message: _channel_key(message.object_id))
# Finds the result sent to a chair, which a refresh message updates.
result_of = earlier(lambda message: message.key.partition("|")[0])


def board(work: Work, poll: Poll) -> Board:
    """Return a poll with its tally, and the caller's permissions if there is one."""
    seats = seats_of(work)
    counted = _count(work, poll, seats)
    view = Board(
        sig_id=work.sig.id,
        poll=poll.at(work.now),
        tally=counted,
        names={key: seats.lineage.name(key) for key in counted.seats},
        zones=zones_of(work),
        as_of=work.now,
        meeting_ref=label(Kind.MEETING, poll.meeting) if poll.meeting else "",
    )
    if not isinstance(work, Asked):
        return view
    votes = work.may(Permission.ANSWER_POLL) and bool(work.caller.actor.cluster_id)
    return replace(view, may_lead=work.may(Permission.POLL_DATES), may_answer=votes)


def to_remind(work: Work, poll: Poll, members: Iterable[Member]) -> list[Member]:
    """Return the representative of each cluster that has not voted."""
    seats = seats_of(work)
    return seats.to_ask(_count(work, poll, seats).silent, members)


def zones_of(work: Work) -> Mapping[str, int]:
    """Count the eligible voters by time zone, defaulting to the group's own."""
    return Counter(each.zone or work.sig.zone for each in _voices(work))


def _is_true(work: Work, message: Message, poll: Poll) -> bool:
    """Whether a message still applies at the time it is sent."""
    members, user_id = work.roster(), message.recipient
    reader = next((each for each in members if each.person.user_id == user_id), None)
    match message.kind:
        case MessageKind.POLL_OPENED:
            return poll.is_open
        case MessageKind.POLL_REMINDER:
            return poll.is_open and reader in to_remind(work, poll, members)
        case MessageKind.POLL_ZONE:
            return reader is not None and not poll.is_ended
        case MessageKind.POLL_RESULT:
            is_theirs = message.recipient == work.sig.chairs_channel_id
            is_chair = reader is not None and _leads(reader)
            return (is_theirs or is_chair) and poll.state is PollState.CLOSED
        case _:
            return True


def _replan(work: Work, poll: Poll) -> None:
    """Replan the reminders, closing and result messages. Idempotent."""
    poll, members = poll.at(work.now), work.roster()
    wanted = [*_reminders(work, poll, members)] if poll.is_open else []
    wanted += [] if poll.is_ended else _ends(work, poll, members)
    planned = still_waiting(work.session, work.sig.id, _PLANNED, [poll.id])
    let_wait(work.session, wanted, planned, now=work.now)


def _reminders(work: Work, poll: Poll, members: Iterable[Member]) -> Iterator[Message]:
    """Yield one reminder per representative, a day before the deadline.

    There is none if the poll was opened or extended less than a day before it.
    """
    kind, ends = MessageKind.POLL_REMINDER, poll.deadline_at
    planned = outbox.MESSAGES.all(work.session, object_id=poll.id, kind=kind)
    for each in to_remind(work, poll, members):
        key = f"poll:{poll.id}:reminder:{int(ends.timestamp())}:{each.person.id}"
        at = work.sig.when_awake(ends - _REMINDED_BEFORE, each.person.zone)
        if at > work.now or key in {message.key for message in planned}:
            due = Due(key=key, due_at=at, not_after=ends)
            yield due.message(kind, work.sig, poll.id, each.person.user_id)


def _ends(work: Work, poll: Poll, members: Iterable[Member]) -> Iterator[Message]:
    """Yield the messages due at the deadline: the final count and the result.

    The result goes to the chairs' private channel or, if there is none, to each of
    them.
    """
    sig, stamp = sigs.get(work.session, work.sig.id), int(poll.deadline_at.timestamp())
    readers = {"chairs": sig.chairs_channel_id}
    if sig.chairs_channel_id is None:
        readers = {str(m.person.id): m.person.user_id for m in members if _leads(m)}
    ends = [(MessageKind.POLL_OVER, "channel", sig.channel_id)]
    ends += [(MessageKind.POLL_RESULT, last, to) for last, to in readers.items()]
    for kind, last, to in ends:
        if to is not None:
            key = f"poll:{poll.id}:{kind.value.removeprefix('poll_')}:{stamp}:{last}"
            yield work.message(kind, poll.id, to=to, key=key, due=poll.deadline_at)


def _count(work: Work, poll: Poll, seats: Seats) -> Tally:
    ballots = rows.ballots(work.session, work.sig.id, poll.id)
    return tally(poll.slots, ballots, clusters=seats.active, lineage=seats.lineage)


def _voices(work: Work) -> list[Person]:
    """Return the eligible voters: active cluster representatives."""
    return [
        each.person
        for each in work.roster()
        if each.is_active
        and each.place.cluster_id is not None
        and speaks_for_a_cluster(each.place.role)
    ]


def _leads(member: Member) -> bool:
    """Whether a member receives the result and may decide."""
    return member.is_active and member.place.role in Permission.POLL_DATES.roles


def _channel_key(poll_id: int) -> str:
    return f"poll:{poll_id}:channel"
