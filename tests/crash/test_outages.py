"""Under injected faults, accepted submissions are saved and announced once."""

import sys
from datetime import timedelta

import pytest

from bot.domain.common.clock import system_clock
from bot.services.group import members
from bot.services.scheduling import creation

from support.groups import TEAM
from support.processes import wait_for
from support.slack.fault_injection import CHANNEL, is_ready
from who_may.scene import Scene
from who_may.seed_meetings import meeting_values


@pytest.mark.parametrize("deployment", ["unmigrated"], indirect=True)
def test_rolling_update(deployment, request):
    old = [deployment.start(request.config.getoption("--before")) for _ in range(2)]
    with deployment.users_submitting():
        for bot in old:
            deployment.start()
            deployment.wait_for_more()
            bot.terminate()
            assert bot.wait() == 0
        deployment.wait_for_more()

    assert deployment.outcome() == (0, 0)


def test_database_outage(deployment):
    bots = deployment.start(), deployment.start()
    with deployment.users_submitting():
        deployment.wait_for_more()
        with deployment.database_down():
            wait_for(lambda: not any(map(is_ready, bots)))
            deployment.slack.wait_until(
                lambda: deployment.refusals or deployment.slack.said("database")
            )
        wait_for(lambda: all(map(is_ready, bots)))
        deployment.wait_for_more()

    assert deployment.outcome() == (0, 0)


@pytest.mark.parametrize(
    "deployment", ["postgresql", *["sqlite"] * (sys.platform == "linux")], indirect=True
)
def test_full_disk(deployment):
    bot = deployment.start()
    with deployment.users_submitting():
        deployment.wait_for_more()
        with deployment.disk_full(bot):
            wait_for(
                lambda: "disk is full" in str(deployment.refusals) and not is_ready(bot)
            )
        wait_for(lambda: is_ready(bot))
        deployment.wait_for_more()

    assert deployment.outcome() == (0, 0)


def test_kills_while_slack_is_slow_and_failing(deployment, kills):
    bots = [deployment.start(), deployment.start()]
    deployment.inject_slack_faults(0.05)
    with deployment.users_submitting(pause=0):
        for _ in range(kills // 5):
            deployment.wait_for_more()
            bots.pop(0).kill()
            bots.append(deployment.start())
    deployment.slack.faults.clear()

    assert deployment.outcome() == (0, 0)


def test_shutdown_during_upload_posts_file_once(deployment):
    bot = deployment.start()
    slack = deployment.slack
    slack.faults.latency(4, method="files.completeUploadExternal")
    chair = members.find(
        deployment.database, members.Origin(team_id=TEAM, user_id="UCHAIR")
    )
    day = f"{system_clock().date() + timedelta(days=30)}"
    meeting = meeting_values(Scene(None), "", days=0, day=day)
    creation.schedule(
        deployment.database, system_clock, chair, nonce="a", values=meeting
    )
    slack.wait_until(
        lambda: [upload for upload in [*slack.site.uploads.values()] if upload.received]
    )

    bot.terminate()
    assert bot.wait() == 0
    deployment.start()

    wait_for(
        lambda: deployment.query("SELECT ts FROM outbox WHERE kind = 'meeting_file'")[0]
    )
    assert (
        sum(len(message.files) for message in slack.person("UCHAIR").messages(CHANNEL))
        == 1
    )
