"""The command line: one file per group of commands."""

import errno
import gc
import logging
import pkgutil
from importlib import metadata
from typing import Annotated, Any

import typer
from typer.core import TyperGroup
from typer.main import get_group

from bot.cli.extras import how_to_add
from bot.domain.errors import ConvenorError, ImportRejectedError, NotInstalledError

# Where each is, and what the help says of it. Only the one that is asked for is loaded.
_COMMANDS = {
    "init": ("init:init", "Connect Convenor to Slack: create the app, write .env."),
    "run": ("run:run", "Run the bot until it is told to stop."),
    "demo": ("demo:demo", "Try everything here: a local Slack with a sample group."),
    "doctor": ("doctor:doctor", "Check tokens, permissions, database and clock."),
    "import": ("data:import_command", "Take a file into the database."),
    "export": ("data:export_command", "Write the group into a folder."),
    "migrate": ("data:migrate_command", "Bring the database up to date."),
    "backup": ("keeping:backup", "Write the whole database into a file."),
    "restore": ("keeping:restore", "Put a backup in the place of the database."),
    "erase": ("keeping:erase", "Delete a group with all that belongs to it."),
    "retention": ("keeping:sweep", "Delete what has been kept long enough."),
    "site": ("site:site", "Write what is public and agreed as web pages."),
    "report": ("reports:report_command", "Print the figures of a year."),
    "whitepaper": ("papers:commands", "The white paper without Slack."),
    "meeting": ("meetings:commands", "Minutes from a file of notes, without Slack."),
    "practice": ("forms:commands", "Practices from people without Slack."),
}
_DISK_ERRORS = {errno.ENOSPC, errno.EDQUOT, errno.EROFS, errno.EIO}


class _Readable(TyperGroup):
    """Tells a foreseen error without a trace, and ends with status 1."""

    def resolve_command(self, ctx: Any, args: list[str]) -> Any:
        """Load the command that is asked for."""
        if args[0] in _COMMANDS:
            self.add_command(_loaded(args[0]))
        return super().resolve_command(ctx, args)

    def invoke(self, ctx: Any) -> Any:
        """Run the command."""
        try:
            return super().invoke(ctx)
        except ConvenorError as error:
            for line in (f"convenor: {error}", *(f"  {each}" for each in _more(error))):
                typer.echo(line, err=True)
            raise typer.Exit(1) from None
        except OSError as error:
            if error.filename is None and error.errno not in _DISK_ERRORS:
                raise
            place = error.filename or "The disk"
            typer.echo(f"convenor: {place} cannot be used: {error.strerror}.", err=True)
            raise typer.Exit(1) from None


def _loaded(name: str) -> Any:
    found = pkgutil.resolve_name(f"{__name__}.{_COMMANDS[name][0]}")
    if not gc.isenabled():
        gc.freeze()
        gc.enable()
    holder = typer.Typer()
    if isinstance(found, typer.Typer):
        holder.add_typer(found, name=name)
    else:
        holder.command(name)(found)
    return get_group(holder).commands[name]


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
for _name, (_, _help) in _COMMANDS.items():
    app.command(_name, help=_help)(lambda: None)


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
