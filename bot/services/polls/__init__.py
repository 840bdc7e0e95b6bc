"""Polls for a date: asked, answered, closed, corrected, cancelled, decided."""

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
_WHICH = "Which poll? Write its number, for example /meeting poll 3."
_PAST = (
    "This time is over already. Choose a later one, or ask for new ones with "
    "/meeting poll."
)
_NOTHING = "Say something about at least one of the times."
_STATES: Mapping[PollState, str] = {
    PollState.CLOSED: "{ref} is closed: the time for answers is over, and the chair "
    "chooses now. /meeting poll {number} shows how it stands.",
    PollState.DECIDED: "{ref} is decided already. /meeting poll {number} shows what "
    "came of it.",
    PollState.CANCELLED: "{ref} was cancelled, so there is nothing to answer any more.",
}
_REPLIES = {
    PollAnswer.YES: Rsvp.YES,
    PollAnswer.IF_NEED_BE: Rsvp.MAYBE,
    PollAnswer.NO: Rsvp.NO,
}


@reads(Permission.READ_RSVP)
def listed(work: Asked) -> tuple[Poll, ...]:
    """Return the polls of the group as they stand now, the newest first."""
    return tuple(each.at(work.now) for each in rows.polls(work.session, work.sig.id))


@reads(Permission.READ_RSVP)
def numbered(work: Asked, *, text: str) -> Board:
    """Return a poll by the number that somebody typed."""
    typed = _NUMBER.fullmatch(text.strip())
    if typed is None:
        raise InvalidInputError({"poll": _WHICH})
    return board(work, rows.numbered(work.session, work.sig.id, int(typed[1])))


@reads(Permission.READ_RSVP)
def shown(work: Asked, *, poll_id: int) -> Board:
    """Return a poll."""
    return board(work, rows.get(work.session, work.sig.id, poll_id))


@reads(Permission.POLL_DATES)
def blank(work: Asked) -> Draft:
    """Return what a form starts with: as it was last time, and times that suit all."""
    draft = rules.blank(work.sig.zone, zones=zones_of(work), now=work.now)
    if known := rows.polls(work.session, work.sig.id):
        usual = again(rules.typed_of(known[0]), Poll)
        draft = replace(draft, values={**draft.values, **usual})
    return _suggested(work, draft)


@reads(Permission.POLL_DATES)
def more(work: Asked, *, values: Values, shown: int) -> Draft:
    """Return what was typed with fields for more times."""
    return rules.with_more(Draft(values=values, shown=shown, zones=zones_of(work)))


@reads(Permission.POLL_DATES)
def suggest(work: Asked, *, values: Values, shown: int) -> Draft:
    """Return what was typed with times filled in that suit the members."""
    known = values if values.get("zone") in known_zones() else {**values, "zone": None}
    return _suggested(work, Draft(values=known, shown=shown, zones=zones_of(work)))


@saves(Permission.POLL_DATES)
def open_poll(work: Asked, *, nonce: str, values: Values) -> Poll:
    """Store a poll and ask the channel; the same form again is the same poll."""
    session, sig_id = work.session, work.sig.id
    source = f"{sig_id}:{nonce}"
    sigs.lock(session, sig_id)  # numbers follow one another
    if known := rows.first(session, sig_id, source=source):
        return known
    new = replace(rules.read_poll(values, now=work.now), author_id=work.actor_id)
    poll = rows.add(session, sig_id, new, source=source)
    work.log("opened", "poll", poll.id)
    announce(work, poll)
    return poll


@reads(Permission.POLL_DATES)
def to_change(work: Asked, *, poll_id: int) -> Poll:
    """Return a poll of which the deadline or the zone may be changed."""
    return _alive(rows.get(work.session, work.sig.id, poll_id).at(work.now))


@saves(Permission.POLL_DATES)
def close(work: Asked, *, poll_id: int) -> Board:
    """End a poll now; one that is closed already stays so."""
    poll = _alive(rows.lock(work.session, work.sig.id, poll_id))
    if poll.at(work.now).is_open:
        closed = replace(poll, state=PollState.CLOSED, deadline_at=work.now)
        poll = _save(work, closed, "closed")
    return board(work, poll)


@saves(Permission.POLL_DATES)
def extend(work: Asked, *, poll_id: int, version: int, values: Values) -> Board:
    """Set another deadline; a closed poll takes answers again."""
    poll = _alive(rows.lock(work.session, work.sig.id, poll_id))
    deadline = rules.read_deadline(values, poll, now=work.now)
    extended = replace(poll, state=PollState.OPEN, deadline_at=deadline)
    if extended != poll:
        _require_version(poll, version)
        poll = _save(work, extended, "extended")
    return board(work, poll)


