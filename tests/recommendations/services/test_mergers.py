"""Clusters that merge or split during a consultation get one vote each.

These tests run on both databases, because the tally depends on multi-table queries.
"""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import timedelta

import pytest

from bot.domain.common.errors import InvalidTransitionError, NotAllowedError
from bot.domain.common.permissions import Role
from bot.domain.group.successions import SuccessionKind, SuccessionPlan
from bot.domain.recommendations import RecommendationStatus as Status
from bot.domain.recommendations.rounds import RoundReply, Stance
from bot.services import mergers
from bot.services.recommendations import commands as recommendations
from bot.services.recommendations import rounds
from bot.services.waiting import queries as waiting_queries
from storage.common.database import open_database

from support.people import Group, reload

pytestmark = pytest.mark.extended

VALUES = {"title": "Vouchers", "statement": "Do it.", "addressees": ["regional"]}
ONE = "UONE"
OTHER = "UOTHER"


@pytest.fixture(params=["sqlite_url", "postgresql_url"])
def database(request):
    """Always run on both databases."""
    database = open_database(request.getfixturevalue(request.param))
    yield database
    database.close()


@dataclass
class Consultation:
    """An open consultation of Estonia and Latvia."""

    group: Group
    chair: object

    def do(self, use_case, member, **arguments):
        caller = self.chair if member is None else reload(self.group, member)
        return self.group.do(use_case, caller, **arguments)

    def reply(self, member, stance, reason=""):
        self.group.clock.moment += timedelta(minutes=1)
        answer = RoundReply(stance=stance, reason=reason)
        return self.do(rounds.record_reply, member, number=1, reply=answer).view

    def view(self):
        return self.do(recommendations.get_recommendation, None, text=1)

    def end(self):
        return self.do(rounds.close_round, None, number=1)

    def change(self, kind, old, *, new=(), successors=()):
        self.group.clock.moment += timedelta(minutes=1)
        plan = SuccessionPlan(
            kind=kind,
            predecessors=tuple(c.id for c in old),
            successors=tuple(c.id for c in successors),
            new=new,
            country="EE",
            effective_on=self.group.clock.moment.date(),
        )
        digest = self.do(mergers.preview, None, plan=plan).digest
        args = {"plan": plan, "nonce": str(kind), "digest": digest}
        return self.do(mergers.commit, None, **args)

    def merge(self):
        old = (self.group.estonia, self.group.latvia)
        return self.change(SuccessionKind.MERGER, old, new=("Baltic cluster",))

    def awaiting(self, member):
        caller = reload(self.group, member)
        waiting = waiting_queries.read(self.group.database, self.group.clock, caller)
        return [record.ref for record in waiting.rounds]


@pytest.fixture
def vote(database):
    group = Group(database)
    chair = group.add(Role.CHAIR, "UCHAIR")
    vote = Consultation(group, chair)
    vote.one = group.add(Role.MEMBER, ONE, group.estonia)
    vote.other = group.add(Role.MEMBER, OTHER, group.latvia)
    record = vote.do(recommendations.propose, None, nonce="n", values=VALUES).record
    day = (group.clock.moment.date() + timedelta(days=7)).isoformat()
    args = {"number": 1, "version": record.version, "values": {"closes_on": day}}
    vote.do(rounds.open_round, None, **args)
    return vote


def stances(view):
    """Return each voter's stance by cluster name."""
    return {view.names[r.cluster]: r.stance for r in view.tally.replies}


def test_objection_stands_until_merged_cluster_replies(vote):
    vote.reply(vote.one, Stance.OBJECT, "Too dear.")
    vote.reply(vote.other, Stance.SUPPORT)

    vote.merge()

    assert stances(vote.view()) == {"Baltic cluster": Stance.OBJECT}
    assert vote.view().tally.silent == ()
    view = vote.reply(vote.other, Stance.LIVE_WITH)
    assert stances(view) == {"Baltic cluster": Stance.LIVE_WITH}
    assert view.own_stance.stance is Stance.LIVE_WITH
    assert stances(vote.reply(vote.one, Stance.SUPPORT)) == {
        "Baltic cluster": Stance.SUPPORT
    }
    assert vote.end().tally.is_consensus


