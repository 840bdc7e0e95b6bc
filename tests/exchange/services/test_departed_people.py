"""An older file brings back neither people who have gone nor their erased data."""

import json

import pytest

from bot.domain.common.permissions import Role
from bot.services.group import setup
from bot.services.imports.spreadsheets import operator_caller
from bot.services.overview import privacy
from storage.group import members
from storage.group.directory import directory

from support.exchange.exchange_files import (
    clock,
    export_json,
    import_errors,
    import_json,
)
from support.exchange.exchange_full import full_group

pytestmark = pytest.mark.extended

ACCOUNT = {"slack_user_id": "U0ANNA", "slack_team_id": "T0HOME"}
NAME = {"name": "Anna Berg"}
OPEN = {"status": "open"}


@pytest.fixture
def db(sqlite_database):
    return sqlite_database


def group_with(anna):
    return {
        "members": [
            {"id": "office", "role": "secretariat"},
            {"id": "paul", "role": "chair"},
            {"id": "ab", "role": "editor", **anna},
        ],
        "action_items": [
            {"id": "A-1", "title": "Book a room", "owner": "ab", **OPEN},
            {
                "id": "A-2",
                "title": "Ask Anna Berg for the figures",
                "owner": "paul",
                **OPEN,
            },
            {"id": "A-3", "title": "Send the agenda", "owner": "paul", **OPEN},
        ],
    }


def operator(db):
    return operator_caller(db, setup.get_or_only(db, None), None)


def id_of(db, key):
    with db.read() as session:
        return directory(session, 1).find(key)[0]


def erase(db, key="ab"):
    person_id = id_of(db, key)
    privacy.erase(db, clock, operator(db), person_id=person_id, names=["Anna Berg"])


def test_operator_acts_as_chair_rather_than_an_earlier_officer(db):
    import_json(db, group_with({}))

    assert operator(db).actor.role is Role.CHAIR


@pytest.mark.parametrize(
    ("stored", "in_file"), [(ACCOUNT, ACCOUNT), ({}, {}), (ACCOUNT | NAME, NAME)]
)
def test_erasure_survives_older_file(db, tmp_path, stored, in_file):
    about = {"about": "Made by Anna Berg"}
    import_json(db, group_with(stored) | about)
    erase(db)
    old = group_with(in_file) | about
    old["action_items"][2]["title"] = "Send the minutes"

    report = import_json(db, old)

    assert (report.added, report.changed) == ({}, {"action_items": ("A-3",)})
    assert "anna" not in json.dumps(export_json(db, tmp_path / "out")).lower()
    person, records = report.warnings
    assert person.startswith("ab wasn't imported: this seems to be someone whose data")
    assert "A-1, A-2." in records


def test_erased_name_is_recognised_in_file_without_people(db):
    import_json(db, old := group_with(ACCOUNT))
    erase(db)
    action = old["action_items"][1]

    assert import_json(db, {"action_items": [action]}).is_empty
    action["title"] = "Ask the hospital for the figures"
    assert import_json(db, {"action_items": [action]}).changed


def test_successor_can_take_erased_persons_id(db):
    import_json(db, group_with(ACCOUNT | NAME))
    erase(db)
    successor = {"id": "ab", "role": "editor", "name": "Lena Holm"}

    assert import_json(db, {"members": [successor]}).added == {"members": ("ab",)}


@pytest.mark.parametrize("in_file", [ACCOUNT, {}])
def test_older_file_does_not_readmit_removed_member(db, in_file):
    import_json(db, group_with(ACCOUNT))
    anna, paul = id_of(db, "ab"), id_of(db, "paul")
    with db.begin() as session:
        members.end(session, 1, anna, by=paul, now=clock())

    report = import_json(db, group_with(in_file))

    assert report.is_empty
    assert report.warnings[0].startswith("ab wasn't imported: they have left")


def test_reference_to_record_that_is_left_out_is_explained(db):
    import_json(db, old := group_with(ACCOUNT))
    erase(db)
    old["members"].append({"id": "new", "role": "member", "invited_by": "ab"})
    old["action_items"][2]["owner"] = "new"

    problems = import_errors(db, old)

    assert "A-3" in problems[0]
    assert "new, A-1, A-2." in problems[-1]


@pytest.mark.slow
def test_older_export_of_full_group_changes_nothing_after_erasure(database, tmp_path):
    import_json(database, full_group())
    old = export_json(database, tmp_path / "old")
    erase(database, "m-ee")
    fresh = export_json(database, tmp_path / "fresh")

    assert import_json(database, old).is_empty
    assert "imported" not in " ".join(import_json(database, fresh).warnings)
