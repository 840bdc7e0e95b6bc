"""Each meeting reminder is posted exactly once while two bots are killed repeatedly."""

import random
import re
import time
from collections import Counter
from datetime import timedelta

import pytest
from sqlmodel import select

from bot.domain.common.clock import system_clock
from bot.domain.common.outbox import MessageState
from bot.domain.group.models import Sig
from bot.playground.server import Playground
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.meetings import reminders as meeting_reminders
from storage.common import outbox_plans
from storage.group import sigs
from storage.meetings import records as meetings
from storage.meetings import series
from storage.tables import OutboxRow

from support.groups import TEAM
from support.meetings.factories_meetings import make_meeting
from support.processes import environment_of, wait_for

CHANNELS = [f"C{number:04}" for number in range(7)]
LEASE_SECONDS = 5  # a post may take a third of this on a busy machine
REMINDERS_PER_KILL = 10
LEAD_TIME = timedelta(minutes=15)


@pytest.fixture
def slack():
    with Playground() as playground:
        playground.workspace.add_user(id="UCHAIR", name="chair")
        for channel in CHANNELS:
            playground.workspace.add_channel(id=channel, name=channel, members=[])
        playground.faults.latency(0.04, method="chat.postMessage")
        playground.faults.lose_answers(0.1, seed=7, method="chat.postMessage")
        yield playground


@pytest.mark.timeout(1800)  # fifty kills are slow on a busy machine
def test_each_reminder_is_posted_once_despite_kills(
    *, slack, database, database_url, fork_server, tmp_path, kills
):
    total = REMINDERS_PER_KILL * kills
    expected = schedule_reminders(database, total, seconds=kills * 0.2)
    environment = environment_of(slack, database_url)
    with fork_server.spawner(environment, tmp_path, lease=LEASE_SECONDS) as spawn_bot:
        kill_at_random(slack, spawn_bot, kills)
        posted_during_kills = sum(count_posts(slack).values())
        slack.wait_until(lambda: set(count_posts(slack)) >= expected)
        wait_for(lambda: all_sent(database))
        time.sleep(LEASE_SECONDS)  # let in-flight messages arrive

    counts = count_posts(slack)
    print(f"{total} due, {posted_during_kills} posted between {kills} kills")  # noqa: T201
    assert {key: times for key, times in counts.items() if times > 1} == {}
    assert set(counts) == expected
    assert sorted(titles(slack)) == sorted(f"Meeting {n} of all" for n in range(total))
    assert posted_during_kills >= 2 * kills


def schedule_reminders(database, total, *, seconds):
    """Schedule reminders that fall due in quick succession, and return their keys.

    They are planned in the usual way, 15 minutes before the meetings of one group per
    channel.
    """
    now = system_clock().replace(microsecond=0)
    start = now + timedelta(seconds=3)
    for number, channel in enumerate(CHANNELS):
        with database.begin() as session:
            sig = sigs.add(session, Sig(name=f"Group {number}"))
            sig = sigs.bind(session, sig.id, team_id=TEAM, channel_id=channel)
            for index in range(number, total, len(CHANNELS)):
                due = start + timedelta(seconds=index / total * seconds)
                meetings.add(session, sig.id, meeting(due + LEAD_TIME, index))
            meeting_reminders.replan(UnitOfWork(session=session, sig=sig, now=now))
    with database.read() as session:
        keys = {
            row.key
            for sig in sigs.all_sigs(session)
            for row in outbox_plans.pending_rows(session, sig.id, series.KINDS)
        }
    assert len(keys) == total
    return keys


def meeting(starts_at, number):
    wall = starts_at.replace(tzinfo=None)
    return make_meeting(wall, zone="UTC", title=f"Meeting {number} of all")


def kill_at_random(slack, spawn_bot, kills):
    """Kill one of two bots whenever a few more messages have arrived.

    Waiting for messages rather than for a fixed time ensures that bots die mid-work,
    not during startup, however slow the machine is. Two bots are left running.
    """
    rng = random.Random(7)  # noqa: S311 - repeatable, not secret
    bots = [spawn_bot(), spawn_bot()]
    for _ in range(kills):
        target = sum(count_posts(slack).values()) + rng.randint(2, 5)
        wait_for(lambda: sum(count_posts(slack).values()) >= target)  # noqa: B023 - used at once
        time.sleep(rng.uniform(0, 0.05))
        bots.pop(rng.randrange(2)).kill()
        bots.append(spawn_bot())


def all_sent(database):
    """Return whether the outbox has nothing left to send."""
    with database.read() as session:
        states = session.exec(select(OutboxRow.state)).all()
    return set(states) == {MessageState.SENT}


def messages(slack):
    with slack.workspace.look():
        return [
            message
            for channel in CHANNELS
            for message in slack.workspace.channels[channel].messages.values()
        ]


def count_posts(slack):
    """Count the posted messages by outbox key."""
    payloads = [
        (message.metadata or {}).get("event_payload") or {}
        for message in messages(slack)
    ]
    return Counter(payload.get("key") for payload in payloads)


def titles(slack):
    """Return the meeting title in each message."""
    return [
        re.search(r"Meeting \d+ of all", message.text)[0] for message in messages(slack)
    ]
