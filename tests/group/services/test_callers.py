"""Which group a request is for, and how long a guest has access."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.common.errors import NotAllowedError, SetupNeededError
from bot.domain.common.permissions import Permission, Role
from bot.services.group import callers

from support.databases import stored
from support.factories import NOW
from support.groups import TEAM, onboard
from support.people import Group


def test_button_decides_the_group_then_the_channel_then_the_membership(database):
    own = Group(database)
    other = Group(database, "COTHER")
    own.add(Role.MEMBER, "UANNA")
    elsewhere = other.origin("UANNA")
    direct = replace(elsewhere, channel_id=None)

    assert callers.find(database, replace(elsewhere, sig_id=own.sig.id)).sig == own.sig
    assert callers.find(database, elsewhere) is None
    assert callers.find(database, direct).sig == own.sig
    assert callers.groups_for(database, elsewhere) == (other.sig,)
    assert callers.groups_for(database, direct) == (own.sig,)
    onboard(database, "COTHER", "UANNA")
    assert callers.find(database, elsewhere).sig == other.sig
    stored.update(database, "sig", {"channel_id": None}, id=other.sig.id)
    assert callers.groups_in(database, TEAM) == (own.sig,)
    with pytest.raises(SetupNeededError, match="several groups"):
        callers.find(database, direct)


def test_group_is_not_found_from_another_workspace(database):
    group = Group(database)
    group.add(Role.MEMBER, "UANNA")
    origin = replace(group.origin("UANNA", TEAM), team_id="TOTHER")

    assert origin.is_outside
    assert not group.origin("UANNA").is_outside
    assert callers.groups_for(database, origin) == ()
    with pytest.raises(callers.NoGroupError):
        callers.find(database, origin)
    with pytest.raises(SetupNeededError, match="no longer exists"):
        callers.find(database, replace(origin, sig_id=group.sig.id))


def test_only_a_guests_access_ends_at_the_groups_midnight(database):
    guest = Group(database).add(Role.EXTERNAL, "UGUEST", expires_on=NOW.date())
    member = replace(guest, actor=replace(guest.actor, role=Role.MEMBER))
    midnight = NOW.replace(hour=23)

    callers.require_access(lambda: midnight - timedelta(seconds=1), guest)
    callers.require_access(lambda: midnight, member)
    with pytest.raises(NotAllowedError, match="ended on 21 November 2026"):
        callers.require_access(lambda: midnight, guest)
    with pytest.raises(NotAllowedError, match="ended on"):
        callers.require_permission(lambda: midnight, guest, Permission.SUBMIT_PRACTICE)
    with pytest.raises(NotAllowedError, match="Only"):
        callers.require_permission(lambda: midnight, member, Permission.MANAGE_MEMBERS)
