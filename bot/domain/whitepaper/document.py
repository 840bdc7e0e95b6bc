"""The document model: the paper's selected and ordered content, before rendering.

It holds only what may be printed; everything else appears as a count. Groups' own
templates see these classes' attributes, so their names are fixed.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import StrEnum
from typing import Self

from bot.domain.common.records import LabelledEnum
from bot.domain.common.references import RecordKind, label
from bot.domain.funding import FundingScheme
from bot.domain.group.clusters import Cluster, Network, Theme
from bot.domain.matching import OfferKind
from bot.domain.meetings import Decision, Meeting
from bot.domain.practices import PracticeContent, PracticeLabel, PracticeStage
from bot.domain.practices.images import Picture
from bot.domain.practices.repeats import is_result_repeated
from bot.domain.recommendations import Recommendation
from bot.domain.whitepaper.arrangement import RecordOrder
from bot.domain.whitepaper.automatic_text import commentary, former_analysis
from bot.domain.whitepaper.automatic_text.live_text import (
    SummaryEdits,
    refresh,
    written_part,
)
from bot.domain.whitepaper.automatic_text.whats_new import WhatsNew
from bot.domain.whitepaper.credit import CreditRole
from bot.domain.whitepaper.models import (
    ANALYSIS,
    SUMMARY,
    Section,
    SectionMode,
    opening_key,
)
from bot.domain.whitepaper.numbering import Numbering

# A handful of recommendations reads best as one list.
_MAX_UNGROUPED = 4


class ExclusionReason(LabelledEnum):
    """Why a practice is not printed, in reporting order."""

    IN_REVIEW = "in_review", "still under review"
    REJECTED = "rejected", "not accepted"
    WITHDRAWN = "withdrawn", "withdrawn"
    SUPERSEDED = "superseded", "superseded"
    GROUP_ONLY = "group_only", "internal to the group"
    NO_CONSENT = "no_consent", "not cleared for publication"
    LEFT_OUT = "left_out", "left out by the editors"


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperCounts:
    """The paper's statistics; ``withheld`` holds a count for each reason.

    ``practices`` and ``countries`` refer to printed practices, ``recommendations`` to
    adopted ones that are not left out. ``decisions_unprinted`` were not adopted or
    mention something that is not printed.
    """

    clusters: int
    cluster_countries: int
    externals: int
    countries: int
    meetings_held: int
    first_meeting: date | None
    last_meeting: date | None
    practices: int
    practices_submitted: int
    practices_accepted: int
    withheld: tuple[tuple[ExclusionReason, int], ...]
    recommendations: int
    recommendations_open: int
    decisions: int
    decisions_unprinted: int
    themes: int
    themes_empty: int
    networks: int
    recommendations_left_out: int = 0

    @property
    def practices_left_out(self) -> int:
        """The number of practices that the editors have left out."""
        return dict(self.withheld).get(ExclusionReason.LEFT_OUT, 0)

    @property
    def practices_withheld(self) -> int:
        """The number of practices submitted but not printed."""
        return sum(number for _, number in self.withheld)


@dataclass(frozen=True, slots=True, kw_only=True)
class CaseBox:
    """A printed practice.

    ``content`` is stripped of internal data: the submitter's role and the provenance.
    ``submitted_by`` is empty for an anonymous contributor. ``label`` is the category it
    was accepted as. ``cluster`` names its cluster and any later merger, unless the
    organisation already does. ``carries`` are the printed recommendations that cite it.
    ``has_lead`` is false if the organisation is only the cluster that is credited.
    ``is_planned`` and ``has_ended`` compare its period with the date of the paper.
    """

    number: int
    content: PracticeContent
    themes: tuple[Theme, ...]
    networks: tuple[str, ...]
    submitted_by: tuple[str, ...]
    references: tuple[int, ...]
    cluster: str = ""
    label: PracticeLabel | None = None
    carries: tuple[Recommendation, ...] = ()
    accepted_at: datetime | None = None
    has_lead: bool = True
    is_planned: bool = False
    has_ended: bool = False

    @property
    def may_be_highlighted(self) -> bool:
        """Whether it may be singled out, which readers take as a sign of success."""
        return not (
            self.label is PracticeLabel.LESSONS_LEARNT
            or self.content.stage is PracticeStage.STOPPED
            or self.is_planned
        )

    @property
    def ref(self) -> str:
        """The reference, for example ``P-7``."""
        return label(RecordKind.PRACTICE, self.number)

    @property
    def repeats_result(self) -> bool:
        """Whether the result only repeats the summary or the description."""
        return is_result_repeated(self.content)


@dataclass(frozen=True, slots=True, kw_only=True)
class ThemeGroup:
    """The practices of one theme; ``elsewhere`` are printed under another theme.

    ``theme`` is None for practices of no known theme.
    """

    theme: Theme | None
    boxes: tuple[CaseBox, ...]
    elsewhere: tuple[CaseBox, ...] = ()

    @property
    def is_gap(self) -> bool:
        """Whether the theme has no practices."""
        return not self.boxes and not self.elsewhere


@dataclass(frozen=True, slots=True, kw_only=True)
class CoverageRow:
    """One theme's printed practices, per country and in total."""

    theme: Theme
    cells: tuple[int, ...]
    total: int


