"""The paper's own records, and the snapshot a document is assembled from."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum
from functools import cached_property
from typing import Annotated

from bot.domain.clusters import (
    Cluster,
    ExternalStakeholder,
    Network,
    OrganisationStatus,
    Source,
    Theme,
)
from bot.domain.matching import Offer
from bot.domain.meetings import Decision, Meeting, MeetingStatus
from bot.domain.pictures import Picture
from bot.domain.practices import Practice
from bot.domain.recommendations import Recommendation, RecommendationStatus
from bot.domain.records import (
    KEY,
    LANGUAGE,
    PARTY,
    REVISION,
    SLUG,
    Choice,
    Column,
    Day,
    Flag,
    Line,
    Moment,
    Named,
    Records,
    Verbatim,
)
from bot.domain.schemes import Scheme
from bot.domain.successions import Lineage, Succession
from bot.domain.whitepaper.credit import Contributor


class SectionMode(StrEnum):
    """Who writes a section."""

    GENERATED = "generated"
    HANDWRITTEN = "handwritten"
    MIXED = "mixed"


class SectionState(StrEnum):
    """How far a section is; ``sections.py`` says what follows what."""

    EMPTY = "empty"
    DRAFT = "draft"
    IN_REVIEW = "in_review"
    AGREED = "agreed"


# What a paper's status says where the program looks at it; the others are the chair's.
DRAFTING, PUBLISHED = "drafting", "published"
TITLE_PAGE = "title_page"
SUMMARY = "executive_summary"
# The key of a theme's opening text begins with this; no other key has a hyphen there.
THEME_PREFIX = "theme-"
_KEY_LIMIT = 80
# Drafts prompt for these, but a paper is complete without them.
_SUGGESTED = {"introduction", "analysis", "outlook", "annex_glossary"}
# These are in the paper once somebody has written them.
_OPTIONAL = {"foreword", "annex_instruments"}


def opening_key(theme: Theme) -> str:
    """Return the key of the section that holds the opening text of a theme."""
    return f"{THEME_PREFIX}{theme.slug}"[:_KEY_LIMIT]


@dataclass(frozen=True, slots=True, kw_only=True)
class Section:
    """One section of the paper.

    ``body`` is what editors wrote by hand: Markdown, byte for byte. ``revision``
    counts its versions. ``owner`` is a key of a person or cluster, ``owner_name``
    what is printed; ``due_on`` is when it should be written. ``template`` writes the
    generated part where the key does not say it. A removed section is out of the
    paper, its texts are kept.
    """

    id: int = 0
    key: Annotated[str, Line(80)]
    title: Annotated[str, Line(150)]
    position: int
    mode: Annotated[SectionMode, Choice(SectionMode)]
    owner: Annotated[str | None, PARTY] = None
    owner_name: str | None = None
    due_on: Annotated[date | None, Day(), Named("due")] = None
    locked: Annotated[bool, Flag()] = False
    body: Annotated[str | None, Verbatim(), Named("body_md")] = None
    revision: Annotated[int, REVISION] = 1
    state: Annotated[SectionState, Choice(SectionState)] = SectionState.EMPTY
    template: Annotated[str | None, SLUG] = None
    is_removed: Annotated[bool, Flag(), Named("removed")] = False

    @property
    def is_protected(self) -> bool:
        """Whether it has a part that only people write."""
        return self.mode is not SectionMode.GENERATED

    @property
    def has_words(self) -> bool:
        """Whether people wrote something in it."""
        return bool((self.body or "").strip())

    @property
    def is_unwritten(self) -> bool:
        """Whether people should write it and have not begun."""
        is_theirs = self.mode is SectionMode.HANDWRITTEN or (
            self.mode is SectionMode.MIXED and self.key == SUMMARY
        )
        return is_theirs and not self.has_words and not self.is_optional

    @property
    def is_wanted(self) -> bool:
        """Whether it is unwritten and would be missed; a mere suggestion is not."""
        return self.is_unwritten and (bool(self.due_on) or self.key not in _SUGGESTED)

    @property
    def is_opening(self) -> bool:
        """Whether it is the opening text of a theme, printed among the practices."""
        return self.key.startswith(THEME_PREFIX)

    @property
    def is_optional(self) -> bool:
        """Whether nobody is prompted to write it."""
        return self.key in _OPTIONAL or self.is_opening

    @property
    def is_left_out(self) -> bool:
        """Whether the paper goes without it: taken out, or optional and not begun."""
        is_begun = self.mode is not SectionMode.HANDWRITTEN or self.has_words
        return self.is_removed or (self.is_optional and not is_begun)

    def is_overdue(self, today: date) -> bool:
        """Whether its day is over and the group has not agreed to it."""
        is_late = self.due_on is not None and self.due_on < today
        return is_late and self.state is not SectionState.AGREED


@dataclass(frozen=True, slots=True, kw_only=True)
class Paper:
    """The paper's own record: title page facts and its sections in order."""

    id: int = 0
    key: Annotated[str | None, KEY, Named("id")] = None
    title: Annotated[str, Line(200)]
    subtitle: Annotated[str, Line(200)] = ""
    contact: Annotated[str | None, Line(200)] = None
    language: Annotated[str, LANGUAGE] = "en"
    licence: Annotated[str, Line(40)] = "CC-BY-4.0"
    status: Annotated[str, SLUG] = "drafting"
    version: Annotated[str, Line(20), Column("label")] = "0.1"
    sections: Annotated[tuple[Section, ...], Records(Section)] = ()

    @property
    def is_published(self) -> bool:
        """Whether the newest edition is the paper itself, and nothing came after it."""
        return self.status == PUBLISHED


