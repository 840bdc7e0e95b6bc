"""The demo page's endpoints: actions, users, messages, files and long polling."""

import base64
import http.client
import json
import threading
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from bot.playground.page import endpoints as page
from bot.playground.server import Playground

from playground.helpers import seed_workspace
from playground.page_client import act, messages, request_page, state, tree_text
from support.processes import wait_for


def test_malformed_requests_are_rejected(web_slack):
    for verb, body in [
        ("fly", {}),
        ("send", {}),
        ("send", {"text": 7}),
        ("upload", {"files": [{"name": "x", "data": "&&&"}]}),
        ("upload", {"files": [{"name": "", "data": ""}]}),
        ("upload", {"files": "x"}),
    ]:
        response = request_page(
            web_slack, f"/play/act/{verb}", body, me="UCHAIR", place="CSIG"
        )

        assert response.status == 400, verb
    for raw in (b"{", b"[]", b"\xff"):
        assert request_page(web_slack, "/play/act/send", raw, me="UCHAIR").status == 400


def test_client_refusals_are_reported_as_sentences(web_slack):
    root = web_slack.person("UCHAIR").say("CSIG", "root")

    for verb, body, reason in [
        ("send", {"text": "  "}, "There's nothing to send."),
        (
            "send",
            {"text": "/sig", "thread_ts": root.ts},
            "/sig doesn't work in threads.",
        ),
        ("press", {"ts": "1.0"}, "That message no longer exists."),
        ("submit", {"view": "V1"}, "That form has been closed."),
        ("close", {"view": "V1"}, "That form has been closed."),
    ]:
        outcome = act(web_slack, "UCHAIR", "CSIG", verb, **body)

        assert (outcome["ok"], outcome["text"]) == (False, reason)


def test_slackbot_reports_unknown_command(web_slack):
    web_slack.installation.commands = {"/sig"}

    outcome = act(web_slack, "UCHAIR", "CSIG", "send", text="/si <b>")

    assert outcome["error"] == "unknown_command"
    notice = messages(web_slack, "UCHAIR", "CSIG")[-1]
    assert "Only visible to you" in notice
    assert "Slackbot" in notice
    assert "/si is not a valid command." in notice
    assert messages(web_slack, "UMEMBER", "CSIG") == []


def test_slackbot_reports_failed_dispatch(web_slack):
    outcome = act(web_slack, "UCHAIR", "direct", "send", text="/sig help")

    assert outcome["error"] == "dispatch_failed"
    assert "dispatch_failed" in messages(web_slack, "UCHAIR", "direct")[-1]


def test_wait_for_a_bot_that_never_connects_ends(web_slack):
    web_slack.connect_seconds = 0.01

    outcome = act(web_slack, "UCHAIR", "direct", "send", text="/sig help")

    assert outcome["error"] == "dispatch_failed"


def test_upload_shares_file_with_channel(web_slack):
    data = base64.b64encode(b"minutes").decode()
    files = [{"name": "../minutes.txt", "data": data}]

    assert act(web_slack, "UCHAIR", "CSIG", "upload", files=files)["ok"]

    (message,) = web_slack.person("UMEMBER").messages("CSIG")
    assert message.files[0].name == ".._minutes.txt"
    assert message.files[0].data == b"minutes"


def test_message_shortcut_reaches_app(web_slack, connect_web_bot):
    texts = []

    def register(app):
        @app.shortcut("keep")
        def keep(ack, body):
            ack()
            texts.append(body["message"]["text"])

    connect_web_bot(register)
    message = web_slack.person("UCHAIR").say("CSIG", "remember this")

    outcome = act(
        web_slack, "UCHAIR", "CSIG", "shortcut", callback_id="keep", ts=message.ts
    )

    assert outcome["ok"]
    assert texts == ["remember this"]


def test_unhandled_global_shortcut_fails(web_slack, connect_web_bot):
    web_slack.courier.timeout = 0.05
    connect_web_bot(lambda _app: None)

    outcome = act(web_slack, "UCHAIR", "CSIG", "shortcut", callback_id="ask")

    assert not outcome["ok"]


