"""`convenor import`, `export` and `migrate`: the group's data without Slack."""

from contextlib import closing
from pathlib import Path
from typing import Annotated

import typer

from bot.cli import forms, keeping
from bot.cli.opening import DatabaseUrl, Group, echo, opened, read_up_to
from bot.domain import encodings
from bot.domain.clock import system_clock
from bot.domain.errors import UnavailableError
from bot.domain.exchange import sheets
from bot.domain.exchange.reading import MAX_BYTES
from bot.domain.spreadsheets.columns import Kind
from bot.services import backups, exchange, sigs
from bot.settings import load_database_url, load_without_slack
from storage import migrate
from storage.database import open_database

_HEAD = 10_000
_SAVE_AS = "Please save it as CSV in UTF-8."
_NO_FORM = (
    "{file} is a whole group (JSON), for which no cluster answers. Run it without "
    "--sponsor."
)


def import_command(
    file: Annotated[
        Path,
        typer.Argument(
            help="A group, as export writes it (.json), or a form for one practice or "
            "several that was filled in (.md, .docx, .csv), any table (.xlsx, .csv), "
            "a document about a practice, your own paper, or everything.zip."
        ),
    ],
    *,
    sponsor: Annotated[
        str | None,
        typer.Option(help="For a form: the cluster whose voice answers for it."),
    ] = None,
    yes: Annotated[bool, typer.Option("--yes", help="For a form: do not ask.")] = False,
    kind: Annotated[
        Kind | None, typer.Option("--as", help="For a table: what its rows are.")
    ] = None,
    encoding: forms.Encoding = None,
    database_url: DatabaseUrl = None,
    sig: Group = None,
) -> None:
    """Take a file into the database: all of it, or nothing and a list of reasons.

    Importing the same file again changes nothing; nothing is ever deleted. A form
    becomes a draft of its sponsor, as with: convenor practice import.
    """
    url = load_database_url(database_url)
    brought = forms.Brought(file, sponsor or "", yes, sig, encoding, kind)
    if file.suffix == ".zip":
        keeping.take_in(url, file)
    elif _is_table(file):
        _import_table(url, file, encoding, sig)
    elif brought.is_returned:
        with opened(url) as database:
            brought.take_back(database)
    elif brought.is_form:
        with opened(url) as database:
            brought.take_in(database)
    elif sponsor is not None:
        raise UnavailableError(_NO_FORM.format(file=file))
    else:
        _upgrade(url)
        with closing(open_database(url)) as database:
            echo(exchange.import_file(database, system_clock, file, sig_id=sig).lines)


def _import_table(url: str, file: Path, encoding: str | None, sig: int | None) -> None:
    data = read_up_to(file, MAX_BYTES)
    text = (
        encodings.decode(data, _SAVE_AS, page=encoding).text
        if encoding
        else encodings.text_of(data, _SAVE_AS)
    )
    with opened(url) as db:
        echo(exchange.import_table(db, system_clock, file.name, text, sig_id=sig).lines)


def _is_table(file: Path) -> bool:
    """Whether it is one of the tables that an export wrote."""
    if file.suffix.lower() != ".csv":
        return False
    # The names of its columns are the same in every encoding of a spreadsheet.
    head = read_up_to(file, _HEAD).decode("utf-8-sig", "replace")
    return sheets.name_of(file.name, head) is not None


def export_command(
    directory: Annotated[Path, typer.Argument(help="The folder to write into.")],
    *,
    everything: Annotated[
        bool,
        typer.Option(
            "--everything",
            help="Also polls, reviews, drafts and all else, as everything.zip.",
        ),
    ] = False,
    database_url: DatabaseUrl = None,
    sig: Group = None,
) -> None:
    """Write the group into a folder: JSON and CSV to import again, Markdown to read.

    The files hold Slack ids and names of members: keep the folder private.
    """
    message = "The database is empty or out of date. Run: convenor migrate"
    with opened(database_url, message) as database:
        written = exchange.export(database, sig, directory)
        if everything:
            written += (directory / "everything.zip",)
            chosen = sigs.only(database, sig).id
            backups.write(database, system_clock, written[-1], sig_id=chosen)
    echo(written)


def migrate_command(*, database_url: DatabaseUrl = None) -> None:
    """Bring the database to the schema of this version; a new one is made."""
    url = load_database_url(database_url)
    said = "now up to date" if _upgrade(url) else "already up to date"
    typer.echo(f"The database is {said} (schema {migrate.head()}).")


def _upgrade(url: str) -> bool:
    return backups.upgrade(url, system_clock, load_without_slack().chosen_backup_folder)