class EditionState(StrEnum):
    """Whether an edition is a draft, the paper itself, or was taken back."""

    DRAFT = "draft"
    PUBLISHED = "published"
    WITHDRAWN = "withdrawn"


@dataclass(frozen=True, slots=True, kw_only=True)
class Edition:
    """One assembled draft, kept as it was; ``sha256`` is of the Markdown bytes.

    ``fingerprint`` identifies the content without edition number and date, so that
    drafting again without a change is the same edition. ``said`` is why it was
    withdrawn; ``settled_at`` when it was published or withdrawn.
    """

    id: int = 0
    version: Annotated[str, Line(20), Column("label")]
    as_of: Annotated[date, Day()]
    sha256: Annotated[str, Line(64)]
    fingerprint: Annotated[str, Line(64)]
    summary: Annotated[str, Verbatim(None)] = ""
    markdown: Annotated[str, Verbatim(None)] = ""
    state: Annotated[EditionState, Choice(EditionState)] = EditionState.DRAFT
    said: Annotated[str, Verbatim()] = ""
    settled_at: Annotated[datetime | None, Moment()] = None

    @property
    def is_published(self) -> bool:
        """Whether it is the paper itself and no draft of it."""
        return self.state is EditionState.PUBLISHED


@dataclass(frozen=True, kw_only=True)
class Snapshot:
    """Everything the paper is made of, read in one transaction.

    ``practices`` holds all practices that have a number, printable or not; the
    assembly selects and counts. Lists are in stable order (number, position).
    ``decisions`` are those outside of meetings, the others are in theirs.
    ``pictures`` are those that hand-written texts show.
    """

    group_name: str
    objectives: str
    paper: Paper
    themes: tuple[Theme, ...] = ()
    clusters: tuple[Cluster, ...] = ()
    externals: tuple[ExternalStakeholder, ...] = ()
    networks: tuple[Network, ...] = ()
    practices: tuple[Practice, ...] = ()
    recommendations: tuple[Recommendation, ...] = ()
    meetings: tuple[Meeting, ...] = ()
    sources: tuple[Source, ...] = ()
    editions: tuple[Edition, ...] = ()
    successions: tuple[Succession, ...] = ()
    offers: tuple[Offer, ...] = ()
    schemes: tuple[Scheme, ...] = ()
    decisions: tuple[Decision, ...] = ()
    contributors: tuple[Contributor, ...] = ()
    pictures: tuple[Picture, ...] = ()

    @cached_property
    def lineage(self) -> Lineage:
        """Who follows whom, with the names as the group has them now."""
        return Lineage(self.successions, {e.key: e.name for e in self.clusters})

    @cached_property
    def current(self) -> Sequence[Cluster]:
        """The clusters of the group as it is now; five that became one are one."""
        active = (e for e in self.clusters if e.status is OrganisationStatus.ACTIVE)
        return [each for each in active if not self.lineage.has_ended(each.key)]

    @property
    def held(self) -> Sequence[Meeting]:
        """The meetings that took place."""
        return [each for each in self.meetings if each.status is MeetingStatus.HELD]

    @property
    def adopted(self) -> Sequence[Recommendation]:
        """The adopted recommendations by number."""
        known = sorted(self.recommendations, key=lambda each: each.number)
        return [each for each in known if each.status is RecommendationStatus.ADOPTED]

    @property
    def newest(self) -> Edition | None:
        """The last edition so far."""
        return self.editions[-1] if self.editions else None
