"""`convenor doctor`: checks the installation and says how to fix problems."""

import errno
import logging
import socket
import sys
from collections.abc import Iterable, Iterator
from http import HTTPStatus
from itertools import tee
from typing import Annotated
from urllib.error import HTTPError
from urllib.request import urlopen
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

import typer

from bot import settings as bot_settings
from bot.cli import extras
from bot.cli.checks import CheckResult, running_bot_problems
from bot.cli.data_checks import check_all_backups, check_database
from bot.cli.live import command as live_command
from bot.cli.mail_checks import check_mail
from bot.cli.search_checks import check_search_model
from bot.cli.slack_checks import check_clock, check_slack, check_workspaces
from bot.domain.common.errors import ConvenorError
from bot.domain.meetings.calendars import parse_email_address
from bot.settings import Settings, SettingsError
from bot.slack import workspaces
from templates.whitepaper.documents.customising import custom_templates

_PUBLIC_URL_SECONDS = 10
_ZONES = ("Europe/Brussels", "Europe/Tallinn", "Europe/Lisbon")


def doctor(
    *,
    mail_to: Annotated[
        str | None,
        typer.Option(
            metavar="ADDRESS",
            help="Ask the mail server whether it accepts this address; send nothing.",
        ),
    ] = None,
    live: Annotated[
        bool,
        typer.Option("--live", help="Then try messages, files and forms in Slack."),
    ] = False,
    user: Annotated[
        str, typer.Option(metavar="ID", help="For --live: your own member ID.")
    ] = "",
    workspace: Annotated[
        str, typer.Option(metavar="ID", help="For --live, with several workspaces.")
    ] = "",
    yes: Annotated[
        bool, typer.Option("--yes", help="For --live: agree without being asked.")
    ] = False,
) -> None:
    """Check tokens, permissions, channel, database, backups, mail, port and clock."""
    recipient = parse_email_address(mail_to) if mail_to else None
    if (user or workspace or yes) and not live:
        raise SettingsError("--user, --workspace and --yes need --live.")
    checks, results = tee(run_checks(mail_to=recipient))
    failed = report(checks)
    if live and failed:
        typer.echo("\nThe live check will start once these checks pass.")
    elif live:
        failed = live_command.run(
            bot_settings.load(), report, user=user, workspace=workspace, has_consent=yes
        )
    if failed:
        command = "doctor --live" if live else "doctor"
        typer.echo(f"\n{failed} to fix. Run convenor {command} again afterwards.")
        raise typer.Exit(1)
    if any(result.is_untested for result in results):
        typer.echo("\nNothing failed, but the check marked ? couldn't be made.")
        return
    if running_bot_problems(bot_settings.load()) is not None:
        typer.echo("\nAll checks passed.")
        return
    # If the virtual environment is not activated, the bare name is not on the PATH.
    program = sys.argv[0] if sys.argv[0].endswith("/convenor") else "convenor"
    typer.echo(f"\nAll checks passed. Start the bot with: {program} run")


def report(results: Iterable[CheckResult]) -> int:
    """Run checks and print their results; return how many failed."""
    # The SDK would log the same errors that the checks explain.
    logging.getLogger("slack_sdk").setLevel(logging.CRITICAL)
    failed = 0
    for result in results:
        if result.is_untested:
            typer.echo(f"? {result.name}")
        elif result.advice is None:
            typer.echo(f"✓ {result.name}")
        else:
            typer.echo(f"✗ {result.name}\n    {result.advice}")
            failed += 1
    return failed


def run_checks(*, mail_to: str | None = None) -> Iterator[CheckResult]:
    """Run the checks, skipping those that depend on a failed one."""
    yield _check_time_zones()
    try:
        settings = bot_settings.load()
    except SettingsError as error:
        yield CheckResult("Settings", str(error))
        return
    yield CheckResult("Settings")
    yield from _check_templates(settings)
    yield (database := check_database(settings))
    yield from check_all_backups(settings, has_database=database.advice is None)
    yield check_port(settings)
    yield from check_mail(settings, mail_to)
    yield from _check_public_url(settings)
    yield from check_clock(settings)
    if token := settings.slack_bot_token:
        slack = workspaces.client(settings, token.get_secret_value())
        yield from check_slack(settings, slack, has_database=database.advice is None)
    elif database.advice is None:
        yield from check_workspaces(settings)
    yield check_search_model(settings.convenor_search_model)
    for extra, feature in extras.missing().items():
        yield CheckResult(
            f"{feature} are off (optional; {extras.install_command(extra)})"
        )


def _check_templates(settings: Settings) -> Iterator[CheckResult]:
    """Check the group's custom templates, if any."""
    folder = settings.convenor_templates
    if folder is None:
        return
    try:
        custom = custom_templates.load(folder)
    except ConvenorError as error:
        yield CheckResult("White paper templates", str(error))
        return
    names = ", ".join(custom.names) or "none in the folder"
    yield CheckResult(f"White paper templates ({names})")


def _check_public_url(settings: Settings) -> Iterator[CheckResult]:
    """Check that links in emails reach the bot, if email is configured."""
    url = settings.convenor_url
    if settings.mail_server is None:
        return
    if url is None:
        yield CheckResult("Replies by email are off (optional; set CONVENOR_URL)")
        return
    try:
        urlopen(f"{url}/answer/test", timeout=_PUBLIC_URL_SECONDS).close()  # noqa: S310 - the setting is checked
        status = 200
    except HTTPError as error:
        with error:
            status = error.code
    except OSError:
        status = HTTPStatus.BAD_GATEWAY
    if status >= HTTPStatus.BAD_GATEWAY:
        yield CheckResult(
            f"Public address {url} isn't responding: check again while the bot is "
            "running"
        )
        return
    advice = f"Your web server must forward {url}/answer/ to HOST and PORT."
    yield CheckResult(
        f"Public address {url}", None if status == HTTPStatus.GONE else advice
    )


def _check_time_zones() -> CheckResult:
    try:
        for zone in _ZONES:
            ZoneInfo(zone)
    except ZoneInfoNotFoundError as error:
        return CheckResult("Time zone data", f"{error}. Install it: pip install tzdata")
    return CheckResult("Time zone data")


def check_port(settings: Settings) -> CheckResult:
    """Check that the port is free, or already used by Convenor."""
    name = f"Port {settings.port}"
    try:
        socket.create_server((settings.host, settings.port)).close()
    except OSError as error:
        if error.errno != errno.EADDRINUSE:
            advice = f"Can't listen on {settings.host}. Check HOST and PORT in .env."
            return CheckResult(name, advice)
        if running_bot_problems(settings) is not None:
            return CheckResult(f"{name} (Convenor is already running there)")
        return CheckResult(
            name, "Another program is using it. Set another PORT in .env."
        )
    return CheckResult(name)
