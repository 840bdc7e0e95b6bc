"""Polls: one vote per cluster, ranking of times and input validation."""

from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError
from bot.domain.group.successions import (
    Lineage,
    Succession,
    SuccessionKind,
    SuccessionPair,
)
from bot.domain.polls import Poll, PollAnswer, PollState, PollVote, Slot, tally, to_utc
from bot.domain.polls.drafts import (
    MAX_SLOTS,
    read_deadline,
    read_poll,
    read_zone,
    with_time_zone,
)

from support.factories import NOW

YES = PollAnswer.YES
MAYBE = PollAnswer.IF_NEED_BE
NO = PollAnswer.NO
CLUSTERS = ("dk", "ee", "lv", "pt", "se")
BRUSSELS = "Europe/Brussels"
NEW_YORK = "America/New_York"
NO_MERGERS = Lineage()

# Parses a naive local time.
wall = datetime.fromisoformat


def make_lineage(kind, *pairs):
    """Return a lineage with these predecessor and successor pairs."""
    parts = tuple(
        SuccessionPair(
            predecessor=old, successor=new, predecessor_name=old, successor_name=new
        )
        for old, new in pairs
    )
    succession = Succession(
        id=1, kind=kind, effective_on=date(2021, 1, 1), parts=parts, made_at=NOW
    )
    return Lineage((succession,))


MERGED = make_lineage(SuccessionKind.MERGER, ("ee", "lv"), ("pt", "lv"))


def make_slot(number, days=None):
    starts = NOW + timedelta(days=20 + (days or number))
    local = starts.astimezone(ZoneInfo(BRUSSELS)).replace(tzinfo=None)
    return Slot(id=number, position=number, starts_local=local, starts_at=starts)


def make_poll(*slots, **changes):
    values = {
        "id": 1,
        "number": 3,
        "title": "Kick-off",
        "zone": BRUSSELS,
        "duration_minutes": 60,
        "mode": "online",
        "deadline_at": NOW + timedelta(days=7),
        "slots": slots or TWO_SLOTS,
    }
    return Poll(**values | changes)


def make_vote(cluster, slot=1, answer=YES, **changes):
    values = {"slot_id": slot, "person_id": 1, "answer": answer}
    return PollVote(**values | {"cluster": cluster, "speaks_for": cluster} | changes)


TWO_SLOTS = (make_slot(1), make_slot(2))


def count(*ballots, slots=TWO_SLOTS, lineage=NO_MERGERS):
    return tally(slots, ballots, clusters=CLUSTERS, lineage=lineage)


def slots_on(days):
    return tuple(make_slot(number, day) for number, day in enumerate(days, start=1))


some_slots = st.lists(st.integers(1, 3), min_size=2, max_size=6).map(slots_on)
some_ballots = st.lists(
    st.builds(
        PollVote,
        slot_id=st.integers(1, 6),
        person_id=st.integers(1, 9),
        answer=st.sampled_from(PollAnswer),
        cluster=st.sampled_from((*CLUSTERS, None, "gone")),
        speaks_for=st.sampled_from((*CLUSTERS, None)),
    ),
    max_size=30,
)
lineages = st.sampled_from(
    (NO_MERGERS, MERGED, make_lineage(SuccessionKind.SPLIT, ("ee", "lv"), ("ee", "pt")))
)


@given(some_slots, some_ballots, lineages)
def test_cluster_has_one_vote_per_slot(slots, ballots, lineage):
    result = count(*ballots, slots=slots, lineage=lineage)

    for slot in result.counts:
        keys = [*slot.yes, *slot.if_need_be, *slot.no]
        assert len(keys) == len(set(keys)) <= len(result.seats)
        assert set(keys) <= result.answered <= result.seats
    assert result.seats == result.answered | result.silent


@given(some_slots, some_ballots, lineages, st.randoms())
def test_tally_ignores_vote_order(slots, ballots, lineage, chance):
    shuffled = list(ballots)
    chance.shuffle(shuffled)

    assert count(*ballots, slots=slots, lineage=lineage) == count(
        *shuffled, slots=slots, lineage=lineage
    )


@given(some_slots, some_ballots)
def test_duplicate_votes_count_once(slots, ballots):
    assert count(*ballots, *ballots, slots=slots) == count(*ballots, slots=slots)


