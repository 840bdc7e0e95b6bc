"""The fields of a practice, each declared once.

Limits, labels in forms, cards and files, and the form's steps derive from here. Labels,
hints and options are read back from offline forms and exports: when you change one, add
the previous text to ``former_wording``.
"""

from dataclasses import dataclass
from typing import Annotated

from bot.domain.practices.choices import (
    TARGET_GROUPS,
    Attribution,
    EvidenceLevel,
    PracticeType,
    Scope,
    Stage,
    TransferReadiness,
    TwinningRole,
    Visibility,
)
from bot.domain.records import (
    LANGUAGE,
    NUTS,
    SLUG,
    Choice,
    Choices,
    Code,
    Count,
    Label,
    Line,
    Lines,
    Record,
    Records,
    Refers,
    RefersAll,
    Words,
    declared,
    inputs,
)

FORMATTABLE = ("problem", "description", "evidence", "transfer")
HIGHEST_TRL = 9
_MONEY = Count(0, 2**53)
_CURRENCY = Code(r"[A-Z]{3}", "Enter a currency code such as EUR (ISO 4217).")


@dataclass(frozen=True, slots=True, kw_only=True)
class Funding:
    """Funding in one currency (ISO 4217); amounts are never added across currencies."""

    total: Annotated[
        int | None,
        _MONEY,
        Label("Total budget", "A whole number, for example 1 200 000."),
    ] = None
    eu: Annotated[
        int | None, _MONEY, Label("EU contribution", "In the same currency.")
    ] = None
    currency: Annotated[
        str | None,
        _CURRENCY,
        Label("Currency", "Amounts in different currencies are never added up."),
    ] = None
    programme: Annotated[str | None, Line(300), Label("Funding programme")] = None
    grant: Annotated[str | None, Line(100), Label("Grant number")] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Provenance:
    """The source of a claim: a source's key, or None if the author is the source."""

    field: Annotated[str | None, SLUG] = None
    claim: Annotated[str, Line(500)]
    status: Annotated[str, Line(40)]
    source: Annotated[str | None, Refers("source")] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeContent:
    """The content that the author writes. Any field may be empty in a draft.

    Dates are ISO 8601 with reduced precision (``YYYY``, ``YYYY-MM``, ``YYYY-MM-DD``).
    ``country`` is ISO 3166-1 alpha-2; ``themes`` and ``networks`` are slugs.
    ``formatted`` names the fields that hold Markdown (``bot.domain.rich_text``); all
    others are plain text, exactly as entered. ``looking_for`` describes what the
    practice offers or seeks.
    """

    title: Annotated[
        str,
        Line(100),
        Label(
            "Title",
            "One line that makes sense to an outsider, for example: Digital "
            "prescriptions in all pharmacies.",
            needed="a title",
        ),
    ] = ""
    title_original: Annotated[
        str | None,
        Line(150),
        Label(
            "Original title",
            "The name it goes by in its own language.",
            heading="Original title",
        ),
    ] = None
    language: Annotated[
        str | None, LANGUAGE, Label("Language of the original title")
    ] = None
    summary: Annotated[
        str,
        Line(160),
        Label("Summary", "One sentence: what is it and who benefits?"),
    ] = ""
    problem: Annotated[
        str,
        Words(rich=500),
        Label(
            "What problem does it solve?",
            "Two or three sentences.",
            heading="Problem",
        ),
    ] = ""
    description: Annotated[
        str,
        # The maximum length of a Slack message, so that pasted text always fits.
        Words(rich=40_000),
        Label(
            "Description",
            "How it works, who is involved and what is new. Leave out anything that "
            "could identify a patient.",
            heading="Description",
            needed="a description",
        ),
    ] = ""
    organisation: Annotated[
        str,
        Line(150),
        Label(
            "Lead organisation",
            "Who runs it? This doesn't have to be your own organisation.",
        ),
    ] = ""
    country: Annotated[str | None, Line(), Label("Country", needed="a country")] = None
    nuts: Annotated[str | None, NUTS, Label("Region code")] = None
    nuts_name: Annotated[str | None, Line(100), Label("Region")] = None
    nuts_version: Annotated[
        str | None, Line(10), Label("Version of the region code")
    ] = None
    scope: Annotated[Scope | None, Choice(Scope), Label("Geographical scope")] = None
    type: Annotated[
        PracticeType | None, Choice(PracticeType), Label("Type of practice")
    ] = None
    themes: Annotated[
        tuple[str, ...],
        RefersAll("theme"),
        Label("Themes"),
    ] = ()
    stage: Annotated[Stage | None, Choice(Stage), Label("Stage")] = None
    start: Annotated[
        str | None,
        Line(when=True),
        Label("Start", "As precise as you can: 2021, 2021-03 or 2021-03-15."),
    ] = None
    end: Annotated[
        str | None, Line(when=True), Label("End", "Leave blank if it is still running.")
    ] = None
    stakeholders: Annotated[
        str,
        Words(500),
        Label(
            "Stakeholders",
            "Types of organisation, such as hospitals, companies or patient groups.",
            asks="Who is involved?",
        ),
    ] = ""
    target_groups: Annotated[
        tuple[str, ...],
        Choices(TARGET_GROUPS),
        Label("Target groups", heading="Target groups"),
    ] = ()
    resources: Annotated[
        str,
        Words(300),
        Label(
            "Resources needed",
            "Budget (with currency), staff and time.",
            heading="Resources",
        ),
    ] = ""
    funding: Annotated[Funding | None, Record(Funding), Label("Funding")] = None
    evidence: Annotated[
        str,
        Words(rich=500),
        Label(
            "How do you know it works?",
            "At least one sentence, ideally with a figure and its year.",
            heading="Evidence",
            needed="one sentence of evidence",
        ),
    ] = ""
    evidence_level: Annotated[
        EvidenceLevel | None, Choice(EvidenceLevel), Label("Type of evidence")
    ] = None
    difficulties: Annotated[
        str,
        Words(300),
        Label(
            "What was difficult?",
            "Others can learn from what went wrong, too.",
            heading="Difficulties",
        ),
    ] = ""
    transfer: Annotated[
        str,
        Words(rich=1000),
        Label(
            "What could others adopt?",
            "What would work elsewhere, what would not, and what others would need "
            "first.",
            heading="Transferability",
        ),
    ] = ""
    transfer_readiness: Annotated[
        TransferReadiness | None,
        Choice(TransferReadiness),
        Label("Readiness for transfer"),
    ] = None
    trl: Annotated[
        int | None, Count(1, HIGHEST_TRL), Label("Technology readiness level")
    ] = None
    twinning_role: Annotated[
        TwinningRole | None,
        Choice(TwinningRole, nothing="none"),
        Label(
            "Are you offering or seeking experience?",
            heading="Offering or seeking experience",
        ),
    ] = None
    looking_for: Annotated[
        str,
        Line(200),
        Label(
            "What is offered or sought",
            "For example: a hospital to trial it for six months. Please leave out "
            "contact details.",
            asks="What are you offering or looking for?",
            heading="Offered or sought",
        ),
    ] = ""
    networks: Annotated[tuple[str, ...], RefersAll("network"), Label("Networks")] = ()
    links: Annotated[
        tuple[str, ...],
        Lines(),
        Label(
            "Links",
            "Up to five web addresses, one per line, each starting with https://.",
        ),
    ] = ()
    interest_disclosure: Annotated[
        str,
        Line(200),
        Label(
            "Disclosure of interest",
            "Does any of the authors have a financial interest in it? If so, say who "
            "and how.",
        ),
    ] = ""
    attribution: Annotated[
        Attribution, Choice(Attribution), Label("Who should be credited?")
    ] = Attribution.ORGANISATION
    visibility: Annotated[Visibility, Choice(Visibility), Label("Who can read it?")] = (
        Visibility.PUBLIC
    )
    valid_as_of: Annotated[
        str | None,
        Line(when=True),
        Label(
            "Information correct as of",
            "When did you last check this information? For example 2021, 2021-03 or "
            "2021-03-15.",
        ),
    ] = None
    submitter_role: Annotated[
        str,
        Line(150),
        Label(
            "Submitter's role",
            "Your role, for example project manager. Please leave out your name.",
        ),
    ] = ""
    provenance: Annotated[
        tuple[Provenance, ...],
        Records(Provenance),
        Label("Sources"),
    ] = ()
    formatted: Annotated[tuple[str, ...], Choices(FORMATTABLE)] = ()


