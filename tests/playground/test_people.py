"""Simulated users: clicking, typing, reading, and form input with its validation."""

import pytest

from bot.playground.people import ClientRefusalError
from bot.playground.people.typing import encode, rich_text

from playground.kit import (
    TOOLS,
    actions,
    button,
    element,
    field,
    plain,
    section,
    text_input,
)


def test_selection_outside_input_block_is_sent_immediately(
    slack, app, connect, show_modal, chair
):
    payloads = []
    app.action("e")(lambda ack, body: (ack(), payloads.append(body)))
    connect()
    show_modal(
        {"type": "actions", "elements": [element("static_select", **TOOLS)]},
        field("Quiet", text_input("q")),
        field("Loud", element("datepicker") | {"action_id": "d"}, dispatch_action=True),
    )
    app.action("d")(lambda ack, body: (ack(), payloads.append(body)))

    chair.choose(chair.view, "e", "Tool")
    chair.fill({"Quiet": "x", "Loud": "2026-12-01"})
    slack.wait_until(lambda: len(payloads) == 2)
    assert payloads[0]["actions"][0]["selected_option"]["value"] == "tool"
    assert payloads[0]["view"]["state"]["values"]
    assert "channel" not in payloads[0]
    assert payloads[1]["actions"][0]["selected_date"] == "2026-12-01"


def test_message_selection_is_included_in_state(slack, app, connect, client, chair):
    payloads = []
    app.action("e")(lambda ack, body: (ack(), payloads.append(body)))
    app.action("go")(lambda ack, body: (ack(), payloads.append(body)))
    connect()
    block = {"type": "actions", "block_id": "b"}
    menu = element("checkboxes", **TOOLS)
    client.chat_postMessage(
        channel="CSIG",
        text="x",
        blocks=[block | {"elements": [menu]}, actions(button("Go", "go"))],
    )
    (message,) = chair.messages("CSIG")

    chair.choose(message, "e", ["Tool"])
    chair.press(message, "Go")
    slack.wait_until(lambda: len(payloads) == 2)
    state = payloads[1]["state"]["values"]["b"]["e"]
    assert [item["value"] for item in state["selected_options"]] == ["tool"]


def test_same_label_buttons_need_value_or_block_id(slack, app, connect, client, chair):
    payloads = []
    app.action("done")(lambda ack, action: (ack(), payloads.append(action["value"])))
    connect()
    rows = [
        actions(button("Done", "done", value=value), block_id=f"row-{value}")
        for value in ("A-1", "A-2")
    ]
    client.chat_postMessage(channel="CSIG", text="x", blocks=rows)
    (message,) = chair.messages("CSIG")

    with pytest.raises(ClientRefusalError, match="2 buttons called 'Done'"):
        chair.press(message, "Done")
    chair.press(message, "Done", value="A-2")
    chair.press(message, "done", block_id="row-A-1")
    slack.wait_until(lambda: payloads == ["A-2", "A-1"])
    with pytest.raises(ClientRefusalError, match="0 buttons called 'Undo'"):
        chair.press(message, "Undo")


def test_overflow_option_and_cancelled_confirmation(slack, app, connect, client, chair):
    payloads = []
    app.action("e")(lambda ack, action: (ack(), payloads.append(action)))
    app.action("drop")(lambda ack, action: (ack(), payloads.append(action)))
    connect()
    confirm = {"title": plain("Sure?"), "text": plain("Sure?")}
    confirm |= {"confirm": plain("Yes"), "deny": plain("No")}
    client.chat_postMessage(
        channel="CSIG",
        text="x",
        blocks=[
            section("x", accessory=element("overflow", **TOOLS)),
            actions(button("Drop", "drop", confirm=confirm)),
        ],
    )
    (message,) = chair.messages("CSIG")

    chair.press(message, "Training")
    chair.press(message, "Drop", confirm=False)
    chair.press(message, "Drop")
    slack.wait_until(lambda: len(payloads) == 2)
    assert payloads[0]["selected_option"]["value"] == "t-2"
    assert payloads[1]["action_id"] == "drop"


