"""A list of actions often mixes reports with new tasks. Model-written wordings."""

import pytest

from support.meetings.offers import offers, ticked_or_not, with_open

pytestmark = pytest.mark.extended

LUNCH = "Piet: Order the lunch 3/3"
HEADINGS = ["Actions:", "To do", "Next steps:"]


def listed(entry, heading="Actions:"):
    return f"{heading}\n- {entry}\n- Piet to order the lunch by 3 March"


@pytest.mark.parametrize("heading", HEADINGS)
@pytest.mark.parametrize(
    ("task", "report"),
    [
        ("Upload the webinar recording | Zora", "Webinar recording - uploaded"),
        ("Issue the call for hosts | Zora", "Call for hosts issued 20 Jan."),
        (
            "Send our feedback to the Commission | Zora",
            "Our feedback went to the Commission on Friday.",
        ),
        (
            "Update the member register | Piet",
            "Piet confirmed that the member register is now up to date.",
        ),
    ],
)
def test_report_completes_its_action_and_is_no_task(database, heading, task, report):
    group = with_open(database, task)

    found = ticked_or_not(offers(group, listed(report, heading)))

    assert found == [LUNCH, f"Done: {task.partition(' | ')[0]}"]


@pytest.mark.parametrize(
    "remark",
    [
        "Five care homes promised a testimonial.",
        "Three insurance offers came in, all affordable.",
        "Anna had prep calls with every panellist.",
        "The lab is happy in principle.",
    ],
)
def test_remark_is_no_task(database, remark):
    group = with_open(database, "Write the foreword | Zora")

    assert offers(group, listed(remark)) == [LUNCH]


@pytest.mark.parametrize(
    "entry",
    [
        "Revised budget",
        "Updated member list (Anna)",
        "Flyer printed and folded - Anna",
        "The advance needs to be returned",
        "Check that the registration is open",
        "The slides are Anna's job",
        "Anna took on the transcripts",
        "Anna has the form ready by 25 February",
        "Member interviews",
    ],
)
def test_task_in_similar_words_stays(database, entry):
    group = with_open(database, "Write the foreword | Zora")

    found = offers(group, listed(entry))

    assert len(found) == 2
    assert LUNCH in found


@pytest.mark.parametrize("heading", ["Actions:", "Old actions"])
@pytest.mark.parametrize(
    ("task", "report"),
    [
        (
            "Brief the new board members",
            "My slides for the board briefing are finished.",
        ),
        (
            "Set up a dashboard for the energy indicators",
            "A paper mock-up of the dashboard went round the table.",
        ),
        (
            "Deliver the webinar on state aid",
            "Webinar link created and sent to the 55 registrants.",
        ),
        (
            "Convert the fleet data to the open format",
            "Fleet data: buses converted, trams and vans to follow.",
        ),
    ],
)
def test_report_on_a_step_does_not_tick_the_action(database, heading, task, report):
    group = with_open(database, f"{task} | Zora")

    assert f"Done: {task}" not in offers(group, listed(report, heading))
