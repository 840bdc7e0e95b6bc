"""`convenor report`: a year's statistics."""

from pathlib import Path
from typing import Annotated

import typer

from bot.cli.common import echo, open_group, write_all
from bot.cli.options import DatabaseUrl, GroupOption
from bot.domain.common.clock import system_clock
from bot.services.overview import reports
from templates.overview import reports as report_views


def report_command(
    *,
    year: Annotated[int | None, typer.Option(help="Default: the current year.")] = None,
    output: Annotated[Path, typer.Option(help="The output folder.")] = Path(),
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Print a year's statistics and save the annual report, a table and a chart."""
    year_text = "" if year is None else str(year)
    with open_group(database_url, sig) as (database, group):
        report = reports.read_for(database, system_clock, sig=group, year=year_text)
    typer.echo(report_views.plain_text(report), nl=False)
    if not report.is_empty:
        files = report_views.files(report)
        echo(write_all(output, {file.name: file.content for file in files.files}))
        typer.echo(report_views.CAUTION)
        if files.warning:
            typer.echo(files.warning)
