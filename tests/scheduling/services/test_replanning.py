"""Reminder planning under any sequence of meeting changes and planner runs."""

import shutil
from dataclasses import replace
from datetime import timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from sqlmodel import select

from bot.domain.common.outbox import MessageState
from bot.domain.group.models import Sig
from bot.domain.meetings import MeetingStatus, reminders
from bot.domain.meetings.reminders import DEFAULT_LEAD_TIMES, ReminderMeeting
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.meetings import reminders as meeting_reminders
from storage.common import outbox
from storage.common.database import open_database
from storage.group import sigs
from storage.meetings import records as meetings
from storage.tables import OutboxRow

from support.groups import TEAM
from support.meetings.factories_meetings import make_meeting

LEASE = timedelta(seconds=60)
STEPS = st.lists(
    st.one_of(
        st.tuples(st.just("move"), st.integers(-20, 30)),
        st.tuples(st.just("pass"), st.integers(0, 12)),
        st.tuples(st.just("back"), st.integers(0, 2)),
        st.sampled_from([("cancel", 0), ("reopen", 0), ("hold", 0), ("send", 0)]),
        st.sampled_from([("plan", 0), ("restart", 0)]),
    ),
    max_size=14,
)


class Simulation:
    """Applies generated steps to one meeting. Times are in days."""

    def __init__(self, database):
        self.database = database
        self.now = make_meeting().starts_at - timedelta(days=20, hours=1)
        self.sent_keys = []
        with database.begin() as session:
            self.sig = sigs.add(session, Sig(name="Group"))
            self.sig = sigs.bind(session, self.sig.id, team_id=TEAM, channel_id="CSIG")
            self.meeting = meetings.add(session, self.sig.id, make_meeting())
            self.replan(session)

    def replan(self, session):
        numbers = [self.meeting.number]
        meeting_reminders.replan(
            UnitOfWork(session=session, sig=self.sig, now=self.now), numbers
        )

    def change(self, **changes):
        with self.database.begin() as session:
            changed = replace(self.meeting, **changes)
            self.meeting = meetings.change(session, self.sig.id, changed)
            self.replan(session)

    def do(self, step, days):
        later = timedelta(days=days)
        match step:
            case "move":
                self.change(
                    starts_local=self.meeting.starts_local + later,
                    starts_at=self.meeting.starts_at + later,
                )
            case "pass":
                self.now += later
            case "back":
                self.now -= timedelta(hours=days)
            case "cancel":
                self.change(status=MeetingStatus.CANCELLED)
            case "reopen":
                self.change(status=MeetingStatus.SCHEDULED)
            case "hold":
                self.change(status=MeetingStatus.HELD)
            case "send":
                self.send()
            case _:
                meeting_reminders.plan_all(self.database, lambda: self.now)

    def send(self):
        """Load the due messages and confirm or finish them, as the worker does."""
        while True:
            with self.database.begin() as session:
                message = outbox.claim(session, self.now, LEASE, "w")
            if message is None:
                return
            reminder = meeting_reminders.load_reminder(self.database, message)
            if reminder is not None:
                assert reminder.meeting.starts_at == self.meeting.starts_at
                assert reminder.meeting.status is MeetingStatus.SCHEDULED
                self.sent_keys.append(message.key)
            with self.database.begin() as session:
                if reminder is None or message.not_after < self.now:
                    state = MessageState.CANCELLED if reminder is None else None
                    state = state or MessageState.MISSED
                    outbox.finish(session, message, state=state, worker="w", reason="x")
                else:
                    outbox.confirm(
                        session,
                        message,
                        worker="w",
                        ts="1",
                        channel_id="C",
                        now=self.now,
                    )

    def rows(self):
        with self.database.read() as session:
            rows = session.exec(select(OutboxRow).order_by(OutboxRow.id))
            return [(row.key, row.state, row.due_at, row.not_after) for row in rows]

    def wanted(self):
        meeting = ReminderMeeting(
            id=self.meeting.id,
            number=self.meeting.number,
            starts_at=self.meeting.starts_at,
            ends_at=self.meeting.ends_at,
            status=self.meeting.status,
            minutes_status=self.meeting.minutes_status,
            ladder=DEFAULT_LEAD_TIMES,
        )
        return {due.key: due for due in reminders.plan_reminders(meeting)}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp("stories")


@pytest.mark.slow
@settings(max_examples=25)
@given(steps=STEPS)
def test_planning_is_idempotent_after_any_steps(steps, migrated_sqlite, folder):
    path = shutil.copy(migrated_sqlite, folder / "story.db")
    database = open_database(f"sqlite:///{path}")
    run = Simulation(database)
    for step in steps:
        run.do(*step)
    with database.begin() as session:
        run.replan(session)
    before = run.rows()

    for _ in range(2):
        meeting_reminders.plan_all(database, lambda: run.now)
    after = run.rows()
    wanted = run.wanted()
    database.close()

    assert after == before
    assert len(run.sent_keys) == len(set(run.sent_keys))
    pending = {key: due for key, state, due, _ in after if state == "pending"}
    assert set(pending) <= set(wanted)
    ended = {key for key, state, *_ in after if state in {"sent", "missed"}}
    future = {key for key, due in wanted.items() if due.due_at > run.now}
    assert future - ended <= set(pending)
    assert all(pending[key] == wanted[key].due_at for key in pending)
