"""The fields of a practice and their options, each declared once.

Limits, labels in forms, cards and files, and the form's steps derive from here. Labels,
hints and options are read back from offline forms and exports: when you change one, add
the previous text to ``former_wording``.
"""

from dataclasses import dataclass
from typing import Annotated

from bot.domain.common.records import (
    LANGUAGE,
    NUTS,
    SLUG,
    EnumField,
    FieldLabel,
    IntegerField,
    LabelledEnum,
    LongText,
    MultiChoiceField,
    NestedRecord,
    NestedRecords,
    PatternText,
    ReferenceField,
    ReferenceList,
    ShortText,
    TextList,
    declared_fields,
    form_options,
)
from bot.domain.practices.difficulties import DIFFICULTY_KINDS

FORMATTABLE = ("problem", "description", "evidence", "transfer")
MAX_TRL = 9
_MONEY = IntegerField(0, 2**53)
_CURRENCY = PatternText(r"[A-Z]{3}", "Enter a currency code such as EUR (ISO 4217).")


@dataclass(frozen=True, slots=True, kw_only=True)
class Funding:
    """Funding in one currency (ISO 4217); amounts are never added across currencies."""

    total: Annotated[
        int | None,
        _MONEY,
        FieldLabel("Total budget", "A whole number, for example 1 200 000."),
    ] = None
    eu: Annotated[
        int | None, _MONEY, FieldLabel("EU contribution", "In the same currency.")
    ] = None
    currency: Annotated[
        str | None,
        _CURRENCY,
        FieldLabel("Currency", "Amounts in different currencies are never added up."),
    ] = None
    programme: Annotated[
        str | None, ShortText(300), FieldLabel("Funding programme")
    ] = None
    grant: Annotated[str | None, ShortText(100), FieldLabel("Grant number")] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Provenance:
    """The source of a claim: a source's key, or None if the author is the source."""

    field: Annotated[str | None, SLUG] = None
    claim: Annotated[str, ShortText(500)]
    status: Annotated[str, ShortText(40)]
    source: Annotated[str | None, ReferenceField("source")] = None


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


class PracticeStage(LabelledEnum):
    """The practice's stage of implementation."""

    PILOT = "pilot", "Pilot"
    RUNNING = "running", "Running"
    SCALED = "scaled", "Scaled up"
    STOPPED = "stopped", "Stopped"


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


class TwinningRole(LabelledEnum):
    """Whether the practice offers experience to others, seeks theirs, or both."""

    OFFERS = "offers", "Offering experience to others"
    SEEKS = "seeks", "Seeking experience from others"
    BOTH = "both", "Both"


class Attribution(LabelledEnum):
    """Who the paper credits as the source."""

    ORGANISATION = "organisation", "My organisation only"
    NAME_AND_ORGANISATION = "name_and_organisation", "My name and my organisation"
    ANONYMOUS = (
        "anonymous",
        "No one (the lead organisation is named unless it's a member cluster)",
    )


