"""Carrying actions over between meetings, and asking for a new owner."""

from datetime import timedelta

import pytest

from bot.domain.actions import ALL_CLUSTERS, ActionStatus
from bot.domain.actions.drafts import ActionDraft
from bot.domain.group.successions import SuccessionPlan
from bot.domain.scheduling.agendas import StandingItemKind
from bot.features.registry import RENDERERS
from bot.services import mergers
from bot.services.actions import commands as action_commands
from bot.services.actions import creation
from bot.services.group import members
from bot.services.group.members import AccountEvent
from bot.services.minutes import live
from bot.services.scheduling import agendas
from storage.group import clusters as cluster_rows
from templates.minutes.document import generate

from support.factories import NOW
from support.groups import TEAM
from support.meetings.action_group import ActionFixture, days
from support.meetings.scenarios_meetings import add_meeting_now

pytestmark = pytest.mark.extended

CARRIED = "actions_carried"
TO_ASSIGN = "actions_to_assign"


@pytest.fixture
def group(database):
    return ActionFixture(database)


def hold(group, number):
    """Hold a meeting four weeks after the previous one."""
    group.meeting.moment = NOW + timedelta(weeks=4 * (number - 1))
    if number > 1:
        add_meeting_now(group.database, group.sig.id, group.meeting.moment)
    group.meeting.number = number
    group.meeting.start()
    return group.meeting.end()


def action_review(group, number):
    """Return a meeting's standing review of actions, if any."""
    agenda = group.do(agendas.get_agenda, "chair", text=f"M-{number}")
    return next(
        (item for item in agenda.standing if item.kind is StandingItemKind.ACTIONS),
        None,
    )


def rendered(group, kind):
    """Render the messages of a kind, by recipient."""
    return {
        message.recipient: RENDERERS[message.kind](group.database, message)
        for message in group.messages(kind)
    }


def test_second_carry_over_alerts_chair_once(group):
    group.add()
    group.add("Done in time", due_on=days(3))

    hold(group, 1)
    group.do(action_commands.complete, "member", number=2)
    assert (group.read(1).carried, group.messages(CARRIED)) == (1, [])
    hold(group, 2)
    assert group.read(1).carried == 2
    posts = rendered(group, CARRIED)
    hold(group, 3)

    assert list(posts) == ["UCHAIR"]
    assert "for the second time" in posts["UCHAIR"].text
    assert "A-1" in str(posts["UCHAIR"].blocks[1].to_dict())
    assert len(group.messages(CARRIED)) == 1
    assert group.read(1).carried == 3
    add_meeting_now(group.database, group.sig.id, NOW + timedelta(weeks=16))
    assert [item.carried for item in action_review(group, 4).actions] == [3]


def test_meeting_does_not_carry_over_its_own_actions(group):
    group.meeting.start()
    for number, title in ((1, "Of the meeting"), (None, "Of a decision in it")):
        draft = ActionDraft(title=title, meeting=number)
        group.do(creation.record, "chair", draft=draft, source=title)
    group.meeting.end()

    assert [group.read(number).carried for number in (1, 2)] == [0, 0]
    hold(group, 2)
    assert (group.read(1).carried, group.messages(CARRIED)) == (1, [])
    hold(group, 3)
    assert (group.read(2).carried, len(group.messages(CARRIED))) == (2, 1)


def test_action_due_later_is_not_carried_over(group):
    group.add("In time for the third meeting", due_on=days(50))
    group.add("On the day of the first", due_on=days(0))

    hold(group, 1)
    hold(group, 2)

    assert [group.read(number).carried for number in (1, 2)] == [0, 2]
    posts = rendered(group, CARRIED)["UCHAIR"]
    assert "In time for the third meeting" not in str(posts.blocks)
    hold(group, 3)
    assert group.read(1).carried == 1


