"""Choosing reviewers, validating reviews, their outcome, and word diffs."""

from dataclasses import replace
from datetime import timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.permissions import Role
from bot.domain.practices import (
    PracticeLabel,
    Review,
    ReviewKind,
    ReviewState,
    Verdict,
    remarks_of,
)
from bot.domain.practices.reviews import (
    Criterion,
    CriterionAnswer,
    Opinion,
    ReviewerCandidate,
    ReviewOutcome,
    check_opinion,
    choose_reviewers,
    label_of,
    parse_label,
    require_independent,
    review_outcome,
    tidy_opinion,
)

from support.factories import NOW, make_practice

ALL_YES = dict.fromkeys(Criterion, CriterionAnswer.YES)
PRACTICE = make_practice(author_id=1, cluster_id=1)


def make_candidate(person_id, **changes):
    values = {
        "person_id": person_id,
        "user_id": f"U{person_id}",
        "role": Role.REVIEWER,
        "cluster_id": person_id,
    }
    return ReviewerCandidate(**(values | changes))


def make_review(verdict=None, **changes):
    opinion = changes.pop("opinion", Opinion(verdict=verdict))
    state = ReviewState.OPEN if verdict is None else ReviewState.GIVEN
    values = {
        "sig_id": 1,
        "practice_id": 1,
        "revision": 1,
        "reviewer_id": 2,
        "state": state,
        "opinion": replace(opinion, verdict=verdict),
        "asked_at": NOW,
    }
    return Review(**(values | changes))


def chosen_ids(candidates, **changes):
    options = {"taken": (), "count": 2} | changes
    return [
        candidate.person_id
        for candidate in choose_reviewers(candidates, PRACTICE, **options)
    ]


def test_least_busy_reviewers_are_chosen_first():
    busy = make_candidate(2, open_reviews=3)
    experienced = make_candidate(3, all_reviews=5)
    recent = make_candidate(4, last_asked_at=NOW)
    long_ago = make_candidate(5, last_asked_at=NOW - timedelta(days=30))

    assert chosen_ids([busy, experienced, recent, long_ago], count=4) == [5, 4, 3, 2]


def test_one_reviewer_per_other_cluster_is_chosen():
    author = make_candidate(1, cluster_id=9)
    same = make_candidate(2, cluster_id=1)
    other = make_candidate(3)
    colleague = make_candidate(4, cluster_id=3)
    no_cluster = make_candidate(5, cluster_id=None)
    unreachable = make_candidate(6, user_id=None)

    assert chosen_ids([author, same, other, colleague, no_cluster, unreachable]) == [3]
    assert chosen_ids([other, make_candidate(7)], taken=[3]) == [7]


def test_leaders_are_chosen_last():
    chair = make_candidate(2, role=Role.CHAIR)
    editor = make_candidate(3, role=Role.EDITOR, open_reviews=9)

    assert chosen_ids([chair, editor]) == [3]
    assert chosen_ids([chair, editor], with_leaders=True) == [3, 2]
    assert chosen_ids([chair, editor], with_leaders=True, count=1) == [3]


@given(
    st.lists(
        st.builds(
            make_candidate,
            st.integers(1, 12),
            cluster_id=st.none() | st.integers(1, 6),
            role=st.sampled_from([Role.CHAIR, Role.EDITOR, Role.REVIEWER]),
            open_reviews=st.integers(0, 3),
        ),
        max_size=12,
    ),
    st.integers(1, 5),
)
def test_chosen_reviewers_are_always_independent(candidates, count):
    reviewers = choose_reviewers(candidates, PRACTICE, taken=(), count=count)

    clusters = [candidate.cluster_id for candidate in reviewers]
    assert len(reviewers) <= count
    assert len(set(clusters)) == len(clusters)
    assert PRACTICE.cluster_id not in clusters
    assert PRACTICE.author_id not in [candidate.person_id for candidate in reviewers]


def test_conflict_of_interest_raises():
    with pytest.raises(NotAllowedError, match="is your own"):
        require_independent(PRACTICE, person_id=1, cluster_id=2)
    with pytest.raises(NotAllowedError, match="from your own cluster"):
        require_independent(PRACTICE, person_id=2, cluster_id=1)
    require_independent(PRACTICE, person_id=2, cluster_id=2)
    require_independent(replace(PRACTICE, cluster_id=None), person_id=2, cluster_id=1)


FOR = Verdict.ACCEPT
AGAINST = Verdict.DECLINE
ASK = Verdict.CHANGES


