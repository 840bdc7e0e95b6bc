"""Calendar files parsed by a second, independent library."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest
import vobject

from bot.domain.group.models import Sig
from bot.domain.meetings import MeetingStatus
from bot.domain.meetings.calendars import Calendar, Invitation
from templates.meetings.invitations import feed, ics_file

from support.meetings.calendar_client import instants
from support.meetings.calendar_group import make_meeting

pytestmark = pytest.mark.extended

NOW = datetime(2026, 1, 5, 9, 30, 15, tzinfo=UTC)
SIG = Sig(id=7, team_id="T1", name="Υγεία; здоровье, 🎉")
ZONES = ("Europe/Brussels", "Europe/Dublin", "America/New_York", "Asia/Kolkata", "UTC")


def entry(zone, attendee="", **changes):
    local = datetime(2026, 7, 7, 14)  # noqa: DTZ001 - wall time
    changes["starts_at"] = local.replace(tzinfo=ZoneInfo(zone)).astimezone(UTC)
    meeting = make_meeting(local, id=3, zone=zone, title="Ω, é; 界\n🎉" * 20, **changes)
    return Invitation(
        meeting=meeting,
        sig=SIG,
        uid=f"{zone}@example.eu",
        created_at=NOW,
        changed_at=NOW,
        attendee=attendee,
    )


def read(data):
    calendar = vobject.readOne(data.decode())
    calendar.validate(raiseException=True)
    return calendar


@pytest.mark.parametrize("attendee", ["", "guest@example.eu"])
@pytest.mark.parametrize("status", ["scheduled", "cancelled"])
@pytest.mark.parametrize("zone", ZONES)
def test_vobject_agrees_on_invitation(zone, status, attendee):
    invitation = entry(zone, attendee, status=MeetingStatus(status), sequence=1)

    data = ics_file(invitation)

    calendar = read(data)
    event = calendar.vevent
    moments = [e.value.astimezone(UTC) for e in (event.dtstart, event.dtend)]
    assert [tuple(moments)] == instants(data)
    assert event.summary.value == " ".join(invitation.meeting.title.split())
    assert calendar.method.value == invitation.method
    assert int(event.sequence.value) == invitation.sequence
    assert len(event.contents.get("attendee", ())) == bool(attendee)


def test_vobject_agrees_on_feed():
    data = feed(Calendar(sig=SIG, entries=tuple(map(entry, ZONES))))

    begins = [e.dtstart.value.astimezone(UTC) for e in read(data).vevent_list]
    assert sorted(begins) == [begin for begin, _ in instants(data)]
