"""Renames, splits and absorption into an existing cluster."""

from dataclasses import replace
from datetime import date

from bot.domain.group.clusters import Hub, OrganisationStatus
from bot.domain.group.successions import SuccessionKind
from storage import mergers as merger_rows
from storage import whitepaper
from storage.group import members

from support.danish_merger import (
    cluster_ids_by_key,
    clusters_by_key,
    draft_paper,
    get_action,
    merge,
    snapshot,
    undo,
)


def test_rename_keeps_profile_and_historic_name(database, chair, tmp_path):
    before = snapshot(database, chair, tmp_path / "before")
    old = clusters_by_key(database, chair)["welfare-tech"]

    change = merge(
        database,
        chair,
        kind=SuccessionKind.RENAME,
        predecessors=(old.id,),
        new=("Health Tech Denmark",),
        effective_on=date(2023, 3, 1),
    )

    new = clusters_by_key(database, chair)["health-tech-denmark"]
    assert replace(
        new, id=old.id, key=old.key, name=old.name, name_original=old.name_original
    ) == replace(old, version=1, status=OrganisationStatus.ACTIVE)
    text = draft_paper(database, chair.sig.id).markdown
    assert "Welfare Tech (since 2023: Health Tech Denmark)" in text
    undo(database, chair, change)
    assert snapshot(database, chair, tmp_path / "after") == before


def test_split_clears_memberships_and_heir_takes_actions(database, chair, tmp_path):
    before = snapshot(database, chair, tmp_path / "before")
    old = clusters_by_key(database, chair)["mtic"]

    change = merge(
        database,
        chair,
        kind=SuccessionKind.SPLIT,
        predecessors=(old.id,),
        new=("MTIC East", "MTIC West"),
        heir=1,
    )

    with database.read() as session:
        lineage = merger_rows.lineage(session, chair.sig.id)
        roster = members.roster(session, chair.sig.id)
    assert lineage.vote_holder("mtic") is None
    (member,) = (m for m in roster if m.person.key == "voice-mtic")
    assert member.membership.cluster_id is None
    assert get_action(database, chair, "A-2021-27").owner == "mtic-west"
    text = draft_paper(database, chair.sig.id).markdown
    assert "(since 2021 split into MTIC East and MTIC West)" in text
    undo(database, chair, change)
    assert snapshot(database, chair, tmp_path / "after") == before


def test_split_without_heir_leaves_sections_unowned(database, chair, tmp_path):
    before = snapshot(database, chair, tmp_path / "before")
    cluster_ids = cluster_ids_by_key(database, chair.sig.id)
    change = merge(
        database,
        chair,
        kind=SuccessionKind.SPLIT,
        predecessors=(cluster_ids["welfare-tech"],),
        successors=(cluster_ids["cl-fr"],),
        new=("Welfare Tech North",),
        heir=None,
    )

    with database.read() as session:
        sections = whitepaper.paper(session, chair.sig.id).sections
    (analysis,) = (s for s in sections if s.key == "analysis")
    assert analysis.owner is None
    undo(database, chair, change)
    assert snapshot(database, chair, tmp_path / "after") == before


def test_cluster_merges_into_existing_cluster(database, chair, tmp_path):
    before = snapshot(database, chair, tmp_path / "before")
    cluster_ids = cluster_ids_by_key(database, chair.sig.id)

    change = merge(
        database,
        chair,
        predecessors=(cluster_ids["mtic"], cluster_ids["chc"]),
        successors=(cluster_ids["cl-fr"],),
        new=(),
    )

    joined = clusters_by_key(database, chair)["cl-fr"]
    assert joined.networks == ("s3martmed", "echalliance", "scanbalt")
    assert joined.hubs == (
        Hub(city="Copenhagen", nuts="DK01"),
        Hub(city="Aarhus", nuts="DK01"),
    ) or {hub.city for hub in joined.hubs} == {"Copenhagen", "Aarhus"}
    assert get_action(database, chair, "A-2021-27").co_owners == ("biopeople",)
    undo(database, chair, change)
    assert snapshot(database, chair, tmp_path / "after") == before
