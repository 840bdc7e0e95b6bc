"""Start the bot as a real process against a local Slack."""

import os
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from bot.playground.server import Playground

from support import simulated_time

# Below the range from which the system serves a request for any free port.
_PORTS = range(10_000, 32_000)
# Each worker starts in a different place.
_port_numbers = iter(range(os.getpid() * 211, os.getpid() * 211 + len(_PORTS)))


def environment_of(
    slack: Playground, database_url: str, *, channel: str | None = None
) -> dict[str, str]:
    """Return the environment for a bot subprocess bound to a channel."""
    channel_settings = {"CONVENOR_CHANNEL": channel, "CONVENOR_CHAIRS": "UCHAIR"}
    return {
        "SLACK_BOT_TOKEN": slack.bot_token,
        "SLACK_APP_TOKEN": slack.app_token,
        "SLACK_API_URL": slack.api_url,
        "DATABASE_URL": database_url,
        **(channel_settings if channel else {}),
    }


def free_port() -> int:
    """Return a port that no other test takes before the caller binds it."""
    for number in _port_numbers:
        port = _PORTS[number % len(_PORTS)]
        with suppress(OSError), socket.socket() as probe:
            probe.bind(("127.0.0.1", port))
            return port
    raise RuntimeError("no port is free")


@contextmanager
def run_process(
    arguments: Sequence[str],
    environment: dict[str, str],
    folder: Path,
    **options: Any,
) -> Iterator[subprocess.Popen[str]]:
    """Run a command, and kill it on exit if it is still running."""
    inherited = {
        name: value
        for name, value in os.environ.items()
        if name in {"PATH", "HOME", "CI"} or name.startswith(("COVERAGE", "COV_"))
    }
    with subprocess.Popen(  # noqa: S603 - our own command line
        [sys.executable, *arguments],
        env=inherited | environment | simulated_time.subprocess_environment(),
        cwd=folder,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        **options,
    ) as child:
        try:
            yield child
        finally:
            child.kill()


def http_get(url: str) -> tuple[int, str]:
    try:
        with urllib.request.urlopen(url, timeout=Playground.patience) as response:  # noqa: S310 - loopback
            return response.status, response.read().decode()
    except urllib.error.HTTPError as error:
        with error:
            return error.code, error.read().decode()
    except OSError:
        return 0, ""


def wait_for(condition) -> None:
    """Wait for a condition outside the local Slack."""
    deadline = time.monotonic() + Playground.patience
    while not condition():
        assert time.monotonic() < deadline, "it did not come true in time"
        time.sleep(0.05)


def resident_megabytes(pid: int) -> float:
    """Return a process's resident memory in MB."""
    return int(subprocess.check_output(["/bin/ps", "-o", "rss=", str(pid)])) / 1024  # noqa: S603
