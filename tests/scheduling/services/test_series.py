"""Changing or ending a series from a given meeting onwards."""

from datetime import UTC, date, datetime, timedelta

import pytest
from sqlmodel import select

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.domain.meetings import MeetingStatus
from bot.domain.scheduling.planning import (
    SeriesScope,
    meeting_form_values,
    recurrence_form_values,
)
from bot.domain.scheduling.views import SeenVersions
from bot.services.scheduling import commands as scheduling_commands
from bot.services.scheduling import creation
from bot.services.scheduling import series as series_service
from storage.group import sigs
from storage.meetings import records as meetings
from storage.meetings import series
from storage.tables import OutboxRow

from support.groups import TEAM, add_caller

pytestmark = pytest.mark.extended

NOW = datetime(2020, 12, 20, 9, tzinfo=UTC)
FORM = {
    "title": "Monthly meeting",
    "day": "2021-01-12",
    "time": "14:00",
    "zone": "Europe/Brussels",
    "duration": "90",
    "mode": "online",
    "repeats": "weekday",
    "every": "1",
    "on_holiday": "skip",
    "ahead": "4",
}


def clock():
    return NOW


@pytest.fixture
def sig(database):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
        return sigs.bind(session, sig.id, team_id=TEAM, channel_id="CSIG")


@pytest.fixture
def chair(database, sig):
    return add_caller(database, sig, Role.CHAIR)


@pytest.fixture
def rule(database, chair):
    return creation.schedule(
        database, clock, caller=chair, nonce="n", values=FORM
    ).series


def all_meetings(database, chair):
    with database.read() as session:
        return meetings.all_meetings(session, chair.sig.id)


def all_series(database, chair):
    with database.read() as session:
        return series.of_group(session, chair.sig.id)


def days(database, chair):
    return [f"{m.ref} {m.starts_local:%m-%d}" for m in all_meetings(database, chair)]


def number(database, chair, n):
    return all_meetings(database, chair)[n - 1]


def change_series(database, chair, n, scope, *, nonce="r", seen=None, **values):
    meeting = number(database, chair, n)
    rule = next(s for s in all_series(database, chair) if s.id == meeting.series_id)
    current = recurrence_form_values(rule) | meeting_form_values(meeting)
    return series_service.save(
        database,
        clock,
        caller=chair,
        number=n,
        scope=scope,
        seen=seen or SeenVersions(meeting=meeting.version, series=rule.version),
        nonce=nonce,
        values=current | values,
    )


def move(database, chair, n, **values):
    meeting = number(database, chair, n)
    scheduling_commands.reschedule(
        database,
        clock,
        caller=chair,
        number=n,
        version=meeting.version,
        values=meeting_form_values(meeting) | values,
    )


def pending_kinds(database):
    """Return the kinds of the pending messages."""
    with database.read() as session:
        rows = session.exec(select(OutboxRow))
        return [row.kind for row in rows if row.state is MessageState.PENDING]


def test_change_applies_to_this_and_following_meetings(database, chair, rule):
    change_series(
        database, chair, 2, SeriesScope.FOLLOWING, day="2021-02-11", time="10:00"
    )

    assert days(database, chair) == [
        *("M-1 01-12", "M-2 02-11", "M-3 03-11", "M-4 04-08", "M-5 05-13"),
    ]
    old, new = all_series(database, chair)
    assert (old.ends_on, new.starts_on) == (date(2021, 2, 8), date(2021, 2, 11))
    assert (new.replaces_id, new.weekday, new.nth) == (rule.id, 3, 2)
    assert [m.series_id for m in all_meetings(database, chair)] == [1, 2, 2, 2, 2]
    assert [m.sequence for m in all_meetings(database, chair)] == [0, 1, 1, 1, 0]
    assert pending_kinds(database).count(MessageKind.SERIES_ANNOUNCED) == 1
    assert pending_kinds(database).count(MessageKind.MEETING_MOVED) == 0
    assert pending_kinds(database).count(MessageKind.MEETING_ANNOUNCED) == 5


def test_individually_changed_meetings_are_kept(database, chair, rule):
    move(database, chair, 2, day="2021-02-20")
    scheduling_commands.cancel(
        database, clock, caller=chair, number=3, version=1, values={"reason": "Easter"}
    )

    result = change_series(database, chair, 1, SeriesScope.ALL, day="2021-01-13")

    assert [m.number for m in result.unchanged] == [2, 3]
    assert days(database, chair)[:4] == [
        *("M-1 01-13", "M-2 02-20", "M-3 03-09", "M-4 04-14"),
    ]
    assert number(database, chair, 3).status is MeetingStatus.CANCELLED
    taken = [m.occurs_on for m in all_meetings(database, chair)]
    assert taken[:4] == [
        date(2021, m, d) for m, d in ((1, 13), (2, 10), (3, 10), (4, 14))
    ]
    assert len(set(taken)) == len(taken)


