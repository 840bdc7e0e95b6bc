"""Import and export are lossless, atomic and idempotent."""

import json
import os
from datetime import UTC, datetime

import pytest

from bot.domain.common.errors import ConvenorError, NotFoundError
from bot.domain.common.references import RecordKind
from bot.domain.group.models import Sig
from bot.services import exchange
from storage.actions import records as actions
from storage.group import sigs
from storage.practices import records as practices
from storage.whitepaper import papers as whitepaper

from support.exchange.exchange_files import (
    CORPUS,
    clock,
    export_json,
    find_record,
    import_errors,
    import_json,
    seed_database,
)

pytestmark = pytest.mark.extended


@pytest.mark.slow
def test_corpus_round_trips_unchanged(database, corpus, tmp_path):
    exchange.import_file(database, clock, CORPUS)

    exported = export_json(database, tmp_path / "out")
    del exported["sig"]
    assert exported == corpus


@pytest.mark.slow
def test_reexport_from_empty_database_is_byte_identical(
    database, second_database, tmp_path
):
    exchange.import_file(database, clock, CORPUS)
    first = exchange.export(database, None, tmp_path / "first")
    exchange.import_file(second_database, clock, tmp_path / "first/convenor.json")
    second = exchange.export(second_database, None, tmp_path / "second")

    assert [path.name for path in first] == [path.name for path in second]
    for a, b in zip(first, second, strict=True):
        assert a.read_bytes() == b.read_bytes()


def test_repeated_import_reports_no_changes(database, corpus, tmp_path):
    seed_database(database, corpus)
    before = export_json(database, tmp_path / "before")

    report = exchange.import_file(database, clock, CORPUS)

    assert report.is_empty
    assert report.lines[0].startswith("Nothing to change")
    assert export_json(database, tmp_path / "after") == before


def test_importing_own_export_changes_nothing(database, corpus, tmp_path):
    seed_database(database, corpus)
    export_json(database, tmp_path / "out")

    report = exchange.import_file(database, clock, tmp_path / "out/convenor.json")

    assert report.is_empty


def test_first_import_creates_group_and_counts_added_records(database, corpus):
    corpus["sig"] = {"name": "Digitalisation", "tz": "Europe/Tallinn"}

    report = import_json(database, corpus)

    assert report.is_new_group
    assert (report.sig.name, report.sig.zone) == ("Digitalisation", "Europe/Tallinn")
    counts = {name: len(keys) for name, keys in report.added.items()}
    assert counts["practices"] == 24
    assert counts["meetings"] == 12
    assert counts["action_items"] == 30
    assert counts["recommendations"] == 12
    assert not report.changed


def test_changed_records_are_updated_and_keep_numbers(database, corpus, tmp_path):
    seed_database(database, corpus)
    find_record(corpus, "practices", "P-07")["title"] = "A new title"
    find_record(corpus, "action_items", "A-2021-30")["owner"] = "cl-fr"
    corpus["clusters"][0]["members_total"] = 90
    corpus["themes"][0]["label"] = "Electronic prescriptions"
    before = corpus["white_paper"]["sections"][2]["body_md"]
    corpus["white_paper"]["sections"][2]["body_md"] = "Written anew.\n"

    report = import_json(database, corpus)
    exported = export_json(database, tmp_path / "out")

    assert dict(report.changed) == {
        "practices": ("P-07",),
        "action_items": ("A-2021-30",),
        "clusters": ("cl-ee",),
        "themes": ("eprescription",),
        "white_paper": ("white_paper",),
    }
    assert not report.added
    section = exported["white_paper"]["sections"][2]
    assert section.pop("revision") == 2
    (older,) = section.pop("revisions")
    assert (older["revision"], older["body_md"]) == (1, before)
    del exported["sig"]
    assert exported == corpus
    assert import_json(database, corpus).is_empty


