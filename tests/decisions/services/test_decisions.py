"""Decisions: voting rights, quorum and superseding."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.decisions import DecisionProposal
from bot.domain.meetings import DecisionStatus
from bot.domain.meetings.decisions import DecisionKind, VoteChoice, state_label
from bot.services import decisions
from bot.services.minutes import commands as minutes
from bot.services.minutes import rewordings
from storage.common import outbox
from templates import decisions as decision_views
from templates.common.text import markdown_inline

from support.meetings.live_meeting import make_meeting_group
from support.meetings.meeting_group import add_items, add_meeting
from support.meetings.scenarios_meetings import set_attendance

CONSENSUS = DecisionKind.CONSENSUS
RULING = DecisionKind.RULING
WRITTEN = DecisionKind.WRITTEN
VOTE = DecisionKind.VOTE


@pytest.fixture
def group(database):
    group = make_meeting_group(database)
    group.start()
    return group


def vote(group, name, choice=VoteChoice.FOR, number=1):
    return group.do(decisions.vote, name, number=number, choice=choice)


def view_of(group, number=1):
    return group.do(decisions.get_decision, "member", number=number)


def state(group, number=1):
    return view_of(group, number).decision.status


def test_consensus_is_adopted_immediately(group):
    stored = group.decide(kind=CONSENSUS)

    assert stored.decision.status is DecisionStatus.ADOPTED
    assert stored.decision.quorum_met is None
    assert stored.decision.decided_on == group.moment.date()
    assert stored.meeting == 1


@pytest.mark.parametrize(("present", "is_met"), [(1, True), (2, True)])
def test_quorum_counts_clusters_present(group, present, is_met):
    set_attendance(group, present)

    assert group.decide(kind=CONSENSUS).decision.quorum_met is is_met


def test_consensus_requires_quorum(group):
    set_attendance(group, 1, percent=100)

    with pytest.raises(InvalidInputError, match=r"1 of 2 cluster.* needs 2") as caught:
        group.decide(kind=CONSENSUS)

    assert set(caught.value.fields) == {"kind"}
    assert group.do(decisions.list_decisions, "member") == ()


def test_agenda_item_must_belong_to_the_meeting(group):
    later = add_meeting(group.database, group.sig.id)
    (item,) = add_items(group.database, group.sig.id, later, "Budget")

    with pytest.raises(InvalidInputError, match="no longer on the agenda"):
        group.decide(agenda_item_id=item.id)


def test_record_is_idempotent_on_nonce(group):
    assert group.decide() == group.decide()

    assert len(group.do(decisions.list_decisions, "member")) == 1


def test_editor_cannot_record_ruling(group):
    proposal = make_proposal(RULING)

    with pytest.raises(NotAllowedError):
        group.do(decisions.record, "editor", nonce="1", proposal=proposal)
    assert group.decide(kind=RULING).decision.status is DecisionStatus.ADOPTED


def make_proposal(kind, **changes):
    return DecisionProposal(text="We go on.", kind=kind, **changes)


def test_each_cluster_has_one_vote(group):
    group.decide()

    vote(group, "member", VoteChoice.AGAINST)
    second = vote(group, "colleague", VoteChoice.FOR)
    vote(group, "other", VoteChoice.ABSTAIN)

    assert second.before is VoteChoice.AGAINST
    result = view_of(group).tally
    assert (len(result.in_favour), len(result.against), len(result.abstain)) == (
        *(1, 0, 1),
    )
    assert group.do(decisions.close, "chair", number=1).decision.votes.in_favour == 1
    assert state(group) is DecisionStatus.ADOPTED


@pytest.mark.parametrize("name", ["observer", "guest", "chair"])
def test_member_without_cluster_cannot_vote(group, name):
    group.decide()

    with pytest.raises(NotAllowedError):
        vote(group, name)
    assert view_of(group).tally.voters == ()


def test_vote_after_close_is_rejected(group):
    group.decide()
    vote(group, "member")
    group.do(decisions.close, "chair", number=1)

    with pytest.raises(InvalidTransitionError, match="Voting on D-1 has closed"):
        vote(group, "other", VoteChoice.AGAINST)
    assert view_of(group).tally.against == ()


def test_close_is_idempotent(group):
    group.decide()
    vote(group, "member")

    first = group.do(decisions.close, "chair", number=1)

    assert group.do(decisions.close, "chair", number=1) == first


def test_vote_without_quorum_cannot_be_closed(group):
    group.decide()

    with pytest.raises(InvalidTransitionError, match="There's no quorum on D-1"):
        group.do(decisions.close, "chair", number=1)
    assert state(group) is DecisionStatus.PROPOSED
    group.do(decisions.withdraw, "chair", number=1)
    assert state(group) is DecisionStatus.REJECTED


def test_tie_is_rejected(group):
    group.decide()
    vote(group, "member")
    vote(group, "other", VoteChoice.AGAINST)

    group.do(decisions.close, "chair", number=1)

    assert state(group) is DecisionStatus.REJECTED


def enter(group, **values):
    choices = {VoteChoice(name): keys for name, keys in values.items()}
    return group.do(decisions.enter_votes, "chair", number=1, choices=choices)


def test_enter_votes_closes_vote(group):
    group.decide()

    result = enter(group, **{"for": ["ee"], "against": ["pt"], "abstain": []})

    assert result.decision.status is DecisionStatus.REJECTED
    assert result.decision.votes.against == 1


def test_invalid_entered_votes_store_nothing(group):
    group.decide()

    with pytest.raises(InvalidInputError):
        enter(group, **{"for": ["ee"], "against": ["ee"]})
    with pytest.raises(
        InvalidInputError, match="One of these clusters is no longer in the group"
    ):
        enter(group, **{"for": ["xx"]})
    assert view_of(group).tally.voters == ()


def pass_deadline(group, number=1):
    """Pass a written procedure's deadline and load its result, as the worker does."""
    decision = view_of(group, number).decision
    with group.database.read() as session:
        message = outbox.by_key(session, f"decision:{decision.id}:due")
    group.moment = message.due_at + timedelta(minutes=5)
    return decisions.load_result(group.database, message)


