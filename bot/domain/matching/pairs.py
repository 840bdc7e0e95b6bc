"""Matches requests with offers, and defines the read models for matching."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import lru_cache

from anyascii import anyascii

from bot.domain.group.clusters import OrganisationStatus
from bot.domain.group.successions import transitive_closure
from bot.domain.matching import Introduction, IntroductionStatus, Offer, OfferKind

# Cluster id -> its current successors; an unlisted cluster represents itself.
ClusterSuccessors = Mapping[int, frozenset[int]]

# The similarity, from 0 to 100, at which texts with different themes match. In a trial
# with typical sentences, "A hospital that tries our remote ECG service" and "Test beds
# for remote monitoring in two hospitals" scored 59, the lowest of ten related pairs.
# Unrelated sentences scored 40 on average and 56 at most, because token_set_ratio also
# counts shared letters.
MIN_SIMILARITY = 58
_WORD = re.compile(r"[a-z0-9]{2,}")
# Stop words, including those common to all offers and requests.
_STOP_WORDS = frozenset(
    _WORD.findall(
        "about also an and any are as at be by can care cluster clusters companies "
        "company find for from has have health help in into is it its like look "
        "looking looks member members need needs of offer offering offers on or our "
        "partner partners search seek seeking that the their them there these they "
        "this to us want we who will with would you your"
    )
)


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferPair:
    """A matching request and offer from two clusters, with their similarity."""

    need: Offer
    offer: Offer
    is_same_theme: bool
    score: int


def current_successors(
    statuses: Mapping[int, OrganisationStatus], parts: Iterable[tuple[int, int]]
) -> ClusterSuccessors:
    """Return the current successors of each cluster.

    ``parts`` are pairs of predecessor and successor. A cluster merged without a known
    successor represents itself; a dissolved one has no successors.
    """
    successors: dict[int, set[int]] = {}
    for predecessor, successor in parts:
        if statuses.get(predecessor) is not OrganisationStatus.ACTIVE:
            successors.setdefault(predecessor, set()).add(successor)
    defunct = {
        cluster_id
        for cluster_id in statuses
        if statuses[cluster_id] is OrganisationStatus.DISSOLVED
    }
    defunct |= successors.keys()
    return {
        cluster_id: transitive_closure(
            {cluster_id}, lambda predecessor: successors.get(predecessor, ())
        )
        - defunct
        for cluster_id in statuses
    }


def successors_of(cluster_id: int, successors: ClusterSuccessors) -> frozenset[int]:
    """Return the clusters that currently represent this one."""
    return successors.get(cluster_id, frozenset({cluster_id}))


def is_same_party(first: Offer, second: Offer, successors: ClusterSuccessors) -> bool:
    """Return whether both come from one person or cluster, allowing for mergers."""
    if first.cluster_id == second.cluster_id:
        return True
    if first.person_id is not None and first.person_id == second.person_id:
        return True
    return bool(
        successors_of(first.cluster_id, successors)
        & successors_of(second.cluster_id, successors)
    )


def match_pair(
    first: Offer, second: Offer, *, day: date, successors: ClusterSuccessors
) -> OfferPair | None:
    """Return the two as a pair, in either order, or None if they do not match."""
    if {first.kind, second.kind} != {OfferKind.NEED, OfferKind.OFFER}:
        return None
    need, offer = (first, second) if first.kind is OfferKind.NEED else (second, first)
    if not all(_is_active(offer, day, successors) for offer in (need, offer)):
        return None
    if is_same_party(need, offer, successors):
        return None
    is_same_theme = need.theme is not None and need.theme == offer.theme
    score = text_similarity(need.text, offer.text)
    if not is_same_theme and score < MIN_SIMILARITY:
        return None
    return OfferPair(need=need, offer=offer, is_same_theme=is_same_theme, score=score)


def find_pairs(
    candidates: Iterable[Offer], *, day: date, successors: ClusterSuccessors
) -> tuple[OfferPair, ...]:
    """Return all matches: same theme first, then by similarity, then newest."""
    active = [offer for offer in candidates if _is_active(offer, day, successors)]
    needs = [offer for offer in active if offer.kind is OfferKind.NEED]
    offers = [offer for offer in active if offer.kind is OfferKind.OFFER]
    matches = (
        match_pair(need, offer, day=day, successors=successors)
        for need in needs
        for offer in offers
    )
    return tuple(sorted((pair for pair in matches if pair), key=_rank))


def text_similarity(first: str, second: str) -> int:
    """Return the similarity of two texts, from 0 to 100.

    token_set_ratio ignores order and repetition and tolerates endings (robot, robots);
    https://rapidfuzz.github.io/RapidFuzz/Usage/fuzz.html.
    """
    from rapidfuzz import fuzz  # noqa: PLC0415 - only now: the start stays quick

    return round(fuzz.token_set_ratio(_keywords(first), _keywords(second)))


@lru_cache(maxsize=2000)
def _keywords(text: str) -> str:
    words = set(_WORD.findall(anyascii(text).casefold())) - _STOP_WORDS
    return " ".join(sorted(words))


def _is_active(offer: Offer, day: date, successors: ClusterSuccessors) -> bool:
    return offer.is_open(day) and bool(successors_of(offer.cluster_id, successors))


def _rank(pair: OfferPair) -> tuple[bool, int, int, int, int]:
    newest = max(pair.need.stated_on, pair.offer.stated_on).toordinal()
    ids = pair.need.id, pair.offer.id
    return (not pair.is_same_theme, -pair.score, -newest, -max(ids), min(ids))


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferListEntry:
    """An entry in the list, and what the reader may do with it."""

    offer: Offer
    is_open: bool
    may_change: bool
    may_close: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferMatch:
    """A matching pair; ``can_ask`` says that its contacts have not been asked yet."""

    pair: OfferPair
    introduction: Introduction | None
    can_ask: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class IntroductionRequest:
    """An introduction as one of the two people sees it, without the other's name."""

    introduction: Introduction
    side: OfferKind
    own: Offer
    other: Offer
    status: IntroductionStatus


@dataclass(frozen=True, slots=True, kw_only=True)
class AgreedIntroduction:
    """The Slack ids of two people who agreed, with their request and offer."""

    need: Offer
    offer: Offer
    need_user: str
    offer_user: str


@dataclass(frozen=True, slots=True, kw_only=True)
class DirectIntroduction:
    """The data for one side's message when no group direct message can be opened.

    ``other_user`` is None if the other person has since left; ``may_be_unreachable``
    says that Slack could not reach one of the two.
    """

    own: Offer
    other: Offer
    other_user: str | None
    may_be_unreachable: bool
