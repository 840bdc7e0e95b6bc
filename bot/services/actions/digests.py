"""The weekly digest: its content, and pausing or resuming it."""

from collections.abc import Iterator

from bot.domain.actions import Shown, reminders
from bot.domain.actions import reminders as rules
from bot.domain.actions.reminders import Digest, Setting
from bot.domain.budget import WEEK, week_start
from bot.domain.inbox import Inbox
from bot.domain.meetings import Meeting
from bot.domain.members import Member, asked_in_private
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import CLUSTER_VOICES, LEADERS, Permission, Role
from bot.domain.polls import Poll, PollState
from bot.domain.practices import Practice
from bot.domain.recommendations.rounds import Proposed
from bot.domain.rsvps import is_open
from bot.domain.whitepaper import Section
from bot.services import calls, inbox
from bot.services.actions import common, reminding
from bot.services.actions.nudging import reader_of
from bot.services.polls import planning as polls
from bot.services.recommendations import rounds
from bot.services.work import Asked, Work, reads, saves, tells
from storage import actions as action_rows
from storage import meetings as meeting_rows
from storage import outbox
from storage import polls as poll_rows
from storage import reviews as review_rows
from storage import rsvps as rsvp_rows
from storage.actions import reminders as rows
from storage.conditions import After
from storage.whitepaper import sections as section_rows


@tells
def for_message(work: Work, message: Message) -> Digest | None:
    """Load a digest, or return None if it is empty or its reader has left.

    A refresh of a delivered digest is returned even if it is empty.
    """
    reader = reader_of(work, message)
    if reader is None or not _is_wanted(work, reader, message):
        return None
    digest = _of_person(work, reader)
    is_new = message.kind is MessageKind.ACTION_DIGEST
    return None if is_new and digest.is_empty else digest


def _of_person(work: Work, reader: Member) -> Digest:
    """Collect everything that needs one member's attention."""
    missed = _missed(work, reader)
    actions, more = _actions(work, reader, missed)
    asked = _asked(work, reader)
    return Digest(
        sig=work.sig,
        today=work.today,
        actions=actions,
        more=more,
        reviews=_reviews(work, reader),
        polls=tuple(_polls(work, reader, asked)),
        rounds=_rounds(work, reader, asked),
        calls=calls.waiting_for(work, reader, asked),
        meeting=_meeting(work, reader),
        sections=_sections(work, reader),
        missed=missed,
        inbox=inbox.pending(work) if reader.place.role in LEADERS else Inbox(),
    )


@reads(Permission.READ_ACTIONS)
def setting(work: Asked) -> Setting:
    """Return the caller's digest setting."""
    return _setting(work)


@saves(Permission.READ_ACTIONS)
def pause(work: Asked, *, for_good: bool = False) -> Setting:
    """Pause the caller's digest for four weeks, or turn it off."""
    until = None if for_good else work.today + reminders.PAUSE
    rows.pause(work.session, work.sig.id, work.caller.person.id, until=until)
    reminding.replan_digests(work)
    return _setting(work)


@saves(Permission.READ_ACTIONS)
def resume(work: Asked) -> Setting:
    """Resume the caller's digest."""
    rows.resume(work.session, work.sig.id, work.caller.person.id)
    reminding.replan_digests(work)
    return _setting(work)


def _setting(work: Asked) -> Setting:
    paused, person_id = rows.pauses(work.session, work.sig.id), work.caller.person.id
    until = paused.get(person_id)
    is_over = until is not None and until <= work.today
    is_paused = person_id in paused and not is_over
    until = until if is_paused else None
    return Setting(sig=work.sig, is_paused=is_paused, until=until)


def _is_wanted(work: Work, reader: Member, message: Message) -> bool:
    """Whether the reader still gets the digest. Refreshes are always sent."""
    if message.kind is not MessageKind.ACTION_DIGEST:
        return True
    paused = rows.pauses(work.session, work.sig.id)
    is_paused = reminders.is_paused(paused, reader, work.sig, work.now)
    return reminders.is_reachable(reader, work.sig, work.today) and not is_paused


