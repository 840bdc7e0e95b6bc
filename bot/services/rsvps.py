"""Use cases for RSVPs, and the attendance forecast derived from them."""

from dataclasses import replace
from datetime import timedelta

from bot.domain import rsvps as rules
from bot.domain.agendas import has_vote
from bot.domain.meetings import Meeting, Rsvp
from bot.domain.members import Member, asked_in_private
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import CLUSTER_VOICES, Permission
from bot.domain.quorum import Answer, Forecast, forecast, needed
from bot.domain.rsvps import Guest, Replies
from bot.domain.sigs import Person, Sig
from bot.services.meetings import Seats, asked, seats_of, told, with_id
from bot.services.work import Asked, Work, earlier, reads, saves
from storage import rsvps as rows
from storage.rsvps import Reply

# The messages that show attendance counts and are kept up to date.
SHOWN_IN = (
    MessageKind.MEETING_ANNOUNCED,
    MessageKind.MEETING_MOVED,
    MessageKind.MEETING_CHANGED,
    MessageKind.MEETING_REOPENED,
    MessageKind.MEETING_REMINDER,
)
# Replies within this interval are batched into one message update.
_AT_MOST_EVERY = timedelta(seconds=20)
_USEFUL = timedelta(hours=1)
_REFRESH = ":answers:"
_GONE = (
    "That meeting doesn't exist in this group. Use /meeting list to see your meetings."
)


@saves(Permission.ANSWER_MEETING)
def answer(
    work: Asked, *, meeting_id: int, said: Rsvp, represented_by: str = ""
) -> Replies:
    """Save the caller's reply, replacing any earlier one."""
    meeting, caller = with_id(work, meeting_id, missing=_GONE), work.caller
    rules.require_open(meeting, now=work.now)
    is_representative = caller.actor.role in CLUSTER_VOICES
    reply = Reply(
        person_id=caller.person.id,
        cluster_id=caller.actor.cluster_id if is_representative else None,
        answer=said,
        represented_by=represented_by if said is Rsvp.REPRESENTED else "",
    )
    if rows.answer(work.session, meeting.id, reply):
        work.log("answered", "meeting", meeting.id)
        _refresh(work, meeting)
    return _replies(work, meeting)


@reads(Permission.ANSWER_MEETING)
def answerable(work: Asked, *, meeting_id: int) -> Replies:
    """Return a meeting that still accepts replies, for the substitute modal."""
    meeting = with_id(work, meeting_id, missing=_GONE)
    rules.require_open(meeting, now=work.now)
    return _replies(work, meeting)


@reads(Permission.ANSWER_MEETING)
def shown(work: Asked, *, text: str) -> Replies:
    """Return the caller's reply and what they may see of the others."""
    return _replies(work, asked(work, text))


@reads(Permission.READ_RSVP)
def people(work: Asked, *, meeting_id: int) -> Replies:
    """Return each person's reply."""
    return _replies(work, with_id(work, meeting_id, missing=_GONE))


@saves(Permission.SCHEDULE_MEETINGS)
def remind(work: Asked, *, text: str) -> int:
    """Remind clusters that have not replied, at most daily, and return how many."""
    meeting = asked(work, text)
    rules.require_open(meeting, now=work.now)
    silent = [each for each in _silent(work, meeting) if each.id != work.actor_id]
    for each in silent:
        kind = MessageKind.MEETING_NUDGE
        key = f"meeting:{meeting.id}:nudge:{work.today}:{each.id}"
        work.tell(each, kind, meeting.id, key=key, until=meeting.starts_at)
    return len(silent)


@told
def unanswered(work: Work, meeting: Meeting, message: Message) -> Meeting | None:
    """Load a reminder's meeting, unless the cluster has replied since."""
    is_silent = message.recipient in {each.user_id for each in _silent(work, meeting)}
    return meeting if is_silent and rules.is_open(meeting, now=work.now) else None


def _silent(work: Work, meeting: Meeting) -> list[Person]:
    keys = forecast_of(work, meeting).silent
    representatives, active = asked_in_private(work.roster()), work.active_clusters()
    return [
        representatives[e.id].person
        for e in active
        if e.key in keys and e.id in representatives
    ]


def forecast_of(work: Work, meeting: Meeting) -> Forecast:
    """Return the attendance forecast, counting each cluster once."""
    return _forecast(work.sig, seats_of(work), _given(work, meeting))


def _refresh(work: Work, meeting: Meeting) -> None:
    """Enqueue a batched refresh of the messages that show attendance counts."""
    step, now = int(_AT_MOST_EVERY.total_seconds()), work.now
    turn = int(now.timestamp()) // step + 1
    due_at = now + timedelta(seconds=turn * step - now.timestamp())
    shown_in = rows.shown_in(work.session, work.sig.id, meeting.id, kinds=SHOWN_IN)
    for key, place in shown_in.items():
        kind, new = MessageKind.MEETING_ANSWERS, f"{key}{_REFRESH}{turn}"
        work.send(kind, meeting.id, to=place, key=new, due=due_at, until=_USEFUL)


# Finds the message that a refresh updates.
earlier_of = earlier(lambda message: message.key.partition(_REFRESH)[0])


def _given(work: Work, meeting: Meeting) -> list[tuple[Member, Reply]]:
    """Return the replies of current members, oldest first."""
    roster = {each.person.id: each for each in work.roster()}
    replies = rows.of_meeting(work.session, meeting.id)
    return [(roster[e.person_id], e) for e in replies if e.person_id in roster]


def _forecast(sig: Sig, seats: Seats, given: list[tuple[Member, Reply]]) -> Forecast:
    """Forecast attendance from the replies of current cluster representatives."""
    answers = (
        Answer(cluster=seats.key_of(member.place.cluster_id), answer=reply.answer)
        for member, reply in given
        if member.is_active and member.place.role in CLUSTER_VOICES
    )
    percent = sig.quorum_percent
    expected = forecast(
        answers, clusters=seats.active, lineage=seats.lineage, percent=percent
    )
    return replace(
        expected, needed=needed(len(seats.lineage.voices(seats.voting)), percent)
    )


def _replies(work: Asked, meeting: Meeting) -> Replies:
    may_see = work.may(Permission.READ_RSVP)
    seats, replies = seats_of(work), _given(work, meeting)
    own = next((each for _, each in replies if each.person_id == work.actor_id), None)
    clusters = seats.clusters if may_see else ()
    names: dict[int | None, str] = {each.id: each.name for each in clusters}
    guests = (
        Guest(
            user_id=member.person.user_id,
            role=member.place.role.replace("_", " "),
            cluster=names.get(member.place.cluster_id)
            if member.place.role in CLUSTER_VOICES
            else None,
            answer=reply.answer,
            represented_by=reply.represented_by,
        )
        for member, reply in replies
    )
    others = (e for member, e in replies if member.place.role not in CLUSTER_VOICES)
    return Replies(
        meeting=meeting,
        forecast=_forecast(work.sig, seats, replies),
        names=seats.names if may_see else {},
        own=own.answer if own else None,
        own_represented_by=own.represented_by if own else "",
        guests=tuple(guests) if may_see else (),
        others=sum(each.answer in {Rsvp.YES, Rsvp.REPRESENTED} for each in others),
        is_open=rules.is_open(meeting, now=work.now),
        may_see_people=may_see,
        shows_quorum=has_vote(meeting) and work.may(Permission.SCHEDULE_MEETINGS),
    )
