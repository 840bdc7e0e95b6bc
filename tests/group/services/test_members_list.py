"""The member list and who can see what, on both databases."""

import pytest
from sqlmodel import select

from bot.domain.common.errors import NotAllowedError
from bot.domain.common.permissions import Role
from bot.services.group import members
from storage.group import guests
from storage.tables import OrganisationRow

from support.people import Group


@pytest.fixture
def group(database):
    return Group(database)


@pytest.fixture
def chair(group):
    return group.add(Role.CHAIR, "UCHAIR")


def test_the_list_is_by_cluster_with_its_vote_and_externals_last(group, chair):
    group.add(Role.EXTERNAL, "UEXT", sponsor_cluster_id=group.latvia.id)
    group.add(Role.ALTERNATE, "UALT", group.estonia)
    group.add(Role.MEMBER, "ULV", group.latvia)
    group.add(Role.MEMBER, "UEE", group.estonia)

    roster = group.do(members.list_members, chair)

    users = [each.member.person.user_id for each in roster.entries]
    assert users == ["UEE", "UALT", "ULV", "UCHAIR", "UEXT"]
    voting = {e.member.person.user_id for e in roster.entries if e.is_voting}
    assert voting == {"UEE", "ULV"}
    assert (roster.may_manage, roster.may_invite) == (True, True)


@pytest.mark.parametrize(
    ("only", "users"),
    [
        ("latvia", ["ULV", "UEXT"]),
        ("externals", ["UEXT"]),
        ("vice chair", []),
        ("CHAIR", ["UCHAIR"]),
        ("nobody", []),
    ],
)
def test_the_list_can_be_of_one_role_or_cluster(group, chair, only, users):
    group.add(Role.EXTERNAL, "UEXT", sponsor_cluster_id=group.latvia.id)
    group.add(Role.MEMBER, "ULV", group.latvia)

    roster = group.do(members.list_members, chair, only=only)

    assert [each.member.person.user_id for each in roster.entries] == users


def test_the_list_says_what_kind_of_organisation_an_external_comes_from(group, chair):
    external = group.add(Role.EXTERNAL, "UEXT", sponsor_cluster_id=group.latvia.id)
    with group.database.begin() as session:
        guests.set_organisation(
            session, group.sig.id, external.person.id, name="Hospital"
        )
        named = select(OrganisationRow).where(OrganisationRow.name == "Hospital")
        session.exec(named).one().kind = "care_provider"

    (entry,) = group.do(members.list_members, chair, only="externals").entries
    shown = group.do(members.member_card, chair, person_id=external.person.id).entry

    assert (entry.organisation, entry.kind) == ("Hospital", "care_provider")
    assert (shown.organisation, shown.kind) == ("Hospital", "care_provider")


def test_an_external_sees_nobody(group, chair):
    external = group.add(Role.EXTERNAL, "UEXT")

    for use_case in (members.list_members,):
        with pytest.raises(NotAllowedError):
            group.do(use_case, external)
    with pytest.raises(NotAllowedError):
        group.do(members.member_card, external, person_id=chair.person.id)
    with pytest.raises(NotAllowedError):
        group.do(members.id_of, external, user_id="UCHAIR")
