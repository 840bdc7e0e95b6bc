"""The earlier ways to list what is waiting for someone and to pause their digest."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta

from sqlmodel import Session, col

from bot.domain.actions.keys import ActionReminderKey
from bot.domain.actions.reminders import ACTIVE, DIGEST_LIMIT, ReminderTask
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.domain.group.members import Member
from bot.domain.group.models import Person, Sig
from bot.domain.meetings.rsvps import RsvpView
from bot.domain.overview.home import Home, HomeList, HomePage, ReviewTask, page_of
from bot.domain.polls import Poll, PollState, PollView
from bot.domain.recommendations.rounds import RecommendationRecord, tally_round
from bot.domain.surveys import SurveyView
from bot.domain.waiting.models import OpenRequest, RequestRecord, Waiting
from bot.domain.waiting.policy import DIGEST_INTERVAL, PAUSE
from bot.domain.whitepaper import Section
from bot.domain.whitepaper.comments import CommentPeriod
from bot.services.actions import jobs
from bot.services.group.callers import Caller
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.meetings.lookup import seats_of
from bot.services.waiting import queries as waiting_queries
from storage import polls as poll_rows
from storage import recommendations as recommendation_rows
from storage.common.conditions import After
from storage.common.outbox_plans import apply_plan
from storage.group import members as member_rows
from storage.group import unanswered
from storage.group.unanswered import count_since_active
from storage.overview.home import OwnerFilter
from storage.practices import reviews as review_rows
from storage.tables import OutboxRow
from templates import waiting as waiting_views
from templates.common.messages import Post
from templates.overview import briefings

DIGEST_HORIZON = DIGEST_INTERVAL
MEETING_NEAR = timedelta(days=21)
_DAY = timedelta(days=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class DigestSetting:
    """A person's digest setting. ``until`` is the day a paused digest resumes."""

    sig: Sig
    is_paused: bool = False
    until: date | None = None


@query(Permission.READ_ACTIONS)
def get_setting(work: UserUnitOfWork) -> DigestSetting:
    """Return the caller's digest setting."""
    return _setting(work)


@command(Permission.READ_ACTIONS)
def pause_digest(work: UserUnitOfWork, *, permanently: bool = False) -> DigestSetting:
    """Pause the caller's reminders for four weeks, or turn their digest off."""
    until = None if permanently else work.today + PAUSE
    pause(work.session, work.sig.id, work.caller.person.id, until=until)
    return _setting(work)


@command(Permission.READ_ACTIONS)
def resume_digest(work: UserUnitOfWork) -> DigestSetting:
    """Resume the caller's digest."""
    resume(work.session, work.sig.id, work.caller.person.id)
    return _setting(work)


def _setting(work: UserUnitOfWork) -> DigestSetting:
    until = pauses(work.session, work.sig.id).get(work.caller.person.id, date.min)
    if until is not None and until <= work.today:
        return DigestSetting(sig=work.sig)
    return DigestSetting(sig=work.sig, is_paused=True, until=until)


def setting_message(digest_setting: DigestSetting) -> Post:
    """Show a digest setting, with buttons to change it."""
    until = digest_setting.until
    person = Person(
        wants_digest=not digest_setting.is_paused or until is not None,
        paused_until=until - _DAY if until else None,
    )
    return briefings.pause(digest_setting.sig, person, date.min)


def pauses(session: Session, sig_id: int) -> Mapping[int, date | None]:
    """Map person ids to the end of their digest pause, or None if it is off."""
    ends: dict[int, date | None] = {}
    for member in member_rows.roster(session, sig_id):
        if not member.person.wants_digest:
            ends[member.person.id] = None
        elif member.person.paused_until:
            ends[member.person.id] = member.person.paused_until + _DAY
    return ends


def pause(session: Session, sig_id: int, person_id: int, *, until: date | None) -> None:
    """Pause a person's reminders until a date, or turn their digest off."""
    if not member_rows.any_membership(session, sig_id, person_id):
        return
    person = member_rows.person(session, person_id)
    if until is None:
        person = replace(person, wants_digest=False)
    else:
        person = replace(person, wants_digest=True, paused_until=until - _DAY)
    member_rows.save_person(session, person)


def resume(session: Session, sig_id: int, person_id: int) -> None:
    """Resume a person's digest."""
    if not member_rows.any_membership(session, sig_id, person_id):
        return
    person = member_rows.person(session, person_id)
    resumed = replace(person, wants_digest=True, paused_until=None)
    member_rows.save_person(session, resumed)


def is_paused(
    paused: Mapping[int, date | None], member: Member, sig: Sig, due_at: datetime
) -> bool:
    """Whether the member's digest is paused then. A None end date means turned off."""
    until = paused.get(member.person.id, date.min)
    day = due_at.astimezone(sig.zone_for(member.person.zone)).date()
    return until is None or day < until


def replan_digests(work: UnitOfWork) -> None:
    """Plan the group's digests. A pause now takes effect when a digest is due."""
    plan = jobs._digests(work, jobs._reachable(work))
    apply_plan(work.session, plan)


def digest_actions(
    owned: Iterable[ReminderTask], today: date, *, from_meeting: int = 0
) -> tuple[tuple[ReminderTask, ...], int]:
    """Return the most urgent actions, and the number of others."""
    active = [
        task
        for task in owned
        if task.status in ACTIVE and (task.snoozed_until or today) <= today
    ]
    near = [
        task
        for task in active
        if _is_due_soon(task.due_on, today) or task.meeting_id == from_meeting
    ]
    near.sort(key=lambda task: (task.due_on or date.max, task.number))
    visible = tuple(near[:DIGEST_LIMIT])
    return visible, len(active) - len(visible)


