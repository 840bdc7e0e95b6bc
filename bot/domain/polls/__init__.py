"""A poll, its times and answers, and how it is counted: one voice per cluster.

- Several people of a cluster may answer. For each time their best answer counts: one
  of them who can come is enough for the cluster to be there.
- Clusters that became one have one voice, that of the cluster they went up in.
- An answer counts while its author still speaks for the cluster they answered for.
- The times are ordered by how many clusters can come (yes or if need be), then by how
  many said yes, then the earlier one comes first. Two that begin at the same moment
  keep the order in which they were proposed, so there is always one winner.

Neither the order in which answers came nor when they came counts.

``open -> closed`` at the deadline or before, ``closed -> open`` when the chair gives
more time, ``closed -> decided`` when a meeting is made of it; ``open`` and ``closed``
may be ``cancelled``.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Annotated

from bot.domain.records import Asks, Worded
from bot.domain.successions import Lineage
from bot.domain.zones import Shift, resolve


class PollAnswer(Worded):
    """What one says of a time, the best first."""

    YES = "yes", "Yes"
    IF_NEED_BE = "if_need_be", "If need be"
    NO = "no", "No"


@dataclass(frozen=True, slots=True, kw_only=True)
class Count:
    """What the clusters say of one time, by key, each in one of the three at most."""

    slot_id: int
    position: int
    starts_at: datetime
    yes: frozenset[str] = frozenset()
    if_need_be: frozenset[str] = frozenset()
    no: frozenset[str] = frozenset()

    @property
    def can_come(self) -> int:
        """How many clusters would be there."""
        return len(self.yes) + len(self.if_need_be)

    @property
    def rank(self) -> tuple[int, int, datetime, int]:
        """What times are ordered by, the best first; no two of a poll are the same."""
        return -self.can_come, -len(self.yes), self.starts_at, self.position


@dataclass(frozen=True, slots=True, kw_only=True)
class Tally:
    """The counts in the order of the times; ``seats`` are all voices by key."""

    counts: tuple[Count, ...] = ()
    seats: frozenset[str] = frozenset()
    answered: frozenset[str] = frozenset()

    @property
    def silent(self) -> frozenset[str]:
        """The clusters that have not answered."""
        return self.seats - self.answered

    @property
    def ranked(self) -> tuple[Count, ...]:
        """The counts with the winner first."""
        return tuple(sorted(self.counts, key=lambda each: each.rank))


class PollState(Worded):
    """Where a poll stands; ``decided`` has made a meeting."""

    OPEN = "open", "Open"
    CLOSED = "closed", "Closed, not decided yet"
    DECIDED = "decided", "Decided"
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
    """A poll; ``number`` is what people say (``/meeting poll 3``).

    ``deadline_at`` is aware UTC; ``meeting`` the number of the meeting it made.
    """

    id: int = 0
    number: int
    title: Annotated[str, Asks(first=True)]
    zone: Annotated[str, Asks(again=True, says="{} time")]
    duration_minutes: Annotated[int, Asks("minutes", again=True, says="{}")]
    mode: Annotated[str, Asks(again=True, says="{}")]
    join_url: Annotated[str, Asks(again=True, says="{}")] = ""
    place: Annotated[str, Asks(again=True, says="{}")] = ""
    deadline_at: Annotated[
        datetime,
        Asks("deadline_day", says="answers until {}"),
        Asks("deadline_time", says="{}"),
    ]
    state: PollState = PollState.OPEN
    author_id: int | None = None
    meeting: int | None = None
    slots: tuple[Slot, ...] = ()
    version: int = 1

    @property
    def ref(self) -> str:
        """The name people say."""
        return f"Poll {self.number}"

    @property
    def is_ended(self) -> bool:
        """Whether nothing can become of it any more."""
        return self.state in {PollState.DECIDED, PollState.CANCELLED}

    @property
    def is_open(self) -> bool:
        """Whether it takes answers."""
        return self.state is PollState.OPEN

    @property
    def stale(self) -> str:
        """What is said to somebody who changes it after somebody else did."""
        return (
            f"{self.ref} was changed by somebody else in the meantime. Look at it "
            f"with /meeting poll {self.number}, then change it again."
        )

    def at(self, now: datetime) -> "Poll":
        """Return the poll as it stands then: over at its deadline, closed or not.

        So nobody answers late, however long after the deadline it is closed.
        """
        is_over = self.is_open and now >= self.deadline_at
        return replace(self, state=PollState.CLOSED) if is_over else self

    def slot(self, slot_id: int) -> Slot | None:
        """Return one of its times."""
        return next((each for each in self.slots if each.id == slot_id), None)


@dataclass(frozen=True, slots=True, kw_only=True)
class Ballot:
    """What a person said of a time; clusters are named by key.

    ``cluster`` is the one they answered for, ``speaks_for`` the one they speak for
    now: None for somebody who left, or lost the voice.
    """

    slot_id: int
    person_id: int
    answer: PollAnswer
    cluster: str | None
    speaks_for: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Board:
    """A poll as its readers see it.

    ``names`` are those of the clusters by key; ``zones`` say how many of those who
    may answer live in each zone, ``as_of`` when this was. ``may_lead``: the reader
    may close and decide it; ``may_answer``: they speak for a cluster.
    ``meeting_ref`` is what came of it.
    """

    sig_id: int
    poll: Poll
    tally: Tally
    names: Mapping[str, str]
    zones: Mapping[str, int]
    as_of: datetime
    may_lead: bool = False
    may_answer: bool = False
    meeting_ref: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Sheet:
    """A poll with one person's own answers, by the id of the time.

    One that was sent and is not saved comes back, because the times have moved.
    """

    poll: Poll
    answers: Mapping[int, PollAnswer] = field(default_factory=dict)
    is_saved: bool = True


def tally(
    slots: Iterable[Slot],
    ballots: Iterable[Ballot],
    *,
    clusters: Collection[str],
    lineage: Lineage,
) -> Tally:
    """Count the ballots; ``clusters`` are the keys of the group's active ones."""
    seats = lineage.voices(clusters)
    best: dict[tuple[int, str], PollAnswer] = {}
    for each in sorted(ballots, key=lambda each: [*PollAnswer].index(each.answer)):
        voice = each.speaks_for and lineage.voice(each.speaks_for)
        if voice in seats and each.cluster and voice == lineage.voice(each.cluster):
            best.setdefault((each.slot_id, voice), each.answer)

    def count(slot: Slot) -> Count:
        said = {
            answer.value: frozenset(
                e for e in seats if best.get((slot.id, e)) == answer
            )
            for answer in PollAnswer
        }
        return Count(
            slot_id=slot.id, position=slot.position, starts_at=slot.starts_at, **said
        )

    answered = frozenset(voice for _, voice in best)
    return Tally(counts=tuple(map(count, slots)), seats=seats, answered=answered)


def instant(local: datetime, zone: str) -> datetime | None:
    """Return when a wall time is, in UTC; None where the clocks jump over it.

    An hour that comes twice counts the first time, as in RFC 5545, 3.3.5.
    """
    found = resolve(local, zone)
    return None if found.shift is Shift.GAP else found.starts_at
