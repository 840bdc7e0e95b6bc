"""The steps of a tick before delivery; one failure does not block the others."""

from datetime import UTC, datetime, timedelta

from sqlmodel import select

from bot.delivery import BackgroundWorker
from bot.domain.common.errors import NotSavedError
from bot.domain.common.outbox import MessageKind
from bot.domain.group.models import Sig
from bot.jobs.periodic import GROUPS_PER_ROUND, PeriodicJobs
from storage import meetings
from storage.common import outbox
from storage.group import sigs
from storage.tables import OutboxRow

from support.factories_meetings import a_meeting
from support.groups import TEAM

START = a_meeting().starts_at


def done(courier):
    """Wait until the courier has done what it was asked to do."""
    courier._pool.submit(lambda: None).result()


def test_only_a_tick_plans_and_every_wake_delivers():
    seen = []
    courier = BackgroundWorker(
        lambda: seen.append("deliver"), lambda: [lambda: seen.append("plan")]
    )

    courier.wake()
    done(courier)
    courier.tick()
    done(courier)
    courier.close()

    assert seen == ["deliver", "plan", "deliver"]


def test_what_fails_hinders_nothing_else():
    seen = []

    def fail():
        seen.append("failed")
        raise ValueError("a mistake of ours")

    def busy():
        raise NotSavedError("busy")

    courier = BackgroundWorker(
        lambda: seen.append("deliver"), lambda: [fail, busy, lambda: seen.append("on")]
    )
    courier.tick()
    done(courier)
    courier.close()

    assert seen == ["failed", "on", "deliver"]


def test_upkeep_waits_a_while_but_not_when_the_clock_was_set_back(sqlite_database):
    moments = [START, START + timedelta(seconds=29), START - timedelta(hours=1)]
    clock = iter(moments)
    upkeep = PeriodicJobs(sqlite_database, lambda: next(clock))

    counted = [len(list(upkeep.when_due())) for _ in moments]

    assert [bool(each) for each in counted] == [True, False, True]


def test_upkeep_plans_for_every_group(database):
    now = datetime(2026, 11, 1, tzinfo=UTC)
    for number in range(2):
        with database.begin() as session:
            sig = sigs.add(session, Sig(name=f"Group {number}"))
            sigs.bind(session, sig.id, team_id=TEAM, channel_id=f"C{number}")
            meetings.add(session, sig.id, a_meeting())

    PeriodicJobs(database, lambda: now).run()

    with database.begin() as session:
        found = []
        while message := outbox.claim(
            session, START - timedelta(days=14), timedelta(60), "w"
        ):
            found.append((message.kind, message.recipient))
    assert sorted(found) == [
        (MessageKind.MEETING_REMINDER, "C0"),
        (MessageKind.MEETING_REMINDER, "C1"),
    ]


def test_many_groups_take_turns_and_none_is_left_out(sqlite_database, clock):
    with sqlite_database.begin() as session:
        for number in range(GROUPS_PER_ROUND + 3):
            sig = sigs.add(
                session, Sig(name="Group", team_id=TEAM, channel_id=f"C{number}")
            )
            meetings.add(session, sig.id, a_meeting())
    upkeep, planned = PeriodicJobs(sqlite_database, clock), []

    for _ in range(2):
        clock.later(minutes=1)
        for work in upkeep.when_due():
            work()
        with sqlite_database.read() as session:
            planned.append(len({*session.exec(select(OutboxRow.sig_id))}))

    assert planned == [GROUPS_PER_ROUND, GROUPS_PER_ROUND + 3]
