"""Use cases for deciding on a recommendation, by consultation or by the chair."""

from dataclasses import replace

from bot.domain.common.clock import Clock
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import FormReader, FormValues, tidy
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.meetings import Decision, DecisionStatus
from bot.domain.meetings.decisions import DecisionKind
from bot.domain.recommendations import RecommendationStatus, rules
from bot.domain.recommendations.rounds import (
    CONTENT_FACETS,
    OPEN,
    REASON_LIMIT,
    REMINDER,
    ChairDecision,
    ClusterStance,
    RecommendationRecord,
    RecommendationResult,
    RecommendationView,
    RoundReply,
    Stance,
    changed_since,
    tally_round,
)
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
)
from bot.services.meetings import seats_of, voting_cluster_of
from bot.services.recommendations import stale_result, success, view_of
from storage import recommendations as recommendation_rows
from storage.common.database import Database
from storage.group import sigs as sig_rows
from storage.meetings import decisions as decision_rows

_QUESTIONS = {MessageKind.ROUND_OPENED, MessageKind.ROUND_REMINDER}
_REASON_REQUIRED = "Please explain your objection, so that the wording can be improved."


@command(Permission.RULE_RECOMMENDATIONS)
def open_round(
    work: UserUnitOfWork,
    *,
    number: int,
    version: int,
    typed: FormValues,
    seen: str = "",
) -> RecommendationResult:
    """Open a round until the end of a day, and announce it once.

    No round is opened if the recommendation has changed since the caller saw it
    (``version`` and ``seen``).
    """
    form = FormReader(typed)
    day = form.day("closes_on")
    if day is None:
        form.add_error("closes_on", "Please select a closing date.")
        raise InvalidInputError(form.problems)
    proposal = recommendation_rows.lock(work.session, work.sig.id, number)
    opened = rules.open_round(proposal, now=work.now, closes_at=work.sig.end_of(day))
    if proposal.version != version:
        return stale_result(work, proposal, seen=seen)
    saved = recommendation_rows.update(work.session, opened)
    _announce(work, saved)
    work.audit("asked", "recommendation", saved.id)
    return success(work, saved)


@command(Permission.VOTE)
def record_reply(
    work: UserUnitOfWork, *, number: int, answer: RoundReply
) -> RecommendationResult:
    """Save the reply of the caller's cluster, replacing any earlier one.

    A reply to outdated wording, from an earlier round's button, is not saved.
    """
    is_objection = answer.stance is Stance.OBJECT
    empty = _REASON_REQUIRED if is_objection else ""
    reason = tidy("reason", answer.reason, REASON_LIMIT, empty=empty)
    proposal = recommendation_rows.lock(work.session, work.sig.id, number)
    rules.require_answerable(proposal, work.now)
    cluster = voting_cluster_of(work)
    if not CONTENT_FACETS.isdisjoint(changed_since(proposal, answer.seen)):
        return stale_result(work, proposal, seen=answer.seen)
    position = ClusterStance(
        cluster=cluster.key,
        stance=answer.stance,
        reason=reason,
        is_printed=answer.is_printed and is_objection,
        said_at=work.now,
    )
    person_id = work.caller.person.id
    recommendation_rows.save_position(
        work.session, proposal, position, cluster_id=cluster.id, person_id=person_id
    )
    work.audit("answered", "recommendation", proposal.id)
    return success(work, recommendation_rows.find(work.session, work.sig.id, number))


@command(Permission.RULE_RECOMMENDATIONS)
def close_round(work: UserUnitOfWork, *, number: int) -> RecommendationView:
    """Close and tally a round early; idempotent."""
    proposal = recommendation_rows.lock(work.session, work.sig.id, number)
    if proposal.has_open_round:
        proposal = _close(work, proposal)
    return view_of(work, proposal)


def close_overdue_rounds(db: Database, clock: Clock) -> int:
    """Close and tally all rounds that are past their deadline; return how many."""
    counted, now = 0, clock()
    with db.read() as session:
        due = recommendation_rows.overdue(session, now)
    for sig_id, number in due:
        with db.begin() as session:
            sig = sig_rows.get(session, sig_id)
            proposal = recommendation_rows.lock(session, sig_id, number)
            if rules.is_overdue(proposal, now):
                _close(UnitOfWork(session=session, sig=sig, now=now), proposal)
                counted += 1
    return counted


@message_loader
def for_message(work: UnitOfWork, message: OutboxMessage) -> RecommendationView | None:
    """Load a message's recommendation; None if it asks about a closed round."""
    proposal = recommendation_rows.first(
        work.session, work.sig.id, id=message.object_id
    )
    if proposal is None or (message.kind in _QUESTIONS and not proposal.has_open_round):
        return None
    return view_of(work, proposal)


