"""Quorum calculations. Each cluster counts once, however many people attend.

A forecast is based on RSVPs and a count on actual attendance. Neither is derived from
the other.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass

from bot.domain.group.successions import Lineage
from bot.domain.meetings.models import Rsvp

_COMING = {Rsvp.YES, Rsvp.REPRESENTED}


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterReply:
    """One person's RSVP. ``cluster`` is the key of the cluster they represent."""

    cluster: str | None
    answer: Rsvp


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceForecast:
    """Expected attendance, with each cluster's key in exactly one set.

    The quorum is ``quorum_size`` of all ``seats``. Without clusters it is never met.
    """

    coming: frozenset[str] = frozenset()
    maybe: frozenset[str] = frozenset()
    declined: frozenset[str] = frozenset()
    silent: frozenset[str] = frozenset()
    needed: int = 0

    @property
    def seats(self) -> int:
        """The number of voting clusters."""
        groups = (self.coming, self.maybe, self.declined, self.silent)
        return sum(len(group) for group in groups)

    @property
    def is_met(self) -> bool:
        """Whether enough clusters are attending."""
        return bool(self.seats) and len(self.coming) >= self.needed

    @property
    def missing(self) -> int:
        """How many more clusters are needed."""
        return max(0, self.needed - len(self.coming))

    @property
    def is_possible(self) -> bool:
        """Whether the clusters that have not declined would be enough."""
        left = self.seats - len(self.declined)
        return bool(self.seats) and left >= self.needed


@dataclass(frozen=True, slots=True, kw_only=True)
class QuorumCount:
    """The clusters present, the number of seats and the quorum."""

    present: frozenset[str] = frozenset()
    seats: int = 0
    needed: int = 0

    @property
    def is_met(self) -> bool:
        """Whether enough clusters were there."""
        return bool(self.seats) and len(self.present) >= self.needed


def quorum_size(seats: int, percent: int) -> int:
    """Return the quorum for this many seats, rounded up and at least one.

    Uses integer arithmetic, because 0.07 * 100 exceeds 7 in floating point.
    """
    return max(1, -(-seats * percent // 100)) if seats else 0


def forecast(
    answers: Iterable[ClusterReply],
    *,
    clusters: Collection[str],
    lineage: Lineage,
    percent: int,
) -> AttendanceForecast:
    """Forecast attendance from the RSVPs.

    ``clusters`` are the keys of the active clusters. If a cluster's members reply
    differently, attending beats maybe and maybe beats not attending.
    """
    seats = lineage.vote_holders(clusters)
    replies: dict[str, set[Rsvp]] = {voice: set() for voice in seats}
    for reply in answers:
        voice = lineage.vote_holder(reply.cluster) if reply.cluster else None
        if voice in replies:
            replies[voice].add(reply.answer)
    coming = frozenset(voice for voice, rsvps in replies.items() if rsvps & _COMING)
    maybe = frozenset(voice for voice, rsvps in replies.items() if Rsvp.MAYBE in rsvps)
    silent = frozenset(voice for voice, rsvps in replies.items() if not rsvps)
    return AttendanceForecast(
        coming=coming,
        maybe=maybe - coming,
        declined=seats - coming - maybe - silent,
        silent=silent,
        needed=quorum_size(len(seats), percent),
    )


def count_quorum(
    present: Iterable[str],
    *,
    clusters: Collection[str],
    lineage: Lineage,
    percent: int,
) -> QuorumCount:
    """Count the clusters present, given by key, against the quorum.

    ``clusters`` are the keys of the active clusters. One that attended but is no longer
    active had a seat at the time, so it is counted.
    """
    attended = lineage.vote_holders(present)
    seats = lineage.vote_holders(clusters) | attended
    return QuorumCount(
        present=attended, seats=len(seats), needed=quorum_size(len(seats), percent)
    )
