"""An upcoming meeting with an agenda item proposed by each member."""

from dataclasses import replace
from datetime import timedelta

from bot.domain.meetings import (
    AgendaItem,
    AgendaState,
    Meeting,
    MeetingStatus,
    MinutesStatus,
    Rsvp,
)
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.meetings import notifications as meeting_notifications
from storage import meetings
from storage.meetings import agendas, rsvps
from storage.meetings.rsvps import StoredRsvp

from support.factories import NOW


def seed_agenda(scene):
    """Schedule a meeting and have each member propose an item."""
    starts = NOW + timedelta(days=10)
    upcoming = Meeting(
        number=0,
        title=scene.say("Meeting to come"),
        starts_local=starts.replace(tzinfo=None),
        zone="UTC",
        starts_at=starts,
        duration_minutes=90,
        mode="online",
        status=MeetingStatus.SCHEDULED,
        minutes_status=MinutesStatus.NONE,
    )
    ids = scene.ids
    with scene.database.begin() as session:
        meeting = meetings.add(session, scene.sig.id, upcoming)
        ids.upcoming, ids.coming_id = meeting.number, meeting.id
        meeting_notifications.announce(
            UnitOfWork(session=session, sig=scene.sig, now=NOW), meeting
        )
        _add_rsvps(scene, session, meeting)
        ids.agenda_item = _add_agenda_item(
            scene, session, meeting, "Accepted", AgendaState.ACCEPTED
        )
        ids.agenda_item_of = {
            caller.person.user_id: _add_agenda_item(
                scene,
                session,
                meeting,
                "Proposed",
                AgendaState.PROPOSED,
                proposed_by=caller.person.id,
            )
            for caller in scene.callers.values()
        }


def _add_rsvps(scene, session, meeting):
    """Record a substitute for the member, and a guest as attending."""
    member = scene.callers["member"]
    reply = StoredRsvp(
        person_id=member.person.id,
        cluster_id=member.actor.cluster_id,
        answer=Rsvp.REPRESENTED,
        represented_by=scene.say("Our manager"),
    )
    rsvps.answer(session, meeting.id, reply)
    updated = replace(meeting, guests=(scene.say("Ministry"),))
    meetings.change(session, scene.sig.id, updated)


def _add_agenda_item(scene, session, meeting, title, state, **extra) -> int:
    item = AgendaItem(
        position=1,
        kind="discussion",
        title=scene.say(title),
        minutes=10,
        state=state,
        **extra,
    )
    return agendas.add(session, scene.sig.id, meeting, item=item).id
