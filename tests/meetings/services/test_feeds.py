"""Personal calendar feeds: content, access and expiry."""

import hashlib
from datetime import timedelta

import pytest
from sqlmodel import select

from bot.domain.common.clock import system_clock
from bot.domain.common.errors import StaleVersionError
from bot.domain.common.permissions import Role
from bot.services.meetings import feeds
from storage.tables import AuditEventRow, CalendarFeedRow, MeetingRow
from templates.meetings.invitations import feed

from support.groups import add_caller, import_sample_group, remove_membership
from support.meetings.calendar_client import CalendarClient, instants
from support.meetings.calendar_group import Clock, in_days, make_calendar_group

pytestmark = pytest.mark.extended


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def group(database, clock):
    return make_calendar_group(database, clock)


def member(group, role=Role.MEMBER, user="UMEMBER", **terms):
    return add_caller(group.database, group.sig, role, user, **terms)


def open_feed(group, caller):
    created = feeds.open_feed(group.database, group.clock, caller=caller)
    assert created.secret
    return created


def read_feed(group, secret):
    calendar = feeds.read(group.database, group.clock, secret=secret)
    return None if calendar is None else feed(calendar)


def test_feed_lists_every_meeting_at_its_utc_time(group):
    meetings = [group.schedule(in_days(days)) for days in (10, 40, 160, 250)]
    secret = open_feed(group, member(group)).secret

    data = read_feed(group, secret)

    assert instants(data) == [(m.starts_at, m.ends_at) for m in meetings]


def test_feed_replaces_moved_and_drops_cancelled_meeting(group):
    first = group.schedule()
    second = group.schedule(in_days(20))
    secret = open_feed(group, member(group)).secret
    client = CalendarClient()
    client.subscribe(read_feed(group, secret))
    assert client.start_times == [first.starts_at, second.starts_at]

    moved = group.move(first, in_days(12))
    client.subscribe(read_feed(group, secret))
    assert client.start_times == [moved.starts_at, second.starts_at]
    group.cancel(moved)
    client.subscribe(read_feed(group, secret))

    assert client.start_times == [second.starts_at]


def test_moved_meeting_keeps_one_calendar_entry(group, database):
    meeting = group.schedule()
    secret = open_feed(group, member(group)).secret
    client = CalendarClient()

    client.receive(read_feed(group, secret))
    moved = group.move(meeting, in_days(12))
    client.receive(read_feed(group, secret))

    assert client.start_times == [moved.starts_at]
    assert len(client.entries) == 1


def test_feed_bytes_do_not_depend_on_time(group):
    group.schedule()
    secret = open_feed(group, member(group)).secret
    before = read_feed(group, secret)

    group.clock.advance(hours=5)

    assert read_feed(group, secret) == before


def test_accepted_item_updates_entry_but_proposal_does_not(group, time_machine):
    meeting = group.schedule()
    secret = open_feed(group, member(group)).secret
    client = CalendarClient()
    client.receive(read_feed(group, secret))
    (before,) = client.entries.values()
    group.clock.advance(hours=2)
    # Rows are dated by the database's clock.
    time_machine.move_to(system_clock() + timedelta(hours=2))
    group.put_on_agenda(meeting, "Only proposed", by="UMEMBER")
    client.receive(read_feed(group, secret))
    assert list(client.entries.values()) == [before]

    group.put_on_agenda(meeting, "Imaging at night")
    client.receive(read_feed(group, secret))

    (after,) = client.entries.values()
    assert "Imaging at night" in after["DESCRIPTION"]
    for name in ("SEQUENCE", "DTSTAMP", "LAST-MODIFIED"):
        assert after.decoded(name) > before.decoded(name)


def test_derived_uid_is_stored(group, database):
    meeting = group.schedule()
    with database.begin() as session:
        session.get_one(MeetingRow, meeting.id).uid = None
    secret = open_feed(group, member(group)).secret
    before = read_feed(group, secret)

    with database.read() as session:
        uid = session.get_one(MeetingRow, meeting.id).uid

    assert uid
    assert f"UID:{uid}".encode() in before
    assert read_feed(group, secret) == before


