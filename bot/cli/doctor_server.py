"""`convenor doctor`'s checks of this machine: database, backups and port."""

import errno
import json
import socket
import tempfile
from contextlib import closing
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from pathlib import Path

from bot.domain.common.errors import ConvenorError
from bot.services.overview import backups
from bot.settings import Settings
from storage import migrate
from storage.common.database import open_database
from storage.common.heartbeat import BackupStatus

_TIMEOUT_SECONDS = 3
_MAX_RESPONSE_BYTES = 10_000


@dataclass(frozen=True, slots=True)
class CheckResult:
    """The result of one check; ``advice`` is set if it failed."""

    name: str
    advice: str | None = None


def check_database(settings: Settings) -> CheckResult:
    try:
        current = migrate.is_current(settings.database_url)
    except ConvenorError as error:
        return CheckResult("Database", str(error))
    note = "" if current else " (convenor run will upgrade it)"
    return CheckResult(f"Database{note}")


def check_backups(settings: Settings, *, has_database: bool) -> CheckResult:
    """Check that the folder is writable and that the last nightly backup succeeded."""
    folder, status = settings.backup_folder, BackupStatus()
    if folder is None:
        return CheckResult("Nightly backups are off (CONVENOR_BACKUPS=off)")
    if has_database and migrate.is_current(settings.database_url):
        with closing(open_database(settings.database_url)) as database:
            status = backups.status(database)
    last = f"{status.last_good:%Y-%m-%d %H:%M} UTC" if status.last_good else "none yet"
    name = f"Nightly backups in {folder.absolute()} (last: {last})"
    if reason := _why_unwritable(folder.absolute()):
        advice = "Fix this, or set CONVENOR_BACKUPS to another folder."
        return CheckResult(name, f"The folder isn't writable: {reason}. {advice}")
    if status.error:
        advice = "The bot will try again every hour and whenever it starts."
        return CheckResult(name, f"The last one failed: {status.error} {advice}")
    return CheckResult(name)


def _why_unwritable(folder: Path) -> str | None:
    """Try to write to the folder, or to its nearest existing parent."""
    try:
        nearest = next(path for path in (folder, *folder.parents) if path.exists())
        tempfile.TemporaryFile(dir=nearest).close()
    except OSError as error:
        return (error.strerror or type(error).__name__).lower()
    return None


def check_port(settings: Settings) -> CheckResult:
    """Check that the port is free, or already used by Convenor."""
    name = f"Port {settings.port}"
    try:
        socket.create_server((settings.host, settings.port)).close()
    except OSError as error:
        if error.errno != errno.EADDRINUSE:
            advice = f"Can't listen on {settings.host}. Check HOST and PORT in .env."
            return CheckResult(name, advice)
        if _is_convenor(settings.host, settings.port):
            return CheckResult(f"{name} (Convenor is already running there)")
        return CheckResult(
            name, "Another program is using it. Set another PORT in .env."
        )
    return CheckResult(name)


def _is_convenor(host: str, port: int) -> bool:
    try:
        with closing(
            HTTPConnection(host, port, timeout=_TIMEOUT_SECONDS)
        ) as connection:
            connection.request("GET", "/readyz")
            body = json.loads(connection.getresponse().read(_MAX_RESPONSE_BYTES))
    except (OSError, HTTPException, ValueError):
        return False
    return isinstance(body, dict) and body.keys() == {"ready", "problems"}
