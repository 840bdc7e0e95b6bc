"""Assembly: what is printed, in which order, what is counted and what is missing."""

from dataclasses import replace
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.group.clusters import Cluster, FactSource, Network
from bot.domain.meetings import Attendance, DecisionStatus, MeetingStatus
from bot.domain.practices import (
    Attribution,
    PracticeStatus,
    Provenance,
    PublicationConsent,
    Visibility,
)
from bot.domain.recommendations import RecommendationStatus
from bot.domain.whitepaper import Paper
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.document import ExclusionReason, GapKind
from templates.whitepaper.drafts import draft_started

from support.paper.factories_paper import (
    AS_OF,
    corpus_snapshot,
    load,
    make_consent,
    make_decision,
    make_meeting,
    make_practice,
    make_recommendation,
    make_section,
    make_snapshot,
    number,
)


def assemble_with(**changes):
    return assemble(make_snapshot(**changes), as_of=AS_OF)


def printed_practices(document):
    return [box.number for group in document.themes for box in group.boxes]


def gaps(document, kind):
    return [gap for gap in document.missing if gap.kind is kind]


# --- The sample group ---


@pytest.fixture
def corpus():
    return assemble(corpus_snapshot(), as_of=AS_OF)


@pytest.fixture
def expected():
    return load("corpus.json")["expected"]


def test_corpus_prints_expected_practices(corpus, expected):
    numbers = [number(key) for key in expected["in_white_paper"]]

    assert sorted(printed_practices(corpus)) == numbers
    assert [box.number for box in corpus.register] == numbers


def test_corpus_counts_match_expected_values(corpus, expected):
    counts = corpus.counts

    assert counts.practices == expected["accepted_public"]
    assert counts.practices_submitted == expected["practices_total"]
    assert counts.practices_withheld == 3
    assert dict(counts.withheld) == {
        ExclusionReason.IN_REVIEW: 2,
        ExclusionReason.REJECTED: 1,
    }
    assert counts.clusters == expected["clusters_total"]
    assert counts.countries == len(expected["accepted_by_country"])
    assert counts.meetings_held == len(expected["meetings_held"])
    assert counts.recommendations == expected["recommendations_by_status"]["adopted"]


def test_overview_counts_themes_and_reports_empty_ones(corpus, expected):
    rows = {row.theme.slug: row.total for row in corpus.overview.rows}
    empty = [group.theme.slug for group in corpus.themes if group.is_gap]

    assert rows == expected["accepted_by_theme"]
    assert list(corpus.overview.countries) == sorted(expected["accepted_by_country"])
    assert empty == ["ai"]
    assert [gap.names for gap in gaps(corpus, GapKind.THEME_EMPTY)] == [
        ("Artificial intelligence in health",)
    ]


def test_recommendation_is_printed_once_and_listed_per_addressee(corpus, expected):
    grouped = {
        group.addressee: sorted(
            f"R-{item.recommendation.number:02}"
            for item in group.advice + group.elsewhere
        )
        for group in corpus.addressees
    }
    printed_numbers = [
        item.recommendation.number
        for group in corpus.addressees
        for item in group.advice
    ]

    assert grouped == expected["recommendations_by_addressee"]
    assert sorted(printed_numbers) == list(range(1, 11))
    assert list(grouped) == ["eu", "national", "regional", "care_provider", "cluster"]


def test_anonymous_practice_has_no_attribution(corpus):
    (box,) = (box for box in corpus.register if box.number == 17)
    credited = {
        ref for entry in corpus.contributors.organisations for ref in entry.practices
    }
    attributed = {ref for profile in corpus.clusters for ref in profile.practices}

    assert box.submitted_by == ()
    assert box.content.submitter_role == ""
    assert 17 not in credited | attributed
    assert corpus.contributors.anonymous == 1


def test_only_consenting_contributor_is_named(corpus):
    names = {
        entry.practices: entry.names
        for entry in corpus.contributors.organisations
        if entry.names
    }

    assert names == {(13, 14): ("biobank services manager (external)",)}


def test_written_procedure_is_listed_without_meeting():
    procedure = replace(
        make_decision(9, kind="written_procedure"), decided_on=date(2021, 3, 1)
    )
    late = replace(make_decision(10), decided_on=date(2021, 12, 1))
    proposed = make_decision(11, status=DecisionStatus.PROPOSED)
    snapshot = make_snapshot(
        meetings=(make_meeting(1, decisions=(make_decision(1, supersedes=None),)),),
        decisions=(procedure, late, proposed),
    )

    paper = assemble(snapshot, as_of=AS_OF)

    entries = [(entry.decision.number, entry.meeting) for entry in paper.decisions]
    assert entries == [(1, 1), (9, None)]
    assert paper.counts.decisions == 2
    assert paper.counts.decisions_unprinted == 1


