"""Partial imports: omitted fields are kept and null fields are cleared."""

import copy
from itertools import zip_longest

import pytest

from bot.domain.group.models import Membership, Person, Sig
from bot.services import exchange
from storage import matching
from storage.group import members, networks, sigs, themes

from support.exchange.exchange_files import (
    export_json,
    find_record,
    import_json,
    load_corpus,
    seed_database,
)
from support.exchange.exchange_full import PROFILE, RELATION, full_group
from support.groups import remove_membership

pytestmark = pytest.mark.extended

LISTS = [
    *("themes", "networks", "clusters", "roles", "external_stakeholders", "members"),
    *("practices", "meetings", "action_items", "recommendations", "offers"),
]


@pytest.fixture
def group():
    return full_group()


@pytest.fixture
def full_db(sqlite_database):
    """A SQLite database with the full group."""
    seed_database(sqlite_database, full_group())
    return sqlite_database


@pytest.fixture(scope="module")
def exports():
    return {}


@pytest.fixture
def before(full_db, tmp_path, exports):
    """The export of the full group, which is the same for every test."""
    if "full" not in exports:
        exports["full"] = export_json(full_db, tmp_path / "given")
    return copy.deepcopy(exports["full"])


def only_ids(records, by="id"):
    return [{by: item[by]} for item in records]


def test_file_with_only_ids_changes_nothing(database, group, tmp_path):
    seed_database(database, group)
    before = export_json(database, tmp_path / "before")
    file = {name: only_ids(before[name]) for name in LISTS}
    file |= {
        "sig": {},
        "sources": {key: {} for key in before["sources"]},
        "white_paper": {"sections": only_ids(before["white_paper"]["sections"], "key")},
    }
    file["meetings"] = [
        {"id": item["id"], "decisions": only_ids(item["decisions"])}
        for item in before["meetings"]
    ]

    report = import_json(database, file)

    assert report.is_empty
    assert export_json(database, tmp_path / "after") == before


@pytest.mark.slow
def test_omitting_any_key_changes_nothing(full_db, before):
    keys = [sorted(set().union(*before[name]) - {"id"}) for name in LISTS]
    # Imports are slow, so omit one key from every list at a time.
    for left_out in zip_longest(*keys):
        missing = dict(zip(LISTS, left_out, strict=True))
        file = {
            name: [{k: v for k, v in item.items() if k != key} for item in before[name]]
            for name, key in missing.items()
        }

        assert import_json(full_db, file).is_empty, missing


@pytest.mark.slow
@pytest.mark.parametrize(
    "location",
    [
        *(("clusters", "cl-ee", field) for field in sorted(PROFILE)),
        *(("networks", "cebr", field) for field in sorted(RELATION)),
        *(
            ("members", "ext-hta", field)
            for field in ("organisation", "expires_on", "meetings", "invited_by")
        ),
        *(("offers", "need-1", field) for field in ("theme", "contact")),
        ("themes", "ai", "description"),
    ],
)
def test_null_clears_field(full_db, before, tmp_path, location):
    name, key, field = location
    assert find_record(before, name, key)[field] is not None

    report = import_json(full_db, {name: [{"id": key, field: None}]})

    after = export_json(full_db, tmp_path / "after")
    assert dict(report.changed) == {name: (key,)}
    assert find_record(after, name, key).pop(field, None) is None
    assert find_record(before, name, key).pop(field) is not None
    assert after == before


@pytest.mark.parametrize(
    ("field", "default"),
    [
        ("holiday_countries", []),
        ("quiet_from", "20:00"),
        ("quiet_until", "07:00"),
        ("objectives", ""),
    ],
)
def test_null_setting_resets_to_default(full_db, before, tmp_path, field, default):
    import_json(full_db, {"sig": {field: None}})

    after = export_json(full_db, tmp_path / "after")["sig"]
    del before["sig"]["objectives_history"], after["objectives_history"]
    assert after == before["sig"] | {field: default}


@pytest.mark.slow
def test_older_file_keeps_fields_it_lacks(database, group, tmp_path):
    seed_database(database, group)
    before = export_json(database, tmp_path / "before")
    older = load_corpus()
    older["clusters"][0]["members_total"] = 99
    older["sig"] = {"name": "Another name"}

    report = import_json(database, older)

    after = export_json(database, tmp_path / "after")
    assert dict(report.changed) == {"clusters": ("cl-ee",), "sig": ("sig",)}
    before["clusters"][0]["members_total"] = 99
    before["sig"]["name"] = "Another name"
    assert after == before
    assert import_json(database, older).is_empty


@pytest.mark.slow
def test_older_file_keeps_latest_contact_date(database, group, tmp_path):
    seed_database(database, group)
    file = {"networks": [{"id": "cebr", "last_contact_on": "2026-10-31"}]}

    assert import_json(database, file).is_empty
    file["networks"][0]["last_contact_on"] = "2026-11-20"
    import_json(database, file)

    exported = export_json(database, tmp_path / "out")
    assert exported["networks"][0]["last_contact_on"] == "2026-11-20"