def test_guest_feed_has_only_invited_meetings(group):
    group.schedule()
    invited = group.schedule(in_days(20))
    guest = member(group, Role.EXTERNAL, "UGUEST", meetings=(invited.number,))

    data = read_feed(group, open_feed(group, guest).secret)

    assert instants(data) == [(invited.starts_at, invited.ends_at)]


def test_feed_ends_when_guest_access_expires(group):
    group.schedule()
    last = group.clock().date() + timedelta(days=1)
    guest = member(group, Role.EXTERNAL, "UGUEST", expires_on=last)
    secret = open_feed(group, guest).secret
    group.clock.advance(days=1)
    assert read_feed(group, secret)

    group.clock.advance(days=1)

    assert read_feed(group, secret) is None


def test_feed_ends_when_member_leaves(group, database):
    caller = member(group)
    secret = open_feed(group, caller).secret

    with database.begin() as session:
        remove_membership(session, group.sig.id, caller.person.id)

    assert read_feed(group, secret) is None


def test_secret_is_shown_once_and_stored_hashed(group, database):
    caller = member(group)
    created = open_feed(group, caller)

    reopened = feeds.open_feed(database, group.clock, caller=caller)

    assert len(created.secret) == 43  # 256 bits in base 64
    assert (reopened.secret, reopened.fingerprint) == (None, created.fingerprint)
    with database.read() as session:
        (row,) = session.exec(select(CalendarFeedRow))
        log = repr([m.model_dump() for m in session.exec(select(AuditEventRow))])
    assert row.token_sha256 == hashlib.sha256(created.secret.encode()).hexdigest()
    assert created.secret not in repr(row.model_dump()) + log
    assert created.secret not in repr(reopened)


@pytest.mark.essential
def test_renew_revokes_old_secret_and_rejects_repeat(group, database):
    caller = member(group)
    old = open_feed(group, caller)
    new = feeds.renew(database, group.clock, caller=caller, fingerprint=old.fingerprint)

    with pytest.raises(StaleVersionError):
        feeds.renew(database, group.clock, caller=caller, fingerprint=old.fingerprint)

    assert read_feed(group, old.secret) is None
    assert read_feed(group, new.secret)


def test_feed_can_be_switched_off_and_on(group, database):
    caller = member(group)
    old = open_feed(group, caller)
    for _ in range(2):
        feeds.switch_off(database, group.clock, caller=caller)
    assert read_feed(group, old.secret) is None

    new = open_feed(group, caller)

    assert new.secret != old.secret
    assert read_feed(group, new.secret)


def test_feeds_are_per_person(group, database):
    members = open_feed(group, member(group))
    chairs = open_feed(group, member(group, Role.CHAIR, "UCHAIR"))

    feeds.switch_off(database, group.clock, caller=member(group))

    assert read_feed(group, members.secret) is None
    assert read_feed(group, chairs.secret)


@pytest.mark.parametrize("secret", ["", "x", "a" * 10_000, "é\ud800", "' OR 1=1 --"])
def test_unknown_secret_returns_nothing(group, secret):
    open_feed(group, member(group))

    assert read_feed(group, secret) is None


def test_stored_hash_is_not_valid_secret(group, database):
    open_feed(group, member(group))
    with database.read() as session:
        (row,) = session.exec(select(CalendarFeedRow))

    assert read_feed(group, row.token_sha256) is None


def test_sample_group_feed_follows_dst(database):
    sig = import_sample_group(database)
    caller = add_caller(database, sig, Role.MEMBER, "UMEMBER")
    clock = Clock()
    created = feeds.open_feed(database, clock, caller=caller)

    data = feed(feeds.read(database, clock, secret=created.secret))

    begins = [begin for begin, _ in instants(data) if begin.year == 2021]
    assert len(begins) >= 10
    for begin in begins:
        assert begin.hour == (13 if begin.month in {1, 2, 3, 11, 12} else 12), begin
