"""Consultation rounds on recommendations: vote counting and states."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import (
    ConvenorError,
    InvalidInputError,
    InvalidTransitionError,
)
from bot.domain.group.successions import (
    Lineage,
    Succession,
    SuccessionKind,
    SuccessionPair,
)
from bot.domain.recommendations import RecommendationStatus as Status
from bot.domain.recommendations import rounds
from bot.domain.recommendations import rules as recommendation_rules
from bot.domain.recommendations.rounds import (
    ClusterStance,
    Facet,
    RecommendationRecord,
    RoundTally,
    Stance,
)
from bot.domain.recommendations.rules import from_sentence

from support.paper.factories_paper import make_recommendation

NOW = datetime(2021, 6, 1, 12, tzinfo=UTC)
LATER = NOW + timedelta(days=7)
OPEN = {Status.PROPOSED, Status.DISCUSSED}
NO_MERGERS = Lineage()


def make_record(status=Status.PROPOSED, **changes):
    value = make_recommendation(3, status=status)
    return replace(
        RecommendationRecord(id=1, sig_id=1, recommendation=value), **changes
    )


def with_open_round(**changes):
    return replace(
        recommendation_rules.open_round(make_record(), now=NOW, closes_at=LATER),
        **changes,
    )


def reply(cluster, stance, minutes=0, **changes):
    said_at = NOW + timedelta(minutes=minutes)
    return ClusterStance(cluster=cluster, stance=stance, said_at=said_at, **changes)


def count_replies(replies, voters, lineage=NO_MERGERS, ended_at=None):
    record = with_open_round(positions=tuple(replies))
    record = replace(record, round=replace(record.round, ended_at=ended_at))
    return rounds.tally_round(record, voters, lineage)


def make_succession(kind, old, new, minutes=0):
    parts = tuple(
        SuccessionPair(predecessor=a, successor=b, predecessor_name=a, successor_name=b)
        for a in old
        for b in new
    )
    made_at = NOW + timedelta(minutes=minutes)
    return Succession(kind=kind, effective_on=NOW.date(), parts=parts, made_at=made_at)


def lineage_of(*successions):
    return Lineage(successions)


MERGER = make_succession(SuccessionKind.MERGER, ["ee", "lv"], ["baltic"], 5)
ABSORPTION = make_succession(SuccessionKind.MERGER, ["lv"], ["ee"], 5)
SPLIT = make_succession(SuccessionKind.SPLIT, ["ee"], ["north", "south"], 5)


# --- counting -----------------------------------------------------------------------


def test_latest_reply_counts():
    tally = count_replies(
        [reply("ee", Stance.OBJECT, reason="No."), reply("ee", Stance.SUPPORT, 5)],
        ["ee", "lv"],
    )

    assert tally.is_consensus
    assert tally.endorsed_by == ("ee",)
    assert tally.silent == ("lv",)


@pytest.mark.parametrize("first", [0, 1])
def test_objection_survives_merger(first):
    replies = [
        reply("ee", Stance.OBJECT, first, reason="No."),
        reply("lv", Stance.SUPPORT, 1 - first),
    ]

    for lineage, voter in (
        (lineage_of(MERGER), "baltic"),
        (lineage_of(ABSORPTION), "ee"),
    ):
        (against,) = count_replies(replies, [voter], lineage).against
        assert (against.cluster, against.reason) == (voter, "No.")
        assert count_replies(replies, [voter], lineage).silent == ()


def test_successor_reply_replaces_predecessors():
    replies = [
        reply("ee", Stance.OBJECT, reason="No."),
        reply("lv", Stance.LIVE_WITH, 1),
        reply("baltic", Stance.SUPPORT, 6),
    ]

    tally = count_replies(replies, ["baltic"], lineage_of(MERGER))

    assert tally.endorsed_by == ("baltic",)
    assert len(tally.replies) == 1


@pytest.mark.parametrize(("minutes", "overrides"), [(3, False), (6, True)])
def test_absorbing_cluster_overrides_only_after_merger(minutes, overrides):
    replies = [
        reply("lv", Stance.OBJECT, reason="No."),
        reply("ee", Stance.SUPPORT, minutes),
    ]

    assert (
        count_replies(replies, ["ee"], lineage_of(ABSORPTION)).is_consensus is overrides
    )


def test_latest_reply_counts_across_two_mergers():
    later = make_succession(SuccessionKind.MERGER, ["baltic", "fi"], ["north"], 9)
    replies = [
        reply("ee", Stance.OBJECT, reason="No."),
        reply("baltic", Stance.LIVE_WITH, 6),
        reply("fi", Stance.SUPPORT, 7),
    ]

    (position,) = count_replies(replies, ["north"], lineage_of(MERGER, later)).replies

    assert (position.cluster, position.stance) == ("north", Stance.LIVE_WITH)


def test_reply_stands_for_each_successor_after_split():
    replies = [
        reply("ee", Stance.OBJECT, reason="No."),
        reply("north", Stance.SUPPORT, 6),
    ]

    tally = count_replies(replies, ["north", "south"], lineage_of(SPLIT))

    assert tally.endorsed_by == ("north",)
    assert [r.cluster for r in tally.against] == ["south"]
    assert tally.silent == ()


@pytest.mark.parametrize("change", [MERGER, ABSORPTION, SPLIT])
def test_later_merger_does_not_change_closed_round(change):
    replies = [reply("ee", Stance.SUPPORT), reply("lv", Stance.LIVE_WITH, 1)]
    ended_at = NOW + timedelta(minutes=2)

    original = count_replies(replies, ["ee", "lv"], ended_at=ended_at)
    voters = sorted(change.successors)

    assert count_replies(replies, voters, lineage_of(change), ended_at) == replace(
        original, silent=()
    )


def test_only_printable_objections_are_dissent():
    tally = count_replies(
        [
            reply("ee", Stance.OBJECT, reason="Too dear.", is_printed=True),
            reply("lv", Stance.OBJECT, reason="Between us."),
        ],
        ["ee", "lv"],
    )

    assert tally.dissent == "Too dear."


positions = st.builds(
    reply,
    st.sampled_from(["ee", "lv", "lt", "fi"]),
    st.sampled_from(list(Stance)),
    st.integers(0, 9),
)
lineages = st.sampled_from(
    [NO_MERGERS, lineage_of(MERGER), lineage_of(ABSORPTION), lineage_of(SPLIT)]
)


@given(st.lists(positions, max_size=8), lineages, st.randoms())
def test_each_voter_counts_once_in_any_order(replies, lineage, random):
    clusters = {"ee", "lv", "lt", "fi", "baltic", "north", "south"}
    ended = {key for key in clusters if lineage.has_ended(key)}
    begun = {key for key in clusters if lineage.beginning_of(key)}
    others = clusters - {"baltic", "north", "south"}
    voters = sorted((others | begun) - ended)
    # Simultaneous replies have no order, so keep only one.
    replies = list({(r.cluster, r.said_at): r for r in replies}.values())
    tally = count_replies(replies, voters, lineage)
    random.shuffle(replies)

    replied = [r.cluster for r in tally.replies]
    assert sorted([*replied, *tally.silent]) == voters
    assert count_replies(replies, voters, lineage).is_consensus == tally.is_consensus


# --- fingerprints -------------------------------------------------------------------


def with_changes(record, **changes):
    return replace(record, recommendation=replace(record.recommendation, **changes))


@pytest.mark.parametrize(
    ("changes", "facet"),
    [
        ({"title": "Other"}, Facet.TITLE),
        ({"statement": "Other."}, Facet.STATEMENT),
        ({"rationale": "Other."}, Facet.RATIONALE),
        ({"addressees": ("national",)}, Facet.ADDRESSEES),
        ({"evidence": (1, 2)}, Facet.EVIDENCE),
        ({"themes": ("one",)}, Facet.THEMES),
        ({"horizon": "long"}, Facet.HORIZON),
        ({"status": Status.REJECTED}, Facet.STATUS),
    ],
)
def test_changed_since_reports_facet(changes, facet):
    record = make_record()
    seen = rounds.fingerprint(record)

    assert rounds.changed_since(record, seen) == ()
    assert rounds.changed_since(with_changes(record, **changes), seen) == (facet,)


def test_new_round_is_a_change_but_replies_are_not():
    seen = rounds.fingerprint(make_record())
    before = rounds.fingerprint(with_open_round())

    assert rounds.changed_since(with_open_round(), seen) == (Facet.STATUS, Facet.ROUND)
    answered = with_open_round(positions=(reply("ee", Stance.OBJECT, reason="No."),))
    assert rounds.changed_since(answered, before) == ()


@pytest.mark.parametrize("seen", ["", "x", "0" * 48, "0" * 600])
def test_malformed_fingerprint_reports_no_changes(seen):
    assert rounds.changed_since(make_record(), seen) == ()


# --- rounds -------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("proposer", "supporters", "status"),
    [
        ("ee", [], Status.DISCUSSED),
        ("ee", ["ee"], Status.DISCUSSED),
        ("ee", ["lv"], Status.ADOPTED),
        (None, ["lv"], Status.DISCUSSED),
        (None, ["ee", "lv"], Status.ADOPTED),
    ],
)
def test_round_adopts_only_with_second_cluster(proposer, supporters, status):
    tally = RoundTally(
        support=tuple(reply(key, Stance.SUPPORT) for key in supporters),
        live_with=(reply("fi", Stance.LIVE_WITH),),
        proposer=proposer,
    )

    ended = recommendation_rules.end_round(with_open_round(), tally, now=LATER)

    assert ended.status is status
    assert ended.round.ended_at == LATER


def test_objection_leaves_status_discussed():
    tally = RoundTally(against=(reply("ee", Stance.OBJECT, reason="No."),))

    assert (
        recommendation_rules.end_round(with_open_round(), tally, now=LATER).status
        is Status.DISCUSSED
    )


def test_new_round_clears_positions():
    ended = recommendation_rules.end_round(
        with_open_round(positions=(reply("ee", Stance.OBJECT),)),
        RoundTally(against=(reply("ee", Stance.OBJECT),)),
        now=LATER,
    )
    reopened = recommendation_rules.open_round(
        ended, now=LATER, closes_at=LATER + timedelta(days=7)
    )

    assert (reopened.round.number, reopened.positions) == (2, ())


@pytest.mark.parametrize("days", [-1, 0, 62])
def test_deadline_out_of_range_is_rejected(days):
    with pytest.raises(InvalidInputError):
        recommendation_rules.open_round(
            make_record(), now=NOW, closes_at=NOW + timedelta(days=days)
        )


def test_open_round_blocks_editing():
    with pytest.raises(
        InvalidTransitionError, match="can't be edited until the consultation closes"
    ):
        recommendation_rules.require_editable(with_open_round())


def test_late_reply_is_rejected():
    with pytest.raises(InvalidTransitionError, match="no open consultation"):
        recommendation_rules.require_answerable(with_open_round(), LATER)


def test_recommendation_cannot_replace_itself():
    with pytest.raises(InvalidTransitionError, match="R-3 can't replace itself"):
        recommendation_rules.apply_decision(
            make_record(), Status.MERGED, other=3, reason="So.", now=NOW
        )


EVENTS = {
    "ask": lambda p, now: recommendation_rules.open_round(
        p, now=now, closes_at=now + timedelta(days=3)
    ),
    "agree": lambda p, now: recommendation_rules.end_round(p, RoundTally(), now=now),
    "object": lambda p, now: recommendation_rules.end_round(
        p, RoundTally(against=(reply("ee", Stance.OBJECT),)), now=now
    ),
} | {
    status.value: lambda p, now, status=status: recommendation_rules.apply_decision(
        p, status, reason="So.", other=9, now=now
    )
    for status in Status
}


@given(st.lists(st.sampled_from(sorted(EVENTS)), max_size=12))
def test_only_current_ones_have_an_open_round_and_rounds_increase(events):
    record = make_record()
    numbers = [0]
    now = NOW
    for event in events:
        now += timedelta(hours=1)
        before = record
        try:
            record = EVENTS[event](record, now)
        except ConvenorError:
            assert record == before
        numbers.append(record.round.number if record.round else 0)
        assert record.status in {*OPEN, Status.ADOPTED} or not record.has_open_round

    assert numbers == sorted(numbers)
    assert record.recommendation.number == 3


@pytest.mark.parametrize("text", ["P-1 P-4 P-7", "p1, P-4 and P-7, P-1"])
def test_practice_references_alone_become_the_evidence(text):
    start = from_sentence(text)

    assert (start.evidence, start.statement) == ((1, 4, 7), "")


@pytest.mark.parametrize("text", ["Copy P-1", "P-1 R-2", "2030", "and", ""])
def test_any_other_text_stays_the_wording(text):
    start = from_sentence(text)

    assert (start.evidence, start.statement) == ((), text)
