"""Decisions that are recorded or corrected while minutes await approval."""

import re
from datetime import timedelta

import pytest

from bot.domain.meetings import MinutesStatus
from storage.meetings import decisions as decision_rows

from support.clocks import Clock
from support.meetings.notes_group import CHANNEL, FIRST, messages_with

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
    return group.wait_for(group.chair, "worded as recorded")


def test_posted_minutes_follow_a_rewording(group):
    reply = reword(group, "D-1", "The fee is 275 euros.")

    assert "Decision: The fee is 275 euros. " in group.minutes()[-1].body
    group.chair.press(reply, "Circulate")
    group.wait_for(group.chair, "have been circulated")


def resend_with_another_fee(group):
    reword(group, "D-1", "The fee is 275 euros.")
    group.chair.press(group.paste(NOTES.replace("250", "300")), "Save and post minutes")
    group.wait_for(group.chair, "saved, but not posted")
    return group.wait_for(group.chair, "which wording of D-1")


@pytest.mark.parametrize(
    ("answer", "version", "fees"),
    [
        ("As recorded", 4, ["275", "275"]),
        ("As in the minutes", 4, ["300", "300"]),
        ("Keep both", 3, ["275", "300"]),
    ],
)
def test_one_press_settles_two_wordings(group, answer, version, fees):
    group.chair.press(resend_with_another_fee(group), answer)

    reply = group.wait_for(group.chair, f"everyone version {version}")
    group.chair.press(reply, "Circulate")
    group.wait_for(group.chair, "have been circulated")
    assert re.findall(r"(\d+) euros", group.minutes()[-1].body) == fees


@pytest.mark.parametrize("step", ["Circulate", "Approve"])
def test_unanswered_question_is_asked_again(group, slack, step):
    resend_with_another_fee(group)
    group.chair.command("/meeting", "minutes M-1", channel=CHANNEL)

    group.chair.press(group.wait_for(group.chair, "minutes_approve"), step)

    slack.wait_until(lambda: len(messages_with(group.chair, "which wording")) == 2)
    assert group.meeting().minutes_status is MinutesStatus.CIRCULATED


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