def awaiting_reply(
    work: UnitOfWork, cluster_id: int
) -> tuple[RecommendationRecord, ...]:
    """Return the open rounds that a cluster has not replied to, by deadline.

    Replies from its predecessors count as its own. The number of queries does not
    depend on the number of rounds.
    """
    if not (rounds := recommendation_rows.open_rounds(work.session, work.sig.id)):
        return ()
    seats = seats_of(work)
    voter = seats.voting_key_of(cluster_id)
    waiting = {
        (each.round.closes_at, each.id): each
        for each in rounds
        if each.round and each.accepts_replies(work.now)
        if voter in tally_round(each, seats.voting, seats.lineage).silent
    }
    return tuple(waiting[order] for order in sorted(waiting))


def _close(work: UnitOfWork, proposal: RecommendationRecord) -> RecommendationRecord:
    ended = rules.end_round(proposal, view_of(work, proposal).tally, now=work.now)
    is_adopted = ended.status is RecommendationStatus.ADOPTED
    kind = MessageKind.ROUND_ENDED if is_adopted else MessageKind.ROUND_DISPUTED
    return decide(work, ended, kind, "counted")


def decide(
    work: UnitOfWork, decided: RecommendationRecord, kind: MessageKind, verb: str
) -> RecommendationRecord:
    """Save a decision on a recommendation and announce it."""
    saved = recommendation_rows.update(work.session, decided)
    if saved.status is RecommendationStatus.ADOPTED:
        saved = _record_decision(work, saved)
    key = f"recommendation:{saved.id}:v{saved.version}:{kind}"
    work.post_news(kind, saved.id, key=key)
    work.audit(verb, "recommendation", saved.id)
    return saved


def _record_decision(
    work: UnitOfWork, proposed: RecommendationRecord
) -> RecommendationRecord:
    """Record a decision for an adopted recommendation, so that it can be traced.

    It is a chair's ruling, or a written procedure if it came from a round.
    """
    if proposed.recommendation.decision is not None:
        return proposed
    kind = DecisionKind.RULING if proposed.reason else DecisionKind.WRITTEN
    decision = Decision(
        number=0,
        text=f"{proposed.ref} is adopted: {proposed.recommendation.title}",
        kind=kind.value,
        status=DecisionStatus.ADOPTED,
        decided_on=work.today,
        author_id=work.actor_id,
    )
    session, sig_id, source = work.session, work.sig.id, f"recommendation:{proposed.id}"
    recorded = decision_rows.first(session, sig_id, source=source) or decision_rows.add(
        session, sig_id, decision, meeting_id=None, source=source
    )
    linked = replace(proposed.recommendation, decision=recorded.decision.number)
    return recommendation_rows.update(session, replace(proposed, recommendation=linked))


def _announce(work: UnitOfWork, proposed: RecommendationRecord) -> None:
    """Enqueue a round's announcement and its reminder."""
    consultation, sig = proposed.round, work.sig
    if consultation is None:
        return
    key, end = (
        f"recommendation:{proposed.id}:round:{consultation.number}",
        consultation.closes_at,
    )
    work.notify_channel(MessageKind.ROUND_OPENED, proposed.id, key=key, until=end)
    due = sig.when_awake(end - REMINDER, sig.zone)
    if work.now < due < end:
        kind = MessageKind.ROUND_REMINDER
        work.notify_channel(kind, proposed.id, key=f"{key}:soon", due=due, until=end)


@command(Permission.RULE_RECOMMENDATIONS)
def decide_as_chair(
    work: UserUnitOfWork, *, number: int, ruling: ChairDecision
) -> RecommendationResult:
    """Apply and announce the chair's decision; printable objections become dissent.

    Nothing is saved if the wording or round has changed since the chair saw it.
    """
    empty = (
        ""
        if ruling.status in OPEN
        else "Please give a reason. It will be shared with the group."
    )
    reason = tidy("reason", ruling.reason, REASON_LIMIT, empty=empty)
    if ruling.status in rules.NEEDS_OTHER and ruling.other is None:
        raise InvalidInputError(
            {"other": "Enter the recommendation's number, for example R-4."}
        )
    proposal = recommendation_rows.lock(work.session, work.sig.id, number)
    wanted = ruling.status, reason, ruling.other
    if (proposal.status, proposal.reason, proposal.other) == wanted:
        return success(work, proposal)  # duplicate submission
    if ruling.other is not None:
        recommendation_rows.find(work.session, work.sig.id, ruling.other)
    decided = rules.apply_decision(
        proposal,
        ruling.status,
        reason=reason,
        dissent=view_of(work, proposal).tally.dissent or None,
        other=ruling.other,
        now=work.now,
    )
    if proposal.version != ruling.version:
        return stale_result(work, proposal, seen=ruling.seen)
    kind = MessageKind.RECOMMENDATION_RULED
    return success(work, decide(work, decided, kind, ruling.status.value))
