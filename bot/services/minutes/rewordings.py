"""Correct the wording of a decision, in its record and in its meeting's minutes."""

from dataclasses import replace

from bot.domain.common.form_input import FormValues
from bot.domain.common.permissions import Permission
from bot.domain.group.registers import EditResult
from bot.domain.meetings import Decision, Meeting
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.minutes import MinutesSource
from bot.domain.minutes.edits import REWORDED
from bot.domain.minutes.entries import (
    Entry,
    read_entries,
    with_reworded_entry,
)
from bot.services import decisions
from bot.services.group.unit_of_work import UserUnitOfWork, command
from bot.services.minutes import live
from bot.services.minutes.commands import add_version, after_change, lock_meeting
from bot.services.minutes.notes.commands import Compose
from storage.meetings import decisions as decision_rows


@command(Permission.RECORD_DECISION)
def reword(
    work: UserUnitOfWork,
    *,
    number: int,
    version: int,
    values: FormValues,
    compose: Compose,
) -> tuple[EditResult[RecordedDecision], MinutesSource | None]:
    """Save corrected wording, unless someone else has edited it meanwhile.

    Also return the meeting's record if it has minutes to correct.
    """
    before = decision_rows.find(work.session, work.sig.id, number)
    # Locked first, so that the minutes cannot be approved between the two changes.
    meeting = lock_meeting(work, before.meeting) if before.meeting else None
    edited = decisions.save_wording(work, number=number, version=version, values=values)
    if meeting is None or edited.unsaved:
        return edited, None
    return edited, _update_minutes(
        work, meeting, before.decision, edited.stored, compose
    )


def _update_minutes(
    work: UserUnitOfWork,
    meeting: Meeting,
    before: Decision,
    recorded: RecordedDecision,
    compose: Compose,
) -> MinutesSource | None:
    """Save a version of the minutes with a decision's changes since ``before``."""
    record = live.load_record(work, meeting)
    latest = record.newest
    if latest is None or record.approval:
        return None

    def entry_of(decision: Decision) -> Entry:
        listed = (replace(recorded, decision=decision),)
        text = compose(replace(record, versions=(), decisions=listed), "")
        return read_entries(text)[decision.ref]

    body = with_reworded_entry(
        latest.body, before.ref, old=entry_of(before), new=entry_of(recorded.decision)
    )
    if body == latest.body:
        return record
    add_version(work, meeting, body, takes_in=latest.takes_in, reason=REWORDED)
    after_change(work, meeting, "wrote minutes")
    return live.load_record(work, meeting)
