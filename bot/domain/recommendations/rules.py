"""A recommendation's state transitions: consultation, tally and chair's decision.

::

    stateDiagram-v2
        [*] --> proposed
        proposed --> discussed: a round is opened
        discussed --> adopted: the round carries it, or the chair decides
        discussed --> rejected: the chair decides
        proposed --> merged: into another one
        discussed --> merged
        adopted --> superseded: by a newer one
        adopted --> discussed: a round on a new wording does not carry it
        adopted --> proposed: reopened
        rejected --> proposed: reopened
        merged --> proposed: reopened
        superseded --> adopted: reopened

A round carries a recommendation if a second cluster supports it and none objects.
Silence neither blocks nor supports it. Each cluster has one vote.
"""

import re
from dataclasses import replace
from datetime import datetime, timedelta
from operator import attrgetter

from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.references import RecordKind, is_reference, parse
from bot.domain.common.text import normalise, normalise_line, shorten
from bot.domain.recommendations.models import (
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

MIN_ROUND = timedelta(days=1)
MAX_ROUND = timedelta(days=60)
_INVALID_DEADLINE = "Choose a date between tomorrow and 60 days from now."
_ALLOWED_FROM = {
    RecommendationStatus.PROPOSED: {
        RecommendationStatus.ADOPTED,
        RecommendationStatus.REJECTED,
        RecommendationStatus.MERGED,
    },
    RecommendationStatus.DISCUSSED: {RecommendationStatus.DISCUSSED},
    RecommendationStatus.ADOPTED: OPEN,
    RecommendationStatus.REJECTED: OPEN,
    RecommendationStatus.MERGED: OPEN,
    RecommendationStatus.SUPERSEDED: {RecommendationStatus.ADOPTED},
}
_MAX_SUBJECT = 150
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


def split_references(text: str) -> list[str]:
    """Split a list such as "P-1, P-4 and P-7"."""
    words = re.split(r"[\s,;&+]+", text)
    return [word for word in words if word.lower() not in {"", "and"}]


def from_sentence(sentence: str) -> Recommendation:
    """Prefill a recommendation from a sentence, inferring its addressees.

    A text that only lists practices is taken as the evidence.
    """
    words = split_references(sentence)
    if words and all(is_reference(word, RecordKind.PRACTICE) for word in words):
        numbers = (parse(word, RecordKind.PRACTICE) for word in words)
        return replace(BLANK, evidence=tuple(dict.fromkeys(numbers)))
    subject = _SHOULD.split(sentence[:_MAX_SUBJECT], maxsplit=1)
    slugs = (
        slug for slug, words in _ADDRESSEE_PATTERNS.items() if words.search(subject[0])
    )
    addressees = tuple(slugs) if subject[1:] else ()
    return replace(BLANK, statement=normalise(sentence), addressees=addressees)


def title_from(statement: str) -> str:
    """Derive a default title from a statement."""
    first = normalise_line(statement).removesuffix(".")
    return shorten(first, FIELDS["title"].kind.limit)


def is_reworded(before: Recommendation, after: Recommendation) -> bool:
    """Whether the title, statement or addressees have changed."""
    wording = attrgetter("title", "statement", "addressees")
    return bool(wording(before) != wording(after))


def require_editable(record: RecommendationRecord) -> None:
    """Check that a recommendation can still be edited.

    Raises:
        InvalidTransitionError: It has been decided, or a round is open.
    """
    _require_undecided(record)
    if record.has_open_round:
        raise InvalidTransitionError(
            f"The clusters are being consulted on {record.ref}, so it can't be "
            "edited until the consultation closes."
        )


def open_round(
    record: RecommendationRecord, *, now: datetime, closes_at: datetime
) -> RecommendationRecord:
    """Open a consultation round; an adopted recommendation stays so meanwhile.

    Raises:
        InvalidInputError: The deadline is too soon or too far away.
        InvalidTransitionError: It has been decided, or a round is already open.
    """
    is_adopted = record.status is RecommendationStatus.ADOPTED
    if not is_adopted:
        _require_undecided(record)
    if record.has_open_round:
        raise InvalidTransitionError(f"A consultation on {record.ref} is already open.")
    # A round closes at the end of its last day, so day 60 is up to 61 days away.
    if not now < closes_at <= now + MAX_ROUND + MIN_ROUND:
        raise InvalidInputError({"closes_on": _INVALID_DEADLINE})
    number = record.round.number + 1 if record.round else 1
    status = record.status if is_adopted else RecommendationStatus.DISCUSSED
    return replace(
        _with_status(record, status),
        round=Round(number=number, opened_at=now, closes_at=closes_at),
        positions=(),
    )


def require_answerable(record: RecommendationRecord, now: datetime) -> None:
    """Check that clusters can reply to a recommendation.

    Raises:
        InvalidTransitionError: No round is open.
    """
    if not record.accepts_replies(now):
        raise InvalidTransitionError(
            f"There's no open consultation on {record.ref}. Check its status with "
            f"/whitepaper recommend {record.ref}"
        )


def end_round(
    record: RecommendationRecord, tally: RoundTally, *, now: datetime
) -> RecommendationRecord:
    """Close a round: adopt if it is carried, otherwise leave it to the chair.

    Raises:
        InvalidTransitionError: No round is open.
    """
    if record.round is None or not record.round.is_open:
        raise InvalidTransitionError(f"There's no open consultation on {record.ref}.")
    status = (
        RecommendationStatus.ADOPTED
        if tally.is_carried
        else RecommendationStatus.DISCUSSED
    )
    ended = _with_round_ended(record, now)
    return replace(_with_status(ended, status), reason="")


def _with_round_ended(
    record: RecommendationRecord, now: datetime
) -> RecommendationRecord:
    """End any open round. Its replies take the place of earlier dissent."""
    if record.round is None or not record.round.is_open:
        return record
    return replace(
        record,
        recommendation=replace(record.recommendation, dissent=None),
        round=replace(record.round, ended_at=now),
        has_outdated_replies=False,
    )


def apply_decision(
    record: RecommendationRecord,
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
    _require_transition(record, status)
    if other == record.recommendation.number:
        raise InvalidTransitionError(f"{record.ref} can't replace itself.")
    ended = _with_round_ended(record, now)
    before = ended.recommendation
    decided = replace(before, status=status, dissent=dissent or before.dissent)
    return replace(ended, recommendation=decided, other=other, reason=reason)


def reopen(record: RecommendationRecord, *, now: datetime) -> RecommendationRecord:
    """Undo the last decision: a replaced one is adopted again, others are undecided.

    Raises:
        InvalidTransitionError: It has not been decided.
    """
    if record.status is RecommendationStatus.SUPERSEDED:
        restored = _with_status(record, RecommendationStatus.ADOPTED)
        return replace(restored, other=None, reason="")
    return apply_decision(record, RecommendationStatus.PROPOSED, now=now)


def _require_transition(
    record: RecommendationRecord, status: RecommendationStatus
) -> None:
    if record.status is status and status is not RecommendationStatus.DISCUSSED:
        raise InvalidTransitionError(f"{record.ref} has already been {status}.")
    if record.status not in _ALLOWED_FROM[status]:
        message = (
            f"{record.ref} has been {record.status}, so it can't be marked as {status}."
        )
        raise InvalidTransitionError(message)


def _require_undecided(record: RecommendationRecord) -> None:
    if not record.is_open:
        message = f"{record.ref} has already been {record.status}."
        raise InvalidTransitionError(message)


def _with_status(
    record: RecommendationRecord, status: RecommendationStatus
) -> RecommendationRecord:
    changed = replace(record.recommendation, status=status)
    return replace(record, recommendation=changed)


def is_overdue(record: RecommendationRecord, now: datetime) -> bool:
    """Whether a round is past its deadline but has not been tallied."""
    return record.has_open_round and not record.accepts_replies(now)
