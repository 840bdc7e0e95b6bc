"""Which question about an idea comes next, and when."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.practices import FOLLOW_UP_FIELDS, REQUIRED, PracticeContent
from bot.domain.practices.follow_ups import (
    is_time,
    key_of,
    next_morning,
    open_questions,
)

from support.factories import a_content, a_practice

ZONES = ("Europe/Lisbon", "Europe/Tallinn", "Pacific/Auckland")
SOME_DAY = datetime(2026, 1, 1, tzinfo=UTC)


def test_every_field_that_print_needs_is_asked_for():
    assert set(REQUIRED) <= set(FOLLOW_UP_FIELDS)


def test_what_the_next_edition_needs_first_is_asked_first_and_never_what_is_known():
    empty = a_practice(content=PracticeContent(), unknown=("evidence", "transfer"))
    full = a_practice(content=a_content(resources="Two people"))

    asked = open_questions(empty, has_themes=True)

    assert asked[:3] == ("resources", "problem", "summary")
    assert open_questions(full, has_themes=True) == ()


def test_what_the_text_already_says_is_not_asked():
    text = "We call people.\n\nChallenge\nPeople are alone.\n\nBudget: EUR 40,000"
    practice = a_practice(content=PracticeContent(description=text, nuts_name="Tartu"))

    asked = open_questions(practice, has_themes=False)

    assert not {"problem", "resources", "themes", "country"} & {*asked}
    assert "transfer" in asked


@given(st.timedeltas(timedelta(), timedelta(days=800)), st.sampled_from(ZONES))
def test_between_two_questions_there_is_a_week(later, name):
    now, zone = SOME_DAY + later, ZoneInfo(name)

    first = next_morning(now, zone)
    second = next_morning(first, zone)

    assert now < first <= now + timedelta(days=7, hours=1)
    assert (first.hour, first.weekday()) == (9, 1)
    assert second.date() - first.date() == timedelta(days=7)
    assert key_of(1, first, zone) != key_of(1, second, zone)


@pytest.mark.parametrize(("days", "is_asked"), [(1, False), (4, True), (200, False)])
def test_an_idea_is_asked_about_neither_at_once_nor_for_ever(days, is_asked):
    assert is_time(SOME_DAY, SOME_DAY + timedelta(days=days)) is is_asked
