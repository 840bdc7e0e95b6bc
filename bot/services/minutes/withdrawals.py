"""Use cases for taking back posted minutes. Withdrawn versions stay in the history."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import timedelta

from bot.domain import minutes
from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.actions import rules as action_rules
from bot.domain.actions.rules import ActionChange, ActionEvent
from bot.domain.common.errors import InvalidTransitionError, StaleVersionError
from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.common.text import normalise_line
from bot.domain.meetings import DecisionStatus, Meeting, MinutesStatus
from bot.domain.meetings.models import CancellationReason
from bot.domain.minutes import MinutesVersion, imports
from bot.domain.minutes import rules as minutes_rules
from bot.domain.minutes.corrections import imports_in_force
from bot.domain.minutes.drafts import NotesPreview
from bot.domain.minutes.history import (
    is_taken_back,
    keeping_corrections,
    minuted_actions,
)
from bot.domain.minutes.imports import ChangedAction, ChangedDecision, NotesImport
from bot.domain.minutes.keys import WithdrawalKey
from bot.domain.minutes.withdrawals import Withdrawal
from bot.services import decisions
from bot.services.actions import common as action_common
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command
from bot.services.meetings import reminders as meeting_reminders
from bot.services.meetings.lookup import get_by_number, meeting_loader
from bot.services.minutes import commands as minutes_commands
from bot.services.minutes.notes import drafts, records
from bot.services.scheduling import commands as scheduling_commands
from storage.actions import records as action_rows
from storage.common import outbox
from storage.meetings import attendance as attendance_rows
from storage.meetings import decisions as decision_rows
from storage.minutes import records as minutes_rows

_LIFETIME = timedelta(days=14)


@command(Permission.WRITE_MINUTES)
def undo(
    work: UserUnitOfWork, *, number: int, revision: int, keep_draft: bool = False
) -> tuple[Withdrawal, NotesPreview | None]:
    """Undo the posting of one version. Idempotent.

    What its notes changed is put back, and their preview is returned for correction.
    With ``keep_draft``, only the post is withdrawn and the text becomes a draft again.
    """
    meeting = minutes_commands.lock_meeting(work, number)
    versions = minutes_rows.versions(work.session, meeting.id)
    if any(v.revision == revision and v.is_withdrawn for v in versions):
        return _describe_again(work, meeting, versions, revision), None
    minutes_rules.require_open(meeting)
    latest = minutes.latest_version(versions)
    # The button of version 1 stays in Slack after a colleague has saved version 2,
    # whose text builds on it.
    if latest is None or latest.revision != revision:
        raise StaleVersionError(
            f"The minutes of {meeting.ref} have been changed since, so this can't be "
            f"undone. To edit or withdraw them, use /meeting minutes {meeting.ref}.",
            next_step=f"/meeting minutes {meeting.ref}",
        )
    if keep_draft:
        reason = f"Draft again after version {revision} was withdrawn"
        minutes_commands.add_version(
            work, meeting, latest.body, takes_in=latest.takes_in, reason=reason
        )
    undone = [] if keep_draft else [latest]
    withdrawal = _withdraw(work, meeting, [latest], undone=undone, reason="")
    if undone and latest.notes_import and latest.notes_import.added_meeting:
        withdrawal = replace(withdrawal, meeting=_remove_added(work, number))
    return withdrawal, drafts.reopen(work, meeting, revision) if undone else None


@command(Permission.WRITE_MINUTES)
def withdraw(
    work: UserUnitOfWork, *, number: int, reason: str = "", with_records: bool = True
) -> Withdrawal:
    """Withdraw every version of a meeting's minutes. Idempotent.

    ``with_records`` also puts back what their notes changed.
    """
    meeting = minutes_commands.lock_meeting(work, number)
    minutes_rules.require_open(meeting)
    versions = minutes_rows.versions(work.session, meeting.id)
    if not versions:
        raise InvalidTransitionError(f"{meeting.ref} has no minutes to withdraw.")
    valid = [version for version in versions if not version.is_withdrawn]
    if not valid:
        return _describe_again(work, meeting, versions, versions[-1].revision)
    reason = normalise_line(reason)[: minutes.MAX_REASON]
    undone = versions if with_records else ()
    return _withdraw(work, meeting, valid, undone=undone, reason=reason)


@meeting_loader
def load_correction(
    work: UnitOfWork, meeting: Meeting, message: OutboxMessage
) -> Withdrawal | None:
    """Load a withdrawal for the channel, or for one person with only their actions."""
    key = WithdrawalKey.match(message.key)
    if key is None:
        return None
    withdrawal = _describe(work, meeting, key.revision)
    if key.person_id is None:
        return withdrawal
    changes = _action_changes(_withdrawn_with(work, meeting, key.revision))
    numbers = {
        c.number for c in changes if key.person_id in _people_affected(work, [c])
    }
    own = tuple(view for view in withdrawal.actions if view.action.number in numbers)
    return replace(withdrawal, actions=own, decisions=())


def _withdraw(
    work: UserUnitOfWork,
    meeting: Meeting,
    withdrawn: Sequence[MinutesVersion],
    *,
    undone: Sequence[MinutesVersion],
    reason: str,
) -> Withdrawal:
    """Withdraw some versions, undo the imports of ``undone`` and send corrections."""
    keys = [minutes_commands.circulated_key(meeting.id, v.revision) for v in withdrawn]
    posts = [outbox.by_key(work.session, key) for key in keys]
    is_unsent = [post.state is MessageState.PENDING for post in posts if post]
    # Old posts are no longer in the outbox, but the status shows that there was one.
    was_posted = meeting.minutes_status is MinutesStatus.CIRCULATED and not (
        is_unsent and all(is_unsent)
    )
    outbox.cancel(work.session, *keys, reason="it was withdrawn")
    changes: list[ChangedAction] = []
    to_undo = imports_in_force(undone)
    # Newest first: after “spring” became “summer” and then “autumn”, each step back
    # finds the wording that it left.
    for version in reversed(minutes_rows.versions(work.session, meeting.id)):
        changed = version
        record = version.notes_import
        if version in undone and record and not record.is_undone:
            _undo_import(work, meeting, keeping_corrections(record, to_undo))
            changes += record.actions
            changed = replace(changed, notes_import=replace(record, is_undone=True))
        if version in withdrawn or changed != version:
            changed = replace(
                changed, withdrawn_at=work.now, withdrawn_reason=reason or None
            )
            minutes_rows.update_version(work.session, meeting.id, changed)
    minutes_rows.set_status(work.session, meeting.id, _status(work, meeting))
    minutes_commands.after_change(work, meeting, "withdrew minutes")
    meeting_reminders.replan(work, {meeting.number})
    revision = withdrawn[-1].revision
    if was_posted:
        key = str(WithdrawalKey(meeting_id=meeting.id, revision=revision))
        work.post_announcement(MessageKind.MINUTES_WITHDRAWN, meeting.id, key=key)
    _notify_owners(work, meeting, changes, revision)
    withdrawal = _describe(work, get_by_number(work, meeting.number), revision)
    return replace(withdrawal, was_posted=was_posted)


def _status(work: UnitOfWork, meeting: Meeting) -> MinutesStatus:
    """Return the status that the remaining versions give the minutes."""
    versions = minutes_rows.versions(work.session, meeting.id)
    keys = [
        minutes_commands.circulated_key(meeting.id, version.revision)
        for version in versions
        if not version.is_withdrawn
    ]
    if any(outbox.by_key(work.session, key) for key in keys):
        return MinutesStatus.CIRCULATED
    return MinutesStatus.DRAFT if keys else MinutesStatus.NONE


def _undo_import(work: UserUnitOfWork, meeting: Meeting, record: NotesImport) -> None:
    """Put back what an import changed, except what has been changed again since."""
    others = minutes_rows.all_imports(
        work.session, work.sig.id, except_meeting_id=meeting.id
    )
    continued = minuted_actions(others)
    for action in record.actions:
        # A new action stays if another meeting's minutes have carried it forward.
        if action.before or action.number not in continued:
            _undo_action(work, meeting, action)
    for decision in record.decisions:
        _undo_decision(work, meeting, decision)
    current = get_by_number(work, meeting.number).attendance
    attendance = imports.merge_attendance(
        current, old=record.attendance_after, new=record.attendance_before
    )
    if attendance != current:
        attendance_rows.save(work.session, work.sig.id, meeting.id, attendance)
        work.audit("marked attendance", "meeting", meeting.id)


def _undo_action(work: UserUnitOfWork, meeting: Meeting, change: ChangedAction) -> None:
    action = action_rows.find(work.session, work.sig.id, change.number)
    if change.before is None:
        # An action that someone has started or finished is their work, and stays.
        if action.status is ActionStatus.OPEN:
            action_common.store(
                work, _cancelled(work, meeting, action), ActionChange.CANCELLED
            )
        return
    restored = imports.restore_action(action, change.before, change.after)
    known = work.directory().names
    if any(key and key not in known for key in (restored.owner, *restored.co_owners)):
        # The earlier owner's data has been deleted.
        restored = replace(restored, owner=action.owner, co_owners=action.co_owners)
    if restored == action:
        return
    if action.is_open and not restored.is_open:
        still_open = replace(restored, status=action.status)
        records.close_again(work, meeting, still_open, restored.status)
        return
    is_reopened = restored.is_open and not action.is_open
    verb = ActionChange.REOPENED if is_reopened else ActionChange.EDITED
    action_common.store(work, restored, verb)
    if is_reopened:
        records.leave_open(work, meeting, action)


def _cancelled(work: UnitOfWork, meeting: Meeting, action: ActionItem) -> ActionItem:
    """Return an action as cancelled and no longer part of the meeting's record."""
    cancelled = action_rules.apply_event(
        action,
        event=ActionEvent.CANCEL,
        today=work.today,
        words=f"The minutes of {meeting.ref} were withdrawn.",
    )
    return replace(cancelled, meeting=None, agenda_item=None)


