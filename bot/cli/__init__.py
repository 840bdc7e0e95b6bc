"""The command line: one file per group of commands."""

import logging
from importlib import metadata
from typing import Annotated, Any

import typer
from typer.core import TyperGroup

from bot.cli import data, demo, doctor, forms, keeping, papers, reports, run, site
from bot.cli.extras import how_to_add
from bot.domain.errors import ConvenorError, ImportRejectedError, NotInstalledError
from bot.settings import SettingsError


class _Readable(TyperGroup):
    """Tells a foreseen error without a trace, and ends with status 1."""

    def invoke(self, ctx: Any) -> Any:
        """Run the command."""
        try:
            return super().invoke(ctx)
        except (ConvenorError, SettingsError) as error:
            for line in (f"convenor: {error}", *(f"  {each}" for each in _more(error))):
                typer.echo(line, err=True)
            raise typer.Exit(1) from None


def _more(error: Exception) -> tuple[str, ...]:
    if isinstance(error, ImportRejectedError):
        return tuple(each for each in error.problems if each != str(error))
    if isinstance(error, NotInstalledError):
        return (how_to_add(error.extra),)
    return ()


app = typer.Typer(
    name="convenor",
    cls=_Readable,
    no_args_is_help=True,
    add_completion=False,
    pretty_exceptions_enable=False,
)
for part in (run, demo, doctor, data, keeping, papers, site, reports, forms):
    part.register(app)


def _show_version(asked: bool) -> None:  # noqa: FBT001 - typer's way
    if asked:
        typer.echo(f"convenor {metadata.version('convenor')}")
        raise typer.Exit


@app.callback()
def _options(
    *,
    version: Annotated[
        bool,
        typer.Option(
            "--version", callback=_show_version, is_eager=True, help="Show the version."
        ),
    ] = False,
) -> None:
    """Convenor, the Slack bot that runs a special interest group."""


def main() -> None:
    """Run the command line."""
    logging.basicConfig(level=logging.WARNING, format="%(levelname)s %(message)s")
    app()
