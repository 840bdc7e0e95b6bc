"""`convenor import`, `export` and `migrate`: the group's data without Slack."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Annotated

import typer

from bot.cli import forms, returned
from bot.cli.files import read_up_to
from bot.domain import encodings
from bot.domain.clock import system_clock
from bot.domain.errors import UnavailableError
from bot.domain.exchange.decoding import MAX_BYTES
from bot.services import exchange
from bot.settings import load_database_url
from storage import migrate
from storage.database import Database, open_database

_DatabaseUrl = Annotated[
    str | None, typer.Option("--database-url", help="As DATABASE_URL in .env.")
]
_Sig = Annotated[
    int | None,
    typer.Option("--sig", help="Number of the group, where there are several."),
]
_HEAD = 10_000
_SAVE_AS = "Please save it as CSV in UTF-8."
_NO_FORM = (
    "{file} is a whole group (JSON), for which no cluster answers. Run it without "
    "--sponsor."
)


def register(app: typer.Typer) -> None:
    """Add the commands."""
    app.command("import")(import_command)
    app.command("export")(export_command)
    app.command("migrate")(migrate_command)


def import_command(
    file: Annotated[
        Path,
        typer.Argument(
            help="A group, as export writes it (.json), or a form for one practice or "
            "several that was filled in (.md or .csv), or a table that Convenor "
            "wrote (.csv)."
        ),
    ],
    *,
    sponsor: Annotated[
        str | None,
        typer.Option(help="For a form: the cluster whose voice answers for it."),
    ] = None,
    yes: Annotated[bool, typer.Option("--yes", help="For a form: do not ask.")] = False,
    encoding: forms.Encoding = None,
    database_url: _DatabaseUrl = None,
    sig: _Sig = None,
) -> None:
    """Take a file into the database: all of it, or nothing and a list of reasons.

    Importing the same file again changes nothing; nothing is ever deleted. A form
    becomes a draft of its sponsor, as with: convenor practice import.
    """
    url = load_database_url(database_url)
    if _is_table(file):
        data = read_up_to(file, MAX_BYTES)
        text = (
            encodings.decode(data, _SAVE_AS, page=encoding).text
            if encoding
            else encodings.text_of(data, _SAVE_AS)
        )
        with _opened(url) as database:
            report = exchange.import_table(
                database, system_clock, file.name, text, sig_id=sig
            )
        _echo(report.lines)
        return
    if file.exists() and returned.is_known(read_up_to(file, _HEAD)):
        with _opened(url) as database:
            _echo(returned.take_back(database, file, sponsor, yes=yes, sig_id=sig))
        return
    if forms.is_form(file):
        forms.import_form(
            url, file, sponsor=sponsor or "", yes=yes, sig_id=sig, encoding=encoding
        )
        return
    if sponsor is not None:
        raise UnavailableError(_NO_FORM.format(file=file))
    if not migrate.is_current(url):
        migrate.upgrade(url)
    with _opened(url) as database:
        report = exchange.import_file(database, system_clock, file, sig_id=sig)
    _echo(report.lines)


def _is_table(file: Path) -> bool:
    """Whether it is one of the tables that an export wrote."""
    if file.suffix.lower() != ".csv":
        return False
    # The names of its columns are the same in every encoding of a spreadsheet.
    head = read_up_to(file, _HEAD).decode("utf-8-sig", "replace")
    return exchange.is_table(file.name, head)


def _echo(lines: Iterable[str]) -> None:
    for line in lines:
        typer.echo(line)


def export_command(
    directory: Annotated[Path, typer.Argument(help="The folder to write into.")],
    *,
    database_url: _DatabaseUrl = None,
    sig: _Sig = None,
) -> None:
    """Write the group into a folder: JSON and CSV to import again, Markdown to read.

    The files hold Slack ids and names of members: keep the folder private.
    """
    url = load_database_url(database_url)
    if not migrate.is_current(url):
        message = "The database is empty or out of date. Run: convenor migrate"
        raise UnavailableError(message)
    with _opened(url) as database:
        written = exchange.export(database, sig, directory)
    for path in written:
        typer.echo(path)


def migrate_command(*, database_url: _DatabaseUrl = None) -> None:
    """Bring the database to the schema of this version; a new one is made."""
    url = load_database_url(database_url)
    was_current = migrate.is_current(url)
    if not was_current:
        migrate.upgrade(url)
    said = "already up to date" if was_current else "now up to date"
    typer.echo(f"The database is {said} (schema {migrate.head()}).")


@contextmanager
def _opened(url: str) -> Iterator[Database]:
    database = open_database(url)
    try:
        yield database
    finally:
        database.close()
