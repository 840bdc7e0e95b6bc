"""Corrects a single typing mistake in a word that a request depends on."""

from collections.abc import Iterable

from bot.domain.common.comparing.diff import count_typos

# Shorter words are too often one letter away from another word.
_MIN_LENGTH = 6


def corrected(word: str, candidates: Iterable[str]) -> str:
    """Return the first candidate that is at most one mistake away, or else the word."""
    for candidate in candidates:
        # People rarely mistype the first letter.
        is_comparable = len(candidate) >= _MIN_LENGTH and candidate[0] == word[:1]
        if is_comparable and count_typos(word, candidate) <= 1:
            return candidate
    return word
