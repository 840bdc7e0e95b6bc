"""The generated analysis: the obstacles that practices share, in their own words."""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.whitepaper.automatic_text import commentary, obstacles
from bot.domain.whitepaper.automatic_text.commentary import (
    QUOTATIONS,
    TABLE,
    Commentary,
)
from bot.domain.whitepaper.automatic_text.live_text import MAIN_OBSTACLES
from bot.domain.whitepaper.automatic_text.obstacles import Obstacle
from bot.domain.whitepaper.document import CaseBox, Document
from bot.domain.whitepaper.models import Section
from templates.common import words as wording
from templates.common.text import markdown_inline
from templates.whitepaper.documents import words

TABLE_HEAD = "| Obstacle | Practices | Countries | Recommendations |"
_MAX_LISTED = 6
_MAX_MAIN = 3


def default_text(paper: Document) -> str:
    """Return the analysis without any commentary."""
    return printed(paper, "")


def printed(paper: Document, text: str) -> str:
    """Return the editors' text with today's table and quotations in their places."""
    if not commentary.is_commentary(text):
        return commentary.written(text) if QUOTATIONS in text else text
    own = Commentary.parse(text)
    shared = obstacles.shared(paper.register)
    kinds = dict.fromkeys([*(each.kind for each in shared), *own.obstacles])
    quoted = obstacles.quoted(shared, text)
    parts = [commentary.filled(own.opening, TABLE, _table(shared, paper))]
    for kind in kinds:
        items = "\n".join(attributed_quotation(*each) for each in quoted.get(kind, ()))
        if body := commentary.filled(own.obstacles.get(kind, ""), QUOTATIONS, items):
            parts += [commentary.heading(kind), body]
    return commentary.joined([*parts, own.closing])


def form_text(paper: Document, section: Section) -> str:
    """Return the text to edit in Slack, with a heading for each shared obstacle."""
    text = paper.analysis_text(section.body or "")
    if not commentary.is_commentary(text):
        return text
    shared = obstacles.shared(paper.register)
    own = Commentary.parse(text)
    if shared and not own.closing:
        own = replace(own, closing=commentary.CONCLUSIONS)
    return own.text(obstacle.kind for obstacle in shared)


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


def _table(shared: Sequence[Obstacle], paper: Document) -> str:
    rows = [_row(obstacle, paper) for obstacle in shared]
    return "\n".join([TABLE_HEAD, "| --- | --- | --- | --- |", *rows]) if rows else ""


def _row(obstacle: Obstacle, paper: Document) -> str:
    numbers = {box.number for box in obstacle.boxes}
    refs = [box.ref for box in obstacle.boxes]
    countries = sorted(map(wording.country, obstacle.countries))
    citing = [r.ref for r in paper.recommendations if numbers.intersection(r.evidence)]
    cells = (
        obstacle.label,
        f"{len(refs)} ({wording.first_of(refs, _MAX_LISTED)})",
        wording.first_of(countries, _MAX_LISTED) or "Not stated",
        wording.first_of(citing, _MAX_LISTED) or "None",
    )
    return f"| {' | '.join(cells)} |"
