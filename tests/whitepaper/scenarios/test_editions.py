"""Editions through Slack: changes, status, publishing and withdrawing."""

import pytest

from support.paper.scenarios_papers import (
    CHANNEL,
    accept_practice,
    draft,
    files,
    request_proof,
    write_outlook,
)
from support.slack.forms import messages_with


def run_command(slack, person, text, expected):
    person.command("/whitepaper", text, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(person, CHANNEL, expected))
    return messages_with(person, CHANNEL, expected)[-1]


@pytest.mark.slow
def test_changes_appear_in_draft_diff_and_history(slack, convenor):
    write_outlook(convenor.deps.db)
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    draft(slack, chair)
    accept_practice(slack, member, chair)
    draft(slack, chair)
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "*What changed:* New: P-1 “")
    )

    reply = run_command(slack, member, "diff", "Changes from edition 0.1 to 0.2")
    channel = slack.workspace.direct_channel(member.id).id
    slack.wait_until(lambda: files(member, channel))
    (page,) = files(member, channel)
    history = run_command(slack, member, "history", "White paper history")

    assert reply.ephemeral
    assert history.ephemeral
    assert "2 editions" in history.text
    assert page.name == "changes-0.1-0.2.html"
    assert b"<ins>" in member.download(page)
    assert slack.complaints == []


@pytest.mark.slow
def test_publish_with_citation_then_withdraw(slack, convenor):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    accept_practice(slack, member, chair)

    question = request_proof(slack, chair)
    chair.press(question, "Publish anyway")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "has been published:*"))
    slack.wait_until(lambda: "CITATION.cff" in {file.name for file in files(member)})
    chair.command("/whitepaper", "withdraw", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"reason": "A wrong figure."})
    assert chair.submit().errors == {}

    slack.wait_until(lambda: messages_with(member, CHANNEL, "has been withdrawn.*"))
    assert not messages_with(member, CHANNEL, "has been withdrawn.*")[0].ephemeral
    assert slack.complaints == []


def test_status_shows_what_is_missing(slack, convenor):
    member = slack.person("UMEMBER")

    post = run_command(slack, member, "status", "There are no editions yet")

    text = str(post.blocks)
    assert post.ephemeral
    assert "needs an owner" in text
    assert "no accepted practices yet" in text


def test_member_cannot_publish(slack, convenor):
    member = slack.person("UMEMBER")

    run_command(slack, member, "publish", "can publish and withdraw the white paper")