class Visibility(LabelledEnum):
    """Who may read a practice: the group only, or the public."""

    SIG_ONLY = "sig_only", "Members of this group only"
    PUBLIC = "public", "Anyone: it may appear in the white paper"


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeContent:
    """The content that the author writes. Any field may be empty in a draft.

    Dates are ISO 8601 with reduced precision (``YYYY``, ``YYYY-MM``, ``YYYY-MM-DD``).
    ``country`` is ISO 3166-1 alpha-2; ``themes`` and ``networks`` are slugs.
    ``formatted`` names the fields that hold Markdown (``bot.domain.common.rich_text``);
    all others are plain text, exactly as entered. ``looking_for`` describes what the
    practice offers or seeks.
    """

    title: Annotated[
        str,
        ShortText(100),
        FieldLabel(
            "Title",
            "One line that makes sense to an outsider, for example: Digital "
            "prescriptions in all pharmacies.",
            needed="a title",
        ),
    ] = ""
    title_original: Annotated[
        str | None,
        ShortText(150),
        FieldLabel(
            "Original title",
            "The name it goes by in its own language.",
        ),
    ] = None
    language: Annotated[
        str | None, LANGUAGE, FieldLabel("Language of the original title")
    ] = None
    summary: Annotated[
        str,
        ShortText(160),
        FieldLabel("Summary", "One sentence: what is it and who benefits?"),
    ] = ""
    problem: Annotated[
        str,
        # A document's "Background" often runs to several paragraphs.
        LongText(rich=3000),
        FieldLabel(
            "The challenge",
            "What problem does it solve? Two or three sentences.",
        ),
    ] = ""
    description: Annotated[
        str,
        # The maximum length of a Slack message, so that pasted text always fits.
        LongText(rich=40_000),
        FieldLabel(
            "The approach",
            "How it works, who is involved and what is new. Leave out anything that "
            "could identify a patient.",
            needed="the approach",
        ),
    ] = ""
    organisation: Annotated[
        str,
        ShortText(150),
        FieldLabel(
            "Lead organisation",
            "Who runs it? This doesn't have to be your own organisation.",
        ),
    ] = ""
    country: Annotated[
        str | None, ShortText(), FieldLabel("Country", needed="a country")
    ] = None
    nuts: Annotated[str | None, NUTS, FieldLabel("Region code")] = None
    nuts_name: Annotated[str | None, ShortText(100), FieldLabel("Region")] = None
    nuts_version: Annotated[
        str | None, ShortText(10), FieldLabel("Version of the region code")
    ] = None
    scope: Annotated[
        GeographicScope | None,
        EnumField(GeographicScope),
        FieldLabel("Geographical scope"),
    ] = None
    type: Annotated[
        PracticeType | None, EnumField(PracticeType), FieldLabel("Type of practice")
    ] = None
    themes: Annotated[
        tuple[str, ...],
        ReferenceList("theme"),
        FieldLabel("Themes"),
    ] = ()
    stage: Annotated[
        PracticeStage | None, EnumField(PracticeStage), FieldLabel("Stage")
    ] = None
    start: Annotated[
        str | None,
        ShortText(when=True),
        FieldLabel("Start", "As precise as you can: 2021, 2021-03 or 2021-03-15."),
    ] = None
    end: Annotated[
        str | None,
        ShortText(when=True),
        FieldLabel("End", "Leave blank if it is still running."),
    ] = None
    stakeholders: Annotated[
        str,
        LongText(500),
        FieldLabel(
            "Stakeholders",
            "Types of organisation, such as hospitals, companies or patient groups.",
        ),
    ] = ""
    target_groups: Annotated[
        tuple[str, ...],
        MultiChoiceField(TARGET_GROUPS),
        FieldLabel("Target groups"),
    ] = ()
    resources: Annotated[
        str,
        LongText(300),
        FieldLabel(
            "Resources",
            "Budget (with currency), staff and time.",
        ),
    ] = ""
    funding: Annotated[Funding | None, NestedRecord(Funding), FieldLabel("Funding")] = (
        None
    )
    evidence: Annotated[
        str,
        LongText(rich=500),
        FieldLabel(
            "Results",
            "At least one sentence, ideally with a figure and its year.",
            needed="one sentence about the results",
        ),
    ] = ""
    evidence_level: Annotated[
        EvidenceLevel | None, EnumField(EvidenceLevel), FieldLabel("Level of evidence")
    ] = None
    difficulties: Annotated[
        str,
        LongText(500),
        FieldLabel(
            "Difficulties",
            "Others can learn from what went wrong, too.",
        ),
    ] = ""
    transfer: Annotated[
        str,
        LongText(rich=1000),
        FieldLabel(
            "Lessons for others",
            "What would work elsewhere, what would not, and what others would need "
            "first.",
        ),
    ] = ""
    transfer_readiness: Annotated[
        TransferReadiness | None,
        EnumField(TransferReadiness),
        FieldLabel("Readiness for transfer"),
    ] = None
    trl: Annotated[
        int | None,
        IntegerField(1, MAX_TRL),
        FieldLabel("Technology readiness level"),
    ] = None
    twinning_role: Annotated[
        TwinningRole | None,
        EnumField(TwinningRole, nothing="none"),
        FieldLabel("Twinning"),
    ] = None
    looking_for: Annotated[
        str,
        ShortText(200),
        FieldLabel(
            "Offers and requests",
            "For example: a hospital to trial it for six months. Please leave out "
            "contact details.",
        ),
    ] = ""
    networks: Annotated[
        tuple[str, ...], ReferenceList("network"), FieldLabel("Networks")
    ] = ()
    links: Annotated[
        tuple[str, ...],
        TextList(),
        FieldLabel(
            "Links",
            "Up to five web addresses, one per line, each starting with https://.",
        ),
    ] = ()
    interest_disclosure: Annotated[
        str,
        ShortText(200),
        FieldLabel(
            "Disclosure of interest",
            "Does any of the authors have a financial interest in it? If so, say who "
            "and how.",
        ),
    ] = ""
    attribution: Annotated[
        Attribution, EnumField(Attribution), FieldLabel("Who should be credited?")
    ] = Attribution.ORGANISATION
    visibility: Annotated[
        Visibility, EnumField(Visibility), FieldLabel("Who can read it?")
    ] = Visibility.PUBLIC
    valid_as_of: Annotated[
        str | None,
        ShortText(when=True),
        FieldLabel(
            "Information correct as of",
            "When did you last check this information? For example 2021, 2021-03 or "
            "2021-03-15.",
        ),
    ] = None
    submitter_role: Annotated[
        str,
        ShortText(150),
        FieldLabel(
            "Submitter's role",
            "Your role, for example project manager. Please leave out your name.",
        ),
    ] = ""
    provenance: Annotated[
        tuple[Provenance, ...],
        NestedRecords(Provenance),
        FieldLabel("Sources"),
    ] = ()
    formatted: Annotated[tuple[str, ...], MultiChoiceField(FORMATTABLE)] = ()
    difficulty_kinds: Annotated[
        tuple[str, ...],
        MultiChoiceField(tuple(DIFFICULTY_KINDS)),
        FieldLabel("Kind of difficulty"),
    ] = ()


