"""A first paper through Slack: one delivery, its title, the check and its buttons."""

import pytest

from bot.domain.common.permissions import Role

from support.groups import assign_role
from support.paper.scenarios_papers import CHANNEL, draft, write_outlook
from support.slack.forms import messages_with, share_practice

pytestmark = pytest.mark.extended

SENTENCE = "Regions should let vouchers be spent abroad."


def wait_for_message(slack, person, words, channel=CHANNEL):
    slack.wait_until(lambda: messages_with(person, channel, words))
    return messages_with(person, channel, words)[-1]


def form_values(slack, person):
    """Wait for a form and return the initial values of its fields."""
    slack.wait_until(lambda: person.view is not None)
    inputs = (b for b in person.view["blocks"] if b["type"] == "input")
    return {b["block_id"]: b["element"].get("initial_value") for b in inputs}


def save(person, **values):
    person.fill(values)
    assert person.submit().errors == {}


def accept_practice(slack):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    share_practice(slack, member, channel=CHANNEL)
    chair.command("/practice", "accept P-1", channel=CHANNEL)
    wait_for_message(slack, chair, "has been accepted")
    return chair


def suffixes(message):
    return [file.name.rpartition(".")[2] for file in message.files]


def test_draft_is_one_message_and_check_sets_title(slack, convenor):
    write_outlook(convenor.deps.db)
    chair = slack.person("UCHAIR")
    draft(slack, chair)

    message = wait_for_message(slack, chair, "*Edition 0.1*")
    thread = [m for m in chair.messages(CHANNEL) if m.thread_ts == message.ts]
    assert suffixes(message) == ["pdf", "docx", "md"]
    assert [suffixes(m) for m in thread if m.ts != message.ts] == [["html"]]
    assert not messages_with(chair, CHANNEL, "Creating a draft")

    check = wait_for_message(slack, chair, "Editor's check")
    assert check.ephemeral
    chair.press(check, "Set title")
    assert "hite paper" in form_values(slack, chair)["title"]
    chair.fill({"accent": "sunset"})
    assert "colour code" in chair.submit().errors["accent"]
    chair.fill({"accent": "Teal"})
    save(chair, title="Care that travels", subtitle="Lessons", contact="a@example.org")
    wait_for_message(slack, chair, "Care that travels")

    paper = draft(slack, chair)["md"]
    assert paper.startswith("# Care that travels\n\nLessons\n")
    assert 'accent: "00666B"' in paper
    assert "**Contact:** a@example.org" in paper
    assert slack.complaints == []


@pytest.mark.slow
def test_summary_and_theme_editors_start_from_generated_text(slack, convenor):
    chair = accept_practice(slack)
    draft(slack, chair)

    chair.press(wait_for_message(slack, chair, "Editor's check"), "Write summary")
    start = form_values(slack, chair)["body"]
    assert "This paper describes one practice from Estonia." in start
    save(chair, body=f"Care must travel. {start}")
    chair.command("/whitepaper", "edit theme-telehealth", channel=CHANNEL)
    assert not form_values(slack, chair).get("body")
    save(chair, body="Distance matters.")

    paper = draft(slack, chair)["html"]
    assert "Care must travel." in paper
    assert paper.count("This paper describes") == 1
    assert "Distance matters." in paper
    assert slack.complaints == []


@pytest.mark.slow
def test_recommendation_is_adopted_given_evidence_and_published(slack, convenor):
    chair = accept_practice(slack)
    member = slack.person("UOTHER")
    assign_role(convenor.deps.db, CHANNEL, "UOTHER", Role.MEMBER, "EE")

    member.command("/whitepaper", f"recommend {SENTENCE}", channel=CHANNEL)
    assert form_values(slack, member)["statement"] == SENTENCE
    save(member)
    direct = slack.workspace.direct_channel(chair.id).id
    chair.press(wait_for_message(slack, chair, "New recommendation", direct), "Decide")
    slack.wait_until(lambda: "recommendation_adopt" in str(chair.messages(direct)))
    chair.press(chair.messages(direct)[-1], "Adopt…")
    form_values(slack, chair)
    save(chair, reason="Agreed in March.")

    chair.command("/whitepaper", "publish", channel=CHANNEL)
    question = wait_for_message(slack, chair, "Publish edition 1.0?", direct)
    chair.press(question, "Add evidence")
    form_values(slack, chair)
    save(chair, evidence=["P-1"])
    chair.press(question, "Publish anyway")
    proof = wait_for_message(slack, chair, "changed since your proof", direct)
    chair.press(proof, "Publish anyway")

    message = wait_for_message(slack, member, "white paper has been published")
    paper = member.download(message.files[2]).decode()
    assert suffixes(message) == ["pdf", "docx", "md"]
    assert "1 practice from 1 country and 1 recommendation" in message.text
    assert "**Addressed to:** Regional authorities." in paper
    link = "[Practice 1](#remote-heart-check-in-villages-practice-1)"
    assert f"**Evidence:** Remote heart check in villages ({link})." in paper
    assert "To be written" not in paper
    assert not messages_with(member, CHANNEL, "has reworded")
    assert slack.complaints == []
