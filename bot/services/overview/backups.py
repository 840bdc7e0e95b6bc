"""Creates backups (nightly, before an upgrade and on request) and checks them."""

import fcntl
import logging
import os
import shlex
import tempfile
from collections.abc import Sequence
from contextlib import closing, suppress
from dataclasses import replace
from datetime import UTC, date
from pathlib import Path

from bot.domain.common.clock import Clock
from bot.domain.common.errors import ConvenorError, NotSavedError
from bot.domain.common.lineage import Lineage
from bot.domain.common.outbox import OutboxMessage
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from bot.services.overview import backup_folders, faults
from bot.services.overview.backup_folders import (
    PARTIAL_PREFIX,
    PARTIAL_SUFFIX,
    BackupFile,
)
from storage import migrate
from storage.common import archives, epochs, heartbeat, integrity
from storage.common.database import Database, lock_globally, open_database
from storage.common.engines import read_url
from storage.common.heartbeat import BackupStatus

logger = logging.getLogger(__name__)

# After a month's downtime or a clock jump, all earlier backups would be too old.
_ALWAYS_KEPT = 3


def write(
    db: Database,
    clock: Clock,
    file: Path,
    *,
    sig_id: int | None = None,
    is_verified: bool = False,
) -> None:
    """Write a snapshot of the database or one group, atomically and owner-only.

    Raises:
        ConvenorError: the file cannot be written or, if ``is_verified``, restored.
    """
    made_at = "" if sig_id else clock().isoformat(timespec="seconds")
    try:
        with suppress(FileExistsError):  # if it isn't a folder, the next step says so
            file.parent.mkdir(mode=0o700, parents=True)
        backup_folders.remove_leftovers(file.parent)
        handle, name = _locked_partial(file.parent)
        try:
            with os.fdopen(handle, "wb") as stream:
                with db.read() as session:
                    archives.write(
                        session,
                        stream,
                        sig_id=sig_id,
                        made_at=made_at,
                        skips_damage=is_verified,
                    )
                stream.flush()
                os.fsync(stream)
                if is_verified:
                    _verify(Path(name), file)
                Path(name).replace(file)
        finally:
            Path(name).unlink(missing_ok=True)
    except OSError as error:
        raise ConvenorError(f"Can't write {file}: {error.strerror}.") from None


def _locked_partial(folder: Path) -> tuple[int, str]:
    """Create and lock a temporary file, and return its descriptor and name."""
    while True:
        handle, name = tempfile.mkstemp(PARTIAL_SUFFIX, PARTIAL_PREFIX, folder)
        with suppress(OSError):  # some network file systems have no locks
            fcntl.flock(handle, fcntl.LOCK_EX)
        # Until it was locked, another process could take it for a leftover.
        if Path(name).exists():
            return handle, name
        os.close(handle)


def _verify(written: Path, file: Path) -> None:
    """Keep a backup that fails its check, but never in the place of a good one."""
    try:
        archives.verify(written)
    except archives.DamagedArchiveError as error:
        kept = written.replace(file.with_stem(file.stem + backup_folders.DAMAGED))
        raise ConvenorError(
            f"The database is damaged: {error.reason}. Stop the bot and move the "
            "SQLite file aside, or create an empty PostgreSQL database. Then restore "
            "an earlier backup, or keep what is intact with: "
            f"convenor restore --salvage {_quoted(kept)}"
        ) from None


def _quoted(file: Path) -> str:
    return shlex.quote(str(file.absolute()))


def restore_advice(files: Sequence[BackupFile]) -> str:
    """Say what to do about the backups beside a new database."""
    lead = (
        "This database is new, but there are backups of an earlier one. If you don't "
        "need them, move them elsewhere. To get the data back, and discard whatever "
        "has been entered here, stop the bot and run"
    )
    if len(files) == 1:
        return f"{lead}: convenor restore {_quoted(files[0].path)}"
    choices = (
        f"convenor restore {_quoted(each.path)}  "
        f"# {each.rows} rows, {each.made_at:%Y-%m-%d %H:%M} UTC"
        for each in reversed(files)
    )
    lead += " the first of these, unless it is from a server that started empty:"
    return "\n    ".join([lead, *choices])


def start_lineage(db: Database, clock: Clock, folder: Path | None) -> Lineage:
    """Return the database's lineage, which begins now if it has none."""
    with db.read() as session:
        lineage = epochs.lineage(session)
    if lineage.epochs:
        return lineage
    with db.begin() as session:
        lock_globally(session)
        if not epochs.lineage(session).epochs:
            first = epochs.first_epoch(session, clock())
            earlier = _awaiting_restore(folder, Lineage([first]))
            epochs.add(session, replace(first, is_incomplete=bool(earlier)))
        return epochs.lineage(session)


def _awaiting_restore(folder: Path | None, lineage: Lineage) -> list[BackupFile]:
    files = backup_folders.backups_in([folder] if folder else [])
    return backup_folders.awaiting_restore(files, lineage)


