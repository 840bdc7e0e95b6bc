"""Suggests whether a recommendation's new wording is editorial or one of substance."""

import re

from bot.domain.common.diff import similarity
from bot.domain.recommendations import Recommendation
from bot.domain.recommendations.amendments import ChangeKind

_WORD = re.compile(r"[0-9]+|[^\W\d_]+")
# Adding or removing one of these does not change what is asked of whom.
_FUNCTION_WORDS = frozenset(
    (
        *("a", "an", "the", "of", "to", "that", "which", "their", "its", "they", "it"),
        *("is", "are", "be", "in", "on", "at", "for", "and", "s"),
    )
)
_MIN_SPELLING_SIMILARITY = 82  # per cent
_SAME_START = 2


def suggested_kind(before: Recommendation, after: Recommendation) -> ChangeKind:
    """Return the answer to preselect; in doubt it is a change of substance.

    Clusters endorse the statement. A change to it counts as editorial only if it is
    limited to spelling, punctuation, word endings and words such as "the".
    """
    if set(before.addressees) != set(after.addressees):
        return ChangeKind.SUBSTANCE
    old = _words(before.statement)
    new = _words(after.statement)
    if len(old) == len(new) and all(map(_is_same_word, old, new)):
        return ChangeKind.EDITORIAL
    return ChangeKind.SUBSTANCE


def _words(text: str) -> list[str]:
    words = _WORD.findall(text.casefold())
    return [word for word in words if word not in _FUNCTION_WORDS]


def _is_same_word(old: str, new: str) -> bool:
    if old.isdecimal() or new.isdecimal():
        return old == new
    # A prefix can reverse the meaning, as in "unpaid".
    has_same_start = old[:_SAME_START] == new[:_SAME_START]
    return has_same_start and similarity(old, new) >= _MIN_SPELLING_SIMILARITY