def _undo_decision(work: UnitOfWork, meeting: Meeting, change: ChangedDecision) -> None:
    decision = decision_rows.lock(work.session, work.sig.id, change.number).decision
    if change.is_withdrawn:
        decisions.store(
            work, replace(decision, status=DecisionStatus.ADOPTED), "recorded"
        )
        minutes_rows.attach_decision(work.session, decision.id, meeting.id)
    elif change.before is not None:
        # Any other text is a later rewording, e.g. by the chair, and stays.
        if decision.text == change.after:
            decisions.store(work, replace(decision, text=change.before), "reworded")
    else:
        records.withdraw_decision(work, decision)


def _remove_added(work: UserUnitOfWork, number: int) -> Meeting:
    """Cancel a meeting that the notes had added, unless it has records of its own."""
    meeting = get_by_number(work, number)
    if meeting.decisions or meeting.minutes_status is not MinutesStatus.NONE:
        return meeting
    # An action that its owner has started survives the undo, and names this meeting.
    if action_rows.all_actions(work.session, work.sig.id, meeting_id=meeting.id):
        return meeting
    action_rows.uncarry(work.session, meeting.id)
    return scheduling_commands.cancel_meeting(
        work, meeting, reason=CancellationReason.ADDED_BY_MISTAKE, announce=False
    )