def _actions(
    work: Work, reader: Member, missed: Meeting | None
) -> tuple[tuple[Shown, ...], int]:
    session, sig_id = work.session, work.sig.id
    tasks = rows.tasks(session, sig_id)
    mine = [each for each in tasks if reminders.owns(each, reader)]
    first, more = rules.to_do(mine, work.today, from_meeting=missed.id if missed else 0)
    if not first:
        return (), more
    who = work.directory()
    places = {each.number: place for place, each in enumerate(first)}
    actions = action_rows.all_actions(session, sig_id, who=who)
    selected = [each for each in actions if each.number in places]
    selected.sort(key=lambda each: places[each.number])
    return common.shown(session, sig_id, selected, who=who), more


def _reviews(work: Work, reader: Member) -> tuple[Practice, ...]:
    if reader.place.role not in Permission.REVIEW_PRACTICE.roles:
        return ()
    queue = review_rows.queue(work.session, work.sig.id, reader.person.id)
    return tuple(practice for _, practice in queue)


def _asked(work: Work, reader: Member) -> tuple[Member, ...]:
    """Return the roster if the reader represents a cluster, otherwise nothing."""
    if reader.place.role not in CLUSTER_VOICES or reader.place.cluster_id is None:
        return ()
    return work.roster()


def _polls(work: Work, reader: Member, members: tuple[Member, ...]) -> Iterator[Poll]:
    """Yield the open polls in which this person is asked to vote for their cluster."""
    for poll in poll_rows.polls(work.session, work.sig.id) if members else ():
        if poll.at(work.now).state is PollState.OPEN:
            asked = polls.to_remind(work, poll, members)
            if reader.person.id in {each.person.id for each in asked}:
                yield poll


def _rounds(
    work: Work, reader: Member, members: tuple[Member, ...]
) -> tuple[Proposed, ...]:
    """Return the recommendations awaiting this person's reply for their cluster."""
    cluster_id = reader.place.cluster_id or 0
    voter = asked_in_private(members).get(cluster_id)
    if voter is None or voter.person.id != reader.person.id:
        return ()
    return rounds.for_cluster(work, cluster_id)


def _meeting(work: Work, reader: Member) -> Meeting | None:
    """Return the next meeting, if it is soon and this person has not replied."""
    invited = reader.place.meetings if reader.place.role is Role.EXTERNAL else None
    near = work.now, work.now + rules.MEETING_NEAR
    ahead = [
        each
        for each in meeting_rows.between(work.session, work.sig.id, *near)
        if is_open(each, now=work.now) and (invited is None or each.number in invited)
    ]
    meeting = min(ahead, key=lambda each: (each.starts_at, each.number), default=None)
    if meeting is None:
        return None
    answer = rsvp_rows.of_person(work.session, meeting.id, reader.person.id)
    return meeting if answer is None else None


def _missed(work: Work, reader: Member) -> Meeting | None:
    """Return the meeting their cluster missed, if its minutes were posted last week."""
    if reader.place.role not in CLUSTER_VOICES or reader.place.cluster_id is None:
        return None
    monday = week_start(work.now, work.sig.clock_of(reader.person.zone))
    kind, since = MessageKind.MINUTES_CIRCULATED, After(monday - WEEK)
    posted = outbox.MESSAGES.all(
        work.session, sig_id=work.sig.id, kind=kind, due_at=since
    )
    ids = [each.object_id for each in posted if each.due_at < monday]
    if not ids:
        return None
    cluster = work.directory().clusters.get(reader.place.cluster_id)
    missed = [
        each
        for each in meeting_rows.all_meetings(work.session, work.sig.id, id=ids)
        if each.attendance.present and cluster not in each.attendance.present
    ]
    return max(missed, key=lambda each: each.starts_at, default=None)


def _sections(work: Work, reader: Member) -> tuple[Section, ...]:
    is_representative = reader.place.role in CLUSTER_VOICES
    owned = section_rows.owned_by(
        work.session,
        work.sig.id,
        reader.person.id,
        cluster_id=reader.place.cluster_id if is_representative else None,
    )
    return rules.unwritten(owned, work.today)