def unwritten(sections: Iterable[Section], today: date) -> tuple[Section, ...]:
    """Return the unwritten sections that are overdue or due soon, earliest first."""
    editable = (part for part in sections if not (part.locked or part.is_removed))
    due_soon = [
        part
        for part in editable
        if part.is_unwritten and _is_due_soon(part.due_on, today)
    ]
    due_soon.sort(key=lambda part: (part.due_on or date.max, part.position))
    return tuple(due_soon)


def _is_due_soon(due_on: date | None, today: date) -> bool:
    """Return whether something is undated, overdue or due soon."""
    return due_on is None or due_on <= today + DIGEST_HORIZON


def pending_surveys(
    work: UnitOfWork, reader: Member, members: Collection[Member]
) -> tuple[SurveyView, ...]:
    """Return the open surveys that the reader still has to answer."""
    seats = seats_of(work)
    caller = Caller.of(work.sig, reader)
    as_reader = UserUnitOfWork.for_caller(caller, work.session, work.now)
    return tuple(
        view
        for view in waiting_queries.for_caller(as_reader).surveys
        if reader in seats.representatives_of(view.unanswered, members)
    )


def awaiting_reply(
    work: UnitOfWork, cluster_id: int
) -> tuple[RecommendationRecord, ...]:
    """Return the open rounds that a cluster has not replied to, by deadline."""
    seats = seats_of(work)
    voter = seats.voting_key_of(cluster_id)
    by_deadline = {
        (record.round.closes_at, record.id): record
        for record in recommendation_rows.open_rounds(work.session, work.sig.id)
        if record.round and record.accepts_replies(work.now)
        if voter in tally_round(record, seats.voting, seats.lineage).silent
    }
    return tuple(by_deadline[order] for order in sorted(by_deadline))


def review_page(session: Session, owner_filter: OwnerFilter) -> HomePage[ReviewTask]:
    """Return the user's pending reviews, oldest first."""
    queue = review_rows.queue(session, owner_filter.sig_id, owner_filter.person_id)
    tasks = [ReviewTask(practice=p, asked_at=review.asked_at) for review, p in queue]
    return page_of(HomeList.REVIEWS, tasks, owner_filter.places)


def poll_page(
    session: Session, owner_filter: OwnerFilter, now: datetime
) -> HomePage[Poll]:
    """Return the open polls that the user has not answered, by deadline."""
    polls = poll_rows.polls(
        session, owner_filter.sig_id, state=PollState.OPEN, deadline_at=After(now)
    )
    unanswered_polls = [
        poll
        for poll in sorted(polls, key=lambda poll: (poll.deadline_at, poll.id))
        if not poll_rows.answers_of(session, poll.id, owner_filter.person_id)
    ]
    return page_of(HomeList.POLLS, unanswered_polls, owner_filter.places)


def count_unanswered_emails(
    session: Session, sig_id: int, person_id: int, *, recipient: str, since: datetime
) -> int:
    """Count the questions sent since then and since they last worked on a practice."""
    is_sent = (col(OutboxRow.recipient) == recipient) & (col(OutboxRow.due_at) > since)
    return count_since_active(
        session,
        sig_id,
        person_id,
        object_kind="practice",
        matching=unanswered._is_question(person_id) & is_sent,
        before=None,
    )


def deadlines(
    home: Home,
    open_polls: Iterable[Poll],
    sections: Iterable[Section],
    periods: Iterable[CommentPeriod],
) -> Post:
    """List what is due, earliest first."""
    waiting = replace(
        home.waiting,
        polls=tuple(open_polls),
        sections=tuple(sections),
        comment_periods=tuple(periods),
    )
    return waiting_views.deadlines(home.sig, home.today, waiting)


def pending(
    sig: Sig,
    surveys: Iterable[SurveyView],
    poll_views: Iterable[PollView],
    replies: RsvpView | None,
) -> Post:
    """Show who hasn't replied to each open survey and poll and to the invitation."""
    requests = [
        replace(
            _request(view, view.unanswered, view.names), may_see_names=view.may_lead
        )
        for view in surveys
    ]
    requests += [_request(v.poll, v.tally.silent, v.names) for v in poll_views]
    if replies and replies.is_open and replies.names:
        requests.append(
            _request(replies.meeting, replies.forecast.silent, replies.names)
        )
    return waiting_views.pending(sig, Waiting(requests=tuple(requests)))


def _request(
    record: RequestRecord, keys: Iterable[str], names: Mapping[str, str]
) -> OpenRequest:
    silent = tuple(names.get(key, key) for key in keys)
    return OpenRequest(record=record, silent=silent, may_see_names=True)


def count_ignored(
    session: Session, sig_id: int, person_id: int, *, before: datetime
) -> int:
    """Count the reminders due before then, since the person last changed an action."""
    is_reminder = col(OutboxRow.kind) == MessageKind.ACTION_REMINDER
    is_theirs = col(OutboxRow.key).endswith(
        ActionReminderKey.suffix(person_id=person_id)
    )
    return count_since_active(
        session,
        sig_id,
        person_id,
        object_kind="action",
        matching=is_reminder & is_theirs,
        before=before,
    )
