"""Transactions, with a fair write lock and readable errors."""

import logging
from collections import deque
from collections.abc import Iterator
from contextlib import closing, contextmanager
from threading import Event, Lock, get_ident
from time import monotonic, sleep
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.common.clock import Clock, system_clock
from bot.domain.common.errors import NotSavedError
from storage.common.engines import WRITING, make_engine, printable, read_url
from storage.common.queries import RESULT_CACHE
from storage.tables import metadata, search
from storage.tables.practices import WORDS


class FairLock:
    """A lock that is granted in order of arrival.

    ``threading.Lock`` wakes any waiter, and SQLite's own busy handler sleeps for
    growing, random times: with 50 people submitting at once, some waited longer than
    Slack's three seconds.
    """

    def __init__(self) -> None:
        self._guard = Lock()
        self._held = False
        self._waiting: deque[Event] = deque()

    def acquire(self, timeout: float) -> bool:
        """Wait up to ``timeout`` seconds for the lock; False on timeout."""
        with self._guard:
            if not self._held:
                self._held = True
                return True
            turn = Event()
            self._waiting.append(turn)
        if turn.wait(timeout):
            return True
        with self._guard:
            if turn.is_set():  # handed over between the time-out and here
                return True
            self._waiting.remove(turn)
            return False

    def release(self) -> None:
        """Hand the lock to whoever has waited longest."""
        with self._guard:
            if self._waiting:
                self._waiting.popleft().set()
            else:
                self._held = False


logger = logging.getLogger(__name__)

# Enough for a queue of a hundred submissions (some 15 ms each on a busy machine).
_LOCK_SECONDS = 2.0
_POOL = {"pool_size": 20, "max_overflow": 20, "pool_timeout": 2}
# Without these, TCP takes a quarter of an hour to notice a dead server.
_NETWORK = {
    "connect_timeout": 4,
    "tcp_user_timeout": 8000,
    "keepalives_idle": 4,
    "keepalives_interval": 2,
}
# Transactions older than a mark that write anywhere or read this database.
_OLDER_TRANSACTIONS = """
    SELECT 1 FROM pg_stat_activity, age(%s::xid) AS mark
    WHERE age(backend_xid) > mark
    OR age(backend_xmin) > mark AND (datname IS NULL OR datname = current_database())
"""
_BUSY = "the database is busy. Please try again in a minute."
_CONTACT = "Please contact your Convenor administrator."
DAMAGED_FILE = (
    "the database file is damaged. Your Convenor administrator needs to move it aside "
    "and restore a backup."
)
_DAMAGED_SERVER = (
    "the database is damaged. Your Convenor administrator needs to restore a backup "
    "into a new, empty database, or salvage this one (docs/backups.md)."
)
_CORRUPTED_STATES = {"XX001", "XX002"}
_ERROR_MESSAGES = {
    # First, as this error quotes the text, which may have a word such as "busy".
    "could not decode": DAMAGED_FILE,
    "locked": _BUSY,
    "busy": _BUSY,
    "queuepool limit": _BUSY,
    "deadlock": _BUSY,
    "lock timeout": _BUSY,
    "too many": _BUSY,
    "full": f"the disk is full. {_CONTACT}",
    "no space": f"the disk is full. {_CONTACT}",
    "disk i/o": f"the disk is full or faulty. {_CONTACT}",
    "readonly": f"the database is read-only. {_CONTACT}",
    "read-only": f"the database is read-only. {_CONTACT}",
    "unable to open": f"the database file can't be opened. {_CONTACT}",
    "no such table": "the database hasn't been set up. Run: convenor migrate.",
    "no such column": "the database is out of date. Run: convenor migrate.",
    "malformed": DAMAGED_FILE,
    "not a database": DAMAGED_FILE,
}
_OTHER = "the database isn't responding. Please try again in a minute."


