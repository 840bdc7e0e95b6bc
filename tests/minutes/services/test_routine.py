"""Plain sentences are ticked, and the preview asks what the notes leave open."""

from datetime import date

import pytest

from bot.domain.minutes.answers import WHO_CAME
from bot.domain.minutes.drafts import FIRST_TO_REVIEW
from bot.services.minutes.notes import answers, drafts
from templates.minutes import document
from templates.minutes.routine import skipped_after_saving

from support.databases import stored
from support.meetings.monthly_minutes import (
    after,
    after_first_minutes,
    owner_of,
    shown,
    table,
    write,
)
from support.meetings.saved_notes import NAMES

pytestmark = pytest.mark.extended

ROWS = (
    "1 | Book a room | Anna Tamm | 1 February 2027 | Open",
    "2 | Send the logos | All | 1 July 2027 | Open",
)
NOTES = "Present: Anna Tamm\n\nWe had a long talk about the paper.\n\n"
PIET = "T0PLAYGROUND.UOTHER"


@pytest.fixture
def group(database):
    return after_first_minutes(database, table(*ROWS))


def filled_in(group, status="Open", comment=""):
    text = write(write(group.template(2), "Lisbon", 2, "X"), "Minutes of M-1", 1, "Yes")
    return write(write(text, "A-1", 4, status), "A-1", 5, comment)


def test_members_tasks_and_agreements_are_ticked(group):
    cases = {
        "Piet to write the introduction by 31 Aug": ["Write the introduction"],
        "It is late. Piet will call the printer.": ["Call the printer"],
        "All to read the draft.": ["Read the draft"],
        "Lisbon to host the workshop.": ["Host the workshop"],
        "Website: Piet to update it.": ["Update it (Website)"],
        "It is cheap. Agreed to print 200 copies.": ["Agreed to print 200 copies"],
        "2. Open actions\nPiet to pay the bill by 30 May.": ["Pay the bill"],
        "2. Open actions\nPiet to pay the bill.": [],
        "Piet drafts the letter by 24/5.": ["Draft the letter"],
        "Piet sent an offer that expires by 24/5.": [],
        "It is dear. Decided not to buy a van.": ["Decided not to buy a van"],
        "The white paper was approved.": ["The white paper was approved"],
        "The group agreed to keep it open until 15 May.": [
            "The group agreed to keep it open until 15 May"
        ],
        "The group settled on a target of 30%.": [
            "The group settled on a target of 30%"
        ],
        "Piet volunteered to write the note by 3 May.": ["Write the note"],
        "Piet -> set up the webinar (10 May)": ["Set up the webinar"],
        "Piet could write the note by 3 May.": [],
        "Piet should write the note by 3 May, maybe.": [],
        "Action: Survey Launch: Send the survey. (Piet)": ["Send the survey"],
        "Action: Survey launch: Send the survey. (Piet)": ["Send the survey"],
        "Action: Survey for nurses: Send the survey. (Piet)": [
            "Survey for nurses: Send the survey"
        ],
        "Piet suggested a van, and everyone agreed.": [
            "Piet suggested a van, and everyone agreed"
        ],
        "Piet said it was late, and everyone agreed.": [],
        "Jo proposed a van, and the team agreed.": [
            "Jo proposed a van, and the team agreed"
        ],
        "It is far, so we go for a webinar.": ["It is far, so we go for a webinar"],
        "Action: Legal Check: Ask a lawyer about fees. (Piet)": [
            "Legal Check: Ask a lawyer about fees"
        ],
        "Action: Porto Visit: Book a large bus (Piet)": [
            "Porto Visit: Book a large bus"
        ],
        "Piet will be away.": [],
        "Piet will probably call the printer.": [],
        "If it rains, Piet will order a tent.": [],
        "Piet wird vom Vorstand informiert.": [],
        "Piet will das nicht, und Anna ist dagegen.": [],
        "I will call the printer.": ["Call the printer"],
        "I send budget by Friday": ["Send budget"],
        "I look forward to it.": [],
        "Action: Piet books the hotel": ["Book the hotel"],
        "Action: Piet makes a model NDA for 22/03": ["Make a model NDA"],
        "Action: Flyer: Prepare a flyer. (Piet)": ["Prepare a flyer"],
        "Action: Cover Photo: Choose a cover photo. (Piet)": ["Choose a cover photo"],
        "Action: Flyer: Prepare it. (Piet)": ["Flyer: Prepare it"],
        "The group will meet again on 8 March.": [],
        "Piet will write the note until 22.03.": ["Write the note"],
        "- I will write the note till 22.03.": ["Write the note"],
        "Ok to send the draft.": [],
        "Quentin will call the printer.": [],
        "~~Piet to call the printer~~": [],
        "Piet will ring round for a printer.\n\nAction: Piet to get printer quotes": [
            "Get printer quotes"
        ],
    }
    for text, expected in cases.items():
        items = group.preview(2, NOTES + text).draft.items
        assert [item.text for item in items if item.selected] == expected, text


