"""A meeting's details, typed after a command. The lines are model-written."""

from datetime import date
from itertools import permutations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.scheduling.typed_details import (
    read_break,
    read_details,
    read_lead_times,
)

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
        ("20 April from 14h00 till 15h00", "2027-04-20 14:00 60 once"),
        ("every second Tuesday in month as from April", "2027-04-13 weekday 1"),
        ("Call each 14 days from 18.1.", "Call 2027-01-18 weeks 2"),
        ("Call, day 21/01, 10 to 16", "Call 2027-01-21 10:00 360 once"),
        ("Summer school", "Summer school"),
        ("9 March at 2:30", "2027-03-09 14:30 once"),
        ("9 March at 2:30am", "2027-03-09 02:30 once"),
        ("9 March 06:30", "2027-03-09 06:30 once"),
        ("9 March at 3", "2027-03-09 15:00 once"),
        ("9 March 11:30-1", "2027-03-09 11:30 90 once"),
        ("9 March 5:30 to 7", "2027-03-09 17:30 90 once"),
        ("9 March at 8 in the evening", "2027-03-09 20:00 once"),
        ("9 March at 1430", "2027-03-09 14:30 once"),
        ("9 March 0930-1100", "2027-03-09 09:30 90 once"),
        ("Vision 2030 9 March 2030", "Vision 2030 2030-03-09 once"),
        ("Top 1000 on 9 March", "Top 1000 2027-03-09 once"),
        ("18.02. 10-11.30 Funding calls", "Funding calls 2027-02-18 10:00 90 once"),
        ("18.10. 10-12 Market study", "Market study 2027-10-18 10:00 120 once"),
        ("18.05 10.30", "2027-05-18 10:30 once"),
        ("next week", "2027-01-15 once"),
        ("Board in two weeks", "Board 2027-01-21 once"),
        ("Board Tue., Sept. 14", "Board 2027-09-14 once"),
        ("Board Thu. 4 March", "Board 2027-03-04 once"),
        ("*Board* _9 March_ *10:00*", "Board 2027-03-09 10:00 once"),
        ("every four weeks on Thursday", "2027-01-14 weeks 4"),
        ("every 12 weeks on Thursday", "2027-01-14 weeks 12"),
        ("Board every third week on Thu", "Board 2027-01-14 weeks 3"),
        ("Board four-weekly on Thursday", "Board 2027-01-14 weeks 4"),
        ("Board every fortnight on Monday", "Board 2027-01-11 weeks 2"),
        ("Board weekly on Monday", "Board 2027-01-11 weeks 1"),
        ("Board on Mondays", "Board 2027-01-11 weeks 1"),
        ("Board once a quarter first Mon", "Board 2027-02-01 weekday 3"),
        ("first Thursday every 2 months", "2027-02-04 weekday 2"),
        ("Call every second Friday starting 15.1.", "Call 2027-01-15 weeks 2"),
        ("every second Friday starting 12.2.", "2027-02-12 weekday 1"),
        ("every second Friday starting in October", "2027-10-08 weekday 1"),
        ("Budget week 6 Wednesday 12.00", "Budget 2027-02-10 12:00 once"),
        ("Budget on Wed of week 6", "Budget 2027-02-10 once"),
        ("Week 6 review Wednesday", "Week 6 review 2027-01-13 once"),
        (
            "first Tuesday each month 13 CET until June",
            "2027-02-02 13:00 weekday 1 2027-06-30",
        ),
        ("in Lyon, 4 March 9h-12h30 about Fair", "Fair 2027-03-04 09:00 210 once Lyon"),
        ("2nd workshop 3 May", "2nd workshop 2027-05-03 once"),
        ("Plans for next year 3 May", "Plans for next year 2027-05-03 once"),
    ],
)
def test_details_are_read(text, expected):
    values, unused, _ = read(text)

    assert " ".join(values[name] for name in FIELDS if name in values) == expected
    assert not unused


@pytest.mark.parametrize(
    ("text", "unused"),
    [
        ("Board 31 February", "31 February"),
        ("Board in March", "in March"),
        ("Board next month", "next month"),
        ("Board afternoon 3 May", "afternoon"),
        ("10:00 Board 14:00", "14:00"),
        ("13 April Board 4 May", "4 May"),
        ("Board 1st and 3rd Thursday", "1st and 3rd Thursday"),
        ("Board every Tuesday and Thursday", "and Thursday"),
        ("Board every day", "every day"),
        ("Board twice a month", "twice a month"),
    ],
)
def test_unusable_date_is_reported_and_stays_out_of_the_title(text, unused):
    details = read(text)

    assert (details.values["title"], details.unused) == ("Board", unused)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("from 15:00 to 16:00", "16:00"),
        ("time from 3 to 4", "16:00"),
        ("15:00 -> 16:00", "16:00"),
        ("from 9 March to 16 March", "2027-03-16"),
        ("from 9 to 16 March", "2027-03-16"),
        ("from Tuesday 15:00 to Friday 10:00-11:00", "2027-03-12 10:00 60"),
        ("Friday from 10:00 to 12:00", "2027-03-12 10:00 120"),
        ("Friday instead of Tuesday", "2027-03-12"),
        ("next week", "2027-01-12"),
    ],
)
def test_move_reads_the_new_time(text, expected):
    values = read_details(
        text, today=date(2027, 1, 7), zone="Europe/Brussels", near=date(2027, 3, 9)
    ).values

    assert " ".join(values[name] for name in FIELDS if name in values) == expected


def test_day_chosen_within_a_week_is_pointed_out():
    assert len(read("next week").possible_days) == 5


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


@pytest.mark.parametrize(
    "words",
    ["except in July and August", "(not in July or August)", "no meetings july/august"],
)
def test_break_of_a_series_is_neither_a_date_nor_a_title(words):
    text = f"every second Tuesday at 10:00, {words}"

    assert read_break(text) == ("7", "8")
    assert read(text) == read("every second Tuesday at 10:00")


def test_single_day_is_no_break():
    assert read_break("every second Tuesday at 10:00, except August 10") == ()


def test_single_meeting_has_no_break():
    assert read("5 May at 10:00, not in June").unused == "not in June"
