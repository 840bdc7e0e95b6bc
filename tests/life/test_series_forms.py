"""The forms of a meeting series, from where they are opened to how they close."""

import re

import pytest

from life.people import SlackPerson

pytestmark = pytest.mark.extended


@pytest.fixture
def chair(new_group):
    with new_group() as group:
        chair = SlackPerson(group, is_admin=True)
        yield chair.type("/sig setup").submit(name="Digital Health SIG")


@pytest.mark.parametrize("is_followed", [False, True])
def test_closing_the_result_on_home_closes_the_form_beneath_it(chair, is_followed):
    chair.do("opens Home", chair.client.open_home)
    chair.press("home_schedule", chair.buttons_in([chair.client.home]))
    chair.client.fill({"title": "Board", "day": "2026-12-08", "time": "10:00"})
    chair.client.fill({"repeats": "weekday"})
    chair.do("previews", chair.client.submit).do("saves", chair.client.submit)
    assert "Saved. The series repeats" in str(chair.client.view)
    if is_followed:
        chair.press("Add join link").fill(join_url="https://example.org/room")
        chair.do("saves the link", chair.client.submit)

    chair.do("closes the result", chair.client.close_view)

    assert chair.client.view is None


def test_result_still_closes_the_form_after_it_has_been_replaced(chair):
    chair.do("opens Home", chair.client.open_home)
    chair.press("home_ask.*", chair.buttons_in([chair.client.home]))
    chair.submit().press("View")
    assert "Survey sent" not in str(chair.client.view)

    chair.do("closes the result", chair.client.close_view)

    assert chair.client.view is None


def schedule_series(chair):
    chair.type("/meeting schedule Board second Tuesday of every month 10:00")
    chair.do("previews", chair.client.submit).do("saves", chair.client.submit)


def meeting_days(chair):
    starts = chair.group.bot.values("SELECT starts_local FROM meeting ORDER BY number")
    return [str(start)[:10] for start in starts]


def test_break_in_the_series_leads_to_its_months_to_skip(chair):
    schedule_series(chair)

    chair.say("no meetings in January and February").press("Yes")

    assert "Months to skip every year" in str(chair.client.view)
    chair.do("previews", chair.client.submit)
    changes = re.findall(r"(M-\d): [^→]+→", str(chair.client.view))
    chair.do("saves", chair.client.submit)
    assert meeting_days(chair) == ["2026-12-08", "2027-03-09", "2027-04-13"]
    assert changes == ["M-2", "M-3"]
    assert "Rescheduled: M-2, M-3." in chair.last.reply


def test_only_a_request_for_a_break_offers_the_series(chair):
    assert "months to skip" not in chair.say("skip August").last.reply
    schedule_series(chair)
    cases = {
        "Can we pause the meetings from July to September?": True,
        "we don't meet in july, august or december": True,
        "summer break July-August": True,
        "skip August": True,
        "pause the series until September": True,
        "no meetings in July and August?": False,
        "I can't attend the meetings in July and August": False,
        "pause the meeting reminders from July to September": False,
        "no meeting in February": False,
    }
    for typed, is_break in cases.items():
        assert ("months to skip" in chair.say(typed).last.reply) == is_break, typed


@pytest.mark.parametrize(
    ("typed", "starts"),
    [
        ("from now on we meet on Thursdays, same time", ["12-10 10:00", "01-14 10:00"]),
        (
            "from now on we meet on the third Thursday at 14:00",
            ["12-17 14:00", "01-21 14:00"],
        ),
        ("move our meetings to the last Friday", ["12-25 10:00", "01-29 10:00"]),
        ("move all meetings to 14:00", ["12-08 14:00", "01-12 14:00"]),
        ("change the schedule", ["12-08 10:00", "01-12 10:00"]),
    ],
)
def test_new_schedule_is_filled_in(chair, typed, starts):
    schedule_series(chair)

    chair.say(typed).press("Yes")
    chair.do("previews", chair.client.submit).do("saves", chair.client.submit)

    stored = chair.group.bot.values("SELECT starts_local FROM meeting ORDER BY number")
    assert [str(start)[5:16] for start in stored][:2] == starts


def test_old_day_in_a_new_schedule_needs_no_remark(chair):
    schedule_series(chair)

    chair.say("From now on we meet on Thursdays instead of Tuesdays").press("Yes")

    assert "instead" not in chair.last.reply


def test_part_of_a_new_schedule_that_is_not_used_is_quoted(chair):
    schedule_series(chair)

    chair.say("from now on we meet on Thursdays or Fridays").press("Yes")

    assert "or Fridays" in chair.last.reply
