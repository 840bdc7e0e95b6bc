"""A PostgreSQL server for one test session.

Uses ``TEST_DATABASE_URL`` if set. Otherwise starts a server from the installed
binaries, listening only on a socket in a private folder.
"""

import glob
import os
import pwd
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

import sqlalchemy as sa

from support.processes import wait_for

_BINARY_FOLDERS = (
    "/usr/lib/postgresql/*/bin",
    "/usr/pgsql-*/bin",
    "/opt/homebrew/opt/postgresql*/bin",
    "/usr/local/opt/postgresql*/bin",
    "/Applications/Postgres.app/Contents/Versions/latest/bin",
)
_MEMORY = Path("/dev/shm")  # noqa: S108 - one asks it for a folder of its own
_MIN_FREE_BYTES = 4 * 1024**3
# A test database need not survive a power cut.
_CONFIG = """
listen_addresses = ''
fsync = off
synchronous_commit = off
full_page_writes = off
max_connections = 100
"""
_POOLER_CONFIG = """
[databases]
* = {server}
[pgbouncer]
listen_addr =
unix_socket_dir = {folder}
auth_type = any
pool_mode = transaction
default_pool_size = 2
server_round_robin = 1
"""
_EMPTY = "IF EXISTS (SELECT FROM {name}) THEN DELETE FROM {name}; END IF;"
_RESET_SEQUENCE = (
    "IF (SELECT is_called FROM {name}) THEN PERFORM setval('{name}', 1, false); END IF;"
)


def ram_folder() -> str | None:
    """Return a RAM-backed folder, if there is one with enough space."""
    if _MEMORY.is_dir() and shutil.disk_usage(_MEMORY).free > _MIN_FREE_BYTES:
        return str(_MEMORY)
    return None


@contextmanager
def server() -> Iterator[str | None]:
    """Yield a server's URL, or None if no server is available."""
    if url := os.environ.get("TEST_DATABASE_URL"):
        yield url
        return
    binaries = _find_binaries()
    if binaries is None:
        yield None
        return
    # Keep names short: macOS limits socket paths to 103 bytes. Avoid pytest's own
    # folders, which the unprivileged user cannot access.
    with (
        tempfile.TemporaryDirectory(prefix="pg", dir=ram_folder()) as data,
        tempfile.TemporaryDirectory(prefix="s", dir="/tmp") as socket,
        _running(_Server(binaries, Path(data), Path(socket))),
    ):
        yield f"postgresql://postgres@/postgres?host={socket}"


@contextmanager
def new_database(server_url: str, *, template: str | None = None) -> Iterator[str]:
    """Yield the URL of a new database, and drop it afterwards.

    Args:
        server_url: The server's URL.
        template: The URL of an idle database to copy; omit for an empty one.
    """
    url = sa.make_url(server_url).set(drivername="postgresql+psycopg")
    name = f"convenor_test_{os.getpid()}_{os.urandom(3).hex()}"
    template_name = sa.make_url(template).database if template else "template0"
    admin = sa.create_engine(url, isolation_level="AUTOCOMMIT", poolclass=sa.NullPool)
    with admin.connect() as connection:
        connection.exec_driver_sql(
            f"CREATE DATABASE {name} ENCODING 'UTF8' TEMPLATE {template_name}"
        )
    try:
        yield url.set(database=name).render_as_string(hide_password=False)
    finally:
        with admin.connect() as connection:
            connection.exec_driver_sql(f"DROP DATABASE {name} WITH (FORCE)")


@contextmanager
def clearing(url: str, tables: list[str]) -> Iterator[Callable[[], None]]:
    """Yield a function that empties the tables and resets their sequences.

    Most tables are already empty and TRUNCATE would write a new file for each, so a
    server-side function checks first.
    """
    engine = sa.create_engine(url, isolation_level="AUTOCOMMIT", poolclass=sa.NullPool)
    with engine.connect() as connection:
        names = "SELECT sequencename FROM pg_sequences"
        sequences = connection.exec_driver_sql(names).scalars().all()
        steps = [_EMPTY.format(name=name) for name in tables]
        steps += [_RESET_SEQUENCE.format(name=name) for name in sequences]
        connection.exec_driver_sql(
            "CREATE FUNCTION pg_temp.clear() RETURNS void LANGUAGE plpgsql "
            # Disable foreign key checks so that the table order does not matter.
            "SET session_replication_role = replica "
            f"AS $$ BEGIN {' '.join(steps)} END $$"
        )

        yield lambda: connection.exec_driver_sql("SELECT pg_temp.clear()").close()


