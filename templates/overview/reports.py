"""The annual report as Slack text, a spreadsheet and a chart."""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from bot.domain.common.errors import UnavailableError
from bot.domain.common.tables import cell
from bot.domain.overview.reports import ClusterYear, Figures, YearReport
from templates.common import charts
from templates.common.charts import ChartPanel, ChartSeries
from templates.common.files import (
    CREATION_FAILED,
    DeliveryMessages,
    FileBatch,
    OutgoingFile,
    to_csv,
)
from templates.common.messages import SECTION_LIMIT, Post, fallback_text
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, country, long_date

_OTHERS = "Others"
_NOT_DRAWN = (
    "Contributions not attributed to a cluster appear only in the table, under Others."
)
_ALL = "All together"
_MAX_ROWS = 40
_TEXT = 4000
_NAME = 150
_HEADING = 38
_ALT_TEXT_LENGTH = 1000
_COLUMNS = (
    "Year",
    "Cluster",
    "Country",
    "Meetings attended",
    "Meetings held",
    "Practices submitted",
    "Practices accepted",
    "Actions closed in time",
    "Actions closed late",
    "Recommendations supported",
    "Meetings with recorded attendance",
)
_NO_CLUSTERS = "There's no chart because the group has no clusters yet."


class _Style(NamedTuple):
    """Escaping and emphasis for Slack or a terminal."""

    escape: Callable[[str], str]
    strong: str
    aside: str


_SLACK = _Style(mrkdwn, "*{}*", "_{}_")
_TERMINAL = _Style(str, "{}", "{}")


def summary(report: YearReport) -> Post:
    """Return the report as short lines that also fit a phone screen."""
    texts = [
        truncate(text, SECTION_LIMIT)
        for text in _texts(report, _SLACK, limit=_MAX_ROWS)
    ]
    return Post.of(*texts, text=fallback_text(*texts, limit=_TEXT))


def plain_text(report: YearReport) -> str:
    """Return the untruncated report for a terminal."""
    texts = _texts(report, _TERMINAL, limit=len(report.clusters))
    return "\n\n".join(texts) + "\n"


def _texts(report: YearReport, style: _Style, *, limit: int) -> Iterator[str]:
    if report.is_empty:
        yield f"No meetings, practices or action items were recorded in {report.year}."
        return
    yield _head(report, style)
    for row in report.clusters[:limit]:
        attendance = ""
        if report.recorded:
            attendance = f"Meetings {row.figures.attended} of {report.recorded} · "
        title = style.strong.format(_title(row, style))
        yield f"{title}\n{attendance}{_figures_line(row.figures)}"
    if len(report.clusters) > limit:
        more = (
            f"See the table for {count(len(report.clusters) - limit, 'more cluster')}."
        )
        yield style.aside.format(more)
    if not report.others.is_empty:
        yield f"{style.strong.format(_OTHERS)}\n{_figures_line(report.others)}"
    yield style.aside.format(_notes(report))


def _head(report: YearReport, style: _Style) -> str:
    title = f"{style.escape(truncate(report.group, _NAME))} in {report.year}"
    until = f", up to {long_date(report.until)}" if report.until else ""
    lines = [f"{style.strong.format(title)}{until}", f"{_totals_line(report)}."]
    if report.editions:
        editions = (
            f"edition {style.escape(edition.version)} on "
            f"{long_date(edition.published_on)}"
            for edition in report.editions
        )
        lines.append(f"White paper published: {', '.join(editions)}.")
    return "\n".join(lines)


def _totals_line(report: YearReport) -> str:
    total = report.total
    closed = total.closed_in_time + total.closed_late
    mean = f"{report.mean_attendance:.1f}"
    attendance = f", attended by {mean} clusters on average" if report.recorded else ""
    late = f", {total.closed_late} of them late" if total.closed_late else ""
    return (
        f"{count(report.held, 'meeting')}{attendance}; "
        f"{count(total.submitted, 'practice')} submitted, {total.accepted} accepted; "
        f"{count(closed, 'action')} closed{late}; "
        f"{count(total.recommendations, 'recommendation')} adopted"
    )


def _title(row: ClusterYear, style: _Style) -> str:
    name = style.escape(truncate(row.name, _NAME))
    if row.now_part_of:
        successors = ", ".join(
            style.escape(truncate(name, _NAME)) for name in row.now_part_of
        )
        return f"{name} (now part of {successors})"
    return f"{name} (no longer active)" if row.is_former else name


def _figures_line(figures: Figures) -> str:
    late = f", {figures.closed_late} late" if figures.closed_late else ""
    closed = figures.closed_in_time + figures.closed_late
    return (
        f"Practices {figures.submitted}, accepted {figures.accepted} · "
        f"Actions closed {closed}{late} · "
        f"Recommendations supported {figures.recommendations}"
    )


