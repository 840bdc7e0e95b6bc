"""Merging, splitting and renaming clusters, and undoing these changes."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date

import pytest

from bot.domain.common.errors import InvalidInputError
from bot.domain.group.clusters import Hub, OrganisationStatus
from bot.domain.group.successions import Succession, SuccessionKind, SuccessionPlan
from bot.domain.meetings import AgendaItem, MeetingStatus
from bot.services import mergers
from bot.services.group import clusters
from storage.common import outbox
from storage.group import clusters as cluster_rows
from storage.group import members
from storage.group import successions as succession_rows
from storage.meetings import records as meeting_rows
from storage.whitepaper import papers as whitepaper

from support.danish_merger import (
    CLUSTERS,
    SUCCESSOR,
    clock,
    cluster_ids_by_key,
    clusters_by_key,
    draft_paper,
    get_action,
    make_plan,
    merge,
    snapshot,
    undo,
    voting_keys,
)

pytestmark = pytest.mark.extended


@pytest.mark.slow
def test_preview_reports_effects_without_changes(database, chair, tmp_path):
    before = snapshot(database, chair, tmp_path / "before")

    preview = mergers.preview(
        database, clock, caller=chair, plan=make_plan(database, chair)
    )

    assert (preview.votes_before, preview.votes_after) == (5, 1)
    assert preview.assets.practices == 5, "one of them was not accepted"
    assert preview.assets.people == 5
    assert preview.assets.externals == 1
    assert [action.owner for action in preview.assets.actions] == [
        "MedTech Innovation Consortium",
        "Copenhagen Healthtech Cluster",
    ]
    assert [name.split()[0] for name in preview.assets.networks] == [
        "European",
        "ScanBalt",
        "DIH-HERO",
    ]
    assert [hub.city for hub in preview.assets.hubs] == [
        "Copenhagen",
        "Aalborg",
        "Aarhus",
        "Odense",
    ]
    assert (
        preview.sample == "Biopeople (since 2021 part of Danish Life Science Cluster)"
    )
    assert snapshot(database, chair, tmp_path / "after") == before


def test_paper_keeps_historic_cluster_names(database, chair):
    merge(database, chair)

    text = draft_paper(database, chair.sig.id).markdown

    since = "(since 2021 part of Danish Life Science Cluster)"
    # The organisation is the cluster itself, in the box and the contributors.
    assert f"MedTech Innovation Consortium {since} · Midtjylland, Denmark" in text
    assert f"Welfare Tech {since} · Syddanmark, Denmark" in text
    assert f"| Welfare Tech {since} | Denmark |" in text
    # For another organisation, the cluster gets its own line.
    box = text.partition("{#p-7}")[2].partition("#### ")[0]
    assert "MTIC with hospitals and municipalities · Midtjylland, Denmark" in box
    assert f"**Contributed by:** MedTech Innovation Consortium {since}" in box
    # The author's cluster is credited even if its successor leads the practice.
    box = text.partition("{#p-9}")[2].partition("#### ")[0]
    assert since in box.partition("**Contributed by:**")[2]
    # The successor's profile lists all four; predecessors are listed with remarks.
    profile = text.partition(f"#### {SUCCESSOR}")[2].partition("#### ")[0]
    assert "[P-6](#p-6), [P-7](#p-7), [P-8](#p-8), [P-9](#p-9)" in profile
    assert f"- Welfare Tech {since}: [P-8](#p-8)" in text
    assert f"- Copenhagen Healthtech Cluster {since}\n" in text


@pytest.mark.slow
def test_five_votes_and_seats_become_one(database, chair):
    sig_id = chair.sig.id
    before = draft_paper(database, sig_id).document
    assert set(CLUSTERS) <= voting_keys(database, chair)

    merge(database, chair)

    after = draft_paper(database, sig_id).document
    new = "danish-life-science-cluster"
    assert voting_keys(database, chair) & {*CLUSTERS, new} == {new}
    assert before.counts.clusters - after.counts.clusters == 4
    # These meetings were after the effective date, so the five count as one.
    present = [
        [m.clusters_present for m in paper.meetings] for paper in (before, after)
    ]
    assert max(present[0]) == 12
    assert max(present[1]) == 8
    with database.read() as session:
        lineage = succession_rows.lineage(session, sig_id)
        meetings = meeting_rows.all_meetings(session, sig_id)
    assert lineage.vote_holders(CLUSTERS) == {new}
    assert "mtic" in meetings[0].attendance.present, "what was is not rewritten"


def test_members_guests_sections_and_profile_are_transferred(database, chair):
    merge(database, chair)

    new = clusters_by_key(database, chair)["danish-life-science-cluster"]
    assert new.country == "DK"
    assert set(new.networks) == {"echalliance", "scanbalt", "dih-hero"}
    assert [hub.city for hub in new.hubs] == [
        "Copenhagen",
        "Aalborg",
        "Aarhus",
        "Odense",
    ]
    assert new.members_total is None, "members of several clusters overlap"
    with database.read() as session:
        roster = members.roster(session, chair.sig.id)
        sections = whitepaper.paper(session, chair.sig.id).sections
    representatives = [m for m in roster if m.membership.cluster_id == new.id]
    assert len(representatives) == 5
    sponsored = [m for m in roster if m.membership.sponsor_cluster_id == new.id]
    assert len(sponsored) == 1
    (analysis,) = (s for s in sections if s.key == "analysis")
    assert analysis.owner_name == SUCCESSOR
    status = {key: c.status for key, c in clusters_by_key(database, chair).items()}
    assert {status[key] for key in CLUSTERS} == {OrganisationStatus.MERGED}
    assert status[new.key] is OrganisationStatus.ACTIVE


def test_only_ticked_open_actions_are_transferred(database, chair):
    plan = make_plan(database, chair)
    preview = mergers.preview(database, clock, caller=chair, plan=plan)
    first, second = preview.assets.actions

    merge(database, chair, left=frozenset({second.number}))

    new = "danish-life-science-cluster"
    inherited = get_action(database, chair, "A-2021-27")
    assert inherited.number == first.number
    assert inherited.owner == new
    assert inherited.co_owners == ("cl-fr",), "nobody helps themselves"
    assert get_action(database, chair, "A-2021-30").owner is None
    assert get_action(database, chair, "A-2021-10").owner == "welfare-tech", (
        "it is done"
    )


@pytest.mark.slow
def test_undo_restores_exact_state(database, chair, tmp_path):
    before = snapshot(database, chair, tmp_path / "before")
    merger = merge(database, chair, left=frozenset({30}))
    assert snapshot(database, chair, tmp_path / "between") != before

    undone = undo(database, chair, merger)

    assert undone.undone_at == clock()
    assert snapshot(database, chair, tmp_path / "after") == before
    assert undone.new_names == (SUCCESSOR,), "the list still says what it was"
    page = mergers.list_successions(database, clock, caller=chair, limit=5)
    assert [entry.succession for entry in page.items] == [undone]


def test_merge_and_undo_are_each_announced_once(database, chair):
    merger = merge(database, chair)
    repeat = merge_again(database, chair)
    undo(database, chair, merger)
    undo(database, chair, merger)

    assert repeat == merger
    with database.read() as session:
        keys = [
            f"succession:{merger.id}:channel",
            f"succession:{merger.id}:undone:channel",
            f"succession:{merger.id + 1}:channel",
        ]
        messages = [outbox.by_key(session, key) for key in keys]
    assert [m and m.recipient for m in messages] == ["CSIG", "CSIG", None]
    # It was undone before being announced, so both messages are obsolete.
    assert mergers.load_message(database, messages[0]) is None
    assert mergers.load_message(database, messages[1]) is None


def merge_again(database, chair):
    """Resubmit the same nonce with a plan that would otherwise be invalid."""
    plan = SuccessionPlan(effective_on=date(2021, 1, 1))
    return mergers.commit(
        database, clock, caller=chair, plan=plan, nonce="nonce", digest=""
    )


@pytest.mark.slow
def test_merger_can_be_repeated_after_undo(database, chair, tmp_path):
    merger = merge(database, chair)
    once = snapshot(database, chair, tmp_path / "once")
    undo(database, chair, merger)

    merge(database, chair, nonce="second")

    twice = snapshot(database, chair, tmp_path / "twice")
    for value in (once[0], twice[0]):
        (record,) = value["successions"]
        del record["id"]
    assert twice[0] == once[0]
    assert twice[2] == once[2]


def test_concurrent_add_and_merge_cannot_duplicate_name(database, chair):
    plan = make_plan(database, chair)
    preview = mergers.preview(database, clock, caller=chair, plan=plan)
    values = {"name": SUCCESSOR, "country": "DK", "kind": "cluster_organisation"}

    def add(nonce):
        clusters.add(database, clock, caller=chair, nonce=nonce, typed=values)

    def merge_at_once(nonce):
        mergers.commit(
            database,
            clock,
            caller=chair,
            plan=plan,
            nonce=nonce,
            digest=preview.digest,
        )

    def attempt(work):
        try:
            work("n")
        except InvalidInputError as error:
            return error
        return None

    with ThreadPoolExecutor(2) as pool:
        refused = [error for error in pool.map(attempt, [add, merge_at_once]) if error]

    assert len(refused) == 1
    with database.read() as session:
        namesakes = [
            c
            for c in cluster_rows.clusters(session, chair.sig.id)
            if c.name == SUCCESSOR
        ]
    assert len(namesakes) == 1


def test_concurrent_mergers_apply_once(database, chair):
    plan = make_plan(database, chair)
    preview = mergers.preview(database, clock, caller=chair, plan=plan)

    def attempt(nonce):
        try:
            return mergers.commit(
                database,
                clock,
                caller=chair,
                plan=plan,
                nonce=nonce,
                digest=preview.digest,
            )
        except InvalidInputError as error:
            return error

    with ThreadPoolExecutor(6) as pool:
        results = list(pool.map(attempt, ["a", "a", "a", "b", "b", "c"]))

    ids = {r.id for r in results if isinstance(r, Succession)}
    refused = [r for r in results if isinstance(r, InvalidInputError)]
    assert len(ids) == 1
    assert all("no longer exists" in str(error) for error in refused)
    page = mergers.list_successions(database, clock, caller=chair, limit=5)
    assert page.total == 1


@pytest.mark.slow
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


@pytest.mark.slow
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
        lineage = succession_rows.lineage(session, chair.sig.id)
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


@pytest.mark.essential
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


@pytest.mark.parametrize("status", [MeetingStatus.PLANNED, MeetingStatus.SCHEDULED])
def test_agenda_items_of_upcoming_meeting_are_transferred(database, chair, status):
    def last_meeting():
        with database.read() as session:
            return meeting_rows.all_meetings(session, chair.sig.id)[-1]

    item = AgendaItem(
        position=1, kind="discussion", title="Figures", minutes=10, presenter="mtic"
    )
    upcoming = replace(last_meeting(), status=status, agenda=(item,))
    with database.begin() as session:
        meeting_rows.save(session, chair.sig.id, [upcoming])

    merger = merge(database, chair)
    assert last_meeting().agenda[0].presenter == "danish-life-science-cluster"

    undo(database, chair, merger)
    assert last_meeting().agenda[0].presenter == "mtic"
