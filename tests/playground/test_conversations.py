"""Users, channels and group direct messages through the Web API."""

import pytest

from bot.playground.page.screen import UserScreen

from playground.helpers import OTHER_TEAM, error_code


def test_users_info_flags_guests_and_strangers(slack, client):
    slack.workspace.users["UVISITOR"].is_stranger = True

    guest = client.users_info(user="UGUEST")["user"]
    single = client.users_info(user="UONE")["user"]
    visitor = client.users_info(user="UVISITOR")["user"]
    assert (guest["is_restricted"], guest["is_ultra_restricted"]) == (True, False)
    assert (single["is_restricted"], single["is_ultra_restricted"]) == (True, True)
    assert (visitor["team_id"], visitor["is_stranger"]) == (OTHER_TEAM, True)
    assert client.users_info(user="UMEMBER")["user"]["tz"] == "Europe/Lisbon"
    assert error_code(client.users_info, user="UNOBODY") == "user_not_found"


def test_email_requires_its_scope(slack, client):
    assert "email" not in client.users_info(user="UCHAIR")["user"]["profile"]
    slack.installation.scopes.add("users:read.email")

    assert client.users_info(user="UCHAIR")["user"]["profile"]["email"]
    assert "email" not in client.users_info(user="UVISITOR")["user"]["profile"]


def test_channel_info_reports_sharing_and_membership(client):
    channel = client.conversations_info(channel="CSIG")["channel"]

    assert channel["is_ext_shared"]
    assert channel["is_member"]


def test_conversations_open_returns_direct_channel(slack, client):
    channel = client.conversations_open(users="UCHAIR")["channel"]["id"]

    assert channel == slack.workspace.direct_channel("UCHAIR").id
    assert error_code(client.conversations_open, users="UGONE") == "user_disabled"
    assert error_code(client.conversations_open, users="UNOBODY") == "user_not_found"


def test_invalid_paging_and_unknown_channel_are_rejected(client):
    assert error_code(client.conversations_info, channel="C1") == "channel_not_found"
    history = client.conversations_history
    assert error_code(history, channel="CSIG", oldest="today") == "invalid_ts_oldest"
    assert error_code(history, channel="CSIG", cursor="!") == "invalid_cursor"
    assert error_code(history, channel="CSIG", limit=1001) == "invalid_limit"
    assert error_code(history, channel="CSIG", limit="many") == "invalid_limit"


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
