"""The preview of a new meeting series."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bot.domain.common.form_input import FormReader
from bot.domain.scheduling import recurrence
from bot.domain.scheduling.planning import read_schedule
from templates.scheduling.modals import MeetingModalState
from templates.scheduling.previews import schedule_preview


@pytest.mark.parametrize(
    ("day", "has_hint"), [("2026-12-31", True), ("2026-12-24", False)]
)
def test_fifth_weekday_preview_suggests_last_weekday(day, has_hint):
    values = {"title": "Monthly", "day": day, "time": "14:00", "repeats": "weekday"}
    form = FormReader(values | {"zone": "Europe/Brussels"})
    schedule = read_schedule(form, now=datetime(2026, 12, 1, tzinfo=UTC))

    preview = schedule_preview(MeetingModalState(sig_id=1), schedule)

    assert ("Monthly by last weekday" in str(preview.to_dict())) is has_hint


def test_local_time_is_repeated_only_when_it_changes():
    values = {"title": "M", "day": "2027-01-12", "time": "14:00", "repeats": "weekday"}
    form = FormReader(values | {"zone": "Europe/Brussels"})
    schedule = read_schedule(form, now=datetime(2026, 12, 1, tzinfo=UTC))
    schedule = replace(
        schedule,
        occurrences=recurrence.preview(
            schedule.series, after=datetime(2026, 12, 1, tzinfo=UTC)
        ),
        people={"Europe/Paris": 2, "Europe/Istanbul": 1},
    )

    preview = str(schedule_preview(MeetingModalState(sig_id=1), schedule).to_dict())

    assert [preview.count(time) for time in ("14:00", "15:00", "16:00")] == [1, 1, 1]
    assert "13 April 2027 (15:00 in Istanbul)" in preview
    assert "'input'" not in preview
