"""The real bot with a local Slack and mail server, run one request at a time."""

import asyncio
import sqlite3
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from logging import ERROR, getLogger
from logging.handlers import QueueHandler
from queue import SimpleQueue

import pytest

from bot import app as composition
from bot.features.registry import HELP
from bot.playground.mailbox import LocalMailbox
from bot.playground.server import Playground
from bot.settings import load
from bot.slack import scopes

from support.mail.mail_server import FROM

_BOT_POOLS = {"listener", "slow", "worker"}
_DUE = "SELECT id FROM outbox WHERE state = 'pending' AND due_at <= :now"


class _Tasks:
    """Counts the tasks in the bot's thread pools, to see when it has finished."""

    def __init__(self, patch):
        self._changed = threading.Condition()
        self._count = 0
        submit = ThreadPoolExecutor.submit

        def counted_submit(pool, *args, **kwargs):
            with self._changed:
                future = submit(pool, *args, **kwargs)
                if pool._thread_name_prefix in _BOT_POOLS:
                    self._count += 1
                    future.add_done_callback(self._finish)
            return future

        patch.setattr(ThreadPoolExecutor, "submit", counted_submit)

    def _finish(self, future):
        if not future.cancelled() and (error := future.exception()):
            getLogger(__name__).error("A task failed.", exc_info=error)
        with self._changed:
            self._count -= 1
            self._changed.notify_all()

    def wait(self):
        with self._changed:
            self._changed.wait_for(lambda: self._count == 0)


class RunningBot:
    """``emails`` and ``errors`` are queues of what the bot has sent and logged."""

    def __init__(self, stack, path, clock, engines):
        self._engines = engines
        self._reader = stack.enter_context(closing(sqlite3.connect(path)))
        self._reader.row_factory = sqlite3.Row
        self.clock = clock
        self._tasks = _Tasks(stack.enter_context(pytest.MonkeyPatch.context()))
        self.errors = _collect_errors(stack)
        self.emails = SimpleQueue()
        mailbox = LocalMailbox(lambda: self.emails.put(mailbox.emails()[0]))
        stack.enter_context(mailbox)
        slack = Playground(commands=HELP.commands, events=scopes.EVENTS, clock=clock)
        slack.rate_limits.limits.clear()  # the bot would wait in real time
        self.slack = stack.enter_context(slack)
        self.settings = load(
            None,
            slack_bot_token=slack.bot_token,
            slack_app_token=slack.app_token,
            slack_api_url=slack.api_url,
            database_url=f"sqlite:///{path}",
            convenor_smtp_url=mailbox.url,
            convenor_mail_from=FROM,
            convenor_url=slack.url,
        )
        self.start()
        stack.callback(self.stop)

    def start(self):
        self.db = self._engines.open(
            self.settings.database_url, clock=self.clock.__call__
        )
        self.convenor = composition.build(self.settings, clock=self.clock, db=self.db)
        self.convenor.start()
        # The scheduler follows real time, so no two runs would be the same.
        self.convenor._scheduler.pause()
        self.slack.wait_for_bot()
        self.slack.wait_until(self.convenor._socket.is_healthy)
        self.settle()

    def stop(self):
        self.convenor.close()
        self.slack.wait_until(lambda: not self.slack.sockets.connections)

    def settle(self):
        """Wait until the bot has done and sent everything that is due."""
        self._wait_until_idle()
        if self.has_due_messages():
            self.convenor._mail_worker.wake()  # which then wakes the one for Slack
            self._wait_until_idle()

    def has_due_messages(self):
        return bool(self.rows(_DUE, now=self.now))

    def _wait_until_idle(self):
        """Wait for the bot's work, and for the events that this makes Slack send."""
        handled = None
        while handled != (deliveries := self._deliveries()):
            for delivery in deliveries:
                delivery.wait()
            self.convenor.deps.metrics.in_flight.wait_until_idle(self.slack.patience)
            self._tasks.wait()
            handled = deliveries

    def _deliveries(self):
        self.slack._server.run(asyncio.sleep(0))  # lets queued events start
        return list(self.slack.deliveries)

    @property
    def now(self):
        """The time as SQLite stores it."""
        return f"{self.clock():%Y-%m-%d %H:%M:%S.%f}"

    def rows(self, query, **parameters):
        """Read the database without our own code, which is also much faster."""
        return self._reader.execute(query, parameters).fetchall()

    def values(self, query, **parameters):
        return [row[0] for row in self.rows(query, **parameters)]


def _collect_errors(stack):
    handler = QueueHandler(SimpleQueue())
    handler.setLevel(ERROR)
    getLogger().addHandler(handler)
    stack.callback(getLogger().removeHandler, handler)
    return handler.queue
