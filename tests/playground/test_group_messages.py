"""Group direct messages: several people and the bot in one conversation."""

import pytest

from bot.playground.page.screen import UserScreen

from playground.kit import error_code


def open_mpim(client, users="UCHAIR,UMEMBER", **options):
    return client.conversations_open(users=users, **options)["channel"]


def test_mpim_is_reused_regardless_of_user_order(slack, client):
    first = open_mpim(client)
    reordered = open_mpim(client, "UMEMBER,UCHAIR")
    other = open_mpim(client, "UCHAIR,UGUEST")

    assert first == reordered
    assert first["id"] != other["id"]
    members = slack.workspace.channels[first["id"]].members
    assert set(members) == {"UCHAIR", "UMEMBER", slack.bot_user_id}


def test_mpim_has_its_own_conversation_type(client):
    channel = open_mpim(client, return_im=True)

    assert (channel["is_mpim"], channel["is_private"], channel["is_im"]) == (
        True,
        True,
        False,
    )
    assert channel["name"].startswith("mpdm-")


def test_only_mpim_members_see_its_messages(slack, client):
    channel = open_mpim(client)["id"]

    client.chat_postMessage(channel=channel, text="Hello, you two")

    for user in ("UCHAIR", "UMEMBER"):
        assert [m.text for m in slack.person(user).messages(channel)] == [
            "Hello, you two"
        ]
    assert slack.person("UGUEST").messages(channel) == []


@pytest.mark.parametrize(
    ("users", "error"),
    [
        pytest.param("UCHAIR,UNOBODY", "user_not_found", id="nobody"),
        pytest.param("UCHAIR,UGONE", "user_disabled", id="deactivated"),
        pytest.param("UCHAIR,U0CONVENOR", "cannot_dm_bot", id="a bot"),
        pytest.param(
            ",".join(f"U{n}" for n in range(9)), "too_many_users", id="too many"
        ),
        pytest.param(",", "users_list_not_supplied", id="nobody named"),
    ],
)
def test_mpim_with_invalid_users_is_rejected(slack, client, users, error):
    slack.workspace.add_user(id="UGONE", deleted=True)

    assert error_code(client.conversations_open, users=users) == error


def test_duplicate_user_id_opens_direct_message(slack, client):
    slack.installation.scopes.discard("mpim:write")

    channel = open_mpim(client, "UCHAIR,UCHAIR")

    assert channel["id"].startswith("D")


def test_mpim_reopens_by_id_but_channel_does_not(slack, client):
    channel = open_mpim(client)

    assert client.conversations_open(channel=channel["id"])["channel"] == channel
    assert (
        error_code(client.conversations_open, channel="CSIG")
        == "method_not_supported_for_channel_type"
    )


@pytest.mark.parametrize(
    ("scope", "call"),
    [
        ("mpim:write", lambda client, _: client.conversations_open(users="UA,UB")),
        (
            "mpim:history",
            lambda client, channel: client.conversations_history(channel=channel),
        ),
        (
            "mpim:read",
            lambda client, channel: client.conversations_info(channel=channel),
        ),
    ],
)
def test_mpim_methods_require_their_scopes(slack, client, scope, call):
    channel = open_mpim(client)["id"]
    slack.installation.scopes.discard(scope)

    assert error_code(lambda: call(client, channel)) == "missing_scope"


def test_mpim_message_event_requires_subscription(slack, client):
    channel = open_mpim(client)["id"]
    member = slack.person("UMEMBER")

    member.say(channel, "Nobody listens")
    assert slack.deliveries == []
    slack.installation.events = {"message.mpim"}
    member.say(channel, "Now you do")

    event = slack.deliveries[-1].payload["event"]
    assert (event["channel_type"], event["text"]) == ("mpim", "Now you do")


def test_page_names_mpim_after_other_members(slack, client):
    open_mpim(client)

    screen = UserScreen(slack, None, slack.person("UMEMBER"), "").to_json(
        thread="", last=1
    )

    (group,) = [channel for channel in screen["channels"] if channel["sign"] == ""]
    chair = slack.workspace.users["UCHAIR"].real_name
    assert group["name"] == f"{chair}, {slack.workspace.bot.real_name}"