def test_updated_practice_gets_new_revision(database, corpus):
    seed_database(database, corpus)
    find_record(corpus, "practices", "P-07")["summary"] = "Another summary."
    import_json(database, corpus)

    with database.read() as session:
        practice = practices.get(session, 1, 7)
    assert practice.content.summary == "Another summary."
    assert practice.revision == 2
    assert practice.is_printable


def test_records_missing_from_file_are_kept(database, corpus, tmp_path):
    seed_database(database, corpus)
    before = export_json(database, tmp_path / "before")

    report = import_json(
        database, {"practices": [find_record(corpus, "practices", "P-03")]}
    )

    assert report.is_empty
    assert export_json(database, tmp_path / "after") == before


def test_counters_continue_after_highest_imported_number(database, corpus):
    seed_database(database, corpus)

    with database.begin() as session:
        numbers = {kind: sigs.next_number(session, 1, kind) for kind in RecordKind}

    assert numbers == {
        RecordKind.PRACTICE: 25,
        RecordKind.MEETING: 13,
        RecordKind.ACTION: 31,
        RecordKind.DECISION: 21,
        RecordKind.RECOMMENDATION: 13,
    }


def test_numbers_are_derived_from_identifiers(database, corpus):
    seed_database(database, corpus)

    with database.read() as session:
        snapshot = whitepaper.snapshot(session, 1)
        items = actions.all_actions(session, 1)
    assert [item.number for item in snapshot.practices] == list(range(1, 25))
    assert snapshot.meetings[2].key == "M-2021-03"
    decisions = [item for meeting in snapshot.meetings for item in meeting.decisions]
    assert [item.number for item in decisions] == list(range(1, 21))
    assert next(item for item in decisions if item.number == 15).supersedes == 11
    assert [item.number for item in items] == list(range(1, 31))


def test_snapshot_matches_expected_corpus_figures(database, corpus):
    seed_database(database, corpus)
    expected = corpus["expected"]

    with database.read() as session:
        snapshot = whitepaper.snapshot(session, 1)
        items = actions.all_actions(session, 1)
    printable = [item.key for item in snapshot.practices if item.is_printable]
    assert printable == expected["in_white_paper"]
    assert len(snapshot.clusters) == expected["clusters_total"]
    overdue = [
        item.key
        for item in items
        if item.is_overdue(datetime(2021, 11, 15, tzinfo=UTC).date())
    ]
    assert overdue == expected["actions_overdue"]
    late = [item.key for item in items if item.is_done_late]
    assert late == expected["actions_done_late"]
    assert items[-1].owner is None


@pytest.mark.slow
def test_unknown_keys_are_preserved_at_any_depth(database, corpus, tmp_path):
    corpus["campaign"] = {"colour": ["blue", None, 1.5]}
    corpus["practices"][3]["keywords"] = ["maternity"]
    corpus["practices"][1]["funding"]["grant"] = "EU50483"
    corpus["practices"][1]["provenance"][0]["checked"] = True
    corpus["meetings"][1]["agenda"][2]["slides"] = "\u0000\ud800x"
    corpus["meetings"][1]["decisions"][0]["seconded"] = "cl-dk"
    corpus["meetings"][5]["decisions"][1]["votes"]["secret"] = True
    corpus["clusters"][2]["staff_fte"] = 3.5
    corpus["sources"]["S1"]["accessed"] = "2021-01-01"
    corpus["white_paper"]["sections"][4]["parent"] = "practices"
    corpus["white_paper"]["isbn"] = None
    corpus["external_stakeholders"][0]["note"] = "prefers mornings"

    import_json(database, corpus)

    exported = export_json(database, tmp_path / "out")
    del exported["sig"]
    corpus["meetings"][1]["agenda"][2]["slides"] = "\u0000\ufffdx"
    assert exported == corpus
    assert import_json(database, corpus).is_empty


