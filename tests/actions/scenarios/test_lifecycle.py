"""Action items end to end, from a decision to the report at a later meeting."""

from datetime import UTC, date, datetime, timedelta

import pytest
from sqlmodel import select

from storage.group import sigs
from storage.tables import ActionItemRow

from support.clocks import Clock
from support.groups import TEAM
from support.meetings.action_group import add_many_actions
from support.meetings.scenarios_meetings import (
    CHANNEL,
    add_meeting_now,
    mark_present,
    posted,
    run_command,
    seed_meeting,
)
from support.slack.forms import messages_with

START = datetime(2026, 11, 18, 12, tzinfo=UTC)
DUE = date(2026, 11, 24)
DUE_DAY = START + timedelta(days=6)


@pytest.fixture
def clock():
    return Clock(START)


@pytest.fixture
def people(slack, convenor):
    return seed_meeting(slack, convenor)


def action_rows(convenor):
    with convenor.deps.db.read() as session:
        return session.exec(select(ActionItemRow)).all()


def dms(person, words):
    return [m for m in person.direct_messages() if words in m.text]


def create_action(slack, person, line):
    """Create an action item with `/action` and save its preview."""
    message = run_command(slack, person, "/action", line, "Is this right?")
    before = len(messages_with(person, CHANNEL, "Saved as"))
    person.press(message, "Save")
    slack.wait_until(lambda: len(messages_with(person, CHANNEL, "Saved as")) > before)


@pytest.mark.slow
def test_action_lifecycle_across_two_meetings(slack, convenor, clock, people):
    member, other, chair, meeting = people
    run_command(
        slack, chair, "/meeting", "start", "I've opened a thread in the channel"
    )
    mark_present(convenor, meeting)
    assert chair.command("/decision", "We ask the ministry.", channel=CHANNEL).ok
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"kind": "consensus"})
    assert chair.submit().errors == {}
    posted(slack, chair, "We ask the ministry.")
    message = other.say(CHANNEL, "@member write the letter")

    assert member.message_shortcut("save_as_action", CHANNEL, message.ts).ok
    slack.wait_until(lambda: "'text': 'Action'" in str(member.view))
    member.fill({"due_on": str(DUE)})
    assert member.submit().errors == {}
    posted(slack, member, "write the letter")
    run_command(
        slack, member, "/action", "link A-1 D-1", "A-1 is now linked to M-1, D-1"
    )
    run_command(slack, chair, "/meeting", "end", "has ended")
    complete_from_reminder(slack, convenor, clock, member)
    assert_links_shown(slack, member)
    assert_reported_once(slack, convenor, clock, chair)
    assert slack.complaints == []


def complete_from_reminder(slack, convenor, clock, member):
    convenor.tick()
    clock.moment = DUE_DAY
    convenor.tick()
    slack.wait_until(lambda: dms(member, "A reminder about your action"))
    member.press(dms(member, "A reminder about your action")[-1], "Done")
    slack.wait_until(lambda: action_rows(convenor)[0].done_on)


def assert_links_shown(slack, member):
    card = run_command(slack, member, "/action", "show A-1", "A-1 (done")
    for words in ("From meeting *M-1*", "Decision *D-1*", "this message"):
        assert words in str(card.blocks)
    decision = run_command(slack, member, "/decision", "show D-1", "D-1 (adopted)")
    assert "*A-1* write the letter" in str(decision.blocks)
    meeting = run_command(slack, member, "/meeting", "show M-1", "M-1")
    assert "from D-1" in str(meeting.blocks)
    assert "*D-1* We ask the ministry." in str(meeting.blocks)


def assert_reported_once(slack, convenor, clock, chair):
    clock.moment = START + timedelta(days=28)
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
    add_meeting_now(convenor.deps.db, sig.id, clock.moment)
    agenda = run_command(slack, chair, "/meeting", "agenda M-2", "Review of actions")
    assert "Completed since the last meeting" in str(agenda.blocks)
    run_command(
        slack, chair, "/meeting", "start M-2", "I've opened a thread in the channel"
    )
    run_command(slack, chair, "/meeting", "end M-2", "has ended")
    skeleton = posted(slack, chair, "recorded so far")
    assert "*A-1* write the letter" in str(skeleton.blocks)
    add_meeting_now(
        convenor.deps.db, sig.id, clock.moment + timedelta(days=28), title="Third"
    )
    later = run_command(slack, chair, "/meeting", "agenda M-3", "Third")
    assert "write the letter" not in str(later.blocks)


