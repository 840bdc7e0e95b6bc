import logging
import shutil
import threading

import pytest

from bot.cli import demo
from bot.cli.story import SimulatedClock

from support import clocks
from support.meetings.months import START, Months
from support.slack.scenario_fixtures import *  # noqa: F403


@pytest.fixture(scope="session")
def new_demo_folder(migrated_sqlite, tmp_path_factory):
    """A function that returns a folder for the demo, with its database migrated."""

    def create():
        folder = tmp_path_factory.mktemp("demo")
        shutil.copy(migrated_sqlite, folder / "convenor.db")
        return folder

    return create


@pytest.fixture
def months(new_demo_folder):
    clock = clocks.Clock(START)
    with demo.running_empty(new_demo_folder(), clock=SimulatedClock(clock)) as stage:
        yield Months(stage, clock)
        assert stage.slack.complaints == []


@pytest.fixture
def finished(caplog):
    """A semaphore that is released whenever a handler ends, which the bot logs."""
    semaphore = threading.Semaphore(0)

    def count(record):
        if record.msg.startswith("request="):
            semaphore.release()
        return False

    logger = logging.getLogger("bot.metrics")
    caplog.set_level(logging.DEBUG, logger.name)
    logger.addFilter(count)
    yield semaphore
    logger.removeFilter(count)
