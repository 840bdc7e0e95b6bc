"""Nobody gains rights by their own act, and rights end when their reason ends."""

from datetime import timedelta

import pytest

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Role
from bot.domain.decisions import DecisionProposal
from bot.domain.meetings.decisions import DecisionKind, VoteChoice
from bot.services import decisions
from bot.services.group import members

from support.clocks import Clock, tick
from support.databases import stored
from support.groups import TEAM, assign_role
from support.meetings.scenarios_meetings import in_channel, run_command

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def slack(slack):
    slack.workspace.channels[CHANNEL].private = True
    return slack


@pytest.fixture
def db(convenor, clock):
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    tick(convenor)
    later(convenor, clock, days=1)
    return convenor.deps.db


def later(convenor, clock, **time):
    clock.advance(**time)
    tick(convenor)
    tick(convenor)


def find(db, user):
    return members.find(
        db, members.Origin(team_id=TEAM, user_id=user, channel_id=CHANNEL)
    )


def told(slack, user, words):
    def found():
        person = slack.person(user)
        messages = [*person.direct_messages()]
        if user in slack.workspace.channels[CHANNEL].members:
            messages += person.messages(CHANNEL)
        return [m for m in messages if words in f"{m.blocks} {m.text}"]

    slack.wait_until(found)
    return found()[-1]


def test_newcomers_vote_waits_for_confirmation(slack, convenor, db, clock):
    ends_on = clock().date() + timedelta(7)
    proposal = DecisionProposal(
        text="Buy it.", kind=DecisionKind.WRITTEN, ends_on=ends_on
    )
    decisions.record(db, clock, find(db, "UCHAIR"), nonce="n", proposal=proposal)
    tick(convenor)
    member = slack.person("UMEMBER")
    newcomer = slack.person("UNEW")
    member.press(in_channel(member, "Buy it")[0], "Against")
    slack.wait_until(lambda: stored.column(db, "ballot.choice"))

    newcomer.press(in_channel(newcomer, "Buy it")[0], VoteChoice.FOR.word)
    slack.wait_until(lambda: newcomer.view)
    newcomer.fill({"cluster": "Cluster EE"})
    newcomer.submit()
    told(slack, "UNEW", "kept your request")
    assert stored.column(db, "ballot.choice") == ["against"]

    member.press(told(slack, "UMEMBER", "Confirm member"), "Confirm member")
    newcomer.press(told(slack, "UNEW", "members_claim_continue"), "Continue")
    notice = told(slack, "UMEMBER", "<@UNEW> has replaced your vote on D-1")
    assert stored.column(db, "ballot.choice") == ["for"]
    member.press(notice, "Show")
    slack.wait_until(lambda: "Buy it" in str(member.direct_messages()[-1].blocks))
    assert slack.complaints == []


def test_leaving_ends_access_until_they_return(slack, db):
    stored.update(db, "membership", {"email": "a@example.org"})
    before = find(db, "UMEMBER")
    joined = stored.column(db, "membership.created_at")

    slack.person("UMEMBER").leave(CHANNEL)
    told(slack, "UCHAIR", "no longer in the channel")
    assert find(db, "UMEMBER") is None

    slack.person("UMEMBER").join(CHANNEL)
    slack.wait_until(lambda: find(db, "UMEMBER") == before)
    assert stored.column(db, "membership.created_at") == joined
    assert set(stored.column(db, "membership.email")) == {"a@example.org"}


def test_becoming_a_slack_guest_ends_access(slack, db):
    slack.admin.change_user("UMEMBER", is_restricted=True)
    told(slack, "UMEMBER", "Your access")
    run_command(slack, slack.person("UMEMBER"), "/decision", "list", "invitation")

    slack.admin.change_user("UMEMBER", is_restricted=False)
    slack.wait_until(lambda: find(db, "UMEMBER"))


def test_missed_events_are_caught_up_daily(slack, convenor, db, clock):
    slack.workspace.users["UCHAIR"].deleted = True
    slack.workspace.channels[CHANNEL].members.remove("UMEMBER")

    later(convenor, clock, days=1)

    assert find(db, "UCHAIR") is find(db, "UMEMBER") is None
    told(slack, "UOTHER", "no longer has a chair")


def test_members_are_compared_at_start(slack, convenor, db, start):
    convenor.close()
    slack.workspace.users["UCHAIR"].deleted = True

    start()

    told(slack, "UOTHER", "no longer has a chair")