def _notify_owners(
    work: UserUnitOfWork,
    meeting: Meeting,
    changes: Sequence[ChangedAction],
    revision: int,
) -> None:
    """Send one correction to each person who was told about any of these actions."""
    people = _people_affected(work, changes) - {work.caller.person.id}
    for member in work.roster():
        person = member.person
        if person.id not in people or not member.is_active:
            continue
        # A notification that is still waiting will leave out the cancelled actions.
        if not outbox.lock_pending(
            work.session,
            work.sig.id,
            MessageKind.ACTIONS_ASSIGNED,
            recipient=person.recipient,
        ):
            key = WithdrawalKey(
                meeting_id=meeting.id, revision=revision, person_id=person.id
            )
            work.notify_user(
                person,
                MessageKind.MINUTES_WITHDRAWN,
                meeting.id,
                at_once=True,
                key=str(key),
                until=_LIFETIME,
            )


def _people_affected(work: UnitOfWork, changes: Iterable[ChangedAction]) -> set[int]:
    """Return the ids of these actions' owners before the import, after it and now."""
    keys = set[str | None]()
    for change in changes:
        action = action_rows.find(work.session, work.sig.id, change.number)
        states = (change.before, change.after, imports.ActionState.of(action))
        for state in filter(None, states):
            keys |= {state.owner, *state.co_owners}
    directory = work.directory()
    clusters = tuple(id_ for id_, key in directory.clusters.items() if key in keys)
    people = {id_ for id_, key in directory.people.items() if key in keys}
    return people.union(action_common.representative_ids(clusters, work.roster()))


