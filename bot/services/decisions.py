"""Decisions: read, recorded, reworded, superseded, and voted on by the clusters."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from bot.domain import decisions as rules
from bot.domain.clusters import Cluster
from bot.domain.decisions import (
    BALLOTED,
    Choice,
    Choices,
    DecisionKind,
    Proposal,
    Recorded,
    Standing,
    Voted,
)
from bot.domain.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
)
from bot.domain.meetings import Decision, DecisionStatus, Meeting, MinutesStatus
from bot.domain.minutes import require_point
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission
from bot.domain.references import Kind, parse
from bot.domain.registers import Edited
from bot.domain.registers.typed import Values
from bot.services import holding
from bot.services.meetings import count_of, seats_of, voting_cluster_of
from bot.services.work import Asked, Work, earlier, reads, saves, settles, tells
from storage import decisions as rows
from storage import meetings as meeting_rows
from storage import outbox
from storage.successions.loading import lineage


@reads(Permission.READ_DECISIONS)
def listed(work: Asked) -> tuple[Recorded, ...]:
    """Return the decisions of the group, the newest first."""
    return rows.all_decisions(work.session, work.sig.id)[::-1]


@reads(Permission.READ_DECISIONS)
def shown(work: Asked, *, number: int) -> Standing:
    """Return one decision with its tally."""
    return standing(work, rows.find(work.session, work.sig.id, number))


@tells
def for_message(work: Work, message: Message) -> Standing:
    """Return the decision that a message shows."""
    return standing(work, rows.by_id(work.session, work.sig.id, message.object_id))


# The message that shows the decision of another message.
recorded_message = earlier(lambda message: key_of(message.object_id, "recorded"))


def standing(work: Work, recorded: Recorded) -> Standing:
    """Return a decision with its voices counted and named.

    In a meeting those who were there count and those who voted, else those who voted.
    """
    line, meeting = lineage(work.session, work.sig.id), meeting_of(work, recorded)
    counted = rules.tally(recorded.ballots, line.voice)
    there = meeting.attendance.present if meeting else ()
    return Standing(
        recorded=recorded,
        counted=counted,
        names={key: line.name(key) for key in counted.voices},
        count=count_of(work, (*there, *counted.voices)),
    )


def meeting_of(work: Work, recorded: Recorded) -> Meeting | None:
    """Return the meeting in which something was decided, if it was in one."""
    number = recorded.meeting
    return meeting_rows.find(work.session, work.sig.id, number) if number else None


def key_of(decision_id: int, what: str) -> str:
    """Return the key of a message; that which is ``due`` ends a written procedure."""
    return f"decision:{decision_id}:{what}"


def tell(work: Work, found: Recorded, kind: MessageKind, what: str) -> None:
    """Say something of a decision in the thread of its meeting, else in the channel."""
    about = found.decision.id
    thread = holding.thread_of(work, found.meeting_id) if found.meeting_id else None
    work.say(kind, about, key=key_of(about, what), thread_key=thread)


def refresh(work: Work, found: Recorded, verb: str = "") -> Recorded:
    """Let the message that shows a decision say what is true now; log what was done."""
    tell(work, found, MessageKind.DECISION_REFRESH, f"v{found.decision.version}")
    if verb:
        work.log(verb, "decision", found.decision.id)
    return found


def store(work: Work, changed: Decision, verb: str = "") -> Recorded:
    """Store a changed decision, and do the same."""
    return refresh(work, rows.save(work.session, work.sig.id, changed), verb)


_NO_MEETING = (
    "No meeting runs now. Choose the written procedure, so that every cluster can "
    "answer, or start the meeting with /meeting start."
)
_NO_QUORUM = (
    "There is no quorum: {} If more are there, correct who is (/meeting attendance); "
    "else choose the written procedure."
)


@reads(Permission.RECORD_DECISION)
def form(work: Asked, *, supersedes: str = "") -> Choices:
    """Return what the form of a new decision offers."""
    meeting, old = holding.open_meeting(work), None
    if supersedes.strip():
        old = rows.find(work.session, work.sig.id, parse(supersedes, Kind.DECISION))
        rules.require_in_force(old.decision)
    left_out = set() if work.may(Permission.RULE) else {DecisionKind.RULING}
    if meeting is None:
        left_out |= {DecisionKind.CONSENSUS, DecisionKind.VOTE}
    kinds = tuple(each for each in DecisionKind if each not in left_out)
    return Choices(kinds=kinds, meeting=meeting, old=old)


@saves(Permission.RECORD_DECISION)
def record(work: Asked, *, nonce: str, proposal: Proposal) -> Recorded:
    """Store a decision; the same nonce is the same one.

    A consensus and a ruling hold at once; a vote and a written procedure are open
    until they are closed.
    """
    if proposal.kind is DecisionKind.RULING:
        work.require(Permission.RULE)
    session, sig = work.session, work.sig
    known = rows.first(session, sig.id, source=nonce)
    if known is not None:
        if known.decision.author_id != work.caller.person.id:
            raise NotAllowedError("This form belongs to somebody else.")
        return known
    proposal = rules.checked(proposal, now=work.now, zone=sig.zone)
    meeting, old = _meeting_for(work, proposal), None
    if proposal.supersedes is not None:
        old = rows.lock(session, sig.id, proposal.supersedes)
        rules.require_in_force(old.decision)
    decision = _decided(work, proposal, meeting)
    meeting_id = meeting.id if meeting else None
    stored = rows.add(session, sig.id, decision, meeting_id=meeting_id, source=nonce)
    if old is not None and stored.decision.status is DecisionStatus.ADOPTED:
        store(work, rules.supersede(old.decision), "superseded")
    tell(work, stored, MessageKind.DECISION_RECORDED, "recorded")
    about, due = stored.decision.id, stored.decision.due_at
    if due is not None:  # it ends the procedure, so it is never too late for that
        key = key_of(about, "due")
        work.announce(MessageKind.DECISION_DECIDED, about, key=key, due=due)
    work.log("recorded", "decision", about)
    return stored


@reads(Permission.RECORD_DECISION)
def to_reword(work: Asked, *, number: int) -> Recorded:
    """Return a decision whose wording can still be corrected."""
    return _rewordable(work, rows.find(work.session, work.sig.id, number))


@saves(Permission.RECORD_DECISION)
def reword(
    work: Asked, *, number: int, version: int, typed: Values
) -> Edited[Recorded]:
    """Store a corrected wording; what somebody else saved is not overwritten."""
    found = _rewordable(work, rows.lock(work.session, work.sig.id, number))
    after = rules.reword(found.decision, typed)
    if after == found.decision:
        return Edited(stored=found)
    if found.decision.version != version:
        return Edited(stored=found, typed=replace(found, decision=after))
    return Edited(stored=store(work, after, "reworded"))


@saves(Permission.RULE)
def supersede(work: Asked, *, old: int, new: int) -> Recorded:
    """Let a decision in force take the place of another one; twice is once."""
    session, sig_id = work.session, work.sig.id
    before, after = rows.lock(session, sig_id, old), rows.lock(session, sig_id, new)
    if after.decision.supersedes == old and before.superseded_by == new:
        return after
    known = [each.decision for each in rows.all_decisions(session, sig_id)]
    replaced = {each.number: each.supersedes for each in known if each.supersedes}
    rules.require_no_circle(old, new, replaced)
    rules.require_in_force(before.decision)
    rules.require_in_force(after.decision)
    if other := after.decision.supersedes:
        raise InvalidTransitionError(f"{after.ref} took the place of D-{other}.")
    store(work, rules.supersede(before.decision), "superseded")
    return store(work, replace(after.decision, supersedes=old))


def _meeting_for(work: Asked, proposal: Proposal) -> Meeting | None:
    """Return the meeting a decision belongs to; a written procedure has none."""
    if proposal.kind is DecisionKind.WRITTEN:
        return None
    meeting = holding.open_meeting(work)
    if meeting is None and proposal.kind is not DecisionKind.RULING:
        raise InvalidInputError({"kind": _NO_MEETING})
    require_point(meeting, proposal.agenda_item_id)
    return meeting


def _decided(work: Asked, proposal: Proposal, meeting: Meeting | None) -> Decision:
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
    there = meeting.attendance.present if meeting else ()
    if proposal.kind is DecisionKind.RULING or not there:
        # No quorum is counted where nobody noted who was there.
        return rules.adopt(new, on=work.today, quorum=None)
    count = count_of(work, there)
    if not count.is_met:
        raise InvalidInputError({"kind": _NO_QUORUM.format(rules.quorum_words(count))})
    return rules.adopt(new, on=work.today, quorum=True)


def _rewordable(work: Asked, found: Recorded) -> Recorded:
    if found.is_open and found.ballots:
        raise InvalidTransitionError(
            f"Clusters have voted on {found.ref} as it reads. Withdraw it and "
            "record it anew."
        )
    if found.is_open:
        return found
    meeting = meeting_of(work, found)
    if meeting is None or meeting.minutes_status is MinutesStatus.APPROVED:
        raise InvalidTransitionError(
            f"{found.ref} stands as it is. What the group decides anew takes its "
            f"place: /decision supersede {found.ref}."
        )
    return found


@saves(Permission.VOTE)
def vote(work: Asked, *, number: int, choice: Choice) -> Voted:
    """Store what the caller's cluster says; its latest word counts, whoever says it."""
    found = _open(work, rows.lock(work.session, work.sig.id, number))
    cluster = voting_cluster_of(work)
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
    voting = seats_of(work).voting
    return found, tuple(e for e in work.active_clusters() if e.key in voting)


@saves(Permission.RECORD_DECISION)
def enter(
    work: Asked, *, number: int, typed: Mapping[Choice, Collection[str]]
) -> Standing:
    """Store what each cluster said, by its key, and close the vote.

    What clusters pressed before stands where the form says nothing of them.
    """
    found = _enterable(work, rows.lock(work.session, work.sig.id, number))
    said = rules.read_choices(typed)
    known = {e.key: e.id for e in work.active_clusters()}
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
