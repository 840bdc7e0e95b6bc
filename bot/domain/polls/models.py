"""Date polls: slots, votes and the tally, with one vote per cluster.

- Several members of a cluster may vote. The best answer counts for each slot, since
  one attendee is enough to represent the cluster.
- Merged clusters share the vote of their successor.
- A vote counts only while its author still represents the cluster they voted for.
- Slots are ranked by how many clusters can attend (yes or if need be), then by yes
  votes, then by start time, then by the order in which they were proposed, so there
  is always one winner.

The order and timing of votes do not matter.

``open -> closed`` at or before the deadline, ``closed -> open`` when the chair extends
it, ``closed -> decided`` when a meeting is scheduled or moved; ``open`` and ``closed``
may be ``cancelled``.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Annotated

from bot.domain.common.errors import ErrorMessage
from bot.domain.common.places.zones import ClockShift, resolve
from bot.domain.common.records import FormOptions, LabelledEnum
from bot.domain.group.successions import Lineage
from bot.domain.meetings import Meeting


class PollAnswer(LabelledEnum):
    """An answer for one slot, from best to worst."""

    YES = "yes", "Yes"
    IF_NEED_BE = "if_need_be", "If need be"
    NO = "no", "No"


@dataclass(frozen=True, slots=True, kw_only=True)
class SlotCount:
    """The keys of the clusters that gave each answer for one slot."""

    slot_id: int
    position: int
    starts_at: datetime
    yes: frozenset[str] = frozenset()
    if_need_be: frozenset[str] = frozenset()
    no: frozenset[str] = frozenset()

    @property
    def by_answer(self) -> Mapping[PollAnswer, frozenset[str]]:
        """The clusters for each answer, from best to worst."""
        return {
            PollAnswer.YES: self.yes,
            PollAnswer.IF_NEED_BE: self.if_need_be,
            PollAnswer.NO: self.no,
        }

    @property
    def available(self) -> int:
        """The number of clusters that could attend."""
        return len(self.yes) + len(self.if_need_be)

    @property
    def rank(self) -> tuple[int, int, datetime, int]:
        """The sort key, best first. It is unique within a poll."""
        return -self.available, -len(self.yes), self.starts_at, self.position


@dataclass(frozen=True, slots=True, kw_only=True)
class PollTally:
    """The counts in slot order. ``seats`` holds the keys of all voting clusters."""

    counts: tuple[SlotCount, ...] = ()
    seats: frozenset[str] = frozenset()
    answered: frozenset[str] = frozenset()

    @property
    def silent(self) -> frozenset[str]:
        """The clusters that have not answered."""
        return self.seats - self.answered

    @property
    def ranked(self) -> tuple[SlotCount, ...]:
        """The counts with the winner first."""
        return tuple(sorted(self.counts, key=lambda count: count.rank))


class PollState(LabelledEnum):
    """The state of a poll. ``decided`` means that a meeting was scheduled."""

    OPEN = "open", "Open"
    CLOSED = "closed", "Closed, awaiting a decision"
    DECIDED = "decided", "Meeting scheduled"
    CANCELLED = "cancelled", "Cancelled"


@dataclass(frozen=True, slots=True, kw_only=True)
class Slot:
    """A time that a poll offers; ``starts_local`` is in the poll's zone."""

    id: int = 0
    position: int
    starts_local: datetime
    starts_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Poll:
    """A date poll. ``number`` is its public reference (``/meeting poll 3``).

    ``deadline_at`` is in UTC. ``meeting`` is the number of the meeting scheduled from
    it or, while it is undecided, of the meeting that it is to move.
    """

    id: int = 0
    number: int
    title: Annotated[str, FormOptions(first=True)]
    zone: Annotated[str, FormOptions(again=True, says="{} time")]
    duration_minutes: Annotated[int, FormOptions("minutes", again=True, says="{}")]
    mode: Annotated[str, FormOptions(again=True, says="{}")]
    join_url: Annotated[str, FormOptions(again=True, says="{}")] = ""
    place: Annotated[str, FormOptions(again=True, says="{}")] = ""
    deadline_at: Annotated[
        datetime,
        FormOptions("deadline_day", says="voting closes {}"),
        FormOptions("deadline_time", says="{}"),
    ]
    state: PollState = PollState.OPEN
    author_id: int | None = None
    meeting: int | None = None
    slots: tuple[Slot, ...] = ()
    version: int = 1

    @property
    def ref(self) -> str:
        """The reference, for example ``Poll 3``."""
        return f"Poll {self.number}"

    @property
    def is_ended(self) -> bool:
        """Whether it has been decided or cancelled."""
        return self.state in {PollState.DECIDED, PollState.CANCELLED}

    @property
    def is_open(self) -> bool:
        """Whether it accepts votes."""
        return self.state is PollState.OPEN

    @property
    def conflict_message(self) -> str:
        """The error message for a conflicting edit."""
        return ErrorMessage(
            f"Someone else has just changed {self.ref}. Check it with /meeting poll "
            f"{self.number} and try again.",
            next_step=f"/meeting poll {self.number}",
        )

    def at(self, now: datetime) -> Poll:
        """Return the poll as of ``now``, treating it as closed once past its deadline.

        This rejects late votes even if the job that closes it has not run yet.
        """
        is_over = self.is_open and now >= self.deadline_at
        return replace(self, state=PollState.CLOSED) if is_over else self

    def slot(self, slot_id: int) -> Slot | None:
        """Return the slot with this id."""
        return next((slot for slot in self.slots if slot.id == slot_id), None)


