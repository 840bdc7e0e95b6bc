"""Votes of clusters on a decision, entered by one for all or pressed by each."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from sqlmodel import Session

from bot.domain import decisions as rules
from bot.domain.clusters import Cluster, OrganisationStatus
from bot.domain.decisions import Choice, DecisionKind, Recorded, Standing, Voted
from bot.domain.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
)
from bot.domain.meetings import DecisionStatus
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission
from bot.services.callers import Caller
from bot.services.decisions.common import key_of, refresh, standing, store, tell
from bot.services.told import settles
from bot.services.work import Asked, Work, reads, saves
from storage import clusters as cluster_rows
from storage import decisions as rows
from storage import outbox
from storage.successions.loading import lineage

_NO_CLUSTER = (
    "You speak for no cluster, so you have no voice here. The chair can give you a "
    "place: /sig members."
)


@saves(Permission.VOTE)
def vote(work: Asked, *, number: int, choice: Choice) -> Voted:
    """Store what the caller's cluster says; its latest word counts, whoever says it."""
    found = _open(work, rows.lock(work.session, work.sig.id, number))
    cluster = cluster_of(work.session, work.caller)
    line = lineage(work.session, work.sig.id)
    mine = [each for each in found.ballots if line.voice(each.cluster) == cluster.key]
    before = max(mine, key=lambda each: each.cast_at).choice if mine else None
    if _cast(work, found, cluster.id, choice):
        rows.touch(work.session, found.decision.id)
        found = refresh(work, rows.find(work.session, work.sig.id, number), "voted")
    return Voted(recorded=found, choice=choice, cluster=cluster.name, before=before)


@reads(Permission.RECORD_DECISION)
def to_enter(work: Asked, *, number: int) -> tuple[Recorded, tuple[Cluster, ...]]:
    """Return a vote whose result the caller can enter, and who has a voice."""
    found = _enterable(work, rows.find(work.session, work.sig.id, number))
    return found, cluster_rows.active(work.session, work.sig.id)


@saves(Permission.RECORD_DECISION)
def enter(
    work: Asked, *, number: int, typed: Mapping[Choice, Collection[str]]
) -> Standing:
    """Store what each cluster said, by its key, and close the vote.

    What clusters pressed before stands where the form says nothing of them.
    """
    found = _enterable(work, rows.lock(work.session, work.sig.id, number))
    said = rules.read_choices(typed)
    known = {e.key: e.id for e in cluster_rows.active(work.session, work.sig.id)}
    if not said.keys() <= known.keys():
        unknown = "I do not know one of these clusters any more. Choose again."
        raise InvalidInputError({Choice.FOR.value: unknown})
    for key, choice in said.items():
        _cast(work, found, known[key], choice)
    now = standing(work, rows.find(work.session, work.sig.id, number))
    if not now.count.is_met:
        words = f"There is no quorum: {rules.quorum_words(now.count)}"
        raise InvalidInputError({Choice.FOR.value: words})
    return _settled(work, now)


@saves(Permission.RULE)
def close(work: Asked, *, number: int) -> Standing:
    """Close a vote or a written procedure before its time; closed twice is once."""
    found = rows.lock(work.session, work.sig.id, number)
    now = standing(work, found)
    if not found.is_open:
        return now
    if not now.count.is_met and not found.is_over(work.now):
        raise InvalidTransitionError(
            f"There is no quorum on {found.ref}: {rules.quorum_words(now.count)} Leave "
            "it open until more have voted, or withdraw it."
        )
    closed = _settled(work, now)
    if found.decision.kind == DecisionKind.WRITTEN:
        key = key_of(found.decision.id, "due")
        outbox.cancel(work.session, key, reason="it was closed")
        tell(work, found, MessageKind.DECISION_DECIDED, "decided")
    return closed


@saves(Permission.RULE)
def withdraw(work: Asked, *, number: int) -> Standing:
    """Take back what is still open; it keeps its number. Twice is once."""
    found = rows.lock(work.session, work.sig.id, number)
    if found.decision.status is not DecisionStatus.REJECTED:
        found = store(work, rules.withdraw(found.decision, on=work.today), "withdrew")
        key = key_of(found.decision.id, "due")
        outbox.cancel(work.session, key, reason="it was withdrawn")
    return standing(work, found)


@settles
def decided_for_message(work: Work, message: Message) -> Standing | None:
    """Return a written procedure that is over; its last day ends it now.

    The message of its result is the alarm that ends it: it is due when the procedure
    is, and ending twice is ending once.
    """
    number = rows.by_id(work.session, work.sig.id, message.object_id).decision.number
    found = rows.lock(work.session, work.sig.id, number)
    if not found.is_open:
        return standing(work, found)
    return _settled(work, standing(work, found)) if found.is_over(work.now) else None


def _settled(work: Work, now: Standing) -> Standing:
    """Close a vote: count it, let it replace what it was to replace, tell it."""
    is_met = now.count.is_met
    decision = rules.settle(now.decision, now.counted, on=work.today, quorum=is_met)
    if decision.status is DecisionStatus.ADOPTED and decision.supersedes is not None:
        old = rows.lock(work.session, work.sig.id, decision.supersedes).decision
        if old.status is DecisionStatus.ADOPTED:
            store(work, rules.supersede(old))
        else:  # another one was quicker; this one holds as well, next to that
            decision = replace(decision, supersedes=None)
    return replace(now, recorded=store(work, decision, "closed"))


def _cast(work: Asked, found: Recorded, cluster_id: int, choice: Choice) -> bool:
    who = {"cluster_id": cluster_id, "person_id": work.caller.person.id}
    return rows.cast(work.session, found.decision.id, choice=choice, **who)


def cluster_of(session: Session, caller: Caller) -> Cluster:
    """Return the cluster for which the caller speaks today."""
    known = cluster_rows.clusters(session, caller.sig.id)
    mine = next((each for each in known if each.id == caller.actor.cluster_id), None)
    voice = lineage(session, caller.sig.id).voice(mine.key) if mine else None
    for each in known:
        if each.key == voice and each.status is OrganisationStatus.ACTIVE:
            return each
    raise NotAllowedError(_NO_CLUSTER)


def _open(work: Work, found: Recorded) -> Recorded:
    if not found.is_open or found.is_over(work.now):
        raise InvalidTransitionError(
            f"The vote on {found.ref} is closed. See /decision show {found.ref}."
        )
    return found


def _enterable(work: Work, found: Recorded) -> Recorded:
    if _open(work, found).decision.kind != DecisionKind.VOTE:
        raise InvalidTransitionError(
            f"{found.ref} is a written procedure: each cluster answers for itself with "
            "the buttons in the channel."
        )
    return found
