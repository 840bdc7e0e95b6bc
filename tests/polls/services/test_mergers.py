"""Clusters that merge during a poll get one vote, and two again after an undo."""

import pytest

from bot.domain.common.errors import NotAllowedError
from bot.domain.common.outbox import MessageKind
from bot.domain.group.successions import SuccessionKind, SuccessionPlan
from bot.services import mergers

from support.people import reload

pytestmark = pytest.mark.extended


def commit_change(env, kind, old, new):
    """Preview and commit a merger or split as the chair."""
    day = env.now.date()
    plan = SuccessionPlan(
        kind=kind,
        predecessors=tuple(c.id for c in old),
        new=new,
        country="EE",
        effective_on=day,
    )
    preview = env.do(mergers.preview, env.chair, plan=plan)
    return env.do(
        mergers.commit,
        env.chair,
        plan=plan,
        nonce=str(kind),
        digest=preview.digest,
    )


@pytest.fixture
def merged(env):
    """A poll that both clusters answered before merging."""
    poll = env.open()
    env.answer(env.member, poll, "yes", "no")
    env.answer(env.other, poll, "no", "no")
    group = env.group
    old = (group.estonia, group.latvia)
    merger = commit_change(env, SuccessionKind.MERGER, old, ("Baltic cluster",))
    return env, poll, merger


def test_merged_clusters_share_one_vote(merged):
    env, poll, _ = merged

    view = env.view(poll)

    first, second = view.tally.counts
    assert len(view.tally.seats) == len(view.tally.answered) == 1
    assert (len(first.yes), len(first.no)) == (1, 0)
    assert (len(second.yes), len(second.no)) == (0, 1)
    assert list(view.names.values()) == ["Baltic cluster"]


def test_members_vote_for_successor(merged):
    env, poll, _ = merged

    assert env.answer(reload(env.group, env.other), poll, "no", "yes")

    first, second = env.view(poll).tally.counts
    assert len(first.yes) == len(second.yes) == 1


def test_undoing_merger_restores_two_votes(merged):
    env, poll, merger = merged

    env.do(mergers.undo, env.chair, succession_id=merger.id)

    first, _ = env.view(poll).tally.counts
    assert (first.yes, first.no) == ({"ee"}, {"lv"})


def test_split_drops_vote_until_cluster_is_reassigned(env):
    poll = env.open()
    env.answer(env.member, poll, "yes", "yes")
    new = ("North", "South")

    commit_change(env, SuccessionKind.SPLIT, (env.group.estonia,), new)

    view = env.view(poll)
    assert view.tally.answered == frozenset()
    assert len(view.tally.seats) == 3
    with pytest.raises(
        NotAllowedError,
        match=(
            "Polls count one vote per cluster, and I don't know which cluster you "
            "represent"
        ),
    ):
        env.answer(reload(env.group, env.member), poll, "yes")


def test_merged_clusters_get_one_reminder(env):
    env.open()
    old = (env.group.estonia, env.group.latvia)

    commit_change(env, SuccessionKind.MERGER, old, ("Baltic cluster",))

    reminded = [
        user
        for user in ("UONE", "UOTHER")
        if env.load(MessageKind.POLL_REMINDER, user) is not None
    ]
    assert reminded == ["UONE"]
