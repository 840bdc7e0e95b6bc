"""A request may have a greeting and a reason. The wordings are model-written."""

from dataclasses import replace
from datetime import date, datetime

import pytest

from bot.features.registry import HELP, INTENTS
from bot.intents.catalogue import Catalogue
from bot.intents.context import Context
from bot.intents.long_requests import is_long_request
from bot.intents.recognition import is_clear_change, recognise

from support.meetings.factories_meetings import make_meeting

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
        replace(make_meeting(datetime(2027, month, 9, 10), number=month), series_id=1)  # noqa: DTZ001 - wall time
        for month in (2, 3, 4)
    ],
    managed_actions=ACTIONS,
    due_dates=dict.fromkeys(ACTIONS, date(2027, 1, 29)),
    names=lambda: {"UCLARA": "Clara Muster"},
)
REQUESTS = {
    "Sorry, I cannot come to the meeting on 9 February because I am travelling that "
    "week for a trade fair in Madrid": "/meeting rsvp M-2 no",
    "Hi,\nI can't come on 9 March.\nBest regards,\nBruno": "/meeting rsvp M-3 no",
    "I cannot come in March.\nI am at a fair that week.\n\nI will read the "
    "minutes.": "/meeting rsvp M-3 no",
    "Unfortunately our cluster has no good practice to share at the moment, we are "
    "only just starting": "/sig ask list",
    "I can come on 9 February after all, the trade fair was cancelled and I do not "
    "have to travel that week": "/meeting rsvp M-2 yes",
    "I won't be able to join in March, we have an audit that day and nobody can "
    "replace me": "/meeting rsvp M-3 no",
    "I can't come in March because I am in Rome, but my colleague Rita will replace "
    "me": "/meeting rsvp M-3 substitute",
    "I don't think I can make it to the April meeting, but I will confirm closer to "
    "the date": "/meeting rsvp M-4 no",
    "I can't come because I am travelling on 9 March": "/meeting rsvp M-3 no",
    "We need to move the February meeting to Wednesday 10 February at 14:00 because "
    "several of us are away": "/meeting move M-2 to 10 February 2027 14:00",
    "Move the March meeting to 16 March, because half of the group is at the summit "
    "on the 9th": "/meeting move M-3 to 16 March 2027",
    "We have to postpone the April meeting by one week since Easter is so early this "
    "year": "/meeting move M-4 to 16 April 2027 10:00",
    "Our meetings are on the first Thursday of each month, 14:00-15:30, on "
    "Zoom": "/meeting schedule every 1st Thursday 14:00-15:30",
    "Hi, I have booked the venue for the June workshop, it is the Hotel Example near "
    "the station and they gave us a good price": "/action done A-3",
    "I think we should drop the task about the keynote speaker because we decided not "
    "to have a keynote at all": "/action cancel A-1",
    "I need to push the survey task to the end of March, my colleague only comes back "
    "then": "/action due A-2 31 March 2027",
    "Assign the venue task to Clara as she lives in the city and already knows the "
    "people there": "/action assign A-3 Clara",
    "Tell me which clusters have still not sent in a practice, I want to call them "
    "this week": "/sig pending practices",
    "I would like to propose a topic for March: how hospitals in our regions prepare "
    "for NIS2": "/meeting agenda M-3 how hospitals in our regions prepare for NIS2",
}


@pytest.mark.parametrize(("text", "line"), REQUESTS.items())
def test_wordy_request_is_understood(text, line):
    assert is_long_request(text)
    assert recognise(text, CATALOGUE, CONTEXT).choices[0].invocation.line == line


def test_later_clause_that_contradicts_the_first_is_not_ignored():
    text = (
        "I have booked the venue for the June workshop, or so I thought at least, but "
        "the hotel has not confirmed anything so far"
    )

    choices = recognise(text, CATALOGUE, CONTEXT).choices

    assert "/action done A-3" not in [each.invocation.line for each in choices]


@pytest.mark.parametrize(
    "text",
    [
        "We run a shared IT helpdesk for 40 small clinics, for 200 EUR a year each.",
        "We met on 9 February and agreed that Clara drafts the outline by 1 March.",
        "Record of the call: we agreed to postpone the survey.",
        "Start-up breakfast: hospitals present their needs every month.",
        "I have the notes here.\nPresent: Anna, Bruno\nBruno sends the flyer.",
        "I have just met Bruno. We agreed to postpone the survey.",
        "I would like to share another practice: we give out vouchers. 30 were used.",
        "I have " + "a very long story to tell. " * 12,
    ],
)
def test_notes_and_practices_are_no_requests(text):
    assert not is_long_request(text)


def test_first_line_that_asks_for_something_is_no_greeting():
    found = recognise("hi, my actions\nthanks", CATALOGUE, CONTEXT)

    assert found.intent == "/action mine"


@pytest.mark.parametrize(
    ("text", "is_request"),
    [
        ("Due to a clash with our board I am not able to attend on 9 March", True),
        ("The questions for the survey need more time, until 5 March", True),
        ("We met and agreed that the white paper will be in English only", False),
        ("We stopped sending paper letters and moved all reminders to texts", False),
    ],
)
def test_other_opening_is_a_request_only_if_it_changes_a_record(text, is_request):
    assert is_clear_change(recognise(text, CATALOGUE, CONTEXT)) is is_request