def test_status_changes_by_command_and_button(slack, convenor, people):
    member, other, chair, _ = people
    create_action(slack, member, "@member write the letter by 3 December 2026")

    run_command(slack, member, "/action", "start A-1", "A-1 is now in progress")
    run_command(
        slack,
        member,
        "/action",
        "block A-1 No data yet",
        "A-1 has been marked as blocked",
    )
    slack.wait_until(lambda: dms(chair, "marked *A-1* as blocked: No data yet"))
    card = run_command(slack, member, "/action", "show A-1", "A-1 (blocked)")
    member.press(card, "Unblock")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "A-1 is open again"))
    run_command(
        slack, member, "/action", "due A-1 10 December 2026", "A-1 is now due 10 Dec"
    )
    run_command(
        slack,
        member,
        "/action",
        "snooze A-1 1 December 2026",
        "Reminders for A-1 are snoozed",
    )
    run_command(
        slack,
        member,
        "/action",
        "snooze A-1 24 December 2026",
        "can't be snoozed until",
    )
    run_command(slack, other, "/action", "done A-1", "A-1 is assigned to someone else")
    done = run_command(
        slack, chair, "/action", "done A-1 https://example.org/x", "is done."
    )
    slack.wait_until(lambda: dms(member, "marked *A-1* as done"))
    run_command(
        slack, member, "/action", "done A-1", "already been marked as done by <@UCHAIR>"
    )
    chair.press(done, "Undo")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "A-1 is open again"))
    run_command(
        slack, member, "/action", "cancel A-1 Not needed", "A-1 has been cancelled"
    )
    run_command(slack, member, "/action", "reopen A-1", "A-1 is open again")
    run_command(
        slack, member, "/action", "assign A-1 @other", "is now assigned to <@UOTHER>"
    )
    slack.wait_until(lambda: dms(other, "assigned *A-1* to you"))
    run_command(slack, member, "/action", "mine", "You have no open actions")
    message = run_command(slack, other, "/action", "mine", "Your actions: 1")
    assert "write the letter" in str(message.blocks)
    assert slack.complaints == []


@pytest.mark.slow
def test_edit_modals_report_field_errors(slack, convenor, people):
    member = people[0]
    create_action(slack, member, "@member write the letter by 3 December 2026")
    card = run_command(slack, member, "/action", "show A-1", "A-1 (open)")

    member.press(card, "Snooze")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"until": "2026-12-20"})
    assert "can't be snoozed until" in member.submit().errors["until"]
    member.fill({"due": ["moves"]})
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "That's also its due date"))
    member.press(card, "Edit links")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"decision": "D-9"})
    assert "no decision D-9" in member.submit().errors["decision"]
    member.fill({"decision": ""})
    assert member.submit().errors == {}
    member.press(card, "Assign")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"owner": "USTRANGER"})
    assert "isn't in the group" in member.submit().errors["owner"]
    member.fill({"owner": "UOTHER"})
    assert member.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "is now assigned to <@UOTHER>")
    )
    assert slack.complaints == []


@pytest.mark.extended
def test_unowned_action_is_flagged_and_can_be_taken(slack, convenor, people):
    member, other, *_ = people
    create_action(slack, member, "write the letter")
    listing = run_command(slack, other, "/action", "list", "Open actions: 1")
    assert ":warning: needs an owner" in str(listing.blocks)

    other.press(listing, "View")
    slack.wait_until(lambda: messages_with(other, CHANNEL, "A-1 (open)"))
    other.press(messages_with(other, CHANNEL, "A-1 (open)")[-1], "Assign to me")

    slack.wait_until(
        lambda: messages_with(other, CHANNEL, "A-1 is now assigned to you")
    )
    assert slack.complaints == []


@pytest.mark.extended
def test_long_list_is_paged_with_its_filter(slack, convenor, people):
    member = people[0]
    add_many_actions(convenor, "UMEMBER", 200)

    page = run_command(slack, member, "/action", "mine", "Your actions: 200")
    for first in (11, 21, 31):
        member.press(page, "Next")
        words = f"actions: 200*, {first} to {first + 9}"
        slack.wait_until(lambda words=words: messages_with(member, CHANNEL, words))
        (page,) = messages_with(member, CHANNEL, words)

    assert len(page.blocks) <= 50
    assert slack.complaints == []


@pytest.mark.extended
def test_export_is_sent_by_direct_message(slack, convenor, people):
    member = people[0]
    create_action(slack, member, "@member =1+1 by 3 December 2026")

    run_command(slack, member, "/action", "export", "files in a direct message")
    slack.wait_until(lambda: dms(member, "as CSV and JSON"))

    assert slack.complaints == []


def test_list_offers_done_only_to_those_who_may_close(slack, convenor, people):
    member, other, chair, _ = people
    create_action(slack, chair, "@member write the letter by 24 November")
    theirs = run_command(slack, other, "/action", "list", "Open actions")
    own = run_command(slack, member, "/action", "list", "Open actions")

    member.press(own, "Done")

    slack.wait_until(
        lambda: any(
            m.ephemeral and "action_reopen" in str(m.blocks)
            for m in member.messages(CHANNEL)
        )
    )
    assert action_rows(convenor)[0].status == "done"
    assert messages_with(member, CHANNEL, "/action list all")  # the list is now empty
    assert "action_done" not in str(theirs.blocks)