def test_written_procedure_closes_at_deadline(group):
    stored = group.decide(kind=WRITTEN)
    vote(group, "member")
    vote(group, "other")

    first = pass_deadline(group)
    second = pass_deadline(group)

    assert stored.meeting is None
    assert first.decision.status is DecisionStatus.ADOPTED
    last_minute = stored.decision.due_at - timedelta(minutes=1)
    assert first.decision.decided_on == last_minute.date()
    assert second.decision == first.decision
    with pytest.raises(InvalidTransitionError):
        vote(group, "other", VoteChoice.AGAINST)


def test_vote_after_deadline_is_rejected_before_close(group):
    group.decide(kind=WRITTEN)
    group.moment += timedelta(days=9)

    with pytest.raises(InvalidTransitionError, match="Voting on D-1 has closed"):
        vote(group, "member")


def test_written_procedure_without_quorum_is_rejected(group):
    group.decide(kind=WRITTEN)

    assert pass_deadline(group).decision.status is DecisionStatus.REJECTED
    assert view_of(group).decision.quorum_met is False


def test_early_close_announces_result_once(group):
    stored = group.decide(kind=WRITTEN)
    vote(group, "member")

    group.do(decisions.close, "chair", number=1)

    with group.database.read() as session:
        later = outbox.by_key(session, f"decision:{stored.decision.id}:due")
        now = outbox.by_key(session, f"decision:{stored.decision.id}:decided")
    assert later.state == "cancelled"
    assert decisions.load_result(group.database, now) is not None


def test_superseding_links_both_decisions(group):
    group.decide("Old", kind=CONSENSUS)

    new = group.decide("New", kind=CONSENSUS, supersedes=1)

    assert new.decision.supersedes == 1
    old = view_of(group, 1)
    assert old.decision.status is DecisionStatus.SUPERSEDED
    assert old.recorded.superseded_by == 2


def test_vote_supersedes_only_once_adopted(group):
    group.decide("Old", kind=CONSENSUS)
    group.decide("New", supersedes=1)
    assert state(group, 1) is DecisionStatus.ADOPTED
    assert view_of(group, 1).recorded.superseded_by is None

    vote(group, "member", number=2)
    group.do(decisions.close, "chair", number=2)

    assert state(group, 1) is DecisionStatus.SUPERSEDED


def supersede(group, old, new):
    return group.do(decisions.supersede, "chair", old=old, new=new)


