"""An outsider in a shared channel and a guest try every button and form.

Anyone in the channel can click what the bot posts there, and the bot must not rely on
Slack's client to block other requests. Nothing may change, and each request gets a
polite private reply that says whom to ask.
"""

import shutil
from dataclasses import replace
from functools import partial

import pytest
from sqlmodel import select

from bot import app as composition
from bot.domain.common.outbox import MessageKind
from bot.domain.imports.spreadsheets import columns
from bot.features.registry import CARRIER_KINDS, HELP
from bot.playground.server import Playground
from bot.settings import load
from storage.common.database import open_database
from storage.group import sigs
from storage.tables import PersonRow
from templates import inbox
from templates.actions import previews
from templates.common import buttons
from templates.group import checklist
from templates.imports import spreadsheets, uploads
from templates.overview import conversation, search
from templates.practices import themes

from support import every_message
from support.interactions import CHANNEL, ButtonPress, InteractionHarness, bare_view
from who_may import checker
from who_may.scene import Scene, clock
from who_may.seed import seed_scene

pytestmark = pytest.mark.slow

GUEST_REFUSAL = (
    "Guests need an invitation from a member cluster, so please ask the group's "
    "chair. You're still welcome to post in the channel."
)
_TABLE_ACTIONS = (
    spreadsheets.SAVE,
    spreadsheets.COLUMNS,
    spreadsheets.FULL,
    *(f"{spreadsheets.READ_AS}{kind}" for kind in columns.TableKind),
)
_POLITE = (
    GUEST_REFUSAL,
    "You're no longer in this group.",
    "You're not in a group yet.",
    "This group hasn't stored any data about you.",
    "Only a workspace admin or owner can set up a group.",
    "Group has no chair at the moment. Ask a workspace admin or owner",
    "Only the group's chair or secretariat, or a workspace admin",
    # Help is the same for everyone who is in no group.
    ":warning: You're no longer in this group.",
    "`/",
    "I don't recognise `/",
    # The privacy notice is public too.
    "*Who is responsible:*",
)
# Time zones are not group data, and the welcome modal lets newcomers continue without a
# cluster.
OPEN_MENUS = {"sig_zone", "members_cluster_search"}
# Going back in a form shows only the form's own state. The privacy notice is public.
OPEN_ACTIONS = {"sig_setup_back", "privacy_read"}
# These reply with files and have no buttons.
SLOW = (
    *("/sig report", "/practice export", "/action export"),
    *("/practice accept", "/whitepaper"),
)
STRANGER = "USTRANGER"
VISITOR = "UVISITOR"
for_outsiders = pytest.mark.parametrize("user_id", [STRANGER, VISITOR])


@pytest.fixture(scope="module")
def group_file(migrated_sqlite, tmp_path_factory):
    """The database file and the group in it."""
    path = tmp_path_factory.mktemp("sweep") / "scene.db"
    shutil.copy(migrated_sqlite, path)
    database = open_database(f"sqlite:///{path}", clock=clock)
    scene = seed_scene(Scene(database), "Group")
    with database.begin() as session:
        sig = sigs.get(session, scene.sig.id)
        sigs.save(session, replace(sig, is_shared=True))
    every_message.mark_all_sent(scene)
    database.close()  # checkpoint, so that the file can be copied
    scene.database = open_database(f"sqlite:///{path}", clock=clock)
    yield path, scene
    scene.database.close()


@pytest.fixture(scope="module")
def posts(group_file):
    """One post of every kind, rendered from a copy of the group."""
    path, scene = group_file
    copy = shutil.copy(path, path.with_name("copy.db"))
    database = open_database(f"sqlite:///{copy}", clock=clock)
    yield [post for _, post in every_message.posts(replace(scene, database=database))]
    database.close()


@pytest.fixture(scope="module")
def harness(group_file, posts):
    """A bot that has posted every kind of message where outsiders can click it."""
    path, scene = group_file
    with Playground(commands=list(HELP.commands)) as slack:
        _add_users(slack, scene)
        convenor = composition.build(_settings(slack, path), clock=clock)
        convenor.start()
        slack.wait_for_bot()
        harness = InteractionHarness(slack, convenor, scene)
        for post in posts:
            harness.post(post)
        for name, lines in _commands_by_user(scene).items():
            harness.type_as(name, lines)
        harness.settle()
        yield harness
        convenor.close()


