"""Carry unfinished agenda items and open actions over to the next meeting.

Open actions appear on every agenda anyway. This module records which ones each meeting
left open or reported as done, so that none is reported twice and the chair is alerted
to repeated carry-overs.
"""

from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import timedelta
from zoneinfo import ZoneInfo

from bot.domain.actions import ActionItem
from bot.domain.actions.keys import DueDatesToMoveKey
from bot.domain.actions.lists import ESCALATE_AFTER, to_carry_over, to_report
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Role
from bot.domain.meetings import AgendaItem, AgendaState, Meeting, MeetingStatus
from bot.domain.meetings import agendas as meeting_agendas
from bot.domain.scheduling import agendas as agenda_rules
from bot.domain.scheduling.agenda_views import last_held
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.meetings import rsvps
from storage import scheduling as agenda_rows
from storage.actions import records as action_rows
from storage.common.database import lock_globally
from storage.group import members as member_rows
from storage.meetings import records as meeting_rows

_CHAIRS = (Role.CHAIR, Role.VICE_CHAIR)
_EXPIRES_AFTER = timedelta(days=14)
# Allow time for the notes to arrive, as they may report the actions as done.
_NOTES_EXPECTED = timedelta(days=3)


def carry_over(work: UnitOfWork, meeting: Meeting) -> tuple[AgendaItem, ...]:
    """Defer a meeting's unfinished items and copy them to the next meeting.

    If there is no next meeting they wait for one; see ``carry_over_deferred``.
    Idempotent. Returns the new copies.
    """
    lock_globally(work.session)
    current = meeting_rows.find(work.session, work.sig.id, meeting.number)
    if current:
        _defer(work, meeting_agendas.in_state(current, AgendaState.ACCEPTED))
    return _copy_forward(work, ended=meeting.number)


def carry_over_postponed(work: UnitOfWork, items: Collection[AgendaItem]) -> None:
    """Defer the items that notes put off, and copy them to the next meeting."""
    if items:
        _defer(work, items)
        carry_over_deferred(work)


def _defer(work: UnitOfWork, items: Iterable[AgendaItem]) -> None:
    for item in items:
        deferred = agenda_rules.with_state(item, AgendaState.DEFERRED)
        agenda_rows.change(work.session, work.sig.id, deferred)


def carry_over_deferred(work: UnitOfWork) -> tuple[AgendaItem, ...]:
    """Copy all deferred items to the following meeting, where there is one.

    Call this after deferring an item or adding a meeting. Idempotent.
    """
    lock_globally(work.session)
    return _copy_forward(work)


def withdraw_copy(work: UnitOfWork, item: AgendaItem) -> None:
    """Withdraw the carried-over copy of an item that was covered after all."""
    for meeting in meeting_rows.all_meetings(work.session, work.sig.id):
        for copy in meeting_agendas.in_state(meeting, *agenda_rules.WAITING):
            if copy.carried_from_id == item.id and agenda_rules.is_open(
                meeting, now=work.now
            ):
                withdrawn = agenda_rules.with_state(copy, AgendaState.WITHDRAWN)
                agenda_rows.change(work.session, work.sig.id, withdrawn)
                rsvps.refresh_counts(work, meeting)


def finish_minuted(work: UnitOfWork, proposals: Iterable[AgendaItem]) -> None:
    """Mark the proposals that notes cover as done, and withdraw their copies.

    A copy that the chair has accepted stays on its agenda.
    """
    for item in proposals:
        done = replace(item, state=AgendaState.DONE)
        agenda_rows.change(work.session, work.sig.id, done)
        work.audit(done.state.value, "agenda_item", item.id)
        _withdraw_proposed_copies(work, item)


def _withdraw_proposed_copies(work: UnitOfWork, item: AgendaItem) -> None:
    for meeting in meeting_rows.all_meetings(work.session, work.sig.id):
        for copy in meeting_agendas.in_state(meeting, AgendaState.PROPOSED):
            if copy.carried_from_id == item.id:
                withdrawn = agenda_rules.with_state(copy, AgendaState.WITHDRAWN)
                agenda_rows.change(work.session, work.sig.id, withdrawn)
                _withdraw_proposed_copies(work, copy)


def put_before_other_business(work: UnitOfWork, number: int, item_id: int) -> None:
    """Move an item that has just been accepted above "Any other business"."""
    meeting = meeting_rows.find(work.session, work.sig.id, number)
    items = meeting_agendas.accepted_items(meeting) if meeting else ()
    moved = agenda_rules.before_other_business(items, item_id)
    agenda_rows.reorder(work.session, items, moved)


