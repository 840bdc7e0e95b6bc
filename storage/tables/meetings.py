"""Tables of meetings, minutes, decisions, series, polls and calendar feeds."""

from datetime import date, datetime, time

import sqlalchemy as sa
from pydantic import NaiveDatetime
from sqlmodel import Field

from bot.domain.common.personal_data.privacy import DataPurpose, RetentionCategory
from bot.domain.meetings import (
    AgendaState,
    DecisionStatus,
    MeetingStatus,
    MinutesStatus,
    Rsvp,
)
from bot.domain.meetings.recurrence import Cadence, OnHoliday
from bot.domain.polls import PollAnswer, PollState
from storage.tables.columns import (
    Json,
    OfGroup,
    Table,
    Versioned,
    WithId,
    added_flag,
    choice,
    json_field,
    optional_fk,
    parent_fk,
)
from storage.tables.personal import (
    Author,
    Mentioned,
    RetentionPolicy,
    Secret,
    SystemText,
    UserText,
)


class MeetingRow(Table, OfGroup, Versioned, table=True):
    """A meeting; ``starts_at`` is derived from ``starts_local`` and ``zone``.

    ``occurs_on`` is its original day in the series, even after rescheduling (RFC 5545's
    RECURRENCE-ID); ``uid`` and ``sequence`` are those of its invitation.
    ``thread_channel_id`` and ``thread_ts`` identify its thread for notes.
    """

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS)
    __table_args__ = (
        sa.UniqueConstraint("sig_id", "number"),
        sa.UniqueConstraint("sig_id", "key"),
        sa.UniqueConstraint("series_id", "occurs_on"),
    )

    number: int
    key: SystemText[str | None] = None
    title: UserText[str]
    starts_local: NaiveDatetime
    zone: SystemText[str]
    starts_at: datetime = Field(index=True)
    duration_minutes: int
    mode: SystemText[str]
    status: MeetingStatus = choice(MeetingStatus, "status")
    minutes_status: MinutesStatus = choice(MinutesStatus, "minutes_status")
    note: UserText[str | None] = None
    moved_from: date | None = None
    series_id: int | None = optional_fk("meeting_series.id")
    occurs_on: date | None = None
    uid: SystemText[str | None] = None
    sequence: int = 0
    join_url: UserText[str] = ""
    place: UserText[str] = ""
    cancelled_reason: UserText[str] = ""
    began_at: datetime | None = None
    ended_at: datetime | None = None
    guests: UserText[list[str]] = json_field(default=())
    thread_channel_id: SystemText[str | None] = None
    thread_ts: SystemText[str | None] = None
    minutes_waived: bool = added_flag(default=False)
    extra: UserText[Json | None] = json_field()


class AgendaItemRow(Table, WithId, Versioned, table=True):
    """An agenda item; ``carried_from_id`` is the unfinished item that it continues."""

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "agenda points")

    meeting_id: int = parent_fk("meeting.id", index=True)
    position: int
    kind: SystemText[str]
    title: UserText[str]
    minutes: int
    presenter_person_id: Mentioned = optional_fk("person.id")
    presenter_cluster_id: int | None = optional_fk("cluster.id")
    practice_id: int | None = optional_fk("practice.id")
    network_id: int | None = optional_fk("network.id")
    state: AgendaState = choice(AgendaState, "state", default=AgendaState.ACCEPTED)
    proposed_by: Author = optional_fk("person.id")
    carried_from_id: int | None = optional_fk("agenda_item.id")


class AttendanceRow(Table, WithId, table=True):
    """Whether a cluster or a guest attended, sent apologies or was absent."""

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "attendance as a guest")
    __table_args__ = (
        sa.UniqueConstraint("meeting_id", "cluster_id"),
        sa.UniqueConstraint("meeting_id", "person_id"),
        sa.CheckConstraint("state IN ('present', 'apologies', 'absent')", name="state"),
    )

    meeting_id: int = parent_fk("meeting.id")
    cluster_id: int | None = parent_fk("cluster.id", default=None)
    person_id: int | None = parent_fk("person.id", default=None)
    state: SystemText[str]
    position: int


