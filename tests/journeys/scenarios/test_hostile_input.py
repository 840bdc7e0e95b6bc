"""Hostile or awkward input, and database failures."""

import contextlib
import json
import re
import sqlite3

import pytest
import sqlalchemy as sa

from bot.playground.people import ClientRefusalError

from support.paths import DATA
from support.slack.forms import (
    STEP_1,
    STEP_2,
    field_text,
    messages_with,
    open_form,
    share_practice,
)

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
ADVERSARIAL = DATA / "adversarial.json"
ENTRIES = json.loads(ADVERSARIAL.read_text("utf-8"))["entries"]
PINGS = ("<!channel", "<!here", "<!everyone", "<!subteam", "<@U123", "<javascript:")


def form_inputs(entry):
    """Return the practice form values that an entry contains."""
    forms = []
    for item in entry["inputs"]:
        kind, _, name = item["target"].partition(".")
        if kind == "practice" and item["source"] == "modal":
            if not forms or name in forms[-1]:
                forms.append({})
            # Slack's client drops line breaks in single-line inputs.
            lines = item["value"] if name == "description" else item["value"].split()
            forms[-1][name] = lines if isinstance(lines, str) else " ".join(lines)
    return forms


HOSTILE = [
    pytest.param(entry, form, id=f"{entry['id']}-{number}")
    for entry in ENTRIES
    for number, form in enumerate(form_inputs(entry))
]


@pytest.mark.slow
@pytest.mark.parametrize(("entry", "form"), HOSTILE)
def test_hostile_text_is_never_rendered_as_markup(slack, convenor, entry, form):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    too_long = set()
    for name, value in form.items():
        if len(value) > 1500 or (name == "organisation" and len(value) > 150):
            too_long.add(name)
    accepted = {name: value for name, value in form.items() if name not in too_long}
    open_form(slack, member, channel=CHANNEL)
    for name in too_long:
        with pytest.raises(ClientRefusalError):
            member.fill({name: form[name]})
    member.fill(STEP_1 | accepted)
    assert member.submit().errors == {}
    member.fill(STEP_2)
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been submitted"))
    chair.command("/practice", "show P-1", channel=CHANNEL)
    chair.command("/practice", "list", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "waiting for approval"))

    output = "\n".join(
        text
        for published in slack.workspace.published
        if published.kind in {"message", "ephemeral"}
        for text in mrkdwn_texts(published.body)
    )
    for pattern in entry["checks"].get("slack_must_not_match", ()):
        assert not re.search(pattern, output)
    assert not any(ping in output for ping in PINGS)
    assert max(map(len, output.split("\n"))) <= 3000 + 200


def mrkdwn_texts(value):
    """Yield every text that Slack would parse."""
    if isinstance(value, dict):
        if value.get("type") == "mrkdwn":
            yield value["text"]
        elif value.get("type") == "message":
            yield value.get("text", "")
        for part in value.values():
            yield from mrkdwn_texts(part)
    elif isinstance(value, list):
        for part in value:
            yield from mrkdwn_texts(part)


def test_control_characters_are_dropped_from_title(slack, convenor):
    member = slack.person("UMEMBER")
    odd = "A\u0000B\u202eC\u200b\ufeff end"

    share_practice(slack, member, channel=CHANNEL, step_1=STEP_1 | {"title": odd})
    slack.wait_until(lambda: messages_with(member, CHANNEL, "“ABC end”"))


@pytest.mark.parametrize("value", ["", " ", "\u200b\t", "\u00ad"])
def test_blank_title_is_rejected(slack, convenor, value):
    member = slack.person("UMEMBER")
    open_form(slack, member, channel=CHANNEL)
    member.fill(STEP_1 | {"title": value})

    assert "title" in member.submit().errors


def read_only(connection, _):
    connection.execute("PRAGMA query_only = ON")


def fill_disk(connection, _):
    """Fill the database file and stop it from growing."""
    pages = connection.execute("PRAGMA page_count").fetchone()[0]
    connection.execute(f"PRAGMA max_page_count = {pages + 8}")
    connection.execute("CREATE TABLE IF NOT EXISTS filler (blob)")
    for size in (3000, 300, 30, 1):
        with contextlib.suppress(sqlite3.OperationalError):
            while True:
                connection.execute("INSERT INTO filler VALUES (zeroblob(?))", (size,))


@pytest.fixture
def replace_pool():
    """Give an engine new connections, and close its old ones after the bot has stopped.

    A handler may still be using one, which it returns to the old pool.
    """
    with contextlib.ExitStack() as stack:

        def replace(engine):
            stack.callback(engine.pool.dispose)
            engine.dispose()

        yield replace


@pytest.mark.parametrize(
    ("spoil", "sentence"),
    [
        pytest.param(read_only, "read-only", id="read-only"),
        pytest.param(fill_disk, "disk is full", id="full"),
    ],
)
def test_database_write_error_keeps_form_open(
    replace_pool, slack, convenor, settings, *, spoil, sentence
):
    member = slack.person("UMEMBER")
    long_text = "€" * 1500  # larger than a database page
    open_form(slack, member, channel=CHANNEL)
    member.fill(STEP_1 | {"description": long_text})
    engine = convenor.deps.db._engine
    replace_pool(engine)
    sa.event.listen(engine, "connect", spoil)
    try:
        outcome = member.submit()
    finally:
        sa.event.remove(engine, "connect", spoil)
        replace_pool(engine)
        drop_filler(settings)

    (message,) = outcome.errors.values()
    assert message.startswith("Nothing was saved:")
    assert sentence in message
    assert field_text(member.view, "description") == long_text
    assert member.submit().errors == {}


def drop_filler(settings):
    path = settings.database_url.removeprefix("sqlite:///")
    with contextlib.closing(sqlite3.connect(path)) as connection:
        connection.execute("DROP TABLE IF EXISTS filler")
        connection.commit()


def test_locked_database_is_reported_before_slack_timeout(slack, convenor, settings):
    member = slack.person("UMEMBER")
    open_form(slack, member, channel=CHANNEL)
    member.fill(STEP_1)
    path = settings.database_url.removeprefix("sqlite:///")
    blocker = sqlite3.connect(path, isolation_level=None)
    blocker.execute("BEGIN IMMEDIATE")

    outcome = member.submit()
    blocker.execute("ROLLBACK")
    blocker.close()

    (message,) = outcome.errors.values()
    assert message.startswith("Nothing was saved: the database is busy.")
    assert member.submit().errors == {}


def test_button_error_is_shown_in_form(slack, convenor, settings):
    member = slack.person("UMEMBER")
    open_form(slack, member, channel=CHANNEL)
    member.fill({"title": "Typed with care"})
    path = settings.database_url.removeprefix("sqlite:///")
    with contextlib.closing(sqlite3.connect(path, isolation_level=None)) as blocker:
        blocker.execute("BEGIN IMMEDIATE")
        member.press(member.view, "Save and finish later")
        slack.wait_until(lambda: "Nothing was saved" in str(member.view))

    title = member.view["state"]["values"]["title"]["value"]["value"]
    assert title == "Typed with care"
    member.press(member.view, "Save and finish later")
    slack.wait_until(lambda: "has been saved" in str(member.view))
