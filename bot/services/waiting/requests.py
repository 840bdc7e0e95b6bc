"""The group's open requests to all clusters, and which clusters have not replied."""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from bot.domain import decisions as decision_rules
from bot.domain.common.permissions import Permission
from bot.domain.meetings import DecisionStatus, Meeting
from bot.domain.meetings.rsvps import is_open
from bot.domain.polls import tally
from bot.domain.recommendations.rounds import tally_round
from bot.domain.waiting.models import RequestRecord
from bot.services import surveys
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.meetings import rsvps
from bot.services.meetings.lookup import VotingClusters
from storage import polls as poll_rows
from storage import recommendations as recommendation_rows
from storage.common.conditions import After
from storage.meetings import decisions as decision_rows
from storage.meetings import records as meeting_rows


class Request(NamedTuple):
    """An open request, with the keys of the clusters that have not replied.

    The permissions are those needed to reply, and to see which clusters have not.
    """

    record: RequestRecord
    silent: Collection[str]
    to_reply: Permission
    to_see_names: Permission


def open_requests(work: UserUnitOfWork, seats: VotingClusters) -> Iterator[Request]:
    """Yield the open requests, by kind and then by deadline."""
    for view in surveys.open_survey_views(work, work.caller.actor):
        yield Request(
            view, view.unanswered, Permission.ANSWER_CALL, Permission.ASK_CLUSTERS
        )
    yield from _polls(work, seats)
    yield from _consultations(work, seats)
    yield from _written_votes(work, seats)
    if meeting := _next_invitation(work):
        silent = rsvps.forecast_of(work, meeting).silent
        yield Request(meeting, silent, Permission.ANSWER_MEETING, Permission.READ_RSVP)


def _polls(work: UserUnitOfWork, seats: VotingClusters) -> Iterator[Request]:
    undecided = poll_rows.undecided(work.session, work.sig.id)
    polls = [poll for poll in undecided if poll.is_open and poll.deadline_at > work.now]
    if not polls:
        return
    ballots = poll_rows.ballots_by_poll(
        work.session, work.sig.id, [p.id for p in polls]
    )
    for poll in sorted(polls, key=lambda poll: (poll.deadline_at, poll.id)):
        votes = tally(
            poll.slots, ballots[poll.id], clusters=seats.active, lineage=seats.lineage
        )
        yield Request(poll, votes.silent, Permission.ANSWER_POLL, Permission.READ_RSVP)


def _consultations(work: UserUnitOfWork, seats: VotingClusters) -> Iterator[Request]:
    by_deadline = {
        (record.round.closes_at, record.id): record
        for record in recommendation_rows.open_rounds(work.session, work.sig.id)
        if record.round and record.accepts_replies(work.now)
    }
    for _, record in sorted(by_deadline.items()):
        silent = tally_round(record, seats.voting, seats.lineage).silent
        yield Request(record, silent, Permission.VOTE, Permission.RULE_RECOMMENDATIONS)


def _written_votes(work: UserUnitOfWork, seats: VotingClusters) -> Iterator[Request]:
    proposed = decision_rows.all_decisions(
        work.session,
        work.sig.id,
        status=DecisionStatus.PROPOSED,
        due_at=After(work.now),
    )
    for recorded in sorted(proposed, key=lambda each: each.decision.due_at or work.now):
        votes = decision_rules.tally(recorded.ballots, seats.lineage.vote_holder)
        silent = [key for key in seats.voting if key not in votes.voters]
        yield Request(
            recorded.decision, silent, Permission.VOTE, Permission.READ_DECISIONS
        )


def _next_invitation(work: UserUnitOfWork) -> Meeting | None:
    """Return the next meeting to which the caller is invited and can still reply."""
    meetings = meeting_rows.recent_and_future(work.session, work.sig.id, work.now)
    invited = [
        meeting
        for meeting in meetings
        if is_open(meeting, now=work.now)
        and work.caller.actor.may_attend(meeting.number)
    ]
    return invited[0] if invited else None
