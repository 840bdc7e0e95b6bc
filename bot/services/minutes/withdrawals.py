"""Use cases for taking back posted minutes. Withdrawn versions stay in the history."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

from bot.domain import minutes
from bot.domain.actions.statements import owners_of
from bot.domain.common.errors import InvalidTransitionError, StaleVersionError
from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.common.text import normalise_line
from bot.domain.meetings import Meeting, MinutesStatus
from bot.domain.meetings.models import CancellationReason
from bot.domain.minutes import MinutesVersion, edits, imports
from bot.domain.minutes import rules as minutes_rules
from bot.domain.minutes.corrections import imports_in_force
from bot.domain.minutes.drafts import NotesPreview
from bot.domain.minutes.history import withdrawn_with
from bot.domain.minutes.imports import NotesImport, Reverted
from bot.domain.minutes.keys import WithdrawalKey
from bot.domain.minutes.withdrawals import Withdrawal
from bot.services.actions import common as action_common
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command
from bot.services.meetings import reminders as meeting_reminders
from bot.services.meetings.lookup import get_by_number, meeting_loader
from bot.services.minutes import approvals, circulation, statements
from bot.services.minutes import commands as minutes_commands
from bot.services.minutes.notes import drafts
from bot.services.scheduling import commands as scheduling_commands
from storage.actions import records as action_rows
from storage.common import outbox
from storage.common.database import lock_globally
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
    lock_globally(work.session)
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
    undone = [] if keep_draft else edits.last_step(versions)
    for each in imports_in_force(undone):
        minutes_rows.reopen_corrections(work.session, each.resolved)
    withdrawal = retract(work, meeting, undone or [latest], undone=undone, reason="")
    withdrawal = without_added_meeting(work, withdrawal, undone)
    has_preview = undone == [latest]
    return withdrawal, drafts.reopen(work, meeting, revision) if has_preview else None


@command(Permission.WRITE_MINUTES)
def withdraw(
    work: UserUnitOfWork, *, number: int, reason: str = "", with_records: bool = True
) -> Withdrawal:
    """Withdraw every version of a meeting's minutes. Idempotent.

    ``with_records`` also puts back what their notes changed.
    """
    lock_globally(work.session)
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
    return retract(work, meeting, valid, undone=undone, reason=reason)


@meeting_loader
def load_correction(
    work: UnitOfWork, meeting: Meeting, message: OutboxMessage
) -> Withdrawal | None:
    """Load a withdrawal for the channel or email, or an owner's part of it."""
    key = WithdrawalKey.match(message.key)
    if key is None:
        return None
    withdrawal = _describe(work, meeting, key.revision)
    members, guests = circulation.members_and_guests(work, meeting.number)
    if key.person_id is None or key.person_id in {each.id for each in members}:
        return withdrawal
    if key.person_id in {each.id for each in guests}:
        withdrawal = replace(withdrawal, reason="", approvals=())
    own = tuple(
        view
        for view in withdrawal.actions
        if key.person_id in _people_affected(work, meeting, [view.action.number])
    )
    return replace(withdrawal, actions=own, decisions=())


