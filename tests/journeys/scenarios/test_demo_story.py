"""`convenor demo --once`: its exact output, and a persisted group."""

import contextlib
import io
import os
import re
from concurrent.futures import ThreadPoolExecutor, wait
from datetime import UTC, datetime

import pytest
from typer.testing import CliRunner

from bot.cli import demo, story
from bot.cli.application import app
from bot.cli.story import SimulatedClock

from support.paths import DATA

# After a deliberate change of wording, `UPDATE_GOLDEN=1` rewrites this file.
GOLDEN = DATA / "demo_story.txt"
# A Thursday; the clocks change before the next meeting.
NOW = datetime(2026, 3, 26, 9, tzinfo=UTC)


@pytest.fixture(scope="module")
def folder(new_demo_folder):
    return new_demo_folder()


@pytest.fixture(scope="module")
def output(folder):
    """Play the walkthrough once in a new group and return its output."""
    stdout = io.StringIO()
    with (
        contextlib.redirect_stdout(stdout),
        demo.running(folder, clock=SimulatedClock(lambda: NOW)) as stage,
    ):
        story.play(stage)
        problems = stage.slack.complaints

    assert problems == []
    return stdout.getvalue().replace(str(folder), "FOLDER").strip()


@pytest.mark.extended
def test_walkthrough_matches_golden_output(output):
    if os.environ.get("UPDATE_GOLDEN"):
        GOLDEN.write_text(f"{output}\n", "utf-8")
    assert output == GOLDEN.read_text("utf-8").strip()


@pytest.mark.slow
def test_walkthrough_continues_in_kept_folder(output, folder):
    result = CliRunner().invoke(app, ["demo", "--once", "--keep", str(folder)])

    assert result.exit_code == 0, result.output
    assert "P-26" in result.output
    assert "Edition 0.3" in result.output
    assert "The end." in result.output
    assert (folder / "white-paper-0.2.html").exists()


@pytest.mark.slow
@pytest.mark.parametrize(
    "today",
    [
        pytest.param("2026-12-31", id="holiday tomorrow"),
        pytest.param("2026-12-30", id="holiday the day after"),
        pytest.param("2027-03-23", id="Easter"),
    ],
)
def test_walkthrough_has_its_reminder_around_holidays(new_demo_folder, capsys, today):
    now = datetime.fromisoformat(f"{today}T10:00Z")
    with demo.running(new_demo_folder(), clock=SimulatedClock(lambda: now)) as stage:
        story.play(stage)

    printed = capsys.readouterr().out
    assert "Reminder:" in printed
    assert "posted late" not in printed


@pytest.mark.extended
def test_demo_outwaits_a_slow_writer(new_demo_folder, monkeypatch):
    monkeypatch.setattr("storage.common.database._LOCK_SECONDS", 0.001)
    clock = SimulatedClock(lambda: NOW)
    with demo.running_empty(new_demo_folder(), clock=clock) as stage:
        database = stage.tick.__self__.deps.db
        with ThreadPoolExecutor(1) as pool, database.begin():
            waiting = pool.submit(database.compact)
            finished, _ = wait([waiting], timeout=0.1)

    assert not finished
    assert waiting.exception() is None


@pytest.mark.extended
@pytest.mark.usefixtures("output")
def test_every_markdown_file_has_its_pictures_beside_it(folder):
    pictures = [
        path.with_name(name)
        for path in folder.rglob("*.md")
        for name in re.findall(r"\]\(([\w-]+\.(?:png|jpg))\)", path.read_text("utf-8"))
    ]

    assert folder / "after-the-story" / "map.png" in pictures
    assert [path for path in pictures if not path.exists()] == []
