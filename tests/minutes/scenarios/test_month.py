"""A month in Slack: the template, the questions, the short post and its PDF."""

import io
from datetime import timedelta

import docx
import pytest

from bot.documents import read_document

from support.clocks import Clock, tick
from support.meetings.monthly_minutes import table
from support.meetings.notes_group import FIRST, NOTES, SECOND, text_of

pytestmark = pytest.mark.slow


@pytest.fixture
def clock():
    return Clock(FIRST - timedelta(days=1))


def files(slack, ending):
    return [f for f in slack.workspace.files.values() if f.name.endswith(ending)]


def test_template_arrives_the_day_before_and_approves_the_last_minutes(group, slack):
    chair = group.chair
    group.save(group.paste(NOTES))
    group.advance_to(SECOND - timedelta(days=1))
    group.advance_to(SECOND + timedelta(hours=2))
    (template,) = files(slack, "m-2.docx")
    word = docx.Document(io.BytesIO(template.data))
    word.tables[1].cell(1, 1).text = "Yes"
    filled = io.BytesIO()
    word.save(filled)

    request = group.wait_for(chair, "Do you have notes")
    chair.press(request, "Minutes template")
    slack.wait_until(lambda: files(slack, "m-2.docx")[1:])
    group.open(chair, request, "Add notes")
    chair.fill({"file": [chair.new_file("final.docx", filled.getvalue())]})
    chair.submit()
    group.save(group.wait_for(chair, "Approve the minutes of M-1"))

    group.wait_for(chair, "I've approved the minutes of M-1")
    group.wait_for(slack.person("UOTHER"), "Approved on 12 January 2027 at M-2")


def test_post_is_short_and_its_pdf_goes_with_it(group, slack):
    group.save(group.paste(NOTES))

    post = text_of(group.wait_for(slack.person("UOTHER"), "Please check them"))
    assert "CC BY" in post
    assert "We compared" not in post
    slack.wait_until(lambda: files(slack, ".pdf"))
    text = read_document("minutes.pdf", files(slack, ".pdf")[0].data).text
    assert (text.count("We compared"), text.count("CC BY")) == (1, 1)
    group.chair.press(group.wait_for(group.chair, "Please check them"), "Read minutes")
    assert text_of(group.wait_for(group.chair, "We compared")).count("CC BY") == 1

    group.chair.press(group.wait_for(group.chair, "have been posted"), "Undo")
    group.wait_for(group.chair, "I've posted a correction")
    tick(group.convenor)
    slack.wait_until(lambda: not files(slack, ".pdf"))


def test_sentence_is_chosen_as_a_decision(group):
    chair = group.chair
    preview = group.paste("Present: Anna Tamm\n\nIt was cold. So Porto it is.")
    group.open(chair, preview, "Add an item")
    (sentence,) = chair.options("sentence", "porto")

    chair.fill({"kind": "decision", "sentence": sentence})
    chair.submit()
    group.save(group.wait_for(chair, "Save this decision"))

    assert [each.text for each in group.meeting().decisions] == ["So Porto it is"]


def test_questions_take_one_press_and_minutes_can_be_moved(group):
    chair = group.chair
    notes = "Meeting of 8 December 2026\n\n" + table("7 | Book a room | Piet | | Open")
    group.save(group.paste(notes))
    group.advance_to(SECOND + timedelta(hours=2))

    copy = group.paste(notes.replace("Book a room", "Reserve the venue"))
    chair.press(copy, "M-1, as a correction")
    chair.press(group.wait_for(chair, "Same as A-1"), "Same as A-1")
    group.save(group.wait_for(chair, "update it"))
    group.open(chair, group.wait_for(chair, "1 updated"), "Move to another meeting")
    chair.fill({"earlier": "Keep them as the minutes of M-1"})
    chair.submit()

    group.wait_for(chair, "have been moved to")
    assert [(a.meeting, a.title) for a in group.actions()] == [(1, "Reserve the venue")]


def test_agenda_of_two_short_items_is_previewed(group, slack):
    direct = slack.workspace.direct_channel("UCHAIR").id

    group.chair.say(direct, "Agenda\n1. Auditor\n2. AOB")

    assert "Auditor" in text_of(group.wait_for(group.chair, "agenda_save"))


def test_questions_are_answered_before_and_after_saving(group, slack):
    chair = group.chair
    group.save(group.paste(NOTES))
    group.advance_to(SECOND + timedelta(hours=2))
    rows = table(
        "A-1 | Send the slides | | | Shown on Monday",
        "A-2 to A-4 | Report the figures for 2026 | | | mostly",
        " | Order the signs | Kasia | | ",
    )
    preview = group.paste(f"[Write Yes or No.]\n\n{rows}")

    (piet,) = chair.options("notes_owner", "piet", target=preview)
    chair.choose(preview, "notes_owner", piet)
    group.open(chair, group.wait_for(chair, "signs · <@UOTHER>"), "Done for some…")
    chair.fill({"clusters": [group.actions()[1].owner]})
    chair.submit()
    group.save(group.wait_for(chair, "close it only for"))
    chair.press(group.wait_for(chair, "I've left out"), "Answer the questions")
    chair.press(group.wait_for(chair, "Is this finished?"), "Done")
    group.save(group.wait_for(chair, "Reported as done"))

    assert [a.number for a in group.actions() if not a.is_open] == [1, 2]
    assert group.actions()[-1].owner.endswith("UOTHER")