def test_superseded_decision_references_successor(corpus):
    successors = {
        entry.decision.number: entry.superseded_by
        for entry in corpus.decisions
        if entry.superseded_by
    }

    assert successors == {11: 15}


def test_decisions_on_unprinted_records_are_only_counted(corpus):
    numbers = {entry.decision.number for entry in corpus.decisions}

    assert numbers == set(range(1, 21)) - {12, 16, 17, 19}
    assert corpus.counts.decisions_unprinted == 4


def test_wrong_count_is_reported_and_text_is_unchanged(corpus):
    (gap,) = gaps(corpus, GapKind.CONTRADICTION)
    (section,) = (s for s in corpus.sections if s.key == "executive_summary")

    assert (gap.subject, gap.detail, gap.count) == (
        "Executive summary",
        "eleven times",
        10,
    )
    assert "met eleven times" in section.body


def test_repeated_link_has_one_reference_number(corpus):
    addresses = [item.url for item in corpus.references if item.url]
    numbers = [item.number for item in corpus.references]

    assert len(addresses) == len(set(addresses))
    assert numbers == list(range(1, len(numbers) + 1))


# --- Selection and attribution ---

_WITHDRAWN = replace(make_consent(), withdrawn_on=date(2021, 5, 1))


@pytest.mark.parametrize(
    ("practice", "reason"),
    [
        (make_practice(status=PracticeStatus.SUBMITTED), ExclusionReason.IN_REVIEW),
        (
            make_practice(status=PracticeStatus.CHANGES_REQUESTED),
            ExclusionReason.IN_REVIEW,
        ),
        (make_practice(status=PracticeStatus.REJECTED), ExclusionReason.REJECTED),
        (make_practice(status=PracticeStatus.WITHDRAWN), ExclusionReason.WITHDRAWN),
        (make_practice(status=PracticeStatus.SUPERSEDED), ExclusionReason.SUPERSEDED),
        (make_practice(visibility=Visibility.SIG_ONLY), ExclusionReason.GROUP_ONLY),
        (replace(make_practice(), consent=None), ExclusionReason.NO_CONSENT),
        (
            make_practice(consent=make_consent(publish=False)),
            ExclusionReason.NO_CONSENT,
        ),
        (make_practice(consent=_WITHDRAWN), ExclusionReason.NO_CONSENT),
    ],
)
def test_unprintable_practice_is_counted_by_reason(practice, reason):
    document = assemble_with(practices=(practice,))

    assert printed_practices(document) == []
    assert document.register == ()
    assert document.counts.withheld == ((reason, 1),)
    assert [(gap.detail, gap.count) for gap in gaps(document, GapKind.WITHHELD)] == [
        (reason, 1)
    ]


def test_unnumbered_draft_is_not_counted():
    draft = make_practice(None, status=PracticeStatus.DRAFT)

    assert assemble_with(practices=(draft,)).counts.practices_submitted == 0


@pytest.mark.parametrize("chosen", Attribution)
@pytest.mark.parametrize("consented", Attribution)
def test_stricter_attribution_wins(chosen, consented):
    practice = make_practice(
        attribution=chosen,
        consent=make_consent(attribution=consented),
        submitter_role="cluster manager",
    )
    document = assemble_with(practices=(practice,))

    choices = {chosen, consented}
    if Attribution.ANONYMOUS in choices:
        names = ()
    elif Attribution.ORGANISATION in choices:
        names = ("An organisation",)
    else:
        names = ("cluster manager", "An organisation")
    assert document.register[0].submitted_by == names


def test_author_name_is_preferred_to_role():
    name = Attribution.NAME_AND_ORGANISATION
    practice = make_practice(
        attribution=name,
        consent=make_consent(attribution=name),
        author_name="The Author",
        submitter_role="cluster manager",
    )
    document = assemble_with(practices=(practice,))

    assert document.register[0].submitted_by == ("The Author", "An organisation")


