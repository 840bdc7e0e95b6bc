"""Recording a decision, correcting its wording, and letting another one replace it."""

from dataclasses import dataclass, replace

from bot.domain import decisions as rules
from bot.domain.decisions import BALLOTED, DecisionKind, Proposal, Recorded
from bot.domain.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
)
from bot.domain.meetings import Decision, DecisionStatus, Meeting, MinutesStatus
from bot.domain.permissions import Permission
from bot.domain.references import Kind, label, parse
from bot.domain.registers.edited import Edited
from bot.services.decisions import common
from bot.services.holding import open_meeting
from bot.services.meetings.common import count_of
from bot.services.work import Asked, reads, saves
from storage import decisions as rows
from storage import meetings as meeting_rows

_NO_MEETING = (
    "No meeting runs now. Choose the written procedure, so that every cluster can "
    "answer, or start the meeting with /meeting start."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """What the form offers; ``meeting`` is where it goes, ``old`` what it replaces."""

    kinds: tuple[DecisionKind, ...]
    meeting: Meeting | None = None
    old: Recorded | None = None


@reads(Permission.RECORD_DECISION)
def form(work: Asked, *, supersedes: str = "") -> Choices:
    """Return what the form of a new decision offers."""
    meeting, old = open_meeting(work), None
    if supersedes.strip():
        number = parse(supersedes, Kind.DECISION)
        old = rows.find(work.session, work.sig.id, number)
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
    session, sig, proposal = work.session, work.sig, rules.tidied(proposal)
    known = rows.by_source(session, sig.id, nonce)
    if known is not None:
        if known.decision.author_id != work.caller.person.id:
            raise NotAllowedError("This form belongs to somebody else.")
        return known
    rules.check(proposal, now=work.now, zone=sig.zone)
    meeting, old = _meeting_for(work, proposal), None
    if proposal.supersedes is not None:
        old = rows.lock(session, sig.id, proposal.supersedes)
        rules.require_in_force(old.decision)
    decision = _decided(work, proposal, meeting)
    meeting_id = meeting.id if meeting else None
    stored = rows.add(session, sig.id, decision, meeting_id=meeting_id, source=nonce)
    if old is not None and stored.decision.status is DecisionStatus.ADOPTED:
        gone = rows.save(session, sig.id, rules.supersede(old.decision))
        common.refresh(work, gone, "superseded")
    common.announce(work, stored)
    work.log("recorded", "decision", stored.decision.id)
    return stored


@reads(Permission.RECORD_DECISION)
def to_reword(work: Asked, *, number: int) -> Recorded:
    """Return a decision whose wording can still be corrected."""
    found = rows.find(work.session, work.sig.id, number)
    _require_rewordable(work, found)
    return found


@saves(Permission.RECORD_DECISION)
def reword(
    work: Asked, *, number: int, version: int, text: str, dissent: str
) -> Edited[Recorded]:
    """Store a corrected wording; what somebody else saved is not overwritten."""
    found = rows.lock(work.session, work.sig.id, number)
    _require_rewordable(work, found)
    after = rules.reword(found.decision, text=text, dissent=dissent)
    if after == found.decision:
        return Edited(stored=found)
    if found.decision.version != version:
        return Edited(stored=found, typed=replace(found, decision=after))
    stored = rows.save(work.session, work.sig.id, after)
    common.refresh(work, stored, "reworded")
    return Edited(stored=stored)


@saves(Permission.RULE)
def supersede(work: Asked, *, old: int, new: int) -> Recorded:
    """Let a decision in force take the place of another one; twice is once."""
    session, sig_id = work.session, work.sig.id
    before, after = rows.lock(session, sig_id, old), rows.lock(session, sig_id, new)
    if after.decision.supersedes == old and before.superseded_by == new:
        return after
    rules.require_no_circle(old, new, rows.superseding(session, sig_id))
    rules.require_in_force(before.decision)
    rules.require_in_force(after.decision)
    if after.decision.supersedes is not None:
        other = label(Kind.DECISION, after.decision.supersedes)
        raise InvalidTransitionError(f"{after.ref} took the place of {other}.")
    gone = rows.save(session, sig_id, rules.supersede(before.decision))
    stored = rows.save(session, sig_id, replace(after.decision, supersedes=old))
    common.refresh(work, gone, "superseded")
    common.refresh(work, stored)
    return stored


def _meeting_for(work: Asked, proposal: Proposal) -> Meeting | None:
    """Return the meeting a decision belongs to; a written procedure has none."""
    if proposal.kind is DecisionKind.WRITTEN:
        return None
    meeting = open_meeting(work)
    if meeting is None and proposal.kind is not DecisionKind.RULING:
        raise InvalidInputError({"kind": _NO_MEETING})
    items = {each.id for each in meeting.agenda} if meeting else set()
    if proposal.agenda_item_id is not None and proposal.agenda_item_id not in items:
        said = "This point is not on the agenda any more. Choose another one."
        raise InvalidInputError({"item": said})
    return meeting


def _decided(work: Asked, proposal: Proposal, meeting: Meeting | None) -> Decision:
    due_at = None
    if proposal.kind is DecisionKind.WRITTEN and proposal.ends_on is not None:
        due_at = work.sig.end_of(proposal.ends_on)
    new = Decision(
        number=0,
        text=proposal.text,
        kind=proposal.kind.value,
        status=DecisionStatus.PROPOSED,
        supersedes=proposal.supersedes,
        dissent=proposal.dissent,
        due_at=due_at,
        agenda_item_id=proposal.agenda_item_id if meeting else None,
        author_id=work.caller.person.id,
    )
    if proposal.kind in BALLOTED:
        return new
    is_met = None
    if proposal.kind is DecisionKind.CONSENSUS and meeting is not None:
        is_met = _require_quorum(work, meeting)
    return rules.adopt(new, on=work.today, quorum=is_met)


def _require_quorum(work: Asked, meeting: Meeting) -> bool | None:
    """Return whether a quorum was counted; None where nobody noted who was there."""
    there = meeting.attendance.present
    if not there:
        return None
    count = count_of(work.session, work.sig, there)
    if not count.is_met:
        words = rules.quorum_words(len(count.present), count.seats, count.needed)
        raise InvalidInputError(
            {
                "kind": f"There is no quorum: {words} If more are there, correct who "
                "is (/meeting attendance); else choose the written procedure."
            }
        )
    return True


def _require_rewordable(work: Asked, found: Recorded) -> None:
    decision = found.decision
    if found.is_open and not found.ballots:
        return
    if found.is_open:
        raise InvalidTransitionError(
            f"Clusters have voted on {decision.ref} as it reads. Withdraw it and "
            "record it anew."
        )
    meeting = None
    if found.meeting is not None:
        meeting = meeting_rows.find(work.session, work.sig.id, found.meeting)
    if meeting is None or meeting.minutes_status is MinutesStatus.APPROVED:
        raise InvalidTransitionError(
            f"{decision.ref} stands as it is. What the group decides anew takes its "
            f"place: /decision supersede {decision.ref}."
        )