def _commands_by_user(scene):
    """Return, by user, commands whose replies together show every button."""
    ref = {
        name: f"P-{scene.ids.number_of[getattr(scene.ids, name)]}"
        for name in ("waiting", "accepted", "edited")
    }
    examples = [line.example for lines in HELP.commands.values() for line in lines]
    chair = [
        *(line for line in examples if not line.startswith(SLOW)),
        "/sig clusters show other",
        "/sig clusters edit other",
        "/sig networks show spare",
        "/sig funding show spare",
        "/sig themes show spare",
        "/sig themes show second",
        "/sig members show @member",
        "/sig members show @guest",
        "/sig members change @member",
        "/sig members remove @someone",
        "/sig members leave",
        "/sig merge list",
        "/sig offer list",
        "/meeting poll 2",
        "/practice a text",
        f"/practice show {ref['waiting']}",
        f"/practice compare {ref['edited']}",
        f"/practice reject {ref['waiting']}",
        f"/practice supersede {ref['accepted']}",
        "/decision a text",
        "/action send it by 03/04/2027",
        f"/action show A-{scene.ids.action_open}",
        f"/action show A-{scene.ids.action_done}",
        f"/action show A-{scene.ids.action_blocked}",
        f"/decision show D-{scene.ids.decision_first}",
        f"/meeting minutes M-{scene.ids.circulated_meeting}",
        "/meeting note",
        f"/meeting show M-{scene.ids.planned}",
        f"/meeting show M-{scene.ids.off}",
        "/meeting list past",
        "/whitepaper outline",
        "/whitepaper edit own_free",
        "/whitepaper section own_free",
        "/whitepaper comments",
        "/whitepaper comments own_free",
        "/whitepaper comment own_free",
        "/whitepaper position own_free",
    ]
    return {
        "chair": chair,
        "reviewer": ["/practice review", f"/practice review {ref['waiting']}"],
        "author": ["/practice", "/practice mine", f"/practice edit {ref['edited']}"],
    }


_HOME_ACTIONS = (
    *buttons.COMMANDS,
    *(buttons.START, buttons.HELP, buttons.MORE, checklist.INVITE),
    *(f"{conversation.IN_GROUP}_{number}" for number in range(20)),
)


_MEETING_ACTIONS = (
    *("notes_add", "minutes_waive", "meeting_not_held", "meeting_was_held"),
    "meeting_link",
)
_NOTES_ACTIONS = (
    *("save", "tick", "owner", "correct", "new_item", "meeting", "previous", "next"),
    *("discard", "forward", "review"),
)
_RECOMMENDATION_ACTIONS = (
    *("edit", "ask", "end", "adopt", "reject", "merge", "supersede", "reopen"),
    *("say_support", "say_live_with", "say_object", "open"),
)


