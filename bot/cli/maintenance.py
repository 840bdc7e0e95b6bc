"""`convenor retention` and `erase`."""

from typing import Annotated

import typer

from bot.cli.backups import row_summary
from bot.cli.common import current_database
from bot.cli.data_checks import check_other_backups
from bot.cli.options import DatabaseUrl, YesOption
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import NotFoundError
from bot.services.overview import privacy
from bot.settings import load_database_url, load_without_slack
from storage.group import sigs as sig_rows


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
        typer.echo(f"{sig.name}: {row_summary(privacy.row_counts(database, sig))}")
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
    folder = load_without_slack().backup_folder
    for result in check_other_backups(load_database_url(database_url), folder):
        typer.echo(result.advice or result.name)
