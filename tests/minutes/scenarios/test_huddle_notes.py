"""A canvas that is shared with the bot, such as the notes of a huddle."""

import json
from datetime import UTC, datetime

import pytest

from bot.slack import canvas_export

from support.slack.scenario_fixtures import CHAIR


def mention(user_id):
    return f'<control data-remapped="true"><a>@{user_id}</a></control>'


def heading(level, emoji, text):
    image = f'<img src="https://example.org/e.png" alt="{emoji}">:{emoji}:</img>'
    return (
        f'<h{level}><control data-remapped="true">{image}</control> {text}</h{level}>'
    )


def items(style, *entries):
    return f"<div data-section-style='{style}'><ul>{''.join(entries)}</ul></div>"


def item(text, css=""):
    return f"<li id='temp:C:1' class='{css}'><span>{text}</span><br/></li>"


ANNA = mention("UMEMBER")
PIET = mention("UOTHER")
HUDDLE = "".join(
    [
        heading(1, "headphones", f"Huddle notes: 12/8/26 with {ANNA} and {PIET}"),
        "<p class='line'>AI took notes for this huddle from <b>2:00:02 PM</b>.</p>",
        heading(2, "handshake", "Attendees"),
        f"<p class='line'>{ANNA} and {PIET}</p>",
        heading(2, "star", "Summary"),
        items(5, item(f"{ANNA} compared <lnk href='https://example.org'>two</lnk>.")),
        heading(2, "white_check_mark", "Action items"),
        items(
            7,
            item(f"{PIET} to send the slides by 18 December. [9:22] [13:19]"),
            item(f"{ANNA} to share the link. [14:00]", "checked"),
        ),
        "<p class='embedded-file'>File ID: sf:F1, File URL: https://example.org/t</p>",
    ]
)


def replies(person):
    return json.dumps([m.blocks for m in person.direct_messages()])


@pytest.mark.slow
def test_huddle_notes_are_previewed_as_notes(slack, convenor):
    slack.workspace.users["UMEMBER"].real_name = "Anna Tamm"
    slack.workspace.users["UOTHER"].real_name = "Piet Sousa"
    chair = slack.person(CHAIR)
    direct = slack.workspace.direct_channel(CHAIR).id

    chair.share_canvas(direct, "Huddle notes", HUDDLE, owner="USLACKBOT")

    slack.wait_until(lambda: "Send the slides" in replies(chair))
    preview = replies(chair)
    assert "<@UOTHER>" in preview
    assert "18 December" in preview
    assert "Share the link\\n_It isn't on the action list" in preview
    for unwanted in ("9:22", "File ID", "Not recognised"):
        assert unwanted not in preview


@pytest.mark.parametrize("written", ["12/8/26", "8/12/26", "08/12/2026"])
def test_date_of_a_huddle_is_read_in_either_order(written):
    created = datetime(2026, 12, 8, 14, tzinfo=UTC).timestamp()

    page = canvas_export.as_web_page(
        f"<h1>Huddle notes: {written}</h1>", {"created": created}, {}
    )

    assert "Huddle notes: 8 December 2026<" in page


def test_other_canvases_keep_their_text_and_names_stay_text():
    export = f"<p>Start [9:30] with {ANNA} and {PIET}</p>"

    page = canvas_export.as_web_page(export, {}, {"UMEMBER": "<b>Anna"})

    assert "[9:30]" in page
    assert "@&lt;b&gt;Anna" in page
    assert "@UOTHER" in page
