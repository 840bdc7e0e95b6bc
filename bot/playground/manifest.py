"""The manifest of the app that is installed in the simulator.

https://docs.slack.dev/reference/app-manifest
"""

import json
from functools import cache
from pathlib import Path

from bot.playground.models import Json

_NAME = "manifest.json"
_PACKAGE = Path(__file__).parents[1]


@cache
def load_manifest() -> Json:
    """Return the manifest from the installed package or the source checkout."""
    packaged = _PACKAGE / _NAME
    path = packaged if packaged.exists() else _PACKAGE.parent / _NAME
    manifest: Json = json.loads(path.read_text("utf-8"))
    return manifest


def scopes() -> set[str]:
    """Return the bot scopes in the manifest; optional scopes are always granted."""
    return set(load_manifest()["oauth_config"]["scopes"]["bot"])
