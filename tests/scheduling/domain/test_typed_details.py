"""A meeting's details, typed after a command. The lines are model-written."""

from datetime import date
from itertools import permutations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.scheduling.typed_details import read_details, read_lead_times

FIELDS = ("title", "day", "time", "duration", "repeats", "every", "ends_on", "place")


def read(text):
    return read_details(text, today=date(2027, 1, 7), zone="Europe/Brussels")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("2027-02-03 14:00 Kick-off", "Kick-off 2027-02-03 14:00 once"),
        ("2027-02-03T14:00", "2027-02-03 14:00 once"),
        ("first Tuesday of every month 10:00 CET", "2027-02-02 10:00 weekday 1"),
        ("monthly, on the 2nd Tuesday at 9", "2027-01-12 09:00 weekday 1"),
        ("every last Friday 14h", "2027-01-29 14:00 last_weekday 1"),
        ("every other Monday until June", "2027-01-11 weeks 2 2027-06-30"),
        ("every 2 weeks on Monday from 1 March", "2027-03-01 weeks 2"),
        ("every first Monday starting in March", "2027-03-01 weekday 1"),
        ("every month on the 15th", "2027-01-15 day 1"),
        ("Monthly call Tuesday 16 March", "Monthly call 2027-03-16 weekday 1"),
        ("3 May, 90 min about Weekly figures", "Weekly figures 2027-05-03 90 once"),
        ("Q1 review 15.2. 10.30 for 2h", "Q1 review 2027-02-15 10:30 120 once"),
        ("WP 2 call 10.05 at 9", "WP 2 call 2027-05-10 09:00 once"),
        ("Lisbon visit March 3 2-4pm", "Lisbon visit 2027-03-03 14:00 120 once"),
        ("March 3 - 14:00", "2027-03-03 14:00 once"),
        ("Mon 1 Feb from 10 to 12", "2027-02-01 10:00 120 once"),
        ("Wed 10am", "2027-01-13 10:00 once"),
        ("3 May 10:00 UK time in Riga", "2027-05-03 11:00 once Riga"),
        ("3 May 10:00 UTC+3", "2027-05-03 09:00 once"),
        ("Monthly call next Thursday", "Monthly call 2027-01-14 weekday 1"),
        ("Status 19.3 kl. 13-14", "Status 2027-03-19 13:00 60 once"),
        ("Summer school", "Summer school"),
    ],
)
def test_details_are_read(text, expected):
    values, unused, _ = read(text)

    assert " ".join(values[name] for name in FIELDS if name in values) == expected
    assert not unused


def test_order_does_not_matter():
    parts = ("AI Act", "3 March", "15:00 EET", "45 min", "https://example.org/1")
    for order in permutations(parts):
        assert read(" ".join(order)).values == {
            "title": "AI Act",
            "day": "2027-03-03",
            "time": "14:00",
            "duration": "45",
            "join_url": "https://example.org/1",
            "repeats": "once",
        }, order


@pytest.mark.parametrize(
    ("text", "mode"),
    [
        ("Workshop in person 3 May", "in_person"),
        ("Workshop 3 May in Riga", "in_person"),
        ("Workshop 3 May in Riga https://example.org/1", "hybrid"),
        ("Workshop 3 May in Teams", "online"),
    ],
)
def test_format_follows_from_the_details(text, mode):
    values = read(text).values

    assert (values["title"], values["mode"]) == ("Workshop", mode)


def test_unclear_date_is_pointed_out():
    values, _, days = read("04/03 10:00")

    assert (values["day"], days) == ("2027-03-04", (date(2027, 3, 4), date(2027, 4, 3)))


def test_leftovers_are_returned():
    details = read('"Call" 3 May 2020 with @anna bring cake')

    assert details.unused == "with @anna, 3 May 2020, bring cake"


def test_reminders_must_be_on_offer():
    assert read_lead_times("the day before and 1 hour before") == ("1440", "60")
    assert read_lead_times("1 day and 7 hours before") == ()


WORDS = 'every|monthly|Friday|last|31|9999|until|from|at|-|23:59|CET|May|0 min|"|1.1'


@given(st.lists(st.sampled_from(WORDS.split("|")) | st.text(), max_size=12))
def test_any_text_can_be_read(words):
    assert len(read(" ".join(words)).values.get("title", "")) <= 150
