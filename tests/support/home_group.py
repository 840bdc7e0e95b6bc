"""A group with one very busy member, and helpers for rendering the Home tab."""

import json
from dataclasses import replace

from bot.domain.actions import ActionStatus
from bot.domain.common.permissions import Role
from bot.domain.common.personal_data.privacy import NOTICE_VERSION
from bot.domain.polls import PollState
from bot.domain.practices import (
    Attribution,
    PracticeStatus,
    ReviewKind,
    ReviewState,
    Visibility,
)
from bot.domain.recommendations import RecommendationStatus
from bot.playground import validation as playground_validation
from bot.services.group.members import Origin
from bot.services.overview import home
from storage.group import members
from storage.tables import (
    ActionItemRow,
    PollRow,
    PracticeRevisionRow,
    PracticeRow,
    RecommendationRoundRow,
    RecommendationRow,
    ReviewRow,
)
from templates.overview.home import page

from support.factories import NOW
from support.groups import TEAM, add_caller, ensure_cluster

MAX_BLOCKS = 100
MAX_BYTES = 250_000
LONG = "A title that goes on & on, with <brackets> and *stars* " * 20
_STATES = (
    PracticeStatus.DRAFT,
    PracticeStatus.SUBMITTED,
    PracticeStatus.CHANGES_REQUESTED,
    PracticeStatus.ACCEPTED,
)


def add_workload(
    session, caller, *, actions=0, practices=0, polls=0, rounds=0, first=1
):
    """Give a member that many actions, practices, reviews, polls and rounds."""
    sig_id = caller.sig.id
    person_id = caller.person.id
    session.add_all(
        ActionItemRow(
            sig_id=sig_id,
            number=number,
            title=f"{number} {LONG}",
            owner_person_id=person_id if number % 5 else None,
            status=ActionStatus.OPEN,
            due_on=NOW.date().replace(day=1 + number % 28),
            priority="normal",
        )
        for number in range(first, first + actions)
    )
    rows = [
        PracticeRow(
            sig_id=sig_id,
            number=number,
            status=PracticeStatus.SUBMITTED,
            author_id=person_id,
        )
        for number in range(first, first + practices)
    ]
    for index, row in enumerate(rows):
        row.status = _STATES[index % len(_STATES)]
    session.add_all(rows)
    session.flush()
    session.add_all(_revision(row) for row in rows)
    session.add_all(
        ReviewRow(
            sig_id=sig_id,
            practice_id=row.id,
            revision=1,
            reviewer_id=person_id,
            kind=ReviewKind.REVIEWER,
            state=ReviewState.OPEN,
            asked_at=NOW,
            answers={},
        )
        for row in rows
    )
    for number in range(first, first + polls):
        session.add(
            PollRow(
                sig_id=sig_id,
                number=number,
                title=LONG[:200],
                zone="Europe/Brussels",
                duration_minutes=60,
                mode="online",
                deadline_at=NOW.replace(year=2027),
                state=PollState.OPEN,
            )
        )
    recommendations = [_recommendation(sig_id, n) for n in range(first, first + rounds)]
    session.add_all(recommendations)
    session.flush()
    session.add_all(_round(row.id) for row in recommendations)
    session.flush()


def _recommendation(sig_id, number):
    """Return a recommendation on which the clusters are being consulted."""
    return RecommendationRow(
        sig_id=sig_id,
        number=number,
        title=LONG[:200],
        statement=LONG[:1000],
        rationale="",
        status=RecommendationStatus.DISCUSSED,
    )


def _round(recommendation_id):
    return RecommendationRoundRow(
        recommendation_id=recommendation_id,
        number=1,
        opened_at=NOW,
        closes_at=NOW.replace(year=2027),
    )


def _revision(row):
    blank = dict.fromkeys(
        (
            *("summary", "problem", "description", "organisation", "stakeholders"),
            *("resources", "evidence", "difficulties", "transfer", "submitter_role"),
        ),
        "",
    )
    return PracticeRevisionRow(
        practice_id=row.id,
        revision=1,
        title=LONG,
        attribution=Attribution.ORGANISATION,
        visibility=Visibility.PUBLIC,
        **blank,
    )


def clock():
    return NOW


def add_member(
    database, sig, role=Role.MEMBER, user="UCALLER", country=None, **membership
):
    """Add a member who has already seen the privacy notice."""
    if country:
        membership["cluster_id"] = ensure_cluster(database, sig.id, country)
    caller = add_caller(database, sig, role, user, **membership)
    with database.begin() as session:
        person = replace(
            caller.person, notice_version=NOTICE_VERSION, notice_seen_at=NOW
        )
        members.save_person(session, person)
    return caller


def origin(user="UCALLER"):
    return Origin(team_id=TEAM, user_id=user)


def screen(database, user="UCALLER", now=NOW):
    return home.screen(database, lambda: now, origin=origin(user))


def render_home(state, notice=""):
    """Return the Home tab with *More* expanded, validated against Slack's rules."""
    if state.home is not None:
        state = replace(state, home=replace(state.home, is_expanded=True))
    view = page.view(state, notice=notice).to_dict()
    playground_validation.check_view(view, kind="home")
    assert len(view["blocks"]) <= MAX_BLOCKS
    assert len(json.dumps(view).encode()) <= MAX_BYTES
    return view
