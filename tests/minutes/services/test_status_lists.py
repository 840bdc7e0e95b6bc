"""A chair's own table or list of how the actions stand changes those actions."""

from datetime import date

import pytest

from bot.services.minutes.notes import answers

from support.meetings.monthly_minutes import after_first_minutes, owner_of, table

pytestmark = pytest.mark.extended

ROWS = (
    "1 | Draft the table of contents for the guide | Piet | 1 February 2027 | Open",
    "2 | Collect 5 tenders from Irish hospitals | Anna Tamm | 1 February 2027 | Open",
    "3 | Book the Zoom webinar licence | Anna Tamm | 1 July 2027 | Open",
    "4 | Make the registration page | Piet | 1 February 2027 | Open",
)
TITLES = [row.split(" | ")[1] for row in ROWS]
FLYERS = ((1, "French"), (2, "German"))
SHORT_ROWS = (
    "Table of contents | Piet | sent round on 2 Feb\n"
    "Irish tenders | Anna | 3 of 5, moved to 1 March\n"
    "Zoom licence | Anna | Dropped, we use Teams\n"
    "Registration page | Piet | Done"
)
LAYOUTS = {
    "status column": f"What | Who | Status\n{SHORT_ROWS}",
    "in a review": f"Action review\nWhat | Who | Status\n{SHORT_ROWS}",
    "in a list": f"Action list\nWhat | Who | How it stands\n{SHORT_ROWS}",
    "unknown header": f"Item | Who | Where we got to\n{SHORT_ROWS}",
    "no header": f"Action list\n{SHORT_ROWS}",
    "pasted from Word": f"What | Who | Status\n{SHORT_ROWS}".replace(" | ", "\t"),
    "whole titles": (
        "| Action | Who | Status |\n|---|---|---|\n"
        "| Draft the table of contents for the guide | Piet | Sent on 2 Feb |\n"
        "| Collect 5 tenders from Irish hospitals | Anna | Ongoing, now 1 March |\n"
        "| Book the Zoom webinar licence | Anna | We don't need it any more |\n"
        "| Make the registration page | Piet | It is online |"
    ),
    "short names": (
        "Actions from last time\n- Table of contents - sent (Piet)\n"
        "- Irish tenders (Anna). Moved to 1 March\n"
        "- Zoom webinar licence (Anna). We don't need it any more\n"
        "- Registration page (Piet). It is online"
    ),
    "entries with their own status": (
        "PENDING\na) Table of contents - Piet sent it\nb) Irish tenders, 1 March\n"
        "c) Zoom licence - stopped for good\nd) Registration page is online"
    ),
    "numbered rows": (
        "No. | Item | Outcome\n1 | Table of contents | Piet presented it. Complete.\n"
        "2 | Irish tenders | Not in yet. Anna has been promised them for 1 March.\n"
        "3 | Zoom licence | Will not go ahead.\n4 | Registration page | Online."
    ),
    "comment column": (
        "Action | Owner | Comment\nTable of contents | Piet | All approved\n"
        "Irish tenders | Anna | Moved to 1 March\nZoom licence | Anna | Dropped\n"
        "Registration page | Piet | Complete"
    ),
    "by person": (
        "Who | Last month | Then\nPiet | Table of contents sent | -\n"
        "Anna | Irish tenders not finished, moved to 1 March | Wait until 1 April\n"
        "Anna | Zoom licence is no longer needed | -\nPiet | Registration page is up"
    ),
    "indented points": (
        "1. Open items\n   a. Table of contents\n      i. Finished.\n"
        "   b. Irish tenders\n      i. Anna has two of the five.\n"
        "      ii. Now due 1 March.\n   c. Zoom licence\n      - no longer needed\n"
        "   d. Registration page\n      - it is online\n      - ~50 people signed up"
    ),
    "checkboxes": (
        "From last time\n☑ Table of contents (Piet)\n☑ Registration page (Piet)\n"
        "☐ Irish tenders (Anna) - still waiting, now 1 March\n\n"
        "STOPPED\n- Zoom licence. The cluster has its own."
    ),
    "headings": (
        "DONE SINCE LAST TIME\nTable of contents (Piet)\nRegistration page (Piet)\n\n"
        "Still open\n- Irish tenders (Anna), 1 March\n\nDropped:\n- Zoom licence"
    ),
    "headings without gaps": (
        "**Done**\n- Table of contents\n- Registration page\n"
        "**In progress**\n- Irish tenders, 1 March\n**Cancelled**\n- Zoom licence"
    ),
    "headings from Word": (
        "## Done\n\n- Table of contents\n\n- Registration page\n\n"
        "## Ongoing\n\n- Irish tenders, 1 March\n\n## Dropped\n\n- Zoom licence"
    ),
    "other headings": (
        "Finished\n- Table of contents sent out (Piet)\n- Registration page (Piet)\n\n"
        "Running late\n- Irish tenders (Anna)\n    - moved to 1 March\n\n"
        "Not doing any more\n- Zoom licence, the others are not interested"
    ),
    "labels": (
        "Done: table of contents (Piet, thanks), registration page (Piet)\n"
        "Open: Irish tenders (Anna), now 1 March\nDropped: Zoom licence"
    ),
}


