"""Use cases for date polls: create, vote, close, correct, cancel and decide."""

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.domain.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.meetings import Rsvp
from bot.domain.meetings.schedules import beginning, new_meeting, shared
from bot.domain.permissions import Permission
from bot.domain.polls import Board, Poll, PollAnswer, PollState, Sheet, Slot
from bot.domain.polls import drafting as rules
from bot.domain.polls.drafting import Draft
from bot.domain.public_holidays import places
from bot.domain.records import again
from bot.domain.registers.typed import Values
from bot.domain.setup import zones as known_zones
from bot.services.meetings import changing
from bot.services.polls.planning import (
    announce,
    announcement_of,
    board,
    changed,
    for_message,
    result_of,
    tell_zone,
    zones_of,
)
from bot.services.work import Asked, Work, reads, saves
from storage import polls as rows
from storage import rsvps as rsvp_rows
from storage import sigs
from storage.rsvps import Reply

_NUMBER = re.compile(r"(?:poll\s*)?#?0*([1-9]\d{0,8})", re.ASCII | re.IGNORECASE)
_WHICH = "Which poll? Enter its number, for example /meeting poll 3."
_PAST = (
    "That time has passed. Select a later one, or start a new poll with /meeting poll."
)
_NOTHING = "Please answer for at least one of the times."
_STATES: Mapping[PollState, str] = {
    PollState.CLOSED: (
        "{ref} has closed and the chair will now select a time. To see the votes, use "
        "/meeting poll {number}."
    ),
    PollState.DECIDED: (
        "{ref} has already been decided. To see the result, use /meeting poll {number}."
    ),
    PollState.CANCELLED: "{ref} has been cancelled, so there's no need to vote.",
}
_REPLIES = {
    PollAnswer.YES: Rsvp.YES,
    PollAnswer.IF_NEED_BE: Rsvp.MAYBE,
    PollAnswer.NO: Rsvp.NO,
}


@reads(Permission.READ_RSVP)
def listed(work: Asked) -> tuple[Poll, ...]:
    """Return the group's polls with their current state, newest first."""
    return tuple(each.at(work.now) for each in rows.polls(work.session, work.sig.id))


@reads(Permission.READ_RSVP)
def numbered(work: Asked, *, text: str) -> Board:
    """Return a poll by its number as typed."""
    typed = _NUMBER.fullmatch(text.strip())
    if typed is None:
        raise InvalidInputError({"poll": _WHICH})
    return board(work, rows.numbered(work.session, work.sig.id, int(typed[1])))


@reads(Permission.READ_RSVP)
def shown(work: Asked, *, poll_id: int) -> Board:
    """Return a poll by its id."""
    return board(work, rows.get(work.session, work.sig.id, poll_id))


@reads(Permission.POLL_DATES)
def blank(work: Asked) -> Draft:
    """Return the form's defaults: the last poll's settings and suggested times."""
    draft = rules.blank(work.sig.zone, zones=zones_of(work), now=work.now)
    if earlier_polls := rows.polls(work.session, work.sig.id):
        usual = again(rules.typed_of(earlier_polls[0]), Poll)
        draft = replace(draft, values={**draft.values, **usual})
    return _suggested(work, draft)


@reads(Permission.POLL_DATES)
def more(work: Asked, *, values: Values, shown: int) -> Draft:
    """Return the form's input with fields for more times."""
    return rules.with_more(Draft(values=values, shown=shown, zones=zones_of(work)))


@reads(Permission.POLL_DATES)
def suggest(work: Asked, *, values: Values, shown: int) -> Draft:
    """Return the form's input with suggested times filled in."""
    valid = values if values.get("zone") in known_zones() else {**values, "zone": None}
    return _suggested(work, Draft(values=valid, shown=shown, zones=zones_of(work)))


