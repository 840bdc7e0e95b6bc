"""Changes to a recommendation's wording, and what they mean for the clusters' replies.

An endorsement or objection belongs to the wording that the cluster saw. An editorial
change keeps them. After a change of substance they stay on record, but are not printed
until the clusters have been consulted again.
"""

from dataclasses import dataclass, replace

from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.form_input import FormReader
from bot.domain.common.records import LabelledEnum
from bot.domain.group.successions import Lineage
from bot.domain.recommendations.models import (
    FIELDS,
    Recommendation,
    RecommendationStatus,
)
from bot.domain.recommendations.rounds import RecommendationRecord, tally_round
from bot.domain.recommendations.rules import is_reworded, title_from

# The form field that asks for the kind of change.
KIND_FIELD = "change_kind"
STATEMENT_REQUIRED = "Describe in one sentence what should be done and by whom."
_KIND_REQUIRED = (
    "You've changed the wording. Is that editorial or a change of substance?"
)


class ChangeKind(LabelledEnum):
    """Whether a new wording means the same as the old one."""

    EDITORIAL = "editorial", "Editorial"
    SUBSTANCE = "substance", "Change of substance"


@dataclass(frozen=True, slots=True, kw_only=True)
class Wording:
    """New texts and addressees for a recommendation; None leaves one as it is."""

    title: str | None = None
    statement: str | None = None
    rationale: str | None = None
    addressees: tuple[str, ...] | None = None


def with_wording(current: Recommendation, wording: Wording) -> Recommendation:
    """Return a recommendation with new texts.

    A title that is empty, or that only repeated the statement, follows the statement.

    Raises:
        InvalidInputError: A text is too long, or the statement is empty.
    """
    texts = {}
    for name in ("title", "statement", "rationale"):
        text = getattr(wording, name)
        texts[name] = getattr(current, name) if text is None else text
    form = FormReader(texts)
    title = form.line("title", FIELDS["title"].kind.limit)
    statement = form.text(
        "statement", FIELDS["statement"].kind.limit, missing=STATEMENT_REQUIRED
    )
    rationale = form.text("rationale", FIELDS["rationale"].kind.limit)
    form.raise_errors()
    edited = replace(
        current, title=title or "", statement=statement or "", rationale=rationale or ""
    )
    if wording.addressees is not None:
        edited = replace(edited, addressees=wording.addressees)
    return with_current_title(current, edited)


def with_current_title(before: Recommendation, after: Recommendation) -> Recommendation:
    """Derive the title from the new statement, unless it has a title of its own."""
    was_derived = title_from(before.title) == title_from(before.statement)
    is_left_behind = after.title == before.title and after.statement != before.statement
    if not after.title or (was_derived and is_left_behind):
        return replace(after, title=title_from(after.statement))
    return after


def is_wording_agreed(record: RecommendationRecord) -> bool:
    """Whether the current wording has been adopted, or clusters have replied to it."""
    if record.has_open_round:
        return True
    is_adopted = record.status is RecommendationStatus.ADOPTED
    return not record.has_outdated_replies and (is_adopted or bool(record.positions))


def needs_kind(record: RecommendationRecord, edited: Recommendation) -> bool:
    """Whether the editor must say if this change is editorial or one of substance."""
    return is_wording_agreed(record) and is_reworded(record.recommendation, edited)


def amended(
    record: RecommendationRecord, edited: Recommendation, kind: ChangeKind | None
) -> RecommendationRecord:
    """Return the record with an edited recommendation.

    Raises:
        InvalidInputError: The kind of change is needed but missing.
        InvalidTransitionError: It changes the substance during a consultation.
    """
    changed = replace(record, recommendation=edited)
    if not needs_kind(record, edited) or kind is ChangeKind.EDITORIAL:
        return changed
    if kind is None:
        raise InvalidInputError({KIND_FIELD: _KIND_REQUIRED})
    if record.has_open_round:
        raise InvalidTransitionError(
            f"The clusters are being consulted on {record.ref}, so its substance "
            "can't be changed until the consultation closes."
        )
    if record.is_new_proposal:
        return replace(changed, positions=())
    return replace(changed, has_outdated_replies=True)


def as_editorial(record: RecommendationRecord) -> RecommendationRecord:
    """Return the record with its last change of wording counted as editorial."""
    return replace(record, has_outdated_replies=False)


def as_printed(record: RecommendationRecord, lineage: Lineage) -> Recommendation:
    """Return a recommendation with the endorsements and dissent that still apply."""
    if record.has_outdated_replies:
        return replace(record.recommendation, endorsed_by=(), dissent=None)
    endorsed_by = tally_round(record, (), lineage).endorsed_by
    return replace(record.recommendation, endorsed_by=endorsed_by)
