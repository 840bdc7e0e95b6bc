"""Whatever is written in a template is applied, or asked about in one press."""

from dataclasses import replace

import pytest

from bot.domain.common.errors import NotFoundError
from bot.services.actions import commands as actions
from bot.services.minutes.notes import answers, drafts
from templates.minutes import document, printing, questions
from templates.minutes.buttons import AnswerButton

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
    "1 | Book a room | Anna Tamm | 1 June 2027 | Open",
    "2 | Send the logos | All | 1 July 2027 | Open",
)
PIET = "T0PLAYGROUND.UOTHER"


@pytest.fixture
def group(database):
    return after_first_minutes(database, table(*ROWS))


def is_asked(view):
    """Whether there is a question about something that was written."""
    rows = tuple(row for row in view.draft.unclear if row.written)
    draft = replace(view.draft, unclear=rows, to_review=())
    return ":grey_question:" in shown(replace(view, draft=draft))


def resume(group):
    options = {"names": NAMES, "compose": document.compose}
    draft = group.do(answers.resume, number=2, revision=1, **options)
    return group.do(drafts.store, draft=draft)


@pytest.mark.parametrize(
    ("choice", "statuses"),
    [
        ("done", ["done", "done"]),
        ("open", ["open", "open"]),
        ("dropped", ["cancelled", "cancelled"]),
        pytest.param("done_except", ["open", "done"], marks=pytest.mark.essential),
        ("done_for", ["done", "open"]),
    ],
)
def test_answer_about_a_status_applies_and_lasts(group, choice, statuses):
    text = write(group.template(2), "A-2", 4, "Done, only Lisbon is missing")
    group.confirm(group.reply(group.preview(2, text), choice))
    assert group.statuses()[1:] == statuses

    again = group.preview(2, after(text, "Notes", "It rained."))
    group.confirm(again)
    group.confirm(group.correct(2, "rained", "snowed"))

    assert not is_asked(again)
    assert group.statuses()[1:] == statuses


def test_second_press_does_not_change_the_answer(group):
    view = group.preview(2, write(group.template(2), "A-1", 4, "Submitted 25 May"))
    group.reply(view, "done")
    group.confirm(group.reply(view, "dropped"))

    assert group.statuses()[0] == "done"


def test_finished_action_raises_no_question(group):
    text = write(group.template(2), "A-1", 4, "Submitted 25 May")
    group.do(actions.complete, number=1)

    assert not is_asked(group.preview(2, text))


def test_open_questions_can_be_answered_after_saving(group):
    text = write(group.template(2), "A-1", 4, "Submitted 25 May")
    text = write(write(text, "Lisbon", 2, "late"), "Minutes of M-1", 1, "mostly")
    text = after(text, "Action", "Order the signs\n\nPiet to call the lab")
    result = group.confirm(group.preview(2, text))
    assert (result.unanswered, len(group.actions())) == (4, 4)

    view = resume(group)
    for choice in ("yes", "yes"):
        view = group.reply(view, choice)
    view = group.do(drafts.choose_owner, token=view.draft.token, index=0, key=PIET)
    result = group.confirm(group.reply(view, "done"))

    assert (result.unanswered, result.done, result.actions) == (0, 1, 1)
    assert result.record.meeting.attendance.present == ("pt",)
    assert group.record(1).approval
    assert not is_asked(group.preview(2, text))
    with pytest.raises(NotFoundError, match="out of date"):
        resume(group)


def test_remark_under_an_action_stays_plain_text(group):
    text = after(group.template(2), "Action", "Piet to call the lab\n\nIt was cold.")
    group.confirm(group.reply(group.preview(2, text), "no"))

    assert "(A-4)\n\nIt was cold." in group.printed(2)
    assert not is_asked(group.preview(2, text))


def test_unknown_name_is_asked_about_once(group):
    entries = "Kasia to call the lab\n\nKasia to order the signs"
    view = group.preview(2, after(group.template(2), "Action", entries))
    group.confirm(
        group.do(drafts.choose_owner, token=view.draft.token, index=0, key=PIET)
    )

    group.save(3, after(group.template(3), "Action", "Kasia to pay the bill"))

    assert [action.owner for action in group.actions()[3:]] == [PIET] * 3


