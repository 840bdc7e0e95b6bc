"""Users, channels and group direct messages through the Web API."""

from playground.kit import OTHER_TEAM, error_code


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
