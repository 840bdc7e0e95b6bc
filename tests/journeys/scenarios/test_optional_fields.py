"""Forms are submitted with each of their choices and their optional inputs empty."""

import sqlite3
from contextlib import closing

import pytest

from bot.domain.group.settings import form_values
from bot.domain.imports.agendas import read_agenda
from bot.domain.practices.extraction.passages import Passage
from bot.domain.practices.texts import plain_document
from bot.playground.schema import choices
from bot.services import mergers
from bot.services.group import members
from storage.common.database import open_database
from templates.common import forms, prefill
from templates.common.forms import RecordModalState
from templates.email import subscriptions
from templates.group import member_modals
from templates.group import modals as group_modals
from templates.imports import agendas as agenda_views
from templates.imports import passages as passage_views
from templates.mergers import modals as merger_modals
from templates.practices import imports as practice_imports

from support.meetings.factories_meetings import make_meeting
from support.slack import every_button, every_message, form_openers, slack_examples
from support.slack.any_modal import answers, filled, inputs
from support.slack.interactions import CHANNEL
from who_may.scene import clock

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]

# No single answer makes these necessary, so the form asks for them in a note.
ALTERNATIVES = {
    ("comment_new", "text"),  # or suggested wording
    ("comment_position", "text"),
    ("decision_votes", "for"),  # or enough other votes for a quorum
    ("mail_other", "cluster"),  # or a new one
    ("outline_new", "title"),  # or a standard section
    ("poll_new", "day_1"),  # or any two other options
    ("practice_import", "file"),  # or a pasted table
    ("practice_question", "removed_text"),  # unless no sentence is removed
    ("practice_step_2", "removed_text"),
    ("privacy_other", "account"),  # or a person without Slack
    ("recommendation_form", "change_kind"),  # unless the wording is unchanged
    ("succession_step_1", "new"),  # or an existing cluster
}
# Every other form must be reached: add its button to `form_openers`.
WITHOUT_OPTIONAL_INPUTS = {
    *("action_which_group", "home_which_group", "edition_withdraw"),
    *("mail_own", "meeting_rule_preview", "poll_new_zone"),
    *("practice_alike", "spreadsheet_columns"),
}
# Only modals that an earlier release opened submit these.
RETIRED = {"sig_setup_2", "sig_setup_3", "sig_setup_4", "practice_first_idea"}


@pytest.fixture
def scene(sqlite_url, load_scene):
    with closing(open_database(sqlite_url, clock=clock)) as database:
        yield load_scene(database)


@pytest.fixture
def messages(scene):
    return list(every_message.posts(scene))


@pytest.fixture
def harness(scene, messages, sqlite_url):
    posts = [post for _, post in messages]
    every_message.mark_all_sent(scene)
    with every_button.running(scene, sqlite_url, posts) as harness:
        yield harness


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


def _open_as_newcomer(harness):
    slack = harness.slack
    slack.workspace.add_user(id="UFIRST", name="first", is_admin=True)
    slack.workspace.add_channel(id="CNEW", name="new", members=["UFIRST"])
    newcomer = slack.person("UFIRST")
    for text in ("", "mine"):
        harness.forge_command(newcomer, "/practice", text)
        slack.wait_until(lambda: newcomer.view)
        newcomer.close_view()
    newcomer.command("/sig", "setup", channel="CNEW")
    slack.wait_until(lambda: newcomer.view)


def _built_forms(scene):
    """Yield the forms that take several steps, or a second group, to open."""
    sig = scene.sig
    settings = group_modals.SettingsModalState(
        channel=CHANNEL, typed=form_values(sig), version=sig.version
    )
    for step, _ in enumerate(group_modals.SETTINGS, 1):
        yield group_modals.settings(settings.at(step))
    preview = scene.do(mergers.preview, "chair", plan=scene.ids.plan)
    merger = merger_modals.MergerModalState(
        nonce="rename", sig_id=sig.id, plan=scene.ids.plan
    )
    yield merger_modals.step_2(merger, preview)
    yield member_modals.not_listed(member_modals.MemberModalState(sig_id=sig.id))
    clusters = scene.do(members.role_form, "chair", user_id="").clusters
    yield subscriptions.other_form(RecordModalState(), clusters)
    meeting = make_meeting(number=scene.ids.planned)
    yield agenda_views.edit_modal(
        read_agenda("1. Fees\n2. AOB"), [meeting], sig.id, "a"
    )
    yield passage_views.checklist(sig.id, [Passage(text="Some text")], {0})
    yield practice_imports.group_modal([sig], document=plain_document("Some text"))


@pytest.fixture
def opened(harness, reset, finished):
    """The forms that commands and buttons open, each with its user."""
    for name, action_id, pressed in form_openers.presses(harness):
        person = harness.slack.person(harness.scene.account(name))
        harness.forge_press(person, action_id, pressed)
        assert finished.acquire(timeout=30), action_id
        reset()
    harness.type_as("chair", form_openers.chair_commands(harness.scene))
    chair = harness.slack.person(harness.scene.account("chair"))
    _open_as_newcomer(harness)
    built = [(chair.id, view.to_dict()) for view in _built_forms(harness.scene)]
    shown = [
        (item.to, item.body)
        for item in harness.slack.workspace.published
        if item.kind == "modal" and item.body["title"]["text"] != "Forged"
    ]
    # A form to edit a record shows more than the same form to add one.
    return built + sorted(shown, key=lambda pair: -str(pair[1]).count("'initial_"))


def test_no_optional_input_is_refused_for_being_empty(harness, reset, opened, messages):
    pending = list(opened)
    seen = {}
    refused = set()
    asked = set()
    while pending:
        user, form = pending.pop(0)
        name = form.get("callback_id")
        shape = (name, len(inputs(form["blocks"])))
        if shape in seen or name not in harness.listeners.views:
            continue
        seen[shape] = form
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
    assert harness.listeners.views.keys() - reached == WITHOUT_OPTIONAL_INPUTS | RETIRED

    # Checked here because reaching every form a second time would take as long again.
    reset()
    examples = slack_examples.collect(harness.scene, messages, seen.values())
    kinds = harness.listeners.views.keys()
    assert {kind for kind in kinds if f"form {kind}" not in examples} == RETIRED
    slack_examples.assert_shipped(examples)
