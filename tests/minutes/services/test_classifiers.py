"""What the classifiers add to the rules for notes. The wordings are model-written."""

import pytest

from bot.domain.minutes.notes.linear_model import load_model

from support.meetings.notes_examples import examples_hash
from support.meetings.offers import offers, with_open

pytestmark = pytest.mark.extended


@pytest.mark.essential
@pytest.mark.parametrize("name", ["sentences", "reports", "dates"])
def test_weights_are_trained_on_the_current_examples(name):
    assert load_model(name).source == examples_hash(), "run `make notes`"


@pytest.mark.parametrize(
    ("title", "text"),
    [
        ("Submit the poster abstract", "Anna submitted the abstract well in time."),
        ("Write the newsletter item", "Anna wrote the newsletter piece on Monday."),
        ("Renew the hosting plan", "Renew the hosting plan: paid, runs until 2029."),
        ("Pay the caterer's bill", "A-1: I paid this in January, closed."),
    ],
)
def test_plain_report_of_finished_work_is_ticked(database, title, text):
    group = with_open(database, f"{title} | Anna")

    assert offers(group, text) == [f"Done: {title}"]
    assert not group.preview(2, text).draft.items


@pytest.mark.parametrize(
    ("title", "text"),
    [
        ("Submit the abstract", "I think Anna submitted her poster abstract in time."),
        ("Submit the abstract", "Has Anna submitted her poster abstract in time?"),
        ("Write the hiking guide", "Anna has finished the outline of the guide."),
        ("Write the hiking guide", "A-1: introduction finished"),
        ("Book the ferry", "The ferry was cancelled."),
        ("Book the ferry", "Anna could not reach the ferry, so we drop the picnic."),
        ("Read the act and list its duties", "Read the act and list its duties: half"),
        (
            "Proofread the hiking guide",
            "A-1 Proofread the hiking guide (Anna) - She is halfway through.",
        ),
    ],
)
def test_report_with_a_reservation_is_not_ticked(database, title, text):
    assert f"Done: {title}" not in offers(with_open(database, f"{title} | Anna"), text)


def test_report_that_gives_up_a_task_is_ticked_and_is_no_decision(database):
    group = with_open(database, "Set up a swap shop | Anna")
    text = "Swap shop: two sites offer that already. Not going ahead, action removed."

    (item,) = group.preview(2, text).draft.items

    assert (item.numbers, item.is_cancelled, item.selected) == ((1,), True, True)


@pytest.mark.parametrize(
    ("text", "is_ticked"),
    [
        ("Hiking guide: Anna is not finished yet. Expect 26 February.", True),
        (
            "Anna has not written the hiking guide yet. It remains for 26 February.",
            True,
        ),
        ("Hiking guide: not finished. Anna is back by 26 February.", False),
        ("Hiking guide: not finished. The board meets on 26 February.", False),
    ],
)
def test_date_in_a_report_is_ticked_if_it_is_the_deadline(database, text, is_ticked):
    found = offers(with_open(database, "Write the hiking guide | Anna"), text)

    assert ("A-1 Anna: Write the hiking guide 26/2" in found) == is_ticked


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("We fixed the ticket price at 40 euros.", ["Decision: {}"]),
        ("We keep the ticket price at 40 euros.", ["Decision: {}"]),
        ("So the workshop goes to Ghent.", ["? Decision: {}"]),
        ("Anna will line up two more hosts.", ["Anna: Line up two more hosts"]),
        ("Piet downloads the archive first.", ["Piet: Download the archive first"]),
        ("Anna announces the prize on LinkedIn next week.", ["? Anna: {} 19/2"]),
        ("Anna announces that she likes the prize.", []),
    ],
)
def test_sentence_is_weighed(database, text, expected):
    found = offers(with_open(database, "Write the hiking guide | Anna"), text)

    assert found == [each.format(text.rstrip(".")) for each in expected]


def test_notes_in_another_language_are_left_to_the_rules(database):
    group = with_open(database, "Write the hiking guide | Anna")

    found = offers(group, "Wij hebben vandaag geen wandeling gemaakt vanwege onweer.")

    assert found == []


@pytest.mark.parametrize(
    "text",
    [
        "Anna will have a baby in May.",
        "Piet will turn 60 in March.",
        "Piet will get married in June.",
        "Anna will go skiing next week.",
    ],
)
def test_private_plan_is_not_ticked(database, text):
    found = offers(with_open(database, "Write the hiking guide | Anna"), text)

    assert all(each.startswith("? ") for each in found)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Piet will turn the map into a flyer.", "Piet: Turn the map into a flyer"),
        ("Action: Piet will run the marathon.", "Piet: Run the marathon"),
        ("Piet will run the marathon by 3 May.", "Piet: Run the marathon 3/5"),
    ],
)
def test_task_that_resembles_a_private_plan_is_ticked(database, text, expected):
    found = offers(with_open(database, "Write the hiking guide | Anna"), text)

    assert found == [expected]


@pytest.mark.parametrize(
    "text",
    [
        "I do wonder whether we have been too ambitious.",
        "I keep my dates in a paper diary.",
        "Piet reads the minutes on the train, he says.",
    ],
)
def test_unlikely_task_without_a_deadline_is_not_offered(database, text):
    assert offers(with_open(database, "Write the foreword | Zora"), text) == []


def test_unlikely_decision_is_not_ticked(database):
    text = "We chose open standards because the hospitals insisted, she told us."

    found = offers(with_open(database, "Write the foreword | Zora"), text)

    assert all(offer.startswith("? ") for offer in found)