@pytest.mark.parametrize("method", ["conversations.members", "conversations.info"])
def test_failed_answer_removes_nobody_and_is_retried(
    slack, convenor, db, clock, method
):
    slack.workspace.channels[CHANNEL].members.remove("UMEMBER")
    slack.faults.refuse("channel_not_found", method=method)

    later(convenor, clock, days=1)
    assert stored.column(db, "former_member.person_id") == []

    later(convenor, clock, hours=1)
    assert find(db, "UMEMBER") is None


def test_failed_account_list_removes_nobody_and_is_retried(slack, convenor, db, clock):
    slack.faults.refuse("internal_error", method="users.list")

    later(convenor, clock, days=1)
    assert find(db, "UMEMBER")

    slack.workspace.users["UMEMBER"].deleted = True
    later(convenor, clock, hours=1)
    assert find(db, "UMEMBER") is None


@pytest.mark.parametrize("has_moved", [True, False])
def test_new_or_public_channel_removes_nobody(slack, convenor, db, clock, has_moved):
    channel = slack.workspace.channels["CELSE" if has_moved else CHANNEL]
    channel.private = has_moved
    channel.members.remove("UMEMBER")
    stored.update(db, "sig", {"channel_id": channel.id})

    later(convenor, clock, days=1)

    assert stored.column(db, "former_member.person_id") == []


def test_dead_account_is_noticed_although_delivery_succeeds(slack, convenor, db, clock):
    slack.workspace.users["UCHAIR"].deleted = True

    members.leave(db, clock, find(db, "UMEMBER"))
    later(convenor, clock, minutes=10)

    assert stored.messages(db, MessageKind.MEMBER_LEFT, state="sent")
    later(convenor, clock, days=1)
    assert stored.messages(db, MessageKind.CHAIR_GONE)


def test_old_button_does_not_open_a_private_group(slack, convenor, db, clock):
    person = slack.person("UNEW")
    account = members.SlackAccount(team_id=TEAM, user_id="UNEW")
    members.change(
        db,
        clock,
        find(db, "UCHAIR"),
        account=account,
        version=0,
        role=Role.MEMBER,
        cluster_id=None,
    )
    tick(convenor)
    members.leave(db, clock, find(db, "UNEW"))
    person.leave(CHANNEL)

    person.press(told(slack, "UNEW", "been added"), "Show overview")

    slack.wait_until(lambda: "ask the chair to add" in str(person.direct_messages()))
    assert person.view is None
    assert find(db, "UNEW") is None


def test_leaver_reaches_their_data_and_can_be_removed(slack, convenor, db, clock):
    person = slack.person("UMEMBER")
    direct = slack.workspace.direct_channel("UMEMBER").id
    person.leave(CHANNEL)
    notice = told(slack, "UCHAIR", "no longer in the channel")

    person.command("/sig", "privacy", channel=direct)
    told(slack, "UMEMBER", "Delete my data")
    person.command("/decision", "list", channel=direct)
    told(slack, "UMEMBER", "you need to be in its channel")

    slack.person("UCHAIR").press(notice, "Remove from group")
    slack.wait_until(lambda: not any(stored.column(db, "former_member.is_suspended")))
    person.join(CHANNEL)
    later(convenor, clock, days=1)
    assert find(db, "UMEMBER") is None


def test_post_in_the_old_channel_does_not_archive_the_new(slack, convenor, db, clock):
    ends_on = clock().date() + timedelta(2)
    proposal = DecisionProposal(
        text="Buy it.", kind=DecisionKind.WRITTEN, ends_on=ends_on
    )
    decisions.record(db, clock, find(db, "UCHAIR"), nonce="n", proposal=proposal)
    tick(convenor)
    slack.workspace.channels[CHANNEL].archived = True
    stored.update(db, "sig", {"channel_id": "CELSE"})

    later(convenor, clock, days=3)

    assert "is_archived" in stored.column(db, "outbox.reason")
    assert stored.column(db, "sig.state") == ["active"]


