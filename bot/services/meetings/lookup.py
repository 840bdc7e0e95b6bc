"""Look up the meetings that a caller may see, and the clusters that have a vote."""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass

from bot.domain.common.errors import (
    ErrorMessage,
    NotAllowedError,
    NotFoundError,
    UnconfirmedError,
)
from bot.domain.common.outbox import OutboxMessage
from bot.domain.common.references import RecordKind, label, parse
from bot.domain.group.clusters import Cluster, OrganisationStatus
from bot.domain.group.members import Member, reachable_representatives
from bot.domain.group.successions import Lineage
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.meetings.holidays import places
from bot.domain.meetings.quorum import QuorumCount, count_quorum
from bot.domain.meetings.recurrence import Series
from bot.services.group.unit_of_work import (
    MessageLoader,
    UnitOfWork,
    UserUnitOfWork,
    message_loader,
    named_after,
)
from storage.common.conditions import After
from storage.common.queries import first_or_raise
from storage.group import cluster_proposals as cluster_proposal_rows
from storage.group.successions import lineage
from storage.meetings import records as meeting_rows
from storage.meetings import series as series_rows

_NEXT = {"", "next"}
_NO_CLUSTER = ErrorMessage(
    "You don't represent a cluster, so you can't vote. The chair can add you to one "
    "with /sig members.",
    next_step="/sig members",
)


def resolve_meeting(work: UserUnitOfWork, text: str) -> Meeting:
    """Return the meeting named in the text, or else the current or next one.

    Raises:
        InvalidInputError: The text is not a meeting reference.
        NotFoundError: There is no such meeting, or the caller is not invited.
    """
    if text.strip().lower() in _NEXT:
        return _current_or_next(work)
    return get_by_number(work, parse(text, RecordKind.MEETING))


def get_by_number(work: UserUnitOfWork, number: int) -> Meeting:
    """Return a meeting by its number.

    Raises:
        NotFoundError: There is no such meeting, or the caller is not invited.
    """
    return _require_invited(
        work, meeting_rows.find(work.session, work.sig.id, number), number
    )


def get_by_id(work: UserUnitOfWork, meeting_id: int, *, missing: str) -> Meeting:
    """Return a meeting by its id, or raise with the message ``missing``."""
    meeting = first_or_raise(
        meeting_rows.all_meetings(work.session, work.sig.id, id=meeting_id), missing
    )
    return _require_invited(work, meeting, meeting.number)


def visible_meetings(work: UserUnitOfWork) -> list[Meeting]:
    """Return the meetings of the group that the caller may attend."""
    all_meetings = meeting_rows.all_meetings(work.session, work.sig.id)
    return [m for m in all_meetings if work.caller.actor.may_attend(m.number)]


def upcoming_meetings(work: UnitOfWork) -> list[Meeting]:
    """Return all of the group's meetings that are still to come, soonest first."""
    later = meeting_rows.all_meetings(
        work.session, work.sig.id, starts_at=After(work.now)
    )
    upcoming = [meeting for meeting in later if meeting.is_upcoming]
    return sorted(upcoming, key=lambda meeting: meeting.starts_at)


def series_of(work: UnitOfWork, meeting: Meeting) -> Series | None:
    """Return the series that a meeting belongs to."""
    return series_rows.find(work.session, work.sig.id, id=meeting.series_id or 0)


