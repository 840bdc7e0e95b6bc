"""A bot that has shown every button, and a well-formed value for each of them."""

from contextlib import contextmanager

from sqlmodel import select

from bot import app as composition
from bot.domain.imports.spreadsheets import columns
from bot.features.registry import HELP
from bot.playground.schema import elements
from bot.playground.server import Playground
from bot.settings import load
from storage.tables import PersonRow
from templates import inbox
from templates.actions import previews
from templates.common import buttons, menus
from templates.group import checklist
from templates.imports import agendas, passages, spreadsheets, uploads
from templates.minutes.questions import ANSWERS, LINKS
from templates.overview import conversation, search
from templates.practices import themes

from support.slack.forms import open_form
from support.slack.interactions import (
    CHANNEL,
    ButtonPress,
    InteractionHarness,
    bare_view,
)
from who_may.scene import clock

_TABLE_ACTIONS = (
    spreadsheets.SAVE,
    spreadsheets.COLUMNS,
    spreadsheets.FULL,
    *(f"{spreadsheets.READ_AS}{kind}" for kind in columns.TableKind),
)
# These reply with files and have no buttons.
SLOW = (
    *("/sig report", "/practice export", "/action export"),
    *("/practice accept", "/whitepaper"),
)
STRANGER = "USTRANGER"
VISITOR = "UVISITOR"


@contextmanager
def started(scene, database_url, **settings):
    """Start a bot for the scene's group."""
    with Playground(commands=list(HELP.commands)) as slack:
        _add_users(slack, scene)
        convenor = composition.build(
            _settings(slack, database_url, **settings), clock=clock
        )
        convenor.start()
        slack.wait_for_bot()
        yield InteractionHarness(slack, convenor, scene)
        convenor.close()


@contextmanager
def running(scene, database_url, posts):
    """Start a bot, post these messages, and run commands that show buttons."""
    with started(scene, database_url) as harness:
        _show_long_form(harness)
        for post in posts:
            harness.post(post)
        for name, lines in _commands_by_user(scene).items():
            harness.type_as(name, lines)
        harness.settle()
        yield harness


def _show_long_form(harness):
    scene = harness.scene
    author = harness.slack.person(scene.account("author"))
    text = f"edit P-{scene.ids.number_of[scene.ids.edited]}"
    open_form(harness.slack, author, channel=CHANNEL, text=text)
    author.close_view()


def presses(harness):
    """Return, for every registered action, the presses that a member could make."""
    seen = _in_menus(harness) | harness.buttons()
    # The values of menus are in their options.
    for menu in (
        "poll_set_meeting",
        "poll_decide_other",
        "rsvp_change",
    ):
        seen.pop(menu, None)
    forged = _unseen_buttons(harness.scene.sig.id)
    forged |= dict.fromkeys(previews.SAVES_FOR, seen["action_save"])
    found = {
        key: seen.get(key) or forged.get(key.partition(":")[0])
        for key in sorted(harness.listeners.actions)
    }
    unknown = [key for key, known in found.items() if not known]
    assert not unknown, f"add to _unseen_buttons what these carry: {unknown}"
    return found


def _in_menus(harness):
    """Return a press for each button that was seen as an option of a menu."""
    seen = {}
    for item in harness.slack.workspace.published:
        for _, element in elements(item.body.get("blocks") or []):
            if element.get("action_id") == menus.MORE:
                for button in map(menus.as_button, element["options"]):
                    seen[button["action_id"]] = [ButtonPress(button["value"])]
    return seen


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
        f"/decision show D-{scene.ids.decision_open}",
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
    "minutes_move",
    "minutes_template",
    "meeting_link",
)
_IN_MINUTES_MENU = (
    "edit_lists",
    "upload",
    "circulate",
    "withdraw",
    "versions",
    "canvas",
)
_NOTES_ACTIONS = (
    *("keep_edits", "use_notes"),
    *("apply_change", "skip_change", "review_changes", "earlier_changes"),
    "finish_review",
    "some_clusters",
    "keep_records",
    *(f"reading_{number}" for number in range(5)),
    *("save", "tick", "owner", "correct", "new_item", "meeting", "previous", "next"),
    *("discard", "forward", "review"),
)
_RECOMMENDATION_ACTIONS = (
    *("edit", "ask", "end", "adopt", "reject", "merge", "supersede", "reopen"),
    *("say_support", "say_live_with", "say_object", "open"),
)


