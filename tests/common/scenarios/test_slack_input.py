"""What Slack really sends: pasted text, tables, links, and Enterprise Grid."""

import json
from urllib.parse import urlencode

import pytest
from slack_bolt import BoltRequest
from slack_sdk import WebClient
from slack_sdk.signature import SignatureVerifier

from bot.domain.common.pasting import slack_input
from bot.domain.common.text import decode_slack
from bot.playground.delivery import payloads
from bot.playground.models import ENTERPRISE
from templates.common.forms import read_values
from templates.common.messages import info_modal

from support.groups import TEAM
from support.meetings.meeting_group import add_meeting, load_group
from support.processes import wait_for
from support.slack.forms import messages_with, submit_welcome
from who_may.checker import dump

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


def add_action(slack, person, title):
    person.command("/action", "", channel=CHANNEL)
    slack.wait_until(lambda: person.view)
    person.fill({"title": title})
    assert person.submit().errors == {}


def statuses(convenor):
    return [row.status for row in dump(convenor.deps.db)["action_item"]]


@pytest.mark.parametrize(
    "text", ["done A-1", "done\nA-1", "done\tA-1\nsent", "done *A\u20111*\u200b"]
)
def test_pasted_command_is_normalised(slack, convenor, text):
    chair = slack.person("UCHAIR")
    add_action(slack, chair, "Send the figures")

    chair.command("/action", text, channel=CHANNEL, pasted=True)

    wait_for(lambda: statuses(convenor) == ["done"])


def test_pasted_command_is_normalised_over_http(slack, settings, start, clock):
    secret = slack.signing_secret
    signed = type(settings.slack_bot_token)(secret)
    convenor = start(settings.model_copy(update={"slack_signing_secret": signed}))
    chair = slack.person("UCHAIR")
    channel = slack.workspace.channels[CHANNEL]
    add_action(slack, chair, "Send the figures")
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


def test_autolinked_domains_and_phones_stay_as_typed(slack, convenor):
    chair = slack.person("UCHAIR")
    title = "update clusters.eu, call +32 2 555 01 00"

    chair.command("/action", title, channel=CHANNEL)

    assert "<http://clusters.eu|" in slack.deliveries[-1].payload["text"]
    (preview,) = slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "update clusters")
    )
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
def test_only_explicit_links_show_their_url(sent, text):
    assert decode_slack(sent) == text


@pytest.mark.essential
@pytest.mark.parametrize("is_attached", [True, False])
def test_table_block_becomes_tab_separated_text(is_attached):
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


def test_first_command_replaces_welcome_modal(slack, convenor):
    newcomer = slack.person("UNEW")
    newcomer.command("/action", "", channel=CHANNEL)
    welcome = slack.wait_until(lambda: newcomer.view)

    submit_welcome(newcomer)

    assert newcomer.view["callback_id"] == "action_new"
    assert newcomer.view["id"] == welcome["id"]
    assert slack.complaints == []


@pytest.mark.slow
def test_submission_trigger_opens_no_modal(slack, convenor):
    chair = slack.person("UCHAIR")
    add_action(slack, chair, "Send the figures")
    sent = [
        delivery.payload for delivery in slack.deliveries if "view" in delivery.payload
    ][-1]
    client = WebClient(slack.bot_token, base_url=slack.api_url)

    response = client.views_open(
        trigger_id=sent["trigger_id"], view=info_modal("Next", "Hi")
    )

    assert response["ok"]
    assert chair.view is None
    assert slack.complaints == ["views.open: the trigger belongs to a submitted modal"]


def test_move_command_converts_time_zone(slack, convenor):
    db = convenor.deps.db
    chair = slack.person("UCHAIR")
    add_meeting(db, load_group(db, CHANNEL).id)

    chair.command("/meeting", "move M-1 to 14 January 14:00 EET", channel=CHANNEL)

    values = read_values(slack.wait_until(lambda: chair.view))
    assert (str(values["day"]), values["time"]) == ("2027-01-14", "13:00")


@pytest.mark.slow
@pytest.mark.parametrize("team_id", ["TSISTER", ENTERPRISE])
def test_grid_member_is_recognised_under_any_team_id(slack, convenor, team_id):
    workspace = slack.workspace
    workspace.add_user(id="WGRID", team_id=team_id, teams=("TSISTER", TEAM))
    workspace.channels[CHANNEL].members.append("WGRID")
    member = slack.person("WGRID")

    member.command("/action", "list", channel=CHANNEL)
    slack.wait_until(lambda: member.view)
    submit_welcome(member)
    add_action(slack, member, "Send the figures")

    people = dump(convenor.deps.db)["person"]
    assert [row.team_id for row in people if row.user_id == "WGRID"] == [TEAM]


@pytest.mark.slow
def test_sister_workspace_user_is_outsider(slack, convenor):
    slack.workspace.add_user(id="WSISTER", team_id="TSISTER", teams=("TSISTER",))
    slack.workspace.channels[CHANNEL].members.append("WSISTER")
    outsider = slack.person("WSISTER")

    outsider.say(CHANNEL, "@convenor next meeting")

    slack.wait_until(
        lambda: messages_with(outsider, CHANNEL, "Guests need an invitation")
    )
