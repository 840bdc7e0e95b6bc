"""`/sig match`: from a matching pair to an introduction message."""

import pytest
import sqlalchemy as sa

from storage.group import members
from storage.tables import MembershipRow

from support.groups import TEAM
from support.scenarios_forms import seen
from support.scenarios_matching import CHANNEL, FITTING, TEXT, match, seated, state

YES, NO = "Yes, introduce us", "No, thanks"


@pytest.fixture
def people(slack, convenor):
    return seated(slack, convenor)


def both_state(slack, people):
    requester, provider, _ = people
    state(slack, requester, "need", TEXT)
    state(slack, provider, "offer", FITTING)


def introduce(slack, people):
    """Request an introduction as the chair; return the two contacts' messages."""
    requester, provider, chair = people
    chair.press(match(slack, chair), "Introduce them")
    slack.wait_until(lambda: question(requester) and question(provider))
    return question(requester), question(provider)


def question(person):
    """Return the latest introduction request sent to the person."""
    requests = [
        message
        for message in person.direct_messages()
        if "is looking for" in str(message.blocks)
    ]
    return requests[-1] if requests else None


def together(slack, person):
    channel_ids = [channel.id for channel in person.channels() if channel.is_mpim]
    return [message for channel in channel_ids for message in person.messages(channel)]


def test_match_leads_to_group_message_when_both_agree(slack, people):
    requester, provider, chair = people
    both_state(slack, people)

    request, _ = introduce(slack, people)
    (confirmation,) = seen(chair, CHANNEL, "I'll ask the contacts")
    assert "Both have been asked privately" in str(confirmation.blocks)
    assert "Lisbon Health Cluster offers" in request.blocks[0]["text"]["text"]
    assert FITTING in str(request.blocks)
    assert "UOTHER" not in str(request.blocks)
    requester.press(request, YES)
    slack.wait_until(lambda: "You said yes" in question(requester).text)
    assert together(slack, requester) == []
    provider.press(question(provider), YES)
    slack.wait_until(lambda: together(slack, provider))

    (message,) = together(slack, requester)
    assert [message.ts for message in together(slack, provider)] == [message.ts]
    for text in ("<@UMEMBER>", "<@UOTHER>", TEXT, FITTING):
        assert text in message.blocks[0]["text"]["text"]
    slack.wait_until(lambda: "You both agreed" in question(requester).text)
    assert "button" not in str(question(requester).blocks)
    assert together(slack, chair) == []
    assert slack.complaints == []


def test_refusal_stays_private_and_settles_match(slack, people):
    requester, provider, chair = people
    both_state(slack, people)
    request, other = introduce(slack, people)

    requester.press(request, NO)
    slack.wait_until(lambda: "You declined" in question(requester).text)
    assert question(provider).text == other.text
    provider.press(other, YES)
    slack.wait_until(lambda: "The other person has declined" in question(provider).text)
    slack.wait_until(lambda: "You declined" in question(requester).text)

    assert together(slack, requester) == []
    blocks = str(match(slack, chair).blocks)
    assert "Both have been asked privately" in blocks
    assert "Introduce them" not in blocks


def test_answer_can_change_before_other_side_replies(slack, people):
    requester, provider, _ = people
    both_state(slack, people)
    request, other = introduce(slack, people)

    requester.press(request, NO)
    slack.wait_until(lambda: "You declined" in question(requester).text)
    requester.press(question(requester), YES)
    slack.wait_until(lambda: "You said yes" in question(requester).text)
    provider.press(other, YES)

    slack.wait_until(lambda: together(slack, requester))


def test_double_clicks_are_idempotent(slack, people):
    requester, provider, chair = people
    both_state(slack, people)
    listing = match(slack, chair)

    for _ in range(2):
        chair.press(listing, "Introduce them")
    slack.wait_until(lambda: question(requester) and question(provider))
    first, second = question(requester), question(provider)
    for person, request in ((requester, first), (provider, second)):
        person.press(request, YES)
        slack.redeliver_last()
    slack.wait_until(lambda: together(slack, requester))
    slack.wait_until(lambda: "You both agreed" in question(requester).text)

    assert len(together(slack, requester)) == 1
    for person in (requester, provider):
        questions = [
            message
            for message in person.direct_messages()
            if "is looking for" in str(message.blocks)
        ]
        assert len(questions) == 1


def test_without_mpim_scope_both_get_direct_introduction(slack, people):
    requester, provider, _ = people
    slack.installation.scopes -= {"mpim:write", "mpim:history"}
    both_state(slack, people)
    request, other = introduce(slack, people)

    requester.press(request, YES)
    provider.press(other, YES)
    slack.wait_until(lambda: seen_directly(provider, "<@UMEMBER>"))
    slack.wait_until(lambda: seen_directly(requester, "<@UOTHER>"))

    assert together(slack, requester) == []


def seen_directly(person, text):
    return [message for message in person.direct_messages() if text in message.text]


@pytest.mark.parametrize("user", ["UGUEST", "USTRANGER", "UCHAIR", "UNEW"])
def test_third_party_cannot_answer_introduction(slack, people, user):
    requester, provider, _ = people
    both_state(slack, people)
    request, other = introduce(slack, people)
    intruder = slack.person(user)
    published = len(slack.workspace.published)

    for message, button in ((request, YES), (other, NO)):
        intruder.press(message, button)
    slack.wait_until(lambda: len(slack.workspace.published) >= published + 2)

    assert question(requester).text == request.text
    assert question(provider).text == other.text
    requester.press(request, YES)
    slack.wait_until(lambda: "You said yes" in question(requester).text)


@pytest.mark.parametrize("user", ["UGUEST", "USTRANGER"])
def test_guest_cannot_request_introduction(slack, people, user):
    requester, _, chair = people
    both_state(slack, people)
    listing, intruder = match(slack, chair), slack.person(user)
    slack.workspace.post(slack.workspace.channels[CHANNEL], **shared(slack, listing))
    (copied,) = [
        message
        for message in intruder.messages(CHANNEL)
        if "Matching offers and requests" in message.text
    ]

    intruder.press(copied, "Introduce them")
    slack.wait_until(lambda: seen(intruder, CHANNEL, "Guests need an invitation"))

    assert question(requester) is None


def shared(slack, message):
    """Return the arguments for reposting a bot message publicly."""
    bot = {"user": slack.workspace.bot.id, "bot_id": slack.workspace.bot_id}
    return {"text": message.text, "blocks": message.blocks} | bot


def test_departed_contact_is_reported(slack, convenor, people):
    requester, provider, _ = people
    both_state(slack, people)
    request, _ = introduce(slack, people)
    with convenor.deps.db.begin() as session:
        person = members.find_person(session, TEAM, "UOTHER")
        session.exec(
            sa.delete(MembershipRow).where(MembershipRow.person_id == person.id)
        )

    requester.press(request, YES)
    slack.wait_until(lambda: "I can't introduce you" in question(requester).text)

    assert together(slack, requester) == []
    assert together(slack, provider) == []


def test_deleted_account_is_reported(slack, people):
    requester, provider, chair = people
    both_state(slack, people)
    slack.workspace.users["UOTHER"].deleted = True
    chair.press(match(slack, chair), "Introduce them")
    slack.wait_until(lambda: question(requester))
    slack.wait_until(lambda: seen_directly(chair, "couldn't be delivered"))

    requester.press(question(requester), YES)
    slack.wait_until(lambda: "can't be reached" in question(requester).text)

    assert question(provider) is None
