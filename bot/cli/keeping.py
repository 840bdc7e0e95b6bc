"""`convenor backup`, `restore`, `retention` and `erase`: what is kept, and what not."""

from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from typing import Annotated

import typer

from bot.cli.opening import DatabaseUrl, Yes, opened
from bot.domain.clock import system_clock
from bot.domain.errors import ConvenorError, NotFoundError
from bot.services import backups, privacy
from bot.settings import load_database_url, load_without_slack
from storage import archives, migrate, sigs
from storage.database import open_database

_Archive = Annotated[Path, typer.Argument(help="For example backup.zip.")]
_SHOWN = {
    "sig": "groups",
    "person": "people",
    "practice": "practices",
    "meeting": "meetings",
    "action_item": "action items",
    "edition": "editions",
}


def backup(file: _Archive, *, database_url: DatabaseUrl = None) -> None:
    """Write the whole database into a file, also while the bot runs."""
    url = load_database_url(database_url)
    if migrate.present(url) is None:
        raise NotFoundError("There is no database here yet, so nothing to back up.")
    if file.exists():
        archives.about(file)  # nothing but a backup is written over
    with closing(open_database(url)) as database:
        backups.write(database, system_clock, file)
    typer.echo(f"{file}: {_counted(archives.about(file).rows)}")


def restore(
    file: _Archive, *, yes: Yes = False, database_url: DatabaseUrl = None
) -> None:
    """Put a backup in the place of the database. Stop the bot first."""
    url, said = load_database_url(database_url), archives.about(file)
    typer.echo(f"{file}, made {said.made_at or 'as an export'}: {_counted(said.rows)}")
    typer.echo(
        "It takes the place of all groups here. Whoever was deleted since is back."
    )
    if not (yes or typer.confirm("Is the bot stopped, and shall I restore it?")):
        typer.echo("Nothing was changed.")
        return
    step = f"restore-{system_clock():%H%M%S%f}"
    folder = load_without_slack().chosen_backup_folder
    if kept := backups.before(step, url, system_clock, folder):
        typer.echo(f"What was here is in {kept}: {_counted(archives.about(kept).rows)}")
    backups.restore(url, system_clock, file)
    typer.echo("Restored. Start the bot again.")


def take_in(url: str, file: Path) -> None:
    """Import everything of a group, which needs a database without any."""
    said = archives.about(file)
    if migrate.present(url):
        with opened(url) as database, database.read() as session:
            if sigs.all_sigs(session):
                advice = "To add a group to others, import its convenor.json."
                raise ConvenorError(f"{file} needs an empty database. {advice}")
    archives.load(url, file)
    typer.echo(f"Imported {_counted(said.rows)}")


def sweep(
    *,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only count.")] = False,
    database_url: DatabaseUrl = None,
) -> None:
    """Delete what has been kept long enough, as the bot does each night."""
    keeping = load_without_slack().keeping
    do = privacy.over if dry_run else privacy.sweep
    with opened(database_url) as database:
        for sig, counts in do(database, system_clock, keeping).items():
            typer.echo(f"{sig.name}, {'would be ' if dry_run else ''}deleted:")
            for each, number in counts.items():
                typer.echo(f"  {each.word}, after {keeping.days[each]} days: {number}")


def erase(
    group: Annotated[str, typer.Argument(help="Its number or its name.")],
    *,
    yes: Yes = False,
    database_url: DatabaseUrl = None,
) -> None:
    """Delete a group with all that belongs to it, after showing what that is."""
    with opened(database_url) as database:
        with database.read() as session:
            known = sigs.all_sigs(session)
        meant = [each for each in known if group in {str(each.id), each.name}]
        if len(meant) != 1:
            listed = ", ".join(f"{each.id} ({each.name})" for each in known) or "none"
            raise NotFoundError(
                f"Please give the number of a group. There are: {listed}"
            )
        (sig,) = meant
        typer.echo(f"{sig.name}: {_counted(privacy.rows_of(database, sig))}")
        typer.echo("Messages in Slack, backups and people of other groups stay.")
        typer.echo(f"To keep a copy: convenor export DIR --everything --sig {sig.id}")
        if not (yes or typer.confirm("Delete it for good?")):
            typer.echo("Nothing was deleted.")
            return
        privacy.erase_group(database, sig)
    typer.echo("Deleted. If CONVENOR_CHANNEL names its channel, take that out of .env.")


def _counted(rows: Mapping[str, int]) -> str:
    listed = ", ".join(f"{word} {rows.get(name, 0)}" for name, word in _SHOWN.items())
    return f"{listed}; {sum(rows.values())} rows in all."
