"""Every field of the group's activity records is exported and imported."""

import csv
import json
from dataclasses import fields
from datetime import date

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from bot.domain.group.clusters import Cluster, Network
from bot.domain.group.models import Sig
from bot.services import exchange
from storage import matching
from storage.group import clusters, members, networks, sigs

from support.exchange.exchange_files import (
    clock,
    export_json,
    find_record,
    import_json,
    seed_database,
)
from support.exchange.exchange_full import (
    GUEST,
    NEED,
    OFFER,
    PROFILE,
    RELATION,
    SETTINGS,
    full_group,
)
from support.paths import DATA

pytestmark = pytest.mark.extended

HOSTILE = [
    exported["value"]
    for entry in json.loads((DATA / "adversarial.json").read_text("utf-8"))["entries"]
    for exported in entry["inputs"]
]


@pytest.fixture
def group():
    return full_group()


@pytest.mark.slow
def test_every_field_round_trips(database, group, tmp_path):
    seed_database(database, group)

    exported = export_json(database, tmp_path / "out")

    assert exported["sig"] == SETTINGS
    assert PROFILE.items() <= find_record(exported, "clusters", "cl-ee").items()
    assert RELATION.items() <= exported["networks"][0].items()
    assert exported["themes"] == group["themes"]
    assert find_record(exported, "members", "ext-hta") == GUEST | {"credit": []}
    assert exported["offers"] == [OFFER, NEED]
    assert import_json(database, group).is_empty
    repeated = import_json(database, exported)
    assert repeated.is_empty
    assert repeated.warnings == ()


def test_full_group_sets_every_field(database, group):
    """Ensure that a field added later is also added to the exchange format."""
    seed_database(database, group)

    with database.read() as session:
        cluster = clusters.clusters(session, 1)[0]
        network = networks.networks(session, 1)[0]
        sig = sigs.get(session, 1)
    empty = {
        field.name for field in fields(Cluster) if not getattr(cluster, field.name)
    }
    assert empty == {"members_research"}
    assert all(getattr(network, field.name) for field in fields(Network))
    defaults = {
        field.name
        for field in fields(Sig)
        if getattr(sig, field.name) == getattr(Sig(), field.name)
    }
    # Other tests cover the language and licence; the rest is Slack state.
    assert defaults == {
        *("licence", "language", "state"),
        *("team_id", "channel_id", "chairs_channel_id", "is_shared"),
    }


@pytest.mark.slow
def test_reexport_from_empty_database_is_byte_identical(
    database, second_database, group, tmp_path
):
    seed_database(database, group)
    first = exchange.export(database, None, tmp_path / "first")
    exchange.import_file(second_database, clock, tmp_path / "first/convenor.json")
    second = exchange.export(second_database, None, tmp_path / "second")

    assert [path.name for path in first] == [path.name for path in second]
    for one, other in zip(first, second, strict=True):
        assert one.read_bytes() == other.read_bytes()


def test_person_references_are_resolved_by_key(database, group):
    seed_database(database, group)

    with database.read() as session:
        manager = members.find_person(session, "T0HOME", "U0EE")
        network = networks.networks(session, 1)[0]
        (need,) = (item for item in matching.offers(session, 1) if item.person_id)
        history = sigs.objectives(session, 1)
        chair = members.members_with(session, 1, ["chair"])[0]
        (guest,) = (
            item.membership
            for item in members.roster(session, 1)
            if item.person.display_name == "health economist"
        )
    assert network.liaison_person_id == manager.id
    assert (need.person_id, need.nonce) == (manager.id, "need-1")
    assert guest.invited_by == manager.id
    assert guest.meetings == (3, 99)
    assert [item.author_id for item in history] == [None, chair.id]


@pytest.mark.slow
def test_csv_export_includes_profile_columns_and_escapes_formulas(
    sqlite_database, group, tmp_path
):
    find_record(group, "clusters", "cl-ee")["acronym"] = "=1+1"
    group["offers"][1]["text"] = "@SUM(A1)"
    import_json(sqlite_database, group)
    exchange.export(sqlite_database, None, tmp_path)

    def rows(name):
        with (tmp_path / f"{name}.csv").open(encoding="utf-8", newline="") as table:
            return list(csv.DictReader(table))

    assert rows("clusters")[0]["acronym"] == "'=1+1"
    assert json.loads(rows("clusters")[0]["hubs"]) == PROFILE["hubs"]
    assert rows("networks")[0]["liaison"] == "m-ee"
    assert rows("offers")[1]["text"] == "'@SUM(A1)"
    assert rows("members")[1]["meetings"] == "[3, 99]"


