"""Restoring a backup does not repost messages to the channel."""

from datetime import timedelta

import pytest

from bot.jobs import restore
from bot.services.group import members
from bot.services.overview import backups
from bot.services.scheduling import creation

from support.clocks import RunningClock, tick
from support.groups import TEAM
from support.processes import wait_for

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def clock():
    return RunningClock()


def test_reminder_sent_after_backup_is_not_repeated(
    slack, start, settings, clock, tmp_path
):
    first = start()
    chair = slack.person("UCHAIR")
    file = tmp_path / "backup.zip"
    origin = members.Origin(team_id=TEAM, user_id=chair.id, channel_id=CHANNEL)
    context = (*first.deps.db_and_clock, members.find(first.deps.db, origin))
    day = str(clock().date() + timedelta(days=17))
    values = creation.form_defaults(*context) | {
        "day": day,
        "time": "10:00",
        "repeats": "once",
    }
    creation.schedule(*context, nonce="one", values=values)
    wait_for(lambda: tick(first) or any(m.files for m in chair.messages(CHANNEL)))
    backups.write(*first.deps.db_and_clock, file)
    announced = len(chair.messages(CHANNEL))
    clock.advance(days=4)
    tick(first)
    first.close()
    assert len(chair.messages(CHANNEL)) == announced + 1

    restore.restore(settings.database_url, clock, file)
    tick(second := start())

    _reminder, notice = chair.messages(CHANNEL)[announced:]
    assert "restored from a backup" in notice.text
    clock.advance(days=9)
    tick(second)
    assert len(chair.messages(CHANNEL)) == announced + 3
