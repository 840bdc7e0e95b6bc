"""Invariants of action items under any order of updates, and ownership rules."""

from dataclasses import replace

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from sqlmodel import func, select

from bot.domain.actions import FINISHED, ActionStatus
from bot.domain.common.errors import ConvenorError, InvalidInputError
from bot.domain.common.permissions import Role
from bot.domain.group.models import PersonState
from bot.services.actions import commands as action_commands
from storage.group import members
from storage.tables import AuditEventRow, OutboxRow

from support.groups import add_caller
from support.meetings.action_group import ActionFixture, days

pytestmark = pytest.mark.extended

NAMES = ("chair", "editor", "member", "colleague", "other", "observer", "guest")
ALLOWED = {"chair", "editor", "member"}
STEPS = {
    "done": (action_commands.complete, {}),
    "start": (action_commands.start, {}),
    "reopen": (action_commands.reopen, {}),
    "block": (action_commands.block, {"reason": "No data"}),
    "unblock": (action_commands.unblock, {}),
    "cancel": (action_commands.cancel, {"reason": "Not needed"}),
    "snooze": (action_commands.snooze, {"until": days(2)}),
    "move": (action_commands.set_due_date, {"due_on": days(9)}),
}


@pytest.fixture
def group(database):
    return ActionFixture(database)


def count(group, table):
    with group.database.read() as session:
        return session.exec(select(func.count()).select_from(table)).one()


@pytest.mark.slow
@settings(
    max_examples=12,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(
    st.lists(
        st.tuples(st.sampled_from(NAMES), st.sampled_from(sorted(STEPS))), max_size=8
    )
)
def test_invariants_hold_after_any_commands(group, steps):
    number = group.add(due_on=days(5)).number

    for name, step in steps:
        before = group.read(number)
        logged = count(group, AuditEventRow)
        use_case, arguments = STEPS[step]
        try:
            result = group.do(use_case, name, number=number, **arguments)
        except ConvenorError:
            assert group.read(number) == before
            assert count(group, AuditEventRow) == logged
            continue
        after = group.read(number)
        assert name in ALLOWED
        assert after.version == before.version + result.is_new
        assert count(group, AuditEventRow) == logged + result.is_new
        assert (after.done_on is None) == (after.status is not ActionStatus.DONE)
        assert not (after.status in FINISHED and after.snoozed_until)
        assert (after.owner, after.title) == (before.owner, before.title)


def test_repeated_done_is_noop(group):
    group.add()

    first = group.do(action_commands.complete, "member", number=1)
    second = group.do(action_commands.complete, "member", number=1)

    assert (first.is_new, second.is_new, second.by) == (True, False, "you")
    assert group.read().version == 2


def test_assigning_guest_notifies_sponsor(group):
    group.add()
    cluster = group.meeting.people["member"].actor.cluster_id
    add_caller(
        group.database, group.sig, Role.EXTERNAL, "UEXT", sponsor_cluster_id=cluster
    )

    group.do(action_commands.assign, "chair", number=1, user_id="UEXT")

    notices = group.notifications()
    assert ("assigned", "UEXT") in notices
    assert ("taken_away", "UMEMBER") in notices
    assert {user_id for verb, user_id in notices if verb == "sponsored"} == {
        "UCOLLEAGUE",
        "UEDITOR",
    }
    assert count(group, OutboxRow) == len(notices)


def test_deactivated_member_cannot_be_assigned(group):
    group.add()
    other = group.meeting.people["other"].person
    with group.database.begin() as session:
        members.save_person(session, replace(other, state=PersonState.LEFT))

    with pytest.raises(InvalidInputError, match="deactivated"):
        group.do(action_commands.assign, "chair", number=1, user_id="UOTHER")

    assert group.read().owner == group.key("member")


def test_sponsor_of_guest_co_owner_is_not_told_that_guest_is_owner(group):
    cluster = group.meeting.people["member"].actor.cluster_id
    guest = add_caller(
        group.database, group.sig, Role.EXTERNAL, "UEXT", sponsor_cluster_id=cluster
    )
    group.meeting.people["external"] = guest
    group.add(co_owners=(group.key("external"),))

    group.do(action_commands.assign, "chair", number=1, cluster="pt")

    assert {verb for verb, _ in group.notifications()} == {"assigned", "taken_away"}
