"""The Home tab through Slack: opening, buttons and refreshing."""

import pytest
from slack_sdk import WebClient

from bot import app as composition
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.domain.meetings import Rsvp
from bot.services.group import members
from bot.services.group.members import Origin
from bot.services.meetings import rsvps
from bot.services.overview import home
from bot.slack.home_tabs import HomeTabs
from storage.group import sigs
from templates.overview.home import page

from support.clocks import Clock, RunningClock
from support.factories import NOW
from support.groups import TEAM, assign_role
from support.home_group import add_workload
from support.meetings.meeting_group import add_meeting, seat_members
from support.paper.scenarios_papers import write_outlook
from support.slack.forms import messages_with

CHANNEL = "CSIG"


@pytest.fixture
def clock():
    return RunningClock()


def find_caller(convenor, user):
    origin = Origin(team_id=TEAM, user_id=user, channel_id=CHANNEL)
    return members.find(convenor.deps.db, origin)


def add_work(convenor, user, **counts):
    with convenor.deps.db.begin() as session:
        add_workload(session, find_caller(convenor, user), **counts)


def open_home(slack, user):
    """Open Home and wait until it is published."""
    person = slack.person(user)
    before = person.home["hash"] if person.home else None
    assert person.open_home().ok
    slack.wait_until(lambda: person.home and person.home["hash"] != before)
    return person


def open_expanded(slack, user):
    """Open Home and click *More*."""
    person = open_home(slack, user)
    assert person.press(person.home, "More").ok
    wait_for_home(slack, person, "Less")
    return person


def view_text(view):
    """Return all the text of a view."""
    texts = []

    def walk(node):
        if isinstance(node, dict):
            if isinstance(node.get("text"), str):
                texts.append(node["text"])
            for child in node.values():
                walk(child)
        elif isinstance(node, list):
            for child in node:
                walk(child)

    walk(view["blocks"])
    return "\n".join(texts)


def wait_for_home(slack, person, words):
    slack.wait_until(lambda: words in view_text(person.home))


def notice(view):
    """Return the notice at the top of Home, if any."""
    first = view["blocks"][0]
    return first["text"]["text"] if first["block_id"] == page.NOTICE else ""


def publish_count(slack, user):
    """Return how many times a user's Home was published."""
    return sum(
        item.kind == "home" and item.to == user for item in slack.workspace.published
    )


