"""`convenor doctor`: checks the installation and says how to fix problems."""

import errno
import logging
import socket
import sys
import tempfile
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import closing
from datetime import timedelta
from http import HTTPStatus
from itertools import tee
from pathlib import Path
from typing import Annotated
from urllib.error import HTTPError
from urllib.request import urlopen
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

import typer
from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot import settings as bot_settings
from bot.cli import extras
from bot.cli.checks import CheckResult, error_page_advice, running_bot_problems
from bot.cli.live import command as live_command
from bot.cli.mail_checks import check_mail
from bot.cli.search_checks import check_search_model
from bot.cli.socket_checks import check_socket
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError
from bot.domain.group.models import SigState
from bot.domain.meetings.calendars import parse_email_address
from bot.jobs import clocks
from bot.services.overview import backups
from bot.settings import Settings, SettingsError
from bot.slack import errors, scopes, workspaces
from bot.slack.oauth import OAuthWorkspaces
from storage import migrate
from storage.common.database import open_database
from storage.common.heartbeat import BackupStatus
from storage.group import sigs as sig_rows
from templates.whitepaper.documents import custom_templates

# Slack refuses signatures that are older than five minutes.
_MAX_SKEW = timedelta(minutes=2)
_SET_CLOCK = "Correct it, for example with: sudo timedatectl set-ntp true."
# OpenSSL's codes for a certificate that is not valid yet, or has expired.
_CERTIFICATE_DATE_ERRORS = {9, 10}
_PUBLIC_URL_SECONDS = 10
_REINSTALL = (
    "The app has been uninstalled or the workspace is deactivated. Reinstall the app "
    "(OAuth & Permissions) and copy its new token. Messages are held until then."
)
_ASK_ADMIN = "Ask a workspace admin for details."
_BAD_APP_TOKEN = errors.WRONG_TOKEN | {"missing_scope"}
_TOKEN_REJECTED = errors.UNINSTALLED | errors.WRONG_TOKEN
_SLACK_ERRORS = (SlackApiError, *errors.CALL_ERRORS)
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
    yield check_backups(settings, has_database=database.advice is None)
    yield check_port(settings)
    yield from check_mail(settings, mail_to)
    yield from _check_public_url(settings)
    yield from _check_clock(settings)
    if token := settings.slack_bot_token:
        slack = workspaces.client(settings, token.get_secret_value())
        yield from _check_slack(settings, slack, has_database=database.advice is None)
    elif database.advice is None:
        yield from _check_workspaces(settings)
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


def _check_workspaces(settings: Settings) -> Iterator[CheckResult]:
    """Check the token of each workspace that has installed the app."""
    address = f"{settings.convenor_url}/slack/install"
    yield CheckResult(f"Workspaces can install the app at {address}")
    if token := settings.slack_app_token:
        yield from _check_socket_mode(settings, token.get_secret_value())
    if not migrate.is_current(settings.database_url):
        return
    with closing(open_database(settings.database_url)) as database:
        registry = OAuthWorkspaces(settings, database, system_clock)
        for row in registry.installations():
            name = f"Workspace {row.team_id} ({row.name})"
            advice = None
            try:
                if workspace := registry.of(row.team_id):
                    workspace.client.auth_test()
                else:
                    name += (
                        " has removed the app; its data will be deleted on "
                        f"{row.due_at:%Y-%m-%d}"
                    )
            except SettingsError as error:
                advice = str(error)
            except _SLACK_ERRORS as error:
                hint = (
                    "If this persists while the bot is running, ask a workspace "
                    f"admin to open {address}"
                )
                advice = _advice_for(error, _TOKEN_REJECTED, hint)
            yield CheckResult(name, advice)


def check_tokens(settings: Settings) -> Iterator[CheckResult]:
    """Check only that Slack accepts the tokens of a single workspace."""
    if token := settings.slack_bot_token:
        try:
            workspaces.client(settings, token.get_secret_value()).auth_test()
        except errors.CALL_ERRORS as error:
            yield _bot_token_failure(settings, error)
        else:
            yield CheckResult("Bot token")
    if token := settings.slack_app_token:
        result, _ = _check_app_token(settings, token.get_secret_value())
        yield result


