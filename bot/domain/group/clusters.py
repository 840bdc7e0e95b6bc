"""Clusters, related networks and themes."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from bot.domain.common.records import (
    KEY,
    LANGUAGE,
    NUTS,
    SLUG,
    Amount,
    Country,
    Day,
    EnumField,
    FieldLabel,
    FormOptions,
    IntegerField,
    JsonKey,
    LabelledEnum,
    LongText,
    NestedRecords,
    ReferenceField,
    ReferenceList,
    ShortText,
    TextList,
    UrlField,
    Zone,
)


class OrganisationStatus(LabelledEnum):
    """Whether an organisation still exists under its own name."""

    ACTIVE = "active"
    MERGED = "merged", "merged into another"
    DISSOLVED = "dissolved", "dissolved"


class ExcellenceLabel(LabelledEnum):
    """A European Cluster Excellence Initiative label."""

    NONE = "none", "No label"
    BRONZE = "bronze", "Bronze"
    SILVER = "silver", "Silver"
    GOLD = "gold", "Gold"


class OrganisationKind(LabelledEnum):
    CLUSTER_ORGANISATION = "cluster_organisation", "Cluster organisation"
    COMPANY_STARTUP = "company_startup", "Start-up"
    COMPANY_SME = "company_sme", "Small or medium-sized company"
    COMPANY_LARGE = "company_large", "Large company"
    UNIVERSITY = "university", "University"
    TECHNOLOGY_CENTRE = "technology_centre", "Technology centre"
    RESEARCH_INFRASTRUCTURE = "research_infrastructure", "Research infrastructure"
    CARE_PROVIDER = "care_provider", "Care provider"
    PATIENT_BODY = "patient_body", "Patient organisation"
    PUBLIC_AUTHORITY = "public_authority", "Public authority"
    PAYER = "payer", "Health insurer"
    INVESTOR = "investor", "Investor"
    DIGITAL_INNOVATION_HUB = "digital_innovation_hub", "Digital innovation hub"
    NETWORK = "network", "Network"
    OTHER = "other", "Other"


class ClusterScope(LabelledEnum):
    """A cluster's geographic scope."""

    REGIONAL = "regional", "Regional"
    NATIONAL = "national", "National"
    CROSS_BORDER = "cross_border", "Cross-border"


class NetworkScope(LabelledEnum):
    """A network's geographic scope."""

    REGIONAL = "regional", "Regional"
    NATIONAL = "national", "National"
    CROSS_BORDER = "cross_border", "Cross-border"
    EU = "eu", "European"
    GLOBAL = "global", "Worldwide"


class NetworkKind(LabelledEnum):
    NETWORK = "network", "Network"
    ALLIANCE = "alliance", "Alliance"
    ASSOCIATION = "association", "Association"
    PARTNERSHIP = "partnership", "Cluster partnership"
    PLATFORM = "platform", "Platform"
    PROJECT = "project", "Project"
    RESEARCH_INFRASTRUCTURE = "research_infrastructure", "Research infrastructure"
    OTHER = "other", "Other"


class Relation(LabelledEnum):
    """The group's relationship with a network."""

    MEMBER_OF = "member_of", "We are a member"
    LIAISON = "liaison", "We want to keep in touch"
    OBSERVER = "observer", "We are an observer"
    FUNDER = "funder", "It funds us"
    ADDRESSEE = "addressee", "We address recommendations to it"
    HOST = "host", "It hosts us"


MAX_PRIORITIES = 10
MAX_HUBS = 30
_STEP_HINT = (
    "What happens next, and who is responsible. Leave blank if nothing is planned."
)
_ENDED_HINT = "For a project that has finished. It will stay in the list."
_REGION_HINT = "The region's name or NUTS code, for example South Denmark or DK03."
_EDITION_HINT = "Leave blank to use the latest edition that includes the code."
_ZONE_HINT = "For example Europe/Tallinn, or just Tallinn."
_AS_OF_HINT = "A year, month or day: 2026, 2026-03 or 2026-03-15."
_NETWORKS_HINT = "The networks it belongs to. You can add more with /sig networks."
_HUBS_HINT = (
    f"One city per line, up to {MAX_HUBS}. You can add the region's name or NUTS "
    "code: Odense, South Denmark"
)
_THEME_NAME_HINT = "If you rename a theme, its practices stay with it."


