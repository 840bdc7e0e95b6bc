"""The Home tab's content and the cost of loading it."""

import json
from dataclasses import replace
from datetime import timedelta

import pytest
import sqlalchemy as sa
from sqlmodel import select

from bot.domain.common.permissions import Role
from bot.domain.group.models import PersonState, Sig
from bot.domain.meetings import AgendaItem, AgendaState, MeetingStatus, Rsvp
from bot.domain.overview.home import ActionInvolvement, HomeList
from bot.domain.recommendations.rounds import RoundReply, Stance
from bot.services.group.members import load_welcome
from bot.services.meetings import rsvps
from bot.services.overview import home
from bot.services.recommendations import commands as recommendations
from bot.services.recommendations import rounds
from storage import scheduling as agendas
from storage.common import audit
from storage.group import members, sigs
from storage.tables import RecommendationRoundRow
from templates.overview.home import summary
from templates.recommendations import messages as cards

from support.factories import NOW
from support.groups import TEAM, add_caller, ensure_cluster
from support.home_group import (
    add_member,
    add_workload,
    clock,
    origin,
    render_home,
    screen,
)
from support.meetings.meeting_group import add_meeting

pytestmark = pytest.mark.extended


@pytest.fixture
def sig(database):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Digital health & care"))
        sigs.bind(session, sig.id, team_id=TEAM, channel_id="CSIG")
        return sigs.get(session, sig.id)


def expand(database):
    home.turn_page(database, clock, origin=origin(), part=HomeList.REST, offset=1)


def count_statements(database, work):
    """Return how many SQL statements ``work`` executes."""
    sent = []

    def note(*args):
        sent.append(args[2])

    engine = database._engine
    sa.event.listen(engine, "before_cursor_execute", note)
    try:
        work()
    finally:
        sa.event.remove(engine, "before_cursor_execute", note)
    return len(sent)


@pytest.mark.slow
def test_busy_home_needs_constant_number_of_queries(database, sig):
    chair = add_member(database, sig, Role.CHAIR, country="EE")
    add_meeting(database, sig.id)
    expand(database)
    counts = []
    for first, size in ((1, 5), (6, 495)):
        with database.begin() as session:
            add_workload(
                session,
                chair,
                actions=size,
                practices=size * 2 // 5,
                polls=size // 5,
                rounds=size // 5,
                first=first,
            )
        counts.append(count_statements(database, lambda: screen(database)))
        render_home(screen(database), notice="x" * 5000)

    data = screen(database).home
    assert len(set(counts)) == 1, counts
    assert (data.actions.total, data.practices.total) == (400, 200)
    assert (data.reviews.total, data.polls.total) == (51, 100)
    assert (data.rounds.total, len(data.rounds.items)) == (100, 5)
    assert len(data.alerts.without_owner) == 100
    assert [len(page.items) for page in (data.actions, data.practices)] == [10, 10]


def test_only_chair_and_secretariat_see_alerts(database, sig):
    chair = add_member(database, sig, Role.CHAIR, "UCHAIR", "EE")
    add_member(database, sig, Role.SECRETARIAT, "USECRETARIAT")
    add_member(database, sig, Role.MEMBER, country="DK")
    vote = AgendaItem(
        position=1,
        kind="decision",
        title="Budget",
        minutes=5,
        state=AgendaState.ACCEPTED,
    )
    upcoming = add_meeting(database, sig.id, days=3)
    add_meeting(database, sig.id, days=-5, status=MeetingStatus.HELD)
    with database.begin() as session:
        add_workload(session, chair, actions=5)
        agendas.add(session, sig.id, upcoming, item=vote)

    for user in ("UCHAIR", "USECRETARIAT"):
        data = screen(database, user).home
        assert data.alerts.without_owner == (5,)
        assert data.alerts.without_minutes == (2,)
        assert data.next.is_quorum_at_risk(NOW)
    assert screen(database).home.alerts is None
    texts = json.dumps(render_home(screen(database, "UCHAIR")))
    assert "*M-1* The vote on the agenda needs a quorum of 1: 1 more needed." in texts
    assert "1 action without an owner" in texts
    assert "*A-5* 5 A title that goes on &amp; on" in texts
    assert f"*M-2* {data.alerts.meeting_titles[2]}" in texts
    assert "quorum" not in json.dumps(render_home(screen(database))["blocks"][-1])