def _notes(report: YearReport) -> str:
    notes = [
        (
            f"Attendance wasn't recorded for {count(report.unrecorded, 'meeting')}, "
            "which the attendance figures leave out."
        )
        if report.unrecorded
        else "",
        (
            "A cluster counts as supporting a recommendation that it endorsed or, if "
            "no cluster did, that is based on one of its practices."
        ),
        (
            f"{_OTHERS}: practices shared anonymously or by guests, and actions owned "
            "by people without a cluster."
        )
        if not report.others.is_empty
        else "",
        (
            "Not counted, because no decision date was recorded: "
            f"{count(report.undated, 'adopted recommendation')}."
        )
        if report.undated
        else "",
    ]
    return " ".join(filter(None, notes))


def table(report: YearReport) -> bytes:
    """Return the report as CSV."""
    rows = []
    for name, where, figures in _rows(report):
        numbers = (
            *(figures.attended, report.held, figures.submitted, figures.accepted),
            *(figures.closed_in_time, figures.closed_late, figures.recommendations),
        )
        rows.append([report.year, cell(name), cell(where), *numbers, report.recorded])
    return to_csv(_COLUMNS, *rows)


def _rows(report: YearReport) -> Iterator[tuple[str, str, Figures]]:
    for row in report.clusters:
        yield _title(row, _TERMINAL), country(row.country), row.figures
    yield _OTHERS, "", report.others
    yield _ALL, "", report.total


def chart(report: YearReport) -> bytes:
    """Return a PNG chart of the figures per cluster.

    Raises:
        UnavailableError: The typesetter is not installed.
    """
    rows = report.clusters[:_MAX_ROWS]
    until = f", up to {long_date(report.until)}" if report.until else ""
    return charts.bar_charts(
        f"{truncate(report.group, _HEADING)}: {report.year}{until}",
        "" if report.others.is_empty else _NOT_DRAWN,
        names=[row.name for row in rows],
        panels=_panels(report, [row.figures for row in rows]),
    )


def _panels(report: YearReport, figures: list[Figures]) -> list[ChartPanel]:
    def series(label: str, name: str, colour: str = charts.BLUE) -> ChartSeries:
        values = [getattr(row, name) for row in figures]
        return ChartSeries(label=label, values=values, colour=colour)

    adopted = report.total.recommendations
    return [
        ChartPanel(
            title=f"Meetings attended (out of {report.recorded})",
            series=[series("attended", "attended")],
            of=report.recorded,
        ),
        ChartPanel(
            title="Practices",
            series=[
                series("submitted", "submitted"),
                series("accepted", "accepted", charts.SKY),
            ],
        ),
        ChartPanel(
            title="Actions closed",
            series=[
                series("on time", "closed_in_time"),
                series("late", "closed_late", charts.ORANGE),
            ],
        ),
        ChartPanel(
            title=f"Recommendations supported (out of {adopted})",
            series=[series("supported", "recommendations")],
            of=adopted,
        ),
    ]


def alternative_text(report: YearReport) -> str:
    """Return the chart's alt text, within Slack's limit of 1,000 characters."""
    text = (
        f"Bar charts for {count(len(report.clusters), 'cluster')} of {report.group} "
        f"in {report.year}: meetings attended, practices submitted and accepted, "
        "actions closed on time and late, and recommendations supported. "
        f"In total: {_totals_line(report)}. All figures are in the table."
    )
    return truncate(text, _ALT_TEXT_LENGTH)


def files(report: YearReport) -> FileBatch:
    """Return the table, and the chart if it can be rendered."""
    name = f"report-{report.year}"
    title = f"{report.group}, {report.year}"
    table_file = OutgoingFile(
        name=f"{name}.csv",
        title=f"{title}: table",
        content=table(report),
        description=f"The figures for {report.year} as a table.",
    )
    if not report.clusters:
        return FileBatch(files=(table_file,), warning=_NO_CLUSTERS)
    try:
        image = chart(report)
    except UnavailableError as error:
        return FileBatch(files=(table_file,), warning=str(error))
    chart_file = OutgoingFile(
        name=f"{name}.png",
        title=f"{title}: chart",
        content=image,
        description=alternative_text(report),
    )
    return FileBatch(files=(table_file, chart_file))


def sending(report: YearReport) -> DeliveryMessages:
    """Return the progress messages for sending the report files."""
    year = report.year
    fallback = (
        "Your Convenor administrator can export them with `convenor report --year "
        f"{year}`."
    )
    return DeliveryMessages(
        progress=f"Preparing the table and chart for {year}…",
        done=f"Here are the report files for {year}. Only you can see them.",
        refused=f"I'm not allowed to upload files here. {fallback}",
        uncertain=(
            "Slack didn't confirm the upload. If the files don't appear, run `/sig "
            f"report {year}` again."
        ),
        error_prefix=CREATION_FAILED,
        unreachable=f"I can't send you the files by direct message. {fallback}",
    )
