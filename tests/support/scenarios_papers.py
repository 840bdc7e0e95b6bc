"""Drafting the paper through Slack, for scenario tests."""

from support.forms import messages_with

CHANNEL = "CSIG"


def files(person, channel=CHANNEL):
    return [file for message in person.messages(channel) for file in message.files]


def draft(slack, person, channel=CHANNEL):
    """Draft the paper and return the new text files by suffix, without the images."""
    before, announcements = (
        len(files(person, channel)),
        len(messages_with(person, channel, "*Edition")),
    )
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