def _unseen_buttons(sig_id):
    """Return payloads for buttons that a small group never shows, such as paging."""
    form = bare_view("forged", g=sig_id, i=1, f=1)  # a record and one of its versions
    values = {
        "sig_setup_move": str(sig_id),
        "home_join": "",
        "attendance_to_minutes": "1",
        "decision_remove": "1",
        **dict.fromkeys(("notes_save_all", "notes_save_ticked"), f"{sig_id}:token:0"),
        **dict.fromkeys(("notes_move_next", "notes_cancel_next"), f"{sig_id}:token:1"),
        "notes_keep_item": f"{sig_id}:token:0",
        "notes_finish": f"{sig_id}:1:1",
        **dict.fromkeys(ANSWERS, f"{sig_id}:token:0:status"),
        **{f"minutes_{name}": "1:1" for name in _IN_MINUTES_MENU},
        "members_claim_continue": f"{sig_id}:kept_request@ab",
        **dict.fromkeys(("digest_pause", "digest_stop", "digest_resume"), str(sig_id)),
        "succession_page_before": f"{sig_id}:0",
        "succession_page_after": f"{sig_id}:5",
        "offer_page_before": "all:0",
        "offer_reopen": "1:ours:0",
        "calendar_renew": f"{sig_id}:0123456789abcdef",
        "calendar_switch_off": f"{sig_id}:0123456789abcdef",
        "paper_own_wording": f"{sig_id}:0123456789abcdef",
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
        "practice_choose_difficulty": f"1:{sig_id}:0123456789",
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
        **dict.fromkeys(LINKS, f"{sig_id}:draft{sig_id}:0:1"),
        "minutes_restore": "1:1",
        "rsvp_change": "1:yes",
        "action_remind": "1:1/1",
        "action_take_up": "1",
        "members_join": '{"g":1,"a":{"command":"/action","text":"mine"}}',
        **dict.fromkeys(
            ("poll_show_answers", "poll_deadline", "poll_zone", "poll_cancel"),
            f"1:{sig_id}:0",
        ),
        **dict.fromkeys(("poll_decide", "poll_decide_other"), f"1:{sig_id}:1"),
        "poll_set_meeting": f"1:{sig_id}:new",
        "minutes_undo_circulate": f"{sig_id}:1:1",
        "minutes_undo_notes": f"{sig_id}:1:1",
        "privacy_remove_name": f"{sig_id}:token:1",
        "privacy_remove_all": f"{sig_id}:token:1",
        "practice_undo": f"1:1:{sig_id}",
        "recommendation_editorial": f'{{"r": 1, "g": {sig_id}}}',
        inbox.UNDO_ALL: f"{sig_id}:1:1",
        **dict.fromkeys(
            ("practice_confirm", "practice_complete", "practice_remind_author"),
            f"1:1:{sig_id}",
        ),
        **dict.fromkeys((inbox.ACCEPT_ALL, inbox.ACCEPT_AND_DRAFT), f"{sig_id}:1:1"),
        **dict.fromkeys(
            (
                *uploads.GROUPS,
                *uploads.KINDS,
                uploads.OTHER,
                uploads.REQUEST,
                agendas.EDIT,
                passages.CHOOSE,
            ),
            f"{sig_id}:F1:::",
        ),
        **dict.fromkeys(agendas.SAVE, f"1:abc:{sig_id}:F1:::"),
        **dict.fromkeys(_MEETING_ACTIONS, f"{sig_id}:1"),
        **{f"notes_{name}": f"{sig_id}:draft{sig_id}:0" for name in _NOTES_ACTIONS},
        **{
            f"whitepaper_{name}": f'{{"i": 1, "g": {sig_id}}}'
            for name in ("import_take", "import_discard", "import_remark", "settle")
        },
        **{
            f"whitepaper_import_{name}": f'{{"i": 1, "g": {sig_id}}}'
            for name in (
                "compare",
                "separate",
                "editorial",
                "undo",
                "substance",
                "next",
                "previous",
                "send",
                "untracked",
            )
        },
        **dict.fromkeys(
            (inbox.OPEN_FILE, inbox.OPEN_CONFLICT), f'{{"i": 1, "g": {sig_id}}}'
        ),
        "whitepaper_settle_saved": f"{sig_id}:1:stored:0123",
        "whitepaper_settle_file": f"{sig_id}:1:file:0123",
        "edition_publish": f'{{"g": {sig_id}}}',
        **{
            f"recommendation_{name}": f'{{"r": 1, "g": {sig_id}}}'
            for name in _RECOMMENDATION_ACTIONS
        },
        **{
            f"contents_{name}": f"{sig_id}:0"
            for name in ("go_to", "page_before", "page_after")
        },
        **{
            f"contents_{name}": f"{sig_id}:0:P-1:P-2"
            for name in ("up", "down", "group_up", "move_to", "leave_out", "put_back")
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
        *(
            "sig_setup_back",
            "sig_settings_back",
            "cluster_back",
            "succession_back",
            "practice_discard",
        ),
        *("form_more", "form_again", "value", "value_again", "value_separate"),
        *("form_choice", "form_discard", "value1", "practice_first_value"),
        *("poll_more", "poll_suggest"),
        *("practice_back", "practice_more", "practice_to_first", passages.KEEP_ALL),
        *("practice_compare_before", "practice_compare_after"),
    )
    return (
        {name: [ButtonPress(value)] for name, value in values.items()}
        | {name: [ButtonPress("1")] for name in numbers}
        | {name: [ButtonPress("1", form)] for name in in_forms}
    )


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


def _settings(slack, database_url, **settings):
    return load(
        None,
        slack_bot_token=slack.bot_token,
        slack_app_token=slack.app_token,
        slack_api_url=slack.api_url,
        database_url=database_url,
        convenor_channel=CHANNEL,
        convenor_chairs=("UCHAIR",),
        **settings,
    )
