"""`convenor import` and `export`."""

from contextlib import closing
from pathlib import Path
from typing import Annotated

import typer

from bot.cli import forms
from bot.cli.backups import row_summary
from bot.cli.common import current_database, echo, read_up_to
from bot.cli.options import DatabaseUrl, GroupOption, YesOption
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError, UnavailableError
from bot.domain.common.files import encodings
from bot.domain.common.files.json_files import MAX_BYTES
from bot.domain.exchange import tables as exchange_tables
from bot.domain.imports.spreadsheets.columns import TableKind
from bot.sandbox import limited
from bot.services import exchange
from bot.services.group import setup
from bot.services.overview import backups
from bot.settings import load_database_url, load_without_slack
from storage import migrate
from storage.common import archives
from storage.common.database import open_database
from storage.group import sigs as sig_rows
lazy from bot.jobs.restore import restore

# The header row identifies a table, so a large export need not be read in full.
_HEAD_BYTES = 10_000
_SAVE_AS = "Please save it as CSV (UTF-8)."
_SPONSOR_NOT_NEEDED = (
    "{file} is a whole group (JSON), so it doesn't need a sponsor. Run the command "
    "without --sponsor."
)


def import_command(
    file: Annotated[
        Path,
        typer.Argument(
            help=(
                "A group export (.json or everything.zip), a completed practice form "
                "(.md, .docx, .csv), a spreadsheet (.xlsx, .csv), a document about a "
                "practice, or your own paper."
            )
        ),
    ],
    *,
    sponsor: Annotated[
        str | None,
        typer.Option(help="For forms and spreadsheets: the sponsoring cluster."),
    ] = None,
    yes: YesOption = False,
    kind: Annotated[
        TableKind | None,
        typer.Option("--as", help="For spreadsheets: what the rows are."),
    ] = None,
    encoding: forms.Encoding = None,
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Import a file. If there are errors, they are listed and nothing is saved.

    Importing the same file again changes nothing, and an import never deletes anything.
    A form is saved as a draft for its sponsor, as with: convenor practice import.
    """
    url = load_database_url(database_url)
    upload = forms.FileImport(file, sponsor or "", yes, sig, encoding, kind)
    if file.suffix == ".zip":
        import_archive(url, file)
    elif _is_exported_table(file):
        _import_table(url, file, encoding, sig)
    elif upload.is_edited_export:
        with current_database(url) as database:
            upload.import_edits(database)
    elif upload.is_form:
        with current_database(url) as database:
            upload.import_new(database)
    elif sponsor is not None:
        raise UnavailableError(_SPONSOR_NOT_NEEDED.format(file=file))
    else:
        data = _read_export(file)
        backups.upgrade(url, system_clock, load_without_slack().chosen_backup_folder)
        with closing(open_database(url)) as database, limited(len(data)):
            echo(exchange.import_file(database, system_clock, data, sig_id=sig).lines)


def import_archive(url: str, file: Path) -> None:
    """Import a group's everything.zip; the database must not contain any group."""
    manifest = archives.read_manifest(file)
    if migrate.present(url):
        with current_database(url) as database, database.read() as session:
            if sig_rows.all_sigs(session):
                advice = (
                    "To add the group to an existing database, import its "
                    "convenor.json."
                )
                raise ConvenorError(f"{file} needs an empty database. {advice}")
    if manifest.made_at:  # a backup, so there is a lost period
        restore(url, system_clock, file)
    else:
        with limited(file.stat().st_size):
            archives.load(url, file)
    typer.echo(f"Imported {row_summary(manifest.rows)}")


def _import_table(url: str, file: Path, encoding: str | None, sig: int | None) -> None:
    data = _read_export(file)
    with current_database(url) as db, limited(len(data)):
        text = (
            encodings.decode(data, _SAVE_AS, page=encoding).text
            if encoding
            else encodings.decode_unambiguous(data, _SAVE_AS)
        )
        echo(exchange.import_table(db, system_clock, file.name, text, sig_id=sig).lines)


def _read_export(file: Path) -> bytes:
    """Read a file of an export; one that is too large is refused unread."""
    if file.is_file() and file.stat().st_size > MAX_BYTES:
        raise ConvenorError(f"{file} is larger than {MAX_BYTES // 2**20} MB.")
    return read_up_to(file, MAX_BYTES)


def _is_exported_table(file: Path) -> bool:
    """Whether it is one of the CSV files of an export."""
    if file.suffix.lower() != ".csv":
        return False
    # The column headings read the same in every encoding that spreadsheets use.
    head = read_up_to(file, _HEAD_BYTES).decode("utf-8-sig", "replace")
    return exchange_tables.table_name(file.name, head) is not None


def export_command(
    directory: Annotated[Path, typer.Argument(help="The output folder.")],
    *,
    everything: Annotated[
        bool,
        typer.Option(
            "--everything",
            help=(
                "Also export polls, reviews, drafts and all other data as "
                "everything.zip."
            ),
        ),
    ] = False,
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Export the group to a folder: JSON and CSV to re-import, Markdown to read.

    The files contain members' names and Slack IDs, so keep the folder private.
    """
    message = "The database is empty. Run: convenor migrate"
    with current_database(database_url, message) as database:
        paths = exchange.export(database, sig, directory)
        if everything:
            paths += (directory / "everything.zip",)
            sig_id = setup.get_or_only(database, sig).id
            backups.write(database, system_clock, paths[-1], sig_id=sig_id)
    echo(paths)
