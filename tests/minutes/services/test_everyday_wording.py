"""Wordings that a chair uses every month are read without a question."""

import pytest

from bot.services.actions import commands as actions
from bot.services.minutes.notes import answers

from support.meetings.monthly_minutes import after_first_minutes, shown
from support.meetings.offers import offers, with_open

pytestmark = pytest.mark.extended

FIRST = """Actions
- Piet to contact the agency about a speaker for March by 1 February 2027
- Anna to write a one-pager on the relocation desk by 1 February 2027
- Anna to share the apprenticeship contract template by 1 February 2027
- Piet to send the save-the-date by 1 February 2027
- Anna to draft the programme for the study visit by 1 February 2027
- All to send the logos by 1 February 2027"""
SPEAKER = "Review of actions\n• A-1 Contact the agency about a speaker for March - "


@pytest.fixture
def group(database):
    return after_first_minutes(database, FIRST)


def draft_of(group, text):
    return group.preview(2, text).draft


def test_approval_beneath_its_heading_approves_the_minutes(group):
    for text in (
        "1. Minutes of last meeting\nApproved.\n\n2. Budget\nWe talked.",
        "Approval of the minutes of M-1 — as circulated, 5 min\nok, no comments",
        "Approval of the minutes of M-1 — as circulated, 5 min\napproved",
        "Jan minutes ok.",
    ):
        draft = draft_of(group, text)
        assert [each.selected for each in draft.approvals] == [True], text
        assert not draft.items, text


def test_heading_alone_approves_no_minutes(group):
    for below in ("Not approved.", "The budget was approved.", "Piet has a question."):
        draft = draft_of(group, f"1. Minutes of last meeting\n{below}")
        assert [each.selected for each in draft.approvals] == [False], below


def test_decision_without_a_subject(group):
    cases = {
        "Decided to run it in English only": "Decided to run it in English only",
        "The group chose Studio Noord": "The group chose Studio Noord",
        "The paper will have 20 pages (agreed)": "The paper will have 20 pages",
    }
    for sentence, text in cases.items():
        (item,) = draft_of(group, f"Notes 11 Feb\nA long talk. {sentence}.").items
        assert (item.is_decision, item.selected, item.text) == (True, True, text)


def test_drop_it_cancels_an_action(group):
    (item,) = draft_of(group, f"{SPEAKER}they have nobody, drop it").items

    assert (item.selected, item.is_cancelled) == (True, True)
    assert item.report == "they have nobody, drop it"


def test_conditional_drop_is_not_ticked(group):
    draft = draft_of(group, f"{SPEAKER}if they have nobody, drop it")

    assert not any(item.selected for item in draft.items)


def test_month_in_a_title_is_no_new_date(group):
    assert not draft_of(group, f"{SPEAKER}not yet").items


def test_plain_report_is_ticked(group):
    cases = {
        "Anna's one-pager is done.": (2,),
        "Anna sent the contract template round last week.": (3,),
        "Save-the-date went out in January.": (4,),
        "Actions\n• A-6 to A-7 Send the logos (2 owners) - all received": (6, 7),
    }
    for text, numbers in cases.items():
        ticked = [i.numbers for i in draft_of(group, text).to_review if i.selected]
        assert ticked == [numbers], text


def test_another_members_work_is_not_ticked(group):
    draft = draft_of(group, "Piet's one-pager is done.")

    assert not any(item.selected for item in draft.to_review)


def test_praise_for_a_presentation_is_a_report(group):
    draft = draft_of(group, "Anna presented the programme, everyone happy with it.")

    assert [item.numbers for item in draft.to_review if item.selected] == [(5,)]
    assert not draft.items


def test_title_has_no_request_or_passing_date(group):
    for line in (
        "Piet, can you order the bus by 4 June?",
        "Piet will order the bus next week",
        "Piet to order the bus for next time",
        "Order the bus before the next meeting. (Piet)",
    ):
        (item,) = draft_of(group, f"Next steps:\n* {line}").items
        assert (item.text, len(item.owners)) == ("Order the bus", 1), line


def test_month_of_an_event_is_no_deadline(group):
    (item,) = draft_of(group, "Anna will ask about the conference in October.").items

    assert item.due is None


def test_report_leaves_no_stray_item(group):
    for text in (
        "Dear all,\n\n* The programme is delayed, Anna and Piet now aim for 18 June.",
        "Open actions\nOne-pager - still open, Piet takes this over, by 15 June",
        "Review of actions\n• A-2 moved to 15 June\n• and 2 more",
    ):
        assert [bool(i.numbers) for i in draft_of(group, text).items] == [True], text


