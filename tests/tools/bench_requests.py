"""Benchmarks commands, forms, startup and memory, idle and while files are parsed."""

import random
import statistics
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial

from bot.app import TICK_SECONDS
from bot.playground.server import Playground
from storage import migrate

from support.costly_files import FILES
from support.paths import ROOT
from support.processes import environment_of, resident_megabytes, run_process
from support.slack.forms import STEP_1, STEP_2, open_more_questions, submit_welcome
from tools.timing import median, percentile, print_header, print_row

CHANNEL = "CSIG"
PEOPLE = [f"U{number:03}" for number in range(50)]
BARE = [str(ROOT / "tests/tools/bare_bolt.py")]
CONVENOR = ["-m", "bot", "run"]
# All that the bot needs. An idle one has yet to load some of them, such as Alembic.
LIBRARIES = (
    *("slack_bolt", "sqlmodel", "alembic.command", "apscheduler.schedulers.background"),
    *("markdown", "markdown_it", "jinja2", "nh3", "icalendar", "holidays", "rapidfuzz"),
    *("pydantic_settings", "typer", "uvicorn", "starlette.applications"),
    *("prometheus_client", "cryptography.fernet"),
)
# The fields used to detect similar practices.
_COMPARED_FIELDS = ("title", "summary", "organisation")
_RNG = random.Random(7)  # noqa: S311 - the same words each time


def bench_acks(folder, rounds):
    """Time commands and forms; both bots commit a form before acknowledging it."""
    with running_bot(folder, BARE) as (slack, _, _):
        commands = command_times(slack, rounds)
        forms, concurrent = form_times(
            slack, rounds, lambda _, user: user.fill({"title": "x"})
        )
    print_header("acknowledged after, ms", "bare Bolt")
    with running_bot(folder, CONVENOR) as (slack, _, _):
        for person in map(slack.person, PEOPLE):
            open_form(slack, person, "mine")
            submit_welcome(person)
        compare("a command, p50", commands, command_times(slack, rounds), 1)
        for name, fill in (
            ("a short practice", fill_idea),
            ("a whole practice", fill_practice),
        ):
            alone, together = form_times(slack, rounds, fill)
            compare(f"form of {name}, p50", forms, alone, 1.5)
            compare(f"  {len(PEOPLE)} people at once, p99", concurrent, together, 2, 99)


def compare(label, baseline, ours, aim, rank=50):
    print_row(label, percentile(baseline, rank), percentile(ours, rank), aim)


def bench_startup(folder, _rounds):
    """Time startup until Slack is connected, five times for each bot in turn."""
    migrate.upgrade(f"sqlite:///{folder}/bench.db")
    # Only a day's first start makes the backup, which leaves the bot larger.
    _, after_backup = _startup_cost(folder, CONVENOR, wait=3 * TICK_SECONDS)
    runs = [
        (*_startup_cost(folder, [*BARE, *LIBRARIES]), *_startup_cost(folder, CONVENOR))
        for _ in range(5)
    ]
    bare, bare_memory, ours, memory = map(statistics.median, zip(*runs, strict=True))
    print_header("with the same libraries", "bare")
    print_row("start to ready, ms", bare, ours, 1.3)
    print_row("idle memory, MB", bare_memory, memory, 1.4)
    print_row("idle memory after a backup, MB", bare_memory, after_backup, 1.4)
    libraries = _time_python("-c", f"import {', '.join(LIBRARIES)}")
    for args in (["--help"], ["backup", "--help"]):
        elapsed = _time_python("-m", "bot", *args)
        print_row(f"convenor {' '.join(args)}, ms", libraries, elapsed, 2)


def _startup_cost(folder, script, wait=TICK_SECONDS + 2):
    with running_bot(folder, script) as (_, bot, seconds):
        # Let the bot fill its caches and run its periodic jobs.
        time.sleep(wait if script == CONVENOR else 1)
        return seconds * 1000, resident_megabytes(bot.pid)


def _time_python(*args):
    return median(partial(subprocess.check_output, [sys.executable, *args]), 5)