@pytest.fixture
def group(database):
    return after_first_minutes(database, table(*ROWS))


def save_accepting_all(group, text):
    view = group.preview(2, f"Present: Anna, Piet\n\n{text}")
    while view.draft.overlooked:
        view = group.do(answers.accept_overlooked, token=view.draft.token)
    group.confirm(view)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_each_layout_changes_the_actions_and_adds_nothing(group, layout):
    save_accepting_all(group, LAYOUTS[layout])

    assert group.statuses() == ["done", "open", "cancelled", "done"]
    assert group.actions()[1].due_on == date(2027, 3, 1)
    assert not group.decisions()
    assert [action.title for action in group.actions()] == TITLES


@pytest.mark.parametrize("layout", LAYOUTS)
def test_resending_a_layout_changes_nothing(group, layout):
    save_accepting_all(group, LAYOUTS[layout])

    group.save(2, f"Present: Anna, Piet\n\n{LAYOUTS[layout]}\n\nIt rained.")

    assert group.statuses() == ["done", "open", "cancelled", "done"]
    assert group.actions()[1].due_on == date(2027, 3, 1)


def test_status_row_leaves_no_copy_or_warning_in_the_preview(group):
    for layout in ("status column", "in a review"):
        items = group.preview(2, LAYOUTS[layout]).draft.items

        assert all(item.numbers and not item.is_unread for item in items), layout


def test_short_name_in_a_report_does_not_rename_the_action(group):
    group.save(2, "Actions\n- [x] Registration page (Piet)\n- Zoom licence - dropped")

    assert group.statuses() == ["open", "open", "cancelled", "done"]
    assert [action.title for action in group.actions()] == TITLES


def test_ticked_box_in_other_words_is_suggested_as_done(group):
    save_accepting_all(group, "- [x] Contents overview, guide v2 (Piet)")

    assert group.statuses() == ["done", "open", "open", "open"]


def test_remark_before_a_colon_is_not_the_subject(group):
    save_accepting_all(group, "Good news first: the registration page is finally up!")

    assert group.statuses() == ["open", "open", "open", "done"]


@pytest.mark.parametrize(
    ("when", "day"), [("Term is moved to 17. 2.", 17), ("he says friday", 19)]
)
def test_new_date_may_have_spaces_or_no_capital(group, when, day):
    save_accepting_all(group, f"Registration page is not ready, {when}")

    assert group.actions()[3].due_on == date(2027, 2, day)


def test_nothing_else_near_a_status_closes_an_action(group):
    for text in (
        "Done\n- Budget\n\nRegistration page (Piet)",
        "Done\n- Budget\nNext steps\n- Registration page (Piet)",
        "Done\nBudget\nTo do\nRegistration page (Piet)",
        "Done\n- Budget\nTalked about\n- Registration page",
        "Done\n- Registration page, but the form is still missing",
        "Done: registration page, except for the form",
        "Done: budget. Registration page is next",
        "Registration page: ~~done~~ Piet",
        "Late\n- Registration page (Piet). Was planned for January, now in the spring",
        "- Poster\n    - the budget\n    - finished\n- Registration page",
        "Poster (Anna)\nCompleted\nRegistration page (Piet)",
        "- Poster (Anna)\nDONE\n- Registration page (Piet)",
        "Poster (Anna)\n\nCompleted\n\nRegistration page (Piet)",
        "- Poster (Anna)\n\nCompleted\n\n- Registration page (Piet)",
        "To be done\n- Registration page (Piet)",
        "Not done\n- Registration page (Piet)",
        "What | Who | Status\nRegistration page | Piet | half done",
        "What | Who | Done by\nRegistration page | Piet | 1 March",
    ):
        draft = group.preview(2, f"Present: Anna, Piet\n\n{text}").draft

        items = (*draft.items, *draft.to_review)
        closing = (item for item in items if item.is_done and item.numbers)
        assert not any(item.selected or item.is_untouched for item in closing), text


@pytest.mark.parametrize(
    "report",
    [
        "Registration page - not started. Anna will do it instead.",
        "Registration page: I haven't written the texts, Anna will do them instead",
        "registration page - piet stuck, anna will finish it instead",
        "- [ ] Registration page (Piet) - goes to Anna, Piet is away",
        "Piet has not started the registration page. Anna overtakes it.",
    ],
)
def test_handover_adds_no_task(group, report):
    save_accepting_all(group, f"Nurse retention SIG\n\n{report}")

    assert [owner_of(action) for action in group.actions()[3:]] == ["Anna Tamm"]