def test_deleted_message_cannot_be_clicked(slack, client, chair):
    ts = client.chat_postMessage(
        channel="CSIG", text="x", blocks=[actions(button("Go", "go"))]
    )["ts"]
    (message,) = chair.messages("CSIG")
    slack.workspace.remove(slack.workspace.find_message("CSIG", ts))

    with pytest.raises(ClientRefusalError):
        chair.press(message, "Go")


def test_home_tab_button_sends_view_container(slack, app, connect, client, chair):
    payloads = []
    app.action("go")(lambda ack, body: (ack(), payloads.append(body)))
    connect()
    view = {"type": "home", "blocks": [actions(button("Go", "go"))]}
    client.views_publish(user_id="UCHAIR", view=view)

    chair.press(chair.home, "Go")
    slack.wait_until(lambda: payloads)
    assert payloads[0]["container"] == {"type": "view", "view_id": chair.home["id"]}
    assert payloads[0]["view"]["type"] == "home"


def test_mention_by_display_name(slack):
    workspace = slack.workspace
    workspace.add_user(id="UHEAD", name="head", real_name="Head of office")

    assert encode(workspace, "@Head of office, look") == "<@UHEAD>, look"
    assert encode(workspace, f"@{workspace.bot.real_name}") == f"<@{workspace.bot.id}>"


def test_text_is_encoded_with_references_and_entities(slack):
    workspace = slack.workspace
    text = "@member see #sig <b> & https://a.eu/?x=1&y=2 @here @nobody"

    assert encode(workspace, text) == (
        "<@UMEMBER> see <#CSIG|sig> &lt;b&gt; &amp; <https://a.eu/?x=1&amp;y=2> "
        "<!here> @nobody"
    )
    kinds = [
        piece["type"] for piece in rich_text(workspace, text)["elements"][0]["elements"]
    ]
    assert kinds == [
        "user",
        "text",
        "channel",
        "text",
        "link",
        "text",
        "broadcast",
        "text",
        "text",
    ]


def test_user_can_post_only_in_own_active_channels(slack):
    member = slack.person("UMEMBER")

    with pytest.raises(ClientRefusalError):
        member.say("CBOARD", "Hello")
    with pytest.raises(ClientRefusalError):
        slack.person("UCHAIR").say("COLD", "Hello")
    with pytest.raises(LookupError):
        slack.person("UNOBODY")


def test_download_requires_shared_file(slack, chair):
    file = chair.upload("CBOARD", "minutes.txt", b"secret")

    assert chair.download(file) == b"secret"
    with pytest.raises(ClientRefusalError):
        slack.person("UMEMBER").download(file)


def test_leaving_channel_hides_its_messages(slack, client):
    client.chat_postMessage(channel="CSIG", text="x")
    member = slack.person("UMEMBER")
    assert len(member.messages("CSIG")) == 1
    member.leave("CSIG")

    assert member.messages("CSIG") == []


def test_wait_timeout_lists_recent_activity(slack, client):
    client.chat_postMessage(channel="CSIG", text="Something else")

    with pytest.raises(TimeoutError, match="Something else"):
        slack.wait_until(lambda: False, timeout=0.01)


def test_unregistered_shortcut_is_refused(slack):
    slack.installation.shortcuts = {"keep"}
    chair = slack.person("UCHAIR")
    message = chair.say("CSIG", "x")

    with pytest.raises(ClientRefusalError, match="no shortcut"):
        chair.shortcut("new")
    with pytest.raises(ClientRefusalError, match="no shortcut"):
        chair.message_shortcut("new", "CSIG", message.ts)


def test_messages_tab_can_be_read_only(slack):
    slack.installation.accepts_messages = False
    chair = slack.person("UCHAIR")
    direct = slack.workspace.direct_channel("UCHAIR").id

    with pytest.raises(ClientRefusalError, match="turned off"):
        chair.say(direct, "hello")
    with pytest.raises(ClientRefusalError, match="turned off"):
        chair.upload(direct, "form.md", b"x")
    chair.upload("CSIG", "form.md", b"x")
