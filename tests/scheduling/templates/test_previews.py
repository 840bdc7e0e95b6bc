"""The preview of a new meeting series."""

from datetime import UTC, datetime

import pytest

from bot.domain.common.form_input import FormReader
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
