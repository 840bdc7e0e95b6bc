"""RSVPs on both databases: one vote per cluster, and isolation between groups."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import pytest
from sqlmodel import select

from bot.domain.common.errors import (
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.domain.group.successions import SuccessionKind, SuccessionPlan
from bot.domain.meetings import Attendance, MeetingStatus, Rsvp
from bot.features import RENDERERS, UPDATES
from bot.services import mergers
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.meetings import notifications as meeting_notifications
from bot.services.meetings import quorum_count, rsvps
from storage.common import outbox
from storage.group import sigs
from storage.meetings import attendance as attendance_rows
from storage.tables import OutboxRow, RsvpRow

from support.factories import NOW
from support.groups import TEAM, a_caller, a_cluster, remove_membership
from support.meeting_group import change, plan, read


def clock():
    return NOW


def later():
    return NOW + timedelta(days=10, minutes=1)


@pytest.fixture
def sig(database):
    return a_group(database, "CSIG")


@pytest.fixture
def meeting(database, sig):
    return plan(database, sig.id)


def a_group(database, channel, name="Group"):
    with database.begin() as session:
        made = sigs.add(session, Sig(name=name, zone="Europe/Brussels"))
        return sigs.bind(session, made.id, team_id=TEAM, channel_id=channel)


def somebody(database, sig, user, country, role=Role.MEMBER):
    cluster_id = a_cluster(database, sig.id, country)
    return a_caller(database, sig, role, user, cluster_id=cluster_id)


def say(database, caller, meeting, said, at=clock, **more):
    return rsvps.answer(
        database, at, caller=caller, meeting_id=meeting.id, said=said, **more
    )


def expected(database, sig, meeting):
    with database.read() as session:
        work = UnitOfWork(session=session, sig=sigs.get(session, sig.id), now=NOW)
        found = rsvps.forecast_of(work, meeting)
    return len(found.coming), len(found.maybe), len(found.declined), found.needed


def test_one_voice_per_cluster_also_after_a_merger(database, sig, meeting):
    first = somebody(database, sig, "U1", "EE")
    second = somebody(database, sig, "U2", "DK")
    somebody(database, sig, "U3", "PT")
    say(database, first, meeting, Rsvp.YES)
    say(database, second, meeting, Rsvp.YES)
    assert expected(database, sig, meeting) == (2, 0, 0, 2)

    chair = a_caller(database, sig, Role.CHAIR, "UCHAIR")
    merger = SuccessionPlan(
        kind=SuccessionKind.MERGER,
        predecessors=(first.actor.cluster_id, second.actor.cluster_id),
        new=("Cluster of the north",),
        country="DK",
        effective_on=NOW.date(),
    )
    agreed = mergers.preview(database, clock, caller=chair, plan=merger)
    mergers.commit(
        database, clock, caller=chair, nonce="n", plan=merger, digest=agreed.digest
    )

    assert expected(database, sig, meeting) == (1, 0, 0, 1)


def test_only_those_who_speak_for_a_cluster_count(database, sig, meeting):
    watcher = somebody(database, sig, "U1", "EE", Role.OBSERVER)
    secretary = somebody(database, sig, "U2", "EE", Role.SECRETARIAT)
    for who in (watcher, secretary):
        found = say(database, who, meeting, Rsvp.YES)

    assert expected(database, sig, meeting) == (0, 0, 0, 1)
    assert found.others == 2


def test_somebody_who_left_is_not_expected_any_more(database, sig, meeting):
    gone = somebody(database, sig, "U1", "EE")
    say(database, gone, meeting, Rsvp.YES)
    assert expected(database, sig, meeting)[0] == 1
    with database.begin() as session:
        remove_membership(session, sig.id, gone.person.id)

    assert expected(database, sig, meeting)[0] == 0


def test_a_meeting_of_another_group_cannot_be_answered(database, sig, meeting):
    other = a_group(database, "COTHER", "Other")
    stranger = somebody(database, other, "U1", "EE")

    with pytest.raises(NotFoundError):
        say(database, stranger, meeting, Rsvp.YES)
    with pytest.raises(NotFoundError):
        rsvps.list_replies(database, clock, caller=stranger, meeting_id=meeting.id)


def test_nobody_answers_after_it_began(database, sig, meeting):
    member = somebody(database, sig, "U1", "EE")
    say(database, member, meeting, Rsvp.YES)

    with pytest.raises(
        InvalidTransitionError,
        match="M-1 has already started, so you can't change your reply",
    ):
        say(database, member, meeting, Rsvp.NO, at=later)
    assert expected(database, sig, meeting)[0] == 1


def test_the_list_by_person_is_for_members(database, sig, meeting):
    guest = a_caller(database, sig, Role.EXTERNAL, "UEXT", meetings=(meeting.number,))
    member = somebody(database, sig, "U1", "EE")
    say(database, member, meeting, Rsvp.REPRESENTED, represented_by="Our manager")

    with pytest.raises(
        NotAllowedError,
        match="Only members of the group can see who is attending a meeting",
    ):
        rsvps.list_replies(database, clock, caller=guest, meeting_id=meeting.id)
    found = rsvps.get_replies(database, clock, caller=guest, text="")
    assert (found.guests, found.names) == ((), {})
    seen = rsvps.list_replies(database, clock, caller=member, meeting_id=meeting.id)
    assert [each.represented_by for each in seen.guests] == ["Our manager"]


def test_many_answers_at_once_leave_one_of_each_person(database, sig, meeting):
    people = [somebody(database, sig, f"U{n}", "EE") for n in range(4)]

    def run(turn):
        answer = (Rsvp.YES, Rsvp.NO)[turn % 2]
        say(database, people[turn % 4], meeting, answer)

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(run, range(12)))

    with database.read() as session:
        assert len(session.exec(select(RsvpRow)).all()) == 4


def test_attendance_is_counted_by_cluster_and_by_nothing_else(database, sig, meeting):
    member = somebody(database, sig, "U1", "EE")
    somebody(database, sig, "U2", "DK")
    say(database, member, meeting, Rsvp.YES)
    change(database, sig.id, meeting, status=MeetingStatus.HELD)

    def count():
        with database.read() as session:
            work = UnitOfWork(session=session, sig=sigs.get(session, sig.id), now=NOW)
            return quorum_count(
                work, read(database, sig.id, meeting).attendance.present
            )

    assert not count().is_met
    with database.begin() as session:
        there = Attendance(present=("cl-dk",), absent=("cl-ee",))
        attendance_rows.save(session, sig.id, meeting.id, there)
    assert count().is_met
    assert count().present == {"cl-dk"}


def test_the_announcement_is_brought_up_to_date(database, sig, meeting):
    with database.begin() as session:
        meeting_notifications.announce(
            UnitOfWork(session=session, sig=sig, now=NOW), meeting
        )
        is_card = OutboxRow.kind == MessageKind.MEETING_ANNOUNCED
        row = session.exec(select(OutboxRow).where(is_card)).one()
        key = row.key
        row.state, row.ts, row.channel_id = MessageState.SENT, "1.1", "CSIG"
    member = somebody(database, sig, "U1", "EE")
    for said in (Rsvp.NO, Rsvp.YES):
        say(database, member, meeting, said)

    with database.read() as session:
        is_refresh = OutboxRow.kind == MessageKind.MEETING_ANSWERS
        query = select(OutboxRow.key).where(is_refresh)
        (refresh,) = session.exec(query)
        message = outbox.by_key(session, refresh)
    assert (message.kind, message.recipient) == (MessageKind.MEETING_ANSWERS, "CSIG")
    assert NOW < message.due_at <= NOW + timedelta(seconds=20)
    earlier = UPDATES[message.kind](database, message)
    assert earlier.key == key
    post = RENDERERS[message.kind](database, message)
    assert post == RENDERERS[earlier.kind](database, earlier)
    assert "rsvp_yes" in str(post.content())
    change(database, sig.id, meeting, status=MeetingStatus.CANCELLED)
    assert RENDERERS[message.kind](database, message) is None
