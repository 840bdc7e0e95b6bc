"""Tables of numbers as coloured cells, drawn like the charts."""

from collections.abc import Sequence

from templates import charts

Colour = tuple[float, float, float]
_WHITE, _BLACK = (1.0, 1.0, 1.0), (0.0, 0.0, 0.0)
# One hue from light to dark: its order shows with every kind of colour blindness and
# on grey paper. The numbers in the cells say the same, so nobody depends on it
# (WCAG 2.2, 1.4.1).
_LIGHTEST, _DARKEST = (0.84, 0.91, 0.95), (0.0, 0.25, 0.39)
# From here on white letters are the better ones; on both sides the contrast is 4.5
# to 1 and more (WCAG 2.2, 1.4.3).
_DARK = 0.645
# So few are not dark yet, however few the others are.
_DARKEST_AT = 6
_NARROW, _SIDE, _CELL = 7.5, 3.4, 0.34
_DOTS = 200


def heat_map(
    title: str,
    note: str,
    *,
    rows: Sequence[tuple[str, Sequence[int], str]],
    columns: Sequence[str],
) -> bytes:
    """Draw rows of a name, a number for each column, and a word at the end; a PNG.

    Raises:
        UnavailableError: the typesetter is not installed.
    """
    highest = max(_DARKEST_AT, *(max(row, default=0) for _, row, _ in rows))
    data = {
        "kind": "heat map",
        "columns": columns,
        "rows": [
            {
                "name": charts.short_name(name),
                "cells": [_cell(number, highest) for number in numbers],
                "last": last,
            }
            for name, numbers, last in rows
        ],
    }
    width = max(_NARROW, _SIDE + _CELL * (len(columns) + 2))
    return charts.draw(title, note, data, width=width, dots=_DOTS)


def _cell(number: int, highest: int) -> dict[str, str]:
    fill, ink = (_hexadecimal(colour) for colour in shade(number, highest))
    return {"text": str(number or ""), "fill": fill, "ink": ink}


def _hexadecimal(colour: Colour) -> str:
    return "#" + "".join(f"{round(part * 255):02x}" for part in colour)


def shade(number: int, highest: int) -> tuple[Colour, Colour]:
    """Return the colour of a cell and that of the number in it; none is white."""
    if not number:
        return _WHITE, _BLACK
    share = (number - 1) / max(highest - 1, 1)
    red, green, blue = (
        first + (last - first) * share
        for first, last in zip(_LIGHTEST, _DARKEST, strict=True)
    )
    return (red, green, blue), _WHITE if share >= _DARK else _BLACK