def retract(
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
    emailed = circulation.recall(work, meeting, (v.revision for v in withdrawn))
    approved = [ref for each in imports_in_force(undone) for ref in each.approved]
    reverted = replace(
        _withdraw_statements(work, meeting, undone),
        approvals=tuple(approvals.take_back(work, meeting, approved)),
    )
    for version in reversed(minutes_rows.versions(work.session, meeting.id)):
        record = version.notes_import
        if version in undone and record and not record.is_undone:
            _undo_attendance(work, meeting, record)
            record = replace(record, is_undone=True)
        if version == withdrawn[-1] and reverted != Reverted():
            record = replace(record or NotesImport(is_undone=True), reverted=reverted)
        changed = replace(version, notes_import=record)
        if version in withdrawn or changed != version:
            changed = replace(
                changed, withdrawn_at=work.now, withdrawn_reason=reason or None
            )
            minutes_rows.update_version(work.session, meeting.id, changed)
    for each in imports_in_force(undone):
        approvals.reinstate(work, meeting, each.unapproved)
    minutes_rows.set_status(work.session, meeting.id, _status(work, meeting))
    minutes_commands.after_change(work, meeting, "withdrew minutes")
    meeting_reminders.replan(work, {meeting.number})
    revision = withdrawn[-1].revision
    if was_posted:
        key = str(WithdrawalKey(meeting_id=meeting.id, revision=revision))
        work.post_announcement(MessageKind.MINUTES_WITHDRAWN, meeting.id, key=key)
    _notify_owners(work, meeting, reverted.actions, revision, emailed)
    withdrawal = _describe(work, get_by_number(work, meeting.number), revision)
    return replace(withdrawal, was_posted=was_posted)


def _status(work: UnitOfWork, meeting: Meeting) -> MinutesStatus:
    """Return the status that the remaining versions give the minutes."""
    versions = minutes_rows.versions(work.session, meeting.id)
    posted = _are_posted(work, meeting, versions)
    if any(posted):
        return MinutesStatus.CIRCULATED
    return MinutesStatus.DRAFT if posted else MinutesStatus.NONE


def _are_posted(
    work: UnitOfWork, meeting: Meeting, versions: Sequence[MinutesVersion]
) -> list[bool]:
    """Return whether each version in force has been circulated."""
    keys = (
        minutes_commands.circulated_key(meeting.id, version.revision)
        for version in versions
        if not version.is_withdrawn
    )
    return [outbox.by_key(work.session, key) is not None for key in keys]


def _withdraw_statements(
    work: UserUnitOfWork, meeting: Meeting, undone: Sequence[MinutesVersion]
) -> Reverted:
    """Withdraw what some versions say, and return what has become of the records."""
    stored = statements.of_meeting(work, meeting)
    changes = list(withdrawn_with(stored, {version.revision for version in undone}))
    own = action_rows.all_actions(work.session, work.sig.id, meeting_id=meeting.id)
    difference = statements.apply(work, changes)
    actions = tuple(
        after.number
        for before, after in difference.actions
        if statements.change_between(before, after)
    )
    decisions = tuple(
        after.decision.number
        for before, after in difference.decisions
        if not (before.meeting and after.meeting) or before.meeting == after.meeting
    )
    restored = {each.subject for each in changes if each.is_in_force}
    dropped = {each.subject for each in changes} - restored
    kept = [
        decision.ref
        for decision in meeting.decisions
        if (None, decision.number) in dropped and decision.number not in decisions
    ]
    lapsed = {after.number for _, after in difference.actions if not after.meeting}
    unchanged = (each for each in own if each.number not in {*actions, *lapsed})
    kept += [each.ref for each in unchanged if (each.number, None) in dropped]
    return Reverted(actions=actions, decisions=decisions, kept=tuple(kept))


def _undo_attendance(
    work: UserUnitOfWork, meeting: Meeting, record: NotesImport
) -> None:
    """Put back the attendance, except what has been changed again since."""
    current = get_by_number(work, meeting.number).attendance
    attendance = imports.attendance_without(current, [record])
    if attendance != current:
        attendance_rows.save(work.session, work.sig.id, meeting.id, attendance)
        work.audit("marked attendance", "meeting", meeting.id)


def without_added_meeting(
    work: UserUnitOfWork, withdrawal: Withdrawal, undone: Sequence[MinutesVersion]
) -> Withdrawal:
    """Cancel a meeting that the notes had added, unless it has records of its own."""
    meeting = withdrawal.meeting
    if not any(record.added_meeting for record in imports_in_force(undone)):
        return withdrawal
    if meeting.decisions or meeting.minutes_status is not MinutesStatus.NONE:
        return withdrawal
    # An action that its owner has started survives the undo, and names this meeting.
    if action_rows.all_actions(work.session, work.sig.id, meeting_id=meeting.id):
        return withdrawal
    action_rows.uncarry(work.session, meeting.id)
    cancelled = scheduling_commands.cancel_meeting(
        work, meeting, reason=CancellationReason.ADDED_BY_MISTAKE, announce=False
    )
    return replace(withdrawal, meeting=cancelled)


def _notify_owners(
    work: UserUnitOfWork,
    meeting: Meeting,
    numbers: Sequence[int],
    revision: int,
    emailed: set[int],
) -> None:
    """Send one correction to each person who got the minutes or one of the actions."""
    people = emailed | _people_affected(work, meeting, numbers)
    people.discard(work.caller.person.id)
    for member in work.roster():
        person = member.person
        if person.id not in people or not member.is_active:
            continue
        # A notification that is still waiting will leave out the cancelled actions.
        if person.id in emailed or not outbox.lock_pending(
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


def _people_affected(
    work: UnitOfWork, meeting: Meeting, numbers: Sequence[int]
) -> set[int]:
    """Return the ids of these actions' owners, now and in the meeting's minutes."""
    actions = action_rows.all_actions(work.session, work.sig.id, number=numbers)
    said = [s for s in statements.of_meeting(work, meeting) if s.action in numbers]
    keys = {key for action in actions for key in owners_of(action)}
    keys.update(key for statement in said for key in owners_of(statement))
    directory = work.directory()
    clusters = tuple(id_ for id_, key in directory.clusters.items() if key in keys)
    people = {id_ for id_, key in directory.people.items() if key in keys}
    return people.union(action_common.representative_ids(clusters, work.roster()))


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
    versions = minutes_rows.versions(work.session, meeting.id)
    last = next((version for version in versions if version.revision == revision), None)
    reverted = last.notes_import.reverted if last and last.notes_import else Reverted()
    actions = action_common.views_where(work, lambda a: a.number in reverted.actions)
    changed = tuple(
        decision_rows.find(work.session, work.sig.id, number).decision
        for number in reverted.decisions
    )
    latest = minutes.latest_version(versions)
    posted = _are_posted(work, meeting, versions)
    is_circulated = meeting.minutes_status is MinutesStatus.CIRCULATED
    return Withdrawal(
        sig_id=work.sig.id,
        meeting=meeting,
        reason=(last.withdrawn_reason or "") if last else "",
        revision=latest.revision
        if latest and is_circulated and latest.revision < revision
        else 0,
        decisions=changed,
        actions=actions,
        kept=reverted.kept,
        is_uncirculated=any(posted) and not posted[-1],
        approvals=reverted.approvals,
    )