def test_stranger_cannot_be_made_an_owner(group):
    view = group.preview(2, after(group.template(2), "Action", "Order the signs"))

    assert is_asked(
        group.do(drafts.choose_owner, token=view.draft.token, index=0, key="x")
    )


def test_entry_can_be_left_out_for_good(group):
    text = after(group.template(2), "Decision", "We buy a van")
    group.confirm(group.edit_item(group.preview(2, text), kind="none"))

    again = group.preview(2, text)
    group.confirm(again)

    assert not is_asked(again)
    assert not group.decisions()


def test_decision_to_approve_the_minutes_approves_them(group):
    group.save(2, after(group.template(2), "Decision", "Minutes approved"))

    assert group.record(1).approval
    assert not group.decisions()


def test_ordinary_month_fits_one_message(group):
    entries = "\n\n".join(f"Piet to visit ward {number}A" for number in range(25))

    assert "Showing items" not in shown(
        group.preview(2, after(group.template(2), "Action", entries))
    )


def test_minutes_end_with_the_actions_as_of_their_meeting(group):
    text = write(group.template(2), "A-1", 4, "Done - no photos allowed")
    text = write(write(text, "A-2", 4, "Done: EE"), "A-2", 5, "As SVG")
    view = group.preview(2, after(text, "Action", "Piet to call the lab by 3 May"))
    group.confirm(group.edit_item(view, 0, due="2027-05-09"))
    group.do(actions.complete, number=4)
    group.save(3, "Action: Anna to pay the bill\n\nA-2 done")

    notes, ending = group.printed(2).split("## Action list")

    assert "by 3 May (A-4, now due 9 May 2027)" in notes
    assert "|" not in notes
    assert ending.replace(" Health Cluster", "").split("\n")[4:] == [
        "| A-1 | Book a room | Tallinn | 1 June 2027 | Done | no photos allowed |",
        (
            "| A-2 to A-3 | Send the logos | All clusters | 1 July 2027 "
            "| Done: Tallinn; others open | As SVG |"
        ),
        "| A-4 | Call the lab | Lisbon | 9 May 2027 | Open |  |",
        "",
        "The next meeting is on 12 March 2027.",
    ]


def test_typed_row_without_a_record_is_still_printed(group):
    group.save(2, table("9 | Pay the bill | Anna | 1 May | Done"))

    assert "| Pay the bill | Anna | 1 May | Done | Not tracked" in group.printed(2)


@pytest.mark.parametrize(
    ("kind", "header"),
    [("action_review", "| No."), ("minutes_approval", "| For approval")],
)
def test_table_stands_under_its_agenda_item(group, kind, header):
    stored.update(group.database, "agenda_item", {"kind": kind})
    text = group.template(2)

    assert header in text.partition("## Item 1")[2].partition("**Notes")[0]
    draft = group.preview(2, text).draft
    assert draft.items + draft.unread == ()


def test_resent_approval_is_not_offered_for_reversal(group):
    text = write(group.template(2), "Minutes of M-1", 1, "Yes")
    group.save(2, text)

    assert "Take back" not in group.save(2, after(text, "Notes", "It rained."))


def test_decision_under_notes_is_asked_about(group):
    text = after(group.template(2), "Notes", "We agreed to extend the survey.")

    assert group.confirm(group.reply(group.preview(2, text), "yes")).decisions == 1


@pytest.mark.parametrize(
    "entry",
    [
        "Action: All clusters except Lisbon read the report",
        "Action: All partners (except Lisbon) to read the report",
        table(" | Read the report | all but PT | | "),
    ],
)
def test_all_but_one_cluster_get_their_own_action(group, entry):
    text = f"{group.template(2)}\n\n{entry}"
    for _ in range(2):
        group.save(2, text)

    assert [(a.title, a.owner) for a in group.actions()[3:]] == [
        ("Read the report", "ee")
    ]


