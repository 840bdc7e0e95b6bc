"""Editing the text of minutes and their lists in Slack."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.meetings import MinutesStatus
from bot.domain.minutes import lists
from storage.meetings import decisions as decision_rows
from storage.minutes import records as minutes_rows
from templates.common.text import markdown_inline

from support.clocks import Clock
from support.meetings.notes_group import (
    CHANNEL,
    block_of,
    messages_with,
    text_of,
)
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


def edit_notes(group, change, answer="Check the changes"):
    press(group, "Correct", None)
    type_into_notes(group, change)
    return group.wait_for(group.chair, answer)


def corrected(group, change):
    group.save(edit_notes(group, change), "Save changes")
    return group.minutes()[-1].body


def type_into_notes(group, change):
    view = group.chair.view
    texts = {name: field_text(view, name) or "" for name in input_names(view)}
    assert "D-1" not in str(texts)
    name = next(name for name in texts if texts[name].startswith("## Notes"))
    group.chair.fill({name: change(texts[name])})
    assert group.chair.submit().errors == {}


def test_untouched_form_changes_nothing(group):
    def unchanged(text):
        assert "3. Fees & budget" in text
        return text

    edit_notes(group, unchanged, "haven't changed anything")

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
    body = corrected(group, lambda text: text + typed)

    assert body.endswith(saved)
    assert "**D-2** We go French" in body


def test_notes_that_are_typed_over_keep_their_heading(group):
    assert corrected(group, lambda _: FRENCH).endswith(f"## Notes\n\n{FRENCH}")


@pytest.mark.parametrize("step", ["Circulate again", "Approve", "Edit lists"])
def test_unanswered_edit_of_an_earlier_release_is_shown_again(group, step):
    first = group.minutes()[0]
    body = first.body.replace("250 euros.", "275 euros.")
    edit = replace(first, body=body, reason="", notes_import=None)
    with group.db.begin() as session:
        minutes_rows.add_version(session, group.meeting().id, edit)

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
    group.save(group.wait_for(group.chair, "Check the changes"), "Save changes")
    assert lists.lines_of(group.minutes()[-1].body) == lists.lines_of(original)
    assert "Dues" in group.minutes()[-1].body


def test_edited_attendance_is_saved_and_restored(group):
    first = group.meeting().attendance.present
    edit_notes(group, lambda text: text.replace("Present:", "Present: Piet Sousa,"))
    group.save(group.wait_for(group.chair, "Added to the attendance"), "Save changes")
    assert group.meeting().attendance.present != first

    versions = press(group, "Versions", "Versions of the minutes")
    group.chair.press(versions, "Restore", value="1:1")

    assert "Circulate" in text_of(group.wait_for(group.chair, "Restored as version 3"))
    assert group.meeting().attendance.present == first


def test_typed_text_survives_an_abandoned_preview_and_stays_text(group):
    typed = "<b>R&D_1</b> [a](b) | c"
    edit_notes(group, lambda text: f"{text}\n\n{typed}")
    assert len(group.minutes()) == 1

    press(group, "Correct", None)
    assert typed in str(group.chair.view)
    group.chair.submit()
    group.slack.wait_until(lambda: messages_with(group.chair, "Check the changes")[1:])
    group.save(group.wait_for(group.chair, "Check the changes"), "Save changes")

    assert group.minutes()[-1].body.endswith(markdown_inline(typed))


def test_suggestion_is_corrected_in_three_presses(group, slack):
    piet = slack.person("UOTHER")
    group.open(piet, group.wait_for(piet, "Please check them"), "Suggest a correction")
    piet.fill({"text": "It was 275."})
    piet.submit()

    group.open(group.chair, group.wait_for(group.chair, "has suggested"), "Correct")
    assert "It was 275." in str(group.chair.view)
    type_into_notes(group, lambda text: text.replace("250", "275"))
    group.save(group.wait_for(group.chair, "Check the changes"), "Save changes")

    post = text_of(group.wait_for(piet, "What has changed"))
    assert "> Decision: The fee is 275 euros." in post
    assert "250" not in post
    group.wait_for(piet, "following your suggestion")
    assert len(group.minutes()) == 2


def test_retired_button_reopens_the_preview(group, slack):
    corrected(group, lambda text: text.replace("Fees", "Dues"))
    preview = group.resend(NOTES.replace("Fees", "Costs"))
    preview.blocks[-1]["elements"][0]["action_id"] = "notes_keep_edits"

    group.chair.press(preview, "notes_keep_edits")

    slack.wait_until(lambda: messages_with(group.chair, "notes_save"))
    group.save(group.wait_for(group.chair, "aren't carried over"))
    assert "Costs" in group.minutes()[-1].body


def test_notes_without_a_date_can_be_a_new_meeting(group):
    group.advance_to(group.clock.moment + timedelta(days=9))

    group.chair.press(group.paste(FRENCH), "A new meeting on 17 December 2026")
    group.save(group.wait_for(group.chair, "saving will add one"))

    assert (len(group.minutes(1)), len(group.minutes(3))) == (1, 1)
