"""Which follow-up question comes next, and when."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.practices import FOLLOW_UP_FIELDS, REQUIRED, PracticeContent
from bot.domain.practices.follow_ups import (
    is_question_age,
    next_question_time,
    open_questions,
    question_key,
)

from support.factories import make_content, make_practice

ZONES = ("Europe/Lisbon", "Europe/Tallinn", "Pacific/Auckland")
SOME_DAY = datetime(2026, 1, 1, tzinfo=UTC)


def test_follow_ups_cover_all_required_fields():
    assert set(REQUIRED) <= set(FOLLOW_UP_FIELDS)


def test_questions_are_ordered_and_skip_filled_or_unknown_fields():
    empty = make_practice(content=PracticeContent(), unknown=("evidence", "transfer"))
    lessons = {"difficulties": "Money", "difficulty_kinds": ("funding",)}
    full = make_practice(content=make_content(resources="Two people", **lessons))

    questions = open_questions(empty, has_themes=True)

    assert questions[:3] == ("difficulties", "difficulty_kinds", "problem")
    assert questions[-1] == "resources"
    assert open_questions(full, has_themes=True) == ()


def test_facts_stated_in_text_are_not_asked():
    text = "We call people.\n\nChallenge\nPeople are alone.\n\nBudget: EUR 40,000"
    practice = make_practice(
        content=PracticeContent(description=text, nuts_name="Tartu")
    )

    questions = open_questions(practice, has_themes=False)

    assert not {"problem", "resources", "themes", "country"} & {*questions}
    assert "transfer" in questions


@given(st.timedeltas(timedelta(), timedelta(days=800)), st.sampled_from(ZONES))
def test_questions_are_one_week_apart(later, name):
    now = SOME_DAY + later
    zone = ZoneInfo(name)

    first = next_question_time(now, zone)
    second = next_question_time(first, zone)

    assert now < first <= now + timedelta(days=7, hours=1)
    assert (first.hour, first.weekday()) == (9, 1)
    assert second.date() - first.date() == timedelta(days=7)
    assert question_key(1, first, zone) != question_key(1, second, zone)


@pytest.mark.parametrize(("days", "is_asked"), [(1, False), (4, True), (200, False)])
def test_question_is_asked_only_within_age_window(days, is_asked):
    assert is_question_age(SOME_DAY, SOME_DAY + timedelta(days=days)) is is_asked