def automatic_backups(url: str, folder: Path | None) -> list[BackupFile]:
    """Return the backups in the nightly folder, and those beside the database."""
    return list(backup_folders.backups_in(_folders(url, folder)))


def _folders(url: str, folder: Path | None) -> set[Path]:
    data = _data_folder(url).resolve()
    return {(folder or data / "backups").resolve(), data}


def nightly(
    db: Database, clock: Clock, folder: Path | None, *, days: int | None
) -> bool:
    """Make and check today's backup, then delete the old ones; False if it failed.

    Without a folder, nightly backups are off and only the old ones are deleted. Without
    ``days``, nothing is deleted.
    """
    lineage = start_lineage(db, clock, folder)
    earlier = _awaiting_restore(folder, lineage)
    error = restore_advice(earlier) if earlier else None
    try:
        with db.read() as session:
            # The backup of an empty database would look like the one to restore.
            is_skipped = bool(earlier) and epochs.is_unused(session)
        if folder is not None and not is_skipped:
            _back_up_today(db, clock, folder, lineage)
    except ConvenorError as failure:
        error = str(failure)
    else:
        if days is not None:
            _expire(db.url, folder, lineage, today=_today(clock), days=days)
    if error:
        logger.error("The nightly backup failed: %s", error)
        with suppress(NotSavedError):  # the database itself may be the fault
            if earlier:  # this database's own backups lack the group's data
                with db.begin() as session:
                    heartbeat.forget_backup(session)
            faults.report_backup(db, clock(), error)
    elif status(db).error:
        with db.begin() as session:
            heartbeat.record_backup(session, clock())
    return not error


def _today(clock: Clock) -> date:
    return clock().astimezone(UTC).date()


def _back_up_today(db: Database, clock: Clock, folder: Path, lineage: Lineage) -> None:
    now = clock()
    token = lineage.token
    existing = {each.path: each.token for each in backup_folders.backups_in([folder])}
    file = folder / f"convenor-{_today(clock)}.zip"
    if existing.get(file, token) != token:  # the lost server has made one today
        file = file.with_stem(f"{file.stem}-{token}")
    is_new = existing.get(file) != token
    if is_new:
        write(db, clock, file, is_verified=True)
    with db.begin() as session:
        before = heartbeat.backup_status(session)
        made_at = now if is_new else before.last_good or now
        heartbeat.record_backup(session, now, backup_at=made_at, error=before.error)
    # A backup reads no index, so it would miss damage there.
    with db.read() as session:
        if problem := integrity.damaged_pages(session.connection()):
            raise ConvenorError(
                f"The database is damaged: {problem}. Stop the bot, move the file "
                f"aside and run: convenor restore {_quoted(file)}"
            )


def _expire(
    url: str, folder: Path | None, lineage: Lineage, *, today: date, days: int
) -> None:
    for each in _folders(url, folder):
        backup_folders.remove_leftovers(each)
    own = [b for b in automatic_backups(url, folder) if not b.is_foreign(lineage)]
    # With nightly backups off, no newer one would ever displace those we spare,
    # and people are promised that their deleted data leaves the backups.
    spared = min(_ALWAYS_KEPT, days) if folder else 0
    backup_folders.delete_old(own, today=today, days=days, spared=spared)


def status(db: Database) -> BackupStatus:
    """Return the status of the nightly backups."""
    with db.read() as session:
        return heartbeat.backup_status(session)


@message_loader
def load_failure(work: UnitOfWork, _: OutboxMessage) -> BackupStatus | None:
    """Load the status for the chair's notification; None if it has recovered."""
    current = heartbeat.backup_status(work.session)
    return current if current.error else None


def back_up_before(
    step: str, url: str, clock: Clock, folder: Path | None
) -> Path | None:
    """Back up the database before an upgrade or restore; return the file."""
    if (schema := migrate.present(url)) is None:
        return None
    name = f"convenor-{clock():%Y-%m-%d}-before-{step}-of-{schema}.zip"
    with closing(open_database(url)) as db:
        file = (folder or _data_folder(url)) / name
        try:
            write(db, clock, file)
        except NotSavedError:
            raise  # the database is at fault, so another folder would not help
        except ConvenorError as error:
            advice = (
                "A backup is required first. Set CONVENOR_BACKUPS to use another "
                "folder."
            )
            raise ConvenorError(f"{error} {advice}") from None
    return file


def _data_folder(url: str) -> Path:
    parsed = read_url(url)
    is_file = parsed.get_backend_name() == "sqlite"
    return Path(str(parsed.database)).parent if is_file else Path()


def upgrade(url: str, clock: Clock, folder: Path | None) -> bool:
    """Back up and migrate the database; False if it was already current."""
    if migrate.is_current(url):
        return False
    back_up_before("update", url, clock, folder)
    migrate.upgrade(url)
    return True
