"""Nightly backups run automatically; failures reach everyone who can act on them."""

import fcntl
from pathlib import Path

import pytest
from typer.testing import CliRunner

from bot.cli.application import app
from bot.settings import load_without_slack
from bot.web import routes as web
from storage.common import archives

from support.clocks import Clock
from support.processes import environment_of
from support.slack.setup_forms import direct_messages_with

pytestmark = pytest.mark.extended

FAILED = "nightly backup has failed"


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def database_url(migrated_sqlite, tmp_path, monkeypatch):
    monkeypatch.delenv("CONVENOR_BACKUPS")
    monkeypatch.chdir(tmp_path)
    (tmp_path / "data").mkdir()
    (tmp_path / "data/convenor.db").write_bytes(migrated_sqlite.read_bytes())
    return f"sqlite:///{tmp_path}/data/convenor.db"


@pytest.fixture
def folder(tmp_path):
    return tmp_path / "data/backups"


def metrics(convenor):
    site = web.create(convenor, slack_over_http=False, on_started=id, on_stopped=id)
    (route,) = (entry for entry in site.routes if entry.path == "/metrics")
    lines = route.endpoint(None).body.decode().splitlines()
    return {name: float(value) for name, value in map(str.split, _gauges(lines))}


def _gauges(lines):
    return [line for line in lines if line.startswith("convenor_") and "{" not in line]


def doctor(slack, database_url):
    values = environment_of(slack, database_url) | {"PORT": "0"}
    return CliRunner().invoke(app, ["doctor"], env=values)


@pytest.mark.slow
def test_nightly_backup_is_on_by_default(convenor, folder, clock):
    convenor.tick()

    (file,) = folder.iterdir()
    assert archives.read_manifest(file).rows["sig"] == 1
    assert folder.stat().st_mode & 0o077 == file.stat().st_mode & 0o077 == 0
    gauges = metrics(convenor)
    assert gauges["convenor_last_backup_timestamp_seconds"] == clock().timestamp()


@pytest.mark.parametrize(
    ("url", "setting", "expected"),
    [
        ("sqlite:///convenor.db", "", Path("backups")),
        ("sqlite:////srv/data/c.db?timeout=1", "", Path("/srv/data/backups")),
        ("postgresql:///convenor", "", Path("backups")),
        ("sqlite:///convenor.db", "/mnt/safe", Path("/mnt/safe")),
        ("sqlite:///convenor.db", "OFF", None),
    ],
)
def test_backup_folder_from_settings(monkeypatch, url, setting, expected):
    monkeypatch.setenv("DATABASE_URL", url)
    monkeypatch.setenv("CONVENOR_BACKUPS", setting)

    assert load_without_slack(None).backup_folder == expected


@pytest.mark.slow
def test_failure_is_shown_until_fixed_and_reported_once(
    slack, convenor, database_url, folder, clock
):
    convenor.tick()
    last_good = clock().timestamp()
    folder.rename("moved")
    folder.write_text("in the way")
    for _ in range(3):
        clock.advance(days=1)
        convenor.tick()

    slack.wait_until(lambda: direct_messages_with(slack.person("UCHAIR"), FAILED))
    assert len(direct_messages_with(slack.person("UCHAIR"), FAILED)) == 1
    assert metrics(convenor)["convenor_backup_failed"] == 1
    assert metrics(convenor)["convenor_last_backup_timestamp_seconds"] == last_good
    assert "isn't writable" in doctor(slack, database_url).output
    folder.unlink()
    assert "The last one failed" in doctor(slack, database_url).output

    clock.advance(hours=1)
    convenor.tick()

    assert metrics(convenor)["convenor_backup_failed"] == 0
    assert "✓ Nightly backups" in doctor(slack, database_url).output


def test_cleanup_spares_running_backup_and_other_files(start, folder):
    old = folder / ".a1b2c3d4/convenor-2026-01-01.zip"
    foreign = folder / ".personal/convenor-notes.zip"
    killed, running = (folder / f".convenor-{name}.partial" for name in "ab")
    for path in (old, foreign, killed, running):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()

    with running.open("wb") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        start().tick()

    assert not old.parent.exists()
    assert not killed.exists()
    assert running.exists()
    assert foreign.exists()
