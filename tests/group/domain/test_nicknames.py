"""A remembered name is the last way to read an owner or attendee."""

import pytest

from bot.domain.group.clusters import Cluster
from bot.domain.group.owners import Nickname, OwnerIndex

from support.factories import make_member

GROUP = OwnerIndex(
    [
        make_member(1, cluster_id=1, display_name="Katarzyna Nowak"),
        make_member(2, display_name="Anna Example"),
        make_member(3, display_name="Anna Muster"),
    ],
    [
        Cluster(id=1, key="ml", name="MedKlaster Lublin", country="PL"),
        Cluster(id=2, key="bw", name="BioWerk Nord", country="DE"),
    ],
    [
        Nickname(name="Kasia", person_id=1),
        Nickname(name="Anna", person_id=1),
        Nickname(name="Nord", person_id=1),
        Nickname(name="Jo Doe", cluster_id=1),
        Nickname(name="Gone", person_id=9),
        Nickname(name="[…]", cluster_id=1),
    ],
)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("@kasia", ["Katarzyna Nowak"]),
        ("Kasia (Lublin)", ["Katarzyna Nowak"]),
        ("Jo Doe", ["MedKlaster Lublin"]),
        ("Jo Doe (BioWerk)", ["BioWerk Nord"]),
        ("Anna", ["Anna Example", "Anna Muster"]),
        ("Nord", ["BioWerk Nord"]),
        ("Gone", []),
        ("", []),
    ],
)
def test_nickname_applies_if_nothing_else_does(text, expected):
    for match in (GROUP.resolve(text), GROUP.attendee(text)):
        assert [owner.name for owner in match.candidates] == expected


@pytest.mark.parametrize("text", ["Kasia", "Bartek", "Dr. Jo Doe", "Anne-Ka"])
def test_unknown_name_can_be_remembered(text):
    assert GROUP.can_remember(text)


@pytest.mark.parametrize(
    "text",
    [
        *("Anna", "Nowak", "all", "We", "she", "Someone else", "T.B.D.", "n/a", "?"),
        *("to be decided", "Kasia and Tom", "Kasia or Tom", "Kasia?", "X", "x" * 81),
    ],
)
def test_other_words_are_not_remembered(text):
    assert not GROUP.can_remember(text)
