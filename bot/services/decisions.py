"""Use cases for decisions: view, record, reword, supersede and vote."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from bot.domain import decisions as decision_rules
from bot.domain.actions.statements import Statement, StatementKind
from bot.domain.common.deadlines import local_deadline
from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
)
from bot.domain.common.form_input import FormValues
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind, parse
from bot.domain.decisions import (
    DecisionOptions,
    DecisionProposal,
    DecisionView,
    VoteResult,
)
from bot.domain.group.clusters import Cluster
from bot.domain.group.registers import EditResult
from bot.domain.meetings import (
    Decision,
    DecisionStatus,
    Meeting,
    MinutesStatus,
    require_agenda_item,
)
from bot.domain.meetings.decisions import (
    BALLOTED,
    DecisionKind,
    RecordedDecision,
    VoteChoice,
    is_withdrawn_vote,
)
from bot.services.group.members.notifications import tell_replaced
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    earlier_message_loader,
    message_loader,
    query,
    writing_message_loader,
)
from bot.services.meetings import threads
from bot.services.meetings.lookup import quorum_count, seats_of, voting_cluster_of
from bot.services.meetings.unreached_voters import report_unreached_voters
from storage.actions import statements as statement_rows
from storage.common import outbox
from storage.group.successions import lineage
from storage.meetings import decisions as decision_rows
from storage.meetings import records as meeting_rows


@query(Permission.READ_DECISIONS)
def list_decisions(work: UserUnitOfWork) -> tuple[RecordedDecision, ...]:
    """Return the decisions of the group, the newest first."""
    return decision_rows.all_decisions(work.session, work.sig.id)[::-1]


@query(Permission.READ_DECISIONS)
def get_decision(work: UserUnitOfWork, *, number: int) -> DecisionView:
    """Return one decision with its tally and the vote of the caller's cluster."""
    view = decision_view(work, decision_rows.find(work.session, work.sig.id, number))
    if not view.tally.voters:
        return view
    own = seats_of(work).voting_key_of(work.caller.actor.cluster_id)
    choices = (choice for choice, keys in view.tally.by_choice.items() if own in keys)
    return replace(view, own_choice=next(choices, None))


@message_loader
def load_decision(work: UnitOfWork, message: OutboxMessage) -> DecisionView:
    """Return the decision that a message shows."""
    return decision_view(
        work, decision_rows.by_id(work.session, work.sig.id, message.object_id)
    )


# Finds the channel post that a refresh message updates.
recorded_message = earlier_message_loader(
    lambda message: key_of(message.object_id, "recorded")
)


def decision_view(work: UnitOfWork, recorded: RecordedDecision) -> DecisionView:
    """Return a decision with its tally and quorum count.

    The quorum counts the clusters that voted, plus those present if it is in a meeting.
    """
    history = lineage(work.session, work.sig.id)
    meeting = meeting_of(work, recorded)
    tally = decision_rules.tally(recorded.ballots, history.vote_holder)
    present = meeting.attendance.present if meeting else ()
    return DecisionView(
        recorded=recorded,
        tally=tally,
        names={key: history.name(key) for key in tally.voters},
        count=quorum_count(work, (*present, *tally.voters)),
        zone=work.sig.zone,
        has_editable_minutes=_has_editable_minutes(meeting),
    )


def meeting_of(work: UnitOfWork, recorded: RecordedDecision) -> Meeting | None:
    """Return the meeting in which a decision was taken, if any."""
    number = recorded.meeting
    return meeting_rows.find(work.session, work.sig.id, number) if number else None


def key_of(decision_id: int, suffix: str) -> str:
    """Return a decision's outbox key. The ``due`` message ends a written procedure."""
    return f"decision:{decision_id}:{suffix}"


def post(
    work: UnitOfWork, decision: RecordedDecision, kind: MessageKind, suffix: str
) -> None:
    """Post about a decision in its meeting's thread, or else in the channel."""
    decision_id = decision.decision.id
    thread = (
        threads.thread_of(work, decision.meeting_id) if decision.meeting_id else None
    )
    work.post_announcement(
        kind, decision_id, key=key_of(decision_id, suffix), thread_key=thread
    )


