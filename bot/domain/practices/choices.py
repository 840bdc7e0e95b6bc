"""The options of a practice's fields, with their labels."""

from bot.domain.common.records import LabelledEnum


class PracticeStage(LabelledEnum):
    """The practice's stage of implementation."""

    PILOT = "pilot", "Pilot"
    RUNNING = "running", "Running"
    SCALED = "scaled", "Scaled up"
    STOPPED = "stopped", "Stopped"


class EvidenceLevel(LabelledEnum):
    """The strength of the evidence, weakest first."""

    NONE = "none", "No evidence yet"
    DESCRIPTIVE = "descriptive", "Reports from those involved"
    SURVEY = "survey", "Survey"
    MONITORING_DATA = "monitoring_data", "Monitoring data"
    BEFORE_AFTER = "before_after", "Before-and-after comparison"
    CONTROLLED = "controlled", "Comparison with a control group"
    PEER_REVIEWED = "peer_reviewed", "Peer-reviewed study"


class TransferReadiness(LabelledEnum):
    """How ready the practice is for others to adopt."""

    PILOT = "pilot", "Still a pilot"
    LESSONS_ONLY = "lessons_only", "Lessons only"
    READY_FOR_TRANSFER = "ready_for_transfer", "Ready for others to adopt"
    ADAPTED_ELSEWHERE = "adapted_elsewhere", "Already adapted elsewhere"


class Visibility(LabelledEnum):
    """Who may read a practice: the group only, or the public."""

    SIG_ONLY = "sig_only", "Members of this group only"
    PUBLIC = "public", "Anyone: it may appear in the white paper"


class Attribution(LabelledEnum):
    """Who the paper credits as the source."""

    ORGANISATION = "organisation", "My organisation only"
    NAME_AND_ORGANISATION = "name_and_organisation", "My name and my organisation"
    ANONYMOUS = "anonymous", "No one (the lead organisation is still named)"


class TwinningRole(LabelledEnum):
    """Whether the practice offers experience to others, seeks theirs, or both."""

    OFFERS = "offers", "Offering experience to others"
    SEEKS = "seeks", "Seeking experience from others"
    BOTH = "both", "Both"


class GeographicScope(LabelledEnum):
    """The practice's geographical scope."""

    LOCAL = "local", "Local"
    REGIONAL = "regional", "Regional"
    NATIONAL = "national", "National"
    CROSS_BORDER = "cross_border", "Cross-border"
    EU = "eu", "European"


class PracticeType(LabelledEnum):
    POLICY = "policy", "Policy"
    SERVICE = "service", "Service"
    INFRASTRUCTURE = "infrastructure", "Infrastructure"
    TOOL = "tool", "Tool"
    FUNDING_SCHEME = "funding_scheme", "Funding scheme"
    GOVERNANCE_MODEL = "governance_model", "Governance model"
    METHODOLOGY = "methodology", "Methodology"
    TRAINING = "training", "Training"
    NETWORK = "network", "Network"


TARGET_GROUPS = (
    "citizens_patients",
    "informal_carers",
    "health_professionals",
    "care_providers",
    "public_authorities",
    "payers",
    "smes",
    "large_companies",
    "researchers",
    "digital_innovation_hubs",
    "investors",
)
