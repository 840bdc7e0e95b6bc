"""Putting minutes right: Undo, Withdraw and sending corrected notes."""

from datetime import date, timedelta

import pytest

from bot.domain.actions import ActionStatus
from bot.domain.meetings import Attendance, DecisionStatus, MinutesStatus
from bot.domain.minutes import latest_version
from storage.meetings import decisions

from support.clocks import Clock, tick
from support.groups import TEAM
from support.meetings.notes_group import (
    CHANNEL,
    FIRST,
    NOTES,
    SECOND,
    block_of,
    messages_with,
    text_of,
)

# As the blocks of the channel's post have it in JSON.
POSTED = r"*Decisions*\n• *D-1* The paper is published under CC BY"

pytestmark = pytest.mark.slow


@pytest.fixture
def clock():
    return Clock(FIRST - timedelta(days=1))


def undo(group, confirmation="have been posted"):
    answer = "I've posted a correction"
    earlier = len(messages_with(group.chair, answer))
    group.chair.press(group.wait_for(group.chair, confirmation), "Undo")
    group.slack.wait_until(lambda: messages_with(group.chair, answer)[earlier:])
    reply = group.wait_for(group.chair, answer)
    tick(group.convenor)
    return reply


def open_minutes(group, person, words):
    person.command("/meeting", "minutes M-1", channel=CHANNEL)
    return group.wait_for(person, words)


def reassign(group, text):
    group.chair.command("/action", f"assign {text}", channel=CHANNEL)
    group.wait_for(group.chair, "is now assigned")


def test_undo_reverses_the_notes_corrects_and_reopens_the_preview(group, slack):
    piet = slack.person("UOTHER")
    group.save(group.paste(NOTES))
    group.wait_for(piet, "new actions")

    undo(group)

    assert {action.status for action in group.actions()} == {ActionStatus.CANCELLED}
    assert group.stored(decisions.find, 1).decision.status is DecisionStatus.REJECTED
    meeting = group.meeting()
    assert (meeting.decisions, meeting.attendance) == ((), Attendance())
    assert meeting.minutes_status is MinutesStatus.NONE
    assert [version.is_withdrawn for version in group.minutes()] == [True]
    group.wait_for(piet, "These minutes have been withdrawn")
    assert not messages_with(piet, POSTED)
    slack.wait_until(lambda: len(messages_with(piet, "Correction:")) == 2)
    private = text_of(piet.direct_messages()[-1])
    assert "Send the slides: cancelled" in private
    assert "room" not in private

    group.save(group.wait_for(group.chair, "Check the minutes"))

    assert sum(action.is_open for action in group.actions()) == 5
    assert len(group.meeting().decisions) == 1
    group.wait_for(piet, POSTED)


def test_undo_of_corrected_notes_returns_to_the_earlier_version(group, slack):
    group.save(group.paste(NOTES))
    before = [(a.title, a.owner, a.due_on) for a in group.actions()]
    group.save(group.paste(NOTES.replace("Piet to send", "Anna Kairys to send")))

    reply = undo(group, "1 updated")

    assert "version 1 applies again" in reply.text
    assert [(a.title, a.owner, a.due_on) for a in group.actions()] == before
    assert group.meeting().minutes_status is MinutesStatus.CIRCULATED
    group.wait_for(slack.person("UNEW"), "assigned to <@UOTHER>, due")


def test_old_undo_does_not_discard_later_minutes(group):
    group.save(group.paste(NOTES))
    first = group.wait_for(group.chair, "have been posted")
    group.save(group.paste(NOTES + "- Piet to pay the invoice\n"))

    group.chair.press(first, "Undo")

    group.wait_for(group.chair, "have been changed since")
    assert all(action.is_open for action in group.actions())


def test_undo_reopens_what_the_notes_reported_as_done(group):
    group.save(group.paste(NOTES))
    group.advance_to(SECOND + timedelta(hours=2))
    group.save(group.paste("Notes: A-1 done\nDecision: we go on"))

    undo(group, "1 marked as done")

    slides = group.actions()[0]
    assert (slides.status, slides.done_on) == (ActionStatus.OPEN, None)


def test_undo_cancels_a_meeting_that_the_notes_added(empty_group):
    empty_group.save(empty_group.paste(NOTES.replace("8 December", "1 December")))

    undo(empty_group)

    assert empty_group.meeting().is_cancelled


@pytest.mark.parametrize("ticks", [["records"], []])
def test_withdrawn_minutes_leave_the_channel_and_can_be_restored(group, slack, ticks):
    chair = group.chair
    piet = slack.person("UOTHER")
    group.save(group.paste(NOTES))
    piet.press(group.wait_for(piet, "new actions"), "Done", value=f"{group.sig.id}:1")
    slack.wait_until(lambda: not group.actions()[0].is_open)

    group.open(chair, open_minutes(group, chair, "minutes_withdraw"), "Withdraw")
    chair.fill({"reason": "Notes of <another> group", "records": ticks})
    assert chair.submit().errors == {}
    reply = group.wait_for(chair, "I've posted a correction")
    tick(group.convenor)

    assert ("I've kept A-1" in reply.text) is bool(ticks)
    assert group.actions()[0].status is ActionStatus.DONE
    assert group.actions()[-1].is_open is not bool(ticks)
    group.wait_for(piet, "Reason: Notes of &lt;another&gt; group")
    assert "We compared" not in text_of(open_minutes(group, piet, "Withdrawn. Here"))
    piet.command("/sig", "search licences", channel=CHANNEL)
    assert "compared" not in text_of(group.wait_for(piet, "licences"))

    chair.press(open_minutes(group, chair, "Withdrawn. Here"), "Versions")
    chair.press(group.wait_for(chair, "Withdrawn on"), "Restore")
    chair.press(group.wait_for(chair, "Restored as version 2"), "Open minutes")
    chair.press(group.wait_for(chair, "Draft (version 2)"), "Circulate")
    group.wait_for(chair, "have been circulated")
    tick(group.convenor)
    group.wait_for(piet, POSTED)

    undo(group, "have been circulated")

    assert group.meeting().minutes_status is MinutesStatus.DRAFT
    assert "We compared" in group.minutes()[-1].body


