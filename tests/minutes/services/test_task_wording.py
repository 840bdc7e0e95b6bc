"""A task is found in any voice, and reads as an instruction. Model-written wordings."""

import pytest

from support.meetings.offers import offers, ticked_or_not, with_open

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return with_open(database, "Write the foreword | Zora")


@pytest.mark.parametrize(
    ("text", "task"),
    [
        (
            "Anna checks with the intern and reports back.",
            "Check with the intern and report back",
        ),
        (
            "Anna makes a plan and sends this around.",
            "Make a plan and send this around",
        ),
        (
            "Anna books the caterer and gets three offers.",
            "Book the caterer and get three offers",
        ),
        (
            "Anna takes the feedback form and will circulate it.",
            "Take the feedback form and circulate it",
        ),
        (
            "Anna will organise the dinner and will also send some options.",
            "Organise the dinner and also send some options",
        ),
        ("Anna orders the badges and signs.", "Order the badges and signs"),
        (
            "Anna will find out who attends and will pay.",
            "Find out who attends and will pay",
        ),
        (
            "Anna finds out who collects and sends the forms.",
            "Find out who collects and sends the forms",
        ),
    ],
)
def test_second_verb_is_an_instruction_too(group, text, task):
    assert ticked_or_not(offers(group, text)) == [f"Anna: {task}"]


@pytest.mark.parametrize(
    ("text", "task"),
    [
        (
            "A consolidated text will be produced by Anna.",
            "Anna: Produce a consolidated text",
        ),
        (
            "An inventory of the contracts is to be made by Piet.",
            "Piet: Make an inventory of the contracts",
        ),
        (
            "The chapter on skills will be written by me by 1 March.",
            "Zora: Write the chapter on skills 1/3",
        ),
        (
            "Invitations to be sent by Anna by 1 March.",
            "Anna: Send invitations 1/3",
        ),
        (
            "Name badges will be ordered by Anna.",
            "Anna: Name badges will be ordered by Anna",
        ),
    ],
)
def test_task_in_the_passive_is_found(group, text, task):
    assert ticked_or_not(offers(group, text)) == [task]


@pytest.mark.parametrize(
    "text",
    [
        "A new call will be published by the Commission.",
        "A summary was written by Anna.",
        "The hospital will be impressed by Anna.",
    ],
)
def test_other_passive_is_no_task(group, text):
    assert offers(group, text) == []


@pytest.mark.parametrize(
    ("text", "task"),
    [
        ("Registration form: me, next week", "Zora: Registration form 19/2"),
        ("Welcome letter - me, next week.", "Zora: Welcome letter 19/2"),
        ("Letter to all members - Anna, Monday", "Anna: Letter to all members 15/2"),
        (
            "New date on the website: Piet, tomorrow.",
            "Piet: New date on the website 13/2",
        ),
    ],
)
def test_subject_with_an_owner_and_a_day_is_a_task(group, text, task):
    assert offers(group, text) == [task]


@pytest.mark.parametrize(
    ("text", "tasks"),
    [
        (
            "Anna drafts a programme, Piet looks for a sponsor. Both by 26 Feb.",
            ["Anna: Draft a programme 26/2", "Piet: Look for a sponsor 26/2"],
        ),
        (
            "Anna will draft a programme. Piet will book a room. Both by 26 Feb.",
            ["Anna: Draft a programme 26/2", "Piet: Book a room 26/2"],
        ),
        (
            (
                "Anna will draft a programme by 1 March. Piet will book a room. "
                "I will order lunch. All by 26 Feb."
            ),
            [
                "Anna: Draft a programme 1/3",
                "Piet: Book a room 26/2",
                "Zora: Order lunch 26/2",
            ],
        ),
        (
            (
                "Anna will draft a programme. Piet will book a room. "
                "I will order lunch. Both by 26 Feb."
            ),
            [
                "Anna: Draft a programme",
                "Piet: Book a room 26/2",
                "Zora: Order lunch 26/2",
            ],
        ),
        (
            "I will order lunch.\n\nAnna and Piet will send a photo. Both by 26 Feb.",
            ["Zora: Order lunch", "Anna+Piet: Send a photo 26/2"],
        ),
        (
            "I will order lunch. Anna and Piet will send a photo. Both by 26 Feb.",
            ["Zora: Order lunch", "Anna+Piet: Send a photo 26/2"],
        ),
        (
            "Anna will draft a programme. Piet will book a room. By 26 Feb.",
            ["Anna: Draft a programme", "Piet: Book a room 26/2"],
        ),
    ],
)
def test_shared_deadline_applies_to_each_task(group, text, tasks):
    assert offers(group, text) == tasks