def test_ticked_action_is_done_through_a_resend_and_a_correction(group):
    group.save(2, NOTES, {FIRST_TO_REVIEW: True})
    assert group.statuses() == ["done", "open", "open"]

    assert "Which of these" not in group.save(2, f"{NOTES}It rained.")
    group.confirm(group.correct(2, "rained", "snowed"))

    assert group.statuses() == ["done", "open", "open"]
    assert "1 February 2027 | Done" in group.printed(2)


def test_undo_reopens_what_was_ticked_for_all_clusters(group):
    group.save(2, f"{NOTES}The logos are in.", {FIRST_TO_REVIEW + 1: True})
    assert group.statuses() == ["open", "done", "done"]

    group.undo(2)

    assert group.statuses() == ["open"] * 3


def test_list_leaves_out_mentioned_and_later_actions(group):
    group.save(3, "Action: Piet to call the printer")

    text = f"{NOTES}A-1 done\n\nThe printer was friendly."
    assert not group.preview(2, text).draft.to_review

    draft = group.preview(2, f"{text} The logos are in.").draft

    assert [item.numbers for item in draft.to_review] == [(2, 3)]


@pytest.mark.parametrize(("choice", "is_approved"), [("yes", True), ("no", False)])
def test_last_minutes_are_asked_about_once(group, choice, is_approved):
    view = group.preview(2, f"{NOTES}Approved, no comments.")
    assert "Were the minutes of M-1 approved?" in shown(view)

    group.confirm(group.reply(view, choice))

    assert bool(group.record(1).approval) == is_approved
    assert ("approved the minutes of M-1" in group.printed(2)) == is_approved
    assert not group.preview(2, NOTES).draft.open_rows


@pytest.mark.essential
def test_only_an_incomplete_template_raises_questions(group):
    refused = write(filled_in(group), "Minutes of M-1", 1, "No")
    for text in (filled_in(group), refused):
        assert ":grey_question:" not in shown(group.preview(2, text))

    draft = group.preview(2, group.template(2)).draft

    assert [row.subject for row in draft.open_rows.values()] == [
        WHO_CAME.subject,
        "M-1",
    ]
    assert [item.numbers for item in draft.to_review] == [(1,)]


@pytest.mark.parametrize("status", ["", "Open"])
@pytest.mark.parametrize(
    ("comment", "choice", "owner", "due"),
    [
        ("postponed to end of May", "yes", "Anna Tamm", date(2027, 5, 31)),
        ("postponed to end of May", "no", "Anna Tamm", date(2027, 2, 1)),
        ("Piet takes over from Anna", "yes", "Piet Sousa", date(2027, 2, 1)),
        ("Piet is taking this over", "yes", "Piet Sousa", date(2027, 2, 1)),
        ("Over to Piet", "yes", "Piet Sousa", date(2027, 2, 1)),
        ("Waiting for Piet", "no", "Anna Tamm", date(2027, 2, 1)),
    ],
)
def test_date_or_member_in_a_comment_is_a_question(
    group, status, comment, choice, *, owner, due
):
    text = filled_in(group, status, comment)

    assert not group.confirm(group.reply(group.preview(2, text), choice)).unanswered
    assert ":grey_question:" not in group.save(2, text)

    action = group.actions()[0]
    assert (owner_of(action), action.due_on) == (owner, due)


@pytest.mark.parametrize(
    ("status", "comment"),
    [
        ("", "No answer yet"),
        ("", "is running"),
        ("", "Anna says she is at a good point"),
        ("", "One price received, second follows"),
        ("Open", "Anna asked on 3 February, and 2 hotels may be free"),
        ("Done", "Piet helped; it is booked for 3 May"),
    ],
)
def test_other_comments_are_no_question(group, status, comment):
    view = group.preview(2, filled_in(group, status, comment))

    assert ":grey_question:" not in shown(view)


def test_nickname_is_remembered_from_an_edited_item(group):
    view = group.preview(2, "Action: Pepe to call the printer")
    group.confirm(group.edit_item(view, owners=[PIET]))

    (item,) = group.preview(3, "Action: Pepe to order the signs").draft.items

    assert item.owners == (PIET,)


@pytest.mark.essential
def test_suggestion_is_overlooked_until_it_is_touched_or_saved(group):
    text = f"{NOTES}Quentin will call the printer."
    draft = group.preview(2, text).draft
    assert draft.with_ticks({0: False}).overlooked

    for is_ticked in (True, False):
        view = group.do(drafts.tick, token=draft.token, ticks={0: is_ticked})
    assert not view.draft.overlooked

    group.confirm(view)
    assert not group.preview(2, text).draft.overlooked


