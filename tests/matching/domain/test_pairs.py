"""Matching offers to requests: ranking invariants and cluster identity."""

from dataclasses import replace
from datetime import timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.group.clusters import OrganisationStatus
from bot.domain.matching import (
    OfferKind,
    OfferState,
    current_successors,
    find_pairs,
    match_pair,
)

from support.factories_matching import TODAY, make_offer

pytestmark = pytest.mark.extended

ACTIVE = OrganisationStatus.ACTIVE
MERGED = OrganisationStatus.MERGED
DISSOLVED = OrganisationStatus.DISSOLVED
NEED = OfferKind.NEED
OFFER = OfferKind.OFFER


RELATED = [
    (
        "A hospital that tries our remote ECG service for six months",
        "Test beds for remote monitoring in two hospitals, nurses included",
    ),
    (
        "Trainers for nurses in digital skills",
        "Course on digital skills for nurses and carers, in English",
    ),
    (
        "Partners for a Horizon Europe proposal on AI in radiology",
        "Radiology AI start-up looks for proposals to join",
    ),
    (
        "Companies with a robot for hospital logistics",
        "Hospital that wants to host pilots of robots",
    ),
    (
        "Investors for early-stage medtech",
        "Network of 20 business angels for medtech start-ups",
    ),
]


def pairs_of(*offers, successors=None):
    return find_pairs(offers, day=TODAY, successors=successors or {})


@pytest.mark.parametrize(("need", "offer"), RELATED)
def test_related_texts_match_across_themes(need, offer):
    one = make_offer(1, NEED, cluster_id=1, text=need, theme="one")
    other = make_offer(2, OFFER, cluster_id=2, text=offer, theme="two")

    assert len(pairs_of(one, other)) == 1


def test_unrelated_texts_do_not_match():
    texts = [need for need, _ in RELATED], [offer for _, offer in RELATED]
    unrelated = [
        (need, offer)
        for i, need in enumerate(texts[0])
        for j, offer in enumerate(texts[1])
        if i != j and {i, j} != {0, 3}
    ]

    matches = [
        (need, offer)
        for need, offer in unrelated
        if pairs_of(
            make_offer(1, NEED, cluster_id=1, text=need, theme="one"),
            make_offer(2, OFFER, cluster_id=2, text=offer, theme="two"),
        )
    ]

    assert matches == []


def test_stop_words_alone_do_not_match():
    one = make_offer(1, NEED, cluster_id=1, text="We are looking for a", theme="one")
    other = make_offer(2, OFFER, cluster_id=2, text="We offer the help", theme="two")

    assert pairs_of(one, other) == ()


def test_pairs_rank_by_theme_then_similarity_then_date():
    need = make_offer(1, NEED, cluster_id=1, theme="ai", text="Radiology images")
    same_theme = make_offer(2, OFFER, cluster_id=2, theme="ai", text="Court of law")
    same_words = make_offer(3, OFFER, cluster_id=2, theme="x", text="Radiology images")
    older = make_offer(4, OFFER, cluster_id=2, theme="ai", text="Court of law")
    older = replace(older, stated_on=TODAY - timedelta(days=9))
    best = make_offer(5, OFFER, cluster_id=2, theme="ai", text="Radiology images")
    need = replace(need, stated_on=TODAY - timedelta(days=10))

    ranked = pairs_of(need, same_theme, same_words, older, best)

    assert [pair.offer.id for pair in ranked] == [5, 2, 4, 3]


def test_closed_expired_and_orphaned_offers_do_not_match():
    need = make_offer(1, NEED, cluster_id=1)
    closed = make_offer(2, OFFER, cluster_id=2, state=OfferState.CLOSED)
    expired = make_offer(3, OFFER, cluster_id=2, until=TODAY - timedelta(days=1))
    orphaned = make_offer(4, OFFER, cluster_id=3)
    successors = current_successors({1: ACTIVE, 2: ACTIVE, 3: DISSOLVED}, [])

    assert pairs_of(need, closed, expired, orphaned, successors=successors) == ()


def test_offers_of_same_person_do_not_match():
    one = make_offer(1, NEED, cluster_id=1, person_id=7)
    other = make_offer(2, OFFER, cluster_id=2, person_id=7)

    assert pairs_of(one, other) == ()