class Database:
    """Opens transactions; one object per process, shared by its threads."""

    def __init__(self, engine: sa.Engine, *, lock_seconds: float | None = None) -> None:
        self._engine = engine
        self._lock_seconds = lock_seconds
        self._is_sqlite = engine.dialect.name == "sqlite"
        self._writing = engine.execution_options(**{WRITING: True})
        self._reading = engine.execution_options(**self._snapshot_options())
        self._lock = FairLock()
        self._writer: int | None = None

    def __repr__(self) -> str:
        return f"Database({self.url!r})"

    @property
    def url(self) -> str:
        """The URL, with the password masked."""
        return printable(self._engine.url)

    @property
    def is_sqlite(self) -> bool:
        return self._is_sqlite

    @contextmanager
    def begin(self) -> Iterator[Session]:
        """Open a write transaction, which commits on exit or rolls back.

        Raises:
            NotSavedError: the database is unavailable; the message says why.
        """
        with self._write_lock(), _translate_errors("Nothing was saved: "):  # noqa: SIM117
            with Session(self._writing) as session, session.begin():
                yield session

    @contextmanager
    def read(self) -> Iterator[Session]:
        """Open a read-only transaction on a consistent snapshot.

        Raises:
            NotSavedError: the database is unavailable; the message says why.
        """
        with (
            _translate_errors("I couldn't load the data: "),
            Session(self._reading) as session,
        ):
            session.info[RESULT_CACHE] = {}
            yield session
            if not self._is_sqlite:
                # With a ROLLBACK psycopg forgets the statements it has prepared, see
                # https://www.psycopg.org/psycopg3/docs/advanced/prepare.html. There
                # is nothing to save: PostgreSQL lets this transaction only read.
                session.expunge_all()
                session.commit()

    @contextmanager
    def shared_transaction(self, *, is_saved: bool) -> Iterator[Database]:
        """Run several use cases in one transaction; a dry run unless ``is_saved``."""
        with self.begin() as session:
            yield _SharedTransaction(session)
            if not is_saved:
                session.rollback()

    def compact(self) -> bool:
        """Rewrite the database files to purge deleted data; False if it is too busy."""
        tables = (*metadata.tables, *search.TABLES)
        steps = [f'VACUUM (FULL, ANALYZE) "{name}"' for name in tables]
        if self._is_sqlite:
            indexes = (WORDS, *search.FTS_TABLES.values())
            rebuilds = [
                f"INSERT INTO {index}({index}) VALUES ('rebuild')"  # noqa: S608 - constants
                for index in indexes
            ]
            steps = [*rebuilds, "VACUUM", "PRAGMA wal_checkpoint(TRUNCATE)"]
        with self._write_lock(), closing(self._engine.raw_connection()) as connection:
            raw: Any = connection.driver_connection
            if not self._is_sqlite:
                connection.detach()  # keep an autocommit connection out of the pool
                raw.autocommit = True
            try:
                if not (self._is_sqlite or _wait_for_transactions(raw)):
                    return False
                *_, last = map(raw.execute, steps)
            except raw.OperationalError as error:
                logger.info("database: not compacted, %s", type(error).__name__)
                return False
            return not (self._is_sqlite and last.fetchone()[0])

    def close(self) -> None:
        """Close all idle connections; the next call closes any that are in use."""
        # Engine.dispose() replaces the pool, which abandons the connections in use.
        self._engine.pool.dispose()

    def _snapshot_options(self) -> dict[str, Any]:
        if self._is_sqlite:
            return {}
        return {"isolation_level": "REPEATABLE READ", "postgresql_readonly": True}

    @contextmanager
    def _write_lock(self) -> Iterator[None]:
        if not self._is_sqlite:  # PostgreSQL locks per row
            yield
            return
        if self._writer == get_ident():
            raise RuntimeError("begin() inside begin(): pass the session on instead")
        seconds = self._lock_seconds or _LOCK_SECONDS
        if not self._lock.acquire(seconds):
            logger.warning("database: write lock not acquired within %s s", seconds)
            raise NotSavedError(f"Nothing was saved: {_BUSY}")
        self._writer = get_ident()
        try:
            yield
        finally:
            self._writer = None
            self._lock.release()


