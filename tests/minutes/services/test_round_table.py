"""Reports after each member's name are ticked, and each is offered only once."""

import pytest

from templates.minutes.markdown import notes_to_markdown

from support.meetings.monthly_minutes import after_first_minutes, owner_of, table

pytestmark = pytest.mark.extended

ROWS = (
    "1 | Write the chapter on barriers | Piet | 1 February 2027 | Open",
    "2 | Interview two night nurses | Anna Tamm | 1 February 2027 | Open",
    "3 | Contact the Lift Makers Guild for a speaker | Piet | 1 February 2027 | Open",
    "4 | Make a checklist from the standards | Anna Tamm | 1 February 2027 | Open",
)
DROPPED = "Piet: the Lift Makers Guild never answered, so we drop the speaker."
POSTPONED = "Anna: checklist needs more time, new date 30 April."


@pytest.fixture
def group(database):
    return after_first_minutes(database, table(*ROWS))


def closed_by(group, text):
    draft = group.preview(2, text).draft
    items = (*draft.items, *draft.to_review)
    return [item.numbers[0] for item in items if item.selected and item.is_done]


def test_plain_report_after_a_name_starts_ticked(group):
    cases = {
        "Piet: chapter on barriers is finished and in the shared folder.": 1,
        "Piet: the chapter is ready. He will add two charts until 23 April.": 1,
        "Anna: did the two nurse interviews last week, very useful.": 2,
        "Anna did the nurse interviews.": 2,
        "Nurse interviews: Anna did it.": 2,
        "Nurse interviews - Anna has done them.": 2,
        "Chapter on barriers (Piet) - written on Monday": 1,
        DROPPED: 3,
        "Chapter on barriers (Piet): dropped": 1,
        "Speaker from the Lift Makers Guild: we drop this, no time": 3,
    }
    for text, number in cases.items():
        assert closed_by(group, text) == [number], text


def test_other_report_after_a_name_closes_nothing(group):
    for text in (
        "Piet: outline of the chapter on barriers is finished.",
        "Piet: chapter on barriers is nearly finished.",
        "Speaker from the Lift Makers Guild: we drop this, unless they answer",
        "Speaker from the Lift Makers Guild: we drop this, right?",
        "Chapter on barriers: dropped the annex",
        "Budget: chapter is finished.",
        "Anna: did one of the nurse interviews last week.",
        "Anna: did one nurse interview.",
        "Nurse interviews: Nobody did it.",
        "Nurse interviews: Anna never did them.",
        "Nurse interviews: Anna did it?",
        "Chapter on barriers (Outline) - written",
        "Chapter on barriers (Piet) - half written",
        "Anna: did not interview the nurses.",
        "Anna: did the planning of the nurse interviews.",
        "Piet: the Lift Makers Guild never answered, so maybe we drop the speaker.",
        "Piet: if the Lift Makers Guild says no, so we drop the speaker.",
        "Piet: the Lift Makers Guild never answered, so we drop the lunch.",
    ):
        assert not closed_by(group, text), text


def test_organisation_in_a_report_leaves_the_next_task_with_the_speaker(group):
    report = "Piet: the Lift Makers Guild never answered."
    group.save(2, f"{report} He will book the webinar by 20 April.")

    assert owner_of(group.actions()[4]) == "Piet Sousa"


def test_next_task_after_a_delay_keeps_its_own_deadline(group):
    group.save(2, "Anna: checklist not done. She will book the webinar by 20 April.")

    dates = [str(action.due_on) for action in group.actions()[3:]]
    assert dates == ["2027-02-01", "2027-04-20"]


def test_change_is_offered_once_even_when_the_notes_are_resent(group):
    text = f"{DROPPED}\n\n{POSTPONED}"

    draft = group.preview(2, text).draft

    assert sorted(item.numbers for item in draft.items) == [(3,), (4,)]
    assert (3,) not in [item.numbers for item in draft.unmentioned.values()]
    group.save(2, text)
    assert not group.preview(2, f"{text}\n\nIt rained.").draft.items


def test_typed_table_is_printed_as_a_table():
    typed = "1. Actions\nAction | Who | Status\nSurvey | Piet | <b>Done</b>\nNext: May"

    markdown = notes_to_markdown(typed)

    assert "| Action | Who | Status |\n| --- | --- | --- |\n| Survey | Piet" in markdown
    assert "<b>" not in markdown
    assert markdown.endswith("|\n\nNext: May")


def test_lines_with_bars_but_no_header_stay_text():
    signature = "Jo Doe | Manager | Fjord Port\n+00 123 | Quay 1 | Fjordby"

    assert "---" not in notes_to_markdown(signature)


def test_report_is_found_beside_a_new_task_on_the_same_subject(database):
    rows = (
        "1 | Send the survey to the hospitals | Piet | 1 February 2027",
        "2 | Translate the leaflet into Dutch | Anna Tamm | 1 February 2027",
    )
    group = after_first_minutes(database, table(*rows))

    group.save(
        2,
        "Piet: survey was sent to the hospitals last week, 9 answers so far. "
        "He will analyse the survey answers by 9 April.\n"
        "Anna: translations are finished.",
    )

    assert group.statuses() == ["done", "done", "open"]


def test_we_move_it_is_a_postponement_and_no_decision(group):
    text = "Anna did not get to the checklist yet, we move this to 30 April."

    assert not group.preview(2, text).draft.overlooked
    group.save(2, text)
    assert str(group.actions()[3].due_on) == "2027-04-30"


def test_notes_are_read_the_same_after_an_undo(group):
    text = (
        "Old actions\n- chapter on barriers ready, thanks Piet\n"
        "- checklist is delayed, new date 30 April\n"
        "- Speaker from the Lift Makers Guild: dropped\n\n"
        "To do\n- Anna sends the nurse interviews to the press by 21 May"
    )
    group.save(2, text)
    saved = [(each.status, each.due_on) for each in group.actions()]
    group.undo(2)

    group.save(2, text)

    assert [(each.status, each.due_on) for each in group.actions()] == saved
    assert group.statuses() == ["done", "open", "cancelled", "open", "open"]


def test_corrected_date_of_a_new_task_moves_no_older_action(group):
    text = "To do\n- Anna sends the nurse interviews to the press by 21 May"
    group.save(2, text)

    group.save(2, text.replace("21", "22"))

    dates = [str(each.due_on) for each in group.actions()]
    assert (dates[1], dates[4:]) == ("2027-02-01", ["2027-05-22"])


def test_postponed_row_is_printed_once(group):
    group.save(2, "Action | Who | Status\nChecklist | Anna | postponed to 5 March")

    printed = group.printed(2)

    assert "Not tracked" not in printed
    assert "| 5 March 2027 | Open | postponed to 5 March |" in printed


def test_volunteer_and_general_agreement_start_ticked(group):
    text = (
        "Anna volunteered to order the badges for 9 July. "
        "Everybody agrees that the paper will have 20 pages."
    )

    items = group.preview(2, text).draft.items

    assert [(item.is_decision, item.selected) for item in items] == [
        (True, True),
        (False, True),
    ]