def _withdrawn_with(
    work: UnitOfWork, meeting: Meeting, revision: int
) -> list[MinutesVersion]:
    """Return a withdrawn version, after the earlier ones withdrawn at the same time."""
    versions = minutes_rows.versions(work.session, meeting.id)
    moments = {v.withdrawn_at for v in versions if v.revision == revision}
    return [v for v in versions if v.withdrawn_at in moments and v.revision <= revision]


def _undone_imports(versions: Iterable[MinutesVersion]) -> list[NotesImport]:
    records = (version.notes_import for version in versions)
    return [record for record in records if record and record.is_undone]


def _action_changes(versions: Iterable[MinutesVersion]) -> list[ChangedAction]:
    return [change for record in _undone_imports(versions) for change in record.actions]


def _describe_again(
    work: UnitOfWork,
    meeting: Meeting,
    versions: Sequence[MinutesVersion],
    revision: int,
) -> Withdrawal:
    """Describe an earlier withdrawal, which may have needed no correction."""
    # Versions that were withdrawn together share the correction of the last one.
    moments = {v.withdrawn_at for v in versions if v.revision == revision}
    keys = (
        WithdrawalKey(meeting_id=meeting.id, revision=version.revision)
        for version in versions
        if version.withdrawn_at in moments and version.revision >= revision
    )
    was_posted = any(outbox.by_key(work.session, str(key)) for key in keys)
    return replace(_describe(work, meeting, revision), was_posted=was_posted)


def _describe(work: UnitOfWork, meeting: Meeting, revision: int) -> Withdrawal:
    """Return what the withdrawal of a version affected, as it is now."""
    versions = _withdrawn_with(work, meeting, revision)
    action_changes = _action_changes(versions)
    decision_changes = [c for r in _undone_imports(versions) for c in r.decisions]
    numbers = {change.number for change in action_changes}
    actions = action_common.views_where(work, lambda action: action.number in numbers)
    changed = [
        decision_rows.find(work.session, work.sig.id, number).decision
        for number in sorted({change.number for change in decision_changes})
    ]
    new_actions = {change.number for change in action_changes if not change.before}
    new_decisions = {change.number for change in decision_changes if not change.before}
    kept = [
        decision.ref
        for decision in changed
        if decision.number in new_decisions
        and decision.status is not DecisionStatus.REJECTED
    ]
    kept += [
        view.action.ref
        for view in actions
        if view.action.number in new_actions and not is_taken_back(view.action)
    ]
    latest = minutes.latest_version(minutes_rows.versions(work.session, meeting.id))
    is_circulated = meeting.minutes_status is MinutesStatus.CIRCULATED
    return Withdrawal(
        sig_id=work.sig.id,
        meeting=meeting,
        reason="".join(version.withdrawn_reason or "" for version in versions[-1:]),
        revision=latest.revision
        if latest and is_circulated and latest.revision < revision
        else 0,
        decisions=tuple(d for d in changed if d.ref not in kept),
        actions=tuple(view for view in actions if view.action.ref not in kept),
        kept=tuple(kept),
    )
