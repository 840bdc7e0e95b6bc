"""Tasks whose owner doesn't come first, or isn't named. All are model-written."""

import pytest

from support.meetings.offers import offers, with_open

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return with_open(database, "Interview the nurses | Anna")


def new_tasks(group, text):
    return [each for each in offers(group, text) if "Decision: " not in each]


@pytest.mark.parametrize(
    ("text", "task"),
    [
        ("By 1 March Anna will send the slides.", "Anna: Send the slides 1/3"),
        ("Until 20 February I write the letter.", "Zora: Write the letter 20/2"),
        ("Tomorrow I call the hotel.", "Zora: Call the hotel 13/2"),
        ("In March Anna presents her cluster.", "Anna: Present her cluster 31/3"),
        ("Until next time everybody reads the draft.", "*: Read the draft"),
        (
            "Survey: next week Piet sends a reminder.",
            "Piet: Send a reminder (Survey) 19/2",
        ),
        (
            "For the workshop Anna books the room.",
            "Anna: Book the room (for the workshop)",
        ),
        (
            "Before sharing the file Piet will check the names.",
            "Piet: Check the names (before sharing the file)",
        ),
        (
            "Next week Piet calls those who did not answer.",
            "Piet: Call those who did not answer 19/2",
        ),
    ],
)
def test_time_before_the_owner_is_kept(group, text, task):
    assert offers(group, text) == [task]


@pytest.mark.parametrize(
    "text",
    [
        "In January Piet visits the hospital.",
        "On 3 February Anna meets the minister.",
        "In the last week Anna sends many reminders.",
        "On Monday Anna met the minister.",
        "On Fridays Piet teaches at the university.",
        "After the break Piet presents the results.",
        "In March Anna is on holiday.",
        "In March Quentin visits the hospital.",
        "For the workshop Anna suggests a panel.",
        "We got feedback from everyone by Friday.",
    ],
)
def test_other_news_with_a_time_is_no_task(group, text):
    assert offers(group, text) == []


@pytest.mark.parametrize(
    ("text", "task"),
    [
        ("Next time Anna presents her cluster.", "Anna: Present her cluster"),
        (
            "Anna presents the results at the next meeting.",
            "Anna: Present the results at the next meeting",
        ),
        ("Anna reminds the members next week.", "Anna: Remind the members 19/2"),
        (
            "The fair is in April. Anna presents our results there.",
            "Anna: Present our results there",
        ),
    ],
)
def test_talk_that_is_still_to_come_is_a_task(group, text, task):
    assert offers(group, text) == [task]


@pytest.mark.parametrize(
    "text",
    [
        "Anna presents the results.",
        "Anna presents the plan for next month.",
        "Anna reports that the portal opens next week.",
        "Anna reminds us that the call closes next week.",
        "Anna shows the portal, which opens next week.",
        "Anna reports on the pilot there.",
        "Piet sends his apologies.",
        "Piet finds the diagram confusing.",
        "I find the introduction a bit dry.",
    ],
)
def test_talk_in_the_meeting_is_no_task(group, text):
    assert offers(group, text) == []


@pytest.mark.parametrize(
    ("text", "task"),
    [
        ("Note to self: send the form.", "Zora: Send the form"),
        ("Must remember to renew our domain.", "Zora: Renew our domain"),
        ("I said I'd check the grant.", "Zora: Check the grant"),
        ("It's up to me to sign the contract.", "Zora: Sign the contract"),
        ("Anna's task is to book the room.", "Anna: Book the room"),
        ("Next step is for Piet to update the plan.", "Piet: Update the plan"),
        ("It is up to Anna to find a speaker.", "Anna: Find a speaker"),
        ("Asked Anna to find a speaker, she said yes.", "Anna: Find a speaker"),
        ("Asked Anna to find a speaker.", "? Anna: Find a speaker"),
        ("Piet is happy to organise the dinner.", "Piet: Organise the dinner"),
        ("For the poster Anna is responsible.", "? Anna: The poster"),
        ("AT to book the room.", "Anna: Book the room"),
        ("Homework: everyone brings one example.", "*: Bring one example"),
        ("Homework for all of us: pick a title.", "*: Pick a title"),
        ("We all have to read the draft by 9 March.", "*: Read the draft 9/3"),
        ("We should all update our contacts by 9 March.", "*: Update our contacts 9/3"),
        ("Each of us collects two cases by 9 March.", "*: Collect two cases 9/3"),
        ("Comments from everyone by 9 March, please.", "*: Comments 9/3"),
    ],
)
def test_owner_in_other_words(group, text, task):
    assert new_tasks(group, text) == [task]


@pytest.mark.parametrize(
    "text",
    [
        "My task is to finish it.",
        "My task is very demanding.",
        "Anna's job is to support the region's hospitals.",
        "If the room is free, then Anna will book the caterer.",
        "Quentin's task is to book the room.",
        "IT to book the room.",
        "Piet is happy to report good news.",
        "We all need to be more active.",
    ],
)
def test_similar_words_are_not_ticked(group, text):
    assert [each for each in offers(group, text) if each[0] != "?"] == []


@pytest.mark.parametrize(
    "text",
    [
        "Anna books the room, Piet will call the hotel.",
        "Anna books the room; Piet will call the hotel.",
        "First Anna books the room, then Piet calls the hotel.",
    ],
)
def test_first_task_is_not_taken_for_the_topic_of_the_second(group, text):
    assert offers(group, text) == ["Anna: Book the room", "Piet: Call the hotel"]


@pytest.mark.parametrize(
    ("text", "tasks"),
    [
        (
            "Piet to confirm the date, I'll sign the contract.",
            ["Piet: Confirm the date", "Zora: Sign the contract"],
        ),
        (
            "Anna will handle layout, and I'll write the foreword.",
            ["Anna: Handle layout", "Zora: Write the foreword"],
        ),
        (
            "By 1 March Anna will send the plan, and I'll invite the speakers.",
            ["Anna: Send the plan 1/3", "Zora: Invite the speakers"],
        ),
        (
            "By 1 March Anna will send the plan to Piet, Zora and the board.",
            ["Anna: Send the plan to Piet, Zora and the board 1/3"],
        ),
        (
            "Anna will draft the plan, then I'll print the flyer, both by 1 March.",
            ["Anna: Draft the plan 1/3", "Zora: Print the flyer 1/3"],
        ),
        (
            "I'll ask the bank, Anna will ask the ministry.",
            ["Zora: Ask the bank", "Anna: Ask the ministry"],
        ),
        (
            "Anna will tell the hotel that Piet and Zora will come later.",
            ["Anna: Tell the hotel that Piet and Zora will come later"],
        ),
        (
            "Anna and Piet will meet on 9 March to plan the fair.",
            ["Anna+Piet: Meet on 9 March to plan the fair 9/3"],
        ),
    ],
)
def test_each_subject_has_its_own_task(group, text, tasks):
    assert offers(group, text) == tasks


@pytest.mark.parametrize(
    ("text", "task"),
    [
        (
            "Mailing list is full of duplicates. Piet will clean it.",
            "Piet: Clean it (Mailing list is full of duplicates)",
        ),
        (
            "We still have no moderator. Anna will look for one.",
            "Anna: Look for one (We still have no moderator)",
        ),
        ("Good news. Anna will send it.", "Anna: Send it"),
        (
            "It was all quite long. Anna will send comments.",
            "Anna: Send comments",
        ),
        (
            "Certificates - Piet will handle these.",
            "Piet: Handle these (Certificates)",
        ),
    ],
)
def test_task_that_says_nothing_alone_gets_its_context(group, text, task):
    assert offers(group, text) == [task]
