"""Folds text to lower case without accents, so that it can be compared."""

import re
import unicodedata
from functools import lru_cache

from anyascii import anyascii

_NOT_ASCII = re.compile(r"[^\x00-\x7f]+")
_NO_LETTER = re.compile(r"[\W_]+")
_ACCENTED = map(chr, range(0xC0, 0x250))
_BASE_CHARACTERS = str.maketrans("\u2019\u2013\u2014", "'--") | str.maketrans(
    {letter: unicodedata.normalize("NFD", letter)[0] for letter in _ACCENTED}
)


def fold(text: str) -> str:
    """Return text in lower-case ASCII, transliterating other scripts."""
    return anyascii(text).lower()


def fold_aligned(text: str) -> str:
    """Return text in lower case without accents, keeping each character's position."""
    return (text if text.isascii() else text.translate(_BASE_CHARACTERS)).lower()


def fold_for_search(text: str) -> str:
    """Like ``fold``, but a letter gives the same result with or without its accent.

    For example, Cyrillic й and и both give "i". The search index stores these results.
    """
    if not text.isascii():
        # NFKD (Unicode Standard Annex #15) separates letters from their accents.
        decomposed = unicodedata.normalize("NFKD", text)
        text = _NOT_ASCII.sub(lambda match: _transliterate(match[0]), decomposed)
    return text.lower()


def letters_only(text: str) -> str:
    """Return the letters and digits of a text, which survive a word processor."""
    # Most matches would be spaces, which ``replace`` removes several times faster.
    return _NO_LETTER.sub("", text.replace(" ", ""))


@lru_cache(maxsize=4096)
def _transliterate(characters: str) -> str:
    return anyascii("".join(c for c in characters if not unicodedata.combining(c)))
