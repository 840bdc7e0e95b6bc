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
        ("Print the flyer | Zora", "Flyer printed"),
        ("Print the flyer | Zora", "Flyer printed (Zora)"),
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

    changes = [each for each in found if not each.startswith("A-1 ")]
    assert changes == [LUNCH, f"Done: {task.partition(' | ')[0]}"]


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
        "Some links are dead. Anna repairs them",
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


@pytest.mark.parametrize("heading", ["Actions:", "Decisions and actions:"])
@pytest.mark.parametrize(
    ("entry", "task"),
    [
        ("Anna traces the founding members", "Anna: Trace the founding members"),
        ("Anna road-tests the tools", "Anna: Road-test the tools"),
        ("Anna undertakes to find a host", "Anna: Find a host"),
        ("Anna and I are going to write a blog", "Anna+Zora: Write a blog"),
        ("Anna sends the photos in this week", "Anna: Send the photos 12/2"),
        ("anna briefs the firms", "Anna: Brief the firms"),
        ("Anna has taken on finding the jury", "Anna: Find the jury"),
        ("i'll look for a free alternative", "Zora: Look for a free alternative"),
        ("I'm setting up a design library", "Zora: Set up a design library"),
        ("For the next time everyone brings one example", "*: Bring one example"),
        (
            "Anna, with help from Piet, will write a benchmark",
            "Anna+Piet: Write a benchmark",
        ),
        (
            "Slide template: Anna will update it",
            "Anna: Slide template: Anna will update it",
        ),
    ],
)
def test_entry_reads_as_an_instruction_unless_words_would_be_lost(
    database, heading, entry, task
):
    group = with_open(database, "Write the foreword | Zora")

    assert offers(group, listed(entry, heading)) == [task, LUNCH]


@pytest.mark.parametrize(
    ("entry", "tasks"),
    [
        ("Anna will draft the budget by 3 March", ["Anna: Draft the budget 3/3"]),
        ("Anna drafts the budget by 3 March", ["Anna: Draft the budget 3/3"]),
        ("Anna will represent us in Brussels", []),
        ("Anna will be the chair until 31 December", []),
        ("Members must register by 3 March", []),
    ],
)
def test_decision_that_gives_a_member_a_deadline_is_a_task_too(database, entry, tasks):
    group = with_open(database, "Write the foreword | Zora")

    found = offers(group, f"Decisions:\n- {entry}")

    assert found == [f"Decision: {entry}", *tasks]


@pytest.mark.parametrize(
    ("remark", "decisions"),
    [
        (
            "We decided to publish the paper in English only.",
            ["Decision: We decided to publish the paper in English only"],
        ),
        ("We decided to drop it.", []),
        ("We agreed to move it to 3 March.", []),
    ],
)
def test_decision_in_a_review_is_offered(database, remark, decisions):
    group = with_open(database, "Write the foreword | Zora")

    found = offers(group, f"Old actions\n- The foreword is late. {remark}")

    assert [each for each in ticked_or_not(found) if "Decision" in each] == decisions


@pytest.mark.parametrize(
    ("task", "report", "change"),
    [
        (
            "Write the guidelines for social media",
            "The social media guidelines are behind and will now be ready on 2 March.",
            "A-1 Zora: Write the guidelines for social media 2/3",
        ),
        (
            "Send the save-the-date",
            "Save-the-date not out yet, my fault, will go by 19 February.",
            "A-1 Zora: Send the save-the-date 19/2",
        ),
    ],
)
def test_delay_moves_its_action_and_is_no_task(database, task, report, change):
    group = with_open(database, f"{task} | Zora")

    assert sorted(offers(group, listed(report))) == [change, LUNCH]


def test_entry_that_may_be_a_remark_is_only_suggested(database):
    group = with_open(database, "Write the foreword | Zora")
    remark = "The Brussels office depends on next year's budget"

    assert offers(group, listed(remark)) == [LUNCH, f"? : {remark}"]


def test_entry_keeps_its_topic(database):
    group = with_open(database, "Write the foreword | Zora")

    first, _ = offers(group, listed("Flyer: Anna kindly agreed to print it"))

    assert "Flyer" in first
