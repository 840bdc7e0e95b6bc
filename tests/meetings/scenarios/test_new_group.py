"""In a group without records, each reply offers a button for the next step."""

import pytest

from bot.domain.common.permissions import Role

from support.groups import assign_role
from support.meetings.scenarios_meetings import CHANNEL, run_command
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

FIRST_STEPS = [
    ("/meeting", "next", "No meeting is scheduled", "Schedule a meeting"),
    ("/meeting", "poll list", "No polls yet", "Start a poll"),
    ("/action", "list", "There are no open actions", "New action"),
    ("/decision", "list", "No decisions", "Record a decision"),
]


def test_chair_can_open_form_from_reply(slack, convenor):
    chair = slack.person("UCHAIR")

    for command, text, words, label in FIRST_STEPS:
        chair.press(run_command(slack, chair, command, text, words), label)
        slack.wait_until(lambda: chair.view is not None)
        chair.close_view()

    assert slack.complaints == []


def test_observer_gets_no_button(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UOTHER", Role.OBSERVER)
    observer = slack.person("UOTHER")

    for command, text, words, label in FIRST_STEPS:
        reply = run_command(slack, observer, command, text, words)
        assert label not in str(reply.blocks)


def test_bare_decision_command_shows_a_member_the_list(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UOTHER", Role.MEMBER)

    assert run_command(slack, slack.person("UOTHER"), "/decision", "", "No decisions")


def test_attendance_without_meeting_offers_list(slack, convenor):
    chair = slack.person("UCHAIR")
    reply = run_command(slack, chair, "/meeting", "attendance", "No meeting has")

    chair.press(reply, "List meetings")

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Upcoming meetings"))
