"""Pending rounds appear on Home and in the digest, and can be answered there."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.services.group import members
from bot.services.group.members import Origin
from bot.services.recommendations import commands as recommendations
from bot.services.recommendations import rounds
from storage.group import sigs

from support.clocks import Clock, tick
from support.groups import TEAM, assign_role

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
START = datetime(2026, 11, 18, 12, tzinfo=UTC)
VALUES = {
    "title": "Let vouchers cross borders",
    "statement": "Regions should let them.",
    "addressees": ["regional"],
}


@pytest.fixture
def clock():
    return Clock(START)


@pytest.fixture
def convenor(start):
    convenor = start()
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    return convenor


@pytest.fixture
def member(slack, convenor):
    """A member of two groups, one of which has an open consultation."""
    db = convenor.deps.db
    with db.begin() as session:
        second = sigs.add(session, Sig(name="Second"))
        sigs.bind(session, second.id, team_id=TEAM, channel_id="CELSE")
    assign_role(db, "CELSE", "UMEMBER", Role.MEMBER, "PT")
    consult(convenor)
    return slack.person("UMEMBER")


def consult(convenor):
    db = convenor.deps.db
    clock = convenor.deps.clock
    origin = Origin(team_id=TEAM, user_id="UCHAIR", channel_id=CHANNEL)
    caller = {"caller": members.find(db, origin)}
    record = recommendations.propose(
        db, clock, nonce="n", values=VALUES, **caller
    ).record
    day = (clock().date() + timedelta(days=14)).isoformat()
    args = {"number": 1, "version": record.version, "values": {"closes_on": day}}
    rounds.open_round(db, clock, **args, **caller)


def position(convenor):
    db = convenor.deps.db
    clock = convenor.deps.clock
    origin = Origin(team_id=TEAM, user_id="UMEMBER", channel_id=CHANNEL)
    view = recommendations.get_recommendation(
        db, clock, caller=members.find(db, origin), text="R-1"
    )
    return view.own_stance


def test_cluster_replies_from_home(slack, convenor, member):
    member.open_home()
    slack.wait_until(lambda: "Needs your attention" in str(member.home))
    assert member.press(member.home, "Reply").ok
    slack.wait_until(lambda: member.view is not None)
    assert "Regions should let them." in str(member.view)

    assert member.press(member.view, "Object…").ok
    slack.wait_until(lambda: member.view["callback_id"] == "recommendation_objection")
    member.fill({"reason": "Who pays for it?"})
    assert member.submit().errors == {}

    slack.wait_until(lambda: "all caught up" in str(member.home))
    assert position(convenor).reason == "Who pays for it?"
    assert slack.complaints == []


@pytest.mark.slow
def test_cluster_replies_from_weekly_digest(slack, convenor, clock, member):
    while clock.moment < START + timedelta(days=5):
        clock.moment += timedelta(hours=24)
        tick(convenor)
    (summary,) = [m for m in member.direct_messages() if "This week" in m.text]
    assert "1 recommendation." in summary.text

    member.press(summary, "Reply")
    slack.wait_until(lambda: messages_with(member, "recommendation_say_object"))
    card = messages_with(member, "recommendation_say_object")[0]
    member.press(card, "Object…")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"reason": "Who pays for it?"})
    assert member.submit().errors == {}

    slack.wait_until(lambda: position(convenor) is not None)
    assert position(convenor).reason == "Who pays for it?"
    assert slack.complaints == []


def messages_with(person, action_id):
    """Return the direct messages that have this button."""
    messages = person.direct_messages()
    return [m for m in messages if action_id in str(m.blocks)]
