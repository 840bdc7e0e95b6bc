"""Separates page numbers and running headers and footers from a PDF's text."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import islice, pairwise

from bot.documents.blocks import MINUTES_FOOTER, MINUTES_TITLE
from bot.documents.pdf.lines import Line

_PAGE = (
    r"(?:page|seite|p[aá]gina|side|sida|str[oa]na|sivu|oldal|σελίδα|slide|folie"
    r"|(?:p[aá]?g|blz|str|lk|psl|lpp|σελ|стр)\.?|[ps]\.)"
)
_TOTAL = r" ?(?:/|\||of|von|sur|de|di|din|van|af|av|ze?|od) ?\d{1,4}"
_PAGE_NUMBER = re.compile(
    rf"[-\u2013\s]*(?:{_PAGE} ?)?(?P<number>\d{{1,4}})(?:{_TOTAL})?[-\u2013\s]*",
    re.IGNORECASE,
)
# A whole number, unlike a part of "0.5" or "11/03/2026".
_NUMBER = re.compile(
    rf"(?P<word>\b{_PAGE}:? ?)?(?<!\d)(?<!\d[-.,/:])(?P<number>\d{{1,4}})"
    rf"(?P<total>{_TOTAL})?(?![-.,/:]?\d|%)",
    re.IGNORECASE,
)
_BARS = "|·•"
_SEPARATORS = f"{_BARS}-\u2013\u2014/()[]"
_ENDS_WITH_PAGE = re.compile(
    rf"[-\u2013\u2014{_BARS}] {_PAGE}(?: \d{{1,4}}(?:{_TOTAL})?)?$", re.IGNORECASE
)
_EDGE_LINES = 4
_FOOT_LINES = 14  # a letterhead's footer has several columns
_SAME_HEIGHT = 4  # points
_FOOT_HEIGHT = 72  # points: the usual bottom margin
_MIN_GAP = 2  # times the font size, between the margin's text and the body
_MIN_FOOTER_WORDS = 5
_MAX_NUMBERS = 20  # in a line; each is compared with all those on nearby pages
_FIRST_YEAR = 1900
_MAX_NUMBER_SIZE = 1.5  # times the size of the text; a larger number is a figure
# A line's text and, if a page number was taken out, its offset from the page's index.
_Key = tuple[str, int | None]


@dataclass(frozen=True, slots=True)
class Pages:
    """Each page's own lines, and one copy of those that run through the margins."""

    bodies: list[list[Line]]
    running: list[Line]


def split_margins(pages: Sequence[Sequence[Line]], body_size: float) -> Pages:
    """Remove page numbers and repeated lines. A headline stays where it first is."""
    edges = [_edge_lines(page) for page in pages]
    keys = [_keys(page, edges[at], at, body_size) for at, page in enumerate(pages)]
    bodies = []
    running: dict[_Key, Line] = {}
    for at, page in enumerate(pages):
        dropped = set()
        for line, key in sorted(keys[at], key=lambda pair: -pair[0].baseline):
            if line in dropped:
                continue
            is_margin = key[1] is not None or line.baseline < _FOOT_HEIGHT
            is_headline = _stands_out(line, body_size) and not is_margin
            # Left and right pages may have different headers, but not headlines.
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
            elif before or after or _is_lone_footer(line):
                dropped.add(line)
                running.setdefault(key, line)
        bodies.append([line for line in page if line not in dropped])
    return Pages(bodies, [*running.values()])


def with_repeats_aside(pages: Sequence[Sequence[Line]]) -> list[list[Line]]:
    """Mark lines that recur in the same position on most pages, such as page tabs."""

    def place(line: Line) -> tuple[str, int]:
        return line.text, round(line.baseline)

    counts = Counter(key for page in pages for key in set(map(place, page)))

    def marked(line: Line) -> Line:
        is_repeated = counts[place(line)] > max(len(pages) / 2, 1)
        return replace(line, is_aside=True) if is_repeated else line

    return [[*map(marked, page)] for page in pages]


