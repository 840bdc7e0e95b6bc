"""Scheduling a meeting or series idempotently, and extending a series."""

import itertools
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from sqlmodel import select

from bot.domain.actions import ActionItem
from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.form_input import FormReader
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Sig
from bot.domain.meetings import MeetingStatus
from bot.domain.meetings.recurrence import OnHoliday
from bot.domain.meetings.views import MeetingFilter
from bot.domain.scheduling.planning import SeriesScope, read_schedule
from bot.domain.scheduling.views import HolidayChoice
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.meetings import queries as meeting_queries
from bot.services.meetings.calendars import announced_at
from bot.services.scheduling import commands as scheduling_commands
from bot.services.scheduling import creation
from bot.services.scheduling import series as series_service
from storage.actions import records as action_rows
from storage.common.database import open_database
from storage.group import clusters, sigs
from storage.meetings import records as meetings
from storage.tables import MeetingRow, MeetingSeriesRow, OutboxRow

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


def schedule(database, chair, nonce="n", **values):
    return creation.schedule(
        database, clock, caller=chair, nonce=nonce, values=FORM | values
    )


def top_up(database, sig, now=NOW):
    with database.begin() as session:
        return creation.top_up(session, sig.id, now)


def all_meetings(database, sig):
    with database.read() as session:
        return meetings.all_meetings(session, sig.id)


def kinds(database):
    with database.read() as session:
        return sorted(session.exec(select(OutboxRow.kind)))


def test_series_creates_first_three_meetings(database, chair, sig):
    result = schedule(database, chair)

    stored = all_meetings(database, sig)
    assert [m.number for m in result.meetings] == [1, 2, 3]
    assert [m.starts_at.isoformat() for m in stored] == [
        "2021-01-12T13:00:00+00:00",
        "2021-02-09T13:00:00+00:00",
        "2021-03-09T13:00:00+00:00",
    ]
    assert [m.occurs_on.day for m in stored] == [12, 9, 9]
    assert len({m.uid for m in stored}) == 3
    assert kinds(database).count(MessageKind.SERIES_ANNOUNCED) == 0
    assert kinds(database).count(MessageKind.MEETING_ANNOUNCED) == 3


def test_next_meeting_is_announced_after_the_current_one(database, chair, sig):
    schedule(database, chair)
    first, second, *_ = all_meetings(database, sig)

    assert second.starts_at - first.starts_at == timedelta(weeks=4)
    assert announced_at(second, now=first.starts_at) >= first.ends_at


@pytest.mark.parametrize(
    ("reminders", "weeks"),
    [(None, 2), ([], 2), (["14400"], 2), (["20160", "7200", "1440", "15"], 4)],
)
def test_invitation_comes_before_any_reminder(database, chair, reminders, weeks):
    result = schedule(database, chair, reminders=reminders)
    first, second, _ = result.meetings

    due = announced_at(second, now=NOW, series=result.series)

    assert second.starts_at.date() - due.date() == timedelta(weeks=weeks)
    assert announced_at(first, now=NOW, series=result.series) == NOW


def test_changed_series_keeps_the_reminders_of_an_earlier_release(database, chair):
    old = schedule(database, chair, reminders=["20160", "7200", "1440", "15"]).series

    change = series_service.preview(
        database, clock, chair, number=1, scope=SeriesScope.ALL, values=FORM
    )

    assert old.reminder_minutes is None
    assert change.series.lead_times == (20160, 7200, 1440, 15)


def test_schedule_is_idempotent_on_nonce(database, chair, sig):
    first = schedule(database, chair)
    repeat = schedule(database, chair)

    assert (repeat.series, repeat.meetings) == (first.series, ())
    assert len(all_meetings(database, sig)) == 3


def test_top_up_is_idempotent(database, chair, sig):
    schedule(database, chair)
    before = all_meetings(database, sig), kinds(database)

    assert [top_up(database, sig) for _ in range(3)] == [(), (), ()]

    assert (all_meetings(database, sig), kinds(database)) == before


# All examples share one database, so each needs a group of its own.
_NUMBERS = itertools.count(1)


