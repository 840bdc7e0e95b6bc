"""The times that are typed with a request for a poll."""

from datetime import date

import pytest

from bot.domain.polls.drafts import PollDraft, with_typed_times

TODAY = date(2027, 1, 2)
DRAFT = PollDraft(
    values={
        "zone": "UTC",
        "deadline_day": "2027-01-11",
        "day_3": "2027-01-14",
        "time_3": "09:00",
    }
)


def test_typed_times_replace_the_suggestions_and_follow_the_deadline():
    draft = with_typed_times(DRAFT, "7 January 10:00; 8 January 14:00", today=TODAY)

    assert [(local.day, local.hour) for local, _ in draft.times()] == [(7, 10), (8, 14)]
    assert draft.values["deadline_day"] == "2027-01-06"


def test_days_without_any_time_get_the_first_suggested_one():
    suggested = PollDraft(values={**DRAFT.values, "time_1": "11:00"})

    draft = with_typed_times(suggested, "7 January; 14 January", today=TODAY)

    assert [(at.day, at.hour) for at, _ in draft.times()] == [(7, 11), (14, 11)]


@pytest.mark.parametrize("text", [";", "7 January 10:00", "7 January 10:00; 8 January"])
def test_incomplete_times_are_not_used(text):
    assert with_typed_times(DRAFT, text, today=TODAY) is None


@pytest.mark.parametrize(
    ("text", "title"),
    [
        ("Tue 10:00, Wed 14:00", None),
        ("Tuesday, 5 January, 10:00; Wednesday, 6 January, 14:00", None),
        ("Spring workshop Tue 10:00, Wed 14:00", "Spring workshop"),
        ("Spring workshop: 5 January 10:00; 6 January 14:00", "Spring workshop"),
        ("Spring workshop on Tuesday at 10am or Wednesday at 2pm", "Spring workshop"),
        ("Budget, fees and dues - 5 Jan 10h and 6 Jan 14h", "Budget, fees and dues"),
        ("Friday club Tue 10:00, Wed 14:00", "Friday club"),
        ("Black Friday 5 January 10:00, 6 January 14:00", "Black Friday"),
        ("Plans for March Tue 10:00, Wed 14:00", "Plans for March"),
        ("Horizon 2030 Tue 10:00, Wed 14:00", "Horizon 2030"),
        ("Workshop 2 Tue 10:00 UTC, Wed 14:00 UTC", "Workshop 2"),
    ],
)
def test_words_before_the_times_are_the_title(text, title):
    draft = with_typed_times(DRAFT, text, today=TODAY)

    assert [(local.day, local.hour) for local, _ in draft.times()] == [(5, 10), (6, 14)]
    assert draft.values.get("title") == title


@pytest.mark.parametrize(
    "text",
    [
        "Friday club",
        "Workshop Tue 10:00",
        "Workshop Mon or Tue 10:00, Wed 14:00",
        "Workshop not before Tue 10:00, Wed 14:00",
        "Workshop 31 February 10:00, Wed 14:00, Thu 14:00",
        "Workshop Tue 10:00, dinner Wed 18:00",
        f"{'Long ' * 30}Tue 10:00, Wed 14:00",
    ],
)
def test_unclear_title_or_times_are_not_used(text):
    assert with_typed_times(DRAFT, text, today=TODAY) is None
