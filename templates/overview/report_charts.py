"""The annual report's charts. They never compare members."""

from collections.abc import Sequence

from bot.domain.overview.reports import YearReport
from bot.domain.practices.images import Picture
from bot.domain.whitepaper import colours
from templates.common import charts
from templates.common.charts import ChartPanel, ChartSeries

_QUARTERS = (
    "January to March",
    "April to June",
    "July to September",
    "October to December",
)
_MAX_THEMES = 6
_WIDTH_INCHES = 8
_DPI = 175


def by_quarter(report: YearReport) -> Picture:
    """Draw the activity of each quarter.

    Raises:
        NotInstalledError: Typst is not installed.
    """
    accent = report.contents.paper.accent if report.contents else ""
    panels = [
        _panel(title, values, accent) for title, values in activities(report).items()
    ]
    content = charts.bar_charts(
        f"{report.year} by quarter",
        "",
        names=_QUARTERS[_first_active(report) : len(report.quarters)],
        panels=panels,
        columns=max(1, len(panels)),
        width=_WIDTH_INCHES,
        dpi=_DPI,
    )
    return Picture(name="quarters.png", alt=describe_quarters(report), content=content)


def describe_quarters(report: YearReport) -> str:
    """Return the alt text of the chart by quarter."""
    first = _QUARTERS[_first_active(report)]
    sentences = [f"Bar charts for {report.year} by quarter, starting with {first}."]
    for title, values in activities(report).items():
        sentences.append(f"{title}: {', '.join(map(str, values))}.")
    return " ".join(sentences)


def by_theme(counts: Sequence[tuple[str, int]], *, accent: str) -> Picture:
    """Draw the commonest themes of the year's practices.

    Raises:
        NotInstalledError: Typst is not installed.
    """
    themes = dict(counts[:_MAX_THEMES])
    content = charts.bar_charts(
        "Main themes of the practices",
        "Practices cleared for publication, each counted under all of its themes.",
        names=list(themes),
        panels=[_panel("", list(themes.values()), accent)],
        columns=1,
        width=_WIDTH_INCHES,
        dpi=_DPI,
    )
    figures = "; ".join(f"{name}: {number}" for name, number in themes.items())
    alt = f"Bar chart of practices by theme. {figures}."
    return Picture(name="themes.png", alt=alt, content=content)


def activities(report: YearReport) -> dict[str, list[int]]:
    """Return the figures by quarter of each activity that has several bars."""
    quarters = report.quarters[_first_active(report) :]
    figures = {
        "Meetings held": [quarter.meetings for quarter in quarters],
        "Practices shared": [quarter.practices for quarter in quarters],
        "Actions completed": [quarter.actions for quarter in quarters],
    }
    return {
        title: values for title, values in figures.items() if sum(map(bool, values)) > 1
    }


def _first_active(report: YearReport) -> int:
    for index, quarter in enumerate(report.quarters):
        if quarter.meetings or quarter.practices or quarter.actions:
            return index
    return 0


def _panel(title: str, values: list[int], accent: str) -> ChartPanel:
    series = ChartSeries(
        label=title, values=values, colour=f"#{colours.accent(accent)}"
    )
    return ChartPanel(title=title, series=[series])