def test_other_users_file_cannot_be_attached(web_slack, connect_web_bot):
    def register(app):
        @app.command("/sig")
        def sig(ack, body, client):
            ack()
            element = {"type": "file_input", "action_id": "a"}
            label = {"type": "plain_text", "text": "Files"}
            block = {"type": "input", "block_id": "b", "label": label}
            view = {
                "type": "modal",
                "title": label,
                "submit": label,
                "blocks": [block | {"element": element}],
            }
            client.views_open(trigger_id=body["trigger_id"], view=view)

    connect_web_bot(register)
    other_file = web_slack.person("UMEMBER").new_file("secret.txt", b"secret")
    assert act(web_slack, "UCHAIR", "CSIG", "send", text="/sig")["ok"]
    view = state(web_slack, "UCHAIR", "CSIG")["modal"]["id"]
    ids = {"view": view, "block_id": "b", "action_id": "a"}

    outcome = act(
        web_slack, "UCHAIR", "CSIG", "attach", **ids, files=[{"id": other_file.id}]
    )

    assert outcome["text"] == "That file isn't yours."
    own_file = {"name": "mine.txt", "data": base64.b64encode(b"mine").decode()}
    assert act(web_slack, "UCHAIR", "CSIG", "attach", **ids, files=[own_file])["ok"]
    assert "mine.txt" in tree_text(
        [state(web_slack, "UCHAIR", "CSIG")["modal"]["tree"]]
    )


def test_app_secrets_do_not_reach_browser(web_slack, connect_web_bot):
    def register(app):
        @app.command("/sig")
        def sig(ack, body, client):
            ack()
            title = {"type": "plain_text", "text": "T"}
            view = {"type": "modal", "title": title, "blocks": []}
            view |= {"private_metadata": "hush", "blocks": [{"type": "divider"}]}
            client.views_open(trigger_id=body["trigger_id"], view=view)
            client.chat_postMessage(
                channel="CSIG",
                text="x",
                metadata={"event_type": "t", "event_payload": {"k": "hush"}},
            )

    connect_web_bot(register)
    assert act(web_slack, "UCHAIR", "CSIG", "send", text="/sig")["ok"]

    dumped = json.dumps(state(web_slack, "UCHAIR", "CSIG"))

    assert "divider" in dumped
    assert "hush" not in dumped
    assert web_slack.bot_token not in dumped


def test_next_day_requires_adjustable_clock(web_slack):
    assert state(web_slack, "UCHAIR", "CSIG")["today"] is None
    refusal = act(web_slack, "UCHAIR", "CSIG", "pass_day")
    calls = []
    web_slack.next_day = lambda: calls.append(True)

    outcome = act(web_slack, "UCHAIR", "CSIG", "pass_day")

    local = datetime.fromtimestamp(web_slack.workspace.now(), ZoneInfo("Europe/Lisbon"))
    assert not refusal["ok"]
    assert outcome["ok"]
    assert calls == [True]
    today = state(web_slack, "UMEMBER", "CSIG")["today"]
    assert today == f"{local:%A} {local.day} {local:%B %Y}"


def test_messages_are_grouped_by_day_in_user_time_zone(web_slack):
    web_slack.person("UCHAIR").say("CSIG", "Hello <b> & *all*")

    items = state(web_slack, "UMEMBER", "CSIG")["items"]

    now = web_slack.workspace.now()
    today = datetime.fromtimestamp(now, ZoneInfo("Europe/Lisbon"))
    assert len(items) == 2
    assert tree_text([items[0]["tree"]]) == f"{today:%A} {today.day} {today:%B %Y}"
    assert "Hello <b> & *all*" in tree_text([items[1]["tree"]])


def test_only_latest_messages_are_shown(web_slack):
    chair = web_slack.person("UCHAIR")
    for number in range(12):
        chair.say("CSIG", f"number {number}")

    items = state(web_slack, "UCHAIR", "CSIG", last=5)["items"]

    assert "Show earlier" in tree_text([items[0]["tree"]])
    assert len(items) == 1 + 1 + 5


