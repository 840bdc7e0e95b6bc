"""Editing the text of minutes and their lists in Slack."""

import re

import pytest

from bot.domain.meetings import MinutesStatus
from bot.domain.minutes import lists
from storage.meetings import decisions as decision_rows

from support.clocks import Clock
from support.meetings.notes_group import CHANNEL, block_of, messages_with, text_of
from support.slack.forms import field_text, input_names

pytestmark = pytest.mark.extended

NOTES = """Present: Anna Tamm

3. Fees & budget
Decision: The fee is 250 euros.
"""
FRENCH = "Decision: We go French."


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture(autouse=True)
def posted_minutes(group):
    group.save(group.paste(NOTES))


def press(group, label, answer):
    """Press a button on the minutes, and return the new message with these words."""
    chair = group.chair
    cards = len(messages_with(chair, "minutes_approve"))
    chair.command("/meeting", "minutes M-1", channel=CHANNEL)
    group.slack.wait_until(lambda: messages_with(chair, "minutes_approve")[cards:])
    card = messages_with(chair, "minutes_approve")[-1]
    if answer is None:
        return group.open(chair, card, label)
    answers = len(messages_with(chair, answer))
    chair.press(card, label)
    group.slack.wait_until(lambda: messages_with(chair, answer)[answers:])
    return messages_with(chair, answer)[-1]


def edit_notes(group, change):
    press(group, "Edit", None)
    view = group.chair.view
    texts = {name: field_text(view, name) or "" for name in input_names(view)}
    assert "D-1" not in str(texts)
    name = next(name for name in texts if texts[name].startswith("## Notes"))
    group.chair.fill({name: change(texts[name])})
    assert group.chair.submit().errors == {}
    group.wait_for(group.chair, "Saved as version")
    return group.minutes()[-1].body


def test_untouched_form_changes_nothing(group):
    def unchanged(text):
        assert "3. Fees & budget" in text
        return text

    edit_notes(group, unchanged)

    assert len(group.minutes()) == 1


@pytest.mark.parametrize(
    ("typed", "saved"),
    [
        (f"\n{FRENCH}", f"euros.  \n{FRENCH}"),
        (f"\n4. Languages\n{FRENCH}", f"euros.  \n4&#46; Languages  \n{FRENCH}"),
        (f"\n- Piet spoke\n{FRENCH}", f"euros.\n\n- Piet spoke\n\n{FRENCH}"),
        ("\n\n## Decisions\n\n- We go French.", "### Decisions\n\n- We go French."),
    ],
)
def test_typed_lines_are_kept_apart_and_offered(group, typed, saved):
    body = edit_notes(group, lambda text: text + typed)

    assert body.endswith(saved)
    assert "We go French" in text_of(group.wait_for(group.chair, "Check the changes"))


def test_edit_to_posted_minutes_is_circulated_from_its_confirmation(group):
    edit_notes(group, lambda text: text.replace("Fees", "Dues"))

    group.chair.press(group.wait_for(group.chair, "Saved as version 2"), "Circulate")

    group.wait_for(group.chair, "have been circulated")


def test_notes_that_are_typed_over_keep_their_heading(group):
    assert edit_notes(group, lambda _: FRENCH).endswith(f"## Notes\n\n{FRENCH}")


@pytest.mark.parametrize("step", ["Circulate", "Approve", "Edit lists"])
def test_unanswered_edit_is_shown_again(group, step):
    edit_notes(group, lambda text: text.replace("250", "275"))
    group.chair.press(group.wait_for(group.chair, "Check the changes"), "Not now")
    group.wait_for(group.chair, "haven't been changed")

    group.save(press(group, step, "Check the changes"), "Save changes")

    assert group.meeting().minutes_status is MinutesStatus.CIRCULATED
    assert group.minutes()[-1].body.count("275") == 2


