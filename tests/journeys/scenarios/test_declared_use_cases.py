"""Each command reaches the use case that it declares.

The help and the manual take a command's roles from that use case. Here the chair types
each example of the help and submits its forms, while Python's trace hook records what
the bot calls.
"""

import shutil
import threading
from contextlib import closing

import pytest

from bot.app import SLOW_THREADS
from bot.domain.common.permissions import Role, may
from bot.domain.common.rich_text import to_slack
from bot.domain.practices.texts import plain_document
from bot.features.registry import DECLARED_COMMANDS
from storage.common.database import open_database

from support.paper.printed_paper import photo
from support.practices import filled_forms
from support.slack import every_button, every_message
from support.slack.any_modal import filled
from support.slack.interactions import CHANNEL
from who_may.checker import SceneSnapshot
from who_may.scene import clock

pytestmark = pytest.mark.slow


def completed_form():
    answers = filled_forms.ANSWERS | {"themes": "first"}
    return filled_forms.as_markdown(answers).encode()


# What to type if the scene has no suitable record of the example's name.
ARGUMENTS = {
    "/sig members show @name": "@umember",
    "/sig members remove @name": "@umember",
    "/practice reject P-7": "P-{waiting}",
    "/meeting move M-4": "M-{planned}",
    "/meeting link M-4": "M-{planned}",
    "/meeting cancel M-4": "M-{planned}",
    "/meeting poll M-4": "M-{planned}",
    "/meeting rsvp": "M-{planned} yes",
}
# The button in the reply that leads on.
BUTTONS = {
    "/sig members remove @name": "members_remove",
    "/practice import": "practice_import_take",
    "/sig leave": "Leave group",
    "/practice withdraw P-7": "Withdraw",
    "/action reminders": "Turn off digest",
}
# Answers for the forms in which arbitrary ones will not do.
ANSWERS = {
    "/sig merge": {
        "kind": "rename",
        "predecessors": ["Cluster other scene"],
        "new": "New name",
    },
    "/practice picture P-7": {"alt": "A ward"},
    "/whitepaper logo": {"alt": "Our logo"},
}
# Optional inputs of which a form needs one.
ALTERNATIVES = {
    "practice_step_2": {
        "evidence": {"value": {"value": to_slack(plain_document("It works."))}}
    }
}
UPLOADS = {
    "/whitepaper import": ("paper.md", lambda: b"# Paper\n\n## Aims\n\nSome text."),
    "/practice import": ("form.md", completed_form),
    "/practice picture P-7": ("ward.jpg", photo),
    "/whitepaper logo": ("logo.jpg", photo),
}
# Members use these on their own work; the chair is let in by another permission.
BY_ANOTHER_RIGHT = {
    "/practice picture",
    "/practice reopen",
    "/practice withdraw",
    "/sig clusters edit",
    "/whitepaper import",
}
MAX_FORMS = 3


@pytest.fixture(scope="module")
def called():
    """What new threads call, as (module, name), and the permissions that they check."""
    seen = set()

    def record(frame, _event, _argument):
        seen.add((frame.f_globals.get("__name__"), frame.f_code.co_name))
        if frame.f_code is may.__code__:
            seen.add(frame.f_locals["permission"])

    previous = threading.gettrace()
    threading.settrace(record)
    yield seen
    threading.settrace(previous)


@pytest.fixture(scope="module")
def running(migrated_sqlite, tmp_path_factory, called, load_scene):
    path = tmp_path_factory.mktemp("commands") / "scene.db"
    shutil.copy(migrated_sqlite, path)
    url = f"sqlite:///{path}"
    scene = load_scene(open_database(url, clock=clock))
    every_message.mark_all_sent(scene)
    with every_button.started(scene, url, convenor_url="http://localhost") as harness:
        harness.settle()
        with closing(SceneSnapshot(scene, path)) as snapshot:
            yield harness, snapshot


@pytest.fixture
def harness(running):
    harness, snapshot = running
    snapshot.reset()
    harness.slack.rate_limits.reset()
    with harness.slack.workspace.change():
        harness.slack.workspace.stack("UCHAIR").clear()
    return harness


def wait_for_jobs(harness):
    """Occupy every thread for slow jobs at once, which takes until all are idle."""
    barrier = threading.Barrier(SLOW_THREADS + 1)
    for _ in range(SLOW_THREADS):
        harness.convenor.deps.slow.submit(barrier.wait)
    barrier.wait(timeout=120)


def requests(harness, command):
    """Follow a command through its confirmation and forms, one request at a time."""
    chair = harness.slack.person("UCHAIR")
    example = command.help_line.example
    arguments = ARGUMENTS.get(example, command.example)
    ids = harness.scene.ids
    arguments = arguments.format(
        planned=ids.planned, waiting=ids.number_of[ids.waiting]
    )
    name, _, text = f"{command.words} {arguments}".partition(" ")
    yield chair.command(name, text, channel=CHANNEL)
    for field, answer in ANSWERS.get(example, {}).items():
        chair.enter(chair.view, field, answer)
    if example in UPLOADS:
        file_name, content = UPLOADS[example]
        chair.enter(chair.view, "file", [chair.new_file(file_name, content())])
        yield harness.replies_to(chair, chair.submit)
    elif example in ANSWERS:
        yield chair.submit()
    if example in BUTTONS:
        replies = [message for message in chair.messages(CHANNEL) if message.ephemeral]
        yield chair.press(replies[-1], BUTTONS[example])
    form = chair.view
    for _ in range(MAX_FORMS):
        if form and form.get("submit"):
            response = harness.forge_submission(
                chair, filled(form, ALTERNATIVES.get(form["callback_id"], {}))
            )
            yield response
            form = response.get("view")


@pytest.mark.parametrize(
    "command",
    [command for command in DECLARED_COMMANDS if command.use_case],
    ids=lambda command: command.help_line.example,
)
def test_command_reaches_its_use_case(harness, called, finished, command):
    declared = (command.use_case.__module__, command.use_case.__name__)
    called.clear()

    for _ in requests(harness, command):
        assert finished.acquire(timeout=30)
        wait_for_jobs(harness)
        if declared in called:
            break
    else:
        pytest.fail(f"{command.words} did not call {'.'.join(declared)}")

    if command.words in BY_ANOTHER_RIGHT:
        assert Role.MEMBER in command.permission.roles
    elif command.permission not in {None, *called}:
        pytest.fail(f"{command.words} did not check {command.permission.name}")