@pytest.mark.parametrize(
    ("text", "tasks"),
    [
        (
            "Anna\nWill ask the school.\n\nPiet:\n- will send the slides",
            {"Ask the school": "Anna Tamm", "Send the slides": "Piet Sousa"},
        ),
        ("Anna\nHas a new job.\nHe will retire.\n\nWill send nothing", {}),
        ("Anna\nHas a new job.\nThe hospital\nwill send its report", {}),
        (
            "No. | Item | Outcome\n5 | Requirements | Anna will write the brief.",
            {"Write the brief": "Anna Tamm"},
        ),
        ("Still to arrange:\n- an interpreter (Anna)", {"An interpreter": "Anna Tamm"}),
        ("Anna:\n- will also choose the music", {"Choose the music": "Anna Tamm"}),
        (
            "Who | Last month | Next\nAnna | On leave | Order lunch\nPiet | Ill | -",
            {"Order lunch": "Anna Tamm"},
        ),
        ("Next meeting | Anna\nOrder of the day | open", {}),
        ("Anna\nWill it rain?", {}),
        ("Anna: first time with us.", {}),
        (
            "Anna: all went well. Next she will make slides by 7 May.",
            {"Make slides": "Anna Tamm"},
        ),
        ("Anna: met Dr Meyer. She will write a foreword.", {"Write a foreword": None}),
        (
            "New\n- Anna\n    - analyse the answers\n- Piet\n    - find a speaker",
            {"Analyse the answers": "Anna Tamm", "Find a speaker": "Piet Sousa"},
        ),
        ("New\n- The ministry has a website", {}),
        ("@Anna checks the access.", {"Check the access": "Anna Tamm"}),
        ("Anna, please can you order a screen?", {"Order a screen": "Anna Tamm"}),
        ("Anna, you said you'd pick a date.", {"Pick a date": "Anna Tamm"}),
        ("Anna is in charge to order the sets.", {"Order the sets": "Anna Tamm"}),
        ("Anna is still talking to two more. Piet is keeping at it.", {}),
        ("NEW\n- Anna: talk to the bank", {"Talk to the bank": "Anna Tamm"}),
        ("We need a flyer -> Anna writes a draft", {"Write a draft": "Anna Tamm"}),
    ],
)
def test_layout_gives_a_new_task_its_owner(group, text, tasks):
    save_accepting_all(group, text)

    assert {each.title: owner_of(each) for each in group.actions()[4:]} == tasks


def test_decisions_under_a_heading_or_a_second_label(group):
    save_accepting_all(
        group, "- Also decided: it is in English\n\nWhat we decided\nEntry is free."
    )

    assert [text for _, text in group.decisions()] == [
        "It is in English",
        "Entry is free",
    ]


def test_report_may_name_an_object_that_follows_a_preposition(database):
    row = "1 | Apply for the flight permit | Piet | 1 February 2027 | Open"
    group = after_first_minutes(database, table(row))

    save_accepting_all(group, "Flight permit application submitted on 29 Jan.")

    assert group.statuses() == ["done"]


@pytest.mark.parametrize(
    "text",
    [
        "Piet: the registration page is ready. Next he will test it by 30 April.",
        "Registration page | Piet | Done\n\nTo do\nPiet: test the registration page",
    ],
)
def test_follow_up_to_a_finished_action_is_a_new_task(group, text):
    save_accepting_all(group, text)
    group.save(2, f"Present: Anna, Piet\n\n{text}\n\nIt rained.")

    assert group.statuses() == ["open", "open", "open", "done", "open"]
    assert owner_of(group.actions()[4]) == "Piet Sousa"


def test_new_task_in_a_status_table_is_added(group):
    save_accepting_all(
        group,
        "What | Who | Status\n"
        "Translate the registration page | Anna | started on Monday\n"
        "Poster for the webinar | Piet | first sketch made",
    )

    assert group.statuses() == ["open"] * 6


def test_numbered_row_is_no_report_on_a_similar_action(database):
    rows = [
        f"{n} | Print the {name} flyer | Piet | 1 February 2027" for n, name in FLYERS
    ]
    group = after_first_minutes(database, table(*(f"{row} | Open" for row in rows)))

    draft = group.preview(2, table(f"{rows[0]} | Done")).draft

    assert not any(item.report for item in draft.to_review)


def test_meeting_may_shorten_its_own_action(group):
    text = "Action | Who | Status\nOrder the {}badges | Piet | Open"
    group.save(2, text.format("blue visitor "))

    group.save(2, text.format("visitor "))

    assert [action.title for action in group.actions()[4:]] == [
        "Order the visitor badges"
    ]


def test_row_with_an_unreadable_date_stays_a_new_task(group):
    text = "What | Who | Due\nRegistration page texts | Anna | 31.02."

    items = group.preview(2, text).draft.items

    assert [(item.is_unread, item.has_free_status) for item in items] == [(True, False)]
