"""Meetings with their agenda, attendance by cluster, and decisions."""

from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from enum import StrEnum
from typing import Annotated

from bot.domain.records import (
    KEY,
    PARTY,
    SLUG,
    Address,
    Asks,
    Choice,
    Code,
    Count,
    Day,
    Flag,
    Line,
    Lines,
    Moment,
    Named,
    Numbered,
    Record,
    Records,
    Refers,
    RefersAll,
    WallTime,
    Worded,
    Words,
    Zone,
)
from bot.domain.references import Kind, label

_DAY = 24 * 60  # minutes
_VOTES = Count(0, 1000)
_UID = Code(r"[!-~]{1,255}", "Use up to 255 letters, digits and signs, no spaces.")


class MeetingStatus(StrEnum):
    """Where a meeting stands."""

    PLANNED = "planned"
    SCHEDULED = "scheduled"
    IN_PROGRESS = "in_progress"
    HELD = "held"
    CANCELLED = "cancelled"


# Those of a meeting that has not begun, and is not called off.
COMING = frozenset({MeetingStatus.PLANNED, MeetingStatus.SCHEDULED})


class MinutesStatus(StrEnum):
    """Where a meeting's minutes stand."""

    NONE = "none"
    DRAFT = "draft"
    CIRCULATED = "circulated"
    APPROVED = "approved"


class AgendaState(Worded):
    """What became of a point of an agenda; its word completes "it is ..."."""

    PROPOSED = "proposed", "only proposed so far"
    ACCEPTED = "accepted", "on the agenda"
    DONE = "done", "done"
    DEFERRED = "deferred", "put off to the next meeting"
    WITHDRAWN = "withdrawn", "withdrawn"


class Rsvp(StrEnum):
    """What a person answers to an invitation."""

    YES = "yes"
    MAYBE = "maybe"
    NO = "no"
    REPRESENTED = "represented"


class DecisionStatus(StrEnum):
    """Where a decision stands; superseded is derived from the link to it."""

    PROPOSED = "proposed"
    ADOPTED = "adopted"
    REJECTED = "rejected"
    SUPERSEDED = "superseded"


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaItem:
    """One point of an agenda; ``presenter`` is a person's or cluster's key.

    ``practice`` is a practice's number, ``network`` a network's short name;
    ``proposed_by`` is the id of a person, ``carried_from_id`` the item that was not
    finished before.
    """

    id: int = 0
    position: Annotated[int, Count(1, 1000), Asks("place", first=True)]
    kind: Annotated[str, SLUG, Asks(says="{}")]
    title: Annotated[str, Line(120), Asks(first=True)]
    minutes: Annotated[int, Count(0, _DAY), Asks(first=True)]
    presenter: Annotated[
        str | None, PARTY, Asks("person", first=True), Asks("cluster")
    ] = None
    practice: Annotated[int | None, Refers(Kind.PRACTICE), Asks()] = None
    network: Annotated[str | None, Refers("network"), Asks()] = None
    state: Annotated[AgendaState, Choice(AgendaState), Asks(first=True)] = (
        AgendaState.ACCEPTED
    )
    proposed_by: int | None = None
    carried_from_id: int | None = None
    version: int = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Votes:
    """Votes by cluster, one each."""

    in_favour: Annotated[int, _VOTES, Named("for_")]
    against: Annotated[int, _VOTES]
    abstain: Annotated[int, _VOTES]


@dataclass(frozen=True, slots=True, kw_only=True)
class Decision:
    """What the group decided; ``supersedes`` is another decision's number.

    ``due_at`` is when a written procedure ends; ``decided_on`` a date of the group's
    home zone; ``quorum_met`` is None where no quorum was counted.
    """

    id: int = 0
    number: Annotated[int, Numbered(Kind.DECISION)]
    key: Annotated[str | None, KEY, Named("id")] = None
    text: Annotated[str, Words(2000), Asks(first=True)]
    kind: Annotated[str, SLUG, Asks(first=True)]
    status: Annotated[DecisionStatus, Choice(DecisionStatus)]
    votes: Annotated[Votes | None, Record(Votes)] = None
    supersedes: Annotated[
        int | None, Refers(Kind.DECISION), Asks(says="in the place of {}")
    ] = None
    dissent: Annotated[str, Words(2000), Asks()] = ""
    decided_on: Annotated[date | None, Day()] = None
    due_at: Annotated[datetime | None, Moment(), Asks("ends_on")] = None
    quorum_met: Annotated[bool | None, Flag()] = None
    agenda_item_id: Annotated[int | None, Asks("item", says="about: {}")] = None
    author_id: int | None = None
    version: int = 1

    @property
    def ref(self) -> str:
        """The name people say, for example ``D-5``."""
        return label(Kind.DECISION, self.number)


