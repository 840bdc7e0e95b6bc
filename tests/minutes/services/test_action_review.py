"""Notes that go through the open actions change those actions, and add no copies."""

from datetime import date

import pytest

from bot.services.minutes.notes import answers
from templates.minutes.questions import left_out

from support.meetings.monthly_minutes import after_first_minutes, owner_of, shown, table

pytestmark = pytest.mark.extended

ROWS = (
    "1 | Draft the table of contents for the guide | Piet | 1 February 2027 | Open",
    "2 | Collect 5 tenders from Irish hospitals | Anna Tamm | 1 February 2027 | Open",
    "3 | Book the Zoom webinar licence | Anna Tamm | 1 July 2027 | Open",
    "4 | Make the registration page | Piet | 1 February 2027 | Open",
    "5 | Write chapter 1 and 2 | Piet | 1 July 2027 | Open",
    "6 | Find two buyers as speakers | Anna Tamm | 1 February 2027 | Open",
)
REVIEW = "Present: Anna Tamm\n\nActions from last time\n- "


@pytest.fixture
def group(database):
    return after_first_minutes(database, table(*ROWS))


def test_report_on_an_action_is_left_to_the_checklist(group):
    cases = {
        "Table of contents: Piet sent it round on 28 Jan, done. Thanks!": (1, True),
        "Zoom licence booked.": (3, True),
        "Tenders - done (Anna), we discussed them, see below": (2, True),
        "Piet mailed me that both chapters are finished and in the folder": (5, True),
        "Anna got the last two tenders, all 5 are now in the folder.": (2, False),
        "Tenders - Anna has 3 of the 5, still waiting for the others": (2, False),
        "Speakers - one confirmed, Anna is still looking for another.": (6, False),
        "Chapters: Piet has started": (5, False),
        "Draft chapters - Piet is working on them": (5, False),
        "Call for speakers was published (Anna)": (6, False),
        "Table of contents was published last week (Piet)": (1, True),
        "List of tenders: Anna has two, the others are missing": (2, False),
        "Registration page ok, everybody has access": (4, True),
        "Piet sent the table of contents, thanks.": (1, True),
        "Anna booked the licence for Zoom yesterday - 790 EUR": (3, True),
        "Buyers as speakers confirmed finally (Dr Maier). Closed.": (6, True),
        "Anna asked Zoom about the licence": (3, False),
        "Piet made a draft of the registration page": (4, False),
        "Piet showed the registration page, ok apart from the logo": (4, False),
        "Bill for the Irish hospitals - done": (2, False),
    }
    for line, (number, is_done) in cases.items():
        draft = group.preview(2, REVIEW + line).draft

        assert not [item.text for item in draft.items if not item.numbers], line
        listed = {each.numbers[0]: each.selected for each in draft.unmentioned.values()}
        assert listed.pop(number) == is_done, line
        assert not any(listed.values()), line


def test_reported_action_is_closed_and_stays_closed_when_notes_are_resent(group):
    text = f"{REVIEW}Zoom licence booked.\n- Table of contents: Piet sent it, done."

    group.save(2, text)
    group.save(2, f"{text}\n\nIt rained.")

    assert group.statuses() == ["done", "open", "done", "open", "open", "open"]


@pytest.mark.parametrize(
    ("line", "number", "day"),
    [
        ("Second speaker not found yet, Anna asks for more time, now 23 April", 6, 23),
        ("Registration page is nearly ready. Piet will finish it by 16 April.", 4, 16),
    ],
)
def test_new_date_in_a_report_is_a_question(group, line, number, day):
    view = group.preview(2, REVIEW + line)
    assert [item.numbers for item in view.draft.items] == [(number,)]

    group.confirm(group.reply(view, "yes"))

    assert group.actions()[number - 1].due_on == date(2027, 4, day)


def test_report_under_any_heading_starts_unticked_and_stays_so(group):
    text = (
        "Present: Anna Tamm\n\nFollow up:\n"
        "- Anna had a call about the Irish tenders, they were positive\n"
        "- registration page: Piet presented the first half. Rest by 30 April\n"
        "- Piet to test the registration page when it is finished\n"
        "- poster for the Zoom webinar - Piet"
    )

    view = group.reply(group.preview(2, text), "yes")
    assert all(item.numbers for item in view.draft.overlooked.values())
    group.confirm(view)
    group.save(2, f"{text}\n\nIt rained.")

    actions = group.actions()
    assert actions[3].due_on == date(2027, 4, 30)
    assert [action.title[:6] for action in actions[len(ROWS) :]] == ["Test t", "Poster"]