def refresh(
    work: UnitOfWork, decision: RecordedDecision, verb: str = ""
) -> RecordedDecision:
    """Refresh a decision's channel post, and log ``verb`` if given."""
    if verb:
        work.audit(verb, "decision", decision.decision.id)
    else:
        work.redraw("decision", decision.decision.id)
    return decision


def store(work: UnitOfWork, changed: Decision, verb: str = "") -> RecordedDecision:
    """Save a changed decision and refresh its channel post."""
    return refresh(work, decision_rows.save(work.session, work.sig.id, changed), verb)


_NO_MEETING = (
    "No meeting is in progress. Use a written procedure so that every cluster can "
    "vote, or start the meeting with /meeting start."
)
_NO_VOTERS = (
    "The group has no clusters that can vote yet. The vote can start once one has been "
    "added or confirmed."
)
_NO_QUORUM = (
    "There's no quorum: {} If more are present, update the attendance with /meeting "
    "attendance. Otherwise, use a written procedure."
)


@query(Permission.RECORD_DECISION)
def form_options(work: UserUnitOfWork, *, supersedes: str = "") -> DecisionOptions:
    """Return the options for the new decision modal."""
    meeting = threads.open_meeting(work)
    old = None
    if supersedes.strip():
        old = decision_rows.find(
            work.session, work.sig.id, parse(supersedes, RecordKind.DECISION)
        )
        decision_rules.require_in_force(old.decision)
    excluded = set() if work.may(Permission.RULE) else {DecisionKind.RULING}
    if meeting is None:
        excluded |= {DecisionKind.CONSENSUS, DecisionKind.VOTE}
    kinds = tuple(kind for kind in DecisionKind if kind not in excluded)
    is_later = meeting is not None and meeting.starts_local.date() < work.today
    return DecisionOptions(
        kinds=kinds,
        meeting=meeting,
        old=old,
        is_later=is_later,
        has_voters=bool(seats_of(work).voting),
        may_add_cluster=work.may(Permission.MANAGE_CLUSTERS),
        sig_id=work.sig.id,
    )


@command(Permission.RECORD_DECISION)
def record(
    work: UserUnitOfWork, *, nonce: str, proposal: DecisionProposal
) -> RecordedDecision:
    """Record a decision. Idempotent on ``nonce``.

    A consensus or a chair's decision takes effect immediately. A vote or written
    procedure stays open until it is closed.
    """
    if proposal.kind is DecisionKind.RULING:
        work.require(Permission.RULE)
    session = work.session
    sig = work.sig
    existing = decision_rows.first(session, sig.id, source=nonce)
    if existing is not None:
        if existing.decision.author_id != work.caller.person.id:
            raise NotAllowedError("This form belongs to someone else.")
        return existing
    proposal = decision_rules.validate_proposal(proposal, now=work.now, zone=sig.zone)
    if proposal.kind in BALLOTED and not seats_of(work).voting:
        raise InvalidInputError({"kind": _NO_VOTERS})
    meeting = _meeting_for(work, proposal)
    old = None
    if proposal.supersedes is not None:
        old = decision_rows.lock(session, sig.id, proposal.supersedes)
        decision_rules.require_in_force(old.decision)
    decision = _new_decision(work, proposal, meeting)
    if old is not None:
        decision_rules.require_not_earlier(decision, old.decision)
    meeting_id = meeting.id if meeting else None
    stored = decision_rows.add(
        session, sig.id, decision, meeting_id=meeting_id, source=nonce
    )
    if old is not None and stored.decision.status is DecisionStatus.ADOPTED:
        store(work, decision_rules.supersede(old.decision), "superseded")
    post(work, stored, MessageKind.DECISION_RECORDED, "recorded")
    decision_id = stored.decision.id
    due = stored.decision.due_at
    if due is not None:  # this message closes the procedure, so it never expires
        key = key_of(decision_id, "due")
        work.notify_channel(MessageKind.DECISION_DECIDED, decision_id, key=key, due=due)
        report_unreached_voters(work, MessageKind.DECISION_RECORDED, key)
    work.audit("recorded", "decision", decision_id)
    return stored


@query(Permission.RECORD_DECISION)
def get_rewordable(work: UserUnitOfWork, *, number: int) -> RecordedDecision:
    """Return a decision whose wording can still be corrected."""
    return _require_rewordable(
        work, decision_rows.find(work.session, work.sig.id, number)
    )


