"""Clusters, the networks they relate to, and the themes they work on."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from bot.domain.records import (
    KEY,
    LANGUAGE,
    NUTS,
    SLUG,
    Address,
    Amount,
    Asks,
    Choice,
    Count,
    Country,
    Day,
    Label,
    Line,
    Lines,
    Named,
    Records,
    Refers,
    RefersAll,
    Worded,
    Words,
    Zone,
)


class OrganisationStatus(Worded):
    """Whether an organisation still exists under its name."""

    ACTIVE = "active"
    MERGED = "merged", "merged into another"
    DISSOLVED = "dissolved", "dissolved"


class ExcellenceLabel(Worded):
    """The label of the European cluster excellence initiative."""

    NONE = "none", "No label"
    BRONZE = "bronze", "Bronze"
    SILVER = "silver", "Silver"
    GOLD = "gold", "Gold"


class OrganisationKind(Worded):
    """What an organisation is."""

    CLUSTER_ORGANISATION = "cluster_organisation", "Cluster organisation"
    COMPANY_STARTUP = "company_startup", "Start-up"
    COMPANY_SME = "company_sme", "Small or medium company"
    COMPANY_LARGE = "company_large", "Large company"
    UNIVERSITY = "university", "University"
    TECHNOLOGY_CENTRE = "technology_centre", "Technology centre"
    RESEARCH_INFRASTRUCTURE = "research_infrastructure", "Research infrastructure"
    CARE_PROVIDER = "care_provider", "Care provider"
    PATIENT_BODY = "patient_body", "Patients' body"
    PUBLIC_AUTHORITY = "public_authority", "Public authority"
    PAYER = "payer", "Health insurance"
    INVESTOR = "investor", "Investor"
    DIGITAL_INNOVATION_HUB = "digital_innovation_hub", "Digital innovation hub"
    NETWORK = "network", "Network"
    OTHER = "other", "Something else"


class ClusterScope(Worded):
    """How far a cluster reaches."""

    REGIONAL = "regional", "Regional"
    NATIONAL = "national", "National"
    CROSS_BORDER = "cross_border", "Cross-border"


class NetworkScope(Worded):
    """How far it reaches."""

    REGIONAL = "regional", "Regional"
    NATIONAL = "national", "National"
    CROSS_BORDER = "cross_border", "Cross-border"
    EU = "eu", "European"
    GLOBAL = "global", "Worldwide"


class NetworkKind(Worded):
    """What a network is."""

    NETWORK = "network", "Network"
    ALLIANCE = "alliance", "Alliance"
    ASSOCIATION = "association", "Association"
    PARTNERSHIP = "partnership", "Partnership of clusters"
    PLATFORM = "platform", "Platform"
    PROJECT = "project", "Project"
    RESEARCH_INFRASTRUCTURE = "research_infrastructure", "Research infrastructure"
    OTHER = "other", "Something else"


class Relation(Worded):
    """What the group has to do with a network."""

    MEMBER_OF = "member_of", "We are a member"
    LIAISON = "liaison", "We want to keep contact"
    OBSERVER = "observer", "We observe"
    FUNDER = "funder", "It funds us"
    ADDRESSEE = "addressee", "We write to it"
    HOST = "host", "It hosts us"


MAX_PRIORITIES = 10
MAX_HUBS = 30
_STEP = "What comes next, and who does it. Empty when nothing is planned."
_ENDED = "When a project is over. It stays in the list."
_REGION = "Its name, for example South Denmark."
_EDITION = "Leave it empty for the newest edition that has the code."
_ZONE = "Such as Europe/Tallinn, or Tallinn."
_AS_OF = "As exact as you know: 2026, 2026-03 or 2026-03-15."
_NETWORKS = "Those it takes part in. /sig networks lists and adds them."
_HUBS = f"One per line, up to {MAX_HUBS}: City, NUTS code. For example: Odense, DK031"
_THEME_STAYS = "Practices keep their theme when you change its name."


@dataclass(frozen=True, slots=True, kw_only=True)
class Hub:
    """A place where a cluster is present; ``nuts`` as in ``Cluster``."""

    city: Annotated[str, Line()]
    nuts: Annotated[str | None, Line()] = None

    def __str__(self) -> str:
        """Return it as people type it."""
        return f"{self.city}, {self.nuts}" if self.nuts else self.city


@dataclass(frozen=True, slots=True, kw_only=True)
class Listed:
    """A record of a register, by its short name and in its place."""

    id: int = 0
    slug: Annotated[str, KEY, Named("id")]
    name: Annotated[str, Line(150), Label("Name")]
    position: int = 0
    version: int = 1

    @property
    def called(self) -> tuple[str, ...]:
        """The words by which people find it."""
        return self.slug, self.name


@dataclass(frozen=True, slots=True, kw_only=True)
class Theme:
    """A subject of the group; ``position`` orders themes in lists and in the paper.

    ``merged_into`` is the slug of the theme that took this one's place.
    """

    id: int = 0
    slug: Annotated[str, KEY, Named("id")]
    label: Annotated[str, Line(75), Label("Name", _THEME_STAYS)]
    position: int
    description: Annotated[str, Words(500), Label("What belongs to it?")] = ""
    merged_into: Annotated[str | None, Refers("theme")] = None
    version: int = 1

    @property
    def name(self) -> str:
        """Its label, as other registers say."""
        return self.label

    @property
    def called(self) -> tuple[str, ...]:
        """The words by which people find it."""
        return self.slug, self.label


@dataclass(frozen=True, slots=True, kw_only=True)
class Network(Listed):
    """A network, project or platform the group keeps relations with."""

    acronym: Annotated[str | None, Line(30), Label("Short form")] = None
    kind: Annotated[str, SLUG, Label("What is it?", offers=NetworkKind)]
    relation: Annotated[
        str, SLUG, Label("What have we to do with it?", offers=Relation)
    ]
    scope: Annotated[
        str | None, Choice(NetworkScope), Label("How far does it reach?")
    ] = None
    website: Annotated[str | None, Address(), Label("Web page")] = None
    next_step: Annotated[str | None, Line(200), Label("Next step", _STEP)] = None
    last_contact_on: Annotated[
        date | None, Day(), Label("Last contact", shown=True)
    ] = None
    ended_on: Annotated[date | None, Day(), Label("Ended on", _ENDED)] = None
    source: Annotated[str | None, Refers("source")] = None
    liaison_person_id: int | None = None

    @property
    def called(self) -> tuple[str, ...]:
        """The words by which people find it."""
        return self.slug, self.name, self.acronym or self.name


@dataclass(frozen=True, slots=True, kw_only=True)
class Cluster:
    """A cluster organisation with its profile; one voice in votes and quorum.

    ``country`` is ISO 3166-1 alpha-2, ``nuts`` a NUTS code of ``nuts_version``,
    ``zone`` an IANA name. Member counts are organisations as reported, true on
    ``members_as_of`` (ISO 8601, reduced precision allowed); ``staff_fte`` counts full
    posts of the team that manages the cluster, ``established`` is a year.
    """

    id: int = 0
    key: Annotated[str, KEY, Named("id")]
    name: Annotated[str, Line(150), Label("Name in English")]
    name_original: Annotated[
        str | None, Line(150), Label("Name in its own language")
    ] = None
    language: Annotated[str | None, LANGUAGE, Label("Language of that name")] = None
    kind: Annotated[
        str, SLUG, Label("What is it?", offers=OrganisationKind), Asks(says="{}")
    ] = "cluster_organisation"
    country: Annotated[str, Country(), Label("Country")]
    nuts: Annotated[str | None, NUTS, Label("Region", _REGION), Asks(first=True)] = None
    nuts_name: Annotated[str | None, Line(100)] = None
    nuts_version: Annotated[str | None, Line(), Label("Edition of NUTS", _EDITION)] = (
        None
    )
    scope: Annotated[
        str | None, SLUG, Label("How far does it reach?", offers=ClusterScope)
    ] = None
    members_total: Annotated[
        int | None,
        Count(),
        Label("Members", "Organisations, all together."),
        Asks(first=True),
    ] = None
    members_companies: Annotated[
        int | None, Count(), Label("Members: companies"), Asks(first=True)
    ] = None
    zone: Annotated[str | None, Zone(), Named("tz"), Label("Time zone", _ZONE)] = None
    s3_priorities: Annotated[
        tuple[str, ...],
        Lines(150),
        Label(
            "Priorities of the region's smart specialisation (S3)",
            f"One per line, up to {MAX_PRIORITIES}.",
        ),
    ] = ()
    networks: Annotated[
        tuple[str, ...],
        RefersAll("network"),
        Label("Networks", _NETWORKS),
        Asks(first=True),
    ] = ()
    status: Annotated[OrganisationStatus, Choice(OrganisationStatus)] = (
        OrganisationStatus.ACTIVE
    )
    acronym: Annotated[str | None, Line(30), Label("Short form")] = None
    city: Annotated[str | None, Line(80), Label("City")] = None
    website: Annotated[
        str | None,
        Line(link=True),
        Label("Web page", "Best one in English."),
        Asks(first=True),
    ] = None
    legal_form: Annotated[str | None, Line(80)] = None
    established: Annotated[int | None, Count(), Label("Founded in", "The year.")] = None
    members_research: Annotated[
        int | None, Count(), Label("Members: research and education")
    ] = None
    members_care: Annotated[int | None, Count(), Label("Members: care providers")] = (
        None
    )
    members_public: Annotated[int | None, Count(), Label("Members: public bodies")] = (
        None
    )
    members_as_of: Annotated[
        str | None, Line(when=True), Label("Member counts as of", _AS_OF)
    ] = None
    staff_fte: Annotated[
        float | None,
        Amount(1000),
        Label("Team that manages the cluster", "Full posts, such as 2.5."),
    ] = None
    membership_criteria: Annotated[
        str | None, Words(500), Label("Who can become a member?")
    ] = None
    strategy_period: Annotated[
        str | None, Line(30), Label("Period of the strategy", "Such as 2023-2027.")
    ] = None
    strategy_url: Annotated[
        str | None, Line(link=True), Label("Where the strategy can be read")
    ] = None
    excellence_label: Annotated[
        str | None, Choice(ExcellenceLabel), Label("Cluster excellence label")
    ] = None
    hubs: Annotated[
        tuple[Hub, ...],
        Records(Hub),
        Label("Places where the cluster has a hub", _HUBS),
    ] = ()
    version: int = 1

    @property
    def called(self) -> tuple[str, ...]:
        """Its names, long and short."""
        return tuple(filter(None, (self.name, self.name_original, self.acronym)))

    @property
    def region(self) -> str:
        """Its region as people type it: the code, and the name."""
        return " ".join(filter(None, (self.nuts, self.nuts_name)))


@dataclass(frozen=True, slots=True, kw_only=True)
class ExternalStakeholder:
    """An organisation outside the clusters, known by the role of its person."""

    key: str
    role: str
    kind: str
    country: str
    zone: str | None
    sponsor: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Source:
    """Where facts come from: a document or a page."""

    key: Annotated[str, KEY, Named("id")]
    status: Annotated[str, Line(40)]
    where: Annotated[str, Line(1000)]
