"""`/meeting` for the chair: schedule, preview, list, reschedule, cancel, reopen."""

import re
from dataclasses import replace
from datetime import date, datetime, timedelta

import pytest

from bot.domain.common.clock import system_clock
from bot.domain.common.permissions import Role
from storage.group import members, sigs
from storage.meetings import records as meetings
from storage.meetings import series

from support.groups import TEAM, assign_role
from support.slack.forms import expand_form, messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def chair(slack, convenor):
    return slack.person("UCHAIR")


@pytest.fixture
def second(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UOTHER", Role.SECRETARIAT)
    return slack.person("UOTHER")


def second_tuesday(months_ahead=1):
    """Return a second Tuesday far enough from now."""
    today = system_clock().date().replace(day=1)
    index = today.month - 1 + months_ahead
    first = date(today.year + index // 12, index % 12 + 1, 1)
    return first + timedelta(days=(1 - first.weekday()) % 7 + 7)


def open_form(slack, person, text="schedule"):
    assert person.command("/meeting", text, channel=CHANNEL).ok
    slack.wait_until(lambda: person.view is not None)


def fill_in(person, **values):
    first = {"title": "Monthly meeting", "day": second_tuesday().isoformat()}
    person.fill(first | {"time": "14:00"} | values)


def preview_of(slack, person):
    assert person.submit().errors == {}
    slack.wait_until(lambda: person.view["title"]["text"] == "Preview")
    return texts(person.view)


def set_zones(convenor, **zones):
    with convenor.deps.db.begin() as session:
        for user_id, zone in zones.items():
            person = members.find_person(session, TEAM, user_id)
            members.save_person(session, replace(person, zone=zone))


def texts(view):
    blocks = [block for block in view["blocks"] if block["type"] == "section"]
    return "\n".join(block["text"]["text"] for block in blocks)


def schedule_series(slack, person, **values):
    """Schedule a series through the modals."""
    open_form(slack, person)
    fill_in(person, **values)
    preview_of(slack, person)
    assert person.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(
            person, CHANNEL, "Saved. The series repeats on the second Tuesday"
        )
    )


def load_all(convenor):
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        return meetings.all_meetings(session, sig.id), series.of_group(session, sig.id)


@pytest.mark.essential
def test_series_is_previewed_saved_and_announced(slack, convenor, chair):
    day = second_tuesday()
    skipped = (day.month + 1) % 12 + 1
    set_zones(convenor, UMEMBER="Europe/Tallinn", UOTHER="Europe/Lisbon")
    open_form(slack, chair)
    expand_form(slack, chair)
    fill_in(
        chair,
        skip_months=[str(skipped)],
        holiday_countries=["EE", "LV"],
        reminders=["10080", "60"],
        ahead="4",
    )

    preview = preview_of(slack, chair)
    chair.close_view()
    assert chair.view["state"]["values"]["title"]["value"]["value"] == "Monthly meeting"
    reopened = preview_of(slack, chair)
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Repeats on the second"))

    assert reopened == preview
    assert "On the second Tuesday of every month at 14:00 Brussels time" in preview
    assert (
        "I'll post a reminder in the channel 7 days before and 1 hour before" in preview
    )
    assert preview.count("13:00 in Lisbon · 15:00 in Tallinn") == 1
    assert preview.count("14:00") == 1
    assert preview.count("• Tuesday ") == 6
    assert chair.view is None
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Upcoming meeting*\n*M-1"))
    stored, (rule,) = load_all(convenor)
    assert [m.number for m in stored] == [1, 2, 3, 4]
    assert stored[0].starts_local == datetime.combine(day, rule.local_time)
    assert (rule.skip_months, rule.holiday_countries) == (
        (skipped,),
        ("EE", "LV"),
    )
    assert rule.reminder_minutes == (10080, 60)


def test_invalid_input_shows_field_errors(slack, chair):
    open_form(slack, chair)
    expand_form(slack, chair)
    fill_in(
        chair,
        day="2021-01-12",
        ends_on="2020-12-31",
        join_url="http://example.org/room",
        duration="5",
    )

    errors = chair.submit().errors

    assert "That time has passed" in errors["day"]
    assert "end date is before the first meeting" in errors["ends_on"]
    assert "https://" in errors["join_url"]
    entered = chair.view["state"]["values"]["join_url"]["value"]["value"]
    assert entered == "http://example.org/room"


@pytest.mark.slow
def test_meeting_is_moved_cancelled_and_reopened(slack, convenor, chair):
    open_form(slack, chair)
    expand_form(slack, chair)
    fill_in(chair, repeats="once", join_url="https://example.org/room")
    preview_of(slack, chair)
    chair.fill({"reason": "Bring your questions."})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Upcoming meeting*\n*M-1"))

    day = second_tuesday() + timedelta(days=1)
    open_form(slack, chair, "move m1")
    chair.fill(
        {"day": day.isoformat(), "time": "15:30", "reason": "The chair travels."}
    )
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "M-1 has been rescheduled"))
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "has been updated (see below)")
    )
    assert messages_with(chair, CHANNEL, "Upcoming meeting*\n*M-1") == []
    open_form(slack, chair, "cancel M-1")
    chair.fill({"reason": "Nobody can come."})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "M-1 has been cancelled"))
    assert chair.command("/meeting", "reopen M-1", channel=CHANNEL).ok
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "is going ahead after all"))

    (meeting,), _ = load_all(convenor)
    assert meeting.starts_local == datetime.combine(day, datetime.min.time()).replace(
        hour=15, minute=30
    )
    assert (meeting.sequence, meeting.status) == (3, "scheduled")
    assert meeting.moved_from == day - timedelta(days=1)
    slack.wait_until(lambda: len(messages_with(chair, CHANNEL, "(see below)")) == 3)
    assert len(messages_with(chair, CHANNEL, "is going ahead after all")) == 1


