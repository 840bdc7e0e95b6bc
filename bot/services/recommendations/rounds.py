"""Deciding on a recommendation: by a round of the clusters, or as the chair."""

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
_WHY = "Say what you object to, so that the words can be changed."


@saves(Permission.RULE_RECOMMENDATIONS)
def open_round(
    work: Asked, *, number: int, version: int, typed: Values, seen: str = ""
) -> Outcome:
    """Ask every cluster until the end of a day; the channel is told once.

    Nobody is asked about words that changed since the caller looked: ``version`` and
    ``seen`` are those of then.
    """
    form = Typed(typed)
    day = form.day("closes_on")
    if day is None:
        form.complain("closes_on", "Choose until when the clusters can answer.")
        raise InvalidInputError(form.problems)
    found = rows.lock(work.session, work.sig.id, number)
    asked = rules.open_round(found, now=work.now, closes_at=work.sig.end_of(day))
    if found.version != version:
        return outdated(work, found, seen=seen)
    saved = rows.store(work.session, asked)
    _announce(work, saved)
    work.log("asked", "recommendation", saved.id)
    return done(work, saved)


@saves(Permission.VOTE)
def say(work: Asked, *, number: int, answer: Answer) -> Outcome:
    """Store what the caller's cluster says; its latest word counts, whoever says it.

    What was said to other words than those of today, by the button of an earlier
    round, is not stored.
    """
    is_objection = answer.stance is Stance.OBJECT
    empty = _WHY if is_objection else ""
    reason = tidy("reason", answer.reason, REASON_LIMIT, empty=empty)
    found = rows.lock(work.session, work.sig.id, number)
    rules.require_answerable(found, work.now)
    cluster = voting_cluster_of(work)
    if not WORDS.isdisjoint(changed_since(found, answer.seen)):
        return outdated(work, found, seen=answer.seen)
    position = Position(
        cluster=cluster.key,
        stance=answer.stance,
        reason=reason,
        is_printed=answer.is_printed and is_objection,
        said_at=work.now,
    )
    person_id = work.caller.person.id
    rows.say(work.session, found, position, cluster_id=cluster.id, person_id=person_id)
    work.log("answered", "recommendation", found.id)
    return done(work, rows.find(work.session, work.sig.id, number))


@saves(Permission.RULE_RECOMMENDATIONS)
def end(work: Asked, *, number: int) -> Standing:
    """Count a round before its time; ended twice is once."""
    found = rows.lock(work.session, work.sig.id, number)
    if found.has_open_round:
        found = _counted(work, found)
    return standing(work, found)


def count_what_is_over(db: Database, clock: Clock) -> int:
    """Count every round whose time is over; return how many."""
    counted, now = 0, clock()
    with db.read() as session:
        due = rows.overdue(session, now)
    for sig_id, number in due:
        with db.begin() as session:
            sig = sig_rows.get(session, sig_id)
            found = rows.lock(session, sig_id, number)
            if rules.is_overdue(found, now):
                _counted(Work(session=session, sig=sig, now=now), found)
                counted += 1
    return counted


@tells
def for_message(work: Work, message: Message) -> Standing | None:
    """Return the recommendation that a message is about; None: nothing to ask now."""
    found = rows.first(work.session, work.sig.id, id=message.object_id)
    if found is None or (message.kind in _QUESTIONS and not found.has_open_round):
        return None
    return standing(work, found)


def for_cluster(work: Work, cluster_id: int) -> tuple[Proposed, ...]:
    """Return what a cluster is asked and has not answered, the first to end first.

    What was said by clusters that went up in it is its word too. As many statements
    for many rounds as for one.
    """
    if not (rounds := rows.open_rounds(work.session, work.sig.id)):
        return ()
    seats = seats_of(work)
    mine = seats.voice_of(cluster_id)
    waiting = {
        (each.round.closes_at, each.id): each
        for each in rounds
        if each.round and each.takes(work.now)
        if mine in count(each, seats.voting, seats.lineage).silent
    }
    return tuple(waiting[order] for order in sorted(waiting))


def _counted(work: Work, found: Proposed) -> Proposed:
    ended = rules.end_round(found, standing(work, found).tally, now=work.now)
    is_adopted = ended.status is RecommendationStatus.ADOPTED
    kind = MessageKind.ROUND_ENDED if is_adopted else MessageKind.ROUND_DISPUTED
    return decide(work, ended, kind, "counted")


def decide(work: Work, decided: Proposed, kind: MessageKind, verb: str) -> Proposed:
    """Store what became of a recommendation, and tell the channel."""
    saved = rows.store(work.session, decided)
    if saved.status is RecommendationStatus.ADOPTED:
        saved = _adopted(work, saved)
    key = f"recommendation:{saved.id}:v{saved.version}:{kind}"
    work.say(kind, saved.id, key=key)
    work.log(verb, "recommendation", saved.id)
    return saved


def _adopted(work: Work, proposed: Proposed) -> Proposed:
    """Give what was adopted its decision, so that it can be traced.

    The decision of the chair is a ruling, that of a round a written procedure.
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
    words = replace(proposed.recommendation, decision=recorded.decision.number)
    return rows.store(session, replace(proposed, recommendation=words))


def _announce(work: Work, proposed: Proposed) -> None:
    """Ask the group in its channel, and once more before the end."""
    found, sig = proposed.round, work.sig
    if found is None:
        return
    key, end = f"recommendation:{proposed.id}:round:{found.number}", found.closes_at
    work.announce(MessageKind.ROUND_OPENED, proposed.id, key=key, until=end)
    due = sig.when_awake(end - REMINDER, sig.zone)
    if work.now < due < end:
        kind = MessageKind.ROUND_REMINDER
        work.announce(kind, proposed.id, key=f"{key}:soon", due=due, until=end)


@saves(Permission.RULE_RECOMMENDATIONS)
def rule(work: Asked, *, number: int, ruling: Ruling) -> Outcome:
    """Decide; objections that want to be printed become its dissent. Told to all.

    Nothing is decided about words, or a round, that changed since the chair looked.
    """
    empty = "" if ruling.status in OPEN else "Say why: the group reads it."
    reason = tidy("reason", ruling.reason, REASON_LIMIT, empty=empty)
    if ruling.status in rules.NEEDS_OTHER and ruling.other is None:
        raise InvalidInputError({"other": "Write its number, for example R-4."})
    found = rows.lock(work.session, work.sig.id, number)
    wanted = ruling.status, reason, ruling.other
    if (found.status, found.reason, found.other) == wanted:
        return done(work, found)  # the form was sent twice
    if ruling.other is not None:
        rows.find(work.session, work.sig.id, ruling.other)
    decided = rules.rule(
        found,
        ruling.status,
        reason=reason,
        dissent=standing(work, found).tally.dissent or None,
        other=ruling.other,
        now=work.now,
    )
    if found.version != ruling.version:
        return outdated(work, found, seen=ruling.seen)
    kind = MessageKind.RECOMMENDATION_RULED
    return done(work, decide(work, decided, kind, ruling.status.value))
