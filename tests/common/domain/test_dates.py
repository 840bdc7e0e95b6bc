"""Parsing due date phrases: dates, time zones and ambiguous cases."""

from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common import dates
from bot.domain.common.dates import (
    AmbiguousDate,
    DateContext,
    ExactDate,
    InvalidDate,
    PastDate,
)
from bot.domain.common.dates.days import UNCLEAR
from templates import meetings
from templates.common.words import long_date

from support.due_dates import (
    ALL,
    APIA,
    BRUSSELS,
    FOUND,
    MEETING,
    NEW_YORK,
    TALLINN,
    WEDNESDAY,
    WITH_HOURS,
    table,
)
from support.paths import DATA


def read(phrase, now=WEDNESDAY, zone=BRUSSELS):
    moment = datetime.fromisoformat(now).replace(tzinfo=UTC)
    today = dates.today_in(moment, zone)
    return dates.read(phrase, DateContext(day=today, next_meeting=MEETING))


def said(reading):
    """Return a reading in the words of the tables."""
    match reading:
        case ExactDate(day=day):
            return f"{day}"
        case AmbiguousDate(days=days):
            return " ".join(["?", *map(str, days)])
        case PastDate(day=day, instead=instead):
            return f"over {day} {instead or ''}".strip()
        case InvalidDate(why=why):
            return "?" if why == UNCLEAR.why else "no day"
    return "none"


def test_there_are_enough_phrases():
    assert len(ALL) >= 250
    assert len(set(ALL)) == len(ALL)


@pytest.mark.parametrize(("zone", "now", "phrase", "meant"), ALL)
def test_a_phrase_means_a_day_where_its_writer_is(zone, now, phrase, meant):
    assert said(read(phrase, now, zone)) == meant


@pytest.mark.parametrize(("zone", "now", "phrase", "meant"), table(WITH_HOURS))
def test_an_hour_is_noticed(zone, now, phrase, meant):
    reading = read(phrase, now, zone)

    assert said(reading) == meant
    assert reading.has_hour


def test_the_next_meeting_is_a_date_only_where_there_is_one():
    today = date(2027, 2, 10)

    assert dates.read("before the next meeting", DateContext(day=today)) is None
    assert read("the next meeting") is None


@pytest.mark.parametrize("row", FOUND.strip().splitlines())
def test_a_date_is_found_in_a_line_and_its_words_leave_the_title(row):
    line, title, meant = (part.strip() for part in row.split("|"))

    found = dates.find(line, DateContext(day=date(2027, 2, 10), next_meeting=MEETING))

    assert (found.title, said(found.reading)) == (title or line, meant)
    assert found.whole == line


def rows(name):
    """Return a table of lines as people type them, with what is right."""
    lines = (DATA / name).read_text("utf-8").splitlines()
    return [line for line in lines if line and not line.startswith("#")]


@pytest.mark.parametrize(
    "row", [*rows("dates_typed.txt"), *rows("dates_typed_more.txt")]
)
def test_a_line_is_understood_whole_or_asked_about(row):
    line, title, meant = (part.strip() for part in row.split("|"))

    now = DateContext(day=date(2026, 12, 18), next_meeting=date(2027, 1, 14))
    found = dates.find(line, now)

    assert (found.title, said(found.reading)) == (title or line, meant)


HALF = 180  # days ahead that need no year
TODAY = st.dates(date(1990, 1, 1), date(2100, 12, 31))
SPOKEN = st.sampled_from([row[2] for row in ALL])
TEXT = st.one_of(
    st.text(max_size=60),
    st.lists(st.one_of(SPOKEN, st.text(max_size=8)), max_size=4).map(" ".join),
)


@given(TEXT, TODAY)
def test_no_word_of_a_line_is_ever_lost(text, today):
    """What left the title is in the words of the date, and nothing is added."""
    found = dates.find(
        text, DateContext(day=today, next_meeting=today + timedelta(days=9))
    )

    assert found.whole == text.strip()
    if found.title == found.whole:
        return
    assert found.reading is not None
    rest = found.whole.replace(found.title, "", 1)
    signs = ' \t\n,;:.!?()[]/"-\u2013\u2014'
    assert rest.strip(signs) == found.reading.words.strip(signs)


