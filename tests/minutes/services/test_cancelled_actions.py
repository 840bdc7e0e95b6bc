"""How minutes print an action that was cancelled after they were saved."""

import re
from datetime import timedelta

import pytest
import time_machine

from bot.services.actions import commands as actions
from bot.services.minutes import commands as minutes

from support.meetings.listed_minutes import NOTES, SLIDES
from support.meetings.monthly_minutes import MonthlyGroup

pytestmark = pytest.mark.extended

BOTH = NOTES + SLIDES


@pytest.fixture
def group(database):
    group = MonthlyGroup(database)
    save(group, BOTH)
    return group


def save(group, notes, number=1):
    # A version is dated by the machine's clock.
    with time_machine.travel(group.group.moment):
        group.save(number, notes)


def cancel(group):
    group.do(actions.cancel, number=1, reason="Not a real action")


def approve(group):
    group.do(minutes.approve, number=1, revision=group.record(1).revision)


def statuses(group, number=1):
    return re.findall(r"(?m)^\| A-\d.* (\w+) \|$", group.printed(number))


def test_action_cancelled_on_the_day_of_saving_is_dropped(group):
    cancel(group)
    assert statuses(group) == ["Dropped", "Open"]

    group.after(2)
    save(group, f"We met online.\n\n{BOTH}")

    assert statuses(group) == ["Dropped", "Open"]


@pytest.mark.parametrize("days", [1, 21])
def test_later_cancellation_leaves_the_minutes_alone(group, days):
    group.group.moment += timedelta(days=days)
    save(group, f"We met online.\n\n{BOTH}")

    cancel(group)

    assert statuses(group) == ["Open", "Open"]


def test_earlier_meetings_action_was_still_open(group):
    group.after(2)
    save(group, "Action: A-1 is ongoing", 2)

    cancel(group)

    assert statuses(group) == statuses(group, 2) == ["Open", "Open"]


def test_reopened_action_is_open_again(group):
    cancel(group)

    group.do(actions.reopen, number=1)

    assert statuses(group) == ["Open", "Open"]


@pytest.mark.essential
@pytest.mark.parametrize(
    ("steps", "status"), [((cancel, approve), "Dropped"), ((approve, cancel), "Open")]
)
def test_minutes_stay_as_they_were_approved(group, steps, status):
    for step in steps:
        step(group)

    assert statuses(group) == [status, "Open"]


def test_action_for_all_clusters_is_dropped_as_one(group):
    save(group, f"{BOTH}\nAction: All to send their logos by 3 June 2027")

    for action in group.actions()[2:]:
        group.do(actions.cancel, number=action.number, reason="Not a real action")

    assert statuses(group) == ["Open", "Open", "Dropped"]