def text(limit):
    """Generate text that is within the limit even after normalisation."""
    short = st.one_of(st.sampled_from(HOSTILE), st.text())
    return short.map(lambda value: value[: limit // 3])


def maybe(values):
    return st.none() | values


DAYS = st.dates(date(2020, 1, 1), date(2026, 11, 21)).map(str)
COUNTS = st.integers(0, 1_000_000)
GROUPS = st.fixed_dictionaries(
    {
        "sig": st.fixed_dictionaries(
            {},
            optional={
                "objectives": text(3000),
                "holiday_countries": st.lists(st.sampled_from(["EE", "GR", "DE"])),
                "quiet_from": st.times().map(lambda value: f"{value:%H:%M}"),
                "quiet_until": st.times().map(lambda value: f"{value:%H:%M}"),
                "min_clusters": st.integers(1, 5),
                "max_clusters": st.integers(5, 1000),
                "objectives_history": st.lists(
                    st.fixed_dictionaries(
                        {
                            "revision": st.integers(1, 1000),
                            "text": text(3000),
                            "set_on": DAYS,
                        },
                        optional={"author": st.just("m")},
                    ),
                    unique_by=lambda value: value["revision"],
                    max_size=3,
                ),
            },
        ),
        "profile": st.fixed_dictionaries(
            {},
            optional={
                "acronym": maybe(text(30)),
                "city": maybe(text(80)),
                "website": maybe(st.just("https://example.org/a?b=c")),
                "legal_form": maybe(text(80)),
                "established": maybe(st.integers(1800, 2026)),
                "members_research": maybe(COUNTS),
                "members_care": maybe(COUNTS),
                "members_public": maybe(COUNTS),
                "members_as_of": maybe(DAYS),
                "staff_fte": maybe(COUNTS.map(lambda value: value / 1000)),
                "membership_criteria": maybe(text(500)),
                "strategy_period": maybe(st.sampled_from(["2020", "2020-2025"])),
                "excellence_label": maybe(st.sampled_from(["none", "gold"])),
                "hubs": st.lists(st.sampled_from(PROFILE["hubs"]), max_size=3),
            },
        ),
        "relation": st.fixed_dictionaries(
            {},
            optional={
                "acronym": maybe(text(30)),
                "scope": maybe(st.sampled_from(["regional", "global"])),
                "liaison": maybe(st.just("m")),
                "last_contact_on": maybe(DAYS),
                "next_step": maybe(text(200)),
                "ended_on": maybe(st.dates().map(str)),
            },
        ),
        "place": st.fixed_dictionaries(
            {},
            optional={
                "organisation": maybe(text(150)),
                "purpose": text(200),
                "expires_on": maybe(DAYS),
                "may_submit": st.booleans(),
                "meetings": maybe(st.lists(st.integers(1, 999_999_999), max_size=3)),
                "invited_by": maybe(st.just("m")),
            },
        ),
        "offer": st.fixed_dictionaries(
            {
                "kind": st.sampled_from(["need", "offer"]),
                "text": text(300).map(lambda value: f"A {value}"),
                "stated_on": DAYS,
                "until": st.dates(date(2026, 11, 21), date(2028, 11, 21)).map(str),
            },
            optional={
                "theme": maybe(st.just("x")),
                "contact": maybe(st.just("m")),
                "may_print": st.booleans(),
                "state": st.sampled_from(["open", "closed"]),
            },
        ),
        "description": text(500),
    }
)


def make_file(values):
    """Return a small exchange file built from the generated values."""
    member = {"id": "m", "role": "member", "name": "m", "cluster": "c"}
    return {
        "sig": values["sig"],
        "themes": [{"id": "x", "label": "X", "description": values["description"]}],
        "networks": [{"id": "n", "name": "N"} | values["relation"]],
        "clusters": [{"id": "c", "name": "C", "country": "EE"} | values["profile"]],
        "members": [member, member | {"id": "e", "role": "external"} | values["place"]],
        "offers": [{"id": "o", "cluster": "c"} | values["offer"]],
    }


@pytest.mark.slow
@given(GROUPS)
@settings(
    max_examples=20,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
def test_any_valid_file_round_trips_between_groups(database, tmp_path, drawn):
    with database.begin() as session:
        source, target = (sigs.add(session, Sig()).id for _ in range(2))

    import_json(database, make_file(drawn), sig_id=source)
    first = export_json(database, tmp_path / "one", source)
    import_json(database, first, sig_id=target)

    assert export_json(database, tmp_path / "two", target) == first
    assert import_json(database, first, sig_id=source).is_empty


def test_unknown_group_keys_are_preserved(database, tmp_path):
    file = {"sig": {"name": "Digital health", "motto": "Together"}, "colour": "blue"}
    import_json(database, file)

    assert import_json(database, file).is_empty
    import_json(database, {"themes": [], "colour": "red"})
    exported = export_json(database, tmp_path)
    assert (exported["sig"]["motto"], exported["colour"]) == ("Together", "red")


def test_explicit_default_in_series_is_not_a_change(database, group):
    group["meeting_series"][1]["replaces"] = None
    seed_database(database, group)

    report = import_json(database, {"meeting_series": group["meeting_series"]})

    assert (report.is_empty, report.warnings) == (True, ())
