"""Saving a message as an action item: only once, and with a link to it."""

from datetime import date

import pytest
from sqlmodel import select

from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from storage.group import sigs
from storage.tables import ActionItemRow

from support.groups import TEAM, assign_role
from support.meetings.scenarios_meetings import CHANNEL, run_command, seed_meeting
from support.slack.forms import field_text, fill

pytestmark = pytest.mark.extended

TEXT = "@other send the figures to Riga\nThe ministry waits for them."


@pytest.fixture
def people(slack, convenor):
    return seed_meeting(slack, convenor)


def action_rows(convenor):
    with convenor.deps.db.read() as session:
        return session.exec(select(ActionItemRow)).all()


def run_shortcut(slack, person, message, words):
    """Run the shortcut and wait until the modal contains ``words``."""
    assert person.message_shortcut("save_as_action", message.channel, message.ts).ok
    slack.wait_until(lambda: words in str(person.view))
    return person.view


def test_message_is_saved_once_across_users(slack, convenor, people):
    member, other, *_ = people
    message = other.say(CHANNEL, TEXT)

    view = run_shortcut(slack, member, message, "'text': 'Action'")
    assert field_text(view, "title") == "send the figures to Riga"
    assert "The ministry waits" in field_text(view, "detail")
    assert member.submit().errors == {}
    slack.wait_until(lambda: action_rows(convenor))
    second = run_shortcut(slack, other, message, "already been saved as *A-1*")

    (row,) = action_rows(convenor)
    assert row.permalink.endswith(f"/archives/CSIG/p{message.ts.replace('.', '')}")
    assert row.owner_person_id == row.said_by_id
    assert "send the figures to Riga" in str(second)
    other.close_view()
    card = run_command(slack, member, "/action", "show A-1", "A-1 (")
    assert "this message> from <@UOTHER>" in str(card.blocks)
    assert slack.complaints == []


@pytest.mark.time_machine("2026-11-25T12:00+00:00")  # a Wednesday
def test_due_date_in_message_prefills_form(slack, convenor, people):
    member, other, *_ = people
    message = other.say(CHANNEL, "Please send the figures by Friday")

    view = run_shortcut(slack, member, message, "” as the due date")
    assert field_text(view, "title") == "Please send the figures"
    assert "2026-11-27" in str(view["blocks"])
    assert field_text(view, "detail") == "Please send the figures by Friday"
    assert member.submit().errors == {}
    slack.wait_until(lambda: action_rows(convenor))

    (row,) = action_rows(convenor)
    assert (row.title, row.due_on) == ("Please send the figures", date(2026, 11, 27))
    assert row.detail == "Please send the figures by Friday"
    assert slack.complaints == []


@pytest.mark.time_machine("2026-12-18T20:00+00:00")  # a Friday
def test_todays_weekday_name_is_ambiguous(slack, convenor, people):
    member, other, *_ = people
    message = other.say(CHANNEL, "Please send the figures by Friday")

    view = run_shortcut(slack, member, message, "select it below")
    assert field_text(view, "title") == "Please send the figures by Friday"
    fill(slack, member, {"due_on": "2026-12-25", "title": "Please send the figures"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: action_rows(convenor))

    (row,) = action_rows(convenor)
    assert (row.title, row.due_on) == ("Please send the figures", date(2026, 12, 25))
    assert slack.complaints == []


def test_ambiguous_date_is_not_prefilled(slack, convenor, people):
    member, other, *_ = people
    message = other.say(CHANNEL, "Ask @member for the list by 03/04")

    view = run_shortcut(slack, member, message, "select it below")
    assert field_text(view, "title") == "Ask @member for the list by 03/04"
    assert "initial_date" not in str(view["blocks"])
    assert member.submit().errors == {}
    slack.wait_until(lambda: action_rows(convenor))

    (row,) = action_rows(convenor)
    assert row.due_on is None
    assert row.owner_person_id is not None


def test_message_from_channel_without_bot_has_no_permalink(slack, convenor, people):
    member = people[0]
    slack.workspace.add_channel(
        id="CSECRET", members=["UMEMBER"], private=True, bot_is_member=False
    )
    message = member.say("CSECRET", "Find a room")

    run_shortcut(slack, member, message, "not in that channel")
    assert member.submit().errors == {}
    slack.wait_until(lambda: action_rows(convenor))

    assert [(row.title, row.permalink) for row in action_rows(convenor)] == [
        ("Find a room", "")
    ]


def test_deleted_message_saves_nothing(slack, convenor, people):
    member, other, *_ = people
    message = other.say(CHANNEL, TEXT)
    slack.faults.refuse("message_not_found", method="chat.getPermalink")

    run_shortcut(slack, member, message, "message has been deleted")

    assert action_rows(convenor) == []


def test_mention_only_message_asks_for_title(slack, convenor, people):
    member, other, *_ = people
    message = other.say(CHANNEL, "@member")

    view = run_shortcut(slack, member, message, "This message only mentions a person")

    assert not field_text(view, "title")
    fill(slack, member, {"title": "Book the room"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: action_rows(convenor))


def test_member_of_two_groups_selects_group(slack, convenor, people):
    member = people[0]
    with convenor.deps.db.begin() as session:
        added = sigs.add(session, Sig(name="Second group"))
        sigs.bind(session, added.id, team_id=TEAM, channel_id="CELSE")
    assign_role(convenor.deps.db, "CELSE", "UMEMBER", Role.MEMBER)
    slack.workspace.add_channel(id="CTHIRD", members=["UMEMBER"])
    message = member.say("CTHIRD", "Find a room by 19 February 2031")

    run_shortcut(slack, member, message, "Which group is it for?")
    fill(slack, member, {"group": "Second group"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: "'text': 'Action'" in str(member.view))
    assert field_text(member.view, "detail") == "Find a room by 19 February 2031"
    assert member.submit().errors == {}
    slack.wait_until(lambda: action_rows(convenor))

    assert [row.sig_id for row in action_rows(convenor)] == [added.id]
    assert slack.complaints == []