def test_handover_is_read_in_other_words(group):
    for line in (
        "Tenders: I did not manage. Piet knows them so he will do it instead of me.",
        "tenders: one is still open. Anna is on leave so Piet continues with this.",
    ):
        (item,) = group.preview(2, REVIEW + line).draft.items
        assert item.owners == ("T0PLAYGROUND.UOTHER",), line


def test_deadline_of_a_new_task_is_not_offered_for_an_old_action(group):
    text = (
        f"{REVIEW}Tenders: done, Anna sent them on 27 Jan\n\n"
        "Next steps\n- Piet to print the tenders by 2 May"
    )

    draft = group.preview(2, text).draft

    assert not any(item.is_asked for item in draft.items)


def test_new_date_goes_to_the_topic_of_its_line(group):
    group.save(2, "Action: Piet to reserve a stand for 31 March at the low price")
    for line in (
        "Chapters: Piet has the first half. Postponed to 26 March.",
        "Chapter is late, Piet needs the stand price. He will send it by 26 March.",
    ):
        items = group.preview(3, REVIEW + line).draft.items
        assert [item.numbers for item in items] == [(5,)], line


def test_follow_up_that_opens_a_meeting_is_a_review(group):
    topics = "".join(f"\n\n{n}) Topic\nWe had a long talk." for n in range(2, 8))
    text = f"1) Follow up\nAnna finally talked with the printer.{topics}"

    draft = group.preview(2, text).draft

    assert not draft.overlooked
    assert not any(item.selected for item in draft.items)


def test_report_with_markup_hides_no_later_postponement(group):
    talk = "We talked.\n\n" * 60
    text = f"{REVIEW}Tenders: Anna has **two** so far\n\n{talk}Page postponed to 2 May."

    draft = group.preview(2, text).draft

    assert [item.numbers for item in draft.items] == [(4,)]


def test_not_is_no_mention_of_a_note(group):
    group.save(2, "Action: Piet to draft the concept note")

    draft = group.preview(3, f"{REVIEW}Speaker not found, postponed to 23 April").draft

    assert [item.numbers for item in draft.items] == [(6,)]


def test_saving_does_not_suggest_a_report_as_an_action(group):
    draft = group.preview(2, f"{REVIEW}Anna got the posters, they look good").draft

    assert [item.selected for item in draft.items] == [False]
    assert not draft.overlooked


def test_new_task_among_the_reports_is_still_offered(group):
    for task in ("thank the speakers", "check if the page is live"):
        draft = group.preview(2, f"{REVIEW}Piet to {task}").draft

        assert [item.text.lower() for item in draft.overlooked.values()] == [task]


def test_topic_is_a_heading_above_a_sentence_with_a_number(group):
    group.save(2, "It rained.\n\nSurvey\nPiet will analyse the survey by 3 May.")

    assert "### Survey" in group.printed(2)


def test_own_decision_is_ticked_beside_marked_ones(group):
    text = (
        "Agreed that we print it.\n\nWe decided to hold the webinar on 20 May.\n\n"
        "In the end we decided that it costs 400. Also agreed that we go by train. "
        "We go for the October call. We agreed the survey stays open. "
        "We agreed the room was cold."
    )

    ticks = [item.selected for item in group.preview(2, text).draft.items]

    assert ticks == [*[True] * 6, False]


def test_loosely_worded_task_of_a_member_is_offered(group):
    cases = {
        "Piet writes a concept note for next meeting.": [True],
        "Piet should send the template to everyone (I will tell him).": [True],
        "Piet sent the slides for next meeting.": [],
        "New:\n- flyer for the fair - Piet, 28 April": [True],
        "- talk at the fair - Piet, 3 February": [],
        "Piet checks if the centre can pay. He knows somebody.": [True],
        "Piet presents the results.": [],
        "Piet is going to set up the form.": [True],
        "I need to contact the embassy.": [True],
        "Piet was away but he promised me by mail to make a budget.": [True],
        "Hospitals should send the template.": [],
        "Piet should know.": [],
    }
    for line, ticks in cases.items():
        items = group.preview(2, f"Present: Anna Tamm\n\n{line}").draft.items
        assert [item.selected for item in items] == ticks, line


