"""What a practice contains: each field says here, once, what it is.

Its limit, its words in forms, cards and files, and when it is asked for follow.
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
_CURRENCY = Code(r"[A-Z]{3}", "Write a currency code like EUR (ISO 4217).")


@dataclass(frozen=True, slots=True, kw_only=True)
class Funding:
    """Money of one currency (ISO 4217); amounts are never added across currencies."""

    total: Annotated[
        int | None,
        _MONEY,
        Label("Money in total", "A whole amount, for example 1 200 000."),
    ] = None
    eu: Annotated[
        int | None, _MONEY, Label("Part of it from the EU", "In the same currency.")
    ] = None
    currency: Annotated[
        str | None,
        _CURRENCY,
        Label("Currency", "Amounts of different currencies are never added up."),
    ] = None
    programme: Annotated[str | None, Line(300), Label("Programme that paid")] = None
    grant: Annotated[str | None, Line(100), Label("Grant number")] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Provenance:
    """Where a claim comes from: a source's key, or None for the author's own word."""

    field: Annotated[str | None, SLUG] = None
    claim: Annotated[str, Line(500)]
    status: Annotated[str, Line(40)]
    source: Annotated[str | None, Refers("source")] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeContent:
    """What the author writes. Everything may be missing while it is a draft.

    Dates are ISO 8601 with reduced precision (``YYYY``, ``YYYY-MM``, ``YYYY-MM-DD``);
    ``country`` is ISO 3166-1 alpha-2, ``themes`` and ``networks`` are slugs.
    ``formatted`` names the texts that are Markdown (``bot.domain.rich_text``); all
    others are what was typed, sign for sign. ``looking_for`` says what it offers or
    looks for.
    """

    title: Annotated[
        str,
        Line(100),
        Label(
            "Title",
            "One line that a stranger understands, for example: Digital prescriptions "
            "in all pharmacies.",
            needed="a title",
        ),
    ] = ""
    title_original: Annotated[
        str | None,
        Line(150),
        Label(
            "Title in its own language",
            "As people call it at home.",
            heading="Original title",
        ),
    ] = None
    language: Annotated[str | None, LANGUAGE, Label("Language of that title")] = None
    summary: Annotated[
        str,
        Line(160),
        Label("Summary", "One sentence: what is it and who gains?"),
    ] = ""
    problem: Annotated[
        str,
        Words(rich=500),
        Label(
            "Which problem does it solve?",
            "Two or three sentences.",
            heading="Problem",
        ),
    ] = ""
    description: Annotated[
        str,
        # As long as a Slack message can be, so that a pasted text always fits.
        Words(rich=40_000),
        Label(
            "What is done?",
            "How it works, who takes part, what is new. No information about patients "
            "who could be recognised.",
            heading="What is done",
            needed="a description",
        ),
    ] = ""
    organisation: Annotated[
        str,
        Line(150),
        Label(
            "Organisation in charge",
            "Who runs it? It may be another organisation than yours.",
        ),
    ] = ""
    country: Annotated[str | None, Line(), Label("Country", needed="a country")] = None
    nuts: Annotated[str | None, NUTS, Label("Region code")] = None
    nuts_name: Annotated[str | None, Line(100), Label("Region")] = None
    nuts_version: Annotated[
        str | None, Line(10), Label("Version of the region code")
    ] = None
    scope: Annotated[Scope | None, Choice(Scope), Label("How wide it reaches")] = None
    type: Annotated[
        PracticeType | None, Choice(PracticeType), Label("Kind of practice")
    ] = None
    themes: Annotated[
        tuple[str, ...],
        RefersAll("theme"),
        Label("Themes"),
    ] = ()
    stage: Annotated[Stage | None, Choice(Stage), Label("How far is it?")] = None
    start: Annotated[
        str | None,
        Line(when=True),
        Label("Start", "As exact as you know: 2021, 2021-03 or 2021-03-15."),
    ] = None
    end: Annotated[
        str | None, Line(when=True), Label("End", "Leave it empty when it goes on.")
    ] = None
    stakeholders: Annotated[
        str,
        Words(500),
        Label(
            "Who takes part",
            "Kinds of organisations: hospitals, companies, patients' bodies.",
            asks="Who takes part?",
        ),
    ] = ""
    target_groups: Annotated[
        tuple[str, ...],
        Choices(TARGET_GROUPS),
        Label("Whom it is for", heading="For whom"),
    ] = ()
    resources: Annotated[
        str,
        Words(300),
        Label(
            "Resources needed",
            "Money with its currency, people, time.",
            heading="Resources",
        ),
    ] = ""
    funding: Annotated[Funding | None, Record(Funding), Label("Money")] = None
    evidence: Annotated[
        str,
        Words(rich=500),
        Label(
            "How do you know that it works?",
            "At least one sentence, best with a figure and its year.",
            heading="Evidence",
            needed="one sentence of evidence",
        ),
    ] = ""
    evidence_level: Annotated[
        EvidenceLevel | None, Choice(EvidenceLevel), Label("What is this based on?")
    ] = None
    difficulties: Annotated[
        str,
        Words(300),
        Label(
            "What was difficult?",
            "Failures teach too; others will thank you.",
            heading="Difficulties",
        ),
    ] = ""
    transfer: Annotated[
        str,
        Words(rich=1000),
        Label(
            "What can others take over?",
            "What would work elsewhere, what would not, and what they need first.",
            heading="What others can take over",
        ),
    ] = ""
    transfer_readiness: Annotated[
        TransferReadiness | None,
        Choice(TransferReadiness),
        Label("How ready is it for others?"),
    ] = None
    trl: Annotated[
        int | None, Count(1, HIGHEST_TRL), Label("Technology readiness level")
    ] = None
    twinning_role: Annotated[
        TwinningRole | None,
        Choice(TwinningRole, nothing="none"),
        Label(
            "Does it offer or look for experience?",
            heading="Offers or looks for experience",
        ),
    ] = None
    looking_for: Annotated[
        str,
        Line(200),
        Label(
            "What it looks for or offers",
            "For example: a hospital that tries it for six months. No contact data: "
            "people ask in the group.",
            asks="What does it look for or offer?",
            heading="Looks for or offers",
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
            "Does anybody who wrote this earn money by it? Say who, and how.",
        ),
    ] = ""
    attribution: Annotated[
        Attribution, Choice(Attribution), Label("Whom may the paper name?")
    ] = Attribution.ORGANISATION
    visibility: Annotated[Visibility, Choice(Visibility), Label("Who may read it?")] = (
        Visibility.PUBLIC
    )
    valid_as_of: Annotated[
        str | None,
        Line(when=True),
        Label(
            "Facts as of",
            "When did you last know that all of this is true? 2021, 2021-03 or "
            "2021-03-15.",
        ),
    ] = None
    submitter_role: Annotated[
        str,
        Line(150),
        Label(
            "Role of who submitted it",
            "Your role, for example project manager. No name.",
        ),
    ] = ""
    provenance: Annotated[
        tuple[Provenance, ...],
        Records(Provenance),
        Label("Where the claims come from"),
    ] = ()
    formatted: Annotated[tuple[str, ...], Choices(FORMATTABLE)] = ()


FIELDS = {each.attribute: each for each in declared(PracticeContent)}
# What the form asks for, in its order: in two steps, and in the details that few give.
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
# What is asked with the author's word or outside Slack, and what only files bring.
_APART = (
    *("attribution", "visibility", "submitter_role"),
    *("nuts_name", "nuts_version", "networks", "provenance"),
)
# Any other field with a label finds its place by itself, after those that are named:
# in the details, or in the second step where it is needed or ``Asks(first=True)``.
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
# What one reads below the summary, and what says how far two of these go.
PARTS = (
    *("problem", "description", "stakeholders", "target_groups", "resources"),
    *("funding", "evidence", "difficulties", "transfer", "trl", "twinning_role"),
    *("looking_for", "interest_disclosure", *_OTHERS),
)
LEVELS = {"evidence": "evidence_level", "transfer": "transfer_readiness"}
