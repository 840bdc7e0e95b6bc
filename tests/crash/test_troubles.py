"""Under injected faults, accepted submissions are saved and announced once."""

import sys
from datetime import timedelta

import pytest

from bot.domain.common.clock import system_clock
from bot.services.group import members
from bot.services.scheduling import creation

from support.fault_injection import CHANNEL, is_ready
from support.groups import TEAM
from support.processes import ROOT, wait_for
from who_may.scene import Scene
from who_may.series_doings import typed


def test_a_rolling_update(site, request):
    old = [site.start(request.config.getoption("--before") or ROOT) for _ in range(2)]
    with site.people_write():
        for bot in old:
            site.start()
            site.wait_for_more()
            bot.terminate()
            assert bot.wait() == 0
        site.wait_for_more()

    assert site.outcome() == (0, 0)


def test_a_database_that_goes_away_and_comes_back(site):
    bots = site.start(), site.start()
    with site.people_write():
        site.wait_for_more()
        with site.database_away():
            wait_for(lambda: not any(map(is_ready, bots)))
            site.slack.wait_until(lambda: site.refusals or site.slack.said("database"))
        wait_for(lambda: all(map(is_ready, bots)))
        site.wait_for_more()

    assert site.outcome() == (0, 0)


@pytest.mark.parametrize(
    "site", ["postgresql", *["sqlite"] * (sys.platform == "linux")], indirect=True
)
def test_a_full_disk(site):
    bot = site.start()
    with site.people_write():
        site.wait_for_more()
        with site.disk_full(bot):
            wait_for(lambda: "disk is full" in str(site.refusals) and not is_ready(bot))
        wait_for(lambda: is_ready(bot))
        site.wait_for_more()

    assert site.outcome() == (0, 0)


def test_kills_while_slack_is_slow_and_refuses(site, kills):
    bots = [site.start(), site.start()]
    site.slack_misbehaves(0.05)
    with site.people_write(pause=0):
        for _ in range(kills // 5):
            site.wait_for_more()
            bots.pop(0).kill()
            bots.append(site.start())
    site.slack.faults.clear()

    assert site.outcome() == (0, 0)


def test_stopped_during_an_upload_the_file_comes_once(site):
    bot, slack = site.start(), site.slack
    slack.faults.latency(4, method="files.completeUploadExternal")
    chair = members.find(site.database, members.Origin(team_id=TEAM, user_id="UCHAIR"))
    day = f"{system_clock().date() + timedelta(days=30)}"
    meeting = typed(Scene(None), "", days=0, day=day)
    creation.schedule(site.database, system_clock, chair, nonce="a", typed=meeting)
    slack.wait_until(lambda: [e for e in [*slack.site.uploads.values()] if e.received])

    bot.terminate()
    assert bot.wait() == 0
    site.start()

    wait_for(lambda: site.ask("SELECT ts FROM outbox WHERE kind = 'meeting_file'")[0])
    assert sum(len(e.files) for e in slack.person("UCHAIR").messages(CHANNEL)) == 1
