"""Draws Europe with some countries highlighted. Slides must work without Typst."""

import re
from collections.abc import Collection
from io import BytesIO

from PIL import Image, ImageDraw

from bot.domain.practices.images import Picture
from bot.domain.whitepaper.editions import MAP
from templates.whitepaper.documents import words
from templates.whitepaper.documents.graphics import europe_map

_UNITS = 600
# Countries with fewer, like Malta and Luxembourg, are too small to see without a dot.
_MIN_EDGES = 10
_DOT_RADIUS = 8
_EMPTY_FILL = "#E3E6EB"
_POINT = re.compile(r"(-?\d+),(-?\d+)")


def locator(codes: Collection[str], accent: str, *, scale: int = 3) -> Picture | None:
    """Return the map, or None if none of the countries is on it.

    It is 300 pixels wide for each step of ``scale``.
    """
    marked = [country for country in europe_map.outlines() if country.code in codes]
    if not marked:
        return None
    image = Image.new("RGB", (_UNITS * scale, _UNITS * scale), "white")
    draw = ImageDraw.Draw(image)
    for country in europe_map.outlines():
        for ring in country.path.split("Z")[:-1]:
            points = [_scaled(x, y, scale) for x, y in _POINT.findall(ring)]
            draw.polygon(points, f"#{accent}" if country in marked else _EMPTY_FILL)
            draw.line([*points, points[0]], "white", scale)
    for country in marked:
        if country.path.count("L") < _MIN_EDGES:
            draw.circle(
                _scaled(country.x, country.y, scale), _DOT_RADIUS * scale, f"#{accent}"
            )
    file = BytesIO()
    # Pillow draws jagged edges, so the map is drawn at twice its size and then reduced.
    image.reduce(2).save(file, "PNG")
    names = words.countries([country.code for country in marked], most=len(marked))
    return Picture(
        name=MAP, alt=f"Map of Europe showing {names}.", content=file.getvalue()
    )


def _scaled(x: str, y: str, scale: int) -> tuple[int, int]:
    return int(x) * scale, int(y) * scale
