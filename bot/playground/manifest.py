"""The manifest of the app that is installed here: what Slack would grant it.

https://docs.slack.dev/reference/app-manifest
"""

import json
from functools import cache
from pathlib import Path

from bot.playground.records import Json

_NAME = "manifest.json"
_PACKAGE = Path(__file__).parents[1]


@cache
def own() -> Json:
    """Return the manifest of the checkout, else that of the installed package."""
    packed = _PACKAGE / _NAME
    path = packed if packed.exists() else _PACKAGE.parent / _NAME
    found: Json = json.loads(path.read_text("utf-8"))
    return found


def scopes() -> set[str]:
    """Return the bot's scopes that it asks for; here nobody refuses the optional."""
    return set(own()["oauth_config"]["scopes"]["bot"])
