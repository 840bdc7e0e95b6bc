"""Build patterns and sets from the lists of words in the vocabularies."""

import re


def any_of(phrases: str) -> str:
    """Return a pattern for any of some comma-separated patterns, the longest first."""
    # The commas in "{0,3}" and ",?" belong to their pattern.
    options = (" ".join(phrase.split()) for phrase in re.split(r",\s", phrases))
    return f"(?:{'|'.join(sorted(options, key=len, reverse=True))})"


def set_of(words: str) -> frozenset[str]:
    """Return the words that spaces separate."""
    return frozenset(words.split())
