"""Measures text, because PowerPoint shrinks it to fit only once someone edits it.

The deck uses Calibri, like the Word export. Text is measured in the PDF's Open Sans,
which is wider, so it also fits where a viewer substitutes a font such as Arial.
"""

from collections.abc import Sequence
from math import ceil

from templates.whitepaper.documents.slides.layouts import (
    BULLET_INDENT,
    Frame,
    Paragraph,
    Style,
)
from templates.whitepaper.documents.typesetting.text_widths import count_lines

_MIN_SIZE = 12
_COMFORTABLE_SCALE = 0.9
_LINE_HEIGHT = 1.22


def font_size(frame: Frame, style: Style, scale: float = 1) -> int:
    """Return the size of text in a placeholder; scaling never makes it unreadable."""
    size = frame.resolve(style).size * frame.zoom
    if scale > 1 and size != Style.TEXT.size:  # only body text is enlarged
        return round(size)
    return round(max(size * scale, min(size, _MIN_SIZE)))


def best_scale(frame: Frame, paragraphs: Sequence[Paragraph]) -> float | None:
    """Return the largest scale at which the paragraphs fit, if there is one."""
    has_body_text = any(
        font_size(frame, item.style) == Style.TEXT.size for item in paragraphs
    )
    # Large type can shrink further than body text.
    smallest = 80 if has_body_text else 60
    height = frame.height - 2 * frame.padding[1]
    percentages = list(range(100, smallest - 1, -10))
    # Text that leaves a third of its box empty would look lost at the usual size.
    is_short = sum(_height(frame, item, 1) for item in paragraphs) <= height * 2 / 3
    if frame.is_plain and has_body_text and is_short:
        percentages.insert(0, 130)
    for percent in percentages:
        scale = percent / 100
        if sum(_height(frame, item, scale) for item in paragraphs) <= height:
            return scale
    return None


def fits(frame: Frame, paragraphs: Sequence[Paragraph]) -> bool:
    """Whether the paragraphs fit at a readable size."""
    return best_scale(frame, paragraphs) is not None


def first_that_fits(frame: Frame, *choices: list[Paragraph]) -> list[Paragraph]:
    """Return the first choice that has text and fits, or else nothing."""
    return next((choice for choice in choices if choice and fits(frame, choice)), [])


def first_in_large_type(frame: Frame, *choices: list[Paragraph]) -> list[Paragraph]:
    """Return the first choice that hardly shrinks, or else the first that fits."""
    for choice in filter(None, choices):
        if (best_scale(frame, choice) or 0) >= _COMFORTABLE_SCALE:
            return choice
    return first_that_fits(frame, *choices)


def even_parts(count: int, most: int) -> list[slice]:
    """Divide items evenly: five become three and two, not four and one."""
    parts = ceil(count / most)
    return [
        slice(ceil(count * index / parts), ceil(count * (index + 1) / parts))
        for index in range(parts)
    ]


def _height(frame: Frame, paragraph: Paragraph, scale: float) -> float:
    size = font_size(frame, paragraph.style, scale)
    width = frame.width - 2 * frame.padding[0]
    if paragraph.style is Style.BULLET:
        width -= BULLET_INDENT
    lines = count_lines(paragraph.text, width / size)
    return lines * size * _LINE_HEIGHT + paragraph.style.space_above
