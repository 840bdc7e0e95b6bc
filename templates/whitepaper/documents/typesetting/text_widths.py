"""Measures text in Open Sans, in ems."""

from functools import cache, lru_cache
from pathlib import Path
from typing import Any

lazy from PIL import ImageFont

from templates.common.typesetter import FONTS

_UNITS = 1000
# Open Sans lacks the symbols, emoji and Asian scripts from here on, which are wide.
_FIRST_WIDE = "\u2190"
_WIDE = 1.3


def text_width(text: str) -> float:
    """Return the width of a text on one line."""
    return sum(map(_width, text))


def count_lines(text: str, ems: float) -> int:
    """Return how many lines of this width a paragraph takes."""
    lines = 1
    used = 0.0
    for word in text.split(" "):
        widths = [*map(_width, word)]
        if used and used + sum(widths) > ems:
            lines += 1
            used = 0
        for width in widths:
            if used + width > ems:  # a word that is longer than a line
                lines += 1
                used = 0
            used += width
        used += _width(" ")
    return lines


@lru_cache(maxsize=1024)
def _width(character: str) -> float:
    if character >= _FIRST_WIDE:
        return _WIDE
    return float(_font().getlength(character)) / _UNITS


@cache
def _font() -> Any:
    return ImageFont.truetype(Path(FONTS, "OpenSans-Regular.ttf"), _UNITS)
