"""A fork server that starts bots quickly; its client is ``forked_bots.py``.

The application is imported once. Each bot is a fork that executes `convenor run`, so
forking only skips the import time, during which a kill would test nothing. Requests and
replies are lines of JSON on standard input and output.
"""

import gc
import importlib
import json
import os
import runpy
import signal
import sys
from datetime import timedelta
from functools import partial

from sqlalchemy.orm import configure_mappers

from bot import app
from bot.cli import application as cli

# Modules that every bot would otherwise import after the fork.
PRELOADED = ("bot.cli.run", "psycopg", "sqlalchemy.dialects.postgresql.psycopg")


def serve() -> dict | None:
    """Handle requests; return the start request in a child, and None at the end."""
    running = set()
    for request in map(json.loads, sys.stdin):
        if pid := request.get("poll"):
            exited, status = os.waitpid(pid, os.WNOHANG)
            reply = os.waitstatus_to_exitcode(status) if exited else None
            running.discard(exited)
        elif reply := os.fork():
            running.add(reply)
        else:
            return request
        print(json.dumps(reply), flush=True)  # noqa: T201 - the reply
    for pid in running:
        os.kill(pid, signal.SIGKILL)
    return None


def run_bot(environment: dict[str, str], folder: str, lease: float) -> None:
    """Run a bot in the folder, logging to a file there."""
    os.chdir(folder)
    log = os.open("bots.log", os.O_CREAT | os.O_APPEND | os.O_WRONLY)
    for source, target in ((os.open(os.devnull, os.O_RDONLY), 0), (log, 1), (log, 2)):
        os.dup2(source, target)
    os.environ.update(environment)
    if "MOMENT" in environment:  # each test resets the simulated time
        runpy.run_path(sys.modules["sitecustomize"].__file__)
    app.build = partial(app.build, lease=timedelta(seconds=lease))
    app.TICK_SECONDS = 1  # rechecks wait for the next tick
    sys.argv[1:] = ["run"]
    cli.main()


if __name__ == "__main__":
    for name in PRELOADED:
        importlib.import_module(name)
    configure_mappers()
    gc.freeze()
    if start_request := serve():
        run_bot(**start_request)
