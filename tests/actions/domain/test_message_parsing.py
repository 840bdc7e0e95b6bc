"""Parsing a message as an action item, with due dates relative to its date."""

from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.actions.drafts import find_due_date, parse_message
from bot.domain.common.dates import AmbiguousDate, DateContext, ExactDate, PastDate
from bot.domain.common.errors import InvalidInputError

WRITTEN = date(2026, 11, 19)  # a Thursday
FRIDAY = date(2026, 11, 20)


def read(title, *, later=0, next_meeting=None, then=None):
    """Parse a line ``later`` days after it was written."""
    return find_due_date(
        title,
        written=DateContext(day=WRITTEN, next_meeting=then),
        today=DateContext(
            day=WRITTEN + timedelta(days=later), next_meeting=next_meeting
        ),
    )


@pytest.mark.parametrize("later", [0, 1])
def test_future_weekday_is_relative_to_message_date(later):
    due = read("Send the figures by Friday", later=later)

    assert due.match.title == "Send the figures"
    assert due.match.reading.day == FRIDAY
    assert due.original_day is None


def test_tomorrow_is_relative_to_message_date():
    due = read("Send it by tomorrow", later=1)

    assert due.match.reading.day == FRIDAY


def test_past_weekday_is_reinterpreted_from_today():
    due = read("Send the figures by Friday", later=4)

    assert due.match.reading.day == date(2026, 11, 27)
    assert due.original_day == FRIDAY


@pytest.mark.parametrize(
    "phrase", ["by 20 November", "by 20.11.", "by 20 November 2026"]
)
@pytest.mark.parametrize("later", [4, 300])
def test_past_date_does_not_roll_over_to_next_year(phrase, later):
    due = read(f"Send the figures {phrase}", later=later)

    assert isinstance(due.match.reading, PastDate)
    assert due.match.reading.day == FRIDAY


def test_ambiguous_date_drops_past_readings():
    due = find_due_date(
        "Send it by 01/12",
        written=DateContext(day=date(2026, 1, 2)),
        today=DateContext(day=date(2026, 2, 1)),
    )

    assert isinstance(due.match.reading, AmbiguousDate)
    assert due.match.reading.days[0] == date(2026, 12, 1)


def test_next_meeting_is_relative_to_message_date():
    then = date(2026, 11, 24)
    now = date(2026, 12, 8)

    ahead = read("Send it by the next meeting", later=1, then=then, next_meeting=then)
    over = read("Send it by the next meeting", later=9, then=then, next_meeting=now)
    missing = read("Send it by the next meeting", later=9, then=then)

    assert (ahead.match.reading.day, ahead.original_day) == (then, None)
    assert (over.match.reading.day, over.original_day) == (now, then)
    assert missing.match.reading == PastDate(day=then, words="by the next meeting")


PHRASES = (
    *("by Friday", "Friday", "by tomorrow", "by 03/04", "by 20 November", "by March"),
    *("in two weeks", "by 31 April", "by the end of the month", "last year"),
)


@given(phrase=st.sampled_from(PHRASES), later=st.integers(0, 800))
def test_parsed_date_is_never_in_past(phrase, later):
    match = read(f"Send the figures {phrase}", later=later).match
    today = WRITTEN + timedelta(days=later)

    if isinstance(match.reading, ExactDate):
        assert match.reading.day >= today
    if isinstance(match.reading, AmbiguousDate):
        assert min(match.reading.days) >= today
    assert match.whole == f"Send the figures {phrase}"


def make_message(text):
    return {"text": text, "ts": "1795046400.000100", "user": "U1"}


def test_parse_message_takes_leading_mentions_and_first_line():
    text = "<@U2>\n\nSend it to <@U3>\nThanks &amp; bye"

    message = parse_message(
        make_message(text), names={"U2": "a <b> | c"}.get, permalink=""
    )

    assert message.line == "<@U2|a b c> Send it to <@U3|U3>"
    assert message.text == "@a b c\n\nSend it to @U3\nThanks & bye"
    assert message.mentions == ("U2", "U3")
    assert message.author == "U1"
    assert message.written_at == datetime(2026, 11, 19, 0, tzinfo=UTC) + timedelta(
        microseconds=100
    )


@pytest.mark.parametrize("text", ["", "  \n ", None])
def test_message_without_text_is_rejected(text):
    with pytest.raises(InvalidInputError):
        parse_message(make_message(text), names={}.get)
