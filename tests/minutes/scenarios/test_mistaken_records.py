"""Removing decisions and actions that were saved from notes by mistake."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.common.permissions import Role
from bot.domain.meetings import MinutesStatus
from storage.meetings import decisions as decision_rows
from storage.minutes import records as minutes_rows

from support.clocks import Clock
from support.groups import assign_role
from support.meetings.notes_group import CHANNEL, FIRST, SECOND, text_of

pytestmark = pytest.mark.extended

FEE = "Decision: The fee is 250 euros."
NOTES = f"""Present: Anna Tamm
{FEE}
Decision: The webinar is on 5 March.
Action: Anna Tamm to book a room by 1 June 2027
Action: Piet Sousa to collect the fee by 2 June 2027
"""
REMOVE = "Remove from minutes"


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture(autouse=True)
def posted_minutes(group):
    group.save(group.paste(NOTES))


def card_of(group, ref="D-1", person=None):
    person = person or group.chair
    person.command("/decision", f"show {ref}", channel=CHANNEL)
    return group.wait_for(person, f"{ref} (adopted)")


def ask(group, text, answer):
    channel = group.slack.workspace.direct_channel(group.chair.id).id
    group.chair.say(channel, text)
    return group.wait_for(group.chair, answer)


def remove(group, card, answer="posted: 1 withdrawn"):
    group.chair.press(card, REMOVE)
    return group.wait_for(group.chair, answer)


def meeting_of(group, number=1):
    return group.stored(decision_rows.find, number).meeting


@pytest.mark.essential
def test_decision_is_removed_from_its_card(group):
    card = card_of(group)
    assert "Remove D-1?" in text_of(card)

    remove(group, card)

    body = group.minutes()[-1].body
    assert f"{FEE} (D-1 withdrawn)" in body
    assert "**D-1**" not in body
    assert [meeting_of(group, number) for number in (1, 2)] == [None, 1]
    assert [action.is_open for action in group.actions()] == [True, True]
    group.chair.command("/decision", "show D-1", channel=CHANNEL)
    assert REMOVE not in text_of(group.wait_for(group.chair, "D-1 (withdrawn)"))


def test_removed_decision_stays_out_of_resent_notes(group):
    remove(group, card_of(group))

    group.save(group.resend(f"We met online.\n{NOTES}"))

    assert "We met online." in group.minutes()[-1].body
    assert [each.meeting for each in group.stored(decision_rows.all_decisions)] == [
        None,
        1,
    ]


def test_removal_is_undone(group):
    group.chair.press(remove(group, card_of(group)), "Undo")

    group.slack.wait_until(lambda: meeting_of(group) == 1)


@pytest.mark.parametrize(
    "text",
    [
        "D-1 was not a decision, remove it",
        "the decision about the fee is wrong, it should be 50 euro",
    ],
)
def test_message_leads_to_the_card(group, text):
    remove(group, ask(group, text, "Edit wording"))

    assert meeting_of(group) is None


def test_second_press_changes_nothing(group):
    card = card_of(group)
    remove(group, card)

    remove(group, card, "D-1 (withdrawn)")

    assert len(group.minutes()) == 2


def test_member_cannot_remove_a_decision(group, slack):
    assert REMOVE not in text_of(card_of(group, person=slack.person("UMEMBER")))
    assign_role(group.db, CHANNEL, "UOTHER", Role.EDITOR, "PT")
    editor = slack.person("UOTHER")
    card = card_of(group, person=editor)
    assign_role(group.db, CHANNEL, "UOTHER", Role.MEMBER, "PT")

    editor.press(card, REMOVE)

    group.wait_for(editor, "write and correct minutes")
    assert meeting_of(group) == 1


def test_decision_in_approved_minutes_can_only_be_superseded(group):
    card = card_of(group)
    group.chair.command("/meeting", "minutes M-1", channel=CHANNEL)
    group.chair.press(group.wait_for(group.chair, "minutes_approve"), "Approve")
    group.slack.wait_until(
        lambda: group.meeting().minutes_status is MinutesStatus.APPROVED
    )

    remove(group, card, "/decision supersede D-1")

    assert meeting_of(group) == 1
    assert REMOVE not in text_of(card_of(group, "D-2"))


def test_decision_that_was_superseded_meanwhile_stays(group):
    card = card_of(group)
    group.chair.command("/decision", "supersede D-1 D-2", channel=CHANNEL)
    group.wait_for(group.chair, "now supersedes")

    remove(group, card, "D-1 (superseded)")

    assert meeting_of(group) == 1
    assert REMOVE not in text_of(card_of(group, "D-2"))


def test_decision_that_later_minutes_repeat_stays(group):
    group.advance_to(SECOND + timedelta(hours=2))
    group.save(group.resend(f"Present: Anna Tamm\n{FEE}", 2))

    remove(group, card_of(group), "can't be removed here")

    assert meeting_of(group) == 1


def test_decision_recorded_by_hand_has_no_button(group, slack):
    group.advance_to(FIRST + timedelta(days=1))
    group.chair.command("/decision", "The logo is green.", channel=CHANNEL)
    slack.wait_until(lambda: group.chair.view)
    group.chair.fill({"kind": "By the chair at M-1"})
    group.chair.submit()

    assert REMOVE not in text_of(card_of(group, "D-3"))


def test_unanswered_edit_comes_before_a_removal(group):
    first = group.minutes()[0]
    body = first.body.replace("5 March.", "9 March.")
    edit = replace(first, body=body, reason="", notes_import=None)
    with group.db.begin() as session:
        minutes_rows.add_version(session, group.meeting().id, edit)

    remove(group, card_of(group), "haven't removed D-1")

    group.wait_for(group.chair, "Check the changes")
    assert meeting_of(group) == 1


def test_two_mistaken_actions_are_cancelled_together(group):
    text = "A-1 and A-2 are not real actions, please delete them"

    group.chair.press(ask(group, text, "Cancel A-1, A-2"), "Yes")

    group.slack.wait_until(lambda: not any(each.is_open for each in group.actions()))
    assert {each.reason for each in group.actions()} == {"not real actions"}


def test_mistaken_actions_are_cancelled_by_their_words(group):
    text = "delete the tasks about the room and the fee, they were saved by mistake"

    group.chair.press(ask(group, text, "“Book a room” and “Collect the fee”"), "Yes")

    group.slack.wait_until(lambda: not any(each.is_open for each in group.actions()))