class _SharedTransaction(Database):
    """A database whose transactions all share one open session."""

    def __init__(self, session: Session) -> None:
        self._session = session

    @contextmanager
    def begin(self) -> Iterator[Session]:
        yield self._session
        self._session.flush()
        self._session.expire_all()

    read = begin


def open_database(
    url: str, *, clock: Clock = system_clock, lock_seconds: float | None = None
) -> Database:
    """Return the database at ``url``; it connects on first use.

    ``lock_seconds`` is how long a SQLite writer waits for this process's other writers.

    Raises:
        UnavailableError: the URL is invalid, or a driver is missing.
    """
    parsed = read_url(url)
    options: dict[str, Any] = dict(_POOL)
    if parsed.get_backend_name() == "postgresql":
        # After a restart of the server the pool holds dead connections.
        options["pool_pre_ping"] = True
        options["connect_args"] = {
            name: value for name, value in _NETWORK.items() if name not in parsed.query
        }
    engine = make_engine(parsed, clock=clock, **options)
    return Database(engine, lock_seconds=lock_seconds)


def _wait_for_transactions(connection: Any) -> bool:
    """Wait briefly for the open transactions to end; return whether they all did.

    PostgreSQL copies deleted rows into the new files while a transaction can see them.
    """
    mark = connection.execute("SELECT pg_current_xact_id()::xid::text").fetchone()[0]
    deadline = monotonic() + _LOCK_SECONDS
    while connection.execute(_OLDER_TRANSACTIONS, [mark]).fetchone():
        if monotonic() > deadline:
            return False
        sleep(0.05)
    return True


@contextmanager
def _translate_errors(prefix: str) -> Iterator[None]:
    try:
        yield
    except (
        sa.exc.OperationalError,
        sa.exc.InterfaceError,
        sa.exc.InternalError,
        sa.exc.TimeoutError,
    ) as error:
        raise _explain(error, prefix) from error
    except sa.exc.IntegrityError:
        raise  # our bug: the caller logs it with its traceback
    except sa.exc.DatabaseError as error:
        if _message_for(error) is None and not error.connection_invalidated:
            raise
        raise _explain(error, prefix) from error


def _explain(error: sa.exc.SQLAlchemyError, prefix: str) -> NotSavedError:
    cause = getattr(error, "orig", None) or error
    state = getattr(cause, "sqlstate", None) or getattr(cause, "sqlite_errorname", "")
    logger.warning("database: %s %s", type(cause).__name__, state)
    return NotSavedError(prefix + (_message_for(error) or _OTHER))


def is_damage(error: sa.exc.SQLAlchemyError) -> bool:
    """Whether an error means that the stored data is damaged."""
    return _message_for(error) in {DAMAGED_FILE, _DAMAGED_SERVER}


def _message_for(error: sa.exc.SQLAlchemyError) -> str | None:
    cause = getattr(error, "orig", None) or error
    if getattr(cause, "sqlstate", None) in _CORRUPTED_STATES:
        return _DAMAGED_SERVER
    text = str(cause).lower()
    if "relation" in text and "does not exist" in text:
        return _ERROR_MESSAGES["no such table"]
    return next(
        (message for marker, message in _ERROR_MESSAGES.items() if marker in text), None
    )


# An arbitrary number, different from the migrations' lock.
_GLOBAL_LOCK = 7_270_832


def lock_globally(session: Session) -> None:
    """Take a global advisory lock until the commit.

    For work that has no row to lock yet, such as creating the first group. SQLite has
    only one writer anyway.
    """
    connection = session.connection()
    if connection.dialect.name == "postgresql":
        connection.execute(sa.select(sa.func.pg_advisory_xact_lock(_GLOBAL_LOCK)))
