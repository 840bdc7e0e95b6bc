"""Charts, rendered with Typst if it is installed."""

import json
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from pathlib import Path
from textwrap import wrap
from typing import Any

from bot.domain.common.errors import NotInstalledError
from templates.common.typesetter import FONTS, GlyphReplacer

# The Okabe-Ito palette: distinguishable with any kind of colour blindness and in
# greyscale (https://jfly.uni-koeln.de/color/).
BLUE = "#0072B2"
SKY = "#56B4E9"
ORANGE = "#E69F00"
_PROGRAM = Path(__file__).with_suffix(".typ")
_COLUMNS = 2
_WIDTH = 10.0
_DPI = 140
_NAME_WIDTH = 29
_NAME_LINES = 2


Colour = tuple[float, float, float]
_WHITE = (1.0, 1.0, 1.0)
_BLACK = (0.0, 0.0, 0.0)
# A single hue from light to dark, so that the order survives colour blindness and
# greyscale printing. Cells also show their numbers, so nothing depends on colour alone
# (WCAG 2.2, 1.4.1).
_LIGHTEST = (0.84, 0.91, 0.95)
_DARKEST = (0.0, 0.25, 0.39)
# Above this shade the text turns white. The contrast is at least 4.5:1 on both sides
# (WCAG 2.2, 1.4.3).
_DARK = 0.645
# The lowest count that can get the darkest shade.
_DARKEST_AT = 6
_NARROW = 7.5
_SIDE = 3.4
_CELL = 0.34
_MAP_DPI = 200


@dataclass(frozen=True, slots=True, kw_only=True)
class ChartSeries:
    """A data series, with one value for each name in the chart."""

    label: str
    values: Sequence[int]
    colour: str = BLUE


@dataclass(frozen=True, slots=True, kw_only=True)
class ChartPanel:
    """A bar chart with one bar per name and series.

    ``of`` is the total, drawn as a pale bar behind each value. ``unit`` follows each
    number.
    """

    title: str
    series: Sequence[ChartSeries]
    of: int = 0
    unit: str = ""


def bar_charts(
    title: str,
    note: str,
    *,
    names: Sequence[str],
    panels: Sequence[ChartPanel],
    columns: int = _COLUMNS,
    dpi: float = _DPI,
    width: float = _WIDTH,
) -> bytes:
    """Return a PNG with a grid of bar charts that share their names.

    Raises:
        NotInstalledError: Typst is not installed.
    """
    data = {
        "kind": "bars",
        "names": [short_name(name) for name in names],
        "panels": [asdict(panel) for panel in panels],
        "columns": columns,
    }
    return draw(title, note, data, width=width, dpi=dpi)


def draw(
    title: str, note: str, data: dict[str, Any], *, width: float, dpi: float
) -> bytes:
    """Render the data with ``charts.typ`` as a PNG that is ``width`` inches wide.

    Raises:
        NotInstalledError: Typst is not installed.
    """
    try:
        import typst  # noqa: PLC0415 - an optional package
    except ImportError:
        raise NotInstalledError("Charts are", extra="charts") from None
    header = {
        "title": GlyphReplacer()(title),
        "note": GlyphReplacer()(note),
        "width": width,
    }
    files = {
        "main.typ": _PROGRAM.read_bytes(),
        "chart.json": json.dumps(data | header).encode(),
    }
    # The manual allows several in-memory files, but the type stub does not.
    png: bytes = typst.compile(  # type: ignore[call-overload]
        files, format="png", ppi=dpi, ignore_system_fonts=True, font_paths=[FONTS]
    )
    return png


def short_name(name: str) -> str:
    """Return an axis label of at most two lines."""
    printable = GlyphReplacer()(name)
    lines = wrap(printable, _NAME_WIDTH, max_lines=_NAME_LINES, placeholder=" …")
    return "\n".join(lines)


def heat_map(
    title: str,
    note: str,
    *,
    rows: Sequence[tuple[str, Sequence[int], str]],
    columns: Sequence[str],
) -> bytes:
    """Return a heat map as a PNG; each row is a name, its values and a closing label.

    Raises:
        UnavailableError: Typst is not installed.
    """
    highest = max(_DARKEST_AT, *(max(row, default=0) for _, row, _ in rows))
    data = {
        "kind": "heat map",
        "columns": columns,
        "rows": [
            {
                "name": short_name(name),
                "cells": [_cell(number, highest) for number in numbers],
                "last": last,
            }
            for name, numbers, last in rows
        ],
    }
    width = max(_NARROW, _SIDE + _CELL * (len(columns) + 2))
    return draw(title, note, data, width=width, dpi=_MAP_DPI)


def _cell(number: int, highest: int) -> dict[str, str]:
    fill, ink = (_hexadecimal(colour) for colour in shade(number, highest))
    return {"text": str(number or ""), "fill": fill, "ink": ink}


def _hexadecimal(colour: Colour) -> str:
    return "#" + "".join(f"{round(part * 255):02x}" for part in colour)


def shade(number: int, highest: int) -> tuple[Colour, Colour]:
    """Return a cell's background and text colours; zero is white."""
    if not number:
        return _WHITE, _BLACK
    share = (number - 1) / max(highest - 1, 1)
    red, green, blue = (
        first + (last - first) * share
        for first, last in zip(_LIGHTEST, _DARKEST, strict=True)
    )
    return (red, green, blue), _WHITE if share >= _DARK else _BLACK