def test_deadline_leaves_the_title_of_a_listed_task(group):
    cases = {
        "Piet to list the courses, before next meeting": ("List the courses", None),
        "Piet to ask for an info meeting before end of March": (
            "Ask for an info meeting",
            date(2027, 3, 31),
        ),
    }
    for line, expected in cases.items():
        (item,) = group.preview(2, f"To do:\n- {line}").draft.items
        assert (item.text, item.due) == expected


def accepted(group, text):
    """Save notes with everything that is uncertain accepted."""
    token = group.preview(2, f"Present: Anna Tamm\n\n{text}").draft.token
    group.confirm(group.do(answers.accept_overlooked, token=token))


def test_uncertain_report_closes_an_action_only_once_accepted(group):
    text = (
        "Anna has booked the Zoom licence, I think.\n\n"
        "I think we killed the registration page."
    )
    draft = group.preview(2, text).draft
    assert not any(item.selected for item in (*draft.items, *draft.to_review))

    accepted(group, text)

    assert group.statuses() == ["open", "open", "done", "cancelled", "open", "open"]


def test_action_that_is_ticked_as_done_is_not_offered_for_cancelling(group):
    draft = group.preview(2, "I think we killed the registration page.").draft
    (at,) = (at for at, item in draft.unmentioned.items() if item.numbers == (4,))

    assert draft.overlooked
    assert not draft.with_ticks({at: True}).overlooked


def test_sentence_about_something_else_is_no_report(group):
    for text in (
        "Anna booked her flight.",
        "Anna got two offers.",
        "Zoom licence",
        "A new page appeared in the newspaper.",
        "Piet mentioned the registration page.",
        "We agreed that the registration page is in French.",
        "Registration and licence were discussed by Anna and Piet.",
    ):
        draft = group.preview(2, text).draft
        assert not any(i.selected or i.is_untouched for i in draft.to_review), text


def test_date_and_owner_of_unfinished_work_are_offered_in_any_words(group):
    cases = {
        "The page is half built. We aim now at 28 February.": (date(2027, 2, 28), 0),
        "1.4 Page: not started. Piet is on leave in May.": None,
        "The page isn't ready, Piet asked the agency last Friday.": None,
        "Page: no progress. Anna does it instead.": (None, 1),
        "The page is late. Piet gives it to me.": (None, 1),
        "Page: I hand this to Anna.": (None, 1),
        "The page will be launched on 14 April.": None,
        "The tenders will be discussed at the fair on 14 April.": None,
        "Piet made the page. Anna will announce it on 3 May.": None,
    }
    for text, expected in cases.items():
        changes = [
            (item.hinted.due or item.due, len(item.hinted.owners or item.owners))
            for item in group.preview(2, text).draft.items
            if item.comment
        ]
        assert changes == ([expected] if expected else []), text


def test_sentence_in_the_present_tense_is_offered_unless_it_only_tells(group):
    cases = {
        "Piet clarifies the fees with a lawyer.": ["Clarify the fees with a lawyer"],
        "I ask the board for money.": ["Ask the board for money"],
        "Piet > poster for the fair": ["Poster for the fair"],
        "Piet, could you call the printer?": ["Call the printer"],
        "Piet's going to have a word with Jo.": ["Have a word with Jo"],
        "Piet is gathering the logos.": ["Gather the logos"],
        "It is late. He'll call the printer.": ["Call the printer"],
        "P -> check the licences": ["Check the licences"],
        "Piet books a room before we meet again.": ["Book a room before we meet again"],
        "No meeting in August, agreed.": ["No meeting in August, agreed"],
        "Somebody should tell the carriers.": ["Tell the carriers"],
        "We did not decide, come back in April.": [],
        "Can Piet take the photos? He said yes.": ["Take the photos"],
        "The idea of a fair was rejected.": ["The idea of a fair was rejected"],
        "We have chosen Ghent.": ["We have chosen Ghent"],
        "We extend the call to 31 May.": ["We extend the call to 31 May"],
        "From now on, meetings are online.": ["From now on, meetings are online"],
        "Piet explains the fees.": [],
        "Piet: graduates leave Porto for jobs abroad": [],
        "Piet: sends the list": ["Sends the list"],
        "Piet's evening school had 42 participants": [],
        "Could each cluster please send a photo?": ["Send a photo"],
        "Please send a photo.": ["Send a photo"],
        "Please find the notes below.": [],
        "Please note that the room has changed.": [],
        "Piet should have called the printer.": [],
        "Piet keeps at it.": [],
        "So, I will leave the cluster in May.": [],
        "Piet needs more coffee.": [],
        "Piet: the fees are high": [],
        "Piet is hoping for rain.": [],
        "Piet rounds it off.": [],
        "Quentin clarifies the fees.": [],
        "I write you a few lines before I forget.": [],
        "We think the fees are high.": [],
        "We talked about fees.": [],
        "Maybe, we print a poster.": [],
    }
    for text, titles in cases.items():
        draft = group.preview(2, f"Present: Anna Tamm\n\n{text}").draft
        assert [
            item.text for item in draft.items if item.is_untouched or item.selected
        ] == titles, text