@pytest.mark.parametrize(
    ("sentence", "owner", "month"),
    [
        ("Piet will take over the room from Anna.", "Piet Sousa", 2),
        ("Zora said that Piet is taking over the room.", "Piet Sousa", 2),
        ("No room yet. Piet asked us to postpone it to 1 March.", "Anna Tamm", 3),
    ],
)
def test_change_in_prose_is_a_question(group, sentence, owner, month):
    group.confirm(group.reply(group.preview(2, NOTES + sentence), "yes"))
    group.save(2, NOTES + sentence)

    room, *others = group.actions()
    assert (owner_of(room), room.due_on.month, len(others)) == (owner, month, 2)


def test_action_can_be_ticked_once_its_question_is_answered_with_no(group):
    view = group.preview(2, f"{NOTES}The room is booked, but pushed to 1 March.")

    group.confirm(group.reply(view, "no"), {FIRST_TO_REVIEW: True})

    assert group.statuses()[0] == "done"


def test_routine_lines_make_no_new_records(group):
    text = (
        "Present: Anna Tamm (chair)\nApologies: Piet\n\n"
        "1. Minutes of 12 January\nAdopted without changes.\n\n"
        "2. Action list\n- The booking of the room is finished, with thanks to Anna.\n"
        "- Logos to the printer: postponed to 22 July.\n\n"
        "3. Closing\nNext meeting is moved to 19 March. The group will meet again then."
    )

    draft = group.preview(2, text).draft

    assert not any(item.is_untouched for item in draft.items)
    new = [item for item in draft.items if not (item.numbers or item.is_done)]
    assert not [item.text for item in new if item.selected or item.questions]


def test_rough_apologies_and_deadlines_are_read(group):
    text = (
        "Assistants: Anna Tamm. Apols Piet\n\nAction: Piet: flyer for the 22 of March"
    )

    draft = group.preview(2, text).draft

    assert draft.attendance.apologies == ("pt",)
    assert draft.items[0].due == date(2027, 3, 22)


def test_members_deadline_in_other_words_is_ticked_or_asked_about(group):
    cases = {
        "Piet checks the funding until end of March.": 1,
        "-> Piet: foresee a sandwich lunch (deadline 5/03)": 1,
        "- contact with the port - Piet, deadline 15.03": 1,
        "It is late. Agreed Lisbon leads the bid.": 1,
        "- Piet checks if Porto can be the pilot site (before 1 June)": 1,
        "Piet is away until 15 March.": 0,
        "Piet said that bids must arrive by 15 March.": 0,
        "The group will meet on 8 March.": 0,
        "Anna has no time, and Piet agreed to take over the room.": 0,
    }
    for text, expected in cases.items():
        items = group.preview(2, NOTES + text).draft.items
        new = [item for item in items if not item.numbers]
        assert sum(i.selected or i.is_untouched for i in new) == expected, text


def test_next_meeting_is_a_question_if_the_notes_may_change_it(group):
    cases = {
        "No meeting in March.": True,
        "No meeting in August.": False,
        "No meetings in February or March.": True,
        "No meeting until August.": True,
        "The meeting on 12.03. is cancelled.": True,
        "We agreed to move the next meeting.": True,
        "The budget was postponed to the next meeting.": False,
    }
    for text, is_asked in cases.items():
        preview = shown(group.preview(2, NOTES + text))
        assert ("Is M-3 on 12 March 2027 the next" in preview) == is_asked, text


def test_later_meeting_that_the_notes_skip_can_be_cancelled(group):
    for text, is_offered in {
        "No meeting in April.": True,
        "No meetings in March and April.": True,
        "No meeting in March, in April we meet in Porto.": False,
        "No meeting in March, April is in Porto.": False,
        "No meeting in May.": False,
        "The April meeting is cancelled because of the fair.": True,
        "The meeting in April has been cancelled.": True,
        "We skip the April meeting.": True,
        "The April meeting is not cancelled.": False,
        "We will not cancel the April meeting.": False,
        "We may cancel the April meeting.": False,
    }.items():
        preview = shown(group.preview(2, NOTES + text))
        assert ("Cancel M-4" in preview) == is_offered, text


def test_saving_names_the_skipped_meetings_that_are_still_scheduled(group):
    result = group.confirm(group.preview(2, f"{NOTES}No meeting in March or April."))

    first, second = (str(each.content()) for each in skipped_after_saving(result))
    assert "/meeting cancel M-3" in first
    assert "/meeting cancel M-4" in second


@pytest.mark.parametrize(
    ("months", "announced"), [("March", ["12 April 2027."]), ("March or April", [])]
)
def test_minutes_do_not_announce_a_meeting_that_they_call_off(group, months, announced):
    group.save(2, f"{NOTES}No meeting in {months}.")

    assert group.printed(2).split("The next meeting is on ")[1:] == announced