def _unseen_buttons(sig_id):
    """Return payloads for buttons that a small group never shows, such as paging."""
    form = bare_view("forged", g=sig_id)
    values = {
        "sig_setup_move": str(sig_id),
        "digest_resume": str(sig_id),
        "succession_page_before": f"{sig_id}:0",
        "succession_page_after": f"{sig_id}:5",
        "offer_page_before": "all:0",
        "offer_reopen": "1:ours:0",
        "calendar_renew": f"{sig_id}:0123456789abcdef",
        "calendar_switch_off": f"{sig_id}:0123456789abcdef",
        "calls_page_before": "0",
        "calls_page_after": "10",
        **dict.fromkeys(
            ("call_show", "call_end", "call_extend", "call_withdraw", "call_share"),
            f"1:{sig_id}",
        ),
        "polls_page_before": "0",
        "polls_page_after": "10",
        "home_group": str(sig_id),
        "action_page_before": f'{{"g": {sig_id}, "f": "all", "o": 0}}',
        "action_page_after": f'{{"g": {sig_id}, "f": "all", "o": 10}}',
        **dict.fromkeys(
            buttons.INTENT_ACTIONS, f'{{"g": {sig_id}, "a": "/meeting next"}}'
        ),
        "mail_stop": f"{sig_id}:1",
        "help_all": "/sig",
        **dict.fromkeys(("privacy_read", "privacy_mine", "privacy_send"), str(sig_id)),
        "privacy_erase": f'{{"g": {sig_id}, "p": 1, "n": []}}',
        "home_before": "actions:0",
        "home_after": "actions:10",
        **dict.fromkeys(_HOME_ACTIONS, f'{{"g": {sig_id}, "a": "M-1"}}'),
        **dict.fromkeys(
            ("search_page_before", "search_page_after", "search_everything"),
            f'{{"g": {sig_id}, "q": "health", "o": 10}}',
        ),
        "search_again": f'{{"g": {sig_id}, "q": "health", "o": 0}}',
        **dict.fromkeys(themes.ADD, f"{sig_id}:1:spare"),
        "search_field": search.field(sig_id).block_id,
        "search_open": f'{{"g": {sig_id}, "a": "/meeting show M-1"}}',
        "practice_search_before": '{"q": "health", "o": 0}',
        "practice_search_after": '{"q": "health", "o": 5}',
        **dict.fromkeys(
            (
                "practice_import_take",
                "table_take",
                *_TABLE_ACTIONS,
                "practice_import_read_as_0",
                "practice_import_read_as_1",
            ),
            f'{{"f": "F1", "g": {sig_id}}}',
        ),
        "minutes_restore": "1:1",
        "poll_set_meeting": f"1:{sig_id}:new",
        "minutes_undo_circulate": f"{sig_id}:1:1",
        "minutes_undo_notes": f"{sig_id}:1:1",
        "privacy_remove_name": f"{sig_id}:token:1",
        "practice_undo": f"1:1:{sig_id}",
        "recommendation_editorial": f'{{"r": 1, "g": {sig_id}}}',
        inbox.UNDO_ALL: f"{sig_id}:1:1",
        **dict.fromkeys(
            ("practice_confirm", "practice_complete", "practice_remind_author"),
            f"1:1:{sig_id}",
        ),
        **dict.fromkeys((inbox.ACCEPT_ALL, inbox.ACCEPT_AND_DRAFT), f"{sig_id}:1:1"),
        **dict.fromkeys(
            (*uploads.GROUPS, *uploads.KINDS, uploads.OTHER), f"{sig_id}:F1:::"
        ),
        **dict.fromkeys(_MEETING_ACTIONS, f"{sig_id}:1"),
        **{f"notes_{name}": f"{sig_id}:draft{sig_id}:0" for name in _NOTES_ACTIONS},
        **{
            f"whitepaper_{name}": f'{{"i": 1, "g": {sig_id}}}'
            for name in ("import_take", "import_discard", "import_remark", "settle")
        },
        **{
            f"whitepaper_import_{name}": f'{{"i": 1, "g": {sig_id}}}'
            for name in (
                "editorial",
                "substance",
                "next",
                "previous",
                "send",
                "untracked",
            )
        },
        "edition_publish": f'{{"g": {sig_id}}}',
        **{
            f"recommendation_{name}": f'{{"r": 1, "g": {sig_id}}}'
            for name in _RECOMMENDATION_ACTIONS
        },
        "meeting_page_before": "coming:0",
        "meeting_page_after": "coming:10",
    }
    numbers = (
        *("sig_setup_new", "sig_setup_take_over", "members_page_before"),
        *("members_remove", "members_put_back", "members_change_one"),
        *("members_invitation", "clusters_page_before", "networks_page_before"),
        *("schemes_page_before", "schemes_page_after"),
        *("mail_other", "mail_own", "picture_remove"),
        *("themes_page_before", "match_page_before"),
        *("practice_page_before", "decision_page_before", "decision_page_after"),
        *("editions_page_before", "editions_page_after", "recommendation_show"),
        *("recommendation_page_before", "recommendation_page_after"),
    )
    numbers += (
        *("agenda_up", "agenda_down", "agenda_finish", "agenda_accept", "agenda_edit"),
        *("agenda_suggested", "agendas_page_before", "agendas_page_after"),
        *("rsvp_people", "rsvps_page_before", "rsvps_page_after", "attendance_mark"),
    )
    numbers += (
        *("outline_list", "outline_write", "outline_settings", "outline_lock"),
        *("outline_unlock", "outline_remove", "outline_put_back", "outline_history"),
        *("outline_page_before", "section_discard"),
    )
    values |= {
        f"outline_{name}": "1:1"
        for name in ("up", "down", "to_draft", "to_review", "to_agreed")
    } | {"section_restore": "1:1:1"}
    values |= {
        f"{name}_page_{where}": "1:0"
        for name in ("section", "comments")
        for where in ("before", "after")
    }
    in_forms = (
        *("sig_settings_back", "cluster_back", "succession_back", "practice_discard"),
        *("form_more", "form_again", "value", "value_again"),
        *("poll_more", "poll_suggest"),
        *("practice_back", "practice_more", "practice_to_first"),
        *("practice_compare_before", "practice_compare_after"),
    )
    return (
        {name: [ButtonPress(value)] for name, value in values.items()}
        | {name: [ButtonPress("1")] for name in numbers}
        | {name: [ButtonPress("1", form)] for name in in_forms}
    )


def assert_polite(sentence, where):
    """Assert that a reply says whom to ask or what the bot does, and is no error."""
    assert sentence.startswith(_POLITE), f"{where}: {sentence}"


