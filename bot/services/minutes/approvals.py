"""Approve earlier minutes and adopt recommendations when a meeting's notes say so."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date

from bot.domain.common.errors import ConvenorError
from bot.domain.common.permissions import Permission
from bot.domain.meetings import DecisionStatus, Meeting, MinutesStatus
from bot.domain.minutes import latest_version
from bot.domain.minutes.approvals import LAST_MINUTES, Approval, states_adoption
from bot.domain.minutes.corrections import imports_in_force
from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations.log_entries import AdoptionEntry
from bot.domain.recommendations.rounds import ChairDecision, RecommendationRecord
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.minutes import circulation, statements
from bot.services.minutes import commands as minutes_commands
from bot.services.minutes.notes import records
from bot.services.recommendations import rounds
from storage import recommendations as recommendation_rows
from storage.meetings import decisions as decision_rows
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows

_NOT_PENDING = (
    "It isn't awaiting approval, so nothing changes. The minutes will still show this "
    "line, so delete it from your file if it's left over."
)
_CHANGED = "It has changed since the preview. Please check it first."
_CORRECTIONS = "Resolve the suggested corrections before you save, or approve it later."


def pending(work: UnitOfWork, day: date) -> Iterator[Approval]:
    """Yield what awaits the approval of a meeting on this day, oldest first."""
    scope = work.session, work.sig.id
    posted = meeting_rows.all_meetings(*scope, minutes_status=MinutesStatus.CIRCULATED)
    for meeting in sorted(posted, key=lambda each: each.starts_at):
        if meeting.starts_local.date() < day:
            yield Approval(ref=meeting.ref, title=f"{meeting.starts_local:%-d %B %Y}")
    for record in recommendation_rows.unsettled(*scope):
        if record.is_open:
            title = record.recommendation.title
            yield Approval(ref=record.ref, title=title, version=record.version)


def propose(
    work: UnitOfWork,
    day: date,
    stated: Mapping[str, bool],
    earlier: Collection[str] = (),
    refused: Collection[str] = (),
) -> Iterator[Approval]:
    """Yield the preview's lines for the references that notes mark or only mention.

    ``earlier`` are those that other versions of the same minutes have approved, and
    ``refused`` those that the notes answer with No.
    """
    waiting = (
        {each.ref: each for each in pending(work, day)} if stated or earlier else {}
    )
    if LAST_MINUTES in stated:
        last = [ref for ref, each in waiting.items() if each.is_minutes][-1:]
        stated = {
            **dict.fromkeys(last, stated[LAST_MINUTES]),
            **stated,
            LAST_MINUTES: False,
        }
    for ref, is_marked in stated.items():
        if ref in waiting:
            offer = replace(waiting[ref], selected=is_marked, is_refused=ref in refused)
            yield _with_version(work, offer)
        elif is_marked and ref not in earlier:
            yield Approval(ref=ref, obstacle=_NOT_PENDING)
    for ref in earlier:
        if ref not in waiting:
            yield Approval(
                ref=ref,
                is_reversal=True,
                selected=ref in refused,
                is_repeated=stated.get(ref, False),
            )


def _with_version(work: UnitOfWork, approval: Approval) -> Approval:
    if not approval.is_minutes:
        return approval
    meeting_id = meeting_rows.meeting_ids(work.session, work.sig.id)[approval.number]
    feedback = minutes_rows.list_feedback(work.session, meeting_id)
    if any(each.text and not each.is_settled for each in feedback):
        approval = replace(approval, obstacle=_CORRECTIONS)
    latest = latest_version(minutes_rows.versions(work.session, meeting_id))
    return replace(approval, version=latest.revision if latest else 0)


def apply(
    work: UserUnitOfWork, meeting: Meeting, approvals: Sequence[Approval]
) -> tuple[Approval, ...]:
    """Apply the ticked ones; return them, each with the reason if it was refused."""
    ticked = [each for each in approvals if each.selected]
    offered = {each.ref for each in approvals}
    ticked += [
        Approval(ref=record.ref, is_reversal=True)
        for record in _without_decision(work, meeting)
        if record.ref not in offered
    ]
    results = []
    for approval in ticked:
        step = _reverse if approval.is_reversal else _approve
        try:
            results.append(step(work, meeting, replace(approval, obstacle="")))
        except ConvenorError as error:  # raised before anything is written
            results.append(replace(approval, obstacle=str(error)))
    for record in _without_decision(work, meeting):
        _with_decision(work, meeting, record)
    return tuple(results)


def _reverse(work: UserUnitOfWork, meeting: Meeting, approval: Approval) -> Approval:
    """Take an approval back, and return it with the version that Undo would approve."""
    work.require(_permission(approval))
    if not _is_approved_at(work, approval, meeting):
        raise ConvenorError(_CHANGED)
    if approval.is_minutes:
        minutes_commands.remove_approval(work, approval.number)
        return _with_version(work, approval)
    scope = work.session, work.sig.id, approval.number
    decision = recommendation_rows.lock(*scope).recommendation.decision
    revision = minutes_rows.next_revision(work.session, meeting.id)
    added = [
        replace(each, replaced_by=revision)
        for each in statements.of_meeting(work, meeting)
        if each.is_in_force and each.is_added_by_hand and each.decision == decision
    ]
    statements.apply(work, added)
    reopened = rounds.retract_adoption(work, approval.number)
    return replace(approval, version=reopened.version)


def keep_only(
    work: UserUnitOfWork, meeting: Meeting, refs: Collection[str]
) -> tuple[Approval, ...]:
    """Take back a meeting's other approvals, and return them."""
    given = (Approval(ref=ref, is_reversal=True) for ref in _approved_by(work, meeting))
    taken_back = tuple(
        _reverse(work, meeting, each)
        for each in given
        if each.ref not in refs and _is_approved_at(work, each, meeting)
    )
    for record in _without_decision(work, meeting):
        _with_decision(work, meeting, record)
    return taken_back


