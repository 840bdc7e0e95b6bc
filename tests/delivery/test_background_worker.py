"""The background worker and the periodic jobs that it runs before delivery."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlmodel import select

from bot.delivery import BackgroundWorker
from bot.domain.common.errors import NotSavedError
from bot.domain.common.outbox import MessageKind
from bot.domain.group.models import Sig
from bot.jobs.periodic import GROUPS_PER_ROUND, PeriodicJobs
from storage.common import outbox
from storage.group import sigs
from storage.meetings import records as meetings
from storage.tables import OutboxRow

from support.groups import TEAM
from support.meetings.factories_meetings import make_meeting

START = make_meeting().starts_at


def wait_until_idle(worker):
    """Wait until the worker has finished its queued rounds."""
    worker._pool.submit(lambda: None).result()


def test_tick_plans_and_delivers_but_wake_only_delivers():
    seen = []
    worker = BackgroundWorker(
        lambda: seen.append("deliver"), lambda: [lambda: seen.append("plan")]
    )

    worker.wake()
    wait_until_idle(worker)
    worker.tick()
    wait_until_idle(worker)
    worker.close()

    assert seen == ["deliver", "plan", "deliver"]


def test_failing_job_does_not_block_others():
    seen = []

    def fail():
        seen.append("failed")
        raise ValueError("a mistake of ours")

    def busy():
        raise NotSavedError("busy")

    worker = BackgroundWorker(
        lambda: seen.append("deliver"), lambda: [fail, busy, lambda: seen.append("on")]
    )
    worker.tick()
    wait_until_idle(worker)
    worker.close()

    assert seen == ["failed", "on", "deliver"]


def test_periodic_jobs_wait_for_interval_unless_clock_goes_back(sqlite_database):
    moments = [START, START + timedelta(seconds=29), START - timedelta(hours=1)]
    clock = iter(moments)
    jobs = PeriodicJobs(sqlite_database, lambda: next(clock))

    counts = [len(list(jobs.due_tasks())) for _ in moments]

    assert [bool(count) for count in counts] == [True, False, True]


def test_periodic_jobs_cover_every_group(database):
    now = datetime(2026, 11, 1, tzinfo=UTC)
    for number in range(2):
        with database.begin() as session:
            sig = sigs.add(session, Sig(name=f"Group {number}"))
            sigs.bind(session, sig.id, team_id=TEAM, channel_id=f"C{number}")
            meetings.add(session, sig.id, make_meeting())

    PeriodicJobs(database, lambda: now).run()

    with database.begin() as session:
        messages = []
        while message := outbox.claim(
            session, START - timedelta(days=14), timedelta(60), "w"
        ):
            messages.append((message.kind, message.recipient))
    assert sorted(messages) == [
        (MessageKind.MEETING_REMINDER, "C0"),
        (MessageKind.MEETING_REMINDER, "C1"),
    ]


@pytest.mark.slow
def test_groups_are_processed_in_batches(sqlite_database, clock):
    with sqlite_database.begin() as session:
        for number in range(GROUPS_PER_ROUND + 3):
            sig = sigs.add(
                session, Sig(name="Group", team_id=TEAM, channel_id=f"C{number}")
            )
            meetings.add(session, sig.id, make_meeting())
    jobs = PeriodicJobs(sqlite_database, clock)
    planned = []

    for _ in range(2):
        clock.advance(minutes=1)
        for task in jobs.due_tasks():
            task()
        with sqlite_database.read() as session:
            planned.append(len({*session.exec(select(OutboxRow.sig_id))}))

    assert planned == [GROUPS_PER_ROUND, GROUPS_PER_ROUND + 3]