@pytest.mark.parametrize(
    ("text", "task"),
    [
        ("Piet creates until 26.02. a template.", "Piet: Create a template 26/2"),
        (
            "Piet will prepare by 26 February an overview of the calls.",
            "Piet: Prepare an overview of the calls 26/2",
        ),
        (
            "Anna prepares until next meeting a small overview.",
            "Anna: Prepare a small overview",
        ),
    ],
)
def test_deadline_before_the_object_is_read(group, text, task):
    assert offers(group, text) == [task]


@pytest.mark.parametrize(
    ("text", "task"),
    [
        (
            "Time is short: each of us writes one page by 18 February.",
            "*: Write one page 18/2",
        ),
        (
            "Each of us should name two hospitals by 1 March.",
            "*: Name two hospitals 1/3",
        ),
        (
            "All three of us will review the priorities by 1 March.",
            "*: Review the priorities 1/3",
        ),
        (
            "Each cluster is to supply a letter of commitment by 1 March.",
            "*: Supply a letter of commitment 1/3",
        ),
        ("Members will each identify one buyer.", "*: Identify one buyer"),
        ("Could you each send a photo by 1 March?", "*: Send a photo 1/3"),
        ("Please could everyone send a photo by 1 March.", "*: Send a photo 1/3"),
        (
            "I kindly ask everybody to propose two hosts by 1 March.",
            "*: Propose two hosts 1/3",
        ),
    ],
)
def test_task_for_all_is_found(group, text, task):
    assert ticked_or_not(offers(group, text)) == [task]


@pytest.mark.parametrize(
    ("text", "task"),
    [
        (
            "Anna and I are going to write the impact section.",
            "Anna+Zora: Write the impact section",
        ),
        (
            "Anna and I are to draft the questions by 2 March.",
            "Anna+Zora: Draft the questions 2/3",
        ),
        (
            "Anna together with Piet prepares the questions.",
            "Anna+Piet: Prepare the questions",
        ),
        (
            "Piet, with help from Anna, will write a benchmark.",
            "Piet+Anna: Write a benchmark",
        ),
        (
            "Anna said she can clean up the footnotes next week.",
            "Anna: Clean up the footnotes 19/2",
        ),
        (
            "Piet says he'll write to the speakers by 1 March.",
            "Piet: Write to the speakers 1/3",
        ),
        ("Anna has taken on finding the jury.", "Anna: Find the jury"),
        ("Piet kindly agreed to edit the recording.", "Piet: Edit the recording"),
        ("Anna has very kindly offered to plan the visit.", "Anna: Plan the visit"),
    ],
)
def test_owner_is_found_in_other_wordings(group, text, task):
    (offer,) = ticked_or_not(offers(group, text))

    assert offer.startswith(task)


@pytest.mark.parametrize(
    "text",
    [
        "Anna said she can accept that.",
        "Each of us runs a cluster.",
        "Each of us received the letter by 1 February.",
        "Anna together with Piet presented the results.",
        "Anna and I are going to the fair.",
        "Anna kindly agreed to the change.",
        "Anna together with Piet attends the fair.",
        "Could you both hear me?",
    ],
)
def test_similar_wording_without_a_task_is_not_offered(group, text):
    assert offers(group, text) == []


@pytest.mark.parametrize(
    "before", ["The fee was discussed at length; ", "The fee was too high, so "]
)
@pytest.mark.parametrize(
    ("text", "task"),
    [
        ("Anna clarifies the interpreter costs", "Anna: Clarify the interpreter costs"),
        ("piet finds a free jingle", "Piet: Find a free jingle"),
        ("Anna gets the signatures", "Anna: Get the signatures"),
        ("Piet organises a briefing", "Piet: Organise a briefing"),
    ],
)
def test_remark_before_a_task_does_not_hide_it(group, before, text, task):
    assert ticked_or_not(offers(group, before + text)) == [task]