def test_two_people_in_one_sentence_get_a_task_each(group):
    text = "Piet will call the printer, and I will order the lunch."

    items = group.preview(2, text).draft.items

    assert [item.text for item in items] == ["Call the printer", "Order the lunch"]


def test_date_in_a_report_does_not_move_an_action_that_says_until(group):
    group.save(2, "Action: Anna to run the pilot until 31 March")

    text = "Anna has two tenders, the third isn't coming yet. She needs until 19 May."

    assert [item.numbers for item in group.preview(3, text).draft.items] == [(2,)]


def test_task_for_a_later_meeting_is_due_on_its_day(group):
    cases = {
        "Piet will bring a flyer for the April meeting.": date(2027, 4, 12),
        "Piet will bring a flyer for the April meeting by 3 March.": date(2027, 3, 3),
        "Piet will write up the January meeting.": None,
        "Piet will bring a flyer for the August meeting.": None,
    }
    for text, due in cases.items():
        assert group.preview(2, text).draft.items[0].due == due, text


def test_action_for_all_clusters_can_be_dropped(group):
    group.save(2, "Action: All to send dock photos")

    draft = group.preview(3, "Dock photos - forget about it.").draft

    assert [item.is_cancelled for item in draft.overlooked.values()] == [True]


def test_resent_report_on_a_closed_action_raises_no_warning(group):
    text = f"{REVIEW}Zoom licence booked."
    group.save(2, text)

    assert "Still open" not in group.save(2, f"{text}\n\nIt rained.")


def test_resent_reports_are_not_offered_as_actions(group):
    text = (
        f"{REVIEW}Piet sent the table of contents, thanks.\n"
        "- Registration page is nearly ready. Piet will finish it by 16 April.\n"
        "- Speakers - one confirmed, Anna is still looking for another.\n"
        "- Chapters: Piet has started"
    )
    group.confirm(group.reply(group.preview(2, text), "yes"))
    saved = group.actions()

    view = group.preview(2, f"{text}\n- Piet to order the poster")
    group.confirm(view)

    assert [item.text for item in view.draft.items] == ["Order the poster"]
    assert group.actions()[: len(ROWS)] == saved


def test_action_that_is_ticked_as_done_is_not_also_shown_as_unchanged(group):
    preview = shown(group.preview(2, f"{REVIEW}Zoom licence booked."))

    assert "Which of these are done?" in preview
    assert "no change" not in preview


def test_approval_that_the_notes_never_mention_is_not_left_out(group):
    view = group.preview(2, "Present: Anna Tamm\n\nIt rained.")

    assert view.draft.open_rows
    assert not group.confirm(view).unanswered


def test_sentence_before_a_marked_decision_is_read_too(group):
    cases = {
        "So we chose Ghent. Decision: entry is free.": "So we chose Ghent",
        "Piet will call Jo. Decision: entry is free.": "Call Jo",
    }
    for text, title in cases.items():
        assert title in [item.text for item in group.preview(2, text).draft.items]


def test_task_about_it_is_titled_with_its_topic(group):
    cases = {
        "Flyer\nPiet will send it out to all.": "Send it out to all (Flyer)",
        "Flyer\nPiet prints it in French by 3 May.": "Print it in French (Flyer)",
        "Flyer\nPiet will write a summary of it.": "Write a summary of it (Flyer)",
        "It is late.\n\nPiet will send it out to all.": "Send it out to all",
    }
    for text, title in cases.items():
        (item,) = group.preview(2, f"Present: Anna Tamm\n\n{text}").draft.items
        assert item.text == title


