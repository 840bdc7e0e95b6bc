"""Use cases for deciding on a recommendation, by consultation or by the chair."""

from dataclasses import replace

from bot.domain.clock import Clock
from bot.domain.decisions import DecisionKind
from bot.domain.errors import InvalidInputError
from bot.domain.meetings import Decision, DecisionStatus
from bot.domain.minutes import tidy
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission
from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations import steps as rules
from bot.domain.recommendations.rounds import (
    OPEN,
    REASON_LIMIT,
    REMINDER,
    WORDS,
    Answer,
    Outcome,
    Position,
    Proposed,
    Ruling,
    Stance,
    Standing,
    changed_since,
    count,
)
from bot.domain.registers.typed import Typed, Values
from bot.services.meetings import seats_of, voting_cluster_of
from bot.services.recommendations import done, outdated, standing
from bot.services.work import Asked, Work, saves, tells
from storage import decisions as decision_rows
from storage import recommendations as rows
from storage import sigs as sig_rows
from storage.database import Database

_QUESTIONS = {MessageKind.ROUND_OPENED, MessageKind.ROUND_REMINDER}
_WHY = "Please explain your objection, so that the wording can be improved."


@saves(Permission.RULE_RECOMMENDATIONS)
def open_round(
    work: Asked, *, number: int, version: int, typed: Values, seen: str = ""
) -> Outcome:
    """Open a round until the end of a day, and announce it once.

    No round is opened if the recommendation has changed since the caller saw it
    (``version`` and ``seen``).
    """
    form = Typed(typed)
    day = form.day("closes_on")
    if day is None:
        form.complain("closes_on", "Please select a closing date.")
        raise InvalidInputError(form.problems)
    proposal = rows.lock(work.session, work.sig.id, number)
    opened = rules.open_round(proposal, now=work.now, closes_at=work.sig.end_of(day))
    if proposal.version != version:
        return outdated(work, proposal, seen=seen)
    saved = rows.store(work.session, opened)
    _announce(work, saved)
    work.log("asked", "recommendation", saved.id)
    return done(work, saved)


@saves(Permission.VOTE)
def say(work: Asked, *, number: int, answer: Answer) -> Outcome:
    """Save the reply of the caller's cluster, replacing any earlier one.

    A reply to outdated wording, from an earlier round's button, is not saved.
    """
    is_objection = answer.stance is Stance.OBJECT
    empty = _WHY if is_objection else ""
    reason = tidy("reason", answer.reason, REASON_LIMIT, empty=empty)
    proposal = rows.lock(work.session, work.sig.id, number)
    rules.require_answerable(proposal, work.now)
    cluster = voting_cluster_of(work)
    if not WORDS.isdisjoint(changed_since(proposal, answer.seen)):
        return outdated(work, proposal, seen=answer.seen)
    position = Position(
        cluster=cluster.key,
        stance=answer.stance,
        reason=reason,
        is_printed=answer.is_printed and is_objection,
        said_at=work.now,
    )
    person_id = work.caller.person.id
    rows.say(
        work.session, proposal, position, cluster_id=cluster.id, person_id=person_id
    )
    work.log("answered", "recommendation", proposal.id)
    return done(work, rows.find(work.session, work.sig.id, number))


@saves(Permission.RULE_RECOMMENDATIONS)
def end(work: Asked, *, number: int) -> Standing:
    """Close and tally a round early; idempotent."""
    proposal = rows.lock(work.session, work.sig.id, number)
    if proposal.has_open_round:
        proposal = _counted(work, proposal)
    return standing(work, proposal)


def count_what_is_over(db: Database, clock: Clock) -> int:
    """Close and tally all rounds that are past their deadline; return how many."""
    counted, now = 0, clock()
    with db.read() as session:
        due = rows.overdue(session, now)
    for sig_id, number in due:
        with db.begin() as session:
            sig = sig_rows.get(session, sig_id)
            proposal = rows.lock(session, sig_id, number)
            if rules.is_overdue(proposal, now):
                _counted(Work(session=session, sig=sig, now=now), proposal)
                counted += 1
    return counted


@tells
def for_message(work: Work, message: Message) -> Standing | None:
    """Load a message's recommendation; None if it asks about a closed round."""
    proposal = rows.first(work.session, work.sig.id, id=message.object_id)
    if proposal is None or (message.kind in _QUESTIONS and not proposal.has_open_round):
        return None
    return standing(work, proposal)


def for_cluster(work: Work, cluster_id: int) -> tuple[Proposed, ...]:
    """Return the open rounds that a cluster has not replied to, by deadline.

    Replies from its predecessors count as its own. The number of queries does not
    depend on the number of rounds.
    """
    if not (rounds := rows.open_rounds(work.session, work.sig.id)):
        return ()
    seats = seats_of(work)
    voter = seats.voice_of(cluster_id)
    waiting = {
        (each.round.closes_at, each.id): each
        for each in rounds
        if each.round and each.takes(work.now)
        if voter in count(each, seats.voting, seats.lineage).silent
    }
    return tuple(waiting[order] for order in sorted(waiting))


def _counted(work: Work, proposal: Proposed) -> Proposed:
    ended = rules.end_round(proposal, standing(work, proposal).tally, now=work.now)
    is_adopted = ended.status is RecommendationStatus.ADOPTED
    kind = MessageKind.ROUND_ENDED if is_adopted else MessageKind.ROUND_DISPUTED
    return decide(work, ended, kind, "counted")


def decide(work: Work, decided: Proposed, kind: MessageKind, verb: str) -> Proposed:
    """Save a decision on a recommendation and announce it."""
    saved = rows.store(work.session, decided)
    if saved.status is RecommendationStatus.ADOPTED:
        saved = _adopted(work, saved)
    key = f"recommendation:{saved.id}:v{saved.version}:{kind}"
    work.say(kind, saved.id, key=key)
    work.log(verb, "recommendation", saved.id)
    return saved


def _adopted(work: Work, proposed: Proposed) -> Proposed:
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
    return rows.store(session, replace(proposed, recommendation=linked))


def _announce(work: Work, proposed: Proposed) -> None:
    """Enqueue a round's announcement and its reminder."""
    consultation, sig = proposed.round, work.sig
    if consultation is None:
        return
    key, end = (
        f"recommendation:{proposed.id}:round:{consultation.number}",
        consultation.closes_at,
    )
    work.announce(MessageKind.ROUND_OPENED, proposed.id, key=key, until=end)
    due = sig.when_awake(end - REMINDER, sig.zone)
    if work.now < due < end:
        kind = MessageKind.ROUND_REMINDER
        work.announce(kind, proposed.id, key=f"{key}:soon", due=due, until=end)


@saves(Permission.RULE_RECOMMENDATIONS)
def rule(work: Asked, *, number: int, ruling: Ruling) -> Outcome:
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
    proposal = rows.lock(work.session, work.sig.id, number)
    wanted = ruling.status, reason, ruling.other
    if (proposal.status, proposal.reason, proposal.other) == wanted:
        return done(work, proposal)  # duplicate submission
    if ruling.other is not None:
        rows.find(work.session, work.sig.id, ruling.other)
    decided = rules.rule(
        proposal,
        ruling.status,
        reason=reason,
        dissent=standing(work, proposal).tally.dissent or None,
        other=ruling.other,
        now=work.now,
    )
    if proposal.version != ruling.version:
        return outdated(work, proposal, seen=ruling.seen)
    kind = MessageKind.RECOMMENDATION_RULED
    return done(work, decide(work, decided, kind, ruling.status.value))
