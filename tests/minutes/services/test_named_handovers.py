"""A handover that names the work gets a question. The wordings are model-written."""

import pytest

from bot.services.minutes.notes import answers

from support.meetings.monthly_minutes import owner_of
from support.meetings.offers import first_name, offers, with_open

pytestmark = pytest.mark.extended

PRESENT = "Present: Anna, Piet, Zora\n\n"


@pytest.fixture
def group(database):
    return with_open(database, "Design the spring flyer | Anna")


def proposed_owners(group, text):
    """Return the new owners that the preview asks about."""
    items = group.preview(2, PRESENT + text).draft.items
    return [first_name(key) for i in items if i.is_asked for key in i.hinted.owners]


def test_handover_is_a_question_and_no_new_task(group):
    for text in (
        "Anna is passing the flyer to Piet.",
        "Anna passes the spring flyer on to Piet.",
        "Anna has passed the flyer to Piet.",
        "Anna hands the flyer to Piet Sousa.",
        "Anna has no time and gives the flyer to Piet.",
        "The flyer goes to Piet.",
        "Anna is ill, so the flyer now goes to Piet.",
        "Piet takes the flyer from Anna.",
        "Anna has no time, Piet does the flyer.",
        "Anna has no time. Piet will do the flyer instead.",
    ):
        assert proposed_owners(group, text) == ["Piet"], text
        assert not [each for each in offers(group, text) if each[:3] != "A-1"], text


def test_other_work_is_no_handover(group):
    for text in (
        "Anna will give the flyer to Piet.",
        "Anna passes the flyer to Piet for comments.",
        "Anna gives the logos to Piet.",
        "The flyer goes to Riga.",
        "Piet takes the flyer to the fair.",
        "Piet does the flyer translation.",
        "Anna does the flyer.",
    ):
        assert proposed_owners(group, text) == [], text


def test_delivery_to_the_person_in_the_title_is_no_handover(database):
    group = with_open(database, "Send the logos to Piet | Anna")

    assert proposed_owners(group, "Anna gave the logos to Piet.") == []


def test_finished_work_is_not_handed_over(group):
    text = "The flyer is finished. The flyer goes to Piet."

    assert offers(group, text) == ["Done: Design the spring flyer"]


def test_accepted_handover_changes_the_owner_and_adds_no_action(group):
    view = group.preview(2, f"{PRESENT}Anna is passing the flyer to Piet.")

    group.confirm(group.do(answers.accept_overlooked, token=view.draft.token))

    assert [owner_of(each) for each in group.actions()] == ["Piet Sousa"]


def test_co_owner_stays(database):
    group = with_open(database, "Design the spring flyer | Anna and Zora")

    assert proposed_owners(group, "Anna passes the flyer to Piet.") == ["Piet", "Zora"]
