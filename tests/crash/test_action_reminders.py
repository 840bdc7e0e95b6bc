"""Each reminder is sent once when bots are killed between scheduling and sending."""

import time
from collections import Counter
from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.domain.common.clock import system_clock
from bot.domain.common.outbox import MessageState
from bot.domain.group.models import Sig
from bot.playground.server import Playground
from storage.group import sigs

from support.groups import TEAM
from support.meetings.reminder_group import add_action, add_member, outbox_rows
from support.processes import environment_of, wait_for

PEOPLE = [f"U{number:04}" for number in range(12)]
CHANNEL = "CSIG"
LEASE_SECONDS = 5


@pytest.fixture
def database_url(sqlite_url):
    return sqlite_url


@pytest.fixture
def slack():
    with Playground() as playground:
        for user in PEOPLE:
            playground.workspace.add_user(id=user, name=user.lower())
        playground.workspace.add_channel(id=CHANNEL, name="sig", members=[])
        playground.faults.latency(0.1, method="chat.postMessage")
        playground.faults.lose_answers(0.2, seed=7, method="chat.postMessage")
        yield playground


@pytest.mark.timeout(300)
def test_each_owner_is_reminded_once_despite_kills(
    slack, database, database_url, fork_server, tmp_path
):
    now = system_clock().replace(microsecond=0)
    schedule_reminders(database, due=now + timedelta(seconds=2), now=now)
    environment = environment_of(slack, database_url)
    with fork_server.spawner(environment, tmp_path, lease=LEASE_SECONDS) as spawn_bot:
        for count in (1, 4, 7):
            bot = spawn_bot()
            wait_for(lambda: sum(count_reminders(slack).values()) >= count)  # noqa: B023 - used at once
            bot.kill()
        spawn_bot()
        slack.wait_until(lambda: set(count_reminders(slack)) == set(PEOPLE))
        wait_for(lambda: all_sent(database))
        time.sleep(LEASE_SECONDS)  # let in-flight messages arrive

    assert count_reminders(slack) == Counter(PEOPLE)


def schedule_reminders(database, *, due, now):
    """Schedule a reminder for every user at ``due``, when the quiet hours end.

    The users' time zone is chosen so that ``due`` is around noon.
    """
    hours = 12 - due.hour
    zone = f"Etc/GMT{-hours:+d}" if hours else "Etc/GMT"
    local = due.astimezone(ZoneInfo(zone))
    with database.begin() as session:
        quiet_hours = {
            "quiet_from": local.time().replace(hour=8),
            "quiet_until": local.time(),
        }
        sig = sigs.add(session, Sig(name="Group", zone=zone, **quiet_hours))
        sig = sigs.bind(session, sig.id, team_id=TEAM, channel_id=CHANNEL)
    for user in PEOPLE:
        # A snooze that ends today triggers a reminder even at the weekend.
        owner = add_member(database, sig, user, zone=zone)
        today = local.date()
        add_action(database, sig, owner, today, now=now, snoozed_until=today)
    due_times = {due_at for *_, due_at, _ in outbox_rows(database)}
    assert due_times == {due}


def all_sent(database):
    states = {row[2] for row in outbox_rows(database) if row[0].startswith("action")}
    return states == {MessageState.SENT}


def count_reminders(slack):
    """Count the reminders that each user received."""
    return Counter(
        user
        for user in PEOPLE
        for message in slack.person(user).direct_messages()
        if "A reminder about your action" in message.text
    )
