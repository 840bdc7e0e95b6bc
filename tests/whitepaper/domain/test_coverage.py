"""Coverage: each cluster's contributions, and content with little or no support."""

from datetime import UTC, date, datetime

import pytest

from bot.domain.group.clusters import Cluster
from bot.domain.group.successions import Succession, SuccessionKind, SuccessionPair
from bot.domain.meetings import Attendance, MeetingStatus
from bot.domain.practices import Attribution, PracticeStatus
from bot.domain.whitepaper import Paper
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.coverage import MIN_COUNTRIES, MIN_PRACTICES
from bot.domain.whitepaper.document import GapKind

from support.paper.factories_paper import (
    AS_OF,
    THEMES,
    corpus_snapshot,
    load,
    make_consent,
    make_meeting,
    make_practice,
    make_recommendation,
    make_section,
    make_snapshot,
)

ONE = Cluster(id=1, key="cl-1", name="Cluster one", country="EE", acronym="C1")
TWO = Cluster(id=2, key="cl-2", name="Cluster two", country="DK")


def assemble_with(**changes):
    return assemble(make_snapshot(**changes), as_of=AS_OF)


def gap_names(document, kind):
    (gap,) = (gap for gap in document.missing if gap.kind is kind)
    return gap.names


def gap_kinds(document):
    return {gap.kind for gap in document.missing}


# --- Weak evidence ---


def test_sample_has_expected_gaps():
    document = assemble(corpus_snapshot(), as_of=AS_OF)

    assert gap_names(document, GapKind.THEME_EMPTY) == (
        "Artificial intelligence in health",
    )
    assert gap_names(document, GapKind.FEW_PRACTICES) == ("R-3", "R-7", "R-8")
    assert gap_names(document, GapKind.FEW_COUNTRIES) == ("R-4",)
    assert gap_names(document, GapKind.OLD_FACTS) == ("P-15", "P-18", "P-19", "P-23")
    assert gap_names(document, GapKind.NEVER_CITED) == (
        *("P-3", "P-7", "P-17", "P-19", "P-20", "P-23"),
    )
    assert GapKind.NO_EVIDENCE not in gap_kinds(document)


def test_sample_has_one_wrong_count():
    document = assemble(corpus_snapshot(), as_of=AS_OF)

    (gap,) = (gap for gap in document.missing if gap.kind is GapKind.CONTRADICTION)

    assert (gap.detail, gap.count) == ("eleven times", 10)
    assert load("corpus.json")["expected"]["meetings_by_status"]["held"] == 10


def test_well_supported_recommendation_has_no_gap():
    practices = (make_practice(1, country="EE"), make_practice(2, country="DK"))
    document = assemble_with(
        practices=practices, recommendations=(make_recommendation(evidence=(1, 2)),)
    )

    assert (MIN_PRACTICES, MIN_COUNTRIES) == (2, 2)
    assert not gap_kinds(document) & {
        *(GapKind.FEW_PRACTICES, GapKind.FEW_COUNTRIES, GapKind.NO_EVIDENCE),
        *(GapKind.NEVER_CITED, GapKind.OLD_FACTS),
    }


def test_unprinted_practice_is_not_evidence():
    practices = (make_practice(1), make_practice(2, status=PracticeStatus.WITHDRAWN))
    document = assemble_with(
        practices=practices, recommendations=(make_recommendation(evidence=(1, 2)),)
    )

    assert gap_names(document, GapKind.FEW_PRACTICES) == ("R-1",)


def test_duplicate_evidence_counts_once():
    document = assemble_with(
        practices=(make_practice(1),),
        recommendations=(make_recommendation(evidence=(1, 1)),),
    )

    assert gap_names(document, GapKind.FEW_PRACTICES) == ("R-1",)


def test_never_cited_gap_needs_recommendations():
    assert GapKind.NEVER_CITED not in gap_kinds(
        assemble_with(practices=(make_practice(1),))
    )


@pytest.mark.parametrize(
    ("valid_as_of", "is_old"),
    [
        ("2019-11-14", True),
        ("2019-11-15", False),
        ("2019-11", False),
        ("2019-10", True),
        ("2019", False),
        ("2018", True),
        ("2020-02-29", False),
        ("2024", False),
        ("some time ago", False),
        (None, False),
    ],
)
def test_facts_are_old_after_two_years_unless_uncertain(valid_as_of, is_old):
    document = assemble_with(practices=(make_practice(1, valid_as_of=valid_as_of),))

    assert (GapKind.OLD_FACTS in gap_kinds(document)) is is_old


