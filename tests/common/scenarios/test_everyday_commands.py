"""Everyday wordings reach their handlers; test_command_lines.py has the wordings."""

from datetime import timedelta

import pytest

from templates.common.forms import read_values

from support.meetings.scenarios_meetings import (
    CHANNEL,
    in_channel,
    posted,
    run_command,
    seed_meeting,
)
from support.paper.scenarios_papers import write_outlook

pytestmark = pytest.mark.extended


@pytest.fixture
def chair(slack, convenor):
    return slack.person("UCHAIR")


def open_form(slack, chair, command, text):
    chair.command(command, text, channel=CHANNEL)
    slack.wait_until(lambda: chair.view)
    return str(chair.view)


@pytest.mark.essential
def test_action_is_added_listed_and_removed_after_a_confirmation(slack, chair):
    text = "add @member Draft :shrug: survey"
    chair.press(run_command(slack, chair, "/action", text, "Is this right"), "Save")
    slack.wait_until(lambda: slack.said("A-1"))
    run_command(slack, chair, "/action", "for @other", "no open actions for <@UOTHER>")
    run_command(slack, chair, "/action", "view 1 again", "used “again”")

    form = open_form(slack, chair, "/action", "delete 1 not needed")

    assert "Draft 🤷 survey" in form
    assert "not needed" in form
    run_command(slack, chair, "/action", "list @member", "for <@UMEMBER>: 1")


def test_series_is_scheduled_and_its_reminders_are_changed(slack, chair):
    text = "Board first Monday of every month 10:00 with @member"
    form = open_form(slack, chair, "/meeting", text)
    assert "first Monday" in form
    assert "used “with @member”" in form
    assert chair.submit().ok
    assert chair.submit().ok
    posted(slack, chair, "first Monday")

    open_form(slack, chair, "/meeting", "reminders 2 days before")
    assert chair.submit().ok
    assert chair.submit().ok

    open_form(slack, chair, "/meeting", "reminders")
    assert list(read_values(chair.view)["reminders"]) == ["2880"]


def test_single_meeting_has_standard_reminders(slack, convenor, chair):
    seed_meeting(slack, convenor)

    run_command(slack, chair, "/meeting", "reminders M-1", "standard reminders")


def test_mention_without_a_label_is_named(slack, chair):
    slack.installation.escapes_commands = False

    assert "@Chair leads" in open_form(slack, chair, "/decision", "<@UCHAIR> leads")


def test_question_is_answered(slack, chair):
    run_command(slack, chair, "/action", "what is overdue?", "no overdue actions")


@pytest.mark.parametrize(
    ("user", "may_schedule"), [("UCHAIR", True), ("UMEMBER", False)]
)
def test_unknown_line_gets_three_buttons(slack, convenor, user, may_schedule):
    reply = run_command(slack, slack.person(user), "/meeting", "xyzzy", "recognise")

    assert len(reply.blocks[-1]["elements"]) == 3
    assert ("Schedule a meeting" in str(reply.blocks)) is may_schedule


def test_preview_is_private_and_saves_no_edition(slack, convenor, chair):
    write_outlook(convenor.deps.db)
    before = len(in_channel(chair, ""))

    chair.command("/whitepaper", "preview", channel=CHANNEL)

    slack.wait_until(lambda: slack.said("Nothing has been posted"))
    assert any(message.files for message in chair.direct_messages())
    assert len(in_channel(chair, "")) == before
    history = run_command(slack, chair, "/whitepaper", "history", "/whitepaper draft")
    assert "0.1" not in history.text


def test_changed_decision_replaces_the_old_one(slack, chair):
    open_form(slack, chair, "/decision", "We publish in May")
    assert chair.submit().errors == {}

    assert "D-1" in open_form(slack, chair, "/decision", "change 1 to We wait")
    assert read_values(chair.view)["text"] == "We wait"


@pytest.mark.parametrize(
    ("words", "topic"),
    [
        ("remind everyone to submit", "what works well in your region"),
        ("ask members for examples about home care", "home care"),
    ],
)
def test_call_for_practices_keeps_its_deadline(slack, convenor, chair, words, topic):
    day = convenor.deps.clock().date() + timedelta(days=40)

    open_form(slack, chair, "/practice", f"{words} by {day:%-d %B}")

    values = read_values(chair.view)
    assert (values["text"], values["until"]) == (topic, str(day))


def test_member_who_asks_for_the_link_gets_it(slack, convenor, chair):
    member, *_ = seed_meeting(slack, convenor)
    run_command(slack, chair, "/meeting", "link M-1 https://example.org/call", "link")

    posted(slack, member, "https://example.org/call")
    assert run_command(slack, member, "/meeting", "link", "example.org/call").ephemeral
    run_command(slack, member, "/meeting", "link https://example.org/2", "Only the")


def test_paper_is_sent_for_comments_until_the_typed_day(slack, convenor, chair):
    write_outlook(convenor.deps.db)
    day = convenor.deps.clock().date() + timedelta(days=40)
    text = f"send to members for comments until {day:%-d %b}"

    assert "Request comments" in open_form(slack, chair, "/whitepaper", text)
    assert read_values(chair.view)["until"] == str(day)


def test_words_after_practice_are_answered(slack, chair):
    expected = run_command(slack, chair, "/practice", "review", "").text

    assert (
        run_command(slack, chair, "/practice", "waiting for review", "").text
        == expected
    )


@pytest.mark.parametrize("command", ["/sig", "/action"])
def test_digest_shows_the_reminder_settings(slack, chair, command):
    run_command(slack, chair, command, "digest", "digest on Monday mornings")