def test_names_in_the_tables_are_printed_with_their_clusters(group):
    text = write(group.template(2), "Lisbon", 2, "X (from 10:30)")
    text = write(write(text, "Tallinn", 3, "Anna travels"), "A-1", 2, "Piet")
    text = write(text, "Minutes of M-1", 1, "Yes")

    assert ":grey_question:" not in group.save(2, text)

    assert "- Lisbon Health Cluster (from 10:30)\n" in group.printed(2)
    assert "Apologies: Tallinn Health Cluster (Anna travels)." in group.printed(2)
    assert "| Lisbon Health Cluster |" in group.printed(2)


def test_erased_owner_keeps_their_cluster_in_the_table(group):
    group.save(2, "Action: Piet to call the lab")
    record = group.record(2)
    rows = tuple(replace(row, owner="") for row in record.action_table)

    assert "lab | Lisbon" in printing.for_reading(replace(record, action_table=rows))


def test_done_except_one_closes_the_others(group):
    group.save(2, write(group.template(2), "A-2", 4, "Done except Lisbon"))

    assert group.statuses() == ["open", "open", "done"]


def test_unreadable_deadline_is_asked_about(group):
    entry = "Piet to list the hotels, second half of March."

    assert "When is this due?" in group.save(
        2, after(group.template(2), "Action", entry)
    )


def test_own_number_does_not_hide_a_row_behind_another_action(group):
    group.save(2, table("A-1 | Pay the bill | Piet | 1 May | Done"))

    assert "| Pay the bill |" in group.printed(2)


def test_listed_action_is_printed_even_without_a_record(group):
    group.edit_whole(1, "- **A-1**", "- **A-9** Pay the bill (Porto)\n- **A-1**")

    assert "Pay the bill" in group.printed(1)


def test_entry_that_only_resembles_a_row_is_asked_about(group):
    row = table(" | Send the draft survey to the hospitals | Piet | | ")
    entry = "Piet to send the draft survey to the hospitals and clinics"
    text = f"{group.template(2)}\n\n{row}\n\nAction: {entry}"

    assert "a similar action" in group.save(2, text)


def test_me_in_a_template_is_its_sender(group):
    text = write(group.template(2), "A-1", 2, "me")
    text = after(text, "Action", "I will order lunch by 3 March")

    view = group.preview(2, text)
    group.confirm(view)

    assert not is_asked(view)
    first, *_, new = group.actions()
    assert (owner_of(first), owner_of(new)) == ("Zora Quill", "Zora Quill")


@pytest.mark.parametrize(
    "status", ["half written", "nearly ready", "one found, one to go"]
)
def test_partial_progress_is_no_question(group, status):
    view = group.preview(2, write(group.template(2), "A-1", 4, status))
    group.confirm(view)

    assert not is_asked(view)
    assert group.statuses()[0] == "open"


@pytest.mark.parametrize("status", ["booked", "ok, finished", "Confirmed yesterday"])
def test_result_of_the_task_is_a_clear_status(group, status):
    view = group.preview(2, write(group.template(2), "A-1", 4, status))
    group.confirm(view)

    assert not is_asked(view)
    assert group.statuses()[0] == "done"


@pytest.mark.parametrize("status", ["booked?", "booked, but too small", "visited"])
def test_other_result_is_still_a_question(group, status):
    assert is_asked(group.preview(2, write(group.template(2), "A-1", 4, status)))


@pytest.mark.parametrize(
    ("label", "owner", "due"),
    [("Yes", "Piet Sousa", "2027-06-20"), ("No", "Anna Tamm", "2027-06-01")],
)
def test_handover_with_a_new_date_is_one_question(group, label, owner, due):
    text = write(group.template(2), "A-1", 5, "Piet takes over, new date 20 June")
    view = group.preview(2, text)
    question, buttons = questions.about_item(view, 0, view.draft.items[0])
    (pressed,) = (each for each in buttons.elements if each.text.text == label)

    view = group.do(
        answers.answer,
        token=view.draft.token,
        index=0,
        question=AnswerButton.parse(pressed.value).question,
        choice=questions.ANSWERS[pressed.action_id],
    )
    group.confirm(view)

    assert "the new owner, and is it now due on 20 June 2027?" in question
    assert not is_asked(view)
    assert not is_asked(group.preview(2, text))
    action = group.actions()[0]
    assert (owner_of(action), str(action.due_on)) == (owner, due)