def test_age_limit_handles_leap_day():
    snapshot = make_snapshot(practices=(make_practice(1, valid_as_of="2022-02-27"),))

    document = assemble(snapshot, as_of=date(2024, 2, 29))

    assert GapKind.OLD_FACTS in gap_kinds(document)


# --- Counts in hand-written text ---


def wrong_claims(body):
    section = make_section("intro", body=body, owner="chair")
    document = assemble_with(
        paper=Paper(title="T", sections=(section,)),
        practices=tuple(make_practice(number) for number in range(1, 22)),
        meetings=tuple(make_meeting(number) for number in range(1, 11)),
    )
    return [gap.detail for gap in document.missing if gap.kind is GapKind.CONTRADICTION]


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ("The group met eleven times.", ["eleven times"]),
        ("The group met\neleven times.", ["eleven times"]),
        ("It held 11 meetings.", ["11 meetings"]),
        ("It held 11 online meetings.", ["11 online meetings"]),
        ("It held 11\u00a0meetings.", ["11 meetings"]),
        ("Thirty-one good practices.", ["Thirty one good practices"]),
        ("Practices of fourteen countries.", ["fourteen countries"]),
        ("Ten meetings, 21 practices, twenty-one practices, met 10 times.", []),
        ("It costs three times more and takes 5 times as long.", []),
        ("In 2021-11 meetings began, see 3.11 practices and 1 200 practices.", []),
        ("Two meetings.", []),
        ("Eleventimes meetingsplace", []),
    ],
)
def test_claimed_numbers_are_compared_with_counts(body, expected):
    assert wrong_claims(body) == expected


# --- Contributions by cluster ---


def contribution_counts(**changes):
    document = assemble_with(**{"clusters": (ONE, TWO)} | changes)
    return {
        entry.key: (entry.practices, entry.meetings, entry.recommendations)
        for entry in document.contributions
    }


def test_contributions_count_practices_meetings_and_recommendations():
    counts = contribution_counts(
        practices=(
            make_practice(1, cluster_key="cl-1"),
            make_practice(2, cluster_key="cl-1"),
        ),
        meetings=(
            make_meeting(1, attendance=Attendance(present=("cl-1", "cl-2"))),
            make_meeting(2, attendance=Attendance(present=("cl-1",), absent=("cl-2",))),
            make_meeting(
                3,
                status=MeetingStatus.CANCELLED,
                attendance=Attendance(present=("cl-2",)),
            ),
        ),
        recommendations=(
            make_recommendation(1, evidence=(1, 2)),
            make_recommendation(2, evidence=(9,)),
        ),
    )

    assert counts == {"cl-1": (2, 2, 1), "cl-2": (0, 1, 0)}


def test_anonymous_practice_is_not_counted_for_cluster():
    anonymous = Attribution.ANONYMOUS
    counts = contribution_counts(
        practices=(
            make_practice(
                1,
                cluster_key="cl-1",
                attribution=anonymous,
                consent=make_consent(attribution=anonymous),
            ),
        ),
        recommendations=(make_recommendation(1, evidence=(1,)),),
    )

    assert counts["cl-1"] == (0, 0, 0)


def test_merged_clusters_count_once_per_meeting():
    new = Cluster(id=3, key="cl-3", name="Cluster three", country="EE")
    merger = Succession(
        kind=SuccessionKind.MERGER,
        effective_on=date(2021, 6, 1),
        made_at=datetime(2021, 6, 1, tzinfo=UTC),
        parts=tuple(
            SuccessionPair(
                predecessor=old.key,
                successor="cl-3",
                predecessor_name=old.name,
                successor_name="Cluster three",
            )
            for old in (ONE, TWO)
        ),
    )
    counts = contribution_counts(
        clusters=(ONE, TWO, new),
        successions=(merger,),
        meetings=(make_meeting(1, attendance=Attendance(present=("cl-1", "cl-2"))),),
    )

    assert counts == {"cl-3": (0, 1, 0)}


def test_sample_contributions_match_expected_values():
    document = assemble(corpus_snapshot(), as_of=AS_OF)
    rates = load("corpus.json")["expected"]["attendance_rate_by_cluster"]

    meetings = document.counts.meetings_held
    assert {
        entry.key: entry.meetings / meetings for entry in document.contributions
    } == rates
    # The anonymous practice is printed but counts for no cluster.
    assert sum(entry.practices for entry in document.contributions) == 20


def test_empty_themes_are_combined_into_one_gap():
    document = assemble_with()

    assert gap_names(document, GapKind.THEME_EMPTY) == tuple(
        theme.label for theme in THEMES
    )
