"""Fault injection for bot processes while simulated users share practices."""

import hashlib
import itertools
import re
import resource
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager

import sqlalchemy as sa

from bot.playground.server import Playground
from storage.common.database import open_database
from storage.tables import metadata

from support.groups import onboard
from support.paths import ROOT
from support.processes import environment_of, free_port, http_get, run_process, wait_for

CHANNEL = "CSIG"
WRITERS = ("UCHAIR", "UWRITER")
READERS = [f"UREADER{number}" for number in range(10)]
TEMPORARY_ERRORS = ("internal_error", "service_unavailable", "request_timeout")


class Deployment:
    """A local Slack and a database; ``accepted`` lists the confirmed titles."""

    def __init__(self, slack, url, folder, stack, fork_server):
        self.slack = slack
        self.url = url
        self.folder = folder
        self.stack = stack
        self.database = stack.enter_context(closing(open_database(url)))
        self.accepted = []
        self.refusals = []
        self._numbers = itertools.count()
        self._fork_server = fork_server

    def start(self, checkout=None):
        """Start a bot, optionally from another checkout, and wait until it is ready."""
        port = free_port()
        settings = environment_of(self.slack, self.url, channel=CHANNEL)
        settings["PORT"] = str(port)
        if self._fork_server and not checkout:
            process = self._fork_server.run_bot(settings, self.folder, lease=6)
        else:
            script = ROOT / "tests" / "crash" / "run_checkout.py"
            arguments = [str(script), "run", str(checkout or ROOT)]
            process = run_process(arguments, settings, self.folder)
        bot = self.stack.enter_context(process)
        bot.address = f"http://127.0.0.1:{port}"
        wait_for(lambda: is_ready(bot))
        onboard(self.database, CHANNEL, *WRITERS, *READERS)
        return bot

    @contextmanager
    def users_submitting(self, pause=0.1):
        """Have users share practices continuously until the block exits."""
        stop = threading.Event()

        def write(user):
            while not stop.wait(pause):
                self._share(self.slack.person(user))

        with ThreadPoolExecutor() as pool:
            futures = [pool.submit(write, user) for user in WRITERS]
            try:
                yield
            finally:
                stop.set()
            for future in futures:
                future.result()

    def _share(self, person):
        """Resubmit until the form closes, as a user would."""
        title = hashlib.sha256(bytes(next(self._numbers))).hexdigest()
        title = title.translate(str.maketrans("0123456789", "ghijklmnop"))

        def is_open():
            person.command("/practice", channel=CHANNEL)
            return self.slack.workspace.wait_until(lambda: person.view, 4)

        def is_taken():
            person.fill({"what": title, "where": title[:20], "result": "It works."})
            person.fill({"title": title, "publish": "publish"})
            outcome = person.submit()
            if not outcome.ok or outcome.errors:
                self.refusals.append(str(outcome.errors))
                time.sleep(0.3)
            return person.view is None

        wait_for(is_open)
        wait_for(is_taken)
        self.accepted.append(title)

    def wait_for_more(self, count=4):
        enough = len(self.accepted) + count
        wait_for(lambda: len(self.accepted) >= enough)

    def query(self, query):
        with self.database.read() as session:
            return session.scalars(sa.text(query)).all()

    def outcome(self):
        """Wait for the last announcement; return the lost and duplicated counts."""
        unsent = "state IN ('pending', 'claimed') AND recipient = 'CSIG'"
        wait_for(lambda: not self.query(f"SELECT id FROM outbox WHERE {unsent}"))  # noqa: S608
        stored = Counter(self.query("SELECT title FROM practice_revision"))
        seen = (
            message.text
            for message in self.slack.person("UCHAIR").messages(CHANNEL)
            if not message.ephemeral
        )
        posted = Counter(re.findall("[a-p]{64}", " ".join(seen)))
        counts = [(stored[title], posted[title]) for title in self.accepted]
        lost = sum(0 in pair for pair in counts)
        duplicated = sum(max(pair) > 1 for pair in counts)
        retries = f"{len(self.refusals)} presses in vain"
        print(f"{len(counts)} accepted, {retries}, {lost} lost, {duplicated} doubled")  # noqa: T201
        return lost, duplicated

    def inject_slack_faults(self, share):
        self.slack.faults.latency(0.1)
        self.slack.faults.refuse_some(share, errors=lambda _: TEMPORARY_ERRORS)
        self.slack.faults.lose_answers(share)

    @contextmanager
    def database_down(self):
        """Drop all PostgreSQL connections and refuse new ones."""
        url = sa.make_url(self.url)
        allow = f"ALTER DATABASE {url.database} ALLOW_CONNECTIONS"
        ours = f"pg_stat_activity WHERE datname = '{url.database}'"
        with _admin(url.set(database="postgres")) as run:
            run(f"{allow} false")
            run(f"SELECT pg_terminate_backend(pid) FROM {ours}")  # noqa: S608
            try:
                yield
            finally:
                run(f"{allow} true")

    @contextmanager
    def disk_full(self, *bots):
        """Simulate a full disk: OS write failures (SQLite) or an error (PostgreSQL)."""
        with ExitStack() as cleanup:
            if self.database.is_sqlite:
                for bot in bots:
                    size = bot.pid, resource.RLIMIT_FSIZE
                    before = resource.prlimit(*size, (0, resource.RLIM_INFINITY))
                    cleanup.callback(resource.prlimit, *size, before)
            else:
                run = cleanup.enter_context(_admin(self.url))
                be = "CREATE OR REPLACE FUNCTION room() RETURNS trigger"
                be += " LANGUAGE plpgsql AS"
                run(f"{be} 'BEGIN RAISE disk_full; END'")
                cleanup.callback(run, f"{be} 'BEGIN RETURN NULL; END'")
                for name in metadata.tables:
                    on = f"BEFORE INSERT OR UPDATE ON {name}"
                    run(f"CREATE OR REPLACE TRIGGER room {on} EXECUTE FUNCTION room()")
            yield


@contextmanager
def _admin(url):
    engine = sa.create_engine(url, isolation_level="AUTOCOMMIT", poolclass=sa.NullPool)
    with engine.connect() as connection:
        yield connection.exec_driver_sql


def is_ready(bot):
    return http_get(f"{bot.address}/readyz")[0] == 200


@contextmanager
def start_deployment(url, folder, fork_server=None):
    with Playground(deliver_timeout=3) as slack, ExitStack() as stack:
        slack.site.triggers.lifetime = 3
        for user in (*WRITERS, *READERS):
            slack.workspace.add_user(id=user)
        slack.workspace.add_channel(id=CHANNEL, members=[*WRITERS, *READERS])
        yield Deployment(slack, url, folder, stack, fork_server)
