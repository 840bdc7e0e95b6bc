"""What stands beside a report doesn't change it. The wordings are model-written."""

import pytest

from support.meetings.offers import offers, ticked_or_not, with_open

pytestmark = pytest.mark.extended

CALENDAR = "Done: Put the tender calendar online"
GLOSSARY = "Done: Compile the glossary"


@pytest.fixture
def group(database):
    return with_open(
        database, "Put the tender calendar online | Piet", "Compile the glossary | Anna"
    )


def closed(group, text):
    return [each for each in offers(group, text) if "Done: " in each]


@pytest.mark.parametrize(
    "text",
    [
        "Spring event: The tender calendar is online.",
        "Good news: tender calendar is online.",
        "| Topic | Notes |\n|---|---|\n| Follow-up | The tender calendar is online. |",
    ],
)
def test_report_counts_under_a_wider_topic(group, text):
    assert closed(group, text) == [CALENDAR]


@pytest.mark.parametrize(
    "text", ["Spring event: calendar is online.", "Annual report: put online."]
)
def test_vague_report_under_another_topic_closes_nothing(group, text):
    assert CALENDAR not in closed(group, text)


@pytest.mark.parametrize(
    "text",
    [
        "The tender calendar is online, Anna's glossary is late.",
        "The tender calendar is online, Anna has not started the glossary.",
        "The tender calendar is online, but the glossary is late.",
        "The tender calendar is online; the glossary is late.",
        "The glossary is late; the tender calendar is online.",
        "The glossary is not ready, but the tender calendar is online.",
    ],
)
def test_two_reports_in_a_sentence_are_read_apart(group, text):
    assert closed(group, text) == [CALENDAR]


def test_two_finished_actions_in_a_sentence_are_both_closed(group):
    text = "The tender calendar is online; Anna compiled the glossary."

    assert sorted(closed(group, text)) == [GLOSSARY, CALENDAR]


def test_actions_with_similar_titles_are_told_apart(database):
    group = with_open(
        database,
        "Write the chapter on interoperability | Piet",
        "Write the chapter on skills | Anna",
    )
    text = "Piet's chapter on interoperability is in, Anna's on skills is not ready."

    assert closed(group, text) == ["Done: Write the chapter on interoperability"]


@pytest.mark.parametrize(
    "text",
    [
        "The tender calendar is online, but half of it still lacks the glossary.",
        "If the glossary is done and the tender calendar is online, we can start.",
        "Piet hopes the glossary is done and the tender calendar is online.",
        "Goal for March: the glossary is done, the tender calendar is online.",
    ],
)
def test_reservation_that_names_another_action_still_counts(group, text):
    assert CALENDAR not in closed(group, text)


@pytest.mark.parametrize(
    "report", ["The glossary is done.", "Anna's glossary is in the shared folder."]
)
def test_remark_on_something_else_leaves_a_report_ticked(group, report):
    text = f"{report} Piet thinks the fee is too high, but nobody agreed."

    assert closed(group, text) == [GLOSSARY]


@pytest.mark.parametrize(
    "wish", ["Anna asks for one more month.", "Anna asks for more time."]
)
def test_request_for_more_time_is_no_task(group, wish):
    found = ticked_or_not(offers(group, f"Glossary: no news. {wish}"))

    assert all(each.startswith("A-2 ") for each in found)


@pytest.mark.parametrize(
    "text",
    [
        "Anna can't do the mapping, so Piet takes that on.",
        "Anna can't do the mapping any more, so Piet takes that on.",
    ],
)
def test_handover_may_name_the_task_by_its_verb(database, text):
    group = with_open(database, "Map the test beds | Anna")

    assert offers(group, text) == ["A-1 Piet: Map the test beds 5/2"]


@pytest.mark.parametrize(
    "cell",
    [
        "tender calendar - online; glossary - not ready, now 3 March",
        "a) The tender calendar is online. b) The glossary is late, now 3 March.",
        "1.1 The tender calendar is online. 1.2 Glossary: late. New date 3 March.",
    ],
)
def test_each_paragraph_in_a_table_of_minutes_is_a_report(group, cell):
    text = f"| Topic | Notes |\n|---|---|\n| Old business | {cell} |"

    assert offers(group, text) == ["A-2 Anna: Compile the glossary 3/3", CALENDAR]


@pytest.mark.parametrize(
    "row", ["Anna | Glossary for the members | Finished", "Anna | Glossary is finished"]
)
def test_row_may_begin_with_its_owner(group, row):
    assert closed(group, f"| Member | News |\n|---|---|\n| {row} |") == [GLOSSARY]
