"""A fork server that starts bots quickly; its argument is the lease in seconds.

The application is imported once; each input line then forks a bot and prints its pid.
The bots are ordinary ones. Forking only skips the import time, during which a kill
would test nothing.
"""

import os
import signal
import sys
import threading
from datetime import timedelta

from bot import app as composition
from bot import settings as configuration

LOG = "bots.log"


def main() -> None:
    lease = timedelta(seconds=float(sys.argv[1]))
    composition.TICK_SECONDS = 1  # rechecks wait for the next tick
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # reap children automatically
    children = []
    for _ in sys.stdin:
        child = os.fork()
        if child == 0:
            run_bot(lease)
        children.append(child)
        print(child, flush=True)  # noqa: T201 - the answer
    for child in children:
        try:
            os.kill(child, signal.SIGKILL)
        except ProcessLookupError:
            continue


def run_bot(lease: timedelta) -> None:
    """Run a bot until it is killed, logging to a file."""
    log = os.open(LOG, os.O_CREAT | os.O_APPEND | os.O_WRONLY)
    devnull = os.open(os.devnull, os.O_RDONLY)
    for old, new in ((0, devnull), (1, log), (2, log)):
        os.dup2(new, old)
    try:
        convenor = composition.build(configuration.load(None), lease=lease)
        convenor.start()
        threading.Event().wait()
    finally:
        os._exit(1)


if __name__ == "__main__":
    main()