@saves(Permission.POLL_DATES)
def correct_zone(work: Asked, *, poll_id: int, version: int, values: Values) -> Board:
    """Put all times into another zone: the clocks show the same, answers are kept.

    Those who answered are told.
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
    """Give a poll up; one that was cancelled before stays so."""
    poll = rows.lock(work.session, work.sig.id, poll_id)
    if poll.state is not PollState.CANCELLED:
        poll = _save(
            work, replace(_alive(poll), state=PollState.CANCELLED), "cancelled"
        )
    return board(work, poll)


@saves(Permission.POLL_DATES)
def decide(work: Asked, *, poll_id: int, slot_id: int) -> Board:
    """Make a meeting of one of the times; once it is made, nothing changes any more.

    The answers for that time become the replies to the meeting.
    Of two chairs who choose at the same moment the second sees what the first chose.
    """
    poll = rows.lock(work.session, work.sig.id, poll_id)
    if poll.state is PollState.DECIDED:
        return board(work, poll)
    slot = _choosable(work, poll.at(work.now), slot_id)
    made = changing.create(work, new_meeting(**shared(poll), **beginning(slot)))
    clusters = {each.person.id: each.place.cluster_id for each in work.roster()}
    for each in rows.ballots(work.session, work.sig.id, poll.id):
        if each.slot_id == slot.id and each.person_id in clusters:
            reply = Reply(
                person_id=each.person_id,
                cluster_id=clusters[each.person_id],
                answer=_REPLIES[each.answer],
            )
            rsvp_rows.answer(work.session, made.id, reply)
    decided = replace(poll, state=PollState.DECIDED, meeting=made.number)
    return board(work, _save(work, decided, "decided", meeting_id=made.id))


@reads(Permission.ANSWER_POLL)
def sheet(work: Asked, *, poll_id: int) -> Sheet:
    """Return the poll with the caller's own answers, to be filled in."""
    _cluster_of(work)
    poll = _open(work, rows.get(work.session, work.sig.id, poll_id))
    answers = rows.answers_of(work.session, poll.id, work.caller.person.id)
    return Sheet(poll=poll, answers=answers)


@saves(Permission.ANSWER_POLL)
def answer(
    work: Asked, *, poll_id: int, zone: str, answers: Mapping[int, str]
) -> Sheet:
    """Store what the caller says, in place of what they said before.

    ``answers`` are by the id of the time; ``zone`` is the one in which the times were
    shown: where it was corrected since, nothing is saved and they look again.
    """
    session, sig_id, cluster_id = work.session, work.sig.id, _cluster_of(work)
    poll = _open(work, rows.lock(session, sig_id, poll_id))
    said = _read(poll, answers)
    if zone != poll.zone:
        return Sheet(poll=poll, answers=said, is_saved=False)
    before = rows.ballots(session, sig_id, poll_id)
    person_id = work.caller.person.id
    rows.answer(session, poll, said, person_id=person_id, cluster_id=cluster_id)
    if rows.ballots(session, sig_id, poll_id) != before:
        changed(work, poll, "answered")
    return Sheet(poll=poll, answers=said)


def _suggested(work: Work, draft: Draft) -> Draft:
    """Fill in times that are no public holiday: as set, else of the clusters.

    Their regions count too.
    """
    sig, clusters = work.sig, work.active_clusters()
    known = sig.holiday_countries or sorted({each.country for each in clusters})
    among = places(known, (each.nuts for each in clusters))
    return rules.with_suggestions(draft, zone=sig.zone, countries=among, now=work.now)


def _save(work: Work, poll: Poll, verb: str, **links: int) -> Poll:
    """Store a step, log it, plan anew what is said, and show it where it stands."""
    saved = rows.save(work.session, poll, **links)
    changed(work, saved, verb)
    return saved


def _alive(poll: Poll) -> Poll:
    """Let a poll pass that is not over."""
    if poll.is_ended:
        said = f"{poll.ref} is over: /meeting poll {poll.number} shows what came of it."
        raise InvalidTransitionError(said)
    return poll


def _open(work: Work, poll: Poll) -> Poll:
    """Let a poll pass that takes answers now."""
    if said := _STATES.get(poll.at(work.now).state):
        raise InvalidTransitionError(said.format(ref=poll.ref, number=poll.number))
    return poll


def _require_version(poll: Poll, version: int) -> None:
    if poll.version != version:
        raise StaleVersionError(poll.stale)


def _choosable(work: Work, poll: Poll, slot_id: int) -> Slot:
    if _alive(poll).is_open:
        said = f"{poll.ref} is still open. Close it first, then choose a time."
        raise InvalidTransitionError(said)
    slot = poll.slot(slot_id)
    if slot is None:
        raise NotFoundError(f"{poll.ref} has no such time.")
    if slot.starts_at <= work.now:
        raise InvalidTransitionError(_PAST)
    return slot


def _read(poll: Poll, answers: Mapping[int, str]) -> Mapping[int, PollAnswer]:
    if not answers:
        raise InvalidInputError({f"slot_{poll.slots[0].id}": _NOTHING})
    for slot_id, word in answers.items():
        if poll.slot(slot_id) is None or word not in set(PollAnswer):
            said = "Choose yes, if need be or no."
            raise InvalidInputError({f"slot_{slot_id}": said})
    return {slot_id: PollAnswer(word) for slot_id, word in answers.items()}


def _cluster_of(work: Asked) -> int:
    if work.caller.actor.cluster_id is None:
        raise NotAllowedError(
            "A poll counts one voice per cluster, and I do not know which cluster you "
            "speak for. Please ask the chair or the secretariat to enter it: they "
            "find you under /sig members."
        )
    return work.caller.actor.cluster_id