def close(work: UnitOfWork, meeting: Meeting) -> None:
    """Record which actions a meeting left open or reported as done. Idempotent.

    The chair is privately notified of actions carried over for the second time.
    """
    session = work.session
    sig = work.sig
    actions = action_rows.all_actions(session, sig.id)
    reported = reported_actions(work, actions, meeting)
    already = action_rows.carried_ids(session, meeting.id)
    new = action_rows.recorded_since(session, sig.id, meeting.starts_at)
    left = to_carry_over(actions, meeting, new=new)
    action_rows.carry(
        session,
        meeting.id,
        left_open=[action.id for action in left],
        read_out=[action.id for action in reported],
    )
    due = work.now if meeting.began_at else work.now + _NOTES_EXPECTED
    if any(
        action.carried + 1 == ESCALATE_AFTER
        for action in left
        if action.id not in already
    ):
        for person in work.people_with(_CHAIRS):
            kind = MessageKind.ACTIONS_CARRIED
            key = f"meeting:{meeting.id}:carried:{person.recipient}"
            work.notify_user(
                person,
                kind,
                meeting.id,
                at_once=True,
                key=key,
                due=due,
                until=_EXPIRES_AFTER,
            )


def undo_close(work: UnitOfWork, meeting: Meeting) -> Meeting:
    """Undo ``close`` for a meeting that was only assumed to have been held.

    The caller stores the returned meeting.
    """
    if not meeting.is_assumed_held:
        return meeting
    action_rows.uncarry(work.session, meeting.id)
    return replace(
        meeting, status=MeetingStatus.SCHEDULED, ended_at=None, minutes_waived=False
    )


def ask_about_due_dates(work: UnitOfWork, old: Meeting, new: Meeting) -> None:
    """Ask the user who moved a meeting whether its actions' due dates should follow.

    A stored due date doesn't say whether it meant the meeting or that very day.
    """
    day = old.starts_local.date()
    if work.actor_id is None or day == new.starts_local.date():
        return
    if action_rows.all_actions(work.session, work.sig.id, due_on=day):
        actor = member_rows.person(work.session, work.actor_id)
        key = DueDatesToMoveKey(meeting_id=new.id, old_day=day, sequence=new.sequence)
        kind = MessageKind.ACTIONS_TO_MOVE
        work.notify_user(
            actor, kind, new.id, key=str(key), until=_EXPIRES_AFTER, at_once=True
        )


def reported_actions(
    work: UnitOfWork, items: tuple[ActionItem, ...], meeting: Meeting
) -> tuple[ActionItem, ...]:
    """Return the completed actions that a meeting reports, fixed once it is held."""
    if meeting.status is MeetingStatus.HELD:
        ids = action_rows.reported_in(work.session, meeting.id)
        return tuple(item for item in items if item.id in ids)
    zone = ZoneInfo(work.sig.zone)
    moments = action_rows.last_reported(work.session, work.sig.id)
    last = last_held(meeting_rows.all_meetings(work.session, work.sig.id), meeting)
    return to_report(
        items,
        reported_on={id_: at.astimezone(zone).date() for id_, at in moments.items()},
        last=last.starts_at.astimezone(zone).date() if last else None,
    )


def _copy_forward(work: UnitOfWork, *, ended: int = 0) -> tuple[AgendaItem, ...]:
    """Copy deferred items, and proposals still pending when their meeting ended."""
    session = work.session
    sig_id = work.sig.id
    parties = work.directory()
    meetings = meeting_rows.all_meetings(session, sig_id, parties=parties)
    taken = {item.carried_from_id for m in meetings for item in m.agenda}
    ends = {m.number: agenda_rules.last_position(m) for m in meetings}
    added = []
    for meeting in meetings:
        to = agenda_rules.next_meeting(meetings, meeting, now=work.now)
        states = [AgendaState.DEFERRED]
        if meeting.number == ended or meeting.status is MeetingStatus.HELD:
            states.append(AgendaState.PROPOSED)
        for item in meeting_agendas.in_state(meeting, *states):
            if to is not None and item.id not in taken:
                ends[to.number] += 1
                new = agenda_rules.carry_over(item, ends[to.number])
                added.append(
                    agenda_rows.add(session, sig_id, to, item=new, parties=parties)
                )
                put_before_other_business(work, to.number, added[-1].id)
                rsvps.refresh_counts(work, to)
    return tuple(added)
