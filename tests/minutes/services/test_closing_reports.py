"""Which reports close an action. The wordings are model-written."""

import pytest

from bot.domain.actions import ActionStatus

from support.meetings.offers import with_open

pytestmark = pytest.mark.extended


def closing(database, title, report):
    """Return how the preview offers to close the only action, if it does."""
    group = with_open(database, f"{title} | Piet")
    draft = group.preview(2, f"Present: Anna, Piet\n\n{report}").draft
    for item in (*draft.items, *draft.to_review):
        if item.numbers and item.is_done and (item.selected or item.is_untouched):
            return "ticked" if item.selected else "suggested", item.status
    return None, ActionStatus.OPEN


@pytest.mark.parametrize(
    ("title", "report"),
    [
        ("Create a welcome pack", "The welcome pack is about 80 percent done."),
        ("Create a welcome pack", "Welcome pack about two thirds done."),
        ("Create a welcome pack", "The welcome pack is three-quarters ready."),
        ("Consult the ministries", "Consult the ministries: four of the nine done."),
        ("Assemble the evidence", "The evidence is being assembled."),
        ("Check the state aid rules", "Presumably Piet checked the state aid rules."),
        ("Set up online payment", "Online payment: handed to Anna."),
        ("Set up the live stream", "Live stream: Piet is ill."),
        ("Book the flights and the hotel", "The flights are booked."),
        ("Book flights and hotel for the visit", "Flights booked."),
        ("Cancel the old licences", "Cancel the old licences: he forgot."),
        ("Plan the alumni day", "The alumni day is dropped from today's agenda."),
        ("Organise the hospital visit", "Hospital visit: Piet is off this week."),
    ],
)
def test_unfinished_work_is_not_ticked(database, title, report):
    how, _ = closing(database, title, report)

    assert how != "ticked"


@pytest.mark.parametrize(
    ("title", "report"),
    [
        ("Cancel the hotel rooms", "Cancel the hotel rooms: cancelled without a fee."),
        ("Cancel the hotel rooms", "The hotel rooms are cancelled."),
        ("Cancel the December meeting", "The December meeting is off."),
        ("Switch off the old server", "The old server is off."),
        ("Set up online payment", "Online payment is set up."),
        ("Put the map online", "The map is online."),
        ("Book the flights and the hotel", "The flights and the hotel are booked."),
        ("Collect the speaker biographies", "Bios - all in."),
        ("Submit the interim report", "Interim report: in, one day early."),
        ("Pay the invoice", "The payment is done."),
        ("Invite the members to the webinar", "The webinar invitation is out."),
        ("Apply for the grant", "The application is submitted."),
        ("Analyse the survey results", "The analysis is ready."),
        ("Translate the flyer", "The translation is ready."),
        ("Book the room", "The booking is confirmed."),
    ],
)
def test_finished_work_is_offered_as_done(database, title, report):
    _, status = closing(database, title, report)

    assert status is ActionStatus.DONE


@pytest.mark.parametrize(
    "report",
    [
        "The hospital visit is off.",
        "The hospital visit is off for good.",
        "The hospital visit is off the table.",
        "Hospital visit: unnecessary, they come to us.",
        "I'm scrapping the hospital visit.",
    ],
)
def test_work_that_is_called_off_is_offered_as_cancelled(database, report):
    _, status = closing(database, "Organise the hospital visit", report)

    assert status is ActionStatus.CANCELLED


def test_result_may_be_worded_as_in_the_title(database):
    report = "The map is online for members."

    found = closing(database, "Put the map online for members", report)

    assert found == ("ticked", ActionStatus.DONE)
