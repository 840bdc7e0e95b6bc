"""Parsing owner and attendee names."""

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import PersonState
from bot.domain.group.owners import OwnerIndex

from support.factories import make_member

CLUSTERS = (
    Cluster(id=1, key="th", name="Tallinn Health Cluster", acronym="THC", country="EE"),
    Cluster(id=2, key="hc", name="Health & Care Delta", country="NL", city="Leiden"),
    Cluster(id=3, key="bw", name="BioWerk Nord", country="DE"),
    Cluster(id=4, key="ms", name="MedTal Süd", country="DE"),
)
GROUP = OwnerIndex(
    [
        make_member(1, Role.CHAIR, 1, display_name="Anna Example"),
        make_member(2, cluster_id=2, display_name="Piet van Proef"),
        make_member(3, cluster_id=3, display_name="Anna Muster"),
        make_member(4, cluster_id=4, display_name="Jörg Mustermüller"),
        make_member(5, display_name="Gone Person", state=PersonState.LEFT),
    ],
    CLUSTERS,
)


def names(match):
    return [owner.name for owner in match.candidates]


@pytest.mark.parametrize(
    ("text", "expected"),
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
def test_name_resolves_to_one_owner(text, expected):
    assert GROUP.resolve(text).owner.name == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Anna", ["Anna Example", "Anna Muster"]),
        ("Germany", ["BioWerk Nord", "MedTal Süd"]),
    ],
)
def test_several_matches_are_ambiguous(text, expected):
    match = GROUP.resolve(text)
    assert (match.is_ambiguous, match.owner, names(match)) == (True, None, expected)


@pytest.mark.parametrize(
    "text",
    ["", "Olga", "Anna Other", "Gone", "Health", "cluster", "de", "France", "x" * 9999],
)
def test_unknown_name_matches_no_one(text):
    assert not GROUP.resolve(text).is_known


@pytest.mark.parametrize(
    "text",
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
def test_everyone_is_recognised_in_any_language(text):
    assert GROUP.resolve(text).is_all


def test_owner_list_is_split_except_names_with_ampersand():
    matches = GROUP.resolve_each("Piet, THC & Olga")
    assert [names(match) for match in matches] == [
        ["Piet van Proef"],
        ["Tallinn Health Cluster"],
        [],
    ]
    assert matches[2].text == "Olga"
    assert len(GROUP.resolve_each("Health & Care Delta")) == 1


@pytest.mark.parametrize(
    ("line", "owners", "rest"),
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
def test_line_is_split_into_owners_and_task(line, owners, rest):
    matches, text = GROUP.split_line(line)
    assert ([match.text for match in matches], text) == (owners, rest)


def test_organisation_disambiguates_attendee():
    assert names(GROUP.attendee("Anna", "BioWerk")) == ["Anna Muster"]
    assert names(GROUP.attendee("Piet van Proef", "THC")) == ["Piet van Proef"]


def test_unknown_attendee_resolves_to_their_cluster():
    owner = GROUP.attendee("Olga Ersatz", "MedTal Süd").owner
    assert (owner.person, owner.cluster.key) == (None, "ms")
