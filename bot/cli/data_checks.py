"""The checks of `convenor doctor` for the database and its backups."""

import tempfile
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

from bot.cli.checks import CheckResult
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError
from bot.domain.common.lineage import Lineage
from bot.services.overview import backup_folders, backups
from bot.settings import Settings
from storage import migrate
from storage.common import epochs, integrity
from storage.common.database import open_database
from storage.common.heartbeat import BackupStatus
from storage.group import sigs as sig_rows

_DAMAGED = (
    "It's damaged: {}. Run `convenor backup FILE` to save what can still be read. Then "
    "stop the bot, move the SQLite file aside with its -wal and -shm files or create "
    "an empty PostgreSQL database, and restore that backup with --salvage, or an "
    "earlier one (docs/backups.md)."
)
_NO_GROUP = (
    "No group yet (if you had one, run convenor restore FILE before you start the bot)"
)


def check_database(settings: Settings) -> CheckResult:
    """Check the database's tables, pages and references."""
    url = settings.database_url
    problems = []
    try:
        revision = migrate.present(url)
        is_current = revision == migrate.head()
        if revision:
            with closing(open_database(url)) as database, database.read() as session:
                connection = session.connection()
                problems = list(integrity.problems(connection, is_current=is_current))
    except ConvenorError as error:
        return CheckResult("Database", str(error))
    if problems:
        return CheckResult("Database", _DAMAGED.format("; ".join(problems)))
    note = "" if is_current else " (convenor run will upgrade it)"
    return CheckResult(f"Database{note}")


def check_backups(settings: Settings, *, has_database: bool) -> CheckResult:
    """Check that the folder is writable and that the last nightly backup succeeded."""
    folder = settings.backup_folder
    status = BackupStatus()
    if folder is None:
        return CheckResult("Nightly backups are off (CONVENOR_BACKUPS=off)")
    if has_database and migrate.is_current(settings.database_url):
        with closing(open_database(settings.database_url)) as database:
            status = backups.status(database)
    files = backup_folders.backups_in([folder])
    times = [each.made_at for each in files if each.made_at and each.is_good]
    last = f"{max(times):%Y-%m-%d %H:%M} UTC" if times else "none yet"
    name = f"Nightly backups in {folder.absolute()} (last: {last})"
    if reason := _why_unwritable(folder.absolute()):
        advice = "Fix this, or set CONVENOR_BACKUPS to another folder."
        return CheckResult(name, f"The folder isn't writable: {reason}. {advice}")
    if status.error:
        advice = "The bot will try again every hour and whenever it starts."
        return CheckResult(name, f"The last one failed: {status.error}\n    {advice}")
    return CheckResult(name)


def _why_unwritable(folder: Path) -> str | None:
    """Try to write to the folder, or to its nearest existing parent."""
    try:
        nearest = next(path for path in (folder, *folder.parents) if path.exists())
        tempfile.TemporaryFile(dir=nearest).close()
    except OSError as error:
        return (error.strerror or type(error).__name__).lower()
    return None


def check_all_backups(
    settings: Settings, *, has_database: bool
) -> Iterator[CheckResult]:
    """Check the nightly backups, unless an earlier one has to be restored first."""
    others = []
    if has_database:
        others = list(
            check_other_backups(settings.database_url, settings.backup_folder)
        )
    if not any(each.advice for each in others):
        yield check_backups(settings, has_database=has_database)
        # Backups that were made by hand can be anywhere, so they are not found above.
        if has_database and _has_no_group(settings.database_url):
            yield CheckResult(_NO_GROUP)
    yield from others


def _has_no_group(url: str) -> bool:
    if not migrate.is_current(url):
        return not migrate.present(url)
    with closing(open_database(url)) as database, database.read() as session:
        return not sig_rows.ids(session)


def check_other_backups(url: str, folder: Path | None) -> Iterator[CheckResult]:
    """Report the backups that the database does not descend from."""
    lineage = Lineage()
    if migrate.is_current(url):
        with closing(open_database(url)) as database, database.read() as session:
            stored = epochs.lineage(session).epochs
            lineage = Lineage(stored or [epochs.first_epoch(session, system_clock())])
    elif migrate.present(url):  # the bot checks after the upgrade
        return
    files = backups.automatic_backups(url, folder)
    if latest := backup_folders.awaiting_restore(files, lineage):
        yield CheckResult("Earlier backups", backups.restore_advice(latest))
        newest = max(each.path.name for each in latest)
        for each in files:
            if each.path.name > newest and not (each.made_at and each.is_good):
                yield CheckResult(
                    f"{each.path} is newer, but damaged or unreadable",
                    "Use the backup above.",
                )
    elif kept := [str(each.path) for each in files if each.is_foreign(lineage)]:
        lead = (
            "These backups never expire, as they may hold data that this database "
            "lacks. Delete them when you no longer need them:"
        )
        yield CheckResult("\n    ".join([lead, *kept]))
