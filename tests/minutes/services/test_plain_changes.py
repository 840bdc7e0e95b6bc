"""A plain postponement or handover starts ticked, and any other is a question."""

from datetime import date

import pytest

from bot.domain.minutes.drafts import FIRST_TO_REVIEW
from bot.services.actions import commands as action_commands
from bot.services.minutes.notes import answers

from support.meetings.monthly_minutes import after_first_minutes, owner_of, shown, table

pytestmark = pytest.mark.extended

ROWS = (
    "1 | Make the registration page | Piet | 1 February 2027 | Open",
    "2 | Book the room | Anna Tamm | 1 February 2027 | Open",
)
PRESENT = "Present: Anna, Piet\n\n"
MOVED = f"{PRESENT}Registration page: not ready, moved to 1 March."


@pytest.fixture
def group(database):
    return after_first_minutes(database, table(*ROWS))


def page_of(group):
    page = group.actions()[0]
    return owner_of(page), page.due_on, page.status


def test_plain_change_is_saved_without_a_question(group):
    text = f"{PRESENT}Registration page: Anna takes it over, new deadline 1 March."
    view = group.preview(2, text)

    assert not view.draft.overlooked
    assert "You wrote “Registration page: Anna takes it over" in shown(view)
    group.confirm(view)
    assert page_of(group) == ("Anna Tamm", date(2027, 3, 1), "open")


def test_absence_is_no_second_date_in_a_handover(group):
    report = "Piet is ill next week so it goes to Anna, due 1 March."

    group.save(2, f"{PRESENT}The registration page is not done yet; {report}")

    assert page_of(group) == ("Anna Tamm", date(2027, 3, 1), "open")


def test_unticked_change_is_not_saved(group):
    group.save(2, MOVED, {0: False})
    group.save(2, f"{MOVED}\n\nIt rained.")

    assert page_of(group) == ("Piet Sousa", date(2027, 2, 1), "open")


def test_change_survives_a_resend_and_goes_with_its_minutes(group):
    group.save(2, MOVED)
    group.save(2, f"{MOVED}\n\nIt rained.")
    assert page_of(group) == ("Piet Sousa", date(2027, 3, 1), "open")

    group.withdraw(2)

    assert page_of(group) == ("Piet Sousa", date(2027, 2, 1), "open")


def test_date_set_after_the_meeting_is_kept(group):
    group.after(2)
    group.do(action_commands.set_due_date, number=1, due_on=date(2027, 3, 20))

    group.save(2, MOVED)

    assert group.actions()[0].due_on == date(2027, 3, 20)


def test_change_in_any_plain_words_starts_ticked(group):
    for report in (
        "Piet needs until 1 March.",
        "He will send it on 1 March.",
        "He promised it for March 1.",
        "He wanted more help. We push it to 1.3.",
        "The deadline is extended to the 1st of March.",
        "He asked for time until 1 March and we agreed.",
        "You will have it within 1 March.",
        "We leave it for 1 March.",
        "New target 1 March.",
        "He is waiting for the offer, now 1 March.",
    ):
        text = f"Piet hasn't made the registration page. {report}"
        item = group.preview(2, text).draft.items[0]

        assert (item.selected, item.is_asked) == (True, False), report
        assert item.outcome.due == date(2027, 3, 1), report


@pytest.mark.parametrize("task", ["test it", "tell them that it is postponed"])
def test_someone_elses_task_after_a_delay_is_a_new_action(group, task):
    group.save(2, f"Registration page not ready. Anna will {task} by 20 February.")

    assert page_of(group) == ("Piet Sousa", date(2027, 2, 1), "open")
    assert group.actions()[2].title.lower() == f"{task} (registration page not ready)"


def test_unsettled_change_or_another_date_is_not_ticked(group):
    for text in (
        "Registration page: not ready. Piet is on leave until 1 March.",
        "Registration page: not ready. Piet is back by 1 March.",
        "Registration page: not ready. The agency has no time before 1 March.",
        "Registration page: not ready. Hosting is paid until 30 June.",
        "Registration page: not ready. Piet asked for time until 1 March.",
        "Registration page: not ready. The conference is moved to 12 May.",
        "Registration page: not ready. Webinar moved to 12 May.",
        "Registration page: not ready. Can we move it to 1 March?",
        "Registration page: not ready, maybe by 1 March.",
        "Registration page: not ready. Piet asked to move it to 1 March.",
        "Registration page: not ready. It cannot be moved to 1 March.",
        "Registration page: not ready, texts by 20 February, the rest by 1 March.",
        "Registration page: not ready. Anna could take it over.",
        "Registration page: not ready. Anna can't take it over.",
        "Registration page: not ready. Anna takes it over if Piet stays ill.",
        "The room is booked, but pushed to 1 March.",
        "Registration fees are still unclear, answer by 1 March.",
    ):
        items = group.preview(2, text).draft.items

        changes = (item for item in items if item.numbers and item.changed_fields)
        assert not any(item.selected for item in changes), text


