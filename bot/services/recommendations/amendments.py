"""Saves a change to a recommendation, whether it comes from a form or from a draft."""

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.domain.recommendations import Recommendation, RecommendationStatus
from bot.domain.recommendations import rules as recommendation_rules
from bot.domain.recommendations.amendments import (
    ChangeKind,
    Wording,
    amended,
    with_wording,
)
from bot.domain.recommendations.rounds import RecommendationRecord
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from storage import recommendations as recommendation_rows


def amend(
    work: UnitOfWork, *, number: int, wording: Wording, kind: ChangeKind | None
) -> RecommendationRecord:
    """Correct a recommendation's texts as an editor; idempotent.

    Without a caller, as on the command line, it acts for the secretariat. Nothing has
    been written when an error is raised.

    Raises:
        NotAllowedError: The caller is not an editor.
        InvalidInputError: A text is invalid, or ``kind`` is needed but missing.
        InvalidTransitionError: The recommendation cannot be edited now.
    """
    if isinstance(work, UserUnitOfWork):
        work.require(Permission.DRAFT_WHITEPAPER)
    record = recommendation_rows.lock(work.session, work.sig.id, number)
    edited = with_wording(record.recommendation, wording)
    if edited == record.recommendation:
        return record
    if record.status is not RecommendationStatus.ADOPTED:
        recommendation_rules.require_editable(record)
    return save_edit(work, record, edited, kind)


def save_edit(
    work: UnitOfWork,
    record: RecommendationRecord,
    edited: Recommendation,
    kind: ChangeKind | None,
) -> RecommendationRecord:
    """Store an edit of a locked record; rewording an adopted one is announced."""
    changed = amended(record, edited, kind)
    if record.positions and not changed.positions:
        recommendation_rows.delete_endorsement(work.session, record)
    saved = recommendation_rows.update(work.session, changed)
    work.audit("edited", "recommendation", saved.id)
    is_adopted = record.status is RecommendationStatus.ADOPTED
    if is_adopted and recommendation_rules.is_reworded(record.recommendation, edited):
        key = f"recommendation:{saved.id}:v{saved.version}:amended"
        work.post_announcement(MessageKind.RECOMMENDATION_PROPOSED, saved.id, key=key)
    return saved
