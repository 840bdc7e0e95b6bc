"""Starts groups, chooses the lives to play, and reports what their steps did."""

import shutil
from collections import Counter
from contextlib import ExitStack, contextmanager

import pytest

from life.group import Group
from life.running_bot import RunningBot
from support.clocks import Clock
from support.factories import NOW

_OUTCOMES = ("changed", "answered", "idle")


@pytest.fixture(scope="session")
def clock():
    """One clock for all lives, so that they can share an engine's compiled queries."""
    return Clock()


@pytest.fixture
def new_group(migrated_sqlite, sqlite_path, engines, clock, tmp_path):
    @contextmanager
    def start():
        clock.moment = NOW
        for old in sqlite_path.parent.glob(f"{sqlite_path.name}*"):
            old.unlink()
        shutil.copy(migrated_sqlite, sqlite_path)
        shutil.copy(migrated_sqlite, tmp_path / "empty.db")
        with ExitStack() as stack:
            yield Group(RunningBot(stack, sqlite_path, clock, engines), tmp_path)

    return start


def pytest_generate_tests(metafunc):
    if "life" in metafunc.fixturenames:
        first = metafunc.config.getoption("--first-life")
        count = metafunc.config.getoption("--lives")
        metafunc.parametrize("life", range(first, first + count))


def pytest_terminal_summary(terminalreporter):
    counts = Counter()
    stats = terminalreporter.stats
    for report in [*stats.get("passed", ()), *stats.get("failed", ())]:
        for (name, outcome), count in dict(report.user_properties).get("steps", ()):
            counts[name, outcome] += count
            counts["TOTAL", outcome] += count
    if not counts or terminalreporter.verbosity < 1:
        return
    row = "{:<26}{:>10}{:>10}{:>10}".format
    terminalreporter.write_line(row("Steps", *_OUTCOMES))
    for name in sorted({name for name, _ in counts}, key=str.swapcase):
        terminalreporter.write_line(row(name, *(counts[name, o] for o in _OUTCOMES)))
