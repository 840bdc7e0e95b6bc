"""The outbox's worker, and what became of the messages that it was to send."""

from bot.delivery import OutboxWorker
from bot.slack.workspaces import SingleWorkspace
from storage.common import outbox

from playground.kit import client_of

CHANNEL = "CSIG"


def a_worker(slack, database, clock, name="first", **more):
    """Return a worker that asks Slack once."""
    client = client_of(slack)
    return OutboxWorker(
        db=database,
        clock=clock,
        workspaces=SingleWorkspace(client),
        worker=name,
        blocked={},
        **more,
    )


def state(database, key="first"):
    """Return how far a message has come."""
    with database.read() as session:
        return outbox.by_key(session, key).state


def posted(slack, channel=CHANNEL):
    """Return what the chair reads in a channel, oldest first."""
    return [each.text for each in slack.person("UCHAIR").messages(channel)]
