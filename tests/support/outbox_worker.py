"""Helpers for running the outbox worker and inspecting delivery results."""

from bot.delivery import OutboxWorker
from bot.slack.workspaces import SingleWorkspace
from storage.common import outbox

from playground.helpers import client_of

CHANNEL = "CSIG"


def make_worker(slack, database, clock, name="first", **more):
    """Return a worker whose Slack client does not retry."""
    client = client_of(slack)
    return OutboxWorker(
        db=database,
        clock=clock,
        workspaces=SingleWorkspace(client),
        worker=name,
        blocked={},
        **more,
    )


def message_state(database, key="first"):
    """Return a message's delivery state."""
    with database.read() as session:
        return outbox.by_key(session, key).state


def channel_texts(slack, channel=CHANNEL):
    """Return the messages that the chair sees in a channel, oldest first."""
    return [message.text for message in slack.person("UCHAIR").messages(channel)]
