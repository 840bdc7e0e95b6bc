"""Every registered action is used with malformed values, and none of them fails."""

import json
import logging
from dataclasses import replace

import pytest

from storage.common.database import open_database

from support.slack import every_button, every_message
from who_may.scene import clock

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]

TOO_LARGE = 2**63  # for SQLite; PostgreSQL's limit is lower
BAD_PARTS = ("", "x\0", "-1", str(TOO_LARGE))
BAD_FIELDS = (None, "x\0\ud800", -1, TOO_LARGE, [[]])


def pytest_generate_tests(metafunc):
    """The sweep is long, so it includes PostgreSQL only on request."""
    backends = ["sqlite"]
    if metafunc.config.getoption("--every-database"):
        backends.append("postgresql")
    metafunc.parametrize("database_url", backends, indirect=True)


def malformed(value):
    """Yield values that differ from a well-formed one in one way each."""
    if value.startswith("{"):
        yield from ("", "[]", "[" * 2000)
        yield from _malformed_json(json.loads(value))
        return
    parts = value.split(":")
    yield f"{value}:x"
    for index in range(len(parts)):
        if index > 0:
            yield ":".join(parts[:index])
        for bad in BAD_PARTS:
            yield ":".join([*parts[:index], bad, *parts[index + 1 :]])


def _malformed_json(payload):
    for name in payload:
        yield json.dumps({key: payload[key] for key in payload if key != name})
        for bad in BAD_FIELDS:
            yield json.dumps(payload | {name: bad})


@pytest.fixture
def database_url(request):
    return request.getfixturevalue(f"{request.param}_url")


@pytest.fixture
def harness(database_url, load_scene):
    database = open_database(database_url, clock=clock)
    scene = load_scene(database)
    posts = [post for _, post in every_message.posts(scene)]
    every_message.mark_all_sent(scene)
    with every_button.running(scene, database_url, posts) as harness:
        yield harness
    database.close()


def test_no_malformed_value_is_reported_as_a_bug(harness, finished, caplog):
    chair = harness.slack.person(harness.scene.account("chair"))
    for action_id, (pressed, *_) in every_button.presses(harness).items():
        for value in malformed(pressed.value):
            harness.forge_press(chair, action_id, replace(pressed, value=value))
            # The next press would close the modal that this handler is using.
            assert finished.acquire(timeout=30), (action_id, value)
        harness.slack.rate_limits.reset()

    harness.convenor.close()  # waits for background work

    assert "has a malformed value" in caplog.text
    errors = [record for record in caplog.records if record.levelno >= logging.ERROR]
    assert [record.exc_info or record.getMessage() for record in errors] == []
