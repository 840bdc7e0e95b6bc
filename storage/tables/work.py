"""Tables of action items and recommendations."""

from datetime import date, datetime
from typing import Annotated

import sqlalchemy as sa
from sqlmodel import Field

from bot.domain.actions import ActionStatus
from bot.domain.actions.statements import StatementKind
from bot.domain.common.personal_data.privacy import DataPurpose
from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations.rounds import Stance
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
    AuthoredBy,
    Mentioned,
    RetentionPolicy,
    SystemText,
    UserText,
)


class ActionItemRow(Table, OfGroup, Versioned, table=True):
    """An action item, owned by a person, a cluster or no one yet.

    ``source`` is the idempotency key of the message or form that created it.
    """

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "action items")
    __table_args__ = (
        sa.UniqueConstraint("sig_id", "number"),
        sa.UniqueConstraint("sig_id", "key"),
        sa.CheckConstraint(
            "owner_person_id IS NULL OR owner_cluster_id IS NULL", name="owner"
        ),
    )

    number: int
    key: SystemText[str | None] = None
    title: UserText[str]
    owner_person_id: Author = optional_fk("person.id", index=True)
    owner_cluster_id: int | None = optional_fk("cluster.id")
    meeting_id: int | None = optional_fk("meeting.id")
    due_on: date | None = None
    status: ActionStatus = choice(ActionStatus, "status")
    done_on: date | None = None
    priority: SystemText[str]
    note: UserText[str | None] = None
    evidence: UserText[str | None] = None
    detail: UserText[str] = ""
    reason: UserText[str] = ""
    snoozed_until: date | None = None
    decision_id: int | None = optional_fk("decision.id")
    practice_id: int | None = optional_fk("practice.id", index=True)
    section_id: int | None = optional_fk("section.id")
    agenda_item_id: int | None = optional_fk("agenda_item.id")
    permalink: SystemText[str] = ""
    said_by_id: Mentioned = optional_fk("person.id")
    source: SystemText[str | None] = Field(default=None, unique=True)
    recorded_by_id: Annotated[int | None, AuthoredBy(only=("detail",))] = optional_fk(
        "person.id"
    )
    done_by_id: Annotated[int | None, AuthoredBy(only=("note", "evidence"))] = (
        optional_fk("person.id")
    )
    extra: UserText[Json | None] = json_field()


class ActionCarryRow(Table, table=True):
    """An open action that was carried over to a meeting's agenda, or read out there."""

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS)

    action_id: int = parent_fk("action_item.id", primary_key=True)
    meeting_id: int = parent_fk("meeting.id", primary_key=True, index=True)
    read_out: bool = False


class ActionCoOwnerRow(Table, WithId, table=True):
    """A person or cluster that helps with an action item."""

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "help with action items")
    __table_args__ = (
        sa.CheckConstraint(
            "(person_id IS NULL) <> (cluster_id IS NULL)", name="co_owner"
        ),
    )

    action_id: int = parent_fk("action_item.id", index=True)
    person_id: int | None = parent_fk("person.id", default=None)
    cluster_id: int | None = parent_fk("cluster.id", default=None)
    position: int


class StatementRow(Table, WithId, table=True):
    """What a version of the minutes, or a person, said about an action or decision."""

    __kept__ = RetentionPolicy(DataPurpose.MEETINGS, "changes to actions and decisions")

    sig_id: int = parent_fk("sig.id", index=True)
    action_id: int | None = parent_fk("action_item.id", default=None, index=True)
    decision_id: int | None = parent_fk("decision.id", default=None, index=True)
    meeting_id: int | None = parent_fk("meeting.id", default=None, index=True)
    person_id: Annotated[
        int | None,
        AuthoredBy(only=("action_id", "fields", "text", "due_on", "status", "reason")),
    ] = optional_fk("person.id")
    kind: StatementKind = choice(StatementKind, "kind")
    at: datetime
    revision: int
    replaced_by: int | None = None
    is_withdrawn: bool
    fields: SystemText[list[str]] = json_field(default=())
    text: UserText[str]
    owner: SystemText[str | None] = None
    co_owners: SystemText[list[str]] = json_field(default=())
    due_on: date | None = None
    status: ActionStatus = choice(ActionStatus, "status")
    day: date | None = None
    reason: UserText[str]
    row: UserText[str | None] = None
    read_text: UserText[str]
    read_owners: SystemText[list[str]] = json_field(default=())
    read_due: date | None = None
    read_status: ActionStatus | None = choice(ActionStatus, "read_status", default=None)
    owner_text: UserText[str]
    due_text: UserText[str]
    is_partial: bool
    is_added_by_hand: bool


class RecommendationRow(Table, OfGroup, Versioned, table=True):
    """A recommendation of the group.

    ``other_id`` is the one that it was merged into or superseded by, and ``reason``
    says why. ``source`` is the idempotency key of its form.
    """

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "recommendations")
    __table_args__ = (
        sa.UniqueConstraint("sig_id", "number"),
        sa.UniqueConstraint("sig_id", "key"),
    )

    number: int
    key: SystemText[str | None] = None
    title: UserText[str]
    statement: UserText[str]
    rationale: UserText[str]
    addressees: SystemText[list[str]] = json_field(default=())
    horizon: SystemText[str | None] = None
    status: RecommendationStatus = choice(RecommendationStatus, "status")
    decision_id: int | None = optional_fk("decision.id")
    dissent: UserText[str | None] = None
    provenance: UserText[list[Json]] = json_field(default=())
    author_id: Author = optional_fk("person.id")
    author_cluster_id: int | None = optional_fk("cluster.id")
    other_id: int | None = optional_fk("recommendation.id")
    reason: UserText[str] = ""
    has_outdated_replies: bool = added_flag(default=False)
    source: SystemText[str | None] = Field(default=None, unique=True)
    extra: UserText[Json | None] = json_field()


class RecommendationPracticeRow(Table, table=True):
    """Links a recommendation to a practice that supports it."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER)

    recommendation_id: int = parent_fk("recommendation.id", primary_key=True)
    practice_id: int = parent_fk("practice.id", primary_key=True, index=True)
    position: int


class RecommendationThemeRow(Table, table=True):
    """Links a recommendation to a theme."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER)

    recommendation_id: int = parent_fk("recommendation.id", primary_key=True)
    theme_id: int = Field(primary_key=True, foreign_key="theme.id", index=True)
    position: int


class RecommendationRoundRow(Table, table=True):
    """A consultation of the clusters on a recommendation; the latest round counts."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER)

    recommendation_id: int = parent_fk("recommendation.id", primary_key=True)
    number: int = Field(primary_key=True)
    opened_at: datetime
    closes_at: datetime
    ended_at: datetime | None = None


class RecommendationPositionRow(Table, table=True):
    """A cluster's latest response in a round, from any of its people."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "recommendations")

    recommendation_id: int = parent_fk("recommendation.id", primary_key=True)
    number: int = Field(primary_key=True)
    cluster_id: int = parent_fk("cluster.id", primary_key=True, index=True)
    person_id: Author = optional_fk("person.id")
    stance: Stance = choice(Stance, "stance")
    reason: UserText[str] = ""
    is_printed: bool = False
    said_at: datetime