@pytest.mark.parametrize("name", ["Registration page", "Make the registration page"])
def test_resent_row_keeps_the_date_in_its_status_not_the_old_one(group, name):
    text = f"What | Who | Due | Status\n{name} | Piet | 1 Feb | late, moved to 1 March"
    group.save(2, text)
    assert page_of(group) == ("Piet Sousa", date(2027, 3, 1), "open")

    group.save(2, f"{text}\n\nIt rained.")

    assert page_of(group) == ("Piet Sousa", date(2027, 3, 1), "open")
    assert len(group.actions()) == len(ROWS)


def test_resent_notes_with_a_corrected_date_change_it(group):
    group.save(2, MOVED)

    group.save(2, MOVED.replace("1 March", "8 March"))

    assert page_of(group) == ("Piet Sousa", date(2027, 3, 8), "open")


def test_resent_notes_apply_the_reports_that_were_added(group):
    group.save(2, MOVED)

    group.save(2, f"{MOVED} Anna takes it over.\n\nThe room is booked.")

    assert page_of(group) == ("Anna Tamm", date(2027, 3, 1), "open")
    assert group.statuses() == ["open", "done"]


def test_resent_notes_offer_no_report_that_was_turned_down(group):
    text = f"{MOVED}\n\nThe room is booked."
    group.save(2, text, {0: False, FIRST_TO_REVIEW: False, FIRST_TO_REVIEW + 1: False})

    draft = group.preview(2, text.replace("The room", "It rained. The room")).draft

    assert (draft.items, draft.to_review) == ((), ())


def test_reworded_report_keeps_what_the_chair_entered(group):
    view = group.edit_item(group.preview(2, MOVED), due="2027-03-15")
    group.confirm(view, {FIRST_TO_REVIEW + 1: True})

    group.save(2, f"{PRESENT}Registration page: late.\n\nRoom: not sure yet.")

    assert page_of(group) == ("Piet Sousa", date(2027, 3, 15), "open")
    assert group.statuses() == ["open", "done"]


def test_change_is_listed_once_when_the_minutes_are_edited_meanwhile(group):
    group.save(2, f"{PRESENT}It rained.")
    view = group.preview(2, f"{MOVED}\n\nIt rained.")
    group.confirm(group.correct(2, "It rained", "It snowed"))

    items = group.refresh(view).draft.items

    assert [item.due for item in items] == [date(2027, 3, 1)]


def test_resent_notes_change_no_other_action(group):
    group.save(2, f"{PRESENT}It rained.")

    draft = group.preview(2, f"{PRESENT}It snowed.").draft

    assert (draft.items, draft.to_review) == ((), ())


@pytest.mark.parametrize(
    ("task", "report", "is_changed"),
    [
        ("Write the energy chapter", "The waste chapter is postponed to 3 May", False),
        ("Write the chapter on energy", "Piet takes over the waste chapter", False),
        ("Write chapter 3", "Chapter 4 is postponed to 3 May", False),
        ("Write the chapter", "Anna takes over the chapter from Piet", False),
        ("Write the chapter", "Zora hands over the chapter to Piet", False),
        ("Write the chapter", "Piet takes over the chapter from Anna", True),
        ("Write the chapter", "The waste chapter is postponed to 3 May", True),
        ("Write the energy chapter", "The whole chapter is moved to 3 May", True),
        ("Write the chapter on energy", "Piet takes over the energy chapter", True),
    ],
)
def test_change_to_other_work_leaves_an_action_alone(
    database, task, report, is_changed
):
    group = after_first_minutes(database, f"Action: Anna to {task.lower()}")
    [before] = group.actions()

    group.save(2, f"Present: Anna, Piet\n\n{report}")

    after = group.actions()[0]
    assert ((after.owner, after.due_on) != (before.owner, before.due_on)) is is_changed


@pytest.mark.parametrize(
    "notes",
    [
        (
            "Anna has reviewed chapter 1. Piet has delivered chapter 4.\n\n## To do\n\n"
            "| What | Who | When |\n|--|--|--|\n| Review chapter 4 | Zora | 16 July |"
        ),
        "Anna has reviewed chapter 1. Piet has delivered chapter 4.",
    ],
)
def test_finished_chapters_are_closed(database, notes):
    tasks = "Action: Anna to review chapter 1\nAction: Piet to draft chapter 4"
    group = after_first_minutes(database, tasks)

    group.save(2, f"Present: Anna, Piet\n\n{notes}")

    assert group.statuses()[:2] == ["done", "done"]


