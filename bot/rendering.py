"""What each kind of message says: rendered when it is sent, from what is true then."""

from collections.abc import Callable, Mapping
from datetime import datetime
from functools import partial
from typing import Protocol, TypeVar

from bot.domain.meetings import Meeting
from bot.domain.meetings.reminders import Rung
from bot.domain.meetings.views import Shown
from bot.domain.outbox import Message, MessageKind
from bot.domain.practices import Practice, Review, remarks_of
from bot.services import (
    actions,
    agendas,
    calls,
    decisions,
    holding,
    matching,
    members,
    minutes,
    outbox,
    polls,
    practices,
    pulse,
    reviews,
    rsvps,
    sigs,
    successions,
)
from bot.services import calendars as enclosing
from bot.services.actions import common as action_common
from bot.services.actions import digests, nudging, showing, working
from bot.services.meetings import listing, reminding, telling
from bot.services.recommendations import rounds
from bot.services.whitepaper import publishing, windows
from bot.services.work import Told
from storage.database import Database
from templates import agendas as agenda_views
from templates import calendars, notices, privacy
from templates import calls as call_cards
from templates import decisions as decision_views
from templates import holding as thread
from templates import matching as asking
from templates import members as people
from templates import minutes as minutes_views
from templates import polls as poll_cards
from templates import recommendations as advice
from templates import reviews as review_messages
from templates import sigs as group_notices
from templates import successions as succession_views
from templates.actions import answers as action_answers
from templates.actions import newforms as action_views
from templates.actions import reminders as action_reminders
from templates.home import answers
from templates.meetings import notices as meeting_notices
from templates.messages import Post
from templates.practices import cards, imports, news, questions
from templates.whitepaper import commenting as comments
from templates.whitepaper import drafting, editions

T = TypeVar("T")
# None: the reason of the message is gone.
Render = Callable[[Database, Message], Post | None]
# Finds the message that a later one changes; None: there is none.
Earlier = Callable[[Database, Message], Message | None]


class Instead(Protocol):
    """Gives a message up and does something else, in one transaction."""

    def __call__(
        self, db: Database, message: Message, *, worker: str, reason: str, now: datetime
    ) -> None:
        """Do it; ``reason`` is Slack's word for what does not work."""


def _edited(db: Database, message: Message) -> Post | None:
    """Tell an author what an editor changed, and ask whether an idea is right now."""
    if found := practices.completed(db, message):
        return questions.completed(found)
    return _practice(news.edited)(db, message)


def _review(view: Callable[[Practice, Review], Post]) -> Render:
    return _told(reviews.task_of, lambda task: view(task.practice, task.review))


def _greeting(db: Database, message: Message) -> Post | None:
    is_free = sigs.is_free(db, message.recipient)
    return group_notices.greeting() if is_free else None


def _told(
    find: Callable[[Database, Message], T | None], view: Callable[[T], Post]
) -> Render:
    def render(db: Database, message: Message) -> Post | None:
        found = find(db, message)
        return view(found) if found else None

    return render


_practice = partial(_told, practices.for_message)
_succession = partial(_told, successions.for_message)
_group = partial(_told, sigs.for_message)
_proposal = partial(_told, members.proposal_for_message)
_reviewed = partial(_told, reviews.said_of)
_announced = _reviewed(lambda said: cards.announcement(said.practice, said.asked))


def _again(db: Database, message: Message) -> Post | None:
    """Render the message that this one changes."""
    earlier = rsvps.earlier_of(db, message)
    return RENDER[earlier.kind](db, earlier) if earlier else None


def _meeting(
    view: Callable[[Shown], Post], find: Told[Meeting] = telling.for_message
) -> Render:
    def render(db: Database, message: Message) -> Post | None:
        meeting = find(db, message)
        return view(listing.for_card(db, message.sig_id, meeting)) if meeting else None

    return render


