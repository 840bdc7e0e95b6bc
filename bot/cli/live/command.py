"""Asks for consent, runs the live checks and prints their report."""

import platform
import re
from collections.abc import Callable, Iterable
from contextlib import closing
from importlib import metadata

import typer
from slack_sdk import WebClient

from bot.cli.checks import CheckResult
from bot.cli.common import current_database
from bot.cli.live import advice, examples
from bot.cli.live.round_trip import RoundTrip
from bot.domain.common.clock import system_clock
from bot.services.group.members import Origin
from bot.services.overview import home
from bot.settings import Settings, SettingsError
from bot.slack import errors, workspaces
from bot.slack.oauth import OAuthWorkspaces
from bot.slack.retries import with_retries
from storage import migrate
from storage.common.database import open_database
from templates.overview.home import page

_MEMBER_ID = re.compile(r"[UW][A-Z0-9]+")
_PLAN = """
The live check takes about two minutes and uses no group's data. It will:
- send a test message and a test file to {name}, then delete them
- show a test page on that person's Home tab, until the bot replaces it
- have Slack validate fictional messages and forms, without posting them"""
_NO_WORKSPACE = "Add --workspace with the ID of a workspace that has installed the app."


def run(
    settings: Settings,
    report: Callable[[Iterable[CheckResult]], int],
    *,
    user: str,
    workspace: str,
    has_consent: bool,
) -> int:
    """Run the live checks; return how many failed."""
    client = _client(settings, workspace)
    origin, name = _administrator(client, user or _ask_for_user())
    typer.echo(_PLAN.format(name=name))
    if not has_consent:
        _require_consent(name)
    typer.echo(
        "\nYou can paste the following into a bug report. It has no tokens or names.\n"
        f"\nConvenor {metadata.version('convenor')}, "
        f"slack-sdk {metadata.version('slack-sdk')}, "
        f"Python {platform.python_version()}, {system_clock():%Y-%m-%d}"
    )
    failures: list[int] = []

    def show(result: CheckResult) -> None:
        failures.append(report([result]))

    try:
        RoundTrip(client, origin.user_id, show).run()
        show(_check_home(settings, client, origin))
        show(examples.check(workspaces.client(settings), examples.load()))
    except KeyboardInterrupt:
        typer.echo("\nInterrupted: the remaining checks haven't been made.")
        raise
    return sum(failures)


def _client(settings: Settings, team_id: str) -> WebClient:
    if token := settings.slack_bot_token:
        if team_id:
            raise SettingsError("Leave out --workspace: SLACK_BOT_TOKEN determines it.")
        return workspaces.client(settings, token.get_secret_value())
    with current_database(settings.database_url, _NO_WORKSPACE) as database:
        workspace = OAuthWorkspaces(settings, database, system_clock).of(team_id)
    if workspace is None:
        raise SettingsError(_NO_WORKSPACE)
    return workspace.client


def _require_consent(name: str) -> None:
    try:
        has_consent = typer.confirm(f"Are you {name}, and do you agree?")
    except typer.Abort:  # not interactive
        raise SettingsError(
            "Nothing has been sent. To agree in advance, add --yes."
        ) from None
    if not has_consent:
        raise SettingsError("Nothing has been sent.")


def _ask_for_user() -> str:
    try:
        return str(typer.prompt(f"\n{advice.MEMBER_ID}\nYour member ID"))
    except typer.Abort:
        raise SettingsError(
            "Nothing has been sent. Add --user with your member ID."
        ) from None


def _administrator(client: WebClient, typed: str) -> tuple[Origin, str]:
    """Return the account with this member ID, and its name."""
    user_id = typed.strip().upper()
    if not _MEMBER_ID.fullmatch(user_id):
        raise SettingsError(f"This isn't a member ID. {advice.MEMBER_ID}")
    try:
        user = with_retries(lambda: client.users_info(user=user_id))["user"]
        team_id = with_retries(client.auth_test)["team_id"]
    except errors.CALL_ERRORS as error:
        raise SettingsError(advice.for_error(error)) from None
    if user.get("is_bot") or user.get("deleted"):
        raise SettingsError(
            f"This is a bot or a deactivated account. {advice.MEMBER_ID}"
        )
    name = user.get("real_name") or user.get("name") or user_id
    return Origin(team_id=team_id, user_id=user_id), name


def _check_home(settings: Settings, client: WebClient, origin: Origin) -> CheckResult:
    """Publish a page without group data, and have the bot put the real one back."""
    name = "Publish the Home tab"
    view = page.placeholder()
    try:
        with_retries(lambda: client.views_publish(user_id=origin.user_id, view=view))
    except errors.CALL_ERRORS as error:
        return CheckResult(name, advice.for_error(error))
    finally:
        if migrate.is_current(settings.database_url):
            with closing(open_database(settings.database_url)) as database:
                home.record_replaced(database, system_clock, origin=origin)
    return CheckResult(name)
