"""The paper's charts: coverage by theme and country, and contributions by cluster.

The Markdown references a chart whenever it has data, whether or not Typst is installed,
so that the same data give the same text everywhere.
"""

from dataclasses import replace

from bot.domain.common.errors import UnavailableError
from bot.domain.practices.images import Picture
from bot.domain.whitepaper.document import Document
from bot.domain.whitepaper.editions import CONTRIBUTIONS, COVERAGE, MAP
from templates.common import charts
from templates.common import words as wording
from templates.common.charts import ChartPanel, ChartSeries
from templates.common.text import truncate
from templates.whitepaper.documents.graphics import europe_map

# More would not be readable.
_MAX_ROWS = _MAX_COLUMNS = 40
_DPI = 200
_PANELS = 3
_MAX_NAMES = 3
_NAME_LIMIT = 80


def alt_texts_by_name(document: Document) -> dict[str, str]:
    """Return the alt text of each chart that has data, by file name."""
    alt_texts = {}
    if document.overview.countries and any(row.total for row in document.overview.rows):
        alt_texts[COVERAGE] = _coverage_alt(document)
    if any(not cluster.is_empty for cluster in document.contributions):
        alt_texts[CONTRIBUTIONS] = _contributions_alt(document)
    return alt_texts


def alt_text(document: Document, name: str) -> str:
    """Return a chart's alt text, which is empty if the chart has no data."""
    if name == MAP:
        return europe_map.alt_text(document)
    return alt_texts_by_name(document).get(name, "")


def render_for_readers(
    document: Document, text: str | None = None
) -> tuple[Picture, ...]:
    """Render the charts that a text references, or none if Typst is missing.

    Themes without practices are hidden from readers.
    """
    rows = tuple(row for row in document.overview.rows if row.total)
    try:
        filtered = replace(document, overview=replace(document.overview, rows=rows))
        pictures = render_charts(filtered, text)
        if text and f"]({MAP})" in text:
            pictures += (europe_map.render(document),)
    except UnavailableError:
        return ()
    return pictures


def render_charts(document: Document, text: str | None = None) -> tuple[Picture, ...]:
    """Render all charts, or only those that a text references.

    Raises:
        UnavailableError: Typst is not installed.
    """
    renderers = {COVERAGE: _coverage, CONTRIBUTIONS: _contributions}
    return tuple(
        Picture(name=name, alt=alt, content=renderers[name](document))
        for name, alt in alt_texts_by_name(document).items()
        if text is None or f"]({name})" in text
    )


def _coverage_alt(document: Document) -> str:
    rows = document.overview.rows
    highest = max(row.total for row in rows)
    leading = [row.theme.label for row in rows if row.total == highest]
    return (
        "Heat map of practices across "
        f"{wording.count(sum(bool(row.total) for row in rows), 'theme')} and "
        f"{wording.count(len(document.overview.countries), 'country', 'countries')}. "
        f"Best covered: {_series(leading)} ({highest})."
    )


def _contributions_alt(document: Document) -> str:
    contributions = document.contributions
    counts = document.counts
    highest = max(cluster.practices for cluster in contributions)
    leading = [
        cluster.name
        for cluster in contributions
        if highest and cluster.practices == highest
    ]
    text = (
        f"Bar charts for {wording.count(len(contributions), 'cluster')}: practices in "
        f"this paper, attendance at {wording.count(counts.meetings_held, 'meeting')} "
        "and recommendations based on those practices"
    )
    if leading:
        text += f"; most practices come from {_series(leading)} ({highest})"
    return f"{text}."


def _series(names: list[str]) -> str:
    return wording.first_of([truncate(name, _NAME_LIMIT) for name in names], _MAX_NAMES)


def _coverage(document: Document) -> bytes:
    overview = document.overview
    rows = overview.rows[:_MAX_ROWS]
    columns = overview.countries[:_MAX_COLUMNS]
    is_whole = (rows, columns) == (overview.rows, overview.countries)
    return charts.heat_map(
        "Practices by theme and country",
        "Each practice is counted under all of its themes."
        + ("" if is_whole else f" The first {_MAX_ROWS} are shown."),
        rows=[
            (row.theme.label, row.cells[:_MAX_COLUMNS], str(row.total or "gap"))
            for row in rows
        ],
        columns=columns,
    )


def _contributions(document: Document) -> bytes:
    contributions = document.contributions
    counts = document.counts
    clusters = contributions[:_MAX_ROWS]
    meetings = counts.meetings_held
    adopted = counts.recommendations

    def panel(title: str, name: str, total: int = 0) -> ChartPanel:
        values = [getattr(cluster, name) for cluster in clusters]
        return ChartPanel(
            title=title, series=[ChartSeries(label=name, values=values)], of=total
        )

    return charts.bar_charts(
        "Contributions by cluster",
        "Recommendations are counted if they draw on one of the cluster's practices."
        + (
            ""
            if clusters == contributions
            else f" The first {_MAX_ROWS} clusters are shown."
        ),
        names=[cluster.short for cluster in clusters],
        panels=[
            panel("Practices included", "practices"),
            panel(f"Meetings (of {meetings})", "meetings", meetings),
            panel(f"Recommendations (of {adopted})", "recommendations", adopted),
        ],
        columns=_PANELS,
        dpi=_DPI,
    )
