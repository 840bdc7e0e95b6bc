"""Detects likely duplicates by similar titles, summaries and organisations.

Accents, case, punctuation, word order and a few typos are ignored. A match only
triggers a question; the author decides.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from bot.domain.common.words import joined_words_of
from bot.domain.practices.content import PracticeContent

# Title and summary carry most weight. Organisation and country alone prove nothing,
# because one hospital can have many practices.
_TITLE, _SUMMARY, _ORGANISATION, _COUNTRY = 0.55, 0.30, 0.10, 0.05
# Between the most similar pair in the sample group (53) and its practices retyped with
# a different title (63), or a different summary, organisation and country (70).
THRESHOLD = 60.0
# The most that organisation and country can add to the score.
_REST = 100 * (_ORGANISATION + _COUNTRY)
_ROUNDING = 1e-6
# If titles score below _HALF, summaries must score above _OTHER_HALF to match.
_HALF = 52.0
_OTHER_HALF = (THRESHOLD - _REST - _TITLE * _HALF) / _SUMMARY - _ROUNDING


class Gist(NamedTuple):
    """The fields by which practices are compared."""

    practice_id: int
    revision: int
    title: str
    title_original: str
    summary: str
    organisation: str
    country: str


class Similarity(NamedTuple):
    """How similar a revision of another practice is, from 0 to 100."""

    practice_id: int
    revision: int
    score: float


def gist_of(
    content: PracticeContent, practice_id: int = 0, *, revision: int = 1
) -> Gist:
    """Return the fields by which a practice is compared."""
    return Gist(
        practice_id,
        revision,
        content.title,
        content.title_original or "",
        content.summary,
        content.organisation,
        content.country or "",
    )


def folded(gist: Gist) -> Gist:
    """Return a copy with each text's words folded and sorted.

    This is the expensive part of a comparison, and the result can be cached.
    """
    return gist._replace(
        title=_sorted_words(gist.title),
        title_original=_sorted_words(gist.title_original),
        summary=_sorted_words(gist.summary),
        organisation=_sorted_words(gist.organisation),
    )


def most_similar(
    mine: Gist, others: Iterable[Gist], limit: int = 3
) -> tuple[Similarity, ...]:
    """Return the closest matches to ``mine``; all arguments must be ``folded``."""
    candidates = list(others)
    if not candidates:
        return ()
    _, _, own, original, summaries, *_ = zip(*candidates, strict=True)
    titles = _alike_titles(mine, (own, original))
    texts = _alike(mine.summary, summaries, _OTHER_HALF)
    scored = (
        Similarity(
            *candidates[at][:2],
            _score(mine, candidates[at], title=titles.get(at), summary=texts.get(at)),
        )
        for at in titles.keys() | texts.keys()
    )
    alike = [likeness for likeness in scored if likeness.score >= THRESHOLD]
    return tuple(sorted(alike, key=lambda one: (-one.score, one.practice_id))[:limit])


def _alike_titles(mine: Gist, columns: Iterable[Sequence[str]]) -> dict[int, float]:
    """Compare every title with every other, in both languages."""
    scores: dict[int, float] = {}
    for title in (mine.title, mine.title_original):
        for column in columns:
            for at, ratio in _alike(title, column, _HALF).items():
                scores[at] = max(ratio, scores.get(at, 0.0))
    return scores


def _alike(text: str, column: Sequence[str], least: float) -> dict[int, float]:
    """Return the scores of at least ``least``, by index.

    The loop over thousands of texts runs inside rapidfuzz.
    """
    from rapidfuzz import fuzz, process  # noqa: PLC0415 - only now: the start stays quick

    if not text:
        return {}
    matches = process.extract(
        text, column, scorer=fuzz.ratio, score_cutoff=least, limit=None
    )
    return {at: ratio for _, ratio, at in matches}


def _sorted_words(text: str) -> str:
    return " ".join(sorted(joined_words_of(text)))


def _score(
    one: Gist, other: Gist, *, title: float | None, summary: float | None
) -> float:
    """Return the similarity score, stopping early if it cannot reach the threshold.

    ``title`` and ``summary`` are scores that have already been computed.
    """
    score = _TITLE * (_title_ratio(one, other) if title is None else title)
    needed = (THRESHOLD - _REST - score) / _SUMMARY - _ROUNDING
    if summary is None:
        summary = _ratio(one.summary, other.summary, needed)
    if summary < needed:
        return score
    is_same_country = one.country == other.country != ""
    return (
        score
        + _SUMMARY * summary
        + _ORGANISATION * _ratio(one.organisation, other.organisation)
        + _COUNTRY * 100 * is_same_country
    )


def _title_ratio(one: Gist, other: Gist) -> float:
    return max(
        _ratio(one.title, other.title),
        _ratio(one.title, other.title_original),
        _ratio(one.title_original, other.title),
        _ratio(one.title_original, other.title_original),
    )


def _ratio(one: str, other: str, least: float = 0.0) -> float:
    """Return the similarity of two texts from 0 to 100; empty text scores 0.

    Scores below ``least`` are returned as 0, which is faster.
    """
    from rapidfuzz import fuzz  # noqa: PLC0415 - only now: the start stays quick

    if not one or not other:
        return 0.0
    return fuzz.ratio(one, other, score_cutoff=max(least, 0.0))