def _add_users(slack, scene):
    workspace = slack.workspace
    with scene.database.read() as session:
        user_ids = [row.user_id for row in session.exec(select(PersonRow))]
    people = [user for user in user_ids if user]
    for user in people:
        workspace.add_user(id=user, name=user.lower())
    workspace.add_user(id=STRANGER, name="stranger", team_id="TOTHER")
    workspace.add_user(id=VISITOR, name="visitor", is_restricted=True)
    members = [*people, STRANGER, VISITOR]
    workspace.add_channel(id=CHANNEL, name="sig", members=members, is_ext_shared=True)


def _settings(slack, path):
    return load(
        None,
        slack_bot_token=slack.bot_token,
        slack_app_token=slack.app_token,
        slack_api_url=slack.api_url,
        database_url=f"sqlite:///{path}",
        convenor_channel=CHANNEL,
        convenor_chairs=("UCHAIR",),
    )


@pytest.fixture(autouse=True)
def nothing_changes(harness):
    """Check that no test in this file changes a row or opens a form."""
    before = checker.dump(harness.scene.database)
    yield
    assert checker.changed_tables(before, checker.dump(harness.scene.database)) == []
    assert harness.opened_forms({STRANGER, VISITOR}) == []


def test_examples_cover_every_message_kind():
    assert every_message.covered() == set(MessageKind) - CARRIER_KINDS


@for_outsiders
def test_outsider_cannot_use_posted_buttons(harness, user_id):
    person = harness.slack.person(user_id)
    buttons = list(harness.pressable(person))

    for message, block, element in buttons:
        selector = {"value": element.get("value"), "block_id": block["block_id"]}
        action_id = element["action_id"]
        use = partial(person.press, message, action_id, **selector)
        if element["type"] == "static_select":
            choice = element["options"][-1]["value"]
            use = partial(person.choose, message, action_id, choice)
        replies = harness.replies_to(person, use)
        assert replies == [GUEST_REFUSAL], action_id

    action_ids = {element["action_id"] for _, _, element in buttons}
    assert action_ids >= {"practice_read", "introduction_yes", "members_cluster_add"}


@for_outsiders
def test_outsider_cannot_use_members_only_buttons(harness, user_id):
    person = harness.slack.person(user_id)
    seen = harness.buttons()
    seen.pop("poll_set_meeting", None)  # a menu, whose value is in its options
    forged = _unseen_buttons(harness.scene.sig.id)
    forged |= dict.fromkeys(previews.SAVES_FOR, seen["action_save"])
    payloads = {
        key: seen.get(key) or forged.get(key.partition(":")[0])
        for key in sorted(harness.listeners.actions.keys() - OPEN_ACTIONS)
    }
    unknown = [key for key, presses in payloads.items() if not presses]
    assert not unknown, f"add to _unseen_buttons what these carry: {unknown}"
    for action_id, presses in payloads.items():
        for pressed in presses:
            press = partial(harness.forge_press, person, action_id, pressed)
            for sentence in harness.replies_to(person, press):
                assert_polite(sentence, action_id)


@for_outsiders
def test_outsider_cannot_submit_forms(harness, user_id):
    person = harness.slack.person(user_id)
    views = harness.views()
    for callback_id in harness.listeners.views:
        bare = bare_view(callback_id, g=harness.scene.sig.id)
        for view in filter(None, (bare, views.get(callback_id))):
            answer = harness.forge_submission(person, view)
            assert answer["response_action"] == "errors", callback_id
            for sentence in answer["errors"].values():
                assert_polite(sentence, callback_id)


def test_menus_have_no_options_for_outsider(harness):
    person = harness.slack.person(STRANGER)
    view = bare_view("any", g=harness.scene.sig.id)
    for action_id in harness.listeners.option_loaders:
        options = harness.forge_query(person, action_id, view)["options"]
        values = {option["value"] for option in options}
        assert not values or action_id in OPEN_MENUS, (action_id, values)


@for_outsiders
def test_outsider_cannot_use_commands(harness, user_id):
    person = harness.slack.person(user_id)
    for name, command in harness.listeners.commands.items():
        for text in ("", "anything", *command.subcommands):
            send = partial(harness.forge_command, person, name, text)
            for sentence in harness.replies_to(person, send):
                assert_polite(sentence, f"{name} {text}")


@for_outsiders
def test_outsider_cannot_use_shortcuts(harness, user_id):
    person = harness.slack.person(user_id)
    for callback_id in harness.listeners.shortcuts:
        for forge in (harness.forge_shortcut, harness.forge_message_shortcut):
            for sentence in harness.replies_to(
                person, partial(forge, person, callback_id)
            ):
                assert_polite(sentence, callback_id)
