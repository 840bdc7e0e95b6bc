"""`/sig status` and help for each role."""

import pytest

from bot.domain.common.permissions import Role
from storage.group import members, sigs

from support.groups import TEAM, add_caller, import_sample_group_at, onboard
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def convenor(start, database_url):
    import_sample_group_at(database_url)
    return start()


def add_guest(convenor, user, **membership):
    """Add an invited guest who has seen the privacy notice."""
    onboard(convenor.deps.db, CHANNEL, user)
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
    add_caller(convenor.deps.db, sig, Role.EXTERNAL, user, **membership)


def ask(slack, person, text, *, answer, command="/sig"):
    assert person.command(command, text, channel=CHANNEL).ok
    slack.wait_until(lambda: messages_with(person, CHANNEL, answer))
    return messages_with(person, CHANNEL, answer)[-1]


def all_commands(slack, person, *, answer):
    person.press(ask(slack, person, "help", answer="What you can do"), "Group")
    slack.wait_until(lambda: messages_with(person, CHANNEL, answer))
    return messages_with(person, CHANNEL, answer)[-1].text


@pytest.mark.essential
def test_member_status_hides_personal_details(slack, convenor):
    member = slack.person("UMEMBER")

    message = ask(slack, member, "status", answer="*Practices:* 24; 21 accepted")

    assert message.ephemeral
    assert "*Clusters:* 8 (5 to 10 expected)." in message.text
    assert "Visible only to the chair" not in message.text
    assert "<@U" not in message.text
    assert slack.complaints == []


def test_chair_status_includes_people_and_delivery(slack, convenor):
    chair = slack.person("UCHAIR")

    text = ask(
        slack, chair, "status", answer="Visible only to the chair and secretariat"
    ).text

    assert "All messages in the last 30 days were delivered on time." in text
    assert "Without a cluster: <@UCHAIR>, <@UMEMBER>, <@UOTHER>." in text


@pytest.mark.slow
def test_advice_has_buttons_instead_of_commands(slack, convenor):
    chair = slack.person("UCHAIR")
    message = ask(slack, chair, "status", answer="Visible only to the chair")
    assert "`/" not in message.text

    for label, expected in (
        ("Review practices", "P-22"),
        ("Show practices", "practices"),
        ("Show recommendations", "R-1"),
        ("Show networks", "13 networks"),
        ("Show members", "<@UMEMBER>"),
    ):
        before = len(chair.messages(CHANNEL))
        chair.press(message, label)
        new = slack.wait_until(lambda n=before: chair.messages(CHANNEL)[n:])
        assert expected in str(new[-1].blocks), label
    assert slack.complaints == []


def test_guest_and_outsider_cannot_see_status(slack, convenor):
    add_guest(convenor, "UGUEST")
    guest = slack.person("UGUEST")
    stranger = slack.person("USTRANGER")

    for text in ("status", "report 2021"):
        reply = ask(slack, guest, text, answer="Only members of the group can see this")
        assert reply.ephemeral
    # Slack does not offer an app's commands to users of other workspaces.
    assert not stranger.command("/sig", "status", channel=CHANNEL).ok

    for person in (guest, stranger):
        assert not messages_with(person, CHANNEL, "*Practices:*")
        assert person.direct_messages() == []


def test_help_depends_on_role(slack, convenor):
    add_guest(convenor, "UGUEST")
    chair, member, guest = map(slack.person, ("UCHAIR", "UMEMBER", "UGUEST"))

    first = ask(slack, chair, "help", answer="What you can do").text
    for_chair = all_commands(slack, chair, answer="`/sig merge`")
    for_member = all_commands(slack, member, answer="`/sig report 2026`")
    for_guest = all_commands(slack, guest, answer="`/sig help`")

    assert "`/sig report 2026`" in for_chair
    assert "`/meeting schedule`" in first
    assert len(first.splitlines()) == 1 + 6
    assert "`/sig merge` —" not in for_member
    assert "`/sig merge list` —" in for_member
    assert "`/sig status` —" not in for_guest


def test_unknown_user_gets_member_help_without_onboarding(slack, convenor):
    newcomer = slack.person("UNEW")

    text = ask(slack, newcomer, "help", answer="`/practice list`", command="/practice")

    assert "`/practice accept P-7` —" not in text.text
    assert newcomer.view is None
    with convenor.deps.db.read() as session:
        assert members.find_person(session, TEAM, "UNEW") is None
