"""Drafting the paper through Slack, for scenario tests."""

from datetime import UTC, datetime

from bot.services.whitepaper.sections import ensure_paper
from storage.group import sigs
from storage.whitepaper import sections

from support.groups import TEAM
from support.slack.forms import messages_with, share_practice

CHANNEL = "CSIG"


def files(person, channel=CHANNEL):
    return [file for message in person.messages(channel) for file in message.files]


def write_outlook(db):
    """Give the paper some text, since an empty one is not posted."""
    with db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        ensure_paper(session, sig)
        stored = {s.section.key: s for s in sections.list_sections(session, sig.id)}
        sections.write(
            session,
            stored["outlook"].id,
            "We will look at prevention next.",
            author_id=None,
            reason="",
            base_revision=stored["outlook"].section.revision,
            now=datetime(2021, 1, 1, tzinfo=UTC),
        )


def accept_practice(slack, member, chair):
    """Let a member submit a practice and the chair accept it."""
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been submitted"))
    chair.command("/practice", "accept P-1", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "has been accepted. I've notified")
    )


def request_proof(slack, chair):
    """Ask to publish, and return the direct message with the proof."""
    direct = slack.workspace.direct_channel(chair.id).id
    chair.command("/whitepaper", "publish", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, direct, "*Publish edition"))
    return messages_with(chair, direct, "*Publish edition")[-1]


def draft(slack, person, channel=CHANNEL):
    """Draft the paper and return the new text files by suffix, without the images."""
    before = len(files(person, channel))
    announcements = len(messages_with(person, channel, "*Edition"))
    assert person.command("/whitepaper", "draft", channel=channel).ok
    slack.wait_until(
        lambda: len(messages_with(person, channel, "*Edition")) > announcements
    )
    slack.wait_until(lambda: len(files(person, channel)) >= before + 3)
    new = files(person, channel)[before:]
    return {
        file.name.rsplit(".", 1)[1]: person.download(file).decode()
        for file in new
        if not file.name.endswith((".png", ".docx", ".pdf", ".zip"))
    }
