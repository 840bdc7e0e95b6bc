"""An older file doesn't undo a reopening, where its age can be told."""

from functools import partial

import pytest

from bot.domain.common.permissions import Role
from bot.services.recommendations import rounds
from bot.services.scheduling import commands as scheduling

from support.databases import stored
from support.exchange.exchange_files import clock, export_json, find_record, import_json
from support.groups import add_caller

ADOPTION = {"id": "D-1", "text": "R-1 is adopted: Share data", "status": "adopted"}
RECOMMENDATION = {
    "id": "R-1",
    "title": "Share data",
    "statement": "Regions should share data.",
    "status": "adopted",
    "decision": "D-1",
}
MEETING = {
    "id": "M-1",
    "number": 1,
    "title": "Board",
    "starts_local": "2026-11-20T14:00",
    "status": "scheduled",
}


@pytest.fixture
def chair(database):
    file = {
        "decisions": [ADOPTION],
        "recommendations": [RECOMMENDATION],
        "meetings": [MEETING],
    }
    return add_caller(database, import_json(database, file).sig, Role.CHAIR)


@pytest.fixture
def export(database, tmp_path):
    return partial(export_json, database, tmp_path / "out")


def test_recommendation_stays_reopened(database, chair, export):
    older = export()
    rounds.reopen(database, clock, chair, number=1)

    report = import_json(database, older)

    assert report.is_empty
    assert set(report.warnings) == {
        "R-1 remains proposed, although the file says adopted.",
        "D-1 remains superseded, although the file says adopted.",
    }


def test_later_decision_adopts_a_reopened_recommendation(database, chair, export):
    rounds.reopen(database, clock, chair, number=1)
    file = {
        "decisions": [ADOPTION | {"id": "D-3"}],
        "recommendations": [RECOMMENDATION | {"decision": "D-3"}],
    }

    import_json(database, file)

    assert find_record(export(), "recommendations", "R-1")["status"] == "adopted"


def test_only_a_fresh_file_cancels_a_reopened_meeting(database, chair, export):
    scheduling.mark_not_held(database, clock, chair, number=1)
    older = export()
    scheduling.reopen(database, clock, chair, text="M-1")

    report = import_json(database, older)
    import_json(database, {"meetings": [{"id": "M-1", "status": "cancelled"}]})

    assert report.is_empty
    assert report.warnings == ("M-1 remains held, although the file says cancelled.",)
    assert find_record(export(), "meetings", "M-1")["status"] == "cancelled"


def test_withdrawn_adoption_stays_undone(database, chair, export):
    stored.update(database, "decision", {"status": "rejected"})
    stored.update(database, "recommendation", {"status": "proposed"})

    import_json(database, {"recommendations": [RECOMMENDATION]})

    assert find_record(export(), "recommendations", "R-1")["status"] == "proposed"
