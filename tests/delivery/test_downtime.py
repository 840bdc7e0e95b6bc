"""The chair is notified once when the bot was disconnected or late."""

from datetime import timedelta

import pytest

from bot.services.overview import heartbeat

from support.groups import enqueue
from support.outbox_worker import CHANNEL
from support.slack.setup_forms import direct_messages_with

SORRY = "I was unavailable"


def test_chair_gets_outage_summary(slack, database, worker, practice, clock):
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
        clock.advance(minutes=8)
        for _process in range(2):
            heartbeat.beat(database, clock(), is_ready=is_ready)

    worker.deliver_due()

    (notice,) = direct_messages_with(slack.person("UCHAIR"), SORRY)
    assert "I sent 1 message late. I skipped 1 out-of-date message" in notice


@pytest.mark.usefixtures("practice")
def test_brief_or_partial_outage_is_not_reported(slack, database, worker, clock):
    for _ in range(5):
        clock.advance(minutes=9)
        heartbeat.beat(database, clock(), is_ready=False)
        heartbeat.beat(database, clock(), is_ready=True)

    worker.deliver_due()

    assert direct_messages_with(slack.person("UCHAIR"), SORRY) == []
