"""Simulated users: clicking, typing, reading, and form input with its validation."""

from datetime import UTC, date, datetime, time

import pytest

from bot.playground.people import ClientRefusalError
from bot.playground.people.markup import encode, rich_text

from playground.helpers import (
    TOOLS,
    actions,
    button,
    element,
    field,
    option,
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


@pytest.mark.extended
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


@pytest.mark.parametrize(
    ("control", "entered", "state"),
    [
        pytest.param(text_input("e"), "Text", {"value": "Text"}, id="text"),
        pytest.param(text_input("e"), "", {"value": None}, id="empty text"),
        pytest.param(
            text_input("e", multiline=True), "a\nb", {"value": "a\nb"}, id="lines"
        ),
        pytest.param(
            element("static_select", **TOOLS),
            "Training",
            {"selected_option": "t-2"},
            id="option by label",
        ),
        pytest.param(
            element("radio_buttons", **TOOLS),
            "tool",
            {"selected_option": "tool"},
            id="radio button by value",
        ),
        pytest.param(
            element("static_select", **TOOLS),
            None,
            {"selected_option": None},
            id="nothing chosen",
        ),
        pytest.param(
            element(
                "static_select",
                option_groups=[{"label": plain("G"), "options": [option("Tool")]}],
            ),
            "Tool",
            {"selected_option": "tool"},
            id="option of a group",
        ),
        pytest.param(
            element("checkboxes", **TOOLS),
            ["Tool", "t-2"],
            {"selected_options": ["tool", "t-2"]},
            id="checkboxes",
        ),
        pytest.param(
            element("multi_static_select", **TOOLS),
            "Tool",
            {"selected_options": ["tool"]},
            id="one of several",
        ),
        pytest.param(
            element("datepicker"),
            date(2026, 12, 1),
            {"selected_date": "2026-12-01"},
            id="date",
        ),
        pytest.param(
            element("datepicker"),
            "2026-12-01",
            {"selected_date": "2026-12-01"},
            id="date as text",
        ),
        pytest.param(
            element("timepicker"), time(9, 5), {"selected_time": "09:05"}, id="time"
        ),
        pytest.param(
            element("datetimepicker"),
            datetime(2026, 12, 1, tzinfo=UTC),
            {"selected_date_time": 1796083200},
            id="moment",
        ),
        pytest.param(
            element("users_select"), "@member", {"selected_user": "UMEMBER"}, id="user"
        ),
        pytest.param(
            element("multi_users_select"),
            ["UCHAIR", "@member"],
            {"selected_users": ["UCHAIR", "UMEMBER"]},
            id="users",
        ),
        pytest.param(
            element("conversations_select"),
            "#sig",
            {"selected_conversation": "CSIG"},
            id="conversation",
        ),
        pytest.param(
            element("multi_channels_select"),
            ["CSIG"],
            {"selected_channels": ["CSIG"]},
            id="channels",
        ),
    ],
)
def test_element_state_matches_slack_format(show_modal, chair, control, entered, state):
    show_modal(field("Field", control, block_id="b"))
    chair.fill({"Field": entered})

    actual = chair.view["state"]["values"]["b"]["e"]
    assert actual.pop("type") == control["type"]
    assert _option_values(actual) == state


def _option_values(state: dict) -> dict:
    def value(content):
        if isinstance(content, list):
            return [value(item) for item in content]
        return content["value"] if isinstance(content, dict) else content

    return {key: value(content) for key, content in state.items()}


@pytest.mark.parametrize(
    ("control", "entered"),
    [
        pytest.param(text_input("e", max_length=3), "four", id="too long"),
        pytest.param(text_input("e"), "x" * 3001, id="longer than Slack takes"),
        pytest.param(text_input("e"), "two\nlines", id="two lines in one"),
        pytest.param(element("static_select", **TOOLS), "Other", id="no such option"),
        pytest.param(
            element("multi_static_select", **TOOLS, max_selected_items=1),
            ["Tool", "Training"],
            id="too many",
        ),
        pytest.param(element("datepicker"), "1 December", id="no date"),
        pytest.param(element("timepicker"), "noon", id="no time"),
        pytest.param(element("datetimepicker"), "later", id="no moment"),
        pytest.param(element("users_select"), "@nobody", id="nobody"),
        pytest.param(element("users_select"), "UGONE", id="deactivated"),
        pytest.param(element("channels_select"), "#nowhere", id="no channel"),
    ],
)
def test_invalid_input_is_refused(show_modal, chair, control, entered):
    show_modal(field("Field", control))

    with pytest.raises(ClientRefusalError):
        chair.fill({"Field": entered})


def test_fields_are_found_by_label_block_id_or_action_id(show_modal, chair):
    show_modal(
        field("One", text_input("a1"), block_id="b1"),
        field("Two", text_input("a2"), block_id="b2"),
    )
    chair.fill({"One": "1", "b2": "2"})
    chair.fill({"a1": "3"})

    values = chair.view["state"]["values"]
    assert (values["b1"]["a1"]["value"], values["b2"]["a2"]["value"]) == ("3", "2")
    with pytest.raises(ClientRefusalError, match="no field is called 'Three'"):
        chair.fill({"Three": "x"})


@pytest.mark.parametrize(
    ("control", "entered", "error"),
    [
        pytest.param(text_input("e"), None, "required", id="required"),
        pytest.param(text_input("e", min_length=3), "ab", "3 characters", id="short"),
        pytest.param(element("email_text_input"), "a@b", "email", id="email"),
        pytest.param(element("url_text_input"), "www.x.eu", "URL", id="url"),
        pytest.param(
            element("number_input", is_decimal_allowed=False), "1.5", "number", id="int"
        ),
        pytest.param(
            element("number_input", is_decimal_allowed=True, max_value="9"),
            "10",
            "number",
            id="maximum",
        ),
    ],
)
def test_invalid_form_is_not_submitted(slack, show_modal, control, entered, error):
    chair = slack.person("UCHAIR")
    show_modal(field("Field", control, block_id="b"))
    chair.fill({"Field": entered})
    outcome = chair.submit()

    assert error in outcome.errors["b"]
    assert chair.view_errors == outcome.errors
    assert slack.deliveries == []


def test_field_error_persists_until_field_changes(slack, show_modal, chair):
    show_modal(
        field("A", text_input(min_length=3), block_id="a"), field("B", text_input())
    )
    chair.fill({"A": "ab", "B": "x"})
    chair.submit()

    chair.fill({"A": "ab", "B": "y"})
    assert chair.view_errors == {"a": "Please enter at least 3 characters."}
    chair.fill({"A": "abc"})
    assert chair.view_errors == {}


def test_optional_field_may_be_empty(slack, show_modal, chair):
    show_modal(field("Field", text_input(), optional=True))

    assert (
        chair.submit().error == "dispatch_failed"
    )  # submitted, but no bot is connected
    assert len(slack.deliveries) == 1


def test_modal_without_submit_button_cannot_be_submitted(slack, client, chair):
    view = {"type": "modal", "title": plain("x"), "blocks": [section("x")]}
    trigger_id = slack.site.triggers.issue("UCHAIR")
    client.views_open(trigger_id=trigger_id, view=view)

    with pytest.raises(ClientRefusalError):
        chair.submit()


def test_file_input_accepts_only_allowed_types(show_modal, chair):
    show_modal(field("Files", element("file_input", filetypes=["pdf"]), block_id="b"))
    chair.fill({"Files": [chair.new_file("a.pdf", b"abc")]})

    (file,) = chair.view["state"]["values"]["b"]["e"]["files"]
    assert (file["name"], file["size"]) == ("a.pdf", 3)
    with pytest.raises(ClientRefusalError):
        chair.fill({"Files": [chair.new_file("a.exe", b"abc")]})