@dataclass(frozen=True, slots=True)
class VotingClusters:
    """A group's clusters for voting purposes. Merged clusters share one vote."""

    clusters: tuple[Cluster, ...]
    lineage: Lineage
    unconfirmed: Collection[int] = ()

    @property
    def active(self) -> list[str]:
        """The keys of the active clusters."""
        return [c.key for c in self.clusters if c.status is OrganisationStatus.ACTIVE]

    @property
    def voting(self) -> list[str]:
        """The active clusters, except those that the chair has yet to confirm."""
        pending = {c.key for c in self.clusters if c.id in self.unconfirmed}
        return [key for key in self.active if key not in pending]

    def key_of(self, cluster_id: int | None) -> str:
        """Return a cluster's key, or an empty string."""
        return next((c.key for c in self.clusters if c.id == cluster_id), "")

    @property
    def names(self) -> dict[str, str]:
        """Each cluster's current name, by key."""
        return {c.key: self.lineage.name(c.key) for c in self.clusters}

    def voting_key_of(self, cluster_id: int | None) -> str | None:
        """Return the key of the cluster that now votes for this one."""
        return self.lineage.vote_holder(self.key_of(cluster_id))

    def replaced_voters(
        self,
        cluster_id: int,
        voters: Mapping[int, int | None],
        differing: Collection[str],
    ) -> set[int | None]:
        """Return whose votes a cluster's new one replaces, also from before a merger.

        ``differing`` has the keys of the clusters whose vote is not the new one.
        """
        holder = self.voting_key_of(cluster_id)
        earlier = [cluster_id] if cluster_id in voters else voters
        return {
            voters[other]
            for other in earlier
            if self.voting_key_of(other) == holder and self.key_of(other) in differing
        }

    def representatives_of(
        self, keys: Collection[str], members: Iterable[Member]
    ) -> list[Member]:
        """Return the reachable representative of each of these clusters."""
        return [
            member
            for cluster_id, member in reachable_representatives(members).items()
            if self.voting_key_of(cluster_id) in keys
        ]


def seats_of(work: UnitOfWork) -> VotingClusters:
    """Return a group's clusters with their merger history."""
    session = work.session
    sig_id = work.sig.id
    unconfirmed = cluster_proposal_rows.without_vote(session, sig_id)
    return VotingClusters(work.clusters(), lineage(session, sig_id), unconfirmed)


def cluster_of(work: UserUnitOfWork) -> Cluster:
    """Return the cluster that the caller currently represents."""
    seats = seats_of(work)
    voice = seats.voting_key_of(work.caller.actor.cluster_id)
    for cluster in seats.clusters:
        if cluster.key == voice and cluster.status is OrganisationStatus.ACTIVE:
            return cluster
    raise NotAllowedError(_NO_CLUSTER)


def voting_cluster_of(work: UserUnitOfWork) -> Cluster:
    """Return the caller's cluster, if it has a vote."""
    cluster = cluster_of(work)
    if cluster.key not in seats_of(work).voting:
        raise UnconfirmedError("Your cluster can vote once the chair has confirmed it.")
    return cluster


def quorum_count(work: UnitOfWork, keys: Iterable[str]) -> QuorumCount:
    """Count these clusters against the quorum."""
    seats = seats_of(work)
    percent = work.sig.quorum_percent
    pending = set(seats.active) - set(seats.voting)
    keys = [key for key in keys if key not in pending]
    return count_quorum(
        keys, clusters=seats.voting, lineage=seats.lineage, percent=percent
    )


def meeting_loader[T](
    find: Callable[[UnitOfWork, Meeting, OutboxMessage], T | None],
) -> MessageLoader[T]:
    """Decorate a message loader so that it receives its meeting, if that exists."""

    def run(work: UnitOfWork, message: OutboxMessage) -> T | None:
        rows = meeting_rows.all_meetings(
            work.session, work.sig.id, id=message.object_id
        )
        return find(work, rows[0], message) if rows else None

    return message_loader(named_after(run, find))


def _current_or_next(work: UserUnitOfWork) -> Meeting:
    """Return the meeting in progress, or else the next one."""
    visible = visible_meetings(work)
    running = [m for m in visible if m.status is MeetingStatus.IN_PROGRESS]
    ahead = [m for m in visible if m.is_upcoming and m.ends_at > work.now]
    candidates = running or ahead
    if not candidates:
        raise NotFoundError(
            "No meeting is scheduled. The chair can add one with /meeting schedule.",
            next_step="/meeting schedule",
        )
    return min(candidates, key=lambda m: (m.starts_at, m.number))


def _require_invited(
    work: UserUnitOfWork, meeting: Meeting | None, number: int
) -> Meeting:
    if meeting is None or not work.caller.actor.may_attend(number):
        raise NotFoundError(
            f"I can't find a meeting {label(RecordKind.MEETING, number)} that you're "
            "invited to. Use /meeting list to see your meetings.",
            next_step="/meeting list",
        )
    return meeting


def holiday_places(work: UnitOfWork) -> tuple[str, ...]:
    """Return the places whose public holidays the group avoids.

    The countries come from the group's settings or else its clusters. The clusters'
    regional holidays count too.
    """
    clusters = work.active_clusters()
    countries = work.sig.holiday_countries or sorted({c.country for c in clusters})
    return places(countries, (c.nuts for c in clusters))
