"""Replying to meeting invitations through Slack."""

from datetime import timedelta

import pytest
from slack_sdk import WebClient
from sqlmodel import select

from bot.domain.meetings import MeetingStatus, Rsvp
from storage.tables import RsvpRow
from templates.common.forms import read_values
from templates.common.messages import Post, section
from templates.meetings import rsvps

from support.clocks import tick
from support.meetings.meeting_group import change, invite_guest
from support.meetings.scenarios_meetings import run_command
from support.processes import wait_for
from support.slack.forms import messages_with
from who_may.checker import dump

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def card(slack, meeting):
    """Post the RSVP buttons and return a function that presses one as a user."""
    client = WebClient(slack.bot_token, base_url=slack.api_url)
    post = Post(text="Come?", blocks=[section("Come?"), rsvps.buttons(meeting)])
    client.chat_postMessage(channel=CHANNEL, **post.arguments())

    def press(user, button, words):
        person = slack.person(user)
        (message,) = [m for m in person.messages(CHANNEL) if m.text == "Come?"]
        before = len(messages_with(person, CHANNEL, words))
        person.press(message, button)
        slack.wait_until(lambda: len(messages_with(person, CHANNEL, words)) > before)
        return messages_with(person, CHANNEL, words)[-1]

    return press


def answers(db):
    with db.read() as session:
        return {row.person_id: row.answer for row in session.exec(select(RsvpRow))}


def test_two_members_of_cluster_count_once(slack, db, card, meeting):
    first = card("UMEMBER", "Attending", "Thank you. You're attending.")
    assert first.ephemeral
    assert "*Attending: 1 of 2 clusters*." in first.text
    assert "quorum" not in first.text
    second = card("UOTHER", "Attending", "Thank you.")
    assert "*Attending: 1 of 2 clusters*" in second.text
    third = card("UTHIRD", "Maybe", "You might attend")
    assert "*Attending: 1 of 2 clusters*, 1 maybe." in third.text
    assert "Cluster EE" not in third.text
    replies = run_command(slack, slack.person("UTHIRD"), "/meeting", "rsvp", "*Maybe:*")
    assert "*Attending:* Cluster EE" in replies.text
    assert "*Maybe:* Cluster DK" in replies.text

    assert sorted(answers(db).values()) == [Rsvp.MAYBE, Rsvp.YES, Rsvp.YES]
    public = [m for m in slack.person("UCHAIR").messages(CHANNEL) if not m.ephemeral]
    assert not any("UMEMBER" in m.text for m in public)
    assert slack.complaints == []


def test_reply_can_be_changed_until_meeting_starts(db, card, sig, meeting):
    card("UMEMBER", "Attending", "You're attending")
    changed = card("UMEMBER", "Not attending", "You're not attending")
    assert "*Attending: 0 of 2 clusters*" in changed.text
    assert changed.blocks[0]["accessory"]["action_id"] == rsvps.CHANGE

    change(db, sig.id, meeting, status=MeetingStatus.HELD)
    reply = card(
        "UMEMBER", "Attending", "M-1 has ended, so you can't change your reply."
    )
    assert "The chair records attendance" in reply.text
    change(db, sig.id, meeting, status=MeetingStatus.CANCELLED)
    card("UMEMBER", "Attending", "M-1 has been cancelled, so there's no need to reply.")
    assert list(answers(db).values()) == [Rsvp.NO]


def test_substitute_need_not_be_named(slack, db, card, meeting):
    member = slack.person("UMEMBER")
    (message,) = [m for m in member.messages(CHANNEL) if m.text == "Come?"]
    member.press(message, "Send a substitute")
    slack.wait_until(lambda: member.view is not None)

    assert member.submit().errors == {}

    assert list(answers(db).values()) == [Rsvp.REPRESENTED]
    slack.wait_until(lambda: messages_with(member, CHANNEL, "a colleague as your"))


def test_substitute_is_validated_and_counts_as_attending(slack, db, card, meeting):
    member = slack.person("UMEMBER")
    (message,) = [m for m in member.messages(CHANNEL) if m.text == "Come?"]
    member.press(message, "Send a substitute")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"person": "UMEMBER"})
    assert "That's you." in member.submit().errors["person"]
    member.fill({"person": None, "represented_by": "our <!channel> manager"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "as your substitute"))

    (reply,) = messages_with(member, CHANNEL, "Thank you.")
    assert "our &lt;!channel&gt; manager as your substitute" in reply.text
    assert "*Attending: 1 of 2 clusters*" in reply.text
    status = run_command(slack, member, "/meeting", "rsvp", "*Attending:*")
    member.press(status, "View replies")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "is sending"))
    (listing,) = messages_with(member, CHANNEL, "is sending")
    assert listing.ephemeral
    assert "<@UMEMBER> (Cluster EE)" in listing.text


def test_guest_sees_counts_but_no_names(slack, db, sig, card, meeting):
    invite_guest(db, CHANNEL, "UEXT", meetings=(meeting.number,))
    card("UMEMBER", "Attending", "Thank you.")

    card("UEXT", "Attending", "Thank you.")
    reply = run_command(slack, slack.person("UEXT"), "/meeting", "rsvp", "Plus 1")

    assert "*Attending: 1 of 2 clusters*" in reply.text
    assert "Cluster EE" not in reply.text
    assert "Plus 1 not representing" in reply.text
    assert "View replies" not in str(reply.blocks)


def test_uninvited_guest_cannot_reply(db, card, sig, meeting):
    invite_guest(db, CHANNEL, "UEXT", meetings=(99,))
    card("UEXT", "Attending", "find a meeting M-1 that you're invited to.")
    card("USTRANGER", "Attending", "Guests need an invitation from a member cluster")

    assert answers(db) == {}


def test_rsvp_command_shows_own_reply_and_forecast(slack, card, meeting):
    watcher = slack.person("UWATCH")
    watcher.command("/meeting", "rsvp", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(watcher, CHANNEL, "You haven't replied yet.")
    )
    (status,) = messages_with(watcher, CHANNEL, "You haven't replied yet.")
    assert "*No reply yet:* Cluster DK, Cluster EE" in status.text
    watcher.press(status, "Attending")
    slack.wait_until(lambda: messages_with(watcher, CHANNEL, "Thank you."))

    (reply,) = messages_with(watcher, CHANNEL, "Thank you.")
    # An observer represents no cluster.
    assert "No replies yet." in reply.text
    watcher.command("/meeting", "rsvp M-77", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(watcher, CHANNEL, "find a meeting M-77"))


def test_remind_messages_silent_clusters_once(slack, convenor, meeting):
    chair, member, third = map(slack.person, ("UCHAIR", "UMEMBER", "UTHIRD"))
    chair.command("/meeting", "remind", channel=CHANNEL)
    slack.wait_until(lambda: member.direct_messages() and third.direct_messages())
    member.press(member.direct_messages()[0], "Attending")
    wait_for(lambda: dump(convenor.deps.db)["rsvp"])

    chair.command("/meeting", "remind the others", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "I'll remind 1 cluster"))
    tick(convenor)

    assert len(third.direct_messages()) == 1


def test_move_command_prefills_form(slack, meeting):
    chair = slack.person("UCHAIR")
    day = meeting.starts_local.date()
    chair.command("/meeting", "move to Thursday at 10:00", channel=CHANNEL)
    slack.wait_until(lambda: chair.view)

    values = read_values(chair.view)
    assert (values["day"], values["time"]) == (
        str(day + timedelta(3 - day.weekday())),
        "10:00",
    )