def test_supersede_rejects_cycles(group):
    for text in ("One", "Two"):
        group.decide(text, kind=CONSENSUS)

    with pytest.raises(InvalidInputError, match="D-1 can't supersede itself"):
        supersede(group, 1, 1)
    assert supersede(group, 1, 2) == supersede(group, 1, 2)
    assert state(group) is DecisionStatus.SUPERSEDED
    with pytest.raises(InvalidInputError, match="each other"):
        supersede(group, 2, 1)
    with pytest.raises(NotFoundError):
        supersede(group, 2, 9)


def test_decision_supersedes_at_most_one_other(group):
    for text in ("One", "Two", "Three"):
        group.decide(text, kind=CONSENSUS)
    supersede(group, 1, 3)

    with pytest.raises(InvalidTransitionError, match="D-3 already supersedes D-1"):
        supersede(group, 2, 3)


def test_open_decision_cannot_be_superseded(group):
    group.decide("Open")
    group.decide("Settled", kind=CONSENSUS)

    with pytest.raises(InvalidTransitionError, match="D-1 isn't in force"):
        supersede(group, 1, 2)
    with pytest.raises(InvalidTransitionError):
        group.decide("Next", kind=CONSENSUS, supersedes=1)


def reword(group, text, *, version=1, number=1):
    return group.do(
        rewordings.reword,
        "chair",
        number=number,
        version=version,
        values={"text": text},
        escape=markdown_inline,
    )


def offers_editing(group):
    return "Edit wording" in str(decision_views.card(view_of(group)).content())


def test_reword_is_allowed_until_minutes_are_approved(group):
    group.decide(kind=CONSENSUS)
    assert reword(group, "We go on!").stored.decision.text == "We go on!"
    assert offers_editing(group)
    stale = reword(group, "We go on?")
    assert stale.unsaved.decision.text == "We go on?"
    group.end()
    record = group.circulate(takes_in=group.record().takes_in)
    revision = record.newest.revision
    group.do(minutes.approve, "chair", number=1, revision=revision)

    with pytest.raises(InvalidTransitionError, match="supersede D-1"):
        reword(group, "We stop.", version=2)
    assert not offers_editing(group)


def test_wording_cannot_be_empty(group):
    group.decide(kind=CONSENSUS)

    with pytest.raises(InvalidInputError):
        reword(group, " ")


def test_decision_outside_a_meeting_does_not_offer_editing(database):
    group = make_meeting_group(database, meeting=False)

    group.decide(kind=RULING)

    assert not offers_editing(group)


def test_reword_is_rejected_after_first_vote(group):
    group.decide()
    reword(group, "Better said")
    vote(group, "member")

    with pytest.raises(
        InvalidTransitionError,
        match="Clusters have already voted on the current wording of D-1",
    ):
        reword(group, "Something else", version=3)


def test_only_ruling_and_written_procedure_without_meeting(database):
    group = make_meeting_group(database, meeting=False)

    kinds = group.do(decisions.form_options, "chair").kinds

    assert kinds == (RULING, WRITTEN)
    with pytest.raises(InvalidInputError, match="No meeting is in progress"):
        group.decide(kind=CONSENSUS)


def test_message_of_other_group_loads_nothing(group):
    stored = group.decide()
    message = OutboxMessage(
        key="x",
        kind=MessageKind.DECISION_RECORDED,
        sig_id=stored.sig_id + 1,
        object_id=stored.decision.id,
        recipient="CSIG",
        due_at=group.moment,
    )

    assert decisions.load_decision(group.database, message) is None
    assert decisions.load_result(group.database, message) is None


def test_written_procedure_is_closed_from_its_private_card_only(group):
    group.decide(kind=WRITTEN)
    view = view_of(group)

    assert "Close vote" in str(decision_views.card(view).content())
    assert "Close vote" not in str(decision_views.public(view).content())
    assert "Manage vote" in str(decision_views.recorded(view.recorded).content())


def test_only_a_withdrawn_vote_is_called_withdrawn(group):
    group.decide(kind=WRITTEN)
    group.decide(kind=VOTE)

    withdrawn = group.do(decisions.withdraw, "chair", number=2)
    failed = pass_deadline(group)
    imported = replace(withdrawn.decision, author_id=None)

    assert "(withdrawn)" in decision_views.card(withdrawn).text
    assert "(not adopted)" in decision_views.card(failed).text
    assert state_label(imported) == "not adopted"
    with pytest.raises(InvalidTransitionError, match="D-2 has been withdrawn"):
        vote(group, "member", number=2)
