"""Bring back the records of earlier minutes when their text is restored."""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.meetings import Attendance, Meeting
from bot.domain.minutes import MinutesVersion, edits
from bot.domain.minutes.corrections import imports_in_force
from bot.domain.minutes.imports import NotesImport, Reverted, merge_attendance
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.minutes import statements
from storage.meetings import attendance as attendance_rows
from storage.minutes import records as minutes_rows


def revert_attendance(
    work: UserUnitOfWork,
    meeting: Meeting,
    later: Sequence[MinutesVersion],
    restored: MinutesVersion,
) -> None:
    """Undo the attendance changes made by notes newer than the restored version."""
    attendance = meeting.attendance
    for each in imports_in_force(later):
        if each.attendance_read:  # an attendance report holds for any text
            attendance = merge_attendance(
                attendance, old=each.attendance_after, new=each.attendance_before
            )
    if attendance == meeting.attendance:
        return
    attendance_rows.save(work.session, work.sig.id, meeting.id, attendance)
    change = NotesImport(
        attendance_read=attendance,
        attendance_before=meeting.attendance,
        attendance_after=attendance,
    )
    restored = replace(restored, notes_import=change)
    minutes_rows.update_version(work.session, meeting.id, restored)


def reinstate(
    work: UserUnitOfWork,
    meeting: Meeting,
    withdrawn: Sequence[MinutesVersion],
    restored: MinutesVersion,
) -> None:
    """Make a restored version say what these withdrawn versions said."""
    attendance = meeting.attendance
    notes = None
    approved: list[str] = []
    for version in withdrawn:
        record = version.notes_import
        if record is None or not record.is_undone:
            continue
        attendance = merge_attendance(
            attendance, old=record.attendance_before, new=record.attendance_after
        )
        dropped = {each.ref for each in record.unapproved}
        approved = [ref for ref in (*approved, *record.approved) if ref not in dropped]
        if record.has_text:
            notes = replace(record, composed=record.composed or version.body)
    if notes is None:
        return
    # The earlier versions that it built on may have been withdrawn at another time.
    attendance = merge_attendance(
        attendance, old=Attendance(), new=notes.attendance_after
    )
    revisions = {version.revision for version in withdrawn}
    said = [
        replace(
            each, id=0, revision=restored.revision, replaced_by=None, is_withdrawn=False
        )
        for each in statements.of_meeting(work, meeting)
        if each.revision in revisions and each.replaced_by not in revisions
    ]
    statements.notify(work, statements.apply(work, said))
    attendance_rows.save(work.session, work.sig.id, meeting.id, attendance)
    applied = edits.last_applied([replace(v, withdrawn_at=None) for v in withdrawn])
    notes = replace(
        notes,
        attendance_before=meeting.attendance,
        attendance_after=attendance,
        approved=tuple(approved),
        has_unanswered_edits=applied != [restored.body],
        is_undone=False,
        reverted=Reverted(),
    )
    restored = replace(restored, notes_import=notes)
    minutes_rows.update_version(work.session, meeting.id, restored)