def test_attendance_in_brackets_after_the_meeting(group):
    text = (
        "Dear all,\n\nthanks for the meeting yesterday (Zora, Anna, Jo; Piet excused)."
    )

    attendance = draft_of(group, text).attendance

    assert (attendance.present, attendance.apologies) == (("ee",), ("pt",))


def test_agendas_own_lines_are_not_printed(group):
    group.save(
        2,
        "Agenda for M-2: Licence and figures\nTomorrow, 10:00\n"
        "15 of 90 minutes allocated.\nPresent: Anna\n"
        "Review of actions — 7 actions are open (5 overdue), 10 min\n"
        "• A-2 moved to 15 June :arrows_counterclockwise: carried over twice\n"
        "• and 2 more\n\n1. Licence — Discussion, 10 min\nWe talked for 10 min",
    )

    notes = group.printed(2).partition("## Notes")[2].partition("## Action list")[0]

    printed = " ".join(notes.split())
    assert printed == (
        "### Review of actions - A-2 moved to 15 June carried over twice "
        "### 1&#46; Licence We talked for 10 min"
    )


def test_result_beneath_a_heading_is_part_of_the_decision(group):
    (item,) = draft_of(group, "1. Budget\nApproved.\n\n2. Logo\nWe talked.").items

    assert item.text == "Budget: Approved"


def test_postponement_sets_the_new_date(group):
    cases = {
        "Actions\nOne-pager (Anna): ongoing, new deadline 1 March.": "2027-03-01",
        "One-pager: postponed to the next meeting.": "2027-03-12",
        "One-pager: postponed by two weeks.": "2027-02-26",
        "One-pager: postponed by five weeks.": "2027-03-19",
        "A-2: Anna needs one more week.": "2027-02-19",
    }
    for text, day in cases.items():
        (item,) = draft_of(group, text).items
        assert (item.numbers, str(item.due), item.is_asked) == ((2,), day, False), text


def test_handover_may_follow_a_status(group):
    (item,) = draft_of(
        group, "Actions\nOne-pager (Anna): ongoing, Piet takes over"
    ).items

    assert (item.numbers, item.changed_fields) == ((2,), ("owners",))


def test_length_of_a_delay_counts_from_a_later_due_date(database):
    group = after_first_minutes(database, "Action: Anna to book the room by 1 April")

    (item,) = draft_of(group, "A-1 is postponed by a month.").items

    assert str(item.due) == "2027-05-01"


def test_other_period_is_no_delay(group):
    for text in ("One-pager: not yet, Anna was ill for two weeks.", "A-2: still open"):
        assert not draft_of(group, text).items, text


def test_promise_under_a_label_is_no_new_task(group):
    (item,) = draft_of(
        group, "Actions\nSave-the-date (Piet): will be sent by 1 May"
    ).items

    assert item.numbers == (4,)


def test_reports_joined_by_commas_are_read_one_by_one(group):
    text = "One-pager is ready, save-the-date is out, the programme slips to 15 March."

    draft = draft_of(group, text)

    assert [item.numbers for item in draft.to_review if item.selected] == [(2,), (4,)]
    assert [(item.numbers, str(item.due)) for item in draft.items] == [
        ((5,), "2027-03-15")
    ]


def test_request_to_a_member_is_ticked(group):
    for text in (
        "Piet, please book the room.",
        "Piet - can you book the room by 1 March?",
        "Piet will book the room (before next meeting).",
    ):
        (item,) = draft_of(group, text).items
        assert (item.text, item.selected) == ("Book the room", True), text


def test_shared_deadline_in_brackets(group):
    text = "Anna books the room, Piet orders lunch (both by 1 March)."

    assert [(item.text, str(item.due)) for item in draft_of(group, text).items] == [
        ("Book the room", "2027-03-01"),
        ("Order lunch", "2027-03-01"),
    ]


@pytest.mark.parametrize(
    "text",
    [
        "I have had no time for the one-pager. I aim now at 28 February.",
        "Actions\nOne-pager (Anna): ongoing, new deadline 1 March.",
        "Review of actions\n• A-4 Send the save-the-date -> 1 March",
        "Task | Responsible | Situation\nSave-the-date | Piet | We skip this",
    ],
)
def test_resent_report_is_read_as_it_was(group, text):
    def saved(notes):
        view = group.preview(2, notes)
        group.confirm(group.do(answers.accept_overlooked, token=view.draft.token))
        return [(a.title, a.status, a.owner, a.due_on) for a in group.actions()]

    assert saved(text) == saved(f"{text}\n\nIt rained.")