@dataclass(frozen=True, slots=True, kw_only=True)
class PollVote:
    """One person's answer for one slot. Clusters are given by key.

    ``cluster`` is the one they voted for. ``speaks_for`` is the one they represent now,
    or None if they have left or are no longer a representative.
    """

    slot_id: int
    person_id: int
    answer: PollAnswer
    cluster: str | None
    speaks_for: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class PollView:
    """A poll with its tally, for display.

    ``names`` maps cluster keys to names, and ``zones`` counts eligible voters by time
    zone. ``may_lead`` means that the reader may close and decide it, and ``may_answer``
    that they represent a cluster. ``meeting_ref`` is the poll's meeting, and
    ``meets_at`` its start once decided. ``movable`` are the meetings that a closed poll
    could move.
    """

    sig_id: int
    poll: Poll
    tally: PollTally
    names: Mapping[str, str]
    zones: Mapping[str, int]
    as_of: datetime
    may_lead: bool = False
    may_answer: bool = False
    meeting_ref: str = ""
    meets_at: datetime | None = None
    movable: tuple[Meeting, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class VoterAnswers:
    """A poll with one person's answers, by slot id.

    ``is_saved`` is False if a submission was rejected because the times had changed.
    """

    poll: Poll
    answers: Mapping[int, PollAnswer] = field(default_factory=dict)
    is_saved: bool = True


def tally(
    slots: Iterable[Slot],
    ballots: Iterable[PollVote],
    *,
    clusters: Collection[str],
    lineage: Lineage,
) -> PollTally:
    """Count the ballots; ``clusters`` are the keys of the group's active ones."""
    seats = lineage.vote_holders(clusters)
    best: dict[tuple[int, str], PollAnswer] = {}
    for vote in sorted(ballots, key=lambda vote: [*PollAnswer].index(vote.answer)):
        voice = vote.speaks_for and lineage.vote_holder(vote.speaks_for)
        if (
            voice in seats
            and vote.cluster
            and voice == lineage.vote_holder(vote.cluster)
        ):
            best.setdefault((vote.slot_id, voice), vote.answer)

    def count(slot: Slot) -> SlotCount:
        by_answer = {
            answer.value: frozenset(
                seat for seat in seats if best.get((slot.id, seat)) == answer
            )
            for answer in PollAnswer
        }
        return SlotCount(
            slot_id=slot.id,
            position=slot.position,
            starts_at=slot.starts_at,
            **by_answer,
        )

    answered = frozenset(voice for _, voice in best)
    return PollTally(counts=tuple(map(count, slots)), seats=seats, answered=answered)


def to_utc(local: datetime, zone: str) -> datetime | None:
    """Convert a local time to UTC, or return None if a clock change skips it.

    A repeated hour means its first occurrence, as in RFC 5545, 3.3.5.
    """
    moment = resolve(local, zone)
    return None if moment.shift is ClockShift.GAP else moment.starts_at
