"""A newly set up group with a chair, for importing tables without Slack."""

import pytest

from bot.services.group import setup
from bot.services.imports.spreadsheets import operator_caller
from bot.settings import DEFAULT_NAME, DEFAULT_ZONE

from support.clocks import Clock
from support.groups import TEAM, onboard


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def db(sqlite_database):
    setup.set_up(
        sqlite_database,
        team_id=TEAM,
        channel_id="CSIG",
        chairs=("UCHAIR",),
        name=DEFAULT_NAME,
        zone=DEFAULT_ZONE,
    )
    onboard(sqlite_database, "CSIG", "UCHAIR", "UMEMBER", "UOTHER")
    return sqlite_database


@pytest.fixture
def chair(db):
    return operator_caller(db, setup.get_or_only(db, None), None)
