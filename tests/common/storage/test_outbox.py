"""The outbox: each message is claimed by one worker, and none is lost."""

import threading
from collections import Counter
from datetime import UTC, datetime, timedelta

import pytest
import sqlalchemy as sa

from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.domain.group.models import Sig
from storage.common import audit, outbox
from storage.common.database import open_database
from storage.group import sigs

pytestmark = pytest.mark.extended

NOW = datetime(2026, 11, 21, 12, tzinfo=UTC)
LEASE = timedelta(seconds=60)


@pytest.fixture
def sig(database):
    with database.begin() as session:
        return sigs.add(session, Sig())


def make_message(sig, key="k1", **changes):
    values = {
        "key": key,
        "kind": MessageKind.PRACTICE_SUBMITTED,
        "sig_id": sig.id,
        "object_id": 7,
        "recipient": "C1",
        "due_at": NOW,
        "not_after": NOW + timedelta(days=1),
    }
    return OutboxMessage(**(values | changes))


def enqueue(database, message):
    with database.begin() as session:
        return outbox.enqueue(session, message)


def claim(database, now=NOW, worker="w1"):
    with database.begin() as session:
        return outbox.claim(session, now, LEASE, worker)


def by_key(database, key="k1"):
    with database.read() as session:
        return outbox.by_key(session, key)


def test_key_cannot_be_reused_after_sending(database, sig):
    first = enqueue(database, make_message(sig))
    message = claim(database)
    with database.begin() as session:
        outbox.confirm(
            session, message, worker="w1", ts="1.0", channel_id="C1", now=NOW
        )

    assert first
    assert not enqueue(database, make_message(sig))


def test_claim_returns_complete_message(database, sig):
    enqueue(database, make_message(sig))

    message = claim(database)

    assert message == OutboxMessage(
        id=message.id,
        key="k1",
        kind=MessageKind.PRACTICE_SUBMITTED,
        sig_id=sig.id,
        object_id=7,
        recipient="C1",
        due_at=NOW,
        not_after=NOW + timedelta(days=1),
        state=MessageState.CLAIMED,
        attempts=1,
        is_uncertain=False,
        first_tried_at=NOW,
    )


def test_message_is_not_claimed_before_due(database, sig):
    enqueue(database, make_message(sig, due_at=NOW + timedelta(seconds=1)))

    assert claim(database) is None
    assert claim(database, NOW + timedelta(seconds=1)) is not None


def test_oldest_due_message_is_claimed_first(database, sig):
    for minutes in (1, 3, 2):
        due_at = NOW - timedelta(minutes=minutes)
        enqueue(database, make_message(sig, f"k{minutes}", due_at=due_at))

    keys = [claim(database).key for _ in range(3)]

    assert keys == ["k3", "k2", "k1"]


def test_leased_message_is_not_claimed_again(database, sig):
    enqueue(database, make_message(sig))
    claim(database)

    assert claim(database, NOW + LEASE, "w2") is None


def test_expired_lease_is_claimed_as_uncertain(database, sig):
    enqueue(database, make_message(sig))
    first = claim(database)
    later = NOW + LEASE + timedelta(seconds=1)

    second = claim(database, later, "w2")
    third = claim(database, later + LEASE + timedelta(seconds=1), "w3")

    assert (second.id, second.attempts) == (first.id, 2)
    assert second.is_uncertain
    assert third.is_uncertain
    assert third.first_tried_at == NOW


def test_only_lease_holder_can_update_message(database, sig):
    enqueue(database, make_message(sig))
    first = claim(database)
    second = claim(database, NOW + LEASE + timedelta(seconds=1), "w2")

    with database.begin() as session:
        results = [
            outbox.confirm(
                session, first, worker="w1", ts="1.0", channel_id="C1", now=NOW
            ),
            outbox.release(session, first, worker="w1", retry_at=NOW),
            outbox.finish(
                session, first, state=MessageState.FAILED, worker="w1", reason="late"
            ),
            outbox.confirm(
                session, second, worker="w2", ts="2.0", channel_id="C1", now=NOW
            ),
            outbox.confirm(
                session, second, worker="w2", ts="3.0", channel_id="C1", now=NOW
            ),
        ]

    assert results == [False, False, False, True, False]
    assert (by_key(database).state, by_key(database).ts) == (MessageState.SENT, "2.0")


def test_released_message_is_retried_as_certain(database, sig):
    enqueue(database, make_message(sig))
    message = claim(database)
    retry_at = NOW + timedelta(seconds=30)
    with database.begin() as session:
        outbox.release(session, message, worker="w1", retry_at=retry_at)

    too_early = claim(database)
    retried = claim(database, retry_at)

    assert too_early is None
    assert not retried.is_uncertain
    assert retried.due_at == NOW
    assert retried.attempts == 2


@pytest.mark.parametrize(
    "state", [MessageState.MISSED, MessageState.CANCELLED, MessageState.FAILED]
)
def test_finish_stores_reason(database, sig, state):
    enqueue(database, make_message(sig))
    message = claim(database)
    with database.begin() as session:
        outbox.finish(session, message, state=state, worker="w1", reason="is_archived")

    assert claim(database, NOW + timedelta(days=9)) is None
    with database.read() as session:
        stored, reason = outbox.with_reason(session, message.id)
        assert outbox.with_reason(session, 77) is None
    assert (stored.state, reason) == (state, "is_archived")