def test_own_task_in_a_list_belongs_to_the_sender(group):
    (item,) = group.preview(2, "Next steps:\n- I order the lunch").draft.items

    assert (item.text, item.owners) == ("Order the lunch", ("T0PLAYGROUND.UCHAIR",))


def test_request_to_everyone_is_a_task_for_all_clusters(group):
    for opening in ("Could each cluster please", "Can you all", "Would everyone"):
        (item,) = group.preview(2, f"{opening} send a photo by 28 May?").draft.items
        assert (item.text, item.owners) == ("Send a photo", ("*",)), opening
        assert item.due == date(2027, 5, 28)


def test_me_as_an_owner_is_the_sender(group):
    for line in ("me: order lunch", "order lunch (me)", "order lunch - me"):
        (item,) = group.preview(2, f"To do\n- {line}").draft.items
        assert (item.text, item.owners) == ("Order lunch", ("T0PLAYGROUND.UCHAIR",))
    (item,) = group.preview(2, "To do\n- me and Piet to order lunch").draft.items
    assert len(item.owners) == 2


def test_everyone_is_present_if_the_notes_open_with_it(group):
    cases = {
        "meeting 12 february, all 2 was there": 2,
        "Everyone was there.": 2,
        "All 3 were there.": 0,
        "All two clusters present.": 2,
        "All three present.": 0,
        "Photos: all there.": 0,
        "All links are there.": 0,
        "Everyone was there except Quentin.": 0,
        f"{'We talked. ' * 30}The fair was good. Everyone was there.": 0,
    }
    for text, clusters in cases.items():
        attendance = group.preview(2, f"{text}\nDecision: Buy a van").draft.attendance
        assert len(attendance.present) == clusters, text


def test_everyone_is_expected_if_the_notes_say_so(group):
    cases = {
        "All three were there.": 2,
        "SIG call, everyone present except Piet": 1,
        "Not everyone was there.": 0,
        "We want all present to vote.": 0,
    }
    for text, clusters in cases.items():
        expected = group.preview(2, f"{text}\nDecision: Buy a van").draft.expected
        assert len(expected.present) == clusters, text


def test_report_on_a_task_for_all_suggests_the_clusters_that_have_finished(group):
    group.save(2, "Action: All to send dock photos")
    piets = [(7,)]
    annas = [(8,)]
    cases = {
        "Dock photos: only Anna sent hers.": annas,
        "Dock photos: Piet has delivered, Anna not yet.": piets,
        "We got dock photos from Piet Sousa, but nothing from Anna.": piets,
        "Everyone sent the dock photos except Piet.": annas,
        "Dock photos: all in, only Anna is still missing.": piets,
        "Anna and Piet sent their dock photos.": [(7, 8)],
        "All clusters have sent their dock photos.": [(7, 8)],
        "Anna and Piet also sent now the dock photos.": [(7, 8)],
        "The remaining clusters have now sent their dock photos too.": [(7, 8)],
        "Dock photos: the last ones came, so we have all.": [(7, 8)],
        "Dock photos: all received.": [(7, 8)],
        "The remaining photos of the dock have all arrived.": [(7, 8)],
        "The dock photos have come in from Piet, the others still need to.": piets,
        "Dock photos: the rest have not sent them.": [],
        "Dock photos: the remaining clusters will send them.": [],
        "Dock photos: we have all but one.": [],
        "Everyone sent the dock photos except Quentin.": [],
        "Not everyone sent the dock photos.": [],
        "Anna did not send the dock photos.": [],
        "Dock photos: Anna sent half of them.": [],
        "Dock photos: Anna sent a reminder to the others.": [],
        "Dock photos: we got nothing from Anna.": [],
        "Dock photos: Anna asked about the size.": [],
    }
    for text, suggested in cases.items():
        draft = group.preview(3, text).draft

        assert [item.numbers for item in draft.overlooked.values()] == suggested, text
        assert not any(item.selected for item in draft.to_review), text


