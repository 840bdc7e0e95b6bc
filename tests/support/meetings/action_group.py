"""A small group with action items, for tests of use cases."""

from datetime import timedelta

from sqlmodel import select

from bot.domain.actions import ActionItem
from storage.actions import records as actions
from storage.common import outbox
from storage.group import members, sigs
from storage.group.directory import directory
from storage.tables import OutboxRow

from support.factories import NOW
from support.groups import TEAM
from support.meetings.live_meeting import make_meeting_group

TODAY = NOW.date()


def days(count):
    """Return the date that many days from now."""
    return TODAY + timedelta(days=count)


class ActionFixture:
    """A group with a meeting, and helpers for its action items."""

    def __init__(self, database):
        self.meeting = make_meeting_group(database)
        self.database = database
        self.sig = self.meeting.sig

    def do(self, use_case, name, **arguments):
        return self.meeting.do(use_case, name, **arguments)

    def key(self, name):
        with self.database.read() as session:
            parties = directory(session, self.sig.id)
        return parties.people[self.meeting.people[name].person.id]

    def add(self, title="Send the figures", owner="member", *, source=None, **changes):
        """Store an action item; its owner is a person, a cluster's key or None."""
        is_person = owner in self.meeting.people
        action = ActionItem(
            number=0,
            title=title,
            owner=self.key(owner) if is_person else owner,
            **changes,
        )
        with self.database.begin() as session:
            return actions.add(session, self.sig.id, action, source=source)

    def read(self, number=1):
        with self.database.read() as session:
            return actions.find(session, self.sig.id, number)

    def notifications(self, kind=None):
        """Return the queued notifications as key verbs and recipient accounts."""
        with self.database.read() as session:
            rows = session.exec(select(OutboxRow).order_by(OutboxRow.id)).all()
            return [
                (row.key.split(":")[2], row.recipient)
                for row in rows
                if row.kind == (kind or "action_changed")
            ]

    def messages(self, kind):
        with self.database.read() as session:
            keys = session.exec(
                select(OutboxRow.key).where(OutboxRow.kind == kind)
            ).all()
            return [outbox.by_key(session, key) for key in keys]


def make_action_fixture(database):
    """Store a group with a chair, an editor, members of two clusters and a guest."""
    return ActionFixture(database)


def add_many_actions(convenor, user_id, count, *, channel="CSIG"):
    """Assign many action items to one person, some of them overdue."""
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, channel)
        person = members.find_person(session, TEAM, user_id)
        owner = directory(session, sig.id).people[person.id]
        actions.save(
            session,
            sig.id,
            [
                ActionItem(
                    number=number,
                    title=f"Thing {number}",
                    owner=owner,
                    due_on=days(number - 50),
                )
                for number in range(1, count + 1)
            ],
        )
