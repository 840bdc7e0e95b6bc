"""The weekly digest: its content, and pausing or resuming it."""

from collections.abc import Iterator

from bot.domain.actions import ActionView, reminders
from bot.domain.actions import reminders as rules
from bot.domain.actions.reminders import DigestSetting
from bot.domain.common.message_limits import WEEK, week_start
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import (
    LEADERS,
    REPRESENTATIVE_ROLES,
    Permission,
    Role,
)
from bot.domain.group.members import Member, reachable_representatives
from bot.domain.inbox import Inbox
from bot.domain.meetings import Meeting
from bot.domain.meetings.rsvps import is_open
from bot.domain.overview import digests
from bot.domain.overview.digests import Digest
from bot.domain.polls import Poll, PollState
from bot.domain.practices import Practice
from bot.domain.recommendations.rounds import RecommendationRecord
from bot.domain.whitepaper import Section
from bot.services import inbox, surveys
from bot.services.actions import common
from bot.services.actions import jobs as action_jobs
from bot.services.actions.notifications import reader_of
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from bot.services.polls import notifications as polls
from bot.services.recommendations import rounds
from storage import actions as action_rows
from storage import meetings as meeting_rows
from storage import polls as poll_rows
from storage.actions import reminders as action_reminders
from storage.common import outbox
from storage.common.conditions import After
from storage.meetings import rsvps as rsvp_rows
from storage.practices import reviews as review_rows
from storage.whitepaper import sections as section_rows


@message_loader
def load_digest(work: UnitOfWork, message: OutboxMessage) -> Digest | None:
    """Load a digest, or return None if it is empty or its reader has left.

    A refresh of a delivered digest is returned even if it is empty.
    """
    reader = reader_of(work, message)
    if reader is None or not _is_wanted(work, reader, message):
        return None
    digest = _digest_for(work, reader)
    is_new = message.kind is MessageKind.ACTION_DIGEST
    return None if is_new and digest.is_empty else digest


def _digest_for(work: UnitOfWork, reader: Member) -> Digest:
    """Collect everything that needs one member's attention."""
    missed = _missed(work, reader)
    actions, more = _actions(work, reader, missed)
    roster = _roster_if_representative(work, reader)
    return Digest(
        sig=work.sig,
        today=work.today,
        actions=actions,
        more=more,
        reviews=_reviews(work, reader),
        polls=tuple(_polls(work, reader, roster)),
        rounds=_rounds(work, reader, roster),
        surveys=surveys.pending_surveys(work, reader, roster),
        meeting=_meeting(work, reader),
        sections=_sections(work, reader),
        missed=missed,
        inbox=inbox.pending(work) if reader.membership.role in LEADERS else Inbox(),
    )


@query(Permission.READ_ACTIONS)
def setting(work: UserUnitOfWork) -> DigestSetting:
    """Return the caller's digest setting."""
    return _setting(work)


@command(Permission.READ_ACTIONS)
def pause(work: UserUnitOfWork, *, permanently: bool = False) -> DigestSetting:
    """Pause the caller's digest for four weeks, or turn it off."""
    until = None if permanently else work.today + reminders.PAUSE
    action_reminders.pause(
        work.session, work.sig.id, work.caller.person.id, until=until
    )
    action_jobs.replan_digests(work)
    return _setting(work)


@command(Permission.READ_ACTIONS)
def resume(work: UserUnitOfWork) -> DigestSetting:
    """Resume the caller's digest."""
    action_reminders.resume(work.session, work.sig.id, work.caller.person.id)
    action_jobs.replan_digests(work)
    return _setting(work)


def _setting(work: UserUnitOfWork) -> DigestSetting:
    paused = action_reminders.pauses(work.session, work.sig.id)
    person_id = work.caller.person.id
    until = paused.get(person_id)
    is_over = until is not None and until <= work.today
    is_paused = person_id in paused and not is_over
    until = until if is_paused else None
    return DigestSetting(sig=work.sig, is_paused=is_paused, until=until)


def _is_wanted(work: UnitOfWork, reader: Member, message: OutboxMessage) -> bool:
    """Whether the reader still gets the digest. Refreshes are always sent."""
    if message.kind is not MessageKind.ACTION_DIGEST:
        return True
    paused = action_reminders.pauses(work.session, work.sig.id)
    is_paused = reminders.is_paused(paused, reader, work.sig, work.now)
    return reminders.is_reachable(reader, work.sig, work.today) and not is_paused