def test_lack_of_something_else_calls_off_no_meeting(group):
    group.save(2, f"{NOTES}We move the meeting online, as there is no room in March.")

    assert "The next meeting is on 12 March 2027." in group.printed(2)


def test_notes_without_an_agenda_are_not_other_business(group):
    stored.delete(group.database, "agenda_item")
    group.save(2, after(filled_in(group), "Notes", "We compared the halls."))

    assert "## Discussion" in group.printed(2)


@pytest.mark.parametrize("comment", ["Booked on Monday", "sent", "OK", "It is ready"])
def test_comment_that_may_report_completion_is_a_question(group, comment):
    assert ":grey_question:" in shown(group.preview(2, filled_in(group, "", comment)))


def test_list_of_finished_numbers_makes_no_new_action(group):
    draft = group.preview(2, f"{NOTES}Actions: A-1 done, A-2 done, photos all in").draft

    assert [item.is_done for item in draft.items] == [True, True]


def test_speakers_are_offered_as_present(group):
    cases = {"Piet explained the plan.": ("pt",), "We asked whether Piet agreed.": ()}
    for text, clusters in cases.items():
        expected = group.preview(2, f"{text}\nDecision: Buy a van").draft.expected
        assert expected.present[:1] == clusters


def test_reports_in_one_paragraph_are_separate(group):
    text = f"{NOTES}2. Open actions\nBook a room is done. Send the logos is done."

    items = group.preview(2, text).draft.items

    assert [item.numbers for item in items] == [(1,), (2, 3)]


def test_plain_statement_approves_the_last_minutes(group):
    month = f"{group.record(1).meeting.starts_local:%B}"
    cases = {
        f"The {month} minutes were approved.": True,
        f"{month} minutes ok. We went on.": True,
        "- Previous minutes approved, no comments": True,
        "1. Minutes of M-1: approved": True,
        "The July minutes were approved.": False,
        "The minutes of M-7 were approved.": False,
        "The minutes were not approved.": False,
        "No minutes were approved.": False,
        "Minutes to be approved": False,
        "Minutes approved?": False,
        "~~Minutes approved~~": False,
        "Approval of the minutes": False,
        "The board's minutes were approved.": False,
    }
    for text, is_approved in cases.items():
        draft = group.preview(2, NOTES + text).draft
        assert [each.selected for each in draft.approvals] == [is_approved], text
        assert bool(draft.open_rows) != is_approved, text
        assert not (is_approved and draft.items), text


@pytest.mark.essential
def test_action_that_is_reported_as_done_starts_ticked(group):
    cases = {
        "Anna found a room, done.": True,
        "Anna confirmed that the room has been booked.": True,
        "The room booking is complete. It was cheap.": True,
        "Anna reported that she booked the room.": True,
        "Anna booked the room on Monday.": True,
        "Venue: Anna and Piet completed the room booking.": True,
        "Anna booked a table in the room.": False,
        "Anna asked the hotel to have the room booked.": False,
        "Anna asked for confirmation that the room is booked.": False,
        "Anna visited the room.": False,
        "The room has not been booked.": False,
        "The room hasn't been booked.": False,
        "Nobody has booked the room.": False,
        "Anna asked whether the room has been booked.": False,
        "We start when the room is booked.": False,
        "The room should have been booked.": False,
        "The room is booked, but only for the morning.": False,
        "The room has been cleaned.": False,
        "The room is closed.": False,
        "Anna wants to get the room done.": False,
        "Anna sees that the room is booked by Friday.": False,
        "The flyer is done, the room comes later.": False,
        "The logos are done.": False,  # perhaps not by every cluster
    }
    for text, is_done in cases.items():
        listed = group.preview(2, NOTES + text).draft.to_review
        assert any(item.selected for item in listed) == is_done, text


def test_asking_finishes_a_task_to_ask(group):
    group.save(2, "Action: Piet to ask the officer about travel funding")
    text = f"{NOTES}Piet asked the officer about travel funding, answer is yes"

    listed = group.preview(3, text).draft.to_review

    assert [item.numbers for item in listed if item.selected] == [(4,)]


def test_report_need_not_repeat_the_deadline(group):
    group.save(2, "Action: Piet to list the operators by next meeting")

    listed = group.preview(3, f"{NOTES}The operator list is complete.").draft.to_review

    assert [item.numbers for item in listed if item.selected] == [(4,)]


@pytest.mark.parametrize("heading", ["", "2. Open actions\n"])
def test_handover_in_the_present_tense_is_no_new_action(group, heading):
    text = f"{NOTES}{heading}Piet takes over the room, by 15 March."

    items = group.preview(2, text).draft.items

    assert [i.numbers for i in items if i.selected or i.is_untouched or i.is_asked] == [
        (1,)
    ]