@pytest.mark.slow
def test_sig_id_is_required_with_several_groups(database, corpus, tmp_path):
    with database.begin() as session:
        sigs.add(session, Sig(name="One"))
        other = sigs.add(session, Sig(name="Other"))

    with pytest.raises(NotFoundError, match="several groups"):
        import_json(database, corpus)
    with pytest.raises(NotFoundError, match="several groups"):
        exchange.export(database, None, tmp_path / "out")
    report = import_json(database, corpus, sig_id=other.id)

    assert report.sig.name == "Other"
    assert not report.is_new_group
    assert len(export_json(database, tmp_path / "out", other.id)["practices"]) == 24


def test_number_clash_with_existing_practice_is_rejected(database, corpus):
    with database.begin() as session:
        sig = sigs.add(session, Sig())
    import_json(
        database,
        {
            "practices": [
                find_record(corpus, "practices", "P-02")
                | {
                    "id": "P-2",
                    "cluster": None,
                    "themes": ["x"],
                    "networks": [],
                    "provenance": [],
                }
            ],
            "themes": [{"id": "x", "label": "X"}],
        },
    )

    errors = import_errors(database, corpus)

    assert sig.id == 1
    assert "practices[1] P-02: id: The number 2 belongs to P-2." in errors


def test_invalid_file_saves_nothing(database, corpus, tmp_path):
    corpus["recommendations"][11]["status"] = "maybe"

    errors = import_errors(database, corpus)

    assert len(errors) == 1
    assert errors[0].startswith("recommendations[11] R-12: status: Choose one of")
    with database.read() as session:
        assert sigs.all_sigs(session) == ()
    with pytest.raises(
        NotFoundError,
        match="There's nothing to export, because no group has been set up yet",
    ):
        exchange.export(database, None, tmp_path / "out")


def test_export_keeps_other_files_in_folder(sqlite_database, corpus, tmp_path):
    seed_database(sqlite_database, corpus)
    (tmp_path / "notes.txt").write_text("mine")
    (tmp_path / "convenor.json").write_text("old")

    paths = exchange.export(sqlite_database, None, tmp_path)

    assert (tmp_path / "notes.txt").read_text() == "mine"
    assert json.loads((tmp_path / "convenor.json").read_text("utf-8"))
    assert not [path for path in tmp_path.iterdir() if path.is_dir()]
    assert {path.parent for path in paths} == {tmp_path}


def test_new_export_folder_is_private(sqlite_database, corpus, tmp_path):
    seed_database(sqlite_database, corpus)
    exchange.export(sqlite_database, None, tmp_path / "a" / "b")

    assert (tmp_path / "a" / "b").stat().st_mode & 0o077 == 0


def test_export_to_existing_folder_writes_nothing_beside_it(sqlite_database, tmp_path):
    import_json(sqlite_database, {"members": []})
    volume = tmp_path / "mounts" / "volume"
    volume.mkdir(parents=True)
    os.utime(volume.parent, (0, 0))  # permissions would not stop root

    paths = exchange.export(sqlite_database, None, volume)

    assert volume.parent.stat().st_mtime == 0
    assert {*volume.iterdir()} == {*paths}


def test_export_fails_if_target_is_a_file(sqlite_database, corpus, tmp_path):
    seed_database(sqlite_database, corpus)
    (tmp_path / "out").write_text("in the way")

    with pytest.raises(ConvenorError, match="I can't write to"):
        exchange.export(sqlite_database, None, tmp_path / "out")
    assert (tmp_path / "out").read_text() == "in the way"
    assert [path.name for path in tmp_path.iterdir() if path.is_dir()] == []


def test_unreadable_file_raises_not_found(sqlite_database, tmp_path):
    with pytest.raises(NotFoundError, match="I can't find the file"):
        exchange.import_file(sqlite_database, clock, tmp_path / "none.json")
    with pytest.raises(NotFoundError, match="I can't read"):
        exchange.import_file(sqlite_database, clock, tmp_path)
