"""Fixtures and hooks shared by all test folders."""

import gc
import os
import shutil
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from datetime import datetime
from functools import partial
from pathlib import Path

import pytest
import time_machine

from bot.playground.context import Triggers
from bot.playground.delivery.dispatcher import PayloadDispatcher
from bot.playground.server import Playground
from bot.services import exchange
from storage.common import database as databases
from storage.common.database import Database, open_database
from storage.migrate import upgrade
from storage.tables import metadata, search

from support import simulated_time
from support.databases import postgres
from support.databases.engines import Engines
from support.exchange import exchange_files
from support.factories import NOW
from support.locks import locked
from who_may.scene import Scene

pytest_plugins = ["support.selection"]

# Test collection allocates millions of objects and very little garbage.
gc.disable()

# SQLite syncs to disk on each commit, so use a RAM-backed folder if there is one. Files
# there survive a killed process just as they do on disk.
if memory := postgres.ram_folder():
    os.environ.setdefault("PYTEST_DEBUG_TEMPROOT", memory)

# Only the backup tests need daily backups.
os.environ["CONVENOR_BACKUPS"] = "off"
# No test contacts another host, and every connection would load all root certificates.
os.environ["SSL_CERT_FILE"] = os.devnull

_MOMENT = pytest.StashKey[tuple[time_machine.Traveller, datetime]]()
_PREPARED = pytest.StashKey[dict[str, str]]()
_IDLE_SECONDS = 30
_SLOW_IDLE_SECONDS = 120
_BACKENDS = ("sqlite", "postgresql")
_NO_SERVER = (
    "no PostgreSQL: install a server (Debian, Ubuntu: sudo apt install postgresql) "
    "or set TEST_DATABASE_URL"
)


def pytest_configure(config):
    """Switch to the simulated time before tests are collected."""
    try:
        moment = simulated_time.parse_moment(config.getoption("--at"))
    except ValueError as error:
        raise pytest.UsageError(f"--at: {error}") from None
    travel = time_machine.travel(moment)
    config.stash[_MOMENT] = travel.start(), moment
    config.add_cleanup(travel.stop)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    """Start every test at the same time, and let hopeless waits fail early."""
    traveller, moment = item.config.stash[_MOMENT]
    traveller.move_to(moment)
    # A slow test may wait for a child process, which Slack does not hear from.
    is_slow = item.get_closest_marker("slow") is not None
    Playground.idle_limit = _SLOW_IDLE_SECONDS if is_slow else _IDLE_SECONDS
    # On a busy machine, a writer can be paused for longer than the usual limit.
    databases._LOCK_SECONDS = Playground.idle_limit


@pytest.hookimpl(tryfirst=True)
def pytest_timeout_set_timer(settings):
    """Set the wait for each event to just under the test timeout.

    The remainder is for reporting what arrived instead. A failing wait takes that long
    too, so use `pytest --timeout 10` for a test that you expect to fail.
    """
    Playground.patience = PayloadDispatcher.timeout = Triggers.lifetime = (
        0.9 * settings.timeout
    )


def pytest_xdist_setupnodes(config):
    """Prepare one empty database of each kind for all workers."""
    prepared = ExitStack()
    config.add_cleanup(prepared.close)
    folder = prepared.enter_context(tempfile.TemporaryDirectory(prefix="convenor"))
    config.stash[_PREPARED] = {"sqlite": str(_new_sqlite(Path(folder)))}
    if config.getoption("--part") == "quick":
        return
    server = prepared.enter_context(postgres.server())
    if server is not None:
        empty = prepared.enter_context(_new_postgresql(server))
        config.stash[_PREPARED] |= {"server": server, "postgresql": empty}


def pytest_configure_node(node):
    """Pass the prepared databases to an xdist worker."""
    node.workerinput["prepared"] = node.config.stash[_PREPARED]


@pytest.fixture(scope="session")
def shared_databases(request) -> dict[str, str]:
    """The empty databases shared by xdist workers; none in a single-process run."""
    return getattr(request.config, "workerinput", {}).get("prepared", {})


@pytest.fixture(scope="session")
def migrated_sqlite(shared_databases, tmp_path_factory) -> Path:
    """An empty SQLite database, to be copied."""
    if "sqlite" in shared_databases:
        return Path(shared_databases["sqlite"])
    return _new_sqlite(tmp_path_factory.mktemp("sqlite"))


def _new_sqlite(folder: Path) -> Path:
    path = folder / "empty.db"
    upgrade(f"sqlite:///{path}")
    return path


@pytest.fixture(scope="session")
def sample_sqlite(migrated_sqlite, tmp_path_factory) -> Path:
    """A SQLite database with the sample group, to be copied."""
    path = tmp_path_factory.mktemp("sample") / "sample.db"
    database = open_database(f"sqlite:///{shutil.copy(migrated_sqlite, path)}")
    exchange.import_file(database, exchange_files.clock, exchange_files.CORPUS)
    database.close()
    return path


@pytest.fixture(scope="session")
def load_scene(migrated_sqlite, tmp_path_factory) -> Callable[[Database], Scene]:
    """A function that fills an empty database with a group that uses every feature."""
    # Imported late, because it imports every service and most tests don't need it.
    from who_may import cached_scene  # noqa: PLC0415

    # Mutants share the empty database too, but each must seed with its own fault.
    is_worker = "PYTEST_XDIST_WORKER" in os.environ
    folder = migrated_sqlite.parent if is_worker else tmp_path_factory.mktemp("scene")
    return partial(cached_scene.load_scene, empty=migrated_sqlite, folder=folder)


