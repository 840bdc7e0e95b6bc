"""`/sig status` and help for each role."""

import pytest

from bot.domain.common.permissions import Role
from storage.group import members, sigs

from support.groups import TEAM, a_caller, onboard, the_sample_group_in
from support.scenarios_forms import seen

CHANNEL = "CSIG"


@pytest.fixture
def convenor(start, database_url):
    the_sample_group_in(database_url)
    return start()


def an_external(convenor, user, **place):
    """Let somebody be an invited external who has seen the notice."""
    onboard(convenor.deps.db, CHANNEL, user)
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
    a_caller(convenor.deps.db, sig, Role.EXTERNAL, user, **place)


def ask(slack, person, text, *, answer, command="/sig"):
    assert person.command(command, text, channel=CHANNEL).ok
    slack.wait_until(lambda: seen(person, CHANNEL, answer))
    return seen(person, CHANNEL, answer)[-1]


def every_command(slack, person, *, answer):
    person.press(ask(slack, person, "help", answer="`/sig setup`"), "All commands")
    slack.wait_until(lambda: seen(person, CHANNEL, answer))
    return seen(person, CHANNEL, answer)[-1].text


def test_a_member_sees_the_group_but_nothing_about_single_people(slack, convenor):
    member = slack.person("UMEMBER")

    message = ask(slack, member, "status", answer="*Practices:* 24; 21 accepted")

    assert message.ephemeral
    assert "*Clusters:* 8 (5 to 10 expected)." in message.text
    assert "Visible only to the chair" not in message.text
    assert "<@U" not in message.text
    assert slack.complaints == []


def test_the_chair_sees_people_and_delivery_too(slack, convenor):
    chair = slack.person("UCHAIR")

    text = ask(
        slack, chair, "status", answer="Visible only to the chair and secretariat"
    ).text

    assert "All messages in the last 30 days were delivered on time." in text
    assert "Without a cluster: <@UCHAIR>, <@UMEMBER>, <@UOTHER>." in text


def test_externals_and_strangers_get_a_polite_no_and_nothing_else(slack, convenor):
    an_external(convenor, "UGUEST")
    guest, stranger = slack.person("UGUEST"), slack.person("USTRANGER")

    for text in ("status", "report 2021"):
        said = ask(slack, guest, text, answer="Only members of the group can see this")
        assert said.ephemeral
    # Slack offers no commands of an app to people of another workspace.
    assert not stranger.command("/sig", "status", channel=CHANNEL).ok

    for person in (guest, stranger):
        assert not seen(person, CHANNEL, "*Practices:*")
        assert person.direct_messages() == []


def test_help_shows_each_what_they_can_do(slack, convenor):
    an_external(convenor, "UGUEST")
    chair, member, guest = map(slack.person, ("UCHAIR", "UMEMBER", "UGUEST"))

    first = ask(slack, chair, "help", answer="`/sig setup`").text
    for_chair = every_command(slack, chair, answer="`/sig merge`")
    for_member = every_command(slack, member, answer="`/sig report 2026`")
    for_guest = every_command(slack, guest, answer="`/sig help`")

    assert "`/sig report 2026`" in for_chair
    assert len(first.splitlines()) == 5
    assert "`/sig merge` —" not in for_member
    assert "`/sig merge list` —" in for_member
    assert "`/sig status` —" not in for_guest


def test_somebody_unknown_gets_the_general_help_without_being_asked_in(slack, convenor):
    newcomer = slack.person("UNEW")

    text = ask(slack, newcomer, "help", answer="`/practice list`", command="/practice")

    assert "`/practice accept P-7` —" not in text.text
    assert newcomer.view is None
    with convenor.deps.db.read() as session:
        assert members.find_person(session, TEAM, "UNEW") is None
