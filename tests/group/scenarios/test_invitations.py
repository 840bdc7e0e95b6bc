"""The checklist's Invite button."""

import pytest

from bot.services.group import members
from bot.services.group.callers import Origin
from templates.common import buttons
from templates.common.messages import row
from templates.group import checklist

from support.clocks import Clock, finish_starting, tick
from support.groups import TEAM
from support.slack.scenario_fixtures import CHAIR, CHANNEL

pytestmark = pytest.mark.extended


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def press(slack, convenor):
    """Press Invite as someone, and return the reply."""
    finish_starting(slack, convenor)
    sig = members.find(convenor.deps.db, Origin(team_id=TEAM, user_id=CHAIR)).sig
    blocks = [
        b.to_dict() for b in row(buttons.button("Invite", checklist.INVITE, sig.id))
    ]
    message = slack.workspace.post(slack.workspace.channels[CHANNEL], blocks=blocks)

    def run(user=CHAIR):
        person = slack.person(user)

        def replies():
            return [m.text for m in person.messages(CHANNEL) if m.ephemeral]

        before = len(replies())
        person.press(message, "Invite")
        return slack.wait_until(lambda: replies()[before:])[0]

    return run


def add_people(slack, size):
    ids = [f"U{number:04}" for number in range(size)]
    for user_id in ids:
        slack.workspace.add_user(id=user_id)
    slack.workspace.channels[CHANNEL].members += ids
    return ids


def invited(slack, convenor):
    tick(convenor)
    return sorted(f"U{item['to'][1:]}" for item in slack.said("Welcome to"))


@pytest.mark.slow
def test_everyone_is_invited_once(slack, convenor, press):
    ids = add_people(slack, 128)

    first = press()
    second = press()

    assert first.startswith("I'm sending 129 invitations by direct message. 3 people")
    assert "skipped 2 guests" in first
    assert second.startswith("There's no one new in the channel to invite. 132 people")
    assert invited(slack, convenor) == [*ids, "UNEW"]
    assert [c.method for c in slack.calls].count("users.list") == 2
    assert slack.rate_limited == []


@pytest.mark.slow
@pytest.mark.parametrize("method", ["conversations.members", "users.list"])
def test_rate_limit_only_delays_the_invitations(slack, convenor, press, method):
    slack.faults.rate_limit(method=method)

    assert "sending 1 invitation " in press()
    assert invited(slack, convenor) == ["UNEW"]


def test_throttled_invitation_is_sent_later(slack, convenor, press, clock):
    ids = add_people(slack, 2)
    slack.faults.rate_limit(method="chat.postMessage", channel=ids[0])

    press()
    assert invited(slack, convenor) == [ids[1], "UNEW"]
    clock.advance(minutes=1)

    assert invited(slack, convenor) == [*ids, "UNEW"]


def test_deactivated_and_removed_people_are_left_out(slack, convenor, press):
    slack.workspace.users["UNEW"].deleted = True
    deps = convenor.deps
    chair, other = (
        members.find(deps.db, Origin(team_id=TEAM, user_id=user))
        for user in (CHAIR, "UOTHER")
    )
    members.remove(deps.db, deps.clock, chair, person_id=other.person.id)

    assert "no one new" in press()
    assert invited(slack, convenor) == []


def test_unreadable_channel_is_not_reported_as_empty(slack, press):
    slack.faults.refuse("channel_not_found", method="conversations.members")

    assert "I can't see who is in" in press()


def test_member_cannot_invite(slack, convenor, press):
    assert "sending" not in press("UMEMBER")
    assert invited(slack, convenor) == []