@pytest.mark.parametrize("last", ["-1", "x", "٣", "9" * 5000])
def test_invalid_message_count_is_tolerated(web_slack, last):
    web_slack.person("UCHAIR").say("CSIG", "hello")

    assert state(web_slack, "UCHAIR", "CSIG", last=last)["items"]


def test_replies_are_counted_and_shown_in_thread(web_slack):
    chair = web_slack.person("UCHAIR")
    root = chair.say("CSIG", "question")
    assert act(web_slack, "UMEMBER", "CSIG", "send", text="answer", thread_ts=root.ts)[
        "ok"
    ]

    screen = state(web_slack, "UCHAIR", "CSIG", thread=root.ts)

    assert [tree_text([i["tree"]]).count("1 reply") for i in screen["items"]] == [0, 1]
    assert "answer" not in tree_text([i["tree"] for i in screen["items"]])
    assert "answer" in tree_text([i["tree"] for i in screen["thread"]])
    assert state(web_slack, "UCHAIR", "CSIG", thread="1.0")["thread"] == []


def test_non_member_cannot_read_or_post(web_slack):
    web_slack.person("UCHAIR").say("CBOARD", "for the board")

    assert messages(web_slack, "UMEMBER", "CBOARD") == []
    outcome = act(web_slack, "UMEMBER", "CBOARD", "send", text="hello")
    assert outcome["text"] == "You aren't in this channel."


def test_download_requires_access_to_file(web_slack):
    file = web_slack.person("UCHAIR").upload(
        "CBOARD", "plän <b>.html", b"<script>1</script>"
    )

    allowed = request_page(web_slack, f"/play/file/{file.id}", me="UCHAIR")
    denied = request_page(web_slack, f"/play/file/{file.id}", me="UMEMBER")

    assert allowed.body == b"<script>1</script>"
    disposition = allowed.headers["Content-Disposition"]
    assert disposition == "attachment; filename*=UTF-8''pl%C3%A4n%20%3Cb%3E.html"
    assert allowed.headers["Content-Security-Policy"] == "default-src 'none'; sandbox"
    assert denied.status == 403
    assert request_page(web_slack, "/play/file/F0", me="UCHAIR").status == 404


@pytest.fixture
def no_polling(monkeypatch):
    """Disable periodic polling, so that only a change can end a long poll."""
    monkeypatch.setattr(page, "_POLL_SECONDS", 3600)


def has_waiters(slack):
    return slack.workspace._changed._waiters


def test_long_poll_returns_on_new_message(web_slack, no_polling):
    digest = state(web_slack, "UMEMBER", "CSIG")["digest"]
    results = []

    poller = threading.Thread(
        target=lambda: results.append(state(web_slack, "UMEMBER", "CSIG", since=digest))
    )
    poller.start()
    wait_for(lambda: has_waiters(web_slack))
    assert results == []
    web_slack.person("UCHAIR").say("CSIG", "news")
    poller.join()

    assert "news" in json.dumps(results[0]["items"])


def test_long_poll_ignores_invisible_changes(web_slack, no_polling):
    digest = state(web_slack, "UGUEST", "CSIG")["digest"]
    results = []
    poller = threading.Thread(
        target=lambda: results.append(state(web_slack, "UGUEST", "CSIG", since=digest))
    )
    poller.start()
    wait_for(lambda: has_waiters(web_slack))

    web_slack.person("UCHAIR").say("CBOARD", "not for guests")
    wait_for(lambda: has_waiters(web_slack))

    assert results == []
    web_slack.person("UCHAIR").say("CSIG", "for all")
    poller.join()
    assert results


