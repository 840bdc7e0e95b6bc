"""`convenor migrate`."""

import typer

from bot.cli.options import DatabaseUrl
from bot.domain.common.clock import system_clock
from bot.settings import load_database_url, load_without_slack
from storage import migrate
lazy from bot.services.overview import backups


def migrate_command(*, database_url: DatabaseUrl = None) -> None:
    """Upgrade the database to this version, or create it if there is none."""
    url = load_database_url(database_url)
    folder = load_without_slack().chosen_backup_folder
    state = "already up to date"
    if not migrate.is_current(url):
        if backup := backups.back_up_before("update", url, system_clock, folder):
            typer.echo(f"The previous data has been saved in {backup}.")
        migrate.upgrade(url)
        state = "now up to date"
    typer.echo(f"The database is {state} (schema {migrate.head()}).")
