"""The demo page's users and the options offered to each."""

import pytest

from bot.playground import page
from bot.playground.server import Playground

from playground.kit import seed_workspace
from playground.paging import act, request_page, state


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