def test_going_on_with_a_task_is_no_new_action(database):
    group = after_first_minutes(database, "Action: Piet to draft chapter 3")
    notes = "Present: Piet\n\nNext steps\nPiet will continue working on chapter 3."

    draft = group.preview(2, notes).draft

    assert not any(item.selected for item in draft.items)
    assert not draft.overlooked


@pytest.mark.parametrize(
    ("report", "statuses"),
    [
        ("- ch. 2 finished, ch. 3 not yet", ["done", "open"]),
        ("Chapter 2 not finished, chapter 3 done.", ["open", "done"]),
        ("- Ch3 finished", ["open", "done"]),
        ("- ch. 4 finished", ["open", "open"]),
    ],
)
def test_chapters_are_told_apart_in_short_reports(database, report, statuses):
    tasks = "Action: Anna to draft chapter 2\nAction: Piet to draft chapter 3"
    group = after_first_minutes(database, tasks)

    group.save(2, f"Present: Anna, Piet\n\n{report}")

    assert group.statuses() == statuses


@pytest.mark.parametrize(
    ("report", "status"),
    [
        ("The survey went out on Monday and closes on 20 March.", "done"),
        ("Anna sent the survey and got 12 answers so far.", "done"),
        ("Anna sent the survey. 12 answers so far.", "done"),
        ("The survey is ready and goes out on 20 March.", "open"),
        ("Anna sent the survey to 3 clusters so far.", "open"),
    ],
)
def test_what_follows_a_result_does_not_hide_it(database, report, status):
    group = after_first_minutes(database, "Action: Anna to send the survey")

    group.save(2, f"Present: Anna, Piet\n\n{report}")

    assert group.statuses() == [status]


def test_new_job_is_no_task(database):
    notes = "Present: Anna, Piet\n\nPiet will become director of his cluster."
    group = after_first_minutes(database, notes)

    assert not group.actions()


@pytest.mark.parametrize(
    "report",
    [
        "Registration page: not ready, Piet gets until 1 March.",
        "Registration page: still missing, Piet will make it by 1 March.",
        "Registration page: Piet will make by 1 March.",
        "Registration page: Piet will deliver by 1 March.",
    ],
)
def test_promise_without_an_object_is_a_new_date_and_no_new_task(group, report):
    group.save(2, f"{PRESENT}- {report}")

    assert page_of(group) == ("Piet Sousa", date(2027, 3, 1), "open")
    assert len(group.actions()) == len(ROWS)


@pytest.mark.parametrize(
    ("line", "task"),
    [
        ("Poster: Piet will make it by 1 March.", "Make it (Poster)"),
        ("Page banner: Anna will make by 1 March.", "Make (Page banner)"),
        (
            "Flyer: half done. Looks good. Anna to print it by 1 March.",
            "Print it (Flyer)",
        ),
        ("Update: half done. Looks good. Anna to print it by 1 March.", "Print it"),
        ("Piet: half done. Looks good. Anna to print it by 1 March.", "Print it"),
    ],
)
def test_other_task_without_an_object_is_named_after_its_line(group, line, task):
    group.save(2, f"{PRESENT}- {line}")

    assert page_of(group) == ("Piet Sousa", date(2027, 2, 1), "open")
    assert group.actions()[-1].title == task


def test_booking_is_done_when_it_is_arranged(group):
    group.save(2, f"{PRESENT}- The room is arranged.")

    assert group.actions()[1].status == "done"


def test_promise_without_an_object_belongs_to_its_own_line(database):
    row = "1 | Send the member figures | All | 1 February 2027 | Open"
    group = after_first_minutes(database, table(row))
    lines = (
        "- Figures: Piet sent his. Tallinn still missing, Anna will send by Friday.\n"
        "- All to send a logo by 28 February"
    )

    items = group.preview(2, PRESENT + lines).draft.items

    assert [item.text for item in items if not item.numbers] == ["Send a logo"]


@pytest.mark.parametrize(
    "text",
    [
        "The registration page is now Anna's job.",
        "The registration page is with Anna from now on.",
        "Anna is now in charge of the registration page.",
        "Anna replaces Piet for the registration page.",
        "Registration page: Anna is now responsible.",
        "Registration page: not started. From now on Anna is responsible for it.",
        "Registration page: new owner Anna.",
        "Registration page: now with Anna.",
        "Registration page: not picked up yet. Goes to Anna, Piet is too busy.",
        "Registration page: transferred to Anna.",
        "Registration page: assigned to Anna, as Piet has no time.",
        "Registration page: Piet has no time. Anna will look after it.",
    ],
)
def test_statement_of_the_new_owner_is_a_handover(group, text):
    group.save(2, PRESENT + text)

    assert page_of(group) == ("Anna Tamm", date(2027, 2, 1), "open")
    assert len(group.actions()) == len(ROWS)


