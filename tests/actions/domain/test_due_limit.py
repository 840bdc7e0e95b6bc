"""The day that limits a list of actions."""

from datetime import date

import pytest

from bot.domain.actions import lists

WEDNESDAY = date(2027, 4, 7)


@pytest.mark.parametrize(
    ("text", "rest", "day"),
    [
        ("due before 1 May", "", "04-30"),
        ("due by 1 May?", "", "05-01"),
        ("all Due until 1 May", "all", "05-01"),
        ("due today", "", "04-07"),
        ("mine due this week", "mine", "04-09"),
        ("due next week", "", "04-16"),
        ("due by next week", "", "04-16"),
        ("due this month", "", "04-30"),
        ("due next month", "", "05-31"),
        ("due by 1 April", "", "04-01"),
        ("due by Friday for <@U1>", "for <@U1>", "04-09"),
        ("cluster Baltic Health due by Friday", "cluster Baltic Health", "04-09"),
    ],
)
def test_period_limits_the_list(text, rest, day):
    split = lists.split_due(text, today=WEDNESDAY)

    assert split == (rest, date.fromisoformat(f"2027-{day}"), "")


@pytest.mark.parametrize("period", ["due soon", "due after 1 May", "due by 31 June"])
def test_unreadable_period_is_unused(period):
    assert lists.split_due(f"all {period}", today=WEDNESDAY) == ("all", None, period)


def test_overdue_is_no_period():
    assert lists.split_due("overdue M-1", today=WEDNESDAY) == ("overdue M-1", None, "")