def save_wording(
    work: UserUnitOfWork, *, number: int, version: int, values: FormValues
) -> EditResult[RecordedDecision]:
    """Save corrected wording, unless someone else has edited it meanwhile."""
    recorded = _require_rewordable(
        work, decision_rows.lock(work.session, work.sig.id, number)
    )
    after = decision_rules.reword(recorded.decision, values)
    if after == recorded.decision:
        return EditResult(stored=recorded)
    if recorded.decision.version != version:
        return EditResult(stored=recorded, unsaved=replace(recorded, decision=after))
    if after.text != recorded.decision.text:
        change = rewording(work, recorded.decision, after.text)
        statement_rows.save(work.session, work.sig.id, [change])
    return EditResult(stored=store(work, after, "reworded"))


def rewording(work: UnitOfWork, decision: Decision, text: str) -> Statement:
    """Return the statement that the caller has reworded a decision."""
    return Statement(
        kind=StatementKind.CHANGED,
        at=work.now,
        person_id=work.actor_id,
        decision=decision.number,
        fields=("text",),
        text=text,
        read_text=decision.text,
    )


@command(Permission.RULE)
def supersede(work: UserUnitOfWork, *, old: int, new: int) -> RecordedDecision:
    """Make one adopted decision supersede another. Idempotent."""
    session = work.session
    sig_id = work.sig.id
    before = decision_rows.lock(session, sig_id, old)
    after = decision_rows.lock(session, sig_id, new)
    if after.decision.supersedes == old and before.superseded_by == new:
        return after
    decisions = [row.decision for row in decision_rows.all_decisions(session, sig_id)]
    replaced = {d.number: d.supersedes for d in decisions if d.supersedes}
    decision_rules.require_no_cycle(old, new, replaced)
    decision_rules.require_in_force(before.decision)
    decision_rules.require_in_force(after.decision)
    if other := after.decision.supersedes:
        raise InvalidTransitionError(f"{after.ref} already supersedes D-{other}.")
    store(work, decision_rules.supersede(before.decision), "superseded")
    return store(work, replace(after.decision, supersedes=old))


def _meeting_for(work: UserUnitOfWork, proposal: DecisionProposal) -> Meeting | None:
    """Return the meeting a decision belongs to; a written procedure has none."""
    if proposal.kind is DecisionKind.WRITTEN:
        return None
    meeting = None if proposal.is_outside_meeting else threads.open_meeting(work)
    if meeting is None and proposal.kind is not DecisionKind.RULING:
        raise InvalidInputError({"kind": _NO_MEETING})
    require_agenda_item(meeting, proposal.agenda_item_id)
    return meeting


def _new_decision(
    work: UserUnitOfWork, proposal: DecisionProposal, meeting: Meeting | None
) -> Decision:
    new = Decision(
        number=0,
        text=proposal.text,
        kind=proposal.kind.value,
        status=DecisionStatus.PROPOSED,
        supersedes=proposal.supersedes,
        dissent=proposal.dissent,
        due_at=work.sig.end_of(proposal.ends_on) if proposal.ends_on else None,
        agenda_item_id=proposal.agenda_item_id if meeting else None,
        author_id=work.caller.person.id,
    )
    if proposal.kind in BALLOTED:
        return new
    present = meeting.attendance.present if meeting else ()
    day = min(meeting.starts_local.date(), work.today) if meeting else work.today
    if proposal.kind is DecisionKind.RULING or not present:
        # The quorum is not checked if attendance has not been recorded.
        return decision_rules.adopt(new, on=day, quorum=None)
    count = quorum_count(work, present)
    if not count.is_met:
        raise InvalidInputError(
            {"kind": _NO_QUORUM.format(decision_rules.describe_quorum(count))}
        )
    return decision_rules.adopt(new, on=day, quorum=True)


def _has_editable_minutes(meeting: Meeting | None) -> bool:
    return meeting is not None and meeting.minutes_status is not MinutesStatus.APPROVED


