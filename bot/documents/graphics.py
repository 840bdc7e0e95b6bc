"""Reads the text of Office drawings: shapes, SmartArt diagrams and charts."""

import re
from collections.abc import Iterator
from decimal import Decimal

from bot.documents.archive import A, M, Xml
from bot.domain.common.files.documents import TextBlock, row

_NUMBER = re.compile(r"-?\d{1,15}(?:\.\d{1,20})?(?:[eE][-+]?\d{1,2})?")
_DATE_FORMAT = re.compile(r"yy|mmm|[dm][/.-][dm]", re.IGNORECASE)
# A chart with more points shows a curve, and nobody wants its figures as text.
_MAX_POINTS = 100
_SIGNIFICANT_DIGITS = 12


def text_of(element: Xml) -> str:
    """Return the text in an element, with a space between paragraphs."""
    separators = {f"{A}p": " ", f"{A}br": "\n"}
    nodes = element.iter(f"{A}t", f"{M}t", *separators)
    return "".join(separators.get(node.tag, node.text or "") for node in nodes).strip()


def content(part: Xml) -> list[TextBlock]:
    """Return a diagram's words as a list, or a chart's titles and figures.

    The result is empty if they cannot be given faithfully.
    """
    texts = [text for text in map(text_of, part.iter(f"{A}p")) if text]
    if part.tag.endswith("}dataModel"):
        return [TextBlock(text, depth=1) for text in texts]
    rows = [*_chart_rows(part)]
    if not 1 < len(rows) <= _MAX_POINTS:
        return []
    return [*map(TextBlock, texts), *rows]


def _chart_rows(chart: Xml) -> Iterator[TextBlock]:
    """Yield a table with a column for each series, and a row for each category."""
    series = [*chart.iter("{*}ser")]
    formats = (code.text or "" for code in chart.iter("{*}formatCode"))
    if len(series) > _MAX_POINTS or any(map(_DATE_FORMAT.search, formats)):
        return
    columns = [_points(one, "val") for one in series]
    categories = [_points(one, "cat") for one in series]
    if not all(columns) or any(other != categories[0] for other in categories):
        return
    names = (one.findtext("{*}tx//{*}v", "") for one in series)
    yield row(["", *names])
    for index in sorted({index for column in columns for index in column}):
        values = (column.get(index, "") for column in columns)
        yield row([categories[0].get(index, ""), *values])


def _points(series: Xml, name: str) -> dict[int, str]:
    """Return the values that the file caches from the chart's workbook."""
    points: dict[int, str] = {}
    is_percent = "%" in series.findtext(f"{{*}}{name}//{{*}}formatCode", "")
    for point in series.iterfind(f"{{*}}{name}//{{*}}pt"):
        text = point.findtext("{*}v", "")
        if name == "val" and _NUMBER.fullmatch(text):
            number = float(text) * (100 if is_percent else 1)
            text = f"{Decimal(f'{number:.{_SIGNIFICANT_DIGITS}g}'):f}"
            text += "%" if is_percent else ""
        index = int(point.get("idx"))
        points[index] = f"{points.get(index, '')} {text}".strip()
    return points
