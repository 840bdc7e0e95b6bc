"""Delivery with missing channels, clock errors, delays and non-Slack transports."""

from datetime import timedelta

import pytest

from bot.delivery import NotSentError, OutboxWorker, UndeliverableError
from bot.domain.common.clock import system_clock
from bot.domain.common.outbox import MessageState
from bot.domain.group.models import ChannelState, ChannelStatus, SigState
from bot.jobs.periodic import PeriodicJobs
from bot.services.group import setup
from storage.common import outbox
from storage.group import sigs

from support.factories import NOW
from support.groups import TEAM, enqueue
from support.outbox_worker import CHANNEL, channel_texts, make_worker

pytestmark = pytest.mark.extended


@pytest.fixture
def carriers():
    return {}


@pytest.fixture
def worker(slack, database, clock, carriers):
    return make_worker(slack, database, clock, carriers=carriers)


def get_message(database, key="first"):
    with database.read() as session:
        return outbox.by_key(session, key)


def chair_notices(slack):
    return [dm.text for dm in slack.person("UCHAIR").direct_messages()]


def get_group(database, practice):
    with database.read() as session:
        return sigs.get(session, practice.sig_id)


def record_channel_status(database, clock, status):
    channel_state = ChannelState(status=status)
    setup.record_state(
        database, clock, team_id=TEAM, channel_id=CHANNEL, state=channel_state
    )


def archive(slack):
    with slack.workspace.change():
        slack.workspace.channels[CHANNEL].archived = True


def unarchive(slack):
    with slack.workspace.change():
        slack.workspace.channels[CHANNEL].archived = False


def test_archived_channel_is_detected_and_messages_wait(
    slack, database, worker, practice, clock
):
    enqueue(database, practice, "first", recipient=CHANNEL)
    enqueue(database, practice, "second", recipient=CHANNEL)
    archive(slack)

    worker.deliver_due()
    worker.deliver_due()

    assert get_group(database, practice).state is SigState.ARCHIVED
    assert get_message(database).state is MessageState.PENDING
    assert get_message(database, "second").attempts == 0
    (notice,) = chair_notices(slack)
    assert "has been archived, so I can't post there" in notice

    unarchive(slack)
    clock.advance(hours=1)
    record_channel_status(database, clock, ChannelStatus.OPEN)
    worker.deliver_due()

    assert [text.endswith("(posted late)") for text in channel_texts(slack)] == [
        True,
        True,
    ]


@pytest.mark.essential
def test_message_expiring_during_archive_is_missed(
    slack, database, worker, practice, clock
):
    soon = NOW + timedelta(minutes=15)
    enqueue(database, practice, recipient=CHANNEL, not_after=soon)
    archive(slack)
    worker.deliver_due()

    clock.advance(hours=1)
    PeriodicJobs(database, clock).run()

    assert get_message(database).state is MessageState.MISSED
    with database.read() as session:
        reason = outbox.with_reason(session, get_message(database).id)[1]
    assert reason == "the group had no channel"


def test_other_archived_channel_does_not_archive_group(
    slack, database, worker, practice
):
    enqueue(database, practice, recipient="COTHER")
    slack.faults.refuse("is_archived", method="chat.postMessage")

    worker.deliver_due()

    assert get_message(database).state is MessageState.FAILED
    assert get_group(database, practice).state is SigState.ACTIVE
    assert "the channel is archived" in chair_notices(slack)[0]


def test_rate_limited_message_is_late_from_due_time(
    slack, database, worker, practice, clock
):
    enqueue(database, practice, recipient=CHANNEL)
    slack.faults.rate_limit(retry_after=700, method="chat.postMessage")

    worker.deliver_due()
    clock.advance(seconds=701)
    worker.deliver_due()

    assert channel_texts(slack)[0].endswith("(posted late)")
    assert get_message(database).due_at == NOW


