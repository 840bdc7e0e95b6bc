"""Carry unfinished agenda items and open actions over to the next meeting.

Open actions appear on every agenda anyway. This module records which ones each meeting
left open or reported as done, so that none is reported twice and the chair is alerted
to repeated carry-overs.
"""

from dataclasses import replace
from datetime import timedelta
from zoneinfo import ZoneInfo

from bot.domain import agendas as rules
from bot.domain.actions import ActionItem
from bot.domain.actions.listing import RAISED_AFTER, left_over, to_read_out
from bot.domain.agendas.openings import last_held
from bot.domain.meetings import AgendaItem, AgendaState, Meeting, MeetingStatus
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Role
from bot.services.work import Work
from storage import actions as action_rows
from storage import agendas as rows
from storage import meetings as meeting_rows
from storage.database import alone

_CHAIRS = (Role.CHAIR, Role.VICE_CHAIR)
_USEFUL = timedelta(days=14)
# Allow time for the notes to arrive, as they may report the actions as done.
_NOTES_EXPECTED = timedelta(days=3)


def carry_over(work: Work, meeting: Meeting) -> tuple[AgendaItem, ...]:
    """Defer a meeting's unfinished items and copy them to the next meeting.

    If there is no next meeting they wait for one; see ``pick_up``. Idempotent. Returns
    the new copies.
    """
    alone(work.session)
    current = meeting_rows.find(work.session, work.sig.id, meeting.number)
    for item in rules.in_state(current, AgendaState.ACCEPTED) if current else ():
        rows.change(work.session, work.sig.id, rules.after(item, AgendaState.DEFERRED))
    return _take_up(work, ended=meeting.number)


def pick_up(work: Work) -> tuple[AgendaItem, ...]:
    """Copy all deferred items to the following meeting, where there is one.

    Call this after deferring an item or adding a meeting. Idempotent.
    """
    alone(work.session)
    return _take_up(work)


def take_back(work: Work, item: AgendaItem) -> None:
    """Withdraw the carried-over copy of an item that was covered after all."""
    for meeting in meeting_rows.all_meetings(work.session, work.sig.id):
        for each in rules.in_state(meeting, *rules.WAITING):
            if each.carried_from_id == item.id and rules.is_open(meeting, now=work.now):
                withdrawn = rules.after(each, AgendaState.WITHDRAWN)
                rows.change(work.session, work.sig.id, withdrawn)


def close(work: Work, meeting: Meeting) -> None:
    """Record which actions a meeting left open or reported as done. Idempotent.

    The chair is privately notified of actions carried over for the second time.
    """
    session, sig = work.session, work.sig
    actions = action_rows.all_actions(session, sig.id)
    reported = reading_out(work, actions, meeting)
    already = action_rows.carry_rows(session, meeting.id)
    new = action_rows.recorded_since(session, sig.id, meeting.starts_at)
    left = left_over(actions, meeting, new=new)
    action_rows.carry(
        session,
        meeting.id,
        left_open=[each.id for each in left],
        read_out=[each.id for each in reported],
    )
    due = work.now if meeting.began_at else work.now + _NOTES_EXPECTED
    if any(each.carried + 1 == RAISED_AFTER for each in left if each.id not in already):
        for person in work.people_with(_CHAIRS):
            kind, to = MessageKind.ACTIONS_CARRIED, person.user_id
            key = f"meeting:{meeting.id}:carried:{to}"
            work.send(kind, meeting.id, to=to, key=key, due=due, until=_USEFUL)


def reopened(work: Work, meeting: Meeting) -> Meeting:
    """Undo ``close`` for a meeting that was only assumed to have been held.

    The caller stores the returned meeting.
    """
    if not meeting.is_assumed_held:
        return meeting
    action_rows.uncarry(work.session, meeting.id)
    return replace(
        meeting, status=MeetingStatus.SCHEDULED, ended_at=None, minutes_waived=False
    )


def reading_out(
    work: Work, known: tuple[ActionItem, ...], meeting: Meeting
) -> tuple[ActionItem, ...]:
    """Return the completed actions that a meeting reports, fixed once it is held."""
    if meeting.status is MeetingStatus.HELD:
        ids = action_rows.read_out_in(work.session, meeting.id)
        return tuple(each for each in known if each.id in ids)
    zone = ZoneInfo(work.sig.zone)
    moments = action_rows.reading_out(work.session, work.sig.id)
    last = last_held(meeting_rows.all_meetings(work.session, work.sig.id), meeting)
    return to_read_out(
        known,
        heard={each: at.astimezone(zone).date() for each, at in moments.items()},
        last=last.starts_at.astimezone(zone).date() if last else None,
    )


def _take_up(work: Work, *, ended: int = 0) -> tuple[AgendaItem, ...]:
    """Copy deferred items, and proposals still pending when their meeting ended."""
    session, sig_id = work.session, work.sig.id
    who = work.directory()
    meetings = meeting_rows.all_meetings(session, sig_id, who=who)
    taken = {item.carried_from_id for each in meetings for item in each.agenda}
    ends = {each.number: rules.last_position(each) for each in meetings}
    added = []
    for meeting in meetings:
        to, left = (
            rules.following(meetings, meeting, now=work.now),
            [AgendaState.DEFERRED],
        )
        if meeting.number == ended or meeting.status is MeetingStatus.HELD:
            left.append(AgendaState.PROPOSED)
        for item in rules.in_state(meeting, *left):
            if to is not None and item.id not in taken:
                ends[to.number] += 1
                new = rules.carried(item, ends[to.number])
                added.append(rows.add(session, sig_id, to, item=new, who=who))
    return tuple(added)