def find_pgbouncer() -> str | None:
    """Return the path of PgBouncer, which Debian installs outside a user's PATH."""
    return shutil.which("pgbouncer") or shutil.which("pgbouncer", path="/usr/sbin")


@contextmanager
def pgbouncer(database_url: str) -> Iterator[str]:
    """Yield a URL that reaches the database through PgBouncer in transaction mode."""
    url = sa.make_url(database_url)
    server = {
        "host": url.query.get("host") or url.host,
        "port": url.port,
        "user": url.username,
        "password": url.password,
    }
    options = " ".join(f"{name}='{value}'" for name, value in server.items() if value)
    user = _unprivileged_user()
    with tempfile.TemporaryDirectory(prefix="b", dir="/tmp") as folder:
        if user:
            os.chown(folder, user["user"], user["group"])
        config = Path(folder, "pgbouncer.ini")
        config.write_text(_POOLER_CONFIG.format(server=options, folder=folder))
        config.chmod(0o644)
        with subprocess.Popen([find_pgbouncer(), config], **user) as process:  # noqa: S603
            try:
                socket = Path(folder, ".s.PGSQL.6432")
                wait_for(lambda: socket.exists() or process.poll() is not None)
                assert process.poll() is None, "PgBouncer did not start"
                yield f"postgresql://postgres@/{url.database}?host={folder}&port=6432"
            finally:
                process.kill()


class _Server:
    def __init__(self, binaries: Path, data: Path, socket: Path) -> None:
        self.binaries = binaries
        self.data = data
        self.socket = socket
        self._user = _unprivileged_user()
        for folder in (data, socket):
            if self._user:
                os.chown(folder, self._user["user"], self._user["group"])

    def run(self, program: str, *arguments: str) -> None:
        result = subprocess.run(  # noqa: S603
            [str(self.binaries / program), *arguments],
            cwd=self.data,
            env={"PATH": "/usr/bin:/bin", "LC_ALL": "C", "TZ": "UTC"},
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
            text=True,
            check=False,
            **self._user,
        )
        if result.returncode:
            raise RuntimeError(f"{program}: {result.stderr}")


@contextmanager
def _running(server: _Server) -> Iterator[None]:
    cluster = str(server.data / "data")
    server.run(
        "initdb",
        f"--pgdata={cluster}",
        "--username=postgres",
        "--auth=trust",
        "--encoding=UTF8",
        "--locale=C",
        "--no-sync",
    )
    with Path(cluster, "postgresql.conf").open("a") as settings:
        settings.write(f"{_CONFIG}unix_socket_directories = '{server.socket}'\n")
    log = str(server.data / "log")
    server.run("pg_ctl", "-D", cluster, "-w", "-l", log, "start")
    try:
        yield
    finally:
        server.run("pg_ctl", "-D", cluster, "-w", "-m", "immediate", "stop")


def _find_binaries() -> Path | None:
    on_path = shutil.which("pg_ctl")
    candidates = [Path(on_path).resolve().parent] if on_path else []
    for pattern in _BINARY_FOLDERS:
        candidates += [Path(path) for path in sorted(glob.glob(pattern), reverse=True)]  # noqa: PTH207
    needed = ("initdb", "pg_ctl", "postgres")
    complete = (
        folder
        for folder in candidates
        if all((folder / program).exists() for program in needed)
    )
    return next(complete, None)


def _unprivileged_user() -> dict[str, Any]:
    # The server refuses to run as root, the usual user in containers.
    if os.geteuid() != 0:
        return {}
    for name in ("postgres", "nobody"):
        with suppress(KeyError):
            user = pwd.getpwnam(name)
            return {"user": user.pw_uid, "group": user.pw_gid, "extra_groups": []}
    return {}
