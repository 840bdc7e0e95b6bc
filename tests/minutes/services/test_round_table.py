"""Reports after each member's name are ticked, and each is offered only once."""

import pytest

from templates.minutes.markdown import notes_to_markdown

from support.meetings.monthly_minutes import after_first_minutes, owner_of, table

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
        DROPPED: 3,
    }
    for text, number in cases.items():
        assert closed_by(group, text) == [number], text


def test_other_report_after_a_name_closes_nothing(group):
    for text in (
        "Piet: outline of the chapter on barriers is finished.",
        "Piet: chapter on barriers is nearly finished.",
        "Budget: chapter is finished.",
        "Anna: did one of the nurse interviews last week.",
        "Anna: did one nurse interview.",
        "Anna: did not interview the nurses.",
        "Anna: did the planning of the nurse interviews.",
        "Piet: the Lift Makers Guild never answered, so maybe we drop the speaker.",
        "Piet: if the Lift Makers Guild says no, so we drop the speaker.",
        "Piet: the Lift Makers Guild never answered, so we drop the lunch.",
    ):
        assert not closed_by(group, text), text


def test_organisation_in_a_report_leaves_the_next_task_with_the_speaker(group):
    group.save(2, f"{DROPPED} He will book the webinar by 20 April.")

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
