"""Forms are submitted with each of their choices and their optional inputs empty."""

import copy
import re
import sqlite3
from contextlib import closing
from datetime import timedelta

import pytest

from bot.domain.common.rich_text import to_slack
from bot.domain.practices.texts import plain_document
from bot.playground.schema import choices
from storage.common.database import open_database
from templates.common import forms, prefill, requirements

from support import every_button, every_message
from who_may.scene import Scene, clock
from who_may.seed import seed_scene

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]

# No single answer makes these necessary, so the form asks for them in a note.
ALTERNATIVES = {
    ("comment_new", "text"),  # or suggested wording
    ("comment_position", "text"),
    ("poll_new", "day_1"),  # or any two other options
    ("practice_import", "file"),  # or a pasted table
    ("privacy_other", "account"),  # or a person without Slack
    ("recommendation_form", "change_kind"),  # unless the wording is unchanged
    ("succession_step_1", "new"),  # or an existing cluster
}
MIN_FORMS = 63  # the others need a state that the scene lacks
# Buttons that open the forms that no command opens.
OPENERS = re.compile(
    r"edit|answer|substitute|correct|votes|wording|object|more|other|settings|link"
    r"|snooze|block|move_to|extend|ask|reject|changes|mark|notes_add|upload|deadline|rsvp"
)
MAX_CHOICES = 5  # longer menus list records or countries


@pytest.fixture
def harness(sqlite_url):
    database = open_database(sqlite_url, clock=clock)
    scene = seed_scene(Scene(database), "Group")
    posts = [post for _, post in every_message.posts(scene)]
    every_message.mark_all_sent(scene)
    with every_button.running(scene, sqlite_url, posts) as harness:
        yield harness
    database.close()


@pytest.fixture
def reset(harness, sqlite_url):
    """A function that undoes all changes to the group."""
    path = sqlite_url.removeprefix("sqlite:///")
    with closing(sqlite3.connect(path)) as live, closing(sqlite3.connect("")) as saved:
        live.backup(saved)

        def restore():
            saved.backup(live)
            harness.slack.rate_limits.reset()

        yield restore


def inputs(blocks):
    return [block for block in blocks if block["type"] == "input"]


def answers(block):
    """Return values that an input accepts."""
    kind = block["element"]["type"]
    options = [option["value"] for option in choices(block["element"])][:MAX_CHOICES]
    if options and (kind == "checkboxes" or "multi" in kind):
        return [options, options[:1]]
    examples = {
        "plain_text_input": "Some text",
        "rich_text_input": to_slack(plain_document("Some text")),
        "datepicker": str(clock().date() + timedelta(days=7)),
        "timepicker": "14:00",
        "users_select": "UCHAIR",
    }
    return options or [examples.get(kind)]


def filled(view, chosen):
    """Return a form with one choice made, and only its required inputs filled in."""
    view = copy.deepcopy(view)
    view.pop("state", None)
    view.pop("external_id", None)
    for block in inputs(view["blocks"]):
        if block["block_id"] in chosen:
            prefill.set_initial(block, chosen[block["block_id"]])
        elif block.get("optional"):
            prefill.set_initial(block, {forms.VALUE: {"value": None}})
    view["blocks"] = requirements.current_blocks(view)
    for block in inputs(view["blocks"]):
        if not block.get("optional") and not prefill.initial_value(block):
            prefill.set_initial(block, {forms.VALUE: {"value": answers(block)[0]}})
    return view


def variants(view):
    yield filled(view, {})
    for block in inputs(view["blocks"]):
        if choices(block["element"]):
            for answer in answers(block):
                yield filled(view, {block["block_id"]: answer})


def left_empty(view):
    values = forms.read_values(view)  # those under More options
    for block in inputs(view["blocks"]):
        values[block["block_id"]] = prefill.initial_value(block) or not block.get(
            "optional"
        )
    return {name for name, value in values.items() if not value}


@pytest.fixture
def opened(harness, reset, finished):
    """The forms that commands and buttons open, each with its user."""
    chair = harness.slack.person(harness.scene.account("chair"))
    for action_id, (pressed, *_) in every_button.presses(harness).items():
        if OPENERS.search(action_id):
            harness.forge_press(chair, action_id, pressed)
            assert finished.acquire(timeout=30), action_id
            reset()
    planned = f"M-{harness.scene.ids.planned}"
    lines = [f"/meeting move {planned}", f"/meeting cancel {planned}"]
    harness.type_as("chair", [*lines, "/whitepaper import"])
    return [
        (item.to, item.body)
        for item in harness.slack.workspace.published
        if item.kind == "modal" and item.body["title"]["text"] != "Forged"
    ]


def test_no_optional_input_is_refused_for_being_empty(harness, reset, opened):
    pending = list(opened)
    seen = set()
    refused = set()
    asked = set()
    while pending:
        user, form = pending.pop(0)
        name = form.get("callback_id")
        shape = (name, len(inputs(form["blocks"])))
        if shape in seen or name not in harness.listeners.views:
            continue
        seen.add(shape)
        if not left_empty(filled(form, {})):
            continue
        for view in variants(form):
            response = harness.forge_submission(harness.slack.person(user), view)
            if not response.keys() & {"errors", "view"}:
                reset()
            for field in left_empty(view):
                if field in response.get("errors", ()):
                    refused.add((name, field, response["errors"][field]))
                if f"'once_{field}'" in str(response):
                    asked.add((name, field))
            if "view" in response and "'once_" not in str(response):
                pending.append((user, response["view"]))

    reached = {name for name, _ in seen}
    # The scene's later commands outdate some forms, which says nothing about an input.
    assert [error for error in refused if "has just changed" not in error[-1]] == []
    assert asked == ALTERNATIVES
    assert len(reached) >= MIN_FORMS
