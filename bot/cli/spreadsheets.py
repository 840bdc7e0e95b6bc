"""`convenor import`: any table of practices, actions, members or dates."""

from functools import partial

import typer

from bot import spreadsheets, workbooks
from bot.domain.clock import system_clock
from bot.domain.spreadsheets.columns import Kind, Told
from bot.services import sigs
from bot.services.spreadsheets import for_operator
from storage.database import Database
from templates import spreadsheets as views


def take_in(
    database: Database,
    data: bytes,
    *,
    sponsor: str | None,
    yes: bool,
    sig_id: int | None,
    encoding: str | None,
    kind: Kind | None = None,
) -> None:
    """Show what would become of each row, ask, and save."""
    sheets = workbooks.sheets(data, encoding)
    who = for_operator(database, sigs.only(database, sig_id), sponsor)
    take = partial(
        spreadsheets.take,
        database,
        system_clock,
        who,
        sheets,
        told=Told(kind) if kind else None,
    )
    report = take()
    typer.echo(views.plain_text(report))
    if report.taken and (yes or typer.confirm("Save?")):
        typer.echo(views.saved(take(is_saved=True)))
    else:
        typer.echo("Nothing was imported.")
