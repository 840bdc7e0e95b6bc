"""What can be chosen in a practice, each with the words that people read."""

from bot.domain.records import Worded


class Stage(Worded):
    """How far the practice itself has got."""

    PILOT = "pilot", "Pilot"
    RUNNING = "running", "Running"
    SCALED = "scaled", "Scaled up"
    STOPPED = "stopped", "Stopped"


class EvidenceLevel(Worded):
    """How well the effect is known, weakest first."""

    NONE = "none", "No evidence yet"
    DESCRIPTIVE = "descriptive", "Described by those involved"
    SURVEY = "survey", "Survey"
    MONITORING_DATA = "monitoring_data", "Monitoring data"
    BEFORE_AFTER = "before_after", "Before and after compared"
    CONTROLLED = "controlled", "Compared with a control group"
    PEER_REVIEWED = "peer_reviewed", "Peer-reviewed study"


class TransferReadiness(Worded):
    """How ready others are to take it over."""

    PILOT = "pilot", "Still a pilot"
    LESSONS_ONLY = "lessons_only", "Lessons only"
    READY_FOR_TRANSFER = "ready_for_transfer", "Ready for others to take over"
    ADAPTED_ELSEWHERE = "adapted_elsewhere", "Already adapted elsewhere"


class Visibility(Worded):
    """Who may read it: the group, or everybody through the paper."""

    SIG_ONLY = "sig_only", "Only the members of this group"
    PUBLIC = "public", "Everybody: it may stand in the white paper"


class Attribution(Worded):
    """Whom the paper names as the source."""

    ORGANISATION = "organisation", "My organisation only"
    NAME_AND_ORGANISATION = "name_and_organisation", "My name and my organisation"
    ANONYMOUS = "anonymous", "Nobody; only the organisation in charge is a fact in it"


class TwinningRole(Worded):
    """Whether it offers its experience to others, looks for theirs, or both."""

    OFFERS = "offers", "It offers its experience to others"
    SEEKS = "seeks", "It looks for the experience of others"
    BOTH = "both", "Both"


class Scope(Worded):
    """How wide it reaches."""

    LOCAL = "local", "Local"
    REGIONAL = "regional", "Regional"
    NATIONAL = "national", "National"
    CROSS_BORDER = "cross_border", "Cross-border"
    EU = "eu", "European"


class PracticeType(Worded):
    """What kind of thing it is."""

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
