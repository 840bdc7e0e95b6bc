"""Parsing owner and attendee names."""

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import PersonState
from bot.domain.group.owners import OwnerIndex

from support.factories import a_member

CLUSTERS = (
    Cluster(id=1, key="th", name="Tallinn Health Cluster", acronym="THC", country="EE"),
    Cluster(id=2, key="hc", name="Health & Care Delta", country="NL", city="Leiden"),
    Cluster(id=3, key="bw", name="BioWerk Nord", country="DE"),
    Cluster(id=4, key="ms", name="MedTal Süd", country="DE"),
)
GROUP = OwnerIndex(
    [
        a_member(1, Role.CHAIR, 1, display_name="Anna Example"),
        a_member(2, cluster_id=2, display_name="Piet van Proef"),
        a_member(3, cluster_id=3, display_name="Anna Muster"),
        a_member(4, cluster_id=4, display_name="Jörg Mustermüller"),
        a_member(5, display_name="Gone Person", state=PersonState.LEFT),
    ],
    CLUSTERS,
)


def names(match):
    return [owner.name for owner in match.candidates]


@pytest.mark.parametrize(
    ("written", "meant"),
    [
        ("Piet", "Piet van Proef"),
        ("@piet", "Piet van Proef"),
        ("van Proef", "Piet van Proef"),
        ("PvP", "Piet van Proef"),
        ("PP", "Piet van Proef"),
        ("anna example", "Anna Example"),
        ("Example, Anna", "Anna Example"),
        ("Anna E.", "Anna Example"),
        ("A. Muster", "Anna Muster"),
        ("Anna (THC)", "Anna Example"),
        ("the chair", "Anna Example"),
        ("Dr. Mustermueller", "Jörg Mustermüller"),
        ("Jorg", "Jörg Mustermüller"),
        ("THC", "Tallinn Health Cluster"),
        ("Tallinn", "Tallinn Health Cluster"),
        ("Estonia", "Tallinn Health Cluster"),
        ("Estland", "Tallinn Health Cluster"),
        ("NL", "Health & Care Delta"),
        ("Leiden", "Health & Care Delta"),
        ("BioWerk", "BioWerk Nord"),
        ("Newcomer (BioWerk)", "BioWerk Nord"),
    ],
)
def test_one_owner(written, meant):
    assert GROUP.resolve(written).owner.name == meant


@pytest.mark.parametrize(
    ("written", "meant"),
    [
        ("Anna", ["Anna Example", "Anna Muster"]),
        ("Germany", ["BioWerk Nord", "MedTal Süd"]),
    ],
)
def test_two_matches_are_a_question(written, meant):
    match = GROUP.resolve(written)
    assert (match.is_ambiguous, match.owner, names(match)) == (True, None, meant)


@pytest.mark.parametrize(
    "written",
    ["", "Olga", "Anna Other", "Gone", "Health", "cluster", "de", "France", "x" * 9999],
)
def test_nobody(written):
    assert not GROUP.resolve(written).is_known


@pytest.mark.parametrize(
    "written",
    [
        "All",
        "each cluster",
        "The group",
        "Tous",
        "Alle",
        "iedereen",
        "todos los socios",
    ],
)
def test_everyone(written):
    assert GROUP.resolve(written).is_all


def test_several_owners_are_split_but_not_a_name_with_an_ampersand():
    several = GROUP.resolve_each("Piet, THC & Olga")
    assert [names(each) for each in several] == [
        ["Piet van Proef"],
        ["Tallinn Health Cluster"],
        [],
    ]
    assert several[2].written == "Olga"
    assert len(GROUP.resolve_each("Health & Care Delta")) == 1


@pytest.mark.parametrize(
    ("line", "written", "rest"),
    [
        ("Piet to send it to Anna", ["Piet"], "send it to Anna"),
        ("All: fill in the survey", ["All"], "fill in the survey"),
        ("Piet and THC will plan it", ["Piet", "THC"], "plan it"),
        ("@Anna Muster send it", ["@Anna Muster"], "send it"),
        ("@THC health check", ["@THC"], "health check"),
        ("Talk to Piet", [], "Talk to Piet"),
        ("Estonia to be put on the map", [], "Estonia to be put on the map"),
    ],
)
def test_a_typed_line(line, written, rest):
    matches, text = GROUP.split_line(line)
    assert ([match.written for match in matches], text) == (written, rest)


def test_the_organisation_tells_which_attendee_is_meant():
    assert names(GROUP.attendee("Anna", "BioWerk")) == ["Anna Muster"]
    assert names(GROUP.attendee("Piet van Proef", "THC")) == ["Piet van Proef"]


def test_a_stand_in_attends_for_their_cluster():
    owner = GROUP.attendee("Olga Ersatz", "MedTal Süd").owner
    assert (owner.person, owner.cluster.key) == (None, "ms")
