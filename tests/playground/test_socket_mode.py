"""Bolt over a real WebSocket: commands, buttons and response URLs."""

import json
import threading

import pytest

from bot.playground.people import ClientRefusalError

from playground.helpers import (
    OTHER_TEAM,
    actions,
    button,
    field,
    modal,
    section,
    text_input,
)

pytestmark = [pytest.mark.extended, pytest.mark.usefixtures("quiet_bolt")]


def test_command_opens_modal_and_submission_posts_message(slack, app, connect, chair):
    @app.command("/practice")
    def command(ack, body, client):
        ack()
        client.views_open(
            trigger_id=body["trigger_id"],
            view=modal(field("Title", text_input("t", max_length=20), block_id="b")),
        )

    @app.view("form")
    def submit(ack, view, client):
        title = view["state"]["values"]["b"]["t"]["value"]
        if title == "bad":
            ack(response_action="errors", errors={"b": "Another one, please."})
            return
        ack()
        client.chat_postMessage(channel="CSIG", text=f"New: {title}")

    connect()
    assert chair.command("/practice", "new", channel="CSIG").ok
    slack.wait_until(lambda: chair.view)
    chair.fill({"Title": "bad"})
    rejected = chair.submit()
    value = chair.view["state"]["values"]["b"]["t"]["value"]
    chair.fill({"Title": "good"})
    accepted = chair.submit()

    assert (rejected.ok, rejected.errors) == (False, {"b": "Another one, please."})
    assert value == "bad"
    assert accepted.ok
    assert chair.view is None
    slack.wait_until(lambda: chair.messages("CSIG"))
    assert [m.text for m in chair.messages("CSIG")] == ["New: good"]


def test_command_payload_matches_slack(slack, app, connect, chair, payloads):
    app.command("/meeting")(lambda ack: ack())
    connect()

    chair.command("/meeting", "ask @member in #open & <b> https://a.eu/?x=1&y=2")
    body = payloads[0]
    assert body["text"] == (
        "ask <@UMEMBER|member> in <#COPEN|open> &amp; &lt;b&gt; "
        "<https://a.eu/?x=1&amp;y=2>"
    )
    assert body["channel_name"] == "directmessage"
    assert body["user_id"] == "UCHAIR"
    assert body["team_id"] == slack.team_id
    assert "thread_ts" not in body
    chair.command("/meeting", channel="CBOARD")
    assert payloads[1]["channel_name"] == "privategroup"


def test_ack_text_is_ephemeral_by_default(app, connect, slack, chair):
    app.command("/help")(lambda ack: ack("Ask away"))
    app.command("/loud")(lambda ack: ack({"response_type": "in_channel", "text": "Hi"}))
    connect()

    assert chair.command("/help", channel="CSIG").text == "Ask away"
    chair.command("/loud", channel="CSIG")
    assert [m.text for m in chair.messages("CSIG")] == ["Ask away", "Hi"]
    assert [m.text for m in slack.person("UMEMBER").messages("CSIG")] == ["Hi"]


def test_invalid_command_response_is_recorded(app, connect, slack, chair):
    app.command("/help")(lambda ack: ack(blocks=[section("")], text="x"))
    connect()

    outcome = chair.command("/help", channel="CSIG")

    assert (outcome.ok, outcome.error) == (False, "invalid_blocks")
    assert "must be more than 0 characters" in slack.complaints[0]


def test_command_fails_without_connected_bot(chair):
    outcome = chair.command("/practice", channel="CSIG")

    assert outcome.error == "dispatch_failed"
    assert outcome.text == "/practice failed with the error “dispatch_failed”"


def test_late_ack_times_out_and_is_recorded(slack, app, connect, chair):
    slack.courier.timeout = 0.05
    release = threading.Event()

    @app.command("/slow")
    def slow(ack):
        release.wait()
        ack("Too late")

    connect()
    outcome = chair.command("/slow", channel="CSIG")
    release.set()

    assert outcome.error == "operation_timeout"
    slack.wait_until(lambda: slack.late_acks)
    assert slack.late_acks[0].late
    assert chair.messages("CSIG") == []


def test_unhandled_command_is_never_acked(slack, connect, chair):
    slack.courier.timeout = 0.05
    connect()

    assert chair.command("/unknown").error == "operation_timeout"
    assert slack.late_acks == []


