"""Look up the meetings that a caller may see, and the clusters that have a vote."""

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from typing import TypeVar

from bot.domain import meetings
from bot.domain.clusters import Cluster, OrganisationStatus
from bot.domain.errors import NotAllowedError, NotFoundError
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.meetings.recurrence import Series
from bot.domain.members import Member, asked_in_private
from bot.domain.outbox import Message
from bot.domain.quorum import Count, counted
from bot.domain.references import Kind, label, parse
from bot.domain.successions import Lineage
from bot.services.work import Asked, Told, Work, named, tells
from storage import meetings as rows
from storage import proposals
from storage.meetings import series as series_rows
from storage.queries import only
from storage.successions.loading import lineage

T = TypeVar("T")
COMING = meetings.COMING
_NEXT = {"", "next"}
_NO_CLUSTER = (
    "You don't represent a cluster, so you can't vote. The chair can add you to one "
    "with /sig members."
)


def asked(work: Asked, text: str) -> Meeting:
    """Return the meeting named in the text, or else the current or next one.

    Raises:
        InvalidInputError: The text is not a meeting reference.
        NotFoundError: There is no such meeting, or the caller is not invited.
    """
    if text.strip().lower() in _NEXT:
        return _coming(work)
    return numbered(work, parse(text, Kind.MEETING))


def numbered(work: Asked, number: int) -> Meeting:
    """Return a meeting by its number.

    Raises:
        NotFoundError: There is no such meeting, or the caller is not invited.
    """
    return _attended(work, rows.find(work.session, work.sig.id, number), number)


def with_id(work: Asked, meeting_id: int, *, missing: str) -> Meeting:
    """Return a meeting by its id, or raise with the message ``missing``."""
    meeting = only(rows.all_meetings(work.session, work.sig.id, id=meeting_id), missing)
    return _attended(work, meeting, meeting.number)


def invited(work: Asked) -> list[Meeting]:
    """Return the meetings of the group that the caller may attend."""
    all_meetings = rows.all_meetings(work.session, work.sig.id)
    return [each for each in all_meetings if work.caller.actor.may_attend(each.number)]


def series_of(work: Work, meeting: Meeting) -> Series | None:
    """Return the series that a meeting belongs to."""
    return series_rows.find(work.session, work.sig.id, id=meeting.series_id or 0)


@dataclass(frozen=True, slots=True)
class Seats:
    """A group's clusters for voting purposes. Merged clusters share one vote."""

    clusters: tuple[Cluster, ...]
    lineage: Lineage
    unconfirmed: Collection[int] = ()

    @property
    def active(self) -> list[str]:
        """The keys of the active clusters."""
        return [e.key for e in self.clusters if e.status is OrganisationStatus.ACTIVE]

    @property
    def voting(self) -> list[str]:
        """The active clusters, except those that the chair has yet to confirm."""
        waiting = {each.key for each in self.clusters if each.id in self.unconfirmed}
        return [key for key in self.active if key not in waiting]

    def key_of(self, cluster_id: int | None) -> str:
        """Return a cluster's key, or an empty string."""
        return next((each.key for each in self.clusters if each.id == cluster_id), "")

    @property
    def names(self) -> dict[str, str]:
        """Each cluster's current name, by key."""
        return {each.key: self.lineage.name(each.key) for each in self.clusters}

    def voice_of(self, cluster_id: int | None) -> str | None:
        """Return the key of the cluster that now votes for this one."""
        return self.lineage.voice(self.key_of(cluster_id))

    def to_ask(
        self, silent: Collection[str], members: Iterable[Member]
    ) -> list[Member]:
        """Return the reachable representative of each of these clusters."""
        return [
            each
            for cluster_id, each in asked_in_private(members).items()
            if self.voice_of(cluster_id) in silent
        ]


def seats_of(work: Work) -> Seats:
    """Return a group's clusters with their merger history."""
    session, sig_id = work.session, work.sig.id
    unconfirmed = proposals.without_vote(session, sig_id)
    return Seats(work.clusters(), lineage(session, sig_id), unconfirmed)


def cluster_of(work: Asked) -> Cluster:
    """Return the cluster that the caller currently represents."""
    seats = seats_of(work)
    voice = seats.voice_of(work.caller.actor.cluster_id)
    for each in seats.clusters:
        if each.key == voice and each.status is OrganisationStatus.ACTIVE:
            return each
    raise NotAllowedError(_NO_CLUSTER)


def voting_cluster_of(work: Asked) -> Cluster:
    """Return the caller's cluster, if it has a vote."""
    cluster = cluster_of(work)
    if cluster.key not in seats_of(work).voting:
        raise NotAllowedError("Your cluster can vote once the chair has confirmed it.")
    return cluster


def count_of(work: Work, keys: Iterable[str]) -> Count:
    """Count these clusters against the quorum."""
    seats, percent = seats_of(work), work.sig.quorum_percent
    waiting = set(seats.active) - set(seats.voting)
    keys = [key for key in keys if key not in waiting]
    return counted(keys, clusters=seats.voting, lineage=seats.lineage, percent=percent)


def told(find: Callable[[Work, Meeting, Message], T | None]) -> Told[T]:
    """Decorate a message loader so that it receives its meeting, if that exists."""

    def run(work: Work, message: Message) -> T | None:
        found = rows.all_meetings(work.session, work.sig.id, id=message.object_id)
        return find(work, found[0], message) if found else None

    return tells(named(run, find))


def _coming(work: Asked) -> Meeting:
    """Return the meeting in progress, or else the next one."""
    mine = invited(work)
    running = [each for each in mine if each.status is MeetingStatus.IN_PROGRESS]
    ahead = [each for each in mine if each.is_coming and each.ends_at > work.now]
    chosen = running or ahead
    if not chosen:
        raise NotFoundError(
            "No meeting is scheduled. The chair can add one with /meeting schedule."
        )
    return min(chosen, key=lambda each: (each.starts_at, each.number))


def _attended(work: Asked, found: Meeting | None, number: int) -> Meeting:
    if found is None or not work.caller.actor.may_attend(number):
        raise NotFoundError(
            f"I can't find a meeting {label(Kind.MEETING, number)} that you're "
            "invited to. Use /meeting list to see your meetings."
        )
    return found
