"""The client of ``fork_server.py``: bots that start without importing anything."""

import json
import os
import signal
import subprocess
from contextlib import ExitStack, contextmanager
from pathlib import Path

from support import simulated_time
from support.processes import run_process, wait_for


class ForkedBot:
    """A bot process, with the part of `subprocess.Popen` that the tests use."""

    def __init__(self, server, pid):
        self._server = server
        self.pid = pid
        self.returncode = None

    def poll(self):
        if self.returncode is None:
            self.returncode = self._server.request(poll=self.pid)
        return self.returncode

    def wait(self):
        wait_for(lambda: self.poll() is not None)
        return self.returncode

    def terminate(self):
        self._signal(signal.SIGTERM)

    def kill(self):
        self._signal(signal.SIGKILL)

    def _signal(self, number):
        # The pid cannot be reused until `poll` has collected the exit code.
        if self.returncode is None:
            os.kill(self.pid, number)


class ForkServer:
    """A running fork server."""

    def __init__(self, process):
        self._process = process

    def request(self, **fields):
        print(json.dumps(fields), file=self._process.stdin, flush=True)
        return json.loads(self._process.stdout.readline())

    @contextmanager
    def run_bot(self, environment, folder, *, lease):
        """Start a bot, and kill it on exit if it is still running."""
        environment = (
            {"PORT": "0"} | environment | simulated_time.subprocess_environment()
        )
        pid = self.request(environment=environment, folder=str(folder), lease=lease)
        bot = ForkedBot(self, pid)
        try:
            yield bot
        finally:
            bot.kill()
            bot.wait()

    @contextmanager
    def spawner(self, environment, folder, *, lease):
        """Yield a function that starts a bot; on exit, kill all and print their log."""
        log = folder / "bots.log"
        log.touch()
        with ExitStack() as bots:
            bots.callback(lambda: print(log.read_text()))  # noqa: T201
            yield lambda: bots.enter_context(
                self.run_bot(environment, folder, lease=lease)
            )


@contextmanager
def start_fork_server(folder):
    script = str(Path(__file__).with_name("fork_server.py"))
    with run_process([script], {}, folder, stdin=subprocess.PIPE) as process:
        try:
            yield ForkServer(process)
        finally:
            process.stdin.close()
            process.wait()
