"""Search through Slack, over a real WebSocket, on both databases."""

from dataclasses import replace

import pytest

from bot.services import exchange

from support.exchange.exchange_files import CORPUS
from support.factories import NOW
from support.slack.forms import (
    STEP_1,
    field_text,
    messages_with,
    open_more_questions,
    share_practice,
)

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def sample(convenor):
    """Import the sample group's practices into the channel's group."""
    exchange.import_file(convenor.deps.db, lambda: NOW, CORPUS)


def answers(person):
    return [message for message in person.messages(CHANNEL) if message.ephemeral]


def ask(slack, person, text, command="/practice"):
    """Type a command and return the answer."""
    before = len(answers(person))
    assert person.command(command, text, channel=CHANNEL).ok
    slack.wait_until(lambda: len(answers(person)) > before)
    return answers(person)[-1]


def refs(message):
    return [line.split("*")[1] for line in message.text.splitlines()[1:]]


@pytest.mark.slow
def test_practices_are_found_read_and_paged(slack, sample):
    member = slack.person("UMEMBER")

    answer = ask(slack, member, "search ÜLERIIGILINE digiretsept")
    assert answer.ephemeral
    assert refs(answer)[0] == "P-1"
    member.press(replace(answer, blocks=answer.blocks[:2]), "Read")
    slack.wait_until(lambda: member.view is not None)
    assert member.view["title"]["text"] == "P-1"
    member.close_view()

    first = ask(slack, member, "search Health")
    assert "*21 results* for “Health” in practices, 1 to 10." in first.text
    member.press(first, "Next")
    slack.wait_until(lambda: "11 to 20." in answers(member)[-1].text)
    second = answers(member)[-1]
    assert not set(refs(first)) & set(refs(second))
    member.press(second, "Next")
    slack.wait_until(lambda: "21 to 21." in answers(member)[-1].text)
    member.press(answers(member)[-1], "Previous")
    slack.wait_until(lambda: "11 to 20." in answers(member)[-1].text)
    assert refs(answers(member)[-1]) == refs(second)
    assert slack.complaints == []


@pytest.mark.essential
def test_new_practice_is_found_immediately(slack, convenor):
    member = slack.person("UMEMBER")
    other = slack.person("UOTHER")
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "has been sent to the chair")
    )

    answer = ask(slack, other, "search heart villages")

    assert "*1 result* for “heart villages” in practices." in answer.text
    assert f"P-1 {STEP_1['title']}" in answer.text.replace("*", "")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("search", "Enter a few words"),
        ("search ?!", "Enter a few words"),
        ("search " + "long " * 60, "up to 200 characters"),
        ("search beehive", "No results for “beehive” in practices. Try other"),
        ('search "NEAR(" OR *', "No results for"),
    ],
)
def test_empty_or_fruitless_search_gives_advice(slack, convenor, text, expected):
    assert expected in ask(slack, slack.person("UMEMBER"), text).text


@pytest.mark.essential
def test_free_text_prefills_practice_form(slack, convenor):
    member = slack.person("UMEMBER")
    answer = ask(slack, member, "Remote heart check & more")

    slack.faults.duplicate_next()
    member.press(answer, "Share as a practice")
    slack.wait_until(lambda: member.view is not None)

    assert field_text(member.view, "what") == "Remote heart check & more"
    assert slack.complaints == []


@pytest.mark.slow
def test_free_text_can_be_searched(slack, sample):
    member = slack.person("UMEMBER")
    answer = ask(slack, member, "Paperless prescription")

    member.press(answer, "Search")
    slack.wait_until(lambda: "*1 result* for" in answers(member)[-1].text)

    assert refs(answers(member)[-1])[0] == "P-23"


def test_draft_is_found_and_continued_only_by_author(slack, convenor):
    member = slack.person("UMEMBER")
    other = slack.person("UOTHER")
    answer = ask(slack, member, "Beehives on hospital roofs")
    member.press(answer, "Share as a practice")
    slack.wait_until(lambda: member.view is not None)
    open_more_questions(slack, member)
    member.press(member.view, "Save and finish later")
    slack.wait_until(lambda: "has been saved" in str(member.view))
    member.close_view()

    assert "No results" in ask(slack, other, "search beehives").text
    results = ask(slack, member, "search beehives")
    member.press(results, "Continue")
    slack.wait_until(lambda: member.view is not None)

    title = member.view["state"]["values"]["title"]["value"]["value"]
    assert title == "Beehives on hospital roofs"


@pytest.mark.slow
@pytest.mark.parametrize("role", ["UMEMBER", "UCHAIR"])
def test_every_kind_of_hit_opens(slack, sample, role):
    person = slack.person(role)
    for kind in ("minutes", "decisions", "actions", "recommendations", "paper"):
        answer = ask(slack, person, f"search in:{kind} practices", "/sig")
        ref = refs(answer)[0]
        before = len(answers(person))
        title = answer.text.splitlines()[1].replace("*", "").removeprefix(f"{ref} ")

        person.press(replace(answer, blocks=answer.blocks[:2]), "Open")
        slack.wait_until(lambda before=before: len(answers(person)) > before)

        assert title[:20] in str(answers(person)[-1].blocks), kind
    assert slack.complaints == []


@pytest.mark.slow
def test_home_search_field_shows_hits_that_open(slack, sample):
    member = slack.person("UMEMBER")
    ask(slack, member, "list")
    member.open_home()
    slack.wait_until(lambda: "search_field" in str(member.home))

    member.choose(member.home, "Search", "A-3")
    slack.wait_until(lambda: "*1 result* for “A-3”" in str(member.view))
    member.press(member.view, "Open")
    slack.wait_until(lambda: "*1 result*" not in str(member.view))
    assert "A-3" in str(member.view)

    assert slack.complaints == []


def test_bare_search_command_offers_field(slack, convenor):
    member = slack.person("UMEMBER")

    member.choose(ask(slack, member, "search", "/sig"), "Search", "vouchers")

    slack.wait_until(lambda: "No results for “vouchers”." in answers(member)[-1].text)
    assert slack.complaints == []


@pytest.mark.slow
def test_narrowed_search_can_be_widened_and_labels_nearest_matches(slack, sample):
    member = slack.person("UMEMBER")
    answer = ask(slack, member, "search dornes")
    assert "*Nearest matches* for “dornes” in practices:" in answer.text

    member.press(answer, "Search everything")

    slack.wait_until(
        lambda: "*Nearest matches* for “dornes”:" in answers(member)[-1].text
    )
    assert "*Drones*" in answers(member)[-1].text