def test_rate_limited_channel_is_skipped(slack, database, worker, practice):
    for number in range(20):
        enqueue(database, practice, f"key-{number}", recipient=CHANNEL)
    enqueue(database, practice, "other", recipient="COTHER")
    slack.faults.rate_limit(retry_after=30, method="chat.postMessage")

    assert worker.deliver_due() == 2

    assert get_message(database, "key-19").attempts == 0
    assert get_message(database, "other").state is MessageState.SENT


def test_retry_time_applies_to_other_workers(slack, database, worker, practice, clock):
    enqueue(database, practice, recipient=CHANNEL)
    slack.faults.rate_limit(retry_after=30, method="chat.postMessage")
    worker.deliver_due()

    other = OutboxWorker(
        db=database, clock=clock, workspaces=worker.workspaces, worker="two", blocked={}
    )

    assert other.deliver_due() == 0


def test_lookup_tolerates_clock_running_ahead(slack, database, worker, practice, clock):
    clock.moment = system_clock() + timedelta(hours=2)
    enqueue(database, practice, recipient=CHANNEL, due_at=clock.moment)
    slack.faults.lose_answer(method="chat.postMessage")

    worker.deliver_due()
    clock.advance(seconds=61)
    worker.deliver_due()

    assert len(channel_texts(slack)) == 1
    assert get_message(database).state is MessageState.SENT


def test_clock_going_back_causes_no_duplicate_or_loss(
    slack, database, worker, practice, clock
):
    enqueue(database, practice, "first", recipient=CHANNEL)
    enqueue(
        database, practice, "later", recipient=CHANNEL, due_at=NOW + timedelta(hours=1)
    )
    worker.deliver_due()

    clock.advance(hours=-1)
    assert worker.deliver_due() == 0
    clock.advance(hours=2)
    worker.deliver_due()

    assert len(channel_texts(slack)) == 2


def test_late_lookup_records_original_send_time(
    slack, database, worker, practice, clock
):
    clock.moment = system_clock()
    enqueue(database, practice, recipient=CHANNEL, due_at=clock.moment)
    slack.faults.lose_answer(method="chat.postMessage")
    worker.deliver_due()

    clock.advance(days=3)
    worker.deliver_due()

    with database.read() as session:
        sent_at = outbox.MESSAGES.rows(session, id=get_message(database).id)[0].sent_at
    assert sent_at - get_message(database).due_at < timedelta(minutes=1)


# --- Carriers ------------------------------------------------------------------------


@pytest.fixture
def send_by_carrier(database, practice, worker, carriers):
    """A function that makes a carrier give an outcome, and returns the state."""

    def run(outcome):
        def carry(_message):
            if isinstance(outcome, Exception):
                raise outcome
            return outcome

        carriers["mailto"] = carry
        enqueue(database, practice, recipient="mailto:someone@example.org")
        worker.deliver_due()
        return get_message(database).state

    return run


@pytest.mark.parametrize(
    ("outcome", "expected"),
    [
        ("<id@example.org>", MessageState.SENT),
        (None, MessageState.CANCELLED),
        (UndeliverableError("no such address"), MessageState.FAILED),
        (NotSentError("busy", wait=timedelta(minutes=5)), MessageState.PENDING),
        (ConnectionError("cut"), MessageState.CLAIMED),
    ],
)
def test_carrier_outcome_sets_message_state(send_by_carrier, outcome, expected):
    assert send_by_carrier(outcome) is expected


def test_carrier_connection_error_is_retried_as_uncertain(
    database, worker, send_by_carrier, carriers
):
    send_by_carrier(ConnectionError("cut"))
    seen = []
    carriers["mailto"] = lambda retried: seen.append(retried.is_uncertain) or "sent"

    worker.clock.advance(seconds=61)
    worker.deliver_due()

    assert seen == [True]
    assert get_message(database).state is MessageState.SENT


def test_unknown_address_scheme_fails(slack, database, practice, worker):
    enqueue(database, practice, recipient="pigeon:roof")

    worker.deliver_due()

    assert get_message(database).state is MessageState.FAILED