_consents = st.none() | st.builds(
    PublicationConsent,
    publish=st.booleans(),
    licence=st.just("CC-BY-4.0"),
    attribution=st.sampled_from(Attribution),
    policy_version=st.just("2021-01"),
    given_on=st.just(date(2021, 2, 1)),
    withdrawn_on=st.none() | st.just(date(2021, 3, 1)),
)
_practices = st.lists(
    st.builds(
        lambda consent, changes: replace(make_practice(**changes), consent=consent),
        _consents,
        st.fixed_dictionaries(
            {
                "status": st.sampled_from(PracticeStatus),
                "visibility": st.sampled_from(Visibility),
                "country": st.none() | st.sampled_from(["EE", "DK", "GR"]),
                "themes": st.lists(
                    st.sampled_from(["one", "two", "unknown"]), unique=True
                ).map(tuple),
                "links": st.lists(
                    st.sampled_from(["https://a.example", "https://b.example"])
                ).map(tuple),
            }
        ),
    ),
    max_size=8,
).map(
    lambda items: tuple(
        replace(item, number=position) for position, item in enumerate(items, start=1)
    )
)


@given(_practices)
def test_printable_practices_appear_exactly_once(practices):
    document = assemble_with(practices=practices)
    printable = [item.number for item in practices if item.is_printable]
    counts = document.counts

    assert sorted(printed_practices(document)) == printable
    assert counts.practices + counts.practices_withheld == counts.practices_submitted
    assert [item.number for item in document.references] == list(
        range(1, len(document.references) + 1)
    )


@given(_practices, st.randoms())
def test_practice_order_does_not_affect_document(practices, chance):
    shuffled = list(practices)
    chance.shuffle(shuffled)

    assert assemble_with(practices=tuple(shuffled)) == assemble_with(
        practices=practices
    )


def test_secondary_theme_cross_references_practice():
    two_themes = make_practice(1, themes=("two", "one"))
    document = assemble_with(practices=(two_themes, make_practice(2, themes=("one",))))
    one, two = document.themes

    assert [box.number for box in one.boxes] == [2]
    assert [box.number for box in one.elsewhere] == [1]
    assert [box.number for box in two.boxes] == [1]
    assert not gaps(document, GapKind.THEME_EMPTY)


def test_practice_with_unknown_theme_comes_last():
    document = assemble_with(
        practices=(make_practice(1, themes=("lost",)), make_practice(2))
    )

    assert printed_practices(document) == [2, 1]
    assert document.themes[-1].theme is None


# --- Group records ---


def test_references_are_numbered_in_citation_order():
    claim = Provenance(claim="a fact", status="seed", source="S1")
    unknown = Provenance(claim="a fact", status="seed", source="S9")
    first = make_practice(2, themes=("one",), links=("https://a.example",))
    second = make_practice(1, themes=("two",), provenance=(claim, unknown))
    recommendation = make_recommendation(provenance=(claim,))
    document = assemble_with(
        practices=(second, first),
        recommendations=(recommendation,),
        sources=(FactSource(key="S1", status="seed", where="A report"),),
    )

    assert [(item.url, item.source, item.cited_by) for item in document.references] == [
        ("https://a.example", None, ("P-2",)),
        (None, "S1", ("P-1", "R-1")),
    ]


def test_clusters_are_sorted_by_country_with_their_records():
    network = Network(
        slug="net", name="The network", kind="network", relation="liaison"
    )
    clusters = (
        Cluster(key="b", name="B", country="FI", networks=("net",)),
        Cluster(id=4, key="a", name="A", country="DK"),
    )
    practices = (make_practice(1, cluster_key="b"), make_practice(2, cluster_id=4))
    document = assemble_with(
        clusters=clusters, networks=(network,), practices=practices
    )

    assert [
        (profile.cluster.key, profile.networks, profile.practices)
        for profile in document.clusters
    ] == [("a", (), (2,)), ("b", ("The network",), (1,))]
    assert [cluster.key for cluster in document.networks[0].clusters] == ["b"]


def test_meeting_log_has_attendance_counts_only():
    attendance = Attendance(present=("a", "b"), external_present=("ext",))
    meetings = (
        make_meeting(2, status=MeetingStatus.CANCELLED),
        make_meeting(1, attendance=attendance, decisions=(make_decision(1),)),
    )
    document = assemble_with(meetings=meetings)

    assert [
        (item.meeting.number, item.clusters_present, item.externals_present)
        for item in document.meetings
    ] == [(1, 2, 1), (2, 0, 0)]
    assert document.meetings[0].decisions == (1,)
    assert document.counts.meetings_held == 1


@pytest.mark.parametrize("status", [DecisionStatus.PROPOSED, DecisionStatus.REJECTED])
def test_only_adopted_decisions_are_listed(status):
    meeting = make_meeting(
        decisions=(make_decision(1), make_decision(2, status=status))
    )
    document = assemble_with(meetings=(meeting,))

    assert [entry.decision.number for entry in document.decisions] == [1]
    assert document.counts.decisions_unprinted == 1


