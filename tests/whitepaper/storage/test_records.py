"""The paper, meetings, actions and recommendations in the database."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest
import sqlalchemy as sa

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.common.errors import InvalidInputError, NotFoundError, StaleVersionError
from bot.domain.common.permissions import Role
from bot.domain.common.references import RecordKind
from bot.domain.group.clusters import Cluster, Theme
from bot.domain.group.models import Membership, Person, Sig
from bot.domain.meetings import (
    AgendaItem,
    Attendance,
    Decision,
    DecisionStatus,
    Meeting,
    MeetingStatus,
    MinutesStatus,
    Votes,
)
from bot.domain.practices import Practice, PracticeContent, Provenance
from bot.domain.recommendations import Recommendation, RecommendationStatus
from bot.domain.whitepaper import Edition, Paper, Section, SectionMode
from storage import recommendations
from storage.actions import records as actions
from storage.group import clusters, members, sigs, themes
from storage.meetings import records as meetings
from storage.practices import records as practices
from storage.whitepaper import editions
from storage.whitepaper import papers as whitepaper

from support.paper.factories_paper import default_paper

pytestmark = pytest.mark.extended

NOW = datetime(2026, 11, 21, 12, tzinfo=UTC)
BODY = "Line one.\r\n\r\n\ttab | pipe \u00a0 end  \n\n\n"


@pytest.fixture
def sig(database):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Digitalisation SIG", objectives="Exchange."))
        theme = Theme(slug="ai", label="AI", position=1)
        themes.ensure_themes(session, sig.id, [theme])
        clusters.add_cluster(
            session, sig.id, Cluster(key="cl-ee", name="Estonia", country="EE")
        )
        person = members.add_person(
            session, Person(team_id="T1", user_id="U1", display_name="somebody")
        )
        membership = Membership(sig_id=sig.id, person_id=person.id, role=Role.CHAIR)
        members.set_membership(session, membership)
        draft = practices.add_draft(session, Practice(sig_id=sig.id), "n1")
        number = sigs.next_number(session, sig.id, RecordKind.PRACTICE)
        practices.submit(session, draft.submit(number, NOW), "n1")
    return sig


def make_meeting(number=1, **changes):
    values = {
        "number": number,
        "title": "Kick-off",
        "starts_local": datetime(2021, 1, 12, 14),  # noqa: DTZ001 - a wall time
        "zone": "Europe/Brussels",
        "starts_at": datetime(2021, 1, 12, 13, tzinfo=UTC),
        "duration_minutes": 90,
        "mode": "online",
        "status": MeetingStatus.HELD,
        "minutes_status": MinutesStatus.APPROVED,
    }
    return Meeting(**(values | changes))


def make_decision(number, **changes):
    values = {
        "number": number,
        "text": "Yes.",
        "kind": "vote",
        "status": DecisionStatus.ADOPTED,
    }
    return Decision(**(values | changes))


def load(database, sig, function):
    with database.read() as session:
        return function(session, sig.id)


def without_ids(meeting):
    return replace(
        meeting,
        id=0,
        agenda=tuple(replace(item, id=0) for item in meeting.agenda),
        decisions=tuple(replace(decision, id=0) for decision in meeting.decisions),
    )


def test_meeting_round_trips(database, sig):
    meeting = make_meeting(
        key="M-2021-01",
        agenda=(
            AgendaItem(position=1, kind="opening", title="Hello", minutes=5),
            AgendaItem(
                position=2,
                kind="practice_presentation",
                title="P-1",
                minutes=20,
                presenter="cl-ee",
                practice=1,
            ),
            AgendaItem(
                position=3, kind="aob", title="AOB", minutes=5, presenter="T1.U1"
            ),
        ),
        decisions=(
            make_decision(1, votes=Votes(in_favour=5, against=0, abstain=1)),
            make_decision(2, supersedes=1, key="D-2021-02"),
        ),
        attendance=Attendance(present=("cl-ee",), external_present=("T1.U1",)),
        note="Fine.",
        moved_from=date(2021, 1, 5),
    )
    with database.begin() as session:
        meetings.save(session, sig.id, [meeting])

    (loaded,) = load(database, sig, meetings.all_meetings)
    assert without_ids(loaded) == meeting


def test_meeting_is_updated_by_number(database, sig):
    with database.begin() as session:
        meetings.save(session, sig.id, [make_meeting(decisions=(make_decision(1),))])
        updated = make_meeting(title="New", decisions=(make_decision(1, text="No."),))
        meetings.save(session, sig.id, [updated, make_meeting(2)])

    first, second = load(database, sig, meetings.all_meetings)
    assert (first.title, first.decisions[0].text) == ("New", "No.")
    assert second.number == 2


@pytest.mark.parametrize(
    "invalid",
    [
        pytest.param(
            {"attendance": Attendance(present=("cl-xx",))}, id="unknown cluster"
        ),
        pytest.param({"decisions": (make_decision(1, supersedes=9),)}, id="decision"),
        pytest.param(
            {
                "agenda": (
                    AgendaItem(
                        position=1, kind="aob", title="x", minutes=1, practice=9
                    ),
                )
            },
            id="practice",
        ),
    ],
)
def test_meeting_with_unknown_reference_is_rejected(database, sig, invalid):
    def save():
        with database.begin() as session:
            meetings.save(session, sig.id, [make_meeting(**invalid)])

    with pytest.raises(InvalidInputError):
        save()
    assert load(database, sig, meetings.all_meetings) == ()


def test_action_round_trips_with_owners(database, sig):
    action = ActionItem(
        number=1,
        key="A-2021-01",
        title="Send figures",
        owner="T1.U1",
        co_owners=("cl-ee",),
        meeting=1,
        due_on=date(2021, 2, 1),
        status=ActionStatus.DONE,
        done_on=date(2021, 1, 31),
        priority="high",
        note="late",
        evidence="mail",
    )
    unassigned = ActionItem(number=2, title="Nobody yet")
    with database.begin() as session:
        meetings.save(session, sig.id, [make_meeting()])
        actions.save(session, sig.id, [action, unassigned])
        actions.save(session, sig.id, [replace(unassigned, owner="cl-ee")])

    first, second = load(database, sig, actions.all_actions)
    assert replace(first, id=0, version=1) == action
    assert replace(second, id=0, version=1) == replace(unassigned, owner="cl-ee")


def test_role_resolves_to_owner(database, sig):
    with database.begin() as session:
        actions.save(session, sig.id, [ActionItem(number=1, title="x", owner="chair")])

    (loaded,) = load(database, sig, actions.all_actions)
    assert loaded.owner == "T1.U1"


@pytest.mark.parametrize("invalid", [{"owner": "nobody"}, {"meeting": 9}])
def test_action_with_unknown_reference_is_rejected(database, sig, invalid):
    action = ActionItem(number=1, title="x", **invalid)

    with database.begin() as session, pytest.raises(InvalidInputError):
        actions.save(session, sig.id, [action])


def test_recommendation_round_trips(database, sig):
    recommendation = Recommendation(
        number=1,
        key="R-01",
        title="Talk before you tender",
        statement="Do.",
        rationale="Because.",
        addressees=("eu", "national"),
        evidence=(1,),
        themes=("ai",),
        horizon="short",
        status=RecommendationStatus.ADOPTED,
        decision=1,
        dissent="One cluster disagrees.",
        provenance=(Provenance(claim="c", status="seed", source="S1"),),
    )
    with database.begin() as session:
        meetings.save(session, sig.id, [make_meeting(decisions=(make_decision(1),))])
        recommendations.save(session, sig.id, [recommendation])
        recommendations.save(session, sig.id, [recommendation])

    loaded = load(database, sig, recommendations.all_recommendations)
    assert loaded == (recommendation,)


@pytest.mark.parametrize(
    "invalid", [{"evidence": (9,)}, {"themes": ("x",)}, {"decision": 9}]
)
def test_recommendation_with_unknown_reference_is_rejected(database, sig, invalid):
    value = Recommendation(number=1, title="t", statement="s", rationale="r", **invalid)

    with database.begin() as session, pytest.raises(InvalidInputError):
        recommendations.save(session, sig.id, [value])


def make_paper():
    return Paper(
        key="WP-2026",
        title="Paper",
        sections=(
            Section(
                key="introduction",
                title="Introduction",
                position=1,
                mode=SectionMode.HANDWRITTEN,
                owner="T1.U1",
                due_on=date(2027, 3, 1),
                locked=True,
                body=BODY,
            ),
            Section(
                key="practices",
                title="Practices",
                position=2,
                mode=SectionMode.GENERATED,
                owner="cl-ee",
            ),
        ),
    )


def test_section_text_is_stored_verbatim(database, sig):
    with database.begin() as session:
        added = whitepaper.add_paper(session, sig.id, make_paper())

    loaded = load(database, sig, whitepaper.paper)
    assert loaded == added
    assert loaded.sections[0].body == BODY
    assert loaded.sections[1].body is None


def test_owner_name_is_role_or_cluster_name(database, sig):
    with database.begin() as session:
        added = whitepaper.add_paper(session, sig.id, make_paper())

    assert [section.owner for section in added.sections] == ["T1.U1", "cl-ee"]
    assert [section.owner_name for section in added.sections] == ["chair", "Estonia"]


def test_default_outline_tolerates_missing_owners(database, sig):
    with database.begin() as session:
        added = whitepaper.add_paper(session, sig.id, default_paper("A group", 2026))

    owners = {section.key: section.owner for section in added.sections}
    assert owners["introduction"] == "T1.U1"
    assert owners["title_page"] is None


def test_new_text_adds_revision(database, sig):
    with database.begin() as session:
        paper = whitepaper.add_paper(session, sig.id, make_paper())
        first, second = paper.sections
        updated = replace(paper, sections=(replace(first, body="New."), second))
        whitepaper.update_paper(session, sig.id, updated)
        whitepaper.update_paper(session, sig.id, updated)

    loaded = load(database, sig, whitepaper.paper)
    assert (loaded.sections[0].body, loaded.sections[0].revision) == ("New.", 2)
    with database.read() as session:
        rows = session.connection().exec_driver_sql(
            "SELECT body FROM section_revision ORDER BY revision"
        )
        assert [row[0] for row in rows] == [BODY, "New."]


def test_edition_version_is_unique(database, sig):
    edition = Edition(
        version="0.1",
        as_of=date(2026, 11, 21),
        sha256="a",
        fingerprint="b",
        summary="First.",
        markdown="# Paper\r\n",
    )
    with database.begin() as session:
        saved = editions.add(session, sig.id, edition)
        with pytest.raises(StaleVersionError, match=r"just created edition 0\.1"):
            editions.add(session, sig.id, replace(edition, sha256="c"))

    assert load(database, sig, editions.all_editions) == (saved,)
    assert replace(saved, id=0) == edition


def test_snapshot_uses_constant_number_of_queries(database, sig):
    def count():
        seen = []
        with database.read() as session:
            sa.event.listen(
                session.connection(),
                "before_cursor_execute",
                lambda *_: seen.append(1),
            )
            snapshot = whitepaper.snapshot(session, sig.id)
        return snapshot, len(seen)

    def fill(numbers):
        with database.begin() as session:
            meetings.save(session, sig.id, map(make_meeting, numbers))
            actions.save(
                session,
                sig.id,
                [ActionItem(number=number, title="x") for number in numbers],
            )
            for index in numbers[1:]:
                practice = Practice(
                    sig_id=sig.id, content=PracticeContent(themes=("ai",))
                ).submit(index, NOW)
                practices.submit(session, practice, f"n{index}")

    fill([1])
    snapshot, few = count()
    with database.begin() as session:
        whitepaper.add_paper(session, sig.id, make_paper())
    fill(range(1, 9))
    larger, many = count()

    assert snapshot.group_name == "Digitalisation SIG"
    assert snapshot.paper.sections == ()
    assert len(larger.practices) == len(larger.meetings) == 8
    # One more for the sections, once there is a paper.
    assert many <= few + 1
    assert many < 50


def test_snapshot_of_unknown_group_is_not_found(database):
    with database.read() as session, pytest.raises(NotFoundError):
        whitepaper.snapshot(session, 7)
