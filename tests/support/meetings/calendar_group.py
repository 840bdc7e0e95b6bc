"""A group for calendar tests: a meeting is announced, rescheduled and cancelled."""

from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.delivery import OutboxWorker
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Role
from bot.domain.group.models import Membership, Person, Sig
from bot.domain.meetings import Meeting, MeetingStatus, MinutesStatus
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.scheduling import agendas
from bot.services.scheduling import commands as scheduling_commands
from bot.services.scheduling import notifications as meeting_notifications
from bot.slack.workspaces import SingleWorkspace
from storage.group import members, sigs
from storage.meetings import calendars
from storage.meetings import records as meetings

from support.clocks import Clock
from support.factories import NOW
from support.groups import TEAM, add_caller

CHANNEL = "CSIG"
ZONE = "Europe/Brussels"


def in_days(days, *, clock=NOW):
    """Return a local time that many days from now."""
    day = (clock + timedelta(days=days)).date()
    return datetime(day.year, day.month, day.day, 14)  # noqa: DTZ001 - wall time


def make_meeting(local, **changes):
    values = {
        "number": 0,
        "title": "Monthly meeting",
        "starts_local": local,
        "zone": ZONE,
        "starts_at": local.replace(tzinfo=ZoneInfo(ZONE)).astimezone(UTC),
        "duration_minutes": 90,
        "mode": "online",
        "status": MeetingStatus.SCHEDULED,
        "minutes_status": MinutesStatus.NONE,
        "join_url": "https://meet.example.eu/room",
    }
    return Meeting(**(values | changes))


@dataclass
class CalendarGroup:
    """A stored group, with helpers for changing its meetings."""

    database: object
    clock: Clock
    sig: Sig

    def schedule(self, local=None, **changes):
        with self.database.begin() as session:
            work = UnitOfWork(session=session, sig=self.sig, now=self.clock())
            return scheduling_commands.create(
                work, make_meeting(local or in_days(10), **changes)
            )

    def move(self, meeting, local):
        starts_at = local.replace(tzinfo=ZoneInfo(ZONE)).astimezone(UTC)
        return self._change(
            meeting, MessageKind.MEETING_MOVED, starts_local=local, starts_at=starts_at
        )

    def cancel(self, meeting, reason="Strike"):
        return self._change(
            meeting,
            MessageKind.MEETING_CANCELLED,
            status=MeetingStatus.CANCELLED,
            cancelled_reason=reason,
        )

    def put_on_agenda(self, meeting, title, by="UCHAIR"):
        """Propose an agenda item; the chair's is accepted immediately."""
        role = Role.CHAIR if by == "UCHAIR" else Role.MEMBER
        values = {"kind": "discussion", "title": title, "minutes": "10"}
        agendas.propose(
            self.database,
            self.clock,
            caller=add_caller(self.database, self.sig, role, by),
            number=meeting.number,
            nonce=title,
            values=values,
        )

    def _change(self, meeting, kind, **changes):
        with self.database.begin() as session:
            stored = meetings.find(session, self.sig.id, meeting.number)
            new = replace(stored, sequence=stored.sequence + 1, **changes)
            saved = meetings.change(session, self.sig.id, new)
            work = UnitOfWork(session=session, sig=self.sig, now=self.clock())
            meeting_notifications.announce_change(work, saved, kind=kind)
        return saved

    def guest(self, email="guest@example.eu", **terms):
        """Add a guest who has an email address but no Slack account."""
        with self.database.begin() as session:
            person = members.add_person(session, Person(display_name="A hospital"))
            values = {"purpose": "Advice", "expires_on": None} | terms
            members.set_membership(
                session,
                Membership(
                    sig_id=self.sig.id,
                    person_id=person.id,
                    role=Role.EXTERNAL,
                    **values,
                ),
            )
            calendars.set_email(session, self.sig.id, person.id, email)
        return person


def make_calendar_group(database, clock):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Digital health"))
        sigs.bind(session, sig.id, team_id=TEAM, channel_id=CHANNEL)
    with database.read() as session:
        sig = sigs.get(session, sig.id)
    add_caller(database, sig, Role.CHAIR, "UCHAIR")
    add_caller(database, sig, Role.MEMBER, "UMEMBER")
    return CalendarGroup(database, clock, sig)


def make_worker(database, clock, client, carriers, name="first"):
    return OutboxWorker(
        db=database,
        clock=clock,
        workspaces=SingleWorkspace(client),
        worker=name,
        blocked={},
        carriers=carriers,
    )