def without_own_margins(page: Sequence[Line], *, is_first: bool) -> list[Line]:
    """Return a page of Convenor's minutes or template without its header and footer."""
    top = _before_gap(sorted(page, key=lambda line: -line.baseline))
    foot = (line for line in page if line.baseline < _FOOT_HEIGHT)
    own = [line for line in foot if MINUTES_FOOTER.match(line.text)]
    if top and not is_first and MINUTES_TITLE.match(top[0].text):
        own += [line for line in top if line.size == top[0].size]
    return [line for line in page if line not in own]


def _is_lone_footer(line: Line) -> bool:
    """Whether it is a footer even on a single page: "Annual report | Page 1"."""
    return line.baseline < _FOOT_HEIGHT and bool(_ENDS_WITH_PAGE.search(line.text))


def _edge_lines(page: Sequence[Line]) -> list[Line]:
    """Return the first and last lines that a gap sets apart from the rest."""
    ordered = sorted(page, key=lambda line: line.baseline)
    foot = _before_gap(ordered)
    if len(foot) == 1 and _number(foot[0]) is not None:
        # A footer may stand well above the page number.
        above = _before_gap(ordered[1:])
        foot += [line for line in above if line.baseline < _FOOT_HEIGHT]
    lines = [*foot, *_before_gap(ordered[::-1])]
    return [line for line in lines or ordered[:1] if not line.cells]


def _before_gap(inward: Sequence[Line]) -> list[Line]:
    for at, (line, following) in enumerate(pairwise(inward[:_FOOT_LINES]), start=1):
        if at > _EDGE_LINES and line.baseline >= _FOOT_HEIGHT:
            break
        gap = abs(line.baseline - following.baseline)
        if gap > _MIN_GAP * min(line.size, following.size):
            return [*inward[:at]]
    return []


def _stands_out(line: Line, body_size: float) -> bool:
    return line.size > body_size or line.is_bold


def _keys(
    page: Sequence[Line], edge: Sequence[Line], at: int, body_size: float
) -> list[tuple[Line, _Key]]:
    """Return what the outer lines would share with their copies on other pages."""
    ordered = sorted(page, key=lambda line: line.baseline)
    keys: list[tuple[Line, _Key]] = []
    # On a full page no gap sets the footer apart, but its number gives it away.
    for line in dict.fromkeys([*edge, *ordered[:1], *ordered[-1:]]):
        if line in edge:
            keys.append((line, (line.text, None)))
        for match in islice(_NUMBER.finditer(line.text), _MAX_NUMBERS):
            if _may_count_pages(match, line, body_size):
                rest = line.text[: match.start()] + line.text[match.end() :]
                offset = int(match["number"]) - at
                keys.append((line, (rest.strip(f"{_SEPARATORS} "), offset)))
    return keys


def _may_count_pages(match: re.Match[str], line: Line, body_size: float) -> bool:
    """Whether a number stands where a page number would.

    "Pilot 2" is a heading and "Homes: 2" a figure, but "Annual report | 2" is a footer.
    """
    before = line.text[: match.start()].rstrip()[-1:]
    after = line.text[match.end() :].lstrip(". ")[:1]
    if int(match["number"]) >= _FIRST_YEAR or line.size > body_size * _MAX_NUMBER_SIZE:
        return False
    if match["word"] or "/" in match[0] or {before, after} & {*_BARS}:
        return True
    is_in_foot = line.baseline < _FOOT_HEIGHT
    if not is_in_foot and _stands_out(line, body_size):
        return False
    is_small_print = is_in_foot and line.size < body_size
    is_apart = not before or not after or {before, after} <= {*_SEPARATORS}
    is_long = len(line.text.split()) >= _MIN_FOOTER_WORDS
    return (
        bool(is_apart or is_small_print or match["total"]) and is_long and before != ":"
    )


def _occurs(line: Line, key: _Key, pages: Sequence[list[tuple[Line, _Key]]]) -> bool:
    return any(
        other_key == key and abs(other.baseline - line.baseline) <= _SAME_HEIGHT
        for page in pages
        for other, other_key in page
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
