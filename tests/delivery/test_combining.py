"""One event's notifications reach a person as one message, and none is lost."""

from datetime import date, timedelta

import pytest

from bot.delivery import combining
from bot.domain.common.message_limits import UNSOLICITED
from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.features.registry import UPDATES
from bot.services.actions import jobs
from bot.services.group.unit_of_work import UnitOfWork
from storage.common import outbox
from storage.group import sigs
from templates.common import combined
from templates.common.messages import sentence

from support.databases import stored
from support.factories import NOW
from support.meetings.reminder_group import add_action, add_member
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


def test_notice_that_was_taken_in_covers_no_later_action(database, practice, queue):
    kind = MessageKind.ACTIONS_ASSIGNED
    queue("new", kind=kind)

    with database.begin() as session:
        group = session, practice.sig_id
        assert outbox.lock_pending(*group, kind, recipient="UMEMBER")
        outbox.set_thread_key(session, outbox.by_key(session, "new"), "first")
        assert not outbox.lock_pending(*group, kind, recipient="UMEMBER")


@pytest.mark.parametrize("done", [1, 2])
def test_reminders_share_a_message_and_survive_its_update(
    slack, database, worker, practice, clock, *, done
):
    with database.read() as session:
        sig = sigs.get(session, practice.sig_id)
    slack.workspace.add_user(id="UOWNER", name="owner")
    owner = add_member(database, sig, "UOWNER")
    due_on = date(2026, 11, 24)
    for title in ("Book the room", "Send the slides"):
        add_action(database, sig, owner, due_on, title=title, now=NOW)
    clock.advance(days=(due_on - NOW.date()).days)
    worker.deliver_due()

    stored.update(database, "action_item", {"status": "cancelled"}, number=done)
    with database.begin() as session:
        jobs.replan(UnitOfWork(session=session, sig=sig, now=clock()), [done])
    worker.deliver_due()

    (message,) = slack.person("UOWNER").direct_messages()
    assert message.text.count("no longer needed") == 1
    assert message.text.count("A reminder about your action") == 1
    assert message.text.index("Book the room") < message.text.index("Send the slides")