def _actions(
    work: UnitOfWork, reader: Member, missed: Meeting | None
) -> tuple[tuple[ActionView, ...], int]:
    session, sig_id = work.session, work.sig.id
    tasks = action_reminders.tasks(session, sig_id)
    own_tasks = [task for task in tasks if reminders.owns(task, reader)]
    urgent, more = rules.digest_actions(
        own_tasks, work.today, from_meeting=missed.id if missed else 0
    )
    if not urgent:
        return (), more
    directory = work.directory()
    ranks = {task.number: rank for rank, task in enumerate(urgent)}
    actions = action_rows.all_actions(session, sig_id, parties=directory)
    selected = [action for action in actions if action.number in ranks]
    selected.sort(key=lambda action: ranks[action.number])
    return common.views_of(session, sig_id, selected, parties=directory), more


def _reviews(work: UnitOfWork, reader: Member) -> tuple[Practice, ...]:
    if reader.membership.role not in Permission.REVIEW_PRACTICE.roles:
        return ()
    queue = review_rows.queue(work.session, work.sig.id, reader.person.id)
    return tuple(practice for _, practice in queue)


def _roster_if_representative(work: UnitOfWork, reader: Member) -> tuple[Member, ...]:
    """Return the roster if the reader represents a cluster, otherwise nothing."""
    if (
        reader.membership.role not in REPRESENTATIVE_ROLES
        or reader.membership.cluster_id is None
    ):
        return ()
    return work.roster()


def _polls(
    work: UnitOfWork, reader: Member, members: tuple[Member, ...]
) -> Iterator[Poll]:
    """Yield the open polls in which this person is asked to vote for their cluster."""
    for poll in poll_rows.polls(work.session, work.sig.id) if members else ():
        if poll.at(work.now).state is PollState.OPEN:
            voters = polls.to_remind(work, poll, members)
            if reader.person.id in {voter.person.id for voter in voters}:
                yield poll


def _rounds(
    work: UnitOfWork, reader: Member, members: tuple[Member, ...]
) -> tuple[RecommendationRecord, ...]:
    """Return the recommendations awaiting this person's reply for their cluster."""
    cluster_id = reader.membership.cluster_id or 0
    voter = reachable_representatives(members).get(cluster_id)
    if voter is None or voter.person.id != reader.person.id:
        return ()
    return rounds.awaiting_reply(work, cluster_id)


def _meeting(work: UnitOfWork, reader: Member) -> Meeting | None:
    """Return the next meeting, if it is soon and this person has not replied."""
    invited = (
        reader.membership.meetings if reader.membership.role is Role.EXTERNAL else None
    )
    window = work.now, work.now + rules.MEETING_NEAR
    upcoming = [
        meeting
        for meeting in meeting_rows.between(work.session, work.sig.id, *window)
        if is_open(meeting, now=work.now)
        and (invited is None or meeting.number in invited)
    ]
    meeting = min(upcoming, key=lambda m: (m.starts_at, m.number), default=None)
    if meeting is None:
        return None
    answer = rsvp_rows.of_person(work.session, meeting.id, reader.person.id)
    return meeting if answer is None else None


def _missed(work: UnitOfWork, reader: Member) -> Meeting | None:
    """Return the meeting their cluster missed, if its minutes were posted last week."""
    if (
        reader.membership.role not in REPRESENTATIVE_ROLES
        or reader.membership.cluster_id is None
    ):
        return None
    monday = week_start(work.now, work.sig.zone_for(reader.person.zone))
    kind, since = MessageKind.MINUTES_CIRCULATED, After(monday - WEEK)
    posted = outbox.MESSAGES.all(
        work.session, sig_id=work.sig.id, kind=kind, due_at=since
    )
    ids = [message.object_id for message in posted if message.due_at < monday]
    if not ids:
        return None
    cluster = work.directory().clusters.get(reader.membership.cluster_id)
    missed = [
        meeting
        for meeting in meeting_rows.all_meetings(work.session, work.sig.id, id=ids)
        if meeting.attendance.present and cluster not in meeting.attendance.present
    ]
    return max(missed, key=lambda m: m.starts_at, default=None)


def _sections(work: UnitOfWork, reader: Member) -> tuple[Section, ...]:
    is_representative = reader.membership.role in REPRESENTATIVE_ROLES
    owned = section_rows.owned_by(
        work.session,
        work.sig.id,
        reader.person.id,
        cluster_id=reader.membership.cluster_id if is_representative else None,
    )
    return digests.unwritten(owned, work.today)
