"""Annual report figures: what is counted, for whom and in which year."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError
from bot.domain.group.clusters import Cluster, OrganisationStatus
from bot.domain.meetings import Meeting, MeetingStatus, MinutesStatus
from bot.domain.overview.reports import (
    ClosedAction,
    Figures,
    PublishedEdition,
    ReportData,
    SharedPractice,
    build_report,
    parse_year,
)
from bot.domain.practices import Attribution, PracticeStatus
from bot.domain.recommendations import Recommendation, RecommendationStatus

from support.factories import make_consent, make_content
from support.factories import make_practice as a_practice

TODAY = date(2026, 11, 21)
SPRING = datetime(2021, 4, 13, 12, tzinfo=UTC)


def make_cluster(number, **changes):
    values = {"id": number, "key": f"c{number}", "name": f"C{number}", "country": "EE"}
    return Cluster(**(values | changes))


def make_meeting(number=1, starts_at=SPRING, **changes):
    values = {
        "id": number,
        "number": number,
        "title": "Monthly meeting",
        "starts_local": starts_at.replace(tzinfo=None),
        "zone": "UTC",
        "starts_at": starts_at,
        "duration_minutes": 90,
        "mode": "online",
        "status": MeetingStatus.HELD,
        "minutes_status": MinutesStatus.NONE,
    }
    return Meeting(**(values | changes))


def make_practice(number=1, cluster_id=1, given_on=None, **changes):
    values = {
        "number": number,
        "status": PracticeStatus.SUBMITTED,
        "cluster_id": cluster_id,
        "submitted_at": SPRING,
    }
    return SharedPractice(practice=a_practice(**(values | changes)), given_on=given_on)


def make_recommendation(*evidence, decision=1, status=RecommendationStatus.ADOPTED):
    return Recommendation(
        number=1,
        title="R",
        statement="S",
        rationale="B",
        evidence=evidence,
        decision=decision,
        status=status,
    )


def report_for(year=2021, *, today=TODAY, **changes):
    values = {
        "group": "Group",
        "zone": "Europe/Brussels",
        "clusters": (make_cluster(1), make_cluster(2)),
        "present": {},
        "decided_in": {},
        "heirs": {},
    }
    return build_report(ReportData(**(values | changes)), year, today=today)


def figures_of(report, name):
    return next(row for row in report.clusters if row.name == name).figures


def test_only_held_meetings_count():
    planned = make_meeting(2, status=MeetingStatus.SCHEDULED)
    present = {1: {1}, 2: {1, 2}}

    report = report_for(meetings=(make_meeting(1), planned), present=present)

    assert report.held == 1
    assert (figures_of(report, "C1").attended, figures_of(report, "C2").attended) == (
        1,
        0,
    )
    assert report.mean_attendance == 1.0


@pytest.mark.parametrize(
    ("zone", "year"), [("Europe/Brussels", 2022), ("UTC", 2021), ("Asia/Tokyo", 2022)]
)
def test_year_boundary_uses_group_time_zone(zone, year):
    late = datetime(2021, 12, 31, 23, 30, tzinfo=UTC)

    report = report_for(
        year,
        zone=zone,
        meetings=(make_meeting(1, late),),
        practices=(make_practice(submitted_at=late, accepted_at=late),),
    )

    assert report.held == 1
    assert (report.total.submitted, report.total.accepted) == (1, 1)


def test_submission_and_acceptance_count_in_own_years():
    accepted_at = datetime(2022, 1, 5, tzinfo=UTC)
    practices = (make_practice(accepted_at=accepted_at),)

    first = report_for(2021, practices=practices)
    second = report_for(2022, practices=practices)

    assert figures_of(first, "C1") == Figures(submitted=1)
    assert figures_of(second, "C1") == Figures(accepted=1)


def test_consent_date_replaces_missing_timestamp():
    given_on = date(2021, 2, 1)
    accepted = make_practice(
        1, submitted_at=None, given_on=given_on, status=PracticeStatus.ACCEPTED
    )
    waiting = make_practice(2, submitted_at=None, given_on=given_on)
    unknown = make_practice(3, submitted_at=None)

    report = report_for(practices=(accepted, waiting, unknown))

    assert figures_of(report, "C1") == Figures(submitted=2, accepted=1)


@pytest.mark.parametrize(
    "anonymous",
    [
        pytest.param(
            {"content": make_content(attribution="anonymous")}, id="in the text"
        ),
        pytest.param(
            {"consent": make_consent(attribution=Attribution.ANONYMOUS)}, id="as agreed"
        ),
    ],
)
def test_anonymous_practice_is_not_attributed_to_cluster(anonymous):
    report = report_for(
        practices=(make_practice(7, **anonymous),),
        meetings=(make_meeting(),),
        recommendations=(make_recommendation(7),),
        decided_in={1: 1},
    )

    assert figures_of(report, "C1").is_empty
    assert report.others == Figures(submitted=1, recommendations=1)
    assert report.total == Figures(submitted=1, recommendations=1)


@pytest.mark.parametrize(
    ("done_on", "due_on", "figures"),
    [
        (date(2021, 5, 1), date(2021, 5, 1), Figures(closed_in_time=1)),
        (date(2021, 5, 2), date(2021, 5, 1), Figures(closed_late=1)),
        (date(2021, 5, 2), None, Figures(closed_in_time=1)),
        (date(2022, 1, 1), date(2021, 12, 31), Figures()),
        (None, date(2021, 5, 1), Figures()),
    ],
)
def test_action_counts_in_year_of_completion(done_on, due_on, figures):
    action = ClosedAction(done_on=done_on, due_on=due_on, cluster_id=1)

    assert figures_of(report_for(actions=(action,)), "C1") == figures


@pytest.mark.parametrize(
    ("due_on", "done_on", "figures"),
    [
        (date(2021, 4, 30), date(2021, 5, 11), Figures(closed_in_time=1)),
        (date(2021, 4, 30), date(2021, 5, 10), Figures(closed_late=1)),
        (date(2021, 4, 13), date(2021, 5, 11), Figures(closed_late=1)),
    ],
)
def test_action_reported_at_the_next_meeting_is_not_late(due_on, done_on, figures):
    meetings = make_meeting(), make_meeting(2, SPRING.replace(month=5, day=11))
    action = ClosedAction(done_on=done_on, due_on=due_on, cluster_id=1)

    report = report_for(actions=(action,), meetings=meetings)

    assert figures_of(report, "C1") == figures


def test_items_without_cluster_count_as_others():
    action = ClosedAction(done_on=date(2021, 5, 1))
    orphan = ClosedAction(done_on=date(2021, 5, 1), cluster_id=99)

    report = report_for(
        actions=(action, orphan), practices=(make_practice(cluster_id=None),)
    )

    assert report.others == Figures(submitted=1, closed_in_time=2)


def test_recommendation_counts_once_per_cluster_and_in_total():
    report = report_for(
        practices=(make_practice(1), make_practice(2), make_practice(3, cluster_id=2)),
        meetings=(make_meeting(),),
        recommendations=(make_recommendation(1, 2, 3, 99),),
        decided_in={1: 1},
    )

    assert (
        figures_of(report, "C1").recommendations
        == figures_of(report, "C2").recommendations
        == 1
    )
    assert report.total.recommendations == 1


@pytest.mark.parametrize(
    "changes",
    [
        {"status": RecommendationStatus.PROPOSED},
        {"decision": 2},
        {"decision": None},
    ],
)
def test_only_recommendations_adopted_that_year_count(changes):
    meetings = (make_meeting(1), make_meeting(2, datetime(2020, 4, 1, tzinfo=UTC)))

    report = report_for(
        practices=(make_practice(1),),
        meetings=meetings,
        recommendations=(make_recommendation(1, **changes),),
        decided_in={1: 1, 2: 2},
    )

    assert report.total.recommendations == 0
    assert report.undated == (changes == {"decision": None})


def test_former_cluster_is_listed_only_with_activity():
    old = make_cluster(1, name="Old", status=OrganisationStatus.MERGED)
    idle = make_cluster(2, name="Idle", status=OrganisationStatus.MERGED)
    new = make_cluster(3, name="New")

    report = report_for(
        clusters=(old, idle, new), heirs={1: {3}, 2: {3}}, practices=(make_practice(1),)
    )

    assert [(row.name, row.now_part_of) for row in report.clusters] == [
        ("New", ()),
        ("Old", ("New",)),
    ]
    assert figures_of(report, "Old") == Figures(submitted=1)


def test_only_current_year_has_cutoff_date():
    assert report_for(2026).until == TODAY
    assert report_for(2025).until is None


@given(
    st.lists(
        st.builds(
            ClosedAction,
            done_on=st.dates(date(2020, 1, 1), date(2023, 1, 1)),
            due_on=st.none() | st.dates(date(2020, 1, 1), date(2023, 1, 1)),
            cluster_id=st.sampled_from([1, 2, 3, None]),
        )
    )
)
def test_each_action_is_counted_exactly_once(actions):
    reports = [report_for(year, actions=tuple(actions)) for year in range(2020, 2024)]

    rows = [row.figures for report in reports for row in report.clusters]
    rows += [report.others for report in reports]
    totals = [report.total for report in reports]
    for figures in (rows, totals):
        assert len(actions) == sum(
            row.closed_in_time + row.closed_late for row in figures
        )


@pytest.mark.parametrize(
    ("text", "year"), [("", 2026), ("  ", 2026), ("2026", 2026), (" 2021 ", 2021)]
)
def test_year_is_parsed(text, year):
    assert parse_year(text, TODAY) == year


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("2027", "2027 hasn't started yet. The latest report is for 2026."),
        ("1999", "Reports aren't available for years before 2000."),
        ("0", "Please enter a four-digit year, for example /sig report 2026."),
        ("21", "four-digit year"),
        ("last year", "four-digit year"),
        ("2021 2022", "four-digit year"),
        ("-2021", "four-digit year"),
        ("٢٠٢١", "four-digit year"),
        ("2021\n", None),
        ("9" * 400, "four-digit year"),
    ],
)
def test_invalid_year_is_rejected_with_explanation(text, message):
    if message is None:
        assert parse_year(text, TODAY) == 2021
        return
    with pytest.raises(InvalidInputError, match=message):
        parse_year(text, TODAY)


def test_unrecorded_attendance_does_not_lower_the_average():
    meetings = tuple(make_meeting(number) for number in (1, 2, 3))

    report = report_for(meetings=meetings, present={1: {1, 2}})

    assert (report.held, report.recorded, report.mean_attendance) == (3, 1, 2.0)


def test_endorsements_count_rather_than_cited_practices():
    report = report_for(
        meetings=(make_meeting(),),
        decided_in={1: 1},
        practices=(make_practice(1, cluster_id=1),),
        recommendations=(replace(make_recommendation(1), endorsed_by=("c2",)),),
    )

    assert figures_of(report, "C1").recommendations == 0
    assert figures_of(report, "C2").recommendations == 1


def test_year_with_only_a_publication_is_reported():
    earlier = PublishedEdition(version="1.0", published_on=date(2020, 12, 31))
    edition = PublishedEdition(version="2.0", published_on=date(2021, 1, 1))

    report = report_for(editions=(earlier, edition))

    assert report.editions == (edition,)
    assert not report.is_empty
