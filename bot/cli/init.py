"""`convenor init`: create the Slack app, write .env, and check the result."""

import io
import json
import os
import re
import tempfile
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Annotated
from urllib.parse import quote

import typer
from dotenv import dotenv_values

from bot import settings as bot_settings
from bot.cli.doctor import doctor, report
from bot.cli.slack_checks import check_tokens
from bot.playground import manifest
from bot.settings import SettingsError

_ENV = Path(".env")
_SLACK_SETTINGS = {"SLACK_BOT_TOKEN", "SLACK_APP_TOKEN", "SLACK_API_URL"}
_HEADER = (
    "# Convenor's settings. Keep this file private: it contains the Slack tokens.\n"
)
_CREATE = """\
1. Create the Slack app. Open this link, choose your workspace, and select Next, then
   Create. Everything is filled in. If Slack shows an empty editor instead, paste
   manifest.json from Convenor's source code.
"""
_BOT_STEP = """
2. On the app's page, open Install App, install it to your workspace, and copy the
   Bot User OAuth Token.
"""
_APP_STEP = """
3. Open Basic Information, App-Level Tokens, Generate Token and Scopes. Give it any
   name, add the scope connections:write, and copy the token.
"""
_NEXT = """\
Then, in the group's Slack channel, type /invite @Convenor and /sig setup.
Finally, test messages, files and forms in your Slack with: convenor doctor --live"""


def init(
    *,
    bot_token: Annotated[
        str, typer.Option(envvar="SLACK_BOT_TOKEN", help="Starts with xoxb-.")
    ] = "",
    app_token: Annotated[
        str, typer.Option(envvar="SLACK_APP_TOKEN", help="Starts with xapp-.")
    ] = "",
    slack_api_url: Annotated[
        str,
        typer.Option(envvar="SLACK_API_URL", help="Use this server instead of Slack."),
    ] = "",
    yes: Annotated[
        bool, typer.Option("--yes", help="Replace the tokens in an existing .env.")
    ] = False,
    link: Annotated[
        bool, typer.Option("--link", help="Only print the link that creates the app.")
    ] = False,
) -> None:
    """Connect Convenor to Slack: create the app, write .env and check everything."""
    if link:
        typer.echo(app_link())
        return
    if not os.access(_ENV.resolve().parent, os.W_OK):
        raise SettingsError(f"{Path.cwd()} is read-only. Run this in another folder.")
    existing = _read_existing(is_allowed=yes)
    if not (bot_token and app_token):
        typer.echo(f"{_CREATE}\n{app_link()}")
    values = {
        "SLACK_BOT_TOKEN": _token("Bot token", bot_token, "xoxb-", _BOT_STEP),
        "SLACK_APP_TOKEN": _token("App-level token", app_token, "xapp-", _APP_STEP),
    }
    if slack_api_url:
        values["SLACK_API_URL"] = slack_api_url
    text = _with_values(existing, values)
    if _ENV.exists():
        _require_working_tokens(text)
    _write_private(_ENV.resolve(), text)
    typer.echo(f"\nSaved in {_ENV.resolve()}, which only you can read.\n")
    for name in (key for key in values if os.getenv(key, "") not in {"", values[key]}):
        typer.echo(f"Note: {name} in your environment overrides .env. Unset it.")
    doctor()
    typer.echo(_NEXT)


def app_link() -> str:
    """Return Slack's link that creates an app from our manifest.

    https://docs.slack.dev/app-manifests/configuring-apps-with-app-manifests
    """
    compact = json.dumps(manifest.load_manifest(), separators=(",", ":"))
    return (
        f"https://api.slack.com/apps?new_app=1&manifest_json={quote(compact, safe='')}"
    )


def _read_existing(*, is_allowed: bool) -> str:
    if not _ENV.exists():
        return _HEADER
    question = ".env already exists. Replace its Slack tokens and keep the rest?"
    with suppress(typer.Abort):  # not interactive
        is_allowed = is_allowed or typer.confirm(question)
    if not is_allowed:
        raise SettingsError(
            ".env hasn't been changed. To replace its tokens, add --yes."
        )
    return _ENV.read_text("utf-8", "surrogateescape")


def _require_working_tokens(text: str) -> None:
    """Try the tokens in the text of a new .env, before it replaces the current one."""
    values = {
        name.lower(): value
        for name, value in dotenv_values(stream=io.StringIO(text)).items()
        if value and name.upper() in _SLACK_SETTINGS
    }
    typer.echo("\nChecking the new tokens…")
    if report(check_tokens(bot_settings.load(None, **values))):
        raise SettingsError(".env hasn't been changed, because the check failed.")


def _token(label: str, argument: str, prefix: str, instructions: str) -> str:
    """Return the token that was passed, or ask until a plausible one is pasted."""
    if argument:
        if problem := bot_settings.token_problem(argument.strip(), prefix):
            raise SettingsError(f"The {label.lower()} {problem}.")
        return argument.strip()
    typer.echo(instructions)
    while True:
        prompt = f"{label} ({prefix}…, hidden as you paste)"
        token = str(typer.prompt(prompt, hide_input=True)).strip()
        if not (problem := bot_settings.token_problem(token, prefix)):
            return token
        typer.echo(f"The {label.lower()} {problem}. Please try again.")


def _with_values(text: str, values: Mapping[str, str]) -> str:
    """Set variables in the text of a .env file, and keep all other lines."""
    pattern = re.compile(rf"\s*(export\s+)?({'|'.join(values)})\s*=", re.IGNORECASE)
    lines = [line for line in text.splitlines() if not pattern.match(line)]
    return "\n".join(
        [*lines, *(f"{name}={value}" for name, value in values.items()), ""]
    )


def _write_private(file: Path, text: str) -> None:
    """Replace the file atomically: it may contain a key that must not be lost."""
    with tempfile.TemporaryDirectory(dir=file.parent, prefix=".env-") as folder:
        new = Path(folder, file.name)
        new.touch(mode=0o600)
        new.write_text(text, "utf-8", "surrogateescape")
        with suppress(OSError):  # root may be editing the service user's file
            os.chown(new, file.stat().st_uid, file.stat().st_gid)
        new.replace(file)