@contextmanager
def running_bot(folder, script):
    with Playground() as slack:
        for user in PEOPLE:
            slack.workspace.add_user(id=user)
        slack.workspace.add_channel(id=CHANNEL, name="sig", members=PEOPLE)
        environment = environment_of(
            slack, f"sqlite:///{folder}/bench.db", channel=CHANNEL
        )
        start = time.perf_counter()
        with run_process(
            script, environment | {"LOG_LEVEL": "ERROR", "PORT": "0"}, folder
        ) as bot:
            slack.wait_for_bot()
            yield slack, bot, time.perf_counter() - start


def fill_idea(_, person):
    person.fill({name: rare_words() for name in ("title", "what", "where", "result")})
    person.fill({"publish": "publish"})


def fill_practice(slack, person):
    open_more_questions(slack, person)
    person.fill(STEP_1 | {name: rare_words() for name in _COMPARED_FIELDS})
    time_submit(person)
    person.fill(STEP_2)


def rare_words():
    """Return rare words that keep practices from looking like duplicates."""
    return " ".join(f"w{_RNG.randrange(10**9):x}" for _ in range(4))


def command_times(slack, rounds):
    person = slack.person(PEOPLE[0])
    times = []
    for _ in range(rounds):
        times.append(open_form(slack, person))
        person.close_view()
    return times


def form_times(slack, rounds, fill):
    def ready(user):
        person = slack.person(user)
        open_form(slack, person)
        fill(slack, person)
        # Real users are too slow to overlap with their previous request.
        time.sleep(0.1)
        return person

    alone = [time_submit(ready(PEOPLE[n % len(PEOPLE)])) for n in range(rounds)]
    with ThreadPoolExecutor(len(PEOPLE)) as pool:
        return alone, [*pool.map(time_submit, [ready(user) for user in PEOPLE])]


def time_submit(person):
    outcome = person.submit()
    assert outcome.ok
    assert not outcome.errors, outcome.errors
    return outcome.seconds


def open_form(slack, person, text=""):
    if person.view is not None:
        person.close_view()
    outcome = person.command("/practice", text, channel=CHANNEL)
    slack.wait_until(lambda: person.view is not None)
    return outcome.seconds


def bench_file_parsing(folder, rounds):
    """Time a command until its form opens, when idle and while each file is parsed."""
    # Start from a new database: after `bench_acks`, nobody gets the welcome form.
    (folder := folder / "files").mkdir()
    with running_bot(folder, CONVENOR) as (slack, bot, _):
        user, sender = map(slack.person, PEOPLE[:2])
        for person in (user, sender):
            open_form(slack, person, "mine")
            submit_welcome(person)
        times = [time_command(slack, user) for _ in range(rounds + 5)][5:]
        idle = percentile(times, 99)
        before = resident_megabytes(bot.pid)
        direct = slack.workspace.direct_channel(sender.id).id
        print_header("a command while a file is read, p99, ms", "idle")
        for name, make in FILES.items():
            data = make()
            start = time.perf_counter()
            reply_count = len(bot_replies(sender))
            sender.upload(direct, name, data)
            times = [time_command(slack, user), time_command(slack, user)]
            while len(bot_replies(sender)) == reply_count:
                times.append(time_command(slack, user))
            elapsed = time.perf_counter() - start
            aim = round(2 + 50 / idle, 1)
            print_row(
                f"{name}, {len(data) // 1000} kB", idle, percentile(times, 99), aim
            )
            print(f"  after {elapsed:.1f} s: {bot_replies(sender)[-1].text[:150]!r}")
        after = resident_megabytes(bot.pid)
        print(f"memory of the bot: {before:.0f} MB, then {after:.0f} MB")


def bot_replies(sender):
    return [
        message for message in sender.direct_messages() if message.user != sender.id
    ]


def time_command(slack, person):
    time.sleep(0.05)
    if person.view is not None:
        person.close_view()
    start = time.perf_counter()
    open_form(slack, person)
    return time.perf_counter() - start