def test_long_poll_does_not_block_shutdown(monkeypatch):
    monkeypatch.setattr(page, "WAIT_SECONDS", 3600)
    playground = Playground()
    playground.extra_routes += page.routes(playground)
    playground.start()
    seed_workspace(playground)
    digest = state(playground, "UCHAIR", "CSIG")["digest"]
    ended = []

    def wait() -> None:
        try:
            state(playground, "UCHAIR", "CSIG", since=digest)
        except OSError, http.client.HTTPException:
            ended.append(True)

    poller = threading.Thread(target=wait)
    poller.start()
    wait_for(lambda: has_waiters(playground))
    playground.close()

    poller.join()
    assert ended


@pytest.mark.parametrize(
    ("name", "details"),
    [
        pytest.param("paper.pdf", "PDF · 5 bytes · Download", id="with-a-suffix"),
        pytest.param("notes", " 5 bytes · Download", id="without-one"),
    ],
)
def test_file_link_shows_type_and_size(web_slack, name, details):
    web_slack.person("UCHAIR").upload("CSIG", name, b"words")

    assert details in messages(web_slack, "UCHAIR", "CSIG")[-1]


def test_user_picker_omits_bots_and_deleted_accounts(web_slack):
    kinds = {user["name"]: user["kind"] for user in state(web_slack)["people"]}

    assert kinds == {
        "Chair": "workspace admin",
        "Member": "member",
        "Guest": "guest",
        "One": "single-channel guest",
        "Visitor": "from another workspace",
    }


@pytest.mark.parametrize("me", ["UGONE", "UNOBODY", "U0CONVENOR", "USLACKBOT"])
def test_unselectable_user_cannot_act(web_slack, me):
    assert state(web_slack, me)["me"] is None
    assert request_page(web_slack, "/play/act/send", {"text": "x"}, me=me).status == 404
    assert request_page(web_slack, "/play/file/F1", me=me).status == 404


def test_state_lists_channels_commands_and_shortcuts(web_slack):
    screen = state(web_slack, "UCHAIR", "CSIG")

    names = [(c["name"], c["private"]) for c in screen["channels"]]
    assert names[:3] == [("sig", False), ("open", False), ("board", True)]
    assert screen["channels"][0]["about"].endswith("shared with other workspaces")
    assert screen["channels"][-1]["about"].startswith("Archived")
    expected = {"name": "/sig", "hint": "[help]", "description": "The group"}
    assert screen["commands"] == [expected]
    assert screen["shortcuts"] == [{"name": "Ask", "callback_id": "ask"}]
    assert screen["home_tab"]
    assert screen["direct"] == {"latest": ""}


def test_outsider_has_no_commands_or_direct_message(web_slack):
    screen = state(web_slack, "UVISITOR", "CSIG")

    assert screen["commands"] == screen["shortcuts"] == screen["joinable"] == []
    assert screen["direct"] is None
    assert not screen["home_tab"]
    outcome = act(web_slack, "UVISITOR", "direct", "send", text="hello")
    assert outcome["text"] == "People from other workspaces can't message the app."


def test_member_can_join_public_channel_once(web_slack):
    assert state(web_slack, "UMEMBER")["joinable"] == [{"id": "COPEN", "name": "open"}]

    outcome = act(web_slack, "UMEMBER", "CSIG", "join", channel="COPEN")

    assert outcome["ok"]
    assert [c["id"] for c in state(web_slack, "UMEMBER")["channels"]] == [
        "CSIG",
        "COPEN",
    ]
    assert not act(web_slack, "UMEMBER", "CSIG", "join", channel="COPEN")["ok"]
    assert not act(web_slack, "UMEMBER", "CSIG", "join", channel="CBOARD")["ok"]
    assert not act(web_slack, "UGUEST", "CSIG", "join", channel="COPEN")["ok"]


def test_registered_commands_are_listed_without_manifest():
    playground = Playground()
    playground.extra_routes += page.routes(playground)
    with playground:
        seed_workspace(playground)
        assert state(playground, "UCHAIR", "CSIG")["commands"] == []
        playground.installation.commands = {"/b", "/a"}

        screen = state(playground, "UCHAIR", "CSIG")

    assert [c["name"] for c in screen["commands"]] == ["/a", "/b"]
    assert not screen["home_tab"]