def _bot_token_failure(settings: Settings, error: Exception) -> CheckResult:
    if isinstance(error, SlackApiError):
        advice = "Copy the Bot User OAuth Token (xoxb-) again."
        return CheckResult("Bot token", _advice_for(error, errors.WRONG_TOKEN, advice))
    advice = f"{settings.slack_api_url}: {_connection_advice(error)}"
    return CheckResult("Bot token", advice)


def _check_slack(
    settings: Settings, client: WebClient, *, has_database: bool
) -> Iterator[CheckResult]:
    try:
        response = client.auth_test()
    except errors.CALL_ERRORS as error:
        yield _bot_token_failure(settings, error)
        return
    yield CheckResult(
        f"Bot token (workspace {response.get('team') or response['team_id']})"
    )
    headers = {name.lower(): value for name, value in response.headers.items()}
    yield from _check_scopes(headers)
    if token := settings.slack_app_token:
        yield from _check_socket_mode(settings, token.get_secret_value())
    channels = _channels(settings, response["team_id"], has_database=has_database)
    for channel in channels:
        yield _check_channel(client, channel)
    if settings.convenor_channel:
        for chair in settings.convenor_chairs:
            yield _check_chair(client, chair)
    elif not channels:
        yield CheckResult(
            "Channel (none found: to start a group, a workspace admin or owner can "
            "type /sig setup in Slack)"
        )


def _channels(settings: Settings, team_id: str, *, has_database: bool) -> list[str]:
    """Return the configured channel and those of the workspace's groups."""
    channels = {settings.convenor_channel}
    if has_database and migrate.is_current(settings.database_url):
        with (
            closing(open_database(settings.database_url)) as database,
            database.read() as session,
        ):
            groups = sig_rows.of_team(session, team_id)
        # A group that has ended must not fail the check while others are working.
        active = [group for group in groups if group.state is SigState.ACTIVE]
        channels |= {group.channel_id for group in active or groups}
    return sorted(filter(None, channels))


def _check_chair(client: WebClient, chair: str) -> CheckResult:
    name = f"Chair {chair}"
    try:
        user = client.users_info(user=chair)["user"]
    except _SLACK_ERRORS as error:
        advice = (
            "No user has this ID. In Slack, open the profile, click the three dots "
            "and select Copy member ID."
        )
        return CheckResult(name, _advice_for(error, {"user_not_found"}, advice))
    if user.get("deleted"):
        return CheckResult(name, "This account is deactivated. Choose another chair.")
    if user.get("is_bot") or user.get("is_restricted"):
        return CheckResult(
            name, "This is a bot or a guest. The chair must be a full member."
        )
    return CheckResult(name)


def _check_channel(client: WebClient, channel: str) -> CheckResult:
    name = f"Channel {channel}"
    try:
        info = client.conversations_info(channel=channel)["channel"]
    except _SLACK_ERRORS as error:
        advice = "Check the ID and make sure the bot is in the channel."
        return CheckResult(name, _advice_for(error, {"channel_not_found"}, advice))
    title = info.get("name", channel)
    if info.get("is_archived"):
        return CheckResult(name, f"#{title} is archived. Choose another one.")
    if not info.get("is_member"):
        advice = f"The bot isn't in #{title} yet. Type /invite @Convenor there."
        return CheckResult(name, advice)
    return CheckResult(f"{name} (#{title})")


def _check_socket_mode(settings: Settings, token: str) -> Iterator[CheckResult]:
    result, url = _check_app_token(settings, token)
    yield result
    if url is not None:
        yield check_socket(settings, app_token=token, url=url)


def _check_app_token(settings: Settings, token: str) -> tuple[CheckResult, str | None]:
    """Return the result, and the WebSocket URL if Slack has issued one."""
    name = "App-level token for Socket Mode"
    try:
        response = workspaces.client(settings).apps_connections_open(app_token=token)
    except _SLACK_ERRORS as error:
        advice = "It needs the permission connections:write (Basic Information)."
        return CheckResult(name, _advice_for(error, _BAD_APP_TOKEN, advice)), None
    return CheckResult(name), response["url"]


def _advice_for(error: Exception, codes: Collection[str], advice: str) -> str:
    """Return ``advice`` if Slack's error is one of ``codes``, else general advice."""
    if not isinstance(error, SlackApiError):
        return _connection_advice(error)
    if errors.is_error_page(error):
        return error_page_advice(error.response.api_url, error.response.status_code)
    refusal = errors.classify(error)
    if refusal.code in codes:
        hint = advice
    elif refusal.code in errors.UNINSTALLED:
        hint = _REINSTALL
    else:
        hint = "Try again in a minute." if refusal.is_temporary else _ASK_ADMIN
    return f"Slack returned {refusal.code}. {hint}"


