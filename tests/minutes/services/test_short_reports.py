"""A report may name an action by its object alone: "Venue: OK"."""

from datetime import date

import pytest

from support.meetings.monthly_minutes import after_first_minutes, table

pytestmark = pytest.mark.extended

ROWS = (
    "1 | Book the venue for the June workshop | Piet | 1 February 2027 | Open",
    "2 | Send the survey to the members | Anna | 1 February 2027 | Open",
    "3 | Contact the ministry about funding | Piet | 1 February 2027 | Open",
    "4 | Find two speakers | Anna | 1 February 2027 | Open",
)
OPENING = "Present: Anna, Piet\n\n- We had a long talk.\n- "


@pytest.fixture
def group(database):
    return after_first_minutes(database, table(*ROWS))


def readings(group, line):
    """Return how the preview offers to close each action."""
    draft = group.preview(2, OPENING + line).draft
    return {
        item.numbers[0]: "ticked" if item.selected else "suggested"
        for item in (*draft.items, *draft.to_review)
        if item.numbers and item.is_done and (item.selected or item.is_untouched)
    }


@pytest.mark.parametrize(
    ("line", "number"),
    [
        ("Venue ✔", 1),
        ("Venue: ✅", 1),
        ("Survey :white_check_mark:", 2),
        ("We have a venue.", 1),
        ("We now have a venue for the June workshop: Hotel Example.", 1),
        ("Piet booked a venue.", 1),
        ("The survey was launched last week.", 2),
        ("Piet was in touch with the ministry.", 3),
        ("Piet has been in touch with the ministry, they are positive.", 3),
    ],
)
def test_plain_result_is_ticked(group, line, number):
    assert readings(group, line) == {number: "ticked"}


def test_other_outcome_of_the_object_is_offered(group):
    assert readings(group, "venue - ok").keys() == {1}
    assert readings(group, "Venue: OK").keys() == {1}
    assert readings(group, "venue OK, survey not yet").keys() == {1}


@pytest.mark.parametrize(
    "line",
    [
        "We have a venue in mind.",
        "We have a problem with the venue for the June workshop.",
        "We have a speaker.",
        "Piet is in touch with the ministry.",
        "The ministry announced a new call.",
        "The survey was discussed.",
        "Survey not sent yet ✔",
        "Lunch ✔",
    ],
)
def test_other_news_of_the_object_closes_nothing(group, line):
    assert not readings(group, line)


@pytest.mark.parametrize("promise", ["sent by", "ready by", "sent out before"])
def test_promise_in_the_passive_is_a_new_date_and_no_decision(group, promise):
    view = group.preview(2, f"{OPENING}The survey will be {promise} 3 March.")

    assert not view.draft.overlooked
    group.confirm(view)
    assert group.actions()[1].due_on == date(2027, 3, 3)
    assert not group.decisions()


def test_plan_for_the_object_is_still_a_decision(group):
    draft = group.preview(2, f"{OPENING}The survey will be anonymous.").draft

    assert [item.is_decision for item in draft.items] == [True]


@pytest.mark.parametrize("heading", ["Actions", "Action points:", "To do's:"])
@pytest.mark.parametrize(
    ("entry", "statuses"),
    [
        ("Venue: no news", ["open"] * 4),
        ("Venue (Piet): still looking", ["open"] * 4),
        ("Funding: the answer takes a month", ["open"] * 4),
        ("Speakers: one has agreed, the other is still to come", ["open"] * 4),
        ("Speakers - half way", ["open"] * 4),
        ("Venue ✔", ["done", "open", "open", "open"]),
        ("Venue - done", ["done", "open", "open", "open"]),
        ("Survey - dropped", ["open", "cancelled", "open", "open"]),
    ],
)
def test_status_under_a_plain_heading_is_no_new_action(group, heading, entry, statuses):
    notes = f"Present: Anna, Piet\n\n{heading}\n- {entry}"

    for text in (notes, f"{notes}\n\nIt rained a lot."):
        view = group.preview(2, text)
        assert not any(item.is_asked for item in view.draft.items)
        assert all(item.numbers for item in view.draft.items)
        assert not view.draft.overlooked
        group.confirm(view)

        assert group.statuses() == statuses


