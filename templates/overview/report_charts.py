"""The annual report's charts. They never compare members."""

from collections.abc import Sequence

from bot.domain.common.text import shorten
from bot.domain.overview.report_contents import HeldMeeting
from bot.domain.overview.reports import YearReport
from bot.domain.practices.images import Picture
from bot.domain.surveys import SurveyView
from bot.domain.whitepaper import colours
from templates.common import charts
from templates.common.charts import ChartPanel, ChartSeries
from templates.common.words import long_date
from templates.surveys import files as survey_files

_QUARTERS = (
    "January to March",
    "April to June",
    "July to September",
    "October to December",
)
_MAX_CHARTS = 2
_MIN_THEMES = 3
_MAX_THEMES = 6
_MAX_MEETINGS = 12
_MAX_ALT_TEXT = 1000  # Slack's limit
_WIDTH_INCHES = 8
_DPI = 175


def select(report: YearReport) -> list[Picture]:
    """Draw up to two charts. A young group has too few quarters or themes to compare.

    Raises:
        NotInstalledError: Typst is not installed.
    """
    pictures = [by_quarter(report)] if activities(report) else []
    contents = report.contents
    if contents is None:
        return pictures
    accent = contents.paper.accent
    if len(contents.themes) >= _MIN_THEMES:
        pictures.append(by_theme(contents.themes, accent=accent))
    surveys = [
        view
        for view in contents.surveys
        if view.survey.choices and len(view.answers) > 1
    ]
    if surveys and len(pictures) < _MAX_CHARTS:
        pictures.append(_survey(surveys[0], accent))
    recorded = [meeting for meeting in contents.meetings if meeting.clusters]
    if len(recorded) > 1 and not pictures:
        pictures.append(_attendance(recorded[-_MAX_MEETINGS:], accent))
    return pictures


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
    return _bars(
        "themes.png",
        "Main themes of the practices",
        "Practices cleared for publication, each counted under all of its themes.",
        counts[:_MAX_THEMES],
        accent,
    )


def _survey(view: SurveyView, accent: str) -> Picture:
    note = f"Number of clusters. The survey closed on {long_date(view.last_day)}."
    counts = survey_files.choice_totals(view)
    return _bars("survey.png", view.survey.text, note, counts, accent)


def _attendance(meetings: Sequence[HeldMeeting], accent: str) -> Picture:
    counts = [(long_date(meeting.day), meeting.clusters) for meeting in meetings]
    return _bars("attendance.png", "Clusters present", "", counts, accent)


def _bars(
    name: str, title: str, note: str, counts: Sequence[tuple[str, int]], accent: str
) -> Picture:
    content = charts.bar_charts(
        title,
        note,
        names=[label for label, _ in counts],
        panels=[_panel("", [number for _, number in counts], accent)],
        columns=1,
        width=_WIDTH_INCHES,
        dpi=_DPI,
    )
    figures = "; ".join(f"{label}: {number}" for label, number in counts)
    alt = shorten(f"Bar chart, “{title}”. {figures}.", _MAX_ALT_TEXT)
    return Picture(name=name, alt=alt, content=content)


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
