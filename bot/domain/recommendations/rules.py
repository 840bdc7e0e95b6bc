"""A recommendation's state transitions: consultation, tally and chair's decision.

::

    stateDiagram-v2
        [*] --> proposed
        proposed --> discussed: a round is opened
        discussed --> adopted: no objection by the deadline, or the chair decides
        discussed --> rejected: the chair decides
        proposed --> merged: into another one
        discussed --> merged
        adopted --> superseded: by a newer one
        rejected --> proposed: reopened

A cluster that has not replied by the deadline counts as agreeing, as is usual in
written procedures. Each cluster has one vote.
"""

import re
from dataclasses import replace
from datetime import datetime, timedelta
from operator import attrgetter

from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.text import normalise, normalise_line, shortened
from bot.domain.recommendations import (
    BLANK,
    FIELDS,
    Recommendation,
    RecommendationStatus,
)
from bot.domain.recommendations.rounds import (
    OPEN,
    RecommendationRecord,
    Round,
    RoundTally,
)

SHORTEST, LONGEST = timedelta(days=1), timedelta(days=60)
_INVALID_DEADLINE = "Choose a date between tomorrow and 60 days from now."
_ALLOWED_FROM = {
    RecommendationStatus.PROPOSED: {RecommendationStatus.REJECTED},
    RecommendationStatus.DISCUSSED: {RecommendationStatus.DISCUSSED},
    RecommendationStatus.ADOPTED: OPEN,
    RecommendationStatus.REJECTED: OPEN,
    RecommendationStatus.MERGED: OPEN,
    RecommendationStatus.SUPERSEDED: {RecommendationStatus.ADOPTED},
}
_SUBJECT = 150
_SHOULD = re.compile(r"\b(?:should|must|needs? to|ought to)\b")
_ADDRESSEE_PATTERNS = {
    slug: re.compile(rf"\b(?:{words})\b", re.IGNORECASE)
    for slug, words in {
        "eu": "commission|EU|european (?:union|parliament|institutions)",
        "national": "member states|governments|ministries|national authorities",
        "regional": "regions|regional authorities",
        "local": "cities|municipalities|local authorities",
        "payer": "insurers|payers",
        "care_provider": "hospitals|care providers",
        "cluster": "clusters",
        "industry": "industry|companies|manufacturers",
        "funder": "funders|investors",
        "research": "universities|researchers",
    }.items()
}
NEEDS_OTHER = {RecommendationStatus.MERGED, RecommendationStatus.SUPERSEDED}


def from_sentence(sentence: str) -> Recommendation:
    """Prefill a recommendation from a sentence, inferring its addressees."""
    subject = _SHOULD.split(sentence[:_SUBJECT], maxsplit=1)
    named = (
        slug for slug, words in _ADDRESSEE_PATTERNS.items() if words.search(subject[0])
    )
    addressees = tuple(named) if subject[1:] else ()
    return replace(BLANK, statement=normalise(sentence), addressees=addressees)


def title_from(statement: str) -> str:
    """Derive a default title from a statement."""
    first = normalise_line(statement).removesuffix(".")
    return shortened(first, FIELDS["title"].kind.limit)


def is_reworded(before: Recommendation, after: Recommendation) -> bool:
    """Whether the title, statement or addressees have changed."""
    wording = attrgetter("title", "statement", "addressees")
    return bool(wording(before) != wording(after))


def require_editable(proposed: RecommendationRecord) -> None:
    """Check that a recommendation can still be edited.

    Raises:
        InvalidTransitionError: It has been decided, or a round is open.
    """
    _require_undecided(proposed)
    if proposed.has_open_round:
        raise InvalidTransitionError(
            f"The clusters are being consulted on {proposed.ref}, so it can't be "
            "edited until the consultation closes."
        )


def open_round(
    proposed: RecommendationRecord, *, now: datetime, closes_at: datetime
) -> RecommendationRecord:
    """Open a consultation round.

    Raises:
        InvalidInputError: The deadline is too soon or too far away.
        InvalidTransitionError: It has been decided, or a round is already open.
    """
    _require_undecided(proposed)
    if proposed.has_open_round:
        raise InvalidTransitionError(
            f"A consultation on {proposed.ref} is already open."
        )
    if not now < closes_at <= now + LONGEST + SHORTEST:
        raise InvalidInputError({"closes_on": _INVALID_DEADLINE})
    number = proposed.round.number + 1 if proposed.round else 1
    return replace(
        _with_status(proposed, RecommendationStatus.DISCUSSED),
        round=Round(number=number, opened_at=now, closes_at=closes_at),
        positions=(),
    )


def require_answerable(proposed: RecommendationRecord, now: datetime) -> None:
    """Check that clusters can reply to a recommendation.

    Raises:
        InvalidTransitionError: No round is open.
    """
    if not proposed.accepts_replies(now):
        raise InvalidTransitionError(
            f"There's no open consultation on {proposed.ref}. Check its status with "
            f"/whitepaper recommend {proposed.ref}"
        )


def end_round(
    proposed: RecommendationRecord, counted: RoundTally, *, now: datetime
) -> RecommendationRecord:
    """Close a round: adopt if no one objects, otherwise leave it to the chair.

    Raises:
        InvalidTransitionError: No round is open.
    """
    if proposed.round is None or not proposed.round.is_open:
        raise InvalidTransitionError(f"There's no open consultation on {proposed.ref}.")
    ended = replace(proposed, round=replace(proposed.round, ended_at=now))
    return (
        _with_status(ended, RecommendationStatus.ADOPTED)
        if counted.is_consensus
        else ended
    )


def apply_decision(
    proposed: RecommendationRecord,
    status: RecommendationStatus,
    *,
    reason: str = "",
    dissent: str | None = None,
    other: int | None = None,
    now: datetime,
) -> RecommendationRecord:
    """Apply the chair's decision, closing any open round.

    ``dissent`` holds the printable objections, and is archived for rejected
    recommendations too.

    Raises:
        InvalidTransitionError: The current status does not allow this decision.
    """
    _require_step(proposed, status)
    if other == proposed.recommendation.number:
        raise InvalidTransitionError(f"{proposed.ref} can't replace itself.")
    ended = proposed.round
    if ended is not None and ended.is_open:
        ended = replace(ended, ended_at=now)
    before = proposed.recommendation
    decided = replace(before, status=status, dissent=dissent or before.dissent)
    return replace(
        proposed, recommendation=decided, round=ended, other=other, reason=reason
    )


def _require_step(proposed: RecommendationRecord, status: RecommendationStatus) -> None:
    if proposed.status is status and status is not RecommendationStatus.DISCUSSED:
        raise InvalidTransitionError(f"{proposed.ref} has already been {status}.")
    if proposed.status not in _ALLOWED_FROM[status]:
        message = (
            f"{proposed.ref} has been {proposed.status}, so it can't be marked as "
            f"{status}."
        )
        raise InvalidTransitionError(message)


def _require_undecided(proposed: RecommendationRecord) -> None:
    if not proposed.is_open:
        message = f"{proposed.ref} has already been {proposed.status}."
        raise InvalidTransitionError(message)


def _with_status(
    proposed: RecommendationRecord, status: RecommendationStatus
) -> RecommendationRecord:
    changed = replace(proposed.recommendation, status=status)
    return replace(proposed, recommendation=changed)


def is_overdue(proposed: RecommendationRecord, now: datetime) -> bool:
    """Whether a round is over and was not counted yet."""
    return proposed.has_open_round and not proposed.accepts_replies(now)