def _require_rewordable(
    work: UserUnitOfWork, decision: RecordedDecision
) -> RecordedDecision:
    if decision.is_open and decision.ballots:
        raise InvalidTransitionError(
            f"Clusters have already voted on the current wording of {decision.ref}. "
            "Withdraw it and record a new decision instead."
        )
    if decision.is_open:
        return decision
    if not _has_editable_minutes(meeting_of(work, decision)):
        raise InvalidTransitionError(
            f"{decision.ref} can no longer be edited. To replace it with a new "
            f"decision, use /decision supersede {decision.ref}."
        )
    return decision


@command(Permission.VOTE)
def vote(work: UserUnitOfWork, *, number: int, choice: VoteChoice) -> VoteResult:
    """Cast the vote of the caller's cluster, replacing any earlier vote by it."""
    recorded = _require_open(
        work, decision_rows.lock(work.session, work.sig.id, number)
    )
    cluster = voting_cluster_of(work)
    history = lineage(work.session, work.sig.id)
    own_ballots = [
        ballot
        for ballot in recorded.ballots
        if history.vote_holder(ballot.cluster) == cluster.key
    ]
    before = (
        max(own_ballots, key=lambda ballot: ballot.cast_at).choice
        if own_ballots
        else None
    )
    _tell_replaced_voters(work, recorded, {cluster.id: choice})
    if _cast(work, recorded, cluster.id, choice):
        decision_rows.touch(work.session, recorded.decision.id)
        recorded = refresh(
            work, decision_rows.find(work.session, work.sig.id, number), "voted"
        )
    return VoteResult(
        recorded=recorded, choice=choice, cluster=cluster.name, before=before
    )


@query(Permission.RECORD_DECISION)
def votes_form(
    work: UserUnitOfWork, *, number: int
) -> tuple[RecordedDecision, tuple[Cluster, ...]]:
    """Return a decision whose votes the caller may enter, and the voting clusters."""
    recorded = _require_enterable(
        work, decision_rows.find(work.session, work.sig.id, number)
    )
    voting = seats_of(work).voting
    return recorded, tuple(c for c in work.active_clusters() if c.key in voting)


@command(Permission.RECORD_DECISION)
def enter_votes(
    work: UserUnitOfWork, *, number: int, choices: Mapping[VoteChoice, Collection[str]]
) -> DecisionView:
    """Save the votes of the clusters, given by key, and close the vote.

    Votes cast earlier are kept for clusters that the form leaves out.
    """
    recorded = _require_enterable(
        work, decision_rows.lock(work.session, work.sig.id, number)
    )
    votes = decision_rules.parse_votes(choices)
    cluster_ids = {c.key: c.id for c in work.active_clusters()}
    if not votes.keys() <= cluster_ids.keys():
        unknown = (
            "One of these clusters is no longer in the group. Please select them again."
        )
        raise InvalidInputError({VoteChoice.FOR.value: unknown})
    by_id = {cluster_ids[key]: choice for key, choice in votes.items()}
    _tell_replaced_voters(work, recorded, by_id)
    for cluster_id, choice in by_id.items():
        _cast(work, recorded, cluster_id, choice)
    view = decision_view(work, decision_rows.find(work.session, work.sig.id, number))
    if not view.count.is_met:
        message = f"There's no quorum: {decision_rules.describe_quorum(view.count)}"
        raise InvalidInputError({VoteChoice.FOR.value: message})
    return _close_vote(work, view)


@command(Permission.RULE)
def close(work: UserUnitOfWork, *, number: int) -> DecisionView:
    """Close a vote, or a written procedure before its deadline. Idempotent."""
    recorded = decision_rows.lock(work.session, work.sig.id, number)
    view = decision_view(work, recorded)
    if not recorded.is_open:
        return view
    if not view.count.is_met and not recorded.is_over(work.now):
        raise InvalidTransitionError(
            f"There's no quorum on {recorded.ref}: "
            f"{decision_rules.describe_quorum(view.count)} Leave the vote open until "
            "more have voted, or withdraw the proposal."
        )
    closed = _close_vote(work, view)
    if recorded.decision.kind == DecisionKind.WRITTEN:
        key = key_of(recorded.decision.id, "due")
        outbox.cancel(work.session, key, reason="it was closed")
        post(work, recorded, MessageKind.DECISION_DECIDED, "decided")
    return closed


