"""Storing what a comparison with Slack has found out about a member."""

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.presence import ChannelRoster, Presence, updated
from bot.services.group import members
from bot.services.group.members import presence
from storage.group import members as member_rows

from support.databases import stored
from support.people import Group


@pytest.fixture
def group(database):
    return Group(database)


@pytest.fixture
def chair(group):
    return group.add(Role.CHAIR, "UCHAIR")


@pytest.fixture
def member(group, chair):
    return group.join("UMEMBER", cluster_id=group.estonia.id).caller


def presence_of(group, member):
    with group.database.read() as session:
        known = member_rows.presences(session, group.sig.id)
    return next(each for each in known if each.person_id == member.person.id)


def record_absence(group, before, *, is_guest=False):
    channel = ChannelRoster(
        channel_id=group.sig.channel_id, is_private=True, user_ids=frozenset({"UCHAIR"})
    )
    after = updated(before, channel, is_guest=is_guest)
    presence.record_presence(
        group.database, group.clock, group.sig, before=before, after=after
    )


@pytest.mark.parametrize(("seen_in", "is_guest"), [("CSIG", False), (None, None)])
def test_access_stays_suspended_until_slack_confirms_a_return(seen_in, is_guest):
    known = Presence(
        person_id=1,
        user_id="UMEMBER",
        role=Role.MEMBER,
        seen_in=seen_in,
        may_be_slack_guest=False,
        is_suspended=True,
    )

    assert updated(known, None, is_guest=is_guest).is_suspended


def test_access_ends_and_returns_with_the_account(group, member):
    for is_deactivated in (True, False):
        accounts = {"UMEMBER": is_deactivated}
        presence.record_accounts(group.database, group.clock, group.sig.id, accounts)

        assert (group.find("UMEMBER") is None) is is_deactivated
        assert group.find("UCHAIR")


@pytest.mark.parametrize("is_guest", [False, True])
def test_member_restored_by_the_chair_is_not_suspended_again(
    group, chair, member, is_guest
):
    record_absence(group, presence_of(group, member), is_guest=is_guest)
    assert group.find("UMEMBER") is None

    group.do(members.restore, chair, person_id=member.person.id)
    record_absence(group, presence_of(group, member), is_guest=is_guest)

    assert group.find("UMEMBER")


def test_absence_is_ignored_if_the_group_has_moved_meanwhile(group, member):
    before = presence_of(group, member)
    stored.update(group.database, "sig", {"channel_id": "CNEW"}, id=group.sig.id)

    record_absence(group, before)

    assert presence_of(group, member) == before


def test_absence_is_ignored_if_the_role_has_changed_meanwhile(group, chair, member):
    before = presence_of(group, member)
    group.change(chair, "UMEMBER", Role.EDITOR, group.estonia)

    record_absence(group, before)

    assert group.find("UMEMBER")
