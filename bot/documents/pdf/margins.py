"""Separates page numbers and running headers and footers from a PDF's text."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise

from bot.documents.pdf.lines import Line

_PAGE = r"(?:page|seite|p[aá]gina|side|sida|strona|sivu|slide|folie|[ps]\.)"
_PAGE_NUMBER = re.compile(
    rf"[-\u2013\s]*(?:{_PAGE} ?)?(?P<number>\d{{1,4}})"
    r"(?: ?(?:/|\||of|von|sur|de|di|van|af|av|z) ?\d{1,4})?[-\u2013\s]*",
    re.IGNORECASE,
)
_NUMBER = re.compile(r"(?<![\d.,/])(?<!/ )(?<!of )\d{1,4}(?![\d.,%])")
_PAGE_WORD = re.compile(rf"(?:\b{_PAGE}|[|·•]) ?#|^# ?[|·•]|# ?/ ?\d+$", re.IGNORECASE)
_EDGE_LINES = 4
_SAME_HEIGHT = 4  # points
_MIN_GAP = 2  # times the font size, between the margin's text and the body
_MIN_FOOTER_WORDS = 5
_FIRST_YEAR = 1900
_MAX_NUMBER_SIZE = 1.5  # times the size of the text; a larger number is a figure


@dataclass(frozen=True, slots=True)
class Pages:
    """Each page's own lines, and one copy of those that run through the margins."""

    bodies: list[list[Line]]
    running: list[Line]


def split_margins(pages: Sequence[Sequence[Line]], body_size: float) -> Pages:
    """Remove page numbers and repeated lines. A headline stays where it first is."""
    edges = [_edge_lines(page) for page in pages]
    keys = [
        {line: _key(line, number) for line in edge}
        for number, edge in enumerate(edges, start=1)
    ]
    bodies = []
    running: dict[str, Line] = {}
    for at, page in enumerate(pages):
        dropped = set()
        for line, key in keys[at].items():
            # Left and right pages may have different headers, but not headlines.
            is_headline = line.size > body_size or line.is_bold
            reach = 1 if is_headline else 2
            before = _occurs(line, key, keys[max(at - reach, 0) : at])
            after = _occurs(line, key, keys[at + 1 : at + 1 + reach])
            if (
                _is_page_number(line, at, edges)
                and line.size <= body_size * _MAX_NUMBER_SIZE
            ):
                dropped.add(line)
            elif is_headline:
                dropped |= {line} if before else set()
            elif before or after:
                dropped.add(line)
                running.setdefault(key, line)
        bodies.append([line for line in page if line not in dropped])
    return Pages(bodies, [*running.values()])


def _edge_lines(page: Sequence[Line]) -> list[Line]:
    """Return the first and last lines that a gap sets apart from the rest."""
    ordered = sorted(page, key=lambda line: line.baseline)
    lines = []
    for inward in (ordered[: _EDGE_LINES + 1], ordered[::-1][: _EDGE_LINES + 1]):
        for at, (line, following) in enumerate(pairwise(inward), start=1):
            gap = abs(line.baseline - following.baseline)
            if gap > _MIN_GAP * min(line.size, following.size):
                lines += inward[:at]
                break
    return [line for line in lines or ordered[:1] if not line.cells]


def _key(line: Line, page: int) -> str:
    """Return a line's text without the page number, if that is what a number is.

    "Pilot 2" on page 2 is a heading, but "Annual report | 2" is a footer.
    """
    text = _NUMBER.sub(lambda n: "#" if int(n[0]) == page else n[0], line.text)
    is_outermost = text.startswith("#") or text.endswith("#")
    is_long = is_outermost and len(text.split()) >= _MIN_FOOTER_WORDS
    return text if is_long or _PAGE_WORD.search(text) else line.text


def _occurs(line: Line, key: str, pages: Sequence[dict[Line, str]]) -> bool:
    return any(
        other_key == key and abs(other.baseline - line.baseline) <= _SAME_HEIGHT
        for page in pages
        for other, other_key in page.items()
    )


def _is_page_number(line: Line, at: int, edges: Sequence[Sequence[Line]]) -> bool:
    """Whether a line is the page's number, or counts on from a neighbouring page."""
    if (number := _number(line)) is None:
        return False
    if number == at + 1:
        return True
    if number >= _FIRST_YEAR:
        return False
    for step in (-1, 1):
        if not 0 <= at + step < len(edges):
            continue
        for other in edges[at + step]:
            is_level = abs(other.baseline - line.baseline) <= _SAME_HEIGHT
            if is_level and _number(other) == number + step:
                return True
    return False


def _number(line: Line) -> int | None:
    match = _PAGE_NUMBER.fullmatch(line.text)
    return int(match["number"]) if match else None