class RsvpRow(Table, table=True):
    """A person's reply to an invitation, as opposed to their attendance.

    ``represented_by`` names their substitute, in free text.
    """

    __kept__ = RetentionPolicy(
        DataPurpose.MEETINGS,
        "answers to invitations",
        RetentionCategory.ANSWERS,
        "meeting_id IN (SELECT id FROM meeting WHERE starts_at < :before)",
    )

    meeting_id: int = parent_fk("meeting.id", primary_key=True)
    person_id: int = parent_fk("person.id", primary_key=True, index=True)
    cluster_id: int | None = optional_fk("cluster.id")
    answer: Rsvp = choice(Rsvp, "answer")
    represented_by: UserText[str] = ""


class MeetingNoteRow(Table, WithId, Versioned, table=True):
    """A note taken in a meeting; ``source`` is its idempotency key."""

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "notes and minutes")

    meeting_id: int = parent_fk("meeting.id", index=True)
    agenda_item_id: int | None = optional_fk("agenda_item.id")
    position: int
    text: UserText[str]
    author_id: Author = optional_fk("person.id")
    source: SystemText[str | None] = Field(default=None, unique=True)


class MinutesRow(Table, WithId, table=True):
    """A version of a meeting's minutes. Its text never changes.

    ``takes_in`` holds the highest ids of the notes, decisions and actions that it
    covers. ``notes_import`` is set if it was made from notes: what they said, and the
    attendance before and after.
    """

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "notes and minutes")
    __table_args__ = (sa.UniqueConstraint("meeting_id", "revision"),)

    meeting_id: int = parent_fk("meeting.id")
    revision: int
    body: UserText[str]
    sha256: SystemText[str]
    author_id: Author = optional_fk("person.id")
    reason: UserText[str] = ""
    takes_in: SystemText[Json] = json_field(default={})
    withdrawn_at: datetime | None = None
    withdrawn_reason: UserText[str | None] = None
    notes_import: UserText[Json | None] = json_field()


class MinutesAnswerRow(Table, WithId, table=True):
    """A response to circulated minutes: a correction or, without text, agreement."""

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "notes and minutes")

    meeting_id: int = parent_fk("meeting.id", index=True)
    revision: int
    person_id: Author = optional_fk("person.id")
    text: UserText[str] = ""
    is_settled: bool = False
    source: SystemText[str] = Field(unique=True)


class MinutesApprovalRow(Table, table=True):
    """Which version of the minutes was approved, when, and in which meeting."""

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "notes and minutes")

    meeting_id: int = parent_fk("meeting.id", primary_key=True)
    revision: int
    approved_on: date
    approved_in_id: int | None = optional_fk("meeting.id")
    person_id: Mentioned = optional_fk("person.id")


class DecisionRow(Table, OfGroup, Versioned, table=True):
    """A decision, taken in a meeting or by written procedure.

    ``due_at`` is the end of a written procedure, and ``decided_on`` a date in the
    group's time zone. ``quorum_met`` is None if no quorum was counted.
    """

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "decisions and votes")
    __table_args__ = (
        sa.UniqueConstraint("sig_id", "number"),
        sa.UniqueConstraint("sig_id", "key"),
    )

    meeting_id: int | None = parent_fk("meeting.id", default=None, index=True)
    agenda_item_id: int | None = optional_fk("agenda_item.id")
    position: int
    number: int
    key: SystemText[str | None] = None
    text: UserText[str]
    kind: SystemText[str]
    status: DecisionStatus = choice(DecisionStatus, "status")
    votes_for: int | None = None
    votes_against: int | None = None
    votes_abstain: int | None = None
    supersedes_id: int | None = optional_fk("decision.id")
    dissent: UserText[str] = ""
    decided_on: date | None = None
    due_at: datetime | None = None
    quorum_met: bool | None = None
    author_id: Author = optional_fk("person.id")
    source: SystemText[str | None] = Field(default=None, unique=True)
    extra: UserText[Json | None] = json_field()


