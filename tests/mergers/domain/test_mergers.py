"""The merger graph: one vote per cluster, no cycles and exact undo."""

from datetime import UTC, date, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError
from bot.domain.group.clusters import Cluster, OrganisationStatus
from bot.domain.group.successions import (
    Lineage,
    Succession,
    SuccessionKind,
    SuccessionPair,
    SuccessionPlan,
)
from bot.domain.mergers import new_cluster, validate_plan

TODAY = date(2026, 11, 21)
KINDS = sorted(SuccessionKind)


def make_cluster(index, **changes):
    values = {"id": index, "key": f"c{index}", "name": f"Name {index}", "country": "DK"}
    return Cluster(**values | changes)


def make_succession(kind, old, new, *, year=2021, number=1):
    return Succession(
        id=number,
        kind=SuccessionKind(kind),
        effective_on=date(year, 1, 1),
        parts=tuple(
            SuccessionPair(
                predecessor=before,
                successor=after,
                predecessor_name=before.upper(),
                successor_name=after.upper(),
            )
            for before in old
            for after in new
        ),
        made_at=datetime(2026, 1, 1, tzinfo=UTC),
    )


class InMemoryGroup:
    """An in-memory model of how the use cases change a stored group."""

    def __init__(self, size=6):
        self.clusters = {index: make_cluster(index) for index in range(1, size + 1)}
        self.successions = []
        self.history = []

    @property
    def lineage(self):
        names = {c.key: c.name for c in self.clusters.values()}
        return Lineage(tuple(self.successions), names)

    @property
    def active(self):
        return {
            c.key
            for c in self.clusters.values()
            if c.status is OrganisationStatus.ACTIVE
        }

    def state(self):
        return dict(self.clusters), list(self.successions)

    def apply(self, plan):
        parties = validate_plan(plan, self.clusters.values(), self.lineage, today=TODAY)
        self.history.append(self.state())
        first = max(self.clusters) + 1
        for index, name in enumerate(plan.new, start=first):
            cluster = new_cluster(
                plan, name, key=f"c{index}", parents=parties.predecessors
            )
            self.clusters[index] = make_cluster(index, name=cluster.name)
        new = [*parties.existing, *list(self.clusters.values())[first - 1 :]]
        for c in parties.predecessors:
            merged = make_cluster(c.id, name=c.name, status=OrganisationStatus.MERGED)
            self.clusters[c.id] = merged
        number = len(self.history)
        old_keys = [c.key for c in parties.predecessors]
        succession = make_succession(
            plan.kind, old_keys, [c.key for c in new], number=number
        )
        self.successions.append(succession)

    def undo_last(self):
        if self.history:
            self.clusters, self.successions = self.history.pop()


plans = st.builds(
    SuccessionPlan,
    kind=st.sampled_from(KINDS),
    predecessors=st.lists(st.integers(1, 12), min_size=1, max_size=3, unique=True).map(
        tuple
    ),
    successors=st.lists(st.integers(1, 12), max_size=2, unique=True).map(tuple),
    new=st.lists(st.integers(1, 999).map("New {}".format), max_size=2, unique=True).map(
        tuple
    ),
    effective_on=st.just(date(2021, 1, 1)),
)


def is_acyclic(lineage):
    return all(key not in lineage.ancestors(key) for key in lineage.names)


@given(st.lists(plans | st.none(), max_size=12))
def test_each_cluster_has_at_most_one_vote(steps):
    group = InMemoryGroup()
    for step in steps:
        if step is None:
            before = group.history[-1] if group.history else group.state()
            group.undo_last()
            assert group.state() == before
            continue
        try:
            group.apply(step)
        except InvalidInputError:
            continue
    lineage = group.lineage
    keys = set(lineage.names)

    assert is_acyclic(lineage)
    assert lineage.vote_holders(keys) == group.active
    assert {key for key in keys if not lineage.has_ended(key)} == group.active
    for key in keys:
        voter = lineage.vote_holder(key)
        assert voter is None or voter in group.active
        # A split cluster has no voter; an active cluster votes for itself.
        assert (voter == key) is (key in group.active)
        assert bool(lineage.remark(key)) is (key not in group.active)


@given(st.lists(plans, max_size=8))
def test_undoing_everything_restores_initial_state(steps):
    group = InMemoryGroup()
    initial = group.state()
    for step in steps:
        try:
            group.apply(step)
        except InvalidInputError:
            continue
    while group.history:
        group.undo_last()

    assert group.state() == initial


@given(st.integers(2, 9))
def test_merged_clusters_share_one_vote(size):
    keys = [f"c{index}" for index in range(size)]
    lineage = Lineage((make_succession("merger", keys, ["new"]),))

    assert lineage.vote_holders(keys) == {"new"}
    assert lineage.vote_holders_on(keys, date(2020, 12, 31)) == set(keys)
    assert lineage.vote_holders_on([*keys, "new"], date(2021, 1, 1)) == {"new"}


@pytest.mark.parametrize(
    ("kind", "new", "remark"),
    [
        ("merger", ["new"], "(since 2021 part of NEW)"),
        ("rename", ["new"], "(since 2021: NEW)"),
        ("replacement", ["new"], "(since 2021 replaced by NEW)"),
        ("split", ["a", "b", "c"], "(since 2021 split into A, B and C)"),
    ],
)
def test_remark_gives_kind_and_year(kind, new, remark):
    lineage = Lineage((make_succession(kind, ["old"], new),))

    assert lineage.remark("old") == remark
    assert lineage.historic_name("old") == f"OLD {remark}"
    assert lineage.historic_name("new") in {"NEW", "new"}