def test_home_omits_other_peoples_items(database, sig):
    other = add_member(database, sig, Role.MEMBER, "UOTHER", "EE")
    add_member(database, sig, Role.MEMBER, country="DK")
    with database.begin() as session:
        add_workload(session, other, actions=4, practices=4)
    expand(database)

    data = screen(database).home

    lists = (data.actions, data.practices, data.reviews, data.sections)
    assert [page.total for page in lists] == [0, 0, 0, 0]


def test_home_includes_own_clusters_actions(database, sig):
    caller = add_member(database, sig, Role.MEMBER, country="EE")
    with database.begin() as session:
        add_workload(session, caller, actions=1)
        session.connection().execute(
            sa.text(
                "UPDATE action_item SET owner_person_id = NULL, owner_cluster_id = :c"
            ),
            {"c": caller.actor.cluster_id},
        )

    (action,) = screen(database).home.actions.items
    assert action.share == ActionInvolvement.CLUSTER
    assert "assigned to your cluster" in json.dumps(render_home(screen(database)))


def open_round(database, sig, chair, nonce="n"):
    """Open a consultation on a new recommendation and return its number."""
    values = {"title": nonce, "statement": "Do it.", "addressees": ["regional"]}
    record = recommendations.propose(
        database, clock, chair, nonce=nonce, values=values
    ).record
    day = (NOW + timedelta(days=7)).date().isoformat()
    number = record.recommendation.number
    version = record.version
    values = {"closes_on": day}
    rounds.open_round(
        database, clock, chair, number=number, version=version, values=values
    )
    return number


def pending_rounds(database, user="UCALLER", now=NOW):
    page = screen(database, user, now).home.rounds
    assert page.total == len(page.items)
    return [record.recommendation.number for record in page.items]


def test_round_is_listed_for_voters_until_cluster_replies(database, sig):
    chair = add_member(database, sig, Role.CHAIR, "UCHAIR", "EE")
    colleague = add_member(database, sig, Role.ALTERNATE, "UCOLLEAGUE", "EE")
    add_member(database, sig, Role.MEMBER, country="DK")
    for role in (Role.OBSERVER, Role.EXTERNAL, Role.SECRETARIAT):
        add_member(database, sig, role, f"U{role.upper()}")
    add_member(database, sig, Role.MEMBER, "UNOCLUSTER")
    number = open_round(database, sig, chair)
    voters = ("UCHAIR", "UCOLLEAGUE", "UCALLER")
    others = ("UOBSERVER", "UEXTERNAL", "USECRETARIAT", "UNOCLUSTER")

    assert [pending_rounds(database, user) for user in voters] == [[number]] * 3
    assert [pending_rounds(database, user) for user in others] == [[]] * 4
    text = json.dumps(render_home(screen(database)))
    assert "Respond by" in text
    assert cards.OPEN in text
    answer = RoundReply(stance=Stance.SUPPORT)
    rounds.record_reply(database, clock, caller=colleague, number=number, reply=answer)

    assert [pending_rounds(database, user) for user in voters] == [[], [], [number]]
    assert pending_rounds(database, now=NOW + timedelta(days=9)) == []


def test_rounds_are_ordered_by_deadline_within_own_group(database, sig):
    chair = add_member(database, sig, Role.CHAIR, "UCHAIR", "EE")
    add_member(database, sig, Role.MEMBER, country="DK")
    with database.begin() as session:
        second = sigs.add(session, Sig(name="Second", team_id=TEAM))
    other_chair = add_member(database, second, Role.CHAIR, "UTHEIRS", "DK")
    open_round(database, second, other_chair, "theirs")
    last = open_round(database, sig, chair, "one")
    with database.begin() as session:
        add_workload(session, chair, rounds=1, first=7)
        (row,) = (
            row
            for row in session.exec(select(RecommendationRoundRow))
            if row.closes_at.year == NOW.year + 1
        )
        row.closes_at = NOW + timedelta(days=1)

    assert pending_rounds(database) == [7, last]


