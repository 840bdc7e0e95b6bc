"""The steps of a recommendation: asking about it, counting, what the chair decides.

::

    stateDiagram-v2
        [*] --> proposed
        proposed --> discussed: a round is opened
        discussed --> adopted: nobody objects until its end, or the chair rules
        discussed --> rejected: the chair rules
        proposed --> merged: into another one
        discussed --> merged
        adopted --> superseded: by a newer one
        rejected --> proposed: opened again

Silence is consent: a cluster that says nothing until the end of a round agrees, as in
the written procedures of the groups this is made for. Each cluster has one voice.
"""

import re
from dataclasses import replace
from datetime import datetime, timedelta
from operator import attrgetter

from bot.domain.errors import InvalidInputError, InvalidTransitionError
from bot.domain.recommendations import (
    BLANK,
    FIELDS,
    Recommendation,
    RecommendationStatus,
)
from bot.domain.recommendations.rounds import OPEN, Proposed, Round, Tally
from bot.domain.text import normalise, normalise_line, shortened

SHORTEST, LONGEST = timedelta(days=1), timedelta(days=60)
_LATER = "Choose a day from tomorrow on, at most 60 days ahead."
_STEPS = {
    RecommendationStatus.PROPOSED: {RecommendationStatus.REJECTED},
    RecommendationStatus.DISCUSSED: {RecommendationStatus.DISCUSSED},
    RecommendationStatus.ADOPTED: OPEN,
    RecommendationStatus.REJECTED: OPEN,
    RecommendationStatus.MERGED: OPEN,
    RecommendationStatus.SUPERSEDED: {RecommendationStatus.ADOPTED},
}
_SUBJECT = 150
_SHOULD = re.compile(r"\b(?:should|must|needs? to|ought to)\b")
_WHO = {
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
    """Return a recommendation to start from; its first words may name who acts."""
    subject = _SHOULD.split(sentence[:_SUBJECT], maxsplit=1)
    named = (slug for slug, words in _WHO.items() if words.search(subject[0]))
    addressees = tuple(named) if subject[1:] else ()
    return replace(BLANK, statement=normalise(sentence), addressees=addressees)


def title_from(statement: str) -> str:
    """Return the title of a recommendation that was given none."""
    first = normalise_line(statement).removesuffix(".")
    return shortened(first, FIELDS["title"].kind.limit)


def is_reworded(before: Recommendation, after: Recommendation) -> bool:
    """Whether what is asked, or of whom, has changed."""
    asked = attrgetter("title", "statement", "addressees")
    return bool(asked(before) != asked(after))


def require_editable(proposed: Proposed) -> None:
    """Let a recommendation pass whose words can still be changed.

    Raises:
        InvalidTransitionError: it is decided, or clusters are being asked about it.
    """
    _require_undecided(proposed)
    if proposed.has_open_round:
        raise InvalidTransitionError(
            f"The clusters are just being asked about {proposed.ref}, so its words "
            "stay as they are until the round is over."
        )


def open_round(proposed: Proposed, *, now: datetime, closes_at: datetime) -> Proposed:
    """Ask the clusters until a moment.

    Raises:
        InvalidInputError: the end is too near or too far.
        InvalidTransitionError: it is decided, or they are being asked already.
    """
    _require_undecided(proposed)
    if proposed.has_open_round:
        raise InvalidTransitionError(f"There is a round about {proposed.ref} already.")
    if not now < closes_at <= now + LONGEST + SHORTEST:
        raise InvalidInputError({"closes_on": _LATER})
    number = proposed.round.number + 1 if proposed.round else 1
    return replace(
        _with(proposed, RecommendationStatus.DISCUSSED),
        round=Round(number=number, opened_at=now, closes_at=closes_at),
        positions=(),
    )


def require_answerable(proposed: Proposed, now: datetime) -> None:
    """Let a recommendation pass to which clusters can say something.

    Raises:
        InvalidTransitionError: nobody is asked, or the round is over.
    """
    if not proposed.takes(now):
        raise InvalidTransitionError(
            f"Nobody is asked about {proposed.ref} at the moment. "
            f"See /whitepaper recommend {proposed.ref}"
        )


def end_round(proposed: Proposed, counted: Tally, *, now: datetime) -> Proposed:
    """Count a round: adopted if nobody objects, else it stays for the chair.

    Raises:
        InvalidTransitionError: there is no round.
    """
    if proposed.round is None or not proposed.round.is_open:
        raise InvalidTransitionError(f"There is no round about {proposed.ref}.")
    ended = replace(proposed, round=replace(proposed.round, ended_at=now))
    return _with(ended, RecommendationStatus.ADOPTED) if counted.is_consensus else ended


def rule(
    proposed: Proposed,
    status: RecommendationStatus,
    *,
    reason: str = "",
    dissent: str | None = None,
    other: int | None = None,
    now: datetime,
) -> Proposed:
    """Decide as the chair; a round that is open ends with it.

    ``dissent`` is what is printed of the objections, for the archive also of what is
    rejected.

    Raises:
        InvalidTransitionError: the state does not allow this step.
    """
    _require_step(proposed, status)
    if other == proposed.recommendation.number:
        raise InvalidTransitionError(f"{proposed.ref} cannot take its own place.")
    ended = proposed.round
    if ended is not None and ended.is_open:
        ended = replace(ended, ended_at=now)
    before = proposed.recommendation
    said = replace(before, status=status, dissent=dissent or before.dissent)
    return replace(
        proposed, recommendation=said, round=ended, other=other, reason=reason
    )


def _require_step(proposed: Proposed, status: RecommendationStatus) -> None:
    if proposed.status is status and status is not RecommendationStatus.DISCUSSED:
        raise InvalidTransitionError(f"{proposed.ref} is {status} already.")
    if proposed.status not in _STEPS[status]:
        message = f"{proposed.ref} is {proposed.status}; it cannot become {status}."
        raise InvalidTransitionError(message)


def _require_undecided(proposed: Proposed) -> None:
    if not proposed.is_open:
        message = f"{proposed.ref} is {proposed.status}, so this is decided."
        raise InvalidTransitionError(message)


def _with(proposed: Proposed, status: RecommendationStatus) -> Proposed:
    changed = replace(proposed.recommendation, status=status)
    return replace(proposed, recommendation=changed)


def is_overdue(proposed: Proposed, now: datetime) -> bool:
    """Whether a round is over and was not counted yet."""
    return proposed.has_open_round and not proposed.takes(now)
