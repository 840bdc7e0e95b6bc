"""A group's status: what is scheduled, pending and missing."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from dateutil.relativedelta import relativedelta

from bot.domain.common.outbox import DeliveryLogEntry
from bot.domain.common.references import RecordKind, label
from bot.domain.group.clusters import Cluster, Network, OrganisationStatus
from bot.domain.group.models import Sig, SigState
from bot.domain.group.networks import is_ended, needs_contact
from bot.domain.group.successions import transitive_closure
from bot.domain.meetings import UPCOMING, Meeting, MeetingStatus
from bot.domain.practices.models import IN_REVIEW, REMOVED, PracticeStatus
from bot.domain.whitepaper.document import Gap, GapKind

# Without a window, a message that was lost last year would be reported for ever.
DELIVERY_WINDOW = timedelta(days=30)
_ENDS_SOON = relativedelta(months=1)
_NO_CONTRIBUTION = {PracticeStatus.DRAFT, *REMOVED}
_NOT_OVER = {*UPCOMING, MeetingStatus.IN_PROGRESS}


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeState:
    """A practice's status and cluster."""

    number: int
    status: PracticeStatus
    cluster_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionCounts:
    """Counts of unfinished action items; no one is singled out in public."""

    open: int = 0
    overdue: int = 0
    blocked: int = 0
    without_owner: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class LastEdition:
    """The latest edition of the white paper."""

    version: str
    as_of: date


@dataclass(frozen=True, slots=True, kw_only=True)
class DeliveryStats:
    """Message delivery statistics for the recent past.

    ``sent`` counts all delivered messages, including the ``late`` ones. ``waiting``
    counts those due but unsent, the oldest since ``waiting_since``. ``reasons`` counts
    failures by Slack error code. ``problems`` lists the latest problem deliveries.
    ``earlier_lost`` lists missed and failed messages from before the log's latest ones.
    """

    sent: int = 0
    late: int = 0
    missed: int = 0
    failed: int = 0
    waiting: int = 0
    waiting_since: datetime | None = None
    reasons: tuple[tuple[str, int], ...] = ()
    problems: tuple[DeliveryLogEntry, ...] = ()
    earlier_lost: tuple[DeliveryLogEntry, ...] = ()

    @property
    def is_healthy(self) -> bool:
        """Whether everything was delivered on time."""
        return not (self.late or self.missed or self.failed or self.waiting)


@dataclass(frozen=True, slots=True, kw_only=True)
class PersonRef:
    """A person, identified by Slack id or else by a description of their role."""

    user_id: str | None = None
    description: str = ""
    expires_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaderStatus:
    """The part of the status that only the chair and secretariat see.

    ``proposals`` are the names of clusters proposed by newcomers.
    """

    delivery: DeliveryStats
    without_cluster: tuple[PersonRef, ...] = ()
    leaving: tuple[PersonRef, ...] = ()
    proposals: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupStatus:
    """A group's status on one day.

    ``without_contributions`` lists the clusters that have not contributed. ``networks``
    counts the active networks, and ``due_for_contact`` lists those without recent
    contact. ``leaders`` is None if the reader may not see it.
    """

    sig: Sig
    today: date
    meeting: Meeting | None
    practices: tuple[PracticeState, ...]
    actions: ActionCounts
    edition: LastEdition | None
    missing: tuple[Gap, ...]
    clusters: tuple[Cluster, ...]
    without_contributions: tuple[Cluster, ...]
    networks: int
    due_for_contact: tuple[Network, ...]
    leaders: LeaderStatus | None = None

    @property
    def is_archived(self) -> bool:
        """Whether the group's channel is unusable."""
        return self.sig.state is SigState.ARCHIVED

    @property
    def by_status(self) -> tuple[tuple[PracticeStatus, int], ...]:
        """The number of practices in each status, in display order."""
        statuses = [practice.status for practice in self.practices]
        return tuple(
            (status, statuses.count(status)) for status in _ORDER if status in statuses
        )

    @property
    def waiting(self) -> tuple[str, ...]:
        """The practices awaiting review, such as ``P-7``, oldest first."""
        return tuple(
            label(RecordKind.PRACTICE, practice.number)
            for practice in self.practices
            if practice.status in IN_REVIEW
        )


_ORDER = (
    PracticeStatus.PUBLISHED,
    PracticeStatus.ACCEPTED,
    PracticeStatus.SUBMITTED,
    PracticeStatus.UNDER_REVIEW,
    PracticeStatus.CHANGES_REQUESTED,
    PracticeStatus.IDEA,
    PracticeStatus.REJECTED,
    PracticeStatus.SUPERSEDED,
    PracticeStatus.WITHDRAWN,
)


def next_meeting(meetings: Iterable[Meeting], now: datetime) -> Meeting | None:
    """Return the meeting in progress, or else the next one."""
    upcoming = (m for m in meetings if m.status in _NOT_OVER and m.ends_at > now)
    return min(upcoming, key=lambda m: (m.starts_at, m.number), default=None)


def active_clusters(clusters: Iterable[Cluster]) -> tuple[Cluster, ...]:
    """Return the active clusters, sorted by name."""
    current = (c for c in clusters if c.status is OrganisationStatus.ACTIVE)
    return tuple(sorted(current, key=lambda c: (c.name.casefold(), c.id)))


def without_contributions(
    clusters: Iterable[Cluster],
    practices: Iterable[PracticeState],
    *,
    heirs: Mapping[int, Collection[int]],
) -> tuple[Cluster, ...]:
    """Return the active clusters that have not contributed a practice.

    A cluster's contributions also count for its successors; ``heirs`` maps cluster ids
    to their successors' ids.
    """
    contributed = (p for p in practices if p.status not in _NO_CONTRIBUTION)
    contributors = {p.cluster_id for p in contributed if p.cluster_id is not None}
    credited = transitive_closure(contributors, lambda key: heirs.get(key, ()))
    return tuple(c for c in active_clusters(clusters) if c.id not in credited)


def reportable_gaps(
    gaps: Iterable[Gap], *, practices: int, themes: int
) -> tuple[Gap, ...]:
    """Omit the empty themes while a group has too few practices to cover them all."""
    is_early = practices < themes
    return tuple(g for g in gaps if not (is_early and g.kind is GapKind.THEME_EMPTY))


def active_networks(networks: Iterable[Network], today: date) -> tuple[Network, ...]:
    """Return the networks that have not ended."""
    return tuple(network for network in networks if not is_ended(network, today))


def due_for_contact(networks: Iterable[Network], today: date) -> tuple[Network, ...]:
    """Return the active networks not contacted for 90 days, longest first."""
    overdue = (network for network in networks if needs_contact(network, today))
    return tuple(sorted(overdue, key=lambda n: n.last_contact_on or date.min))


def expires_soon(expires_on: date | None, today: date) -> bool:
    """Return whether access is still valid but expires within a month."""
    return expires_on is not None and today <= expires_on <= today + _ENDS_SOON
