"""A text that only resembles notes is read as such while minutes are due."""

from datetime import timedelta

import pytest

from support.clocks import Clock
from support.meetings.notes_group import FIRST, NOTES, text_of

pytestmark = pytest.mark.extended

SUMMARY = """Hi all,

short summary of today's call.

The survey went out last week, and has 31 answers. Piet will analyse the results.

Best,
Zora"""


@pytest.fixture
def clock():
    return Clock(FIRST - timedelta(days=1))


def send_summary(slack, person):
    person.say(slack.workspace.direct_channel(person.id).id, SUMMARY)


def test_chair_gets_the_preview(slack, group):
    send_summary(slack, group.chair)

    preview = text_of(group.wait_for(group.chair, "Check the"))
    assert "Analyse the results" in preview
    assert "These aren't notes" in preview


def test_chair_is_asked_once_the_minutes_are_posted(slack, group):
    group.save(group.paste(NOTES))

    send_summary(slack, group.chair)

    assert "Meeting notes" in text_of(group.wait_for(group.chair, "What is this?"))


def test_member_is_asked(slack, group):
    member = slack.person("UMEMBER")

    send_summary(slack, member)

    assert "A practice" in text_of(group.wait_for(member, "What is this?"))