@dataclass(frozen=True, slots=True, kw_only=True)
class Hub:
    """A cluster's office in a city; ``nuts`` is a NUTS code."""

    city: Annotated[str, ShortText()]
    nuts: Annotated[str | None, ShortText()] = None

    def __str__(self) -> str:
        """Return the hub as it is entered in the form."""
        return f"{self.city}, {self.nuts}" if self.nuts else self.city


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterRecord:
    """Base class for register records: slug, name and sort position."""

    id: int = 0
    slug: Annotated[str, KEY, JsonKey("id")]
    name: Annotated[str, ShortText(150), FieldLabel("Name")]
    position: int = 0
    version: int = 1

    @property
    def called(self) -> tuple[str, ...]:
        """The names it can be looked up by."""
        return self.slug, self.name


@dataclass(frozen=True, slots=True, kw_only=True)
class Theme:
    """A topic the group works on; ``position`` orders lists and the paper.

    ``merged_into`` is the slug of the theme that replaced this one.
    """

    id: int = 0
    slug: Annotated[str, KEY, JsonKey("id")]
    label: Annotated[str, ShortText(75), FieldLabel("Name", _THEME_NAME_HINT)]
    position: int
    description: Annotated[str, LongText(500), FieldLabel("What does it cover?")] = ""
    merged_into: Annotated[str | None, ReferenceField("theme")] = None
    version: int = 1

    @property
    def name(self) -> str:
        """An alias of ``label``, to match the other registers."""
        return self.label

    @property
    def called(self) -> tuple[str, ...]:
        """The names it can be looked up by."""
        return self.slug, self.label


@dataclass(frozen=True, slots=True, kw_only=True)
class Network(RegisterRecord):
    """A network, project or platform that the group has a relationship with."""

    acronym: Annotated[str | None, ShortText(30), FieldLabel("Acronym")] = None
    kind: Annotated[str, SLUG, FieldLabel("Type", offers=NetworkKind)]
    relation: Annotated[str, SLUG, FieldLabel("Our relationship", offers=Relation)]
    scope: Annotated[
        str | None, EnumField(NetworkScope), FieldLabel("Geographic scope")
    ] = None
    website: Annotated[str | None, UrlField(), FieldLabel("Website")] = None
    next_step: Annotated[
        str | None, ShortText(200), FieldLabel("Next step", _STEP_HINT)
    ] = None
    last_contact_on: Annotated[
        date | None, Day(), FieldLabel("Last contact", shown=True)
    ] = None
    ended_on: Annotated[date | None, Day(), FieldLabel("End date", _ENDED_HINT)] = None
    source: Annotated[str | None, ReferenceField("source")] = None
    liaison_person_id: int | None = None

    @property
    def called(self) -> tuple[str, ...]:
        """The names it can be looked up by."""
        return self.slug, self.name, self.acronym or self.name


