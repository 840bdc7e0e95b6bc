"""Fixtures: a group of two clusters that runs a date poll."""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta

import pytest

from bot.domain.common.outbox import OutboxMessage
from bot.domain.common.permissions import Role
from bot.services.group.members import Caller
from bot.services.polls import commands as polls
from bot.services.polls import notifications as poll_notifications
from storage import polls as poll_rows
from storage.common import outbox
from storage.group import members, sigs
from storage.tables import OutboxRow

from support.people import Group

FORM = {
    "title": "Kick-off",
    "minutes": "60",
    "mode": "online",
    "join_url": "https://example.org/room",
    "zone": "Europe/Brussels",
    "deadline_day": "2026-11-30",
    "deadline_time": "17:00",
    "day_1": "2026-12-07",
    "time_1": "10:00",
    "day_2": "2026-12-08",
    "time_2": "14:00",
}


@dataclass
class PollFixture:
    """A group and its members, with helpers for poll operations."""

    group: Group
    chair: Caller
    member: Caller
    other: Caller

    @property
    def database(self):
        return self.group.database

    @property
    def now(self) -> datetime:
        return self.group.clock.moment

    def wait(self, **length):
        self.group.clock.moment += timedelta(**length)

    def open(self, nonce="n", **changes):
        return self.do(polls.open_poll, self.chair, nonce=nonce, values=FORM | changes)

    def do(self, use_case, caller, **arguments):
        return self.group.do(use_case, caller, **arguments)

    def answer(self, caller, poll, *choices, zone="Europe/Brussels"):
        slots = self.poll(poll).slots
        answers = {
            slot.id: word for slot, word in zip(slots, choices, strict=False) if word
        }
        return self.do(
            polls.answer, caller, poll_id=poll.id, zone=zone, answers=answers
        ).is_saved

    def decide(self, caller, poll, position=1):
        slot = self.poll(poll).slots[position - 1]
        return self.do(polls.decide, caller, poll_id=poll.id, slot_id=slot.id)

    def change(self, use_case, poll, caller=None, version=None, **values):
        return self.do(
            use_case,
            caller or self.chair,
            poll_id=poll.id,
            version=version or self.poll(poll).version,
            values=values,
        )

    def poll(self, poll):
        with self.database.read() as session:
            return poll_rows.get(session, self.group.sig.id, poll.id)

    def view(self, poll, caller=None):
        return self.do(polls.get_poll, caller or self.chair, poll_id=poll.id)

    def rows(self, kind, state=None) -> list[OutboxRow]:
        rows = self.group.messages(kind.value)
        return [row for row in rows if state in (None, row.state)]

    def message(self, kind, user=None) -> OutboxMessage:
        """Return the latest message of a kind, optionally for one recipient."""
        rows = [r for r in self.rows(kind) if user in (None, r.recipient)]
        with self.database.read() as session:
            return outbox.by_key(session, rows[-1].key)

    def set_zone(self, caller, zone):
        with self.database.begin() as session:
            members.save_person(session, replace(caller.person, zone=zone))

    def load(self, kind, user=None):
        return poll_notifications.load_poll(self.database, self.message(kind, user))


@pytest.fixture
def env(database) -> PollFixture:
    group = Group(database)
    with database.begin() as session:
        sig = sigs.get(session, group.sig.id)
        group.sig = sigs.save(session, replace(sig, quiet_from=sig.quiet_until))
    return PollFixture(
        group=group,
        chair=group.add(Role.CHAIR, "UCHAIR"),
        member=group.add(Role.MEMBER, "UONE", group.estonia),
        other=group.add(Role.MEMBER, "UOTHER", group.latvia),
    )