def test_report_in_a_review_is_only_ticked(group):
    draft = group.preview(2, f"{NOTES}2. Open actions\nRoom is done.").draft

    assert not draft.items
    assert draft.unmentioned[FIRST_TO_REVIEW].selected


def test_short_report_must_name_what_the_task_produces(group):
    group.save(
        2, "Action: Piet to translate the guide of the port into Polish by 1 May"
    )
    cases = {
        "Guide done. It rained.": True,
        "1) Actions\nGuide done. It rained.": True,
        "Old actions\n- Polish translation is done": True,
        "Piet has finished the translation.": True,
        "The ports guide is done.": True,
        "- guide is finished, thanks Piet": True,
        "Actions review\nGuide done, 12 pages. Photos not sent yet.": True,
        "Guide done, in part.": False,
        "Port done.": False,
        "The Danish guide is done.": False,
        "Piet probably has finished the translation.": False,
    }
    for text, is_done in cases.items():
        draft = group.preview(3, NOTES + text).draft
        assert any(item.selected for item in draft.to_review) == is_done, text
        assert not draft.items, text


@pytest.mark.parametrize(
    ("text", "status"),
    [
        ("The room is no longer needed, we drop it.", "cancelled"),
        ("We drop the room, no longer needed.", "cancelled"),
        ("The room was cancelled.", "open"),
        ("The price of the room has dropped.", "open"),
        ("If the room is no longer needed, we drop it.", "open"),
    ],
)
def test_action_that_is_no_longer_needed_is_dropped(group, text, status):
    group.save(2, NOTES + text)

    assert group.statuses()[0] == status


def test_postponement_is_not_offered_as_an_action_too(group):
    text = f"{NOTES}Old actions\n- Room: not ready yet, new deadline 31 May"

    assert [item.numbers for item in group.preview(2, text).draft.items] == [(1,)]


@pytest.mark.parametrize("line", ["There: Piet, Anna", "Piet, Anna, Jo were there"])
def test_there_marks_attendees(group, line):
    assert group.preview(2, f"{line}\nIt rained.").draft.attendance.present


def test_irregular_verbs_report_finished_work(group):
    group.save(
        2,
        "Action: Piet to write the foreword\nAction: Piet to proofread the full draft",
    )

    text = f"{NOTES}Piet has proofread the draft. Foreword is written."

    assert sum(item.selected for item in group.preview(3, text).draft.to_review) == 2


def test_people_excused_after_the_list_are_not_present(group):
    found = group.preview(
        2, "Present: Anna, Jo. Piet and Eva excused."
    ).draft.attendance

    assert (len(found.present), len(found.apologies)) == (1, 1)


@pytest.mark.parametrize("words", ["noted that it rains", "raised concerns"])
def test_anyone_who_spoke_is_expected(group, words):
    assert group.preview(2, f"Piet {words}.").draft.expected.present


def test_decision_beside_a_report_is_still_offered(group):
    draft = group.preview(2, f"{NOTES}Room done, and they agreed to go early.").draft

    assert [item.is_decision for item in draft.overlooked.values()] == [True]


def test_progress_report_in_a_list_of_actions_is_no_new_action(group):
    cases = {
        "registration page is live, thanks Piet": 0,
        "flyer not done yet": 0,
        "the quotes haven't arrived": 0,
        "Piet has called the printer": 0,
        "check whether the flyer is ready": 1,
        "flyer for the fair": 1,
        "the flyer is to be printed": 1,
        "a flyer is needed": 1,
        "the website is broken - Piet": 1,
        "Piet has to call the printer": 1,
        "Piet has agreed to call the printer": 1,
        "Piet has called, and will order the flyer": 1,
        "Piet drafted the survey for buyers and shared it last week.": 0,
        "Piet got one quote for translating the survey, waiting for the second.": 0,
        "Survey: Piet sent it to the board.": 0,
        "Piet is still waiting for an offer": 0,
        "We discussed Anna's summary of the EU procurement rules, not finished yet": 0,
        "Contact list: no news from Piet.": 0,
        "Contact list not done yet, sorry.": 0,
        "Tender templates: still one region missing.": 0,
        "Piet offered to call the printer": 1,
        "Piet volunteered for the flyer": 1,
        "Piet called the printer and will order the flyer": 1,
        "Piet sent the draft, please comment": 1,
        "Piet wrote the article, it was published on Monday": 0,
        "Piet asked the officer about funding, answer is yes": 0,
        "Piet asked the officer about funding, still open": 0,
        "Piet to ask the officer about funding, still open": 1,
        "Piet is working on the case studies, two are ready": 0,
        "Piet is working on the flyer, due 3 May": 1,
        "Piet asked Anna to call the printer": 1,
        "Piet read chapter 2": 1,
        "Piet send the flyer": 1,
        "Piet: revised budget": 1,
        "Piet revised budget by 3 May": 1,
        "Contact the printer, no news so far": 1,
        "Ask why the logo is still missing": 1,
        "flyer still to be printed": 1,
        "Revised budget for the fair": 1,
    }
    for line, count in cases.items():
        items = group.preview(2, f"{NOTES}Actions\n- {line}").draft.items
        assert sum(item.selected for item in items) == count, line


