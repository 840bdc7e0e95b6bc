"""One event's notifications reach a person as one message, and none is lost."""

from datetime import timedelta

import pytest

from bot.delivery import combining
from bot.domain.common.message_limits import UNSOLICITED
from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.features.registry import UPDATES
from storage.common import outbox
from templates.common import combined
from templates.common.messages import sentence

from support.factories import NOW
from support.outbox_worker import message_state

pytestmark = pytest.mark.extended


@pytest.fixture
def queue(database, practice):
    def run(*keys, to="UMEMBER", due=NOW, kind=MessageKind.PRACTICE_REOPENED):
        about = {"kind": kind, "sig_id": practice.sig_id, "object_id": practice.id}
        with database.begin() as session:
            for key in keys:
                message = OutboxMessage(key=key, recipient=to, due_at=due, **about)
                outbox.enqueue(session, message)

    return run


def sizes(slack, user="UMEMBER"):
    """Return the number of notifications in each direct message."""
    return [m.text.count("*P-1*") for m in slack.person(user).direct_messages()]


def test_only_one_persons_share_of_one_event_is_combined(
    slack, database, worker, queue
):
    queue("earlier", due=NOW - timedelta(seconds=1))
    queue("first", "second")
    queue("other", to="UCHAIR")

    worker.deliver_due()

    assert sizes(slack) == [1, 2]
    assert sizes(slack, "UCHAIR") == [1]
    assert message_state(database, "second") is MessageState.SENT


def test_obsolete_notification_is_left_out(slack, database, worker, queue):
    queue("first")
    queue("obsolete", kind=MessageKind.PRACTICE_ACCEPTED)

    worker.deliver_due()

    assert sizes(slack) == [1]
    assert message_state(database, "obsolete") is MessageState.CANCELLED


def test_what_does_not_fit_follows(slack, worker, queue):
    queue(*(f"key{number}" for number in range(30)), kind=MessageKind.PRACTICE_PICTURE)

    worker.deliver_due()

    assert len(sizes(slack)) == 2
    assert sum(sizes(slack)) == 30


@pytest.mark.essential
@pytest.mark.parametrize("fault", ["lose_answer", "server_error"])
def test_retry_sends_everything_once(slack, worker, queue, clock, fault):
    queue("first", "second")
    getattr(slack.faults, fault)(method="chat.postMessage")
    worker.deliver_due()

    queue("afterwards")
    clock.advance(minutes=2)
    worker.deliver_due()

    assert sizes(slack) == [2, 1]


def test_others_are_sent_if_the_first_is_refused(slack, worker, queue):
    queue("first", "second")
    slack.faults.refuse(method="chat.postMessage", error="invalid_blocks")

    worker.deliver_due()

    assert sizes(slack) == [1]


def test_messages_with_the_same_block_id_stay_apart():
    post = combined.join(sentence("One."), sentence("Two."))

    assert combined.join(post, post) is None


def test_limited_messages_and_updates_are_never_combined():
    assert not combining.KINDS & {*UNSOLICITED, *UPDATES}


def test_list_needs_the_same_heading_and_has_a_limit():
    post = combined.listable(sentence("One."), "Accepted:", *["x" * 2900] * 2)
    other = combined.listable(sentence("Two."), "Reopened:", "two")

    assert combined.join(post, other).text == "One.\nTwo."
    assert combined.join(post, post) is None
