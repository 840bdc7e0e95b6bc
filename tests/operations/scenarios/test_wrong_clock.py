"""A clock that disagrees with Slack's does no lasting damage."""

import ssl
from contextlib import ExitStack
from datetime import timedelta
from urllib.error import URLError

import pytest
import sqlalchemy as sa
from typer.testing import CliRunner

from bot import app as composition
from bot.cli import slack_checks
from bot.cli.application import app
from bot.domain.common.clock import system_clock
from bot.jobs import clocks
from bot.playground.server import Playground
from bot.services.group import members
from bot.services.scheduling import creation
from bot.slack.workspaces import client

from support.clocks import RunningClock, tick
from support.groups import TEAM
from support.processes import environment_of

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
AHEAD = "the clock is 400 days ahead of Slack's"
UNCHECKED = "the clock hasn't been compared with Slack's yet"


@pytest.fixture
def clock():
    return RunningClock()


@pytest.fixture
def folder(tmp_path):
    return tmp_path / "backups"


@pytest.fixture
def build(settings, clock, folder):
    """Return a factory for bots that check the clock and work only when ticked."""
    with_backups = settings.model_copy(update={"convenor_backups": folder})
    with ExitStack() as stack:

        def run():
            convenor = composition.build(with_backups, clock=clock, checks_clock=True)
            stack.callback(convenor.close)
            return convenor

        yield run


@pytest.fixture
def first(build, folder):
    """A bot with next month's meeting, and four backups from the last few days."""
    convenor = build()
    convenor.set_up()
    origin = members.Origin(team_id=TEAM, user_id="UCHAIR", channel_id=CHANNEL)
    context = (*convenor.deps.db_and_clock, members.find(convenor.deps.db, origin))
    today = system_clock().date()
    values = creation.form_defaults(*context) | {
        "day": str(today + timedelta(days=30)),
        "time": "10:00",
        "repeats": "once",
    }
    creation.schedule(*context, nonce="one", values=values)
    tick(convenor)
    for age in (1, 2, 3):
        (folder / f"convenor-{today - timedelta(days=age)}.zip").touch()
    return convenor


def state(convenor, folder):
    """Return the meetings' statuses, the missed messages and the backups."""
    with convenor.deps.db.read() as session:
        statuses = session.scalars(sa.text("SELECT status FROM meeting")).all()
        missed = session.scalar(
            sa.text("SELECT count(*) FROM outbox WHERE state = 'missed'")
        )
    return statuses, missed, sorted(file.name for file in folder.iterdir())


@pytest.mark.slow
@pytest.mark.parametrize("is_restarted", [True, False])
def test_clock_far_ahead_changes_nothing(
    *, first, build, clock, folder, caplog, is_restarted
):
    before = state(first, folder)
    clock.advance(days=400)
    convenor = build() if is_restarted else first

    tick(convenor)

    assert state(convenor, folder) == before
    assert before[:2] == (["scheduled"], 0)
    assert AHEAD in convenor.problems()
    assert f"are paused, because {AHEAD}" in caplog.text
    # What people do meanwhile is stamped with the right time.
    assert abs(convenor.deps.clock() - system_clock()) < timedelta(minutes=1)

    clock.advance(days=-400)

    assert AHEAD not in convenor.problems()


def test_nothing_runs_until_slack_has_told_the_time(slack, first, build, clock, folder):
    before = state(first, folder)
    clock.advance(days=400)
    slack.faults.server_error(method="api.test")
    convenor = build()

    convenor.tick()

    assert state(convenor, folder) == before
    assert UNCHECKED in convenor.problems()


@pytest.mark.slow
def test_old_backups_wait_for_a_right_clock(first, build, clock, folder):
    expired = folder / "convenor-2001-01-01.zip"
    expired.touch()
    clock.advance(hours=2)
    tick(build())
    assert expired.exists()

    clock.advance(hours=-2)
    tick(build())

    assert not expired.exists()


@pytest.mark.essential
@pytest.mark.parametrize(
    ("offset", "problem"),
    [
        (timedelta(minutes=9), None),
        (timedelta(minutes=30), "the clock is 30 minutes ahead of Slack's"),
        (timedelta(hours=-5), "the clock is 5 hours behind Slack's"),
    ],
)
def test_guard_never_runs_ahead_of_either_clock(settings, offset, problem):
    ours = RunningClock(ahead=offset)
    guard = clocks.ClockGuard(ours, client(settings))

    guard.compare()

    assert guard.problem() == problem
    assert guard.now() <= min(ours(), system_clock() + clocks.TOLERANCE)


@pytest.mark.parametrize("headers", [{}, {"Date": ""}, {"date": "soon"}])
def test_missing_or_invalid_date_is_ignored(headers):
    assert clocks.slack_time(headers) is None


def test_doctor_reports_the_difference(sqlite_url, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with Playground(clock=RunningClock(ahead=timedelta(days=-400))) as slack:
        values = environment_of(slack, sqlite_url) | {"PORT": "0"}

        result = CliRunner().invoke(app, ["doctor"], env=values)

    assert "✗ Clock\n    The system clock is 400 days ahead of Slack's" in result.output
    assert "are paused" in result.output


def test_expired_certificate_points_to_the_clock():
    """With the real Slack, a clock that is months out prevents any connection."""
    expired = ssl.SSLCertVerificationError()
    expired.verify_code = 10

    assert "clock is probably wrong" in slack_checks._connection_advice(
        URLError(expired)
    )
