"""Things that happen to a running bot: a restore, a migration and a full disk."""

import resource
import sys
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from pathlib import Path

import pytest
import sqlalchemy as sa
from typer.testing import CliRunner

from bot.cli.application import app
from bot.cli.demo_group import SAMPLE
from bot.jobs import restore
from bot.services.overview import backups

from support.processes import environment_of, run_process, wait_for

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
on_linux = pytest.mark.skipif(sys.platform != "linux", reason="needs Linux's limits")


@pytest.fixture
def run_restore(convenor, database_url, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    backups.write(*convenor.deps.db_and_clock, Path("backup.zip"))
    line = ["restore", "backup.zip", "--yes", "--database-url", database_url]
    return lambda: CliRunner().invoke(app, line, catch_exceptions=False)


def test_restore_refuses_while_bot_is_running(convenor, run_restore):
    with ThreadPoolExecutor(1) as pool:
        attempt = pool.submit(run_restore)
        wait_for(lambda: convenor.beat() or attempt.done())

    assert "Convenor is still running" in attempt.result().output
    assert attempt.result().exit_code == 1


@pytest.mark.slow
def test_restore_works_just_after_a_stop(convenor, run_restore, monkeypatch):
    monkeypatch.setattr(restore, "SILENCE", timedelta(seconds=1))
    convenor.beat()
    convenor.close()

    assert "Backup restored" in run_restore().output


def test_process_is_not_ready_after_another_version_migrates(convenor, caplog):
    wait_for(lambda: not convenor.problems())

    with convenor.deps.db.begin() as session:
        session.execute(sa.text("UPDATE alembic_version SET version_num = '9999'"))

    (problem,) = convenor.problems()
    assert "another version; restart Convenor" in problem
    assert "now has schema 9999" in caplog.text


@on_linux
@pytest.mark.slow
def test_files_and_messages_get_a_reply_on_a_full_disk(slack, sqlite_url, tmp_path):
    environment = environment_of(slack, sqlite_url, channel=CHANNEL) | {"PORT": "0"}
    chair = slack.person("UCHAIR")
    with run_process(["-m", "bot", "run"], environment, tmp_path) as bot:
        slack.wait_for_bot()
        resource.prlimit(bot.pid, resource.RLIMIT_FSIZE, (0, resource.RLIM_INFINITY))

        chair.upload(None, "flyer.txt", b"Shorter waits")
        chair.say(None, "When is the next meeting?")
        chair.say(CHANNEL, "@convenor When is the next meeting?")

        slack.wait_until(lambda: len(slack.said("the disk is full")) == 3)


@on_linux
@pytest.mark.slow
@pytest.mark.parametrize(
    ("megabytes", "expected"),
    [
        (None, "new: 24 practices"),
        (1000, "convenor: There isn't enough memory"),
        (2000, "is larger than 1024 MB"),
    ],
)
def test_import_within_one_gigabyte(sqlite_url, tmp_path, megabytes, expected):
    file = SAMPLE
    if megabytes:
        file = tmp_path / "sparse.json"
        with file.open("wb") as stream:
            stream.truncate(megabytes * 2**20)
    program = (
        "import resource, runpy; resource.setrlimit(resource.RLIMIT_AS, (10**9,) * 2);"
        "runpy.run_module('bot', run_name='__main__')"
    )
    arguments = ["-c", program, "import", str(file)]

    with run_process(arguments, {"DATABASE_URL": sqlite_url}, tmp_path) as process:
        output, _ = process.communicate()

    assert expected in output
    assert "Traceback" not in output
