"""Correct the wording of a decision, in its record and in its meeting's minutes."""

from dataclasses import replace

from bot.domain.common.form_input import FormValues
from bot.domain.common.permissions import Permission
from bot.domain.group.registers import EditResult
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.minutes import wordings
from bot.domain.minutes.edits import REWORDED, last_applied, written_text
from bot.domain.minutes.imports import NotesImport
from bot.domain.minutes.lists import Escape, with_decision
from bot.services import decisions
from bot.services.group.unit_of_work import UserUnitOfWork, command
from bot.services.minutes import live
from bot.services.minutes.commands import add_version, after_change, lock_meeting
from storage.meetings import decisions as decision_rows
from storage.minutes import records as minutes_rows


@command(Permission.RECORD_DECISION)
def reword(
    work: UserUnitOfWork,
    *,
    number: int,
    version: int,
    values: FormValues,
    escape: Escape,
) -> EditResult[RecordedDecision]:
    """Save corrected wording, unless someone else has edited it meanwhile."""
    before = decision_rows.find(work.session, work.sig.id, number)
    record = None
    if before.meeting:
        # Locked first, so that the minutes cannot be approved between the two changes.
        record = live.load_record(work, lock_meeting(work, before.meeting))
    edited = decisions.save_wording(work, number=number, version=version, values=values)
    if record is None or record.newest is None or record.approval:
        return edited
    old = before.decision
    new = edited.stored.decision
    latest = record.newest
    body = latest.body
    if new.text != old.text:
        changes = {new.ref: (old.text, escape(new.text))}
        body = wordings.with_rewordings(record, body, changes)
    if new != old:
        body = with_decision(body, edited.stored, escape)
    if body != latest.body:
        meeting = record.meeting
        added = add_version(
            work, meeting, body, takes_in=latest.takes_in, reason=REWORDED
        )
        applied = {written_text(each) for each in last_applied(record.versions)}
        if applied == {written_text(latest.body)}:
            added = replace(added, notes_import=NotesImport(is_edit=True))
            minutes_rows.update_version(work.session, meeting.id, added)
        after_change(work, meeting, "wrote minutes")
    return edited
