"""Meetings with their agenda, attendance by cluster, and decisions."""

from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from enum import StrEnum
from typing import Annotated

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.records import (
    KEY,
    PARTY,
    SLUG,
    Day,
    EnumField,
    Flag,
    FormOptions,
    IntegerField,
    JsonKey,
    LabelledEnum,
    LongText,
    NestedRecord,
    NestedRecords,
    Numbered,
    PatternText,
    ReferenceField,
    ReferenceList,
    ShortText,
    TextList,
    Timestamp,
    UrlField,
    WallTime,
    Zone,
)
from bot.domain.common.references import RecordKind, label

ITEM_TITLE_LIMIT = 120
_DAY = 24 * 60  # minutes
_VOTES = IntegerField(0, 1000)
_UID = PatternText(
    r"[!-~]{1,255}", "Use up to 255 letters, digits and symbols, without spaces."
)


class MeetingStatus(StrEnum):
    """The status of a meeting."""

    PLANNED = "planned"
    SCHEDULED = "scheduled"
    IN_PROGRESS = "in_progress"
    HELD = "held"
    CANCELLED = "cancelled"


class CancellationReason(StrEnum):
    """A reason that the bot stores in place of a typed one; its value never changes."""

    NOT_HELD = "It did not take place."
    ADDED_BY_MISTAKE = "It was added by mistake."


# The statuses of a meeting that has not started or been cancelled.
UPCOMING = frozenset({MeetingStatus.PLANNED, MeetingStatus.SCHEDULED})


class MinutesStatus(StrEnum):
    """The status of a meeting's minutes."""

    NONE = "none"
    DRAFT = "draft"
    CIRCULATED = "circulated"
    APPROVED = "approved"


class AgendaState(LabelledEnum):
    """The state of an agenda item. Its label completes "it is ..."."""

    PROPOSED = "proposed", "proposed"
    ACCEPTED = "accepted", "on the agenda"
    DONE = "done", "done"
    DEFERRED = "deferred", "deferred to the next meeting"
    WITHDRAWN = "withdrawn", "withdrawn"


class Rsvp(StrEnum):
    """A reply to a meeting invitation."""

    YES = "yes"
    MAYBE = "maybe"
    NO = "no"
    REPRESENTED = "represented"


class DecisionStatus(StrEnum):
    """The status of a decision. Superseded is derived from its successor's link."""

    PROPOSED = "proposed"
    ADOPTED = "adopted"
    REJECTED = "rejected"
    SUPERSEDED = "superseded"


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaItem:
    """An agenda item. ``presenter`` is a person or cluster key.

    ``practice`` is a practice number and ``network`` a network's short name.
    ``proposed_by`` is a person id, and ``carried_from_id`` is the unfinished item that
    this one continues.
    """

    id: int = 0
    position: Annotated[int, IntegerField(1, 1000), FormOptions("place", first=True)]
    kind: Annotated[str, SLUG, FormOptions(says="{}")]
    title: Annotated[str, ShortText(ITEM_TITLE_LIMIT), FormOptions(first=True)]
    minutes: Annotated[int, IntegerField(0, _DAY), FormOptions(first=True)]
    presenter: Annotated[
        str | None, PARTY, FormOptions("person", first=True), FormOptions("cluster")
    ] = None
    practice: Annotated[
        int | None, ReferenceField(RecordKind.PRACTICE), FormOptions()
    ] = None
    network: Annotated[str | None, ReferenceField("network"), FormOptions()] = None
    state: Annotated[AgendaState, EnumField(AgendaState), FormOptions(first=True)] = (
        AgendaState.ACCEPTED
    )
    proposed_by: int | None = None
    carried_from_id: int | None = None
    version: int = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Votes:
    """Vote totals, with one vote per cluster."""

    in_favour: Annotated[int, _VOTES, JsonKey("for_")]
    against: Annotated[int, _VOTES]
    abstain: Annotated[int, _VOTES]


@dataclass(frozen=True, slots=True, kw_only=True)
class Decision:
    """A group decision. ``supersedes`` is another decision's number.

    ``due_at`` is the deadline of a written procedure. ``decided_on`` is in the group's
    time zone. ``quorum_met`` is None if the quorum was not checked. One that
    ``is_from_notes`` is stored as a consensus, but its method is unknown.
    """

    id: int = 0
    number: Annotated[int, Numbered(RecordKind.DECISION)]
    key: Annotated[str | None, KEY, JsonKey("id")] = None
    text: Annotated[str, LongText(2000), FormOptions(first=True)]
    kind: Annotated[str, SLUG, FormOptions(first=True)]
    status: Annotated[DecisionStatus, EnumField(DecisionStatus)]
    votes: Annotated[Votes | None, NestedRecord(Votes)] = None
    supersedes: Annotated[
        int | None,
        ReferenceField(RecordKind.DECISION),
        FormOptions(says="supersedes {}"),
    ] = None
    dissent: Annotated[str, LongText(2000), FormOptions()] = ""
    decided_on: Annotated[date | None, Day()] = None
    due_at: Annotated[
        datetime | None, Timestamp(), FormOptions("ends_on", says="voting deadline: {}")
    ] = None
    quorum_met: Annotated[bool | None, Flag()] = None
    agenda_item_id: Annotated[
        int | None, FormOptions("item", says="agenda item: {}")
    ] = None
    author_id: int | None = None
    is_from_notes: bool = False
    version: int = 1

    @property
    def ref(self) -> str:
        """The reference, for example ``D-5``."""
        return label(RecordKind.DECISION, self.number)