def test_report_on_all_clusters_leaves_their_action_on_the_checklist(group):
    draft = group.preview(2, f"{NOTES}Actions\n- everyone has sent their logos").draft

    assert not draft.items
    assert (2, 3) in [item.numbers for item in draft.unmentioned.values()]


def test_need_for_more_time_is_a_postponement(group):
    text = f"{NOTES}Actions\n- room not done yet, Anna needs until 31 May"

    group.confirm(group.reply(group.preview(2, text), "yes"))

    room, *logos = group.actions()
    assert (room.due_on, len(logos)) == (date(2027, 5, 31), 2)


@pytest.mark.parametrize(("ending", "owners"), [(" from Anna", 2), ("", 1)])
def test_handover_from_one_owner_keeps_the_other(group, ending, owners):
    group.save(2, "Action: Anna and Zora to brief the speaker")

    preview = group.preview(3, f"{NOTES}Piet takes over the speaker briefing{ending}.")

    new = preview.draft.items[0].owners
    assert (new[0], len(new)) == (PIET, owners)


def test_work_reported_under_actions_is_done_without_a_question(group):
    group.save(2, "Action: Piet to draft the survey for hospital buyers")
    report = "Piet drafted the survey for hospital buyers and shared it last week."

    view = group.preview(3, f"{NOTES}Actions\n- {report}")

    assert not view.draft.items
    group.confirm(view)
    assert list(group.statuses())[-1] == "done"


def test_open_question_about_a_handover_can_be_answered_after_saving(group):
    text = f"{NOTES}Piet takes over the room, hopefully by 4 June."
    group.confirm(group.reply(group.preview(2, text), "yes"))
    options = {"names": NAMES, "compose": document.compose}
    revision = group.record(2).revision

    draft = group.do(answers.resume, number=2, revision=revision, **options)
    group.confirm(group.reply(group.do(drafts.store, draft=draft), "yes"))

    room, *logos = group.actions()
    assert (room.owner, room.due_on, len(logos)) == (PIET, date(2027, 6, 4), 2)


def test_linked_action_ticked_as_done_stays_done_when_notes_are_resent(group):
    text = f"{NOTES}Actions\n- room booking with the hotel"
    view = group.answer(group.preview(2, text), 0, 1)
    (at,) = (at for at, item in view.draft.unmentioned.items() if not item.is_copy)
    group.confirm(view, {at: True})

    assert "Reopen" not in group.save(2, f"{text}\n- Piet to order lunch")
    assert next(iter(group.statuses())) == "done"


def test_found_reports_finished_work(group):
    group.save(2, "Action: Piet to find a speaker")

    draft = group.preview(3, f"{NOTES}Piet has found a speaker in Graz.").draft

    assert [item.numbers for item in draft.to_review if item.selected] == [(4,)]


def test_day_of_finished_work_is_no_new_due_date(group):
    preview = shown(group.preview(2, filled_in(group, "", "Booked it on Friday")))

    assert "Is this finished?" in preview
    assert "now due" not in preview


def test_new_attempt_by_a_date_is_a_postponement(group):
    text = f"{NOTES}Anna has not yet got the room and will try again by May 12."

    assert group.preview(2, text).draft.items[0].due == date(2027, 5, 12)


def test_terse_report_ticks_an_action_with_a_longer_title(group):
    group.save(2, "Action: Piet to find a speaker for the MDR webinar")

    draft = group.preview(3, f"{NOTES}Actions\n- Piet found a speaker, done").draft

    assert not draft.items
    assert [item.numbers for item in draft.to_review if item.selected] == [(4,)]


def test_action_that_a_line_is_linked_to_can_still_be_ticked_as_done(group):
    token = group.preview(2, f"{NOTES}Actions\n- logos all in").draft.token

    view = group.do(drafts.choose_link, token=token, index=0, number=2)

    (at,) = (at for at, item in view.draft.unmentioned.items() if item.is_copy)
    group.confirm(view, {at: True})
    assert list(group.statuses()) == ["open", "done", "done"]
    group.undo(2)
    assert set(group.statuses()) == {"open"}


