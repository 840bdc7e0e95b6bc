"""Archives: backups while the bot runs, and everything that one group has."""

import os
import re
import tempfile
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path

from bot.domain.clock import Clock
from bot.domain.errors import ConvenorError
from bot.services.upkeep import Upkeep
from storage import archives, migrate, planning
from storage.database import Database, open_database
from storage.engines import read_url

_OWN = re.compile(r"convenor-(\d{4}-\d\d-\d\d)(-before-.+)?\.zip")


def write(db: Database, clock: Clock, file: Path, *, sig_id: int | None = None) -> None:
    """Write one state of the database or of a group: whole or not at all, and private.

    Raises:
        ConvenorError: the file cannot be written.
    """
    made_at = "" if sig_id else clock().isoformat(timespec="seconds")
    try:
        file.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=file.parent, prefix=".") as folder:
            new = Path(folder, file.name)
            new.touch(mode=0o600)
            with new.open("wb") as opened, db.read() as session:
                archives.write(session, opened, sig_id=sig_id, made_at=made_at)
                opened.flush()
                os.fsync(opened)
            new.replace(file)
    except OSError as error:
        raise ConvenorError(f"{file} cannot be written: {error.strerror}.") from None


def nightly(db: Database, clock: Clock, folder: Path | None, *, days: int) -> None:
    """Make today's backup, where a folder is set; only then let the old ones go."""
    today = clock().astimezone(UTC).date()
    if folder and not (file := folder / f"convenor-{today}.zip").exists():
        write(db, clock, file)
    for each in (folder or _beside(db)).glob("convenor-*.zip"):
        if (own := _OWN.fullmatch(each.name)) and own[1] <= str(
            today - timedelta(days)
        ):
            each.unlink(missing_ok=True)


def before(step: str, url: str, clock: Clock, folder: Path | None) -> Path | None:
    """Keep what a database holds before a step changes all of it; say where."""
    if (schema := migrate.present(url)) is None:
        return None
    name = f"convenor-{clock():%Y-%m-%d}-before-{step}-of-{schema}.zip"
    with closing(open_database(url)) as db:
        file = (folder or _beside(db)) / name
        try:
            write(db, clock, file)
        except ConvenorError as error:
            said = "A backup comes first; CONVENOR_BACKUPS names another folder for it."
            raise ConvenorError(f"{error} {said}") from None
    return file


def _beside(db: Database) -> Path:
    return Path(str(read_url(db.url).database)).parent if db.is_sqlite else Path()


def upgrade(url: str, clock: Clock, folder: Path | None) -> bool:
    """Bring a database up to date, after a backup; say whether it was not."""
    if migrate.is_current(url):
        return False
    before("update", url, clock, folder)
    migrate.upgrade(url)
    return True


def restore(url: str, clock: Clock, file: Path) -> None:
    """Put a backup in the place of the database.

    All that has become due since may stand in Slack already, and is looked up there.
    """
    made_at = archives.about(file).made_at
    archives.load(url, file)
    with closing(open_database(url, clock=clock)) as db:
        Upkeep(db, clock).run()
        with db.begin() as session:
            since = datetime.fromisoformat(made_at) if made_at else None
            planning.doubt(session, since=since, now=clock())
