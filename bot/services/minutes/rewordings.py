"""Correct the wording of a decision, in its record and in its meeting's minutes."""

from bot.domain.common.form_input import FormValues
from bot.domain.common.permissions import Permission
from bot.domain.group.registers import EditResult
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.minutes import MinutesSource, wordings
from bot.domain.minutes import rules as minutes_rules
from bot.domain.minutes.edits import REWORDED
from bot.domain.minutes.lists import Escape, with_decision
from bot.domain.minutes.wordings import Mention
from bot.services import decisions
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.minutes import circulation, live
from bot.services.minutes.commands import add_version, after_change, lock_meeting
from storage.meetings import decisions as decision_rows


@query(Permission.WRITE_MINUTES)
def check(work: UserUnitOfWork, *, number: int) -> tuple[MinutesSource, list[Mention]]:
    """Return a meeting's record, and the mismatches that somebody has to settle."""
    record = live.load_record(work, live.get_meeting(work, number))
    minutes_rules.require_open(record.meeting)
    return record, circulation.unsettled(work, record)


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
    return _reword(work, number, version, values, escape)


@command(Permission.RECORD_DECISION)
def settle(
    work: UserUnitOfWork,
    *,
    number: int,
    mention_key: str,
    is_record_right: bool,
    escape: Escape,
) -> bool:
    """Settle a mismatch; return False if either side has changed meanwhile."""
    meeting = lock_meeting(work, number)
    minutes_rules.require_open(meeting)
    record = live.load_record(work, meeting)
    mismatches = wordings.mismatches(record)
    found = next((each for each in mismatches if each.key == mention_key), None)
    if found is None or record.newest is None:
        return False
    if is_record_right:
        wording = escape(found.decision.text)
        _save(work, record, wordings.with_wording(record.newest.body, found, wording))
    else:
        decision = found.decision
        values = {"text": found.text, "dissent": decision.dissent}
        _reword(work, decision.number, decision.version, values, escape)
    return True


def _reword(
    work: UserUnitOfWork, number: int, version: int, values: FormValues, escape: Escape
) -> EditResult[RecordedDecision]:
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
    body = record.newest.body
    if new.text != old.text:
        changes = {new.ref: (old.text, escape(new.text))}
        body = wordings.with_rewordings(record, body, changes)
    if new != old:
        _save(work, record, with_decision(body, edited.stored, escape))
    return edited


def _save(work: UserUnitOfWork, record: MinutesSource, body: str) -> None:
    latest = record.newest
    if latest and latest.body != body:
        meeting = record.meeting
        add_version(work, meeting, body, takes_in=latest.takes_in, reason=REWORDED)
        after_change(work, meeting, "wrote minutes")