def test_task_after_a_report_is_titled_without_the_report(group):
    cases = {
        "Piet got a quote and will order lunch": "Order lunch",
        "Piet has called, and will order the flyer by 3 May": "Order the flyer",
        "Anna called the printer and Piet will order the flyer": "Order the flyer",
        "Piet wrote a flyer and will print it": "Piet wrote a flyer and will print it",
        "Piet offered to call and will pay": "Call and will pay",
    }
    for line, title in cases.items():
        (item,) = group.preview(2, f"{NOTES}Actions\n- {line}").draft.items
        assert (item.text, item.owners, item.selected) == (title, (PIET,), True)


def test_work_in_progress_is_suggested_unless_it_is_an_open_action(group):
    text = (
        f"{NOTES}Actions\n- Piet is working on the flyer\n- Anna is working on the room"
    )

    draft = group.preview(2, text).draft

    assert [item.text for item in draft.items] == ["Piet is working on the flyer"]
    assert len(draft.overlooked) == 1


def test_report_in_only_the_words_of_an_action_ticks_it(group):
    group.save(2, "Action: Piet to order lunch for the spring workshop")

    draft = group.preview(3, f"{NOTES}Actions\n- Lunch is ordered").draft

    assert not draft.items
    assert [item.numbers for item in draft.to_review if item.selected] == [(4,)]


def test_one_absence_counts_for_a_cluster_only_if_it_has_no_one_else(group):
    cases = {
        "Everybody was there except Piet, who is sick.": (("ee",), ()),
        "Everybody was there except Anna, who is sick.": ((), ()),
        "Piet sent his apologies.": ((), ("pt",)),
        "Anna sent her apologies.": ((), ()),
    }
    for notes, expected in cases.items():
        attendance = group.preview(2, notes).draft.attendance

        assert (attendance.present, attendance.apologies) == expected, notes


def test_list_of_those_present_may_be_all(group):
    cases = {
        "Present: all": (("ee", "pt"), ()),
        "Present: all present": (("ee", "pt"), ()),
        "**Attendees:** everyone\nApologies: Piet": (("ee",), ("pt",)),
        "Present: everyone but Piet": (("ee",), ()),
        "Present: all clusters except Portugal": (("ee",), ()),
        "Everybody was there except Estonia.": (("pt",), ()),
        "Present: all except Anna": ((), ()),
        "present: all except piet": (("ee",), ()),
        "Present: everyone\nAbsent: Piet": ((), ()),
        "Present: everyone\nAbsent: none": (("ee", "pt"), ()),
        "Participants: all SMEs in the region": ((), ()),
    }
    for notes, expected in cases.items():
        attendance = group.preview(2, notes).draft.attendance

        assert (attendance.present, attendance.apologies) == expected, notes


def test_who_was_there_is_no_task(group):
    assert not group.preview(2, "anna and me there, piet sorry, sick").draft.items


def test_task_for_a_meeting_needs_no_article(group):
    draft = group.preview(2, "Anna will draft the agenda for April meeting.").draft

    assert [str(item.due) for item in draft.items] == ["2027-04-12"]


def test_open_or_earlier_decision_is_not_suggested(group):
    for sentence in (
        "We have not decided on the venue yet.",
        "We did not agree on the logo.",
        "We couldn't agree on a date.",
        "We will decide on the budget next time.",
        "We still have to agree on the licence.",
        "We need to decide who leads the bid.",
        "We decided not to decide on the hotel today.",
        "Last time we agreed to meet monthly.",
    ):
        draft = group.preview(2, f"Present: Anna\n\n{sentence}").draft

        assert not draft.overlooked, sentence
        assert not any(item.selected for item in draft.items), sentence


def test_decision_may_mention_what_others_decide(group):
    for sentence in (
        "We decided that each cluster will decide on its own fee.",
        "We decided to drop the hotel, as it did not agree to our price.",
    ):
        (item,) = group.preview(2, f"Present: Anna\n\n{sentence}").draft.items

        assert item.selected, sentence


def test_members_who_are_named_at_the_top_are_expected(group):
    cases = {
        "Anna, Piet and I met on Teams today.": ("ee", "pt"),
        "Teams call with Anna and Piet, 12 February": ("ee", "pt"),
        "February notes\n\nIn the call: Piet, Anna": ("pt", "ee"),
        "Anna and Piet will book the room.": (),
        "Absent: Anna, Piet": (),
        "Anna and Piet were ill.": (),
    }
    for notes, expected in cases.items():
        draft = group.preview(2, notes).draft

        assert not draft.attendance.present, notes
        assert set(draft.expected.present) == set(expected), notes


def test_nearly_finished_action_is_not_ticked(group):
    for status in ("as good as", "practically", "more or less", "90%"):
        notes = f"Present: Anna\n\nThe registration page is {status} done."
        draft = group.preview(2, notes).draft

        assert not any(item.selected for item in draft.to_review), status
        assert draft.to_review