def test_change_to_all_works_from_any_meeting(database, chair, rule):
    change_series(database, chair, 3, SeriesScope.ALL, day="2021-03-10", every="1")

    assert days(database, chair)[:4] == [
        *("M-1 01-13", "M-2 02-10", "M-3 03-10", "M-4 04-14"),
    ]


def test_change_to_all_adds_no_earlier_meeting(database, chair, rule):
    # The new rule also has a date in the previous month, which must not be used.
    change_series(
        database, chair, 1, SeriesScope.ALL, day="2021-01-28", repeats="weekday"
    )

    assert days(database, chair)[:2] == ["M-1 01-28", "M-2 02-25"]


def test_bimonthly_series_stays_in_step(database, chair):
    creation.schedule(
        database, clock, caller=chair, nonce="n", values=FORM | {"every": "2"}
    )

    change_series(database, chair, 2, SeriesScope.ALL, day="2021-03-10")

    assert days(database, chair) == [
        *("M-1 01-13", "M-2 03-10", "M-3 05-12", "M-4 07-14"),
    ]


def test_surplus_meetings_are_cancelled(database, chair, rule):
    result = change_series(
        database, chair, 2, SeriesScope.FOLLOWING, ends_on="2021-02-28"
    )

    assert [m.number for m in result.surplus] == [3, 4]
    status = [m.status.value for m in all_meetings(database, chair)]
    assert status == ["scheduled", "scheduled", "cancelled", "cancelled"]
    assert MessageKind.MEETING_CANCELLED not in pending_kinds(database)


def test_save_is_idempotent_on_nonce(database, chair, rule):
    seen = SeenVersions(meeting=1, series=1)
    first = change_series(
        database, chair, 2, SeriesScope.FOLLOWING, time="10:00", seen=seen
    )
    before = all_meetings(database, chair)

    repeat = change_series(
        database, chair, 2, SeriesScope.FOLLOWING, time="10:00", seen=seen
    )

    assert repeat.series == first.series
    assert not repeat.is_stale
    assert all_meetings(database, chair) == before


@pytest.mark.parametrize("scope", [SeriesScope.FOLLOWING, SeriesScope.ALL])
def test_stale_change_is_rejected(database, chair, rule, scope):
    seen = SeenVersions(meeting=1, series=1)
    change_series(database, chair, 2, SeriesScope.ALL, time="10:00", seen=seen)
    before = all_meetings(database, chair)

    second = change_series(
        database, chair, 2, scope, nonce="s", time="11:00", seen=seen
    )

    assert second.is_stale
    assert all_meetings(database, chair) == before
    change_series(database, chair, 2, scope, nonce="t", time="11:00", seen=second.seen)
    assert number(database, chair, 2).starts_local.hour == 11


def test_invalid_rule_changes_nothing(database, chair, rule):
    before = all_meetings(database, chair)

    for values in (
        {"repeats": "once"},
        {"day": "2020-01-01"},
        {"ends_on": "2021-01-01"},
    ):
        with pytest.raises(InvalidInputError):
            change_series(database, chair, 2, SeriesScope.FOLLOWING, **values)

    assert all_meetings(database, chair) == before


def test_preview_saves_nothing(database, chair, rule):
    meeting = number(database, chair, 2)
    values = (
        recurrence_form_values(rule) | meeting_form_values(meeting) | {"time": "09:00"}
    )

    preview = series_service.preview(
        database,
        clock,
        caller=chair,
        number=2,
        scope=SeriesScope.FOLLOWING,
        values=values,
    )

    assert [m.number for m, _ in preview.moved] == [2, 3, 4]
    assert number(database, chair, 2) == meeting


def end(database, chair, n, version=1):
    return series_service.end(
        database,
        clock,
        caller=chair,
        number=n,
        version=version,
        values={"reason": "The project is over."},
    )


def test_end_is_idempotent(database, chair, rule):
    result = end(database, chair, 3)
    assert end(database, chair, 3).cancelled == ()

    assert [m.number for m in result.cancelled] == [3, 4]
    assert all_series(database, chair)[0].ends_on == date(2021, 3, 8)
    assert pending_kinds(database).count(MessageKind.SERIES_ENDED) == 1
    assert MessageKind.MEETING_CANCELLED not in pending_kinds(database)
    with database.begin() as session:
        later = NOW + timedelta(days=100)
        assert creation.top_up(session, chair.sig.id, later) == ()


def test_stale_version_does_not_end_series(database, chair, rule):
    move(database, chair, 3, time="15:00")

    assert end(database, chair, 3).is_stale
    assert all_series(database, chair)[0].ends_on is None


def test_meeting_of_ended_series_can_be_reopened(database, chair, rule):
    end(database, chair, 3)

    scheduling_commands.reopen(database, clock, caller=chair, text="M-4")

    assert number(database, chair, 4).status is MeetingStatus.SCHEDULED
