"""The doctor's checks of tokens, permissions, channels and the clock."""

from collections.abc import Collection, Iterator, Mapping
from contextlib import closing
from datetime import timedelta

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.cli.checks import CheckResult, error_page_advice
from bot.cli.socket_checks import check_socket
from bot.domain.common.clock import system_clock
from bot.domain.group.models import SigState
from bot.jobs import clocks
from bot.settings import Settings, SettingsError
from bot.slack import errors, scopes, workspaces
from bot.slack.oauth import OAuthWorkspaces
from storage import migrate
from storage.common.database import open_database
from storage.group import sigs as sig_rows

# Slack refuses signatures that are older than five minutes.
_MAX_SKEW = timedelta(minutes=2)
_SET_CLOCK = "Correct it, for example with: sudo timedatectl set-ntp true."
# OpenSSL's codes for a certificate that is not valid yet, or has expired.
_CERTIFICATE_DATE_ERRORS = {9, 10}
_REINSTALL = (
    "The app has been uninstalled or the workspace is deactivated. Reinstall the app "
    "(OAuth & Permissions) and copy its new token. Messages are held until then."
)
_ASK_ADMIN = "Ask a workspace admin for details."
_BAD_APP_TOKEN = errors.WRONG_TOKEN | {"missing_scope"}
_TOKEN_REJECTED = errors.UNINSTALLED | errors.WRONG_TOKEN


def check_workspaces(settings: Settings) -> Iterator[CheckResult]:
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
            except errors.CALL_ERRORS as error:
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


def check_slack(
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
    elif has_database and not channels:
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
    except errors.CALL_ERRORS as error:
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
    except errors.CALL_ERRORS as error:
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
    except errors.CALL_ERRORS as error:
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


def check_clock(settings: Settings) -> Iterator[CheckResult]:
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
