"""Which clusters work on a topic, judging by their practices, offers and profiles."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from bot.domain.common.words import SearchQuery, words_of
from bot.domain.group.clusters import Cluster
from bot.domain.group.members import Member
from bot.domain.overview.search import Hit, similarity
from bot.domain.practices import Practice

# Admits other word forms and related words, but not "medicine" for "telemedicine".
_MIN_RATING = 0.8


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterContacts:
    """A cluster's people, and what connects it with a topic."""

    cluster: Cluster
    people: Sequence[Member]
    practices: Sequence[Practice]
    offers: Sequence[str]
    priorities: Sequence[str]


def is_about(text: str, query: SearchQuery) -> bool:
    """Whether a text has every search word, or one that stands for it."""
    vocabulary = dict.fromkeys(words_of(text), 1)
    for word in query.words:
        term = SearchQuery(text=word, words=(word,))
        variants = similarity.variants(term, vocabulary, documents=1)
        if not any(variant.rating >= _MIN_RATING for variant in variants):
            return False
    return True


def credited_practices(hits: Iterable[Hit], query: SearchQuery) -> list[Practice]:
    """Return the current practices on a topic whose cluster agreed to be credited."""
    practices = []
    for hit in hits:
        record = hit.record
        if record.practice is None or record.practice.is_anonymous or record.is_retired:
            continue
        # A nearest match may share just one word, which is too little to name anyone.
        if hit.is_exact or is_about(" ".join(record.zones()), query):
            practices.append(record.practice)
    return practices
