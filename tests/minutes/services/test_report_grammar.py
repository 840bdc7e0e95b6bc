"""Reports whose grammar hides how an action stands. The wordings are model-written."""

import pytest

from support.meetings.offers import offers, ticked_or_not, with_open

pytestmark = pytest.mark.extended


def offers_for(database, title, text):
    return offers(with_open(database, f"{title} | Anna"), text)


@pytest.mark.parametrize(
    ("title", "text"),
    [
        (
            "Move the files to the drive",
            "Anna has moved all our files, old links fail.",
        ),
        (
            "Extend the map licence",
            "Anna has extended the yearly licence for the maps.",
        ),
        ("Find five guides", "Anna has found the 5 guides."),
        ("Find 5 guides", "Anna has found the five guides."),
        ("Buy microphones", "Anna bought the mics."),
        ("Collect the visitor statistics", "Anna has collected the visitor stats."),
        ("Publish the trail map", "Anna put the trail map on LinkedIn."),
        ("Set up the guest list", "Anna set up the guest list."),
        ("Clean up the mailing list", "Mailing list cleanup done"),
        ("Collect the club logos", "Logos\nAnna has collected them."),
    ],
)
def test_finished_work_is_found(database, title, text):
    assert ticked_or_not(offers_for(database, title, text)) == [f"Done: {title}"]


@pytest.mark.parametrize(
    ("title", "text"),
    [
        ("Get the trail map printed", "Anna confirmed that the map has been printed."),
        ("Get the club agreement signed", "Club agreement - signed by everyone."),
        ("Order the banners", "The banners have arrived."),
        ("Comment on the roadmap", "Anna has sent her comments on the roadmap."),
    ],
)
def test_result_of_a_task_is_ticked(database, title, text):
    assert offers_for(database, title, text) == [f"Done: {title}"]


@pytest.mark.parametrize(
    ("title", "text"),
    [
        ("Get the trail map printed", "The trail map will be printed next week."),
        ("Write the hiking guide", "The hiking guide is taking longer than we hoped."),
        ("Move the files to the drive", "Files to the drive: moved to 3 March."),
        ("Publish the trail map", "We will put the trail map on LinkedIn."),
        ("Collect the club logos", "Logos\nThe printer has raised its prices."),
        ("Collect the club logos", "Tickets\nAnna has collected them."),
    ],
)
def test_unfinished_work_is_not_closed(database, title, text):
    assert f"Done: {title}" not in ticked_or_not(offers_for(database, title, text))


@pytest.mark.parametrize(
    "text",
    [
        "Hiking guide - dropping this, no budget",
        "Hiking guide: we are scrapping it",
        "Hiking guide: we don't do it anymore, too expensive",
        "Hiking guide: we will not do it, too expensive",
    ],
)
def test_dropped_work_is_found(database, text):
    draft = with_open(database, "Write the hiking guide | Anna").preview(2, text).draft

    found = [i for i in (*draft.items, *draft.to_review) if i.is_cancelled]

    assert [i.numbers for i in found if i.selected or i.is_untouched] == [(1,)]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "The hiking guide is with the designer and Anna expects it on 25 February.",
            "A-1 Anna: Write the hiking guide 25/2",
        ),
        (
            "Anna - didn't manage the hiking guide, promises it by 25 Feb.",
            "A-1 Anna: Write the hiking guide 25/2",
        ),
        (
            "Anna's hiking guide is delayed until 25 February as two clubs are late.",
            "A-1 Anna: Write the hiking guide 25/2",
        ),
        (
            "Hiking guide - Anna wants to test it first, launch moves to 25 Feb.",
            "A-1 Anna: Write the hiking guide 25/2",
        ),
        (
            "The hiking guide is late, Anna will finish it by 25.2. Piet is in Riga.",
            "A-1 Anna: Write the hiking guide 25/2",
        ),
        (
            "Hiking guide: too much for Anna, it pass to Piet, new date 25 February",
            "A-1 Piet: Write the hiking guide 25/2",
        ),
    ],
)
def test_change_is_ticked(database, text, expected):
    assert offers_for(database, "Write the hiking guide", text) == [expected]


def test_smaller_number_is_not_ticked(database):
    found = offers_for(database, "Find five guides", "Anna has found 3 guides.")

    assert "Done: Find five guides" not in found


@pytest.mark.parametrize("will", ["Will", "Will also"])
def test_task_without_a_subject_is_the_speakers(database, will):
    text = f"Piet - the bus is booked. {will} ask the hotel for a price."

    found = offers_for(database, "Write the hiking guide", text)

    assert found == ["Piet: Ask the hotel for a price"]


def test_question_after_a_speakers_report_is_no_task(database):
    text = "Piet - the bus is booked. Will the hotel send a price?"

    assert offers_for(database, "Write the hiking guide", text) == []


@pytest.mark.parametrize(
    "text", ["Was decided repeat the course in May", "All happy to admit the club"]
)
def test_decision_without_a_subject_is_offered(database, text):
    found = offers_for(database, "Write the hiking guide", f"{text}.")

    assert ticked_or_not(found) == [f"Decision: {text}"]


def test_decision_is_not_named_after_a_distant_list_entry(database):
    decision = "No livestream, too pricey. All agreed"
    text = f"1) Bus - late\n2) Insurance - sorted\n\nForum\n87 registered.\n{decision}."

    found = offers_for(database, "Write the hiking guide", text)

    assert found == [f"Decision: {decision}"]