@saves(Permission.POLL_DATES)
def open_poll(work: Asked, *, nonce: str, values: Values) -> Poll:
    """Create a poll and post it in the channel. Idempotent on ``nonce``."""
    session, sig_id = work.session, work.sig.id
    source = f"{sig_id}:{nonce}"
    sigs.lock(session, sig_id)  # keeps poll numbers sequential
    if existing := rows.first(session, sig_id, source=source):
        return existing
    new = replace(rules.read_poll(values, now=work.now), author_id=work.actor_id)
    poll = rows.add(session, sig_id, new, source=source)
    work.log("opened", "poll", poll.id)
    announce(work, poll)
    return poll


@reads(Permission.POLL_DATES)
def to_change(work: Asked, *, poll_id: int) -> Poll:
    """Return a poll whose deadline or time zone can be changed."""
    return _alive(rows.get(work.session, work.sig.id, poll_id).at(work.now))


@saves(Permission.POLL_DATES)
def close(work: Asked, *, poll_id: int) -> Board:
    """Close a poll now. Idempotent."""
    poll = _alive(rows.lock(work.session, work.sig.id, poll_id))
    if poll.at(work.now).is_open:
        closed = replace(poll, state=PollState.CLOSED, deadline_at=work.now)
        poll = _save(work, closed, "closed")
    return board(work, poll)


@saves(Permission.POLL_DATES)
def extend(work: Asked, *, poll_id: int, version: int, values: Values) -> Board:
    """Change the deadline, reopening the poll if it has closed."""
    poll = _alive(rows.lock(work.session, work.sig.id, poll_id))
    deadline = rules.read_deadline(values, poll, now=work.now)
    extended = replace(poll, state=PollState.OPEN, deadline_at=deadline)
    if extended != poll:
        _require_version(poll, version)
        poll = _save(work, extended, "extended")
    return board(work, poll)


@saves(Permission.POLL_DATES)
def correct_zone(work: Asked, *, poll_id: int, version: int, values: Values) -> Board:
    """Move the poll to another time zone, keeping its local times and votes.

    Everyone who has voted is notified.
    """
    poll = _alive(rows.lock(work.session, work.sig.id, poll_id))
    zone = rules.read_zone(values)
    if zone != poll.zone:
        _require_version(poll, version)
        poll = _save(work, rules.moved(poll, zone, now=work.now), "corrected")
        tell_zone(work, poll)
    return board(work, poll)


@saves(Permission.POLL_DATES)
def cancel(work: Asked, *, poll_id: int) -> Board:
    """Cancel a poll. Idempotent."""
    poll = rows.lock(work.session, work.sig.id, poll_id)
    if poll.state is not PollState.CANCELLED:
        poll = _save(
            work, replace(_alive(poll), state=PollState.CANCELLED), "cancelled"
        )
    return board(work, poll)


@saves(Permission.POLL_DATES)
def decide(work: Asked, *, poll_id: int, slot_id: int) -> Board:
    """Schedule a meeting at one of the poll's times, which ends the poll.

    The votes for that time become the meeting's RSVPs. If two chairs choose at once,
    the second sees the first one's choice.
    """
    poll = rows.lock(work.session, work.sig.id, poll_id)
    if poll.state is PollState.DECIDED:
        return board(work, poll)
    slot = _choosable(work, poll.at(work.now), slot_id)
    meeting = changing.create(work, new_meeting(**shared(poll), **beginning(slot)))
    clusters = {each.person.id: each.place.cluster_id for each in work.roster()}
    for each in rows.ballots(work.session, work.sig.id, poll.id):
        if each.slot_id == slot.id and each.person_id in clusters:
            reply = Reply(
                person_id=each.person_id,
                cluster_id=clusters[each.person_id],
                answer=_REPLIES[each.answer],
            )
            rsvp_rows.answer(work.session, meeting.id, reply)
    decided = replace(poll, state=PollState.DECIDED, meeting=meeting.number)
    return board(work, _save(work, decided, "decided", meeting_id=meeting.id))