@given(some_slots, some_ballots, st.randoms())
def test_ranking_is_strict_and_ignores_slot_order(slots, ballots, chance):
    shuffled = list(slots)
    chance.shuffle(shuffled)
    ranked = count(*ballots, slots=slots).ranked

    assert count(*ballots, slots=shuffled).ranked == ranked
    ranks = [slot.rank for slot in ranked]
    assert ranks == sorted(set(ranks))


@given(some_slots, some_ballots, st.sampled_from(CLUSTERS))
def test_extra_yes_never_lowers_rank(slots, ballots, cluster):
    first = slots[0].id

    before = count(*ballots, slots=slots).ranked
    after = count(*ballots, make_vote(cluster, first), slots=slots).ranked

    def rank_of(ranked):
        return [slot.slot_id for slot in ranked].index(first)

    assert rank_of(after) <= rank_of(before)


@pytest.mark.parametrize(
    ("answers", "expected"),
    [([NO, YES], "yes"), ([NO, MAYBE], "if_need_be"), ([NO, NO], "no")],
)
def test_best_answer_of_cluster_counts(answers, expected):
    two = [make_vote("ee", answer=a, person_id=n) for n, a in enumerate(answers)]

    first, _ = count(*two).counts

    assert getattr(first, expected) == {"ee"}
    assert first.available == (expected != "no")


def test_merged_clusters_share_one_vote():
    ballots = [make_vote("ee"), make_vote("pt", answer=NO), make_vote("lv", answer=NO)]

    result = count(*ballots, lineage=MERGED)

    assert result.counts[0].yes == {"lv"}
    assert result.counts[0].no == frozenset()
    assert result.seats == {"dk", "lv", "se"}


@pytest.mark.parametrize("now", [None, "se"], ids=["left", "moved"])
def test_former_representatives_vote_is_ignored(now):
    result = count(make_vote("ee", speaks_for=now))

    assert result.answered == frozenset()


def test_vote_survives_merger():
    assert count(make_vote("ee", speaks_for="lv"), lineage=MERGED).answered == {"lv"}


def winner(*ballots, slots=TWO_SLOTS):
    return count(*ballots, slots=slots).ranked[0].slot_id


def test_winner_has_most_available_clusters():
    many = [make_vote(key, 2, MAYBE) for key in ("dk", "ee", "lv")]

    assert winner(make_vote("dk"), make_vote("ee"), *many) == 2


def test_tie_goes_to_more_yes_votes():
    assert winner(make_vote("dk", 1, MAYBE), make_vote("dk", 2, YES)) == 2


def test_full_tie_goes_to_earlier_slot():
    late_first = (make_slot(1, days=5), make_slot(2, days=3))

    assert winner(slots=late_first) == 2
    assert winner(slots=(make_slot(1, days=3), make_slot(2, days=3))) == 1


def test_poll_is_closed_from_its_deadline():
    poll = make_poll()

    assert poll.at(poll.deadline_at - timedelta(seconds=1)).state is PollState.OPEN
    assert poll.at(poll.deadline_at).state is PollState.CLOSED
    decided = make_poll(state=PollState.DECIDED)
    assert decided.at(poll.deadline_at) == decided


@given(
    st.datetimes(wall("2000-01-01"), wall("2050-01-01")).map(
        lambda moment: moment.replace(second=0, microsecond=0)
    ),
    st.sampled_from((BRUSSELS, NEW_YORK, "Asia/Kolkata", "Australia/Lord_Howe")),
)
def test_to_utc_round_trips(local, zone):
    moment = to_utc(local, zone)

    if moment is not None:
        assert moment.astimezone(ZoneInfo(zone)).replace(tzinfo=None) == local


def test_to_utc_returns_none_in_dst_gap():
    assert to_utc(wall("2027-03-28 02:30"), BRUSSELS) is None
    assert to_utc(wall("2027-03-28 02:30"), NEW_YORK) is not None


def test_to_utc_uses_first_of_repeated_hour():
    moment = to_utc(wall("2026-10-25 02:30"), BRUSSELS)

    assert f"{moment:%H:%M}" == "00:30"


# Form input


def make_form(**changes):
    values = {
        "title": "Kick-off",
        "minutes": "60",
        "mode": "online",
        "join_url": "https://example.org/room",
        "zone": BRUSSELS,
        "deadline_day": "2026-11-30",
        "deadline_time": "17:00",
        "day_1": "2026-12-08",
        "time_1": "14:00",
        "day_3": "2026-12-07",
        "time_3": "10:00",
    }
    return values | changes


def read(**changes):
    return read_poll(make_form(**changes), now=NOW)


