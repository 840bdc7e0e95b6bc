"""Meeting helpers for tests, in memory or in a real database."""

from dataclasses import replace
from datetime import timedelta
from zoneinfo import ZoneInfo

from bot.domain.common.permissions import Role
from bot.domain.group.models import Membership
from bot.domain.meetings import (
    AgendaItem,
    AgendaState,
    Meeting,
    MeetingStatus,
    MinutesStatus,
)
from storage import scheduling as agendas
from storage.group import members, sigs
from storage.meetings import records as meetings

from support.factories import NOW
from support.groups import TEAM, assign_role, onboard

ZONE = "Europe/Brussels"


def make_meeting(starts_at=NOW + timedelta(days=10), **changes):
    """Return a meeting, by default ten days from now."""
    local = starts_at.astimezone(ZoneInfo(ZONE)).replace(tzinfo=None)
    values = {
        "id": 1,
        "number": 1,
        "title": "Monthly meeting",
        "starts_local": local,
        "zone": ZONE,
        "starts_at": starts_at,
        "duration_minutes": 90,
        "mode": "online",
        "status": MeetingStatus.SCHEDULED,
        "minutes_status": MinutesStatus.NONE,
    }
    return Meeting(**(values | changes))


def make_item(item_id, position=None, **changes):
    """Return an accepted ten-minute agenda item."""
    values = {
        "id": item_id,
        "position": item_id if position is None else position,
        "kind": "discussion",
        "title": f"Point {item_id}",
        "minutes": 10,
        "state": AgendaState.ACCEPTED,
    }
    return AgendaItem(**(values | changes))


def add_meeting(database, sig_id, *, now=NOW, days=10, **changes):
    """Store a meeting that many days from now; return it."""
    meeting = make_meeting(now + timedelta(days=days), **changes)
    with database.begin() as session:
        return meetings.add(session, sig_id, replace(meeting, id=0, number=0))


def change(database, sig_id, meeting, **changes):
    """Update a stored meeting."""
    with database.begin() as session:
        stored = meetings.find(session, sig_id, meeting.number)
        return meetings.change(session, sig_id, replace(stored, **changes))


def read(database, sig_id, meeting):
    """Load a meeting from the database."""
    with database.read() as session:
        return meetings.find(session, sig_id, meeting.number)


def add_items(database, sig_id, meeting, *titles, **changes):
    """Add items to a meeting's agenda and return them."""
    with database.begin() as session:
        last = len(meetings.find(session, sig_id, meeting.number).agenda)
        return [
            agendas.add(
                session,
                sig_id,
                meeting,
                item=make_item(0, last + offset, title=title, **changes),
            )
            for offset, title in enumerate(titles, start=1)
        ]


def load_group(database, channel, *, team=TEAM):
    with database.read() as session:
        return sigs.by_channel(session, team, channel)


def seat_members(database, channel):
    """Add a chair, two members of one cluster, one of another, and an observer."""
    assign_role(database, channel, "UCHAIR", Role.CHAIR)
    assign_role(database, channel, "UMEMBER", Role.MEMBER, "EE")
    assign_role(database, channel, "UOTHER", Role.ALTERNATE, "EE")
    assign_role(database, channel, "UTHIRD", Role.MEMBER, "DK")
    assign_role(database, channel, "UWATCH", Role.OBSERVER)
    return load_group(database, channel)


def invite_guest(database, channel, user_id, *, team=TEAM, **terms):
    """Invite a guest to some or all meetings."""
    onboard(database, channel, user_id, team=team)
    sig = load_group(database, channel, team=team)
    with database.begin() as session:
        person = members.find_person(session, team, user_id)
        membership = Membership(
            sig_id=sig.id, person_id=person.id, role=Role.EXTERNAL, **terms
        )
        members.set_membership(session, membership)
