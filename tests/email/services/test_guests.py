"""Guests without Slack are invited by email, once, by authorised members."""

from datetime import timedelta

import pytest
from sqlmodel import select

from bot.domain.common.errors import InvalidInputError, NotAllowedError, NotFoundError
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Role
from bot.domain.meetings import MeetingStatus
from bot.domain.meetings.calendars import parse_email_address
from bot.services.meetings import calendars, guests
from storage.common import outbox
from storage.tables import MembershipRow, OutboxRow

from support.groups import add_caller, ensure_cluster
from support.meetings.calendar_group import Clock, in_days, make_calendar_group

pytestmark = pytest.mark.extended

EMAIL = "pharmacy@hospital.example"


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def group(database, clock):
    return make_calendar_group(database, clock)


@pytest.fixture
def clusters(group, database):
    return [ensure_cluster(database, group.sig.id, country) for country in ("EE", "PT")]


@pytest.fixture
def sponsor(group, database, clusters):
    return add_caller(
        database, group.sig, Role.MEMBER, "UMEMBER", cluster_id=clusters[0]
    )


@pytest.fixture
def other(group, database, clusters):
    return add_caller(
        database, group.sig, Role.MEMBER, "UOTHER", cluster_id=clusters[1]
    )


def form_values(clusters, clock, **changes):
    return {
        "email": EMAIL,
        "name": "Head of the hospital pharmacy",
        "organisation": "County hospital",
        "sponsor": str(clusters[0]),
        "purpose": "Advice on medicines",
        "expires_on": (clock().date() + timedelta(days=90)).isoformat(),
        "meetings": None,
    } | changes


def invite(group, caller, clusters, **changes):
    values = form_values(clusters, group.clock, **changes)
    return guests.invite(group.database, group.clock, caller=caller, values=values)


def queued_emails(group):
    """Return the meeting id, state and due time of each queued email."""
    with group.database.read() as session:
        query = select(OutboxRow).where(
            OutboxRow.kind == MessageKind.MEETING_MAIL.value
        )
        rows = session.exec(query.order_by(OutboxRow.id))
        return [(row.object_id, row.state, row.due_at) for row in rows]


def test_new_guest_is_invited_to_announced_and_later_meetings(group, sponsor, clusters):
    now = group.clock()
    soon = group.schedule(in_days(5))
    far = group.schedule(in_days(90))
    cancelled = group.schedule(in_days(6))
    group.cancel(cancelled)

    invite(group, sponsor, clusters)
    later = group.schedule(in_days(7))

    due = {meeting: due for meeting, _, due in queued_emails(group)}
    assert due[soon.id] == due[far.id] == now
    assert due[later.id] == now
    assert all(state is MessageState.PENDING for _, state, _ in queued_emails(group))


def test_repeated_invitation_updates_guest_without_new_email(group, sponsor, clusters):
    group.schedule()
    first = invite(group, sponsor, clusters)

    second = invite(group, sponsor, clusters, email=EMAIL.upper(), purpose="Other")

    assert second.person_id == first.person_id
    assert len(queued_emails(group)) == 1
    (guest,) = guests.list_guests(group.database, group.clock, caller=sponsor).guests
    assert guest.purpose == "Other"


def test_only_sponsor_and_leaders_see_guest_address(
    group, sponsor, other, clusters, database
):
    chair = add_caller(database, group.sig, Role.CHAIR, "UCHAIR")
    invite(group, sponsor, clusters)

    assert guests.list_guests(database, group.clock, caller=other).guests == ()
    for caller in (sponsor, chair):
        (guest,) = guests.list_guests(database, group.clock, caller=caller).guests
        assert guest.email == EMAIL


def test_other_cluster_cannot_change_or_end_invitation(
    group, sponsor, other, clusters, database
):
    guest = invite(group, sponsor, clusters)

    with pytest.raises(NotAllowedError):
        invite(group, other, clusters, sponsor=str(clusters[1]))
    with pytest.raises(NotAllowedError):
        guests.end(database, group.clock, caller=other, person_id=guest.person_id)

    assert guests.list_guests(database, group.clock, caller=sponsor).guests


def test_ended_invitation_deletes_address_and_stops_emails(
    group, sponsor, clusters, database
):
    meeting = group.schedule()
    guest = invite(group, sponsor, clusters)
    guests.end(database, group.clock, caller=sponsor, person_id=guest.person_id)

    with database.read() as session:
        rows = list(session.exec(select(MembershipRow)))
        key = f"meeting:{meeting.id}:mail:0:{guest.person_id}"
        message = outbox.by_key(session, key)
    content = calendars.load_email(database, message, now=group.clock())

    assert EMAIL not in repr(rows)
    assert content is None
    assert guests.list_guests(database, group.clock, caller=sponsor).guests == ()
    with pytest.raises(NotFoundError):
        guests.end(database, group.clock, caller=sponsor, person_id=guest.person_id)


def test_reinvited_guest_gets_missed_invitations(group, sponsor, clusters, database):
    meeting = group.schedule(in_days(20))
    invite(group, sponsor, clusters, meetings="M-99")
    assert queued_emails(group) == []

    invite(group, sponsor, clusters)
    with database.begin() as session:
        for row in session.exec(select(OutboxRow)):
            row.state = MessageState.CANCELLED
    invite(group, sponsor, clusters)

    assert [(m, state) for m, state, _ in queued_emails(group)] == [
        (meeting.id, MessageState.PENDING)
    ]
    assert meeting.status is MeetingStatus.SCHEDULED


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("email", ""),
        ("email", "nobody"),
        ("email", "a@b"),
        ("email", "a@b.eu\r\nBcc: c@d.eu"),
        ("email", "a b@c.eu"),
        ("email", "<a@b.eu>, <c@d.eu>"),
        ("email", "a@b.eu, c@d.eu"),
        ("email", "é@b.eu"),
        ("email", ".a@b.eu"),
        ("email", "a..b@c.eu"),
        ("email", "a@-b.eu"),
        ("email", "a" * 65 + "@b.eu"),
        ("name", " "),
        ("organisation", ""),
        ("purpose", ""),
        ("expires_on", "2020-01-01"),
        ("expires_on", "2099-01-01"),
        ("sponsor", "999"),
        ("meetings", "all of them"),
    ],
)
def test_invalid_field_is_reported(group, sponsor, clusters, field, value):
    with pytest.raises(InvalidInputError) as caught:
        invite(group, sponsor, clusters, **{field: value})

    assert list(caught.value.fields) == [field]
    assert queued_emails(group) == []


@pytest.mark.parametrize(
    "address", ["a@b.eu", "first.last+tag@sub.hospital.example", "o'neil@x-y.ie"]
)
def test_common_addresses_are_accepted(address):
    assert parse_email_address(f" {address} ") == address


def test_inviter_is_warned_a_week_before_access_ends(group, sponsor, clusters):
    guest = invite(group, sponsor, clusters)

    with group.database.read() as session:
        kind = MessageKind.EXTERNAL_ENDING.value
        warning = session.exec(select(OutboxRow).where(OutboxRow.kind == kind)).one()
        assert warning.recipient == "UMEMBER"
        assert warning.due_at.date() == guest.expires_on - timedelta(days=7)