def problems(**changes):
    with pytest.raises(InvalidInputError) as error:
        read(**changes)
    return error.value.fields


def test_slots_are_sorted_and_use_selected_zone():
    poll = read()

    first, second = poll.slots
    assert (first.position, second.position) == (1, 2)
    assert first.starts_local == wall("2026-12-07 10:00")
    assert second.starts_at.isoformat() == "2026-12-08T13:00:00+00:00"
    assert poll.deadline_at.isoformat() == "2026-11-30T16:00:00+00:00"


@pytest.mark.parametrize(
    ("field", "changes", "message"),
    [
        ("title", {"title": " "}, "Please enter a title."),
        ("title", {"title": "x" * 121}, "That's 121 characters; the limit is 120."),
        ("join_url", {"join_url": "http://example.org"}, "starts with https://"),
        ("join_url", {"join_url": "javascript:alert(1)"}, "starts with https://"),
        ("zone", {"zone": "Europe/Atlantis"}, "large city"),
        ("minutes", {"minutes": None}, "Please select an option."),
        ("mode", {"mode": "by pigeon"}, "Please select an option from the list."),
        ("day_1", {"day_1": "2026-11-01"}, "That time has passed. Select a later one."),
        ("day_1", {"day_1": "2028-11-01"}, "more than a year"),
        ("time_1", {"time_1": None}, "leave both empty"),
        ("day_1", {"day_1": None}, "leave both empty"),
        ("time_1", {"time_1": "25:00"}, "Enter a time, such as 14:00."),
        ("time_3", {"day_3": "2027-03-28", "time_3": "02:30"}, "There's no 02:30"),
        (
            "day_3",
            {"day_3": "2026-12-08", "time_3": "14:00"},
            "This time is already in the list.",
        ),
        ("day_2", {"day_3": None, "time_3": None}, "at least two times"),
        (
            "deadline_day",
            {"deadline_day": None, "deadline_time": None},
            "Please select a voting deadline.",
        ),
        (
            "deadline_day",
            {"deadline_day": "2026-11-20"},
            "That time has passed. Select a later one.",
        ),
        ("deadline_day", {"deadline_day": "2026-12-07"}, "7 December 2026, 10:00"),
    ],
)
def test_invalid_form_reports_field_error(field, changes, message):
    assert message in problems(**changes)[field]


def test_slots_beyond_maximum_are_ignored():
    extra = {f"day_{MAX_SLOTS + 1}": "2026-12-09", f"time_{MAX_SLOTS + 1}": "10:00"}

    assert len(read(**extra).slots) == 2


def test_zone_change_keeps_local_times():
    poll = read()

    moved = with_time_zone(poll, NEW_YORK, now=NOW)

    assert [slot.starts_local for slot in moved.slots] == [
        slot.starts_local for slot in poll.slots
    ]
    assert moved.slots[0].starts_at.isoformat() == "2026-12-07T15:00:00+00:00"
    assert moved.deadline_at == poll.deadline_at


@pytest.mark.parametrize(
    ("form", "zone", "message"),
    [
        (
            {"zone": NEW_YORK, "day_1": "2027-03-28", "time_1": "02:30"},
            BRUSSELS,
            "There's no 02:30",
        ),
        (
            {"deadline_day": "2026-12-07", "deadline_time": "09:00"},
            "Asia/Tokyo",
            "before the voting deadline",
        ),
    ],
)
def test_zone_change_with_invalid_times_is_rejected(form, zone, message):
    with pytest.raises(InvalidInputError, match=message):
        with_time_zone(read(**form), zone, now=NOW)


def test_unknown_zone_is_rejected():
    with pytest.raises(InvalidInputError, match="large city"):
        read_zone({"zone": "Mars/Base"})


@pytest.mark.parametrize(
    ("day", "message"),
    [
        ("2026-11-20", "That time has passed. Select a later one."),
        ("2026-12-09", "before the first"),
    ],
)
def test_new_deadline_must_be_future_and_before_slots(day, message):
    values = {"deadline_day": day, "deadline_time": "12:00"}

    with pytest.raises(InvalidInputError, match=message):
        read_deadline(values, read(), now=NOW)


def test_deadline_is_rejected_once_all_slots_have_passed():
    poll = read()
    later = NOW + timedelta(days=60)

    with pytest.raises(
        InvalidInputError, match="All the times in this poll have passed"
    ):
        read_deadline({}, poll, now=later)