@pytest.mark.slow
def test_concurrent_edit_warns_and_keeps_input(slack, convenor, chair, second):
    schedule_series(slack, chair)
    open_form(slack, chair, "move M-1")
    open_form(slack, second, "move M-1")
    first, later = (second_tuesday() + timedelta(days=days) for days in (1, 2))

    second.fill({"day": first.isoformat()})
    assert second.submit().errors == {}
    chair.fill({"day": later.isoformat(), "reason": "Holiday"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: "while you were typing" in str(chair.view))

    assert chair.view["state"]["values"]["day"]["value"]["selected_date"] == str(later)
    assert chair.view["state"]["values"]["reason"]["value"]["value"] == "Holiday"
    meeting = load_all(convenor)[0][0]
    assert meeting.starts_local.date() == first
    assert chair.submit().errors == {}
    slack.wait_until(lambda: load_all(convenor)[0][0].starts_local.date() == later)


@pytest.mark.slow
def test_new_rule_applies_to_all_upcoming_meetings(slack, convenor, chair):
    schedule_series(slack, chair)
    moved = second_tuesday(2) + timedelta(days=3)
    open_form(slack, chair, "move M-2")
    chair.fill({"day": moved.isoformat()})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: load_all(convenor)[0][1].sequence == 1)

    open_form(slack, chair, "move M-1")
    wednesday = second_tuesday() + timedelta(days=1)
    chair.fill({"scope": "all", "day": wednesday.isoformat(), "time": "10:00"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: chair.view["title"]["text"] == "Edit series")
    preview = preview_of(slack, chair)
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has a new schedule"))

    assert re.search(r"M-2 \(.*\) won't change", preview)
    stored, (old, new) = load_all(convenor)
    assert [m.number for m in stored] == [1, 2, 3]
    assert stored[0].starts_local.date() == wednesday
    assert stored[1].starts_local.date() == moved
    assert stored[2].starts_local.weekday() == wednesday.weekday()
    assert {m.series_id for m in stored} == {new.id}
    assert new.replaces_id == old.id
    assert old.ends_on < wednesday


@pytest.mark.slow
def test_series_change_keeps_ahead_count(slack, convenor, chair):
    open_form(slack, chair)
    expand_form(slack, chair)
    fill_in(chair, ahead="5")
    preview_of(slack, chair)
    assert chair.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(
            chair, CHANNEL, "Saved. The series repeats on the second Tuesday"
        )
    )

    open_form(slack, chair, "move M-1")
    chair.fill({"scope": "all", "time": "10:00"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: chair.view["title"]["text"] == "Edit series")
    preview_of(slack, chair)
    assert chair.submit().errors == {}

    _, (old, new) = load_all(convenor)
    assert (old.ahead, new.ahead) == (5, 5)


@pytest.mark.slow
def test_cancelling_following_meetings_ends_series(slack, convenor, chair):
    schedule_series(slack, chair)
    open_form(slack, chair, "cancel M-2")
    chair.fill({"scope": "following"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, ") is ending."))

    stored, _ = load_all(convenor)
    assert [m.status for m in stored] == ["scheduled", "cancelled", "cancelled"]
    assert slack.said("M-2 has been cancelled") == []


@pytest.mark.slow
def test_list_filters_by_period(slack, convenor, chair):
    member = slack.person("UMEMBER")
    schedule_series(slack, chair)
    open_form(slack, chair, "cancel M-3")
    chair.fill({"reason": "August"})
    assert chair.submit().errors == {}

    member.command("/meeting", "list", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Upcoming meetings:* 2"))
    listing = messages_with(member, CHANNEL, "Upcoming meetings")[-1]
    assert "Schedule" not in str(listing.blocks)
    member.press(listing, "Cancelled")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Cancelled meetings"))
    member.press(messages_with(member, CHANNEL, "Cancelled meetings")[-1], "View")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "*Cancelled.* August"))
    member.command("/meeting", "next", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Repeats "))

    member.command("/meeting", "schedule", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Please ask your chair"))
    assert member.view is None


def next_christmas():
    """Return next year's Christmas Day, which is always in the future."""
    return date(system_clock().year + 1, 12, 25)


def disable_quiet_hours(convenor):
    """Disable quiet hours, so that the tests also pass at night."""
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        sigs.save(session, replace(sig, quiet_from=sig.quiet_until))


@pytest.mark.slow
def test_chair_resolves_holiday_with_button(slack, convenor, chair):
    disable_quiet_hours(convenor)
    open_form(slack, chair)
    expand_form(slack, chair)
    fill_in(
        chair,
        day=next_christmas().isoformat(),
        repeats="day",
        every="12",
        holiday_countries=["BE", "EE"],
        on_holiday="ask",
        ahead="1",
    )
    preview = preview_of(slack, chair)
    assert chair.submit().errors == {}

    def question():
        return [m for m in chair.direct_messages() if "public holiday" in m.text]

    slack.wait_until(question)
    chair.press(question()[0], "Move to next working day")
    slack.wait_until(lambda: load_all(convenor)[0][0].sequence == 1)

    assert "Christmas Day (Belgium, Estonia). I'll ask you what to do." in preview
    (meeting,), _ = load_all(convenor)
    assert meeting.starts_local.date() > next_christmas() + timedelta(days=1)
    assert meeting.starts_local.weekday() < 5
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "M-1 has been rescheduled"))


@pytest.mark.slow
def test_preview_warns_of_dst_gap(slack, chair):
    year = system_clock().year + 1
    march = date(year, 3, 31)
    last_sunday = march - timedelta(days=(march.weekday() + 1) % 7)
    open_form(slack, chair)
    fill_in(chair, day=last_sunday.isoformat(), time="02:30", repeats="once")

    preview = preview_of(slack, chair)

    assert "go forward in Brussels that day and skip 02:30" in preview
    assert "the meeting will start at 03:30" in preview


def test_help_depends_on_role(slack, convenor, chair):
    member = slack.person("UMEMBER")
    member.command("/meeting", "help", channel=CHANNEL)
    chair.command("/meeting", "help", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "/meeting next"))
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "/meeting schedule"))

    assert messages_with(member, CHANNEL, "/meeting schedule") == []
