"""The demo page's endpoints: actions, users, messages, files and long polling."""

import base64
import json
from datetime import datetime
from zoneinfo import ZoneInfo

from playground.paging import act, messages, request_page, state, tree_text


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
