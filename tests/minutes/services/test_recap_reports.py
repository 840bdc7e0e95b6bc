"""How a Teams or Zoom recap reports work, decisions and who took part."""

import pytest

from support.meetings.monthly_minutes import after_first_minutes, shown

pytestmark = pytest.mark.extended

FIRST = """Actions
- Anna to translate the guide into Dutch and German by 1 February 2027
- Piet to send the survey to the hospitals by 1 February 2027
- Anna to circulate the speaker's slides by 1 February 2027
- Piet to draft the workshop programme by 1 February 2027
- Anna to collect three catering offers by 1 February 2027
- Piet to book the room by 1 February 2027
- Piet to collect the pilot contracts from the hospitals and file them in the folder"""
GUIDE = "the translation of the guide into Dutch and German"
SURVEY = "Piet confirmed that the survey was sent to the hospitals on 6 February"
OFFERS = "Catering: Anna collected three catering offers"


@pytest.fixture
def group(database):
    return after_first_minutes(database, FIRST)


def finished_in(draft):
    return [item.numbers for item in draft.to_review if item.selected]


@pytest.mark.parametrize(
    ("text", "number"),
    [
        (f"Translation: Anna reported that {GUIDE} has been completed.", 1),
        (f"{SURVEY} and that 19 answers have arrived so far.", 2),
        ("Anna mentioned that she had circulated the speaker's slides.", 3),
        ("Piet noted that he has booked the room.", 6),
        ("Piet shared that the room has been booked.", 6),
        ("Piet informed the group that the room is booked.", 6),
        ("Piet stated he had booked the room.", 6),
    ],
)
def test_result_in_indirect_speech_is_ticked(group, text, number):
    assert finished_in(group.preview(2, text).draft) == [(number,)]


@pytest.mark.parametrize(
    "text",
    [
        "Anna reported that the translation into Dutch has been completed.",
        "Piet shared that the survey needs more work.",
        "Piet noted that the room has not been booked.",
        "Piet explained that the room will be booked on Friday.",
        "Piet mentioned that he thought the room was booked.",
        "Piet stated he had nearly booked the room.",
        "Anna explained that once the room is booked, we can invite people.",
        "Piet noted that the room is booked by another group.",
        "The group decided that the room is booked after the summer.",
        "We agreed that the programme is drafted jointly and we approved the budget.",
        "The programme is half drafted and we agreed to go on.",
    ],
)
def test_anything_less_is_not_ticked(group, text):
    assert not finished_in(group.preview(2, text).draft)


@pytest.mark.parametrize(
    ("text", "number"),
    [
        ("The workshop programme is drafted and we approved it.", 4),
        (f"{OFFERS}, and the group decided to go with the cheapest one.", 5),
        ("Piet booked the room, so we agreed to start at ten.", 6),
    ],
)
def test_sentence_can_finish_an_action_and_state_a_decision(group, text, number):
    draft = group.preview(2, text).draft

    assert finished_in(draft) == [(number,)]
    assert [(item.is_decision, item.selected) for item in draft.items] == [(True, True)]


def test_everyone_in_a_list_of_speakers_is_expected(group):
    text = "Workshop: Anna, Piet and Zora went through the plans for the workshop."

    assert len(group.preview(2, text).draft.expected.present) == 2


@pytest.mark.parametrize(
    "rest", ["the remaining two", "the 2 missing", "the rest of the"]
)
def test_rest_of_a_task_is_not_added_without_a_question(group, rest):
    text = f"Follow-up tasks:\nContracts: Collect {rest} pilot contracts. (Piet)"

    (item,) = group.preview(2, text).draft.items

    assert [*item.choices] == [7]


def test_question_on_attendance_names_who_is_left_out(group):
    preview = shown(group.preview(2, "Anna explained the budget."))

    assert "Not included: Lisbon Health Cluster" in preview
    assert "Not included" not in shown(group.preview(2, "Anna and Piet preferred May."))