def test_assigned_member_who_leaves_at_once_loses_access(slack, convenor, db, clock):
    chair = slack.person("UCHAIR")
    chair.command("/sig", "members change", channel=CHANNEL)
    slack.wait_until(lambda: chair.view)
    chair.fill({"person": "UNEW"})
    chair.submit()
    chair.fill({"cluster": "Cluster EE"})
    chair.submit()
    told(slack, "UCHAIR", "They can cast or change its vote")
    slack.wait_until(lambda: all(stored.column(db, "membership.seen_in")))

    slack.workspace.channels[CHANNEL].members.remove("UNEW")
    later(convenor, clock, days=1)

    assert find(db, "UNEW") is None


def test_leaving_a_new_channel_on_its_first_day_ends_access(slack, convenor, db, clock):
    channel = slack.workspace.channels["CELSE"]
    channel.private = True
    stored.update(db, "sig", {"channel_id": channel.id})
    later(convenor, clock, minutes=10)

    channel.members.remove("UMEMBER")
    later(convenor, clock, days=1)

    assert len(stored.column(db, "former_member.person_id")) == 1


def test_cluster_form_waits_for_confirmation(slack, db):
    stored.update(db, "membership", {"is_confirmed": False})

    member = slack.person("UMEMBER")
    run_command(slack, member, "/sig", "clusters edit", "kept your request")

    assert member.view is None


@pytest.mark.parametrize("is_in_channel", [True, False])
def test_request_shows_presence_only_in_the_channel(
    slack, convenor, db, clock, is_in_channel
):
    stored.update(db, "membership", {"seen_in": None})
    direct = slack.workspace.direct_channel("UMEMBER").id
    channel = CHANNEL if is_in_channel else direct
    slack.person("UMEMBER").command("/sig", "members", channel=channel)
    told(slack, "UMEMBER", "<@UCHAIR>")

    slack.workspace.channels[CHANNEL].members.remove("UMEMBER")
    later(convenor, clock, days=1)

    assert (find(db, "UMEMBER") is None) is is_in_channel


@pytest.mark.parametrize("has_event", [True, False])
def test_deactivated_chair_is_unlisted_until_their_return(slack, db, has_event):
    slack.admin.change_user("UCHAIR", deleted=True)
    told(slack, "UMEMBER", "is no longer a chair")
    slack.person("UMEMBER").command("/sig", "", channel=CHANNEL)
    assert "<@UCHAIR>" not in str(told(slack, "UMEMBER", "Members:").blocks)

    if has_event:
        slack.admin.change_user("UCHAIR", deleted=False)
    else:
        slack.workspace.users["UCHAIR"].deleted = False
        direct = slack.workspace.direct_channel("UCHAIR").id
        slack.person("UCHAIR").command("/sig", "members", channel=direct)

    told(slack, "UMEMBER", "<@UCHAIR> is now")


@pytest.fixture
def leaver(slack, db):
    person = slack.person("UMEMBER")
    person.leave(CHANNEL)
    told(slack, "UCHAIR", "no longer in the channel")
    return person


def test_return_is_noticed_although_slack_is_slow(slack, db, leaver):
    slack.faults.latency(1.2, method="users.info")

    leaver.join(CHANNEL)

    slack.wait_until(lambda: find(db, "UMEMBER"))


@pytest.mark.parametrize("way", ["command", "message", "file"])
def test_request_makes_up_for_a_missed_return(slack, db, leaver, way):
    slack.workspace.channels[CHANNEL].members.append("UMEMBER")
    direct = slack.workspace.direct_channel("UMEMBER").id

    if way == "command":
        leaver.command("/sig", "members", channel=CHANNEL)
    elif way == "message":
        leaver.say(direct, "who is in the group?")
    else:
        leaver.upload(direct, "notes.txt", b"Present: Anna\n\nDecision: Buy a van")

    told(slack, "UMEMBER", "notes_forward" if way == "file" else "<@UCHAIR>")
    assert find(db, "UMEMBER")


def test_absence_is_checked_at_most_once_a_minute(slack, db, clock, leaver):
    direct = slack.workspace.direct_channel("UMEMBER").id
    leaver.command("/sig", "members", channel=direct)
    told(slack, "UMEMBER", "you need to be in its channel")
    slack.workspace.channels[CHANNEL].members.append("UMEMBER")

    clock.advance(seconds=59)
    run_command(slack, leaver, "/sig", "members", "you need to be in its channel")
    assert find(db, "UMEMBER") is None

    clock.advance(seconds=1)
    run_command(slack, leaver, "/sig", "members", "<@UCHAIR>")
