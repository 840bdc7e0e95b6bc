"""Mergers are exported with the group, and an import never undoes them."""

import json

import pytest

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.group.successions import SuccessionKind
from bot.services import exchange, mergers
from storage.group import clusters, members

from support.danish_merger import (
    CLUSTERS,
    clock,
    cluster_ids_by_key,
    draft_paper,
    export_data,
    merge,
    undo,
)
from support.exchange.exchange_files import (
    export_json,
    import_errors,
    import_json,
    read_errors,
)

pytestmark = pytest.mark.extended


@pytest.fixture
def merged(database, chair):
    """Create an undone merger, a merger of five and a later rename."""
    undo(database, chair, merge(database, chair, nonce="undone"))
    merger = merge(database, chair, nonce="merger")
    cluster_ids = cluster_ids_by_key(database, chair.sig.id)
    merge(
        database,
        chair,
        nonce="rename",
        kind=SuccessionKind.RENAME,
        predecessors=(cluster_ids["danish-life-science-cluster"],),
        new=("Danish Health Cluster",),
        note="A note of two lines.\nThis is the second.",
    )
    return merger


@pytest.mark.slow
def test_export_round_trip_is_byte_identical(
    database, second_database, chair, merged, tmp_path
):
    first = exchange.export(database, None, tmp_path / "first")
    exchange.import_file(second_database, clock, tmp_path / "first/convenor.json")
    second = exchange.export(second_database, None, tmp_path / "second")

    assert [path.name for path in first] == [path.name for path in second]
    for original, copy in zip(first, second, strict=True):
        assert original.read_bytes() == copy.read_bytes()
    assert "succession_parts.csv" in {path.name for path in first}
    with second_database.read() as session:
        stored = clusters.clusters(session, 1)
    assert {c.key for c in stored if c.status == "merged"} == {
        *CLUSTERS,
        "danish-life-science-cluster",
    }
    assert (
        draft_paper(second_database, 1).markdown
        == draft_paper(database, chair.sig.id).markdown
    )


@pytest.mark.slow
def test_reimport_changes_nothing(database, chair, merged, tmp_path):
    exported = export_json(database, tmp_path / "out")

    assert import_json(database, exported).is_empty
    assert [record["id"] for record in exported["successions"]] == ["merger", "rename"]


@pytest.mark.slow
def test_older_file_does_not_revive_merged_clusters(database, chair, merged, tmp_path):
    before = export_json(database, tmp_path / "before")

    import_json(database, export_data())

    after = export_json(database, tmp_path / "after")
    assert after["clusters"] == before["clusters"]
    assert after["members"] == before["members"]
    assert after["external_stakeholders"] == before["external_stakeholders"]
    assert after["action_items"] == before["action_items"]
    assert after["white_paper"] == before["white_paper"]


def test_imported_succession_moves_members(second_database, chair, tmp_path):
    value = export_data()
    value["clusters"].append(value["clusters"][-1] | {"id": "new", "name": "New"})
    value["successions"] = [make_record("welfare-tech", "new")]
    import_json(second_database, value)

    with second_database.read() as session:
        roster = members.roster(session, 1)
        by_id = {c.id: c.key for c in clusters.clusters(session, 1)}
    represented = {by_id.get(m.membership.cluster_id) for m in roster}
    assert "new" in represented, "people follow what the file says itself"
    assert "welfare-tech" not in represented


def make_record(predecessor, successor, **changes):
    part = {
        "predecessor": predecessor,
        "successor": successor,
        "predecessor_name": predecessor,
        "successor_name": successor,
    }
    values = {
        "id": f"{predecessor}-{successor}",
        "kind": "replacement",
        "effective_on": "2021-01-01",
        "note": "",
        "parts": [part],
    }
    return values | changes


@pytest.mark.parametrize(
    ("records", "reason"),
    [
        pytest.param(
            [make_record("mtic", "mtic")], "can't be its own successor", id="self"
        ),
        pytest.param(
            [make_record("mtic", "chc"), make_record("chc", "mtic")],
            "can't also succeed them",
            id="circle",
        ),
        pytest.param(
            [
                make_record("mtic", "chc"),
                make_record("chc", "cl-fr"),
                make_record("cl-fr", "mtic"),
            ],
            "can't also succeed them",
            id="circle over three",
        ),
        pytest.param(
            [make_record("mtic", "chc"), make_record("mtic", "cl-fr")],
            "has already ended",
            id="twice",
        ),
        pytest.param(
            [make_record("mtic", "nobody")], "Unknown reference", id="unknown"
        ),
        pytest.param([make_record("mtic", "chc", kind="split")], "A split", id="shape"),
        pytest.param([make_record("mtic", "chc", parts=[])], "No clusters", id="empty"),
        pytest.param(
            [make_record("mtic", "chc", effective_on="2021")], "date such as", id="day"
        ),
        pytest.param(
            [make_record("mtic", "chc"), make_record("mtic", "chc")],
            "twice",
            id="same id",
        ),
    ],
)
def test_invalid_record_is_rejected_with_reason(records, reason):
    value = export_data() | {"successions": records}

    problems = read_errors(value)

    assert any(reason in problem for problem in problems), json.dumps(problems)


def test_invalid_record_is_not_imported(sqlite_database):
    value = export_data() | {"successions": [make_record("mtic", "mtic")]}

    assert import_errors(sqlite_database, value) == read_errors(value)


@pytest.mark.slow
def test_import_can_change_note_but_not_clusters(database, chair, merged, tmp_path):
    exported = export_json(database, tmp_path / "out")
    exported["successions"][0]["parts"].pop()
    exported["successions"][1]["note"] = "Another note."

    assert (
        "An import can't change which clusters were merged or split."
        in import_errors(database, exported)[0]
    )
    exported = export_json(database, tmp_path / "again")
    exported["successions"][1]["note"] = "Another note."
    assert dict(import_json(database, exported).changed) == {"successions": ("rename",)}
    assert export_json(database, tmp_path / "changed") == exported


def test_import_cannot_restore_undone_merger(database, chair, tmp_path):
    merger = merge(database, chair)
    exported = export_json(database, tmp_path / "out")
    undo(database, chair, merger)

    assert import_errors(database, exported) == [
        "The merger or split nonce has been undone. Please remove it from the file."
    ]


def test_imported_succession_cannot_be_undone(database, chair, tmp_path):
    value = export_data() | {"successions": [make_record("welfare-tech", "cl-fr")]}
    import_json(database, value)
    page = mergers.list_successions(database, clock, caller=chair, limit=5)

    assert (
        "This change was imported from a file, so I don't know what it affected"
        " and can't undo it."
    ) in page.items[0].obstacle
    with pytest.raises(InvalidTransitionError, match="imported from a file"):
        undo(database, chair, page.items[0].succession)