FIELDS = {each.attribute: each for each in declared(PracticeContent)}
# The form's fields in order: two steps, and the optional details.
STEP_1_FIELDS = (
    *("title", "summary", "problem", "description", "organisation", "country"),
    *("cluster", "themes", "stage", "start", "end"),
)
_STEP_2 = (
    *("evidence", "evidence_level", "valid_as_of", "transfer", "transfer_readiness"),
    *("difficulties", "resources", "links"),
)
_DETAILS = (
    *("title_original", "language", "type", "scope", "nuts", "stakeholders"),
    *("target_groups", "trl", "funding", "twinning_role", "looking_for"),
    "interest_disclosure",
)
# Fields asked for with the consent or only offline, and those that only imports set.
_APART = (
    *("attribution", "visibility", "submitter_role"),
    *("nuts_name", "nuts_version", "networks", "provenance"),
)
# Any other labelled field is appended automatically: to step 2 if it is required or has
# ``Asks(first=True)``, otherwise to the details.
_OTHERS = {
    name: asks.first or bool(FIELDS[name].label.needed)
    for name, asks in inputs(PracticeContent).items()
    if name not in STEP_1_FIELDS + _STEP_2 + _DETAILS + _APART
}
STEP_2_FIELDS = (*_STEP_2, *(name for name in _OTHERS if _OTHERS[name]))
DETAIL_FIELDS = (*_DETAILS, *(name for name in _OTHERS if not _OTHERS[name]))
# The follow-up questions about a short practice, the most useful first.
ASKED_LATER = (
    *("evidence", "resources", "transfer", "problem", "summary", "themes"),
    *("country", "organisation", "description", "title"),
    *(name for name in _OTHERS if FIELDS[name].label.needed),
)
# The sections shown below the summary, and the rating fields that qualify two of them.
PARTS = (
    *("problem", "description", "stakeholders", "target_groups", "resources"),
    *("funding", "evidence", "difficulties", "transfer", "trl", "twinning_role"),
    *("looking_for", "interest_disclosure", *_OTHERS),
)
LEVELS = {"evidence": "evidence_level", "transfer": "transfer_readiness"}