@reads(Permission.ANSWER_POLL)
def sheet(work: Asked, *, poll_id: int) -> Sheet:
    """Return the poll with the caller's answers, for the voting modal."""
    _cluster_of(work)
    poll = _open(work, rows.get(work.session, work.sig.id, poll_id))
    answers = rows.answers_of(work.session, poll.id, work.caller.person.id)
    return Sheet(poll=poll, answers=answers)


@saves(Permission.ANSWER_POLL)
def answer(
    work: Asked, *, poll_id: int, zone: str, answers: Mapping[int, str]
) -> Sheet:
    """Replace the caller's answers, given by slot id.

    ``zone`` is the time zone that the times were shown in. If it has changed since,
    nothing is saved and the caller is asked to check again.
    """
    session, sig_id, cluster_id = work.session, work.sig.id, _cluster_of(work)
    poll = _open(work, rows.lock(session, sig_id, poll_id))
    parsed = _read(poll, answers)
    if zone != poll.zone:
        return Sheet(poll=poll, answers=parsed, is_saved=False)
    before = rows.ballots(session, sig_id, poll_id)
    person_id = work.caller.person.id
    rows.answer(session, poll, parsed, person_id=person_id, cluster_id=cluster_id)
    if rows.ballots(session, sig_id, poll_id) != before:
        changed(work, poll, "answered")
    return Sheet(poll=poll, answers=parsed)


def _suggested(work: Work, draft: Draft) -> Draft:
    """Suggest times, avoiding public holidays.

    The countries come from the group's settings or else its clusters. The clusters'
    regional holidays count too.
    """
    sig, clusters = work.sig, work.active_clusters()
    countries = sig.holiday_countries or sorted({each.country for each in clusters})
    among = places(countries, (each.nuts for each in clusters))
    return rules.with_suggestions(draft, zone=sig.zone, countries=among, now=work.now)


def _save(work: Work, poll: Poll, verb: str, **links: int) -> Poll:
    """Save and log a change, replan the poll's messages and refresh its posts."""
    saved = rows.save(work.session, poll, **links)
    changed(work, saved, verb)
    return saved


def _alive(poll: Poll) -> Poll:
    """Check that a poll is neither decided nor cancelled."""
    if poll.is_ended:
        message = (
            f"{poll.ref} has ended. To see the result, use /meeting poll {poll.number}."
        )
        raise InvalidTransitionError(message)
    return poll


def _open(work: Work, poll: Poll) -> Poll:
    """Check that a poll accepts votes."""
    if message := _STATES.get(poll.at(work.now).state):
        raise InvalidTransitionError(message.format(ref=poll.ref, number=poll.number))
    return poll


def _require_version(poll: Poll, version: int) -> None:
    if poll.version != version:
        raise StaleVersionError(poll.stale)


def _choosable(work: Work, poll: Poll, slot_id: int) -> Slot:
    if _alive(poll).is_open:
        message = f"{poll.ref} is still open. Close it before selecting a time."
        raise InvalidTransitionError(message)
    slot = poll.slot(slot_id)
    if slot is None:
        raise NotFoundError(f"That time isn't one of the options in {poll.ref}.")
    if slot.starts_at <= work.now:
        raise InvalidTransitionError(_PAST)
    return slot


def _read(poll: Poll, answers: Mapping[int, str]) -> Mapping[int, PollAnswer]:
    if not answers:
        raise InvalidInputError({f"slot_{poll.slots[0].id}": _NOTHING})
    for slot_id, word in answers.items():
        if poll.slot(slot_id) is None or word not in set(PollAnswer):
            message = "Select yes, if need be or no."
            raise InvalidInputError({f"slot_{slot_id}": message})
    return {slot_id: PollAnswer(word) for slot_id, word in answers.items()}


def _cluster_of(work: Asked) -> int:
    if work.caller.actor.cluster_id is None:
        raise NotAllowedError(
            "Polls count one vote per cluster, and I don't know which cluster you "
            "represent. Please ask the chair or secretariat to set it in /sig members."
        )
    return work.caller.actor.cluster_id
