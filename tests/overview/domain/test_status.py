"""Group status rules: contributions, network contacts, expiry and the next meeting."""

from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.group.clusters import Cluster, Network, OrganisationStatus
from bot.domain.meetings import Meeting, MeetingStatus, MinutesStatus
from bot.domain.overview.status import (
    DeliveryStats,
    PracticeState,
    active_clusters,
    due_for_contact,
    expires_soon,
    next_meeting,
    without_contributions,
)
from bot.domain.practices import PracticeStatus

TODAY = date(2021, 11, 15)
NOW = datetime(2021, 11, 15, 12, tzinfo=UTC)


def make_cluster(number, **changes):
    values = {"id": number, "key": f"c{number}", "name": f"C{number}", "country": "EE"}
    return Cluster(**(values | changes))


def make_network(slug="n", **changes):
    values = {"slug": slug, "name": slug, "kind": "network", "relation": "liaison"}
    return Network(**(values | changes))


def make_meeting(number=1, *, hours, **changes):
    starts_at = NOW + timedelta(hours=hours)
    values = {
        "number": number,
        "title": "Monthly meeting",
        "starts_local": starts_at.replace(tzinfo=None),
        "zone": "UTC",
        "starts_at": starts_at,
        "duration_minutes": 90,
        "mode": "online",
        "status": MeetingStatus.SCHEDULED,
        "minutes_status": MinutesStatus.NONE,
    }
    return Meeting(**(values | changes))


def practice_of(cluster_id, status=PracticeStatus.ACCEPTED):
    return PracticeState(number=1, status=status, cluster_id=cluster_id)


def names(clusters):
    return [cluster.name for cluster in clusters]


@pytest.mark.parametrize(
    ("last_contact", "ended", "is_due"),
    [
        pytest.param(None, None, True, id="never"),
        pytest.param(TODAY - timedelta(days=90), None, True, id="90 days ago"),
        pytest.param(TODAY - timedelta(days=89), None, False, id="89 days ago"),
        pytest.param(None, TODAY, False, id="ended today"),
        pytest.param(None, TODAY + timedelta(days=1), True, id="ends tomorrow"),
    ],
)
def test_network_is_due_for_contact_after_90_days(last_contact, ended, is_due):
    network = make_network(last_contact_on=last_contact, ended_on=ended)

    assert bool(due_for_contact([network], TODAY)) is is_due


def test_longest_uncontacted_network_comes_first():
    old = make_network("old", last_contact_on=date(2020, 1, 1))
    never = make_network("never")
    older = make_network("older", last_contact_on=date(2019, 1, 1))

    assert [n.slug for n in due_for_contact([old, never, older], TODAY)] == [
        "never",
        "older",
        "old",
    ]


@pytest.mark.parametrize(
    ("status", "counts"),
    [
        (status, status not in {"draft", "withdrawn", "rejected"})
        for status in PracticeStatus
    ],
)
def test_draft_withdrawn_or_rejected_is_no_contribution(status, counts):
    clusters_without = without_contributions(
        [make_cluster(1)], [practice_of(1, status)], heirs={}
    )

    assert (clusters_without == ()) is counts


def test_predecessor_contributions_count_for_successor():
    old = make_cluster(1, status=OrganisationStatus.MERGED)
    middle = make_cluster(2, status=OrganisationStatus.MERGED)
    new = make_cluster(3)
    other = make_cluster(4)
    heirs = {1: {2}, 2: {3}}

    clusters_without = without_contributions(
        [old, middle, new, other], [practice_of(1)], heirs=heirs
    )

    assert names(clusters_without) == ["C4"]


@given(
    st.dictionaries(st.integers(1, 6), st.sets(st.integers(1, 6))),
    st.lists(st.integers(1, 6)),
)
def test_successor_cycles_terminate(heirs, contributors):
    clusters = [make_cluster(number) for number in range(1, 7)]

    clusters_without = without_contributions(
        clusters, [practice_of(key) for key in contributors], heirs=heirs
    )

    assert not {c.id for c in clusters_without} & set(contributors)


def test_active_clusters_exclude_merged_and_dissolved():
    merged = make_cluster(1, status=OrganisationStatus.MERGED)
    closed = make_cluster(2, status=OrganisationStatus.DISSOLVED)
    late = make_cluster(3, name="b")
    early = make_cluster(4, name="A")

    assert names(active_clusters([merged, closed, late, early])) == ["A", "b"]


@pytest.mark.parametrize(
    ("expires_on", "ends_soon"),
    [
        pytest.param(None, False, id="never"),
        pytest.param(date(2021, 11, 14), False, id="over already"),
        pytest.param(date(2021, 11, 15), True, id="today"),
        pytest.param(date(2021, 12, 15), True, id="in a month"),
        pytest.param(date(2021, 12, 16), False, id="later"),
    ],
)
def test_access_expires_soon_within_one_month(expires_on, ends_soon):
    assert expires_soon(expires_on, TODAY) is ends_soon


def test_next_meeting_is_running_or_earliest_upcoming():
    over = make_meeting(1, hours=-2)
    running = make_meeting(2, hours=-1, status=MeetingStatus.IN_PROGRESS)
    cancelled = make_meeting(3, hours=1, status=MeetingStatus.CANCELLED)
    soon = make_meeting(4, hours=2)
    later = make_meeting(5, hours=3)

    assert next_meeting([over, later, running, soon, cancelled], NOW) == running
    assert next_meeting([over, later, soon, cancelled], NOW) == soon
    assert next_meeting([over, cancelled], NOW) is None


@pytest.mark.parametrize("problem", ["late", "missed", "failed", "waiting"])
def test_any_delivery_problem_is_unhealthy(problem):
    assert DeliveryStats().is_healthy
    assert not DeliveryStats(**{problem: 1}).is_healthy