@dataclass(frozen=True, slots=True, kw_only=True)
class Cluster:
    """A cluster organisation and its profile; it has one vote.

    ``country`` is an ISO 3166-1 alpha-2 code, ``nuts`` a NUTS code from edition
    ``nuts_version``, and ``zone`` an IANA name. Member counts are self-reported numbers
    of organisations as of ``members_as_of`` (ISO 8601, reduced precision allowed).
    ``staff_fte`` is the management team in full-time equivalents, and ``established``
    is a year.
    """

    id: int = 0
    key: Annotated[str, KEY, JsonKey("id")]
    name: Annotated[str, ShortText(150), FieldLabel("Name in English")]
    name_original: Annotated[
        str | None, ShortText(150), FieldLabel("Name in the local language")
    ] = None
    language: Annotated[
        str | None, LANGUAGE, FieldLabel("Language of the local name")
    ] = None
    kind: Annotated[
        str, SLUG, FieldLabel("Type", offers=OrganisationKind), FormOptions(says="{}")
    ] = "cluster_organisation"
    country: Annotated[str, Country(), FieldLabel("Country")]
    nuts: Annotated[
        str | None, NUTS, FieldLabel("Region", _REGION_HINT), FormOptions(first=True)
    ] = None
    nuts_name: Annotated[str | None, ShortText(100)] = None
    nuts_version: Annotated[
        str | None, ShortText(), FieldLabel("NUTS edition", _EDITION_HINT)
    ] = None
    scope: Annotated[
        str | None, SLUG, FieldLabel("Geographic scope", offers=ClusterScope)
    ] = None
    members_total: Annotated[
        int | None,
        IntegerField(),
        FieldLabel("Members", "The total number of member organisations."),
        FormOptions(first=True),
    ] = None
    members_companies: Annotated[
        int | None,
        IntegerField(),
        FieldLabel("Members: companies"),
        FormOptions(first=True),
    ] = None
    zone: Annotated[
        str | None, Zone(), JsonKey("tz"), FieldLabel("Time zone", _ZONE_HINT)
    ] = None
    s3_priorities: Annotated[
        tuple[str, ...],
        TextList(150),
        FieldLabel(
            "Regional smart specialisation (S3) priorities",
            f"One per line, up to {MAX_PRIORITIES}.",
        ),
    ] = ()
    networks: Annotated[
        tuple[str, ...],
        ReferenceList("network"),
        FieldLabel("Networks", _NETWORKS_HINT),
        FormOptions(first=True),
    ] = ()
    status: Annotated[OrganisationStatus, EnumField(OrganisationStatus)] = (
        OrganisationStatus.ACTIVE
    )
    acronym: Annotated[str | None, ShortText(30), FieldLabel("Acronym")] = None
    city: Annotated[str | None, ShortText(80), FieldLabel("City")] = None
    website: Annotated[
        str | None,
        ShortText(link=True),
        FieldLabel("Website", "Preferably in English."),
        FormOptions(first=True),
    ] = None
    legal_form: Annotated[str | None, ShortText(80)] = None
    established: Annotated[
        int | None, IntegerField(), FieldLabel("Year founded", "For example 2012.")
    ] = None
    members_research: Annotated[
        int | None, IntegerField(), FieldLabel("Members: research and education")
    ] = None
    members_care: Annotated[
        int | None, IntegerField(), FieldLabel("Members: care providers")
    ] = None
    members_public: Annotated[
        int | None, IntegerField(), FieldLabel("Members: public bodies")
    ] = None
    members_as_of: Annotated[
        str | None, ShortText(when=True), FieldLabel("Member counts as of", _AS_OF_HINT)
    ] = None
    staff_fte: Annotated[
        float | None,
        Amount(1000),
        FieldLabel(
            "Cluster management staff", "In full-time equivalents, for example 2.5."
        ),
    ] = None
    membership_criteria: Annotated[
        str | None, LongText(500), FieldLabel("Membership criteria")
    ] = None
    strategy_period: Annotated[
        str | None,
        ShortText(30),
        FieldLabel("Strategy period", "For example 2023-2027."),
    ] = None
    strategy_url: Annotated[
        str | None, ShortText(link=True), FieldLabel("Link to the strategy")
    ] = None
    excellence_label: Annotated[
        str | None, EnumField(ExcellenceLabel), FieldLabel("Cluster excellence label")
    ] = None
    hubs: Annotated[
        tuple[Hub, ...],
        NestedRecords(Hub),
        FieldLabel("Hub locations", _HUBS_HINT),
    ] = ()
    version: int = 1

    @property
    def names(self) -> tuple[str, ...]:
        """Its English name, local name and acronym."""
        return tuple(filter(None, (self.name, self.name_original, self.acronym)))

    @property
    def region(self) -> str:
        """The region as entered in the form: code, then name."""
        return " ".join(filter(None, (self.nuts, self.nuts_name)))


@dataclass(frozen=True, slots=True, kw_only=True)
class ExternalStakeholder:
    """An organisation outside the clusters, identified by its contact's role."""

    key: str
    role: str
    kind: str
    country: str
    zone: str | None
    sponsor: str


@dataclass(frozen=True, slots=True, kw_only=True)
class FactSource:
    """A document or web page that facts are taken from."""

    key: Annotated[str, KEY, JsonKey("id")]
    status: Annotated[str, ShortText(40)]
    where: Annotated[str, ShortText(1000)]
