"""The map of where the practices come from, for the paper's first page."""

from collections import Counter
from functools import cache
from pathlib import Path
from typing import NamedTuple

from bot.domain.practices.images import Picture
from bot.domain.whitepaper import colours
from bot.domain.whitepaper.document import Document
from bot.domain.whitepaper.editions import MAP
from templates.common import charts
from templates.common import words as wording

_TITLE = "Where the practices come from"
_MIN_COUNTRIES = 3
_MAX_ROWS = 32
_WIDTH_INCHES = 6.4
_DPI = 200
_EMPTY_FILL = "E3E6EB"
_LIGHTEST_SHADE = 0.45
# Countries such as Malta are too small for an outline at this scale.
_NO_OUTLINE = "M0,0"


class CountryOutline(NamedTuple):
    """A country's centre and SVG path, in a square of 600 units."""

    code: str
    x: str
    y: str
    path: str


@cache
def outlines() -> tuple[CountryOutline, ...]:
    """Return the countries of Europe."""
    lines = Path(__file__).with_name("europe.txt").read_text("utf-8").splitlines()
    return tuple(
        CountryOutline(*line.split()) for line in lines if not line.startswith("#")
    )


def alt_text(paper: Document) -> str:
    """Describe the map, or return nothing if too few countries would be on it."""
    counts = _practices_by_country(paper)
    if sum(country.code in counts for country in outlines()) < _MIN_COUNTRIES:
        return ""
    figures = ", ".join(f"{name} {count}" for name, count in _rows(counts))
    return f"Map of Europe with the number of practices by country: {figures}."


def render(paper: Document) -> Picture:
    """Draw the map beside a list of its figures.

    Raises:
        NotInstalledError: Typst is not installed.
    """
    counts = _practices_by_country(paper)
    accent = colours.accent(paper.accent)
    rows = _rows(counts)
    data = {
        "kind": "map",
        "accent": accent,
        "drawing": _drawing(counts, accent),
        "rows": rows[:_MAX_ROWS],
    }
    note = f"The first {_MAX_ROWS} countries are listed." if rows[_MAX_ROWS:] else ""
    content = charts.draw(_TITLE, note, data, width=_WIDTH_INCHES, dpi=_DPI)
    return Picture(name=MAP, alt=alt_text(paper), content=content)


def _practices_by_country(paper: Document) -> Counter[str]:
    return Counter(box.content.country for box in paper.register if box.content.country)


def _rows(counts: Counter[str]) -> list[tuple[str, str]]:
    """Return each country's name and count, the highest first."""
    codes = sorted(counts, key=lambda code: (-counts[code], wording.country(code)))
    return [(wording.country(code), str(counts[code])) for code in codes]


def _drawing(counts: Counter[str], accent: str) -> str:
    """Return the map as SVG; the more practices, the darker the country."""
    highest = max(counts.values(), default=1)
    shapes = []
    for country in outlines():
        fill = _EMPTY_FILL
        if count := counts[country.code]:
            strength = _LIGHTEST_SHADE + (1 - _LIGHTEST_SHADE) * count / highest
            fill = colours.tint(accent, strength)
        shape = f'path d="{country.path}"'
        if count and country.path == _NO_OUTLINE:
            shape = f'circle cx="{country.x}" cy="{country.y}" r="6"'
        shapes.append(f'<{shape} fill="#{fill}" stroke="#FFFFFF"/>')
    return (
        '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 600 600">'
        f"{''.join(shapes)}</svg>"
    )
