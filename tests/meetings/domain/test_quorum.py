"""Quorum: one vote per cluster, regardless of who replies first."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.group.successions import (
    Lineage,
    Succession,
    SuccessionKind,
    SuccessionPair,
)
from bot.domain.meetings import Rsvp
from bot.domain.meetings.quorum import ClusterReply, count_quorum, forecast, quorum_size

from support.factories import NOW

pytestmark = pytest.mark.extended

CLUSTERS = ("cl-a", "cl-b", "cl-c", "cl-d", "cl-e")
NO_MERGERS = Lineage()
reply_lists = st.lists(
    st.builds(
        ClusterReply,
        cluster=st.sampled_from([*CLUSTERS, "cl-gone", None]),
        answer=st.sampled_from(Rsvp),
    ),
    max_size=20,
)


def merged(*names, into="cl-new"):
    """Return a lineage in which these clusters have merged."""
    parts = tuple(
        SuccessionPair(
            predecessor=name,
            predecessor_name=name,
            successor=into,
            successor_name=into,
        )
        for name in names
    )
    merger = Succession(
        id=1,
        kind=SuccessionKind.MERGER,
        effective_on=date(2021, 1, 1),
        parts=parts,
        made_at=NOW,
    )
    return Lineage((merger,), {})


def forecast_of(answers, *, clusters=CLUSTERS, lineage=NO_MERGERS, percent=50):
    return forecast(answers, clusters=clusters, lineage=lineage, percent=percent)


@given(reply_lists, st.randoms())
def test_forecast_ignores_reply_order(answers, random):
    shuffled = random.sample(answers, len(answers))

    assert forecast_of(answers) == forecast_of(shuffled)


@given(reply_lists)
def test_every_cluster_is_in_exactly_one_set(answers):
    result = forecast_of(answers)
    groups = [*result.coming, *result.maybe, *result.declined, *result.silent]

    assert sorted(groups) == sorted(CLUSTERS)
    assert result.seats == len(CLUSTERS)


@given(reply_lists, st.sampled_from(Rsvp))
def test_duplicate_reply_from_cluster_changes_nothing(answers, word):
    once = [*answers, ClusterReply(cluster="cl-a", answer=word)]

    assert forecast_of(once) == forecast_of([*once, once[-1]])


def test_one_attendee_is_enough_for_cluster():
    rsvps = (Rsvp.NO, Rsvp.MAYBE, Rsvp.REPRESENTED)
    result = forecast_of([ClusterReply(cluster="cl-a", answer=rsvp) for rsvp in rsvps])

    assert result.coming == {"cl-a"}
    assert result.maybe == set()
    assert result.declined == set()


def test_merged_clusters_count_once():
    lineage = merged("cl-a", "cl-b")
    answers = [
        ClusterReply(cluster="cl-a", answer=Rsvp.YES),
        ClusterReply(cluster="cl-b", answer=Rsvp.NO),
        ClusterReply(cluster="cl-new", answer=Rsvp.YES),
    ]
    result = forecast_of(answers, clusters=["cl-new", "cl-c"], lineage=lineage)

    assert result.coming == {"cl-new"}
    assert (result.seats, result.needed) == (2, 1)
    count = count_quorum(
        ["cl-a", "cl-b"], clusters=["cl-new", "cl-c"], lineage=lineage, percent=100
    )
    assert (len(count.present), count.seats, count.is_met) == (1, 2, False)


@pytest.mark.parametrize(
    ("seats", "percent", "expected_seats"),
    [
        (8, 50, 4),
        (8, 60, 5),
        (7, 50, 4),
        (3, 34, 2),
        (100, 7, 7),
        (5, 100, 5),
        (1, 1, 1),
        (0, 50, 0),
    ],
)
def test_quorum_size(seats, percent, expected_seats):
    assert quorum_size(seats, percent) == expected_seats


@given(st.integers(1, 1000), st.integers(1, 100))
def test_quorum_size_is_smallest_sufficient_count(seats, percent):
    size = quorum_size(seats, percent)

    assert size * 100 >= seats * percent
    assert (size - 1) * 100 < seats * percent
    assert 1 <= size <= seats


def test_quorum_is_impossible_after_too_many_declines():
    answers = [ClusterReply(cluster="cl-a", answer=Rsvp.MAYBE)]
    answers += [ClusterReply(cluster=key, answer=Rsvp.NO) for key in CLUSTERS[1:4]]
    result = forecast_of(answers)

    assert (len(result.coming), len(result.maybe), result.needed) == (0, 1, 3)
    assert not result.is_met
    assert not result.is_possible
    assert result.missing == 3


def test_group_without_clusters_has_no_quorum():
    result = forecast_of([ClusterReply(cluster=None, answer=Rsvp.YES)], clusters=[])

    assert (result.seats, result.is_met) == (0, False)
    assert not count_quorum([], clusters=[], lineage=NO_MERGERS, percent=50).is_met


def test_former_cluster_that_attended_is_counted():
    count = count_quorum(["cl-x"], clusters=["cl-a"], lineage=NO_MERGERS, percent=50)

    assert (len(count.present), count.seats, count.needed) == (1, 2, 1)
    assert count.is_met