def test_outsiders_and_single_channel_guests_have_no_commands(slack, app, connect):
    app.command("/practice")(lambda ack: ack())
    slack.installation.commands = {"/practice"}
    connect()

    def error(user: str, name: str = "/practice") -> str | None:
        return slack.person(user).command(name, channel="CSIG").error

    assert error("UVISITOR") == "unknown_command"
    assert error("UONE") == "unknown_command"
    assert error("UMEMBER", "/other") == "unknown_command"
    assert error("UGUEST") is None
    with pytest.raises(ClientRefusalError):
        slack.person("UVISITOR").shortcut("new")


def test_outsider_can_click_message_button(slack, app, connect, client, payloads):
    app.action("join")(lambda ack: ack())
    connect()
    client.chat_postMessage(
        channel="CSIG",
        text="Join?",
        blocks=[actions(button("Join", "join", value="M-4"), block_id="b")],
    )
    visitor = slack.person("UVISITOR")
    (message,) = visitor.messages("CSIG")

    assert visitor.press(message, "Join").ok
    body = payloads[0]
    assert body["user"]["team_id"] == OTHER_TEAM
    assert body["team"]["id"] == slack.team_id
    assert body["container"] == {
        "type": "message",
        "message_ts": message.ts,
        "channel_id": "CSIG",
        "is_ephemeral": False,
    }
    assert body["actions"][0]["value"] == "M-4"
    assert body["actions"][0]["block_id"] == "b"
    assert body["message"]["text"] == "Join?"
    assert body["channel"] == {"id": "CSIG", "name": "sig"}
    assert body["response_url"].startswith(slack.url)


def test_response_url_replaces_deletes_and_replies(slack, app, connect, client, chair):
    @app.action("step")
    def step(ack, action, respond):
        ack()
        responses = {
            "replace": {"text": "Replaced", "replace_original": True},
            "delete": {"delete_original": True},
            "answer": {"text": "Only you", "replace_original": False},
            "public": {"text": "All of you", "response_type": "in_channel"},
        }
        respond(responses[action["value"]])

    connect()
    buttons = [
        button(value, "step", value=value) for value in ("replace", "answer", "public")
    ]
    client.chat_postMessage(
        channel="CSIG",
        text="Choose",
        blocks=[actions(element) for element in buttons]
        + [actions(button("delete", "step", value="delete"))],
    )
    (message,) = chair.messages("CSIG")
    for name in ("answer", "public", "replace"):
        chair.press(message, name)
        slack.wait_until(lambda: len(slack.workspace.published) > 1)

    texts = slack.wait_until(
        lambda: (
            len(chair.messages("CSIG")) == 3
            and [m.text for m in chair.messages("CSIG")]
        )
    )
    assert texts == ["Replaced", "Only you", "All of you"]
    assert [m.ephemeral for m in chair.messages("CSIG")] == [False, True, False]
    chair.press(message, "delete")
    slack.wait_until(lambda: len(chair.messages("CSIG")) == 2)


def test_response_url_works_five_times(slack, app, connect, chair):
    responses = []

    @app.command("/many")
    def many(ack, respond):
        ack()
        responses.extend(respond(str(number)) for number in range(6))

    connect()
    chair.command("/many", channel="CSIG")

    slack.wait_until(lambda: len(responses) == 6)
    assert [response.status_code for response in responses] == [200] * 5 + [404]
    assert "used_url" in responses[-1].body
    assert [m.text for m in chair.messages("CSIG")] == list("01234")


def test_ephemeral_action_payload_omits_message(app, connect, client, chair, payloads):
    app.action("go")(lambda ack: ack())
    connect()
    client.chat_postEphemeral(
        channel="CSIG", user="UCHAIR", text="x", blocks=[actions(button("Go", "go"))]
    )
    (message,) = chair.messages("CSIG")
    chair.press(message, "Go")

    assert payloads[0]["container"]["is_ephemeral"]
    assert "message" not in payloads[0]


@pytest.mark.parametrize("size", [20_479, 20_480])
def test_frame_at_the_limit_closes_the_connection(slack, app, connect, chair, size):
    envelope = len(json.dumps({"envelope_id": "x" * 36, "payload": {"text": ""}}))
    app.command("/practice")(lambda ack: ack("x" * (size - envelope)))
    handler = connect()
    handler.client.auto_reconnect_enabled = False

    result = chair.command("/practice", "", channel="CSIG")

    is_accepted = size < 20_480
    assert slack.sockets.largest_frame == size
    assert result.ok is is_accepted
    assert bool(slack.sockets.connections) is is_accepted
    assert bool(slack.complaints) is not is_accepted
