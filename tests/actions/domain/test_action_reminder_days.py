"""Action reminders are sent on weekdays."""

from datetime import date

import pytest

from bot.domain.actions import ActionStatus, reminders


@pytest.mark.parametrize(
    ("due", "snoozed_until", "expected"),
    [
        (7, None, [4, 7]),  # Monday
        (8, None, [4, 8]),  # Tuesday: three days before is a Saturday
        (9, None, [4, 9]),
        (10, None, [7, 10]),
        (12, None, [9, 11]),  # Saturday
        (13, None, [10, 11]),
        (8, 5, [7, 8]),  # snoozed until Saturday
        (7, 5, [7]),
        (13, 11, [11]),
        (12, 12, [12]),  # the owner chose that Saturday
    ],
)
def test_reminders_avoid_weekend(due, snoozed_until, expected):
    task = reminders.ReminderTask(
        id=1,
        number=1,
        status=ActionStatus.OPEN,
        due_on=date(2026, 12, due),
        snoozed_until=snoozed_until and date(2026, 12, snoozed_until),
    )

    assert [day.day for _, day in reminders.reminder_days(task)] == expected
