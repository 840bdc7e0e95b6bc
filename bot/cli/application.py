"""The `convenor` program: its commands, options and error handling."""

import errno
import gc
import logging
import pkgutil
from importlib import metadata
from typing import Annotated, Any

import typer
from typer.core import TyperGroup
from typer.main import get_group

from bot.cli.environment import export_library_settings
from bot.cli.extras import install_command
from bot.domain.common.errors import (
    ConvenorError,
    ImportRejectedError,
    NotInstalledError,
)

# Location and help line of each command. Only the requested one is imported.
_COMMANDS = {
    "init": ("init:init", "Connect Convenor to Slack: create the app, write .env."),
    "run": ("run:run", "Run the bot until it is stopped."),
    "demo": (
        "demo:demo",
        "Try Convenor in a local, simulated Slack with a sample group.",
    ),
    "doctor": ("doctor:doctor", "Check tokens, permissions, database and clock."),
    "import": ("data:import_command", "Import a group, form, spreadsheet or document."),
    "export": ("data:export_command", "Export the group to a folder."),
    "migrate": ("migrate:migrate_command", "Upgrade the database to this version."),
    "backup": ("backups:backup", "Back up the whole database to a file."),
    "restore": ("backups:restore", "Replace the database with a backup."),
    "erase": ("maintenance:erase", "Delete a group and all its data."),
    "retention": (
        "maintenance:retention",
        "Delete data whose retention period has ended.",
    ),
    "site": ("site:site", "Export approved public content as a website."),
    "search": ("search:search_command", "Search the group's records."),
    "model": ("search:model_commands", "Download the model for search by meaning."),
    "report": (
        "reports:report_command",
        "Print a year's statistics and save the report's files.",
    ),
    "whitepaper": ("whitepaper:commands", "Draft the white paper and import edits."),
    "meeting": ("meetings:commands", "Create minutes from a file of notes."),
    "practice": ("forms:commands", "Collect practices from people outside Slack."),
}
_DISK_ERRORS = {errno.ENOSPC, errno.EDQUOT, errno.EROFS, errno.EIO}
# Plain help, because Typer's Rich layout shows a switch as if it took a <bool>.
_HELP_MARKUP = None


class _CommandGroup(TyperGroup):
    """Prints expected errors without a traceback and exits with status 1."""

    def resolve_command(self, ctx: Any, args: list[str]) -> Any:
        """Import the requested command."""
        if args[0] in _COMMANDS:
            self.add_command(_load_command(args[0]))
        return super().resolve_command(ctx, args)

    def invoke(self, ctx: Any) -> Any:
        try:
            return super().invoke(ctx)
        except ConvenorError as error:
            typer.echo(f"convenor: {error}", err=True)
            for detail in _error_details(error):
                typer.echo(f"  {detail}", err=True)
            raise typer.Exit(1) from None
        except MemoryError:
            typer.echo("convenor: There isn't enough memory to do this.", err=True)
            raise typer.Exit(1) from None
        except OSError as error:
            if error.filename is None and error.errno not in _DISK_ERRORS:
                raise
            target = error.filename or "The disk"
            typer.echo(f"convenor: {target} can't be used: {error.strerror}.", err=True)
            raise typer.Exit(1) from None


def _load_command(name: str) -> Any:
    command = pkgutil.resolve_name(f"{__package__}.{_COMMANDS[name][0]}")
    if not gc.isenabled():
        gc.freeze()
        gc.enable()
    holder = typer.Typer(rich_markup_mode=_HELP_MARKUP)
    if isinstance(command, typer.Typer):
        holder.add_typer(command, name=name)
    else:
        holder.command(name)(command)
    return get_group(holder).commands[name]


def _error_details(error: Exception) -> tuple[str, ...]:
    if isinstance(error, ImportRejectedError):
        return tuple(problem for problem in error.problems if problem != str(error))
    if isinstance(error, NotInstalledError):
        return (install_command(error.extra),)
    return ()


app = typer.Typer(
    name="convenor",
    cls=_CommandGroup,
    no_args_is_help=True,
    add_completion=False,
    pretty_exceptions_enable=False,
    rich_markup_mode=_HELP_MARKUP,
)
for _name, (_, _help) in _COMMANDS.items():
    app.command(_name, short_help=_help)(lambda: None)


def _show_version(requested: bool) -> None:  # noqa: FBT001 - typer's way
    if requested:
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
    export_library_settings()
    app()
