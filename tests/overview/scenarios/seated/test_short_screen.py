"""A command without arguments shows pending items and next steps on one screen."""

import pytest

from bot.services.group import members
from bot.services.group.members import Origin

from support.groups import TEAM
from support.home_group import fill
from support.scenarios_forms import seen

CHANNEL = "CSIG"
EVERYWHERE = ("/sig", "/meeting", "/whitepaper")


def short(slack, person, command):
    """Return the one screen that somebody gets for a command alone."""

    def screens():
        return [e for e in person.messages(CHANNEL) if "home_more" in str(e.blocks)]

    before = len(screens())
    person.command(command, channel=CHANNEL)
    slack.wait_until(lambda: len(screens()) > before)
    return screens()[-1]


def labels(message):
    """Return the words on the buttons of a message."""
    return [
        each["text"]["text"]
        for block in message.blocks
        for each in (*block.get("elements", ()), block.get("accessory") or {})
        if each.get("type") == "button"
    ]


@pytest.mark.parametrize("command", EVERYWHERE)
def test_a_command_alone_shows_the_next_step(slack, convenor, sig, meeting, command):
    member = slack.person("UMEMBER")

    shown = short(slack, member, command)

    assert shown.ephemeral
    assert len(shown.text.splitlines()) <= 5
    wanted = [
        "Attending",
        "Maybe",
        "Not attending",
        "Send a substitute",
        "Share a practice",
        "More",
    ]
    assert labels(shown) == wanted
    member.press(shown, "Attending")
    slack.wait_until(lambda: seen(member, CHANNEL, "You're attending."))


def test_what_waits_is_done_with_one_press(slack, convenor, sig):
    member = slack.person("UMEMBER")
    origin = Origin(team_id=TEAM, user_id="UMEMBER", channel_id=CHANNEL)
    who = members.find(convenor.deps.db, origin)
    with convenor.deps.db.begin() as session:
        fill(session, who, actions=3)

    shown = short(slack, member, "/sig")

    assert "(plus 2 other items under *More*)" in shown.text
    member.press(shown, "Done")
    slack.wait_until(lambda: seen(member, CHANNEL, "A-1 is done"))
    assert "(plus 1 other item under *More*)" in short(slack, member, "/sig").text


def test_who_leads_has_one_line_more(slack, convenor, sig, meeting):
    chair, member = slack.person("UCHAIR"), slack.person("UMEMBER")
    origin = Origin(team_id=TEAM, user_id="UCHAIR", channel_id=CHANNEL)
    who = members.find(convenor.deps.db, origin)
    with convenor.deps.db.begin() as session:
        fill(session, who, actions=1, first=5)  # nobody's

    assert "without an owner" in short(slack, chair, "/meeting").text
    assert "without an owner" not in short(slack, member, "/meeting").text


def test_somebody_new_is_asked_to_come_in(slack, convenor, sig):
    newcomer = slack.person("UNEW")

    newcomer.command("/meeting", channel=CHANNEL)

    slack.wait_until(lambda: seen(newcomer, CHANNEL, "Select *Start*"))
