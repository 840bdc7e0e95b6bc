"""Carry a decision's corrected wording into the text of its meeting's minutes."""

from dataclasses import replace

from bot.domain.common.permissions import Permission
from bot.domain.meetings import Decision
from bot.domain.minutes import MinutesSource
from bot.domain.minutes.edits import REWORDED
from bot.domain.minutes.entries import (
    Entry,
    read_entries,
    with_reworded_entry,
)
from bot.services.group.unit_of_work import UserUnitOfWork, command
from bot.services.minutes import live
from bot.services.minutes.commands import add_version, after_change, lock_meeting
from bot.services.minutes.notes.commands import Compose
from storage.meetings import decisions as decision_rows


@command(Permission.RECORD_DECISION)
def update_minutes(
    work: UserUnitOfWork, *, before: Decision, compose: Compose
) -> MinutesSource | None:
    """Save a version of the minutes with a decision's changes since ``before``.

    Return the meeting's record if it has minutes to correct.
    """
    recorded = decision_rows.find(work.session, work.sig.id, before.number)
    if recorded.meeting is None:
        return None
    meeting = lock_meeting(work, recorded.meeting)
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
