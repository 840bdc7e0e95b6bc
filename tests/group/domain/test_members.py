"""Membership rules: votes, newcomers, the last chair and proposed clusters."""

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.form_input import FormReader
from bot.domain.common.permissions import REPRESENTATIVE_ROLES, Role
from bot.domain.group import members as rules
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import PersonState

from support.factories import NOW, make_member

ESTONIA = Cluster(id=1, key="cl-ee", name="Terviseklaster", country="EE", acronym="TK")


def test_member_votes_before_other_roles_and_alternate():
    people = [
        make_member(1, Role.ALTERNATE, 7),
        make_member(2, Role.CHAIR, 7),
        make_member(3, Role.MEMBER, 7),
        make_member(4, Role.MEMBER, 7),
        make_member(5, Role.ALTERNATE, 8),
        make_member(6, Role.OBSERVER, 9),
    ]

    assert rules.representatives(people) == {7: 3, 8: 5}


def test_member_without_slack_is_only_reachable_by_email():
    member = make_member(1, Role.MEMBER, 7)
    member = replace(member, person=replace(member.person, user_id=None))
    alternate = make_member(2, Role.ALTERNATE, 7)
    people = [member, alternate]

    assert rules.reachable_representatives(people) == {7: alternate}
    assert rules.reachable_representatives(people, by_email=[member]) == {7: member}


def test_deactivated_member_does_not_vote():
    people = [
        make_member(1, Role.MEMBER, 7, state=PersonState.LEFT),
        make_member(2, Role.ALTERNATE, 7),
    ]

    assert rules.representatives(people) == {7: 2}


@given(
    st.lists(
        st.tuples(
            st.sampled_from(Role),
            st.sampled_from([None, 1, 2, 3]),
            st.sampled_from(PersonState),
        )
    )
)
def test_each_cluster_has_one_voter_from_its_members(people):
    members = [
        make_member(number, role, cluster, state=state)
        for number, (role, cluster, state) in enumerate(people, start=1)
    ]

    voters = rules.representatives(members)

    eligible = [
        m for m in members if m.is_active and m.membership.role in REPRESENTATIVE_ROLES
    ]
    assert set(voters) == {m.membership.cluster_id for m in eligible} - {None}
    by_id = {m.person.id: m for m in eligible}
    assert all(
        by_id[person].membership.cluster_id == cluster
        for cluster, person in voters.items()
    )


def test_second_person_of_cluster_becomes_alternate():
    people = [make_member(1, Role.MEMBER, 7), make_member(2, Role.CHAIR, 8)]

    assert rules.role_of_newcomer(people, 7) is Role.ALTERNATE
    assert rules.role_of_newcomer(people, 8) is Role.MEMBER
    assert rules.role_of_newcomer(people, None) is Role.MEMBER
    deactivated = [replace(people[0], person=replace(people[0].person, state="left"))]
    assert rules.role_of_newcomer(deactivated, 7) is Role.MEMBER


def apply_change(members, person_id, role):
    """Change a role, or end the membership if it is None, where the rules allow."""
    member = next((m for m in members if m.person.id == person_id), None)
    if member is None:
        return members
    if member.membership.role is Role.CHAIR and role is not Role.CHAIR:
        try:
            rules.require_another_chair(members, person_id)
        except NotAllowedError:
            return members
    others = [m for m in members if m.person.id != person_id]
    if role is None:
        return others
    membership = replace(member.membership, role=role)
    return [*others, replace(member, membership=membership)]


@given(
    st.lists(
        st.tuples(st.integers(1, 5), st.one_of(st.none(), st.sampled_from(Role))),
        max_size=40,
    )
)
def test_group_always_keeps_a_chair(steps):
    members = [make_member(1, Role.CHAIR), *(make_member(n) for n in range(2, 6))]

    for person_id, role in steps:
        members = apply_change(members, person_id, role)

        assert any(m.is_in_slack and m.membership.role is Role.CHAIR for m in members)


def test_chair_without_slack_account_does_not_count():
    role_only = make_member(2, Role.CHAIR)
    role_only = replace(role_only, person=replace(role_only.person, user_id=None))
    people = [make_member(1, Role.CHAIR), role_only]

    with pytest.raises(NotAllowedError, match="appoint another one first"):
        rules.require_another_chair(people, 1)
    rules.require_another_chair(people, 2)


def change_role(role, cluster_id=None, *, is_outside=False):
    return rules.with_role(
        make_member(1, cluster_id=5).membership, role, cluster_id, is_outside=is_outside
    )


def test_non_voting_role_loses_cluster():
    assert change_role(Role.OBSERVER, 5).cluster_id is None
    assert change_role(Role.SECRETARIAT, 5).cluster_id is None
    assert change_role(Role.REVIEWER, 5).cluster_id == 5


def test_role_change_clears_guest_limits():
    membership = replace(
        make_member(1, Role.EXTERNAL).membership,
        may_submit=False,
        expires_on=NOW.date(),
    )

    changed = rules.with_role(membership, Role.MEMBER, None, is_outside=False)

    assert (changed.may_submit, changed.expires_on) == (True, None)


@pytest.mark.parametrize(
    ("field", "role", "options"),
    [
        pytest.param("role", Role.EXTERNAL, {}, id="externals are invited"),
        pytest.param("role", Role.CHAIR, {"is_outside": True}, id="other workspace"),
        pytest.param("cluster", Role.ALTERNATE, {}, id="alternate of nobody"),
    ],
)
def test_invalid_role_change_gives_field_error(field, role, options):
    with pytest.raises(InvalidInputError) as caught:
        change_role(role, **options)

    assert list(caught.value.fields) == [field]


@pytest.mark.parametrize(
    "name",
    ["TERVISEKLASTER", "terviseklaster.", "Térviseklaster", "tk", "Тervisеklaster"],
)
def test_listed_cluster_is_recognised_despite_spelling(name):
    assert rules.find_cluster(name, [ESTONIA]) == ESTONIA


def test_proposal_is_normalised():
    form = FormReader(
        {"name": " Health  valley ", "country": "NL", "website": "x.example"}
    )
    proposed = rules.read_proposed_cluster(form)

    assert form.problems == {}
    assert proposed == rules.ProposedCluster(
        name="Health valley", country="NL", website="https://x.example"
    )


def test_invalid_proposal_gives_field_errors():
    form = FormReader({"name": "", "country": "XX", "website": "javascript:alert(1)"})
    rules.read_proposed_cluster(form)

    assert set(form.problems) == {"name", "country", "website"}


@pytest.mark.parametrize(
    ("text", "matches"),
    [("", True), ("tervise", True), ("ÉSTONIA", True), ("tk est", True), ("x", False)],
)
def test_cluster_search_matches_name_acronym_and_country(text, matches):
    assert bool(rules.search_clusters([ESTONIA], text)) is matches


@pytest.mark.parametrize(
    ("text", "account"),
    [
        ("show <@U012AB3CD|anna>", "U012AB3CD"),
        ("<@W012AB3CD>", "W012AB3CD"),
        ("show @anna", None),
        ("<#C012AB3CD|sig>", None),
        ("", None),
    ],
)
def test_user_id_is_parsed_from_mention(text, account):
    assert rules.mentioned_user(text) == account
