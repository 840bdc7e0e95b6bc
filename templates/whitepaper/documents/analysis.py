"""The automatic analysis: the obstacles that practices share, in their own words.

``analysis_syntax.py`` recognises its sentences by their wording.
"""

from collections import Counter
from collections.abc import Iterable

from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.practices.lists import on_one_line
from bot.domain.whitepaper.automatic_text import live_analysis, obstacles
from bot.domain.whitepaper.automatic_text.live_analysis import ObstacleText
from bot.domain.whitepaper.automatic_text.live_text import MAIN_OBSTACLES
from bot.domain.whitepaper.automatic_text.obstacles import Obstacle
from bot.domain.whitepaper.document import CaseBox, Document
from bot.domain.whitepaper.models import ANALYSIS
from templates.common import words as wording
from templates.common.text import markdown_inline
from templates.whitepaper.documents import words

_MAX_QUOTATIONS = 5
_MAX_MAIN = 3
_OPENING = (
    "This section groups the difficulties that the practices report. A practice can "
    "report more than one kind."
)


def default_text(paper: Document) -> str:
    """Return the analysis that is printed until someone writes one."""
    parts = []
    for obstacle in obstacles.shared(paper.register):
        quotations = "\n".join(map(_quotation, _quoted(obstacle)))
        parts += [f"### {obstacle.label}", _count(obstacle), quotations]
        parts.append(_citations(obstacle, paper))
    return "\n\n".join(filter(None, [_OPENING, *parts])) if parts else ""


def refreshed(paper: Document, body: str, kept: Iterable[str] = ()) -> str:
    """Return a written analysis with its automatic parts brought up to date.

    The lines in ``kept`` stay even if their practice is not printed.
    """
    return live_analysis.refresh(
        body,
        paper.automatic_text,
        today=_texts(paper),
        printed=paper.refs,
        kept=set(kept),
    )


def stored_text(paper: Document) -> str:
    """Return the analysis as it was last saved."""
    return "".join(part.body or "" for part in paper.sections if part.key == ANALYSIS)


def checksums(paper: Document, edited: str = "") -> set[str]:
    """Return the checksums of the automatic parts in today's text and in an edit."""
    body = stored_text(paper)
    shown = refreshed(paper, body) if body.strip() else default_text(paper)
    return live_analysis.checksums(_texts(paper), f"{shown}\n{edited}")


def main_obstacles(paper: Document) -> str:
    """Return a sentence on the most common obstacles, with any that tie with them."""
    shared = obstacles.shared(paper.register)
    if not shared:
        return ""
    least = len(shared[:_MAX_MAIN][-1].boxes)
    names = [
        f"{obstacle.label.lower()} ({wording.spelled(len(obstacle.boxes), 'practice')})"
        for obstacle in shared
        if len(obstacle.boxes) >= least
    ]
    subject = f"{MAIN_OBSTACLES}s are" if names[1:] else f"{MAIN_OBSTACLES} is"
    return f"{subject} {wording.series(names)}."


def attributed_quotation(box: CaseBox, text: str) -> str:
    """Return a list item that quotes a practice, with its title and country."""
    title = markdown_inline(box.content.title)
    where = wording.country(box.content.country) or box.content.nuts_name
    source = markdown_inline(f"({where}, {box.ref})" if where else f"({box.ref})")
    quote = markdown_inline(f"“{words.full_stop(text)}”")
    return f"- *{title}* {source}: {quote}"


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
    return attributed_quotation(box, on_one_line(box.content.difficulties))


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
