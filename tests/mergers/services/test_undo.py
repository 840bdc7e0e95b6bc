"""Dependencies that prevent a merger from being undone."""

from dataclasses import replace
from datetime import date

import pytest
from sqlmodel import col, select

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.permissions import Role
from bot.domain.group.models import Membership, Person
from bot.domain.group.successions import SuccessionKind
from bot.domain.meetings.decisions import VoteChoice
from bot.services import mergers
from storage.actions import records as actions
from storage.group import members
from storage.meetings import decisions as decision_rows
from storage.meetings import records as meeting_rows
from storage.tables import DecisionRow, PracticeRow

from support.danish_merger import (
    clock,
    cluster_ids_by_key,
    clusters_by_key,
    draft_paper,
    merge,
    successor_id,
    undo,
)

pytestmark = pytest.mark.extended


def test_new_member_blocks_undo(database, chair):
    merger = merge(database, chair)
    with database.begin() as session:
        person = members.add_person(session, Person(team_id="T", user_id="UNEW"))
        membership = Membership(
            sig_id=chair.sig.id,
            person_id=person.id,
            role=Role.MEMBER,
            cluster_id=successor_id(database, chair),
        )
        members.set_membership(session, membership)

    with pytest.raises(InvalidTransitionError, match="1 new member"):
        undo(database, chair, merger)
    page = mergers.list_successions(database, clock, caller=chair, limit=5)
    assert "1 new member" in page.items[0].obstacle
    assert not page.items[0].can_undo


def test_reused_name_blocks_undo(database, chair):
    cluster_ids = cluster_ids_by_key(database, chair.sig.id)
    merger = merge(database, chair)
    others = [
        key for key, c in clusters_by_key(database, chair).items() if c is not None
    ]
    other = next(key for key in others if key == "cl-ee")
    merge(
        database,
        chair,
        nonce="2",
        kind=SuccessionKind.RENAME,
        predecessors=(cluster_ids[other],),
        successors=(),
        new=("BioPeople",),
    )

    with pytest.raises(InvalidTransitionError, match="another cluster is called"):
        undo(database, chair, merger)
    page = mergers.list_successions(database, clock, caller=chair, limit=5)
    assert "another cluster is called BioPeople" in page.items[1].obstacle


def test_new_practice_action_and_attendance_block_undo(database, chair):
    merger = merge(database, chair)
    cluster_id = successor_id(database, chair)
    with database.begin() as session:
        items = actions.all_actions(session, chair.sig.id)
        meetings = meeting_rows.all_meetings(session, chair.sig.id)
        key = "danish-life-science-cluster"
        actions.save(session, chair.sig.id, [replace(items[0], owner=key)])
        attendance = replace(meetings[-1].attendance, present=(key,))
        changed = replace(meetings[-1], attendance=attendance)
        meeting_rows.save(session, chair.sig.id, [changed])
        (row,) = session.exec(select(PracticeRow).where(PracticeRow.number == 1))
        row.cluster_id = cluster_id

    with pytest.raises(InvalidTransitionError) as caught:
        undo(database, chair, merger)
    message = str(caught.value)
    assert "1 new practice (P-1)" in message
    assert "1 new action item (A-1)" in message
    assert "1 meeting invitation (M-12)" in message


def test_cast_vote_blocks_undo(database, chair):
    merger = merge(database, chair)
    with database.begin() as session:
        rows = select(DecisionRow.id).where(
            DecisionRow.sig_id == chair.sig.id, col(DecisionRow.number).in_([1, 2])
        )
        for decision_id in session.exec(rows).all():
            decision_rows.cast(
                session,
                decision_id,
                cluster_id=successor_id(database, chair),
                choice=VoteChoice.FOR,
                person_id=chair.person.id,
            )

    with pytest.raises(InvalidTransitionError, match=r"2 votes cast \(D-1, D-2\)"):
        undo(database, chair, merger)


@pytest.mark.slow
def test_later_change_must_be_undone_first(database, chair, tmp_path):
    merger = merge(database, chair)
    later = merge(
        database,
        chair,
        nonce="later",
        kind=SuccessionKind.RENAME,
        predecessors=(successor_id(database, chair),),
        new=("Danish Health Cluster",),
        effective_on=date(2024, 5, 1),
    )
    between = draft_paper(database, chair.sig.id).markdown
    assert (
        "Welfare Tech (since 2021 part of Danish Life Science Cluster; "
        "since 2024: Danish Health Cluster)" in between
    )

    with pytest.raises(InvalidTransitionError, match="1 later change"):
        undo(database, chair, merger)

    undo(database, chair, later)
    undo(database, chair, merger)
    assert clusters_by_key(database, chair).keys() & {"danish-health-cluster"} == set()


def test_undo_keeps_rows_reassigned_since(database, chair):
    merger = merge(database, chair)
    with database.begin() as session:
        roster = members.roster(session, chair.sig.id)
        (member, *_) = (
            m
            for m in roster
            if m.membership.cluster_id == successor_id(database, chair)
        )
        membership = replace(
            member.membership,
            cluster_id=cluster_ids_by_key(database, chair.sig.id)["cl-fr"],
        )
        members.set_membership(session, membership)

    undo(database, chair, merger)

    with database.read() as session:
        stored = members.membership(session, chair.sig.id, member.person.id)
    assert stored.cluster_id == cluster_ids_by_key(database, chair.sig.id)["cl-fr"]