@command(Permission.RULE)
def withdraw(work: UserUnitOfWork, *, number: int) -> DecisionView:
    """Withdraw an open proposal, which keeps its number. Idempotent."""
    recorded = decision_rows.lock(work.session, work.sig.id, number)
    if recorded.decision.status is not DecisionStatus.REJECTED:
        recorded = store(
            work,
            decision_rules.withdraw(recorded.decision, on=work.today),
            "withdrew",
        )
        key = key_of(recorded.decision.id, "due")
        outbox.cancel(work.session, key, reason="it was withdrawn")
        _email_outcome(work, recorded.decision)
    return decision_view(work, recorded)


@writing_message_loader
def load_result(work: UnitOfWork, message: OutboxMessage) -> DecisionView | None:
    """Close a written procedure that has reached its deadline, and return it.

    The result message is due at the deadline, so loading it is what closes the
    procedure. Closing is idempotent.
    """
    number = decision_rows.by_id(
        work.session, work.sig.id, message.object_id
    ).decision.number
    recorded = decision_rows.lock(work.session, work.sig.id, number)
    if not recorded.is_open:
        return decision_view(work, recorded)
    return (
        _close_vote(work, decision_view(work, recorded))
        if recorded.is_over(work.now)
        else None
    )


def _close_vote(work: UnitOfWork, view: DecisionView) -> DecisionView:
    """Close a vote: count it, supersede any earlier decision and refresh its post."""
    is_met = view.count.is_met
    day = work.today
    if due_at := view.decision.due_at:  # it is counted after midnight
        day = min(day, local_deadline(due_at, work.sig.zone).date())
    decision = decision_rules.apply_vote(
        view.decision, view.tally, on=day, quorum=is_met
    )
    if decision.status is DecisionStatus.ADOPTED and decision.supersedes is not None:
        old = decision_rows.lock(
            work.session, work.sig.id, decision.supersedes
        ).decision
        if old.status is DecisionStatus.ADOPTED:
            store(work, decision_rules.supersede(old))
        else:  # another decision superseded it first, so both stay in force
            decision = replace(decision, supersedes=None)
    _email_outcome(work, decision)
    return replace(view, recorded=store(work, decision, "closed"))


def _email_outcome(work: UnitOfWork, decision: Decision) -> None:
    """Tell the voters without Slack how a written procedure has ended."""
    if decision.kind != DecisionKind.WRITTEN:
        return
    voters = {person.id for person in work.people_with(Permission.VOTE.roles)}
    for member in work.email_members():
        person = member.person
        if person.id in voters:
            key = key_of(decision.id, f"outcome:{person.id}")
            work.notify_user(person, MessageKind.DECISION_DECIDED, decision.id, key=key)


def _tell_replaced_voters(
    work: UnitOfWork, decision: RecordedDecision, choices: Mapping[int, VoteChoice]
) -> None:
    """Tell those whose votes these choices, given by cluster id, will replace."""
    seats = seats_of(work)
    voters = decision_rows.voters(work.session, decision.decision.id)
    for cluster_id, choice in choices.items():
        differing = {b.cluster for b in decision.ballots if b.choice != choice}
        for voter_id in seats.replaced_voters(cluster_id, voters, differing):
            tell_replaced(work, voter_id, cluster_id, decision.ref)


def _cast(
    work: UserUnitOfWork,
    decision: RecordedDecision,
    cluster_id: int,
    choice: VoteChoice,
) -> bool:
    voter = {"cluster_id": cluster_id, "person_id": work.caller.person.id}
    return decision_rows.cast(
        work.session, decision.decision.id, choice=choice, **voter
    )


def _require_open(work: UnitOfWork, decision: RecordedDecision) -> RecordedDecision:
    if is_withdrawn_vote(decision.decision):
        raise InvalidTransitionError(
            f"{decision.ref} has been withdrawn, so there's nothing to vote on."
        )
    if not decision.is_open or decision.is_over(work.now):
        raise InvalidTransitionError(
            f"Voting on {decision.ref} has closed. To see the result, use /decision "
            f"show {decision.ref}."
        )
    return decision


def _require_enterable(
    work: UnitOfWork, decision: RecordedDecision
) -> RecordedDecision:
    if _require_open(work, decision).decision.kind != DecisionKind.VOTE:
        raise InvalidTransitionError(
            f"{decision.ref} is a written procedure, so each cluster votes for itself "
            "using the buttons in the channel."
        )
    return decision