def test_guest_sees_only_invited_meetings(database, sig):
    add_member(database, sig, Role.EXTERNAL, meetings=(2,))
    add_meeting(database, sig.id, days=1)
    add_meeting(database, sig.id, days=2)

    assert screen(database).home.next.meeting.ref == "M-2"


def test_expired_guest_is_told_access_has_ended(database, sig):
    last = (NOW - timedelta(days=2)).date()
    add_member(database, sig, Role.EXTERNAL, expires_on=last)

    state = screen(database)

    assert state.home is None
    assert "ended on 19 November 2026" in json.dumps(render_home(state))


def test_newcomer_sees_start_button(database, sig):
    add_caller(database, sig, Role.MEMBER)

    state = screen(database)

    assert (state.sig.id, state.home) == (sig.id, None)
    assert render_home(state)["blocks"][-1]["elements"][0]["action_id"] == "home_start"
    nobody = render_home(screen(database, "UNOBODY"))
    assert "You're not in a group yet" in json.dumps(nobody)


def test_workspace_without_a_group_explains_setup(database):
    text = json.dumps(render_home(screen(database)))

    assert "/sig setup" in text
    assert "Join my group" not in text


def test_next_meeting_has_own_rsvp_and_forecast(database, sig):
    caller = add_member(database, sig, Role.MEMBER, country="EE")
    meeting = add_meeting(database, sig.id)
    rsvps.answer(database, clock, caller=caller, meeting_id=meeting.id, rsvp=Rsvp.MAYBE)

    upcoming = screen(database).home.next

    assert upcoming.reply is Rsvp.MAYBE
    assert len(upcoming.forecast.maybe) == 1


def test_page_offset_is_kept_and_clamped_when_list_shrinks(database, sig):
    caller = add_member(database, sig)
    with database.begin() as session:
        add_workload(session, caller, actions=30)
    db = database
    turn = {"origin": origin(), "part": HomeList.ACTIONS}
    home.record_opened(db, clock, origin=origin())

    home.turn_page(db, clock, offset=20, **turn)
    assert screen(database).home.actions.offset == 20
    home.turn_page(db, clock, offset=9999, **turn)
    assert screen(database).home.actions.offset == 20
    with database.begin() as session:
        session.connection().execute(
            sa.text("DELETE FROM action_item WHERE number > 6")
        )

    page = screen(database).home.actions
    assert (page.offset, len(page.items), page.next_offset) == (0, 5, None)


def test_selected_group_is_remembered_and_requires_membership(database, sig):
    add_member(database, sig)
    with database.begin() as session:
        second = sigs.add(session, Sig(name="Second", team_id=TEAM))
        third = sigs.add(session, Sig(name="Third", team_id=TEAM))
    add_member(database, second)
    assert screen(database).sig.id == sig.id

    assert home.select_group(database, clock, origin=origin(), sig_id=second.id)
    assert not home.select_group(database, clock, origin=origin(), sig_id=third.id)
    assert not home.select_group(
        database, clock, origin=origin("UNOBODY"), sig_id=sig.id
    )

    state = screen(database)
    assert state.home.sig.id == second.id
    assert "home_groups" in [
        block.get("block_id") for block in render_home(state)["blocks"]
    ]


def test_group_selected_during_publish_is_kept(database, sig):
    add_member(database, sig)
    with database.begin() as session:
        second = sigs.add(session, Sig(name="Second", team_id=TEAM))
    add_member(database, second)
    home.record_opened(database, clock, origin=origin())
    before = screen(database)

    home.select_group(database, clock, origin=origin(), sig_id=second.id)
    home.record_published(
        database, clock, screen=before, shown_hash="1.a", fingerprint="old"
    )

    assert screen(database).sig.id == second.id
    assert stale_users(database, NOW) == ["UCALLER"]


def stale_users(database, now):
    origins = home.stale_tabs(database, lambda: now)
    return [tab.user_id for tab in origins]


def publish(database, now, user="UCALLER"):
    state = screen(database, user, now)
    home.record_published(
        database, lambda: now, screen=state, shown_hash="1.a", fingerprint="something"
    )


def record_event(database, sig, now=NOW):
    with database.begin() as session:
        audit.record(
            session,
            sig.id,
            None,
            verb="changed",
            object_kind="meeting",
            object_id=1,
            now=now,
        )