@pytest.mark.slow
def test_rsvp_from_home(slack, sig, meeting):
    member = open_home(slack, "UMEMBER")
    assert "M-1: Monthly meeting" in view_text(member.home)
    assert "You haven't replied yet." in view_text(member.home)
    assert f"<!date^{int(meeting.starts_at.timestamp())}^" in view_text(member.home)

    assert member.press(member.home, "Attending").ok

    wait_for_home(slack, member, "You're attending.")
    assert "Thank you. You're attending." in notice(member.home)
    assert member.press(
        member.home, "rsvp_change", value=f"{meeting.id}:represented"
    ).ok
    slack.wait_until(lambda: member.view is not None)
    member.fill({"represented_by": "A colleague"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: member.view is not None)
    assert "sending A colleague as your substitute" in view_text(member.view)
    wait_for_home(slack, member, "A colleague")
    assert member.direct_messages() == []
    assert slack.complaints == []


@pytest.mark.parametrize("clock", [Clock(NOW)])  # the workload is due in that month
def test_action_is_completed_from_home(slack, convenor, sig):
    add_work(convenor, "UMEMBER", actions=3)
    member = open_expanded(slack, "UMEMBER")
    assert "*A-2* 2 A title" in view_text(member.home)

    assert member.press(member.home, "Done", value=f"{sig.id}:2").ok

    slack.wait_until(lambda: f"'{sig.id}:2'" not in str(member.home))
    slack.wait_until(lambda: notice(member.home) or member.view)
    assert "A-2" in notice(member.home)
    assert slack.complaints == []


@pytest.mark.slow
def test_cards_and_forms_open_from_home(slack, sig, meeting):
    member = open_expanded(slack, "UMEMBER")
    assert member.press(member.home, "Agenda").ok
    slack.wait_until(lambda: member.view is not None)
    assert "M-1" in view_text(member.view)
    member.close_view()

    for button, form in (
        ("Share a practice", "practice_idea"),
        ("Help", "answer"),
        ("New action", "action_new"),
    ):
        assert member.press(member.home, button).ok
        slack.wait_until(lambda: member.view is not None)
        assert member.view["callback_id"] == form
        if form != "action_new":
            member.close_view()
    member.fill({"title": "Send the voucher figures"})
    assert member.submit().errors == {}

    # The form's result is shown where it was opened.
    slack.wait_until(lambda: "A-1" in view_text(member.home) or member.view)
    assert member.direct_messages() == []
    assert slack.complaints == []


@pytest.mark.slow
def test_home_is_refreshed_after_others_changes(slack, convenor, clock, sig, meeting):
    member = open_home(slack, "UMEMBER")
    other = open_expanded(slack, "UOTHER")
    watcher = open_expanded(slack, "UWATCH")
    before = publish_count(slack, "UWATCH")
    clock.advance(seconds=10)
    member.press(member.home, "Attending")
    slack.wait_until(lambda: notice(member.home))

    convenor.tick()

    wait_for_home(slack, other, "Attending: 1 of 2 clusters")
    wait_for_home(slack, watcher, "Attending: 1 of 2 clusters")
    assert publish_count(slack, "UWATCH") == before + 1
    assert "Thank you." in notice(member.home)


@pytest.mark.slow
def test_unchanged_home_is_not_republished(slack, convenor, clock, sig, meeting):
    other = slack.person("UOTHER")
    assert other.open_messages_tab().ok
    open_home(slack, "UMEMBER")
    before = publish_count(slack, "UMEMBER")
    clock.advance(hours=2)

    convenor.tick()

    assert publish_count(slack, "UMEMBER") == before
    assert other.home is None


@pytest.mark.slow
def test_change_before_crash_is_shown_after_restart(slack, start, clock):
    first = start()
    sig = seat_members(first.deps.db, CHANNEL)
    meeting = add_meeting(first.deps.db, sig.id, now=clock())
    member = open_home(slack, "UMEMBER")
    member_caller = find_caller(first, "UMEMBER")
    first.close()
    second = composition.build(first._settings, clock=clock)
    rsvps.answer(
        second.deps.db, clock, caller=member_caller, meeting_id=meeting.id, rsvp=Rsvp.NO
    )
    second.close()
    clock.advance(seconds=10)

    start()

    wait_for_home(slack, member, "You're not attending.")


@pytest.mark.slow
def test_stale_publish_does_not_overwrite_newer_home(
    slack, convenor, clock, sig, meeting
):
    member = open_home(slack, "UMEMBER")
    db = convenor.deps.db
    origin = Origin(team_id=TEAM, user_id="UMEMBER")
    client = WebClient(slack.bot_token, base_url=slack.api_url)
    tabs = HomeTabs(db=db, clock=clock, client=client)
    slack.wait_until(lambda: home.screen(db, clock, origin=origin).tab.shown_hash)
    old = home.screen(db, clock, origin=origin)
    member_caller = find_caller(convenor, "UMEMBER")
    rsvps.answer(db, clock, caller=member_caller, meeting_id=meeting.id, rsvp=Rsvp.YES)
    assert tabs.show(origin)

    tabs._publish(origin, old, old.tab.shown_hash)

    assert "You're attending." in view_text(member.home)
    assert "hash_conflict" in [call.error for call in slack.calls]


@pytest.mark.slow
def test_unrecorded_published_view_is_replaced(slack, convenor, clock, sig, meeting):
    member = open_home(slack, "UMEMBER")
    client = WebClient(slack.bot_token, base_url=slack.api_url)
    lost = {"type": "home", "blocks": [{"type": "divider"}]}
    # As if the bot had been killed before it recorded this view.
    client.views_publish(user_id="UMEMBER", view=lost)
    clock.advance(seconds=10)
    member_caller = find_caller(convenor, "UMEMBER")
    db = convenor.deps.db
    rsvps.answer(db, clock, caller=member_caller, meeting_id=meeting.id, rsvp=Rsvp.YES)

    convenor.tick()

    wait_for_home(slack, member, "You're attending.")


def test_rate_limited_publish_falls_back_to_direct_message(
    slack, convenor, clock, sig, meeting
):
    member = open_home(slack, "UMEMBER")
    slack.faults.rate_limit(99, method="views.publish")
    clock.advance(seconds=10)
    member.press(member.home, "Maybe")
    slack.wait_until(member.direct_messages)
    assert "You might attend" in member.direct_messages()[-1].text


@pytest.mark.slow
def test_long_list_keeps_its_page(slack, convenor, clock, sig):
    add_work(convenor, "UMEMBER", actions=30)
    member = open_expanded(slack, "UMEMBER")
    assert "1 to 10 of 24" in view_text(member.home)

    member.press(member.home, "Next")

    wait_for_home(slack, member, "11 to 20 of 24")
    assert "11 to 20 of 24" in view_text(open_home(slack, "UMEMBER").home)
    member.press(member.home, "Previous")
    wait_for_home(slack, member, "1 to 10 of 24")


@pytest.mark.extended
def test_member_of_several_groups_switches_group(slack, convenor, sig, meeting):
    db = convenor.deps.db
    with db.begin() as session:
        second = sigs.add(session, Sig(name="Second"))
        sigs.bind(session, second.id, team_id=TEAM, channel_id="CELSE")
    assign_role(db, "CELSE", "UMEMBER", Role.MEMBER, "PT")
    later = add_meeting(db, second.id, now=convenor.deps.clock(), title="Of the second")
    member = open_home(slack, "UMEMBER")
    assert "Monthly meeting" in view_text(member.home)

    member.choose(member.home, "home_group", str(second.id))
    wait_for_home(slack, member, "Of the second")
    member.press(member.home, "Attending", value=str(later.id))
    wait_for_home(slack, member, "You're attending.")

    assert "Of the second" in view_text(open_home(slack, "UMEMBER").home)
    assert slack.complaints == []


def test_newcomer_joins_from_home(slack, convenor, sig, meeting):
    newcomer = open_home(slack, "UNEW")
    assert "You're not in a group yet" in view_text(newcomer.home)
    assign_role(convenor.deps.db, CHANNEL, "UGUEST", Role.MEMBER)
    with convenor.deps.db.begin() as session:
        session.connection().exec_driver_sql("UPDATE person SET notice_version = NULL")
    member = open_home(slack, "UMEMBER")
    assert member.press(member.home, "Start").ok
    slack.wait_until(lambda: member.view is not None)
    submit_welcome(slack, member)

    wait_for_home(slack, member, "M-1: Monthly meeting")


@pytest.mark.extended
def test_someone_in_the_channel_joins_without_a_command(slack, sig, meeting):
    newcomer = open_home(slack, "UNEW")
    assert "/sig" not in view_text(newcomer.home)

    newcomer.press(newcomer.home, "Join my group")
    slack.wait_until(lambda: newcomer.view is not None)
    newcomer.fill({"cluster": "none"})
    submit_welcome(slack, newcomer)

    wait_for_home(slack, newcomer, "M-1: Monthly meeting")


def test_someone_outside_the_channel_cannot_join_from_home(slack, sig):
    slack.workspace.add_user(id="UELSEWHERE", name="elsewhere")
    outsider = open_home(slack, "UELSEWHERE")

    outsider.press(outsider.home, "Join my group")

    wait_for_home(slack, outsider, "ask the person who invited you")
    assert outsider.view is None


def submit_welcome(slack, person):
    assert person.view["callback_id"] == "members_welcome"
    assert person.submit().errors == {}


@pytest.mark.slow
def test_paper_is_drafted_and_opened_from_home(slack, convenor, sig):
    write_outlook(convenor.deps.db)
    chair = open_home(slack, "UCHAIR")
    chair.press(chair.home, "Create draft")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Edition 0.1*"))

    member = open_home(slack, "UMEMBER")
    member.press(member.home, "Open")

    slack.wait_until(lambda: any(m.files for m in member.direct_messages()))
    member.press(member.home, "View status")
    slack.wait_until(lambda: "0.1" in str(member.view))
    assert slack.complaints == []
