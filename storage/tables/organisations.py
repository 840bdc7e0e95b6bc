"""Tables of organisations, clusters, networks, themes, mergers and offers."""

from datetime import date, datetime

import sqlalchemy as sa

from bot.domain.common.personal_data.privacy import DataPurpose
from bot.domain.funding import FundingScheme
from bot.domain.group.clusters import OrganisationStatus
from bot.domain.group.successions import SuccessionKind
from bot.domain.matching import OfferKind, OfferState
from storage.tables.columns import (
    Json,
    OfGroup,
    Table,
    Versioned,
    WithId,
    choice,
    columns_of,
    json_field,
    optional_fk,
    parent_fk,
)
from storage.tables.personal import (
    Author,
    Mentioned,
    NamedKey,
    RetentionPolicy,
    SystemText,
    UserText,
)


class OrganisationRow(Table, OfGroup, Versioned, table=True):
    """A cluster organisation or the organisation of an external stakeholder."""

    __kept__ = RetentionPolicy(DataPurpose.GROUP)
    __table_args__ = (sa.UniqueConstraint("sig_id", "key"),)

    key: NamedKey[str]
    name: UserText[str]
    name_original: UserText[str | None] = None
    language: SystemText[str | None] = None
    kind: SystemText[str]
    country: SystemText[str]
    nuts: SystemText[str | None] = None
    nuts_name: UserText[str | None] = None
    nuts_version: SystemText[str | None] = None
    acronym: UserText[str | None] = None
    city: UserText[str | None] = None
    website: UserText[str | None] = None
    legal_form: UserText[str | None] = None
    status: OrganisationStatus = choice(
        OrganisationStatus, "status", default=OrganisationStatus.ACTIVE
    )


class ClusterRow(Table, WithId, Versioned, table=True):
    """The profile of an organisation that is a member cluster."""

    __kept__ = RetentionPolicy(DataPurpose.GROUP)

    sig_id: int = parent_fk("sig.id", index=True)
    organisation_id: int = parent_fk("organisation.id", unique=True)
    scope: SystemText[str | None] = None
    members_total: int | None = None
    members_companies: int | None = None
    members_research: int | None = None
    members_care: int | None = None
    members_public: int | None = None
    members_as_of: SystemText[str | None] = None
    staff_fte: float | None = None
    established: int | None = None
    membership_criteria: UserText[str | None] = None
    strategy_period: UserText[str | None] = None
    strategy_url: UserText[str | None] = None
    excellence_label: UserText[str | None] = None
    hubs: UserText[list[Json]] = json_field(default=())
    zone: SystemText[str | None] = None
    s3_priorities: UserText[list[str]] = json_field(default=())
    extra: UserText[Json | None] = json_field()


class NetworkRow(Table, OfGroup, Versioned, table=True):
    """A network, project or platform the group keeps relations with."""

    __kept__ = RetentionPolicy(DataPurpose.GROUP, "work for the group")
    __table_args__ = (sa.UniqueConstraint("sig_id", "slug"),)

    slug: NamedKey[str]
    name: UserText[str]
    kind: SystemText[str]
    relation: SystemText[str]
    source: SystemText[str | None] = None
    acronym: UserText[str | None] = None
    website: UserText[str | None] = None
    scope: SystemText[str | None] = None
    liaison_person_id: Mentioned = optional_fk("person.id")
    last_contact_on: date | None = None
    next_step: UserText[str | None] = None
    ended_on: date | None = None
    position: int
    extra: UserText[Json | None] = json_field()


class SchemeRow(Table, OfGroup, Versioned, columns_of(FundingScheme), table=True):  # type: ignore[misc]  # the record has the types
    """A funding scheme that members can apply to."""

    __kept__ = RetentionPolicy(DataPurpose.GROUP)
    __table_args__ = (sa.UniqueConstraint("sig_id", "slug"),)

    position: int
    extra: UserText[Json | None] = json_field()