def test_round_closed_after_merger_counts_objection(vote):
    vote.reply(vote.one, Stance.OBJECT, "Too dear.")
    vote.reply(vote.other, Stance.SUPPORT)
    vote.merge()

    ended = vote.end()

    assert ended.record.status is Status.DISCUSSED
    assert [r.reason for r in ended.tally.against] == ["Too dear."]


def test_replacement_inherits_objection(vote):
    group = vote.group
    vote.reply(vote.one, Stance.OBJECT, "Too dear.")
    vote.reply(vote.other, Stance.SUPPORT)

    old = (group.estonia,)
    successors = (group.latvia,)
    vote.change(SuccessionKind.REPLACEMENT, old, successors=successors)

    assert stances(vote.view()) == {"Latvia": Stance.OBJECT}
    assert stances(vote.reply(vote.other, Stance.SUPPORT)) == {"Latvia": Stance.SUPPORT}


def test_undo_restores_separate_replies(vote):
    vote.reply(vote.one, Stance.OBJECT, "Too dear.")
    vote.reply(vote.other, Stance.SUPPORT)
    before = stances(vote.view())
    merger = vote.merge()

    vote.do(mergers.undo, None, succession_id=merger.id)

    assert stances(vote.view()) == before
    assert len(vote.view().tally.replies) == 2


def test_reply_by_merged_cluster_blocks_undo(vote):
    merger = vote.merge()
    vote.reply(vote.one, Stance.OBJECT, "Too dear.")
    before = stances(vote.view())

    with pytest.raises(
        InvalidTransitionError, match=r"1 response to a recommendation \(R-1\)"
    ):
        vote.do(mergers.undo, None, succession_id=merger.id)

    assert stances(vote.view()) == before


def test_reply_stands_for_both_successors_after_split(vote):
    vote.reply(vote.one, Stance.OBJECT, "Too dear.")
    vote.reply(vote.other, Stance.SUPPORT)

    vote.change(SuccessionKind.SPLIT, (vote.group.estonia,), new=("North", "South"))

    assert stances(vote.view()) == {
        "North": Stance.OBJECT,
        "South": Stance.OBJECT,
        "Latvia": Stance.SUPPORT,
    }
    # Its members must first choose which successor they represent.
    with pytest.raises(
        NotAllowedError, match="You don't represent a cluster, so you can't vote"
    ):
        vote.reply(vote.one, Stance.SUPPORT)


def test_merger_after_round_does_not_change_tally(vote):
    vote.reply(vote.one, Stance.SUPPORT)
    vote.reply(vote.other, Stance.LIVE_WITH)
    before = vote.end()

    vote.merge()

    assert stances(vote.view()) == stances(before)
    assert vote.view().tally.endorsed_by == ("ee",)


def test_predecessor_reply_counts_as_replied(vote):
    vote.reply(vote.one, Stance.SUPPORT)
    assert vote.awaiting(vote.one) == []
    assert vote.awaiting(vote.other) == ["R-1"]

    vote.merge()

    assert vote.awaiting(vote.one) == vote.awaiting(vote.other) == []


@pytest.mark.parametrize("attempt", range(4))
def test_reply_racing_close_is_counted_or_rejected(vote, attempt):
    callers = [vote.one, vote.other]

    def object_to_it(member):
        answer = RoundReply(stance=Stance.OBJECT, reason="No.")
        try:
            vote.group.do(rounds.record_reply, member, number=1, reply=answer)
        except InvalidTransitionError:
            return False
        return True

    with ThreadPoolExecutor(3) as pool:
        futures = [pool.submit(object_to_it, member) for member in callers]
        ended = pool.submit(vote.end)
    accepted = sum(future.result() for future in futures)

    assert len(vote.view().tally.against) == accepted
    expected = Status.DISCUSSED if accepted else Status.ADOPTED
    assert ended.result().record.status is expected, attempt


def test_split_proposer_does_not_second_its_own_proposal(vote):
    values = VALUES | {"endorse": ["yes"]}
    view = vote.do(recommendations.propose, vote.one, nonce="own", values=values)
    vote.change(SuccessionKind.SPLIT, (vote.group.estonia,), new=("North", "South"))
    day = vote.group.clock.moment.date() + timedelta(days=7)
    args = {"version": view.record.version, "values": {"closes_on": day.isoformat()}}

    assert not vote.do(rounds.open_round, None, number=2, **args).view.tally.support
