"""`convenor backup`, `restore`, `retention` and `erase`."""

from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from typing import Annotated

import typer

from bot.cli.common import DatabaseUrl, YesOption, current_database
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError, NotFoundError
from bot.jobs import restore as job_restore
from bot.sandbox import limited
from bot.services.overview import backups, privacy
from bot.settings import load_database_url, load_without_slack
from storage import migrate
from storage.common import archives
from storage.common.database import open_database
from storage.group import sigs as sig_rows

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
    """Back up the whole database to a file. The bot can keep running."""
    url = load_database_url(database_url)
    if migrate.present(url) is None:
        raise NotFoundError("There is no database to back up yet.")
    if file.exists():
        archives.read_manifest(file)  # only overwrite a file that is itself a backup
    with closing(open_database(url)) as database:
        backups.write(database, system_clock, file)
    typer.echo(f"{file}: {_row_summary(archives.read_manifest(file).rows)}")


def restore(
    file: _Archive, *, yes: YesOption = False, database_url: DatabaseUrl = None
) -> None:
    """Replace the database with a backup. Stop the bot first."""
    url = load_database_url(database_url)
    manifest = archives.read_manifest(file)
    typer.echo(
        f"{file}, created {manifest.made_at or 'as an export'}: "
        f"{_row_summary(manifest.rows)}"
    )
    typer.echo(
        "This will replace all groups in the database. Anyone deleted since the "
        "backup will be restored too."
    )
    if not (yes or typer.confirm("Restore this backup?")):
        typer.echo("Nothing was changed.")
        return
    job_restore.require_stopped(
        url,
        system_clock,
        on_wait=lambda: typer.echo("Checking that the bot has stopped…"),
    )
    step = f"restore-{system_clock():%H%M%S%f}"
    folder = load_without_slack().chosen_backup_folder
    if safety_copy := backups.back_up_before(step, url, system_clock, folder):
        typer.echo(
            f"The previous data has been saved in {safety_copy}: "
            f"{_row_summary(archives.read_manifest(safety_copy).rows)}"
        )
    job_restore.restore(url, system_clock, file)
    typer.echo("Backup restored. You can start the bot again.")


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
    with limited(file.stat().st_size):
        archives.load(url, file)
    typer.echo(f"Imported {_row_summary(manifest.rows)}")


def retention(
    *,
    dry_run: Annotated[
        bool, typer.Option("--dry-run", help="Only count; delete nothing.")
    ] = False,
    database_url: DatabaseUrl = None,
) -> None:
    """Delete data whose retention period has ended, as the bot does every night."""
    policy = load_without_slack().keeping
    apply_policy = privacy.count_expired if dry_run else privacy.delete_expired
    with current_database(database_url) as database:
        for sig, counts in apply_policy(database, system_clock, policy).items():
            typer.echo(f"{sig.name}, {'would be ' if dry_run else ''}deleted:")
            for category, number in counts.items():
                typer.echo(
                    f"  {category.word}, after {policy.days[category]} days: {number}"
                )


def erase(
    group: Annotated[str, typer.Argument(help="The group's number or name.")],
    *,
    yes: YesOption = False,
    database_url: DatabaseUrl = None,
) -> None:
    """Delete a group and all its data, after showing a summary."""
    with current_database(database_url) as database:
        with database.read() as session:
            groups = sig_rows.all_sigs(session)
        matches = [sig for sig in groups if group in {str(sig.id), sig.name}]
        if len(matches) != 1:
            available = ", ".join(f"{sig.id} ({sig.name})" for sig in groups) or "none"
            raise NotFoundError(
                f"Please enter a group's number. Available groups: {available}"
            )
        (sig,) = matches
        typer.echo(f"{sig.name}: {_row_summary(privacy.row_counts(database, sig))}")
        typer.echo(
            "Slack messages, backups and members of other groups won't be deleted."
        )
        typer.echo(f"To keep a copy: convenor export DIR --everything --sig {sig.id}")
        if not (yes or typer.confirm("Delete it permanently?")):
            typer.echo("Nothing was deleted.")
            return
        privacy.erase_group(database, sig)
    typer.echo(
        "Group deleted. If CONVENOR_CHANNEL is set to its channel, remove it from .env."
    )


def _row_summary(rows: Mapping[str, int]) -> str:
    counts = ", ".join(
        f"{word} {rows.get(name, 0)}" for name, word in _TABLE_LABELS.items()
    )
    return f"{counts}; {sum(rows.values())} rows in total."
