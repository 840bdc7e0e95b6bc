"""The annual report for the network's board, in the design of the position paper."""

from collections.abc import Iterable, Sequence
from itertools import accumulate
from operator import attrgetter
from pathlib import Path

from bot.domain.common.text import normalise_line, shorten
from bot.domain.overview.report_contents import ReportContents
from bot.domain.overview.reports import YearReport
from bot.domain.practices.images import Picture
from bot.domain.whitepaper import Stamp
from bot.domain.whitepaper.editions import PublicationKind
from bot.domain.whitepaper.highlights import ranked_results, top_results
from bot.domain.whitepaper.titled_references import with_titles
from templates.common.text import markdown_inline
from templates.whitepaper.documents import words
from templates.whitepaper.documents.paper_markdown import environment, front_matter

_TEMPLATE = Path(__file__).with_suffix(".md")
_MAX_RESULTS = 3
# Lists are cut to these numbers of lines, so that a busy year still fits on four pages.
_RECOMMENDATION_LINES = 28
_DECISION_LINES = 18
_LINE_LENGTH = 90
_ITEM_LENGTH = 300


def markdown(
    report: YearReport, contents: ReportContents, pictures: Sequence[Picture]
) -> str:
    """Return the report as Markdown, without empty sections."""
    paper = contents.paper
    title = f"Annual report {report.year}"
    head = front_matter(
        paper,
        Stamp(version="", as_of=paper.as_of),
        layout=PublicationKind.POSITION,
        title=title,
        subtitle=paper.group_name,
        licence="",
    )
    ranked = ranked_results(contents.practices)
    recommendations = _count_fitting(
        (
            f"{item.title} {_excerpt(item.statement)}"
            for item in contents.recommendations
        ),
        _RECOMMENDATION_LINES,
    )
    latest = sorted(contents.decisions, key=attrgetter("decided_on"))[::-1]
    decisions = _count_fitting(
        (_excerpt(item.text) for item in latest), _DECISION_LINES
    )
    template = environment().from_string(_TEMPLATE.read_text(encoding="utf-8"))
    body = template.render(
        title=title,
        report=report,
        contents=contents,
        paper=paper,
        pictures={picture.name: picture for picture in pictures},
        numbers=_key_numbers(report),
        results=top_results(ranked, language=paper.language, limit=_MAX_RESULTS),
        recommendations=contents.recommendations[:recommendations],
        decisions=latest[:decisions][::-1],
        excerpt=_excerpt,
        shorten=shorten,
    )
    return f"{head}\n\n{with_titles(body, paper, escape=markdown_inline)}"


def _key_numbers(report: YearReport) -> dict[str, int]:
    """Return the totals that are not zero, by their captions."""
    numbers = {}
    for number, noun, verb in (
        (report.held, "meeting", "held"),
        (report.total.accepted, "practice", "accepted"),
        (report.total.recommendations, "recommendation", "adopted"),
        (len(report.editions), "edition", "published"),
    ):
        if number:
            ending = "" if number == 1 else "s"
            numbers[f"{noun}{ending} {verb}"] = number
    return numbers


def _excerpt(text: str) -> str:
    return shorten(words.full_stop(normalise_line(text)), _ITEM_LENGTH)


def _count_fitting(texts: Iterable[str], lines: int) -> int:
    """Return how many of the first texts fit into a number of lines."""
    totals = accumulate(1 + len(text) // _LINE_LENGTH for text in texts)
    return len([total for total in totals if total <= lines])
