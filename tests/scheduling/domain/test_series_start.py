"""Starting a series earlier, in step with the entered date."""

from datetime import UTC, date, datetime, time, timedelta
from itertools import islice

from hypothesis import given
from hypothesis import strategies as st

from bot.domain.meetings.recurrence import Cadence, Series
from bot.domain.scheduling.recurrence import (
    OccurrenceOutcome,
    occurrences,
    start_earlier,
    starting_on,
)

TODAY = date(2021, 1, 1)
NOW = datetime(2021, 1, 1, 9, tzinfo=UTC)


@st.composite
def rules(draw):
    series = Series(
        title="Meeting",
        cadence=draw(st.sampled_from(Cadence)),
        every=draw(st.integers(1, 6)),
        starts_on=TODAY,
        local_time=time(14),
        zone="Europe/Brussels",
        duration_minutes=60,
        mode="online",
    )
    return starting_on(series, TODAY + timedelta(days=draw(st.integers(0, 700))))


@given(rules(), st.integers(0, 6))
def test_start_earlier_stays_in_step_with_entered_date(series, before):
    shifted = start_earlier(series, before=before, after=NOW)

    days = [
        slot.occurs_on
        for slot in islice(occurrences(shifted), 150)
        if slot.outcome is not OccurrenceOutcome.NO_SUCH_DAY
    ]
    assert TODAY <= shifted.starts_on <= series.starts_on
    assert days[0] == shifted.starts_on
    assert days.index(series.starts_on) <= before
    further = start_earlier(series, before=before + 1, after=NOW)
    assert further.starts_on <= shifted.starts_on


def test_start_earlier_ignores_skipped_months():
    summer = Series(
        title="Meeting",
        cadence=Cadence.DAY_OF_MONTH,
        month_day=14,
        starts_on=date(2021, 9, 14),
        local_time=time(14),
        zone="Europe/Brussels",
        duration_minutes=60,
        mode="online",
        skip_months=(8,),
    )

    shifted = start_earlier(summer, before=1, after=NOW)

    assert shifted.starts_on == date(2021, 7, 14)
