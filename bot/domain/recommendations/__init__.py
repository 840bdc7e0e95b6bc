"""The group's recommendations, each with its addressees and evidence."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Annotated, NamedTuple

from bot.domain.clusters import Theme
from bot.domain.practices import Provenance
from bot.domain.records import (
    KEY,
    SLUG,
    Asks,
    Choice,
    Choices,
    Label,
    Line,
    Named,
    Numbered,
    Records,
    Refers,
    RefersAll,
    Words,
    declared,
)
from bot.domain.references import Kind, label

# In the order in which the paper groups them.
ADDRESSEES = (
    "eu",
    "national",
    "regional",
    "local",
    "payer",
    "care_provider",
    "cluster",
    "industry",
    "funder",
    "research",
)
# Within about two years, within five years, or later.
HORIZONS = ("short", "medium", "long")
_TITLE = "The heading in the paper. If you leave it empty, I'll use the sentence above."
_EXAMPLE = "For example: Regions should allow vouchers to be spent across borders."


class RecommendationStatus(StrEnum):
    """The status of a recommendation."""

    PROPOSED = "proposed"
    DISCUSSED = "discussed"
    ADOPTED = "adopted"
    REJECTED = "rejected"
    MERGED = "merged"
    SUPERSEDED = "superseded"


@dataclass(frozen=True, slots=True, kw_only=True)
class Recommendation:
    """A recommendation; ``evidence`` and ``decision`` are record numbers.

    ``endorsed_by`` holds the keys of the clusters that explicitly supported it in its
    last round.
    """

    number: Annotated[int, Numbered(Kind.RECOMMENDATION)]
    key: Annotated[str | None, KEY, Named("id")] = None
    title: Annotated[str, Line(200), Label("Short title", _TITLE)]
    statement: Annotated[str, Words(3000), Label("What should be done?", _EXAMPLE)]
    rationale: Annotated[str, Words(3000), Label("Rationale"), Asks(first=True)]
    addressees: Annotated[tuple[str, ...], Choices(ADDRESSEES), Asks(first=True)] = ()
    evidence: Annotated[
        tuple[int, ...],
        RefersAll(Kind.PRACTICE),
        Named("evidence_practices"),
        Asks(first=True),
    ] = ()
    themes: Annotated[tuple[str, ...], RefersAll("theme"), Asks()] = ()
    horizon: Annotated[str | None, SLUG, Label("Time frame")] = None
    status: Annotated[RecommendationStatus, Choice(RecommendationStatus)] = (
        RecommendationStatus.PROPOSED
    )
    decision: Annotated[int | None, Refers(Kind.DECISION)] = None
    dissent: Annotated[str | None, Words()] = None
    provenance: Annotated[tuple[Provenance, ...], Records(Provenance)] = ()
    endorsed_by: tuple[str, ...] = ()

    @property
    def ref(self) -> str:
        """The reference, for example ``R-3``."""
        return label(Kind.RECOMMENDATION, self.number)


class Offered(NamedTuple):
    """The modal's options: themes, and practice titles by reference."""

    themes: Sequence[Theme]
    practices: Mapping[str, str]


FIELDS = {each.attribute: each for each in declared(Recommendation)}
BLANK = Recommendation(number=0, title="", statement="", rationale="")
