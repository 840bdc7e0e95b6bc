"""Minutes: the approval workflow, and lossless editing through a form."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.meetings import MeetingStatus, MinutesStatus
from bot.domain.minutes import rules as minutes_rules
from bot.domain.minutes import text as minutes_text
from bot.domain.minutes.text import MAX_PART, fits_form, join, split, tidy_body

from support.paper.factories_paper import make_meeting

ORDER = list(MinutesStatus)
STEPS = {
    "draft": minutes_rules.status_after_edit,
    "circulate": minutes_rules.status_after_circulation,
    "approve": minutes_rules.status_after_approval,
}
lines = st.text(st.sampled_from("ab #-*\n\u00e4`"), min_size=1, max_size=40) | st.just(
    "## Notes"
)


@given(
    status=st.sampled_from(list(MeetingStatus)),
    steps=st.lists(st.sampled_from(sorted(STEPS)), max_size=8),
)
def test_status_only_advances_towards_approved(status, steps):
    meeting = make_meeting(status=status, minutes_status=MinutesStatus.NONE)
    for step in steps:
        before = meeting.minutes_status
        try:
            after = STEPS[step](meeting)
        except InvalidTransitionError:
            continue
        assert ORDER.index(after) >= ORDER.index(before)
        assert before is not MinutesStatus.APPROVED or step == "approve"
        if after is MinutesStatus.APPROVED:
            assert before in {MinutesStatus.CIRCULATED, MinutesStatus.APPROVED}
        meeting = make_meeting(status=status, minutes_status=after)

    if meeting.minutes_status is not MinutesStatus.NONE:
        assert status in {MeetingStatus.IN_PROGRESS, MeetingStatus.HELD}
    if ORDER.index(meeting.minutes_status) > ORDER.index(MinutesStatus.DRAFT):
        assert status is MeetingStatus.HELD


@given(st.lists(lines, min_size=1, max_size=30).map("\n".join))
def test_split_and_join_round_trip(text):
    try:
        body = tidy_body(text)
    except InvalidInputError:
        return

    assert tidy_body(body) == body
    assert join(split(body)) == body


@given(st.lists(st.text("ab ", min_size=1, max_size=900), min_size=1, max_size=30))
def test_short_paragraphs_fit_form(paragraphs):
    try:
        body = tidy_body("\n\n".join(paragraphs))
    except InvalidInputError:
        return

    assert all(len(part) <= MAX_PART for part in split(body))
    assert fits_form(body)


def test_long_paragraph_does_not_fit_form():
    assert not fits_form(tidy_body("x" * (MAX_PART + 1)))


def test_too_many_parts_do_not_fit_form():
    assert not fits_form("\n\n".join(f"## Part {number}" for number in range(60)))


@pytest.mark.parametrize("text", ["", "  \n ", "\u200b"])
def test_empty_note_is_rejected(text):
    with pytest.raises(InvalidInputError, match="Please enter a note"):
        minutes_text.tidy_note(text)


def test_note_limit_is_3000_characters():
    assert minutes_text.tidy_note("x" * 3000) == "x" * 3000
    with pytest.raises(
        InvalidInputError, match="That's 3001 characters; the limit is 3000"
    ):
        minutes_text.tidy_note("x" * 3001)