def test_remark_follows_chain_until_split():
    lineage = Lineage(
        (
            make_succession("merger", ["old", "other"], ["big"], year=2021),
            make_succession("rename", ["big"], ["huge"], year=2023, number=2),
            make_succession("split", ["huge"], ["a", "b"], year=2025, number=3),
            make_succession("rename", ["a"], ["z"], year=2026, number=4),
        )
    )

    assert lineage.remark("old") == (
        "(since 2021 part of BIG; since 2023: HUGE; since 2025 split into A and B)"
    )
    assert lineage.vote_holder("old") is None
    assert lineage.vote_holder("a") == "z"


@pytest.mark.parametrize(
    ("day", "name"),
    [
        (date(2020, 12, 31), "OLD"),
        (date(2021, 1, 1), "BIG"),
        (date(2022, 12, 31), "BIG"),
        (date(2023, 1, 1), "HUGE"),
    ],
)
def test_name_on_returns_name_at_date(day, name):
    lineage = Lineage(
        (
            make_succession("merger", ["old", "other"], ["big"], year=2021),
            make_succession("rename", ["big"], ["huge"], year=2023, number=2),
        )
    )

    assert lineage.name_on("old", day) == name


def test_remark_uses_corrected_name():
    succession = make_succession("merger", ["old"], ["new"])

    assert Lineage((succession,), {"new": "Right"}).remark("old") == (
        "(since 2021 part of Right)"
    )


def validation_errors(plan, clusters, lineage=None):
    with pytest.raises(InvalidInputError) as caught:
        validate_plan(plan, clusters, lineage or Lineage(), today=TODAY)
    return caught.value.fields


def make_plan(kind, old, new=(), *, named=(), **changes):
    values = {
        "kind": SuccessionKind(kind),
        "predecessors": tuple(old),
        "successors": tuple(new),
        "new": tuple(named),
        "effective_on": TODAY,
    }
    return SuccessionPlan(**values | changes)


CLUSTERS = [make_cluster(1), make_cluster(2), make_cluster(3, country="SE")]


@pytest.mark.parametrize(
    ("plan", "field", "message"),
    [
        pytest.param(
            make_plan("merger", []),
            "predecessors",
            "Please select the clusters to merge.",
            id="nothing",
        ),
        pytest.param(
            make_plan("merger", [1], named=["X"]), "predecessors", "two", id="one"
        ),
        pytest.param(
            make_plan("merger", [1, 2]),
            "new",
            "Please select the cluster that takes over above, or enter a new name "
            "here.",
            id="no successor",
        ),
        pytest.param(
            make_plan("merger", [1, 2], named=["X", "Y"]), "new", "Split", id="two new"
        ),
        pytest.param(
            make_plan("merger", [1, 2], [3], named=["X"]),
            "successors",
            "Only one",
            id="old and new",
        ),
        pytest.param(
            make_plan("merger", [1, 2], [2]),
            "successors",
            "Name 2 can't take over from itself.",
            id="itself",
        ),
        pytest.param(
            make_plan("merger", [1, 9], named=["X"]),
            "predecessors",
            "I can't find one of these clusters.",
            id="unknown",
        ),
        pytest.param(
            make_plan("merger", [1, 3], named=["X"]),
            "country",
            "These clusters are in different countries.",
            id="country",
        ),
        pytest.param(
            make_plan("merger", [1, 2], named=["X"], country="EL"),
            "country",
            "I don't recognise this country.",
            id="EL is no country",
        ),
        pytest.param(
            make_plan("split", [1], named=["X"]),
            "new",
            "two clusters",
            id="split in one",
        ),
        pytest.param(
            make_plan("split", [1, 2], named=["X", "Y"]),
            "predecessors",
            "Merger",
            id="split of two",
        ),
        pytest.param(
            make_plan("split", [1], named=["X", "x"]), "new", "twice", id="same twice"
        ),
        pytest.param(
            make_plan("rename", [1], [2]),
            "successors",
            "For a name change, leave this blank and enter the new name below.",
            id="rename to one",
        ),
        pytest.param(
            make_plan("rename", [1], named=["NAME 1"]), "new", "spelling", id="spelling"
        ),
        pytest.param(
            make_plan("replacement", [1], named=["Name 2"]),
            "new",
            "There's already a cluster called Name 2.",
            id="taken",
        ),
        pytest.param(
            make_plan("rename", [1], named=["!?"]), "new", "no letters", id="signs only"
        ),
        pytest.param(
            make_plan("rename", [1], named=["X" * 151]),
            "new",
            "the limit is 150.",
            id="long",
        ),
        pytest.param(
            make_plan("rename", [1], named=["X"], effective_on=date(1899, 12, 31)),
            "effective_on",
            "1900",
            id="long ago",
        ),
        pytest.param(
            make_plan("rename", [1], named=["X"], note="n" * 301),
            "note",
            "300",
            id="note",
        ),
    ],
)
def test_invalid_plan_is_reported_on_field(plan, field, message):
    assert message in validation_errors(plan, CLUSTERS)[field]


def test_indirect_cycle_is_rejected():
    lineage = Lineage(
        (
            make_succession("replacement", ["c1"], ["c2"]),
            make_succession("replacement", ["c2"], ["c3"], number=2),
        )
    )
    clusters = [
        make_cluster(1, status=OrganisationStatus.MERGED),
        make_cluster(2, status=OrganisationStatus.MERGED),
        make_cluster(3),
    ]

    errors = validation_errors(make_plan("replacement", [3], [1]), clusters, lineage)

    assert "is a predecessor of Name 3, so it can't take over" in errors["successors"]
    ended = validation_errors(make_plan("merger", [1, 2], [3]), clusters, lineage)
    assert "no longer exists" in ended["predecessors"]
