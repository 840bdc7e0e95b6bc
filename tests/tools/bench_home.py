"""Benchmarks loading and rendering the Home tab, without Slack."""

import time
from pathlib import Path

from bot.domain.common.clock import system_clock
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.services.group.members import Origin
from bot.services.overview import home
from storage import migrate
from storage.common.database import open_database
from storage.group import sigs
from templates.overview.home import page

from support.groups import TEAM, add_caller, onboard
from support.home_group import add_workload

CHANNEL, CHAIR = "CSIG", "UCHAIR"


def home_times(folder: Path, rounds: int) -> list[float]:
    """Return the render times for a chair with 500 actions and 200 practices."""
    url = f"sqlite:///{folder}/home.db"
    migrate.upgrade(url)
    database = open_database(url)
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
        sigs.bind(session, sig.id, team_id=TEAM, channel_id=CHANNEL)
    chair = add_caller(database, sig, Role.CHAIR, CHAIR)
    onboard(database, CHANNEL, CHAIR)
    with database.begin() as session:
        add_workload(session, chair, actions=625, practices=200, polls=5)
    origin = Origin(team_id=TEAM, user_id=CHAIR)
    durations = []
    for _ in range(rounds):
        start = time.perf_counter()
        screen = home.screen(database, system_clock, origin=origin)
        page.view(screen).to_dict()
        durations.append(time.perf_counter() - start)
    assert screen.home.actions.total == 500
    database.close()
    return durations
