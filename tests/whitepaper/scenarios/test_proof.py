"""From the check to publication: themes, the live summary and the proof."""

import pytest

from support.paper.scenarios_papers import (
    CHANNEL,
    accept_practice,
    files,
    request_proof,
)
from support.slack.forms import messages_with

pytestmark = pytest.mark.slow


@pytest.fixture
def chair(slack, convenor):
    person = slack.person("UCHAIR")
    accept_practice(slack, slack.person("UMEMBER"), person)
    return person


def wait_for(slack, person, channel, text):
    slack.wait_until(lambda: messages_with(person, channel, text))
    return messages_with(person, channel, text)[-1]


def submit(slack, person, values):
    slack.wait_until(lambda: person.view is not None)
    person.fill(values)
    assert person.submit().errors == {}


def test_published_pdf_is_the_private_proof(slack, chair):
    direct = slack.workspace.direct_channel(chair.id).id
    proof = request_proof(slack, chair)
    assert files(chair) == []

    chair.press(proof, "Publish anyway")
    published = wait_for(slack, chair, CHANNEL, "has been published:*")
    chair.press(proof, "Publish anyway")

    wait_for(slack, chair, direct, "already been published as edition 1.0")
    (pdf,) = files(chair, direct)
    assert chair.download(pdf) == chair.download(published.files[0])
    assert slack.complaints == []


def test_change_after_the_proof_gives_a_new_proof(slack, chair):
    direct = slack.workspace.direct_channel(chair.id).id
    proof = request_proof(slack, chair)
    chair.command("/whitepaper", "edit outlook", channel=CHANNEL)
    submit(slack, chair, {"body": "We will repeat P-1."})

    chair.press(proof, "Publish anyway")
    second = wait_for(slack, chair, direct, "has changed since your proof")

    assert "Edited: Outlook." in second.text
    assert files(chair) == []
    chair.press(second, "Publish anyway")
    published = wait_for(slack, chair, CHANNEL, "has been published:*")
    assert b"We will repeat Practice 1." in chair.download(published.files[2])
    assert slack.complaints == []


def test_themes_are_set_on_one_screen(slack, chair):
    chair.command("/practice", "themes", channel=CHANNEL)
    submit(slack, chair, {"1": []})
    message = wait_for(slack, chair, CHANNEL, "1 practice still has no theme")

    chair.press(message, "Set themes")
    submit(slack, chair, {"1": ["funding"]})
    slack.wait_until(lambda: len(messages_with(chair, CHANNEL, "saved the themes")) > 1)
    chair.command("/whitepaper", "check", channel=CHANNEL)

    report = wait_for(slack, chair, CHANNEL, "Editor's check")
    assert "No theme" not in report.text
    assert slack.complaints == []