@dataclass(frozen=True, slots=True, kw_only=True)
class Attendance:
    """Attendance as cluster keys, plus the person keys of invited guests."""

    present: Annotated[tuple[str, ...], ReferenceList("cluster")] = ()
    apologies: Annotated[tuple[str, ...], ReferenceList("cluster")] = ()
    absent: Annotated[tuple[str, ...], ReferenceList("cluster")] = ()
    external_present: Annotated[tuple[str, ...], ReferenceList("person")] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Meeting:
    """A meeting. Local time and IANA zone are authoritative; UTC is derived.

    ``occurs_on`` is its original date in the series, even after rescheduling (RFC
    5545's RECURRENCE-ID). ``uid`` and ``sequence`` belong to its calendar event; a
    missing ``uid`` is derived. ``join_url`` is an https URL. ``guests`` are free-text
    names of attendees from outside the group. ``minutes_waived`` means that no minutes
    are needed.
    """

    id: int = 0
    number: Annotated[int, Numbered(RecordKind.MEETING)]
    key: Annotated[str | None, KEY, JsonKey("id")] = None
    title: Annotated[str, ShortText(150), FormOptions(first=True)]
    starts_local: Annotated[
        datetime,
        WallTime(),
        FormOptions("day", first=True),
        FormOptions("time", first=True),
    ]
    zone: Annotated[str, Zone(), JsonKey("tz"), FormOptions(again=True, says="{} time")]
    starts_at: Annotated[datetime, Timestamp(), JsonKey("starts_utc")]
    duration_minutes: Annotated[
        int,
        IntegerField(1, _DAY),
        JsonKey("duration_min"),
        FormOptions("duration", again=True, says="{} minutes"),
    ]
    mode: Annotated[str, SLUG, FormOptions(again=True, says="{}")]
    status: Annotated[MeetingStatus, EnumField(MeetingStatus)]
    minutes_status: Annotated[MinutesStatus, EnumField(MinutesStatus)]
    agenda: Annotated[tuple[AgendaItem, ...], NestedRecords(AgendaItem)] = ()
    decisions: Annotated[tuple[Decision, ...], NestedRecords(Decision)] = ()
    attendance: Annotated[Attendance, NestedRecord(Attendance)] = field(
        default_factory=Attendance
    )
    note: Annotated[str | None, LongText(1000)] = None
    moved_from: Annotated[date | None, Day()] = None
    series_id: int | None = None
    occurs_on: Annotated[date | None, Day()] = None
    uid: Annotated[str | None, _UID] = None
    sequence: Annotated[int, IntegerField()] = 0
    join_url: Annotated[str, UrlField(), FormOptions(first=True, again=True)] = ""
    place: Annotated[str, ShortText(200), FormOptions(again=True, says="{}")] = ""
    cancelled_reason: Annotated[str, ShortText(300)] = ""
    began_at: Annotated[datetime | None, Timestamp()] = None
    ended_at: Annotated[datetime | None, Timestamp()] = None
    guests: Annotated[tuple[str, ...], TextList(120)] = ()
    thread_channel_id: str | None = None
    thread_ts: str | None = None
    minutes_waived: bool = False
    version: int = 1

    @property
    def ends_at(self) -> datetime:
        """When it ends, in UTC."""
        return self.starts_at + timedelta(minutes=self.duration_minutes)

    @property
    def is_upcoming(self) -> bool:
        """Whether it has been neither started nor cancelled."""
        return self.status in UPCOMING

    @property
    def is_cancelled(self) -> bool:
        return self.status is MeetingStatus.CANCELLED

    @property
    def is_assumed_held(self) -> bool:
        """Whether it counts as held only because its time has passed."""
        is_untouched = self.minutes_status is MinutesStatus.NONE and not self.decisions
        is_automatic = self.began_at is None and self.ended_at == self.ends_at
        return self.status is MeetingStatus.HELD and is_automatic and is_untouched

    def at(self, now: datetime) -> Meeting:
        """Return a copy with the status implied by the clock, if no one started it."""
        if not self.is_upcoming or now < self.starts_at:
            return self
        if now < self.ends_at:
            return replace(self, status=MeetingStatus.IN_PROGRESS)
        return replace(self, status=MeetingStatus.HELD, ended_at=self.ends_at)

    def is_marked_not_held(self, now: datetime) -> bool:
        """Whether it was cancelled in hindsight, without an announcement."""
        # Only a past meeting can be marked: for a future one, someone typed the words.
        is_past = self.starts_at <= now
        return is_past and self.cancelled_reason == CancellationReason.NOT_HELD

    def took_place(self, now: datetime) -> bool:
        """Whether it is over and was not cancelled."""
        return self.at(now).status is MeetingStatus.HELD

    @property
    def ref(self) -> str:
        """The reference, for example ``M-4``."""
        return label(RecordKind.MEETING, self.number)


STARTED = {MeetingStatus.IN_PROGRESS, MeetingStatus.HELD}


def require_agenda_item(meeting: Meeting | None, item_id: int | None) -> None:
    """Check that an optional agenda item belongs to the meeting.

    Raises:
        InvalidInputError: The meeting has no such item.
    """
    item_ids = {item.id for item in meeting.agenda} if meeting else set()
    if item_id is not None and item_id not in item_ids:
        message = "This item is no longer on the agenda. Please select another."
        raise InvalidInputError({"item": message})


class MeetingFormat(LabelledEnum):
    """The format of a meeting."""

    ONLINE = "online", "Online"
    PLACE = "in_person", "In person"
    HYBRID = "hybrid", "Hybrid"