def test_task_to_ask_someone_keeps_its_subject(group):
    notes = "GDPR for wound photos - Piet will ask their lawyer within two weeks."

    (item,) = group.preview(2, f"Present: Anna\n\n{notes}").draft.items

    assert item.text == "Ask their lawyer (GDPR for wound photos)"


def test_new_task_without_an_owner_raises_a_question(group):
    view = group.preview(2, f"{NOTES}Actions\n- Update the website")

    assert r"*Who will do this?*\n“Update the website”" in shown(view)
    group.confirm(view)
    assert group.actions()[-1].title == "Update the website"


def test_answer_that_a_task_has_no_owner_yet_is_remembered(group):
    text = f"{NOTES}Actions\n- Update the website"

    group.confirm(group.reply(group.preview(2, text), "yes"))

    resent = group.preview(2, f"{text}\n- Piet to order lunch")
    assert "Who will do this?" not in shown(resent)


def test_comment_that_work_has_not_started_raises_no_question(group):
    preview = shown(group.preview(2, filled_in(group, "", "not started")))

    assert "Is this finished?" not in preview


@pytest.mark.parametrize(
    "notes",
    [
        "Thank you for joining today (Anna, Piet and myself). It rained.",
        "Meeting 9 Feb - Anna, Piet, me\n\nIt rained.",
        "Call on 9 February with Anna, Piet, Zora\n\nIt rained.",
    ],
)
def test_list_of_people_in_the_opening_states_who_came(group, notes):
    assert group.preview(2, notes).draft.attendance.present == ("ee", "pt")


@pytest.mark.parametrize(
    "notes",
    [
        "Good to see Anna and Piet today.",
        "Piet offered to chair the group next year, we vote in January.",
        "Piet offered to host the workshop in June, but no decision was taken.",
    ],
)
def test_saving_suggests_no_task_for_a_courtesy_or_an_open_offer(group, notes):
    draft = group.preview(2, notes).draft

    assert not draft.overlooked
    assert not any(item.selected for item in draft.items)


def test_it_in_a_decision_keeps_the_sentence_before_it(group):
    notes = "## White paper\n\nThe second chapter is too long. We agreed to cut it."

    [decision] = group.preview(2, notes).draft.items

    assert decision.text == "The second chapter is too long. We agreed to cut it"


def test_recap_keeps_the_label_of_a_task_with_a_pronoun(group):
    notes = "Follow-up tasks:\n- Hospital Pilot: Test it with two hospitals. (Piet)"

    [action] = group.preview(2, notes).draft.items

    assert action.text == "Hospital Pilot: Test it with two hospitals"


@pytest.mark.parametrize("label", ["PS:", "P.S.", "NB:"])
def test_decision_in_a_postscript_loses_that_label(group, label):
    notes = f"It rained.\n\n{label} we agreed to print 200 copies."

    [decision] = group.preview(2, notes).draft.items

    assert decision.text == "We agreed to print 200 copies"


@pytest.mark.parametrize(
    "absence",
    [
        "Not able to join: Piet",
        "Couldn't make it: Piet",
        "Piet was unable to join.",
        "Anna noted that Piet was unable to attend.",
    ],
)
def test_being_unable_to_come_is_an_apology(group, absence):
    draft = group.preview(2, f"Present: Anna\n{absence}").draft

    assert draft.attendance.apologies == ("pt",)


def test_small_group_may_begin_with_the_writer(group):
    draft = group.preview(2, "Short call today, only me, Anna and Piet.").draft

    assert draft.attendance.present == ("ee", "pt")


def test_everyone_is_no_stranger(group):
    assert not group.preview(2, "Present: everyone except Jo").draft.strangers


@pytest.mark.parametrize(
    ("before", "present"), [("Anna", ("ee",)), ("Anna, Lisbon", ("ee", "pt"))]
)
def test_everyone_includes_an_empty_cluster_only_if_it_came_last_time(
    group, before, present
):
    group.save(2, f"Present: {before}")
    stored.update(group.database, "membership", {"cluster_id": 1}, cluster_id=2)

    draft = group.preview(3, "Present: everyone").draft

    assert draft.expected.present == present
    assert (WHO_CAME in draft.open_rows.values()) is ("pt" not in present)


@pytest.mark.parametrize(
    "news",
    [
        "Piet changes job and leaves the group in September",
        "Anna starts a new job on 1 March",
        "Anna will step down in June",
        "Piet goes on parental leave in May",
        "We vote in January.",
        "We decide next time.",
        "The chair is open, we vote in January.",
    ],
)
def test_personal_news_and_a_later_vote_are_no_items(group, news):
    assert not group.preview(2, f"Present: Anna, Piet\n\n- {news}").draft.items


def test_proposal_that_the_group_agreed_to_is_ticked(group):
    notes = "Anna proposed a schedule and the group agreed to close on 31 October."

    [decision] = group.preview(2, notes).draft.items

    assert decision.selected