@pytest.mark.parametrize(
    "entry",
    [
        "Venue: send the contract to legal (Anna)",
        "Venue: Anna to send the contract to legal",
        "Venue: Anna, 3 March",
        "Venue: contract for legal, by 3 March (Anna)",
        "Anna: workshop ready by 3 March",
        "Venue - Piet - pay the deposit",
        "Venue: 500 EUR for catering",
        "Workshop: first programme in April",
    ],
)
def test_other_entry_under_that_heading_is_still_offered_as_new(group, entry):
    draft = group.preview(2, f"Present: Anna, Piet\n\nActions\n- {entry}").draft

    assert [item.selected for item in draft.items] == [True]


def test_status_of_unlisted_work_is_no_new_action(group):
    assert not group.preview(2, "Actions\n- Flyer: no news").draft.items


def test_next_step_after_a_status_is_still_offered(group):
    notes = "Present: Anna\n\nActions\n- Venue: booked! Next: catering (Anna)"

    assert any("catering" in item.text for item in group.preview(2, notes).draft.items)


def test_result_and_the_next_task_may_share_an_entry(group):
    entry = "Survey: Anna sent it. Everyone to reply by 26 February."

    group.save(2, f"Present: Anna\n\nActions\n- {entry}")

    assert group.statuses()[1] == "done"
    assert group.actions()[-1].title == "Reply (Survey)"


def test_organisation_that_an_action_names_may_own_a_new_one(database):
    row = "1 | Ask Cetra for a room | Piet | 1 February 2027 | Open"
    group = after_first_minutes(database, table(row))

    (item,) = group.preview(2, "Present: Anna\n\nActions\n- Cetra: logo").draft.items

    assert (item.written, item.selected) == ("Cetra", True)


@pytest.mark.parametrize("heading", ["Tasks:", "Actions from last time:"])
def test_member_may_list_several_statuses_in_a_line(group, heading):
    notes = (
        f"Present: Anna, Piet\n\n{heading}\n"
        "Piet: venue done, ministry not yet\n"
        "Anna: survey sent; speakers by 1 March"
    )

    for text in (notes, f"{notes}\n\nIt rained a lot."):
        view = group.preview(2, text)
        assert not view.draft.overlooked
        group.confirm(view)

        assert group.statuses() == ["done", "done", "open", "open"]
        assert group.actions()[3].due_on == date(2027, 3, 1)


def test_line_with_a_status_and_new_work_is_still_offered(group):
    notes = "Present: Anna\n\nTasks:\nPiet: venue done, flyer by 1 March"

    assert any("flyer" in item.text for item in group.preview(2, notes).draft.items)


@pytest.mark.parametrize("heading", ["Actions", "Open actions"])
@pytest.mark.parametrize("entry", ["Survey: on hold", "Survey (Anna) – sent yesterday"])
def test_entry_is_quoted_as_it_was_written(group, heading, entry):
    draft = group.preview(2, f"Present: Anna\n\n{heading}\n- {entry}").draft

    assert entry in [item.report for item in draft.to_review]


@pytest.mark.parametrize(
    ("subject", "suggested"), [("Lisbon", [("pt",)]), ("Health", []), ("Madrid", [])]
)
def test_cluster_may_be_named_by_a_part_of_its_name(database, subject, suggested):
    row = "1 | Share one good practice | All | 1 February 2027 | Open"
    group = after_first_minutes(database, table(row))
    report = f"Good practices: {subject} has shared one. Others still to come."

    draft = group.preview(2, OPENING + report).draft

    assert [item.outcome.owners for item in draft.overlooked.values()] == suggested


# Each of these subjects begins with a word that is also a verb.
VERB_LIKE_ROWS = (
    "1 | Draft the outline of the paper | Piet | 1 February 2027 | Open",
    "2 | Update the contact list | Anna | 1 February 2027 | Open",
    "3 | Prepare the survey questions | Anna | 1 February 2027 | Open",
)


@pytest.mark.parametrize(
    "review",
    [
        "Actions\n- Outline ✔\n- Contact list: updated",
        "Actions\n- [x] Outline\n- [x] Contact list",
        "Actions\n1. Piet - outline - done\n2. Anna - contact list - done",
        "Action review: outline and contact list are done, the rest is ongoing.",
        "Done since last time:\nOutline, contact list\n\nStill open:\nSurvey",
        (
            "Action list\n| Action | Who | Status |\n| Outline | Piet | sent 3 Feb |\n"
            "| Contact list | Anna | updated |\n| Survey | Anna | waiting |"
        ),
    ],
)
def test_short_names_close_their_actions_without_a_question(database, review):
    group = after_first_minutes(database, table(*VERB_LIKE_ROWS))

    view = group.preview(2, f"Present: Anna\n\n{review}")

    assert all(item.numbers and not item.is_asked for item in view.draft.items)
    group.confirm(view)
    assert group.statuses() == ["done", "done", "open"]


