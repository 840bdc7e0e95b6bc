"""The slides on practices: which ones to show, each with its picture and result."""

import re
from collections.abc import Collection, Iterator, Mapping

from bot.domain.practices.content import FORMATTABLE, LABELS
from bot.domain.practices.images import Picture, image_name
from bot.domain.practices.texts import readable_text
from bot.domain.whitepaper import Document, colours, highlights, prose
from bot.domain.whitepaper.document import CaseBox
from templates.whitepaper.documents import words
from templates.whitepaper.documents.locator_map import locator
from templates.whitepaper.documents.slides import layouts
from templates.whitepaper.documents.slides.fitting import first_that_fits, fits
from templates.whitepaper.documents.slides.layouts import Paragraph, Slide, Style
from templates.whitepaper.documents.slides.texts import (
    SEE_PAPER,
    joined,
    labelled,
    note,
    paragraphs,
    speaker_notes,
)

_MAX_PRACTICES = 6
_MAX_PARTS = 12
# Descriptions from documents have headings such as "Why we started".
_HEADING = re.compile(r"[A-Z]\w+(?: \w+){0,2}:?")


def selected(paper: Document, pictures: Collection[str]) -> list[CaseBox]:
    """Prefer practices with a result and a picture, from as many themes as possible."""
    ranked = highlights.ranked_results(paper.register)
    top = highlights.top_results(ranked, language=paper.language, limit=len(ranked))
    ranks = {result.box.number: rank for rank, result in enumerate(top)}

    def priority(box: CaseBox) -> tuple[bool, int]:
        return image_name(box.number) not in pictures, ranks.get(box.number, len(top))

    with_results = [box for box in paper.register if box.content.evidence]
    best = sorted(with_results or paper.register, key=priority)
    best_of_theme = {box.themes[:1]: box for box in reversed(best)}
    best.sort(key=lambda box: best_of_theme[box.themes[:1]] is not box)
    return [box for box in paper.register if box in best[:_MAX_PRACTICES]]


def slide(paper: Document, box: CaseBox, pictures: Mapping[str, Picture]) -> Slide:
    """Return a practice's slide; without a picture, it shows the country on a map."""
    content = box.content
    picture = pictures.get(image_name(box.number)) or locator(
        [content.country or ""], colours.accent(paper.accent)
    )
    parts = {name: readable_text(content, name) for name in FORMATTABLE}
    layout, texts = _body(paper, box, has_picture=bool(picture))
    byline = words.byline(content, has_lead=box.has_lead)
    place = words.place(content)
    if words.ends_with_place(byline, place):
        place = ""
    topic = joined("In practice", byline, place)
    texts["Topic"] = paragraphs(paper, topic)
    texts["Title"] = paragraphs(paper, content.title)
    if content.evidence_level:
        parts["evidence_level"] = content.evidence_level.word
    parts["difficulties"] = content.difficulties or ""
    notes = [note(LABELS[name], text) for name, text in parts.items()]
    return Slide(layout, texts, speaker_notes(paper, content.summary, *notes), picture)


def _body(
    paper: Document, box: CaseBox, *, has_picture: bool
) -> tuple[layouts.Layout, dict[str, list[Paragraph]]]:
    """Choose a layout: a short result is set large, and a long one follows the text."""
    label = "Reported results"
    result = readable_text(box.content, "evidence")
    large = [Paragraph(label, Style.DETAIL), *paragraphs(paper, result, Style.LEAD)]
    choices = [*_descriptions(paper, box)]
    layout = layouts.PRACTICES[has_picture, True]
    if result and fits(layout.frames["Result"], large):
        text = first_that_fits(layout.frames["Text"], *choices)
        return layout, {"Text": text, "Result": large}
    layout = layouts.PRACTICES[has_picture, False]
    with_result = [choice + labelled(paper, label, result) for choice in choices]
    return layout, {
        "Text": first_that_fits(layout.frames["Text"], *with_result, *choices)
    }


def _descriptions(paper: Document, box: CaseBox) -> Iterator[list[Paragraph]]:
    """Yield ways to describe a practice, the fullest first."""
    content = box.content
    description = readable_text(content, "description")
    problem = labelled(paper, LABELS["problem"], readable_text(content, "problem"))
    if problem:
        yield problem + labelled(paper, LABELS["description"], description)
    if summary := paragraphs(paper, content.summary):
        yield summary + problem
        yield summary
    lines = [*map(_styled, paragraphs(paper, description))]
    yield lines
    for count in range(min(len(lines), _MAX_PARTS), 0, -1):
        if lines[count - 1].text.endswith((".", "!")):
            yield lines[:count]
    sentences = prose.sentences(description)
    for count in range(_MAX_PARTS, 0, -1):
        yield paragraphs(paper, " ".join(sentences[:count]))
    yield [Paragraph(SEE_PAPER)]


def _styled(line: Paragraph) -> Paragraph:
    return line._replace(style=Style.LABEL) if _HEADING.fullmatch(line.text) else line
