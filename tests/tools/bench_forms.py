"""Times the first use of each form in a new process, beside the same use later."""

import sqlite3
import statistics
import time
from contextlib import closing, contextmanager
from functools import partial

import time_machine

from storage import migrate
from storage.common.database import open_database

from support.processes import environment_of, run_process
from support.slack import every_button, every_message, form_openers
from support.slack.any_modal import filled
from support.slack.interactions import CHANNEL, FORGED
from tools.timing import print_header, print_row, timed
from who_may.scene import Scene, clock
from who_may.seed import seed_scene

AIM = 3
UNNOTICED_MILLISECONDS = 100
# From the connection to the first request.
DELAY_SECONDS = 2
LATER_USES = 3
QUIET_SECONDS = 0.15


def bench_forms(folder, _rounds):
    """Open and submit each form that a command or a button opens."""
    path = folder / "forms.db"
    url = f"sqlite:///{path}"
    with time_machine.travel(clock()), _group(url) as harness, _saved(path) as restore:
        openers = _openers(harness, restore)
        harness.convenor.close()
        print_header(f"first use of {len(openers)} forms, ms", "later")
        for name, opener in sorted(openers.items()):
            with _new_bot(harness.slack, url, folder):
                first, *later = (
                    _use(harness, *opener, restore) for _ in range(1 + LATER_USES)
                )
            for step, seconds in first.items():
                usual = statistics.median(use[step] for use in later) * 1000
                aim = max(AIM, round(UNNOTICED_MILLISECONDS / usual, 1))
                print_row(f"{name}: {step}", usual, seconds * 1000, aim)


@contextmanager
def _group(url):
    migrate.upgrade(url)
    with closing(open_database(url, clock=clock)) as database:
        scene = seed_scene(Scene(database), "Group")
        posts = [post for _, post in every_message.posts(scene)]
        every_message.mark_all_sent(scene)
        with every_button.running(scene, url, posts) as harness:
            harness.type_as("chair", form_openers.chair_commands(scene))
            yield harness


@contextmanager
def _saved(path):
    with closing(sqlite3.connect(path)) as live, closing(sqlite3.connect("")) as saved:
        live.backup(saved)
        yield partial(saved.backup, live)


def _requests(harness):
    """Yield a user and a function for each press or command that may open a form."""
    slack = harness.slack
    for payload in [delivery.payload for delivery in slack.deliveries]:
        if "command" in payload:
            person = slack.person(payload["user_id"])
            line = (payload["command"], payload["text"])
            yield person, partial(harness.forge_command, person, *line)
    for name, action_id, pressed in form_openers.presses(harness):
        person = slack.person(harness.scene.account(name))
        yield person, partial(harness.forge_press, person, action_id, pressed)


def _openers(harness, restore):
    """Return the first request that opens each form."""
    openers = {}
    for request in list(_requests(harness)):
        opened = partial(_opened_by, harness, *request, restore)
        name = opened()
        # Asked twice, because a form may be the late answer to an earlier request.
        if name and name not in openers and opened() == name:
            openers[name] = request
    return openers


def _opened_by(harness, person, send, restore):
    slack = harness.slack
    _reset(slack, person, restore)
    send()
    harness.convenor.deps.metrics.in_flight.wait_until_idle(slack.patience)
    _settle(slack)
    form = _open_form(person)
    return form and form["callback_id"]


@contextmanager
def _new_bot(slack, url, folder):
    slack.wait_until(lambda: not slack.sockets.connections)
    environment = environment_of(slack, url, channel=CHANNEL)
    environment |= {"LOG_LEVEL": "ERROR", "PORT": "0", "CONVENOR_BACKUPS": "off"}
    with run_process(["-m", "bot", "run"], environment, folder):
        slack.wait_for_bot()
        time.sleep(DELAY_SECONDS)
        yield


def _use(harness, person, send, restore):
    _reset(harness.slack, person, restore)
    start = time.perf_counter()
    send()
    form = harness.slack.wait_until(lambda: _open_form(person))
    times = {"open": time.perf_counter() - start}
    _settle(harness.slack)
    times["submit"] = timed(partial(harness.forge_submission, person, filled(form, {})))
    _settle(harness.slack)
    return times


def _open_form(person):
    view = person.view
    return view if view and view.get("submit") and view["title"] != FORGED else None


def _settle(slack):
    version = None
    while version != slack.workspace.version:
        version = slack.workspace.version
        time.sleep(QUIET_SECONDS)


def _reset(slack, person, restore):
    with slack.workspace.change():
        slack.workspace.stack(person.id).clear()
    slack.rate_limits.reset()
    restore()
