"""Direct messages per person over six months in which nobody presses *Done*.

The group meets monthly. Each month, the chair reminds the clusters to reply and posts
minutes with two actions for the three members, due in two weeks. There is a survey each
quarter. Bruno replies to the invitations; Clara and David press no button at all, so
they also get the chair's reminders. Run with ``-s`` to see the counts.
"""

from collections import Counter
from datetime import date, timedelta

import pytest

from support.meetings.months import CHANNEL, received

MEETING_DAYS = ("01-12", "02-09", "03-09", "04-13", "05-11", "06-08")
MEMBERS = ("Bruno", "Clara", "David")
TASKS = (
    *("send the slides", "draft a budget", "book the room", "invite the ministry"),
    *(
        "update the website",
        "collect the logos",
        "translate the flyer",
        "call Brussels",
    ),
    *("order the catering", "find a speaker", "check the licence", "print the badges"),
)
MORNING = (9,)


def notes(month, day):
    due = day + timedelta(weeks=2)
    actions = [
        f"- {MEMBERS[number % 3]} to {TASKS[number]} by {due.day} {due:%B}"
        for number in (2 * month, 2 * month + 1)
    ]
    head = f"Monthly call, {day.day} {day:%B %Y}\nPresent: Anna, Bruno, Clara, David"
    return "\n".join(
        (head, "", f"Decision: We have {month + 3} themes.", "", "Actions:", *actions)
    )


def send_survey(months):
    months.chair.command("/sig", "ask Which events will you attend?", channel=CHANNEL)
    months.submit(months.chair, "call_new", {})
    months.submit(months.chair, "call_send", {})


def reply_to_invitation(months, ref):
    bruno = months.bruno
    bruno.command("/meeting", "next", channel=CHANNEL)
    bruno.press(months.stage.ephemeral(bruno, ref, "Attending"), "Attending")


@pytest.mark.slow
def test_direct_messages_per_month(months):
    months.set_up()
    for month, text in enumerate(MEETING_DAYS):
        day = date.fromisoformat(f"2027-{text}")
        ref = f"M-{month + 1}"
        months.run_until(str(day - timedelta(days=14)), MORNING)
        reply_to_invitation(months, ref)
        months.run_until(str(day - timedelta(days=6)), MORNING)
        months.remind()
        months.run_until(str(day + timedelta(days=1)), MORNING)
        months.send_notes(notes(month, day), ref)
        if month % 3 == 1:
            send_survey(months)
    months.run_until("2027-07-04", MORNING)

    per_month = {}
    for person in months.people[:4]:
        keys = [key for _, key, _ in received(person)]
        per_month[person.id] = len(keys) / len(MEETING_DAYS)
        kinds = dict(Counter(key.partition(":")[0] for key in keys))
        print(person.user.real_name, f"{per_month[person.id]:.1f} a month", kinds)  # noqa: T201
    assert per_month["UBRUNO"] <= 3
    templates = [key for _, key, _ in received(months.chair) if ":template:" in key]
    assert len(templates) == len(MEETING_DAYS)
    assert per_month.pop(months.chair.id) <= 4 + 1  # the minutes template
    assert max(per_month.values()) <= 4

    def mentions(person, task):
        return [m for m in person.direct_messages() if task in str(m.blocks).lower()]

    questions = [
        m for m in mentions(months.bruno, TASKS[0]) if "be dropped?" in str(m.blocks)
    ]
    assert mentions(months.bruno, TASKS[0])[-1:] == questions
    assert mentions(months.chair, TASKS[0])[-1].ts > questions[0].ts