def test_responsibility_for_something_else_is_no_handover(group):
    for report in (
        "Piet is still responsible, Anna helps.",
        "waiting for the text, which is now with Anna.",
        "the draft goes to Anna for comments.",
        "goes to Anna for comments.",
        "now with Anna for review.",
        "not ready. Anna is now responsible for marketing at her cluster.",
        "not ready. Anna is now responsible for the budget.",
        "not ready. Anna replaces Piet on the board.",
        "not ready. The budget is now Anna's job.",
        "not ready, the hosting firm has a new owner, says Anna.",
    ):
        items = group.preview(2, f"{PRESENT}Registration page: {report}").draft.items

        changes = (item for item in items if item.numbers and item.changed_fields)
        assert not any(item.selected for item in changes), report


def test_agreed_role_is_a_decision(group):
    text = "We agreed that Anna is now responsible for the newsletter"

    group.save(2, f"{PRESENT}{text}.")

    assert group.decisions() == [(2, text)]


@pytest.mark.parametrize(
    "text",
    [
        "We can delete the action on the registration page.",
        "Piet needn't bother with the registration page.",
        "Registration page: won't do.",
        "Registration page: closed without result.",
        "Registration page: not done, we take it off the list.",
        "Registration page: removed from the action list, we use another tool.",
        "Piet proposed to drop the registration page. Everybody agreed.",
        "We decided not to make a registration page after all.",
    ],
)
def test_action_that_is_given_up_is_suggested_as_cancelled(group, text):
    view = group.preview(2, PRESENT + text)

    group.confirm(group.do(answers.accept_overlooked, token=view.draft.token))

    assert group.statuses() == ["cancelled", "open"]


@pytest.mark.parametrize(
    ("room", "status"), [("has been booked", "done"), ("has not been booked", "open")]
)
def test_two_reports_in_the_perfect_tense_are_read_separately(group, room, status):
    text = f"The registration page has been made and the room {room}."

    group.save(2, PRESENT + text)

    assert group.statuses() == ["done", status]


@pytest.mark.parametrize(
    "text",
    [
        "Piet proposed to drop the registration page.",
        "Piet proposed to drop the registration page. We decided against it.",
        "We decided not to make the registration page public.",
        "We decided not to translate the registration page.",
        "Registration page: cannot be removed from the list yet.",
        "Anna asked about the registration page. Piet showed an example from Ghent.",
        "Is the registration page ready? Yes, since Monday.",
    ],
)
def test_remark_that_settles_nothing_suggests_no_change(group, text):
    view = group.preview(2, PRESENT + text)

    while view.draft.overlooked:
        view = group.do(answers.accept_overlooked, token=view.draft.token)
    group.confirm(view)

    assert page_of(group) == ("Piet Sousa", date(2027, 2, 1), "open")


@pytest.mark.parametrize(
    "text",
    [
        "Registration page: done, can be removed from the list.",
        "The registration page is online. We take it off the list.",
        "Anna asked about the registration page. It has been online since Monday.",
    ],
)
def test_finished_action_is_closed_whatever_surrounds_the_result(group, text):
    view = group.preview(2, PRESENT + text)

    assert not view.draft.overlooked
    group.confirm(view)
    assert group.statuses() == ["done", "open"]


@pytest.mark.parametrize(
    "text",
    [
        "We decided to move the registration page to 1 March.",
        "Anna proposed to move the registration page to 1 March. Everybody agreed.",
        "Registration page: Piet proposed to postpone it to 1 March. No objections.",
    ],
)
def test_agreed_postponement_starts_ticked(group, text):
    group.save(2, PRESENT + text)

    assert page_of(group) == ("Piet Sousa", date(2027, 3, 1), "open")


def test_volunteer_for_unfinished_work_takes_over_its_action(group):
    need = "The registration page still needs to be finished."
    view = group.preview(2, f"{PRESENT}{need} Anna will do it by 1 March.")

    group.confirm(view)

    assert len(group.actions()) == 2


@pytest.mark.parametrize(
    ("task", "report", "status"),
    [
        ("Draft an outline", "The outline is there.", "done"),
        ("Provide a flyer for the webinar", "The flyer is there.", "done"),
        ("Draft an outline", "The outline is not there yet.", "open"),
        ("Ask CEBR for a budget", "CEBR said yes to the budget.", "done"),
        ("Ask CEBR for a budget", "CEBR said no decision on the budget yet.", "open"),
        ("Invite him to the fair (professor)", "The professor has confirmed.", "done"),
    ],
)
def test_result_may_be_an_answer_or_mere_presence(database, task, report, status):
    group = after_first_minutes(database, table(f"1 | {task} | Piet | | Open"))

    group.save(2, PRESENT + report)

    assert group.statuses() == [status]
