"""Creates backups (nightly, before an upgrade and on request) and restores them."""

import fcntl
import logging
import os
import re
import shutil
import tempfile
from collections.abc import Iterable
from contextlib import closing, suppress
from datetime import UTC, date, datetime, timedelta
from pathlib import Path

from bot.domain.common.clock import Clock
from bot.domain.common.errors import ConvenorError, NotSavedError
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import LEADERS, Role
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from storage import migrate
from storage.common import archives, heartbeat
from storage.common.database import Database, open_database
from storage.common.engines import read_url
from storage.common.heartbeat import BackupStatus
from storage.group import members as member_rows
from storage.group import sigs as sig_rows

logger = logging.getLogger(__name__)

_BACKUP_NAME = re.compile(r"convenor-(\d{4}-\d\d-\d\d)(-before-.+)?\.zip")
# After a month's downtime or a clock jump, all earlier backups would be too old.
_ALWAYS_KEPT = 3
_PARTIAL_PREFIX = ".convenor-"
_PARTIAL_SUFFIX = ".partial"


def write(db: Database, clock: Clock, file: Path, *, sig_id: int | None = None) -> None:
    """Write a snapshot of the database or one group, atomically and owner-only.

    Raises:
        ConvenorError: the file cannot be written.
    """
    made_at = "" if sig_id else clock().isoformat(timespec="seconds")
    try:
        file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        _remove_leftovers(file.parent)
        handle, name = tempfile.mkstemp(_PARTIAL_SUFFIX, _PARTIAL_PREFIX, file.parent)
        try:
            with os.fdopen(handle, "wb") as stream, db.read() as session:
                with suppress(OSError):  # some network file systems have no locks
                    fcntl.flock(stream, fcntl.LOCK_EX)
                archives.write(session, stream, sig_id=sig_id, made_at=made_at)
                stream.flush()
                os.fsync(stream)
                Path(name).replace(file)
        finally:
            Path(name).unlink(missing_ok=True)
    except OSError as error:
        raise ConvenorError(f"Can't write {file}: {error.strerror}.") from None


def _remove_leftovers(folder: Path) -> None:
    """Delete what killed backups left. One that is still running holds its lock."""
    for partial in folder.glob(f"{_PARTIAL_PREFIX}*{_PARTIAL_SUFFIX}"):
        with suppress(OSError), partial.open("r+b") as stream:
            fcntl.flock(stream, fcntl.LOCK_EX | fcntl.LOCK_NB)
            partial.unlink()
    # Earlier releases wrote into a hidden temporary folder.
    for partial in [*folder.glob(".????????/convenor-*.zip")]:
        with suppress(OSError):
            is_alone = [*partial.parent.iterdir()] == [partial]
            if is_alone and _BACKUP_NAME.fullmatch(partial.name):
                shutil.rmtree(partial.parent)


def nightly(
    db: Database, clock: Clock, folder: Path | None, *, days: int | None
) -> bool:
    """Make today's backup, then delete the old ones; False if it failed.

    Without a folder, nightly backups are off and only the old ones are deleted. Without
    ``days``, nothing is deleted.
    """
    now = clock()
    today = now.astimezone(UTC).date()
    if folder is not None:
        file = folder / f"convenor-{today}.zip"
        try:
            if is_new := not os.path.isfile(file):  # noqa: PTH113 - never raises
                write(db, clock, file)
        except ConvenorError as error:
            logger.error("The nightly backup failed: %s", error)  # noqa: TRY400
            _report_failure(db, now, str(error))
            return False
        with db.begin() as session:
            last_good = heartbeat.backup_status(session).last_good
            heartbeat.record_backup(
                session, now, backup_at=now if is_new else last_good or now
            )
    if days is not None:
        data = _data_folder(db).resolve()
        folders = {(folder or data / "backups").resolve(), data}
        # With nightly backups off, no newer one would ever displace those we spare,
        # and people are promised that their deleted data leaves the backups.
        spared = min(_ALWAYS_KEPT, days) if folder else 0
        _delete_old(folders, today=today, days=days, spared=spared)
    return True


def _delete_old(
    folders: Iterable[Path], *, today: date, days: int, spared: int
) -> None:
    """Delete the backups that are ``days`` old, except the ``spared`` newest ones."""
    dated: list[tuple[str, Path]] = []
    for folder in folders:
        _remove_leftovers(folder)
        for file in folder.glob("convenor-*.zip"):
            match = _BACKUP_NAME.fullmatch(file.name)
            # One dated in the future by a wrong clock must not pass for the newest.
            if match and match[1] <= str(today):
                dated.append((match[1], file))
    for day, file in sorted(dated, reverse=True)[spared:]:
        if day <= str(today - timedelta(days)):
            file.unlink(missing_ok=True)


def _report_failure(db: Database, now: datetime, reason: str) -> None:
    """Record the failure; notify each group's chair once until a backup succeeds."""
    with db.begin() as session:
        heartbeat.record_backup(session, now, error=reason)
        last_good = heartbeat.backup_status(session).last_good
        since = int(last_good.timestamp()) if last_good else 0
        for sig in sig_rows.all_sigs(session):
            if chair := member_rows.first_with(session, sig.id, [Role.CHAIR], LEADERS):
                work = UnitOfWork(session=session, sig=sig, now=now)
                key = f"backup:{sig.id}:{since}:{chair.id}"
                work.notify_user(chair, MessageKind.BACKUP_FAILED, sig.id, key=key)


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
        file = (folder or _data_folder(db)) / name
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


def _data_folder(db: Database) -> Path:
    return Path(str(read_url(db.url).database)).parent if db.is_sqlite else Path()


def upgrade(url: str, clock: Clock, folder: Path | None) -> bool:
    """Back up and migrate the database; False if it was already current."""
    if migrate.is_current(url):
        return False
    back_up_before("update", url, clock, folder)
    migrate.upgrade(url)
    return True
