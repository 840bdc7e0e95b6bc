"""Recording a decision, correcting its wording, and letting another one replace it."""

from dataclasses import replace

from bot.domain import decisions as rules
from bot.domain.decisions import BALLOTED, Choices, DecisionKind, Proposal, Recorded
from bot.domain.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
)
from bot.domain.meetings import Decision, DecisionStatus, Meeting, MinutesStatus
from bot.domain.minutes import require_point
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Permission
from bot.domain.references import Kind, parse
from bot.domain.registers.edited import Edited
from bot.domain.registers.typed import Values
from bot.services import holding
from bot.services.decisions.common import key_of, meeting_of, store, tell
from bot.services.meetings.common import count_of
from bot.services.work import Asked, reads, saves
from storage import decisions as rows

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
    known = rows.by_source(session, sig.id, nonce)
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
        kind, key = MessageKind.DECISION_DECIDED, key_of(about, "due")
        work.send(kind, about, to=sig.channel_id, key=key, due=due)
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
    count = count_of(work.session, work.sig, there)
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
