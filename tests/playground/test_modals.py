"""Bolt over a real WebSocket: modals, shortcuts and options."""

import pytest

from bot.playground.people import ClientRefusalError

from playground.helpers import field, modal, open_modal, option, section, text_input

pytestmark = [pytest.mark.extended, pytest.mark.usefixtures("quiet_bolt")]


def test_response_actions_update_push_and_clear(slack, app, connect, chair):
    responses = iter(
        [
            {"response_action": "update", "view": modal(section("Second"))},
            {"response_action": "push", "view": modal(section("Third"))},
            {"response_action": "clear"},
        ]
    )
    app.view("form")(lambda ack: ack(**next(responses)))
    connect()
    open_modal(slack)

    chair.submit()
    assert chair.view["blocks"][0]["text"]["text"] == "Second"
    chair.submit()
    assert chair.view["blocks"][0]["text"]["text"] == "Third"
    assert len(slack.workspace.stack("UCHAIR")) == 2
    chair.submit()
    assert chair.view is None


@pytest.mark.parametrize(
    "response",
    [
        pytest.param({"response_action": "errors", "errors": {}}, id="no errors"),
        pytest.param(
            {"response_action": "errors", "errors": {"nowhere": "x"}},
            id="no such block",
        ),
        pytest.param(
            {"response_action": "errors", "errors": {"text": "x"}}, id="no input block"
        ),
        pytest.param({"response_action": "hide"}, id="unknown action"),
        pytest.param({"response_action": "update", "view": {}}, id="no view"),
        pytest.param({"text": "Thanks"}, id="a message"),
    ],
)
def test_invalid_response_keeps_modal_open(slack, app, connect, chair, response):
    app.view("form")(lambda ack: ack(response))
    connect()
    open_modal(slack, section("x", block_id="text"))

    outcome = chair.submit()

    assert not outcome.ok
    assert outcome.text == "We had some trouble connecting. Try again?"
    assert chair.view is not None
    assert slack.complaints


def test_submission_has_state_and_private_metadata(
    slack, app, connect, chair, payloads
):
    app.view("form")(lambda ack: ack())
    connect()
    open_modal(
        slack,
        field("Title", text_input("t"), block_id="a", optional=True),
        field(
            "Kind",
            {"type": "static_select", "action_id": "k", "options": [option("Tool")]},
            block_id="b",
        ),
        private_metadata="nonce",
    )
    chair.fill({"Kind": "Tool"})
    chair.submit()

    view = payloads[0]["view"]
    assert view["private_metadata"] == "nonce"
    assert view["hash"]
    assert view["root_view_id"] == view["id"]
    assert payloads[0]["response_urls"] == []
    assert view["state"]["values"]["a"]["t"] == {
        "type": "plain_text_input",
        "value": None,
    }
    assert view["state"]["values"]["b"]["k"]["selected_option"]["value"] == "tool"


def test_view_closed_requires_notify_on_close(slack, app, connect, chair, payloads):
    app.view_closed("form")(lambda ack: ack())
    connect()
    open_modal(slack)
    chair.close_view()
    open_modal(slack, notify_on_close=True)
    chair.close_view()
    open_modal(slack, notify_on_close=True)
    chair.close_view(everything=True)

    assert [body["type"] for body in payloads] == ["view_closed"] * 2
    assert [body["is_cleared"] for body in payloads] == [False, True]


def test_shortcuts_open_modals_and_carry_messages(slack, app, connect, chair, payloads):
    app.shortcut("new")(
        lambda ack, shortcut, client: (
            ack(),
            client.views_open(trigger_id=shortcut["trigger_id"], view=modal()),
        )
    )
    app.shortcut("keep")(lambda ack: ack())
    connect()
    message = slack.person("UMEMBER").say("CSIG", "A good idea")

    chair.shortcut("new")
    slack.wait_until(lambda: chair.view)
    chair.message_shortcut("keep", "CSIG", message.ts)
    assert [body["type"] for body in payloads] == ["shortcut", "message_action"]
    assert payloads[1]["message"]["text"] == "A good idea"
    assert payloads[1]["message"]["user"] == "UMEMBER"
    assert payloads[1]["channel"]["id"] == "CSIG"


def test_external_select_works_in_message(slack, app, connect, client, payloads):
    app.options("find")(lambda ack: ack(options=[option("Tool")]))
    app.action("find")(lambda ack: ack())
    connect()
    select = {"type": "external_select", "action_id": "find", "min_query_length": 0}
    arguments = {"channel": "CSIG", "text": "x"}
    client.chat_postMessage(**arguments, blocks=[section("Find", accessory=select)])
    chair = slack.person("UCHAIR")
    (message,) = chair.messages("CSIG")

    assert chair.choose(message, "Find", "Tool").ok
    assert [body["type"] for body in payloads] == ["block_suggestion", "block_actions"]
    assert payloads[0]["container"]["message_ts"] == message.ts


def test_invalid_suggestions_give_no_options(slack, app, connect, chair):
    app.options("find")(lambda ack: ack(options=[{"text": "A", "value": "a"}]))
    connect()
    select = {"type": "external_select", "action_id": "find", "min_query_length": 0}
    open_modal(slack, field("Practice", select, block_id="p"))

    assert chair.options("p", "x") == []
    assert "block_suggestion" in slack.complaints[0]


def test_submission_includes_response_urls(slack, app, connect, chair, payloads):
    app.view("form")(lambda ack: ack())
    connect()
    select = {"type": "conversations_select", "action_id": "c"}
    select |= {"response_url_enabled": True}
    open_modal(slack, field("Where", select, block_id="b"))
    chair.fill({"Where": "#sig"})
    chair.submit()

    (entry,) = payloads[0]["response_urls"]
    assert entry["channel_id"] == "CSIG"
    assert entry["response_url"].startswith(slack.url)


def test_external_select_requests_options_for_query(slack, app, connect, chair):
    @app.options("find")
    def find(ack, payload):
        ack(options=[option(f"{payload['value']} one"), option("two")])

    connect()
    select = {"type": "external_select", "action_id": "find", "min_query_length": 1}
    open_modal(slack, field("Practice", select, block_id="p"))

    assert [o["value"] for o in chair.options("p", "aa")] == ["aa one", "two"]
    chair.fill({"Practice": "two"})
    values = chair.view["state"]["values"]
    assert values["p"]["find"]["selected_option"]["value"] == "two"
    with pytest.raises(ClientRefusalError):
        chair.options("p", "")
