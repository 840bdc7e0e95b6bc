"""Decision rules: one vote per cluster, and other invariants."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain import decisions as decision_rules
from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.decisions import DecisionProposal, VoteTally, split_method
from bot.domain.meetings import Decision, DecisionStatus
from bot.domain.meetings.decisions import ClusterVote, DecisionKind, VoteChoice

from support.factories import NOW

TODAY = NOW.date()
CLUSTERS = ("a", "b", "c", "d", "e")
# Each cluster's successor; "e" was split, so it has none.
SUCCESSORS = {"a": "a", "b": "a", "c": "c", "d": "c", "e": None}
STEPS = ("adopt", "settle", "withdraw", "supersede")
FINAL = {DecisionStatus.REJECTED, DecisionStatus.SUPERSEDED}


def make_decision(**changes):
    values = {
        "number": 5,
        "text": "The licence is CC BY 4.0.",
        "kind": DecisionKind.VOTE,
        "status": DecisionStatus.PROPOSED,
    }
    return Decision(**(values | changes))


def make_proposal(**changes):
    values = {"text": "We go on.", "kind": DecisionKind.CONSENSUS}
    return DecisionProposal(**(values | changes))


def make_vote(cluster, choice, minute):
    at = NOW + timedelta(minutes=minute)
    return ClusterVote(cluster=cluster, choice=choice, cast_at=at)


ballots = st.lists(
    st.tuples(st.sampled_from(CLUSTERS), st.sampled_from(list(VoteChoice))), max_size=12
).map(
    lambda votes: [
        make_vote(cluster, choice, n) for n, (cluster, choice) in enumerate(votes)
    ]
)


@given(ballots, st.randoms())
def test_tally_counts_each_cluster_once_in_any_order(said, random):
    mixed = random.sample(said, len(said))

    result = decision_rules.tally(said, SUCCESSORS.get)

    assert result == decision_rules.tally(mixed, SUCCESSORS.get)
    assert len(set(result.voters)) == len(result.voters)
    assert set(result.voters) <= {"a", "c", "e"}
    last = {SUCCESSORS[b.cluster] or b.cluster: b.choice for b in said}
    assert dict.fromkeys(result.in_favour, "in_favour") == {
        key: "in_favour" for key, choice in last.items() if choice is VoteChoice.FOR
    }


@given(
    steps=st.lists(st.sampled_from(STEPS), max_size=6),
    sizes=st.tuples(*[st.integers(0, 4)] * 3),
    has_quorum=st.booleans(),
)
def test_decision_status_never_reverts(steps, sizes, has_quorum):
    names = iter(f"c{n}" for n in range(20))
    parts = [tuple(next(names) for _ in range(n)) for n in sizes]
    result = VoteTally(in_favour=parts[0], against=parts[1], abstain=parts[2])
    decision = make_decision()
    seen = [DecisionStatus.PROPOSED]
    operations = {
        "adopt": lambda d: decision_rules.adopt(d, on=TODAY, quorum=None),
        "settle": lambda d: decision_rules.apply_vote(
            d, result, on=TODAY, quorum=has_quorum
        ),
        "withdraw": lambda d: decision_rules.withdraw(d, on=TODAY),
        "supersede": decision_rules.supersede,
    }
    for step in steps:
        try:
            decision = operations[step](decision)
        except InvalidTransitionError:
            continue
        seen.append(decision.status)

    assert seen == sorted(seen, key=list(DecisionStatus).index) or (
        seen == [DecisionStatus.PROPOSED, DecisionStatus.REJECTED]
    )
    assert len(seen) == len(set(seen))
    assert not set(seen[:-1]) & FINAL
    if decision.votes is not None and decision.status is not DecisionStatus.REJECTED:
        assert has_quorum
        assert len(parts[0]) > len(parts[1])


@given(st.lists(st.tuples(st.integers(1, 6), st.integers(1, 6)), max_size=12))
def test_superseding_never_forms_cycle(pairs):
    replaced = {}
    for old, new in pairs:
        if new in replaced or old in replaced.values():
            continue
        try:
            decision_rules.require_no_cycle(old, new, replaced)
        except InvalidInputError:
            continue
        replaced[new] = old

    for start in replaced:
        current = start
        seen = set()
        while current is not None:
            assert current not in seen
            seen.add(current)
            current = replaced.get(current)


def test_decision_cannot_supersede_itself():
    with pytest.raises(InvalidInputError, match="D-5 can't supersede itself"):
        decision_rules.require_no_cycle(5, 5, {})


def test_two_decisions_cannot_supersede_each_other():
    with pytest.raises(InvalidInputError, match="would supersede each other"):
        decision_rules.require_no_cycle(5, 4, {5: 4})


@pytest.mark.parametrize(
    ("changes", "field", "message"),
    [
        ({"text": "  "}, "text", "Enter the decision as a full sentence."),
        ({"text": "x" * 2001}, "text", "That's 2001 characters; the limit is 2000."),
        (
            {"dissent": "x" * 2001},
            "dissent",
            "That's 2001 characters; the limit is 2000.",
        ),
        (
            {"kind": DecisionKind.WRITTEN},
            "ends_on",
            "Select the last day on which clusters can vote.",
        ),
        (
            {"kind": DecisionKind.WRITTEN, "ends_on": TODAY - timedelta(days=1)},
            "ends_on",
            "has passed",
        ),
        (
            {"kind": DecisionKind.WRITTEN, "ends_on": TODAY + timedelta(days=100)},
            "ends_on",
            "Select a date within the next three months.",
        ),
    ],
)
def test_invalid_proposal_reports_field_error(changes, field, message):
    proposal = make_proposal(**changes)

    with pytest.raises(InvalidInputError, match=message) as caught:
        decision_rules.validate_proposal(proposal, now=NOW, zone="Europe/Brussels")

    assert set(caught.value.fields) == {field}


def test_cluster_with_two_choices_is_rejected():
    with pytest.raises(InvalidInputError, match="Each cluster has one vote"):
        decision_rules.parse_votes(
            {VoteChoice.FOR: ["a", "b"], VoteChoice.AGAINST: ["b"]}
        )


def test_empty_votes_are_rejected():
    with pytest.raises(InvalidInputError, match="Select the clusters that voted"):
        decision_rules.parse_votes({VoteChoice.FOR: [], VoteChoice.AGAINST: []})


@pytest.mark.parametrize("text", ["P-5", "five", "D-", "-1"])
def test_parse_superseded_rejects_other_text(text):
    with pytest.raises(InvalidInputError, match="Enter a decision number"):
        decision_rules.parse_superseded(text)


@pytest.mark.parametrize("text", ["D-5", "d5", "5", " D-005 "])
def test_parse_superseded_accepts_variants(text):
    assert decision_rules.parse_superseded(text) == 5


@pytest.mark.parametrize(
    "text", ["Vote counting is secret", "voters sign in", "written reports are due"]
)
def test_ordinary_text_names_no_method(text):
    assert decision_rules.split_method(text) == (None, text)


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("vote Shall we invite Oslo? closes 15 January", DecisionKind.WRITTEN),
        ("vote Keep the survey open until 15 January", DecisionKind.VOTE),
    ],
)
def test_vote_with_a_closing_day_is_a_written_one(text, kind):
    assert split_method(text)[0] is kind


@pytest.mark.parametrize(
    "text",
    [
        "start a vote on the logo",
        "Open a written vote: the logo",
        "hold a vote about the logo",
        "organise a quick vote on the logo",
    ],
)
def test_vote_that_is_started_is_a_written_one(text):
    assert split_method(text) == (DecisionKind.WRITTEN, "the logo")


@pytest.mark.parametrize(
    ("text", "rest", "day"),
    [
        ("Shall we invite Oslo? closes 12 March", "Shall we invite Oslo?", "03-12"),
        ("the logo, closing on 12 March.", "the logo", "03-12"),
        ("the logo (deadline: 12 March)", "the logo", "03-12"),
        ("the logo, open until Friday", "the logo", "01-08"),
        ("Keep it open until May? until Friday", "Keep it open until May?", "01-08"),
        ("Invite Oslo? closes on Friday 12 March", "Invite Oslo?", "03-12"),
        ("Invite Oslo? By Friday", "Invite Oslo?", "01-08"),
        ("Invite Oslo? Answers until Friday please", "Invite Oslo?", "01-08"),
        ("We invite Oslo. The vote closes on Friday", "We invite Oslo.", "01-08"),
        ("the logo; voting ends 12 March", "the logo", "03-12"),
        ("the logo - closing date 12 March", "the logo", "03-12"),
        ("the logo, the deadline is 12 March", "the logo", "03-12"),
        # Without punctuation, the words may belong to the proposal too.
        ("the logo until Friday", "the logo until Friday", "01-08"),
        ("the logo closes 12 March", "the logo closes 12 March", "03-12"),
    ],
)
def test_closing_day_is_read(text, rest, day):
    split = decision_rules.split_closing_day(text, today=date(2027, 1, 4))

    assert split == (rest, date.fromisoformat(f"2027-{day}"))


@pytest.mark.parametrize(
    "text",
    [
        "Meet on Friday",
        "publish the paper by 12 March",
        "the pilot ends 12 March",
        "Keep the survey open until 15 January",
        "extending the deadline until 12 March",
        "the logo, until further notice",
        "the logo, closes 1 January 2027",
        "the same fee until 31 December 2028",
    ],
)
def test_other_dates_are_no_closing_day(text):
    split = decision_rules.split_closing_day(text, today=date(2027, 1, 4))

    assert split == (text, None)


@pytest.mark.parametrize(
    "opening", ["please let the members vote on", "We need a vote on", "put to a vote:"]
)
def test_command_that_calls_for_a_vote_is_a_written_vote(opening):
    assert split_method(f"{opening} the fee") == (DecisionKind.WRITTEN, "the fee")


@pytest.mark.parametrize("kind", [DecisionKind.VOTE, DecisionKind.WRITTEN])
@pytest.mark.parametrize(
    "text",
    [
        "launch in Brussels or Lyon?",
        "summer workshop in Ghent or in Porto",
        "Ghent or Porto for the workshop in May",
        "Brussels, Lyon or Paris? Please vote soon.",
        "whether we hold the launch in Brussels or in Lyon",
        "Should we launch in Brussels or in Norway",
    ],
)
def test_vote_between_options_is_refused(text, kind):
    proposal = make_proposal(text=text, kind=kind, ends_on=TODAY)

    with pytest.raises(InvalidInputError, match="for or against") as caught:
        decision_rules.validate_proposal(proposal, now=NOW, zone="UTC")

    assert set(caught.value.fields) == {"text"}


@pytest.mark.parametrize(
    "text",
    [
        "Members may pay by card or transfer",
        "Members pay by card or transfer.",
        "Members may pay by card or transfer. Do you agree?",
        "Members may pay by card or transfer, yes or no?",
        "Do we launch in Brussels or not?",
        "Launch in Brussels: for or against?",
        "whether or not members may pay by card or transfer",
        "Whether online or in person, every meeting has minutes.",
        "Should we admit clusters with ten or more members?",
    ],
)
def test_vote_for_or_against_may_contain_or(text):
    proposal = make_proposal(text=text, kind=DecisionKind.VOTE)

    assert decision_rules.validate_proposal(proposal, now=NOW, zone="UTC") == proposal


def test_instruction_to_close_a_vote_is_its_closing_day():
    text = "Shorter calls? close it on Friday"

    split = decision_rules.split_closing_day(text, today=date(2027, 1, 4))

    assert split == ("Shorter calls?", date(2027, 1, 8))