def test_share_of_a_task_is_reported_with_the_tasks_own_verb(group):
    group.save(2, "Action: All to promote the survey in their newsletters")
    cases = {
        "Anna has promoted the survey in her newsletter.": [(8,)],
        "The others have now promoted the survey in their newsletters too.": [(7, 8)],
    }
    for text, suggested in cases.items():
        overlooked = group.preview(3, text).draft.overlooked
        assert [item.numbers for item in overlooked.values()] == suggested, text


def test_clusters_that_have_not_finished_get_the_new_date(group):
    group.save(2, "Action: All to send dock photos by 1 March")
    text = "Dock photos: only Anna sent hers. The rest by 20 April."

    for weather in ("rained", "snowed"):
        view = group.preview(3, f"{text}\n\nIt {weather}.")
        group.confirm(group.do(answers.accept_overlooked, token=view.draft.token))

        assert [(each.status, each.due_on) for each in group.actions()[-2:]] == [
            ("open", date(2027, 4, 20)),
            ("done", date(2027, 3, 1)),
        ]


def test_checklist_names_the_clusters_that_a_checkbox_is_for(group):
    group.save(2, "Action: All to send dock photos")

    view = group.preview(3, "Dock photos: only Anna sent hers.")

    annas = view.names[group.actions()[7].owner]
    assert f"A-8 · {annas} · " in shown(view)
    assert "every cluster" not in shown(view)


def test_table_with_other_headers_keeps_its_tasks_and_dates(group):
    lunch = [("Order lunch", date(2027, 3, 3))]
    cases = {
        "| Todo | Name | Till |\n| Order lunch | Anna | 3 March |": lunch,
        "| Job | Lead | When |\n| Order lunch | Anna | 3 March |": lunch,
        "| Job | Lead | By |\n| Order lunch | Anna | 3 March |": lunch,
        "| Job | Lead | When |\n| Order lunch | Anna | 3 January 2027 |": [],
        "| Item | Job | Lead |\n| 3.4 | Order lunch | Anna |": [],
        "| Event | Lead | When |\n| Spring fair | Anna | 3 March |": [],
        "| Todo | Name | Set |\n| Order lunch | Anna | 3 January 2027 |": [
            ("Order lunch", None)
        ],
    }
    for text, expected in cases.items():
        items = group.preview(2, f"Present: Anna Tamm\n\n{text}").draft.items
        assert [(item.text, item.due) for item in items] == expected, text


@pytest.mark.parametrize("sentences", [0, 10, 60])
def test_postponement_is_no_new_task(group, sentences):
    text = "Anna did not manage the tenders, she will bring them by 12 March."

    accepted(group, "It rained all day long. " * sentences + text)

    assert len(group.actions()) == len(ROWS)
    assert group.actions()[1].due_on == date(2027, 3, 12)


def test_report_that_settles_one_action_leaves_the_others_alone(group):
    group.save(2, "Action: Piet to set up a shared folder")
    text = f"{REVIEW}Zoom webinar licence: dropped, the bank does not share the cost"

    token = group.preview(3, text).draft.token
    group.confirm(group.do(answers.accept_overlooked, token=token))

    assert (group.statuses()[2], group.statuses()[-1]) == ("cancelled", "open")
    assert not group.preview(4, text).draft.overlooked


def test_date_of_an_event_is_offered_as_a_decision(group):
    draft = group.preview(2, "The fair will take place on 14 October.").draft

    assert [item.is_decision for item in draft.items] == [True]


def test_attendees_are_read_in_informal_words(group):
    cases = {
        "was there: Anna, Piet": 2,
        "Summary of today's meeting (Anna, Zora, Piet; Jo was away).": 2,
        "Summary of the call (Anna).": 0,
        "att: Anna, Piet": 2,
        "It was a short call. Anna and Piet joined me; Jo could not make it.": 2,
    }
    for text, clusters in cases.items():
        attendance = group.preview(2, f"{text}\nDecision: Buy a van").draft.attendance
        assert len(attendance.present) == clusters, text