HIDDEN = [
    "P-22 goes back",
    "p-22: too early",
    "P\u2011022",
    "practice 22",
    "R-9",
    "r 9",
]


@pytest.mark.parametrize("text", HIDDEN)
def test_meeting_log_hides_unprinted_records(text):
    meeting = make_meeting(title=text, decisions=(make_decision(1, text=text),))

    document = assemble_with(meetings=(meeting,))

    assert document.decisions == ()
    assert [entry.meeting.title for entry in document.meetings] == ["Group meeting"]


def test_consent_for_other_licence_excludes_practice():
    other = make_practice(2, consent=make_consent(licence="CC0-1.0"))
    practices = make_practice(1), other

    document = assemble_with(practices=practices)

    assert printed_practices(document) == [1]
    assert "1 practice…" in draft_started(make_snapshot(practices=practices)).text
    assert document.counts.withheld == ((ExclusionReason.NO_CONSENT, 1),)


def test_meeting_after_paper_date_is_omitted():
    snapshot = make_snapshot(meetings=(make_meeting(1), make_meeting(2)))

    document = assemble(snapshot, as_of=date(2021, 1, 31))

    assert document.counts.meetings_held == 1
    assert [entry.meeting.number for entry in document.meetings] == [1]


# --- Recommendations and gaps ---


@pytest.mark.parametrize("status", sorted(set(RecommendationStatus) - {"adopted"}))
def test_only_adopted_recommendations_are_printed(status):
    document = assemble_with(recommendations=(make_recommendation(status=status),))

    assert document.addressees == ()


def test_evidence_lists_only_printed_practices():
    practices = (make_practice(1), make_practice(2, status=PracticeStatus.REJECTED))
    recommendation = make_recommendation(evidence=(1, 2))
    document = assemble_with(practices=practices, recommendations=(recommendation,))
    (group,) = document.addressees

    assert group.advice[0].evidence == (1,)
    assert [gap.count for gap in gaps(document, GapKind.EVIDENCE_WITHHELD)] == [1]


def test_weak_evidence_is_reported():
    practices = (make_practice(1, country="EE"), make_practice(2, country="EE"))
    recommendations = (
        make_recommendation(1, evidence=(1, 2)),
        make_recommendation(2),
        make_recommendation(3, addressees=(), evidence=(1,)),
    )
    document = assemble_with(practices=practices, recommendations=recommendations)

    assert [(gap.kind, gap.names) for gap in document.missing[-4:]] == [
        (GapKind.NO_EVIDENCE, ("R-2",)),
        (GapKind.NO_ADDRESSEE, ("R-3",)),
        (GapKind.FEW_PRACTICES, ("R-3",)),
        (GapKind.FEW_COUNTRIES, ("R-1",)),
    ]


def test_unowned_section_is_first_gap():
    sections = (
        make_section(
            "introduction", owner="chair", due_on=date(2021, 3, 1), position=1
        ),
        make_section("analysis", due_on=date(2021, 4, 1), position=2),
        make_section("practices", mode="generated", position=3),
    )
    document = assemble_with(paper=Paper(title="T", sections=sections))

    assert [(gap.kind, gap.subject, gap.detail) for gap in document.missing[:3]] == [
        (GapKind.NO_OWNER, "Analysis", ""),
        (GapKind.UNWRITTEN, "Introduction", "the chair"),
        (GapKind.NO_PLACE, "recommendations", ""),
    ]
    assert document.missing[1].due_on == date(2021, 3, 1)


def test_owner_is_shown_by_name_role_or_cluster():
    cluster = Cluster(key="cl-dk", name="The Danish cluster", country="DK")
    sections = tuple(
        make_section(f"s{position}", position=position, owner=owner, owner_name=name)
        for position, (owner, name) in enumerate(
            [("x", "An editor"), ("secretariat", None), ("cl-dk", None), ("x", None)]
        )
    )
    document = assemble_with(
        paper=Paper(title="T", sections=sections), clusters=(cluster,)
    )

    assert [section.owner_name for section in document.sections] == [
        "An editor",
        "the secretariat",
        "The Danish cluster",
        None,
    ]


def test_paper_without_sections_gets_default_outline():
    bare = assemble_with(paper=Paper(title="T"))

    assert [section.key for section in bare.sections][:5] == [
        *("title_page", "executive_summary", "introduction"),
        *("recommendations", "practices"),
    ]