class BallotRow(Table, table=True):
    """A cluster's vote on a decision: the latest one cast by any of its people."""

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "decisions and votes")
    __table_args__ = (
        sa.CheckConstraint("choice IN ('for', 'against', 'abstain')", name="choice"),
    )

    decision_id: int = parent_fk("decision.id", primary_key=True)
    cluster_id: int = parent_fk("cluster.id", primary_key=True, index=True)
    choice: SystemText[str]
    person_id: Author = optional_fk("person.id")


class MeetingSeriesRow(Table, WithId, Versioned, table=True):
    """A recurrence rule for meetings, in the local time of one zone.

    ``replaces_id`` is the series that this one continues after a "this and following"
    change, and ``ends_on`` its last day. ``reminder_minutes`` says how long before each
    meeting the channel is reminded; NULL means the defaults.
    """

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS)

    sig_id: int = parent_fk("sig.id", index=True)
    title: UserText[str]
    cadence: Cadence = choice(Cadence, "cadence")
    every: int = 1
    weekday: int | None = None
    nth: int | None = None
    month_day: int | None = None
    starts_on: date
    ends_on: date | None = None
    local_time: time
    zone: SystemText[str]
    duration_minutes: int
    mode: SystemText[str]
    join_url: UserText[str] = ""
    place: UserText[str] = ""
    skip_months: SystemText[list[int]] = json_field(default=())
    holiday_countries: SystemText[list[str]] = json_field(default=())
    on_holiday: OnHoliday = choice(OnHoliday, "on_holiday")
    ahead: int = 3
    reminder_minutes: SystemText[list[int] | None] = json_field()
    replaces_id: int | None = optional_fk("meeting_series.id")
    source: SystemText[str | None] = Field(default=None, unique=True)


class PollRow(Table, OfGroup, Versioned, table=True):
    """A poll to find a date; ``meeting_id`` is the meeting scheduled from it.

    ``source`` is the idempotency key of its form.
    """

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "polls")
    __table_args__ = (sa.UniqueConstraint("sig_id", "number"),)

    number: int
    title: UserText[str]
    zone: SystemText[str]
    duration_minutes: int
    mode: SystemText[str]
    join_url: UserText[str] = ""
    place: UserText[str] = ""
    deadline_at: datetime
    state: PollState = choice(PollState, "state")
    author_id: Author = optional_fk("person.id")
    meeting_id: int | None = optional_fk("meeting.id")
    source: SystemText[str | None] = Field(default=None, unique=True)


class PollSlotRow(Table, WithId, table=True):
    """A time offered by a poll, in the poll's time zone."""

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS)
    __table_args__ = (sa.UniqueConstraint("poll_id", "starts_local"),)

    poll_id: int = parent_fk("poll.id")
    position: int
    starts_local: NaiveDatetime
    starts_at: datetime


class PollAnswerRow(Table, table=True):
    """A person's availability for one of a poll's times."""

    __kept__ = RetentionPolicy(
        DataPurpose.MEETINGS,
        "answers to polls",
        RetentionCategory.ANSWERS,
        "slot_id IN (SELECT id FROM poll_slot WHERE starts_at < :before)",
    )

    slot_id: int = parent_fk("poll_slot.id", primary_key=True)
    person_id: int = parent_fk("person.id", primary_key=True, index=True)
    cluster_id: int | None = optional_fk("cluster.id")
    answer: PollAnswer = choice(PollAnswer, "answer")


class CalendarFeedRow(Table, table=True):
    """The hash of the secret token in a person's calendar link for one group."""

    __kept__ = RetentionPolicy(DataPurpose.RUNNING, "own settings")

    sig_id: int = parent_fk("sig.id", primary_key=True)
    person_id: int = parent_fk("person.id", primary_key=True, index=True)
    token_sha256: Secret[str] = Field(unique=True)
