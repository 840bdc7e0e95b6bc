"""The WebSocket check of `convenor doctor`."""

from urllib.parse import urlsplit

from bot.cli.checks import CheckResult, running_bot_problems
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError
from bot.jobs import restore as job_restore
from bot.settings import Settings
from bot.slack import socket_mode, workspaces


def check_socket(settings: Settings, *, app_token: str, url: str) -> CheckResult:
    """Connect to the URL that Slack has issued, or ask the bot if it is running.

    Slack sends each request to any one of an app's connections, and doesn't repeat
    commands or clicks, so a second connection could lose them.
    """
    name = f"WebSocket to {urlsplit(url).hostname}"
    problems = running_bot_problems(settings)
    if problems == []:
        return CheckResult(f"{name} (the running bot is connected)")
    if problems and socket_mode.NOT_CONNECTED in problems:
        advice = "The running bot isn't connected; its log says why."
        return CheckResult(name, f"{advice} {socket_mode.FIREWALL_ADVICE}")
    if problems or _may_run_elsewhere(settings):
        return CheckResult(
            f"{name} (not tested, as a bot may be connected: check its /readyz)",
            is_untested=True,
        )
    try:
        socket_mode.probe(workspaces.client(settings), app_token=app_token, url=url)
    except socket_mode.SocketBlockedError as error:
        return CheckResult(name, str(error))
    return CheckResult(name)


def _may_run_elsewhere(settings: Settings) -> bool:
    """Whether a bot is writing its heartbeat, or the database can't be read."""
    try:
        job_restore.require_stopped(
            settings.database_url, system_clock, on_wait=lambda: None
        )
    except ConvenorError:
        return True
    return False