@dataclass(frozen=True, slots=True, kw_only=True)
class Attendance:
    """Who was there: cluster keys, and keys of external persons."""

    present: Annotated[tuple[str, ...], RefersAll("cluster")] = ()
    apologies: Annotated[tuple[str, ...], RefersAll("cluster")] = ()
    absent: Annotated[tuple[str, ...], RefersAll("cluster")] = ()
    external_present: Annotated[tuple[str, ...], RefersAll("person")] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Meeting:
    """A meeting; local wall time and IANA zone are the truth, UTC is derived.

    ``occurs_on`` is the day on which its series put it, also after it was moved
    (RFC 5545's RECURRENCE-ID); ``uid`` and ``sequence`` are those of its invitation,
    a None ``uid`` is made from the number. ``join_url`` is an https address;
    ``guests`` are those present whom the group does not know, in the chair's words.
    ``minutes_waived``: somebody said that it needs no minutes.
    """

    id: int = 0
    number: Annotated[int, Numbered(Kind.MEETING)]
    key: Annotated[str | None, KEY, Named("id")] = None
    title: Annotated[str, Line(150), Asks(first=True)]
    starts_local: Annotated[
        datetime, WallTime(), Asks("day", first=True), Asks("time", first=True)
    ]
    zone: Annotated[str, Zone(), Named("tz"), Asks(again=True, says="{} time")]
    starts_at: Annotated[datetime, Moment(), Named("starts_utc")]
    duration_minutes: Annotated[
        int,
        Count(1, _DAY),
        Named("duration_min"),
        Asks("duration", again=True, says="{} minutes"),
    ]
    mode: Annotated[str, SLUG, Asks(again=True, says="{}")]
    status: Annotated[MeetingStatus, Choice(MeetingStatus)]
    minutes_status: Annotated[MinutesStatus, Choice(MinutesStatus)]
    agenda: Annotated[tuple[AgendaItem, ...], Records(AgendaItem)] = ()
    decisions: Annotated[tuple[Decision, ...], Records(Decision)] = ()
    attendance: Annotated[Attendance, Record(Attendance)] = field(
        default_factory=Attendance
    )
    note: Annotated[str | None, Words(1000)] = None
    moved_from: Annotated[date | None, Day()] = None
    series_id: int | None = None
    occurs_on: Annotated[date | None, Day()] = None
    uid: Annotated[str | None, _UID] = None
    sequence: Annotated[int, Count()] = 0
    join_url: Annotated[str, Address(), Asks(first=True, again=True)] = ""
    place: Annotated[str, Line(200), Asks(again=True, says="{}")] = ""
    cancelled_reason: Annotated[str, Line(300)] = ""
    began_at: Annotated[datetime | None, Moment()] = None
    ended_at: Annotated[datetime | None, Moment()] = None
    guests: Annotated[tuple[str, ...], Lines(120)] = ()
    thread_channel_id: str | None = None
    thread_ts: str | None = None
    minutes_waived: bool = False
    version: int = 1

    @property
    def ends_at(self) -> datetime:
        """When it ends, in UTC."""
        return self.starts_at + timedelta(minutes=self.duration_minutes)

    @property
    def is_coming(self) -> bool:
        """Whether nobody has begun it or called it off."""
        return self.status in COMING

    @property
    def is_cancelled(self) -> bool:
        """Whether it was called off."""
        return self.status is MeetingStatus.CANCELLED

    @property
    def is_assumed_held(self) -> bool:
        """Whether it counts as held only because its time has passed."""
        is_untouched = self.minutes_status is MinutesStatus.NONE and not self.decisions
        is_automatic = self.began_at is None and self.ended_at == self.ends_at
        return self.status is MeetingStatus.HELD and is_automatic and is_untouched

    def at(self, now: datetime) -> "Meeting":
        """Return it with the status it has by the clock, if nobody started it."""
        if not self.is_coming or now < self.starts_at:
            return self
        if now < self.ends_at:
            return replace(self, status=MeetingStatus.IN_PROGRESS)
        return replace(self, status=MeetingStatus.HELD, ended_at=self.ends_at)

    def took_place(self, now: datetime) -> bool:
        """Whether it is over and was not cancelled."""
        return self.at(now).status is MeetingStatus.HELD

    @property
    def ref(self) -> str:
        """The name people say, for example ``M-4``."""
        return label(Kind.MEETING, self.number)
