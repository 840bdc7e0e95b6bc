"""Profiles, relations and merged themes are exported and survive older imports."""

import json
from dataclasses import replace
from datetime import date

import pytest

from bot.domain.common.errors import ImportRejectedError
from bot.domain.group.clusters import Hub
from bot.services import exchange
from storage.group import clusters, networks, themes

from support.exchange.exchange_files import CORPUS
from support.factories import NOW


def clock():
    return NOW


@pytest.fixture
def sig(database):
    return exchange.import_file(database, clock, CORPUS).sig


def export_file(database, sig, folder):
    exchange.export(database, sig.id, folder)
    return folder / exchange.JSON_NAME


def enrich(database, sig):
    """Set the fields that the sample file leaves empty."""
    with database.begin() as session:
        cluster = clusters.clusters(session, sig.id)[0]
        profile = {
            "acronym": "CHC",
            "city": "Tallinn",
            "website": "https://example.org",
            "legal_form": "MTÜ",
            "nuts_version": "2021",
            "established": 2014,
            "members_research": 9,
            "members_as_of": "2026-03",
            "staff_fte": 2.5,
            "membership_criteria": "Readiness.\nTo invest.",
            "strategy_period": "2023-2027",
            "excellence_label": "silver",
            "hubs": (Hub(city="Tartu", nuts="EE008"), Hub(city="Narva")),
        }
        clusters.update_cluster(session, sig.id, replace(cluster, **profile))
        network = networks.networks(session, sig.id)[0]
        relation = {
            "website": "https://example.net",
            "last_contact_on": date(2026, 11, 1),
            "next_step": "Meet",
            "ended_on": date(2027, 1, 1),
        }
        networks.ROWS.save(session, replace(network, **relation))
        ai, skills = (
            next(t for t in themes.themes(session, sig.id) if t.slug == slug)
            for slug in ("ai", "skills")
        )
        themes.save_details(session, replace(ai, description="What learns."))
        themes.merge(session, skills, ai)


def load_registers(database, sig_id):
    with database.read() as session:
        return (
            clusters.clusters(session, sig_id),
            networks.networks(session, sig_id),
            themes.all_themes(session, sig_id),
        )


@pytest.mark.slow
def test_profiles_and_merged_themes_round_trip(
    database, second_database, sig, tmp_path
):
    enrich(database, sig)
    first = export_file(database, sig, tmp_path / "first")

    moved = exchange.import_file(second_database, clock, first).sig
    second = export_file(second_database, moved, tmp_path / "second")

    assert second.read_bytes() == first.read_bytes()
    by_slug = {theme["id"]: theme for theme in json.loads(first.read_text())["themes"]}
    assert by_slug["skills"]["merged_into"] == "ai"
    (cluster, *_), _, _ = load_registers(second_database, moved.id)
    assert cluster.hubs[0] == Hub(city="Tartu", nuts="EE008")
    assert cluster.staff_fte == 2.5


@pytest.mark.slow
def test_older_file_keeps_register_details(database, sig, tmp_path):
    older = export_file(database, sig, tmp_path / "older")
    enrich(database, sig)
    before = load_registers(database, sig.id)
    data = json.loads(older.read_text())
    data["clusters"][0]["members_total"] = 99
    data["networks"][0]["name"] = "Another name"
    data["themes"][0]["label"] = "Another label"
    older.write_text(json.dumps(data))

    exchange.import_file(database, clock, older)

    after = load_registers(database, sig.id)
    old = before[0][0]
    new = after[0][0]
    assert new == replace(old, members_total=99, version=new.version)
    assert after[1][0] == replace(before[1][0], name="Another name")
    assert [theme.merged_into for theme in after[2]] == [
        theme.merged_into for theme in before[2]
    ]
    assert exchange.import_file(database, clock, older).is_empty


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({"merged_into": "nowhere"}, "Unknown reference: nowhere"),
        ({"merged_into": "ai"}, "can't be merged with itself"),
    ],
)
def test_invalid_merge_target_is_rejected(sqlite_database, change, expected):
    raw = json.dumps({"themes": [{"id": "ai", "label": "AI"} | change]})

    with pytest.raises(ImportRejectedError) as caught:
        exchange.import_file(sqlite_database, clock, raw.encode())

    assert expected in str(caught.value.problems)


def test_cyclic_theme_merges_are_ignored(sqlite_database):
    raw = {
        "themes": [
            {"id": "a", "label": "A", "merged_into": "b"},
            {"id": "b", "label": "B", "merged_into": "a"},
            {"id": "c", "label": "C", "merged_into": "d"},
            {"id": "d", "label": "D"},
        ]
    }

    sig = exchange.import_file(sqlite_database, clock, json.dumps(raw).encode()).sig

    with sqlite_database.read() as session:
        assert [theme.slug for theme in themes.themes(session, sig.id)] == [
            "a",
            "b",
            "d",
        ]