def reinstate(
    work: UserUnitOfWork, meeting: Meeting, reversed_: Iterable[Approval]
) -> None:
    """Approve again what an undone correction took back, unless it has changed."""
    for approval in reversed_:
        if approval.ref in _approved_by(work, meeting):
            work.require(_permission(approval))
            with suppress(ConvenorError):
                _approve(work, meeting, approval)


def _approve(work: UserUnitOfWork, meeting: Meeting, approval: Approval) -> Approval:
    work.require(_permission(approval))
    if approval.is_minutes:
        minutes_commands.record_approval(
            work, approval.number, approval.version, at=meeting
        )
        return approval
    record = recommendation_rows.lock(work.session, work.sig.id, approval.number)
    if record.version != approval.version or not record.is_open:
        raise ConvenorError(_CHANGED)
    ruling = ChairDecision(
        status=RecommendationStatus.ADOPTED,
        version=_with_decision(work, meeting, record).version,
        reason=_reason(meeting),
    )
    rounds.apply_ruling(work, approval.number, ruling)
    return approval


def _with_decision(
    work: UnitOfWork, meeting: Meeting, record: RecommendationRecord
) -> RecommendationRecord:
    """Link a recommendation to the meeting's decision to adopt it, added if missing."""
    adopted = record.recommendation
    text = str(AdoptionEntry(number=adopted.number, title=adopted.title))
    for each in decision_rows.of_meeting(work.session, meeting.id):
        decision = each.decision
        is_adoption = decision.text == text or states_adoption(
            decision.text, record.ref, adopted.title
        )
        if is_adoption and decision.status is DecisionStatus.ADOPTED:
            number = decision.number
            break
    else:
        blank = statements.blank_statement(work, meeting, meeting.starts_local.date())
        said = replace(blank, fields=("text",), text=text, is_added_by_hand=True)
        number = records.add_decision(work, meeting, said)
    linked = replace(record, recommendation=replace(adopted, decision=number))
    return recommendation_rows.update(work.session, linked)


def _approved_by(work: UnitOfWork, meeting: Meeting) -> list[str]:
    imports = imports_in_force(minutes_rows.versions(work.session, meeting.id))
    return sorted({ref for each in imports for ref in each.approved})


def _without_decision(
    work: UnitOfWork, meeting: Meeting
) -> Iterator[RecommendationRecord]:
    """Yield what a meeting adopted by a decision that a correction has withdrawn."""
    for approval in (Approval(ref=ref) for ref in _approved_by(work, meeting)):
        if approval.is_minutes or not _is_approved_at(work, approval, meeting):
            continue
        record = recommendation_rows.lock(work.session, work.sig.id, approval.number)
        number = record.recommendation.decision
        linked = number and decision_rows.find(work.session, work.sig.id, number)
        if linked and linked.decision.status is DecisionStatus.REJECTED:
            yield record


def take_back(work: UserUnitOfWork, meeting: Meeting, refs: Iterable[str]) -> list[str]:
    """Undo the approvals that still rest on this meeting, and return them."""
    undone = []
    for approval in (Approval(ref=ref) for ref in refs):
        if not _is_approved_at(work, approval, meeting):
            continue
        work.require(_permission(approval))
        if approval.is_minutes:
            minutes_commands.remove_approval(work, approval.number)
        else:
            rounds.retract_adoption(work, approval.number)
        undone.append(approval.ref)
    return undone


def move(
    work: UserUnitOfWork, source: Meeting, target: Meeting, refs: Iterable[str]
) -> Iterator[str]:
    """Attribute approvals to another meeting, and yield them."""
    for approval in (Approval(ref=ref) for ref in refs):
        if approval.ref != target.ref and _is_approved_at(work, approval, source):
            _attribute(work, approval, target)
            yield approval.ref


def _permission(approval: Approval) -> Permission:
    if approval.is_minutes:
        return Permission.APPROVE_MINUTES
    return Permission.RULE_RECOMMENDATIONS


def _reason(meeting: Meeting) -> str:
    """Return the stored reason for an adoption; it is read back, so never changes."""
    return f"Recorded in the minutes of {meeting.ref}."


def _is_approved_at(work: UnitOfWork, approval: Approval, meeting: Meeting) -> bool:
    scope = work.session, work.sig.id
    if approval.is_minutes:
        meeting_id = meeting_rows.meeting_ids(*scope)[approval.number]
        stored = minutes_rows.approval(work.session, meeting_id)
        return stored is not None and stored.meeting == meeting.number
    record = recommendation_rows.lock(*scope, approval.number)
    is_adopted = record.status is RecommendationStatus.ADOPTED
    return is_adopted and record.reason == _reason(meeting)


def _attribute(work: UnitOfWork, approval: Approval, meeting: Meeting) -> None:
    """Record the meeting that gave an approval, and its day."""
    scope = work.session, work.sig.id
    day = meeting.starts_local.date()
    if approval.is_minutes:
        meeting_id = meeting_rows.meeting_ids(*scope)[approval.number]
        minutes_rows.move_approval(work.session, meeting_id, meeting.id, day)
        circulation.update_pdf(work, meeting_id)
        return
    record = recommendation_rows.lock(*scope, approval.number)
    recommendation_rows.update(work.session, replace(record, reason=_reason(meeting)))
