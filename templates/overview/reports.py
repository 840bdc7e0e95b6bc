"""The annual report as Slack text, and its files."""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from bot.domain.common.errors import UnavailableError
from bot.domain.common.files.tables import cell
from bot.domain.overview.report_contents import ReportContents
from bot.domain.overview.reports import ClusterYear, Figures, YearReport
from bot.domain.practices.images import Picture
from bot.domain.whitepaper import Edition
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
from templates.overview import report_charts
from templates.whitepaper.documents.export import pdf_and_word
lazy from templates.overview import report_document

CAUTION = (
    "The report quotes recent decisions, except the chair's own and those that name a "
    "member or an unpublished record. It also gives the totals of surveys. Please "
    "check it for names and confidential matters before you pass it on."
)
_OTHERS = "Others"
_ALL = "All together"
_TEXT = 4000
_NAME = 150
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


class _Style(NamedTuple):
    """Escaping and emphasis for Slack or a terminal."""

    escape: Callable[[str], str]
    strong: str
    aside: str


_SLACK = _Style(mrkdwn, "*{}*", "_{}_")
_TERMINAL = _Style(str, "{}", "{}")


def summary(report: YearReport) -> Post:
    """Return the report as short lines that also fit a phone screen."""
    texts = [truncate(text, SECTION_LIMIT) for text in _texts(report, _SLACK)]
    return Post.of(*texts, text=fallback_text(*texts, limit=_TEXT))


def plain_text(report: YearReport) -> str:
    """Return the untruncated report for a terminal."""
    texts = _texts(report, _TERMINAL)
    return "\n\n".join(texts) + "\n"


def _texts(report: YearReport, style: _Style) -> Iterator[str]:
    if report.is_empty:
        yield f"No meetings, practices or action items were recorded in {report.year}."
        return
    yield _head(report, style)
    if notes := _notes(report):
        yield style.aside.format(notes)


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
    mean = f"{report.mean_attendance:.1f}"
    attendance = f", attended by {mean} clusters on average" if report.recorded else ""
    late = f", {total.closed_late} of them late" if total.closed_late else ""
    return (
        f"{count(report.held, 'meeting')}{attendance}; "
        f"{count(total.submitted, 'practice')} submitted, {total.accepted} accepted; "
        f"{count(total.closed, 'action')} closed{late}; "
        f"{count(total.recommendations, 'recommendation')} adopted"
    )


def _title(row: ClusterYear) -> str:
    name = truncate(row.name, _NAME)
    if row.now_part_of:
        successors = ", ".join(truncate(name, _NAME) for name in row.now_part_of)
        return f"{name} (now part of {successors})"
    return f"{name} (no longer active)" if row.is_former else name


def _notes(report: YearReport) -> str:
    notes = []
    if report.unrecorded:
        notes.append(
            f"Attendance wasn't recorded for {count(report.unrecorded, 'meeting')}, "
            "which the attendance figures leave out."
        )
    if report.undated:
        notes.append(
            "Not counted, because no decision date was recorded: "
            f"{count(report.undated, 'adopted recommendation')}."
        )
    return " ".join(notes)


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
        yield _title(row), country(row.country), row.figures
    yield _OTHERS, "", report.others
    yield _ALL, "", report.total


def files(report: YearReport) -> FileBatch:
    """Return the PDF, Word file, table and chart, as far as they can be rendered."""
    description = f"The figures for {report.year} by cluster."
    figures = [_file(report, "csv", "figures by cluster", table(report), description)]
    pictures = []
    warning = ""
    try:
        pictures = report_charts.select(report)
    except UnavailableError as error:
        warning = str(error)
    if pictures:
        figures.append(
            _file(report, "png", "chart", pictures[0].content, pictures[0].alt)
        )
    if report.contents is None:
        return FileBatch(files=tuple(figures), warning=warning)
    documents = _documents(report, report.contents, pictures)
    return FileBatch(
        files=(*documents.files, *figures), warning=documents.warning or warning
    )


def _documents(
    report: YearReport, contents: ReportContents, charts: list[Picture]
) -> FileBatch:
    pictures = [*charts, *contents.paper.pictures.values()]
    edition = Edition(
        version=str(report.year),
        as_of=contents.paper.as_of,
        sha256="",
        fingerprint="",
        markdown=report_document.markdown(report, contents, pictures),
    )
    exported, warning = pdf_and_word(edition, pictures)
    documents = []
    for name, content in exported.items():
        form = name.rpartition(".")[2]
        description = f"The annual report for {report.year}."
        documents.append(_file(report, form, "annual report", content, description))
    return FileBatch(files=tuple(documents), warning=warning)


def _file(
    report: YearReport, form: str, title: str, content: bytes, description: str
) -> OutgoingFile:
    return OutgoingFile(
        name=f"report-{report.year}.{form}",
        title=f"{report.group}, {report.year}: {title}",
        content=content,
        description=description,
    )


def sending(report: YearReport) -> DeliveryMessages:
    """Return the progress messages for sending the report files."""
    year = report.year
    fallback = (
        "Your Convenor administrator can export them with `convenor report --year "
        f"{year}`."
    )
    return DeliveryMessages(
        progress=f"Preparing the annual report for {year}…",
        done=f"Here are the report files for {year}. Only you can see them. {CAUTION}",
        refused=f"I'm not allowed to upload files here. {fallback}",
        uncertain=(
            "Slack didn't confirm the upload. If the files don't appear, run `/sig "
            f"report {year}` again."
        ),
        error_prefix=CREATION_FAILED,
        unreachable=f"I can't send you the files by direct message. {fallback}",
    )