def test_tab_is_stale_after_event_in_its_group(database, sig):
    add_member(database, sig)
    with database.begin() as session:
        other = sigs.add(session, Sig(name="Other", team_id=TEAM))
    assert stale_users(database, NOW) == []  # no one has opened Home
    home.record_opened(database, clock, origin=origin())
    assert stale_users(database, NOW) == ["UCALLER"]
    publish(database, NOW)
    soon = NOW + timedelta(seconds=10)
    assert stale_users(database, soon) == []

    record_event(database, other)
    assert stale_users(database, soon) == []
    record_event(database, sig)
    assert stale_users(database, NOW + timedelta(seconds=1)) == []  # still batching
    assert stale_users(database, soon) == ["UCALLER"]

    home.record_unchanged(database, lambda: soon, screens=[screen(database, now=soon)])
    assert stale_users(database, soon + timedelta(seconds=10)) == []
    assert stale_users(database, soon + timedelta(hours=1)) == ["UCALLER"]
    assert stale_users(database, soon + timedelta(days=31)) == []


def test_no_tab_is_stored_for_user_without_group(database, sig):
    home.record_opened(database, clock, origin=origin("UNOBODY"))
    publish(database, NOW, "UNOBODY")

    assert stale_users(database, NOW) == []


@pytest.mark.parametrize(
    ("role", "country", "asks_cluster"),
    [
        (Role.MEMBER, None, True),
        (Role.MEMBER, "EE", False),
        (Role.CHAIR, "EE", False),
        (Role.SECRETARIAT, None, False),
        (Role.OBSERVER, None, False),
        (Role.EXTERNAL, None, False),
    ],
)
def test_newcomer_home_mentions_cluster_only_if_asked(
    database, sig, role, country, asks_cluster
):
    cluster_id = ensure_cluster(database, sig.id, country) if country else None
    add_caller(database, sig, role, cluster_id=cluster_id)

    state = screen(database)
    text = json.dumps(render_home(state))
    entry = load_welcome(database, replace(origin(), sig_id=sig.id))

    assert state.asks_cluster is asks_cluster
    assert entry.asks_cluster is asks_cluster  # the form agrees
    assert "Select *Start*" in text
    assert ("which cluster" in text) is asks_cluster


def test_returning_member_is_not_asked_for_cluster(database, sig):
    caller = add_member(database, sig)
    with database.begin() as session:
        left = replace(
            members.person(session, caller.person.id), state=PersonState.LEFT
        )
        members.save_person(session, left)

    state = screen(database)

    assert state.home is None
    assert not state.asks_cluster


def test_has_finished_counts_only_own_actions(database, sig):
    worker = add_member(database, sig, country="EE")
    add_member(database, sig, user="UCOLLEAGUE", country="EE")
    add_member(database, sig, Role.EXTERNAL, "UEXT")
    with database.begin() as session:
        add_workload(session, worker, actions=2)
        session.connection().execute(sa.text("UPDATE action_item SET status = 'done'"))

    praised = {
        user: screen(database, user).home.has_finished
        for user in ("UCALLER", "UCOLLEAGUE", "UEXT")
    }

    assert praised == {"UCALLER": True, "UCOLLEAGUE": False, "UEXT": False}


@pytest.mark.parametrize("status", ["cancelled", "open"])
def test_unfinished_action_does_not_set_has_finished(database, sig, status):
    caller = add_member(database, sig)
    with database.begin() as session:
        add_workload(session, caller, actions=1)
        session.connection().execute(
            sa.text("UPDATE action_item SET status = :status"), {"status": status}
        )

    assert not screen(database).home.has_finished


@pytest.mark.parametrize(
    ("role", "reads", "drafts"),
    [
        (Role.EDITOR, True, True),
        (Role.MEMBER, True, False),
        (Role.EXTERNAL, False, False),
    ],
)
def test_paper_panel_follows_the_role(database, sig, role, reads, drafts):
    add_member(database, sig, role)

    state = screen(database)

    for text in (str(render_home(state)), str(summary.paper(state.home).content())):
        assert ("No draft yet" in text) is reads
        assert ("Create draft" in text) is drafts