class ClusterNetworkRow(Table, table=True):
    """A cluster's membership of a network."""

    __kept__ = RetentionPolicy(DataPurpose.GROUP)

    cluster_id: int = parent_fk("cluster.id", primary_key=True)
    network_id: int = parent_fk("network.id", primary_key=True)
    position: int


class ThemeRow(Table, OfGroup, Versioned, table=True):
    """A theme of the group; a merged one keeps its name and points to its successor.

    ``moved`` lists the links that went to the successor, so the merge can be undone.
    """

    __kept__ = RetentionPolicy(DataPurpose.GROUP)
    __table_args__ = (sa.UniqueConstraint("sig_id", "slug"),)

    slug: NamedKey[str]
    label: UserText[str]
    description: UserText[str] = ""
    merged_into_id: int | None = optional_fk("theme.id")
    moved: SystemText[Json | None] = json_field()
    position: int
    extra: UserText[Json | None] = json_field()


class SuccessionRow(Table, OfGroup, Versioned, table=True):
    """A merger, split, renaming or replacement of clusters.

    ``moved`` lists what was transferred, so that it can be undone; an imported merger
    transfers nothing. ``nonce`` makes a repeated submission idempotent.
    """

    __kept__ = RetentionPolicy(DataPurpose.GROUP, "work for the group")
    __table_args__ = (sa.UniqueConstraint("sig_id", "nonce"),)

    kind: SuccessionKind = choice(SuccessionKind, "kind")
    effective_on: date
    note: UserText[str] = ""
    nonce: SystemText[str]
    made_by: Author = optional_fk("person.id")
    made_at: datetime
    undone_at: datetime | None = None
    moved: UserText[Json | None] = json_field()
    extra: UserText[Json | None] = json_field()


class SuccessionPartRow(Table, WithId, table=True):
    """One predecessor and successor in a merger, with their names at the time.

    The names remain if an undo deletes the cluster that the merger created.
    """

    __kept__ = RetentionPolicy(DataPurpose.GROUP)
    __table_args__ = (
        sa.UniqueConstraint("succession_id", "predecessor_id", "successor_id"),
    )

    succession_id: int = parent_fk("succession.id")
    predecessor_id: int | None = optional_fk("cluster.id", index=True)
    successor_id: int | None = optional_fk("cluster.id", index=True)
    predecessor_name: UserText[str]
    successor_name: UserText[str]


class OfferRow(Table, WithId, Versioned, table=True):
    """A cluster's offer or request."""

    __kept__ = RetentionPolicy(DataPurpose.GROUP, "needs, offers and introductions")
    __table_args__ = (sa.UniqueConstraint("sig_id", "nonce"),)

    sig_id: int = parent_fk("sig.id", index=True)
    nonce: SystemText[str]
    kind: OfferKind = choice(OfferKind, "kind")
    cluster_id: int = parent_fk("cluster.id", index=True)
    person_id: Author = optional_fk("person.id", index=True)
    theme_id: int | None = optional_fk("theme.id")
    practice_id: int | None = optional_fk("practice.id")
    text: UserText[str]
    until: date
    stated_on: date
    may_print: bool = False
    state: OfferState = choice(OfferState, "state")
    extra: UserText[Json | None] = json_field()


class IntroductionRow(Table, WithId, Versioned, table=True):
    """A matching request and offer, the people who were asked, and their replies."""

    __kept__ = RetentionPolicy(DataPurpose.GROUP, "needs, offers and introductions")
    __table_args__ = (sa.UniqueConstraint("need_id", "offer_id"),)

    sig_id: int = parent_fk("sig.id", index=True)
    need_id: int = parent_fk("offer.id")
    offer_id: int = parent_fk("offer.id", index=True)
    need_person_id: Mentioned = optional_fk("person.id")
    offer_person_id: Mentioned = optional_fk("person.id")
    need_answer: bool | None = None
    offer_answer: bool | None = None
    proposed_by: Mentioned = optional_fk("person.id")
    introduced_at: datetime | None = None