def test_decision_is_withdrawn_from_the_list(group):
    preview = press(group, "Edit lists", "Saved by mistake?")

    group.chair.choose(preview, block_of(preview, "mistake")["block_id"], ["on"])
    group.chair.press(preview, "Save changes")

    group.wait_for(group.chair, "1 withdrawn")
    assert group.stored(decision_rows.find, 1).meeting is None


def test_uploaded_file_does_not_change_the_lists(group):
    original = group.minutes()[0].body
    text = original.replace("(adopted)", "(not adopted)").replace("Fees", "Dues")
    press(group, "Upload text", None)

    group.chair.fill({"file": [group.chair.new_file("minutes.md", text.encode())]})
    assert group.chair.submit().errors == {}

    assert "(not adopted)" in text_of(group.wait_for(group.chair, "stay as recorded"))
    assert lists.lines_of(group.minutes()[-1].body) == lists.lines_of(original)
    assert "Dues" in group.minutes()[-1].body


def test_edited_attendance_is_saved_and_restored(group):
    first = group.meeting().attendance.present
    edit_notes(group, lambda text: text.replace("Present:", "Present: Piet Sousa,"))
    group.save(group.wait_for(group.chair, "Added to the attendance"), "Save changes")
    assert group.meeting().attendance.present != first

    versions = press(group, "Versions", "Versions of the minutes")
    group.chair.press(versions, "Restore", value="1:1")

    assert "Circulate" in text_of(group.wait_for(group.chair, "Restored as version 4"))
    assert group.meeting().attendance.present == first


def test_conflict_with_corrected_notes_is_asked_about(group):
    edit_notes(group, lambda text: text.replace("Fees", "Dues"))
    chair = group.chair
    question = group.paste(NOTES.replace("Fees", "Costs").replace("250", "300"))
    assert "Which version should apply" in text_of(question)

    chair.press(question, "Use my notes")
    chair.press(group.wait_for(chair, "your notes apply"), "Keep the edits")
    chair.press(group.wait_for(chair, "the edits stay"), "Continue")
    chair.press(group.wait_for(chair, "Review changes"), "Save and post minutes")

    group.wait_for(chair, "1 updated")
    assert "Dues" in group.minutes()[-1].body
    assert group.minutes()[-1].body.count("300 euros") == 2


def test_other_changes_are_reviewed_page_by_page(group):
    long = " ".join(f"Ward {number} is ready." for number in range(60))
    group.save(group.paste(f"It was cold at noon.\n\n{NOTES}\n{long}"))
    edit_notes(group, lambda text: text.replace("cold", "warm"))
    chair = group.chair
    added = "".join(f"Guest {number} thanked us.\n\n" for number in range(6))
    chair.press(group.paste(f"{NOTES}\n{added}{long} We froze."), "Keep the edits")

    chair.press(group.wait_for(chair, "1 to 7 of 8"), "Continue")
    chair.press(group.wait_for(chair, "We froze"), "Skip")
    chair.press(group.wait_for(chair, "unless you chose otherwise"), "Back")
    chair.press(group.wait_for(chair, "1 to 7 of 8"), "Finish review")
    group.save(group.wait_for(chair, "Review changes"))

    body = group.minutes()[-1].body
    assert re.findall("warm|cold|froze|Guest 5", body) == ["warm", "Guest 5"]


def test_changes_are_shown_if_both_have_removed_a_line(group):
    group.save(group.paste(f"It was cold at noon.\n\n{NOTES}"))
    edit_notes(group, lambda text: text.replace("It was cold at noon.", ""))
    chair = group.chair

    review = group.paste(f"{NOTES}\nWe froze.")
    assert "It was cold at noon" in text_of(review)
    chair.press(review, "Skip")
    chair.press(group.wait_for(chair, "Will be skipped"), "Continue")
    chair.press(group.wait_for(chair, "Review changes"), "Review changes")
    chair.press(group.wait_for(chair, "Will be skipped"), "Apply")
    chair.press(group.wait_for(chair, "Will be applied"), "Continue")
    group.save(group.wait_for(chair, "Review changes"))

    assert re.findall("cold|froze", group.minutes()[-1].body) == ["froze"]
