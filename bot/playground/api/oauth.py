"""Web API: app installation, tokens and authentication.

https://docs.slack.dev/authentication/installing-with-oauth
https://docs.slack.dev/authentication/using-token-rotation
"""

import base64
import secrets
from urllib.parse import parse_qsl, urlencode, urlsplit

from bot.playground.context import SimulatorContext
from bot.playground.methods import Args, SlackError
from bot.playground.models import Json

_TOKEN_LIFETIME = 12 * 3600


def allow(sim: SimulatorContext, url: str) -> str:
    """Simulate clicking Allow on the consent page, and return the redirect URL."""
    app = sim.installation
    query = dict(parse_qsl(urlsplit(url).query))
    if query["client_id"] != app.client_id:
        raise SlackError("invalid_client_id")
    code = secrets.token_hex()
    app.scopes = set(query["scope"].split(","))
    app.grants[code] = query["redirect_uri"]
    params = urlencode({"code": code, "state": query["state"]})
    return f"{query['redirect_uri']}?{params}"


def access(sim: SimulatorContext, credentials: str | None, args: Args) -> Json:
    """Exchange a single-use code or refresh token for tokens."""
    app = sim.installation
    workspace = sim.workspace
    client_id, _, secret = base64.b64decode(credentials or "").decode().partition(":")
    if client_id != app.client_id:
        raise SlackError("invalid_client_id")
    if secret != app.client_secret:
        raise SlackError("bad_client_secret")
    kind = "refresh_token" if args.text("grant_type") == "refresh_token" else "code"
    if args.text(kind) not in app.grants:
        raise SlackError(f"invalid_{kind}")
    if app.grants.pop(args.text(kind)) != args.text("redirect_uri"):
        raise SlackError("bad_redirect_uri")
    app.bot_token = f"xoxb-{secrets.token_hex()}"
    app.revoked = False
    response: Json = {"team": {"id": workspace.team_id, "name": workspace.domain}}
    if app.rotates:
        app.bot_token = f"xoxe.{app.bot_token}"
        app.expiries[app.bot_token] = workspace.now() + _TOKEN_LIFETIME
        refresh = f"xoxe-1-{secrets.token_hex()}"
        app.grants[refresh] = ""
        response |= {"refresh_token": refresh, "expires_in": _TOKEN_LIFETIME}
    return response | {"access_token": app.bot_token, "bot_user_id": workspace.bot.id}


def check_token(
    sim: SimulatorContext, token: str | None, *, is_app_level: bool
) -> None:
    """Reject a token that is missing, of the wrong type, revoked or expired."""
    if not token:
        raise SlackError("not_authed")
    app = sim.installation
    expected = app.bot_token
    other = app.app_token
    if is_app_level:
        expected, other = other, expected
    if token == other:
        raise SlackError("not_allowed_token_type")
    if token != expected and (is_app_level or token not in app.expiries):
        raise SlackError("invalid_auth")
    if app.revoked:
        raise SlackError("account_inactive")
    if token in app.expiries and app.expiries[token] < sim.workspace.now():
        raise SlackError("token_expired")


def auth_test(sim: SimulatorContext, _args: Args) -> Json:
    """Return the identity behind the token."""
    workspace = sim.workspace
    return {
        "url": f"https://{workspace.domain}.slack.com/",
        "team": workspace.domain.title(),
        "user": workspace.bot.name,
        "team_id": workspace.team_id,
        "user_id": workspace.bot.id,
        "bot_id": workspace.bot_id,
        "is_enterprise_install": False,
    }


def open_connection(sim: SimulatorContext, _args: Args) -> Json:
    """Issue a single-use WebSocket URL."""
    return {"url": sim.sockets.open_ticket()}
