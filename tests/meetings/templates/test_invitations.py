"""Calendar files conform to RFC 5545 for any input."""

import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.domain.group.models import Sig
from bot.domain.meetings import (
    AgendaItem,
    AgendaState,
    Meeting,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.meetings.calendars import Calendar, Invitation, organiser_of, uid_of
from templates.meetings.ical import vtimezone
from templates.meetings.invitations import feed, ics_file

from support.meetings.calendar_client import CalendarClient, instants, parse

NOW = datetime(2026, 1, 5, 9, 30, 15, tzinfo=UTC)
SIG = Sig(id=7, team_id="T1", name="Digital health")
ZONES = (
    "Europe/Brussels",
    "Europe/Dublin",
    "Europe/Lisbon",
    "Europe/Kyiv",
    "Europe/Moscow",
    "Africa/Casablanca",
    "America/New_York",
    "America/Sao_Paulo",
    "Asia/Kolkata",
    "Asia/Kathmandu",
    "Australia/Lord_Howe",
    "Pacific/Auckland",
    "Pacific/Apia",
    "UTC",
)
# Text that could break a line-based format or its escaping.
HOSTILE = st.one_of(
    st.text(max_size=60),
    st.lists(
        st.sampled_from(
            (
                *("\r\n", "\n", "\r", "\u2028", "\x00", "\x0b", "\x85", "\ud800"),
                *("\\", "\\n", ",", ";", ":", '"', "=", "^n", "é", "🎉", "🇪🇺", " "),
                *("ATTENDEE:mailto:a@b.eu", "END:VEVENT", "BEGIN:VALARM"),
            )
        ),
        max_size=60,
    ).map("".join),
)


def make_meeting(local=datetime(2026, 7, 7, 14), zone="Europe/Brussels", **changes):  # noqa: DTZ001 - wall time
    values = {
        "id": 3,
        "number": 4,
        "title": "Monthly meeting",
        "starts_local": local,
        "zone": zone,
        "starts_at": local.replace(tzinfo=ZoneInfo(zone)).astimezone(UTC),
        "duration_minutes": 90,
        "mode": "online",
        "status": MeetingStatus.SCHEDULED,
        "minutes_status": MinutesStatus.NONE,
    }
    return Meeting(**(values | changes))


def make_invitation(meeting, **changes):
    values = {
        "meeting": meeting,
        "sig": SIG,
        "uid": uid_of(SIG, meeting),
        "created_at": NOW,
        "changed_at": NOW,
    }
    return Invitation(**(values | changes))


def only_event(data):
    (event,) = parse(data).walk("VEVENT")
    return event


def lines(data):
    return data.decode().replace("\r\n ", "").split("\r\n")


def test_invitation_has_all_properties():
    meeting = make_meeting(
        join_url="https://meet.example.eu/x?a=1&b=2",
        place="Room 4; 2nd floor, left",
        agenda=(
            AgendaItem(position=1, kind="other", title="Welcome", minutes=5),
            AgendaItem(
                position=2,
                kind="other",
                title="Not yet",
                minutes=5,
                state=AgendaState.PROPOSED,
            ),
            AgendaItem(position=3, kind="other", title="New\nnames", minutes=10),
        ),
        uid="a-uid",
        sequence=2,
    )

    data = ics_file(make_invitation(meeting), mail_from="group@example.eu")

    content = lines(data)
    assert content[:5] == [
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//Convenor//Meetings//EN",
        "CALSCALE:GREGORIAN",
        "METHOD:PUBLISH",
    ]
    assert {
        "UID:a-uid",
        "DTSTAMP:20260105T093015Z",
        "LAST-MODIFIED:20260105T093015Z",
        "DTSTART;TZID=Europe/Brussels:20260707T140000",
        "DTEND;TZID=Europe/Brussels:20260707T153000",
        "SUMMARY:Monthly meeting",
        "STATUS:CONFIRMED",
        "LOCATION:Room 4\\; 2nd floor\\, left / https://meet.example.eu/x?a=1&b=2",
        "URL:https://meet.example.eu/x?a=1&b=2",
        'ORGANIZER;CN="Digital health":mailto:group@example.eu',
        (
            "DESCRIPTION:Digital health\\, meeting M-4\\n\\nJoin: "
            "https://meet.example.eu/x?a=1&b=2\\n\\nAgenda\\n1. Welcome (5 min)\\n"
            "2. New names (10 min)"
        ),
    } <= set(content)
    assert not [line for line in content if line.startswith("ATTENDEE")]


def test_only_email_invitation_has_attendee():
    invited = make_invitation(make_meeting(), attendee="guest@example.eu")
    cancelled = make_meeting(status=MeetingStatus.CANCELLED, sequence=1, version=2)

    content = lines(ics_file(invited))
    cancel_lines = lines(
        ics_file(make_invitation(cancelled, attendee="guest@example.eu"))
    )

    assert "METHOD:REQUEST" in content
    (attendee,) = [line for line in content if line.startswith("ATTENDEE")]
    assert "RSVP=FALSE" in attendee
    assert attendee.endswith(":mailto:guest@example.eu")
    assert "METHOD:CANCEL" in cancel_lines
    assert attendee in cancel_lines
    for data in (ics_file(invited), ics_file(make_invitation(cancelled))):
        parse(data)  # validates the properties allowed for its method


def test_sequence_starts_at_0_and_rises_with_each_change():
    def sequence(after=0, **changes):
        moment = NOW + timedelta(seconds=after)
        return make_invitation(make_meeting(**changes), changed_at=moment).sequence

    item = AgendaItem(position=1, kind="other", title="Welcome", minutes=5)
    proposed = replace(item, state=AgendaState.PROPOSED)
    numbers = [
        sequence(),
        sequence(agenda=(item,)),
        sequence(agenda=(replace(item, version=2),)),  # in the same second
        sequence(agenda=(replace(item, version=2),), version=2, sequence=1),
        sequence(after=3600, sequence=1),  # on another machine, where versions restart
    ]

    assert numbers[0] == sequence(agenda=(proposed,)) == 0
    assert numbers == sorted(set(numbers))
    assert numbers[-1] < 2**31


def test_cancellation_includes_reason():
    meeting = make_meeting(
        status=MeetingStatus.CANCELLED, cancelled_reason="Strike", sequence=1
    )

    data = ics_file(make_invitation(meeting))

    content = lines(data)
    assert {"METHOD:CANCEL", "STATUS:CANCELLED"} <= set(content)
    assert "Cancelled. Strike" in only_event(data)["DESCRIPTION"]


def test_empty_properties_are_omitted():
    data = ics_file(make_invitation(make_meeting(title="", note=None, uid=None)))

    assert b"None" not in data
    assert not re.search(r"^[A-Z-]+:$", data.decode(), re.MULTILINE)
    assert "SUMMARY:M-4" in lines(data)
    assert {"LOCATION", "URL"}.isdisjoint(only_event(data))


def test_default_organiser_is_undeliverable():
    event = only_event(ics_file(make_invitation(make_meeting())))

    assert event["ORGANIZER"] == "mailto:group-7@convenor.invalid"
    assert organiser_of(SIG, "group@example.eu") == "group@example.eu"


def test_derived_uid_is_stable_and_unique():
    meeting = make_meeting()
    moved = make_meeting(number=9, title="x", local=datetime(2027, 1, 1, 9))  # noqa: DTZ001

    uid = uid_of(SIG, meeting)

    assert uid == uid_of(SIG, moved)
    assert uid != uid_of(SIG, make_meeting(id=4))
    assert uid != uid_of(Sig(id=8, team_id="T1"), meeting)
    assert uid != uid_of(Sig(id=7, team_id="T2"), meeting)
    assert uid_of(SIG, make_meeting(uid="kept")) == "kept"


@pytest.mark.slow
@settings(max_examples=60)
@given(HOSTILE, HOSTILE, HOSTILE, HOSTILE)
def test_user_text_cannot_inject_properties(title, place, url, group):
    meeting = make_meeting(
        title=title, place=place, join_url="https://a.eu/" + url, cancelled_reason=url
    )
    sig = Sig(id=7, team_id="T1", name=group)

    for status in (MeetingStatus.SCHEDULED, MeetingStatus.CANCELLED):
        changed = make_meeting(
            title=title,
            place=place,
            join_url=meeting.join_url,
            cancelled_reason=url,
            status=status,
            sequence=1,
        )
        data = ics_file(make_invitation(changed, sig=sig))
        assert_well_formed(data)
        event = only_event(data)
        assert len(event.subcomponents) == 0
        names = re.findall(r"^([A-Z-]+)[;:]", "\n".join(lines(data)), re.MULTILINE)
        assert (names.count("ORGANIZER"), names.count("ATTENDEE")) == (1, 0)
        assert instants(data) == [(meeting.starts_at, meeting.ends_at)]


def assert_well_formed(data):
    """RFC 5545, 3.1: lines of at most 75 octets that end with CRLF, in UTF-8."""
    text = data.decode("utf-8")
    assert data.endswith(b"\r\n")
    assert "\n" not in text.replace("\r\n", "")
    assert "\r" not in text.replace("\r\n", "")
    for line in data.split(b"\r\n"):
        assert len(line) <= 75
        line.decode("utf-8")  # no character is cut in two
    assert not re.search("[\x00-\x08\x0b-\x0c\x0e-\x1f\x7f]", text)


@pytest.mark.parametrize("letter", ["é", "Ω", "界", "🎉", "👩‍⚕️"])
def test_long_multibyte_title_is_folded(letter):
    title = letter * 3000

    data = ics_file(make_invitation(make_meeting(title=title)))

    assert_well_formed(data)
    assert str(only_event(data)["SUMMARY"]) == title


@pytest.mark.slow
@pytest.mark.parametrize("zone", ZONES)
@pytest.mark.parametrize("first", [1995, 2011, 2016, 2026, 2040])
def test_vtimezone_offsets_match_zoneinfo(zone, first):
    described = vtimezone(zone, first, first + 1).to_tz(lookup_tzid=False)

    moment = datetime(first, 1, 1, tzinfo=UTC)
    while moment.year < first + 2:
        local = moment.astimezone(ZoneInfo(zone))
        wall = local.replace(tzinfo=None)
        if local.utcoffset() == local.replace(fold=1 - local.fold).utcoffset():
            offset = wall.replace(tzinfo=described).utcoffset()
            assert offset == local.utcoffset(), local
        moment += timedelta(hours=7)


def test_eu_zone_is_written_as_two_rules():
    content = lines(vtimezone("Europe/Brussels", 2026, 2026).to_ical())

    rules = [line for line in content if line.startswith("RRULE")]
    assert rules == [
        "RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=3",
        "RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10",
    ]


def test_second_sunday_zone_is_written_as_rules():
    content = lines(vtimezone("America/New_York", 2026, 2026).to_ical())

    assert [line for line in content if line.startswith("RRULE")] == [
        "RRULE:FREQ=YEARLY;BYDAY=2SU;BYMONTH=3",
        "RRULE:FREQ=YEARLY;BYDAY=1SU;BYMONTH=11",
    ]


@pytest.mark.slow
@settings(max_examples=60)
@given(
    st.datetimes(datetime(2000, 1, 1), datetime(2049, 12, 1)),  # noqa: DTZ001
    st.sampled_from(ZONES),
    st.integers(15, 600),
)
def test_every_local_time_expands_to_stored_instant(local, zone, minutes):
    # Includes times in a daylight saving gap or overlap.
    local = local.replace(second=0, microsecond=0)
    meeting = make_meeting(local=local, zone=zone, duration_minutes=minutes)

    data = ics_file(make_invitation(meeting))

    assert instants(data) == [(meeting.starts_at, meeting.ends_at)]


@pytest.mark.parametrize(
    ("local", "fold"),
    [
        pytest.param(datetime(2026, 3, 29, 2, 30), 0, id="gap"),  # noqa: DTZ001
        pytest.param(datetime(2026, 10, 25, 2, 30), 0, id="first of two"),  # noqa: DTZ001
        pytest.param(datetime(2026, 10, 25, 2, 30), 1, id="second of two"),  # noqa: DTZ001
    ],
)
def test_ambiguous_local_time_is_written_in_utc(local, fold):
    zone = ZoneInfo("Europe/Brussels")
    starts_at = local.replace(tzinfo=zone, fold=fold).astimezone(UTC)
    meeting = make_meeting(local=local, starts_at=starts_at)

    data = ics_file(make_invitation(meeting))

    assert f"DTSTART:{starts_at:%Y%m%dT%H%M%SZ}" in lines(data)
    assert b"VTIMEZONE" not in data


def test_unknown_zone_is_written_in_utc():
    meeting = make_meeting(starts_at=NOW, zone="Europe/Brussels")
    lost = Meeting(**{**_values(meeting), "zone": "Europe/Atlantis"})

    data = ics_file(make_invitation(lost))

    assert "DTSTART:20260105T093015Z" in lines(data)


def _values(meeting):
    return {name: getattr(meeting, name) for name in meeting.__slots__}


def test_client_replaces_and_removes_entry():
    first = make_meeting(uid="one")
    other = make_meeting(uid="two", number=5, local=datetime(2026, 8, 4, 14))  # noqa: DTZ001
    moved = make_meeting(uid="one", local=datetime(2026, 7, 9, 10), sequence=1)  # noqa: DTZ001
    cancelled = make_meeting(
        uid="one",
        local=datetime(2026, 7, 9, 10),  # noqa: DTZ001
        sequence=2,
        status=MeetingStatus.CANCELLED,
    )
    client = CalendarClient()

    client.receive(ics_file(make_invitation(first)))
    client.receive(ics_file(make_invitation(other)))
    client.receive(ics_file(make_invitation(moved)))
    assert client.start_times == [moved.starts_at, other.starts_at]
    client.receive(ics_file(make_invitation(first)))  # an old file, opened late
    assert client.start_times == [moved.starts_at, other.starts_at]
    client.receive(ics_file(make_invitation(cancelled)))

    assert client.start_times == [other.starts_at]
    assert len(client.entries) == 2


def test_feed_is_deterministic_and_has_no_attendees():
    meetings = [
        make_meeting(id=n, number=n, local=datetime(2026, n, 3, 14), zone=ZONES[n])  # noqa: DTZ001
        for n in range(1, 12)
    ]
    entries = tuple(make_invitation(m) for m in meetings)
    sig = Sig(id=7, name="A; B, C\nATTENDEE:mailto:a@b.eu")

    data = feed(Calendar(sig=sig, entries=entries))

    assert_well_formed(data)
    assert data == feed(Calendar(sig=sig, entries=entries))
    content = lines(data)
    assert "METHOD:PUBLISH" in content
    assert "REFRESH-INTERVAL;VALUE=DURATION:PT1H" in content
    assert "NAME:A\\; B\\, C ATTENDEE:mailto:a@b.eu" in content
    assert not [line for line in content if line.startswith("ATTENDEE")]
    assert instants(data) == sorted((m.starts_at, m.ends_at) for m in meetings)


def test_empty_feed_is_valid():
    data = feed(Calendar(sig=SIG, entries=()))

    assert_well_formed(data)
    assert parse(data).walk("VEVENT") == []
