"""Former steps of saving and undoing notes."""

from dataclasses import replace

from pydantic import TypeAdapter
from sqlmodel import Session

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.actions import rules as action_rules
from bot.domain.actions.rules import ActionEvent
from bot.domain.actions.statements import ActionCancelReason
from bot.domain.meetings import Decision, DecisionStatus, Meeting
from bot.domain.minutes.imports import NotesImport
from bot.services import decisions
from bot.services.actions import common as action_common
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from storage.actions import records as action_rows
from storage.common.queries import column
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows
from storage.tables import MinutesRow


def close_again(
    work: UserUnitOfWork, meeting: Meeting, action: ActionItem, status: ActionStatus
) -> None:
    """Close an open action as of a meeting."""
    if not action.is_open:
        return
    is_done = status is ActionStatus.DONE
    event = ActionEvent.DONE if is_done else ActionEvent.CANCEL
    closed = action_rules.apply_event(
        action,
        event,
        today=meeting.starts_local.date(),
        by=work.actor_id,
        words="" if is_done else ActionCancelReason.REPORTED,
    )
    verb = action_rules.TRANSITIONS[event].verb
    view = action_common.store(work, closed, verb)
    if not is_done:
        action_common.notify(
            work, view, verb, action_common.owner_ids(view, work.roster())
        )
    elif action.meeting != meeting.number:
        action_rows.uncarry(work.session, meeting.id, action_id=action.id)
        action_rows.carry(work.session, meeting.id, left_open=(), read_out=[action.id])


def withdraw_decision(work: UnitOfWork, decision: Decision) -> bool:
    """Withdraw a decision unless another depends on it; return whether it was."""
    if decision.status is not DecisionStatus.ADOPTED or decision.supersedes is not None:
        return False
    decisions.store(work, replace(decision, status=DecisionStatus.REJECTED), "withdrew")
    minutes_rows.detach_decision(work.session, decision.id)
    return True


def leave_open(work: UnitOfWork, meeting: Meeting, action: ActionItem) -> None:
    """Record that a meeting carried an earlier action forward after all."""
    if action.meeting != meeting.number:
        action_rows.uncarry(work.session, meeting.id, action_id=[action.id])
        action_rows.carry(work.session, meeting.id, left_open=[action.id], read_out=())


def all_imports(
    session: Session, sig_id: int, *, except_meeting_id: int | None = None
) -> list[NotesImport]:
    """Return the imports of notes for all of a group's meetings, oldest first."""
    ids = set(meeting_rows.meeting_ids(session, sig_id).values()) - {except_meeting_id}
    stored = column(session, MinutesRow.notes_import, meeting_id=ids)
    return TypeAdapter(list[NotesImport]).validate_python([*filter(None, stored)])
