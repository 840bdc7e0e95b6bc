"""Invalid mergers are rejected with a clear error and change nothing."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.domain.common.errors import InvalidInputError, NotAllowedError, NotFoundError
from bot.domain.common.permissions import Role
from bot.domain.group.successions import SuccessionKind
from bot.services import mergers
from storage.actions import records as actions
from storage.group import clusters, sigs

from support.danish_merger import (
    clock,
    cluster_ids_by_key,
    make_plan,
    merge,
    snapshot,
    successor_id,
    undo,
)

pytestmark = pytest.mark.extended


@pytest.fixture
def database_url(sqlite_url):
    """SQLite is enough, since nothing is stored."""
    return sqlite_url


def merge_errors(database, chair, **changes):
    with pytest.raises(InvalidInputError) as caught:
        merge(database, chair, **changes)
    return caught.value.fields


@pytest.mark.slow
def test_self_merger_and_cycle_are_rejected(database, chair, tmp_path):
    cluster_ids = cluster_ids_by_key(database, chair.sig.id)
    one, two, three = (cluster_ids[key] for key in ("mtic", "chc", "biopeople"))
    assert (
        "can't take over from itself"
        in merge_errors(
            database, chair, predecessors=(one, two), successors=(one,), new=()
        )["successors"]
    )
    assert (
        "at least two clusters"
        in merge_errors(database, chair, predecessors=(one, one))["predecessors"]
    )
    merge(database, chair, predecessors=(one,), successors=(two,), new=())
    merge(
        database,
        chair,
        nonce="2",
        predecessors=(two,),
        successors=(three,),
        new=(),
        effective_on=date(2022, 1, 1),
    )
    before = snapshot(database, chair, tmp_path / "before")

    fields = merge_errors(
        database, chair, predecessors=(three,), successors=(one,), new=(), nonce="3"
    )

    assert "is a predecessor of" in fields["successors"]
    assert snapshot(database, chair, tmp_path / "after") == before


@pytest.mark.parametrize(
    "name",
    [
        pytest.param("BIOpeople", id="case"),
        pytest.param("Bíopeople", id="accents"),
        pytest.param(
            "\u0411\u0438\u043e\u043f\u0435\u043e\u043f\u043b\u0435", id="script"
        ),
        pytest.param("Bio-people", id="signs"),
    ],
)
def test_spelling_variant_of_existing_name_is_rejected(database, chair, name):
    cluster_ids = cluster_ids_by_key(database, chair.sig.id)
    fields = merge_errors(
        database,
        chair,
        predecessors=(cluster_ids["mtic"], cluster_ids["chc"]),
        new=(name,),
    )

    assert "There's already a cluster called Biopeople." in fields["new"]


def test_date_must_be_between_formation_and_today(database, chair):
    tomorrow = clock().date() + timedelta(days=1)
    assert (
        "come back"
        in merge_errors(database, chair, effective_on=tomorrow)["effective_on"]
    )
    assert "effective_on" in merge_errors(database, chair, effective_on=None)
    merge(database, chair)
    fields = merge_errors(
        database,
        chair,
        nonce="2",
        kind=SuccessionKind.RENAME,
        predecessors=(successor_id(database, chair),),
        new=("Something else",),
        effective_on=date(2020, 12, 31),
    )
    assert (
        "Danish Life Science Cluster was formed on 2021-01-01."
        in fields["effective_on"]
    )


def test_other_groups_clusters_and_mergers_are_not_found(database, chair):
    with database.begin() as session:
        other = sigs.add(session, replace(chair.sig, id=0, channel_id="COTHER"))
        foreign = clusters.add_cluster(
            session, other.id, first_cluster(session, chair.sig.id)
        )
    fields = merge_errors(
        database,
        chair,
        predecessors=(cluster_ids_by_key(database, chair.sig.id)["mtic"], foreign.id),
    )
    assert "I can't find one of these clusters." in fields["predecessors"]
    merger = merge(database, chair)
    outsider = replace(chair, sig=other)
    with pytest.raises(NotFoundError):
        mergers.undo(database, clock, caller=outsider, succession_id=merger.id)
    page = mergers.list_successions(database, clock, caller=outsider, limit=5)
    assert page.total == 0


def first_cluster(session, sig_id):
    return replace(clusters.clusters(session, sig_id)[0], networks=())


@pytest.mark.slow
def test_stale_preview_is_returned_instead_of_applied(database, chair, tmp_path):
    plan = make_plan(database, chair)
    preview = mergers.preview(database, clock, caller=chair, plan=plan)
    with database.begin() as session:
        (done,) = (
            a
            for a in actions.all_actions(session, chair.sig.id)
            if a.key == "A-2021-10"
        )
        reopened = replace(done, status="open", done_on=None)
        actions.save(session, chair.sig.id, [reopened])
    before = snapshot(database, chair, tmp_path / "before")

    refreshed = mergers.commit(
        database, clock, caller=chair, plan=plan, nonce="n", digest=preview.digest
    )

    assert len(refreshed.assets.actions) == len(preview.assets.actions) + 1
    assert snapshot(database, chair, tmp_path / "after") == before


def test_merging_requires_chair_or_secretariat(database, chair):
    merger = merge(database, chair)
    plan = make_plan(database, chair)
    member = replace(chair, actor=replace(chair.actor, role=Role.MEMBER))
    guest = replace(chair, actor=replace(chair.actor, role=Role.EXTERNAL))
    for caller in (member, guest):
        for use_case in (
            lambda caller=caller: mergers.form_data(database, clock, caller=caller),
            lambda caller=caller: mergers.preview(
                database, clock, caller=caller, plan=plan
            ),
            lambda caller=caller: mergers.commit(
                database, clock, caller=caller, plan=plan, nonce="x", digest=""
            ),
            lambda caller=caller: undo(database, caller, merger),
        ):
            with pytest.raises(NotAllowedError):
                use_case()
    page = mergers.list_successions(database, clock, caller=member, limit=5)
    assert [entry.can_undo for entry in page.items] == [False]
    with pytest.raises(NotAllowedError):
        mergers.list_successions(database, clock, caller=guest, limit=5)