def test_request_keeps_the_deadline_after_its_question_mark(group):
    (item,) = draft_of(group, "Actions\n- Piet, can you order the bus? By 4 June").items

    assert (item.text, str(item.due)) == ("Order the bus", "2027-06-04")


def test_numbered_change_outside_a_list_is_no_new_task(group):
    text = (
        "A-1 still open, Piet will try again by 26 March\nA-2: no time, Piet takes over"
    )

    changes = [(i.numbers, i.changed_fields) for i in draft_of(group, text).items]

    assert sorted(changes) == [((1,), ("due",)), ((2,), ("owners",))]


def test_lines_in_lower_case_are_separate_tasks(group):
    text = (
        "todo\npiet - write short report of the hamburg visit for linkedin, 23/7\n"
        "anna - proofread the chapters until 27/8"
    )

    assert [(item.text, str(item.due)) for item in draft_of(group, text).items] == [
        ("Write short report of the hamburg visit for linkedin", "2027-07-23"),
        ("Proofread the chapters", "2027-08-27"),
    ]


def test_short_name_of_another_month_approves_no_minutes(group):
    assert not draft_of(group, "Dec minutes ok.").approvals[0].selected


def test_reason_may_follow_drop_it(group):
    (item,) = draft_of(group, f"{SPEAKER}drop it, they are not interested").items

    assert (item.selected, item.is_cancelled) == (True, True)


def test_analysis_reports_on_a_task_to_analyse(database):
    group = after_first_minutes(database, "Action: Piet to analyse the answers")

    (item,) = draft_of(group, "Piet has finished the analysis.").to_review

    assert item.selected or item.is_untouched


def test_owner_may_follow_a_label_that_the_task_repeats(group):
    text = "Next steps\n• Photos: Every cluster sends two photos by 10 September."

    (item,) = draft_of(group, text).items

    assert (item.text, item.owners) == ("Send two photos", ("*",))


def test_task_about_a_person_names_what_it_is_about(group):
    (item,) = draft_of(group, "Jo's photo hasn't arrived, I'll chase her.").items

    assert item.text == "Chase her (Jo's photo)"


def test_date_in_a_paragraph_that_goes_on_to_other_things(group):
    text = (
        "Hi all,\n\nsummary of today's call (12 February). The minutes were approved."
    )

    assert str(draft_of(group, text).stated_on) == "2027-02-12"


def test_earlier_decision_or_outing_is_not_ticked(group):
    for text in (
        "Last year few came, so we decided to meet online.",
        "In our cluster, we decided to use Teams.",
        "As you know, we decided to meet online.",
        "We are going with Piet to Brussels.",
        "We went for lunch.",
        "In the break we picked a table.",
        "We picked up the flyers.",
        "It is agreed by the ministry that fees rise.",
        "The data is good (agreed by all).",
    ):
        assert not any(item.selected for item in draft_of(group, text).items), text


def test_decision_is_ticked_whatever_introduces_it(group):
    for text in (
        "For the summer event we settled on a panel.",
        "In the end we picked the botanical garden.",
        "Also we all agreed that the rest goes to a new printer.",
        "As the doctors are busy, we decided to meet online.",
        "It is agreed that travel is paid by the group.",
        "Teams have five people at most, this was also agreed.",
        "White paper: the draft was approved with small changes.",
        "From now on the Chatham House rule applies.",
    ):
        (item,) = draft_of(group, text).items

        assert (item.is_decision, item.selected) == (True, True), text


def test_decision_about_it_gets_the_sentence_before(group):
    text = "Piet described the webinar. It was agreed that we record it"

    assert [item.text for item in draft_of(group, text).items] == [text]


def test_he_or_she_suggests_the_only_member_named_before(group):
    cases = {
        "Anna met a nurse. She will order the lunch.": 1,
        "Anna met Dr Brandt. She will order the lunch.": 0,
        "Marta presented the budget. She will order the lunch.": 0,
    }
    for text, owners in cases.items():
        (item,) = draft_of(group, text).items

        assert (item.selected, len(item.owners)) == (False, owners), text


def test_opinion_is_no_task(group):
    assert not draft_of(group, "Piet finds the introduction too long.").items


