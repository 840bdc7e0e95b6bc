"""`convenor report`: the figures of a year without Slack."""

from pathlib import Path
from typing import Annotated

import typer

from bot.cli.opening import DatabaseUrl, Group, echo, group_in, write_all
from bot.domain.clock import system_clock
from bot.services import reports
from templates import reports as views


def report_command(
    *,
    year: Annotated[
        int | None, typer.Option(help="The year; without it the present one.")
    ] = None,
    output: Annotated[Path, typer.Option(help="Folder to write into.")] = Path(),
    database_url: DatabaseUrl = None,
    sig: Group = None,
) -> None:
    """Print the figures of a year and write them as a table and a chart."""
    typed = "" if year is None else str(year)
    with group_in(database_url, sig) as (database, chosen):
        report = reports.read_for(database, system_clock, sig=chosen, year=typed)
    typer.echo(views.plain_text(report), nl=False)
    if not report.is_empty:
        files = views.files(report)
        echo(write_all(output, {each.name: each.content for each in files.made}))
        if files.trouble:
            typer.echo(files.trouble)
