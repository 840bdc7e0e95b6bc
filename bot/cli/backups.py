"""`convenor backup` and `restore`."""

from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import IO, Annotated

import typer

from bot.cli.options import DatabaseUrl, YesOption
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError, NotFoundError
from bot.sandbox import limited
from bot.services.overview import backups
from bot.settings import load_database_url, load_templates_folder, load_without_slack
from storage import migrate
from storage.common import archives
from storage.common.database import open_database
from storage.common.salvage import salvage as salvage_archive
lazy from bot.jobs import restore as job_restore
lazy from templates.whitepaper.documents.customising import custom_templates

_Archive = Annotated[Path, typer.Argument(help="For example backup.zip.")]
_TABLE_LABELS = {
    "sig": "groups",
    "person": "people",
    "practice": "practices",
    "meeting": "meetings",
    "action_item": "action items",
    "edition": "editions",
}


def backup(file: _Archive, *, database_url: DatabaseUrl = None) -> None:
    """Back up the whole database to a file, and check it. The bot can keep running."""
    url = load_database_url(database_url)
    if migrate.present(url) is None:
        raise NotFoundError("There is no database to back up yet.")
    if file.exists():
        archives.read_manifest(file)  # only overwrite a file that is itself a backup
    with closing(open_database(url)) as database:
        backups.write(database, system_clock, file, is_verified=True)
    typer.echo(f"{file}: {row_summary(archives.read_manifest(file).rows)}")


def restore(
    file: _Archive,
    *,
    salvage: Annotated[
        bool,
        typer.Option(
            "--salvage",
            help="Keep what is intact in a damaged backup, and list the rest.",
        ),
    ] = False,
    yes: YesOption = False,
    database_url: DatabaseUrl = None,
) -> None:
    """Replace the database with a backup. Stop the bot first."""
    url = load_database_url(database_url)
    manifest = archives.read_manifest(file)
    typer.echo(
        f"{file}, created {manifest.made_at or 'as an export'}: "
        f"{row_summary(manifest.rows)}"
    )
    if manifest.rows.get("sig") == 0:
        typer.echo("Warning: this backup is empty. It doesn't contain any group.")
    _require_stopped(url)
    try:
        with limited(file.stat().st_size):
            archives.verify(file)
    except archives.DamagedArchiveError as error:
        if not salvage:
            advice = "Use an earlier backup, or add --salvage to keep what is intact."
            raise ConvenorError(f"{error} {advice}") from None
        with NamedTemporaryFile() as intact:
            _salvage(file, intact)
            _replace_database(url, Path(intact.name), yes=yes, is_salvaged=True)
    else:
        _replace_database(url, file, yes=yes, is_salvaged=False)


def _require_stopped(url: str) -> None:
    job_restore.require_stopped(
        url,
        system_clock,
        on_wait=lambda: typer.echo("Checking that the bot has stopped…"),
    )


def _salvage(file: Path, intact: IO[bytes]) -> None:
    with limited(file.stat().st_size):
        losses = salvage_archive(file, intact)
    intact.flush()
    typer.echo("\n  ".join(["The backup is damaged:", *losses]))
    rows = archives.read_manifest(Path(intact.name)).rows
    typer.echo(f"What is intact: {row_summary(rows)}")


def _replace_database(url: str, file: Path, *, yes: bool, is_salvaged: bool) -> None:
    typer.echo(
        "This will replace all groups in the database. Anyone deleted since the "
        "backup will be restored too."
    )
    if not (yes or typer.confirm("Restore this backup?")):
        typer.echo("Nothing was changed.")
        return
    _require_stopped(url)  # again, as the question may have waited
    step = f"restore-{system_clock():%H%M%S%f}"
    folder = load_without_slack().chosen_backup_folder
    if safety_copy := backups.back_up_before(step, url, system_clock, folder):
        typer.echo(
            f"The previous data has been saved in {safety_copy}: "
            f"{row_summary(archives.read_manifest(safety_copy).rows)} Delete that file "
            "once you no longer need it."
        )
    job_restore.restore(url, system_clock, file, is_salvaged=is_salvaged)
    typer.echo(f"Backup restored. {_next_step()}")


def _next_step() -> str:
    """Say whether the bot can start, as custom templates are not part of a backup."""
    try:
        custom_templates.load(load_templates_folder())
    except ConvenorError as error:
        return (
            f"The bot can't start yet.\n{error}\n"
            "Put your white paper templates back, or remove CONVENOR_TEMPLATES from "
            ".env to use the built-in ones."
        )
    return "You can start the bot again."


def row_summary(rows: Mapping[str, int]) -> str:
    counts = ", ".join(
        f"{word} {rows.get(name, 0)}" for name, word in _TABLE_LABELS.items()
    )
    return f"{counts}; {sum(rows.values())} rows in total."
