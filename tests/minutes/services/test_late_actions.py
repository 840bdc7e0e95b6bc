"""An action's card, the export and the annual report agree on what was late."""

import pytest

from bot.services.actions import queries
from bot.services.overview import reports
from templates.actions import cards, files

from support.meetings.monthly_minutes import MonthlyGroup


@pytest.mark.parametrize(("meeting", "is_late"), [(2, False), (3, True)])
def test_action_is_late_only_after_the_first_meeting_since_it_was_due(
    database, meeting, is_late
):
    group = MonthlyGroup(database)
    group.save(1, "Action: Draft the survey by 31 January")
    for number in range(2, meeting):
        group.save(number, "We talked about the budget.")
    group.save(meeting, "A-1 is done.")

    details = group.do(queries.show, reference=1)

    assert ("completed late" in str(cards.detail_card(details))) is is_late
    assert bool(files.cells(details.view, details.today)["Done late"]) is is_late
    assert group.do(reports.read).total.closed_late == is_late