def test_head_count_with_names_is_the_attendance(group):
    text = "Summary of today, we were only three: Anna, Jo and myself. Piet is away."

    assert draft_of(group, text).attendance.present == ("ee",)


def test_members_on_holiday_are_not_suggested_as_present(group):
    text = "A short call. Anna and Piet are on holiday."

    assert not draft_of(group, text).expected.present


def test_no_is_not_taken_for_a_note(database):
    group = after_first_minutes(database, "Action: Anna to send a thank-you note")

    (item,) = draft_of(group, "Still no keynote.").to_review

    assert not item.report


def test_agreement_to_drop_this_action_cancels_it(group):
    for text in (
        "Speaker: the agency has no speaker. The group agreed to drop this action.",
        "It is too late, so the group agreed to drop the action to contact the agency.",
    ):
        (item,) = draft_of(group, text).items

        assert (item.selected, item.is_cancelled, item.numbers) == (True, True, (1,))


def test_task_is_named_by_its_gerund(database):
    group = after_first_minutes(database, "Action: Piet to proofread the draft")

    (item,) = draft_of(group, "Proofreading by Piet is cancelled.").items

    assert item.is_cancelled
    assert draft_of(group, "Piet did the proofreading.").to_review[0].selected
    assert not draft_of(group, "Proofreading costs were dropped.").items


def test_adverb_leaves_several_actions_ticked(group):
    text = "The one-pager and the programme are obviously done."

    ticked = [each.numbers for each in draft_of(group, text).to_review if each.selected]

    assert ticked == [(2,), (5,)]


def test_action_that_is_plainly_under_way_is_not_asked_about(group):
    draft = draft_of(group, "One-pager: Anna is still working on it.")

    assert (2,) not in [each.numbers for each in draft.to_review]


def test_same_date_is_that_of_the_task_before(group):
    text = "Anna will pay the bill by 10 March. Piet will order lunch, same date."

    first, second = draft_of(group, text).items

    assert (second.text, second.due) == ("Order lunch", first.due)


def test_attendance_in_an_emails_own_words(group):
    cases = {
        "A short one today, only Piet, Jo and me.": ("pt",),
        "Anna, Jo and I were there, and Piet joined ten minutes late.": ("ee", "pt"),
        "Small group today (Piet, Jo and me).": ("pt",),
        "there: Anna, Jo. Piet and Marta on holiday": ("ee",),
        "Piet sent apologies, everyone else was there.": ("ee",),
        "Thanks for the call! Piet and Jo were there.\n\nBest,\nAnna": ("ee", "pt"),
        "Thanks for chairing today. Piet and Jo were there.\n\nBest,\nAnna": ("pt",),
    }
    for text, clusters in cases.items():
        assert {*draft_of(group, text).attendance.present} == {*clusters}, text


def test_exception_who_sent_apologies_is_excused(group):
    text = "Everybody attended except Piet, who sent his apologies."

    attendance = draft_of(group, text).attendance

    assert (attendance.present, attendance.apologies) == (("ee",), ("pt",))


def test_formal_undertaking_is_ticked(group):
    for text in ("Piet undertook to cost the bus.", "Piet shall cost the bus."):
        (item,) = draft_of(group, text).items

        assert (item.selected, item.text) == (True, "Cost the bus"), text


def test_bare_agreement_gets_its_agenda_item(group):
    text = "1. Site visit\nPiet proposed two dates. Agreed on 17 June.\n\n2. AOB\nNone"

    (item,) = draft_of(group, text).items

    assert (item.selected, item.text) == (True, "Site visit: Agreed on 17 June")


def test_bare_agreement_further_down_gets_the_sentence_before_it(group):
    text = "1. Fees\nNo news.\nOne more thing.\nPiet had two dates. Agreed on 17 June."

    (item,) = draft_of(group, f"{text}\n\n2. AOB\nNone").items

    assert item.text == "Piet had two dates. Agreed on 17 June"


def test_sorry_heads_a_list_of_apologies(group):
    attendance = draft_of(group, "there: anna\nsorry: piet\nWe talked.").attendance

    assert (attendance.present, attendance.apologies) == (("ee",), ("pt",))


def test_date_after_not_yet_is_the_new_deadline(group):
    (item,) = draft_of(group, f"{SPEAKER}not yet, 30 April").items

    assert (item.is_asked, str(item.due)) == (False, "2027-04-30")


