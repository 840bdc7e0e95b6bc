"""Use cases for date polls: create, vote, close, correct, cancel and decide."""

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.domain.common.errors import (
    ErrorMessage,
    InvalidInputError,
    InvalidTransitionError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.permissions import Permission
from bot.domain.common.records import reusable_values
from bot.domain.group.members import require_cluster
from bot.domain.group.settings import zones as known_zones
from bot.domain.meetings import Meeting, Rsvp
from bot.domain.polls import Poll, PollAnswer, PollState, PollView, Slot, VoterAnswers
from bot.domain.polls import drafts as poll_drafts
from bot.domain.polls.drafts import PollDraft
from bot.domain.scheduling.planning import new_meeting, shared_fields, start_fields
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.meetings.lookup import get_by_number as get_meeting
from bot.services.meetings.lookup import holiday_places, resolve_meeting
from bot.services.polls.notifications import (
    announce,
    movable_meetings,
    notify_zone_change,
    poll_view,
    record_change,
    zones_of,
)
from bot.services.scheduling import commands as scheduling_commands
from storage import polls as poll_rows
from storage.group import sigs as sig_rows
from storage.meetings import rsvps as rsvp_rows
from storage.meetings.rsvps import StoredRsvp

_NUMBER = re.compile(r"(?:poll\s*)?#?0*([1-9]\d{0,8})", re.ASCII | re.IGNORECASE)
_WHICH = ErrorMessage(
    "Which poll? Enter its number, for example /meeting poll 3.",
    next_step="/meeting poll list",
)
_PAST = ErrorMessage(
    "That time has passed. Select a later one, or start a new poll with /meeting poll.",
    next_step="/meeting poll",
)
_NO_CLUSTER = (
    "Polls count one vote per cluster, and I don't know which cluster you represent."
)
_NOTHING = "Please answer for at least one of the times."
_NOT_OPEN_MESSAGES: Mapping[PollState, str] = {
    PollState.CLOSED: (
        ErrorMessage(
            "{ref} has closed and the chair will now select a time. To see the votes, "
            "use "
            "/meeting poll {number}.",
            next_step="/meeting poll {number}",
        )
    ),
    PollState.DECIDED: (
        ErrorMessage(
            (
                "{ref} has already been decided. To see the result, use /meeting poll "
                "{number}."
            ),
            next_step="/meeting poll {number}",
        )
    ),
    PollState.CANCELLED: "{ref} has been cancelled, so there's no need to vote.",
}
_REPLIES = {
    PollAnswer.YES: Rsvp.YES,
    PollAnswer.IF_NEED_BE: Rsvp.MAYBE,
    PollAnswer.NO: Rsvp.NO,
}


@query(Permission.READ_RSVP)
def list_polls(work: UserUnitOfWork) -> tuple[Poll, ...]:
    """Return the group's polls with their current state, newest first."""
    return tuple(
        poll.at(work.now) for poll in poll_rows.polls(work.session, work.sig.id)
    )


@query(Permission.READ_RSVP)
def get_by_number(work: UserUnitOfWork, *, text: str) -> PollView:
    """Return a poll by its number as typed."""
    match = _NUMBER.fullmatch(text.strip())
    if match is None:
        raise InvalidInputError({"poll": _WHICH})
    return poll_view(
        work, poll_rows.get_by_number(work.session, work.sig.id, int(match[1]))
    )


@query(Permission.READ_RSVP)
def get_poll(work: UserUnitOfWork, *, poll_id: int) -> PollView:
    """Return a poll by its id."""
    return poll_view(work, poll_rows.get(work.session, work.sig.id, poll_id))


@query(Permission.POLL_DATES)
def form_defaults(work: UserUnitOfWork) -> PollDraft:
    """Return the form's defaults: the last poll's settings and suggested times."""
    draft = poll_drafts.new_draft(work.sig.zone, zones=zones_of(work), now=work.now)
    if earlier_polls := poll_rows.polls(work.session, work.sig.id):
        defaults = reusable_values(poll_drafts.form_values(earlier_polls[0]), Poll)
        draft = replace(draft, values={**draft.values, **defaults})
    return _with_suggestions(work, replace(draft, movable=movable_meetings(work)))


@query(Permission.POLL_DATES)
def add_slots(
    work: UserUnitOfWork, *, values: FormValues, slot_count: int
) -> PollDraft:
    """Return the form's input with fields for more times."""
    return poll_drafts.with_more_slots(_draft(work, values, slot_count))


@query(Permission.POLL_DATES)
def suggest(work: UserUnitOfWork, *, values: FormValues, slot_count: int) -> PollDraft:
    """Return the form's input with suggested times filled in."""
    valid = values if values.get("zone") in known_zones() else {**values, "zone": None}
    return _with_suggestions(work, _draft(work, valid, slot_count))


def _draft(work: UnitOfWork, values: FormValues, slot_count: int) -> PollDraft:
    return PollDraft(
        values=values,
        slot_count=slot_count,
        zones=zones_of(work),
        movable=movable_meetings(work),
    )


@command(Permission.POLL_DATES)
def open_poll(work: UserUnitOfWork, *, nonce: str, values: FormValues) -> Poll:
    """Create a poll and post it in the channel. Idempotent on ``nonce``."""
    session = work.session
    sig_id = work.sig.id
    source = f"{sig_id}:{nonce}"
    sig_rows.lock(session, sig_id)  # keeps poll numbers sequential
    if existing := poll_rows.first(session, sig_id, source=source):
        return existing
    new = replace(poll_drafts.read_poll(values, now=work.now), author_id=work.actor_id)
    poll = poll_rows.add(session, sig_id, new, source=source)
    if meeting := _meeting_to_move(work, FormReader(values).raw("meeting")):
        poll = poll_rows.save(session, _moving(poll, meeting), meeting_id=meeting.id)
    work.audit("opened", "poll", poll.id)
    announce(work, poll)
    return poll


@query(Permission.POLL_DATES)
def get_editable(work: UserUnitOfWork, *, poll_id: int) -> Poll:
    """Return a poll whose deadline or time zone can be changed."""
    return _require_not_ended(
        poll_rows.get(work.session, work.sig.id, poll_id).at(work.now)
    )


@command(Permission.POLL_DATES)
def close(work: UserUnitOfWork, *, poll_id: int) -> PollView:
    """Close a poll now. Idempotent."""
    poll = _require_not_ended(poll_rows.lock(work.session, work.sig.id, poll_id))
    if poll.at(work.now).is_open:
        closed = replace(poll, state=PollState.CLOSED, deadline_at=work.now)
        poll = _save(work, closed, "closed")
    return poll_view(work, poll)


@command(Permission.POLL_DATES)
def extend(
    work: UserUnitOfWork, *, poll_id: int, version: int, values: FormValues
) -> PollView:
    """Change the deadline, reopening the poll if it has closed."""
    poll = _require_not_ended(poll_rows.lock(work.session, work.sig.id, poll_id))
    deadline = poll_drafts.read_deadline(values, poll, now=work.now)
    extended = replace(poll, state=PollState.OPEN, deadline_at=deadline)
    if extended != poll:
        _require_version(poll, version)
        poll = _save(work, extended, "extended")
    return poll_view(work, poll)


@command(Permission.POLL_DATES)
def correct_zone(
    work: UserUnitOfWork, *, poll_id: int, version: int, values: FormValues
) -> PollView:
    """Move the poll to another time zone, keeping its local times and votes.

    Everyone who has voted is notified.
    """
    poll = _require_not_ended(poll_rows.lock(work.session, work.sig.id, poll_id))
    zone = poll_drafts.read_zone(values)
    if zone != poll.zone:
        _require_version(poll, version)
        poll = _save(
            work, poll_drafts.with_time_zone(poll, zone, now=work.now), "corrected"
        )
        notify_zone_change(work, poll)
    return poll_view(work, poll)


@command(Permission.POLL_DATES)
def cancel(work: UserUnitOfWork, *, poll_id: int) -> PollView:
    """Cancel a poll. Idempotent."""
    poll = poll_rows.lock(work.session, work.sig.id, poll_id)
    if poll.state is not PollState.CANCELLED:
        poll = _save(
            work,
            replace(_require_not_ended(poll), state=PollState.CANCELLED),
            "cancelled",
        )
    return poll_view(work, poll)


@command(Permission.POLL_DATES)
def set_meeting(work: UserUnitOfWork, *, poll_id: int, meeting: str) -> PollView:
    """Choose the meeting that a poll moves, by reference, or ``NEW_MEETING``."""
    poll = _require_not_ended(poll_rows.lock(work.session, work.sig.id, poll_id))
    target = _meeting_to_move(work, meeting)
    changed = _moving(poll, target) if target else replace(poll, meeting=None)
    if changed.meeting != poll.meeting:
        meeting_id = target.id if target else None
        poll = _save(work, changed, "linked", meeting_id=meeting_id)
    return poll_view(work, poll)


def _meeting_to_move(work: UserUnitOfWork, reference: str) -> Meeting | None:
    if reference in {"", poll_drafts.NEW_MEETING}:
        return None
    meeting = resolve_meeting(work, reference)
    if not (meeting.is_upcoming or meeting.is_assumed_held):
        message = f"{meeting.ref} has started or been cancelled, so it can't be moved."
        raise InvalidInputError({"meeting": message})
    return meeting


def _moving(poll: Poll, meeting: Meeting) -> Poll:
    """Return a poll that shows voters the details of the meeting that it moves."""
    return replace(
        poll,
        meeting=meeting.number,
        duration_minutes=meeting.duration_minutes,
        mode=meeting.mode or poll.mode,
        join_url=meeting.join_url,
        place=meeting.place,
    )


@command(Permission.POLL_DATES)
def decide(work: UserUnitOfWork, *, poll_id: int, slot_id: int) -> PollView:
    """Schedule a meeting, or move the poll's, to one of its times; this ends the poll.

    The votes for that time become the meeting's RSVPs. If two chairs choose at once,
    the second sees the first one's choice.
    """
    poll = poll_rows.lock(work.session, work.sig.id, poll_id)
    if poll.state is PollState.DECIDED:
        return poll_view(work, poll)
    slot = _require_slot(work, poll.at(work.now), slot_id)
    if poll.meeting is None:
        meeting = scheduling_commands.create(
            work, new_meeting(**shared_fields(poll), **start_fields(slot))
        )
    else:
        stored = get_meeting(work, poll.meeting)
        meeting = scheduling_commands.move(work, stored, slot.starts_at)
    clusters = {m.person.id: m.membership.cluster_id for m in work.roster()}
    for vote in poll_rows.ballots(work.session, work.sig.id, poll.id):
        if vote.slot_id == slot.id and vote.person_id in clusters:
            reply = StoredRsvp(
                person_id=vote.person_id,
                cluster_id=clusters[vote.person_id],
                answer=_REPLIES[vote.answer],
            )
            rsvp_rows.answer(work.session, meeting.id, reply)
    decided = replace(poll, state=PollState.DECIDED, meeting=meeting.number)
    return poll_view(work, _save(work, decided, "decided", meeting_id=meeting.id))


@query(Permission.ANSWER_POLL)
def voter_answers(work: UserUnitOfWork, *, poll_id: int) -> VoterAnswers:
    """Return the poll with the caller's answers, for the voting modal."""
    require_cluster(work.caller.actor, _NO_CLUSTER)
    poll = _require_open(work, poll_rows.get(work.session, work.sig.id, poll_id))
    answers = poll_rows.answers_of(work.session, poll.id, work.caller.person.id)
    return VoterAnswers(poll=poll, answers=answers)


@command(Permission.ANSWER_POLL)
def answer(
    work: UserUnitOfWork, *, poll_id: int, zone: str, answers: Mapping[int, str]
) -> VoterAnswers:
    """Replace the caller's answers, given by slot id.

    ``zone`` is the time zone that the times were shown in. If it has changed since,
    nothing is saved and the caller is asked to check again.
    """
    session = work.session
    sig_id = work.sig.id
    cluster_id = require_cluster(work.caller.actor, _NO_CLUSTER)
    poll = _require_open(work, poll_rows.lock(session, sig_id, poll_id))
    parsed = _parse_answers(poll, answers)
    if zone != poll.zone:
        return VoterAnswers(poll=poll, answers=parsed, is_saved=False)
    before = poll_rows.ballots(session, sig_id, poll_id)
    person_id = work.caller.person.id
    poll_rows.answer(session, poll, parsed, person_id=person_id, cluster_id=cluster_id)
    if poll_rows.ballots(session, sig_id, poll_id) != before:
        record_change(work, poll, "answered")
    return VoterAnswers(poll=poll, answers=parsed)


def _with_suggestions(work: UnitOfWork, draft: PollDraft) -> PollDraft:
    """Suggest times, avoiding public holidays."""
    return poll_drafts.with_suggestions(
        draft, zone=work.sig.zone, countries=holiday_places(work), now=work.now
    )


def _save(work: UnitOfWork, poll: Poll, verb: str, **links: int | None) -> Poll:
    """Save and log a change, replan the poll's messages and refresh its posts."""
    saved = poll_rows.save(work.session, poll, **links)
    record_change(work, saved, verb)
    return saved


def _require_not_ended(poll: Poll) -> Poll:
    """Check that a poll is neither decided nor cancelled."""
    if poll.is_ended:
        message = ErrorMessage(
            (
                f"{poll.ref} has ended. To see the result, use /meeting poll "
                f"{poll.number}."
            ),
            next_step=f"/meeting poll {poll.number}",
        )
        raise InvalidTransitionError(message)
    return poll


def _require_open(work: UnitOfWork, poll: Poll) -> Poll:
    """Check that a poll accepts votes."""
    if message := _NOT_OPEN_MESSAGES.get(poll.at(work.now).state):
        raise InvalidTransitionError(message.format(ref=poll.ref, number=poll.number))
    return poll


def _require_version(poll: Poll, version: int) -> None:
    if poll.version != version:
        raise StaleVersionError(poll.conflict_message)


def _require_slot(work: UnitOfWork, poll: Poll, slot_id: int) -> Slot:
    if _require_not_ended(poll).is_open:
        message = f"{poll.ref} is still open. Close it before selecting a time."
        raise InvalidTransitionError(message)
    slot = poll.slot(slot_id)
    if slot is None:
        raise NotFoundError(f"That time isn't one of the options in {poll.ref}.")
    if slot.starts_at <= work.now:
        raise InvalidTransitionError(_PAST)
    return slot


def _parse_answers(poll: Poll, answers: Mapping[int, str]) -> Mapping[int, PollAnswer]:
    if not answers:
        raise InvalidInputError({f"slot_{poll.slots[0].id}": _NOTHING})
    for slot_id, word in answers.items():
        if poll.slot(slot_id) is None or word not in set(PollAnswer):
            message = "Select yes, if need be or no."
            raise InvalidInputError({f"slot_{slot_id}": message})
    return {slot_id: PollAnswer(word) for slot_id, word in answers.items()}
