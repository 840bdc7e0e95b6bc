"""Decisions that are recorded or corrected while minutes await approval."""

import re
from datetime import timedelta

import pytest

from storage.meetings import decisions as decision_rows

from support.clocks import Clock
from support.meetings.notes_group import CHANNEL, FIRST, block_of, text_of

pytestmark = pytest.mark.extended

NOTES = """Present: Anna Tamm
Decision: The fee is 250 euros.
Decision: We buy a domain.
"""


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture(autouse=True)
def posted_minutes(group):
    group.save(group.paste(NOTES))


def reword(group, ref, text):
    group.chair.command("/decision", f"show {ref}", channel=CHANNEL)
    group.open(group.chair, group.wait_for(group.chair, "Edit wording"), "Edit wording")
    group.chair.fill({"text": text})
    assert group.chair.submit().errors == {}
    return group.wait_for(group.chair, "Saved as version")


def test_posted_minutes_follow_a_rewording(group):
    reply = reword(group, "D-1", "The fee is 275 euros.")

    assert "Decision: The fee is 275 euros. " in group.minutes()[-1].body
    group.chair.press(reply, "Circulate")
    group.wait_for(group.chair, "have been circulated")


def test_member_sees_where_the_notes_have_another_wording(group, slack):
    reword(group, "D-1", "The fee is 275 euros.")
    preview = group.resend(NOTES.replace("250", "300"))
    group.chair.choose(
        preview, block_of(preview, "Changes the wording")["block_id"], []
    )
    group.save(preview)

    member = slack.person("UMEMBER")
    member.command("/meeting", "minutes M-1", channel=CHANNEL)

    card = text_of(group.wait_for(member, "whose wording differs"))
    assert re.findall(r"(\d+) euros", card) == ["275", "300"]


@pytest.mark.parametrize(
    ("method", "meeting", "days"),
    [("By the chair at M-1", 1, 0), ("By the chair, outside a meeting", None, 10)],
)
def test_chair_says_where_a_decision_was_taken(slack, group, method, meeting, days):
    group.advance_to(FIRST + timedelta(days=10))
    group.chair.command("/decision", "The newsletter is weekly.", channel=CHANNEL)
    slack.wait_until(lambda: group.chair.view)
    group.chair.fill({"kind": method})

    assert group.chair.submit().errors == {}

    recorded = group.stored(decision_rows.find, 3)
    assert recorded.meeting == meeting
    assert recorded.decision.decided_on == FIRST.date() + timedelta(days=days)


def test_later_decision_is_not_backdated(slack, group):
    group.advance_to(FIRST + timedelta(days=1))
    group.chair.command("/decision", "The logo is gren.", channel=CHANNEL)
    slack.wait_until(lambda: group.chair.view)
    assert "initial_option" not in str(group.chair.view)
    group.chair.fill({"kind": "By the chair, outside a meeting"})
    group.chair.submit()

    group.chair.command("/decision", "supersede D-3", channel=CHANNEL)
    slack.wait_until(lambda: group.chair.view)
    group.chair.fill({"text": "The logo is green.", "kind": "By the chair at M-1"})

    assert "after that meeting" in str(group.chair.submit().errors)