def test_summary_of_a_members_work_suggests_only_their_actions(group):
    cases = {
        "Piet's actions are both done.": [(1,), (4,)],
        "Anna has done all her actions.": [(2,), (3,), (5,)],
        "Quentin's actions are both done.": [],
        "Piet's actions are not done.": [],
    }
    for text, numbers in cases.items():
        suggested = draft_of(group, text).overlooked.values()
        assert sorted(item.numbers for item in suggested) == numbers, text


def test_report_that_begins_with_all_is_no_task_for_everyone(group):
    group.save(2, "Action: Piet to get three quotes for printing")

    draft = group.preview(3, "Actions from last time\n- All three quotes are in").draft

    assert not draft.items
    assert [item.numbers for item in draft.to_review if item.selected] == [(8,)]


@pytest.mark.parametrize("saved", ["is done", "is no longer needed"])
@pytest.mark.parametrize(
    ("corrected", "due"),
    [("is not done yet", "2027-02-01"), ("is postponed to 5 March", "2027-03-05")],
)
def test_corrected_report_reopens_its_action(group, saved, corrected, due):
    group.save(2, f"Present: Anna\n\nThe one-pager {saved}.")
    assert group.statuses()[1] != "open"

    for ending in ("", "\n\nIt rained."):
        group.save(2, f"Present: Anna\n\nThe one-pager {corrected}.{ending}")
        action = group.actions()[1]
        assert (action.status, str(action.due_on)) == ("open", due)


def test_reworded_report_reopens_nothing(group):
    group.save(2, "Present: Anna\n\nThe one-pager is done.")

    group.save(2, "Present: Anna\n\nThe one-pager for the relocation desk is a hit.")

    assert group.statuses()[1] == "done"


def test_corrected_report_leaves_the_owners_own_closure(group):
    group.do(actions.complete, number=2)
    group.save(2, "Present: Anna\n\nThe one-pager is done.")

    group.save(2, "Present: Anna\n\nThe one-pager is not done yet.")

    assert group.statuses()[1] == "done"


def test_attendees_who_were_there_with_the_writer(group):
    for text in (
        "Thanks for coming. Anna and Filip were there with me, Piet sent apologies.",
        "Anna and Filip were here, Piet sent apologies.",
    ):
        attendance = draft_of(group, text).attendance
        assert ("ee" in attendance.present, attendance.apologies) == (True, ("pt",))


@pytest.mark.parametrize(
    ("task", "text"),
    [
        (
            "translate the survey summary to Polish",
            "A summary of our call. The flyer is late. Piet's translation is done.",
        ),
        (
            "write the press release",
            "Anna has shared the template and the press release from Piet is ready.",
        ),
        ("ask his insurer for a sample policy", "Sample policy: Piet got it. Done."),
        ("look for two sponsors", "Piet found both sponsors"),
        ("write the introduction", "Intro is done"),
    ],
)
def test_report_in_few_words_is_ticked(group, task, text):
    group.save(2, f"Action: Piet to {task}")

    draft = group.preview(3, text).draft

    assert (8,) in [item.numbers for item in draft.to_review if item.selected]


def test_promise_for_a_month_postpones_the_action(group):
    text = "The one-pager on the desk is not done, Anna will bring it in September."

    (item,) = (each for each in draft_of(group, text).items if each.selected)

    assert (item.numbers, str(item.due or item.hinted.due)) == ((2,), "2027-09-30")


def test_next_meeting_in_brackets_is_no_part_of_a_title(group):
    (item,) = draft_of(group, "Actions\n- Piet: order lunch (next meeting)").items

    assert item.text == "Order lunch"


def test_farewell_does_not_date_the_notes(group):
    assert draft_of(group, "It rained.\n\nSee you on 12 March!").stated_on is None


def test_putting_a_topic_off_is_not_suggested_as_a_decision(group):
    assert not draft_of(group, "We will come back to it in January.").items
    assert draft_of(group, "We will come back to Porto in January.").items


def test_task_that_follows_a_finished_one_raises_no_question(database):
    first = "Action: Anna to send the survey to all living labs by 1 February 2027"
    group = after_first_minutes(database, first)
    group.do(actions.complete, number=1)

    text = "Anna will send a reminder to the labs by 19 March."
    (item,) = draft_of(group, text).items

    assert (item.selected, item.is_asked, item.numbers) == (True, False, ())


