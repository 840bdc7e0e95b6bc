"""What the commands without Slack share: which database, and which group in it."""

from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager
from typing import Annotated

import typer

from bot.domain.errors import NotFoundError
from bot.domain.sigs import Sig
from bot.services import sigs
from bot.settings import load_database_url
from storage import migrate
from storage.database import Database, open_database

DatabaseUrl = Annotated[
    str | None, typer.Option("--database-url", help="As DATABASE_URL in .env.")
]
Group = Annotated[
    int | None,
    typer.Option("--sig", help="Number of the group, where there are several."),
]
Yes = Annotated[bool, typer.Option("--yes", help="Do not ask.")]
_NO_GROUP = (
    "There is no group here yet. Run: convenor import FILE. After an update, run: "
    "convenor migrate"
)


@contextmanager
def opened(url: str | None, otherwise: str = _NO_GROUP) -> Iterator[Database]:
    """Give the database, or raise ``NotFoundError`` where it is not up to date."""
    url = load_database_url(url)
    if not migrate.is_current(url):
        raise NotFoundError(otherwise)
    with closing(open_database(url)) as database:
        yield database


@contextmanager
def group_in(url: str | None, sig_id: int | None) -> Iterator[tuple[Database, Sig]]:
    """Give the database and the group that is named, or the only one."""
    with opened(url) as database:
        yield database, sigs.only(database, sig_id)


def echo(lines: Iterable[object]) -> None:
    """Print each on a line of its own."""
    for line in lines:
        typer.echo(line)
