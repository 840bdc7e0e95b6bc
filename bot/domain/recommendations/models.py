"""The group's recommendations, each with its addressees and evidence."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Annotated, NamedTuple

from bot.domain.common.records import (
    KEY,
    SLUG,
    EnumField,
    FieldLabel,
    FormOptions,
    JsonKey,
    LongText,
    MultiChoiceField,
    NestedRecords,
    Numbered,
    ReferenceField,
    ReferenceList,
    ShortText,
    declared_fields,
)
from bot.domain.common.references import RecordKind, label
from bot.domain.group.clusters import Cluster, Theme
from bot.domain.practices import Provenance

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
    last round or, before any round, when proposing it.
    """

    number: Annotated[int, Numbered(RecordKind.RECOMMENDATION)]
    key: Annotated[str | None, KEY, JsonKey("id")] = None
    title: Annotated[str, ShortText(200), FieldLabel("Short title", _TITLE)]
    statement: Annotated[
        str, LongText(3000), FieldLabel("What should be done?", _EXAMPLE)
    ]
    rationale: Annotated[
        str, LongText(3000), FieldLabel("Rationale"), FormOptions(first=True)
    ]
    addressees: Annotated[
        tuple[str, ...], MultiChoiceField(ADDRESSEES), FormOptions(first=True)
    ] = ()
    evidence: Annotated[
        tuple[int, ...],
        ReferenceList(RecordKind.PRACTICE),
        JsonKey("evidence_practices"),
        FormOptions(first=True),
    ] = ()
    themes: Annotated[tuple[str, ...], ReferenceList("theme"), FormOptions()] = ()
    horizon: Annotated[str | None, SLUG, FieldLabel("Time frame")] = None
    status: Annotated[RecommendationStatus, EnumField(RecommendationStatus)] = (
        RecommendationStatus.PROPOSED
    )
    decision: Annotated[int | None, ReferenceField(RecordKind.DECISION)] = None
    dissent: Annotated[str | None, LongText()] = None
    provenance: Annotated[tuple[Provenance, ...], NestedRecords(Provenance)] = ()
    endorsed_by: tuple[str, ...] = ()

    @property
    def ref(self) -> str:
        """The reference, for example ``R-3``."""
        return label(RecordKind.RECOMMENDATION, self.number)


class RecommendationOptions(NamedTuple):
    """The modal's options: themes, and practice titles by reference.

    ``endorser`` is the cluster for which the caller may endorse the proposal.
    """

    themes: Sequence[Theme]
    practices: Mapping[str, str]
    endorser: Cluster | None = None


FIELDS = {spec.attribute: spec for spec in declared_fields(Recommendation)}
BLANK = Recommendation(number=0, title="", statement="", rationale="")
