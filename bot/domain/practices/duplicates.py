"""Detects likely duplicates by similar titles, summaries and organisations.

Accents, case, punctuation, word order and a few typos are ignored. A match only
triggers a question; the author decides.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from bot.domain.common.comparing import diff
from bot.domain.common.words import joined_words_of
from bot.domain.practices.content import PracticeContent

# Title and summary carry most weight. Organisation and country alone prove nothing,
# because one hospital can have many practices.
_TITLE = 0.55
_SUMMARY = 0.30
_ORGANISATION = 0.10
_COUNTRY = 0.05
# Between the most similar pair in the sample group (53) and its practices retyped with
# a different title (63), or a different summary, organisation and country (70).
THRESHOLD = 60.0
# The most that organisation and country can add to the score.
_MAX_BONUS = 100 * (_ORGANISATION + _COUNTRY)
# Floating-point error must not cut off a pair that scores exactly the threshold.
_ROUNDING = 1e-6
# If titles score below _TITLE_CUTOFF, summaries must exceed _SUMMARY_CUTOFF to match.
_TITLE_CUTOFF = 52.0
_SUMMARY_CUTOFF = (
    THRESHOLD - _MAX_BONUS - _TITLE * _TITLE_CUTOFF
) / _SUMMARY - _ROUNDING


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


def fold_gist(gist: Gist) -> Gist:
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
    target: Gist, others: Iterable[Gist], limit: int = 3
) -> tuple[Similarity, ...]:
    """Return the closest matches to ``target``; all texts must have been folded."""
    candidates = list(others)
    if not candidates:
        return ()
    _, _, main_titles, original, summaries, *_ = zip(*candidates, strict=True)
    title_scores = _title_scores(target, (main_titles, original))
    summary_scores = _scores(target.summary, summaries, _SUMMARY_CUTOFF)
    scored = (
        Similarity(
            *candidates[index][:2],
            _score(
                target,
                candidates[index],
                title=title_scores.get(index),
                summary=summary_scores.get(index),
            ),
        )
        for index in title_scores.keys() | summary_scores.keys()
    )
    matches = [match for match in scored if match.score >= THRESHOLD]
    return tuple(
        sorted(matches, key=lambda match: (-match.score, match.practice_id))[:limit]
    )


def _title_scores(target: Gist, columns: Iterable[Sequence[str]]) -> dict[int, float]:
    """Compare every title with every other, in both languages."""
    scores: dict[int, float] = {}
    for title in (target.title, target.title_original):
        for column in columns:
            for index, ratio in _scores(title, column, _TITLE_CUTOFF).items():
                scores[index] = max(ratio, scores.get(index, 0.0))
    return scores


def _scores(text: str, column: Sequence[str], cutoff: float) -> dict[int, float]:
    return diff.similarities(text, column, cutoff) if text else {}


def _sorted_words(text: str) -> str:
    return " ".join(sorted(joined_words_of(text)))


def _score(
    first: Gist, second: Gist, *, title: float | None, summary: float | None
) -> float:
    """Return the similarity score, stopping early if it cannot reach the threshold.

    ``title`` and ``summary`` are scores that have already been computed.
    """
    score = _TITLE * (_title_ratio(first, second) if title is None else title)
    needed = (THRESHOLD - _MAX_BONUS - score) / _SUMMARY - _ROUNDING
    if summary is None:
        summary = _ratio(first.summary, second.summary, needed)
    if summary < needed:
        return score
    score += _SUMMARY * summary
    score += _ORGANISATION * _ratio(first.organisation, second.organisation)
    if first.country == second.country != "":
        score += _COUNTRY * 100
    return score


def _title_ratio(first: Gist, second: Gist) -> float:
    return max(
        _ratio(first.title, second.title),
        _ratio(first.title, second.title_original),
        _ratio(first.title_original, second.title),
        _ratio(first.title_original, second.title_original),
    )


def _ratio(first: str, second: str, cutoff: float = 0.0) -> float:
    """Return the similarity of two texts from 0 to 100; empty text scores 0.

    Scores below ``cutoff`` are returned as 0, which is faster.
    """
    if not first or not second:
        return 0.0
    return diff.similarity(first, second, max(cutoff, 0.0))