def test_done_action_is_reported_once(group):
    group.add()
    hold(group, 1)
    group.meeting.moment += timedelta(days=2)
    group.do(action_commands.complete, "member", number=1, evidence="See the list")
    add_meeting_now(group.database, group.sig.id, NOW + timedelta(weeks=4))

    assert [item.ref for item in action_review(group, 2).done] == ["A-1"]
    group.meeting.number = 2
    group.meeting.moment = NOW + timedelta(weeks=4)
    group.meeting.start()
    group.meeting.end()

    record = group.do(live.get_record, "chair", text="M-2")
    assert [item.action.ref for item in record.read_out] == ["A-1"]
    text = minutes_text(group)
    assert "## Completed since the last meeting" in text
    assert "See the list" in text
    add_meeting_now(group.database, group.sig.id, NOW + timedelta(weeks=8))
    assert action_review(group, 3) is None


def minutes_text(group):
    return generate(group.do(live.get_record, "chair", text="M-2"))


def test_action_done_before_last_meeting_is_not_reported(group):
    hold(group, 1)
    group.add(status=ActionStatus.DONE, done_on=days(-40))
    add_meeting_now(group.database, group.sig.id, NOW + timedelta(weeks=4))

    assert action_review(group, 2) is None


def test_leaving_member_leaves_actions_unowned(group):
    group.add()
    group.add("Of somebody else", owner="other")

    group.do(members.leave, "member")

    posts = rendered(group, TO_ASSIGN)
    assert list(posts) == ["UCHAIR"]
    assert "1 open action needs an owner." in posts["UCHAIR"].text
    assert group.read(1).owner is None
    assert group.read(1).needs_owner


def test_deactivated_owner_alerts_chair_once(group):
    group.add()
    event = AccountEvent(team_id=TEAM, user_id="UMEMBER", is_deactivated=True)

    members.apply_account_event(group.database, group.meeting.clock, event)
    members.apply_account_event(group.database, group.meeting.clock, event)

    assert list(rendered(group, TO_ASSIGN)) == ["UCHAIR"]


def test_no_alert_without_open_actions(group):
    group.add(status=ActionStatus.DONE, done_on=days(-1))

    group.do(members.leave, "member")

    assert group.messages(TO_ASSIGN) == []


def test_alert_is_dropped_once_action_is_done(group):
    group.add()
    group.do(members.leave, "member")

    group.do(action_commands.complete, "chair", number=1)

    assert rendered(group, TO_ASSIGN) == {"UCHAIR": None}


def test_action_unowned_after_merger_alerts_chair(group):
    with group.database.read() as session:
        clusters = cluster_rows.active(session, group.sig.id)
    first, second = clusters[:2]
    group.add(owner=first.key)
    plan = SuccessionPlan(
        predecessors=(first.id, second.id),
        new=("Both",),
        country="EE",
        effective_on=days(0),
        left=frozenset({1}),
    )

    preview = group.do(mergers.preview, "chair", plan=plan)
    group.do(mergers.commit, "chair", plan=plan, nonce="once", digest=preview.digest)

    assert group.read(1).owner is None
    assert "1 open action needs an owner." in rendered(group, TO_ASSIGN)["UCHAIR"].text


def test_deactivated_co_owner_does_not_make_cluster_action_unowned(group):
    group.add()
    group.add("Owned by a cluster", owner="pt", co_owners=(group.key("member"),))
    event = AccountEvent(team_id=TEAM, user_id="UMEMBER", is_deactivated=True)

    members.apply_account_event(group.database, group.meeting.clock, event)

    assert "1 open action needs an owner" in rendered(group, TO_ASSIGN)["UCHAIR"].text


def test_alert_offers_to_settle_all_copies(group):
    draft = ActionDraft(title="Send the figures", cluster=ALL_CLUSTERS)
    saved = group.do(creation.record, "chair", draft=draft, source="all")
    for number in (1, 2, 3):
        hold(group, number)

    post = rendered(group, CARRIED)["UCHAIR"]

    buttons = post.blocks[-1].elements
    assert buttons[0].text.text == "Mark all as done"
    assert len(saved.view.numbers) > 1
    value = ":".join(map(str, (group.sig.id, *saved.view.numbers)))
    assert {button.value for button in buttons} == {value}


def test_alert_keeps_its_own_actions_after_a_later_meeting(group):
    group.add()
    hold(group, 1)
    group.add("Added later")
    hold(group, 2)
    hold(group, 3)

    first = group.messages(CARRIED)[0]
    shown = str(RENDERERS[CARRIED](group.database, first).content())

    assert "A-1" in shown
    assert "A-2" not in shown
