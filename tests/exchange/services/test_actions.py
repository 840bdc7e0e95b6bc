"""Exchanging action items: links are exported and Slack state survives an import."""

from dataclasses import replace
from datetime import date

import pytest

from bot.domain.actions import ActionStatus
from storage.actions import records as actions
from storage.group import members
from storage.meetings import records as meetings

from support.exchange.exchange_files import (
    export_json,
    find_record,
    import_errors,
    import_json,
    seed_database,
)

pytestmark = pytest.mark.extended

KEY = "A-2021-28"
NUMBER = 28
LINKS = {
    "decision": "D-2021-11",
    "practice": "P-01",
    "section": "introduction",
    "detail": "First line\nSecond line",
    "permalink": "https://example.org/archives/C1/p1",
    "snoozed_until": "2021-11-20",
}


def load_action(database):
    with database.read() as session:
        return actions.find(session, 1, NUMBER)


@pytest.mark.slow
def test_action_links_round_trip(database, corpus, tmp_path):
    find_record(corpus, "action_items", KEY).update(LINKS)
    seed_database(database, corpus)

    exported = export_json(database, tmp_path)
    report = import_json(database, exported)

    assert LINKS.items() <= find_record(exported, "action_items", KEY).items()
    assert report.is_empty
    action = load_action(database)
    assert (action.practice, action.section) == (1, "introduction")
    assert action.snoozed_until == date(2021, 11, 20)


@pytest.mark.slow
def test_omitted_fields_are_kept_and_null_clears(database, corpus):
    find_record(corpus, "action_items", KEY).update(LINKS)
    seed_database(database, corpus)
    edit_in_slack(database)
    before = load_action(database)

    for name in LINKS:
        del find_record(corpus, "action_items", KEY)[name]
    find_record(corpus, "action_items", KEY)["title"] = "Another title"
    import_json(database, corpus)

    after = load_action(database)
    assert after.title == "Another title"
    assert replace(after, title=before.title, version=before.version) == before
    find_record(corpus, "action_items", KEY)["decision"] = None
    import_json(database, corpus)
    assert load_action(database).decision is None


def edit_in_slack(database):
    """Set the fields that only Slack can set."""
    with database.begin() as session:
        chair = members.members_with(session, 1, ["chair"])[0]
        meeting = meetings.find(session, 1, 12)
        action = replace(
            actions.find(session, 1, NUMBER),
            agenda_item=meeting.agenda[0].id,
            said_by="chair",
            recorded_by=chair.id,
        )
        actions.change(session, 1, action)
        actions.carry(session, meeting.id, left_open=[action.id], read_out=())


@pytest.mark.slow
def test_import_does_not_reopen_action_done_in_slack(database, corpus):
    seed_database(database, corpus)
    with database.begin() as session:
        chair = members.members_with(session, 1, ["chair"])[0]
        done = replace(
            actions.find(session, 1, NUMBER),
            status=ActionStatus.DONE,
            done_on=date(2021, 11, 16),
            done_by=chair.id,
            evidence="See there",
        )
        actions.change(session, 1, done)

    report = import_json(database, corpus)

    action = load_action(database)
    assert (action.status, action.done_by) == (ActionStatus.DONE, chair.id)
    assert action.evidence == "See there"
    assert f"{KEY} remains done, although the file says open." in str(report)


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("decision", "D-none"),
        ("practice", "P-none"),
        ("section", "nowhere"),
        ("snoozed_until", "soon"),
        ("reason", "x" * 301),
    ],
)
def test_invalid_field_is_reported_by_name(database, corpus, name, value):
    find_record(corpus, "action_items", KEY)[name] = value

    problems = import_errors(database, corpus)

    assert any(KEY in problem and name in problem for problem in problems)
