"""Pagination on the Home tab, and detecting a quorum at risk."""

from dataclasses import replace
from datetime import timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.meetings import AgendaItem
from bot.domain.meetings.quorum import AttendanceForecast
from bot.domain.overview.home import PAGE_SIZES, HomePage, NextMeeting, page_start

from support.factories import NOW
from support.meetings.meeting_group import make_meeting

WEAK = AttendanceForecast(coming=frozenset("a"), silent=frozenset("bcd"), needed=3)
LOST = AttendanceForecast(coming=frozenset("a"), declined=frozenset("bcd"), needed=3)
MET = AttendanceForecast(coming=frozenset("abc"), silent=frozenset("d"), needed=3)


@given(st.sampled_from(list(PAGE_SIZES)), st.integers(), st.integers(0, 10_000))
def test_page_start_is_aligned_and_in_range(part, offset, total):
    start = page_start(part, offset, total)

    assert start % PAGE_SIZES[part] == 0
    assert 0 <= start < max(total, 1)


@given(st.sampled_from(list(PAGE_SIZES)), st.integers(0, 500))
def test_paging_shows_every_entry_once(part, total):
    seen = []
    offset = 0
    while offset is not None:
        start = page_start(part, offset, total)
        seen += range(start, min(start + PAGE_SIZES[part], total))
        offset = HomePage(part=part, total=total, offset=start).next_offset

    assert seen == list(range(total))


@pytest.mark.parametrize(
    ("forecast", "days", "at_risk"),
    [
        pytest.param(WEAK, 3, True, id="near and not enough"),
        pytest.param(WEAK, 10, False, id="there is time"),
        pytest.param(LOST, 10, True, id="cannot be reached"),
        pytest.param(MET, 1, False, id="enough"),
        pytest.param(LOST, -0.01, False, id="it runs"),
        pytest.param(AttendanceForecast(), 1, False, id="no clusters"),
    ],
)
def test_quorum_at_risk(forecast, days, at_risk):
    meeting = make_meeting(NOW + timedelta(days=days))
    vote = AgendaItem(position=1, kind="decision", title="Licence", minutes=10)
    upcoming = NextMeeting(meeting=replace(meeting, agenda=(vote,)), forecast=forecast)

    assert upcoming.is_quorum_at_risk(NOW) is at_risk
    assert not NextMeeting(meeting=meeting, forecast=forecast).is_quorum_at_risk(NOW)
