"""What is waiting for one person in one group."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.domain.actions import ActionView, overdue
from bot.domain.common.deadlines import local_deadline
from bot.domain.inbox import Inbox
from bot.domain.meetings import Decision, Meeting
from bot.domain.polls import Poll
from bot.domain.practices import Practice
from bot.domain.recommendations.rounds import RecommendationRecord
from bot.domain.surveys import Survey, SurveyView
from bot.domain.whitepaper import Section
from bot.domain.whitepaper.comments import CommentPeriod

RequestRecord = SurveyView | Poll | RecommendationRecord | Decision | Meeting


class ItemKind(StrEnum):
    """The kinds of things that can wait for someone."""

    SURVEY = "survey"
    POLL = "poll"
    RECOMMENDATION = "recommendation"
    VOTE = "vote"
    INVITATION = "invitation"
    REVIEW = "review"
    ACTION = "action"
    SECTION = "section"
    REVISION = "revision"
    IDEA = "idea"
    COMMENTS = "comments"


# One reply per cluster is enough for these.
CLUSTER_KINDS = frozenset(
    {ItemKind.SURVEY, ItemKind.POLL, ItemKind.RECOMMENDATION, ItemKind.VOTE}
)


@dataclass(frozen=True, slots=True, kw_only=True)
class WaitingItem:
    """What all kinds of items have in common. ``ref`` is what commands call it."""

    kind: ItemKind
    record_id: int
    ref: str = ""
    title: str = ""
    due_on: date | None = None

    @property
    def key(self) -> tuple[ItemKind, int]:
        """What identifies the item within its group."""
        return self.kind, self.record_id


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenRequest:
    """A request to all clusters; ``silent`` names those that have not replied.

    Readers without ``may_see_names`` are told only how many they are.
    """

    record: RequestRecord
    silent: tuple[str, ...] = ()
    may_see_names: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Waiting:
    """Everything that waits for one person, most urgent first within each list.

    Attributes:
        surveys: Open surveys that no one has answered for their cluster.
        polls: Likewise, date polls.
        rounds: Likewise, consultations on recommendations.
        votes: Likewise, written procedures.
        meeting: The next meeting, if they have not replied to the invitation.
        reviews: Practices that they were asked to review.
        asked_at: When they were asked for each review, by practice id.
        actions: Their active actions, except those snoozed or passed to the chair.
        helping: The numbers of those actions of which they are only a co-owner.
        sections: Their unwritten sections of the white paper.
        revisions: Their practices for which changes were requested.
        ideas: Their ideas that need an answer before they can be published.
        inbox: The decisions that they may take for the group.
        requests: All of the group's open requests, including other people's.
        comment_periods: The open comment periods, which wait for no one in particular.
    """

    surveys: tuple[SurveyView, ...] = ()
    polls: tuple[Poll, ...] = ()
    rounds: tuple[RecommendationRecord, ...] = ()
    votes: tuple[Decision, ...] = ()
    meeting: Meeting | None = None
    reviews: tuple[Practice, ...] = ()
    asked_at: Mapping[int, datetime] = field(default_factory=dict)
    actions: tuple[ActionView, ...] = ()
    helping: frozenset[int] = frozenset()
    sections: tuple[Section, ...] = ()
    revisions: tuple[Practice, ...] = ()
    ideas: tuple[Practice, ...] = ()
    inbox: Inbox = field(default_factory=Inbox)
    requests: tuple[OpenRequest, ...] = ()
    comment_periods: tuple[CommentPeriod, ...] = ()

    def items(self, zone: ZoneInfo) -> Iterator[WaitingItem]:
        """Yield the person's items, apart from the inbox, with dates in this zone."""
        records: list[RequestRecord] = [
            *self.surveys,
            *self.polls,
            *self.rounds,
            *self.votes,
        ]
        for record in records:
            yield request_item(record, zone)
        if self.meeting:
            yield request_item(self.meeting, zone)
        for practice in self.reviews:
            yield _practice_item(ItemKind.REVIEW, practice)
        yield from map(_action_item, self.actions)
        yield from map(_section_item, self.sections)
        for practice in self.revisions:
            yield _practice_item(ItemKind.REVISION, practice)
        for practice in self.ideas:
            yield _practice_item(ItemKind.IDEA, practice)

    def in_question(self, today: date) -> tuple[ActionView, ...]:
        """Return the long-overdue actions that the person is asked to settle."""
        return tuple(
            view
            for view in self.actions
            if view.action.number not in self.helping
            and overdue.is_in_question(view.action, today)
        )


def request_item(record: RequestRecord, zone: ZoneInfo) -> WaitingItem:
    """Describe a request to all clusters; it is due on the last day for replies."""
    match record:
        case SurveyView(survey=survey):
            return WaitingItem(
                kind=ItemKind.SURVEY,
                record_id=survey.id,
                title=survey_title(survey),
                due_on=record.last_day,
            )
        case Poll():
            return WaitingItem(
                kind=ItemKind.POLL,
                record_id=record.id,
                ref=str(record.number),
                title=record.title,
                due_on=_last_day(record.deadline_at, zone),
            )
        case RecommendationRecord(round=consultation):
            return WaitingItem(
                kind=ItemKind.RECOMMENDATION,
                record_id=record.id,
                ref=record.ref,
                title=record.recommendation.title,
                due_on=_last_day(consultation.closes_at, zone)
                if consultation
                else None,
            )
        case Decision():
            return WaitingItem(
                kind=ItemKind.VOTE,
                record_id=record.id,
                ref=record.ref,
                title=record.text,
                due_on=_last_day(record.due_at, zone) if record.due_at else None,
            )
        case Meeting():
            return WaitingItem(
                kind=ItemKind.INVITATION,
                record_id=record.id,
                ref=record.ref,
                title=record.title,
                due_on=record.starts_at.astimezone(zone).date(),
            )


def survey_title(survey: Survey) -> str:
    """Return what a survey asks for."""
    return f"Practices about {survey.text}" if survey.is_for_practices else survey.text


def comment_item(period: CommentPeriod, zone: ZoneInfo) -> WaitingItem:
    """Describe a comment period."""
    due_on = _last_day(period.closes_at, zone)
    return WaitingItem(kind=ItemKind.COMMENTS, record_id=period.id, due_on=due_on)


def _last_day(closes_at: datetime, zone: ZoneInfo) -> date:
    return local_deadline(closes_at, zone.key).date()


def _practice_item(kind: ItemKind, practice: Practice) -> WaitingItem:
    return WaitingItem(
        kind=kind, record_id=practice.id, ref=practice.ref, title=practice.content.title
    )


def _action_item(view: ActionView) -> WaitingItem:
    return WaitingItem(
        kind=ItemKind.ACTION,
        record_id=view.action.number,
        ref=view.action.ref,
        title=view.action.title,
        due_on=view.action.due_on,
    )


def _section_item(section: Section) -> WaitingItem:
    return WaitingItem(
        kind=ItemKind.SECTION,
        record_id=section.id,
        ref=section.key,
        title=section.title,
        due_on=section.due_on,
    )
