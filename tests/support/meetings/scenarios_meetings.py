"""Helpers for scenario tests of meetings."""

from dataclasses import replace

from bot.domain.common.permissions import Role
from bot.domain.group.models import Membership
from bot.domain.meetings import (
    AgendaItem,
    Attendance,
    Meeting,
    MeetingStatus,
    MinutesStatus,
)
from storage.group import clusters, members, sigs
from storage.meetings import records as meetings

from support.factories_matching import add_two_clusters
from support.groups import TEAM
from support.slack.forms import messages_with

CHANNEL = "CSIG"


def add_meeting_now(database, sig_id, now, **changes):
    """Store a meeting that starts now, with two agenda items."""
    values = {
        "number": 0,
        "title": "Licence and figures",
        "starts_local": now.replace(tzinfo=None, second=0, microsecond=0),
        "zone": "UTC",
        "starts_at": now.replace(second=0, microsecond=0),
        "duration_minutes": 90,
        "mode": "online",
        "status": MeetingStatus.SCHEDULED,
        "minutes_status": MinutesStatus.NONE,
    }
    with database.begin() as session:
        meeting = meetings.add(session, sig_id, Meeting(**(values | changes)))
        agenda = tuple(
            AgendaItem(position=position, kind="discussion", title=title, minutes=20)
            for position, title in enumerate(("Licence", "Figures"), 1)
        )
        meetings.save(session, sig_id, [replace(meeting, agenda=agenda)])
        return meetings.find(session, sig_id, meeting.number)


def seed_meeting(slack, convenor):
    """Schedule a meeting; return a member of each of two clusters and the chair."""
    db = convenor.deps.db
    with db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        cluster_ids = add_two_clusters(session, sig.id)
        for user, cluster_id in zip(("UMEMBER", "UOTHER"), cluster_ids, strict=True):
            person = members.find_person(session, TEAM, user)
            membership = Membership(
                sig_id=sig.id,
                person_id=person.id,
                role=Role.MEMBER,
                cluster_id=cluster_id,
            )
            members.set_membership(session, membership)
    meeting = add_meeting_now(db, sig.id, convenor.deps.clock())
    people = (slack.person(user) for user in ("UMEMBER", "UOTHER", "UCHAIR"))
    return (*people, meeting)


def mark_present(convenor, meeting, *, count=2):
    """Mark the group's first clusters as present."""
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        keys = [c.key for c in clusters.active(session, sig.id)]
        stored = meetings.find(session, sig.id, meeting.number)
        present = Attendance(present=tuple(keys[:count]))
        meetings.save(session, sig.id, [replace(stored, attendance=present)])


def run_command(slack, person, command, text, words):
    """Run a command and return the private reply that contains these words."""
    before = len(messages_with(person, CHANNEL, words))
    assert person.command(command, text, channel=CHANNEL).ok
    slack.wait_until(lambda: len(messages_with(person, CHANNEL, words)) > before)
    return messages_with(person, CHANNEL, words)[-1]


def in_channel(person, words):
    """Return the public messages in the channel or one of its threads."""
    return [
        message
        for message in person.messages(CHANNEL)
        if not message.ephemeral and words in str(message.blocks) + message.text
    ]


def posted(slack, person, words):
    """Wait for a public message and return it."""
    slack.wait_until(lambda: in_channel(person, words))
    return in_channel(person, words)[-1]


def set_attendance(group, count, *, percent=50):
    """Record attendance and the quorum percentage."""
    with group.database.begin() as session:
        sig = replace(sigs.get(session, group.sig.id), quorum_percent=percent)
        sig = sigs.save(session, sig)
        keys = [c.key for c in clusters.active(session, sig.id)][:count]
        stored = meetings.find(session, sig.id, group.number)
        present = Attendance(present=tuple(keys))
        meetings.save(session, sig.id, [replace(stored, attendance=present)])
    for name, caller in group.people.items():
        group.people[name] = replace(caller, sig=sig)