def test_task_with_another_object_raises_no_question(database):
    first = "Action: Anna to propose a hospital for a site visit by 1 February 2027"
    group = after_first_minutes(database, first)

    text = "Anna to confirm the site visit date with the hospital by 19 March."
    (item,) = draft_of(group, text).items

    assert (item.selected, item.is_asked, item.numbers) == (True, False, ())


def test_request_to_everyone_is_a_task_beside_it_was_agreed(group):
    text = (
        "Present: Anna\nApologies: Piet\n\nIt was agreed that we meet in Porto.\n\n"
        "Please everyone register for the fair by 30 March."
    )

    ticked = [each.text for each in draft_of(group, text).items if each.selected]

    assert ticked[1:] == ["Register for the fair"]


@pytest.mark.parametrize(
    ("before", "is_ticked"),
    [
        ("The group reviewed the plans.", True),
        ("The group met with the mayors.", False),
        ("Anna and Piet reviewed the plans.", False),
    ],
)
def test_they_agreed_is_ticked_if_they_are_the_group(group, before, is_ticked):
    (item,) = draft_of(group, f"{before} They agreed to hold it in Porto.").items

    assert item.selected is is_ticked


def test_date_of_a_zoom_recap_has_the_month_first(group):
    text = "Meeting summary for the SIG (02/12/2027)\n\nWe talked."

    assert f"{draft_of(group, text).stated_on}" == "2027-02-12"


@pytest.mark.parametrize(
    "text",
    ["Anna and Piet preferred May.", "Anna welcomed Piet Sousa, who is new here."],
)
def test_everyone_who_takes_part_in_a_recap_is_expected(group, text):
    names = "Lisbon Health Cluster", "Tallinn Health Cluster"

    preview = shown(group.preview(2, f"{'It rained. ' * 30}\n\n{text}"))

    assert all(name in preview for name in names)


@pytest.mark.parametrize(
    "text",
    [
        "Piet noted that the desk is too small.",
        "Anna explained that rent is the most cited barrier to relocation.",
    ],
)
def test_remark_on_the_same_topic_does_not_suggest_closing(group, text):
    listed = draft_of(group, text).to_review

    assert not any(each.selected or each.is_untouched or each.report for each in listed)


def test_arrow_between_a_member_and_a_dated_task_is_ticked(group):
    (item,) = draft_of(group, "- Anna -> catering offers, 10 March").items

    assert (item.text, item.selected) == ("Catering offers", True)


def test_lines_in_lower_case_are_separate_notes(group):
    talk = "long discussion on tablets for elderly patients, maybe ask them some day"

    draft = draft_of(group, f"{talk}\nagreed to keep the poll open until end of March")

    (item,) = draft.items
    assert item.text == "Agreed to keep the poll open until end of March"
    assert item.selected


@pytest.mark.parametrize(
    "text", ["White paper approved for publication", "Budget approved"]
)
def test_approval_without_a_verb_is_a_decision(group, text):
    (item,) = draft_of(group, f"We talked.\n{text}.").items

    assert (item.is_decision, item.selected, item.text) == (True, True, text)


@pytest.mark.parametrize(
    "text", ["Budget not approved.", "Their budget approved by the ministry."]
)
def test_other_approval_without_a_verb_is_not_ticked(group, text):
    assert not any(item.selected for item in draft_of(group, text).items)


@pytest.mark.parametrize(
    "text", ["present anna, piet\nwe talked", "notes\nAttendees Anna, Piet and Zora"]
)
def test_attendance_without_a_colon(group, text):
    assert len(draft_of(group, text).attendance.present) == 2


def test_task_to_present_something_names_no_attendees(group):
    assert not draft_of(group, "present slides, budget and plan").strangers


@pytest.mark.parametrize(
    ("text", "is_ticked"),
    [
        ("The workshop will be on 9 March (to be confirmed).", False),
        ("The workshop date is fixed for 9 March, tbc.", False),
        ("We decided to hold the workshop in Riga, date to be confirmed.", True),
    ],
)
def test_plan_that_is_to_be_confirmed_is_ticked_only_if_called_a_decision(
    database, text, is_ticked
):
    (offer,) = offers(with_open(database, "Write the foreword | Zora"), text)

    assert offer.startswith("Decision: " if is_ticked else "? Decision: ")


def test_dropping_what_is_no_action_is_suggested_as_a_decision(database):
    group = with_open(database, "Write the foreword | Zora")

    found = offers(group, "The fee is dropped for this year.")

    assert found == ["? Decision: The fee is dropped for this year"]