@given(st.text(min_size=1, max_size=80), TODAY)
def test_a_title_in_front_of_a_date_stays_as_it_is(title, today):
    found = dates.find(f"do {title} it by 3 December 2099", DateContext(day=today))

    assert found.title == f"do {title} it"
    assert found.whole.startswith(found.title)


@given(SPOKEN, TODAY)
def test_what_is_understood_is_never_over(phrase, today):
    reading = dates.read(phrase, DateContext(day=today))

    if isinstance(reading, ExactDate):
        assert reading.day >= today
    if isinstance(reading, AmbiguousDate):
        assert reading.days == tuple(sorted({*reading.days}))
        assert min(reading.days) >= today
    if isinstance(reading, PastDate):
        assert reading.day < today
        assert reading.instead is None or reading.instead >= today


@given(TODAY, st.integers(0, 364))
def test_each_date_that_the_bot_writes_is_read_again_as_the_same_day(today, ahead):
    day = today + timedelta(days=ahead)
    written = [long_date(day), meetings.day(day), day.isoformat(), f"{day:%d.%m.%Y}"]
    if ahead < HALF:
        written += [f"{day:%A %-d %B}", f"{day:%-d %B}"]

    read_again = {dates.read(f"by {each}", DateContext(day=today)) for each in written}

    assert {getattr(each, "day", each) for each in read_again} == {day}
    assert dates.parse_partial(long_date(day)) == day.isoformat()


@given(st.text(max_size=200), TODAY)
def test_any_text_can_be_read(text, today):
    assert said(dates.read(text, DateContext(day=today)))


def test_a_written_day_is_that_day_in_every_zone():
    for zone in (BRUSSELS, NEW_YORK, APIA, TALLINN):
        assert said(read("by 2027-02-19", zone=zone)) == "2027-02-19"


@pytest.mark.parametrize(
    ("typed", "stored"),
    [
        *(("2021", "2021"), ("2021-03", "2021-03"), ("2024-02-29", "2024-02-29")),
        *(("Mar-21", "2021-03"), ("mars-98", "1998-03"), ("March '21", "2021-03")),
        *(("March 2021", "2021-03"), ("März 2021", "2021-03"), ("3/2021", "2021-03")),
        *(("15/03/2021", "2021-03-15"), ("15.3.2021", "2021-03-15")),
        *(("2021.03.15", "2021-03-15"), ("2021. 03. 15.", "2021-03-15")),
        *(("2019.09", "2019-09"), ("31.12.2024.", "2024-12-31")),
        *(("March, 2022", "2022-03"),),
        *(("15 mars 2021", "2021-03-15"), ("2021-3-15", "2021-03-15")),
        *(("01.03.2021 00:00:00", "2021-03-01"), ("since 2021", "2021")),
    ],
)
def test_a_fact_has_a_date_as_exact_as_it_is_known(typed, stored):
    assert dates.parse_partial(typed) == stored
    assert dates.parse_partial(stored) == stored


@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ("15.03.21", "“15.03.21” needs a four-digit year. Enter 2021-03-15."),
        ("March 21", "“March 21” needs a four-digit year. Enter 2021-03."),
        ("03/04/2021", "is ambiguous. Enter 2021-03-04 or 2021-04-03."),
        ("2021-02-30", "“2021-02-30” isn't a valid date: February 2021 has 28 days."),
        ("31 April 2021", "valid date: April 2021 has 30 days. Enter a date such as"),
        ("2021-13", "“2021-13” isn't a valid date: there's no month 13. Enter"),
        *(
            (bad, f"date “{bad}”")
            for bad in ("", "21", "soon", "2019-2023", "15 March")
        ),
    ],
)
def test_what_is_no_date_of_a_fact_is_named_with_what_to_write(typed, said):
    with pytest.raises(ValueError, match="Enter") as refused:
        dates.parse_partial(typed)

    assert said in str(refused.value)


@given(st.dates(date(1000, 1, 1)))
def test_a_stored_day_begins_with_itself(day):
    assert dates.first_day(day.isoformat()) == day
    assert dates.first_day(day.isoformat()[:7]) == day.replace(day=1)
