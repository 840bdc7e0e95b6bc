"""The released functions for an analysis that was stored with its generated lines."""

from collections import Counter
from collections.abc import Iterable
from datetime import date

from bot.compat.adapters import live_analysis
from bot.compat.adapters.live_analysis import ObstacleText
from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.whitepaper import Snapshot
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.automatic_text import commentary, obstacles
from bot.domain.whitepaper.automatic_text.obstacles import Obstacle
from bot.domain.whitepaper.document import CaseBox, Document
from bot.domain.whitepaper.models import ANALYSIS
from bot.paper_import.analysis import PrintedAnalysis
from bot.paper_import.sections import SectionText
from templates.common import words as wording
from templates.common.text import markdown_inline
from templates.whitepaper.documents import analysis

_MAX_QUOTATIONS = 5


def stored_text(paper: Document) -> str:
    """Return the analysis as it was last saved."""
    return "".join(part.body or "" for part in paper.sections if part.key == ANALYSIS)


def refreshed(paper: Document, body: str, kept: Iterable[str] = ()) -> str:
    """Return a written analysis with its automatic parts brought up to date.

    The lines in ``kept`` stay even if their practice is not printed.
    """
    if commentary.TABLE in body or commentary.QUOTATIONS in body:
        return analysis.printed(paper, body)  # today's form, which loses no line
    return live_analysis.refresh(
        body,
        paper.automatic_text,
        today=_texts(paper),
        printed=paper.refs,
        kept=set(kept),
    )


def checksums(paper: Document, edited: str = "") -> set[str]:
    """Return the checksums of the automatic parts in today's text and in an edit."""
    body = stored_text(paper)
    shown = refreshed(paper, body) if body.strip() else _automatic_parts(paper)
    return live_analysis.checksums(_texts(paper), f"{shown}\n{edited}")


def with_current_analysis(text: SectionText, snapshot: Snapshot) -> SectionText:
    """Return a file's analysis in the form in which it is merged and stored."""
    if text.section is None or text.section.key != ANALYSIS:
        return text
    paper = assemble(snapshot, as_of=date.max)
    stored = paper.analysis_text(stored_text(paper))
    return PrintedAnalysis(text.region.body, stored).as_commentary(text)


def _automatic_parts(paper: Document) -> str:
    parts = []
    for obstacle in obstacles.shared(paper.register):
        parts += [_count(obstacle), _citations(obstacle, paper)]
        parts += map(_quotation, _quoted(obstacle))
    return "\n".join(parts)


def _texts(paper: Document) -> dict[str, ObstacleText]:
    texts = {}
    for kind in DIFFICULTY_KINDS:
        obstacle = obstacles.of_kind(kind, paper.register)
        quotable = [box for box in obstacle.boxes if box.content.difficulties]
        texts[kind] = ObstacleText(
            refs=[box.ref for box in obstacle.boxes],
            count=_count(obstacle),
            quotations={box.ref: _quotation(box) for box in quotable},
            citations=_citations(obstacle, paper),
        )
    return texts


def _count(obstacle: Obstacle) -> str:
    boxes = obstacle.boxes
    label = obstacle.label.lower()
    if not boxes:
        return f"No practice reports difficulties with {label} in this edition."
    subject = wording.spelled(len(boxes), "practice").capitalize()
    if number := len(obstacle.countries):
        is_complete = all(box.content.country for box in boxes)
        subject += " from " if is_complete else " from at least "
        subject += (
            f"{wording.number(number)} countries" if number > 1 else "one country"
        )
    verb = "report" if boxes[1:] else "reports"
    refs = ", ".join(box.ref for box in boxes)
    return f"{subject} {verb} difficulties with {label} ({refs})."


def _quoted(obstacle: Obstacle) -> list[CaseBox]:
    """Select the practices to quote, from as many countries as possible."""
    seen = Counter[str | None]()
    ranks = {}
    for box in obstacle.boxes:
        if box.content.difficulties:
            seen[box.content.country] += 1
            ranks[box.ref] = seen[box.content.country]
    chosen = sorted(ranks, key=ranks.__getitem__)[:_MAX_QUOTATIONS]
    return [box for box in obstacle.boxes if box.ref in chosen]


def _quotation(box: CaseBox) -> str:
    return analysis.attributed_quotation(
        box, " ".join(box.content.difficulties.split())
    )


def _citations(obstacle: Obstacle, paper: Document) -> str:
    numbers = {box.number for box in obstacle.boxes}
    titles = [
        f"“{item.recommendation.title}” ({item.ref})"
        for item in paper.recommendations
        if numbers.intersection(item.evidence)
    ]
    if not titles:
        return ""
    subject = "Recommendations that cite" if titles[1:] else "Recommendation that cites"
    cited = "one or more of these practices" if len(numbers) > 1 else "this practice"
    return markdown_inline(f"{subject} {cited}: {'; '.join(titles)}.")