def _connection_advice(error: Exception) -> str:
    reason = getattr(error, "reason", None) or type(error).__name__
    if getattr(reason, "verify_code", None) in _CERTIFICATE_DATE_ERRORS:
        return (
            "Slack's certificate isn't valid on this machine's date, "
            f"{system_clock():%Y-%m-%d}, so the system clock is probably wrong. "
            f"{_SET_CLOCK} {clocks.PAUSED} until then."
        )
    return (
        f"Slack isn't responding: {reason}. Is this machine online? If it is, check "
        "the firewall and HTTPS_PROXY; see docs/install.md."
    )


def _check_scopes(headers: Mapping[str, str]) -> Iterator[CheckResult]:
    granted = {name.strip() for name in headers.get("x-oauth-scopes", "").split(",")}
    if granted == {""}:
        yield CheckResult("Permissions (not reported by this server)")
        return
    for scope, reason in scopes.REQUIRED.items():
        advice = (
            f"Needed for {reason}. Add it under OAuth & Permissions and reinstall the "
            "app."
        )
        yield CheckResult(f"Permission {scope}", None if scope in granted else advice)
    for scope, reason in scopes.OPTIONAL.items():
        if scope not in granted:
            yield CheckResult(f"Permission {scope} is off (optional: {reason})")


def _check_clock(settings: Settings) -> Iterator[CheckResult]:
    """Compare the clock with Slack's; the token check reports an unreachable Slack."""
    headers = clocks.fetch_headers(workspaces.client(settings))
    if headers is None:
        return
    slack_time = clocks.slack_time(headers)
    if slack_time is None:
        yield CheckResult("Clock (not reported by this server)")
        return
    offset = system_clock() - slack_time
    if abs(offset) <= _MAX_SKEW:
        yield CheckResult("Clock")
        return
    advice = f"The system clock is {clocks.describe(offset)}. {_SET_CLOCK}"
    if abs(offset) > clocks.TOLERANCE:
        advice += f" {clocks.PAUSED} until then."
    yield CheckResult("Clock", advice)


def _check_time_zones() -> CheckResult:
    try:
        for zone in _ZONES:
            ZoneInfo(zone)
    except ZoneInfoNotFoundError as error:
        return CheckResult("Time zone data", f"{error}. Install it: pip install tzdata")
    return CheckResult("Time zone data")


def check_database(settings: Settings) -> CheckResult:
    try:
        current = migrate.is_current(settings.database_url)
    except ConvenorError as error:
        return CheckResult("Database", str(error))
    note = "" if current else " (convenor run will upgrade it)"
    return CheckResult(f"Database{note}")


def check_backups(settings: Settings, *, has_database: bool) -> CheckResult:
    """Check that the folder is writable and that the last nightly backup succeeded."""
    folder = settings.backup_folder
    status = BackupStatus()
    if folder is None:
        return CheckResult("Nightly backups are off (CONVENOR_BACKUPS=off)")
    if has_database and migrate.is_current(settings.database_url):
        with closing(open_database(settings.database_url)) as database:
            status = backups.status(database)
    last = f"{status.last_good:%Y-%m-%d %H:%M} UTC" if status.last_good else "none yet"
    name = f"Nightly backups in {folder.absolute()} (last: {last})"
    if reason := _why_unwritable(folder.absolute()):
        advice = "Fix this, or set CONVENOR_BACKUPS to another folder."
        return CheckResult(name, f"The folder isn't writable: {reason}. {advice}")
    if status.error:
        advice = "The bot will try again every hour and whenever it starts."
        return CheckResult(name, f"The last one failed: {status.error} {advice}")
    return CheckResult(name)


def _why_unwritable(folder: Path) -> str | None:
    """Try to write to the folder, or to its nearest existing parent."""
    try:
        nearest = next(path for path in (folder, *folder.parents) if path.exists())
        tempfile.TemporaryFile(dir=nearest).close()
    except OSError as error:
        return (error.strerror or type(error).__name__).lower()
    return None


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
