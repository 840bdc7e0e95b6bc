"""Helpers that commands share: database, group and files."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import closing, contextmanager
from pathlib import Path

import typer

from bot.domain.common.errors import ConvenorError, NotFoundError
from bot.domain.common.files.streams import read_at_most
from bot.domain.group.models import Sig
from bot.memory import budget
from bot.services.group import setup
from bot.services.group.setup.settings import NO_GROUP_YET
from bot.settings import load_database_url, load_without_slack
from storage import migrate
from storage.common.database import Database, open_database

_OUT_OF_DATE = "The database is from an earlier version. Run: convenor migrate"


@contextmanager
def current_database(
    url: str | None, message: str = NO_GROUP_YET
) -> Iterator[Database]:
    """Open the database.

    Raises:
        NotFoundError: it needs migrating, or it is empty, which ``message`` explains.
        UnavailableError: it is from a later version.
    """
    url = load_database_url(url)
    budget.megabytes = load_without_slack(database_url=url).convenor_memory_mb
    if not migrate.is_current(url):
        raise NotFoundError(_OUT_OF_DATE if migrate.present(url) else message)
    with closing(open_database(url)) as database:
        yield database


@contextmanager
def open_group(url: str | None, sig_id: int | None) -> Iterator[tuple[Database, Sig]]:
    """Open the database and yield it with the requested group, or the only one."""
    with current_database(url) as database:
        yield database, setup.get_or_only(database, sig_id)


def echo(lines: Iterable[object]) -> None:
    """Print one item per line."""
    for line in lines:
        typer.echo(line)


def read_up_to(file: Path, limit: int) -> bytes:
    """Read at most ``limit + 1`` bytes, so that the caller can detect a larger file.

    Raises:
        ConvenorError: the file cannot be read.
    """
    try:
        with file.open("rb") as stream:
            return read_at_most(stream, limit + 1)
    except FileNotFoundError:
        raise NotFoundError(f"There is no file {file}.") from None
    except OSError as error:
        reason = (error.strerror or str(error)).lower()
        raise ConvenorError(f"Can't read {file}: {reason}.") from None


def write_all(folder: Path, files: Mapping[str, bytes]) -> list[Path]:
    """Write files into a folder, creating it if needed; return their paths.

    Raises:
        ConvenorError: the folder is not writable.
    """
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for name, content in files.items():
            (folder / name).write_bytes(content)
    except OSError as error:
        raise ConvenorError(f"Can't write to {folder}: {error.strerror}.") from None
    return [folder / name for name in files]