def test_new_nuts_code_clears_region_name_and_edition(full_db, tmp_path):
    import_json(full_db, {"clusters": [{"id": "cl-ee", "nuts": "EE008"}]})

    cluster = export_json(full_db, tmp_path / "out")["clusters"][0]
    assert (cluster["nuts"], cluster["nuts_name"]) == ("EE008", None)
    assert "nuts_version" not in cluster


def test_new_local_start_recomputes_utc_start(full_db, tmp_path):
    file = {"meetings": [{"id": "M-2021-01", "starts_local": "2021-01-12T16:00"}]}

    import_json(full_db, file)

    meeting = export_json(full_db, tmp_path / "out")["meetings"][0]
    assert meeting["starts_utc"] == "2021-01-12T15:00Z"


def test_import_cannot_reopen_offer_or_make_it_printable(database, group, tmp_path):
    seed_database(database, group)
    file = {
        "offers": [
            {"id": "need-1", "may_print": True, "cluster": "cl-fr"},
            {"id": "offer-1", "state": "open", "stated_on": "2026-06-30"},
        ]
    }

    report = import_json(database, file)

    assert report.is_empty
    assert report.warnings == (
        "need need-1: remains excluded from the paper.",
        "offer offer-1: remains closed.",
    )


def test_import_cannot_unmerge_themes(database, group, tmp_path):
    seed_database(database, group)

    report = import_json(database, {"themes": [{"id": "skills", "merged_into": None}]})

    assert report.is_empty
    assert report.warnings == ("theme skills: remains merged into ai.",)


def test_references_to_departed_members_are_kept(database, group, tmp_path):
    seed_database(database, group)
    with database.begin() as session:
        manager = members.find_person(session, "T0HOME", "U0EE")
        remove_membership(session, 1, manager.id)
    exported = export_json(database, tmp_path / "out")
    exported["networks"][0]["next_step"] = "Write."
    exported["offers"][1]["text"] = "Who has tested it?"
    find_record(exported, "members", "ext-hta")["purpose"] = "Advice"

    import_json(database, exported)

    with database.read() as session:
        need = matching.first(session, 1, nonce="need-1")
        network = networks.networks(session, 1)[0]
        (guest,) = (
            item.membership
            for item in members.roster(session, 1)
            if item.membership.purpose == "Advice"
        )
    assert (need.person_id, need.text) == (manager.id, "Who has tested it?")
    assert network.liaison_person_id == manager.id
    assert guest.invited_by == manager.id


def test_replaced_objectives_are_archived(database, tmp_path):
    first = import_json(database, {"sig": {"objectives": "The first text."}}).sig

    import_json(database, {"sig": {"objectives": "The second text."}})

    with database.read() as session:
        history = sigs.objectives(session, first.id)
    assert [item.text for item in history] == ["The first text.", "The second text."]
    assert import_json(database, {"sig": {"objectives": "The second text."}}).is_empty


def test_conflicting_objectives_history_gives_warning(database, group, tmp_path):
    seed_database(database, group)
    before = export_json(database, tmp_path / "before")
    group["sig"]["objectives_history"][0]["text"] = "Something else."

    report = import_json(database, group)

    assert report.is_empty
    assert report.warnings == (
        (
            "Revision 1 of the objectives differs from the version in the file,"
            " which wasn't imported."
        ),
    )
    assert export_json(database, tmp_path / "after") == before


@pytest.mark.slow
def test_slack_channel_state_is_neither_exported_nor_imported(
    database, group, tmp_path
):
    with database.begin() as session:
        sig = sigs.add(session, Sig(chairs_channel_id="C1", is_shared=True))
        person = members.add_person(session, Person(team_id="T1", user_id="U1"))
        membership = Membership(sig_id=sig.id, person_id=person.id, role="chair")
        members.set_membership(session, membership)

    seed_database(database, group)

    with database.read() as session:
        after = sigs.get(session, sig.id)
    assert (after.chairs_channel_id, after.is_shared) == ("C1", True)
    exchange.export(database, None, tmp_path / "out")
    assert "C1" not in (tmp_path / "out/convenor.json").read_text()


def test_open_offers_move_to_successor_cluster(full_db, group):
    pair = {"predecessor": "cl-ee", "successor": "cl-fr"}
    names = {"predecessor_name": "Estonia", "successor_name": "France"}
    merger = {
        "id": "merged",
        "kind": "replacement",
        "effective_on": "2026-11-01",
        "parts": [pair | names],
    }

    import_json(full_db, {"successions": [merger], "offers": [group["offers"][1]]})

    with full_db.read() as session:
        need = matching.first(session, 1, nonce="need-1")
        merged = [item for item in themes.all_themes(session, 1) if item.merged_into]
    assert need.cluster_name == find_record(group, "clusters", "cl-fr")["name"]
    assert [item.slug for item in merged] == ["skills"]
