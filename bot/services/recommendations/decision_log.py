"""Keeps the group's decision log in step with the status of its recommendations.

An entry is never deleted: when an adoption is undone or repeated for a new wording, a
new decision supersedes it.
"""

from dataclasses import replace

from bot.domain.decisions import supersede
from bot.domain.meetings import Decision, DecisionStatus
from bot.domain.meetings.decisions import DecisionKind
from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations.log_entries import AdoptionEntry, ReopeningEntry
from bot.domain.recommendations.rounds import RecommendationRecord
from bot.services.group.unit_of_work import UnitOfWork
from storage.meetings import decisions as decision_rows


def log_change(
    work: UnitOfWork, before: RecommendationStatus, record: RecommendationRecord
) -> RecommendationRecord:
    """Log an adoption or its reversal; return the record, unsaved, with its link."""
    number = record.recommendation.number
    title = record.recommendation.title
    was_adopted = before is RecommendationStatus.ADOPTED
    if was_adopted and record.is_open:
        _add(work, record, str(ReopeningEntry(number=number, title=title)))
        return _linked_to(record, None)
    is_new = was_adopted or record.recommendation.decision is None
    if record.status is RecommendationStatus.ADOPTED and is_new:
        decision = _add(work, record, str(AdoptionEntry(number=number, title=title)))
        return _linked_to(record, decision)
    return record


def _add(work: UnitOfWork, record: RecommendationRecord, text: str) -> int:
    is_reopened = record.status is RecommendationStatus.PROPOSED
    kind = DecisionKind.RULING if record.reason or is_reopened else DecisionKind.WRITTEN
    decision = Decision(
        number=0,
        text=text,
        kind=kind.value,
        status=DecisionStatus.ADOPTED,
        decided_on=work.today,
        author_id=work.actor_id,
        supersedes=_supersede_adoption(work, record),
    )
    source = f"recommendation:{record.id}:v{record.version}"
    added = decision_rows.add(
        work.session, work.sig.id, decision, meeting_id=None, source=source
    )
    return added.decision.number


def _supersede_adoption(work: UnitOfWork, record: RecommendationRecord) -> int | None:
    """Mark the logged adoption as superseded, and return its number.

    A decision that people worded themselves may cover more, so it is left in force.
    """
    number = record.recommendation.decision
    if number is None:
        return None
    earlier = decision_rows.lock(work.session, work.sig.id, number).decision
    is_in_force = earlier.status is DecisionStatus.ADOPTED
    entry = AdoptionEntry.match(earlier.text)
    if not (is_in_force and entry and entry.number == record.recommendation.number):
        return None
    decision_rows.save(work.session, work.sig.id, supersede(earlier))
    return number


def _linked_to(
    record: RecommendationRecord, decision: int | None
) -> RecommendationRecord:
    return replace(
        record, recommendation=replace(record.recommendation, decision=decision)
    )
