"""Forwarded messages, emoji, calendar files and links from Outlook, through Slack."""

import pytest

from bot.domain.common.form_input import URL_LIMIT
from bot.domain.common.pasting import slack_input
from bot.domain.common.text import decode_slack
from templates.minutes.preview_list import CORRECT

from support.mail.wrapped_links import REPORT, safe_link
from support.meetings.notes_group import CHANNEL, text_of
from support.slack.forms import expand_form

pytestmark = pytest.mark.extended

NOTES = (
    "Meeting notes\nPresent: Anna Tamm\nDecision: The workshop is in Ghent 🎉\n"
    "ACTION: Piet to order the banners by 3 February"
)


@pytest.fixture
def direct(slack):
    return slack.workspace.direct_channel("UCHAIR").id


@pytest.mark.parametrize("comment", ["", "Can you record this?"])
def test_forwarded_notes_are_read_as_if_pasted(slack, group, direct, comment):
    original = slack.person("UMEMBER").say(CHANNEL, NOTES)

    group.chair.say(direct, comment, forwarded=original)

    preview = text_of(group.wait_for(group.chair, "Check the"))
    assert ":tada:" in original.text
    assert "The workshop is in Ghent 🎉" in preview
    assert "Order the banners" in preview


def test_forwarded_file_is_asked_for(slack, group, direct):
    slack.person("UMEMBER").upload(CHANNEL, "notes.txt", NOTES.encode())

    group.chair.say(direct, "", forwarded=group.chair.messages(CHANNEL)[-1])

    group.wait_for(group.chair, "files in a forwarded message")


def test_link_preview_is_not_read():
    message = {"text": "Hi", "attachments": [{"from_url": REPORT, "text": "Buy now"}]}

    slack_input.normalise_message(message)

    assert message["text"] == "Hi"


def test_ticked_action_is_explained_and_can_be_opened(slack, group):
    preview = group.paste(f"{NOTES} ✅")
    assert "The notes mark it as done" in text_of(preview)

    group.chair.choose(preview, CORRECT, "1")
    slack.wait_until(lambda: group.chair.view)
    group.chair.fill({"status": "open"})
    assert group.chair.submit().errors == {}
    group.save(group.wait_for(group.chair, "Save this action"))

    assert [action.title for action in group.actions()] == ["Order the banners"]


@pytest.mark.parametrize(
    ("sent", "text"),
    [
        ("Ghent:tada::tada:", "Ghent🎉🎉"),
        (":+1::skin-tone-4: :flag-dk:", "👍 🇩🇰"),
        ("Ghent :our_logo:", "Ghent "),
        (f"<{safe_link()}|the report>", f"the report ({REPORT})"),
        (f"<{safe_link()}|{safe_link()[8:70]}…>", REPORT),
    ],
    ids=["attached", "variants", "custom", "hidden link", "shortened link"],
)
def test_codes_and_wrappers_in_a_command(sent, text):
    assert decode_slack(slack_input.command_text(sent)) == text


def test_other_colons_stay():
    text = f"10:30:45 1:100: a:b:c urn:book:1 To:my_team: :draft: `:x:` {REPORT}/:x:/r"

    assert slack_input.command_text(text) == text


@pytest.mark.essential
def test_message_says_what_its_emoji_are():
    elements = [
        {"type": "emoji", "name": "parrotparty"},
        {"type": "emoji", "name": "large_green_circle", "unicode": "1f7e2"},
    ]
    text = ":parrotparty:Go :large_green_circle:"
    message = {"text": text, "blocks": [{"elements": elements}]}

    slack_input.normalise_message(message)

    assert message["text"] == "Go 🟢"


def test_calendar_file_leads_to_the_scheduling_form(group, direct):
    data = b"BEGIN:VCALENDAR\r\nBEGIN:VALARM\r\nACTION:DISPLAY\r\nEND:VCALENDAR\r\n"

    group.chair.upload(direct, "invite.ics", data)

    reply = group.wait_for(group.chair, "This is a calendar file")
    group.open(group.chair, reply, reply.blocks[-1]["elements"][0]["action_id"])
    assert group.chair.view["callback_id"] == "meeting_schedule"


@pytest.mark.parametrize("is_wrapped", [True, False])
def test_long_join_link_fits(slack, empty_group, is_wrapped):
    chair = empty_group.chair
    length = 900 if is_wrapped else URL_LIMIT
    link = "https://teams.example/l/19%3am?a=%7b%22&b=".ljust(length, "x")
    chair.command("/meeting", "schedule", channel=CHANNEL)
    slack.wait_until(lambda: chair.view)
    expand_form(slack, chair)
    inputs = {block["block_id"]: block.get("element") for block in chair.view["blocks"]}
    chair.fill({name: "x" * inputs[name]["max_length"] for name in ("title", "place")})
    typed = safe_link(link) if is_wrapped else link
    chair.fill({"day": "2027-03-02", "time": "14:00", "join_url": typed})

    assert chair.submit().errors == {}
    assert chair.submit().errors == {}

    assert empty_group.meeting().join_url == link
    chair.command("/meeting", "show M-1", channel=CHANNEL)
    empty_group.wait_for(chair, f"<{link}|Join>")
    assert slack.complaints == []