def test_resent_notes_keep_later_corrections_and_show_their_changes(group):
    chair = group.chair
    group.save(group.paste(NOTES))
    reassign(group, "A-1 Anna Kairys")
    group.open(chair, open_minutes(group, chair, "minutes_edit"), "Correct")
    name, text = next(
        (block["block_id"], block["element"]["initial_value"])
        for block in chair.view["blocks"]
        if "We compared" in block.get("element", {}).get("initial_value", "")
    )
    chair.fill({name: text.replace("open ones", "free ones")})
    assert chair.submit().errors == {}

    group.save(group.wait_for(chair, "Check the changes"), "Save changes")
    preview = group.paste(NOTES.replace("by 18 December", "by 21 December"))
    shown = block_of(preview, "Send the slides")["text"]["text"]
    group.save(preview)

    assert "Changes the due date (currently 18 December 2026)" in shown
    assert "Keeps the saved owner" in shown
    slides = group.actions()[0]
    assert (slides.owner, slides.due_on) == (f"{TEAM}.UNEW", date(2026, 12, 21))
    assert "free ones" in group.minutes()[-1].body
    assert "by 21 December" in group.minutes()[-1].body


def test_corrected_notes_keep_a_later_reassignment(group):
    group.save(group.paste(NOTES))
    reassign(group, "A-1 Anna Kairys")

    preview = group.paste(NOTES.replace("Piet to send", "Anna Tamm to send"))
    assert "Keeps the saved owner" in text_of(preview)
    group.save(preview)

    assert group.actions()[0].owner == f"{TEAM}.UNEW"


def test_correction_made_after_the_preview_is_kept(group):
    group.save(group.paste(NOTES))
    preview = group.paste(NOTES.replace("Piet to send", "Anna Tamm to send"))
    reassign(group, "A-1 Anna Kairys")

    group.save(preview)

    assert group.actions()[0].owner == f"{TEAM}.UNEW"


def test_unticked_item_stays_unticked_when_notes_are_resent(group):
    preview = group.paste(NOTES)
    group.chair.choose(preview, block_of(preview, "a room")["block_id"], [])
    group.save(preview)

    group.save(group.paste(NOTES))

    assert len(group.actions()) == 4


def test_same_words_under_two_agenda_items_stay_two_actions(group):
    fair = "# Spring fair\nACTION: Piet to get two quotes\n"
    website = "# Website\nACTION: Piet to get two quotes\n"
    group.save(group.paste(fair + website))
    group.save(group.resend(website + fair))

    assert [action.title for action in group.actions()] == [
        "Get two quotes (Spring fair)",
        "Get two quotes (Website)",
    ]
    preview = text_of(group.resend(fair))
    assert "1 item unchanged" in preview
    assert "Cancel A-2" in preview


def test_status_beneath_an_action_reaches_its_record(group):
    tasks = ["book the hall", "ask the insurer", "draft the programme"]
    notes = "".join(f"- ACTION: Piet to {task}\n  - {{}}\n" for task in tasks)
    group.save(group.paste(notes.format("New", "New", "New")))
    group.advance_to(SECOND + timedelta(hours=2))

    preview = group.paste(notes.format("Completed", "Cancelled", "Carried forward"))
    assert "Reported as cancelled" in text_of(preview)
    group.save(preview)

    assert [(action.status, action.reason) for action in group.actions()] == [
        (ActionStatus.DONE, ""),
        (ActionStatus.CANCELLED, "Cancelled in the minutes."),
        (ActionStatus.OPEN, ""),
    ]


def test_corrected_notes_reopen_and_move_an_action_and_tell_its_owner(group, slack):
    piet = slack.person("UOTHER")
    review = "## Matters arising\nACTION: Piet to send the slides"
    group.save(group.paste(NOTES))
    group.advance_to(SECOND + timedelta(hours=2))
    group.save(group.paste(f"Notes\n{review}\nCompleted.\nDecision: we go on"))
    group.wait_for(piet, "Minutes of M-2")
    assert "Completed since" in group.minutes(2)[-1].body
    done = group.actions()[0]

    later = "by 30 June 2027\nCarried forward."
    group.save(group.resend(f"Notes\n{review} {later}\nDecision: we go on", 2))

    slides = group.actions()[0]
    assert (slides.status, str(slides.due_on)) == (ActionStatus.OPEN, "2027-06-30")
    group.wait_for(piet, "reopened")
    group.wait_for(piet, "replaced by version 2")
    assert "Completed since" not in group.minutes(2)[-1].body

    undo(group, "1 reopened")

    slides = group.actions()[0]
    assert (slides.done_on, slides.due_on) == (done.done_on, done.due_on)
    assert "Completed since" in latest_version(group.minutes(2)).body


def test_owner_is_told_that_the_minutes_cancel_an_action(group, slack):
    review = "## Matters arising\nACTION: Piet to send the slides\nNo longer needed."
    group.save(group.paste(NOTES))
    group.advance_to(SECOND + timedelta(hours=2))

    group.save(group.paste(f"Notes\n{review}\nDecision: we go on"))

    group.wait_for(slack.person("UOTHER"), "Cancelled in the minutes")