@pytest.mark.parametrize(
    ("statuses", "parts", "one", "other", "is_within"),
    [
        pytest.param({1: ACTIVE, 2: ACTIVE}, [], 1, 2, False, id="two clusters"),
        pytest.param({1: MERGED, 2: ACTIVE}, [(1, 2)], 1, 2, True, id="successor"),
        pytest.param(
            {1: MERGED, 2: MERGED, 3: ACTIVE},
            [(1, 3), (2, 3)],
            1,
            2,
            True,
            id="merged into the same",
        ),
        pytest.param(
            {1: MERGED, 2: MERGED, 3: ACTIVE},
            [(1, 2), (2, 3)],
            1,
            3,
            True,
            id="merged twice",
        ),
        pytest.param(
            {1: MERGED, 2: ACTIVE, 3: ACTIVE},
            [(1, 2), (1, 3)],
            2,
            3,
            False,
            id="parts of a split",
        ),
        pytest.param(
            {1: MERGED, 2: ACTIVE, 3: ACTIVE},
            [(1, 2), (1, 3)],
            1,
            3,
            True,
            id="a split and its part",
        ),
        pytest.param(
            {1: ACTIVE, 2: ACTIVE}, [(1, 2)], 1, 2, False, id="still two clusters"
        ),
        pytest.param({1: MERGED, 2: ACTIVE}, [], 1, 2, False, id="merged elsewhere"),
    ],
)
def test_predecessor_and_successor_count_as_one_cluster(
    statuses, parts, one, other, is_within
):
    successors = current_successors(statuses, parts)
    need = make_offer(1, NEED, cluster_id=one)
    offer = make_offer(2, cluster_id=other)

    matches = pairs_of(need, offer, successors=successors)

    assert bool(matches) is not is_within


def test_cyclic_mergers_terminate():
    successors = current_successors({1: MERGED, 2: MERGED}, [(1, 2), (2, 1)])

    assert successors == {1: frozenset(), 2: frozenset()}


_texts = st.sampled_from([text for both in RELATED for text in both] + ["", "AI", "ai"])
_clusters = st.integers(1, 5)
_offers = st.builds(
    make_offer,
    st.integers(1, 10**6),
    st.sampled_from(OfferKind),
    cluster_id=_clusters,
    theme=st.sampled_from(["one", "two", None]),
    text=_texts,
    state=st.sampled_from(OfferState),
    until=st.dates(TODAY - timedelta(days=2), TODAY + timedelta(days=2)),
    stated_on=st.dates(TODAY - timedelta(days=3), TODAY),
    person_id=st.integers(1, 4) | st.none(),
)
_lists = st.lists(_offers, max_size=12, unique_by=lambda offer: offer.id)
_successors = st.builds(
    current_successors,
    st.fixed_dictionaries(
        {number: st.sampled_from(OrganisationStatus) for number in range(1, 6)}
    ),
    st.lists(st.tuples(_clusters, _clusters), max_size=6),
)


@given(_lists, _successors)
def test_pairs_never_share_cluster(offers, successors):
    for pair in find_pairs(offers, day=TODAY, successors=successors):
        need = pair.need
        offer = pair.offer
        assert (need.kind, offer.kind) == (NEED, OFFER)
        assert need.is_open(TODAY)
        assert offer.is_open(TODAY)
        assert need.cluster_id != offer.cluster_id
        assert not successors[need.cluster_id] & successors[offer.cluster_id]


@given(_offers, _offers, _successors)
def test_matching_is_symmetric(one, other, successors):
    assert match_pair(one, other, day=TODAY, successors=successors) == match_pair(
        other, one, day=TODAY, successors=successors
    )


@given(_lists, _successors, st.randoms())
def test_ranking_is_independent_of_input_order(offers, successors, rng):
    shuffled = list(offers)
    rng.shuffle(shuffled)

    expected = find_pairs(offers, day=TODAY, successors=successors)
    assert find_pairs(shuffled, day=TODAY, successors=successors) == expected
    themes = [pair.is_same_theme for pair in expected]
    assert themes == sorted(themes, reverse=True)