@pytest.fixture(scope="session")
def postgresql_server(shared_databases, pytestconfig) -> Iterator[str]:
    """The URL of a PostgreSQL server, started on first use."""
    if pytestconfig.getoption("--part") == "quick":
        pytest.fail("This test needs PostgreSQL, so mark it as slow.")
    if "server" in shared_databases:
        yield shared_databases["server"]
        return
    with postgres.server() as url:
        if url is None and os.environ.get("CI"):
            pytest.fail(_NO_SERVER)
        if url is None:
            pytest.skip(_NO_SERVER)
        yield url


@pytest.fixture(scope="session")
def migrated_postgresql(shared_databases, postgresql_server) -> Iterator[str]:
    """The URL of a migrated PostgreSQL database."""
    template = shared_databases.get("postgresql")
    with (
        postgres.new_database(postgresql_server, template=template)
        if template
        else _new_postgresql(postgresql_server)
    ) as url:
        yield url


@contextmanager
def _new_postgresql(server: str) -> Iterator[str]:
    with postgres.new_database(server) as url:
        upgrade(url)
        yield url


@pytest.fixture(scope="session")
def clear_postgresql(migrated_postgresql) -> Iterator[Callable[[], None]]:
    """A function that empties all tables."""
    tables = [*metadata.tables, *search.TABLES]
    with postgres.clearing(migrated_postgresql, tables) as clear:
        yield clear


@pytest.fixture(scope="session")
def sqlite_path(tmp_path_factory) -> Path:
    """The path that this process reuses for each test's SQLite database."""
    return tmp_path_factory.mktemp("current") / "convenor.db"


@pytest.fixture
def sqlite_url(migrated_sqlite, sqlite_path, engines) -> str:
    """The URL of a fresh, migrated SQLite database."""
    engines.disconnect(f"sqlite:///{sqlite_path}")
    shutil.rmtree(sqlite_path.parent)  # with the last test's backups
    sqlite_path.parent.mkdir()
    return f"sqlite:///{shutil.copy(migrated_sqlite, sqlite_path)}"


@pytest.fixture(scope="session")
def engines() -> Engines:
    """This process's cache of database engines."""
    return Engines()


@pytest.fixture
def postgresql_url(migrated_postgresql, clear_postgresql) -> str:
    """The URL of a PostgreSQL database with empty tables."""
    clear_postgresql()
    return migrated_postgresql


@pytest.fixture(params=_BACKENDS)
def database_url(request) -> str:
    """The URL of an empty database, parametrised by backend."""
    return request.getfixturevalue(f"{request.param}_url")


@pytest.fixture
def database(database_url, engines) -> Iterator[Database]:
    """An empty database, parametrised by backend."""
    yield from _open(database_url, engines)


@pytest.fixture
def sqlite_database(sqlite_url, engines) -> Iterator[Database]:
    """An empty SQLite database, for tests that need only one backend."""
    yield from _open(sqlite_url, engines)


def _open(url: str, engines: Engines) -> Iterator[Database]:
    database = engines.open(url)
    yield database
    database.close()


@pytest.fixture
def second_database(migrated_sqlite, sqlite_path, engines) -> Iterator[Database]:
    """Another empty SQLite database, to move a group into."""
    path = sqlite_path.parent.with_name("second") / "second.db"
    shutil.rmtree(path.parent, ignore_errors=True)
    path.parent.mkdir()
    yield from _open(f"sqlite:///{shutil.copy(migrated_sqlite, path)}", engines)


def pytest_addoption(parser):
    parser.addoption("--sequences", type=int, default=20, help="of changes to minutes")
    parser.addoption(
        "--at",
        default=NOW.isoformat(),
        help="when the tests take place: 2028-02-29T12:00+00:00, or"
        " '2026-12-20T23:59 Pacific/Auckland' to have the machine there as well",
    )
    parser.addoption(
        "--before", help="folder of the version that an update begins with"
    )
    parser.addoption("--kills", type=int, default=10, help="kills of the crash test")
    parser.addoption("--lives", type=int, default=1, help="random lives of a group")
    parser.addoption("--first-life", type=int, default=1, help="seed of the first life")
    parser.addoption(
        "--refused-scenes", type=int, default=12, help="scenes in which Slack refuses"
    )
    parser.addoption(
        "--returned-drafts", type=int, default=33, help="randomly edited drafts"
    )


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector):
    """Let one worker compile a file and its imports; the others read its bytecode."""
    if not isinstance(collector, pytest.Module):
        return (yield)
    with locked(collector.path):
        return (yield)


def pytest_collection_finish():
    """Exclude the collected tests from garbage collection; they are never freed."""
    gc.freeze()
    gc.set_threshold(20_000, 20, 50)
    gc.enable()


@pytest.fixture(scope="module", autouse=True)
def freeze_caches():
    """Do the same for caches, which the bot would scan again before every PDF."""
    gc.collect()
    gc.freeze()


def pytest_collection_modifyitems(items):
    """Run the slowest tests first, so that no worker finishes long after the others."""
    items.sort(key=lambda item: "who_may" not in item.path.parts)


@pytest.fixture
def kills(request) -> int:
    """The number of times the crash test kills a bot."""
    return request.config.getoption("--kills")
