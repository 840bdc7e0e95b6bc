"""The annual report for the network's board, in the design of the position paper."""

from collections.abc import Callable, Iterable, Sequence
from operator import attrgetter
from pathlib import Path

from bot.domain.common.text import normalise_line, shorten
from bot.domain.overview.report_contents import ReportContents
from bot.domain.overview.reports import YearReport
from bot.domain.practices.images import Picture
from bot.domain.surveys import SurveyView
from bot.domain.whitepaper.automatic_text.highlights import ranked_results, top_results
from bot.domain.whitepaper.editions import PublicationKind, Stamp
from bot.domain.whitepaper.markup.titled_references import with_titles
from templates.common.text import markdown_inline
from templates.common.words import sentence_case, spelled
from templates.surveys.files import choice_totals
from templates.whitepaper.documents import words
from templates.whitepaper.documents.paper_markdown import environment, front_matter

_TEMPLATE = Path(__file__).with_suffix(".md")
_MAX_RESULTS = 3
# Lists are cut to these numbers of lines, so that a busy year still fits on four pages.
_RECOMMENDATION_LINES = 28
_DECISION_LINES = 18
_SURVEY_LINES = 10
_LINE_LENGTH = 90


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
    recommendations = _fitting(
        contents.recommendations,
        lambda item: f"{item.title} {item.statement}",
        _RECOMMENDATION_LINES,
    )
    latest = sorted(contents.decisions, key=attrgetter("decided_on"))[::-1]
    decisions = _fitting(
        latest, lambda item: with_titles(item.text, paper), _DECISION_LINES
    )
    surveys = _fitting(
        contents.surveys, lambda view: view.survey.text + _replies(view), _SURVEY_LINES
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
        recommendations=recommendations,
        decisions=decisions[::-1],
        surveys=surveys[::-1],
        replies=_replies,
        quote=_quote,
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
        (len(report.editions), "version", "published"),
    ):
        if number:
            ending = "" if number == 1 else "s"
            numbers[f"{noun}{ending} {verb}"] = number
    return numbers


def _replies(view: SurveyView) -> str:
    """Count the replies. Free text was written for the group, so it isn't quoted."""
    clusters = sentence_case(spelled(len(view.answers), "cluster"))
    if not view.survey.choices:
        return f"{clusters} replied."
    totals = "; ".join(f"{text} ({number})" for text, number in choice_totals(view))
    return f"{clusters} replied: {totals}."


def _quote(text: str) -> str:
    return words.full_stop(normalise_line(text))


def _fitting[T](items: Iterable[T], text_of: Callable[[T], str], lines: int) -> list[T]:
    """Return the items that fit in full, as a cut could drop a condition."""
    fitting = []
    for item in items:
        needed = 1 + len(text_of(item)) // _LINE_LENGTH
        if needed <= lines:
            fitting.append(item)
            lines -= needed
    return fitting
