"""One message may ask for several things. The wordings are model-written."""

from datetime import date, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.features.registry import HELP, INTENTS
from bot.intents.catalogue import Catalogue
from bot.intents.compound_requests import has_reply_to_meeting, split_requests
from bot.intents.context import Context
from bot.intents.recognition import recognise

from support.meetings.factories_meetings import make_meeting

pytestmark = pytest.mark.extended

CATALOGUE = Catalogue(
    INTENTS, {name: {"", "new", *HELP.subcommands(name)} for name in HELP.commands}
)
ACTIONS = {
    "A-1": "Find a keynote speaker",
    "A-2": "Cut the survey to 10 questions",
    "A-3": "Book the venue",
}
CONTEXT = Context(
    today=date(2027, 1, 7),
    upcoming=[
        make_meeting(datetime(2027, month, 9, 10), number=month)  # noqa: DTZ001 - wall time
        for month in (2, 3, 4)
    ],
    own_actions=ACTIONS,
    managed_actions=ACTIONS,
    due_dates=dict.fromkeys(ACTIONS, date(2027, 1, 29)),
    names=lambda: {"UCLARA": "Clara Muster", "UPIET": "Piet Example"},
)


def commands(text):
    return [
        recognise(part, CATALOGUE, CONTEXT).choices[0].invocation.line
        for part in split_requests(text, CATALOGUE, CONTEXT)
    ]


@pytest.mark.parametrize(
    ("text", "first", "second"),
    [
        (
            "The venue is booked. I can't come on 9 March.",
            "/action done A-3",
            "/meeting rsvp M-3 no",
        ),
        (
            "Two things: I can't come in March, and the survey is finished.",
            "/meeting rsvp M-3 no",
            "/action done A-2",
        ),
        (
            "I can't come in March, Rita will replace me. Also the venue is booked.",
            "/meeting rsvp M-3 substitute",
            "/action done A-3",
        ),
        (
            "venue done, survey needs one more week",
            "/action done A-3",
            "/action due A-2 5 February 2027",
        ),
        (
            "A-1 done, A-2 not yet, I need until 15 February",
            "/action done A-1",
            "/action due A-2 15 February 2027",
        ),
        ("- keynote still open\n- survey done", "/action show A-1", "/action done A-2"),
        ("survey done, keynote still open", "/action done A-2", "/action show A-1"),
        (
            "Please mark the venue as done and give the survey to Clara",
            "/action done A-3",
            "/action assign A-2 Clara",
        ),
        (
            "Move the March meeting to 16 March and add the budget to the agenda",
            "/meeting move M-3 to 16 March 2027",
            "/meeting agenda M-3 the budget",
        ),
        (
            "I can't come in March. Please cancel the meeting.",
            "/meeting rsvp M-3 no",
            "/meeting cancel M-3",
        ),
        (
            "I can't attend in April. I'll be at the meeting on 9 March.",
            "/meeting rsvp M-4 no",
            "/meeting rsvp M-3 yes",
        ),
        (
            "Add to the agenda: the budget. I can't come in March.",
            "/meeting agenda M-2 the budget",
            "/meeting rsvp M-3 no",
        ),
        (
            "The venue needs two more weeks. Can we discuss the AI Act next time?",
            "/action due A-3 12 February 2027",
            "/meeting agenda M-2 the AI Act",
        ),
        (
            "The survey is done, see <https://example.org/s>. I can't come in March.",
            "/action done A-2 <https://example.org/s>",
            "/meeting rsvp M-3 no",
        ),
        (
            "When is the next meeting? And what are my actions?",
            "/meeting next M-2",
            "/action mine",
        ),
    ],
)
def test_each_request_is_read_on_its_own(text, first, second):
    assert commands(text) == [first, second]


@pytest.mark.parametrize(
    "text",
    [
        "Move A-1 and A-2 to 5 March",
        "Move the venue and the survey to 5 March",
        "The venue and the survey are not done",
        "I need more time for the survey and the venue",
        "Add an action for Clara to book the room and send the invitation",
        "Add an action for Clara, Piet to help with the foreword",
        "Clara to call Anna and Piet to ask about the budget",
        "Ask all clusters: do you use AI? Who is coming to the fair?",
        "Add to the agenda: the budget. Show the new website.",
        "We are looking for a partner in Spain. Ask Clara for details.",
        "Who is coming and who is not?",
        "Please remove Piet from the group and delete his data",
        "I can't come in March. Could you excuse me?",
        "Last time we spent forty minutes on formalities. What is planned now?",
        "Good news from our side this week, the venue is booked.",
        "I can't join on 9 February. Can you send me the minutes afterwards?",
        "I can't come in March. I will join next time.",
        "I can't come in March, I have to finish the survey",
        "Move the meeting to 16 February. I can't make it on 9 February.",
        "Draft the white paper and send me the PDF",
        "The venue is booked. " * 15 + "I can't come in March.",
        "",
    ],
)
def test_reason_or_detail_stays_with_its_request(text):
    assert split_requests(text, CATALOGUE, CONTEXT) == [text]


def test_introduction_is_no_reply_to_a_meeting():
    assert has_reply_to_meeting(["I come on Tuesday"])
    assert not has_reply_to_meeting(["I come from Spain, where we run a helpdesk"])


PIECES = (
    *("The venue is booked", "I can't come in March", "Add xyz to the agenda", "A-2"),
    *("Who is coming?", "xyz", ". ", ", ", " and ", "\n", "\n- ", ": ", "also "),
)


@pytest.mark.essential
@given(st.lists(st.sampled_from(PIECES), max_size=12).map("".join))
def test_splitting_loses_no_text(text):
    parts = split_requests(text, CATALOGUE, CONTEXT)

    assert sum(part.count("xyz") for part in parts) == text.count("xyz")


@pytest.mark.parametrize(
    "opening", ["sorry,", "Sorry!", "Oh sorry,", "Apologies,", "No,", "Yes,", "OK."]
)
def test_interjection_is_no_reply_to_a_meeting(opening):
    text = f"{opening} the survey is for Piet"

    assert split_requests(text, CATALOGUE, CONTEXT) == [text]