@pytest.mark.parametrize(
    ("verdicts", "expected"),
    [
        ([], ReviewOutcome.WAIT),
        ([FOR], ReviewOutcome.WAIT),
        ([FOR, None], ReviewOutcome.WAIT),
        ([FOR, FOR], ReviewOutcome.ACCEPT),
        ([ASK], ReviewOutcome.CHANGES),
        ([FOR, ASK], ReviewOutcome.CHANGES),
        ([AGAINST], ReviewOutcome.WAIT),
        ([AGAINST, AGAINST], ReviewOutcome.ADVISE_AGAINST),
        ([FOR, AGAINST], ReviewOutcome.ASK_REFEREE),
        ([FOR, FOR, AGAINST], ReviewOutcome.ASK_REFEREE),
    ],
)
def test_outcome_follows_verdicts(verdicts, expected):
    assert review_outcome(map(make_review, verdicts), needed=2) is expected


@pytest.mark.parametrize(
    ("verdict", "expected"),
    [
        (FOR, ReviewOutcome.ACCEPT),
        (AGAINST, ReviewOutcome.ADVISE_AGAINST),
        (ASK, ReviewOutcome.CHANGES),
        (None, ReviewOutcome.ASK_REFEREE),
    ],
)
def test_referee_decides(verdict, expected):
    referee = make_review(verdict, kind=ReviewKind.REFEREE)

    result = review_outcome([make_review(FOR), make_review(AGAINST), referee], needed=2)

    assert result is expected


def test_one_review_suffices_if_one_is_needed():
    assert review_outcome([make_review(FOR)], needed=1) is ReviewOutcome.ACCEPT
    assert (
        review_outcome([make_review(AGAINST)], needed=1) is ReviewOutcome.ADVISE_AGAINST
    )


def test_more_cautious_label_wins():
    good = make_review(FOR, opinion=Opinion(label=PracticeLabel.GOOD))
    promising = make_review(FOR, opinion=Opinion(label=PracticeLabel.PROMISING))
    referee = replace(good, kind=ReviewKind.REFEREE)

    assert label_of([good, good]) is PracticeLabel.GOOD
    assert label_of([good, promising]) is PracticeLabel.PROMISING
    assert label_of([promising, make_review(AGAINST), referee]) is PracticeLabel.GOOD
    assert label_of([]) is None


def test_remarks_are_grouped_in_form_order():
    first = make_review(ASK, opinion=Opinion(remarks={"evidence": "Since when?"}))
    second = make_review(
        ASK, opinion=Opinion(remarks={"title": "Shorter.", "evidence": "Which year?"})
    )
    other = make_review(FOR, opinion=Opinion(remarks={"title": "Left over"}))

    remarks = remarks_of([first, second, other])

    assert list(remarks.items()) == [
        ("title", ("Shorter.",)),
        ("evidence", ("Since when?", "Which year?")),
    ]


@pytest.mark.parametrize(
    ("changes", "fields"),
    [
        ({}, {"verdict"}),
        ({"verdict": FOR}, {"names_no_patient"}),
        (
            {"verdict": FOR, "label": PracticeLabel.GOOD, "names_no_patient": True},
            set(),
        ),
        ({"verdict": ASK}, {"parts"}),
        ({"verdict": ASK, "remarks": {"title": " "}}, {"title"}),
        ({"verdict": ASK, "remarks": {"title": "x" * 301}}, {"title"}),
        ({"verdict": ASK, "remarks": {"title": "Shorter."}}, set()),
        ({"verdict": AGAINST}, {"comment"}),
        ({"verdict": AGAINST, "comment": "It is an advertisement."}, set()),
        ({"verdict": AGAINST, "comment": "x" * 1001}, {"comment"}),
        ({"answers": {}, "verdict": AGAINST, "comment": "x"}, set()),
    ],
)
def test_incomplete_opinion_is_reported_by_field(changes, fields):
    opinion = tidy_opinion(Opinion(**({"answers": ALL_YES} | changes)))

    assert set(check_opinion(opinion)) == fields


def test_tidy_opinion_drops_fields_unused_by_verdict():
    opinion = Opinion(
        label=PracticeLabel.GOOD, remarks={"title": "Shorter.", "odd": "x"}
    )

    accepting = tidy_opinion(replace(opinion, verdict=FOR))
    asking = tidy_opinion(replace(opinion, verdict=ASK))

    assert (accepting.label, accepting.remarks) == (PracticeLabel.GOOD, {})
    assert (asking.label, asking.remarks) == (None, {"title": "Shorter."})


@pytest.mark.parametrize(
    ("text", "label"),
    [
        ("", None),
        ("  Good ", PracticeLabel.GOOD),
        ("promising", PracticeLabel.PROMISING),
        ("lessons", PracticeLabel.LESSONS_LEARNT),
        ("Lessons learnt", PracticeLabel.LESSONS_LEARNT),
        ("lessons_learnt", PracticeLabel.LESSONS_LEARNT),
    ],
)
def test_label_is_parsed_leniently(text, label):
    assert parse_label(text) is label


@pytest.mark.parametrize("text", ["brilliant", "<!channel>", "goodish", "as good"])
def test_unknown_label_is_rejected(text):
    with pytest.raises(InvalidInputError, match="Use good, promising or lessons"):
        parse_label(text)
