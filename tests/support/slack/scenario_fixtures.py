"""A running bot and a local Slack, joined by a real WebSocket."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from dataclasses import replace
from datetime import datetime

import pytest

from bot import app as composition
from bot.app import Convenor
from bot.domain.common.clock import Clock, system_clock
from bot.features.registry import HELP
from bot.playground.server import Playground
from bot.settings import Settings, load
from storage.common.database import Database
from storage.group import sigs

from support.databases.engines import Engines
from support.groups import TEAM, onboard

CHANNEL = "CSIG"
CHAIR = "UCHAIR"
# These members have seen the privacy notice; UNEW has not.
KNOWN = (CHAIR, "UMEMBER", "UOTHER")
_CLOSE_ATTEMPTS = 20


class _CurrentTestClock:
    """Delegates to the current test's clock, as an open database outlives tests."""

    def __init__(self) -> None:
        self.clock: Clock = system_clock

    def __call__(self) -> datetime:
        return self.clock()


_current_clock = _CurrentTestClock()


@pytest.fixture
def slack() -> Iterator[Playground]:
    commands = list(HELP.commands)
    with Playground(commands=commands) as playground:
        workspace = playground.workspace
        workspace.add_user(
            id=CHAIR, name="chair", real_name="Chair", tz="Europe/Brussels"
        )
        workspace.add_user(id="UMEMBER", name="member", tz="Europe/Tallinn")
        workspace.add_user(id="UOTHER", name="other", tz="Europe/Lisbon")
        workspace.add_user(id="UNEW", name="newcomer", tz="Europe/Vilnius")
        workspace.add_user(id="UGUEST", name="guest", is_restricted=True)
        workspace.add_user(id="USTRANGER", name="stranger", team_id="TOTHER")
        members = [*KNOWN, "UNEW", "UGUEST", "USTRANGER"]
        workspace.add_channel(
            id=CHANNEL, name="sig", members=members, is_ext_shared=True
        )
        workspace.add_channel(id="CELSE", name="else", members=members)
        yield playground


@pytest.fixture
def database_url(sqlite_url) -> str:
    """Use a single backend by default; a module may override this."""
    return sqlite_url


@pytest.fixture
def settings(slack, database_url) -> Settings:
    return load(
        None,
        slack_bot_token=slack.bot_token,
        slack_app_token=slack.app_token,
        slack_api_url=slack.api_url,
        database_url=database_url,
        convenor_channel=CHANNEL,
        convenor_chairs=(CHAIR,),
    )


@pytest.fixture
def clock() -> Clock:
    """The bot's clock; a module may override this."""
    return system_clock


@pytest.fixture
def initial_members() -> tuple[str, ...]:
    """The group's initial members; a module may override this."""
    return KNOWN


@pytest.fixture
def start(
    slack: Playground,
    settings: Settings,
    engines: Engines,
    clock: Clock,
    initial_members: tuple[str, ...],
) -> Iterator[Callable[[], Convenor]]:
    """Start bots for a group with its members, and close them all at teardown.

    The first bot reuses an open database, for the engine's compiled statement cache.
    """
    _current_clock.clock = clock
    slack.rate_limits.follow(clock)
    open_databases = [engines.open(settings.database_url, clock=_current_clock)]
    with ExitStack() as stack:

        def run(config: Settings = settings) -> Convenor:
            db = open_databases.pop() if open_databases and config is settings else None
            convenor = composition.build(config, clock=clock, db=db)
            stack.callback(_close, convenor)
            convenor.start()
            slack.wait_for_bot()
            onboard(convenor.deps.db, CHANNEL, *initial_members)
            if clock is system_clock:
                _disable_quiet_hours(convenor.deps.db)
            return convenor

        yield run


def _close(convenor: Convenor) -> None:
    """Wait for a slow job, which would otherwise use the next test's database file."""
    for _ in range(_CLOSE_ATTEMPTS):
        if convenor.close():
            return


def _disable_quiet_hours(database: Database) -> None:
    """Disable quiet hours for tests that can run at any time of day."""
    with database.begin() as session:
        if sig := sigs.by_channel(session, TEAM, CHANNEL):
            sigs.save(session, replace(sig, quiet_from=sig.quiet_until))


@pytest.fixture
def convenor(start) -> Convenor:
    return start()
