"""What Slack really sends: pasted text, tables, links, and Enterprise Grid."""

import json
from urllib.parse import urlencode

import pytest
from slack_bolt import BoltRequest
from slack_sdk import WebClient
from slack_sdk.signature import SignatureVerifier

from bot.domain.common import slack_input
from bot.domain.common.text import decode_slack
from bot.playground.delivery import payloads
from bot.playground.models import ENTERPRISE
from templates.common.forms import read_values
from templates.common.messages import info_modal

from support.groups import TEAM
from support.meeting_group import group_in, plan
from support.processes import wait_for
from support.scenarios_forms import answer_welcome, seen
from who_may.walking import dump

CHANNEL = "CSIG"


def record(slack, person, title):
    person.command("/action", "", channel=CHANNEL)
    slack.wait_until(lambda: person.view)
    person.fill({"title": title})
    assert person.submit().errors == {}


def statuses(convenor):
    return [each.status for each in dump(convenor.deps.db)["action_item"]]


@pytest.mark.parametrize(
    "text", ["done A-1", "done\nA-1", "done\tA-1\nsent", "done *A\u20111*\u200b"]
)
def test_a_pasted_command_is_understood(slack, convenor, text):
    chair = slack.person("UCHAIR")
    record(slack, chair, "Send the figures")

    chair.command("/action", text, channel=CHANNEL, pasted=True)

    wait_for(lambda: statuses(convenor) == ["done"])


def test_a_pasted_command_is_understood_over_http(slack, settings, start, clock):
    secret = slack.signing_secret
    signed = type(settings.slack_bot_token)(secret)
    convenor = start(settings.model_copy(update={"slack_signing_secret": signed}))
    chair, channel = slack.person("UCHAIR"), slack.workspace.channels[CHANNEL]
    record(slack, chair, "Send the figures")
    body = urlencode(
        payloads.command(
            slack.site, chair.user, channel, name="/action", text="done\u00a0A-1"
        )
    )
    now = str(int(clock().timestamp()))
    signature = SignatureVerifier(secret).generate_signature(timestamp=now, body=body)
    headers = {"x-slack-request-timestamp": now, "x-slack-signature": signature}

    assert (
        convenor.slack.dispatch(BoltRequest(body=body, headers=headers)).status == 200
    )

    wait_for(lambda: statuses(convenor) == ["done"])


def test_domains_and_phone_numbers_stay_as_they_were_typed(slack, convenor):
    chair, title = slack.person("UCHAIR"), "update clusters.eu, call +32 2 555 01 00"

    chair.command("/action", title, channel=CHANNEL)

    assert "<http://clusters.eu|" in slack.deliveries[-1].payload["text"]
    (preview,) = slack.wait_until(lambda: seen(chair, CHANNEL, "update clusters"))
    assert "http:" not in json.dumps(preview.blocks)
    assert "tel:" not in json.dumps(preview.blocks)


@pytest.mark.parametrize(
    ("sent", "text"),
    [
        ("<http://example.org|example.org>", "example.org"),
        ("<http://example.org/a|example.org/a>", "example.org/a"),
        ("<https://example.org/a/b|example.org/a/…>", "https://example.org/a/b"),
        ("<mailto:a@example.org|a@example.org>", "a@example.org"),
        ("<tel:+3225550100|+32 2 555 01 00>", "+32 2 555 01 00"),
        (
            "<http://example.org.test|example.org>",
            "example.org (http://example.org.test)",
        ),
        ("<https://example.org/a|the report>", "the report (https://example.org/a)"),
    ],
)
def test_only_links_that_somebody_made_show_their_address(sent, text):
    assert decode_slack(sent) == text


@pytest.mark.parametrize("is_attached", [True, False])
def test_a_table_block_becomes_tab_separated_text(is_attached):
    link = {"type": "link", "url": "https://example.org/j", "text": "Join"}
    section = {"type": "rich_text_section", "elements": [link]}
    rows = [
        [{"type": "raw_text", "text": "R&D\nboard"}, None],
        [
            {"type": "raw_number", "value": 0},
            {"type": "rich_text", "elements": [section]},
        ],
    ]
    blocks = {"blocks": [{"type": "table", "rows": rows}]}
    message = {"text": "Here"} | ({"attachments": [blocks]} if is_attached else blocks)

    slack_input.normalise_message(message)

    assert message["text"] == (
        'Here\n\n"R&amp;D\nboard"\t\n0\tJoin (https://example.org/j)'
    )


def test_a_newcomers_first_command_follows_the_welcome_in_its_modal(slack, convenor):
    newcomer = slack.person("UNEW")
    newcomer.command("/action", "", channel=CHANNEL)
    welcome = slack.wait_until(lambda: newcomer.view)

    answer_welcome(newcomer)

    assert newcomer.view["callback_id"] == "action_new"
    assert newcomer.view["id"] == welcome["id"]
    assert slack.complaints == []


def test_the_trigger_of_a_submitted_modal_opens_nothing(slack, convenor):
    chair = slack.person("UCHAIR")
    record(slack, chair, "Send the figures")
    sent = [e.payload for e in slack.deliveries if "view" in e.payload][-1]
    client = WebClient(slack.bot_token, base_url=slack.api_url)

    answer = client.views_open(
        trigger_id=sent["trigger_id"], view=info_modal("Next", "Hi")
    )

    assert answer["ok"]
    assert chair.view is None
    assert slack.complaints == ["views.open: the trigger belongs to a submitted modal"]


def test_a_meeting_is_moved_to_a_day_and_time_with_a_zone(slack, convenor):
    db, chair = convenor.deps.db, slack.person("UCHAIR")
    plan(db, group_in(db, CHANNEL).id)

    chair.command("/meeting", "move M-1 to 14 January 14:00 EET", channel=CHANNEL)

    typed = read_values(slack.wait_until(lambda: chair.view))
    assert (str(typed["day"]), typed["time"]) == ("2027-01-14", "13:00")


@pytest.mark.parametrize("named", ["TSISTER", ENTERPRISE])
def test_a_member_on_enterprise_grid_is_known_under_any_team(slack, convenor, named):
    space = slack.workspace
    space.add_user(id="WGRID", team_id=named, teams=("TSISTER", TEAM))
    space.channels[CHANNEL].members.append("WGRID")
    member = slack.person("WGRID")

    member.command("/action", "list", channel=CHANNEL)
    slack.wait_until(lambda: member.view)
    answer_welcome(member)
    record(slack, member, "Send the figures")

    people = dump(convenor.deps.db)["person"]
    assert [each.team_id for each in people if each.user_id == "WGRID"] == [TEAM]


def test_somebody_of_a_sister_workspace_only_is_an_outsider(slack, convenor):
    slack.workspace.add_user(id="WSISTER", team_id="TSISTER", teams=("TSISTER",))
    slack.workspace.channels[CHANNEL].members.append("WSISTER")
    outsider = slack.person("WSISTER")

    outsider.say(CHANNEL, "@convenor next meeting")

    slack.wait_until(lambda: seen(outsider, CHANNEL, "Guests need an invitation"))
