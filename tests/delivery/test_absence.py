"""The chair is notified once when the bot was disconnected or late."""

from datetime import timedelta

import pytest

from bot.services.overview import heartbeat

from support.groups import enqueue
from support.outbox_worker import CHANNEL
from support.setup_forms import told

SORRY = "I was unavailable"


def test_the_chair_hears_what_became_of_what_was_due(
    slack, database, worker, practice, clock
):
    heartbeat.beat(database, clock(), is_ready=True)
    enqueue(database, practice, recipient=CHANNEL)
    enqueue(
        database,
        practice,
        "b",
        recipient=CHANNEL,
        not_after=clock() + timedelta(minutes=5),
    )
    for is_ready in (False, False, True, True, True):
        clock.later(minutes=8)
        for _process in range(2):
            heartbeat.beat(database, clock(), is_ready=is_ready)

    worker.deliver_due()

    (said,) = told(slack.person("UCHAIR"), SORRY)
    assert "I sent 1 message late. I skipped 1 out-of-date message" in said


@pytest.mark.usefixtures("practice")
def test_a_restart_or_one_deaf_process_of_two_is_no_news(
    slack, database, worker, clock
):
    for _ in range(5):
        clock.later(minutes=9)
        heartbeat.beat(database, clock(), is_ready=False)
        heartbeat.beat(database, clock(), is_ready=True)

    worker.deliver_due()

    assert told(slack.person("UCHAIR"), SORRY) == []
