"""Minutes that were imported as circulated, without a text, can be approved."""

import pytest

from bot.domain.common.errors import StaleVersionError
from bot.services.minutes import commands as minutes

from support.databases import stored
from support.exchange.exchange_files import export_json, read_errors
from support.meetings.monthly_minutes import MonthlyGroup

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    group = MonthlyGroup(database, months=2)
    values = {"status": "held", "minutes_status": "circulated"}
    stored.update(database, "meeting", values, number=1)
    return group


def test_notes_approve_them_and_undo_takes_it_back(group):
    group.save(2, group.template(2).replace(") |  |", ") | Yes |"))
    assert group.record(1).approval.meeting == 2

    group.undo(2)

    assert group.record(1).meeting.minutes_status == "circulated"


def test_export_of_their_approval_can_be_imported(group, database, tmp_path):
    group.do(minutes.approve, number=1, revision=0)

    exported = export_json(database, tmp_path / "out")

    assert exported["meetings"][0]["approval"]["revision"] == 0
    assert read_errors(exported) == []


def test_text_added_since_is_not_approved_unseen(group):
    group.save(1, "Decision: Buy a van")

    with pytest.raises(StaleVersionError, match="edited since"):
        group.do(minutes.approve, number=1, revision=0)