@pytest.mark.parametrize(
    "line", ["Venue and survey are half done.", "Venue and survey are not done."]
)
def test_list_with_another_status_ticks_nothing(group, line):
    assert "ticked" not in readings(group, line).values()


def test_action_that_its_owner_no_longer_needs_to_do_is_dropped(group):
    draft = group.preview(2, f"{OPENING}Piet no longer needs to book a venue.").draft

    assert [(i.numbers, i.status) for i in draft.items if i.selected] == [
        ((1,), "cancelled")
    ]


@pytest.mark.parametrize(
    "line",
    [
        "Actions from last time: all done except the venue and the speakers.",
        "All actions from January are done, apart from the venue and the speakers.",
        "Actions: all done except venue, speakers",
        "Talk\n\nReview of actions\nAll done except the venue and the speakers.",
    ],
)
def test_summary_suggests_closing_all_but_its_exceptions(group, line):
    assert readings(group, line) == {2: "suggested", 3: "suggested"}
    assert not group.preview(2, OPENING + line).draft.items


@pytest.mark.parametrize("line", ["All done except the layout.", "Flyer: all done."])
def test_summary_of_other_work_closes_nothing(group, line):
    assert readings(group, line) == {}


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("Budget: granted", {1: "ticked"}),
        ("CEBR approved the budget.", {1: "suggested"}),
        ("We approved the budget.", {}),
        ("The budget has not been granted yet.", {}),
    ],
)
def test_request_is_finished_once_it_is_granted(database, line, expected):
    group = after_first_minutes(database, "Action: Anna to ask CEBR for a budget")

    assert readings(group, line) == expected


@pytest.mark.parametrize(
    "label", ["Follow-up", "Status", "Open actions", "Action points from last time"]
)
@pytest.mark.parametrize(
    "reports",
    [
        "the venue is booked. The survey was sent. No news on the speakers.",
        "venue is booked, survey was sent, no news on the speakers.",
    ],
)
def test_paragraph_after_a_review_label_is_read_report_by_report(group, label, reports):
    line = f"{label}: {reports}"

    assert readings(group, line) == {1: "ticked", 2: "ticked"}
    assert not group.preview(2, OPENING + line).draft.items


def test_follow_up_may_begin_with_a_noun_that_looks_like_a_verb(database):
    group = after_first_minutes(database, "Action: Anna to write the outline")
    line = "Follow-up: outline is done. Thanks to Anna."

    assert readings(group, line) == {1: "ticked"}
    assert not group.preview(2, OPENING + line).draft.items


@pytest.mark.parametrize("label", ["", "Last month's actions: "])
def test_terse_statuses_may_share_a_line_without_an_owner(group, label):
    line = f"{label}venue booked, survey sent (23 answers so far), speakers still open."

    assert readings(group, line) == {1: "ticked", 2: "ticked"}


@pytest.mark.parametrize(
    "line",
    [
        "Done: venue, survey. Open: speakers. New: Anna orders the lunch by 20 March.",
        "Previous meeting: minutes approved, venue booked, survey sent. No speakers.",
        "Re venue: booked. Re survey: sent on Monday. Re speakers: not yet.",
    ],
)
def test_list_of_statuses_may_be_part_of_a_paragraph(group, line):
    assert readings(group, line) == {1: "ticked", 2: "ticked"}


@pytest.mark.parametrize(
    "line",
    [
        "Not yet: venue booked, survey sent.",
        "Goal for March: venue booked, survey sent.",
        "Done: venue, survey. Both still need a signature.",
    ],
)
def test_qualified_list_of_statuses_ticks_nothing(group, line):
    assert "ticked" not in readings(group, line).values()


@pytest.mark.parametrize(
    "line",
    [
        "To-dos from January: all done, only venue and speakers are still open.",
        "Everything from last time is done except venue and speakers, which are late.",
    ],
)
def test_exceptions_to_a_summary_may_have_their_own_status(group, line):
    assert readings(group, line) == {2: "suggested", 3: "suggested"}