def test_only_pending_messages_are_cancelled(database, sig):
    enqueue(database, make_message(sig, "k1"))
    enqueue(database, make_message(sig, "k2", due_at=NOW + timedelta(days=1)))
    claim(database)
    with database.begin() as session:
        results = [outbox.cancel(session, key, reason="gone") for key in ("k1", "k2")]

    assert results == [False, True]


def test_overdue_since_returns_oldest_unsent(database, sig):
    with database.read() as session:
        none = outbox.overdue_since(session)
    enqueue(database, make_message(sig, "k1", due_at=NOW + timedelta(hours=1)))
    enqueue(database, make_message(sig, "k2", due_at=NOW - timedelta(hours=1)))
    with database.read() as session:
        oldest = outbox.overdue_since(session)
    message = claim(database)
    with database.begin() as session:
        outbox.confirm(session, message, worker="w1", ts="1", channel_id="C", now=NOW)
        rest = outbox.overdue_since(session)

    assert none is None
    assert oldest == NOW - timedelta(hours=1)
    assert rest == NOW + timedelta(hours=1)


def test_messages_are_filtered_by_group(database, sig):
    with database.begin() as session:
        other = sigs.add(session, Sig())
    for index in range(3):
        enqueue(database, make_message(sig, f"k{index}"))
    enqueue(database, make_message(other, "other"))
    claim(database)

    with database.read() as session:
        counts = Counter(
            message.state for message in outbox.MESSAGES.all(session, sig_id=sig.id)
        )
    assert counts[MessageState.PENDING] == 2
    assert counts[MessageState.CLAIMED] == 1
    assert counts[MessageState.SENT] == 0


def test_concurrent_workers_claim_distinct_messages(database, sig):
    for index in range(40):
        enqueue(database, make_message(sig, f"k{index}"))
    claimed = []
    start = threading.Barrier(8)

    def work(worker):
        start.wait()
        while (message := claim(database, worker=worker)) is not None:
            claimed.append(message.key)

    threads = [threading.Thread(target=work, args=(f"w{n}",)) for n in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    assert sorted(claimed) == sorted(f"k{index}" for index in range(40))


def test_postgresql_claims_skip_locked_rows(postgresql_url):

    database = open_database(postgresql_url)
    with database.begin() as session:
        sig = sigs.add(session, Sig())
    for key in ("k1", "k2"):
        enqueue(database, make_message(sig, key))

    with database.begin() as one, database.begin() as other:
        first = outbox.claim(one, NOW, LEASE, "w1")
        second = outbox.claim(other, NOW, LEASE, "w2")

    assert {first.key, second.key} == {"k1", "k2"}
    database.close()


def test_claim_uses_partial_index(database, sig):
    seen = []

    def note(_connection, _cursor, statement, parameters, *_):
        if statement.startswith("UPDATE outbox"):
            seen.append((statement, parameters))

    history = [make_message(sig, f"sent{number}") for number in range(500)]
    with database.begin() as session:
        connection = session.connection()
        outbox.enqueue(session, *history)
        connection.exec_driver_sql("UPDATE outbox SET state = 'sent'")
        outbox.enqueue(session, make_message(sig))
        if not database.is_sqlite:
            # Otherwise the plan depends on statistics that earlier tests left behind.
            connection.exec_driver_sql("ANALYZE outbox")
            connection.exec_driver_sql("SET LOCAL enable_seqscan = off")
        sa.event.listen(connection, "before_cursor_execute", note)
        outbox.claim(session, NOW, LEASE, "w1")
        ((statement, parameters),) = seen
        explain = "EXPLAIN QUERY PLAN " if database.is_sqlite else "EXPLAIN "
        plan = connection.exec_driver_sql(explain + statement, parameters).fetchall()

    assert "ix_outbox_due" in str(plan)


def test_idempotency_key_is_claimed_once(database):
    with database.begin() as session:
        results = [
            audit.claim_idempotency_key(session, "event:Ev1", NOW),
            audit.claim_idempotency_key(session, "event:Ev1", NOW),
            audit.claim_idempotency_key(session, "event:Ev2", NOW + timedelta(hours=2)),
        ]

    assert results == [True, False, True]


def test_rollback_releases_idempotency_key(database):
    def fail():
        with database.begin() as session:
            audit.claim_idempotency_key(session, "event:Ev1", NOW)
            raise LookupError

    with pytest.raises(LookupError):
        fail()

    with database.begin() as session:
        assert audit.claim_idempotency_key(session, "event:Ev1", NOW)


def test_old_idempotency_keys_are_deleted(database):
    with database.begin() as session:
        audit.claim_idempotency_key(session, "old", NOW)
        audit.claim_idempotency_key(session, "new", NOW + timedelta(hours=2))
        deleted = audit.delete_keys_before(session, NOW + timedelta(hours=1))
        assert not audit.claim_idempotency_key(session, "new", NOW)
        assert audit.claim_idempotency_key(session, "old", NOW)

    assert deleted == 1


def test_audit_log_stores_ids_and_verb(database, sig):
    with database.begin() as session:
        audit.record(
            session,
            sig.id,
            5,
            verb="accepted",
            object_kind="practice",
            object_id=7,
            now=NOW,
        )

    with database.read() as session:
        row = session.connection().exec_driver_sql(
            "SELECT sig_id, actor_id, verb, object_kind, object_id FROM audit_event"
        )
        assert row.fetchall() == [(sig.id, 5, "accepted", "practice", 7)]