FIELDS = {spec.attribute: spec for spec in declared_fields(PracticeContent)}
# What each part is called in forms, messages, previews and publications.
LABELS = {name: spec.label.text for name, spec in FIELDS.items()}
PLACE_LABEL = "Place"  # the region and the country together
# The form's fields in order: two steps, and the optional details.
STEP_1_FIELDS = (
    *("title", "summary", "problem", "description", "organisation", "country"),
    *("cluster", "themes", "stage", "start", "end"),
)
_STEP_2 = (
    *("evidence", "evidence_level", "valid_as_of", "transfer", "transfer_readiness"),
    *("difficulties", "difficulty_kinds", "resources", "links"),
)
_DETAILS = (
    *("title_original", "language", "type", "scope", "nuts", "stakeholders"),
    *("target_groups", "trl", "funding", "twinning_role", "looking_for"),
    "interest_disclosure",
)
# Fields asked for with the consent or only offline, and those that only imports set.
_NOT_IN_STEPS = (
    *("attribution", "visibility", "submitter_role"),
    *("nuts_name", "nuts_version", "networks", "provenance"),
)
# Any other labelled field is appended automatically: to step 2 if it is required or has
# ``FormOptions(first=True)``, otherwise to the details.
_EXTRA_FIELDS = {
    name: options.first or bool(FIELDS[name].label.needed)
    for name, options in form_options(PracticeContent).items()
    if name not in STEP_1_FIELDS + _STEP_2 + _DETAILS + _NOT_IN_STEPS
}
STEP_2_FIELDS = (*_STEP_2, *(name for name in _EXTRA_FIELDS if _EXTRA_FIELDS[name]))
DETAIL_FIELDS = (
    *_DETAILS,
    *(name for name in _EXTRA_FIELDS if not _EXTRA_FIELDS[name]),
)
# These are asked for together.
LESSON_FIELDS = ("difficulties", "difficulty_kinds", "transfer")
# The follow-up questions about a short practice, the most useful first.
FOLLOW_UP_FIELDS = (
    *("evidence", *LESSON_FIELDS, "problem", "summary", "themes"),
    *("country", "organisation", "description", "title"),
    *(name for name in _EXTRA_FIELDS if FIELDS[name].label.needed),
    "resources",
)
# The sections shown below the summary, and the rating fields that qualify two of them.
SECTION_FIELDS = (
    *("problem", "description", "stakeholders", "target_groups", "resources"),
    *("funding", "evidence", *LESSON_FIELDS, "trl", "twinning_role"),
    *("looking_for", "interest_disclosure", *_EXTRA_FIELDS),
)
LEVELS = {"evidence": "evidence_level", "transfer": "transfer_readiness"}