def test_report_with_its_own_verdict_is_ticked(group):
    cases = {
        "tender collection done (Anna) - mostly about price": True,
        "Tenders: Anna reached the hospitals, they are in the folder. Done.": True,
        "Anna presented the tenders, so that one can be ticked off.": True,
        "Anna presented the tenders, but that one can't be ticked off.": False,
        "Anna presented the tenders. If Piet agrees, it can be ticked off.": False,
        "Anna presented the tenders, well done.": False,
        "Tenders half done (Anna)": False,
        "Tenders probably done (Anna)": False,
    }
    for text, is_done in cases.items():
        draft = group.preview(2, text).draft

        ticked = [item.numbers for item in draft.to_review if item.selected]
        assert ticked == [(2,)] * is_done, text


def test_status_beside_a_short_name_for_an_action_needs_no_question(group):
    draft = group.preview(2, f"{REVIEW}Piet registration page - done").draft

    assert not draft.items
    assert [item.numbers for item in draft.to_review if item.selected] == [(4,)]


def test_another_members_delay_is_no_part_of_a_finished_report(group):
    accepted(
        group,
        "The registration page is finished. "
        "Anna did not yet finish the poster, she needs until 30 April.",
    )

    page = group.actions()[3]
    assert (page.status, page.due_on) == ("done", date(2027, 2, 1))


def test_action_point_needs_no_colon(group):
    cases = {
        "AP Anna - draft the poster by 31 Aug": ["Draft the poster"],
        "AI Piet to order lunch": ["Order lunch"],
        "AI Act to enter into force": [],
    }
    for text, titles in cases.items():
        items = group.preview(2, text).draft.items

        assert [item.text for item in items if item.selected and item.owners] == titles


def test_handover_is_no_new_task(group):
    for text in (
        "Anna has no time for the tenders. Piet will take over collecting the tenders.",
        "Piet will collect the tenders instead of Anna, by 15 March.",
        "Next steps\n- Piet to take over the tenders from Anna",
    ):
        items = group.preview(2, text).draft.items
        (item,) = (each for each in items if each.selected or each.is_untouched)
        assert (item.numbers, item.owners) == ((2,), ("T0PLAYGROUND.UOTHER",)), text
    for weather in ("rained", "snowed"):
        accepted(group, f"{text}\n\nIt {weather}.")
    assert len(group.actions()) == len(ROWS)


def test_task_that_only_resembles_a_handover_is_kept(group):
    for text in (
        "Anna will collect the tenders by mail instead of phone.",
        "Piet will take over the newsletter.",
    ):
        (item,) = group.preview(2, text).draft.items
        assert item.text, text
        assert item.selected or item.is_untouched, text


def test_owner_given_as_an_initial_is_not_lost(group):
    for text in ("P -> check the licences", "P: check the licences by 3 March"):
        (item,) = group.preview(
            2, f"Present: Anna Tamm, Piet Sousa\n\n{text}"
        ).draft.items
        assert (item.text, item.owners) == (
            "Check the licences",
            ("T0PLAYGROUND.UOTHER",),
        )


def test_me_in_a_task_is_the_sender(group):
    cases = {
        "Piet will send me the list.": "Send Zora Quill the list",
        'Piet will write the "About me" page.': 'Write the "About me" page',
    }
    for text, title in cases.items():
        (item,) = group.preview(2, text).draft.items
        assert item.text == title


@pytest.mark.parametrize(
    ("line", "is_doubted"),
    [
        ("Anna Irish tenders - in progress, 2 of 5 answered", False),
        ("Zoom licence - open, 3 offers so far", False),
        ("Table of contents - ongoing, 80% ready", False),
        ("Speakers - still open, now 23 April", False),
        ("Table of contents - open, 2 of 5 pages, new date 31/2", True),
    ],
)
def test_only_a_date_that_is_not_asked_about_gets_a_warning(group, line, is_doubted):
    preview = shown(group.preview(2, REVIEW + line))

    assert ("couldn't fully read" in preview) == is_doubted


@pytest.mark.parametrize(
    "line",
    [
        "Anna will take over the registration page from Piet.",
        "Action: Anna takes over the registration page from Piet, by 15 March",
    ],
)
def test_handover_is_not_also_a_new_action(group, line):
    text = f"Present: Anna Tamm\n\n{line}"
    view = group.preview(2, text)
    assert [item.numbers for item in view.draft.items] == [(4,)]

    while view.draft.items[0].is_asked:
        view = group.reply(view, "yes")
    group.confirm(view)
    group.save(2, f"{text}\n\nIt rained.")

    assert len(group.actions()) == len(ROWS)
    assert owner_of(group.actions()[3]) == "Anna Tamm"


