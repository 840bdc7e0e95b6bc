"""Which practices a user may read, and which of their texts are searched."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from bot.domain.common.places.countries import COUNTRIES
from bot.domain.practices.content import Visibility
from bot.domain.practices.models import REMOVED, Practice, PracticeStatus
from bot.domain.practices.texts import readable_text
from bot.domain.practices.validation import LIMITS

RETIRED = frozenset({*REMOVED, PracticeStatus.SUPERSEDED})
PracticeState = tuple[PracticeStatus, Visibility]


class PracticeLabels(NamedTuple):
    """The display names of themes and networks, by slug."""

    themes: Mapping[str, str]
    networks: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class ReadableStates:
    """The states in which a user may read their own and other people's practices."""

    person_id: int
    own: frozenset[PracticeState]
    others: frozenset[PracticeState]

    def __contains__(self, practice: Practice) -> bool:
        states = self.own if practice.author_id == self.person_id else self.others
        return (practice.status, practice.audience) in states


# Of two fields that match equally well, results show the earlier one.
_RANKED_FIELDS = (
    *("title", "title_original", "summary", "problem", "description", "evidence"),
    *("transfer", "difficulties", "resources", "stakeholders", "looking_for"),
    *("organisation", "nuts_name"),
)
_AUTHOR_FIELDS = ("interest_disclosure", "submitter_role")
_TEXTS = (
    *_RANKED_FIELDS,
    *(name for name in LIMITS if name not in _RANKED_FIELDS + _AUTHOR_FIELDS),
)


def passages(practice: Practice, labels: PracticeLabels) -> Iterator[tuple[str, str]]:
    """Yield the name and text of each searchable field; none is about the author."""
    content = practice.content
    # The form fills in the cluster's name as the organisation.
    is_giveaway = (
        practice.is_anonymous and content.organisation == practice.cluster_name
    )
    for name in _TEXTS:
        if getattr(content, name) and not (is_giveaway and name == "organisation"):
            yield name, readable_text(content, name)
    funding = content.funding
    others = {
        "themes": ", ".join(labels.themes.get(slug, slug) for slug in content.themes),
        # Guests search too, and a hit would reveal who shared an anonymous practice.
        "cluster": None if practice.is_anonymous else practice.cluster_name,
        "country": COUNTRIES.get(content.country or "", content.country),
        "networks": ", ".join(
            labels.networks.get(slug, slug) for slug in content.networks
        ),
        "funding": f"{funding.programme or ''} {funding.grant or ''}"
        if funding
        else None,
        "links": " ".join(link.partition("//")[2] for link in content.links),
    }
    yield from ((name, text) for name, text in others.items() if text)
