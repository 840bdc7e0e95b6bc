"""The automatic backups in a folder: whose they are, and when they expire."""

import fcntl
import re
import shutil
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from pathlib import Path

from bot.domain.common.errors import ConvenorError
from bot.domain.common.lineage import Lineage
from storage.common import archives

PARTIAL_PREFIX = ".convenor-"
PARTIAL_SUFFIX = ".partial"
DAMAGED = "-damaged"
_NAME = re.compile(
    rf"convenor-(\d{{4}}-\d\d-\d\d)(-before-.+|-[0-9a-f]{{8}})?({DAMAGED})?\.zip"
)


@dataclass(frozen=True, slots=True)
class BackupFile:
    """A backup and the epoch that made it; ``made_at`` is None if it is unreadable."""

    path: Path
    day: str
    has_data: bool
    made_at: datetime | None = None
    token: str = ""
    rows: int = 0

    @property
    def is_good(self) -> bool:
        """Whether it has not failed its check."""
        return not self.path.stem.endswith(DAMAGED)

    def is_foreign(self, lineage: Lineage) -> bool:
        """Whether it may hold data that this database has never had."""
        if self.made_at is None or not lineage.epochs:
            return self.has_data
        return self.has_data and not lineage.continues(self.token, self.made_at)


def backups_in(folders: Iterable[Path]) -> Iterator[BackupFile]:
    """Yield the files with the names that Convenor gives its backups."""
    for folder in folders:
        with suppress(OSError):  # writing the next backup reports it
            for path in sorted(folder.glob("convenor-*.zip")):
                if match := _NAME.fullmatch(path.name):
                    yield _read(path, match[1])


def _read(path: Path, day: str) -> BackupFile:
    try:
        manifest = archives.read_manifest(path)
        return BackupFile(
            path,
            day,
            has_data=manifest.rows.get("sig") != 0,
            made_at=manifest.moment,
            token=archives.read_epoch(path),
            rows=sum(manifest.rows.values()),
        )
    except ConvenorError:
        return BackupFile(path, day, has_data=bool(path.stat().st_size))


def awaiting_restore(files: Iterable[BackupFile], lineage: Lineage) -> list[BackupFile]:
    """Return each other database's last nightly backup, unless this one is restored."""
    candidates = [
        each
        for each in files
        if each.made_at
        and each.is_foreign(lineage)
        and "-before-" not in each.path.name
    ]
    candidates.sort(key=lambda each: (each.is_good, each.made_at))
    latest = {each.token: each for each in candidates}
    return [] if lineage.restores else sorted(latest.values(), key=candidates.index)


def delete_old(
    files: Sequence[BackupFile], *, today: date, days: int, spared: int
) -> None:
    """Delete the backups that are ``days`` old, except the ``spared`` newest ones."""
    # One dated in the future by a wrong clock must not pass for the newest.
    good = [each for each in files if each.is_good and each.day <= str(today)]
    good.sort(key=lambda each: (each.day, str(each.made_at or "")), reverse=True)
    for each in files:
        if each.day <= str(today - timedelta(days)) and each not in good[:spared]:
            each.path.unlink(missing_ok=True)


def remove_leftovers(folder: Path) -> None:
    """Delete what killed backups left. One that is still running holds its lock."""
    for partial in folder.glob(f"{PARTIAL_PREFIX}*{PARTIAL_SUFFIX}"):
        with suppress(OSError), partial.open("r+b") as stream:
            fcntl.flock(stream, fcntl.LOCK_EX | fcntl.LOCK_NB)
            partial.unlink()
    # Earlier releases wrote into a hidden temporary folder.
    for partial in [*folder.glob(".????????/convenor-*.zip")]:
        with suppress(OSError):
            is_alone = [*partial.parent.iterdir()] == [partial]
            if is_alone and _NAME.fullmatch(partial.name):
                shutil.rmtree(partial.parent)
