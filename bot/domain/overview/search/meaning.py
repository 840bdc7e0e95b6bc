"""Search by meaning: what the model reads, and how its matches join those by words."""

import re
import textwrap
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from bot.domain.common.vectors import Nearest
from bot.domain.common.words import SearchQuery, excerpt
from bot.domain.overview.search.models import Hit, Passage, SearchRecord, hit_for

# How many records the model may add to those that the words found.
MAX_CANDIDATES = 8
# The model reads 128 tokens, and a shorter passage keeps to one subject.
_PASSAGE_LENGTH = 300
_OVERVIEW_LENGTH = 600
# Each passage costs a run of the model and a stored vector, even in a very long record.
_MAX_PASSAGES = 200
# Stored vectors refer to passages by position, so this cannot follow `sentences.py`.
_SENTENCE_END = re.compile(r"(?<=[.!?])\s+|\n+")
# Lists of names have no meaning to compare, and are found by their words.
_NAME_FIELDS = frozenset(
    {"themes", "networks", "organisation", "cluster", "country", "nuts_name"}
    | {"funding", "links"}
)
# A record that has every word, inflected or in a compound, is as good as exact.
_LITERAL = 0.94
# Chosen for the default model, with tests/tools/search_quality.py.
_WORDS_WEIGHT = 0.1
_CONFIDENT = 0.45
_PLAUSIBLE = 0.2
# Weak matches help when little else is found, but would only pad a longer list.
_FEW = 3


def passages_to_encode(record: SearchRecord) -> list[Passage]:
    """Return an overview of a record, then its texts in short pieces.

    A title or a single sentence is often ambiguous, which the overview makes up for.
    """
    texts = [Passage("title", record.title), *record.passages]
    pieces = [
        Passage(name, piece)
        for name, text in texts
        if name not in _NAME_FIELDS
        for piece in _split(text)
    ]
    distinct = dict.fromkeys(text.rstrip(".") for _, text in pieces)
    overview = Passage("title", ". ".join(distinct)[:_OVERVIEW_LENGTH])
    return [overview, *pieces][:_MAX_PASSAGES] if len(pieces) > 1 else pieces


def _split(text: str) -> Iterator[str]:
    """Yield pieces of a text, of whole sentences where possible."""
    piece = ""
    for sentence in _SENTENCE_END.split(text):
        is_long = len(sentence) > _PASSAGE_LENGTH
        for part in textwrap.wrap(sentence, _PASSAGE_LENGTH) if is_long else [sentence]:
            if piece and len(piece) + len(part) >= _PASSAGE_LENGTH:
                yield piece
                piece = ""
            piece = f"{piece} {part}".strip()
    if piece:
        yield piece


def related_hits(
    candidates: Sequence[tuple[SearchRecord, Nearest | None]],
    query: SearchQuery,
    terms: Sequence[Mapping[str, float]],
    *,
    exact_count: int,
) -> list[Hit]:
    """Rank records by their similarity in meaning plus the search terms they contain.

    ``terms`` rates the words that count for each term. The model always has a nearest
    answer, so weak hits only fill a list that would otherwise have fewer than three.
    """
    scored = []
    for record, nearest in candidates:
        coverage = _coverage(record.zones(), query, terms)
        # Words must suffice for a typing mistake, or a record without vectors.
        similarity = max(nearest.similarity if nearest else 0, _CONFIDENT * coverage)
        score = similarity + _WORDS_WEIGHT * coverage
        if coverage >= _LITERAL:
            score += 1
        hit = hit_for(record, query, terms or [()])
        if nearest and not coverage:
            hit = _with_passage(hit, nearest.position)
        scored.append((score, hit))
    scored.sort(key=lambda pair: -pair[0])
    hits: list[Hit] = []
    for score, hit in scored:
        if score >= _CONFIDENT:
            hits.append(hit)
        elif score >= _PLAUSIBLE and exact_count + len(hits) < _FEW:
            hits.append(replace(hit, is_weak=True))
    return hits


def _coverage(
    words: Collection[str], query: SearchQuery, terms: Sequence[Mapping[str, float]]
) -> float:
    """Rate from 0 to 1 how much of the query a record's words cover."""
    ratings = (
        max((rating for word, rating in term.items() if word in words), default=0)
        for term in terms
    )
    return sum(ratings) / max(len(terms), len(query.words))


def _with_passage(hit: Hit, position: int) -> Hit:
    """Show the passage that the model matched, unless that is the title or overview."""
    for name, text in passages_to_encode(hit.record)[position : position + 1]:
        if name != "title":
            return replace(hit, field=name, passage=excerpt(text, set()))
    return hit