def _reminder(db: Database, message: Message) -> Post | None:
    found = reminding.for_message(db, message)
    if found is None:
        return None
    if found.rung is Rung.SOON and (work := nudging.open_work(db, message)):
        return action_reminders.with_open_work(meeting_notices.reminder(found), work)
    if found.rung is not Rung.AGENDA:
        return meeting_notices.reminder(found)
    agenda = agendas.for_message(db, message)
    return (
        meeting_notices.agenda(found, agenda_views.posted(agenda)) if agenda else None
    )


RENDER: Mapping[MessageKind, Render] = {
    MessageKind.MEETING_ANNOUNCED: _meeting(meeting_notices.announced),
    MessageKind.MEETING_NUDGE: _meeting(meeting_notices.nudge, rsvps.unanswered),
    MessageKind.MEETING_MOVED: _meeting(meeting_notices.moved),
    MessageKind.MEETING_CHANGED: _meeting(meeting_notices.changed),
    MessageKind.MEETING_REOPENED: _meeting(meeting_notices.reopened),
    MessageKind.MEETING_CANCELLED: _meeting(meeting_notices.cancelled),
    MessageKind.MEETING_OVERTAKEN: _told(
        telling.overtaken_for_message, meeting_notices.overtaken
    ),
    MessageKind.MEETING_HOLIDAY: _told(
        telling.question_for_message, meeting_notices.question
    ),
    MessageKind.SERIES_ANNOUNCED: _told(
        telling.series_for_message, meeting_notices.series
    ),
    MessageKind.SERIES_ENDED: _told(
        telling.series_for_message, meeting_notices.series_ended
    ),
    MessageKind.PRACTICE_SUBMITTED: _announced,
    MessageKind.PRACTICE_REFRESH: _announced,
    MessageKind.PRACTICE_ACCEPTED: _practice(news.accepted),
    MessageKind.PRACTICE_TAKEN_UP: _practice(news.taken_up),
    MessageKind.PRACTICE_CHANGES: _reviewed(
        lambda said: news.changes(said.practice, remarks_of(said.reviews))
    ),
    MessageKind.PRACTICE_NUDGE: _practice(news.nudge),
    MessageKind.PRACTICE_EDITED: _edited,
    MessageKind.PRACTICE_REJECTED: _practice(news.rejected),
    MessageKind.PRACTICE_WITHDRAWN: _practice(news.withdrawn_for_author),
    MessageKind.PRACTICE_PUBLISHED: _practice(news.published),
    MessageKind.PRACTICE_SUPERSEDED: _practice(news.superseded),
    MessageKind.PRACTICE_QUESTION: _told(practices.question_of, questions.weekly),
    MessageKind.PRACTICE_IMPORTED: _told(
        practices.imported_for_message, imports.for_sponsor
    ),
    MessageKind.PRACTICE_PROPOSAL: _told(windows.for_message, news.proposal),
    MessageKind.REVIEW_ASKED: _review(review_messages.asked),
    MessageKind.REVIEW_NUDGE: _review(review_messages.nudge),
    MessageKind.REVIEW_OVER: _review(
        lambda practice, _: review_messages.over(practice)
    ),
    MessageKind.REVIEW_MISSING: _reviewed(
        lambda said: review_messages.missing(said.practice, len(said.reviews))
    ),
    MessageKind.REVIEW_ADVICE: _reviewed(
        lambda said: review_messages.advice(said.practice, said.reviews)
    ),
    MessageKind.CLUSTERS_CHANGED: _succession(succession_views.announcement),
    MessageKind.CLUSTERS_RESTORED: _succession(succession_views.restoration),
    MessageKind.INTRODUCTION_ASKED: _told(matching.request_of, asking.request),
    MessageKind.INTRODUCTION_ANSWERED: _told(matching.request_of, asking.request),
    MessageKind.INTRODUCTION: _told(matching.together, asking.together),
    MessageKind.INTRODUCTION_DIRECT: _told(matching.direct, asking.direct),
    MessageKind.BOT_GREETING: _greeting,
    MessageKind.MEMBER_GREETING: _group(answers.welcome),
    MessageKind.GROUP_SET_UP: _group(group_notices.home),
    MessageKind.CHANNEL_ARCHIVED: _group(group_notices.archived),
    MessageKind.CHANNEL_DELETED: _group(group_notices.deleted),
    MessageKind.CHANNEL_LEFT: _group(group_notices.left),
    MessageKind.CHANNEL_SHARED: _group(group_notices.shared),
    MessageKind.CHAIRS_CHANNEL_LOST: _group(group_notices.chairs_channel_lost),
    MessageKind.CLUSTER_PROPOSED: _proposal(people.proposed),
    MessageKind.CLUSTER_PROPOSAL_REFRESH: _proposal(people.proposed),
    MessageKind.CLUSTER_PROPOSAL_DECIDED: _proposal(people.decided),
    MessageKind.EXTERNAL_INVITED: _told(members.invitation_for_message, people.invited),
    MessageKind.EXTERNAL_ENDING: _told(members.ending_for_message, people.ending),
    MessageKind.CHAIR_GONE: _told(members.chairless_for_message, people.chair_gone),
    MessageKind.MEETING_REMINDER: _reminder,
    MessageKind.MINUTES_MISSING: _told(
        reminding.missing_minutes_for_message, meeting_notices.missing_minutes
    ),
    MessageKind.MEETING_FILE_NOTE: _told(enclosing.note_for_message, calendars.note),
    MessageKind.MEETING_ANSWERS: _again,
    MessageKind.AGENDA_PROPOSED: _told(agendas.proposal_of, agenda_views.proposals),
    MessageKind.POLL_OPENED: _told(polls.for_message, poll_cards.question),
    MessageKind.POLL_REFRESH: _told(polls.for_message, poll_cards.question),
    MessageKind.POLL_OVER: _told(polls.for_message, poll_cards.question),
    MessageKind.POLL_REMINDER: _told(polls.for_message, poll_cards.reminder),
    MessageKind.POLL_RESULT: _told(polls.for_message, poll_cards.result),
    MessageKind.POLL_RESULT_REFRESH: _told(polls.for_message, poll_cards.result),
    MessageKind.POLL_ZONE: _told(polls.for_message, poll_cards.zone_corrected),
    MessageKind.CALL_OPENED: _told(calls.for_message, call_cards.announcement),
    MessageKind.CALL_REFRESH: _told(calls.for_message, call_cards.announcement),
    MessageKind.CALL_ASKED: _told(calls.for_message, call_cards.question),
    MessageKind.CALL_REMINDER: _told(calls.for_message, call_cards.reminder),
    MessageKind.CALL_OVER: _told(calls.for_message, call_cards.announcement),
    MessageKind.CALL_RESULT: _told(calls.for_message, call_cards.result),
    MessageKind.COMMENTS_OPENED: _told(windows.opened_for_message, comments.opened),
    MessageKind.COMMENTS_REMINDER: _told(windows.opened_for_message, comments.reminder),
    MessageKind.COMMENT_ANSWERED: _told(windows.answer_for_message, comments.answered),
    MessageKind.ROUND_OPENED: _told(rounds.for_message, advice.question),
    MessageKind.ROUND_REMINDER: _told(rounds.for_message, advice.reminder),
    MessageKind.ROUND_ENDED: _told(rounds.for_message, advice.ended),
    MessageKind.ROUND_DISPUTED: _told(rounds.for_message, advice.disputed),
    MessageKind.RECOMMENDATION_RULED: _told(rounds.for_message, advice.ruled),
    MessageKind.DRAFT_INTERRUPTED: lambda *_: drafting.interrupted(),
    MessageKind.EDITION_WITHDRAWN: _told(publishing.for_message, editions.withdrawn),
    MessageKind.MEETING_STARTED: _told(holding.started_for_message, thread.head),
    MessageKind.MEETING_CLOSED: _told(holding.ended_for_message, thread.head),
    MessageKind.MEETING_ENDED: _told(holding.ended_for_message, thread.skeleton),
    MessageKind.MEETING_NOTE: _told(holding.note_for_message, thread.noted_in_thread),
    MessageKind.MEETING_NOTE_REFRESH: _told(
        holding.note_for_message, thread.noted_in_thread
    ),
    MessageKind.DECISION_RECORDED: _told(decisions.for_message, decision_views.public),
    MessageKind.DECISION_REFRESH: _told(decisions.for_message, decision_views.public),
    MessageKind.DECISION_DECIDED: _told(
        decisions.decided_for_message, decision_views.decided
    ),
    MessageKind.ACTION_RECORDED: _told(actions.for_message, action_views.in_thread),
    MessageKind.ACTION_REFRESH: _told(actions.for_message, action_views.in_thread),
    MessageKind.ACTION_CHANGED: _told(working.for_notice, action_answers.notice),
    MessageKind.ACTIONS_CARRIED: _told(showing.for_message, action_reminders.carried),
    MessageKind.ACTIONS_TO_ASSIGN: _told(
        showing.to_assign_for_message, action_reminders.to_assign
    ),
    MessageKind.ACTION_REMINDER: _told(nudging.for_message, action_reminders.reminder),
    MessageKind.ACTION_REMINDER_REFRESH: _told(
        nudging.for_message, action_reminders.reminder
    ),
    MessageKind.ACTION_DIGEST: _told(digests.for_message, action_reminders.digest),
    MessageKind.ACTION_DIGEST_REFRESH: _told(
        digests.for_message, action_reminders.digest
    ),
    MessageKind.MINUTES_CIRCULATED: _told(minutes.for_message, minutes_views.public),
    MessageKind.MINUTES_REFRESH: _told(minutes.for_message, minutes_views.public),
    MessageKind.MINUTES_CORRECTION: _told(
        minutes.correction_for_message, minutes_views.correction
    ),
    MessageKind.ABSENCE: _told(pulse.for_message, notices.absence),
    MessageKind.RETENTION: lambda _, message: privacy.swept(message.object_id),
    MessageKind.DELIVERY_FAILED: _told(
        outbox.failures, lambda e: notices.delivery_failed(*e[0], reason=e[1])
    ),
}
# These are no messages of Slack: who takes them out makes them too.
CARRIED = frozenset(
    {
        MessageKind.MEETING_FILE,
        MessageKind.MEETING_MAIL,
        MessageKind.CALL_FILES,
        MessageKind.LETTER,
    }
)
# These change an earlier message: doing it twice is doing it once.
UPDATES: Mapping[MessageKind, Earlier] = {
    MessageKind.PRACTICE_REFRESH: practices.announcement_of,
    MessageKind.CLUSTER_PROPOSAL_REFRESH: members.question_of,
    MessageKind.INTRODUCTION_ANSWERED: matching.question_of,
    MessageKind.CALL_REFRESH: calls.announcement_of,
    MessageKind.CALL_OVER: calls.announcement_of,
    MessageKind.POLL_REFRESH: polls.announcement_of,
    MessageKind.POLL_OVER: polls.announcement_of,
    MessageKind.POLL_RESULT_REFRESH: polls.result_of,
    MessageKind.MEETING_ANSWERS: rsvps.earlier_of,
    MessageKind.MEETING_OVERTAKEN: telling.overtaken,
    MessageKind.MEETING_CLOSED: holding.head_of,
    MessageKind.MEETING_NOTE_REFRESH: holding.shown_note,
    MessageKind.ACTION_REMINDER_REFRESH: nudging.earlier_of,
    MessageKind.ACTION_DIGEST_REFRESH: nudging.earlier_of,
    MessageKind.DECISION_REFRESH: decisions.recorded_message,
    MessageKind.ACTION_REFRESH: action_common.recorded_message,
    MessageKind.MINUTES_REFRESH: minutes.circulated_message,
}
# Where these cannot be delivered there is another way, and the chairs hear nothing.
INSTEAD: Mapping[MessageKind, Instead] = {
    MessageKind.INTRODUCTION: matching.introduce_directly,
}