@pytest.mark.slow
@settings(
    max_examples=15,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(
    repeats=st.sampled_from(["weekday", "last_weekday", "day", "weeks"]),
    policy=st.sampled_from(OnHoliday),
    days=st.lists(st.integers(0, 400), min_size=1, max_size=4).map(sorted),
    extra=st.integers(1, 3),
)
def test_repeated_top_ups_create_same_meetings(
    sqlite_database, repeats, policy, days, extra
):
    values = {"day": "2021-01-26", "repeats": repeats, "on_holiday": policy.value}
    values["holiday_countries"] = ["BE", "EE"]

    def run(times):
        number = next(_NUMBERS)
        sig = add_group(sqlite_database, f"C{number}")
        chair = add_caller(sqlite_database, sig, Role.CHAIR, f"U{number}")
        schedule(sqlite_database, chair, **values)
        for day in days:
            for _ in range(times):
                top_up(sqlite_database, sig, NOW + timedelta(days=day))
        stored = all_meetings(sqlite_database, sig)
        return [(m.number, m.occurs_on, m.starts_at) for m in stored]

    assert run(1) == run(1 + extra)


def test_concurrent_top_ups_create_each_meeting_once(
    database, chair, sig, database_url
):
    schedule(database, chair)
    later = NOW + timedelta(days=60)
    others = [open_database(database_url) for _ in range(2)]

    with ThreadPoolExecutor(2) as pool:
        created = list(pool.map(lambda db: top_up(db, sig, later), others))

    for other in others:
        other.close()
    assert sorted(len(batch) for batch in created) == [0, 2]
    assert [m.occurs_on.month for m in all_meetings(database, sig)] == [1, 2, 3, 4, 5]


def test_top_up_replaces_cancelled_meeting_with_later_one(database, chair, sig):
    schedule(database, chair)
    scheduling_commands.cancel(
        database,
        clock,
        caller=chair,
        number=2,
        version=1,
        values={"reason": "Ski week"},
    )

    assert [m.occurs_on for m in top_up(database, sig)] == [date(2021, 4, 13)]
    assert top_up(database, sig) == ()


def test_unknown_zone_does_not_block_other_series(database, chair, sig):
    first = schedule(database, chair, "first", ahead="1").series
    second = schedule(database, chair, "second", ahead="1", time="16:00").series
    with database.begin() as session:
        session.get(MeetingSeriesRow, first.id).zone = "Europe/Atlantis"

    created = top_up(database, sig, NOW + timedelta(days=40))

    assert [m.series_id for m in created] == [second.id]


@pytest.mark.parametrize(
    ("selected", "expected"),
    [
        (None, (1440, 15)),
        (["20160", "7200", "1440", "15"], None),
        (["15", "2880"], (2880, 15)),
        ([], ()),
    ],
)
def test_series_stores_custom_lead_times(sqlite_database, selected, expected):
    sig = add_group(sqlite_database)
    chair = add_caller(sqlite_database, sig, Role.CHAIR)

    created = schedule(sqlite_database, chair, reminders=selected).series

    assert created.reminder_minutes == expected


def in_zone(database, zone, **changes):
    with database.begin() as session:
        for table in (MeetingRow, MeetingSeriesRow):
            for row in session.exec(select(table)):
                row.sqlmodel_update({"zone": zone})
        for row in session.exec(select(MeetingRow)):
            row.sqlmodel_update(changes)


def test_renamed_zone_is_updated(database, chair, sig):
    schedule(database, chair, zone="America/Los_Angeles")
    before = all_meetings(database, sig)
    in_zone(database, "US/Pacific-New")

    assert top_up(database, sig) == ()

    assert all_meetings(database, sig) == before
    assert len(top_up(database, sig, NOW + timedelta(days=40))) == 1


def test_zone_rule_change_keeps_local_time(database, chair, sig):
    schedule(database, chair, repeats="once")
    in_zone(database, "Europe/Brussels", starts_at=NOW + timedelta(days=1))

    top_up(database, sig)
    (meeting,) = all_meetings(database, sig)
    top_up(database, sig)

    assert meeting.starts_local.hour == 14
    assert meeting.starts_at == datetime(2021, 1, 12, 13, tzinfo=UTC)
    assert (meeting.sequence, all_meetings(database, sig)) == (1, (meeting,))
    assert kinds(database).count(MessageKind.MEETING_CHANGED) == 1


def test_single_meeting_has_no_series(database, chair, sig):
    result = schedule(database, chair, repeats="once", reason="Bring coffee.")

    (meeting,) = all_meetings(database, sig)
    assert result.meetings[0].number == meeting.number
    assert (meeting.series_id, meeting.note) == (None, "Bring coffee.")
    assert kinds(database).count(MessageKind.MEETING_ANNOUNCED) == 1


@pytest.mark.parametrize(
    ("values", "field", "message"),
    [
        ({"day": "2020-12-19"}, "day", "That time has passed:"),
        ({"day": "2041-01-01"}, "day", "more than ten years"),
        ({"day": "2021-02-30"}, "day", "Please enter a date, for example 2021-03-15."),
        ({"day": ""}, "day", "Please select a date."),
        ({"time": "25:00"}, "time", "such as 14:00"),
        ({"zone": "Europe/Atlantis"}, "zone", "time zone"),
        (
            {"ends_on": "2021-01-01"},
            "ends_on",
            "The end date is before the first meeting on 12 January 2021.",
        ),
        ({"duration": "0"}, "duration", "Enter a duration in minutes, from 5 to 1440."),
        ({"join_url": "http://example.org"}, "join_url", "https://"),
        ({"join_url": "javascript:alert(1)"}, "join_url", "https://"),
        ({"every": "99"}, "every", "from 1 to 12"),
        ({"repeats": "weeks", "every": "53"}, "every", "weeks from 1 to 52"),
        (
            {"repeats": "last_weekday"},
            "day",
            "12 January isn't the last Tuesday of the month.",
        ),
        ({"holiday_countries": ["ZZ"]}, "holiday_countries", "list"),
        ({"reminders": ["7"]}, "reminders", "list"),
        ({"ahead": "13"}, "ahead", "from 1 to 12"),
        ({"title": ""}, "title", "title"),
    ],
)
def test_invalid_form_reports_field_error(values, field, message):
    form = FormReader(FORM | values)
    read_schedule(form, now=NOW)

    with pytest.raises(InvalidInputError) as caught:
        form.raise_errors()

    assert message in caught.value.fields[field]


@pytest.mark.parametrize(
    ("values", "field", "message"),
    [
        ({"day": "2020-12-19"}, "day", "That time has passed:"),
        (
            {"skip_months": [str(n) for n in range(1, 13)]},
            "repeats",
            "These settings don't produce any meetings.",
        ),
    ],
)
def test_invalid_form_schedules_nothing(sqlite_database, values, field, message):
    sig = add_group(sqlite_database)
    chair = add_caller(sqlite_database, sig, Role.CHAIR)

    with pytest.raises(InvalidInputError) as caught:
        schedule(sqlite_database, chair, **values)

    assert message in caught.value.fields[field]
    assert all_meetings(sqlite_database, sig) == ()


def add_group(database, channel="CSIG"):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
        return sigs.bind(session, sig.id, team_id=TEAM, channel_id=channel)


def test_preview_saves_nothing_and_counts_people_by_zone(sqlite_database):
    sig = add_group(sqlite_database)
    add_caller(
        sqlite_database, sig, Role.EXTERNAL, "UGONE", expires_on=date(2020, 1, 1)
    )
    chair = add_caller(sqlite_database, sig, Role.CHAIR)

    preview = creation.preview(
        sqlite_database, clock, caller=chair, values=FORM | {"skip_months": ["2"]}
    )

    assert dict(preview.people) == {"Europe/Brussels": 1}
    assert [m.occurs_on.month for m in preview.occurrences] == [1, 2, 3, 4, 5, 6, 7]
    assert sum(m.moment is not None for m in preview.occurrences) == 6
    assert all_meetings(sqlite_database, sig) == ()


def test_member_cannot_schedule_and_guest_list_is_filtered(
    sqlite_database,
):
    sig = add_group(sqlite_database)
    schedule(sqlite_database, add_caller(sqlite_database, sig, Role.CHAIR))
    member = add_caller(sqlite_database, sig, Role.MEMBER, "UMEMBER")
    guest = add_caller(sqlite_database, sig, Role.EXTERNAL, "UGUEST", meetings=(2,))

    with pytest.raises(NotAllowedError):
        schedule(sqlite_database, member)
    listing = meeting_queries.list_meetings(
        sqlite_database, clock, caller=guest, period=MeetingFilter.COMING
    )
    assert [m.number for m in listing.meetings] == [2]


def on_may_day(database, chair, policy):
    values = {"day": "2021-05-01", "repeats": "day", "holiday_countries": ["EE", "BE"]}
    schedule(database, chair, on_holiday=policy.value, ahead="1", **values)


def test_regional_holiday_of_cluster_counts(database, chair, sig):
    # 3 June 2021 is a holiday in Bavaria, and not in all of Germany.
    values = {"day": "2021-06-03", "repeats": "day", "holiday_countries": ["DE"]}
    with database.begin() as session:
        bavarian = Cluster(key="by", name="Munich", country="DE", nuts="DE212")
        clusters.add_cluster(session, sig.id, bavarian)

    preview = creation.preview(
        database, clock, caller=chair, values=FORM | values | {"on_holiday": "ask"}
    )
    schedule(database, chair, ahead="1", **values)

    assert [m.where for m in preview.occurrences[0].holidays] == ["Bayern, Germany"]
    (meeting,) = all_meetings(database, sig)
    assert meeting.starts_local.date() == date(2021, 7, 3)


@pytest.mark.essential
@pytest.mark.parametrize(
    ("choice", "status", "day"),
    [
        (HolidayChoice.KEEP, MeetingStatus.SCHEDULED, date(2021, 5, 1)),
        (HolidayChoice.NEXT_WORKING_DAY, MeetingStatus.SCHEDULED, date(2021, 5, 3)),
        (HolidayChoice.SKIP, MeetingStatus.CANCELLED, date(2021, 5, 1)),
    ],
)
def test_holiday_choice_is_applied_once(sqlite_database, choice, status, day):
    sig = add_group(sqlite_database)
    chair = add_caller(sqlite_database, sig, Role.CHAIR)
    on_may_day(sqlite_database, chair, OnHoliday.ASK)
    assert kinds(sqlite_database).count(MessageKind.MEETING_HOLIDAY) == 1

    for _ in range(2):
        result = scheduling_commands.resolve_holiday(
            sqlite_database, clock, caller=chair, number=1, choice=choice
        )

    meeting = all_meetings(sqlite_database, sig)[0]
    assert (meeting.status, meeting.starts_local.date()) == (status, day)
    assert meeting.occurs_on == date(2021, 5, 1)
    assert meeting.sequence == (choice is not HolidayChoice.KEEP)
    assert result.meeting.starts_at == meeting.starts_at


@pytest.mark.essential
@pytest.mark.parametrize("has_actor", [True, False])
def test_whoever_moves_a_meeting_is_asked_about_due_dates(sqlite_database, has_actor):
    sig = add_group(sqlite_database)
    chair = add_caller(sqlite_database, sig, Role.CHAIR)
    on_may_day(sqlite_database, chair, OnHoliday.ASK)
    meeting = all_meetings(sqlite_database, sig)[0]
    with sqlite_database.begin() as session:
        action = ActionItem(number=0, title="Book a room", due_on=date(2021, 5, 1))
        action_rows.add(session, sig.id, action)
        if not has_actor:
            work = UnitOfWork(session=session, sig=sig, now=clock())
            scheduling_commands.move(work, meeting, meeting.starts_at + timedelta(2))

    scheduling_commands.resolve_holiday(
        sqlite_database,
        clock,
        caller=chair,
        number=1,
        choice=HolidayChoice.NEXT_WORKING_DAY,
    )

    assert kinds(sqlite_database).count(MessageKind.ACTIONS_TO_MOVE) == has_actor


def test_series_that_starts_much_later_is_announced_on_its_own(database, chair):
    schedule(database, chair, day="2021-06-08")

    assert kinds(database).count(MessageKind.SERIES_ANNOUNCED) == 1
