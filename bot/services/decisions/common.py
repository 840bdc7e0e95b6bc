"""What all steps of a decision share: reading, the count of voices, messages."""

from bot.domain import decisions as rules
from bot.domain.decisions import Recorded, Standing
from bot.domain.meetings import Decision, Meeting
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission
from bot.services import holding
from bot.services.meetings.common import count_of
from bot.services.told import earlier, tells
from bot.services.work import Asked, Work, reads
from storage import decisions as rows
from storage import meetings as meeting_rows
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
        count=count_of(work.session, work.sig, (*there, *counted.voices)),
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
    holding.say(work, kind, about, key=key_of(about, what), thread=thread)


def refresh(work: Work, found: Recorded, verb: str = "") -> Recorded:
    """Let the message that shows a decision say what is true now; log what was done."""
    tell(work, found, MessageKind.DECISION_REFRESH, f"v{found.decision.version}")
    if verb:
        work.log(verb, "decision", found.decision.id)
    return found


def store(work: Work, changed: Decision, verb: str = "") -> Recorded:
    """Store a changed decision, and do the same."""
    return refresh(work, rows.save(work.session, work.sig.id, changed), verb)
