"""The present tense may set a task, or only narrate. The wordings are model-written."""

import pytest

from support.meetings.offers import offers, ticked_or_not, with_open

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return with_open(database, "Write the foreword | Zora")


@pytest.mark.parametrize(
    "text",
    [
        "Anna gives an update on the project.",
        "Anna raises the question of fees.",
        "Anna brings up the idea of a directory.",
        "Anna shares her experience from Riga.",
        "Anna supports the idea.",
        "Anna introduces the new colleague.",
        "Anna summarises the discussion.",
        "Anna questions the figures.",
        "Anna criticises the layout.",
        "Anna finds the hotel overpriced.",
        "Anna calls the new portal a disaster.",
        "I ask myself if the text is too long.",
        "Anna opens the meeting.",
        "Anna describes the pilot.",
        "Anna organises such events every year.",
        "Anna posts twice a week.",
        "Anna checks the portal on Mondays.",
        "Anna is getting married in September.",
        "Anna uses a checklist from the Danish agency.",
        "Anna runs a cluster in Lyon.",
        "Anna leads the telehealth unit of a hospital.",
        "Anna runs a yearly drill with her members.",
        "Anna teaches a course on regulation.",
        "Anna speaks French.",
    ],
)
def test_talk_or_habit_is_no_task(group, text):
    assert offers(group, text) == []


@pytest.mark.parametrize(
    ("text", "task"),
    [
        ("Anna gives an update at the next meeting.", "Give an update"),
        ("Anna summarises the discussion by 1 March.", "Summarise the discussion"),
        ("Anna summarises the discussion for the board.", "Summarise the discussion"),
        ("Anna raises the question with the board.", "Raise the question"),
        ("Anna introduces the new colleague to Piet.", "Introduce the new colleague"),
        ("Anna runs a poll on the date.", "Run a poll"),
        ("Anna leads the writing team.", "Lead the writing team"),
        ("Anna uses the new template for the next report.", "Use the new template"),
        ("Anna speaks to the French cluster.", "Speak to the French cluster"),
        ("Anna finds a cheaper hotel.", "Find a cheaper hotel"),
        ("Anna calls the hotel a second time.", "Call the hotel"),
        ("Anna sends the reminder every month from March.", "Send the reminder"),
        ("Demand grows every week, so Anna books a bigger room.", "Book a bigger"),
        ("Anna books the room where we meet every month.", "Book the room"),
        ("Anna writes a page that describes the pilot.", "Write a page"),
        ("Anna writes a post every week until June.", "Write a post"),
        ("Anna collects the questions the members have.", "Collect the questions"),
        ("Anna sends every member the link.", "Send every member the link"),
        ("Anna will send the reminder every month.", "Send the reminder"),
    ],
)
def test_task_with_the_same_words_is_offered(group, text, task):
    (offer,) = ticked_or_not(offers(group, text))

    assert task.lower() in offer.lower()


@pytest.mark.parametrize(
    ("text", "task"),
    [
        ("Anna is booking the room.", "Book the room"),
        ("Anna is preparing the slides.", "Prepare the slides"),
        ("Anna is putting together a list.", "Put together a list"),
        ("Anna will be sending the map.", "Send the map"),
        ("Anna -> planning meeting with Piet", "Planning meeting with Piet"),
        ("Anna is adding the logos.", "Add the logos"),
        (
            "Anna is booking the room and sending the map.",
            "Book the room and send the map",
        ),
        ("Anna is booking the room and catering.", "Book the room and catering"),
        (
            "Anna is booking the hall and meeting room.",
            "Book the hall and meeting room",
        ),
    ],
)
def test_task_in_the_continuous_form_reads_as_an_instruction(group, text, task):
    assert ticked_or_not(offers(group, text)) == [f"Anna: {task}"]


def test_short_line_is_not_its_own_topic(group):
    assert ticked_or_not(offers(group, "Anna gets quotes")) == ["Anna: Get quotes"]