def test_minutes_name_a_second_owner_who_is_not_in_the_group(group):
    text = "Action: Anna and Filip to send the logo"
    view = group.preview(2, text)
    assert "• “Filip” as an owner of “Send the logo”" in left_out(group.confirm(view))
    group.save(3, "We met.")
    assert "| Tallinn Health Cluster and Filip |" in group.printed(2)
    assert "| Tallinn Health Cluster and Filip |" in group.printed(3)

    view = group.preview(2, text)
    group.confirm(group.edit_item(view, owners=("T0PLAYGROUND.UOTHER",)))
    assert "| Send the logo | Lisbon Health Cluster |" in group.printed(2)


def test_one_sentence_can_report_on_two_actions(group):
    done = "Piet has now finished the table of contents, and the registration page"
    for ending, expected in {
        "is live as well.": {1: True, 4: True},
        "is still waiting for the logo.": {1: True, 4: False},
    }.items():
        draft = group.preview(2, f"Present: Anna Tamm\n\n{done} {ending}").draft

        listed = {each.numbers[0]: each.selected for each in draft.to_review}
        assert {number: listed[number] for number in expected} == expected


def test_title_that_begins_like_a_cluster_is_no_task(group):
    text = "Lisbon logistics SIG, meeting 12 February 2027\nPresent: Anna\n\nWe talked."

    assert not group.preview(2, text).draft.items


def test_second_report_is_no_reservation_about_the_first(group):
    done = "Piet has made the registration page"
    for rest, is_done in {
        ", but Anna still waits for the third tender.": True,
        " while Anna is still collecting the tenders.": True,
        ", but Anna still has to check it.": False,
    }.items():
        draft = group.preview(2, f"Present: Anna Tamm\n\n{done}{rest}").draft

        ticked = [each.numbers[0] for each in draft.to_review if each.selected]
        assert ticked == ([4] if is_done else []), rest


def test_having_asked_may_finish_a_task_to_ask(group):
    group.save(2, "Action: Anna to ask her insurer if they can give a talk")
    draft = group.preview(3, "Present: Anna\n\nAnna has asked her insurer, fine.").draft

    assert [item.numbers for item in draft.overlooked.values()] == [(7,)]


def test_two_reports_need_no_comma_between_them(group):
    text = "Piet has made the registration page and Anna booked the Zoom licence."
    draft = group.preview(2, f"Present: Anna Tamm\n\n{text}").draft

    reports = {
        each.numbers[0]: each.report for each in draft.to_review if each.selected
    }
    assert reports.keys() == {3, 4}
    assert "Zoom" not in reports[4]


@pytest.mark.parametrize(
    "head", ["Present: Anna", "Present: Anna\nApologies: Piet\nAOB"]
)
def test_plain_tasks_and_decisions_start_ticked(group, head):
    cases = {
        "Piet checks if we can visit the factory.": True,
        "Anna takes the financing part, first outline for the May meeting.": True,
        "Everybody should send one photo by 26 March.": True,
        "Anna and Mr Berg from the energy agency will plan a fair by 3 May.": True,
        "Anna and Tom Berg from Nordic will plan a fair by 3 May.": True,
        "Long debate. Agreed that the data stays with each company.": True,
        "We took the decision to start with cardiology.": True,
        "Piet procures a banner.": False,
        "In case it rains, Piet orders a tent.": False,
        "From now on, we meet online.": True,
        "Few came, so we agreed to move to a lunchtime slot.": True,
        "We went back and forth and settled on a webinar.": True,
        "We have therefore chosen the green logo.": True,
        "Two stands were free, we're going with the corner one.": True,
        "We use the green logo.": True,
    }
    for line, is_ticked in cases.items():
        items = group.preview(2, f"{head}\n\n{line}").draft.items

        assert [item.selected for item in items] == [is_ticked], line


def test_agreement_on_an_opinion_is_not_ticked(group):
    text = "Present: Anna\n\nLong debate. Agreed that the fair was a success."

    assert not [item for item in group.preview(2, text).draft.items if item.selected]


def test_question_about_a_second_owner_names_the_first(group):
    text = shown(group.preview(2, "Action: Anna and Marek to send the logo"))

    assert "Who is “Marek”?*\\nSend the logo · " in text
    assert "without one" not in text