@dataclass(frozen=True, slots=True, kw_only=True)
class CoverageTable:
    """A table of themes by country (ISO 3166-1 codes, in alphabetical order)."""

    countries: tuple[str, ...]
    rows: tuple[CoverageRow, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterProfile:
    """A cluster; ``practices`` are those that may be attributed to it."""

    cluster: Cluster
    networks: tuple[str, ...]
    practices: tuple[int, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Contribution:
    """A cluster's contribution counts; ``short`` is its name in charts.

    ``recommendations`` counts those that cite one of the cluster's practices.
    """

    name: str
    short: str
    key: str
    practices: int
    meetings: int
    recommendations: int

    @property
    def is_empty(self) -> bool:
        """Whether all counts are zero."""
        return not (self.practices or self.meetings or self.recommendations)


@dataclass(frozen=True, slots=True, kw_only=True)
class FormerCluster:
    """A cluster that no longer exists, named with its successor, and its practices."""

    name: str
    key: str
    practices: tuple[int, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class PrintedRecommendation:
    """An adopted recommendation with the printed practices that support it.

    ``decision`` and ``meeting`` are the numbers of the decision that adopted it, if
    printed, and of its meeting. ``endorsed_by`` holds cluster names.
    """

    recommendation: Recommendation
    evidence: tuple[int, ...]
    decision: int | None
    references: tuple[int, ...]
    meeting: int | None = None
    endorsed_by: tuple[str, ...] = ()

    @property
    def ref(self) -> str:
        """The reference, for example ``R-5``."""
        return self.recommendation.ref


@dataclass(frozen=True, slots=True, kw_only=True)
class AddresseeGroup:
    """Recommendations (``advice``) to one addressee.

    Those in ``elsewhere`` are printed under another addressee.
    """

    addressee: str
    advice: tuple[PrintedRecommendation, ...]
    elsewhere: tuple[PrintedRecommendation, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkEntry:
    """A network, its member clusters and the practices that mention it."""

    network: Network
    clusters: tuple[Cluster, ...]
    practices: tuple[int, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Organisation:
    """A contributing organisation; ``names`` lists only people who consented."""

    name: str
    countries: tuple[str, ...]
    names: tuple[str, ...]
    practices: tuple[int, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class CreditEntry:
    """An organisation's CRediT roles, not broken down by person."""

    organisation: str
    roles: tuple[CreditRole, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Contributors:
    """Contributors by organisation, and external stakeholders counted by kind."""

    organisations: tuple[Organisation, ...]
    externals: tuple[tuple[str, int], ...]
    anonymous: int


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingEntry:
    """A row of the meeting log; it counts clusters and guests but names no one."""

    meeting: Meeting
    clusters_present: int
    externals_present: int
    decisions: tuple[int, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionEntry:
    """An adopted decision; ``superseded_by`` is the number of its replacement.

    ``meeting`` is None for a decision taken outside a meeting.
    """

    decision: Decision
    meeting: int | None
    superseded_by: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferEntry:
    """A cluster's request or offer; ``practice`` is set only if that is printed."""

    kind: OfferKind
    cluster: str
    theme: str
    text: str
    until: date
    practice: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Reference:
    """A numbered reference: a link, or a source by its key and description."""

    number: int
    url: str | None = None
    source: str | None = None
    where: str = ""
    cited_by: tuple[str, ...] = ()


class GapKind(StrEnum):
    """The kinds of gap, in reporting order."""

    NO_OWNER = "no_owner"
    UNWRITTEN = "unwritten"
    NO_PLACE = "no_place"
    THEME_EMPTY = "theme_empty"
    CONTRADICTION = "contradiction"
    HEADING_TOO_HIGH = "heading_too_high"
    OPEN_FENCE = "open_fence"
    PICTURE_LINKED = "picture_linked"
    NO_EVIDENCE = "no_evidence"
    NO_ADDRESSEE = "no_addressee"
    FEW_PRACTICES = "few_practices"
    FEW_COUNTRIES = "few_countries"
    EVIDENCE_WITHHELD = "evidence_withheld"
    OLD_FACTS = "old_facts"
    NEVER_CITED = "never_cited"
    WITHHELD = "withheld"
    LEFT_OUT = "left_out"


@dataclass(frozen=True, slots=True, kw_only=True)
class Gap:
    """Something missing or doubtful; which fields are set depends on ``kind``.

    ``subject`` is a section title or a reference such as ``R-5``. ``names`` lists
    several items with the same problem. ``detail`` is an owner, a reason or the text in
    question. ``count`` is the actual number or the required minimum.
    """

    kind: GapKind
    subject: str = ""
    names: tuple[str, ...] = ()
    detail: str = ""
    due_on: date | None = None
    count: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Document:
    """The whole paper as data, ready to render.

    ``chair`` is the cluster that chairs the group, which is the default contact.
    ``accent`` is the colour that the group chose, and ``pictures`` are its uploaded
    images by file name.
    ``automatic_text`` holds the checksums of the automatic summaries. ``numbering`` is
    empty unless the paper is published. ``order`` is the stored order of the printed
    records, which need not list them all. ``whats_new`` is None in a first edition.
    ``unprinted`` are the references of the group's other records.
    """

    title: str
    subtitle: str
    group_name: str
    objectives: str
    language: str
    licence: str
    status: str
    as_of: date
    sections: tuple[Section, ...]
    counts: PaperCounts
    overview: CoverageTable
    clusters: tuple[ClusterProfile, ...]
    themes: tuple[ThemeGroup, ...]
    register: tuple[CaseBox, ...]
    addressees: tuple[AddresseeGroup, ...]
    networks: tuple[NetworkEntry, ...]
    contributors: Contributors
    meetings: tuple[MeetingEntry, ...]
    decisions: tuple[DecisionEntry, ...]
    references: tuple[Reference, ...]
    missing: tuple[Gap, ...] = ()
    former_clusters: tuple[FormerCluster, ...] = ()
    offers: tuple[OfferEntry, ...] = ()
    schemes: tuple[FundingScheme, ...] = ()
    contributions: tuple[Contribution, ...] = ()
    credits: tuple[CreditEntry, ...] = ()
    contact: str = ""
    accent: str = ""
    pictures: Mapping[str, Picture] = field(default_factory=dict)
    chair: Cluster | None = None
    has_default_title: bool = False
    automatic_text: frozenset[str] = frozenset()
    numbering: Numbering = field(default_factory=Numbering)
    order: tuple[str, ...] = ()
    whats_new: WhatsNew | None = None
    summary_edits: SummaryEdits = field(default_factory=SummaryEdits)
    unprinted: frozenset[str] = frozenset()

    def numbered_consecutively(self) -> Self:
        """Return the paper with the numbers that readers outside the group see."""
        boxes = tuple(box for group in self.themes for box in group.boxes)
        refs = [box.ref for box in boxes] + [item.ref for item in self.recommendations]
        numbering = Numbering(tuple(refs), omitted=self.unprinted)
        return replace(self, register=boxes, numbering=numbering)

    @property
    def previous_version(self) -> str:
        """The number of the last publication, if there is one."""
        return self.whats_new.version if self.whats_new else ""

    @property
    def refs(self) -> set[str]:
        """The references of the printed practices and recommendations."""
        practices = {box.ref for box in self.register}
        return practices | {item.ref for item in self.recommendations}

    @property
    def summary_section(self) -> Section | None:
        """The summary, if the outline has one."""
        return next((part for part in self.sections if part.key == SUMMARY), None)

    @property
    def groups_recommendations(self) -> bool:
        """Whether recommendations are printed by addressee instead of as one list."""
        return self.counts.recommendations > _MAX_UNGROUPED

    @property
    def recommendations(self) -> list[PrintedRecommendation]:
        """The recommendations in reading order."""
        items = [item for group in self.addressees for item in group.advice]
        if self.groups_recommendations:
            return items
        order = RecordOrder(self.order)
        return sorted(items, key=lambda item: order.key(item.ref))

    def analysis_text(self, body: str) -> str:
        """Return a version of the analysis in today's stored form."""
        return former_analysis.converted(body, self.automatic_text, self.refs)

    def written_text(self, section: Section) -> str:
        """Return a section's text without the lines that are kept up to date."""
        body = section.body or ""
        known = self.automatic_text
        if section.key == ANALYSIS:
            return commentary.written(self.analysis_text(body))
        if section.key != SUMMARY:
            return body
        kept = refresh(
            body,
            known,
            automatic="",
            lines=(),
            edits=self.summary_edits,
            printed=self.refs,
        )
        return written_part(kept, known)

    @property
    def printed_themes(self) -> list[ThemeGroup]:
        """The themes that have practices, or an introduction that someone wrote."""
        written = {section.key for section in self.sections if section.has_words}
        return [
            group
            for group in self.themes
            if group.boxes or (group.theme and opening_key(group.theme) in written)
        ]

    def boxes(self, numbers: Iterable[int]) -> list[CaseBox]:
        """Return the practices with these numbers, by the numbers that are printed."""
        requested = set(numbers)
        boxes = [box for box in self.register if box.number in requested]
        if self.numbering.order:
            return boxes
        return sorted(boxes, key=lambda box: box.number)

    def has(self, key: str) -> bool:
        """Whether the outline has this section with its generated part."""
        generated = (
            section
            for section in self.sections
            if section.mode is not SectionMode.HANDWRITTEN
        )
        return any(section.key == key for section in generated)
